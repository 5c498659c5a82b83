//go:build go1.25

package probe

import "testing/synctest"

func init() { inBubble = synctest.Test }

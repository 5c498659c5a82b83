//go:build go1.25

package hunt

// The host calls this for each order but the first. Go takes it for a call from within the read in leave.
//
//go:wasmexport kvraft_order
func obeyHost() { hunted.obey() }

// With these files the lab starts a server as a process, in the way of the tester of 2026.
package main

import (
	"os"

	"lab/tester"
)

func main() { tester.InitDaemon(os.Args[1:]) }

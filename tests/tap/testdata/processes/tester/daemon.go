package tester

import (
	"flag"
	"fmt"
	"os"
	"os/exec"

	"lab/sockrpc"
)

var limit = flag.Int("max-raft-state", -1, "")

// InitDaemon tells its first caller its flag and its last argument. The service is added after listening has begun.
func InitDaemon(args []string) {
	flag.Parse()
	service := make(chan string, 1)
	go func() {
		listener, _ := sockrpc.Listen(args[1])
		caller, _ := listener.Accept()
		fmt.Fprintln(caller, len(service), *limit, os.Args[3])
	}()
	service <- "added"
}

func runDaemon(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Start()
	return cmd
}

// Visit starts a program with the name of an end, prints what it says, and kills it.
func Visit(program, end string) {
	cmd := runDaemon(program, "--max-raft-state=7", "socket", end)
	connection, _ := sockrpc.Dial("socket")
	var services, limit, argument string
	fmt.Fscanln(connection, &services, &limit, &argument)
	cmd.Process.Kill()
	os.Remove("socket")
	_, err := connection.Read(make([]byte, 1))
	fmt.Println("heard:", services, limit, argument, err)
}

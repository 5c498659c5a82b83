package sockrpc

import "net"

func Listen(name string) (net.Listener, error) { return net.Listen("unix", name) }

func Dial(name string) (net.Conn, error) { return net.Dial("unix", name) }

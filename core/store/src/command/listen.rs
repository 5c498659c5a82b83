//! Opens the ports of a server.

use super::exit::{Exit, Failed};
use kvraft_replica::address::Address;
use std::io::{self, ErrorKind};
use std::net::{SocketAddr, ToSocketAddrs};
use tokio::net::{TcpListener, TcpSocket};

/// The connections that the system holds until they are accepted.
const BACKLOG: u32 = 1024;

/// Listens on the first address of a name that belongs to this machine.
pub fn bind(address: &Address) -> Result<TcpListener, Failed> {
    let found = address.to_string().to_socket_addrs().map_err(|error| {
        Exit::Unavailable.because(format!("The name {} is not known: {error}", address.host()))
    })?;
    let mut found: Vec<SocketAddr> = found.collect();
    // All clients try IPv4 for a name, but not all try IPv6.
    found.sort_by_key(SocketAddr::is_ipv6);
    let mut error = io::Error::from(ErrorKind::AddrNotAvailable);
    for one in found {
        match reserve(one).and_then(|socket| socket.listen(BACKLOG)) {
            Ok(listener) => return Ok(listener),
            Err(failed) => error = failed,
        }
        if error.kind() == ErrorKind::AddrInUse {
            break;
        }
    }
    Err(Exit::Unavailable.because(if error.kind() == ErrorKind::AddrInUse {
        format!(
            "{address} is in use. Either this server is already running, or another program has \
             the port; then choose another in the configuration."
        )
    } else if error.kind() == ErrorKind::AddrNotAvailable {
        format!("{address} is not an address of this machine. Is --id that of this server?")
    } else {
        format!("Cannot listen on {address}: {error}")
    }))
}

/// Binds a port without listening. The system then gives it to no outgoing connection, and to no
/// program that asks for any free port. Only on Linux can a server listen on it meanwhile.
pub fn reserve(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    // A restart need not wait for old connections. On Windows the option would share the port.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    Ok(socket)
}

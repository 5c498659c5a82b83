//! Opens the ports of a server: on loopback, unless there is a secret or the user insists.

use super::exit::{Exit, Failed};
use kvraft_replica::address::Address;
use std::io::{self, ErrorKind};
use std::net::{SocketAddr, ToSocketAddrs};
use tokio::net::{TcpListener, TcpSocket};

/// The connections that the system holds until they are accepted.
const BACKLOG: u32 = 1024;

/// Where a server may listen.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reach {
    Loopback,
    Anywhere,
}

/// Resolves an address, once: the result is what is checked, and what is bound.
pub fn resolve(address: &Address, reach: Reach) -> Result<Vec<SocketAddr>, Failed> {
    let found = address.to_string().to_socket_addrs().map_err(|error| {
        Exit::Unavailable.because(format!("The name {} is not known: {error}", address.host()))
    })?;
    admit(address, found.collect(), reach)
}

fn admit(
    address: &Address,
    mut found: Vec<SocketAddr>,
    reach: Reach,
) -> Result<Vec<SocketAddr>, Failed> {
    let open = found.iter().find(|it| !it.ip().to_canonical().is_loopback());
    if let (Some(open), Reach::Loopback) = (open, reach) {
        let is_name = open.to_string() != address.to_string();
        let meaning = if is_name { format!(" ({})", open.ip()) } else { String::new() };
        return Err(Exit::Denied.because(format!(
            "{address}{meaning} is not on loopback, so other machines could read and write. Give \
             servers and clients a secret (`secret_file` or KVRAFT_STORE_SECRET), or add --insecure."
        )));
    }
    // All clients try IPv4 for a name, but not all try IPv6.
    found.sort_by_key(SocketAddr::is_ipv6);
    Ok(found)
}

/// Listens on the first of the addresses that belongs to this machine.
pub fn bind(address: &Address, found: &[SocketAddr]) -> Result<TcpListener, Failed> {
    let mut error = io::Error::from(ErrorKind::AddrNotAvailable);
    for one in found {
        match reserve(*one).and_then(|socket| socket.listen(BACKLOG)) {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_on_loopback_only_if_all_its_addresses_are() {
        let name = Address::to_reach("localhost:7101").expect("it is an address");
        let admitted = |found: &[&str], reach| {
            let found = found.iter().map(|it| it.parse().expect("it is an address")).collect();
            admit(&name, found, reach).map_err(|Failed(_, words)| words)
        };
        assert!(admitted(&["[::1]:7101", "127.0.1.1:7101"], Reach::Loopback).is_ok());
        let mixed = ["127.0.0.1:7101", "192.0.2.1:7101"];
        let words = admitted(&mixed, Reach::Loopback).expect_err("one is not on loopback");
        assert!(words.starts_with("localhost:7101 (192.0.2.1) is not on loopback"), "{words}");
        assert!(admitted(&mixed, Reach::Anywhere).is_ok());
    }
}

//! Which user has the other end of a connection. Only Linux says that.
//!
//! A process of the server's own user may lack the user's secret: its home folder is another one or is
//! read-only, or it has release 0.2.0.

use std::net::SocketAddr;

/// Whether a process of this user has the end `far` of the connection, and still keeps it open.
#[cfg(target_os = "linux")]
pub async fn is_own_user(near: SocketAddr, far: SocketAddr) -> bool {
    use procfs::net::{TcpNetEntry, TcpState, tcp, tcp6};

    let plain = |address: SocketAddr| (address.ip().to_canonical(), address.port());
    let user = rustix::process::geteuid().as_raw();
    let is_far_end = move |it: &TcpNetEntry| {
        [it.local_address, it.remote_address].map(plain) == [far, near].map(plain)
    };
    // A socket that its process has closed has no inode, and is listed as one of root.
    let is_own =
        move |it: TcpNetEntry| it.state == TcpState::Established && it.inode != 0 && it.uid == user;
    let sockets = || [tcp, tcp6].into_iter().flat_map(|table| table().unwrap_or_default());
    let look_up = move || sockets().find(is_far_end).is_some_and(is_own);
    tokio::task::spawn_blocking(look_up).await.unwrap_or(false)
}

#[cfg(not(target_os = "linux"))]
pub fn is_own_user(_: SocketAddr, _: SocketAddr) -> impl Future<Output = bool> {
    std::future::ready(false)
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::is_own_user;
    use std::net::{TcpListener, TcpStream};

    #[tokio::test]
    async fn a_socket_that_is_closed_belongs_to_nobody() {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let near = listener.local_addr().expect("it is bound");
        let dialled = TcpStream::connect(near).expect("it listens");
        let (_accepted, far) = listener.accept().expect("it was dialled");
        assert!(is_own_user(near, far).await);
        drop(dialled);
        assert!(!is_own_user(near, far).await);
    }
}

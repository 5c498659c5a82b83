//! The network between servers. Each is reached through a proxy, which learns from the first bytes
//! of a connection which server has opened it.

use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::{Arc, Condvar, Mutex};
use std::thread;

/// What a cut link does with its bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cut {
    /// They arrive late, when the link is healed.
    Holds,
    /// They are lost, and the connection with them.
    Resets,
}

#[derive(Default)]
pub struct Network {
    /// By the server that dials and the one that is dialled.
    cuts: Mutex<BTreeMap<(u32, u32), Cut>>,
    healed: Condvar,
}

impl Network {
    /// Opens a proxy for the server `to` that listens on `port`, and returns the proxy's port.
    pub fn proxy(self: &Arc<Self>, to: u32, port: u16) -> u16 {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let own = listener.local_addr().expect("it is bound").port();
        let network = self.clone();
        thread::spawn(move || {
            for dialler in listener.incoming().flatten() {
                let network = network.clone();
                thread::spawn(move || network.join(&dialler, to, port));
            }
        });
        own
    }

    pub fn cut(&self, from: u32, to: u32, cut: Cut) {
        self.cuts.lock().expect("no thread panics").insert((from, to), cut);
    }

    pub fn heal(&self) {
        self.cuts.lock().expect("no thread panics").clear();
        self.healed.notify_all();
    }

    fn join(&self, mut dialler: &TcpStream, to: u32, port: u16) -> io::Result<()> {
        let mut first = [0; 8];
        dialler.read_exact(&mut first)?;
        let link = (u32::from_le_bytes([first[4], first[5], first[6], first[7]]), to);
        if !self.passes(link) {
            return Ok(());
        }
        let mut server = TcpStream::connect(("127.0.0.1", port))?;
        server.write_all(&first)?;
        thread::scope(|scope| {
            scope.spawn(|| self.carry(&server, dialler, link));
            self.carry(dialler, &server, link);
        });
        Ok(())
    }

    fn carry(&self, mut from: &TcpStream, mut to: &TcpStream, link: (u32, u32)) {
        let _ = to.set_nodelay(true);
        let mut bytes = vec![0; 1 << 16];
        while let Ok(length @ 1..) = from.read(&mut bytes)
            && self.passes(link)
            && to.write_all(&bytes[..length]).is_ok()
        {}
        let _ = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
    }

    /// Waits while the link holds its bytes.
    fn passes(&self, link: (u32, u32)) -> bool {
        let cuts = self.cuts.lock().expect("no thread panics");
        let cuts = self.healed.wait_while(cuts, |cuts| cuts.get(&link) == Some(&Cut::Holds));
        !cuts.expect("no thread panics").contains_key(&link)
    }
}

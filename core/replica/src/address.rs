//! A host with a port, as people write it.

use std::fmt;
use std::net::{IpAddr, Ipv6Addr};

/// A host name or an IP address, and a port. A name is resolved each time that it is used.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Address {
    /// In lower case; an address of IPv6 is in brackets.
    host: String,
    port: u16,
}

impl Address {
    /// Reads an address to listen on, which may be that of all interfaces.
    pub fn to_listen_on(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let wrong = |why: &str| {
            let shown: String = text.chars().take(80).collect();
            format!("`{shown}` {why}; write an address as 127.0.0.1:7101, [::1]:7101 or name:7101.")
        };
        if text.contains("://") {
            return Err(wrong("is a URL"));
        }
        let parts = text.rsplit_once(':').filter(|_| !text.ends_with(']'));
        let (host, port) = parts.ok_or_else(|| wrong("has no port"))?;
        let port = port.parse().ok().filter(|port| *port > 0);
        let port = port.ok_or_else(|| wrong("has no port from 1 to 65535"))?;
        if !is_host(host) {
            return Err(wrong("has no valid host"));
        }
        Ok(Self { host: host.to_ascii_lowercase(), port })
    }

    /// Reads an address at which others reach a server.
    pub fn to_reach(text: &str) -> Result<Self, String> {
        let address = Self::to_listen_on(text)?;
        if ip_of(&address.host).is_some_and(|ip| ip.is_unspecified()) {
            return Err(format!(
                "Others cannot reach a server at {address}. Name its host here; `raft_listen` and \
                 `http_listen` say where it listens."
            ));
        }
        Ok(address)
    }

    /// The name or IP address.
    pub fn host(&self) -> &str {
        &self.host
    }

    /// The same address for `localhost` as for 127.0.0.1, so that two can be compared.
    pub fn comparable(&self) -> Self {
        let host = if self.host == "localhost" { "127.0.0.1" } else { &self.host };
        Self { host: host.to_owned(), port: self.port }
    }

    /// A name for its machine, which is the same for all addresses of loopback.
    pub fn machine(&self) -> &str {
        if ip_of(&self.host).is_some_and(|ip| ip.is_loopback()) { "localhost" } else { &self.host }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.host, self.port)
    }
}

/// The IP address that a host is, if it is not a name.
pub fn ip_of(host: &str) -> Option<IpAddr> {
    match host.strip_prefix('[').and_then(|host| host.strip_suffix(']')) {
        Some(inner) => inner.parse::<Ipv6Addr>().ok().map(IpAddr::V6),
        None => host.parse().ok().map(IpAddr::V4),
    }
}

fn is_host(host: &str) -> bool {
    let is_in_name = |byte: u8| byte.is_ascii_alphanumeric() || b"-._".contains(&byte);
    // A name of only digits and dots is a mistyped IP address.
    let has_letter = host.bytes().any(|byte| byte.is_ascii_alphabetic());
    ip_of(host).is_some() || (has_letter && host.len() <= 253 && host.bytes().all(is_in_name))
}

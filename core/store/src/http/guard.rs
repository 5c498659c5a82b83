//! Decides who may make a request.
//!
//! A server on loopback can be reached by every page in the user's browser. A page names its
//! `Origin` whenever it writes or could read the response. Its other requests, such as those of
//! `<img>` and `<script>`, are known by `Sec-Fetch-Site` or `Referer`; and where a browser sends
//! neither, the headers of the response keep the body from the page. A page that makes its own name
//! resolve to this server (DNS rebinding) is not foreign to the browser, but has that name in `Host`.

use super::reply::Refusal;
use crate::config::Config;
use crate::secret::{self, Secret};
use hyper::header::{self, HeaderName, HeaderValue};
use hyper::{HeaderMap, StatusCode};
use kvraft_replica::address::ip_of;

/// The name of the cluster that a client means.
pub static CLUSTER: HeaderName = HeaderName::from_static("kvraft-cluster");

static FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

/// The default admits programs that ask for `localhost` or an IP address.
#[derive(Default)]
pub struct Guard {
    /// The hosts of the configuration.
    hosts: Vec<String>,
    cluster: String,
    secret: Option<Secret>,
}

impl Guard {
    pub fn new(config: &Config) -> Self {
        let addresses = config.servers.iter().flat_map(|it| [&it.http, &it.http_listen]);
        Self {
            hosts: addresses.map(|address| address.host().to_owned()).collect(),
            cluster: config.name.clone(),
            secret: config.secret.clone(),
        }
    }

    /// Refuses a name that is not this server's. With a secret any name will do, such as that of a
    /// load balancer, because no page knows the secret.
    pub fn host(&self, headers: &HeaderMap) -> Result<(), Refusal> {
        let is_own = |value: &HeaderValue| {
            let value = value.to_str().unwrap_or_default();
            let with_port = value.rsplit_once(':').filter(|_| !value.ends_with(']'));
            let host = with_port.map_or(value, |(host, _)| host);
            ip_of(host).is_some()
                || host.eq_ignore_ascii_case("localhost")
                || self.hosts.iter().any(|own| host.eq_ignore_ascii_case(own))
        };
        if self.secret.is_some() || headers.get_all(header::HOST).iter().all(is_own) {
            return Ok(());
        }
        let message = "This host is not in the server's configuration; use its address.";
        Err(Refusal::new(StatusCode::FORBIDDEN, "foreign-host", message))
    }

    /// Refuses web pages, callers without the secret, and those that mean another cluster.
    pub fn caller(&self, headers: &HeaderMap) -> Result<(), Refusal> {
        // `none` is an address that the user has typed.
        if headers.contains_key(header::ORIGIN)
            || headers.contains_key(header::REFERER)
            || headers.get(&FETCH_SITE).is_some_and(|site| site != "none")
        {
            let message = "Web pages may not use this store; call it from a program.";
            return Err(Refusal::new(StatusCode::FORBIDDEN, "foreign-page", message));
        }
        if let Some(secret) = &self.secret
            && !bearer(headers).is_some_and(|shown| secret::matches(secret, shown))
        {
            let message = "The secret is missing or wrong; send `Authorization: Bearer SECRET`.";
            let refusal = Refusal::new(StatusCode::UNAUTHORIZED, "wrong-secret", message);
            return Err(refusal.with(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer")));
        }
        if headers.get(&CLUSTER).is_some_and(|meant| *meant != self.cluster) {
            let message = "The server at this address belongs to another cluster.";
            return Err(Refusal::new(StatusCode::MISDIRECTED_REQUEST, "other-cluster", message));
        }
        Ok(())
    }
}

/// The secret that a request shows.
pub fn bearer(headers: &HeaderMap) -> Option<&[u8]> {
    let (scheme, secret) = headers.get(header::AUTHORIZATION)?.as_bytes().split_at_checked(7)?;
    scheme.eq_ignore_ascii_case(b"Bearer ").then(|| secret.trim_ascii())
}

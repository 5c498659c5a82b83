//! One server as a client sees it: an address, and a connection that is opened when it is needed.

use crate::config::{Config, SecretSource};
use crate::http::guard;
use crate::secret::{self, Secret};
use bytes::Bytes;
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Incoming;
use hyper::client::conn::http1::{self, SendRequest};
use hyper::header::{self, HeaderValue};
use hyper::{HeaderMap, Request, Response};
use hyper_util::rt::TokioIo;
use kvraft_engine::kv::VALUE_MAX;
use kvraft_replica::address::Address;
use serde_json::Value;
use std::io;
use std::path::PathBuf;
use std::time::Duration;
use tokio::net::TcpStream;
use tokio::time::{self, Instant};

/// The reason for a silence if nothing listens at the address.
pub const NOT_RUNNING: &str = "not running";

/// Why a request has no response.
#[derive(Debug)]
pub struct Silence {
    /// Whether the server may have received it.
    pub was_sent: bool,
    pub why: String,
}

pub struct Remote {
    pub address: Address,
    /// The headers of every request: host, cluster and secret.
    headers: HeaderMap,
    /// The file in which a server makes the secret, unless the user has given one.
    secret_file: Option<PathBuf>,
    connection: Option<SendRequest<Full<Bytes>>>,
}

impl Remote {
    pub fn new(config: &Config, address: &Address) -> Self {
        let value = |text: &str| HeaderValue::from_str(text).expect("the file was checked");
        let mut headers = HeaderMap::new();
        headers.insert(header::HOST, value(&address.to_string()));
        if !config.name.is_empty() {
            headers.insert(&guard::CLUSTER, value(&config.name));
        }
        headers.extend(config.secret.as_ref().map(|it| (header::AUTHORIZATION, bearer(it))));
        let secret_file = match &config.secret_source {
            SecretSource::Usual(file) => Some(file.clone()),
            SecretSource::Named(_) | SecretSource::Environment => None,
        };
        Self { address: address.clone(), headers, secret_file, connection: None }
    }

    /// Sends a request, and waits for the head of the response until `deadline`.
    pub async fn open(
        &mut self,
        request: &Request<Bytes>,
        deadline: Instant,
    ) -> Result<Response<Incoming>, Silence> {
        let connected = time::timeout_at(deadline, self.connect()).await;
        let mut connection = connected
            .unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))
            .map_err(|error| Silence { was_sent: false, why: reason(&error) })?;
        let mut request = request.clone().map(Full::new);
        request.headers_mut().extend(self.headers.clone());
        let response = time::timeout_at(deadline, connection.try_send_request(request)).await;
        let response = response.map_err(|_| no_reply())?.map_err(|mut error| Silence {
            was_sent: error.take_message().is_none(),
            why: "the connection was lost".to_owned(),
        })?;
        self.connection = Some(connection);
        Ok(response)
    }

    /// Sends a request, and waits for the whole response.
    pub async fn ask(
        &mut self,
        request: &Request<Bytes>,
        patience: Duration,
    ) -> Result<Response<Bytes>, Silence> {
        let deadline = Instant::now() + patience;
        let (head, body) = self.open(request, deadline).await?.into_parts();
        let body = time::timeout_at(deadline, Limited::new(body, 2 * VALUE_MAX).collect()).await;
        let body = body.ok().and_then(Result::ok).ok_or_else(no_reply)?;
        Ok(Response::from_parts(head, body.to_bytes()))
    }

    async fn connect(&mut self) -> io::Result<SendRequest<Full<Bytes>>> {
        // The connection's task may not have seen yet that the server has closed it.
        tokio::task::yield_now().await;
        if let Some(mut kept) = self.connection.take()
            && kept.ready().await.is_ok()
        {
            return Ok(kept);
        }
        let stream = TcpStream::connect(self.address.to_string()).await?;
        // A server makes the secret before it listens, which may be after this client has started.
        if let Some(secret) = self.secret_file.as_deref().and_then(|it| secret::read(it).ok()) {
            self.headers.insert(header::AUTHORIZATION, bearer(&secret));
        }
        stream.set_nodelay(true)?;
        let (sender, task) =
            http1::handshake(TokioIo::new(stream)).await.map_err(io::Error::other)?;
        tokio::spawn(task);
        Ok(sender)
    }
}

fn bearer(secret: &Secret) -> HeaderValue {
    let text = format!("Bearer {}", secret.expose());
    let mut value = HeaderValue::from_str(&text).expect("a secret is ASCII");
    value.set_sensitive(true);
    value
}

/// A GET of one of our paths.
pub fn get(path: &str) -> Request<Bytes> {
    Request::get(path).body(Bytes::new()).expect("the path is valid")
}

/// The code and the message of a refusal. None if the response is not from one of our servers.
pub fn refusal(response: &Response<Bytes>) -> Option<(String, String)> {
    let body: Value = serde_json::from_slice(response.body()).ok()?;
    Some((body["error"].as_str()?.to_owned(), body["message"].as_str()?.to_owned()))
}

fn no_reply() -> Silence {
    Silence { was_sent: true, why: "no reply in time".to_owned() }
}

fn reason(error: &io::Error) -> String {
    let is_down = error.kind() == io::ErrorKind::ConnectionRefused;
    if is_down { NOT_RUNNING.to_owned() } else { error.to_string() }
}

//! One connection of the load, to either store. Both go through hyper: ours by HTTP/1.1, etcd by
//! gRPC over HTTP/2, which is what its own clients use. Its JSON gateway would cost it a
//! translation and a second request for each call.

use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::client::conn::{http1, http2};
use hyper::header::{CONTENT_TYPE, HOST, TE};
use hyper::{Method, Request};
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::net::SocketAddr;
use tokio::net::TcpStream;

/// The header with the secret of our servers. etcd has no authentication here.
pub const BEARER: &str = "Bearer the-secret-of-the-benchmark";

pub type Outcome<T> = Result<T, Box<dyn std::error::Error + Send + Sync>>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    Ours,
    Etcd,
}

pub enum Client {
    Http(http1::SendRequest<Full<Bytes>>),
    Grpc(http2::SendRequest<Full<Bytes>>),
}

impl Client {
    pub async fn connect(system: System, address: SocketAddr) -> Outcome<Self> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        let stream = TokioIo::new(stream);
        Ok(if system == System::Ours {
            let (sender, connection) = http1::handshake(stream).await?;
            tokio::spawn(connection);
            Self::Http(sender)
        } else {
            let (sender, connection) = http2::handshake(TokioExecutor::new(), stream).await?;
            tokio::spawn(connection);
            Self::Grpc(sender)
        })
    }

    pub async fn put(&mut self, key: &str, value: &Bytes) -> Outcome<()> {
        match self {
            Self::Http(sender) => http(sender, Method::PUT, &format!("/kv/{key}"), value).await?,
            Self::Grpc(sender) => grpc(sender, PUT, &put_request(key, value)).await?,
        };
        Ok(())
    }

    /// Writes several keys; etcd in one transaction.
    pub async fn put_all(&mut self, keys: &[String], value: &Bytes) -> Outcome<()> {
        if let (Self::Grpc(sender), [_, _, ..]) = (&mut *self, keys) {
            let put = |key: &String| field(2, &field(2, &put_request(key, value)));
            return grpc(sender, TXN, &keys.iter().flat_map(put).collect::<Vec<u8>>())
                .await
                .map(drop);
        }
        for key in keys {
            self.put(key, value).await?;
        }
        Ok(())
    }

    /// The 100 keys from this one on, without their values.
    pub async fn list(&mut self, key: &str) -> Outcome<()> {
        match self {
            Self::Http(sender) => {
                http(sender, Method::GET, &format!("/kv?limit=100&after={key}"), &Bytes::new())
                    .await?
            }
            Self::Grpc(sender) => {
                // No end of the range; `limit` is 100, and `keys_only` is true.
                let range =
                    [field(1, key.as_bytes()), field(2, &[0]), vec![3 << 3, 100, 8 << 3, 1]];
                grpc(sender, RANGE, &range.concat()).await?
            }
        };
        Ok(())
    }

    /// A linearizable read, which is what both do by default. The key must have this value.
    pub async fn get(&mut self, key: &str, value: &Bytes) -> Outcome<()> {
        let body = match self {
            Self::Http(sender) => {
                http(sender, Method::GET, &format!("/kv/{key}"), &Bytes::new()).await?
            }
            Self::Grpc(sender) => grpc(sender, RANGE, &field(1, key.as_bytes())).await?,
        };
        let has_value = body.windows(value.len()).rev().any(|part| part == value);
        if has_value { Ok(()) } else { Err(format!("{key} has another value").into()) }
    }
}

const PUT: &str = "http://localhost/etcdserverpb.KV/Put";
const TXN: &str = "http://localhost/etcdserverpb.KV/Txn";
const RANGE: &str = "http://localhost/etcdserverpb.KV/Range";

/// Whether the server at this address says that it is leader.
pub async fn leads(system: System, address: SocketAddr) -> Outcome<bool> {
    let (mut sender, connection) =
        http1::handshake(TokioIo::new(TcpStream::connect(address).await?)).await?;
    tokio::spawn(connection);
    let line = match system {
        System::Ours => "kvraft_is_leader 1",
        System::Etcd => "etcd_server_is_leader 1",
    };
    let metrics = http(&mut sender, Method::GET, "/metrics", &Bytes::new()).await?;
    Ok(String::from_utf8_lossy(&metrics).lines().any(|one| one == line))
}

async fn http(
    sender: &mut http1::SendRequest<Full<Bytes>>,
    method: Method,
    path: &str,
    body: &Bytes,
) -> Outcome<Bytes> {
    let request = Request::builder().method(method).uri(path).header(HOST, "localhost");
    let request = request.header(hyper::header::AUTHORIZATION, BEARER);
    sender.ready().await?;
    let response = sender.send_request(request.body(Full::new(body.clone()))?).await?;
    let status = response.status();
    let body = response.into_body().collect().await?.to_bytes();
    if status.is_success() { Ok(body) } else { Err(format!("{status}: {body:?}").into()) }
}

/// A field of a protocol buffer that holds bytes or a message.
fn field(number: u8, content: &[u8]) -> Vec<u8> {
    let (mut bytes, mut length) = (vec![number << 3 | 2], content.len());
    while length >= 0x80 {
        bytes.push(length.to_le_bytes()[0] | 0x80);
        length >>= 7;
    }
    bytes.push(length.to_le_bytes()[0]);
    bytes.extend_from_slice(content);
    bytes
}

fn put_request(key: &str, value: &[u8]) -> Vec<u8> {
    [field(1, key.as_bytes()), field(2, value)].concat()
}

async fn grpc(
    sender: &mut http2::SendRequest<Full<Bytes>>,
    method: &'static str,
    message: &[u8],
) -> Outcome<Bytes> {
    let message = [&[0][..], &u32::try_from(message.len())?.to_be_bytes(), message].concat();
    let request = Request::post(hyper::Uri::from_static(method))
        .header(CONTENT_TYPE, "application/grpc")
        .header(TE, "trailers");
    sender.ready().await?;
    let response = sender.send_request(request.body(Full::from(message))?).await?;
    let (head, body) = response.into_parts();
    let body = body.collect().await?;
    let trailers = body.trailers().unwrap_or(&head.headers);
    if trailers.get("grpc-status").is_none_or(|status| status != "0") {
        return Err(format!("{trailers:?}").into());
    }
    Ok(body.to_bytes())
}

//! HTTP by hand, so that a test can send anything.

use serde_json::Value;
use std::io::{self, Read, Write};
use std::net::TcpStream;
use std::time::Duration;

/// Only a machine that hangs needs more time.
pub const PATIENCE: Duration = Duration::from_mins(2);

/// The secret of all servers, unless a test gives another, and the header that sends it.
pub const SECRET: &str = "the-secret-of-the-tests";
pub const BEARER: &str = "Authorization: Bearer the-secret-of-the-tests";

#[derive(Debug)]
pub struct Response {
    pub status: u16,
    head: String,
    pub body: String,
}

impl Response {
    /// Reads until the server closes the connection.
    pub fn read(stream: &mut TcpStream) -> io::Result<Self> {
        let mut text = String::new();
        stream.read_to_string(&mut text)?;
        let (head, body) = text.split_once("\r\n\r\n").ok_or(io::ErrorKind::UnexpectedEof)?;
        let status = head[9..12].parse().expect("a response begins with its status");
        let response = Self { status, head: head.to_owned(), body: body.to_owned() };
        let length = response.header("content-length").and_then(|it| it.parse().ok());
        let is_cut = !body.is_empty() && length.is_some_and(|length: usize| body.len() < length);
        if is_cut { Err(io::ErrorKind::UnexpectedEof.into()) } else { Ok(response) }
    }

    pub fn header(&self, name: &str) -> Option<&str> {
        let mut headers = self.head.lines().filter_map(|line| line.split_once(": "));
        headers.find(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, value)| value)
    }

    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap_or_default()
    }

    /// The status, with the code of a refusal or else the body: `404 no-key`, `200 blue`, `204`.
    pub fn gist(&self) -> String {
        let json = self.json();
        let code = json["error"].as_str().filter(|_| self.status >= 400);
        format!("{} {}", self.status, code.unwrap_or(&self.body)).trim_end().to_owned()
    }
}

pub fn connect(port: u16) -> io::Result<TcpStream> {
    let stream = TcpStream::connect(("127.0.0.1", port))?;
    stream.set_read_timeout(Some(PATIENCE))?;
    Ok(stream)
}

/// Sends a request such as `PUT /kv/x`. Each header is a line such as `If-Match: *`.
pub fn send(stream: &mut TcpStream, line: &str, headers: &[&str], body: &[u8]) -> io::Result<()> {
    let has = |name: &str| headers.iter().any(|header| header.starts_with(name));
    let length = format!("Content-Length: {}", body.len());
    let mut all = [headers, &["Connection: close"]].concat();
    all.extend((!has("Authorization:")).then_some(BEARER));
    all.extend((!has("Host:")).then_some("Host: 127.0.0.1"));
    all.extend((!has("Content-Length:") && !has("Transfer-Encoding:")).then_some(length.as_str()));
    let head = format!("{line} HTTP/1.1\r\n{}\r\n\r\n", all.join("\r\n"));
    stream.write_all(&[head.as_bytes(), body].concat())
}

pub fn try_ask(port: u16, line: &str, headers: &[&str], body: &[u8]) -> io::Result<Response> {
    let mut stream = connect(port)?;
    send(&mut stream, line, headers, body)?;
    Response::read(&mut stream)
}

/// The response to a request. It is sent again while the server says that it has no leader, which
/// on a busy machine may happen at any time.
pub fn ask(port: u16, line: &str, headers: &[&str], body: impl AsRef<[u8]>) -> Response {
    let attempt = || try_ask(port, line, headers, body.as_ref()).expect("the server responds");
    let mut responses = std::iter::repeat_with(attempt).take(20);
    responses.find(|response| response.gist() != "503 no-leader").expect("a leader is elected")
}

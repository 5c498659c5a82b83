//! The port through which one page watches the cluster and calls its store.
//!
//! A request needs both the page's origin, which a browser does not let another page fake, and the
//! secret of the link, which other pages of that origin do not know. The servers admit no page.

use super::run::Run;
use crate::budget;
use crate::client::calls::{Client, Failure};
use crate::client::line::Line;
use crate::config::Config;
use crate::http::bodies::Bodies;
use crate::http::connections::Connections;
use crate::http::guard::{self, Guard};
use crate::http::reply::{self, Refusal, Reply};
use crate::open_files::OpenFiles;
use crate::secret::{self, Secret};
use hyper::body::Incoming;
use hyper::header::{self, HeaderName, HeaderValue};
use hyper::{Method, Request, StatusCode, Uri};
use kvraft_engine::kv::Answer;
use kvraft_replica::transit::Transit;
use serde_json::json;
use std::io;
use std::net::Ipv4Addr;
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;

/// The page of `npm start`.
pub const USUAL: &str = "http://localhost:5173/";

/// The maximum number of pages that watch at once.
const PAGES_MAX: usize = 4;
/// How long a call from the form waits for its result.
const CALL_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a page may read nothing. A browser freezes tabs that are not in use.
const IDLE_TIMEOUT: Duration = Duration::from_hours(1);

/// Where the page is.
#[derive(Clone, Debug)]
pub struct Page {
    /// Without a fragment.
    address: String,
    /// As a browser writes it.
    origin: HeaderValue,
}

impl FromStr for Page {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let address = text.split('#').next().unwrap_or_default();
        let origin = address.parse().ok().and_then(|uri: Uri| {
            let (scheme, authority) = (uri.scheme_str()?, uri.authority()?);
            let usual = [("http", 80), ("https", 443)].into_iter().find(|it| it.0 == scheme)?.1;
            let port = authority.port_u16().filter(|port| *port != usual);
            let port = port.map_or_default(|port| format!(":{port}"));
            let host = Some(authority.host()).filter(|host| !host.is_empty())?.to_ascii_lowercase();
            format!("{scheme}://{host}{port}").try_into().ok()
        });
        let wrong = || format!("expected the address of the page, such as {USUAL}");
        Ok(Self { address: address.to_owned(), origin: origin.ok_or_else(wrong)? })
    }
}

struct Door {
    config: Arc<Config>,
    origin: HeaderValue,
    secret: Secret,
    bodies: Bodies,
    free: Arc<Semaphore>,
}

/// Admits a page from now on. Returns the link that opens it.
pub async fn admit(page: &Page, config: &Arc<Config>) -> io::Result<String> {
    let (listener, secret) =
        (TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?, Secret::random()?);
    let port = listener.local_addr()?.port();
    let link = format!("{}#own-raft&watch={port}.{}", page.address, secret.expose());
    let door = Arc::new(Door {
        config: config.clone(),
        origin: page.origin.clone(),
        secret,
        bodies: Bodies::new(Transit::new(config.budget()).into(), config.idle_timeout),
        free: Arc::new(Semaphore::new(PAGES_MAX)),
    });
    let files = OpenFiles::for_connections(budget::connections(config.budget()));
    let connections = Connections::new(files.http, IDLE_TIMEOUT);
    tokio::spawn(async move {
        let answer = move |request| door.clone().answer(request);
        connections.serve(listener, answer).await
    });
    Ok(link)
}

impl Door {
    async fn answer(self: Arc<Self>, mut request: Request<Incoming>) -> Reply {
        if let Err(refusal) = Guard::default().host(request.headers()) {
            return refusal.reply();
        }
        if request.headers().get(header::ORIGIN) != Some(&self.origin) {
            let message = "This port is for the page in the link of `kvraft-lab cluster`.";
            return Refusal::new(StatusCode::FORBIDDEN, "foreign-page", message).reply();
        }
        let mut reply = self.route(&mut request).await.unwrap_or_else(Refusal::reply);
        reply.headers_mut().insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, self.origin.clone());
        reply
    }

    async fn route(&self, request: &mut Request<Incoming>) -> Result<Reply, Refusal> {
        if request.method() == Method::OPTIONS {
            let mut reply = reply::empty(StatusCode::NO_CONTENT);
            let allowed = [
                (header::ACCESS_CONTROL_ALLOW_HEADERS, "Authorization"),
                (header::ACCESS_CONTROL_MAX_AGE, "600"),
                // A published page needs this to reach the machine of its reader.
                (HeaderName::from_static("access-control-allow-private-network"), "true"),
            ];
            reply
                .headers_mut()
                .extend(allowed.map(|(name, it)| (name, HeaderValue::from_static(it))));
            return Ok(reply);
        }
        if !guard::bearer(request.headers())
            .is_some_and(|shown| secret::matches(&self.secret, shown))
        {
            let message = "The secret is not that of the link which `kvraft-lab cluster` printed.";
            return Err(Refusal::new(StatusCode::FORBIDDEN, "wrong-secret", message));
        }
        match (request.method(), request.uri().path()) {
            (&Method::GET, "/run") => self.run(),
            (&Method::POST, "/call") => self.call(request).await,
            _ => {
                let message = "The requests are GET /run and POST /call.";
                Err(Refusal::new(StatusCode::NOT_FOUND, "no-path", message))
            }
        }
    }

    /// The trace from now on, in pieces. The line after each tells the time.
    fn run(&self) -> Result<Reply, Refusal> {
        let permit = self.free.clone().try_acquire_owned().map_err(|_| {
            Refusal::later("busy", format!("At most {PAGES_MAX} pages may watch at once."))
        })?;
        let (mut sender, reply) = reply::stream("application/jsonl");
        let mut run = Run::of_running(&self.config);
        tokio::spawn(async move {
            while sender.send_data((run.next().await + &run.progress()).into()).await.is_ok() {}
            drop(permit);
        });
        Ok(reply)
    }

    /// Executes the words of a call. Its `result` is null if nobody knows whether it took effect.
    async fn call(&self, request: &mut Request<Incoming>) -> Result<Reply, Refusal> {
        let (body, _room) = self.bodies.text(request).await?;
        let words: Vec<String> = serde_json::from_str(&body).unwrap_or_default();
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let Some(Ok(Line::Call(command))) =
            words.split_first().map(|(verb, rest)| Line::of(verb, rest))
        else {
            return Err(Refusal::bad("no-call", r#"Expected words such as ["put","x","1"]."#));
        };
        let latest = Config::read(&self.config.path);
        let mut client = Client::new(latest.as_ref().unwrap_or(&self.config), CALL_TIMEOUT);
        let answer = client.call(&command).await;
        // A value may have the text of an error.
        let is_value = matches!(answer, Ok(Answer::Value(_)));
        let result = match answer {
            Ok(Answer::Value(value)) => Some(value.to_string()),
            Ok(answer) => Some(answer.to_string()),
            Err(Failure::Unavailable(_)) => Some("ErrNoLeader".to_owned()),
            Err(Failure::Refused(_) | Failure::Denied(_)) => Some("ErrRefused".to_owned()),
            Err(Failure::Unknown(_)) => None,
        };
        Ok(reply::json(&json!({ "result": result, "is_value": is_value })))
    }
}

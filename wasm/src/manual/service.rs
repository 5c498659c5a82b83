//! The three maps of a server's service, as plain data.

use super::reply::CallResult;
use kvraft_engine::kv::{KvServer, Reply};
use serde::Serialize;
use tsify::Tsify;

/// The service of a server, as it is in its memory now.
#[derive(Debug, Serialize, Tsify)]
pub struct ServiceState {
    /// Its own store, in the order of the keys. Like `read_local`, this may be stale.
    store: Vec<StoredPair>,
    /// The last executed request of each client, in the order of the clients.
    sessions: Vec<ClientSession>,
    /// The requests that wait for their entries, in the order of the log.
    waiting: Vec<WaitingCall>,
    /// The ticks after which such a request gets `ErrTimeout`, if the server has that timeout.
    handler_timeout: Option<u64>,
}

/// A key with its value.
#[derive(Debug, Serialize, Tsify)]
pub struct StoredPair {
    key: String,
    value: String,
}

/// A client's last executed request.
#[derive(Debug, Serialize, Tsify)]
pub struct ClientSession {
    client: u32,
    /// The number of the client's call; 0 for the opening of the session.
    call: u64,
    /// What a retry of this request gets.
    result: CallResult,
}

/// A request that waits for its entry to be applied.
#[derive(Debug, Serialize, Tsify)]
pub struct WaitingCall {
    index: u64,
    term: u64,
    client: u32,
    /// The number of the client's call; 0 for the opening of a session.
    call: u64,
}

impl From<&KvServer> for ServiceState {
    fn from(server: &KvServer) -> Self {
        let store = server
            .store()
            .texts()
            .map(|(key, value, _)| StoredPair { key: key.to_string(), value: value.to_string() });
        let sessions = server.sessions().iter().map(|(client, number, answer)| ClientSession {
            client: client.0,
            call: number.call().0,
            result: CallResult::of(&Reply::Executed(answer.clone())),
        });
        let waiting = server.waiting().map(|(index, waiting)| WaitingCall {
            index: index.0,
            term: waiting.term.0,
            client: waiting.client.0,
            call: waiting.number.call().0,
        });
        Self {
            store: store.collect(),
            sessions: sessions.collect(),
            waiting: waiting.collect(),
            handler_timeout: server.handler_timeout(),
        }
    }
}

//! The configuration file: the servers of a cluster, and what they have in common.

pub mod memory;
mod table;

use crate::budget::{self, Budget, MEMORY_USUAL};
use crate::options::Options;
use crate::secret::{self, Secret};
use crate::text;
use kvraft_engine::types::NodeId;
use kvraft_replica::Member;
use kvraft_replica::address::Address;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::path::{Component, Path, PathBuf};
use std::time::Duration;
use table::{Mistake, Table};
use toml::de::DeTable;

/// The maximum size of the file, in bytes.
const FILE_MAX: usize = 1 << 20;

const KEYS: [&str; 10] = [
    "servers",
    "name",
    "secret_file",
    "heartbeat_ms",
    "election_timeout_ms",
    "call_timeout_ms",
    "idle_timeout_ms",
    "snapshot_bytes",
    "quota_bytes",
    "memory_bytes",
];

const SERVER_KEYS: [&str; 6] = ["id", "raft", "http", "data", "raft_listen", "http_listen"];

/// The content of a file. Paths in it begin at its folder.
#[derive(Clone, Debug)]
pub struct Config {
    pub path: PathBuf,
    /// The name of the cluster; may be empty.
    pub name: String,
    /// At least one, in the order of the file.
    pub servers: Vec<Server>,
    pub secret: Option<Secret>,
    pub secret_source: SecretSource,
    /// How long a server waits for a client that sends or reads nothing.
    pub idle_timeout: Duration,
    heartbeat: Duration,
    election_timeout: Duration,
    call_timeout: Duration,
    snapshot_bytes: u64,
    quota_bytes: Option<u64>,
    memory_bytes: Option<u64>,
}

/// Where the secret is, by the first of these that the user has given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SecretSource {
    /// The file that `secret_file` names.
    Named(PathBuf),
    Environment,
    /// The file beside the configuration, which the first server makes.
    Usual(PathBuf),
}

/// One server of the file.
#[derive(Clone, Debug)]
pub struct Server {
    pub id: NodeId,
    pub raft: Address,
    pub http: Address,
    pub data: PathBuf,
    pub raft_listen: Address,
    pub http_listen: Address,
}

impl Server {
    /// What the other servers know of it.
    pub fn member(&self) -> Member {
        Member::new(self.id, self.raft.to_string(), self.http.to_string())
    }
}

impl Config {
    /// Reads a file. An error begins with its name, and with the line if there is one. It has no
    /// secret only if the user has given none, and no server has made one.
    pub fn read(path: &Path) -> Result<Self, String> {
        let name = path.display();
        let mut bytes = Vec::new();
        File::open(path)
            .and_then(|file| file.take(FILE_MAX as u64 + 1).read_to_end(&mut bytes))
            .map_err(|error| format!("{name}: {error}"))?;
        if bytes.len() > FILE_MAX {
            return Err(format!("{name}: The file is larger than 1 MiB, the limit for its kind."));
        }
        let text = text::decode(&bytes).map_err(|error| format!("{name}: {error}"))?;
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        let mut config = Self::parse(&text, path)
            .map_err(|Mistake { at, words }| format!("{name}:{}: {words}", line_of(&text, at)))?;
        if let SecretSource::Usual(file) = &config.secret_source {
            if let Some(secret) = secret::of_environment()? {
                (config.secret, config.secret_source) = (Some(secret), SecretSource::Environment);
            } else if file.exists() {
                let secret = secret::read(file).map_err(|why| format!("{}: {why}", file.display()));
                config.secret = Some(secret?);
            }
        }
        Ok(config)
    }

    fn parse(text: &str, path: &Path) -> Result<Self, Mistake> {
        let document = DeTable::parse(text).map_err(|error| not_toml(text, &error))?;
        let top = Table::new(document.get_ref(), 0, &KEYS, |key| {
            let misplaced = format!("`{key}` belongs to a server; write [[servers]] above it.");
            SERVER_KEYS.contains(&key).then_some(misplaced).or_else(|| secret_in_file(key))
        })?;
        let folder = path.parent().unwrap_or(Path::new(""));
        let usual = Options::new(NodeId(1), Vec::new(), "");
        let time = |key: &str, usual: Duration| -> Result<Duration, Mistake> {
            Ok(top.number(key, 1..=3_600_000)?.map_or(usual, Duration::from_millis))
        };
        let election_timeout = time("election_timeout_ms", usual.election_timeout)?;
        let heartbeat = time("heartbeat_ms", (election_timeout / 5).max(Duration::from_millis(1)))?;
        if heartbeat * 2 > election_timeout {
            let words = format!(
                "`heartbeat_ms` ({}) must be at most half of `election_timeout_ms` ({}).",
                heartbeat.as_millis(),
                election_timeout.as_millis()
            );
            let at = top.place("heartbeat_ms").max(top.place("election_timeout_ms"));
            return Err(Mistake { at, words });
        }
        let snapshot_bytes = top.number("snapshot_bytes", 1..=1 << 40)?;
        Ok(Self {
            path: path.to_owned(),
            name: top.text("name", cluster_name)?.unwrap_or_default(),
            servers: servers(&top, text, folder)?,
            secret: top.text("secret_file", |file| {
                secret::read(&folder.join(file))
                    .map_err(|why| format!("The file that `secret_file` names is of no use: {why}"))
            })?,
            secret_source: top
                .text("secret_file", |file| Ok(SecretSource::Named(folder.join(file))))?
                .unwrap_or_else(|| SecretSource::Usual(folder.join(secret::FILE))),
            idle_timeout: time("idle_timeout_ms", Duration::from_secs(30))?,
            heartbeat,
            election_timeout,
            call_timeout: time("call_timeout_ms", usual.call_timeout)?,
            snapshot_bytes: snapshot_bytes.unwrap_or(usual.snapshot_bytes),
            quota_bytes: top.number("quota_bytes", 1..=1 << 50)?,
            memory_bytes: top.number("memory_bytes", 64 << 20..=1 << 50)?,
        })
    }

    /// The server with this id.
    pub fn server(&self, id: NodeId) -> Result<&Server, String> {
        self.servers.iter().find(|server| server.id == id).ok_or_else(|| {
            let ids: Vec<String> = self.servers.iter().map(|it| it.id.0.to_string()).collect();
            let file = self.path.display();
            format!("{file} has no server with the id {}; it has {}.", id.0, ids.join(", "))
        })
    }

    /// For a server in this process.
    pub fn budget(&self) -> Budget {
        Budget(self.memory_bytes.into_iter().chain(memory::limit()).min().unwrap_or(MEMORY_USUAL))
    }

    /// The options with which one of its servers starts.
    pub fn options(&self, server: &Server) -> Options {
        let members = self.servers.iter().map(Server::member).collect();
        let mut options = Options::new(server.id, members, &server.data);
        options.cluster.clone_from(&self.name);
        options.secret = self.secret.as_ref().map(|secret| secret.expose().into());
        options.heartbeat = self.heartbeat;
        options.election_timeout = self.election_timeout;
        options.call_timeout = self.call_timeout;
        options.snapshot_bytes = self.snapshot_bytes;
        options.memory_bytes = self.budget().0;
        options.quota_bytes = self.quota_bytes.unwrap_or(budget::quota(self.budget()));
        options
    }
}

/// What only one server may have.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Own {
    Id(NodeId),
    Address(Address),
    /// Servers on different machines may have the same path.
    Folder {
        machine: String,
        path: PathBuf,
    },
}

fn servers(top: &Table, text: &str, folder: &Path) -> Result<Vec<Server>, Mistake> {
    let mut servers = Vec::new();
    let mut taken = BTreeMap::new();
    for (entries, at) in top.tables("servers")? {
        let table = Table::new(entries, at, &SERVER_KEYS, |key| {
            let misplaced = format!("`{key}` is for all servers; put it above the first of them.");
            KEYS.contains(&key).then_some(misplaced).or_else(|| secret_in_file(key))
        })?;
        let server = server(&table, folder)?;
        let path = plain(&server.data);
        for (key, kind, own) in [
            ("id", "id", Own::Id(server.id)),
            ("raft", "address", Own::Address(server.raft.comparable())),
            ("http", "address", Own::Address(server.http.comparable())),
            ("data", "folder", Own::Folder { machine: server.raft.machine().to_owned(), path }),
        ] {
            if let Some(first) = taken.insert(own, table.place(key)) {
                let line = line_of(text, first);
                let words = format!("This {kind} is already used in line {line}; choose another.");
                return Err(table.mistake(key, words));
            }
        }
        servers.push(server);
    }
    if servers.is_empty() {
        let words = "The file has no server. Each is [[servers]], then id, raft, http and data.";
        return Err(top.mistake("servers", words));
    }
    Ok(servers)
}

fn server(table: &Table, folder: &Path) -> Result<Server, Mistake> {
    let missing = |key: &str, example: &str| {
        table.mistake(key, format!("This server has no `{key}`; add a line like {key} = {example}"))
    };
    let id = table.number("id", 1..=u32::MAX.into())?.and_then(|id| u32::try_from(id).ok());
    let raft = table.text("raft", Address::to_reach)?;
    let raft = raft.ok_or_else(|| missing("raft", "\"127.0.0.1:7101\""))?;
    let http = table.text("http", Address::to_reach)?;
    let http = http.ok_or_else(|| missing("http", "\"127.0.0.1:7201\""))?;
    let data = table.text("data", |path| data_folder(folder, path))?;
    Ok(Server {
        id: NodeId(id.ok_or_else(|| missing("id", "1"))?),
        data: data.ok_or_else(|| missing("data", "\"data/1\""))?,
        raft_listen: table.text("raft_listen", Address::to_listen_on)?.unwrap_or(raft.clone()),
        http_listen: table.text("http_listen", Address::to_listen_on)?.unwrap_or(http.clone()),
        raft,
        http,
    })
}

fn data_folder(folder: &Path, path: &str) -> Result<PathBuf, String> {
    if path.starts_with('~') {
        return Err("Only a shell knows `~`; write the whole path.".to_owned());
    }
    if path.contains(char::is_control) {
        return Err("A backslash in this path is read as an escape; use / instead.".to_owned());
    }
    Ok(folder.join(path))
}

/// The absolute path without `.` and `..`, for comparing.
fn plain(path: &Path) -> PathBuf {
    let mut plain = PathBuf::new();
    for part in std::path::absolute(path).as_deref().unwrap_or(path).components() {
        if part == Component::ParentDir {
            plain.pop();
        } else {
            plain.push(part);
        }
    }
    plain
}

fn cluster_name(name: &str) -> Result<String, String> {
    if name.len() <= 64 && name.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Ok(name.to_owned());
    }
    Err("`name` must be one word of at most 64 ASCII characters.".to_owned())
}

fn secret_in_file(key: &str) -> Option<String> {
    let variable = secret::VARIABLE;
    let words = format!("Keep the secret in a file that `secret_file` names, or in {variable}.");
    ["secret", "password", "token"].contains(&key).then_some(words)
}

fn not_toml(text: &str, error: &toml::de::Error) -> Mistake {
    let at = error.span().map_or(0, |span| span.start);
    let line = text.lines().nth(line_of(text, at) - 1).unwrap_or_default();
    let hint = if line.contains(['“', '”', '‘', '’', '＝', '\u{a0}', '\u{3000}']) {
        " Use plain quotes, signs and spaces, as a keyboard types them in English."
    } else if line.contains('\\') {
        " Write a path with /, or in single quotes."
    } else if line.trim() == "[servers]" {
        " Write [[servers]], with two brackets."
    } else if error.message().contains("duplicate") {
        " Each server begins with a line [[servers]]."
    } else {
        ""
    };
    Mistake { at, words: format!("This is not TOML: {}.{hint}", error.message()) }
}

fn line_of(text: &str, at: usize) -> usize {
    1 + text.bytes().take(at).filter(|byte| *byte == b'\n').count()
}

//! Releases of one program.

use crate::queue::{Cluster, eventually};
use kvraft_replica::{Replica, StateMachine, Stored};
use serde::{Deserialize, Serialize};
use std::collections::{HashMap, HashSet};
use std::net::IpAddr;
use std::time::SystemTime;

pub type First = Ledger<1>;
/// It has another `Default` and one more field, and applies `Fee` differently by mistake.
pub type Second = Ledger<2>;
pub type Uncompared = Ledger<4>;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Ledger<const RELEASE: u8> {
    total: u128,
    seen: HashMap<u64, HashSet<u64>>,
    mean: f64,
    /// `restore` empties it.
    cache: Vec<u64>,
    /// Once it is set, each snapshot has the time at which it was taken.
    saved_at: Option<SystemTime>,
    extra: Option<Extra>,
    flag: Option<()>,
    #[serde(default, skip_serializing_if = "Ledger::<RELEASE>::lacks")]
    currency: String,
}

/// Serde writes these, and cannot read all of them.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Extra {
    Worker { address: IpAddr },
    Nested { inner: Nested },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Nested(Vec<Nested>);

#[derive(Clone, Copy, Serialize, Deserialize)]
pub enum Op {
    Add(u64),
    Fee,
    Worker,
    Nest(usize),
    Flag,
    Clear,
    Stamp,
}

impl<const RELEASE: u8> Ledger<RELEASE> {
    fn lacks<T>(_: &T) -> bool {
        RELEASE == 1
    }
}

impl<const RELEASE: u8> Default for Ledger<RELEASE> {
    fn default() -> Self {
        Self {
            total: if RELEASE == 1 { 100 } else { 50 },
            seen: HashMap::new(),
            mean: f64::NAN,
            cache: Vec::new(),
            saved_at: None,
            extra: None,
            flag: None,
            currency: String::new(),
        }
    }
}

impl<const RELEASE: u8> StateMachine for Ledger<RELEASE> {
    const NAME: &'static str = "ledger";
    const COMPARES_SNAPSHOTS: bool = RELEASE != 4;
    type Command = Op;
    type Output = ();
    type Query = ();
    type Answer = u128;
    type Snapshot = Self;

    fn apply(&mut self, op: Op) {
        match op {
            Op::Add(amount) => {
                self.total += u128::from(amount);
                self.seen.extend((0..20).map(|key| (key, (0..key).collect())));
                self.cache.push(amount);
            }
            Op::Fee => self.total -= u128::from(RELEASE),
            Op::Worker => self.extra = Some(Extra::Worker { address: [127, 0, 0, 1].into() }),
            Op::Nest(depth) => {
                let inner = (0..depth).fold(Nested(Vec::new()), |inner, _| Nested(vec![inner]));
                self.extra = Some(Extra::Nested { inner });
            }
            Op::Flag => self.flag = Some(()),
            Op::Clear => (self.extra, self.flag) = (None, None),
            Op::Stamp => self.saved_at = Some(SystemTime::UNIX_EPOCH),
        }
    }

    fn query(&self, (): ()) -> u128 {
        self.total
    }

    /// The machines of the two releases have different clocks.
    fn snapshot(&self) -> Self {
        let now = SystemTime::now() + std::time::Duration::from_mins(RELEASE.into());
        Self { saved_at: self.saved_at.and(Some(now)), ..self.clone() }
    }

    fn restore(snapshot: Self) -> Self {
        Self { cache: Vec::new(), ..snapshot }
    }
}

/// It counts cents, in a field with the old name.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Third {
    total: u128,
}

impl StateMachine for Third {
    const NAME: &'static str = First::NAME;
    const SNAPSHOT_VERSION: u32 = 1;
    const COMMAND_VERSION: u32 = 1;
    type Command = u64;
    type Output = ();
    type Query = ();
    type Answer = u128;
    type Snapshot = Self;

    fn apply(&mut self, cents: u64) {
        self.total += u128::from(cents);
    }

    fn query(&self, (): ()) -> u128 {
        self.total
    }

    fn snapshot(&self) -> Self {
        self.clone()
    }

    fn restore(snapshot: Self) -> Self {
        snapshot
    }

    fn migrate_snapshot(old: Stored<'_>) -> Result<Self, String> {
        assert_eq!(old.version(), 0);
        Ok(Self { total: 100 * old.decode::<First>()?.total })
    }

    fn migrate_command(old: Stored<'_>) -> Result<u64, String> {
        if let Op::Add(amount) = old.decode()? { Ok(100 * amount) } else { Err("only Add".into()) }
    }
}

pub fn start<M: StateMachine>(cluster: &Cluster, id: u32, listed: &[u32]) -> Replica<M> {
    cluster.try_start(id, listed).expect("it starts")
}

pub async fn execute<M: StateMachine<Command: Copy>>(server: &Replica<M>, command: M::Command) {
    let handle = server.handle();
    eventually(|| handle.execute(command)).await;
}

pub async fn total<M: StateMachine<Query = ()>>(server: &Replica<M>) -> M::Answer {
    let handle = server.handle();
    eventually(|| handle.query(())).await
}

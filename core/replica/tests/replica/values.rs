//! A value arrives as it was sent, or the call fails.

use crate::ledger::start;
use crate::queue::{Cluster, eventually};
use kvraft_replica::{Error, Handle, Replica, StateMachine, Stored};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::marker::PhantomData;

trait Value: Clone + Default + Serialize + DeserializeOwned + Send + 'static {}
impl<T: Clone + Default + Serialize + DeserializeOwned + Send + 'static> Value for T {}

/// It keeps the last command. Its output is `Some(())`, unless `Output` is `()`.
#[derive(Debug, Default)]
struct Last<T, Output = (), const VERSION: u32 = 0>(T, PhantomData<Output>);

trait Made: Value {
    fn made() -> Self {
        Self::default()
    }
}

impl Made for () {}

impl Made for Option<()> {
    fn made() -> Self {
        Some(())
    }
}

impl<T: Value, Output: Made, const VERSION: u32> StateMachine for Last<T, Output, VERSION> {
    const NAME: &'static str = "last";
    const SNAPSHOT_VERSION: u32 = VERSION;
    type Command = T;
    type Output = Output;
    type Query = Option<()>;
    type Answer = T;
    type Snapshot = T;

    fn apply(&mut self, value: T) -> Output {
        self.0 = value;
        Output::made()
    }

    fn query(&self, _: Option<()>) -> T {
        self.0.clone()
    }

    fn snapshot(&self) -> T {
        self.0.clone()
    }

    fn restore(value: T) -> Self {
        Self(value, PhantomData)
    }

    fn migrate_snapshot(old: Stored<'_>) -> Result<T, String> {
        old.decode()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Old {
    email: Option<u8>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct New {
    mail: Option<u8>,
}

fn is_not_done<T>(result: &Result<T, Error>, words: &str) -> bool {
    matches!(result, Err(Error::NotDone(why)) if why.contains(words))
}

#[tokio::test]
async fn a_command_a_query_or_an_output_that_would_change_is_an_error() {
    let cluster = Cluster::new("values");
    let handle = start::<Last<Option<Option<u8>>, Option<()>>>(&cluster, 1, &[1]).handle();
    assert!(is_not_done(&handle.execute(Some(None)).await, "would arrive changed"));
    assert!(is_not_done(&handle.query(Some(())).await, "would arrive changed"));
    let told = handle.execute(Some(Some(1))).await;
    assert!(matches!(&told, Err(Error::Unknown(why)) if why.contains("it was done")), "{told:?}");
    assert_eq!(handle.query(None).await, Ok(Some(Some(1))));
}

#[tokio::test]
async fn a_field_that_another_release_lacks_is_dropped_only_by_a_migration() {
    let cluster = Cluster::new("fields");
    let (server, backup) = (start::<Last<Old>>(&cluster, 1, &[1]), cluster.folder.join("backup"));
    let (old, new) = (server.handle(), Handle::<Last<New>>::remote([cluster.member(1).raft], None));
    eventually(|| new.execute(New { mail: None })).await;
    eventually(|| old.execute(Old { email: Some(1) })).await;
    for mail in [Some(2), Some(0)] {
        assert!(is_not_done(&new.execute(New { mail }).await, "field `mail`"));
    }
    assert!(is_not_done(&new.query(None).await, "field `email`"));
    server.backup(&backup).await.expect("it is written");
    server.stop().await;
    let (sources, options) = ([backup], cluster.options(2, &[2]));
    let refusals = [
        cluster.try_start::<Last<New>>(1, &[1]).err(),
        Replica::<Last<New>>::restore(&sources, &options).err(),
    ];
    assert!(
        refusals.iter().all(|it| it.as_ref().is_some_and(|it| it.to_string().contains("`email`")))
    );
    Replica::<Last<New, (), 1>>::restore(&sources, &options).expect("it is migrated");
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(untagged)]
enum Alike {
    #[default]
    Nothing,
    Add(u32),
    Subtract(u32),
}

#[tokio::test]
async fn a_command_that_would_be_read_as_another_variant_is_an_error() {
    let cluster = Cluster::new("variants");
    let handle = start::<Last<Alike>>(&cluster, 1, &[1]).handle();
    eventually(|| handle.execute(Alike::Add(3))).await;
    assert!(is_not_done(&handle.execute(Alike::Subtract(3)).await, "would arrive changed"));
}

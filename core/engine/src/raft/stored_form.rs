//! A [`Durable`] as serde's data. A format without field names, such as postcard, cannot tell whether
//! a field is missing. So there, a state with founders or a cluster begins with a mark in place of its term.

use super::cluster_id::ClusterId;
use super::log::{Entry, Snapshot};
use super::membership::Membership;
use super::stored::Durable;
use crate::tape::Tape;
use crate::types::{NodeId, Term};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, MapAccess, SeqAccess, Visitor};
use serde::ser::SerializeStruct;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::marker::PhantomData;
use std::sync::Arc;

/// The marks of a state that ends with `founders`, and of one that ends with `founders` and `cluster`.
const WITH_FOUNDERS: Term = Term(u64::MAX);
const WITH_CLUSTER: Term = Term(u64::MAX - 1);
const FIELDS: &[&str] =
    &["mark", "current_term", "voted_for", "snapshot", "log", "founders", "cluster"];

impl<C: Serialize> Serialize for Durable<C> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let has_cluster = self.cluster.is_some();
        let has_founders =
            has_cluster || self.founders.is_some() || self.current_term >= WITH_CLUSTER;
        let has_mark = has_founders && !serializer.is_human_readable();
        let count =
            4 + usize::from(has_founders) + usize::from(has_cluster) + usize::from(has_mark);
        let mut fields = serializer.serialize_struct("Durable", count)?;
        if has_mark {
            fields.serialize_field(
                "mark",
                if has_cluster { &WITH_CLUSTER } else { &WITH_FOUNDERS },
            )?;
        }
        fields.serialize_field("current_term", &self.current_term)?;
        fields.serialize_field("voted_for", &self.voted_for)?;
        fields.serialize_field("snapshot", &self.snapshot)?;
        fields.serialize_field("log", &self.log)?;
        if has_founders {
            fields.serialize_field("founders", &self.founders)?;
        }
        if has_cluster {
            fields.serialize_field("cluster", &self.cluster)?;
        }
        fields.end()
    }
}

impl<'de, C: Clone + Deserialize<'de>> Deserialize<'de> for Durable<C> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_struct("Durable", FIELDS, Reader(PhantomData))
    }
}

#[derive(Deserialize)]
#[serde(bound = "C: Clone + Deserialize<'de>")]
struct Named<C> {
    current_term: Term,
    voted_for: Option<NodeId>,
    snapshot: Option<Arc<Snapshot>>,
    log: Tape<Entry<C>>,
    founders: Option<Arc<Membership>>,
    cluster: Option<ClusterId>,
}

struct Reader<C>(PhantomData<C>);

impl<'de, C: Clone + Deserialize<'de>> Visitor<'de> for Reader<C> {
    type Value = Durable<C>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the stored state of a server")
    }

    fn visit_map<A: MapAccess<'de>>(self, fields: A) -> Result<Durable<C>, A::Error> {
        let Named { current_term, voted_for, snapshot, log, founders, cluster } =
            Named::deserialize(MapAccessDeserializer::new(fields))?;
        Ok(Durable { current_term, voted_for, snapshot, log, founders, cluster })
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut fields: A) -> Result<Durable<C>, A::Error> {
        let first: Term = next(&mut fields)?;
        let has_mark = first >= WITH_CLUSTER;
        Ok(Durable {
            current_term: if has_mark { next(&mut fields)? } else { first },
            voted_for: next(&mut fields)?,
            snapshot: next(&mut fields)?,
            log: next(&mut fields)?,
            founders: if has_mark { next(&mut fields)? } else { None },
            cluster: if first == WITH_CLUSTER { next(&mut fields)? } else { None },
        })
    }
}

pub(super) fn next<'de, T: Deserialize<'de>, A: SeqAccess<'de>>(
    fields: &mut A,
) -> Result<T, A::Error> {
    fields.next_element()?.ok_or_else(|| A::Error::custom("the data ends too early"))
}

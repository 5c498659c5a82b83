//! An [`Envelope`] as serde's data. A format without field names, such as postcard, cannot tell whether
//! a field is missing. So there, an envelope that names its cluster begins with a mark in place of its
//! sender. An envelope without a cluster has the form of the first release.

use super::cluster_id::ClusterId;
use super::message::{Envelope, Message};
use super::stored_form::next;
use crate::types::{NodeId, Term};
use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, SeqAccess, Visitor};
use serde::ser::SerializeStruct;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::marker::PhantomData;

const MARK: NodeId = NodeId(u32::MAX);
const FIELDS: &[&str] = &["mark", "cluster", "from", "to", "term", "message"];

impl<C: Serialize> Serialize for Envelope<C> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let has_cluster = self.cluster.is_some() || self.from == MARK;
        let has_mark = has_cluster && !serializer.is_human_readable();
        let count = 4 + usize::from(has_cluster) + usize::from(has_mark);
        let mut fields = serializer.serialize_struct("Envelope", count)?;
        if has_mark {
            fields.serialize_field("mark", &MARK)?;
        }
        if has_cluster {
            fields.serialize_field("cluster", &self.cluster)?;
        }
        fields.serialize_field("from", &self.from)?;
        fields.serialize_field("to", &self.to)?;
        fields.serialize_field("term", &self.term)?;
        fields.serialize_field("message", &self.message)?;
        fields.end()
    }
}

impl<'de, C> Deserialize<'de> for Envelope<C>
where
    Message<C>: Deserialize<'de>,
{
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_struct("Envelope", FIELDS, Reader(PhantomData))
    }
}

#[derive(Deserialize)]
struct Named<M> {
    cluster: Option<ClusterId>,
    from: NodeId,
    to: NodeId,
    term: Term,
    message: M,
}

struct Reader<C>(PhantomData<C>);

impl<'de, C> Visitor<'de> for Reader<C>
where
    Message<C>: Deserialize<'de>,
{
    type Value = Envelope<C>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a message between servers")
    }

    fn visit_map<A: MapAccess<'de>>(self, fields: A) -> Result<Envelope<C>, A::Error> {
        let Named { cluster, from, to, term, message } =
            Named::deserialize(MapAccessDeserializer::new(fields))?;
        Ok(Envelope { cluster, from, to, term, message })
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut fields: A) -> Result<Envelope<C>, A::Error> {
        let first: NodeId = next(&mut fields)?;
        Ok(Envelope {
            cluster: if first == MARK { next(&mut fields)? } else { None },
            from: if first == MARK { next(&mut fields)? } else { first },
            to: next(&mut fields)?,
            term: next(&mut fields)?,
            message: next(&mut fields)?,
        })
    }
}

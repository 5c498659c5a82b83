//! Which cluster a folder belongs to, and which peers belong to the same one.
//!
//! A folder draws a random number when it is made. Before a server hears a peer, it durably notes
//! the numbers that the peer knows, and passes them on. A server that comes back with an empty
//! folder has another number, so the others refuse it: it has forgotten its votes and what it
//! acknowledged. Two clusters with the same ids refuse each other in the same way, because any two
//! majorities have an id in common.
//!
//! Two servers of one cluster may each have met another folder of a third. They go on together, and
//! admit neither of those folders.

use crate::codec::to_bytes;
use crate::disk::cursor::Cursor;
use crate::disk::files::{self, damaged, refused, wrong};
use crate::disk::folder::Folder;
use crate::disk::load::Loaded;
use crate::disk::log_file::Content;
use crate::disk::mark::MARK;
use crate::disk::{self, LOG, last_program};
use crate::failure::Cause;
use crate::members::{Member, ids, spell};
use crate::options::Options;
use crate::reader::Reader;
use crate::sections;
use crate::service::{self, Service};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::raft::{Durable, Membership};
use kvraft_engine::types::{NodeId, Term};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::io;

const MAGIC: [u8; 8] = *b"KVSELF-3";
pub const FILE: &str = "identity";

/// The name of a cluster may have any characters, so no single one can end it.
const SEPARATOR: &str = "\0state machine\0";

/// The folder number that is kept for a server that was seen with two folders.
const DISPUTED: u64 = 0;

/// In a restored cluster, the folder number of this id is the fingerprint of the restored data.
const RESTORED_FROM: NodeId = NodeId(0);

/// What a folder knows besides the state of Raft.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    pub id: NodeId,
    /// The name of the cluster. A service with a name adds [`SEPARATOR`] and that name, so that a
    /// store of any release refuses its folders and its servers.
    pub cluster: String,
    /// The members before the first entry of the log.
    pub founders: Vec<Member>,
    /// The servers that the operator listed when the folder was made.
    pub listed: Vec<NodeId>,
    /// The number of each folder that it has heard of, including its own.
    pub folders: BTreeMap<NodeId, u64>,
    /// Those that it had heard of before its first vote or entry. They tell two clusters apart even
    /// if their servers met before either was founded.
    pub first_folders: BTreeMap<NodeId, u64>,
}

/// What a server shows to its peers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Card {
    pub identity: Identity,
    /// Where it can be reached.
    pub address: String,
    /// Whether it has neither voted nor received an entry.
    pub is_blank: bool,
    /// The members by its log.
    pub members: Vec<NodeId>,
    /// The servers whose removal it has applied.
    pub removed: Vec<NodeId>,
}

/// What a server makes of a peer's card.
#[derive(Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The peer belongs to the same cluster.
    Admit,
    /// This server was added to the peer's cluster, and takes over its founders.
    Join,
    /// The peer has a cluster to which this server has not been added yet.
    Wait,
    /// The peer was restored, and this founder of the same cluster was not.
    Unrestored,
    /// This server was removed.
    Removed,
    /// The peer knows this server with another folder.
    FolderLost,
    /// The peer is not heard, for this reason.
    Refuse(String),
}

impl Card {
    pub fn judge(&self, theirs: &Self) -> Verdict {
        let (own, other) = (&self.identity, &theirs.identity);
        let [(ours, service), (their_name, their_service)] = [own, other].map(Identity::names);
        if service != their_service {
            let (theirs, ours) = (service::spell(their_service), service::spell(service));
            return Verdict::Refuse(format!("it runs {theirs}, not {ours}"));
        }
        if ours != their_name {
            return Verdict::Refuse(format!("its cluster is named {their_name:?}, not {ours:?}"));
        }
        let differs = |id: &NodeId| disputes(&own.folders, &other.folders).any(|it| it == *id);
        // A server that leads alone needs no peer, so a refusal would not keep it from answering. A restored
        // one is meant to have a new folder.
        let leads_alone = self.members == [own.id] && !own.folders.contains_key(&RESTORED_FROM);
        if differs(&own.id) && (self.is_blank || (leads_alone && !theirs.is_blank)) {
            return Verdict::FolderLost;
        }
        let (founders, their_founders) = (ids(&own.founders), ids(&other.founders));
        if founders != their_founders {
            return match (self.is_blank, theirs.is_blank) {
                (true, false) if theirs.members.contains(&own.id) => Verdict::Join,
                (true, false) => Verdict::Wait,
                (false, true) if !differs(&other.id) => {
                    Verdict::Refuse(if self.members.contains(&other.id) {
                        "it has yet to learn that it was added".into()
                    } else {
                        "it has not been added to the cluster".into()
                    })
                }
                _ => Verdict::Refuse(format!(
                    "its cluster began with {}, this one with {}",
                    spell(&their_founders),
                    spell(&founders)
                )),
            };
        }
        let origins = [own, other].map(|it| it.folders.get(&RESTORED_FROM));
        if origins[0] != origins[1] && !founders.contains(&RESTORED_FROM) {
            return match (self.is_blank, theirs.is_blank, origins) {
                (true, _, [None, _]) => Verdict::Unrestored,
                (_, true, [_, None]) => {
                    Verdict::Refuse("its folder is empty, and not restored".into())
                }
                _ => Verdict::Refuse("the two servers were not restored from the same data".into()),
            };
        }
        let have_met =
            [own.id, other.id].iter().all(|id| own.folders.get(id) == other.folders.get(id));
        let dispute = if have_met {
            disputes(&own.first_folders, &other.first_folders).next()
        } else {
            disputes(&own.folders, &other.folders).next()
        };
        if let Some(id) = dispute {
            return Verdict::Refuse(format!(
                "it belongs to another cluster, or {id} has lost its folder and needs a new id"
            ));
        }
        if theirs.removed.contains(&own.id) {
            Verdict::Removed
        } else if self.removed.contains(&other.id) {
            Verdict::Refuse("it was removed from the cluster".into())
        } else {
            Verdict::Admit
        }
    }
}

/// The servers for which two lists have different numbers.
fn disputes(
    one: &BTreeMap<NodeId, u64>,
    two: &BTreeMap<NodeId, u64>,
) -> impl Iterator<Item = NodeId> {
    one.iter().filter_map(|(id, number)| (two.get(id)? != number).then_some(*id))
}

impl Identity {
    /// The identity in a folder, if it has one.
    pub fn read(folder: &dyn Folder) -> io::Result<Option<Self>> {
        let Some(file) = files::open(folder, FILE)? else { return Ok(None) };
        let found = sections::decode(&mut Reader::new(Cursor(&*file, 0)), MAGIC, Reader::value);
        found.map(Some).map_err(|_| damaged(&folder.path().join(FILE), "is damaged"))
    }

    /// The names of the cluster and of its service.
    pub fn names(&self) -> (&str, &str) {
        self.cluster.rsplit_once(SEPARATOR).unwrap_or((&self.cluster, ""))
    }

    /// It comes before the log is read: the entries of another service would look like damage.
    pub fn require_service<S: Service>(&self, folder: &dyn Folder) -> io::Result<()> {
        if self.names().1 == S::NAME {
            return Ok(());
        }
        let (found, own) = (service::spell(self.names().1), service::spell(S::NAME));
        Err(refused(Cause::OtherServer, folder.path(), format!("belongs to {found}, not to {own}")))
    }

    /// The identity of the folder with this content, if the options agree with it. A new one gets
    /// the number `random`.
    pub fn of<S: Service>(
        options: &Options,
        found: Option<Self>,
        loaded: &Loaded<S>,
        random: u64,
    ) -> io::Result<Self> {
        let (content, new) =
            (&loaded.content, Self::new::<S>(options, &loaded.content.durable, random));
        let missing = |name| Err(damaged(&options.folder.join(name), "is missing"));
        let identity = match (found, loaded.format) {
            (Some(_), None) => return missing(LOG),
            (None, Some((3.., _))) if !content.is_blank() => return missing(FILE),
            (Some(found), _) if !found.has_sealed(content) && !content.is_blank() => {
                let how = format!("and {FILE} are not from the same folder and time");
                return Err(damaged(&options.folder.join(LOG), how));
            }
            // Until the server has met a peer, any mistake can be corrected. One in the list of ids can
            // be until the first election, which may wait for a server that does not exist.
            (Some(Self { id, folders, listed, .. }), _)
                if content.is_blank()
                    && (folders.len() == 1
                        || (listed != new.listed && content.durable.current_term == Term(0))) =>
            {
                Self { id, folders, ..new }
            }
            (found, _) => found.unwrap_or(new),
        };
        identity.check(options, &loaded.usable())?;
        Ok(identity)
    }

    /// The identity of a server whose cluster is restored from the data with this fingerprint.
    pub fn restored<S: Service>(options: &Options, fingerprint: u64, random: u64) -> Self {
        let mut identity = Self::new::<S>(options, &Durable::default(), random);
        identity.folders.insert(RESTORED_FROM, fingerprint);
        identity
    }

    fn new<S: Service>(options: &Options, durable: &Durable<S::Proposal>, random: u64) -> Self {
        // A folder of format 2 knows its members only if it has a snapshot.
        let listed = match &durable.snapshot {
            Some(snapshot) => snapshot.membership.members(),
            None => ids(&options.members),
        };
        let founder = |&id: &NodeId| {
            let member = options.members.iter().find(|member| member.id == id);
            member.cloned().unwrap_or_else(|| Member::new(id, "", ""))
        };
        Self {
            id: options.id,
            cluster: match S::NAME {
                "" => options.cluster.clone(),
                name => format!("{}{SEPARATOR}{name}", options.cluster),
            },
            founders: listed.iter().map(founder).collect(),
            listed,
            folders: [(options.id, random.max(DISPUTED + 1))].into(),
            first_folders: BTreeMap::new(),
        }
    }

    /// Notes the folders that an admitted peer knows. `is_blank` is about this server.
    pub fn learn(&mut self, peer: &Self, is_blank: bool) {
        for (&id, &number) in &peer.folders {
            let known = self.folders.entry(id).or_insert(number);
            if *known != number {
                *known = DISPUTED;
            }
        }
        if is_blank {
            self.first_folders.clone_from(&self.folders);
            self.first_folders.retain(|_, number| *number != DISPUTED);
        }
    }

    /// The log has this number too, so that neither file can be replaced by that of another folder.
    /// It changes only while the server is blank.
    pub fn seal(&self) -> u64 {
        self.seal_of(self.id)
    }

    /// The seal of the folder with which this identity knows a server.
    pub fn seal_of(&self, server: NodeId) -> u64 {
        fingerprint(&(self.folders.get(&server), ids(&self.founders)))
    }

    /// Whether a log belongs to this identity, as far as its format tells.
    pub fn has_sealed<S: Service>(&self, Content { ties, .. }: &Content<S>) -> bool {
        ties.generation == 0 || ties.seal == self.seal()
    }

    /// Why another identity is not of the same cluster; none if it is.
    pub fn difference(&self, other: &Self) -> Option<String> {
        let card = |identity: &Self| Card {
            identity: identity.clone(),
            address: String::new(),
            is_blank: false,
            members: Vec::new(),
            removed: Vec::new(),
        };
        if let Verdict::Refuse(why) = card(self).judge(&card(other)) { Some(why) } else { None }
    }

    /// Like [`Self::difference`], for identities from different times. A folder may have become
    /// disputed in between.
    pub fn is_of_same_cluster(&self, other: &Self) -> bool {
        let [mut one, mut two] = [self.clone(), other.clone()];
        one.folders.retain(|_, number| *number != DISPUTED);
        two.folders.retain(|_, number| *number != DISPUTED);
        one.difference(&two).is_none()
    }

    /// The other servers that it has heard of.
    pub fn met(&self) -> impl Iterator<Item = NodeId> {
        self.folders.keys().copied().filter(|id| ![self.id, RESTORED_FROM].contains(id))
    }

    /// Whether this server was seen with two folders.
    pub fn is_disputed(&self, id: NodeId) -> bool {
        self.folders.get(&id) == Some(&DISPUTED)
    }

    fn check<S: Service>(&self, options: &Options, content: &Content<S>) -> io::Result<()> {
        let refuse = |cause, why: String| Err(refused(cause, &options.folder, why));
        if self.id != options.id {
            return refuse(
                Cause::OtherServer,
                format!("belongs to {}, not to {}", self.id, options.id),
            );
        }
        let (found, given) = (self.names().0, &options.cluster);
        if found != given {
            let why = format!("belongs to the cluster named {found:?}, not to {given:?}");
            return Err(wrong(&options.folder, why));
        }
        let (given, members) = (ids(&options.members), self.membership(&content.durable).members());
        let named = members.iter().filter(|id| given.contains(id)).count();
        let (theirs, ours) = (spell(&given), spell(&members));
        // Lost entries may have changed the members.
        if given == members || content.loss.is_some() {
            Ok(())
        } else if given == self.listed || (!options.has_fixed_members && 2 * named > members.len())
        {
            log::warn!("the list of servers has {theirs}, but the members are {ours}");
            Ok(())
        } else {
            refuse(
                Cause::OtherMembers,
                format!(
                    "belongs to a cluster of {ours}, not of {theirs}. Editing the list of servers does \
                 not change the members: start with the list as it was"
                ),
            )
        }
    }

    /// The latest membership on this disk.
    pub fn membership<P>(&self, durable: &Durable<P>) -> Membership {
        disk::membership(durable).unwrap_or_else(|| Membership::new(ids(&self.founders)))
    }

    pub fn save(&self, folder: &dyn Folder) -> io::Result<()> {
        let bytes = sections::to_bytes(MAGIC, to_bytes(self));
        files::replace(folder, FILE, |draft| draft.append(&bytes)).map(drop)
    }
}

/// Empties the folder of a blank server, so that a server with another id can have it.
pub fn give_up(folder: &dyn Folder) {
    let _ =
        [MARK, FILE, LOG, last_program::FILE].into_iter().try_for_each(|name| folder.remove(name));
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One of three founders, with an empty folder.
    fn blank(id: u32, folder: u64) -> Card {
        let (id, members) = (NodeId(id), [1, 2, 3].map(NodeId).to_vec());
        let identity = Identity {
            id,
            cluster: String::new(),
            founders: members.iter().map(|&id| Member::new(id, "", "")).collect(),
            listed: members.clone(),
            folders: [(id, folder)].into(),
            first_folders: BTreeMap::new(),
        };
        Card { identity, address: String::new(), is_blank: true, members, removed: Vec::new() }
    }

    fn meet(one: &mut Card, two: &mut Card) {
        assert_eq!([one.judge(two), two.judge(one)], [Verdict::Admit, Verdict::Admit]);
        one.identity.learn(&two.identity, one.is_blank);
        two.identity.learn(&one.identity, two.is_blank);
    }

    fn found(one: &mut Card, two: &mut Card) {
        meet(one, two);
        (one.is_blank, two.is_blank) = (false, false);
    }

    fn refuses(one: &Card, two: &Card) -> bool {
        matches!(one.judge(two), Verdict::Refuse(_))
    }

    #[test]
    fn two_that_know_different_folders_of_a_third_admit_each_other_and_neither_folder() {
        let (mut one, mut two) = (blank(1, 10), blank(2, 20));
        let (mut lost, mut empty) = (blank(3, 30), blank(3, 31));
        found(&mut one, &mut two);
        meet(&mut one, &mut lost);
        meet(&mut two, &mut empty);
        meet(&mut one, &mut two);
        for server in [&one, &two] {
            assert!(refuses(server, &lost) && refuses(server, &empty));
            assert_eq!(empty.judge(server), Verdict::FolderLost);
        }
    }

    #[test]
    fn two_clusters_stay_apart_even_if_their_servers_met_before() {
        let (mut one, mut two) = (blank(1, 10), blank(2, 20));
        meet(&mut one, &mut two);
        found(&mut one, &mut blank(3, 30));
        found(&mut two, &mut blank(3, 31));
        assert!(refuses(&one, &two) && refuses(&two, &one));
    }
}

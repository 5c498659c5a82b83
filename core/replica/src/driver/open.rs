//! Makes a driver from the content of a folder.

use super::applying::Applying;
use super::calls::Calls;
use super::comparison::Comparison;
use super::difference::Difference;
use super::fitness::Fitness;
use super::loans::Loans;
use super::peers::Peers;
use super::raft::start_raft;
use super::reads::Reads;
use super::snapshots::Snapshots;
use super::votes::Votes;
use super::watchers::Watchers;
use super::writer::Writer;
use super::{CHECK_TICKS, Driver};
use crate::budget::Budget;
use crate::disk::files::{self, damaged, refused};
use crate::disk::folder::Folder;
use crate::disk::load::{Loaded, Log, load_within};
use crate::disk::{Disk, LOG, differs, last_program, lost_folder};
use crate::failure::{Cause, with_advice};
use crate::host::Host;
use crate::identity::Identity;
use crate::machine::Machine;
use crate::members::ids;
use crate::news::News;
use crate::options::Options;
use crate::program::Program;
use crate::proposal::{Logged, size_of_payload};
use crate::service::{Data, Service};
use crate::status::Metrics;
use kvraft_engine::raft::{Effects, Payload, WriteId};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{LogIndex, NodeId};
use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::sync::Arc;

impl<S: Service> Driver<S> {
    /// `seed` must differ for every server and every start.
    pub fn open(
        service: S,
        options: Options,
        folder: Arc<dyn Folder>,
        host: Box<dyn Host<S>>,
        seed: u64,
    ) -> io::Result<Self> {
        let mut rng = Rng::new(seed);
        let (identity, disk, loaded) =
            open_folder::<S>(&options, &folder, host.program().as_ref(), &mut rng)
                .map_err(|it| with_advice(it, S::RESTORE))?;
        let (content, Loaded { mut machine, snapshot, .. }) = (loaded.usable(), loaded);
        if content.commit == LogIndex::ZERO {
            machine = Machine::new(ids(&identity.founders));
        }
        let mut raft =
            start_raft(&options, &identity, &*host, content.durable.clone(), rng.draw())?;
        raft.resume_after(content.commit);
        let mut peers = Peers::new(identity, content.is_blank(), machine.addresses.clone());
        peers.is_joining = options.only_joins && peers.is_blank;
        peers.note_addresses(&content.durable.log);
        let (mut snapshots, mut votes) = (Snapshots::default(), Votes::default());
        let applied = raft.log().base().index.up_to(content.commit).zip(&content.durable.log);
        snapshots.applied_bytes = applied.map(|(_, it)| size_of_payload(&it.payload) as u64).sum();
        snapshots.file = snapshot.map(Arc::new);
        snapshots.data_bytes = snapshots.bytes();
        votes.loss = content.loss;
        let difference = noted_difference::<S>(options.id, &*folder)?;
        if peers.is_joining {
            log::info!(
                "{} waits until a cluster adds it, because of `{}`. The first servers of a new cluster \
                 must start without that",
                options.id,
                S::JOIN
            );
        }
        Ok(Self {
            metrics: Metrics { log_bytes: disk.log_bytes(), ..Metrics::default() },
            calls: Calls::new(rng.draw()),
            applying: Applying::after(raft.last_applied()),
            reads: Reads::default(),
            writer: Writer::new(disk),
            service,
            options,
            host,
            folder,
            rng,
            raft,
            machine,
            peers,
            votes,
            snapshots,
            now: 0,
            next_check: CHECK_TICKS,
            throttled_until: 0,
            effects: Effects::new(),
            durable: WriteId::default(),
            held_back: VecDeque::new(),
            accepted: BTreeMap::new(),
            job: None,
            uploads: BTreeMap::new(),
            download: None,
            loans: Loans::default(),
            stopping: None,
            failure: None,
            problem: None,
            comparison: Comparison::default(),
            difference,
            fitness: Fitness::default(),
            news: News::default(),
            state_changes: 0,
            watchers: Watchers::default(),
        })
    }
}

/// A program that makes no digests could never end a difference, so it removes the note.
fn noted_difference<S: Service>(id: NodeId, folder: &dyn Folder) -> io::Result<Option<Difference>> {
    let Some(note) = differs::read(folder)? else { return Ok(None) };
    if S::Data::is_comparable() {
        Ok(Some(Difference::of_note(id, note)))
    } else {
        differs::write(folder, None).map(|()| None)
    }
}

/// A folder that is refused is left as it was.
fn open_folder<S: Service>(
    options: &Options,
    folder: &Arc<dyn Folder>,
    program: Option<&Program>,
    rng: &mut Rng,
) -> io::Result<(Identity, Disk<S>, Loaded<S>)> {
    lost_folder::require_none(&**folder, options.id)?;
    let found = Identity::read(&**folder)?;
    found.iter().try_for_each(|it| it.require_service::<S>(&**folder))?;
    let founders = ids(found.as_ref().map_or(&options.members, |it| &it.founders));
    let mut loaded = load_within(
        &**folder,
        founders,
        found.as_ref().map(Identity::seal),
        Budget(options.memory_bytes),
    )?;
    if let Some((_, owner)) = loaded.format.filter(|(_, owner)| *owner != options.id) {
        let why = format!("belongs to {owner}, not to {}", options.id);
        return Err(refused(Cause::OtherServer, &options.folder.join(LOG), why));
    }
    if let Some((name, how)) = &loaded.damage {
        let path = options.folder.join(name);
        if matches!(loaded.log, Log::BeyondRepair | Log::Foreign)
            || !may_have_peers(options, found.as_ref(), &loaded)
        {
            return Err(damaged(&path, how));
        }
        log::error!("{} {how}. If you have the right file, stop and put it back", path.display());
    }
    let identity = Identity::of(options, found, &loaded, rng.draw())?;
    // An outvoted server stays unfit until a majority agrees with it, and needs a corrected program.
    let is_outvoted = S::Data::is_comparable() && differs::read(&**folder)?.is_some();
    if let Some(program) = program.filter(|_| !options.is_apply_unchanged && !is_outvoted) {
        let advice = "Start the earlier program, wait until its cluster has a leader, and end it with \
                      `Replica::stop`";
        last_program::require_same(&**folder, &loaded.content.durable, program, advice)?;
    }
    if S::IS_OF_USER && begins_without_state::<S>(&loaded) {
        keep_first_log(&**folder)?;
    }
    // An identity never exists without a log, nor a log with entries of a later format without one.
    if matches!(loaded.format, Some((..=2, _))) {
        identity.save(&**folder)?;
    }
    let disk = Disk::open(folder.clone(), (options.id, identity.seal()), &mut loaded, rng.draw())?;
    identity.save(&**folder)?;
    program.iter().try_for_each(|it| last_program::write(&**folder, it))?;
    Ok((identity, disk, loaded))
}

/// Whether the log has a write before any entry with the first state, as those of release 0.1.4 do.
fn begins_without_state<S: Service>(loaded: &Loaded<S>) -> bool {
    let durable = &loaded.content.durable;
    let mut proposals = durable.log.iter().filter_map(|entry| match &entry.payload {
        Payload::Command(proposal) => Some(proposal).filter(|it| it.as_addresses().is_none()),
        Payload::Noop | Payload::Membership(_) => None,
    });
    durable.snapshot.is_none() && proposals.next().is_some_and(|it| it.as_write().is_some())
}

/// The first snapshot is about to replace that log, and is wrong if `Default` has changed.
fn keep_first_log(folder: &dyn Folder) -> io::Result<()> {
    let name = format!("{LOG}.first");
    log::warn!(
        "the log has no first state, so `Default` must be as when the cluster was founded. The log is kept as {}",
        folder.path().join(&name).display()
    );
    files::copy(folder, LOG, &name)
}

/// Whether another server may be able to refill this one.
fn may_have_peers<S: Service>(
    options: &Options,
    identity: Option<&Identity>,
    loaded: &Loaded<S>,
) -> bool {
    if let (Log::Whole(_), Some(identity)) = (&loaded.log, identity) {
        return identity.membership(&loaded.content.durable).members() != [options.id];
    }
    // Lost entries may have changed the members, and the list of a founder may be out of date.
    let mut met = identity.into_iter().flat_map(Identity::met);
    options.members.len() > 1 || met.any(|id| !loaded.machine.removed.contains(&id))
}

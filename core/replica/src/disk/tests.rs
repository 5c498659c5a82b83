use super::load::load;
use super::unreadable::SECTOR;
use super::*;
use crate::call::Caller;
use crate::machine::Machine;
use crate::own::calls::Proposal;
use crate::sample::{Sample, call, push};
use crate::world::files::{MemoryFolder, small};
use kvraft_engine::raft::{Durable, Entry, Payload, Snapshot};
use kvraft_engine::types::Term;

type Disk = super::Disk<Sample>;
type Loaded = super::Loaded<Sample>;

const SEAL: u64 = 77;

fn loaded(folder: &MemoryFolder) -> Loaded {
    load(folder, Vec::new(), Some(SEAL)).expect("it can be read")
}

fn refusal(folder: &MemoryFolder) -> String {
    load::<Sample>(folder, Vec::new(), Some(SEAL)).err().expect("it is refused").to_string()
}

fn open(folder: &MemoryFolder) -> Disk {
    Disk::open(Arc::new(folder.clone()), (NodeId(1), SEAL), &mut loaded(folder), 7)
        .expect("it opens")
}

fn try_append(disk: Disk, writes: &[Write<Proposal>]) -> io::Result<Disk> {
    let (loss, snapshot) = (disk.content.loss, disk.content.ties.snapshot);
    let mut facts = Facts { commit: LogIndex::ZERO, loss, snapshot };
    for write in writes {
        if let Write::Snapshot(snapshot) = write {
            let image = Machine::<Sample>::default().image();
            facts.snapshot =
                Some(SnapshotFile::write(&*disk.folder, snapshot.last.index, image)?.checksum());
        }
    }
    disk.append(writes, facts).map(|(disk, _)| disk)
}

fn append(disk: Disk, writes: &[Write<Proposal>]) -> Disk {
    try_append(disk, writes).expect("there is room")
}

fn edited(folder: &MemoryFolder, name: &str, change: impl FnOnce(&mut Vec<u8>)) -> MemoryFolder {
    let copy = folder.copy();
    copy.edit(name, change);
    copy
}

fn vote(term: u64) -> Write<Proposal> {
    Write::HardState { current_term: Term(term), voted_for: Some(NodeId(2)) }
}

fn entries(first: u64, terms: &[u64]) -> Write<Proposal> {
    let entry = |&term: &u64| Entry { term: Term(term), payload: Payload::Noop };
    Write::Log { first: LogIndex(first), entries: terms.iter().map(entry).collect() }
}

fn snapshot(index: u64, term: u64) -> Write<Proposal> {
    let last = EntryId::new(LogIndex(index), Term(term));
    let (membership, data) = (Arc::default(), Arc::default());
    Write::Snapshot(Arc::new(Snapshot { last, membership, data }))
}

fn terms(folder: &MemoryFolder) -> Vec<u64> {
    loaded(folder).content.durable.log.iter().map(|entry| entry.term.0).collect()
}

fn below(rng: &mut Rng, bound: usize) -> usize {
    usize::try_from(rng.below(bound as u64)).expect("below a length that fits")
}

/// A write that Raft could make after this state: a vote, a snapshot, or entries that may replace
/// others.
fn random_write(rng: &mut Rng, durable: &Durable<Proposal>) -> Write<Proposal> {
    let (base, term) = (base(durable).index, durable.current_term);
    match rng.below(8) {
        0 => vote(term.0 + 1),
        1 => snapshot(base.0 + 1 + rng.below(4), term.0),
        _ => {
            let first = base.plus(durable.log.len().saturating_sub(below(rng, 3))).next();
            let mut entry = |_| {
                let value = ["v", "\0"][below(rng, 2)].repeat(below(rng, 900));
                Entry { term, payload: Payload::Command(push(&value)) }
            };
            Write::Log { first, entries: (0..2).map(&mut entry).collect() }
        }
    }
}

fn random_history(folder: &MemoryFolder, rng: &mut Rng) -> Disk {
    (0..8).fold(open(folder), |disk, _| {
        let write = random_write(rng, &disk.content.durable);
        append(disk, &[write])
    })
}

#[test]
fn a_snapshot_makes_the_file_short_and_keeps_what_follows_it() {
    let folder = MemoryFolder::new(1);
    let disk = append(open(&folder), &[vote(2), entries(1, &[1; 900])]);
    let long = disk.log_bytes() - header::RECORDS;
    let disk = append(append(disk, &[snapshot(898, 1)]), &[entries(901, &[2])]);
    assert!(disk.log_bytes() - header::RECORDS < long / 10);
    drop(disk);
    assert_eq!(terms(&folder), [1, 1, 2]);
    // If the log does not contain the last entry of a snapshot, the snapshot replaces the whole log.
    append(open(&folder), &[snapshot(901, 3)]);
    assert_eq!(terms(&folder), [0; 0]);
}

#[test]
fn a_start_removes_what_a_crash_has_left_over() {
    let folder = MemoryFolder::new(1);
    append(open(&folder), &[vote(1), entries(1, &[1; 9]), snapshot(3, 1)]);
    for name in ["snapshot-7", "snapshot-8.unfinished", "raft.log.unfinished", "notes"] {
        folder.edit(name, |bytes| bytes.push(7));
    }
    open(&folder);
    assert_eq!(folder.names().expect("it has names"), ["notes", LOG, MARK, "snapshot-3"]);
}

#[test]
fn a_power_loss_at_any_operation_leaves_the_entries_before_or_after_a_write() {
    for seed in 0..300 {
        let (folder, mut rng) = (MemoryFolder::new(seed), Rng::new(seed));
        let disk = random_history(&folder, &mut rng);
        let (before, mut after) = (disk.content.durable.clone(), disk.content.durable.clone());
        let write = random_write(&mut rng, &before);
        apply(&mut after, &write).expect("it fits");
        let operations = if matches!(write, Write::Snapshot(_)) { 20 } else { 6 };
        folder.state().operations_left = Some(seed % operations);
        let is_done = try_append(disk, &[write]).is_ok();
        folder.lose_power();
        let Loaded { content, damage, .. } = loaded(&folder);
        assert!(content.durable == after || (!is_done && content.durable == before), "seed {seed}");
        assert!(damage.is_none() && content.loss.is_none_or(|it| !it.is_certain), "seed {seed}");
    }
}

/// A killed process, or a failed sync, leaves a record that the next one reads and acknowledges.
#[test]
fn what_a_start_has_found_is_durable_and_is_missed_if_it_is_lost() {
    for seed in 0..400 {
        let (folder, mut rng) = (MemoryFolder::new(seed), Rng::new(seed));
        let disk = append(open(&folder), &[vote(1), entries(1, &[1])]);
        let (write, operations) =
            if seed % 3 == 0 { (snapshot(5, 1), 20) } else { (entries(2, &[1; 400]), 5) };
        folder.state().operations_left = Some(rng.below(operations));
        folder.state().fails_next_sync = seed % 3 == 1;
        drop(try_append(disk, &[write]));
        folder.state().fails_next_sync = false;
        folder.state().operations_left = rng.chance(300).then(|| rng.below(12));
        let mut found = loaded(&folder);
        let has_started =
            Disk::open(Arc::new(folder.clone()), (NodeId(1), SEAL), &mut found, 7).is_ok();
        folder.lose_power();
        assert_eq!(loaded(&folder).damage, None, "seed {seed}");
        if has_started {
            assert_eq!(loaded(&folder).content, found.content, "seed {seed}");
            folder.edit(LOG, |bytes| bytes.truncate(small(header::RECORDS)));
            let loss = Loss { last: last(&found.content.durable), is_certain: true };
            assert_eq!(loaded(&folder).content.loss, Some(loss), "seed {seed}");
        }
    }
}

#[test]
fn damage_anywhere_in_an_idle_log_is_harmless_or_known_for_certain() {
    for seed in 0..12 {
        let (folder, mut rng) = (MemoryFolder::new(seed), Rng::new(seed));
        let disk = append(random_history(&folder, &mut rng), &[]);
        folder.lose_power();
        let (whole, end) = (&disk.content.durable, disk.log_bytes());
        let ends = [seed * 3, header::RECORDS, end - 1];
        for at in
            ends.into_iter().chain((0..8).map(|_| rng.between(header::RECORDS, end))).map(small)
        {
            for damaged in [
                edited(&folder, LOG, |it| {
                    it.iter_mut().skip(at).take(1).for_each(|it| *it ^= 1 << (seed % 8));
                }),
                edited(&folder, LOG, |it| {
                    it.chunks_mut(SECTOR).skip(at / SECTOR).take(1).for_each(|it| it.fill(0));
                }),
                edited(&folder, LOG, |it| it.truncate(at.max(small(header::RECORDS)))),
            ] {
                let (bytes, is_noticed) = (damaged.bytes(LOG), loaded(&damaged).damage.is_some());
                // The knowledge outlasts the repair of the file.
                let disk = append(open(&damaged), &[]);
                assert!(!is_noticed || damaged.bytes(LOG) == bytes);
                let Durable { current_term, voted_for, .. } = *whole;
                append(disk, &[Write::HardState { current_term, voted_for }]);
                let Content { durable, loss, .. } = loaded(&damaged).content;
                assert!(is_noticed || durable == *whole, "seed {seed}: byte {at}");
                assert_eq!(
                    (durable.current_term, durable.voted_for),
                    (whole.current_term, whole.voted_for)
                );
                assert_eq!(
                    loss,
                    Loss { last: last(whole), is_certain: true }.beyond(last(&durable))
                );
                assert_eq!(damaged.bytes("raft.log.damaged") == bytes, is_noticed);
            }
        }
    }
}

#[test]
fn either_header_gives_the_entries_but_only_the_second_their_extent() {
    let folder = MemoryFolder::new(1);
    let disk = append(open(&folder), &[vote(2), entries(1, &[2])]);
    let latest = small(header::LATEST);
    for at in (0..32).flat_map(|at| [at, latest + at]) {
        let found = loaded(&edited(&folder, LOG, |bytes| bytes[at] ^= 1));
        assert_eq!((found.format, &found.content), (Some((5, NodeId(1))), &disk.content));
        assert_eq!(found.log == Log::BeyondRepair, at >= latest, "byte {at}");
    }
    folder.hide(MARK);
    let misdirected = edited(&folder, LOG, |bytes| bytes.copy_within(..SECTOR, latest));
    assert_eq!(loaded(&misdirected).log, Log::BeyondRepair);
}

#[test]
fn an_older_copy_of_the_log_is_known_by_the_mark() {
    for write in [vote(3), entries(2, &[2]), snapshot(1, 2)] {
        let folder = MemoryFolder::new(1);
        let disk = append(open(&folder), &[vote(2), entries(1, &[2])]);
        let old = folder.bytes(LOG);
        append(disk, &[write]).sync_mark().expect("there is room");
        folder.lose_power();
        let Loaded { log, damage, .. } = loaded(&edited(&folder, LOG, |bytes| *bytes = old));
        assert!(log == Log::BeyondRepair && damage.is_some_and(|it| it.1.contains("older copy")));
    }
}

#[test]
fn entries_outlast_their_snapshot_until_a_leader_sends_others() {
    let folder = MemoryFolder::new(1);
    append(open(&folder), &[vote(2), snapshot(3, 1), entries(4, &[2])]);
    let file = folder.bytes("snapshot-3");
    folder.hide("snapshot-3");
    let disk = append(open(&folder), &[vote(3)]);
    let back = loaded(&edited(&folder, "snapshot-3", |bytes| *bytes = file)).usable();
    assert_eq!(
        (back.durable.current_term, back.durable.last_index(), back.loss),
        (Term(3), LogIndex(4), None)
    );
    append(disk, &[entries(1, &[1])]);
    assert_eq!(terms(&folder), [1]);
}

#[test]
fn another_whole_snapshot_is_neither_loaded_nor_sent() {
    let write = |folder: &MemoryFolder, client| {
        let write = Proposal::Write(call("x", Some(Caller { client, number: 1 })));
        let mut machine = Machine::<Sample>::default();
        machine.apply(LogIndex(1), &Payload::Command(write)).expect("it is a text");
        SnapshotFile::write(folder, LogIndex(3), machine.image()).expect("there is room")
    };
    let folder = MemoryFolder::new(1);
    let disk = open(&folder);
    let file = write(&folder, 1);
    let facts = Facts { snapshot: Some(file.checksum()), ..Facts::default() };
    disk.append(&[snapshot(3, 1)], facts).expect("there is room");
    assert_eq!(loaded(&folder).damage, None);
    write(&folder, 2);
    assert!(loaded(&folder).has_lost_snapshot() && file.chunk(&folder, 0).is_err());
}

#[test]
fn a_damaged_or_missing_snapshot_is_a_loss_of_all_entries() {
    let folder = MemoryFolder::new(1);
    append(open(&folder), &[vote(2), snapshot(3, 1), entries(4, &[2])]);
    let (file, missing) = (loaded(&folder).snapshot.expect("it has one"), folder.copy());
    missing.remove("snapshot-3").expect("it is there");
    let flipped = |end| edited(&folder, "snapshot-3", |bytes| bytes[small(end) - 1] ^= 1);
    let short = edited(&folder, "snapshot-3", |bytes| bytes.truncate(99));
    let is_whole = |folder| (0..5).all(|number| file.chunk(folder, number).is_ok());
    assert!(is_whole(&folder));
    let all = [missing, short, flipped(file.bytes / 2), flipped(file.bytes)];
    for damaged in &all {
        assert!(!is_whole(damaged));
        let Content { durable, loss, .. } = loaded(damaged).usable();
        assert_eq!((durable.current_term, durable.last_index()), (Term(2), LogIndex::ZERO));
        assert_eq!(loss, Some(Loss { last: EntryId::new(LogIndex(4), Term(2)), is_certain: true }));
    }
    folder.remove(LOG).expect("it is there");
    assert!(refusal(&folder).contains("raft.log is missing"));
}

#[test]
fn a_start_applies_the_entries_that_it_knows_to_be_committed() {
    let folder = MemoryFolder::new(1);
    let entry = |text| Entry { term: Term(1), payload: Payload::Command(push(text)) };
    let write = Write::Log { first: LogIndex(1), entries: ["a", "b", "c"].map(entry).into() };
    open(&folder)
        .append(&[write], Facts { commit: LogIndex(2), ..Facts::default() })
        .expect("there is room");
    assert_eq!(
        (loaded(&folder).content.commit, loaded(&folder).machine.data.machine.0.len()),
        (LogIndex(2), 2)
    );
}

#[test]
fn a_running_server_notices_that_its_log_was_replaced_or_deleted() {
    let folder = MemoryFolder::new(1);
    let disk = open(&folder);
    let (old, disk) = (folder.bytes(LOG), append(disk, &[vote(1)]));
    assert!(disk.check().is_ok());
    folder.edit(LOG, |bytes| *bytes = old);
    assert!(disk.check().is_err_and(|why| why.to_string().contains("was replaced")));
    folder.remove(LOG).expect("it is there");
    assert!(disk.check().is_err_and(|why| why.to_string().contains("was deleted")));
}

#[test]
fn a_file_of_another_format_is_named() {
    for (magic, words) in [
        (b"?VRAFT-3", "is no log of this program"),
        (b"KVRAFT-6", "by a later version of this program"),
    ] {
        let folder = edited(&MemoryFolder::new(1), LOG, |bytes| *bytes = magic.repeat(9));
        let refusal = refusal(&folder);
        assert!(refusal.contains(words), "{refusal}");
        assert!(refusal.contains("is damaged"), "damage can change the format's number: {refusal}");
    }
}

#[test]
fn a_full_disk_is_called_so() {
    let folder = MemoryFolder::new(1);
    let disk = open(&folder);
    folder.state().is_full = true;
    let line = try_append(disk, &[vote(1)]).err().expect("it fails").to_string();
    assert!(line.starts_with("cannot write raft.log: the disk is full"), "{line}");
}

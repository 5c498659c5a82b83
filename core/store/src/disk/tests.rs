use super::*;
use crate::call::Call;
use kvraft_engine::kv::Command;
use kvraft_engine::raft::{Entry, Payload};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{EntryId, Term};

/// An empty folder for a test. It is removed at the end.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Self {
        let path = std::env::temp_dir().join(format!("kvraft-disk-{name}-{}", std::process::id()));
        let _ = fs::remove_dir_all(&path);
        Self(path)
    }

    fn open(&self) -> io::Result<Disk> {
        Disk::open(&self.0, NodeId(1), |_, _| Ok(())).map(|(disk, ())| disk)
    }

    fn bytes(&self) -> Vec<u8> {
        fs::read(self.0.join(LOG)).expect("it was written")
    }

    fn change(&self, name: &str, change: impl FnOnce(&mut Vec<u8>)) {
        let mut bytes = fs::read(self.0.join(name)).expect("it was written");
        change(&mut bytes);
        fs::write(self.0.join(name), bytes).expect("it can be written");
    }

    /// The state after a restart.
    fn found(&self) -> Durable<Proposal> {
        self.open().expect("it can be read").durable().clone()
    }

    /// The state in a log with these bytes.
    fn state_of(&self, bytes: &[u8]) -> io::Result<Durable<Proposal>> {
        read(&self.0, bytes, NodeId(1)).map(|(durable, _)| durable)
    }

    fn refusal(&self) -> String {
        self.open().expect_err("it is refused").to_string()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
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
    let (membership, data) = (Arc::default(), Arc::new([7; 9]));
    Write::Snapshot(Arc::new(Snapshot { last, membership, data }))
}

fn terms(durable: &Durable<Proposal>) -> Vec<u64> {
    durable.log.iter().map(|entry| entry.term.0).collect()
}

fn below(rng: &mut Rng, bound: usize) -> usize {
    usize::try_from(rng.below(bound as u64)).expect("below a length that fits")
}

/// A write that Raft could make after this state: a vote, a snapshot, or entries that may replace
/// others.
fn random_write(rng: &mut Rng, durable: &Durable<Proposal>) -> Write<Proposal> {
    let (base, term) = (base(durable).unwrap_or_default(), durable.current_term);
    match rng.below(8) {
        0 => vote(term.0 + 1),
        1 => snapshot(base.0 + 1 + rng.below(4), term.0),
        _ => {
            let first = base.plus(durable.log.len().saturating_sub(below(rng, 3))).next();
            let mut entry = |_| {
                let value = "v".repeat(below(rng, 900)).into();
                let call = Call::new(Command::Put { key: "键".into(), value });
                Entry { term, payload: Payload::Command(Proposal::Write(Arc::new(call))) }
            };
            Write::Log { first, entries: (0..2).map(&mut entry).collect() }
        }
    }
}

/// Appends random groups of writes, the last of them without a snapshot. Returns the state and the
/// end of the log before that one, and after it.
fn random_history(folder: &Folder, rng: &mut Rng) -> [(Durable<Proposal>, usize); 2] {
    let mut disk = folder.open().expect("it is new");
    let mut model = disk.durable().clone();
    let end = |disk: &Disk| usize::try_from(disk.log_bytes()).expect("it is short");
    for round in 0.. {
        let before = (model.clone(), end(&disk));
        let mut writes = Vec::new();
        for _ in 0..=rng.below(2) {
            writes.push(random_write(rng, &model));
            apply(&mut model, &writes[writes.len() - 1]).expect("it fits");
        }
        disk.append(&writes).expect("there is room");
        if round >= 5 && base(&model) == base(&before.0) {
            return [before, (model, end(&disk))];
        }
    }
    unreachable!("most groups have no snapshot")
}

#[test]
fn a_restart_finds_what_was_appended() {
    let folder = Folder::new("restart");
    let mut disk = folder.open().expect("it is new");
    disk.append(&[vote(1), entries(1, &[1, 1, 1])]).expect("there is room");
    disk.append(&[entries(3, &[2, 2])]).expect("there is room");
    let written = disk.durable().clone();
    drop(disk);
    assert_eq!(folder.found(), written);
    assert_eq!((written.current_term, terms(&written)), (Term(1), vec![1, 1, 2, 2]));
    // New writes continue after the ones found.
    folder.open().and_then(|mut disk| disk.append(&[entries(5, &[3])])).expect("there is room");
    assert_eq!(terms(&folder.found()), [1, 1, 2, 2, 3]);
}

#[test]
fn a_snapshot_makes_the_file_short_and_keeps_what_follows_it() {
    let folder = Folder::new("snapshot");
    let mut disk = folder.open().expect("it is new");
    disk.append(&[vote(2), entries(1, &[1; 900])]).expect("there is room");
    let long = disk.log_bytes();
    disk.append(&[snapshot(898, 1)]).expect("there is room");
    disk.append(&[entries(901, &[2])]).expect("there is room");
    assert!(disk.log_bytes() < long / 10, "{} of {long}", disk.log_bytes());
    drop(disk);
    let found = folder.found();
    assert_eq!((found.current_term, terms(&found)), (Term(2), vec![1, 1, 2]));
    // If the log does not contain the last entry of a snapshot, the snapshot replaces the whole log.
    folder.open().and_then(|mut disk| disk.append(&[snapshot(901, 3)])).expect("there is room");
    assert_eq!(terms(&folder.found()), [0; 0]);
}

#[test]
fn a_crash_during_a_snapshot_leaves_the_state_before_it() {
    let folder = Folder::new("halfway");
    let mut disk = folder.open().expect("it is new");
    disk.append(&[vote(1), entries(1, &[1; 9]), snapshot(3, 1)]).expect("there is room");
    let before = disk.durable().clone();
    drop(disk);
    for index in [3, 7] {
        SnapshotFile::write(&folder.0, LogIndex(index), [vec![7]]).expect("there is room");
    }
    for name in ["snapshot-8.unfinished", "raft.log.unfinished"] {
        fs::write(folder.0.join(name), "KV").expect("there is room");
    }
    assert_eq!(folder.found(), before);
    assert!(folder.0.join("snapshot-3").exists());
    assert!(!folder.0.join("snapshot-7").exists());
    assert!(!folder.0.join("snapshot-8.unfinished").exists());
}

#[test]
fn a_torn_record_is_cut_off_wherever_it_is_torn() {
    for seed in 0..12 {
        let (folder, mut rng) = (Folder::new(&format!("torn-{seed}")), Rng::new(seed));
        let [(before, whole), (after, end)] = random_history(&folder, &mut rng);
        let both = &folder.bytes()[..end + 600];
        let found = |bytes: &[u8]| folder.state_of(bytes).expect("a crash explains it");
        assert_eq!(found(both), after, "seed {seed}");
        let places = (whole..whole + 14).chain([end - 1]);
        for cut in places.chain((0..20).map(|_| whole + below(&mut rng, end - whole))) {
            assert_eq!(found(&both[..cut]), before, "seed {seed}: cut at {cut}");
            // The room was there, but not all of the content was written.
            let mut torn = both.to_vec();
            torn[cut..].fill(0);
            assert_eq!(found(&torn), before, "seed {seed}: zeros from {cut}");
            // The disk has written the sectors in another order.
            let (mut torn, sector) = (both.to_vec(), cut / 512 * 512);
            torn[sector.max(whole)..sector + 512].fill(0);
            assert_eq!(found(&torn), before, "seed {seed}: no sector at {sector}");
        }
        folder.change(LOG, |bytes| bytes[end - 1] = 0);
        folder.open().and_then(|mut disk| disk.append(&[vote(99)])).expect("there is room");
        let expected = Durable { current_term: Term(99), voted_for: Some(NodeId(2)), ..before };
        assert_eq!(folder.found(), expected, "seed {seed}");
    }
}

#[test]
fn a_changed_bit_is_refused_wherever_it_is() {
    for seed in 0..12 {
        let (folder, mut rng) = (Folder::new(&format!("bit-{seed}")), Rng::new(seed));
        let [(_, last), (_, end)] = random_history(&folder, &mut rng);
        let good = &folder.bytes()[..end + 600];
        let heads = (0..HEADER + 12).chain(last..last + 12);
        for at in heads.chain([end - 1]).chain((0..40).map(|_| below(&mut rng, end))) {
            let mut bytes = good.to_vec();
            bytes[at] ^= 1 << ((seed + at as u64) % 8);
            assert!(folder.state_of(&bytes).is_err(), "seed {seed}: byte {at} of {end}");
        }
        // A lost sector is no torn end if another record follows.
        let mut bytes = good.to_vec();
        bytes[HEADER.max(last.saturating_sub(512))..last].fill(0);
        assert!(folder.state_of(&bytes).is_err(), "seed {seed}");
    }
}

#[test]
fn damage_is_named_and_so_is_the_disk_of_another() {
    let folder = Folder::new("damage");
    let mut disk = folder.open().expect("it is new");
    disk.append(&[snapshot(1, 1)]).expect("there is room");
    for index in 2..9 {
        disk.append(&[entries(index, &[1])]).expect("there is room");
    }
    assert!(folder.refusal().ends_with("in use by another process"));
    drop(disk);
    let other = Disk::open(&folder.0, NodeId(2), |_, _| Ok(())).expect_err("it is S1's");
    assert!(other.to_string().ends_with("belongs to S1, not to S2"), "{other}");
    let expect = |words: &str| assert!(folder.refusal().contains(words), "{}", folder.refusal());
    folder.change(LOG, |bytes| bytes[80] ^= 1);
    let damaged = folder.bytes();
    expect("raft.log is damaged at byte");
    assert_eq!(folder.bytes(), damaged);
    for (magic, words) in [
        (b"?VRAFT-3", "is no log of this program"),
        (b"KVRAFT-1", "by an earlier version of this program"),
        (b"KVRAFT-4", "by a later version of this program"),
    ] {
        folder.change(LOG, |bytes| bytes[..8].copy_from_slice(magic));
        expect(words);
    }
}

#[test]
fn a_log_of_format_2_is_cut_off_or_refused_in_the_same_way() {
    let (folder, good) = (Folder::new("old"), include_bytes!("../../tests/engine/format2/S1.bin"));
    let whole = folder.state_of(good).expect("it is whole").log.len();
    assert_eq!(folder.state_of(&good[..good.len() - 1]).expect("it is torn").log.len(), whole - 1);
    // That format cannot tell damage in its last record from a crash.
    for at in 0..good.len() - 60 {
        let mut bytes = good.to_vec();
        bytes[at] ^= 1 << (at % 8);
        assert!(folder.state_of(&bytes).is_err(), "byte {at}");
    }
}

#[test]
fn a_snapshot_is_read_and_received_whole_or_not_at_all() {
    let (folder, index) = (Folder::new("chunks"), LogIndex(1));
    drop(folder.open());
    let parts = [vec![1; 300_000], vec![2; 300_000]];
    let mut file = SnapshotFile::write(&folder.0, index, parts.clone()).expect("there is room");
    assert_eq!(file.stand_in().len(), 3);
    let chunks: Vec<_> = (0..3).map(|number| file.chunk(number).expect("it is there")).collect();
    let (mut chunks, copy) = (chunks.concat(), |data: &[u8]| Some(data.to_vec()));
    let receive = |chunks: &[u8]| SnapshotFile::receive(&folder.0, index, chunks, copy);
    assert!(receive(&chunks).is_ok_and(|(_, data)| data == parts.concat()));
    chunks[400_000] ^= 1;
    assert!(receive(&chunks).is_err());
    let open = || SnapshotFile::open(&folder.0, index, copy).map(drop).map_err(|it| it.to_string());
    assert_eq!(open(), Ok(()));
    folder.change("snapshot-1", |bytes| *bytes = chunks);
    assert!(open().is_err_and(|why| why.contains("snapshot-1 is damaged")));
    fs::remove_file(folder.0.join("snapshot-1")).expect("it is there");
    assert!(open().is_err_and(|why| why.contains("snapshot-1 is missing")));
}

#[test]
fn a_snapshot_without_its_log_is_refused_and_kept() {
    let folder = Folder::new("only-snapshot");
    fs::create_dir_all(&folder.0).expect("it can be made");
    SnapshotFile::write(&folder.0, LogIndex(3), [vec![7]]).expect("it can be written");
    assert!(folder.refusal().contains("raft.log is missing"));
    assert!(folder.0.join("snapshot-3").exists());
}

#[test]
fn a_full_disk_is_called_so() {
    let line = cannot("write", Path::new("data/raft.log"), &io::ErrorKind::StorageFull.into());
    assert!(line.to_string().starts_with("cannot write data/raft.log: the disk is full"), "{line}");
}

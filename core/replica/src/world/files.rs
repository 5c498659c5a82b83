//! A folder in memory. At a power loss, any subset of its unsynced sectors, lengths and names
//! reaches the disk.

use crate::disk::files::UNFINISHED;
use crate::disk::folder::{Access, File, Folder};
use crate::disk::snapshots;
use crate::disk::unreadable::{CODES, SECTOR};
use crate::locked;
use kvraft_engine::rng::Rng;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, ErrorKind};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard};

/// The kind of the errors that a simulated crash or a failed sync causes. No file has it otherwise.
pub const INJECTED: ErrorKind = ErrorKind::BrokenPipe;

#[derive(Clone)]
enum Unsynced {
    Sector(usize, Vec<u8>),
    Length(usize),
}

#[derive(Clone, Default)]
struct Inode {
    /// What reads return, and what the disk has.
    cached: Vec<u8>,
    stored: Vec<u8>,
    unsynced: Vec<Unsynced>,
    handles: usize,
}

fn overwrite(bytes: &mut Vec<u8>, at: usize, new: &[u8]) {
    bytes.resize(bytes.len().max(at + new.len()), 0);
    bytes[at..][..new.len()].copy_from_slice(new);
}

impl Inode {
    fn write_back(&mut self, rng: &mut Rng, permille: u32) {
        for change in self.unsynced.drain(..).filter(|_| rng.chance(permille)) {
            match change {
                Unsynced::Sector(at, bytes) => overwrite(&mut self.stored, at, &bytes),
                Unsynced::Length(length) => self.stored.resize(length, 0),
            }
        }
    }
}

/// Names that get a file, or lose it, in one step.
type Renaming = Vec<(String, Option<usize>)>;

fn rename(names: &mut BTreeMap<String, usize>, renaming: Renaming) {
    for (name, inode) in renaming {
        names.remove(&name);
        names.extend(inode.map(|inode| (name, inode)));
    }
}

#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "the faults are independent of each other")]
pub struct State {
    rng: Rng,
    inodes: Vec<Inode>,
    names: BTreeMap<String, usize>,
    stored_names: BTreeMap<String, usize>,
    unsynced_names: Vec<Renaming>,
    replaces_open_files: bool,
    /// The number of changes and syncs that still happen. Later ones fail, because the process is
    /// gone.
    pub operations_left: Option<u64>,
    pub fails_next_sync: bool,
    /// Whether no file can grow.
    pub is_full: bool,
    /// Whether its server cannot write a snapshot of its own state.
    pub refuses_snapshots: bool,
    /// The sectors that cannot be read until they are written, each with its inode.
    pub unreadable: BTreeSet<(usize, usize)>,
}

impl State {
    fn operate(&mut self) -> io::Result<()> {
        if let Some(left) = &mut self.operations_left {
            *left =
                left.checked_sub(1).ok_or_else(|| io::Error::new(INJECTED, "simulated crash"))?;
        }
        Ok(())
    }

    fn rename(&mut self, renaming: Renaming) -> io::Result<()> {
        self.operate()?;
        self.unsynced_names.push(renaming.clone());
        rename(&mut self.names, renaming);
        Ok(())
    }

    fn write_names_back(&mut self, permille: u32) {
        for renaming in self.unsynced_names.drain(..).filter(|_| self.rng.chance(permille)) {
            rename(&mut self.stored_names, renaming);
        }
    }

    fn inode(&self, name: &str) -> io::Result<usize> {
        self.names.get(name).copied().ok_or_else(|| ErrorKind::NotFound.into())
    }

    fn try_sync(&mut self) -> io::Result<()> {
        let fails = std::mem::take(&mut self.fails_next_sync);
        if fails { Err(io::Error::new(INJECTED, "simulated failure")) } else { Ok(()) }
    }
}

#[derive(Clone)]
pub struct MemoryFolder(Arc<Mutex<State>>);

impl MemoryFolder {
    pub fn new(seed: u64) -> Self {
        Self(Arc::new(Mutex::new(State {
            rng: Rng::new(seed),
            inodes: Vec::new(),
            names: BTreeMap::new(),
            stored_names: BTreeMap::new(),
            unsynced_names: Vec::new(),
            replaces_open_files: seed.is_multiple_of(2),
            operations_left: None,
            fails_next_sync: false,
            is_full: false,
            refuses_snapshots: false,
            unreadable: BTreeSet::new(),
        })))
    }

    pub fn state(&self) -> MutexGuard<'_, State> {
        locked(&self.0)
    }

    pub fn copy(&self) -> Self {
        let mut state = State { operations_left: None, is_full: false, ..self.state().clone() };
        state.inodes.iter_mut().for_each(|inode| inode.handles = 0);
        Self(Arc::new(Mutex::new(state)))
    }

    pub fn has_crashed(&self) -> bool {
        self.state().operations_left == Some(0)
    }

    pub fn lose_power(&self) {
        let state = &mut *self.state();
        let mut share = || *state.rng.pick(&[0, 500, 500, 800, 1000]).expect("there are some");
        let (of_names, of_data) = (share(), share());
        state.write_names_back(of_names);
        state.names.clone_from(&state.stored_names);
        for &inode in state.names.values() {
            let inode = &mut state.inodes[inode];
            inode.write_back(&mut state.rng, of_data);
            inode.cached.clone_from(&inode.stored);
        }
        state.operations_left = None;
    }

    pub fn bytes(&self, name: &str) -> Vec<u8> {
        let state = self.state();
        state.inode(name).map_or_default(|inode| state.inodes[inode].cached.clone())
    }

    pub fn make_unreadable(&self, name: &str, sector: usize) {
        let state = &mut *self.state();
        state.unreadable.extend(state.inode(name).map(|inode| (inode, sector)));
    }

    /// Removes a file from the disk.
    pub fn hide(&self, name: &str) {
        let state = &mut *self.state();
        state.write_names_back(1000);
        state.names.remove(name);
        state.stored_names.remove(name);
    }

    /// Changes a file on the disk. It is created if it is missing.
    pub fn edit(&self, name: &str, change: impl FnOnce(&mut Vec<u8>)) {
        let state = &mut *self.state();
        let number = state.inode(name).unwrap_or_else(|_| {
            for names in [&mut state.names, &mut state.stored_names] {
                names.insert(name.into(), state.inodes.len());
            }
            state.inodes.push(Inode::default());
            state.inodes.len() - 1
        });
        let inode = &mut state.inodes[number];
        change(&mut inode.cached);
        inode.stored.clone_from(&inode.cached);
        inode.unsynced.clear();
    }
}

impl Folder for MemoryFolder {
    fn path(&self) -> &Path {
        Path::new("")
    }

    fn names(&self) -> io::Result<Vec<String>> {
        Ok(self.state().names.keys().cloned().collect())
    }

    fn open(&self, name: &str, access: Access) -> io::Result<Box<dyn File>> {
        let state = &mut *self.state();
        let is_snapshot = name.strip_suffix(UNFINISHED).and_then(snapshots::index_of).is_some();
        if access == Access::Create && is_snapshot && state.refuses_snapshots {
            return Err(io::Error::other("simulated failure of a snapshot"));
        } else if access == Access::Create {
            state.rename(vec![(name.into(), Some(state.inodes.len()))])?;
            state.inodes.push(Inode::default());
        }
        let inode = state.inode(name)?;
        state.inodes[inode].handles += 1;
        Ok(Box::new(Handle(self.clone(), inode)))
    }

    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        let state = &mut *self.state();
        let is_open = state.inode(to).is_ok_and(|inode| state.inodes[inode].handles > 0);
        if is_open && !state.replaces_open_files {
            return Err(ErrorKind::PermissionDenied.into());
        }
        state.rename(vec![(from.into(), None), (to.into(), Some(state.inode(from)?))])
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        self.state().rename(vec![(name.into(), None)])
    }

    fn sync(&self) -> io::Result<()> {
        let mut state = self.state();
        state.operate()?;
        state.try_sync().map(|()| state.write_names_back(1000))
    }

    fn replaces_open_files(&self) -> bool {
        self.state().replaces_open_files
    }
}

struct Handle(MemoryFolder, usize);

impl Drop for Handle {
    fn drop(&mut self) {
        self.0.state().inodes[self.1].handles -= 1;
    }
}

pub fn small(number: u64) -> usize {
    usize::try_from(number).expect("simulated files are small")
}

impl File for Handle {
    fn read_at(&self, at: u64, bytes: &mut [u8]) -> io::Result<usize> {
        let state = self.0.state();
        let mut rest = state.inodes[self.1].cached.get(small(at)..).unwrap_or_default();
        let sectors =
            small(at) / SECTOR..(small(at) + rest.len().min(bytes.len())).div_ceil(SECTOR);
        if state
            .unreadable
            .iter()
            .any(|(inode, sector)| *inode == self.1 && sectors.contains(sector))
        {
            return Err(io::Error::from_raw_os_error(CODES[0]));
        }
        io::Read::read(&mut rest, bytes)
    }

    fn write_at(&self, at: u64, bytes: &[u8]) -> io::Result<()> {
        let (state, at) = (&mut *self.0.state(), small(at));
        state.operate()?;
        let inode = &mut state.inodes[self.1];
        let room = if state.is_full { inode.cached.len().saturating_sub(at) } else { usize::MAX };
        if let written @ [_, ..] = &bytes[..room.min(bytes.len())] {
            overwrite(&mut inode.cached, at, written);
            for first in (at / SECTOR * SECTOR..at + written.len()).step_by(SECTOR) {
                let sector = &inode.cached[first..inode.cached.len().min(first + SECTOR)];
                inode.unsynced.push(Unsynced::Sector(first, sector.to_vec()));
                // The old content is gone, even where this write does not reach.
                if state.unreadable.remove(&(self.1, first / SECTOR)) && first < at {
                    inode.cached[first..at].fill(0xFF);
                }
            }
        }
        if room < bytes.len() { Err(ErrorKind::StorageFull.into()) } else { Ok(()) }
    }

    fn length(&self) -> io::Result<u64> {
        Ok(self.0.state().inodes[self.1].cached.len() as u64)
    }

    fn set_len(&self, length: u64) -> io::Result<()> {
        let mut state = self.0.state();
        state.operate()?;
        state.inodes[self.1].cached.resize(small(length), 0);
        state.inodes[self.1].unsynced.push(Unsynced::Length(small(length)));
        Ok(())
    }

    /// As on Linux, what a failed sync has not written stays readable, and is never written.
    fn sync(&self) -> io::Result<()> {
        let state = &mut *self.0.state();
        state.operate()?;
        let outcome = state.try_sync();
        state.inodes[self.1].write_back(&mut state.rng, if outcome.is_ok() { 1000 } else { 300 });
        outcome
    }
}

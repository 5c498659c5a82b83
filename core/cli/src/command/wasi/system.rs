//! The functions of WASI. `www/src/engine/wasi.ts` gives the same answers, so that a seed means the
//! same run in the page. A changed answer changes the run of every seed that people have kept.

use super::Setup;
use std::collections::VecDeque;
use std::fmt;
use std::io::Read;
use wasmi::errors::HostError;
use wasmi::{Caller, Error, Extern, StoreLimits, StoreLimitsBuilder, Val};

type Errno = i32;
const BAD_FILE: Errno = 8;
const BAD_ADDRESS: Errno = 21;
const INVALID: Errno = 28;
const UNSUPPORTED: Errno = 52;

const CHARACTER_DEVICE: u64 = 2;
/// The nanoseconds by which the clock advances when it is read.
const RESOLUTION: u64 = 1000;

/// The maximum number of buffers or subscriptions in one call.
const LIST_MAX: u64 = 1024;
/// The fuel for a call, besides one unit for each byte that it touches.
const CALL_FUEL: u64 = 100;

/// The world of one process.
pub struct System {
    pub setup: Setup,
    pub limiter: StoreLimits,
    pub input: VecDeque<u8>,
    pub output: [Vec<u8>; 2],
    pub wants_files: bool,
    /// Whether a read of the empty standard input ends the call. The module can then be called again.
    pub waits_for_input: bool,
    /// A bit for each standard stream that the module has closed.
    closed: u8,
    /// Nanoseconds since 1970. It begins in the year 2000.
    clock: u64,
    /// The state of SplitMix64.
    dice: u64,
}

/// Unwinds the stack of a module that waits for input.
#[derive(Debug)]
pub struct Wait;

impl fmt::Display for Wait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("it waits for input")
    }
}

impl HostError for Wait {}

/// Answers a call of the module.
pub fn serve(
    name: &str,
    mut caller: Caller<'_, System>,
    given: &[Val],
    results: &mut [Val],
) -> Result<(), Error> {
    let number = |place: usize| given.get(place).and_then(Val::i32).unwrap_or(0);
    if name == "proc_exit" {
        return Err(Error::i32_exit(number(0)));
    }
    let system = caller.data();
    if name == "fd_read" && number(0) == 0 && system.waits_for_input && system.input.is_empty() {
        return Err(Error::host(Wait));
    }
    let memory = caller.get_export("memory").and_then(Extern::into_memory);
    let memory = memory.ok_or_else(|| Error::new("it exports no memory"))?;
    let (bytes, system) = memory.data_and_store_mut(&mut caller);
    let mut memory = Memory { bytes, touched: 0 };
    let answer = system.call(
        name,
        [0, 1, 2, 3].map(|place| number(place).cast_unsigned().into()),
        &mut memory,
    );
    if system.room() == 0 {
        return Err(Error::new("too much output"));
    }
    if let [Val::I32(result)] = results {
        *result = answer.err().unwrap_or(0);
    }
    let cost = CALL_FUEL + memory.touched;
    caller.set_fuel(caller.get_fuel()?.saturating_sub(cost))
}

impl System {
    pub fn new(setup: Setup) -> Self {
        let limiter = StoreLimitsBuilder::new().memories(1).memory_size(setup.limits.memory);
        Self {
            limiter: limiter.tables(4).table_elements(1 << 20).build(),
            input: VecDeque::new(),
            output: Default::default(),
            wants_files: false,
            waits_for_input: false,
            closed: 0,
            clock: 946_684_800_000_000_000,
            dice: setup.seed,
            setup,
        }
    }

    /// The number of bytes that may still be written.
    pub fn room(&self) -> usize {
        self.setup.limits.output - self.output[0].len() - self.output[1].len()
    }

    fn call(&mut self, name: &str, given: [u64; 4], memory: &mut Memory) -> Result<(), Errno> {
        let texts =
            if name.starts_with("args") { &self.setup.arguments } else { &self.setup.environment };
        match (name, given) {
            ("args_sizes_get" | "environ_sizes_get", [count, size, ..]) => {
                memory.put::<4>(count, texts.len() as u64)?;
                memory.put::<4>(size, texts.iter().map(|text| text.len() as u64 + 1).sum())
            }
            ("args_get" | "environ_get", [list, mut at, ..]) => {
                for (place, text) in (0..).zip(texts) {
                    let bytes = [text.as_bytes(), &[0]].concat();
                    memory.put::<4>(list + 4 * place, at)?;
                    memory.part(at, bytes.len() as u64)?.copy_from_slice(&bytes);
                    at += bytes.len() as u64;
                }
                Ok(())
            }
            ("clock_time_get", [_, _, time, _]) => {
                self.clock = self.clock.saturating_add(RESOLUTION);
                memory.put::<8>(time, self.clock)
            }
            ("clock_res_get", [_, resolution, ..]) => memory.put::<8>(resolution, RESOLUTION),
            ("random_get", [at, length, ..]) => {
                memory.part(at, length)?.fill_with(|| self.random_byte());
                Ok(())
            }
            (_, [stream @ 0..=2, ..]) if name.starts_with("fd_") && !self.is_open(stream) => {
                Err(BAD_FILE)
            }
            ("fd_close", [stream @ 0..=2, ..]) => {
                self.closed |= 1 << stream;
                Ok(())
            }
            ("fd_filestat_get", [0..=2, status, ..]) => {
                memory.part(status, 64)?.fill(0);
                memory.put::<1>(status + 16, CHARACTER_DEVICE)
            }
            ("fd_read", [0, ..]) | ("fd_write", [1 | 2, ..]) => self.transfer(given, memory),
            ("fd_fdstat_get", [0..=2, status, ..]) => {
                memory.part(status, 24)?.fill(0);
                memory.put::<1>(status, CHARACTER_DEVICE)
            }
            ("poll_oneoff", _) => self.poll(given, memory),
            ("sched_yield" | "fd_fdstat_set_flags", _) => Ok(()),
            _ => {
                self.wants_files |= name.starts_with("path_");
                Err(if name.starts_with("fd_") { BAD_FILE } else { UNSUPPORTED })
            }
        }
    }

    fn random_byte(&mut self) -> u8 {
        self.dice = self.dice.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mixed = (self.dice ^ (self.dice >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        (mixed ^ (mixed >> 31)).to_le_bytes()[0]
    }

    fn transfer(
        &mut self,
        [stream, list, count, done]: [u64; 4],
        memory: &mut Memory,
    ) -> Result<(), Errno> {
        let mut total = 0;
        for item in (0..count.min(LIST_MAX)).map(|place| list + 8 * place) {
            let (at, length) = (memory.get::<4>(item)?, memory.get::<4>(item + 4)?);
            let buffer = memory.part(at, length)?;
            total += if stream == 0 {
                self.input.make_contiguous();
                self.input.read(buffer).map_err(|_| BAD_FILE)?
            } else {
                let length = buffer.len().min(self.room());
                self.output[usize::from(stream == 2)].extend_from_slice(&buffer[..length]);
                length
            };
        }
        memory.put::<4>(done, total as u64)
    }

    fn is_open(&self, stream: u64) -> bool {
        stream <= 2 && self.closed & 1 << stream == 0
    }

    /// Never waits: streams are always ready. If there is none, the clock jumps to the end of the
    /// earliest timeout.
    fn poll(
        &mut self,
        [list, events, count, done]: [u64; 4],
        memory: &mut Memory,
    ) -> Result<(), Errno> {
        if !(1..=LIST_MAX).contains(&count) {
            return Err(INVALID);
        }
        let mut awaited = Vec::new();
        for item in (0..count).map(|place| list + 48 * place) {
            let (mark, kind) = (memory.get::<8>(item)?, memory.get::<1>(item + 8)?);
            let (subject, time) = (memory.get::<4>(item + 16)?, memory.get::<8>(item + 24)?);
            let is_absolute = memory.get::<1>(item + 40)? & 1 == 1;
            let (due, error) = match (kind, subject) {
                (0, _) if is_absolute => (time, 0),
                (0, _) => (self.clock.saturating_add(time), 0),
                (1, 0) | (2, 1 | 2) if self.is_open(subject) => (0, 0),
                (1 | 2, _) => (0, BAD_FILE),
                _ => return Err(INVALID),
            };
            awaited.push((due, mark, kind, error));
        }
        self.clock = self.clock.max(awaited.iter().map(|one| one.0).min().unwrap_or_default());
        awaited.retain(|&(due, ..)| due <= self.clock);
        for (place, &(_, mark, kind, error)) in (0..).zip(&awaited) {
            let event = events + 32 * place;
            memory.part(event, 32)?.fill(0);
            memory.put::<8>(event, mark)?;
            memory.put::<2>(event + 8, error.cast_unsigned().into())?;
            memory.put::<1>(event + 10, kind)?;
        }
        memory.put::<4>(done, awaited.len() as u64)
    }
}

/// The module's memory. Numbers in it have `N` bytes, the lowest first.
struct Memory<'a> {
    bytes: &'a mut [u8],
    touched: u64,
}

impl Memory<'_> {
    fn part(&mut self, at: u64, length: u64) -> Result<&mut [u8], Errno> {
        let [start, end] = [at, at + length].map(|at| usize::try_from(at).unwrap_or(usize::MAX));
        let part = self.bytes.get_mut(start..end).ok_or(BAD_ADDRESS)?;
        self.touched += length;
        Ok(part)
    }

    fn get<const N: usize>(&mut self, at: u64) -> Result<u64, Errno> {
        let mut bytes = [0; 8];
        bytes[..N].copy_from_slice(self.part(at, N as u64)?);
        Ok(u64::from_le_bytes(bytes))
    }

    fn put<const N: usize>(&mut self, at: u64, number: u64) -> Result<(), Errno> {
        self.part(at, N as u64)?.copy_from_slice(&number.to_le_bytes()[..N]);
        Ok(())
    }
}

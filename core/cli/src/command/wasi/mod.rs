//! Runs a WebAssembly module for WASI (preview 1) in a world that repeats: its clock counts calls,
//! its random numbers come from a seed, and it has no files and no network.

mod live;
mod system;

use kvraft_debugger::hunt;
pub use live::{LiveModule, panic_lines};
use std::fmt;
use system::{System, Wait};
use wasmi::{
    CompilationMode, Config, Engine, Instance, Linker, Module, Store, TrapCode, TypedResumableCall,
};

const WASI: &str = "wasi_snapshot_preview1";

/// The instructions between two looks at the time: about a tenth of a second.
const SLICE: u64 = 20_000_000;

/// The maximum size of a module, in bytes.
pub const MODULE_MAX: usize = 64 << 20;

/// What a module may use.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// About the number of instructions for one call.
    pub fuel: u64,
    /// The bytes of its memory.
    pub memory: usize,
    /// The bytes of output that were not taken yet.
    pub output: usize,
}

/// All that a process can learn of its world.
pub struct Setup {
    pub arguments: Vec<String>,
    /// Each variable as `NAME=value`.
    pub environment: Vec<String>,
    pub seed: u64,
    pub limits: Limits,
}

impl Setup {
    /// For a run of a test or of the hunt in a module of the tap. The hunt draws from `faults`, and
    /// makes `only` some of its decisions.
    pub fn of_test(
        test: &str,
        seed: u64,
        only: Option<&[String]>,
        faults: Option<impl fmt::Display>,
        limits: Limits,
    ) -> Self {
        let off = only.map_or_default(|only| format!("!{}", only.join(",")));
        let mut environment = vec![format!("KVRAFT_SEED={seed}"), format!("KVRAFT_OFF={off}")];
        environment.extend(faults.map(|faults| format!("KVRAFT_FAULTS={faults}")));
        let test = if test == hunt::NAME { "TestKvrafttapHunt" } else { test };
        let arguments = vec!["raft.test".to_owned(), format!("-test.run=^{test}$")];
        Self { arguments, environment, seed, limits }
    }
}

/// Why a call did not return.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stop {
    Invalid(String),
    Exited(i32),
    Trapped(String),
    Fuel(u64),
    Memory(usize),
    Output(usize),
    /// It failed after it had asked for a file.
    Files,
}

impl fmt::Display for Stop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("The `.wasm` build ")?;
        match self {
            Self::Invalid(why) => write!(f, "cannot be run: {why}."),
            Self::Exited(code) => write!(f, "ended with exit code {code}."),
            Self::Trapped(why) => write!(f, "crashed: {why}."),
            Self::Fuel(fuel) => {
                write!(f, "was stopped after {} million instructions.", fuel / 1_000_000)
            }
            Self::Memory(bytes) => write!(f, "needs more than {} MiB of memory.", bytes >> 20),
            Self::Output(bytes) => write!(f, "was stopped after {} MiB of output.", bytes >> 20),
            Self::Files => f.write_str("asked for a file, and has no files here."),
        }
    }
}

fn invalid(error: impl fmt::Display) -> Stop {
    Stop::Invalid(error.to_string())
}

/// A module that can be started many times.
pub struct Program {
    module: Module,
    linker: Linker<System>,
}

impl Program {
    pub fn load(bytes: &[u8]) -> Result<Self, Stop> {
        if !bytes.starts_with(b"\0asm") {
            return Err(invalid("it is not WebAssembly"));
        }
        let mut config = Config::default();
        // A test calls a small part of what Go links into it.
        config.consume_fuel(true).compilation_mode(CompilationMode::Lazy);
        config.set_max_recursion_depth(10_000).set_max_stack_height(64 << 20);
        let engine = Engine::new(&config);
        let module = Module::new(&engine, bytes).map_err(invalid)?;
        let mut linker = Linker::new(&engine);
        // Go imports some functions twice.
        linker.allow_shadowing(true);
        for import in module.imports() {
            let (from, name) = (import.module(), import.name().to_owned());
            let Some(signature) = import.ty().func().filter(|_| from == WASI) else {
                return Err(invalid(format!(
                    "it imports {name:?} from {from:?}, which is not WASI"
                )));
            };
            linker
                .func_new(WASI, import.name(), signature.clone(), move |caller, given, results| {
                    system::serve(&name, caller, given, results)
                })
                .map_err(invalid)?;
        }
        Ok(Self { module, linker })
    }

    /// The content of a custom section.
    pub fn section(&self, name: &str) -> Option<&[u8]> {
        Some(self.module.custom_sections().find(|section| section.name() == name)?.data())
    }

    pub fn start(&self, setup: Setup) -> Result<Process, Stop> {
        let fuel = setup.limits.fuel;
        let mut store = Store::new(self.module.engine(), System::new(setup));
        store.limiter(|system| &mut system.limiter);
        store.set_fuel(fuel).map_err(invalid)?;
        let instance =
            self.linker.instantiate_and_start(&mut store, &self.module).map_err(invalid)?;
        Ok(Process { store, instance })
    }
}

/// A module with its memory and its streams.
pub struct Process {
    store: Store<System>,
    instance: Instance,
}

impl Process {
    /// Adds `input` to the standard input, and calls an export that has no parameters.
    pub fn call(&mut self, name: &str, input: &[u8]) -> Result<(), Stop> {
        self.call_until(name, input, &|| false).expect("it is never abandoned")
    }

    /// The same; none if the call was abandoned, because `is_over` held after a slice of its fuel.
    pub fn call_until(
        &mut self,
        name: &str,
        input: &[u8],
        is_over: &dyn Fn() -> bool,
    ) -> Option<Result<(), Stop>> {
        let Ok(function) = self.instance.get_typed_func::<(), ()>(&self.store, name) else {
            return Some(Err(invalid(format!("it exports no function `{name}`"))));
        };
        self.store.data_mut().input.extend(input);
        let mut fuel = self.store.data().setup.limits.fuel;
        let mut refuel = |store: &mut Store<System>, unused: u64| {
            let slice = fuel.min(SLICE);
            fuel -= slice;
            store.set_fuel(unused + slice).is_ok() && slice > 0
        };
        refuel(&mut self.store, 0);
        let mut call = function.call_resumable(&mut self.store, ());
        while let Ok(TypedResumableCall::OutOfFuel(paused)) = call {
            let unused = self.store.get_fuel().unwrap_or(0);
            if is_over() {
                return None;
            }
            call = if refuel(&mut self.store, unused) {
                paused.resume(&mut self.store)
            } else {
                Err(TrapCode::OutOfFuel.into())
            };
        }
        let error = match &call {
            Ok(TypedResumableCall::HostTrap(trap)) => Some(trap.host_error()),
            other => other.as_ref().err(),
        };
        let error = error.filter(|error| error.downcast_ref::<Wait>().is_none());
        Some(error.map_or(Ok(()), |error| Err(self.explain(error))))
    }

    /// Takes what was written to the standard output, and to the standard error.
    pub fn take_output(&mut self) -> [Vec<u8>; 2] {
        std::mem::take(&mut self.store.data_mut().output)
    }

    /// A module is not stopped when it is refused memory or a file. It fails in its own way soon
    /// after, and the refusal is the better explanation.
    fn explain(&self, error: &wasmi::Error) -> Stop {
        let system = self.store.data();
        let limits = system.setup.limits;
        let memory = self.instance.get_memory(&self.store, "memory");
        let used = memory.map_or(0, |memory| memory.data_size(&self.store));
        let says = |words| String::from_utf8_lossy(&system.output[1]).contains(words);
        match error.i32_exit_status() {
            Some(0) => Stop::Exited(0),
            _ if system.room() == 0 => Stop::Output(limits.output),
            _ if used > limits.memory / 8 * 7 || says("out of memory") => {
                Stop::Memory(limits.memory)
            }
            _ if error.as_trap_code() == Some(TrapCode::OutOfFuel) => Stop::Fuel(limits.fuel),
            _ if system.wants_files || says("Bad file number") => Stop::Files,
            Some(code) => Stop::Exited(code),
            None => Stop::Trapped(error.to_string()),
        }
    }
}

//! One server of a user's state machine.

use crate::backup::{self, Backup};
use crate::disk::files::{self, cannot, not_read_back, wrong};
use crate::disk::folder::Folder;
use crate::disk::new_file::NewFile;
use crate::disk::system::SystemFolder;
use crate::error::Error;
use crate::guarded::with_large_stack;
use crate::handle::Handle;
use crate::net::CONNECTIONS_MAX;
use crate::options::Options;
use crate::own::Own;
use crate::program::Program;
use crate::restore::{Source, is_empty, is_of_server};
use crate::route::Route;
use crate::running::{Running, Stop};
use crate::state_machine::StateMachine;
use crate::watch::Watch;
use crate::{random, start};
use std::io;
use std::io::Write;
use std::net::TcpListener;
use std::path::Path;

/// A running server with a copy of your state machine. It runs until it is stopped, also if you drop this.
#[derive(Debug)]
pub struct Replica<M: StateMachine> {
    running: Running<Own<M>>,
    handle: Handle<M>,
}

impl<M: StateMachine> Replica<M> {
    /// Reads the folder, and starts the server on the current Tokio runtime. The other servers and
    /// remote handles connect to `listener`.
    ///
    /// It refuses the folder of another state machine, server or cluster, and one that is in use. After a
    /// crash, it also refuses the folder of [another executable](crate#changing-what-apply-does). A
    /// listener beyond loopback needs [`Options::secret`].
    pub fn start(options: Options, listener: TcpListener) -> io::Result<Self> {
        let runtime = tokio::runtime::Handle::current();
        let running = with_large_stack(|| {
            let _context = runtime.enter();
            start::start(Own::default(), options, listener, CONNECTIONS_MAX, Vec::new())
        })?;
        Ok(Self { handle: Handle::new(Route::Local(running.inbox.clone())), running })
    }

    /// Makes calls at this server, whether it is the leader or not. A call waits for at most
    /// [`Options::call_timeout`].
    pub fn handle(&self) -> Handle<M> {
        self.handle.clone()
    }

    /// Waits for the changes at this server from now on.
    pub fn watch(&self) -> Watch {
        self.running.watch.renewed()
    }

    /// Writes a backup to a new file, with every command that has returned so far. Commands go on
    /// meanwhile. The file gets its name only when it is durable, and has been read back. An
    /// [unfit](crate#unfit-servers) server refuses, unless it is a leader that answers.
    pub async fn backup(&self, path: impl AsRef<Path>) -> io::Result<()> {
        let (path, read) =
            (path.as_ref().to_owned(), self.running.inbox.read(|it, at| Backup::of(it, at)));
        let backup = read.await.map_err(|trouble| io::Error::other(Error::of(trouble)))?;
        let write = move || {
            let written = NewFile::create(&path).and_then(|mut new| {
                backup.encode()?.try_for_each(|part| new.file.write_all(&part))?;
                backup::check::<Own<M>>(&new.file).map_err(|error| not_read_back(&error))?;
                new.finish()
            });
            written.map_err(|error| cannot("write", &path, &error))
        };
        tokio::task::spawn_blocking(|| with_large_stack(write))
            .await?
            .inspect_err(|error| log::error!("{error}"))
    }

    /// Makes the folder of one server of a new cluster. `sources` is one backup, or all folders that are
    /// left of the old cluster, of which the newest is used. Returns sentences on what may be missing.
    /// A folder that is whole, but that this program cannot decode, is an error. So is a folder with
    /// commands that [another executable](crate#changing-what-apply-does) has left in the log.
    ///
    /// Stop the old cluster first. Then call this for each new server, with the same sources and an
    /// empty folder. The new servers refuse the old ones, and those that had other sources.
    pub fn restore(sources: &[impl AsRef<Path>], options: &Options) -> io::Result<Vec<String>> {
        start::check_members(options)?;
        let sources: Vec<&Path> = sources.iter().map(AsRef::as_ref).collect();
        with_large_stack(|| {
            let program = Program::of_process::<Own<M>>().filter(|_| !options.is_apply_unchanged);
            let source = Source::<Own<M>>::of_paths(&sources, program.as_ref())?;
            let folder = SystemFolder::create(&options.folder)?;
            if !is_empty::<Own<M>>(&folder, |_| false) {
                return Err(wrong(folder.path(), "is not empty, and is not overwritten"));
            }
            source
                .write(&folder, options, random::number()?)
                .inspect_err(|_| files::remove(&folder, is_of_server))?;
            for caveat in &source.caveats {
                log::warn!("{caveat}");
            }
            Ok(source.caveats)
        })
    }

    /// Stops the server, and waits until it has released its folder. For up to three seconds, it first
    /// finishes its calls and transfers leadership. Then it takes a snapshot, so that the next start
    /// applies no command again.
    pub async fn stop(&self) -> Stop {
        self.running.stop();
        self.stopped().await
    }

    /// Waits until the server has stopped, for example because its disk has failed or it was removed.
    pub async fn stopped(&self) -> Stop {
        self.running.stopped().await
    }
}

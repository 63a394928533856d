//! The life of the agent's process: its lock, its heartbeat and its rounds.

use crate::agent::Agent;
use crate::config::AgentConfig;
#[cfg(unix)]
use crate::samba::{SambaHost as PlatformHost, SambaLdap as PlatformLdap};
#[cfg(windows)]
use crate::windows::{WindowsHost as PlatformHost, WindowsLdap as PlatformLdap};
use passquorum_local::event::ControllerEvent;
use passquorum_local::folder::{LocalFile, LocalFolder};
use std::fs::{File, TryLockError};
use std::io;
use std::path::Path;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, SystemTime};

const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(5);

/// Does rounds until `stop` receives a message.
pub(crate) fn run(config: &Path, stop: &Receiver<()>) -> io::Result<()> {
    let prepared = AgentConfig::read(config).and_then(|config| Ok((lock(&config.folder)?, config)));
    let (_lock, config) =
        prepared.inspect_err(|error| ControllerEvent::AgentFailed(error.to_string()).log())?;
    let mut agent = agent(&config);
    // A folder that cannot be written shows as a problem of the round.
    let beat = || drop(config.folder.beat(SystemTime::now()));
    beat();
    ControllerEvent::AgentStarted.log();
    std::thread::scope(|scope| {
        // The sender is dropped when the rounds end, also by a panic.
        let (_rounds_go_on, rounds_end) = mpsc::channel();
        scope.spawn(move || repeat(HEARTBEAT_INTERVAL, &rounds_end, beat));
        repeat(config.interval, stop, || {
            agent.round();
            agent.report(true);
        });
    });
    let removed = config.folder.remove(LocalFile::Heartbeat);
    agent.report(false);
    ControllerEvent::AgentStopped.log();
    removed
}

pub(crate) fn once(config: &AgentConfig) -> io::Result<()> {
    let _lock = lock(&config.folder)?;
    let mut agent = agent(config);
    agent.round();
    agent.report(false);
    Ok(())
}

fn agent(config: &AgentConfig) -> Agent<PlatformLdap, PlatformHost> {
    Agent::new(config.clone(), PlatformLdap::new(config), PlatformHost::new(config))
}

fn repeat(pause: Duration, stop: &Receiver<()>, mut work: impl FnMut()) {
    work();
    while stop.recv_timeout(pause) == Err(RecvTimeoutError::Timeout) {
        work();
    }
}

/// Two agents would write the same drafts.
fn lock(folder: &LocalFolder) -> io::Result<File> {
    let failed = |reason: String| io::Error::other(format!("{}: {reason}", folder.root().display()));
    let unwritable = |error| failed(format!("{error}; the agent must be able to write to this folder"));
    let file =
        folder.create().and_then(|()| File::create(folder.path(LocalFile::Lock))).map_err(unwritable)?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(failed("another agent uses this folder; stop it first".into())),
        Err(TryLockError::Error(error)) => Err(unwritable(error)),
    }
}

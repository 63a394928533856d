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
    let prepared = AgentConfig::read(config).and_then(|config| Ok((lock_folder(&config.folder)?, config)));
    let (_lock, config) =
        prepared.inspect_err(|error| ControllerEvent::AgentFailed(error.to_string()).log())?;
    let mut agent = new_agent(&config);
    // A folder that cannot be written shows as a problem of the round.
    let heartbeat = || drop(config.folder.write_heartbeat(SystemTime::now()));
    heartbeat();
    ControllerEvent::AgentStarted.log();
    std::thread::scope(|scope| {
        // The sender is dropped when the rounds end, also by a panic.
        let (_heartbeat_guard, heartbeat_stop) = mpsc::channel();
        scope.spawn(move || repeat_until_stopped(HEARTBEAT_INTERVAL, &heartbeat_stop, heartbeat));
        repeat_until_stopped(config.interval, stop, || {
            agent.run_round();
            agent.publish_report(true);
        });
    });
    let removed = config.folder.remove(LocalFile::Heartbeat);
    agent.publish_report(false);
    ControllerEvent::AgentStopped.log();
    removed
}

pub(crate) fn run_once(config: &AgentConfig) -> io::Result<()> {
    let _lock = lock_folder(&config.folder)?;
    let mut agent = new_agent(config);
    agent.run_round();
    agent.publish_report(false);
    Ok(())
}

fn new_agent(config: &AgentConfig) -> Agent<PlatformLdap, PlatformHost> {
    Agent::new(config.clone(), PlatformLdap::new(config), PlatformHost::new(config))
}

fn repeat_until_stopped(interval: Duration, stop: &Receiver<()>, mut work: impl FnMut()) {
    work();
    while stop.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
        work();
    }
}

/// Two agents would write the same drafts.
fn lock_folder(folder: &LocalFolder) -> io::Result<File> {
    let lock_error = |reason: String| io::Error::other(format!("{}: {reason}", folder.root().display()));
    let unwritable = |error| lock_error(format!("{error}; the agent must be able to write to this folder"));
    let file =
        folder.create().and_then(|()| File::create(folder.path(LocalFile::Lock))).map_err(unwritable)?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => {
            Err(lock_error("another agent uses this folder; stop it first".into()))
        }
        Err(TryLockError::Error(error)) => Err(unwritable(error)),
    }
}

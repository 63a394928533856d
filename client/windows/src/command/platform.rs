//! What the core needs from this computer: clocks, random bytes and files.

use passquorum_client::log::ClientLog;
use passquorum_client::settings::ClientSettings;
use passquorum_client::store::ClientStore;
use passquorum_client::{ClientContext, ClientPlatform, ClockReading};
use passquorum_win32::computer;
use passquorum_win32::policy::{self, StateFolder};
use passquorum_windows::{event_log, system};
use std::io;
use std::path::PathBuf;
use std::time::SystemTime;

/// The service. Also the source of its events, and the scheduled task that the script of earlier releases has created.
pub(super) const SERVICE_NAME: &str = "passquorum-client";

struct WindowsPlatform;

impl ClientPlatform for WindowsPlatform {
    fn now(&self) -> io::Result<ClockReading> {
        let calendar = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
        Ok(ClockReading { boot: computer::boot()?, uptime: system::uptime().as_secs(), calendar })
    }

    fn random(&self, bytes: &mut [u8]) -> io::Result<()> {
        computer::random(bytes)
    }
}

/// The site's address lies beside the program, where all users can read and only administrators can write.
pub(super) fn site_file() -> io::Result<PathBuf> {
    Ok(std::env::current_exe()?.with_file_name("site.json"))
}

fn store() -> io::Result<ClientStore> {
    Ok(ClientStore::new(policy::folder()?, site_file()?))
}

/// Writes to Windows' event log, for errors that leave the client without a log of its own.
pub(super) fn report(error: &io::Error) {
    event_log::report(SERVICE_NAME, event_log::EventLogType::Error, 300, &error.to_string());
}

/// What the last sync learnt. It needs no rights. Without the file, group policy may still name the site.
pub(super) fn remembered(log: &ClientLog) -> passquorum_client::store::SiteCache {
    let read = store().and_then(|store| store.remembered().map_err(io::Error::other));
    read.inspect_err(|error| log.warning(error)).unwrap_or_default()
}

/// Runs `work` with the computer's keys, after their folder was checked.
pub(super) fn with_client<T>(
    settings: &ClientSettings,
    log: &str,
    work: impl FnOnce(ClientContext<'_>) -> io::Result<T>,
) -> io::Result<T> {
    let state = StateFolder::open(settings, log)?;
    work(ClientContext { settings, store: &store()?, machine: &WindowsPlatform, log: &state.log })
}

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
        Ok(ClockReading { boot: computer::boot_id()?, uptime: system::uptime().as_secs(), calendar })
    }

    fn fill_random(&self, bytes: &mut [u8]) -> io::Result<()> {
        computer::fill_random(bytes)
    }
}

/// The site's address lies beside the program, where all users can read and only administrators can write.
pub(super) fn site_cache_path() -> io::Result<PathBuf> {
    Ok(std::env::current_exe()?.with_file_name("site.json"))
}

fn open_store() -> io::Result<ClientStore> {
    Ok(ClientStore::new(policy::state_folder_path()?, site_cache_path()?))
}

/// Writes to Windows' event log, for errors that leave the client without a log of its own.
pub(super) fn report_error(error: &io::Error) {
    event_log::report(SERVICE_NAME, event_log::EventLogType::Error, 300, &error.to_string());
}

/// What the last sync learnt. It needs no rights. Without the file, group policy may still name the site.
pub(super) fn load_site_cache(log: &ClientLog) -> passquorum_client::store::SiteCache {
    let read = open_store().and_then(|store| store.load_site_cache().map_err(io::Error::other));
    read.inspect_err(|error| log.warning(error)).unwrap_or_default()
}

/// Runs `work` with the computer's keys, after their folder was checked.
pub(super) fn with_client<T>(
    settings: &ClientSettings,
    log: &str,
    work: impl FnOnce(ClientContext<'_>) -> io::Result<T>,
) -> io::Result<T> {
    let state = StateFolder::open(settings, log)?;
    work(ClientContext { settings, store: &open_store()?, platform: &WindowsPlatform, log: &state.log })
}

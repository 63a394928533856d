//! `status`: what the computer knows, for its administrator. It asks no controller.

use crate::computer::{LinuxComputer, LinuxPlatform, LogonService};
use crate::{ClientCommandError, print};
use passquorum_client::ClientPlatform as _;
use serde_json::json;

/// Why this computer cannot have offline reset, whatever the settings are.
pub(crate) fn unsupported_reason(logon_service: LogonService) -> Option<&'static str> {
    match logon_service {
        LogonService::Sssd => None,
        LogonService::Winbind => Some("offline reset needs SSSD, and this computer uses Winbind"),
        LogonService::Neither => Some("offline reset needs SSSD, which /etc/nsswitch.conf does not name"),
    }
}

fn offline_reset_status(computer: &LinuxComputer, is_enrolled: bool) -> &'static str {
    unsupported_reason(computer.logon_service).unwrap_or(
        match (computer.settings.offline_reset, is_enrolled) {
            (false, _) => "turned off; OfflineResetButton turns it on",
            (true, false) => "not enrolled; run passquorum-client sync to see why",
            (true, true) => "ready",
        },
    )
}

pub(crate) fn print_text() -> Result<(), ClientCommandError> {
    let computer = LinuxComputer::load()?;
    let site_cache = computer.store.load_site_cache()?;
    let status = computer.client().enrolment_status()?;
    let now = LinuxPlatform.now()?.calendar;
    let urls = site_cache.urls(&computer.settings);
    print(format_args!(
        "site:           {}",
        if urls.is_empty() { "not known".into() } else { urls.join(" ") }
    ))?;
    match site_cache.synced {
        0 => print("last sync:      never")?,
        synced => print(format_args!("last sync:      {} min ago", now.saturating_sub(synced) / 60))?,
    }
    print(format_args!("offline reset:  {}", offline_reset_status(&computer, status.is_some())))?;
    let Some(status) = status else { return Ok(()) };
    let key = status.keys.computer.fingerprint();
    let days = now.saturating_sub(status.keys.created_at) / 86_400;
    print(format_args!("computer:       {}, key {key}, {days} days old", status.computer))?;
    print(format_args!("realm:          {}, key {}", status.realm, status.keys.realm.fingerprint()))
}

pub(crate) fn print_json() -> Result<(), ClientCommandError> {
    let computer = LinuxComputer::load()?;
    let site_cache = computer.store.load_site_cache()?;
    let status = computer.client().enrolment_status()?;
    print(json!({
        "urls": site_cache.urls(&computer.settings),
        "synced": Some(site_cache.synced).filter(|synced| *synced > 0),
        "offline_reset": offline_reset_status(&computer, status.is_some()),
        "enrolment": status.map(|status| json!({
            "computer": status.computer,
            "guid": status.guid,
            "key": status.keys.computer.fingerprint(),
            "key_made": status.keys.created_at,
            "realm": status.realm,
            "realm_key": status.keys.realm.fingerprint(),
        })),
    }))
}

//! `status`: what the computer knows, for its administrator. It asks no controller.

use crate::computer::{LinuxComputer, LinuxPlatform, LogonService};
use crate::{ClientCommandError, print};
use passquorum_client::ClientPlatform as _;
use serde_json::json;

/// Why this computer cannot have offline reset, whatever the settings are.
pub(crate) fn obstacle(logons: LogonService) -> Option<&'static str> {
    match logons {
        LogonService::Sssd => None,
        LogonService::Winbind => Some("offline reset needs SSSD, and this computer uses Winbind"),
        LogonService::Neither => Some("offline reset needs SSSD, which /etc/nsswitch.conf does not name"),
    }
}

fn offline_reset(computer: &LinuxComputer, is_enrolled: bool) -> &'static str {
    obstacle(computer.logons).unwrap_or(match (computer.settings.offline_reset, is_enrolled) {
        (false, _) => "turned off; OfflineResetButton turns it on",
        (true, false) => "not enrolled; run passquorum-client sync to see why",
        (true, true) => "ready",
    })
}

pub(crate) fn as_text() -> Result<(), ClientCommandError> {
    let computer = LinuxComputer::read()?;
    let remembered = computer.store.remembered()?;
    let status = computer.client().status()?;
    let now = LinuxPlatform.now()?.calendar;
    let urls = remembered.urls(&computer.settings);
    print(format_args!(
        "site:           {}",
        if urls.is_empty() { "not known".into() } else { urls.join(" ") }
    ))?;
    match remembered.synced {
        0 => print("last sync:      never")?,
        synced => print(format_args!("last sync:      {} min ago", now.saturating_sub(synced) / 60))?,
    }
    print(format_args!("offline reset:  {}", offline_reset(&computer, status.is_some())))?;
    let Some(status) = status else { return Ok(()) };
    let key = status.keys.computer.fingerprint();
    let days = now.saturating_sub(status.keys.made) / 86_400;
    print(format_args!("computer:       {}, key {key}, {days} days old", status.computer))?;
    print(format_args!("realm:          {}, key {}", status.realm, status.keys.realm.fingerprint()))
}

pub(crate) fn as_json() -> Result<(), ClientCommandError> {
    let computer = LinuxComputer::read()?;
    let remembered = computer.store.remembered()?;
    let status = computer.client().status()?;
    print(json!({
        "urls": remembered.urls(&computer.settings),
        "synced": Some(remembered.synced).filter(|synced| *synced > 0),
        "offline_reset": offline_reset(&computer, status.is_some()),
        "enrolment": status.map(|status| json!({
            "computer": status.computer,
            "guid": status.guid,
            "key": status.keys.computer.fingerprint(),
            "key_made": status.keys.made,
            "realm": status.realm,
            "realm_key": status.keys.realm.fingerprint(),
        })),
    }))
}

//! What an administrator asks first when the client does not work.

use super::{platform, sync};
use passquorum_client::log::ClientLog;
use passquorum_win32::{computer, logons, policy};
use std::io::{self, Write as _};
use std::time::SystemTime;

pub(super) fn print() -> io::Result<()> {
    let (settings, errors) = policy::read();
    let site_cache = platform::load_site_cache(&ClientLog::default());
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
    let mut lines = vec![format!("client: {}", sync::CLIENT_VERSION)];
    lines
        .extend(errors.iter().map(|error| format!(r"wrong setting in HKLM\{}: {error}", policy::POLICY_KEY)));
    lines.push(format!("domain: {}", computer::domain().unwrap_or_else(|error| error.to_string())));
    lines.push(match site_cache.synced {
        0 => "last sync: never; see sync.log".to_owned(),
        synced => format!("last sync: {} min ago", now.saturating_sub(synced) / 60),
    });
    let urls = site_cache.urls(&settings);
    lines.push(format!("site: {}", if urls.is_empty() { "not known".to_owned() } else { urls.join(" ") }));
    let enrolment = platform::with_client(&settings, "sync", |client| {
        client.enrolment_status().map_err(io::Error::other)
    });
    lines.push(match enrolment {
        Err(error) => format!("offline reset: not known: {error}"),
        _ if !settings.offline_reset => "offline reset: turned off".to_owned(),
        Ok(None) => "offline reset: not enrolled; see sync.log".to_owned(),
        Ok(Some(status)) => format!(
            "offline reset: enrolled as {} with realm {}; own key {}, {} days old; realm's key {}",
            status.computer,
            status.realm,
            status.keys.computer.fingerprint(),
            now.saturating_sub(status.keys.created_at) / 86_400,
            status.keys.realm.fingerprint(),
        ),
    });
    lines.extend(
        logons::list_users()
            .iter()
            .map(|user| format!(r"logged on here: {}\{} {}", user.domain, user.name, user.guid)),
    );
    lines.push(format!("settings: {settings:#?}"));
    writeln!(io::stdout(), "{}", lines.join("\n"))
}

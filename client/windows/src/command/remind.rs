//! In a user's session: reminds the user to register.

use super::directory::WinLdapDirectory;
use super::platform;
use passquorum_client::log::ClientLog;
use passquorum_client::reminder;
use passquorum_client::settings::ClientSettings;
use passquorum_client::texts::Text;
use passquorum_win32::{policy, shell};
use std::io;
use std::time::{Duration, Instant, SystemTime};

/// After any other answer than a reminder. So thousands of sessions do not ask the controllers every few minutes.
const IDLE_POLL_INTERVAL: Duration = Duration::from_hours(1);

pub(super) fn run_loop(controller: Option<&str>) -> io::Result<()> {
    // Windows sets this for users of a domain only.
    let Ok(domain) = std::env::var("USERDNSDOMAIN") else { return Ok(()) };
    loop {
        let settings = policy::read().0;
        let started = Instant::now();
        let log = policy::open_user_log(&settings, "reminders");
        let wait = match settings
            .reminders
            .map(|interval| (interval, remind_if_due(&settings, &log, controller, &domain, interval)))
        {
            None => settings.refresh,
            Some((interval, Ok(pause))) => interval.max(pause),
            Some((interval, Err(error))) => {
                log.warning(error);
                interval
            }
        };
        std::thread::park_timeout(wait.saturating_sub(started.elapsed()));
    }
}

/// Returns the shortest pause before the next check.
fn remind_if_due(
    settings: &ClientSettings,
    log: &ClientLog,
    controller: Option<&str>,
    domain: &str,
    duration: Duration,
) -> io::Result<Duration> {
    let site_cache = platform::load_site_cache(log);
    let language = policy::language();
    let realm = settings.affinity.as_deref().or(site_cache.realm.as_deref());
    let registration = reminder::read_registration(
        &mut WinLdapDirectory::open(controller, Some(domain))?,
        realm,
        SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default(),
    );
    let registration = registration.map_err(io::Error::other)?;
    log.info(registration);
    let Some(text) = registration.reminder_text(&language) else { return Ok(IDLE_POLL_INTERVAL) };
    let urls = site_cache.urls(settings);
    let url = urls.first().ok_or_else(|| io::Error::other("the site is not known; run `status`"))?;
    if shell::notify(Text::Shortcut.localize(&language), text, duration)? {
        shell::open_url(&reminder::registration_url(url))?;
        return Ok(reminder::PAUSE_AFTER_CLICK);
    }
    Ok(Duration::ZERO)
}

//! In a user's session: reminds the user to register or to update the profile.

use super::directory::WinLdapDirectory;
use super::platform;
use passquorum_client::log::ClientLog;
use passquorum_client::reminder;
use passquorum_client::settings::ClientSettings;
use passquorum_client::texts::Text;
use passquorum_win32::{computer, policy, shell};
use std::io;
use std::time::{Duration, Instant};

/// After any other answer than a reminder. So thousands of sessions do not ask the controllers every few minutes.
const IDLE_POLL_INTERVAL: Duration = Duration::from_hours(1);

pub(super) fn repeat(controller: Option<&str>) -> io::Result<()> {
    // Windows sets this for users of a domain only.
    let Ok(domain) = std::env::var("USERDNSDOMAIN") else { return Ok(()) };
    loop {
        let settings = policy::read().0;
        let began = Instant::now();
        let log = policy::users_log(&settings, "reminders");
        let wait = match settings
            .reminders
            .map(|every| (every, remind(&settings, &log, controller, &domain, every)))
        {
            None => settings.refresh,
            Some((every, Ok(true))) => every,
            Some((every, Ok(false))) => every.max(IDLE_POLL_INTERVAL),
            Some((every, Err(error))) => {
                log.warning(error);
                every
            }
        };
        std::thread::park_timeout(wait.saturating_sub(began.elapsed()));
    }
}

/// Returns whether the user needed a reminder.
fn remind(
    settings: &ClientSettings,
    log: &ClientLog,
    controller: Option<&str>,
    domain: &str,
    time: Duration,
) -> io::Result<bool> {
    let remembered = platform::remembered(log);
    let language = policy::language();
    let realm = settings.affinity.as_deref().or(remembered.realm.as_deref());
    let registration = reminder::registration(
        &mut WinLdapDirectory::open(controller, Some(domain))?,
        &computer::user()?,
        realm,
    );
    let registration = registration.map_err(io::Error::other)?;
    log.info(&registration);
    let Some(text) = registration.reminder(&language) else { return Ok(false) };
    let urls = remembered.urls(settings);
    let url = urls.first().ok_or_else(|| io::Error::other("the site is not known; run `status`"))?;
    if shell::notify(Text::Shortcut.of(&language), text, time)? {
        shell::open(url)?;
    }
    Ok(true)
}

//! `remind`: asks the directory, with the user's own ticket, whether the user must register.

use crate::computer::{LinuxComputer, locale};
use crate::ldap::{KerberosTickets, SRV_PLACEHOLDER};
use crate::{ClientCommandError, print, site};
use passquorum_client::language::UserLanguage;
use passquorum_client::reminder;
use passquorum_client::texts::Text;
use std::process::{Command, Stdio};
use std::time::SystemTime;

/// After so many failures in a row the session has probably ended, or has no ticket.
const MAX_FAILURES: u32 = 12;

struct DesktopReminder {
    text: &'static str,
    url: String,
}

fn due_reminder(
    computer: &LinuxComputer,
    language: &UserLanguage,
) -> Result<Option<DesktopReminder>, ClientCommandError> {
    if computer.settings.reminders.is_none() {
        return Ok(None);
    }
    let tickets = KerberosTickets::for_user()?;
    // Only root can read SSSD's list of servers.
    let mut directory = tickets.connect(&[SRV_PLACEHOLDER.to_owned()])?;
    let realm = computer.settings.affinity.clone().or(computer.store.load_site_cache()?.realm);
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    let registration = reminder::read_registration(&mut directory, realm.as_deref(), now)?;
    let Some(text) = registration.reminder_text(language) else { return Ok(None) };
    let url = reminder::registration_url(&site::choose_url(computer)?);
    Ok(Some(DesktopReminder { text, url }))
}

pub(crate) fn run_in_terminal() -> Result<(), ClientCommandError> {
    let reminder = due_reminder(&LinuxComputer::load()?, &UserLanguage::from_locale(&locale()))?;
    reminder.map_or(Ok(()), |DesktopReminder { text, url }| print(format_args!("{text} {url}")))
}

/// Ends when the user needs no reminder.
pub(crate) fn run_on_desktop() -> Result<(), ClientCommandError> {
    let language = UserLanguage::from_locale(&locale());
    let mut failures = 0;
    loop {
        let computer = LinuxComputer::load()?;
        let mut pause = computer.settings.reminders.unwrap_or_default();
        match due_reminder(&computer, &language)
            .and_then(|reminder| reminder.map(|reminder| notify(&reminder, &language)).transpose())
        {
            Ok(None) => return Ok(()),
            Ok(Some(true)) => (failures, pause) = (0, pause.max(reminder::PAUSE_AFTER_CLICK)),
            Ok(Some(false)) => failures = 0,
            Err(failure) if failures == MAX_FAILURES => return Err(failure),
            Err(_) => failures += 1,
        }
        #[allow(clippy::disallowed_methods, reason = "the setting is a time, not a condition")]
        std::thread::sleep(pause);
    }
}

/// Returns, when the notification has closed, whether the user has clicked it.
fn notify(
    DesktopReminder { text, url }: &DesktopReminder,
    language: &UserLanguage,
) -> Result<bool, ClientCommandError> {
    let to_error = |error: String| {
        ClientCommandError::Other(format!("cannot notify: {error}; install libnotify-bin and xdg-utils"))
    };
    let actions =
        ["default", "open"].map(|name| format!("--action={name}={}", Text::OpenSite.localize(language)));
    let mut command = Command::new("notify-send");
    command.args(["--app-name=passquorum", "--icon=dialog-password"]).args(actions);
    let output = command
        .args(["--", Text::Shortcut.localize(language), text])
        .output()
        .map_err(|error| to_error(error.to_string()))?;
    if !output.status.success() {
        return Err(to_error(String::from_utf8_lossy(&output.stderr).trim().to_owned()));
    }
    // It prints the action that the user chose.
    if !output.stdout.is_empty() {
        let browser = Command::new("xdg-open").arg(url).stdin(Stdio::null()).spawn();
        let mut browser = browser.map_err(|error| to_error(error.to_string()))?;
        std::thread::spawn(move || browser.wait());
    }
    Ok(!output.stdout.is_empty())
}

//! The periodic work as SYSTEM: the core's sync, and the shortcuts.

use super::directory::Ldap;
use super::machine;
use passquorum_client::Client;
use passquorum_client::language::Language;
use passquorum_client::sync::Outcome;
use passquorum_client::texts::Text;
use passquorum_win32::computer::{self, Place};
use passquorum_win32::policy;
use std::fs;
use std::io;

pub(super) const PROGRAM: &str = concat!("windows ", env!("CARGO_PKG_VERSION"));
/// The uninstall script and later syncs know our shortcuts by this line, whatever their language.
const MARK: &str = "[passquorum]";

pub(super) fn once(controller: Option<&str>) -> io::Result<Outcome> {
    let (settings, errors) = policy::read();
    machine::with_client(&settings, "sync", |client| {
        errors.iter().for_each(|error| client.log.warning(format_args!("group policy: {error}")));
        // A laptop is often away from its controllers.
        let directory = Ldap::open(controller, None).inspect_err(|error| client.log.warning(error));
        let synced = directory.and_then(|mut directory| {
            client.sync(&mut directory, &computer::name()?, PROGRAM).map_err(io::Error::other)
        });
        keep_shortcuts(client);
        Ok(synced?.outcome)
    })
}

/// Ends only if the state's folder is refused, since then there is no log. The scheduled task shows the failure.
pub(super) fn repeat() -> io::Result<()> {
    loop {
        if once(None).is_err() {
            policy::State::open(&policy::read().0, "sync")?;
        }
        std::thread::park_timeout(policy::read().0.refresh);
    }
}

fn keep_shortcuts(Client { settings, log, .. }: Client<'_>) {
    let urls = machine::remembered(log).urls(settings);
    let language = policy::language();
    for (place, is_wanted) in
        [(Place::Desktop, settings.desktop_shortcut), (Place::StartMenu, settings.start_menu_shortcut)]
    {
        if let Err(error) = keep_shortcut(place, urls.first().filter(|_| is_wanted), &language) {
            log.error(format_args!("cannot keep the shortcut in {place:?}: {error}"));
        }
    }
}

fn keep_shortcut(place: Place, url: Option<&String>, language: &Language) -> io::Result<()> {
    let folder = place.path()?;
    let file = folder.join(format!("{}.url", Text::Shortcut.of(language)));
    let content = url.map(|url| format!("[InternetShortcut]\r\nURL={url}\r\n{MARK}\r\n"));
    for entry in fs::read_dir(&folder)? {
        let path = entry?.path();
        let is_stale =
            path.extension().is_some_and(|kind| kind == "url") && (path != file || content.is_none());
        if is_stale && fs::read_to_string(&path).is_ok_and(|text| text.lines().any(|line| line == MARK)) {
            fs::remove_file(path)?;
        }
    }
    match content {
        Some(content) if fs::read_to_string(&file).ok().as_ref() != Some(&content) => {
            fs::write(file, content)
        }
        _ => Ok(()),
    }
}

//! This computer: where the client's files are, its clocks, its language, and who keeps its cached logons.

use crate::ClientCommandError;
use passquorum_client::log::ClientLog;
use passquorum_client::settings::ClientSettings;
use passquorum_client::store::ClientStore;
use passquorum_client::{ClientContext, ClientPlatform, ClockReading};
use std::fs::{self, File};
use std::io::{self, Read as _};
use std::path::Path;
use std::time::SystemTime;

const SETTINGS_PATH: &str = "/etc/passquorum/client.toml";
const STATE_DIR: &str = "/var/lib/passquorum-client";
const SITE_CACHE_PATH: &str = "/var/cache/passquorum-client/site.json";
const LOG_DIR: &str = "/var/log/passquorum-client";

pub(crate) struct LinuxComputer {
    pub(crate) settings: ClientSettings,
    pub(crate) store: ClientStore,
    pub(crate) log: ClientLog,
    pub(crate) logon_service: LogonService,
}

/// The service through which domain users log on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LogonService {
    Sssd,
    /// Its cache knows no `objectGUID`, to which a response is bound, and has a private format.
    Winbind,
    Neither,
}

impl LogonService {
    fn from_nsswitch(nsswitch: &str) -> Self {
        let line = nsswitch.lines().find_map(|line| line.trim_start().strip_prefix("passwd:"));
        let sources = line.and_then(|line| line.split('#').next()).unwrap_or_default();
        let has = |name| sources.split_whitespace().any(|source| source == name);
        match (has("sss"), has("winbind")) {
            (true, _) => Self::Sssd,
            (false, true) => Self::Winbind,
            (false, false) => Self::Neither,
        }
    }
}

impl LinuxComputer {
    /// Without a settings file it has the defaults.
    pub(crate) fn load() -> Result<Self, ClientCommandError> {
        let settings = match fs::read(SETTINGS_PATH) {
            Ok(bytes) => {
                ClientSettings::from_bytes(&bytes).map_err(|error| format!("{error}; correct the file"))
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(ClientSettings::default()),
            Err(error) => Err(format!("{error}; every user must be able to read it")),
        };
        let mut settings =
            settings.map_err(|error| ClientCommandError::Other(format!("{SETTINGS_PATH}: {error}")))?;
        let logon_service =
            LogonService::from_nsswitch(&fs::read_to_string("/etc/nsswitch.conf").unwrap_or_default());
        // The site must not answer for a computer that cannot use the response.
        settings.offline_reset &= logon_service == LogonService::Sssd;
        let log = ClientLog::new(&settings, Path::new(LOG_DIR), "client");
        Ok(Self { settings, store: ClientStore::new(STATE_DIR, SITE_CACHE_PATH), log, logon_service })
    }

    pub(crate) fn client(&self) -> ClientContext<'_> {
        ClientContext {
            settings: &self.settings,
            store: &self.store,
            platform: &LinuxPlatform,
            log: &self.log,
        }
    }
}

pub(crate) struct LinuxPlatform;

impl ClientPlatform for LinuxPlatform {
    fn now(&self) -> io::Result<ClockReading> {
        let boot = fs::read_to_string("/proc/sys/kernel/random/boot_id")?;
        // This is CLOCK_BOOTTIME, which counts sleep.
        let uptime = fs::read_to_string("/proc/uptime")?;
        Ok(ClockReading {
            boot: boot.trim().parse().map_err(io::Error::other)?,
            uptime: uptime.split('.').next().unwrap_or_default().parse().map_err(io::Error::other)?,
            calendar: SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs(),
        })
    }

    fn fill_random(&self, bytes: &mut [u8]) -> io::Result<()> {
        // Unlike /dev/urandom, it waits until the kernel has enough entropy after a start.
        File::open("/dev/random")?.read_exact(bytes)
    }
}

/// The caller's locale, or else the system's: `login` has none before the logon.
pub(crate) fn locale() -> String {
    let names = ["LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG"];
    let from_env = names.iter().filter_map(|name| std::env::var(name).ok());
    let system = fs::read_to_string("/etc/default/locale").unwrap_or_default();
    let value = |name: &&str| system.lines().find_map(|line| line.strip_prefix(*name)?.strip_prefix('='));
    let system = names.iter().filter_map(value).map(|value| value.trim_matches('"').to_owned());
    from_env.chain(system).find(|value| !value.is_empty()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_line_for_users_in_nsswitch_names_the_service() {
        let lines = ["passwd: files winbind sss", "#passwd: sss\npasswd:\tfiles winbind # sss", "group: sss"];
        assert_eq!(
            lines.map(LogonService::from_nsswitch),
            [LogonService::Sssd, LogonService::Winbind, LogonService::Neither]
        );
    }
}

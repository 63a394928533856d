//! The settings of group policy, and the folders and logs that depend on them.

use crate::computer::{self, KnownFolder};
use passquorum_client::language::UserLanguage;
use passquorum_client::log::ClientLog;
use passquorum_client::settings::{
    ClientSettings, ClientSettingsError, PolicyValue, PolicyValues, SETTING_NAMES, TABLE_SETTINGS,
};
use passquorum_windows::folder::{self, PrivateFolder};
use std::io;
use std::path::PathBuf;
use windows_registry::{LOCAL_MACHINE, Type};

pub const POLICY_KEY: &str = r"SOFTWARE\Policies\passquorum\SPE";
/// The properties of the MSI package. Group policy overrides them.
const INSTALLER_KEY: &str = r"SOFTWARE\passquorum\SPE";
const FOLDER_NAME: &str = "passquorum-client";

/// The settings, and what is wrong with the values. A wrong value has its default.
#[must_use]
pub fn read() -> (ClientSettings, Vec<ClientSettingsError>) {
    let mut values = PolicyValues::new();
    for (name, value) in [INSTALLER_KEY, POLICY_KEY].into_iter().flat_map(read_values) {
        // The registry ignores case.
        let canonical = SETTING_NAMES.iter().find(|canonical| canonical.eq_ignore_ascii_case(&name));
        if !name.is_empty() {
            values.insert(canonical.map_or(name, |canonical| (*canonical).to_owned()), value);
        }
    }
    for name in TABLE_SETTINGS {
        let texts =
            read_values(&format!(r"{POLICY_KEY}\{name}")).into_iter().filter_map(
                |(name, value)| match value {
                    PolicyValue::Text(text) => Some((name, text)),
                    _ => None,
                },
            );
        values.insert(name.to_owned(), PolicyValue::Table(texts.collect()));
    }
    ClientSettings::from_values(&values)
}

/// None if the key does not exist.
fn read_values(path: &str) -> Vec<(String, PolicyValue)> {
    let convert = |value: windows_registry::Value| match value.ty() {
        Type::U32 => {
            u32::try_from(value).map_or(PolicyValue::Other, |number| PolicyValue::Number(number.into()))
        }
        _ => String::try_from(value).map_or(PolicyValue::Other, PolicyValue::Text),
    };
    let Ok(key) = LOCAL_MACHINE.open(path) else { return Vec::new() };
    key.values().into_iter().flatten().map(|(name, value)| (name, convert(value))).collect()
}

#[must_use]
pub fn language() -> UserLanguage {
    UserLanguage::from_locale(&computer::language())
}

/// The folder for keys and challenges, and a log. Only for SYSTEM and Administrators.
pub struct StateFolder {
    pub folder: PathBuf,
    pub log: ClientLog,
    _guards: Vec<PrivateFolder>,
}

impl StateFolder {
    /// In a folder that users may change, a link could send SYSTEM's log into any file. So `LogFolder` must be as
    /// private as the state, or it is not used.
    pub fn open(settings: &ClientSettings, log: &str) -> io::Result<Self> {
        let folder = state_folder_path()?;
        let mut guards = vec![folder::open_private(&folder)?];
        let log = match settings.log_folder.as_deref().map(folder::open_private).transpose() {
            Ok(logs) => {
                guards.extend(logs);
                ClientLog::new(settings, &folder, log)
            }
            Err(error) => {
                let log =
                    ClientLog::new(&ClientSettings { log_folder: None, ..settings.clone() }, &folder, log);
                log.warning(format_args!("LogFolder is not used: {error}"));
                log
            }
        };
        Ok(Self { folder, log, _guards: guards })
    }
}

pub fn state_folder_path() -> io::Result<PathBuf> {
    Ok(KnownFolder::ProgramData.path()?.join(FOLDER_NAME))
}

/// The log of a process without rights, in the profile of its account.
#[must_use]
pub fn open_user_log(settings: &ClientSettings, name: &str) -> ClientLog {
    let settings = ClientSettings { log_folder: None, ..settings.clone() };
    KnownFolder::LocalData
        .path()
        .map(|folder| ClientLog::new(&settings, &folder.join(FOLDER_NAME), name))
        .unwrap_or_default()
}

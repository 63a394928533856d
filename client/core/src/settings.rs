//! The settings of a client: the values of our administrative template (`ops/admx`).
//!
//! A platform reads them into [`PolicyValues`], from TOML or from the registry. All checks are here.

use crate::language::{PolicyTexts, UserLanguage};
use crate::texts::Text;
use passquorum_text::{TextEncoding, add_lookalike_hint, decode_toml};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;
use uuid::Uuid;

/// Every value of the template. A test compares this list with the template.
pub const SETTING_NAMES: [&str; 24] = [
    "SelfServiceUrl",
    "OverrideUrl",
    "RealmAffinity",
    "MaximumConnectionAttempts",
    "CredentialProviderGuid",
    "SeparateTile",
    "SeparateTileOnly",
    "RefreshIntervalMinutes",
    "EnableProxy",
    "ProxyServer",
    "ProxyScriptUrl",
    "ProxyBypass",
    "ProxyDirectFallback",
    "DesktopShortcut",
    "StartMenuShortcut",
    "ToastRecurrenceMinutes",
    "TileTexts",
    "LinkTexts",
    "OfflineResetButton",
    "OfflineResetTexts",
    "SharedSecretReaders",
    "ToastEnabled",
    "LogLevel",
    "LogFolder",
];

/// The values that decide which page a client reaches.
const ROUTE_SETTINGS: [&str; 9] = [
    "SelfServiceUrl",
    "OverrideUrl",
    "RealmAffinity",
    "MaximumConnectionAttempts",
    "EnableProxy",
    "ProxyServer",
    "ProxyScriptUrl",
    "ProxyBypass",
    "ProxyDirectFallback",
];

/// The names that are subkeys in the registry, and become a [`PolicyValue::Table`].
pub const TABLE_SETTINGS: [&str; 4] = ["TileTexts", "LinkTexts", "OfflineResetTexts", "SharedSecretReaders"];

/// How many URLs a client tries, unless group policy sets another number.
pub const DEFAULT_ATTEMPTS: u32 = 5;
/// The default of both intervals.
const DEFAULT_INTERVAL_MINUTES: u32 = 5;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PolicyValue {
    Text(String),
    /// A switch is 1 or 0, as in the registry.
    Number(i64),
    /// Texts by name.
    Table(BTreeMap<String, String>),
    /// Of a type that no setting has.
    Other,
}

/// The values that are set, by their names in [`SETTING_NAMES`].
pub type PolicyValues = BTreeMap<String, PolicyValue>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientSettings {
    /// Used when no service connection point can be read.
    pub url: Option<String>,
    /// Used instead of any service connection point.
    pub override_url: Option<String>,
    /// Only points of this realm are used.
    pub affinity: Option<String>,
    /// How many URLs are tried.
    pub attempts: u32,
    /// Whether and how a proxy is used.
    pub proxy: Option<ProxySettings>,
    /// How often settings and points are read again.
    pub refresh: Duration,
    /// The credential provider whose tile shows the link, if not that for passwords.
    pub credential_provider: Option<Uuid>,
    pub separate_tile: bool,
    /// No provider is wrapped or hidden.
    pub separate_tile_only: bool,
    pub desktop_shortcut: bool,
    pub start_menu_shortcut: bool,
    /// The time between two reminders. `None` if they are turned off.
    pub reminders: Option<Duration>,
    pub offline_reset: bool,
    pub tile_texts: PolicyTexts,
    pub link_texts: PolicyTexts,
    pub offline_texts: PolicyTexts,
    pub log_level: ClientLogLevel,
    /// `None` for the platform's own.
    pub log_folder: Option<PathBuf>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProxySettings {
    pub place: ProxySource,
    /// Hosts that are reached without the proxy. `*` matches any text.
    pub bypass: Vec<String>,
    /// Whether the client connects directly when the proxy cannot be reached.
    pub direct_fallback: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProxySource {
    /// `http://HOST:PORT` or `HOST:PORT`.
    Server(String),
    /// The address of a proxy script.
    Script(String),
    /// Group policy enables a proxy but does not name it.
    Unspecified,
}

impl Default for ClientSettings {
    fn default() -> Self {
        Self::from_values(&PolicyValues::new()).0
    }
}

/// What is wrong with a settings file or a value.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ClientSettingsError {
    #[error("it is not TOML: {0}")]
    Syntax(String),
    #[error("{0}: the template has no such value")]
    Unknown(String),
    /// A value has the wrong type.
    #[error("{0}: use {1}")]
    InvalidValue(&'static str, &'static str),
}

impl ClientSettings {
    /// The settings, and what is wrong with the values. A wrong value has its default.
    #[must_use]
    pub fn from_values(values: &PolicyValues) -> (Self, Vec<ClientSettingsError>) {
        let unknown = values.keys().filter(|name| !SETTING_NAMES.contains(&name.as_str()));
        let mut reader = PolicyValueReader {
            values,
            errors: unknown.cloned().map(ClientSettingsError::Unknown).collect(),
        };
        let recurrence = reader.minutes("ToastRecurrenceMinutes");
        let settings = Self {
            attempts: reader
                .number("MaximumConnectionAttempts", 100, "a number from 1 to 100")
                .unwrap_or(DEFAULT_ATTEMPTS),
            url: reader.text("SelfServiceUrl"),
            override_url: reader.text("OverrideUrl"),
            affinity: reader.text("RealmAffinity"),
            proxy: reader.proxy(),
            refresh: reader.minutes("RefreshIntervalMinutes"),
            credential_provider: reader
                .parse_text("CredentialProviderGuid", "a GUID", |text| text.parse().ok()),
            separate_tile: reader.is_on("SeparateTile"),
            separate_tile_only: reader.is_on("SeparateTileOnly"),
            desktop_shortcut: reader.is_on("DesktopShortcut"),
            start_menu_shortcut: reader.is_on("StartMenuShortcut"),
            reminders: reader.switch("ToastEnabled").unwrap_or(true).then_some(recurrence),
            offline_reset: reader.is_on("OfflineResetButton"),
            tile_texts: reader.texts("TileTexts"),
            link_texts: reader.texts("LinkTexts"),
            offline_texts: reader.texts("OfflineResetTexts"),
            log_level: reader
                .parse_text("LogLevel", ClientLogLevel::NAMES, ClientLogLevel::from_name)
                .unwrap_or_default(),
            log_folder: reader.text("LogFolder").map(PathBuf::from),
        };
        (settings, reader.errors)
    }

    /// Reads the text of a settings file.
    ///
    /// # Errors
    /// The text is not TOML, a value is not in the template, or a value has the wrong type.
    pub fn parse(text: &str) -> Result<Self, ClientSettingsError> {
        let (settings, errors) = Self::from_values(&parse_values(text)?);
        errors.into_iter().next().map_or(Ok(settings), Err)
    }

    /// Reads a settings file for `computer diagnose`, which has always ignored values that do not decide the way to the site.
    ///
    /// # Errors
    /// As [`Self::parse`], but a wrong type counts only for those values.
    pub fn parse_for_routing(text: &str) -> Result<Self, ClientSettingsError> {
        let (settings, errors) = Self::from_values(&parse_values(text)?);
        let is_ignored = |error: &ClientSettingsError| matches!(error, ClientSettingsError::InvalidValue(name, _) if !ROUTE_SETTINGS.contains(name));
        errors.into_iter().find(|error| !is_ignored(error)).map_or(Ok(settings), Err)
    }

    /// Reads a settings file in UTF-8, or in UTF-16 with a byte order mark.
    ///
    /// # Errors
    /// As [`Self::parse`].
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, ClientSettingsError> {
        let text = decode_toml(bytes, TextEncoding::default())
            .map_err(|error| ClientSettingsError::Syntax(error.to_string()))?;
        Self::parse(&text)
    }

    #[must_use]
    pub fn tile_text(&self, language: &UserLanguage) -> &str {
        self.tile_texts.best_match(language).unwrap_or(Text::Link.localize(language))
    }

    #[must_use]
    pub fn link_text(&self, language: &UserLanguage) -> &str {
        self.link_texts.best_match(language).unwrap_or(Text::Link.localize(language))
    }

    #[must_use]
    pub fn offline_text(&self, language: &UserLanguage) -> &str {
        self.offline_texts.best_match(language).unwrap_or(Text::OfflineReset.localize(language))
    }
}

fn parse_values(text: &str) -> Result<PolicyValues, ClientSettingsError> {
    let table: toml::Table = text.parse().map_err(|error: toml::de::Error| {
        ClientSettingsError::Syntax(add_lookalike_hint(
            &error.to_string(),
            text,
            error.span().unwrap_or_default().start,
        ))
    })?;
    let value = |value| match value {
        toml::Value::String(text) => PolicyValue::Text(text),
        toml::Value::Integer(number) => PolicyValue::Number(number),
        toml::Value::Boolean(is_on) => PolicyValue::Number(is_on.into()),
        toml::Value::Table(table) => {
            let texts = table.into_iter().map(|(name, text)| Some((name, text.as_str()?.to_owned())));
            texts.collect::<Option<_>>().map_or(PolicyValue::Other, PolicyValue::Table)
        }
        _ => PolicyValue::Other,
    };
    Ok(table.into_iter().map(|(name, raw)| (name, value(raw))).collect())
}

/// Splits a list of hosts at its semicolons.
#[must_use]
pub fn parse_bypass_list(list: &str) -> Vec<String> {
    list.split(';').map(|host| host.trim().to_ascii_lowercase()).filter(|host| !host.is_empty()).collect()
}

struct PolicyValueReader<'v> {
    values: &'v PolicyValues,
    errors: Vec<ClientSettingsError>,
}

impl PolicyValueReader<'_> {
    fn read_with<T>(
        &mut self,
        name: &'static str,
        expected: &'static str,
        read: impl Fn(&PolicyValue) -> Option<T>,
    ) -> Option<T> {
        let value = read(self.values.get(name)?);
        if value.is_none() {
            self.errors.push(ClientSettingsError::InvalidValue(name, expected));
        }
        value
    }

    /// An empty text counts as not set.
    fn parse_text<T>(
        &mut self,
        name: &'static str,
        expected: &'static str,
        parse: fn(&str) -> Option<T>,
    ) -> Option<T> {
        let read = |value: &PolicyValue| match value {
            PolicyValue::Text(text) if text.trim().is_empty() => Some(None),
            PolicyValue::Text(text) => parse(text.trim()).map(Some),
            _ => None,
        };
        self.read_with(name, expected, read).flatten()
    }

    fn text(&mut self, name: &'static str) -> Option<String> {
        self.parse_text(name, "a text", |text| Some(text.to_owned()))
    }

    fn number(&mut self, name: &'static str, max: u32, expected: &'static str) -> Option<u32> {
        self.read_with(name, expected, |value| match value {
            PolicyValue::Number(number) => {
                u32::try_from(*number).ok().filter(|number| (1..=max).contains(number))
            }
            _ => None,
        })
    }

    fn minutes(&mut self, name: &'static str) -> Duration {
        Duration::from_mins(
            self.number(name, 1440, "a number from 1 to 1440").unwrap_or(DEFAULT_INTERVAL_MINUTES).into(),
        )
    }

    fn switch(&mut self, name: &'static str) -> Option<bool> {
        self.read_with(name, "true or false", |value| match value {
            PolicyValue::Number(number @ (0 | 1)) => Some(*number == 1),
            _ => None,
        })
    }

    fn is_on(&mut self, name: &'static str) -> bool {
        self.switch(name).unwrap_or(false)
    }

    fn texts(&mut self, name: &'static str) -> PolicyTexts {
        let read = |value: &PolicyValue| match value {
            PolicyValue::Table(table) => Some(PolicyTexts::from_table(table)),
            _ => None,
        };
        self.read_with(name, "texts by language, such as { en = \"Help\", de = \"Hilfe\" }", read)
            .unwrap_or_default()
    }

    fn proxy(&mut self) -> Option<ProxySettings> {
        if !self.is_on("EnableProxy") {
            return None;
        }
        let source = match (self.text("ProxyServer"), self.text("ProxyScriptUrl")) {
            (Some(server), _) => ProxySource::Server(server),
            (None, Some(script)) => ProxySource::Script(script),
            (None, None) => ProxySource::Unspecified,
        };
        let bypass = self.text("ProxyBypass").map(|list| parse_bypass_list(&list)).unwrap_or_default();
        Some(ProxySettings { place: source, bypass, direct_fallback: self.is_on("ProxyDirectFallback") })
    }
}

/// Each level includes those before it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClientLogLevel {
    None,
    Error,
    Warning,
    #[default]
    Info,
    All,
}

impl ClientLogLevel {
    pub(crate) const NAMES: &str = "None, Error, Warning, Info or All";

    pub(crate) fn from_name(name: &str) -> Option<Self> {
        let levels = [
            ("None", Self::None),
            ("Error", Self::Error),
            ("Warning", Self::Warning),
            ("Info", Self::Info),
            ("All", Self::All),
        ];
        levels.into_iter().find_map(|(known, level)| known.eq_ignore_ascii_case(name).then_some(level))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_has_the_values_of_the_template_and_no_others() {
        let text = "OverrideUrl = ' https://a/PMUser/ '\nEnableProxy = 1\nProxyServer = 'http://p:8080'\n\
                    ProxyBypass = '*.Corp; b'\nTileTexts = { en = 'x' }\nMaximumConnectionAttempts = 3\n";
        let settings = ClientSettings::parse(text).unwrap();
        assert_eq!(settings.override_url.as_deref(), Some("https://a/PMUser/"));
        assert_eq!(settings.attempts, 3);
        let proxy = settings.proxy.unwrap();
        assert_eq!(proxy.place, ProxySource::Server("http://p:8080".to_owned()));
        assert_eq!((proxy.bypass, proxy.direct_fallback), (vec!["*.corp".to_owned(), "b".to_owned()], false));
        assert_eq!(
            ClientSettings::parse("ProxyServer = 'p:1'").unwrap(),
            ClientSettings::default(),
            "it is not enabled"
        );
        for (bad, what) in [
            ("Nonsense = 1", "Nonsense: the template has no such value"),
            ("OverrideUrl = 5", "OverrideUrl: use a text"),
            ("MaximumConnectionAttempts = 0", "MaximumConnectionAttempts: use a number from 1 to 100"),
            ("EnableProxy = 'yes'", "EnableProxy: use true or false"),
        ] {
            assert_eq!(ClientSettings::parse(bad).unwrap_err().to_string(), what);
        }
    }

    #[test]
    fn a_diagnosis_ignores_wrong_values_that_do_not_decide_the_way_to_the_site() {
        let text =
            "OverrideUrl = 'https://a/'\nToastRecurrenceMinutes = 0\nTileTexts = 'x'\nSeparateTile = 'yes'";
        assert_eq!(
            ClientSettings::parse_for_routing(text).unwrap().override_url.as_deref(),
            Some("https://a/")
        );
        assert!(ClientSettings::parse(text).is_err());
        for bad in ["Nonsense = 1", "OverrideUrl = 5", "MaximumConnectionAttempts = 0", "EnableProxy = 'yes'"]
        {
            assert!(ClientSettings::parse_for_routing(bad).is_err(), "{bad}");
        }
    }
}

//! Reads `agent.toml`.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_local::folder::LocalFolder;
use passquorum_text::{DecodeTextError, TextEncoding, decode_toml};
use serde::Deserialize;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

#[derive(Debug, Clone)]
pub(crate) struct AgentConfig {
    pub(crate) realm: String,
    /// A point of P-256, uncompressed.
    pub(crate) realm_key: Vec<u8>,
    pub(crate) container: String,
    pub(crate) folder: LocalFolder,
    pub(crate) breach_source: Option<PathBuf>,
    pub(crate) socket: Option<String>,
    pub(crate) interval: Duration,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RawAgentConfig {
    realm: String,
    realm_key: String,
    container: String,
    folder: Option<PathBuf>,
    breach_source: Option<PathBuf>,
    socket: Option<String>,
    interval: Option<u64>,
}

#[derive(Debug, thiserror::Error)]
enum AgentConfigError {
    #[error("{0}; `passquorum password agent-settings` prints this file")]
    Unreadable(#[from] io::Error),
    #[error(transparent)]
    NotText(#[from] DecodeTextError),
    #[error(transparent)]
    Syntax(#[from] toml::de::Error),
    #[error("`{0}` is not {1}; copy it from the output of `passquorum password agent-settings`")]
    InvalidValue(&'static str, &'static str),
    #[error("`interval` must be from 1 to 3600 seconds")]
    Interval,
    #[error("`folder` cannot be changed on Windows, since the filter reads no settings; remove it")]
    Folder,
}

impl AgentConfig {
    pub(crate) fn read(path: &Path) -> io::Result<Self> {
        let config =
            std::fs::read(path).map_err(AgentConfigError::from).and_then(|bytes| Self::parse(&bytes));
        config.map_err(|error| io::Error::other(format!("{}: {error}", path.display())))
    }

    fn parse(bytes: &[u8]) -> Result<Self, AgentConfigError> {
        let RawAgentConfig { realm, realm_key, container, folder, breach_source, socket, interval } =
            toml::from_str(&decode_toml(bytes, TextEncoding::default())?)?;
        let is_uuid = realm.split('-').map(str::len).eq([8, 4, 4, 4, 12])
            && realm.bytes().all(|byte| byte == b'-' || byte.is_ascii_hexdigit());
        if !is_uuid {
            return Err(AgentConfigError::InvalidValue("realm", "a UUID"));
        }
        let realm_key =
            STANDARD.decode(realm_key).ok().filter(|key| key.len() == 65 && key.starts_with(&[4]));
        let realm_key = realm_key
            .ok_or(AgentConfigError::InvalidValue("realm_key", "a public key of P-256 in base64"))?;
        if !container.contains('=') {
            return Err(AgentConfigError::InvalidValue("container", "a distinguished name"));
        }
        let interval = interval.unwrap_or(5);
        if !(1..=3600).contains(&interval) {
            return Err(AgentConfigError::Interval);
        }
        if cfg!(windows) && folder.is_some() {
            return Err(AgentConfigError::Folder);
        }
        let folder = folder.map(LocalFolder::new).unwrap_or_default();
        let interval = Duration::from_secs(interval);
        Ok(Self { realm, realm_key, container, folder, breach_source, socket, interval })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text() -> String {
        let key = STANDARD.encode([4; 65]);
        format!(
            "realm = '0a0a0a0a-1111-2222-3333-444444444444'\r\nrealm_key = '{key}'\r\ncontainer = 'CN=Ä'\r\n"
        )
    }

    #[test]
    fn a_file_that_powershell_wrote_is_read() {
        let bytes: Vec<_> = format!("\u{feff}{}", text()).encode_utf16().flat_map(u16::to_le_bytes).collect();
        let config = AgentConfig::parse(&bytes).unwrap();
        assert_eq!((config.container.as_str(), config.interval.as_secs()), ("CN=Ä", 5));
    }

    #[test]
    fn a_code_page_is_refused_except_in_a_comment() {
        let with_line = |line: &[u8]| AgentConfig::parse(&[text().as_bytes(), line].concat());
        assert!(with_line(b"# f\xfcr DC1").is_ok());
        let error = with_line(b"socket = 'f\xfcr'").err().unwrap().to_string();
        assert!(error.starts_with("line 4 is not UTF-8"), "{error}");
    }

    #[test]
    fn an_unknown_or_wrong_setting_is_named() {
        for (text, named) in [
            (text() + "intervall = 5", "unknown field `intervall`"),
            (text() + "interval = 0", "`interval`"),
            (text().replace("-1111", ""), "`realm`"),
            (text().replacen("BAQE", "", 1), "`realm_key`"),
            (text().replace("CN=", ""), "`container`"),
        ] {
            let error = AgentConfig::parse(text.as_bytes()).unwrap_err().to_string();
            assert!(error.contains(named), "{error}");
        }
    }
}

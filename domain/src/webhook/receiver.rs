//! Where a webhook's records go: to an HTTP server or to a syslog server.

use super::WebhookUrl;
use crate::types::address::HostPort;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

const SYSLOG_SCHEME: &str = "syslog+tls://";
/// RFC 5425, 4.1.
const SYSLOG_PORT: u16 = 6514;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum ReceiverUrl {
    Http(WebhookUrl),
    Syslog(SyslogUrl),
}

/// `syslog+tls://HOST` or `syslog+tls://HOST:PORT`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SyslogUrl {
    text: String,
    host: String,
    port: u16,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("{}; for syslog use syslog+tls://HOST or syslog+tls://HOST:PORT", super::ParseWebhookUrlError)]
pub struct ParseReceiverUrlError;

impl ReceiverUrl {
    #[must_use]
    pub fn as_str(&self) -> &str {
        match self {
            Self::Http(url) => url.as_str(),
            Self::Syslog(url) => &url.text,
        }
    }

    /// The host's name or address, an IPv6 address without brackets.
    #[must_use]
    pub fn host(&self) -> &str {
        match self {
            Self::Http(url) => url.host(),
            Self::Syslog(url) => &url.host,
        }
    }

    #[must_use]
    pub fn port(&self) -> u16 {
        match self {
            Self::Http(url) => url.port(),
            Self::Syslog(url) => url.port,
        }
    }

    #[must_use]
    pub fn is_syslog(&self) -> bool {
        matches!(self, Self::Syslog(_))
    }
}

impl FromStr for ReceiverUrl {
    type Err = ParseReceiverUrlError;

    fn from_str(text: &str) -> Result<Self, ParseReceiverUrlError> {
        let Some(authority) = text.strip_prefix(SYSLOG_SCHEME) else {
            return text.parse().map(Self::Http).map_err(|_| ParseReceiverUrlError);
        };
        // Host and port follow the rules of HTTPS.
        let https: WebhookUrl = format!("https://{authority}").parse().map_err(|_| ParseReceiverUrlError)?;
        if https.authority() != authority {
            return Err(ParseReceiverUrlError);
        }
        let port = if HostPort::from_str(authority).is_ok() { https.port() } else { SYSLOG_PORT };
        Ok(Self::Syslog(SyslogUrl { text: text.to_owned(), host: https.host().to_owned(), port }))
    }
}

impl fmt::Display for ReceiverUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl From<ReceiverUrl> for String {
    fn from(url: ReceiverUrl) -> Self {
        url.as_str().to_owned()
    }
}

/// Also takes a link as a browser shows it. The stored form is the encoded one, which every release reads.
impl TryFrom<String> for ReceiverUrl {
    type Error = ParseReceiverUrlError;

    fn try_from(text: String) -> Result<Self, ParseReceiverUrlError> {
        passquorum_text::read_pasted_link(&text).parse()
    }
}

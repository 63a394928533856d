//! The address of a webhook.

use crate::types::address::HostPort;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

const MAX_URL_LEN: usize = 1000;

/// An `https://` URL; or an `http://` one for an address of the node's own host, where no network is
/// involved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct WebhookUrl(String);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "use https://HOST or https://HOST:PORT, maybe with a path and a query, but without a user; http:// only to the node's own \
     host, such as http://127.0.0.1:8088/"
)]
pub struct ParseWebhookUrlError;

impl WebhookUrl {
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether it is reached over TLS.
    #[must_use]
    pub fn is_secure(&self) -> bool {
        self.0.starts_with("https://")
    }

    /// Host and port as written, for the `Host` header.
    #[must_use]
    pub fn authority(&self) -> &str {
        self.split().0
    }

    /// The host's name or address, an IPv6 address without brackets.
    #[must_use]
    pub fn host(&self) -> &str {
        let authority = self.authority();
        let has_port = HostPort::from_str(authority).is_ok();
        let host = authority.rsplit_once(':').filter(|_| has_port).map_or(authority, |(host, _)| host);
        host.trim_matches(['[', ']'])
    }

    #[must_use]
    pub fn port(&self) -> u16 {
        let default_port = if self.is_secure() { 443 } else { 80 };
        let has_port = HostPort::from_str(self.authority()).is_ok();
        let port = self.authority().rsplit_once(':').filter(|_| has_port);
        port.and_then(|(_, port)| port.parse().ok()).unwrap_or(default_port)
    }

    /// Path and query, always with a leading slash.
    #[must_use]
    pub fn path(&self) -> String {
        let rest = self.split().1;
        if rest.starts_with('/') { rest.to_owned() } else { format!("/{rest}") }
    }

    fn split(&self) -> (&str, &str) {
        let after = self.0.split_once("://").map_or(self.0.as_str(), |(_, after)| after);
        after.split_at_checked(after.find(['/', '?']).unwrap_or(after.len())).unwrap_or((after, ""))
    }
}

impl FromStr for WebhookUrl {
    type Err = ParseWebhookUrlError;

    fn from_str(text: &str) -> Result<Self, ParseWebhookUrlError> {
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "-._~:/?[]@!$&'()*+,;=%".contains(c);
        if text.len() > MAX_URL_LEN || !text.chars().all(is_plain) {
            return Err(ParseWebhookUrlError);
        }
        let url = Self(text.to_owned());
        let authority = url.authority();
        let address = HostPort::from_str(authority).or_else(|_| format!("{authority}:443").parse());
        let address = address.map_err(|_| ParseWebhookUrlError)?;
        let is_loopback = address.ip().is_some_and(|ip| ip.is_loopback());
        let is_valid = url.is_secure() || (text.starts_with("http://") && is_loopback);
        if is_valid { Ok(url) } else { Err(ParseWebhookUrlError) }
    }
}

impl fmt::Display for WebhookUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl From<WebhookUrl> for String {
    fn from(url: WebhookUrl) -> Self {
        url.0
    }
}

/// Also takes a link as a browser shows it. The stored form is the encoded one, which every release reads.
impl TryFrom<String> for WebhookUrl {
    type Error = ParseWebhookUrlError;

    fn try_from(text: String) -> Result<Self, ParseWebhookUrlError> {
        passquorum_text::read_pasted_link(&text).parse()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_must_be_safe_from_eavesdropping() {
        for (text, authority, host, port, path) in [
            ("https://siem.corp.example", "siem.corp.example", "siem.corp.example", 443, "/"),
            ("https://siem:8443/in?a=b@c", "siem:8443", "siem", 8443, "/in?a=b@c"),
            ("https://siem?a=https://x/", "siem", "siem", 443, "/?a=https://x/"),
            ("https://[fd00::7]/x", "[fd00::7]", "fd00::7", 443, "/x"),
            ("http://[::1]:8088/", "[::1]:8088", "::1", 8088, "/"),
            ("http://127.0.0.1/", "127.0.0.1", "127.0.0.1", 80, "/"),
        ] {
            let url: WebhookUrl = text.parse().unwrap();
            let read = (url.authority(), url.host(), url.port(), url.path());
            assert_eq!(read, (authority, host, port, path.to_owned()), "{text}");
        }
        for text in [
            "",
            "siem.corp.example",
            "https://",
            "https:///in",
            "https://user@siem",
            "https://user:secret@siem/",
            "https://siem#x",
            "https://siem:0",
            "https://siem:x/",
            "https://siem/a b",
            "http://siem",
            "http://10.0.0.7/",
            "http://localhost/",
            "ftp://127.0.0.1/",
        ] {
            assert_eq!(text.parse::<WebhookUrl>(), Err(ParseWebhookUrlError), "{text}");
        }
    }
}

//! The settings of the OpenTelemetry collector.

use http::Uri;
use http::uri::Scheme;
use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

/// The section `[otlp]` of `node.toml`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OtlpSettings {
    pub endpoint: CollectorUrl,
    /// The CAs that may sign its certificate (PEM). Without a value, those of the host.
    pub ca: Option<PathBuf>,
    /// A file of mode 0600 with headers for each request, which may contain secrets.
    pub headers: Option<PathBuf>,
    pub signals: OtlpSignals,
}

/// What is sent to the collector: at least one of the two.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OtlpSignals {
    pub logs: bool,
    /// Spans of requests, commands and directory calls.
    pub traces: bool,
}

impl Default for OtlpSignals {
    fn default() -> Self {
        Self { logs: true, traces: true }
    }
}

/// The base URL of a collector. Requests go to `/v1/logs` and `/v1/traces` below it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CollectorUrl {
    /// Without a final slash.
    text: String,
    is_secure: bool,
    host: String,
    port: u16,
    authority: String,
    /// Without a final slash.
    path: String,
}

/// The text is not a valid collector URL.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "use http://HOST:PORT or https://HOST:PORT, optionally with a path, but without user, query and fragment"
)]
pub struct ParseCollectorUrlError;

impl FromStr for CollectorUrl {
    type Err = ParseCollectorUrlError;

    fn from_str(text: &str) -> Result<Self, ParseCollectorUrlError> {
        let text = text.trim_end_matches('/');
        let uri: Uri = text.parse().map_err(|_| ParseCollectorUrlError)?;
        let authority = uri.authority().ok_or(ParseCollectorUrlError)?;
        let (is_secure, default_port) = match uri.scheme() {
            Some(scheme) if *scheme == Scheme::HTTPS => (true, 443),
            Some(scheme) if *scheme == Scheme::HTTP => (false, 80),
            _ => return Err(ParseCollectorUrlError),
        };
        let host = authority.host().trim_start_matches('[').trim_end_matches(']').to_owned();
        let port = authority.port_u16().unwrap_or(default_port);
        let has_port = authority.as_str().len() > authority.host().len();
        let has_extra_parts = authority.as_str().contains('@') || text.contains(['?', '#']);
        if has_extra_parts || host.is_empty() || port == 0 || (has_port && authority.port_u16().is_none()) {
            return Err(ParseCollectorUrlError);
        }
        let path = uri.path().trim_end_matches('/').to_owned();
        Ok(Self { text: text.to_owned(), is_secure, host, port, authority: authority.to_string(), path })
    }
}

impl CollectorUrl {
    /// The URL without a final slash.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// Whether the URL uses TLS.
    pub(crate) fn is_secure(&self) -> bool {
        self.is_secure
    }

    /// Whether nobody else can read what is sent: over TLS, or to this host itself.
    #[must_use]
    pub fn is_confidential(&self) -> bool {
        let (host, _) = self.address();
        let host = host.trim_matches(['[', ']']);
        self.is_secure()
            || host == "localhost"
            || host.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback())
    }

    /// The host and port to connect to. The certificate must be valid for this host.
    pub(crate) fn address(&self) -> (&str, u16) {
        (&self.host, self.port)
    }

    /// The path of a request below the base URL, and its `Host` header.
    pub(crate) fn host_and_path(&self, rest: &str) -> (String, String) {
        (self.authority.clone(), format!("{}{rest}", self.path))
    }
}

impl fmt::Display for CollectorUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_collector_is_named_by_a_base_url_without_secrets() {
        for (text, host, port, secure, path) in [
            ("http://collector", "collector", 80, false, "/v1/logs"),
            ("https://collector.example/", "collector.example", 443, true, "/v1/logs"),
            ("https://[::1]:4318/otlp/", "::1", 4318, true, "/otlp/v1/logs"),
            ("http://10.0.0.1:4318/a/b", "10.0.0.1", 4318, false, "/a/b/v1/logs"),
        ] {
            let url: CollectorUrl = text.parse().unwrap();
            assert_eq!((url.address(), url.is_secure()), ((host, port), secure), "{text}");
            assert_eq!(url.host_and_path("/v1/logs").1, path, "{text}");
        }
        let url: CollectorUrl = "http://[::1]:4318/x".parse().unwrap();
        assert_eq!(url.host_and_path("").0, "[::1]:4318");
        for text in [
            "",
            "collector:4318",
            "grpc://collector:4317",
            "https://",
            "https://user:secret@collector",
            "https://collector?token=secret",
            "https://collector#x",
            "https://collector:99999",
            "https://collector:0",
            "https://collector:x",
            "/v1/logs",
        ] {
            assert_eq!(text.parse::<CollectorUrl>(), Err(ParseCollectorUrlError), "{text}");
        }
    }
}

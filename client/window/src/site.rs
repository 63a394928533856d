//! Where the window goes, as `passquorum-client link` reports it.

use std::fmt;
use std::process::{Command, Stdio};

use serde_json::Value;

/// A host and a port. The host is in lower case, and an IPv6 address has its brackets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct HostAddress {
    host: String,
    port: u16,
}

impl HostAddress {
    /// Reads `host` or `host:port`. Anything unusual, such as a user name or an escape, is refused.
    pub(crate) fn parse(text: &str, default_port: u16) -> Option<Self> {
        let (host, port) = match text.rsplit_once(':') {
            Some((host, port)) if !text.ends_with(']') => (host, port.parse().ok()?),
            _ => (text, default_port),
        };
        let host = match host.strip_prefix('[') {
            Some(rest) => format!("[{}]", rest.strip_suffix(']')?.parse::<std::net::Ipv6Addr>().ok()?),
            None if !host.is_empty()
                && host.bytes().all(|b| b.is_ascii_alphanumeric() || b"-._".contains(&b)) =>
            {
                host.to_ascii_lowercase()
            }
            None => return None,
        };
        Some(Self { host, port })
    }

    fn from_https_url(url: &str) -> Option<Self> {
        let (_, rest) = url.split_once("://").filter(|(scheme, _)| scheme.eq_ignore_ascii_case("https"))?;
        Self::parse(rest.split(['/', '?', '#']).next()?, 443)
    }
}

impl fmt::Display for HostAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.host, self.port)
    }
}

#[derive(Debug, Clone)]
pub(crate) struct LinkedSite {
    pub(crate) url: String,
    /// The words of the link.
    pub(crate) text: String,
    pub(crate) address: HostAddress,
    /// The client has applied the exemptions from the proxy already, and the window reaches no other host.
    pub(crate) proxy: Option<HostAddress>,
}

impl LinkedSite {
    pub(crate) fn query_client() -> Result<Self, String> {
        let output = Command::new("passquorum-client").arg("link").stdin(Stdio::null()).output();
        let output = output.map_err(|error| format!("cannot run passquorum-client: {error}; install it"))?;
        if !output.status.success() {
            let reason = String::from_utf8_lossy(&output.stderr);
            return Err(format!("`passquorum-client link` names no site: {}", reason.trim()));
        }
        Self::parse(&output.stdout)
    }

    fn parse(json: &[u8]) -> Result<Self, String> {
        let link: Value = serde_json::from_slice(json).unwrap_or_default();
        let field = |name| link.get(name).and_then(Value::as_str).filter(|text| !text.is_empty());
        let (Some(url), Some(text)) = (field("url"), field("text")) else {
            return Err("`passquorum-client link` printed no URL and text; run it to see why".to_owned());
        };
        let address = HostAddress::from_https_url(url).ok_or_else(|| {
            format!("{url:?} is not of the form https://host[:port]/path; correct the URL in the settings")
        })?;
        let proxy = field("proxy").map(|proxy| {
            HostAddress::parse(proxy.trim_start_matches("http://").trim_end_matches('/'), 80).ok_or_else(
                || "the proxy is not of the form http://host:port; correct it in the settings".to_owned(),
            )
        });
        Ok(Self { url: url.to_owned(), text: text.to_owned(), address, proxy: proxy.transpose()? })
    }

    /// Whether `url` has the site's scheme, host and port.
    pub(crate) fn contains(&self, url: &str) -> bool {
        HostAddress::from_https_url(url).as_ref() == Some(&self.address)
    }

    pub(crate) fn host(&self) -> &str {
        &self.address.host
    }
}

/// A part of a fuzz target: reads the bytes as a link and as a URL. An address must survive writing and reading.
#[cfg(any(test, fuzzing))]
pub(crate) fn fuzz(data: &[u8]) {
    drop(LinkedSite::parse(data));
    if let Some(address) = HostAddress::from_https_url(&String::from_utf8_lossy(data)) {
        assert_eq!(HostAddress::parse(&address.to_string(), 0), Some(address));
    }
}

#[cfg(test)]
#[path = "../../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn every_input_of_client_settings_passes() {
        let link = br#"{"url":"https://[::1]:8443/logon/","text":"x","proxy":"http://p.example/"}"#;
        replay::replay("client_settings", fuzz, vec![("link", link.into())]);
        let connect = b"CONNECT pw.example.com:443 HTTP/1.1\r\nHost: a\r\n\r\n\x16";
        replay::replay("client_settings", crate::head::fuzz, vec![("connect", connect.into())]);
    }

    fn site(url: &str, proxy: Option<&str>) -> Result<LinkedSite, String> {
        LinkedSite::parse(json!({"url": url, "text": "x", "proxy": proxy}).to_string().as_bytes())
    }

    #[test]
    fn only_the_same_scheme_host_and_port_belong_to_the_site() {
        let site = site("https://PW.corp.example:443/logon/", None).unwrap();
        for inside in
            ["https://pw.corp.example/", "https://pw.corp.example?a", "https://pw.corp.example/a@b:1"]
        {
            assert!(site.contains(inside), "{inside}");
        }
        for outside in [
            "http://pw.corp.example:443/",
            "https://pw.corp.example:8443/",
            "https://a.pw.corp.example/",
            "https://pw.corp.example.other.example/",
            "https://pw.corp.example@other.example/",
            "https://pw.corp.example:443@other.example/",
            "https://other.example\\@pw.corp.example/",
            "blob:https://pw.corp.example/1",
            "about:blank",
            "",
        ] {
            assert!(!site.contains(outside), "{outside}");
        }
    }

    #[test]
    fn an_ipv6_address_is_compared_by_its_value() {
        assert!(site("https://[0:0::1]/", None).unwrap().contains("https://[::1]:443/logon/"));
    }

    #[test]
    fn a_link_that_is_not_https_or_not_json_is_refused() {
        for url in ["http://pw.corp.example/", "file:///etc/passwd", "https:///", "https://a:99999/", ""] {
            assert!(site(url, None).is_err(), "{url}");
        }
        assert!(LinkedSite::parse(b"\xff").is_err());
        assert!(site("https://pw/", Some("socks5://proxy:1080")).is_err());
    }
}

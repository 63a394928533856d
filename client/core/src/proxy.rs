//! Which proxy a client uses for a host.
//!
//! A proxy script is JavaScript, which is not run here. Only its string literals such as `PROXY host:port` and
//! `DIRECT` are read. If there is only one, every path of the script returns it. Otherwise the result is an assumption.

use crate::settings::{ProxySettings, ProxySource};
use crate::target_url::TargetUrl;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProxyChoice {
    Direct,
    /// Through the proxy at this host and port.
    Proxy(String, u16),
}

/// What the settings say for one host.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProxyRoute<'s> {
    /// The host is reached without the proxy.
    Bypassed,
    Server(String, u16),
    /// The script at this address decides.
    Script(&'s str),
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProxyError {
    #[error("{0:?} does not contain a host and a port")]
    Server(String),
    #[error("a proxy is enabled, but group policy names neither a server nor a script")]
    Unspecified,
}

impl ProxySettings {
    /// # Errors
    /// When the host needs a proxy and the settings name none.
    pub fn route(&self, target: &TargetUrl) -> Result<ProxyRoute<'_>, ProxyError> {
        if self.bypass.iter().any(|pattern| matches_pattern(pattern, &target.host)) {
            return Ok(ProxyRoute::Bypassed);
        }
        match &self.place {
            ProxySource::Server(server) => {
                let (host, port) = parse_server(server).ok_or_else(|| ProxyError::Server(server.clone()))?;
                Ok(ProxyRoute::Server(host, port))
            }
            ProxySource::Script(script) => Ok(ProxyRoute::Script(script)),
            ProxySource::Unspecified => Err(ProxyError::Unspecified),
        }
    }
}

/// What can be read from a proxy script without running it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProxyScript {
    /// All that it can return.
    pub results: Vec<String>,
    /// The first result that names a proxy, or else the first.
    pub selected: String,
}

impl ProxyScript {
    /// `None` if it contains neither `PROXY host:port` nor `DIRECT`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut results = extract_results(text);
        results.dedup();
        let is_proxy = |result: &&String| result.to_ascii_uppercase().starts_with("PROXY");
        let selected = results.iter().find(is_proxy).or_else(|| results.first())?.clone();
        Some(Self { results, selected })
    }

    /// The connections to try, in order.
    #[must_use]
    pub fn choices(&self) -> Vec<ProxyChoice> {
        self.selected.split(';').filter_map(parse_choice).collect()
    }
}

/// In a pattern, `*` matches any text.
fn matches_pattern(pattern: &str, host: &str) -> bool {
    let Some((start, rest)) = pattern.split_once('*') else { return pattern == host };
    let (middle, end) = rest.rsplit_once('*').unwrap_or(("", rest));
    let between = host.strip_prefix(start).and_then(|host| host.strip_suffix(end));
    // The earliest place of each part leaves the most for the others, so no other needs to be tried.
    between
        .and_then(|host| middle.split('*').try_fold(host, |host, part| Some(host.split_once(part)?.1)))
        .is_some()
}

/// Reads `http://HOST:PORT` or `HOST:PORT`.
fn parse_server(server: &str) -> Option<(String, u16)> {
    let url = if server.contains("://") { server.to_owned() } else { format!("http://{server}") };
    TargetUrl::parse(&url).filter(|target| !target.is_tls).map(|target| (target.host, target.port))
}

fn parse_choice(entry: &str) -> Option<ProxyChoice> {
    let mut words = entry.split_whitespace();
    match (words.next()?.to_ascii_uppercase().as_str(), words.next()) {
        ("DIRECT", None) => Some(ProxyChoice::Direct),
        ("PROXY" | "HTTP", Some(server)) => {
            parse_server(server).map(|(host, port)| ProxyChoice::Proxy(host, port))
        }
        _ => None,
    }
}

/// The string literals of a script that name a proxy or `DIRECT`. Comments are skipped.
fn extract_results(script: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut rest = script;
    while let Some(next) = rest.chars().next() {
        if let Some(comment) = rest.strip_prefix("//") {
            rest = comment.split_once('\n').map_or("", |(_, rest)| rest);
        } else if let Some(comment) = rest.strip_prefix("/*") {
            rest = comment.split_once("*/").map_or("", |(_, rest)| rest);
        } else if matches!(next, '"' | '\'') {
            let Some((text, after)) = rest.get(1..).and_then(|text| text.split_once(next)) else { break };
            if text.split(';').any(|entry| parse_choice(entry).is_some()) {
                found.push(text.trim().to_owned());
            }
            rest = after;
        } else {
            rest = rest.get(next.len_utf8()..).unwrap_or_default();
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn proxy_address_and_bypass_list_are_parsed() {
        for server in ["http://p.example:8080", "p.example:8080", "http://p.example:8080/"] {
            assert_eq!(parse_server(server), Some(("p.example".to_owned(), 8080)), "{server}");
        }
        assert_eq!(parse_server("https://p:1"), None);
        for (pattern, host, expected) in [
            ("*.corp", "a.corp", true),
            ("*.corp", "corp", false),
            ("a", "a", true),
            ("a*c*", "abc", true),
            ("a", "ab", false),
            ("a*a", "a", false),
            ("*b*a*", "aba", true),
            ("*b*a*", "aab", false),
            (&format!("{}#", "*".repeat(60)), "pw.example.com", false),
        ] {
            assert_eq!(matches_pattern(pattern, host), expected, "{pattern} {host}");
        }
    }

    proptest! {
        #[test]
        fn any_script_is_read_without_a_panic(script in any::<String>(), quoted in "['\"/*;é PROXY:1\n]{0,40}") {
            extract_results(&script);
            extract_results(&quoted);
        }
    }
}

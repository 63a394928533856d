//! The URL of a site, split into its parts.

use std::fmt;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TargetUrl {
    pub is_tls: bool,
    /// A name or an address in lower case. An IPv6 address has no brackets.
    pub host: String,
    pub port: u16,
    pub path: String,
}

impl TargetUrl {
    /// Accepts only `http` and `https`.
    #[must_use]
    pub fn parse(url: &str) -> Option<Self> {
        let uri: http::Uri = url.trim().parse().ok()?;
        let is_tls = match uri.scheme_str()? {
            "https" => true,
            "http" => false,
            _ => return None,
        };
        let after_host = uri.authority()?.as_str().strip_prefix(uri.host()?);
        // The parser ignores a port that is not a number. User names before the host are refused.
        if after_host.is_none_or(|rest| !rest.is_empty() && uri.port_u16().is_none()) {
            return None;
        }
        let host = uri.host()?.trim_start_matches('[').trim_end_matches(']').to_ascii_lowercase();
        if host.is_empty() {
            return None;
        }
        let port = uri.port_u16().unwrap_or(if is_tls { 443 } else { 80 });
        let path = uri.path_and_query().map_or("/", http::uri::PathAndQuery::as_str).to_owned();
        Some(Self { is_tls, host, port, path })
    }

    /// `HOST:PORT`.
    #[must_use]
    pub fn authority(&self) -> String {
        if self.host.contains(':') {
            format!("[{}]:{}", self.host, self.port)
        } else {
            format!("{}:{}", self.host, self.port)
        }
    }

    /// Whether scheme, host and port are equal. A window that is locked to a site goes nowhere else.
    #[must_use]
    pub fn is_same_origin(&self, other: &Self) -> bool {
        (self.is_tls, &self.host, self.port) == (other.is_tls, &other.host, other.port)
    }

    /// The origin as a browser writes it, without a default port.
    #[must_use]
    pub fn origin(&self) -> String {
        let (scheme, default) = if self.is_tls { ("https", ":443") } else { ("http", ":80") };
        let authority = self.authority();
        format!("{scheme}://{}", authority.strip_suffix(default).unwrap_or(&authority))
    }

    /// The URL below which all sites lie: the origin, and the path prefix before the segment of a site that clients open.
    #[must_use]
    pub fn base_url(&self) -> String {
        let path = self.path.split('?').next().unwrap_or_default();
        let is_site = |segment: &str| {
            let sites = ["pmuser", "pmuseradlds", "logon", "logon-old", "self-service"];
            sites.iter().any(|site| site.eq_ignore_ascii_case(segment))
        };
        let segments: Vec<_> = path.split('/').collect();
        let prefix =
            segments.iter().position(|segment| is_site(segment)).and_then(|index| segments.get(..index));
        self.origin() + &prefix.unwrap_or_default().join("/")
    }

    /// Whether both are on the same server. A redirect from `http` to `https` counts as the same server.
    #[must_use]
    pub fn is_same_host(&self, other: &Self) -> bool {
        self.host == other.host && (self.port == other.port || (!self.is_tls && other.is_tls))
    }
}

impl fmt::Display for TargetUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scheme = if self.is_tls { "https" } else { "http" };
        write!(f, "{scheme}://{}{}", self.authority(), self.path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_url_is_parsed() {
        let target = TargetUrl::parse("https://PW.example/PMUser/?x=1").unwrap();
        assert_eq!(target.to_string(), "https://pw.example:443/PMUser/?x=1");
        assert!(!target.is_same_host(&TargetUrl::parse("https://pw.example:8443/").unwrap()));
        assert!(TargetUrl::parse("http://pw.example/").unwrap().is_same_host(&target));
        for bad in ["", "pw.example", "ftp://a/", "https://", "https://u:p@a/", "https://a:x/"] {
            assert_eq!(TargetUrl::parse(bad), None, "{bad}");
        }
    }

    proptest! {
        #[test]
        fn any_text_is_read_without_a_panic(url in any::<String>()) {
            prop_assert!(TargetUrl::parse(&url).is_none_or(|target| !target.host.is_empty()));
        }
    }
}

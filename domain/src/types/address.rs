//! Network addresses as operators write them. Nothing here resolves a name.

use ipnet::IpNet;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::net::{IpAddr, Ipv6Addr};
use std::str::FromStr;

/// A host and a port.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct HostPort(String);

impl From<HostPort> for String {
    fn from(address: HostPort) -> Self {
        address.0
    }
}

impl TryFrom<String> for HostPort {
    type Error = ParseAddressError;

    fn try_from(text: String) -> Result<Self, ParseAddressError> {
        text.parse()
    }
}

impl HostPort {
    /// `host:port`.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The host, if it is an address and not a name.
    #[must_use]
    pub fn ip(&self) -> Option<IpAddr> {
        let (host, _) = self.0.rsplit_once(':')?;
        host.trim_matches(['[', ']']).parse().map(|ip: IpAddr| ip.to_canonical()).ok()
    }
}

impl fmt::Display for HostPort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The text is not an address or a URL.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ParseAddressError(&'static str);

impl FromStr for HostPort {
    type Err = ParseAddressError;

    fn from_str(text: &str) -> Result<Self, ParseAddressError> {
        let error =
            ParseAddressError("use HOST:PORT, such as 10.0.0.1:7400, node1.example.com:7400 or [::1]:7400");
        let (host, port) = text.rsplit_once(':').ok_or(error)?;
        if port.parse::<u16>().ok().filter(|port| *port != 0).is_none() {
            return Err(error);
        }
        let is_host_name = |host: &str| {
            !host.is_empty()
                && host.len() <= 253
                && host.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '.')
        };
        let v6 = host.strip_circumfix('[', ']');
        let is_valid = v6.map_or_else(|| is_host_name(host), |v6| v6.parse::<Ipv6Addr>().is_ok());
        if is_valid { Ok(Self(text.to_owned())) } else { Err(error) }
    }
}

/// `https://host` or `https://host:port`, maybe with the path under which a proxy offers the sites.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct SiteUrl(String);

impl From<&HostPort> for SiteUrl {
    fn from(address: &HostPort) -> Self {
        Self(format!("https://{address}"))
    }
}

impl From<SiteUrl> for String {
    fn from(url: SiteUrl) -> Self {
        url.0
    }
}

impl TryFrom<String> for SiteUrl {
    type Error = ParseAddressError;

    fn try_from(text: String) -> Result<Self, ParseAddressError> {
        text.parse()
    }
}

impl SiteUrl {
    /// The first segments of a node's own paths. A URL with one of them is that of a page, not of the sites.
    const RESERVED_SEGMENTS: &str = "admin api health helpdesk logon logon-old metrics openid pmadmin pmhelpdesk pmnewuser \
        pmselfservice pmuser pmuseradlds ready self-service static status";

    /// The URL, without a slash at the end.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// `host:port`, with HTTPS's own port when none is named.
    #[must_use]
    pub fn authority(&self) -> String {
        let rest = self.split().0;
        if HostPort::from_str(rest).is_ok() { rest.to_owned() } else { format!("{rest}:443") }
    }

    /// The host, in lower case. An IPv6 address has no brackets.
    #[must_use]
    pub fn host(&self) -> String {
        let authority = self.authority().to_lowercase();
        let (host, _) = authority.rsplit_once(':').unwrap_or_default();
        host.trim_matches(['[', ']']).to_owned()
    }

    /// The origin as browsers write it: in lower case, and without HTTPS's own port.
    #[must_use]
    pub fn origin(&self) -> String {
        let authority = self.split().0;
        format!("https://{}", authority.strip_suffix(":443").unwrap_or(authority).to_lowercase())
    }

    /// The path prefix, such as `/pwreset`. It is empty for sites at the root.
    #[must_use]
    pub fn prefix(&self) -> &str {
        self.split().1
    }

    fn split(&self) -> (&str, &str) {
        split_at_path(self.0.trim_start_matches("https://"))
    }
}

fn split_at_path(text: &str) -> (&str, &str) {
    text.find('/').and_then(|slash| text.split_at_checked(slash)).unwrap_or((text, ""))
}

impl fmt::Display for SiteUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl FromStr for SiteUrl {
    type Err = ParseAddressError;

    fn from_str(text: &str) -> Result<Self, ParseAddressError> {
        let error =
            ParseAddressError("use https://HOST or https://HOST:PORT, maybe with a path such as /pwreset");
        let (raw_authority, prefix) =
            split_at_path(text.trim_end_matches('/').strip_prefix("https://").ok_or(error)?);
        // Browsers and certificates have an international name in its ASCII form.
        let authority = match raw_authority.is_ascii() {
            true => raw_authority.to_owned(),
            false => {
                let (host, port) = raw_authority
                    .split_at_checked(raw_authority.rfind(':').unwrap_or(raw_authority.len()))
                    .ok_or(error)?;
                idna::domain_to_ascii_strict(host).map_err(|_| error)? + port
            }
        };
        if HostPort::from_str(&authority).is_err() && HostPort::from_str(&format!("{authority}:443")).is_err()
        {
            return Err(error);
        }
        for segment in prefix.split('/').skip(1) {
            let is_plain = segment.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
            if segment.is_empty() || !is_plain || prefix.len() > 64 {
                return Err(ParseAddressError(
                    "use at most 64 letters, digits, hyphens and underscores in the path",
                ));
            }
            if Self::RESERVED_SEGMENTS.split(' ').any(|reserved| reserved.eq_ignore_ascii_case(segment)) {
                return Err(ParseAddressError(
                    "end the URL before the name of a site, such as /self-service or /admin",
                ));
            }
        }
        Ok(Self(format!("https://{authority}{prefix}")))
    }
}

/// An address, or the network of a prefix: `10.0.0.7`, `10.0.0.0/8`, `2001:db8::/32`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct IpNetwork(IpNet);

impl IpNetwork {
    /// Whether it contains an address. An IPv4 address in IPv6 form counts as IPv4.
    #[must_use]
    pub fn contains(&self, address: IpAddr) -> bool {
        self.0.contains(&address.to_canonical())
    }

    /// A warning for a host's address with the prefix of its network, as `ip address` prints it.
    #[must_use]
    pub fn host_bits_warning(&self) -> Option<String> {
        (self.0.addr() != self.0.network())
            .then(|| format!("{self} means its whole network; for one host, write {}", self.0.addr()))
    }

    /// Its first and last address.
    #[must_use]
    pub fn range(&self) -> (IpAddr, IpAddr) {
        (self.0.network(), self.0.broadcast())
    }

    /// Why it is probably not the network that was meant.
    #[must_use]
    pub fn warning(&self) -> Option<String> {
        const PRIVATE: [&str; 6] =
            ["10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "172.16.0.0/12", "fc00::/7", "fe80::/10"];
        let (first, last) = self.range();
        let is_wide = self.0.prefix_len() < if first.is_ipv4() { 16 } else { 29 };
        let is_private = PRIVATE
            .iter()
            .filter_map(|text| text.parse::<Self>().ok())
            .any(|private| private.contains(first) && private.contains(last));
        if first.to_canonical() != first {
            Some(format!("{self} never matches; write it in IPv4 form, as {}", first.to_canonical()))
        } else if is_wide && !is_private {
            Some(format!("{self} covers {first} to {last}, which includes many public addresses"))
        } else if first == last && [".0", "::"].into_iter().any(|end| first.to_string().ends_with(end)) {
            Some(format!("{self} is one address; for a network, add the length of its prefix"))
        } else {
            self.host_bits_warning()
        }
    }

    /// Whether it has every IPv4 or every IPv6 address.
    #[must_use]
    pub fn is_unrestricted(&self) -> bool {
        self.0.prefix_len() == 0
    }
}

impl From<IpAddr> for IpNetwork {
    fn from(address: IpAddr) -> Self {
        Self(address.into())
    }
}

impl fmt::Display for IpNetwork {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.prefix_len() == self.0.max_prefix_len() {
            write!(f, "{}", self.0.addr())
        } else {
            write!(f, "{}", self.0)
        }
    }
}

impl FromStr for IpNetwork {
    type Err = ParseAddressError;

    fn from_str(text: &str) -> Result<Self, ParseAddressError> {
        let error = ParseAddressError(
            "use an IP address or a network, such as 10.0.0.7, 10.0.0.0/8 or 2001:db8::/32",
        );
        let (address, prefix) =
            text.split_once('/').map_or((text, None), |(address, prefix)| (address, Some(prefix)));
        let address: IpAddr = address.parse().map_err(|_| error)?;
        let is_digits = |text: &&str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        let prefix = match prefix {
            None => return Ok(address.into()),
            Some(text) => Some(text).filter(is_digits).and_then(|text| text.parse().ok()).ok_or(error)?,
        };
        IpNet::new(address, prefix).map(Self).map_err(|_| error)
    }
}

impl From<IpNetwork> for String {
    fn from(network: IpNetwork) -> Self {
        network.to_string()
    }
}

impl TryFrom<String> for IpNetwork {
    type Error = ParseAddressError;

    fn try_from(text: String) -> Result<Self, ParseAddressError> {
        text.parse()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unlikely_networks_get_a_warning() {
        let warning = |text: &str| text.parse::<IpNetwork>().unwrap().warning();
        for (text, words) in [
            ("10.20.0.0/1", "0.0.0.0 to 127.255.255.255"),
            ("172.0.0.0/8", "public"),
            ("10.0.0.0", "one address"),
            ("::ffff:10.0.0.7", "never matches"),
        ] {
            assert!(warning(text).unwrap().contains(words), "{text}");
        }
        for text in
            ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "10.0.0.10", "fd00::/8", "2001:db8::/32"]
        {
            assert_eq!(warning(text), None);
        }
    }

    #[test]
    fn a_network_with_host_bits_gets_a_warning() {
        let warns = |text: &str| text.parse::<IpNetwork>().unwrap().host_bits_warning().is_some();
        assert!(["10.0.0.128/24", "2001:db8::1/64"].into_iter().all(warns));
        assert!(!["10.0.0.5", "10.0.1.0/24", "::/0"].into_iter().any(warns));
    }

    #[test]
    fn a_site_url_may_have_a_path_prefix_and_an_international_host() {
        let url: SiteUrl = "https://Büro.example:8443/it/pwreset/".parse().unwrap();
        assert_eq!(url.as_str(), "https://xn--bro-hoa.example:8443/it/pwreset");
        assert_eq!(
            (url.origin().as_str(), url.prefix()),
            ("https://xn--bro-hoa.example:8443", "/it/pwreset")
        );
        assert_eq!(url.authority().as_str(), "xn--bro-hoa.example:8443");
        for path in ["//x", "/a/../b", "/a?b", "/a\"b", "/self-service/", "/x/PMUser", "/%61"] {
            assert!(format!("https://pw.example{path}").parse::<SiteUrl>().is_err(), "{path}");
        }
    }

    #[test]
    fn addresses_and_urls_are_taken_only_in_their_form() {
        for is_valid in ["10.0.0.1:1", "[::1]:7400", "a-b.example:65535"] {
            assert_eq!(is_valid.parse::<HostPort>().unwrap().as_str(), is_valid);
        }
        let ip = |text: &str| text.parse::<HostPort>().unwrap().ip().map(|ip| ip.to_string());
        assert_eq!(ip("[::1]:7400").as_deref(), Some("::1"));
        assert_eq!((ip("10.0.0.1:1").as_deref(), ip("n1.example:1")), (Some("10.0.0.1"), None));
        for error in
            ["", "host", "host:", "host:0", "host:65536", "::1:7400", "[x]:1", "a b:1", "user@host:1"]
        {
            assert!(error.parse::<HostPort>().is_err(), "{error}");
        }
        assert_eq!("https://pw.example.com/".parse::<SiteUrl>().unwrap().authority(), "pw.example.com:443");
        assert_eq!("https://[::1]:8443".parse::<SiteUrl>().unwrap().authority(), "[::1]:8443");
        for error in ["http://a", "https://", "https://a/b c", "a"] {
            assert!(error.parse::<SiteUrl>().is_err(), "{error}");
        }
    }

    #[test]
    fn an_address_is_inside_the_networks_that_hold_it() {
        let inside = |network: &str, address: &str| {
            network.parse::<IpNetwork>().unwrap().contains(address.parse().unwrap())
        };
        assert!(inside("10.1.2.3", "10.1.2.3") && !inside("10.1.2.3", "10.1.2.4"));
        assert!(inside("10.1.0.0/16", "10.1.255.255") && !inside("10.1.0.0/16", "10.2.0.0"));
        assert!(inside("0.0.0.0/0", "203.0.113.9") && !inside("0.0.0.0/0", "2001:db8::1"));
        assert!(inside("2001:db8::/33", "2001:db8:7fff::") && !inside("2001:db8::/33", "2001:db8:8000::"));
        assert!(inside("10.1.2.3", "::ffff:10.1.2.3"), "the same address in IPv6 form");
        for error in ["", "host", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/+8", "::/129", "10.0.0.1/8/8"] {
            assert!(error.parse::<IpNetwork>().is_err(), "{error}");
        }
        for text in ["10.1.2.3", "10.1.0.0/16", "::1", "2001:db8::/33"] {
            assert_eq!(text.parse::<IpNetwork>().unwrap().to_string(), text);
        }
    }
}

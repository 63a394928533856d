//! The entries by which a connection names its domain controllers:
//! - `ldaps://host` or `ldaps://host:port`: one controller.
//! - `ldap://host` or `ldap://host:port`: the same with StartTLS, which must succeed.
//! - `dns://domain` or `dns://domain/site`: the controllers listed in DNS, those of the AD site first.
//! - `client` and `default`: controllers of the connection's own domain.

use super::{AdSite, DistinguishedName};
use std::fmt;

/// The entry for the controller that the visitor's computer uses, if it belongs to the domain.
pub const CLIENT_CONTROLLER: &str = "client";
/// The entry for the controllers that DNS names for the connection's own domain, those of the node's site
/// first.
pub const DEFAULT_CONTROLLER: &str = "default";
/// The port of LDAP over TLS.
const LDAPS_PORT: u16 = 636;
/// The port of LDAP with StartTLS.
const LDAP_PORT: u16 = 389;
/// The start of an entry for a server with StartTLS.
pub const START_TLS_SCHEME: &str = "ldap://";
/// The ports of LDAP in the clear: of a domain, and of the global catalog.
const CLEARTEXT_PORTS: [u16; 2] = [LDAP_PORT, 3268];
/// The global catalog, with StartTLS and over TLS.
const GLOBAL_CATALOG_PORTS: [u16; 2] = [3268, 3269];
/// Names below these have other uses, so no name server is ever queried for one (RFC 6761, RFC 7686).
const RESERVED_TLDS: [&str; 3] = ["invalid", "localhost", "onion"];

/// One entry in a connection's list of servers. Each `domain` is a DNS name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ServerEntry {
    /// The controller at this address.
    Host(ControllerAddress),
    /// The controllers of a domain, starting with those in `site`, or else in this host's site.
    Dns { domain: String, site: Option<AdSite> },
    /// The controller that the visitor's computer uses, if it is listed or belongs to the connection's own domain.
    Client { domain: String },
    /// Only the controllers in one site of a domain.
    InSite { domain: String, site: AdSite },
    /// The domain's PDC emulator.
    Primary { domain: String },
}

impl ServerEntry {
    /// Parses an `ldaps://` or `dns://` entry.
    pub fn parse(text: &str) -> Result<Self, AddressError> {
        let Some(rest) = text.strip_prefix("dns://") else {
            return ControllerAddress::parse(text).map(Self::Host);
        };
        let (domain, site) = match rest.strip_suffix('/').unwrap_or(rest).split_once('/') {
            Some((domain, site)) => (domain, Some(site)),
            None => (rest.strip_suffix('/').unwrap_or(rest), None),
        };
        let site = site.map(AdSite::parse).transpose().map_err(|_| AddressError::Malformed)?;
        if !is_host_name(domain) {
            return Err(AddressError::Malformed);
        }
        Ok(Self::Dns { domain: domain.to_lowercase(), site })
    }

    /// Parses any entry. `client` and `default` take their domain from the search base.
    pub fn parse_with_base(text: &str, base: &DistinguishedName) -> Result<Self, AddressError> {
        let own_domain = || base.dns_domain().ok_or(AddressError::Malformed);
        match text {
            CLIENT_CONTROLLER => Ok(Self::Client { domain: own_domain()? }),
            DEFAULT_CONTROLLER => Ok(Self::Dns { domain: own_domain()?, site: None }),
            other => Self::parse(other),
        }
    }

    /// Like [`Self::parse_with_base`], for an entry that an administrator is saving. Refuses entries that can never work,
    /// though a realm may have some stored.
    pub fn parse_strict(text: &str, base: &DistinguishedName) -> Result<Self, AddressError> {
        let server = Self::parse_with_base(text, base)?;
        match &server {
            Self::Host(address) if !address.starts_tls && CLEARTEXT_PORTS.contains(&address.port) => {
                Err(AddressError::CleartextPort)
            }
            Self::Host(address) if address.is_global_catalog() => Err(AddressError::GlobalCatalog),
            Self::Host(address) if !has_valid_labels(&address.host) => Err(AddressError::Malformed),
            Self::Dns { domain, .. } if !is_queryable_domain(domain) => Err(AddressError::NotInDns),
            _ => Ok(server),
        }
    }

    /// Narrows the entry to a single controller; `None` if the controller depends on the visitor.
    #[must_use]
    pub fn into_single_controller(self) -> Option<Self> {
        match self {
            Self::Dns { domain, .. } => Some(Self::Primary { domain }),
            Self::Client { .. } => None,
            other => Some(other),
        }
    }
}

fn is_host_name(text: &str) -> bool {
    !text.is_empty()
        && text.len() <= 253
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.' | b'_'))
}

/// Whether each label has the 1 to 63 bytes that DNS allows. A trailing dot is accepted.
fn has_valid_labels(name: &str) -> bool {
    name.strip_suffix('.').unwrap_or(name).split('.').all(|label| (1..=63).contains(&label.len()))
}

/// Whether a name server can be queried for a name below this one.
fn is_queryable_domain(domain: &str) -> bool {
    let last = domain.trim_end_matches('.').rsplit('.').next().unwrap_or_default();
    has_valid_labels(domain) && domain.parse::<std::net::IpAddr>().is_err() && !RESERVED_TLDS.contains(&last)
}

/// A domain controller's address.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControllerAddress {
    host: String,
    port: u16,
    /// The name that the certificate must have. It comes from the configuration, never from DNS (RFC 4513, 3.1.3): any
    /// host of the company may have a certificate for its own name from the same CA.
    certificate_name: String,
    starts_tls: bool,
}

/// Why an entry cannot be used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum AddressError {
    /// The text is not such an address.
    #[error(
        "use ldaps://host or ldaps://host:port, or ldap://host for StartTLS, with a DNS name or an IPv4 address, or dns://domain or dns://domain/site; in a \
         connection whose base ends with DC= parts also client or default"
    )]
    Malformed,
    /// The global catalog is read-only.
    #[error(
        "port 3269 is the global catalog, where nothing can be changed: use ldaps://host, which is port 636"
    )]
    GlobalCatalog,
    /// LDAP without TLS.
    #[error(
        "ports 389 and 3268 are those of LDAP without TLS: use ldaps://host, which is port 636, or ldap://host for StartTLS"
    )]
    CleartextPort,
    /// No name server is queried for such a name.
    #[error(
        "use the DNS name of the domain, such as dns://corp.example: no name server is asked for this one"
    )]
    NotInDns,
}

impl ControllerAddress {
    /// `ldaps://host` or `ldaps://host:port`; `ldap://` for StartTLS.
    pub fn parse(text: &str) -> Result<Self, AddressError> {
        let starts_tls = text.starts_with(START_TLS_SCHEME);
        let rest = text
            .strip_prefix("ldaps://")
            .or_else(|| text.strip_prefix(START_TLS_SCHEME))
            .ok_or(AddressError::Malformed)?;
        let rest = rest.strip_suffix('/').unwrap_or(rest);
        let (host, port) = match rest.split_once(':') {
            Some((host, port)) => (host, port.parse().map_err(|_| AddressError::Malformed)?),
            None => (rest, if starts_tls { LDAP_PORT } else { LDAPS_PORT }),
        };
        if !is_host_name(host) || port == 0 {
            return Err(AddressError::Malformed);
        }
        let host = host.to_lowercase();
        Ok(Self { certificate_name: host.clone(), host, port, starts_tls })
    }

    /// A controller of a domain that DNS names, at the port of LDAP over TLS.
    pub fn from_dns(host: &str, domain: &str) -> Result<Self, AddressError> {
        Ok(Self { certificate_name: domain.to_owned(), ..Self::parse(&format!("ldaps://{host}"))? })
    }

    /// Whether it is the same controller, in any notation.
    #[must_use]
    pub fn is_same_endpoint(&self, other: &Self) -> bool {
        (&self.host, self.port) == (&other.host, other.port)
    }

    /// Whether it is the port of the global catalog, which can be read but accepts no change.
    #[must_use]
    pub fn is_global_catalog(&self) -> bool {
        GLOBAL_CATALOG_PORTS.contains(&self.port)
    }

    /// Whether the connection begins in clear, and TLS is its first request (RFC 4511, 4.14).
    #[must_use]
    pub fn starts_tls(&self) -> bool {
        self.starts_tls
    }

    /// The entry for it in a list of servers.
    #[must_use]
    pub fn url(&self) -> String {
        match (self.starts_tls, self.port) {
            (true, LDAP_PORT) => format!("{START_TLS_SCHEME}{}", self.host),
            (true, port) => format!("{START_TLS_SCHEME}{}:{port}", self.host),
            (false, _) => format!("ldaps://{self}"),
        }
    }

    /// The DNS name or address.
    #[must_use]
    pub fn host(&self) -> &str {
        &self.host
    }

    #[must_use]
    pub fn port(&self) -> u16 {
        self.port
    }

    /// The name that the certificate must be for. It does not say which host to connect to.
    #[must_use]
    pub fn certificate_name(&self) -> &str {
        &self.certificate_name
    }
}

impl fmt::Display for ControllerAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.port {
            LDAPS_PORT => f.write_str(&self.host),
            port => write!(f, "{}:{port}", self.host),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_a_host_and_maybe_a_port() {
        let shown = |text| {
            ControllerAddress::parse(text)
                .map(|address| (address.to_string(), address.certificate_name().to_owned()))
        };
        assert_eq!(
            shown("ldaps://DC1.corp.example").unwrap(),
            ("dc1.corp.example".into(), "dc1.corp.example".into())
        );
        assert_eq!(shown("ldaps://127.0.0.1:1636/").unwrap(), ("127.0.0.1:1636".into(), "127.0.0.1".into()));
        for bad in
            ["ldapi://dc1", "ldaps://", "ldaps:///x", "ldaps://a:0", "ldaps://a:b", "ldaps://a@b", "dc1"]
        {
            assert_eq!(shown(bad), Err(AddressError::Malformed), "{bad}");
        }
    }

    #[test]
    fn a_domain_is_named_with_or_without_a_site() {
        let of = |site: Option<&str>| {
            let site = site.map(|site| AdSite::parse(site).unwrap());
            Ok(ServerEntry::Dns { domain: "corp.example".to_owned(), site })
        };
        assert_eq!(ServerEntry::parse("dns://Corp.Example"), of(None));
        assert_eq!(ServerEntry::parse("dns://corp.example/"), of(None));
        assert_eq!(ServerEntry::parse("dns://corp.example/Berlin-1"), of(Some("Berlin-1")));
        assert_eq!(
            ServerEntry::parse("ldaps://dc1"),
            Ok(ServerEntry::Host(ControllerAddress::parse("ldaps://dc1").unwrap()))
        );
        for bad in
            ["dns://", "dns:///Berlin", "dns://corp.example/a.b", "dns://corp.example/a/b", "dns://a b"]
        {
            assert_eq!(ServerEntry::parse(bad), Err(AddressError::Malformed), "{bad}");
        }
        let primary = ServerEntry::Primary { domain: "corp.example".to_owned() };
        assert_eq!(
            ServerEntry::parse("dns://corp.example/Berlin").unwrap().into_single_controller(),
            Some(primary)
        );
    }

    #[test]
    fn unusable_address_is_rejected_only_on_entry() {
        let base = DistinguishedName::parse("DC=corp,DC=example").unwrap();
        for (text, why) in [
            ("ldaps://dc1.corp.example:3269", AddressError::GlobalCatalog),
            ("ldaps://dc1:389", AddressError::CleartextPort),
            ("ldaps://dc1:3268", AddressError::CleartextPort),
            ("ldaps://dc1..corp.example", AddressError::Malformed),
            ("dns://corp.invalid", AddressError::NotInDns),
            ("dns://localhost", AddressError::NotInDns),
            ("dns://10.0.0.1", AddressError::NotInDns),
            ("dns://corp..example/Bonn", AddressError::NotInDns),
        ] {
            assert_eq!(ServerEntry::parse_strict(text, &base), Err(why), "{text}");
            assert!(ServerEntry::parse_with_base(text, &base).is_ok(), "{text}");
        }
        for text in [
            "ldaps://dc1.corp.example.",
            "ldaps://10.0.0.1:1636",
            "dns://corp.local",
            "dns://corp/New York",
            "dns://corp.example/Zürich",
            "default",
        ] {
            assert!(ServerEntry::parse_strict(text, &base).is_ok(), "{text}");
        }
        for text in ["ldaps://a,ldaps://b", "ldaps://[::1]", "ldaps://a:x", "dc1", "ldapi://dc1"] {
            assert_eq!(ServerEntry::parse_strict(text, &base), Err(AddressError::Malformed), "{text}");
        }
    }

    #[test]
    fn the_own_domain_is_that_of_the_base() {
        let base = DistinguishedName::parse("OU=People,DC=Corp,DC=example").unwrap();
        let domain = "corp.example".to_owned();
        let of = |text: &str| ServerEntry::parse_with_base(text, &base).unwrap();
        assert_eq!(of("default"), ServerEntry::Dns { domain: domain.clone(), site: None });
        assert_eq!(of("client"), ServerEntry::Client { domain: domain.clone() });
        assert_eq!(of("default").into_single_controller(), Some(ServerEntry::Primary { domain }));
        assert_eq!(of("client").into_single_controller(), None);
        assert_eq!(
            ServerEntry::parse_with_base("default", &DistinguishedName::parse("O=corp").unwrap()),
            Err(AddressError::Malformed)
        );
        assert_eq!(ServerEntry::parse("default"), Err(AddressError::Malformed));
    }

    #[test]
    fn a_controller_that_dns_names_has_to_prove_that_it_is_the_domains() {
        let located = ControllerAddress::from_dns("DC1.elsewhere.example", "corp.example").unwrap();
        assert_eq!((located.host(), located.port()), ("dc1.elsewhere.example", 636));
        assert_eq!(located.certificate_name(), "corp.example");
        let written = ControllerAddress::parse("ldaps://dc1.elsewhere.example").unwrap();
        assert!(located.is_same_endpoint(&written));
        assert_ne!(located, written);
    }
}

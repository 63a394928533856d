//! The settings of the HTTP proxy through which a node reaches outside services.

use passquorum_domain::types::address::{HostPort, IpNetwork};
use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutgoingProxy {
    pub address: HostPort,
    pub account: Option<ProxyAccount>,
    /// The servers that the node reaches directly.
    pub exceptions: Vec<ProxyException>,
}

/// An account for basic authentication.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProxyAccount {
    pub user: String,
    /// It has mode 0600, and is read for each connection.
    pub password_file: PathBuf,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProxyException {
    /// A host, and all hosts below its name.
    Domain(String),
    /// Hosts that a URL names by their address. No name is resolved for this.
    Addresses(IpNetwork),
}

impl OutgoingProxy {
    #[must_use]
    pub fn applies_to(&self, host: &str) -> bool {
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        !self.exceptions.iter().any(|exception| match exception {
            ProxyException::Domain(domain) => host == *domain || host.ends_with(&format!(".{domain}")),
            ProxyException::Addresses(network) => host.parse().is_ok_and(|address| network.contains(address)),
        })
    }
}

impl FromStr for ProxyException {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if let Ok(network) = text.trim().parse() {
            return Ok(Self::Addresses(network));
        }
        let domain = text.trim().trim_start_matches("*.").trim_matches('.').to_ascii_lowercase();
        match format!("{domain}:443").parse::<HostPort>() {
            Ok(_) => Ok(Self::Domain(domain)),
            Err(_) => Err(format!(
                "{text} is neither a domain such as corp.example nor a network such as 10.0.0.0/8"
            )),
        }
    }
}

impl fmt::Display for ProxyException {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Domain(domain) => f.write_str(domain),
            Self::Addresses(network) => network.fmt(f),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_exception_covers_its_domain_or_network_however_it_is_written() {
        let except =
            ["*.Corp.example", ".lab.example.", "siem", "10.0.0.0/8"].map(|one| one.parse().unwrap());
        let proxy =
            OutgoingProxy { address: "p:3128".parse().unwrap(), account: None, exceptions: except.into() };
        for direct in ["corp.example", "sms.CORP.example.", "a.lab.example", "siem", "10.1.2.3"] {
            assert!(!proxy.applies_to(direct), "{direct}");
        }
        for proxied in ["othercorp.example", "corp.example.net", "siem.example", "11.0.0.1"] {
            assert!(proxy.applies_to(proxied), "{proxied}");
        }
        assert!("10.*".parse::<ProxyException>().is_err());
    }
}

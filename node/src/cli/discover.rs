//! Finds the sites of a realm by DNS: the SRV records (RFC 2782) of `_passquorum._tcp.DOMAIN`.
//!
//! DNS only names the servers to try. Each server still has to prove its identity with the pin in the token.

use crate::config::SiteUrl;
use passquorum_ad_sync::{DnsError, DnsResolver, SrvTarget};

/// The name of the service (RFC 6335).
const SRV_SERVICE_NAME: &str = "_passquorum._tcp";

#[derive(Debug, thiserror::Error)]
#[error("{0}; correct the DNS records, or use --server")]
pub(crate) struct DiscoveryError(#[from] DnsError);

/// The sites of a domain in the order of their priority, according to this host's DNS servers. A node joins only
/// once, so weights are ignored.
pub(crate) async fn lookup_sites(domain: &str) -> Result<Vec<SiteUrl>, DiscoveryError> {
    let name = format!("{SRV_SERVICE_NAME}.{}.", domain.trim_end_matches('.'));
    let sites: Vec<_> =
        DnsResolver::from_system().lookup_srv(&name).await?.iter().filter_map(site_url).collect();
    if sites.is_empty() { Err(DnsError::Empty(name).into()) } else { Ok(sites) }
}

fn site_url(service: &SrvTarget) -> Option<SiteUrl> {
    format!("https://{}:{}", service.host, service.port).parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_is_reached_at_the_port_that_its_record_tells() {
        let service = |host: &str| SrvTarget { host: host.to_owned(), port: 8443 };
        assert_eq!(site_url(&service("one.example.com")).unwrap().as_str(), "https://one.example.com:8443");
        assert_eq!(site_url(&service("not a host")), None);
    }
}

//! Finds a directory's kind, controllers, search base and certificates from one name, for the set-up.
//!
//! Invariant: it never binds. Certificates are not verified here, so an administrator has to confirm what it finds.

use crate::connection::dns::DnsResolver;
use crate::connection::tls::{self, PresentedChain};
use crate::connection::{LdapConnectError, LdapConnection, client_auth};
use crate::error;
use futures::future::join_all;
use passquorum_domain::directory::{ControllerAddress, DirectoryKind, DistinguishedName};
use passquorum_domain::ports::discovery::{DiscoveredController, DiscoveredDomain};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::types::tls_failure::TlsFailure;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

const DNS_TIMEOUT: Duration = Duration::from_secs(4);

/// `name` is the DNS name of a domain, or one controller. An IP address leads to that controller alone.
///
/// # Errors
/// No controller answers.
pub async fn discover(
    resolver: &DnsResolver,
    name: &ControllerAddress,
) -> Result<DiscoveredDomain, DirectoryError> {
    let lookup = async |domain: &str| match name.host().parse::<IpAddr>() {
        Ok(_) => Vec::new(),
        Err(_) => {
            let found = tokio::time::timeout(DNS_TIMEOUT, resolver.lookup_all_controllers(domain)).await;
            resolver.select_controllers(found.ok().and_then(Result::ok).unwrap_or_default()).await
        }
    };
    let mut in_dns = lookup(name.host()).await;
    let mut results = Vec::new();
    if in_dns.is_empty() {
        let (base, controller) = probe_controller(resolver, name).await?;
        if let Some(domain) = base.1.dns_domain().filter(|_| base.0.is_windows_domain()) {
            in_dns = lookup(&domain).await;
        }
        results.push(Ok((base, controller)));
    }
    results.extend(
        join_all(
            in_dns
                .iter()
                .filter(|other| !other.is_same_endpoint(name))
                .map(|other| probe_controller(resolver, other)),
        )
        .await,
    );
    let mut found = results.iter().flatten().peekable();
    let Some((base, _)) = found.peek().copied() else {
        let errors = results.iter().filter_map(|result| result.as_ref().err());
        let first = errors.min_by_key(|error| error.reason == DirectoryErrorKind::Unreachable).cloned();
        return Err(first.unwrap_or_else(|| discovery_error(name, DirectoryErrorKind::Unreachable)));
    };
    let controllers = found
        .filter(|(other_base, _)| other_base == base)
        .map(|(_, controller)| controller.clone())
        .collect();
    let (kind, base) = base.clone();
    Ok(DiscoveredDomain { kind, base, controllers, is_in_dns: !in_dns.is_empty() })
}

async fn probe_controller(
    resolver: &DnsResolver,
    address: &ControllerAddress,
) -> Result<((DirectoryKind, DistinguishedName), DiscoveredController), DirectoryError> {
    let presented = PresentedChain::default();
    let config = tls::unverified_config(Arc::clone(&presented))
        .map(client_auth::record_requests)
        .map_err(|_| discovery_error(address, DirectoryErrorKind::Tls(TlsFailure::Other)))?;
    let (kind, base) =
        LdapConnection::describe(address, resolver, &config).await.map_err(|error| match error {
            LdapConnectError::Tls(failure, _) => discovery_error(address, DirectoryErrorKind::Tls(failure)),
            LdapConnectError::Unsuitable(reason) => discovery_error(address, reason),
            LdapConnectError::Unreachable(_) | LdapConnectError::BindRefused(_) => {
                discovery_error(address, DirectoryErrorKind::Unreachable)
            }
        })?;
    let base = DistinguishedName::parse(&base)
        .map_err(|_| discovery_error(address, DirectoryErrorKind::RootDseHidden))?;
    let chain = presented.get().cloned().unwrap_or_default();
    let leaf = chain.first().zip(base.dns_domain());
    let is_certified_for_domain = leaf.is_some_and(|(leaf, domain)| tls::is_certified_for(leaf, &domain));
    Ok((
        (kind.unwrap_or_default(), base),
        DiscoveredController { address: address.clone(), chain, is_certified_for_domain },
    ))
}

fn discovery_error(address: &ControllerAddress, reason: DirectoryErrorKind) -> DirectoryError {
    error::from_kind(&address.to_string(), "discover", reason)
}

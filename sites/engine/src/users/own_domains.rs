//! The organisation's own mail domains, in which no address is private. A user may be able to write their `mail`, so that adds none.

use super::listing::{self, Freshness};
use crate::ports::Ports;
use crate::ports::listings::{Listing, ListingContent};
use futures::future::join_all;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::EmailAddress;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

/// Every tenant of Microsoft 365 has a domain below it.
const TENANT_DOMAIN: &str = "onmicrosoft.com";
/// How long a user waits for a listing before the last one has to do.
const LISTING_TIMEOUT: Duration = Duration::from_secs(3);

/// An address in each.
pub(crate) struct OwnDomains(Vec<EmailAddress>);

impl OwnDomains {
    /// Those of the senders, and of the listed users' logon names.
    pub(crate) fn new(config: &RealmConfig, listings: &[Arc<Listing>]) -> Self {
        let names = listings
            .iter()
            .flat_map(|listing| &listing.accounts)
            .filter_map(|account| account.values.get("userPrincipalName"));
        let domains: BTreeSet<_> =
            names.filter_map(|name| Some(name.rsplit_once('@')?.1)).chain([TENANT_DOMAIN]).collect();
        let listed = domains.into_iter().filter_map(|domain| format!("user@{domain}").parse().ok());
        let senders = config.policies.iter().filter_map(|policy| policy.email.sender.as_ref());
        let senders = senders.chain(config.general.email.as_ref().map(|email| &email.sender));
        Self(listed.chain(senders.cloned()).collect())
    }

    pub(crate) async fn read(ports: &Ports, config: &RealmConfig) -> Self {
        let requests = config.user_connections().map(|connection| async move {
            let request = listing::get(ports, connection, ListingContent::default(), Freshness::RECENT);
            timeout(LISTING_TIMEOUT, request)
                .await
                .ok()
                .and_then(Result::ok)
                .or_else(|| listing::last(ports, connection))
        });
        Self::new(config, &Vec::from_iter(join_all(requests).await.into_iter().flatten()))
    }

    pub(crate) fn contains(&self, address: &EmailAddress) -> bool {
        self.0.iter().any(|own| own.shares_domain(address))
    }
}

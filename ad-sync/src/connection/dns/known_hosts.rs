//! Remembers the last addresses of each host, for when DNS fails. TLS verifies whoever answers there.

use std::collections::BTreeMap;
use std::io;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::timeout;

/// Below the time limit for a connection, so that the error names the lookup.
const FIRST_LOOKUP_TIMEOUT: Duration = Duration::from_millis(3500);
/// How long to wait before using the last addresses. The lookup goes on, for later connections.
const REFRESH_TIMEOUT: Duration = Duration::from_millis(250);

#[derive(Debug, Clone, Default)]
pub(super) struct KnownHosts(Arc<Mutex<BTreeMap<String, KnownHost>>>);

#[derive(Debug)]
struct KnownHost {
    addresses: Vec<IpAddr>,
    /// An unanswered lookup of the system's resolver occupies a thread, so only one runs at a time.
    is_refreshing: bool,
}

impl KnownHosts {
    pub(super) async fn resolve<F>(&self, host: &str, lookup: F) -> io::Result<Vec<IpAddr>>
    where
        F: Future<Output = io::Result<Vec<IpAddr>>> + Send + 'static,
    {
        let last = match self.lock().get_mut(host) {
            Some(known) if known.is_refreshing => return Ok(known.addresses.clone()),
            Some(known) => {
                known.is_refreshing = true;
                Some(known.addresses.clone())
            }
            None => None,
        };
        let hosts = self.clone();
        let name = host.to_owned();
        let task = tokio::spawn(async move {
            let result = lookup.await;
            hosts.record(name, &result);
            result
        });
        let limit = if last.is_some() { REFRESH_TIMEOUT } else { FIRST_LOOKUP_TIMEOUT };
        let cause = match timeout(limit, task).await {
            Ok(Ok(Ok(addresses))) => return Ok(addresses),
            Ok(Ok(Err(error))) => error.to_string(),
            _ => "no name server answered".to_owned(),
        };
        last.ok_or_else(|| io::Error::other(format!("the DNS lookup of {host} failed: {cause}")))
    }

    fn record(&self, host: String, result: &io::Result<Vec<IpAddr>>) {
        let mut hosts = self.lock();
        match result {
            Ok(addresses) => {
                hosts.insert(host, KnownHost { addresses: addresses.clone(), is_refreshing: false });
            }
            Err(error) => {
                let Some(known) = hosts.get_mut(&host) else { return };
                known.is_refreshing = false;
                tracing::warn!(%host, %error, "the DNS lookup of a domain controller failed; using its last address");
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, KnownHost>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::future::{pending, ready};

    #[tokio::test(start_paused = true)]
    async fn the_last_address_serves_while_dns_fails() {
        let hosts = KnownHosts::default();
        let error = hosts.resolve("dc1", pending()).await.unwrap_err();
        assert!(error.to_string().contains("DNS lookup of dc1"), "{error}");
        for number in [1, 2] {
            let found = vec![IpAddr::from([192, 0, 2, number])];
            assert_eq!(hosts.resolve("dc1", ready(Ok(found.clone()))).await.unwrap(), found);
            assert_eq!(hosts.resolve("dc1", ready(Err(io::Error::other("refused")))).await.unwrap(), found);
        }
        for _ in 0..2 {
            assert_eq!(hosts.resolve("dc1", pending()).await.unwrap(), [IpAddr::from([192, 0, 2, 2])]);
        }
    }
}

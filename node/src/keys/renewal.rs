//! Keeps the certificates of a running node current. Its own certificate is renewed well before it expires, or when
//! an operator asks for it. The files of the site's certificate are read again when they change.
//!
//! A renewal generates a new key, asks the leader to certify it, and writes both to disk in one file. Only then are
//! they used, starting with the next handshake; open connections stay open. Until then the old pair stays on disk and
//! in use.
//!
//! A renewal needs a leader, and a leader needs valid certificates between voters. If a realm had no quorum until its
//! certificates expired, each node that holds the realm's keys signs a temporary one for itself, so that the voters can connect
//! again. It is kept in memory only and not recorded, and the realm replaces it as soon as there is a leader.
//!
//! A certificate that is not valid yet is renewed at once, unless this node's own clock is wrong. Such a certificate was issued
//! while a clock was ahead, which was corrected since. Nodes accept it from one another, but browsers and load balancers do
//! not.
//!
//! The authority's own certificate may also not be valid yet, for the same reason. A node that has the realm's keys
//! then creates another certificate of the same authority. Load balancers and browsers need it, because they check
//! these dates too.
//!
//! A certificate without the name that nodes share is also renewed at once. A leader of the previous release does not
//! add that name, so each leader is asked only once.

use crate::host::shutdown::ShutdownSignal;
use crate::keys::ca::{ValidityPeriod, validity_of_pem};
use crate::keys::node_keys::{KeyFolder, KeysError, NewTlsKey, TlsPair};
use crate::keys::site_tls::{SiteTls, SiteTlsError, certified};
use async_trait::async_trait;
use passquorum_domain::ports::{Clock, Consensus as _, Entropy, KeyAdminError, MembershipError};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use passquorum_raft::{Cluster, Leadership, PeerTls, PeerTlsError, RenewedCertificate};
use rustls::sign::CertifiedKey;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::{MissedTickBehavior, interval};

/// How often the node checks whether a renewal is due or a file has changed.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// How many rounds pass after a failed renewal before the next attempt.
const CHECKS_BEFORE_RETRY: u32 = 6;

#[async_trait]
pub trait CertificateSource: Send + Sync {
    /// Requests a certificate for a signing request (PKCS#10, PEM). The certificate gets this node's registered
    /// names.
    async fn renew_certificate(&self, csr: String, actor: Actor) -> Result<String, MembershipError>;

    /// Signs a certificate on this node itself, for the time without a leader. It is not recorded.
    fn certify_itself(&self, csr: &str) -> Result<String, MembershipError>;

    /// Creates another certificate of the realm's authority that is valid now. It is not recorded.
    fn redate_authority(&self) -> Result<String, MembershipError>;

    /// The current leader, which signs.
    fn leadership(&self) -> Leadership;

    /// Whether this node's clock agrees with the majority's, as far as this node knows.
    fn clock_is_fit(&self) -> bool;
}

#[async_trait]
impl CertificateSource for Cluster {
    async fn renew_certificate(&self, csr: String, actor: Actor) -> Result<String, MembershipError> {
        Self::renew_certificate(self, csr, actor).await
    }

    fn certify_itself(&self, csr: &str) -> Result<String, MembershipError> {
        Self::certify_itself(self, csr)
    }

    fn redate_authority(&self) -> Result<String, MembershipError> {
        Self::redate_authority(self)
    }

    fn leadership(&self) -> Leadership {
        *Self::leadership(self).borrow()
    }

    fn clock_is_fit(&self) -> bool {
        self.status().clock_fit
    }
}

/// Why the certificate was not renewed.
#[derive(Debug, thiserror::Error)]
pub enum RenewalError {
    /// The realm did not issue one.
    #[error(transparent)]
    Realm(#[from] MembershipError),
    /// The key or the certificate cannot be saved.
    #[error(transparent)]
    Keys(#[from] KeysError),
    /// The certificate cannot be used between nodes.
    #[error(transparent)]
    PeerTls(#[from] PeerTlsError),
    /// The certificate cannot be used for the sites.
    #[error(transparent)]
    Site(#[from] SiteTlsError),
}

impl From<RenewalError> for KeyAdminError {
    fn from(error: RenewalError) -> Self {
        match error {
            RenewalError::Realm(error) => error.into(),
            other => Self::Failed(other.to_string()),
        }
    }
}

/// Everything that a renewal needs.
pub struct CertificateRenewer {
    pub folder: KeyFolder,
    /// The authority's certificate (PEM).
    pub authority: String,
    pub source: Arc<dyn CertificateSource>,
    /// The TLS settings of connections between nodes.
    pub peers: Arc<PeerTls>,
    /// The TLS settings of the HTTPS port.
    pub site: Arc<SiteTls>,
    pub clock: Arc<dyn Clock>,
    /// The validity of the current certificate and the time of its renewal. The lock is held during a renewal, so
    /// that only one runs at a time.
    pub plan: Mutex<RenewalPlan>,
}

/// The validity of the current certificate, and the time of its renewal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RenewalPlan {
    due: Timestamp,
    valid: ValidityPeriod,
}

impl RenewalPlan {
    /// The certificate in use is a temporary one that the realm should replace.
    const OVERDUE: Self =
        Self { due: Timestamp(0), valid: ValidityPeriod { from: Timestamp(0), until: Timestamp(0) } };

    /// Renewal is due after two thirds of the life, minus a random part of up to a tenth of it. So nodes that were
    /// certified together do not all renew at the same time.
    #[must_use]
    pub fn of(valid: ValidityPeriod, entropy: &dyn Entropy) -> Self {
        let life = valid.until.since(valid.from).0;
        let mut random = [0; 2];
        entropy.fill(&mut random);
        let jitter = life / 10 / 65_536 * u64::from(u16::from_be_bytes(random));
        Self { due: valid.from.plus(Span(life / 3 * 2 - jitter)), valid }
    }
}

/// Whether there is a leader that was not asked yet and may be of this release.
fn can_be_another(now: Leadership, asked: Leadership) -> bool {
    now.leader.is_some() && now != asked
}

impl CertificateRenewer {
    /// Renews whatever is due, until the signal to stop.
    pub async fn run(self: Arc<Self>, entropy: Arc<dyn Entropy>, mut stop: ShutdownSignal) {
        let mut rounds = interval(CHECK_INTERVAL);
        rounds.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut pause: u32 = 0;
        let mut signed_under = Leadership::default();
        let mut authority_from = validity_of_pem(&self.authority).map(|valid| valid.from);
        loop {
            tokio::select! {
                biased;
                () = stop.stopped() => return,
                _ = rounds.tick() => {}
            }
            self.reload_site();
            let plan = *self.plan.lock().await;
            let now = self.clock.now();
            let leadership = self.source.leadership();
            let is_early = now < plan.valid.from && self.source.clock_is_fit();
            if let Some(begins) = authority_from.filter(|from| now < *from && self.source.clock_is_fit())
                && self.redate_authority(begins)
            {
                authority_from = None;
            }
            let is_nameless = !self.site.shows_shared_name() && can_be_another(leadership, signed_under);
            if pause > 0 || !(plan.due <= now || is_early || is_nameless) {
                pause = pause.saturating_sub(1);
                continue;
            }
            if is_early {
                tracing::warn!(
                    begins = %utc::format(plan.valid.from),
                    "this node's certificate is not valid yet: the clock was ahead when it was issued; requesting a new one"
                );
            }
            let renewed = tokio::select! {
                biased;
                () = stop.stopped() => return,
                renewed = self.renew(entropy.as_ref(), Actor::Realm) => renewed,
            };
            signed_under = leadership;
            if let Err(error) = renewed {
                signed_under = Leadership::default();
                tracing::warn!(%error, ends_at_ms = plan.valid.until.0, "could not renew the node's certificate yet; trying again");
                if let Err(error) = self.stand_in().await {
                    tracing::error!(%error, "the node's certificate has expired; if the realm does not renew it, join the node again");
                }
                pause = CHECKS_BEFORE_RETRY;
            }
        }
    }

    /// Whether the authority now has a certificate that is valid.
    fn redate_authority(&self, begins: Timestamp) -> bool {
        let begins = utc::format(begins);
        let redated = self.source.redate_authority().map_err(RenewalError::from);
        match redated.and_then(|certificate| Ok(self.folder.save_authority(&certificate)?)) {
            Ok(()) => {
                tracing::warn!(
                    %begins,
                    "the certificate of the realm's authority is not valid yet: the clock was ahead when the realm was created; \
                     keys/authority.crt now holds a valid one: install it on load balancers and browsers that have the old one"
                );
                true
            }
            Err(error) => {
                tracing::debug!(%begins, %error, "the certificate of the realm's authority is not valid yet");
                false
            }
        }
    }

    fn reload_site(&self) {
        match self.site.reload(self.clock.now()) {
            Ok(true) => tracing::info!("reloaded the site certificate"),
            Ok(false) => {}
            Err(error) => {
                tracing::warn!(%error, "cannot reload the site certificate; using the previous one")
            }
        }
    }

    /// Renews the node's certificate now, and returns when the new one expires.
    pub async fn renew(&self, entropy: &dyn Entropy, actor: Actor) -> Result<Timestamp, RenewalError> {
        let mut plan = self.plan.lock().await;
        let key = NewTlsKey::generate()?;
        let certificate = self.source.renew_certificate(key.signing_request()?, actor).await?;
        let pair = key.certified(&certificate, &self.folder)?;
        // An unusable certificate is refused before it replaces the working pair.
        let (for_peers, for_site) = self.prepare(&pair)?;
        pair.save(&self.folder)?;
        self.put_in_use(for_peers, for_site);
        let valid = pair.valid;
        *plan = RenewalPlan::of(valid, entropy);
        tracing::info!(ends_at_ms = valid.until.0, "renewed the node's certificate");
        Ok(valid.until)
    }

    /// Uses a certificate that this node signs itself, if the current one has expired.
    async fn stand_in(&self) -> Result<(), RenewalError> {
        let mut plan = self.plan.lock().await;
        if self.clock.now() < plan.valid.until {
            return Ok(());
        }
        let key = NewTlsKey::generate()?;
        let certificate = self.source.certify_itself(&key.signing_request()?)?;
        let pair = key.certified(&certificate, &self.folder)?;
        let (for_peers, for_site) = self.prepare(&pair)?;
        self.put_in_use(for_peers, for_site);
        // Each failed attempt signs a new one. If the clock is wrong now, the next certificate has the right dates.
        *plan = RenewalPlan::OVERDUE;
        tracing::warn!(
            "the node's certificate has expired and there is no leader to renew it; using one that this node signed until there is"
        );
        Ok(())
    }

    fn prepare(&self, pair: &TlsPair) -> Result<(RenewedCertificate, Arc<CertifiedKey>), RenewalError> {
        let chain = pair.chain(&self.authority);
        let for_peers = self.peers.prepare(&chain, &pair.key)?;
        let for_site = certified("the node's certificate", chain.as_bytes(), pair.key.as_bytes())?;
        Ok((for_peers, for_site))
    }

    fn put_in_use(&self, for_peers: RenewedCertificate, for_site: Arc<CertifiedKey>) {
        self.peers.put_in_use(for_peers);
        self.site.put_in_use(for_site);
    }
}

#[cfg(test)]
mod tests;

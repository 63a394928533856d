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
//! The CA's own certificate may also not be valid yet, for the same reason. A node that has the realm's keys
//! then creates another certificate of the same CA. Load balancers and browsers need it, because they check
//! these dates too.
//!
//! A certificate of feature level 6 lacks the name that nodes share, and is also renewed at once. Each leader is asked only once.

pub mod follower;

use crate::host::shutdown::ShutdownSignal;
use crate::keys::ca::{ValidityPeriod, validity_of_pem};
use crate::keys::node_keys::{KeyFolder, KeysError, NewTlsKey, TlsPair};
use crate::keys::site_tls::{SiteTls, SiteTlsError, parse_certified_key};
use arc_swap::ArcSwap;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{Clock, Consensus as _, Entropy, KeyAdminError, MembershipError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ca_rotation::CaTrust;
use passquorum_domain::state::instance::NodeRole;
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

#[async_methods]
pub trait CertificateSource: Send + Sync {
    /// Requests a certificate for a signing request (PKCS#10, PEM). The certificate gets this node's registered
    /// names.
    async fn renew_certificate(&self, csr: String, actor: Actor) -> Result<String, MembershipError>;

    /// Signs a certificate on this node itself, for the time without a leader. It is not recorded.
    fn sign_locally(&self, csr: &str) -> Result<String, MembershipError>;

    /// Creates another certificate of the realm's CA that is valid now. It is not recorded.
    fn reissue_ca(&self) -> Result<String, MembershipError>;

    /// Tells the realm that this node has completed a phase of the CA's replacement.
    async fn confirm_ca(&self, version: u64) -> Result<(), MembershipError>;

    /// The state as far as this node has applied the log.
    fn state(&self) -> Arc<RealmState>;

    /// This node's role in the registry.
    fn registered_role(&self) -> Option<NodeRole>;

    /// The current leader, which signs.
    fn leadership(&self) -> Leadership;

    /// Whether this node's clock agrees with the majority's, as far as this node knows.
    fn is_clock_in_sync(&self) -> bool;
}

#[async_methods]
impl CertificateSource for Cluster {
    async fn renew_certificate(&self, csr: String, actor: Actor) -> Result<String, MembershipError> {
        Self::renew_certificate(self, csr, actor).await
    }

    fn sign_locally(&self, csr: &str) -> Result<String, MembershipError> {
        Self::sign_own_certificate(self, csr)
    }

    fn reissue_ca(&self) -> Result<String, MembershipError> {
        Self::reissue_ca_certificate(self)
    }

    async fn confirm_ca(&self, version: u64) -> Result<(), MembershipError> {
        Self::confirm_ca(self, version).await
    }

    fn state(&self) -> Arc<RealmState> {
        self.local_state()
    }

    fn registered_role(&self) -> Option<NodeRole> {
        self.local_state().instance(self.node_id()).map(|instance| instance.role)
    }

    fn leadership(&self) -> Leadership {
        *Self::leadership(self).borrow()
    }

    fn is_clock_in_sync(&self) -> bool {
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
    #[error("no trusted CA has signed the node's certificate; if this lasts, replace the node")]
    UnknownCa,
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
    /// The CAs in the folder.
    pub trust: ArcSwap<CaTrust>,
    /// The pair in the folder. It is in use, unless a temporary one is.
    pub saved_pair: ArcSwap<TlsPair>,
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
    due_at: Timestamp,
    validity: ValidityPeriod,
}

impl RenewalPlan {
    /// The certificate in use is a temporary one that the realm should replace.
    const OVERDUE: Self =
        Self { due_at: Timestamp(0), validity: ValidityPeriod { from: Timestamp(0), until: Timestamp(0) } };

    /// Renewal is due after two thirds of the life, minus a random part of up to a tenth of it. So nodes that were
    /// certified together do not all renew at the same time.
    #[must_use]
    pub fn new(validity: ValidityPeriod, entropy: &dyn Entropy) -> Self {
        let lifetime = validity.until.since(validity.from).0;
        let mut random = [0; 2];
        entropy.fill(&mut random);
        let jitter = lifetime / 10 / 65_536 * u64::from(u16::from_be_bytes(random));
        Self { due_at: validity.from.plus(Span(lifetime / 3 * 2 - jitter)), validity }
    }
}

/// Whether there is a leader that was not asked yet and may be of this release.
fn has_new_leader(current: Leadership, previous: Leadership) -> bool {
    current.leader.is_some() && current != previous
}

impl CertificateRenewer {
    /// Renews whatever is due, until the signal to stop.
    pub async fn run(self: Arc<Self>, entropy: Arc<dyn Entropy>, stop: ShutdownSignal) {
        if let Err(error) = self.folder.upgrade_ca_file() {
            tracing::warn!(%error, "cannot update keys/authority.crt");
        }
        tokio::select! {
            biased;
            () = self.renew_when_due(entropy.as_ref(), stop) => {}
            () = follower::follow_realm(self.source.as_ref(), &*self, entropy.as_ref()) => {}
        }
    }

    async fn renew_when_due(&self, entropy: &dyn Entropy, mut stop: ShutdownSignal) {
        let mut ticks = interval(CHECK_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut checks_to_skip: u32 = 0;
        let mut last_signer = Leadership::default();
        let mut ca_valid_from = self
            .trust
            .load()
            .certificates
            .first()
            .and_then(|ca| validity_of_pem(ca))
            .map(|validity| validity.from);
        loop {
            tokio::select! {
                biased;
                () = stop.stopped() => return,
                _ = ticks.tick() => {}
            }
            self.reload_site();
            let plan = tokio::select! {
                biased;
                () = stop.stopped() => return,
                plan = self.plan.lock() => *plan,
            };
            let now = self.clock.now();
            let leadership = self.source.leadership();
            let is_early = now < plan.validity.from && self.source.is_clock_in_sync();
            if let Some(valid_from) =
                ca_valid_from.filter(|from| now < *from && self.source.is_clock_in_sync())
                && self.trust.load().certificates.len() == 1
                && self.reissue_ca(valid_from)
            {
                ca_valid_from = None;
            }
            let lacks_shared_name = !self.site.has_shared_name() && has_new_leader(leadership, last_signer);
            if checks_to_skip > 0
                || !(plan.due_at <= now || is_early || lacks_shared_name || self.has_outdated_role())
            {
                checks_to_skip = checks_to_skip.saturating_sub(1);
                continue;
            }
            if is_early {
                tracing::warn!(
                    begins = %utc::format(plan.validity.from),
                    "this node's certificate is not valid yet: the clock was ahead when it was issued; requesting a new one"
                );
            }
            let result = tokio::select! {
                biased;
                () = stop.stopped() => return,
                result = self.renew(entropy, Actor::Realm) => result,
            };
            last_signer = leadership;
            if let Err(error) = result {
                last_signer = Leadership::default();
                tracing::warn!(%error, ends_at_ms = plan.validity.until.0, "could not renew the node's certificate yet; trying again");
                if let Err(error) = self.use_temporary_if_expired().await {
                    tracing::error!(%error, "the node's certificate has expired; if the realm does not renew it, use `passquorum node rejoin --force`");
                }
                checks_to_skip = CHECKS_BEFORE_RETRY;
            }
        }
    }

    /// Whether the CA now has a certificate that is valid.
    fn reissue_ca(&self, valid_from: Timestamp) -> bool {
        let valid_from = utc::format(valid_from);
        let reissued = self.source.reissue_ca().map_err(RenewalError::from);
        match reissued.and_then(|certificate| Ok(self.folder.save_ca(&certificate)?)) {
            Ok(()) => {
                tracing::warn!(
                    begins = %valid_from,
                    "the certificate of the realm's authority is not valid yet: the clock was ahead when the realm was created; \
                     keys/authority.crt now holds a valid one: install it on load balancers and browsers that have the old one"
                );
                true
            }
            Err(error) => {
                tracing::debug!(begins = %valid_from, %error, "the certificate of the realm's authority is not valid yet");
                false
            }
        }
    }

    /// A node that joins has no registry yet, and believes the role in the certificate.
    fn has_outdated_role(&self) -> bool {
        let certified = self.site.node_identity().map(|identity| identity.role);
        self.source.registered_role().is_some_and(|role| Some(role) != certified)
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
        let pair = key.into_pair(&certificate, &self.folder)?;
        // An unusable certificate is refused before it replaces the working pair.
        let (for_peers, for_site) = self.prepare(&pair)?;
        pair.save(&self.folder)?;
        self.activate(for_peers, for_site);
        let validity = pair.validity;
        self.saved_pair.store(Arc::new(pair));
        *plan = RenewalPlan::new(validity, entropy);
        tracing::info!(ends_at_ms = validity.until.0, "renewed the node's certificate");
        Ok(validity.until)
    }

    /// Uses a certificate that this node signs itself, if the current one has expired.
    async fn use_temporary_if_expired(&self) -> Result<(), RenewalError> {
        let mut plan = self.plan.lock().await;
        if self.clock.now() < plan.validity.until {
            return Ok(());
        }
        let key = NewTlsKey::generate()?;
        let certificate = self.source.sign_locally(&key.signing_request()?)?;
        let pair = key.into_pair(&certificate, &self.folder)?;
        let (for_peers, for_site) = self.prepare(&pair)?;
        self.activate(for_peers, for_site);
        // Each failed attempt signs a new one. If the clock is wrong now, the next certificate has the right dates.
        *plan = RenewalPlan::OVERDUE;
        tracing::warn!(
            "the node's certificate has expired and there is no leader to renew it; using one that this node signed until there is"
        );
        Ok(())
    }

    fn prepare(&self, pair: &TlsPair) -> Result<(RenewedCertificate, Arc<CertifiedKey>), RenewalError> {
        let trust = self.trust.load_full();
        let chain = pair.chain(pair.issuer(&trust).ok_or(RenewalError::UnknownCa)?);
        let for_peers = self.peers.prepare_renewal(&chain, &pair.key)?;
        let for_site = parse_certified_key("the node's certificate", chain.as_bytes(), pair.key.as_bytes())?;
        Ok((for_peers, for_site))
    }

    fn activate(&self, for_peers: RenewedCertificate, for_site: Arc<CertifiedKey>) {
        self.peers.activate(for_peers);
        self.site.set_node_certificate(for_site);
    }
}

#[cfg(test)]
mod tests;

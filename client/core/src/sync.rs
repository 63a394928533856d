//! The periodic work while a controller can be reached: remember the site, enrol, and renew keys.
//!
//! A new key is stored, published beside the old one, taken into use, and then published alone. So the key in use is in
//! the directory at every step, and the next sync goes on where a crash ended this one.

use crate::ClientContext;
use crate::connection_point::{self, DiscoveredPoint};
use crate::directory::{
    ClientDirectory, ClientDirectoryError, ClientSearch, ClientSearchScope, MATCH_ALL_FILTER,
    escape_filter_value,
};
use crate::site_selection::{self, MAX_AGE, PointFilter};
use crate::store::{ClientStoreError, LockedStore, SiteCache};
use crate::target_url::TargetUrl;
use passquorum_offline::keys::{PublicKey, SecretKey};
use passquorum_offline::pairing::{PairingKey, WeakKeyError};
use passquorum_offline::record::{self, ComputerEnrolment, EnrolledKeys, OfflineOffer};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::time::Duration;
use uuid::Uuid;
use zeroize::Zeroize as _;

const KEYS_FILE: &str = "keys.json";
const SECONDS_PER_DAY: u64 = 24 * 60 * 60;
const KEY_LIFETIME_SECS: u64 = 90 * SECONDS_PER_DAY;

#[derive(Debug, thiserror::Error)]
pub enum SyncError {
    #[error("cannot read the directory: {0}")]
    Directory(#[from] ClientDirectoryError),
    #[error(
        "cannot write {0}: {1}; the computer needs a writable controller, and the right to create objects below its account"
    )]
    Publish(String, #[source] ClientDirectoryError),
    #[error("the domain has no computer account {0}; join the computer to the domain again")]
    NoAccount(String),
    #[error("the key in {0} is not usable; rotate the realm's key")]
    WeakKey(String),
    #[error(transparent)]
    Store(#[from] ClientStoreError),
    #[error("the system returns no time or no random bytes: {0}")]
    Platform(#[from] std::io::Error),
}

/// What a sync did about offline reset.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SyncOutcome {
    Disabled,
    /// No usable point has a key. Keys that the computer has stay in use.
    NotOffered,
    Enrolled,
    Renewed,
    /// The directory did not show the computer's keys.
    Repaired,
    Unchanged,
}

impl std::fmt::Display for SyncOutcome {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Disabled => "offline reset is turned off; OfflineResetButton turns it on",
            Self::NotOffered => "no usable service connection point offers offline reset",
            Self::Enrolled => "enrolled for offline reset",
            Self::Renewed => "renewed the key for offline reset",
            Self::Repaired => "repaired the enrolment in the directory",
            Self::Unchanged => "the enrolment for offline reset is up to date",
        })
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SyncReport {
    pub site_cache: SiteCache,
    pub outcome: SyncOutcome,
}

/// The enrolment in use. None of it is secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EnrolmentStatus {
    pub computer: String,
    pub guid: Uuid,
    pub realm: String,
    pub keys: EnrolledKeys,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct EnrolmentKey {
    secret: [u8; 32],
    realm: String,
    realm_key: PublicKey,
    /// Where phones reach that realm's site.
    pub(crate) origin: Option<String>,
    made: u64,
}

impl Drop for EnrolmentKey {
    fn drop(&mut self) {
        self.secret.zeroize();
    }
}

impl EnrolmentKey {
    fn public_keys(&self) -> EnrolledKeys {
        EnrolledKeys {
            computer: SecretKey::from_bytes(self.secret).public_key(),
            realm: self.realm_key,
            created_at: self.made,
        }
    }

    pub(crate) fn pairing_key(&self, computer: Uuid) -> Result<PairingKey, WeakKeyError> {
        PairingKey::for_computer(computer, &SecretKey::from_bytes(self.secret), &self.realm_key)
    }
}

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct EnrolmentKeys {
    pub(crate) guid: Uuid,
    /// The account's name without `$`.
    pub(crate) computer: String,
    pub(crate) current: Option<EnrolmentKey>,
    /// Stored, but perhaps not published.
    next: Option<EnrolmentKey>,
}

impl EnrolmentKeys {
    pub(crate) fn load(files: &LockedStore<'_>) -> Result<Self, ClientStoreError> {
        Ok(files.load(KEYS_FILE)?.unwrap_or_default())
    }
}

/// One sync's view of the computer's account.
struct SyncContext<'a> {
    directory: &'a mut dyn ClientDirectory,
    /// The DN of its point.
    point_dn: String,
    client_version: &'a str,
    now: u64,
}

impl SyncContext<'_> {
    fn keywords(&self, enrolment: &EnrolmentKeys, last_seen: u64) -> Vec<String> {
        let keys = enrolment.next.iter().chain(&enrolment.current).map(EnrolmentKey::public_keys).collect();
        ComputerEnrolment { keys, client: self.client_version.to_owned(), last_seen }.to_keywords()
    }

    fn publish(&mut self, enrolment: &EnrolmentKeys) -> Result<(), SyncError> {
        let keywords = self.keywords(enrolment, self.now);
        let written = self.directory.write_keywords(&self.point_dn, record::SERVICE_CLASS, &keywords);
        written.map_err(|error| SyncError::Publish(self.point_dn.clone(), error))
    }

    fn read_keywords(&mut self) -> Result<Vec<String>, ClientDirectoryError> {
        let entry = self.directory.read(&self.point_dn, MATCH_ALL_FILTER, &["keywords"])?;
        Ok(entry.iter().flat_map(|entry| entry.texts("keywords")).map(str::to_owned).collect())
    }

    /// Writes only what differs, and the time once a day. Returns whether the keys differed.
    fn refresh(&mut self, enrolment: &EnrolmentKeys) -> Result<bool, SyncError> {
        let published = self.read_keywords()?;
        let (keys, last_seen) = ComputerEnrolment::from_keywords(&published)
            .map(|read| (read.keys, read.last_seen))
            .unwrap_or_default();
        let is_same =
            BTreeSet::from_iter(published) == BTreeSet::from_iter(self.keywords(enrolment, last_seen));
        if !is_same || self.now.abs_diff(last_seen) >= SECONDS_PER_DAY {
            self.publish(enrolment)?;
        }
        Ok(!keys.into_iter().eq(enrolment.current.iter().map(EnrolmentKey::public_keys)))
    }
}

impl ClientContext<'_> {
    /// `account` is the name of the computer's account, with or without `$`. `client_version` is such as `linux 0.1.0`.
    ///
    /// # Errors
    /// When the directory or the disk fails. What worked before still works. The error is logged.
    pub fn sync(
        &self,
        directory: &mut dyn ClientDirectory,
        account: &str,
        client_version: &str,
    ) -> Result<SyncReport, SyncError> {
        let report = self.sync_unlogged(directory, account.trim_end_matches('$'), client_version);
        match report.as_ref().map(|report| report.outcome) {
            Ok(outcome @ (SyncOutcome::Enrolled | SyncOutcome::Renewed | SyncOutcome::Repaired)) => {
                self.log.info(outcome)
            }
            Ok(outcome @ SyncOutcome::NotOffered) => self.log.warning(outcome),
            Ok(outcome) => self.log.detail(outcome),
            Err(error) => self.log.error(error),
        }
        report
    }

    /// `None` if the computer is not enrolled.
    ///
    /// # Errors
    /// When the keys cannot be read.
    pub fn enrolment_status(&self) -> Result<Option<EnrolmentStatus>, ClientStoreError> {
        let EnrolmentKeys { guid, computer, current, .. } = EnrolmentKeys::load(&self.store.lock()?)?;
        Ok(current.map(|key| EnrolmentStatus {
            computer,
            guid,
            realm: key.realm.clone(),
            keys: key.public_keys(),
        }))
    }

    fn sync_unlogged(
        &self,
        directory: &mut dyn ClientDirectory,
        name: &str,
        client_version: &str,
    ) -> Result<SyncReport, SyncError> {
        let _lock = self.store.lock_for_sync()?;
        let now = self.platform.now()?.calendar;
        let domain = directory.read_domain_dn()?;
        let points = connection_point::read_all(directory, &domain)?;
        let affinity = self.settings.affinity.as_deref();
        let filter = PointFilter { affinity, now: Duration::from_secs(now), max_age: MAX_AGE };
        for point in &points {
            self.log.detail(format_args!("point {}: {:?}", point.dn, filter.usability(point)));
        }
        let selected = filter.select_usable(&points);
        let mut point_urls = site_selection::unique_urls(&selected);
        point_urls.retain(|url| TargetUrl::parse(url).is_some());
        let realm = selected.iter().find_map(|point| point.realm.clone());
        let site_cache = SiteCache { point_urls, realm, synced: now };
        self.store.save_site_cache(&site_cache)?;

        let loaded = EnrolmentKeys::load(&self.store.lock()?);
        let mut enrolment = match loaded {
            Err(error @ ClientStoreError::Damaged(_)) => {
                self.log.warning(error);
                self.save_keys(&EnrolmentKeys::default())?;
                EnrolmentKeys::default()
            }
            other => other?,
        };
        if !self.settings.offline_reset && enrolment.guid.is_nil() {
            return Ok(SyncReport { site_cache, outcome: SyncOutcome::Disabled });
        }
        let (dn, guid, computer) = find_account(directory, &domain, name)?;
        let mut account = SyncContext {
            directory,
            point_dn: format!("CN={},{dn}", record::POINT_NAME),
            client_version,
            now,
        };
        if !self.settings.offline_reset {
            if ComputerEnrolment::from_keywords(&account.read_keywords()?).is_some() {
                account.publish(&EnrolmentKeys::default())?;
            }
            self.save_keys(&EnrolmentKeys::default())?;
            self.log.info("withdrew the enrolment, since offline reset is turned off");
            return Ok(SyncReport { site_cache, outcome: SyncOutcome::Disabled });
        }
        if (enrolment.guid, &enrolment.computer) != (guid, &computer) {
            // Keys are bound to the account: one that was created again needs new ones.
            enrolment = EnrolmentKeys {
                guid,
                computer,
                ..if enrolment.guid == guid { enrolment } else { EnrolmentKeys::default() }
            };
            self.save_keys(&enrolment)?;
        }
        Ok(SyncReport { site_cache, outcome: self.enrol(&mut account, &mut enrolment, &selected)? })
    }

    fn enrol(
        &self,
        account: &mut SyncContext<'_>,
        enrolment: &mut EnrolmentKeys,
        selected: &[&DiscoveredPoint],
    ) -> Result<SyncOutcome, SyncError> {
        let bound_realm =
            enrolment.current.as_ref().or(enrolment.next.as_ref()).map(|key| key.realm.as_str());
        let Some((point, realm, offer)) =
            find_offer(selected, self.settings.affinity.as_deref().or(bound_realm))
        else {
            if enrolment.current.is_some() {
                account.refresh(enrolment)?;
            }
            return Ok(SyncOutcome::NotOffered);
        };
        let now = account.now;
        let is_valid = |key: &EnrolmentKey| {
            key.realm == realm && key.realm_key == offer.key && now.abs_diff(key.made) < KEY_LIFETIME_SECS
        };
        let offered_url = offer.origin.as_ref().map(|sites| format!("{sites}/self-service/"));
        let urls = offered_url.iter().chain(&point.urls);
        let origin = urls
            .filter_map(|url| TargetUrl::parse(url))
            .find(|target| target.is_tls)
            .map(|target| target.base_url());
        if let Some(current) = enrolment.current.as_mut().filter(|key| is_valid(key)) {
            if current.origin != origin || enrolment.next.is_some() {
                (current.origin, enrolment.next) = (origin, None);
                self.save_keys(enrolment)?;
            }
            return Ok(if account.refresh(enrolment)? {
                SyncOutcome::Repaired
            } else {
                SyncOutcome::Unchanged
            });
        }
        if !enrolment.next.as_ref().is_some_and(is_valid) {
            let mut key = EnrolmentKey {
                secret: [0; 32],
                realm: realm.to_owned(),
                realm_key: offer.key,
                origin,
                made: now,
            };
            self.platform.fill_random(&mut key.secret)?;
            key.pairing_key(enrolment.guid).map_err(|_| SyncError::WeakKey(point.dn.clone()))?;
            enrolment.next = Some(key);
            self.save_keys(enrolment)?;
        }
        account.publish(enrolment)?;
        let former = std::mem::replace(&mut enrolment.current, enrolment.next.take());
        self.save_keys(enrolment)?;
        if former.is_none() {
            return Ok(SyncOutcome::Enrolled);
        }
        account.publish(enrolment)?;
        Ok(SyncOutcome::Renewed)
    }

    fn save_keys(&self, enrolment: &EnrolmentKeys) -> Result<(), ClientStoreError> {
        self.store.lock()?.save(KEYS_FILE, enrolment)
    }
}

/// The newest offer of the computer's realm. An outage of that realm must not hand the computer to another, such as a test realm.
fn find_offer<'p>(
    selected: &[&'p DiscoveredPoint],
    bound_realm: Option<&str>,
) -> Option<(&'p DiscoveredPoint, &'p str, &'p OfflineOffer)> {
    let mut points = selected
        .iter()
        .filter(|point| bound_realm.is_none_or(|realm| site_selection::belongs_to(point, realm)));
    points.find_map(|point| Some((*point, point.realm.as_deref()?, point.offer.as_ref()?)))
}

/// DN, GUID and name of the computer's account.
fn find_account(
    directory: &mut dyn ClientDirectory,
    domain: &str,
    name: &str,
) -> Result<(String, Uuid, String), SyncError> {
    let account = format!("{name}$");
    let filter = format!("(&(objectClass=computer)(sAMAccountName={}))", escape_filter_value(&account));
    let attributes = &["objectGUID", "sAMAccountName"];
    let found = directory.search(ClientSearch {
        base: domain,
        scope: ClientSearchScope::Subtree,
        filter: &filter,
        attributes,
    })?;
    let read = found.first().and_then(|entry| {
        Some((
            entry.dn.clone(),
            entry.guid()?,
            entry.text("sAMAccountName")?.trim_end_matches('$').to_owned(),
        ))
    });
    read.ok_or(SyncError::NoAccount(account))
}

//! The periodic work while a controller can be reached: remember the site, enrol, and renew keys.
//!
//! A new key is stored, published beside the old one, taken into use, and then published alone. So the key in use is in
//! the directory at every step, and the next sync goes on where a crash ended this one.

use crate::ClientContext;
use crate::connection_point::{self, DiscoveredPoint};
use crate::directory::{
    ClientDirectory, ClientDirectoryError, ClientSearch, ClientSearchScope, MATCH_ALL_FILTER, escaped,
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
    pub remembered: SiteCache,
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
    fn public(&self) -> EnrolledKeys {
        EnrolledKeys {
            computer: SecretKey::from_bytes(self.secret).public(),
            realm: self.realm_key,
            made: self.made,
        }
    }

    pub(crate) fn pairing(&self, computer: Uuid) -> Result<PairingKey, WeakKeyError> {
        PairingKey::at_computer(computer, &SecretKey::from_bytes(self.secret), &self.realm_key)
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
    point: String,
    program: &'a str,
    now: u64,
}

impl SyncContext<'_> {
    fn keywords(&self, own: &EnrolmentKeys, seen: u64) -> Vec<String> {
        let keys = own.next.iter().chain(&own.current).map(EnrolmentKey::public).collect();
        ComputerEnrolment { keys, client: self.program.to_owned(), seen }.keywords()
    }

    fn publish(&mut self, own: &EnrolmentKeys) -> Result<(), SyncError> {
        let keywords = self.keywords(own, self.now);
        let written = self.directory.write_keywords(&self.point, record::SERVICE_CLASS, &keywords);
        written.map_err(|why| SyncError::Publish(self.point.clone(), why))
    }

    fn published(&mut self) -> Result<Vec<String>, ClientDirectoryError> {
        let entry = self.directory.read(&self.point, MATCH_ALL_FILTER, &["keywords"])?;
        Ok(entry.iter().flat_map(|entry| entry.texts("keywords")).map(str::to_owned).collect())
    }

    /// Writes only what differs, and the time once a day. Returns whether the keys differed.
    fn refresh(&mut self, own: &EnrolmentKeys) -> Result<bool, SyncError> {
        let published = self.published()?;
        let (keys, seen) =
            ComputerEnrolment::read(&published).map(|read| (read.keys, read.seen)).unwrap_or_default();
        let is_same = BTreeSet::from_iter(published) == BTreeSet::from_iter(self.keywords(own, seen));
        if !is_same || self.now.abs_diff(seen) >= SECONDS_PER_DAY {
            self.publish(own)?;
        }
        Ok(!keys.into_iter().eq(own.current.iter().map(EnrolmentKey::public)))
    }
}

impl ClientContext<'_> {
    /// `account` is the name of the computer's account, with or without `$`. `program` is such as `linux 0.1.0`.
    ///
    /// # Errors
    /// When the directory or the disk fails. What worked before still works. The error is logged.
    pub fn sync(
        &self,
        directory: &mut dyn ClientDirectory,
        account: &str,
        program: &str,
    ) -> Result<SyncReport, SyncError> {
        let synced = self.sync_unlogged(directory, account.trim_end_matches('$'), program);
        match synced.as_ref().map(|synced| synced.outcome) {
            Ok(outcome @ (SyncOutcome::Enrolled | SyncOutcome::Renewed | SyncOutcome::Repaired)) => {
                self.log.info(outcome)
            }
            Ok(outcome @ SyncOutcome::NotOffered) => self.log.warning(outcome),
            Ok(outcome) => self.log.detail(outcome),
            Err(error) => self.log.error(error),
        }
        synced
    }

    /// `None` if the computer is not enrolled.
    ///
    /// # Errors
    /// When the keys cannot be read.
    pub fn status(&self) -> Result<Option<EnrolmentStatus>, ClientStoreError> {
        let EnrolmentKeys { guid, computer, current, .. } = EnrolmentKeys::load(&self.store.lock()?)?;
        Ok(current.map(|key| EnrolmentStatus {
            computer,
            guid,
            realm: key.realm.clone(),
            keys: key.public(),
        }))
    }

    fn sync_unlogged(
        &self,
        directory: &mut dyn ClientDirectory,
        name: &str,
        program: &str,
    ) -> Result<SyncReport, SyncError> {
        let _only_one = self.store.lock_for_sync()?;
        let now = self.machine.now()?.calendar;
        let domain = directory.domain()?;
        let points = connection_point::all(directory, &domain)?;
        let affinity = self.settings.affinity.as_deref();
        let rule = PointFilter { affinity, now: Duration::from_secs(now), max_age: MAX_AGE };
        for point in &points {
            self.log.detail(format_args!("point {}: {:?}", point.dn, rule.judge(point)));
        }
        let taken = rule.choose(&points);
        let mut point_urls = site_selection::urls_of(&taken);
        point_urls.retain(|url| TargetUrl::parse(url).is_some());
        let realm = taken.iter().find_map(|point| point.realm.clone());
        let remembered = SiteCache { point_urls, realm, synced: now };
        self.store.remember(&remembered)?;

        let loaded = EnrolmentKeys::load(&self.store.lock()?);
        let mut own = match loaded {
            Err(error @ ClientStoreError::Damaged(_)) => {
                self.log.warning(error);
                self.save(&EnrolmentKeys::default())?;
                EnrolmentKeys::default()
            }
            other => other?,
        };
        if !self.settings.offline_reset && own.guid.is_nil() {
            return Ok(SyncReport { remembered, outcome: SyncOutcome::Disabled });
        }
        let (dn, guid, computer) = find_account(directory, &domain, name)?;
        let mut account =
            SyncContext { directory, point: format!("CN={},{dn}", record::POINT_NAME), program, now };
        if !self.settings.offline_reset {
            if ComputerEnrolment::read(&account.published()?).is_some() {
                account.publish(&EnrolmentKeys::default())?;
            }
            self.save(&EnrolmentKeys::default())?;
            self.log.info("withdrew the enrolment, since offline reset is turned off");
            return Ok(SyncReport { remembered, outcome: SyncOutcome::Disabled });
        }
        if (own.guid, &own.computer) != (guid, &computer) {
            // Keys are bound to the account: one that was created again needs new ones.
            own = EnrolmentKeys {
                guid,
                computer,
                ..if own.guid == guid { own } else { EnrolmentKeys::default() }
            };
            self.save(&own)?;
        }
        Ok(SyncReport { remembered, outcome: self.enrol(&mut account, &mut own, &taken)? })
    }

    fn enrol(
        &self,
        account: &mut SyncContext<'_>,
        own: &mut EnrolmentKeys,
        taken: &[&DiscoveredPoint],
    ) -> Result<SyncOutcome, SyncError> {
        let bound = own.current.as_ref().or(own.next.as_ref()).map(|key| key.realm.as_str());
        let Some((point, realm, offer)) = offered(taken, self.settings.affinity.as_deref().or(bound)) else {
            if own.current.is_some() {
                account.refresh(own)?;
            }
            return Ok(SyncOutcome::NotOffered);
        };
        let now = account.now;
        let fits = |key: &EnrolmentKey| {
            key.realm == realm && key.realm_key == offer.key && now.abs_diff(key.made) < KEY_LIFETIME_SECS
        };
        let offered = offer.origin.as_ref().map(|sites| format!("{sites}/self-service/"));
        let urls = offered.iter().chain(&point.urls);
        let origin = urls
            .filter_map(|url| TargetUrl::parse(url))
            .find(|target| target.is_tls)
            .map(|target| target.sites());
        if let Some(current) = own.current.as_mut().filter(|key| fits(key)) {
            if current.origin != origin || own.next.is_some() {
                (current.origin, own.next) = (origin, None);
                self.save(own)?;
            }
            return Ok(if account.refresh(own)? { SyncOutcome::Repaired } else { SyncOutcome::Unchanged });
        }
        if !own.next.as_ref().is_some_and(fits) {
            let mut key = EnrolmentKey {
                secret: [0; 32],
                realm: realm.to_owned(),
                realm_key: offer.key,
                origin,
                made: now,
            };
            self.machine.random(&mut key.secret)?;
            key.pairing(own.guid).map_err(|_| SyncError::WeakKey(point.dn.clone()))?;
            own.next = Some(key);
            self.save(own)?;
        }
        account.publish(own)?;
        let former = std::mem::replace(&mut own.current, own.next.take());
        self.save(own)?;
        if former.is_none() {
            return Ok(SyncOutcome::Enrolled);
        }
        account.publish(own)?;
        Ok(SyncOutcome::Renewed)
    }

    fn save(&self, own: &EnrolmentKeys) -> Result<(), ClientStoreError> {
        self.store.lock()?.save(KEYS_FILE, own)
    }
}

/// The newest offer of the computer's realm. An outage of that realm must not hand the computer to another, such as a test realm.
fn offered<'p>(
    taken: &[&'p DiscoveredPoint],
    bound: Option<&str>,
) -> Option<(&'p DiscoveredPoint, &'p str, &'p OfflineOffer)> {
    let mut points =
        taken.iter().filter(|point| bound.is_none_or(|realm| site_selection::belongs_to(point, realm)));
    points.find_map(|point| Some((*point, point.realm.as_deref()?, point.offer.as_ref()?)))
}

/// DN, GUID and name of the computer's account.
fn find_account(
    directory: &mut dyn ClientDirectory,
    domain: &str,
    name: &str,
) -> Result<(String, Uuid, String), SyncError> {
    let account = format!("{name}$");
    let filter = format!("(&(objectClass=computer)(sAMAccountName={}))", escaped(&account));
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

//! The last listing of each domain connection: facts about its users, and no conclusions.
//!
//! Invariants: a listing is whole, or there is none; it is never saved, to keep personal data off the disk; it only proposes users,
//! so whoever gives access, changes an account or removes data reads that account again.

use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::{AccountStatus, DistinguishedName, ObjectGuid, PersonQuery, UserRef};
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::known_objects::KnownObjects;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use passquorum_reports::CensusTimes;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;
use tokio::time::Instant;

/// What a listing has about each user, besides the fixed facts.
#[derive(Clone, Default)]
pub(crate) struct ListingContent {
    pub(crate) groups: BTreeSet<DistinguishedName>,
    pub(crate) ous: BTreeSet<DistinguishedName>,
    pub(crate) attributes: BTreeSet<&'static str>,
}

impl ListingContent {
    pub(crate) fn covers(&self, other: &Self) -> bool {
        self.groups.is_superset(&other.groups)
            && self.ous.is_superset(&other.ous)
            && self.attributes.is_superset(&other.attributes)
    }

    pub(crate) fn add(&mut self, other: Self) {
        self.groups.extend(other.groups);
        self.ous.extend(other.ous);
        self.attributes.extend(other.attributes);
    }
}

#[derive(Clone)]
pub(crate) struct Listing {
    pub(crate) connection: DomainConnection,
    pub(crate) content: ListingContent,
    pub(crate) listed_at: Timestamp,
    /// It has the profiles that the realm has written up to this record.
    pub(crate) audit_seq: u64,
    pub(crate) ended_at: Instant,
    pub(crate) duration: Duration,
    /// The recorded ids at that time.
    pub(crate) known: KnownObjects,
    /// The name that each configured group and OU had. Deleted ones are left out.
    pub(crate) present: BTreeMap<DistinguishedName, DistinguishedName>,
    /// The groups and OUs whose members are known.
    pub(crate) objects: Vec<DistinguishedName>,
    /// In the order of their ids. Those who have not changed are shared with the listing before.
    pub(crate) accounts: Vec<Arc<ListedAccount>>,
    /// The attributes with phone numbers that users may be able to write. One user stands for all.
    pub(crate) writable: BTreeSet<UserAttribute>,
}

impl Listing {
    pub(crate) fn find(&self, guid: ObjectGuid) -> Option<&Arc<ListedAccount>> {
        self.accounts.get(self.accounts.binary_search_by_key(&guid, |account| account.guid).ok()?)
    }

    pub(crate) fn user(&self, account: &ListedAccount) -> UserRef {
        UserRef { connection: self.connection.id, guid: account.guid, dc: String::new() }
    }

    /// The users in a configured group or OU, whatever its name is now. `None` if they are unknown.
    pub(crate) fn members(
        &self,
        name: &DistinguishedName,
    ) -> Option<impl Iterator<Item = &ListedAccount> + use<'_>> {
        let present = self.present.get(name)?;
        let index = self.objects.iter().position(|object| object == present)?;
        Some(self.accounts.iter().map(Arc::as_ref).filter(move |account| account.member_of.contains(&index)))
    }
}

#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ListedAccount {
    pub(crate) guid: ObjectGuid,
    pub(crate) relative_id: Option<u32>,
    pub(crate) dn: DistinguishedName,
    pub(crate) created: Option<Timestamp>,
    pub(crate) password_expires: Option<Timestamp>,
    pub(crate) password_set: Option<Timestamp>,
    pub(crate) status: AccountStatus,
    pub(crate) is_protected: bool,
    pub(crate) is_access_account: bool,
    /// Also one that this realm cannot open.
    pub(crate) has_profile: bool,
    pub(crate) has_own_profile: bool,
    /// The requirements under which the user has answered questions.
    pub(crate) answers: Option<RequirementsDigest>,
    pub(crate) has_private_address: bool,
    pub(crate) is_address_guarded: bool,
    /// Places in [`Listing::objects`].
    pub(crate) member_of: Box<[usize]>,
    pub(crate) values: PackedValues,
}

impl ListedAccount {
    pub(crate) fn name(&self) -> &str {
        self.values.get("sAMAccountName").unwrap_or_default()
    }
}

/// A user's attributes in one allocation. Each has a character for its name, and a NUL after its value.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct PackedValues(Box<str>);

impl PackedValues {
    fn tag(name: &str) -> Option<char> {
        let mut names =
            UserAttribute::LDAP_NAMES.into_iter().chain([PersonQuery::ALIAS_ATTRIBUTE]).zip('A'..);
        names.find(|(known, _)| *known == name).map(|(_, tag)| tag)
    }

    pub(crate) fn new(values: &BTreeMap<&'static str, String>) -> Self {
        let mut packed = String::with_capacity(values.values().map(|value| value.len() + 2).sum());
        for (tag, value) in values.iter().filter_map(|(name, value)| Some((Self::tag(name)?, value))) {
            packed.push(tag);
            packed.extend(value.split('\0').chain(["\0"]));
        }
        Self(packed.into())
    }

    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        let tag = Self::tag(name)?;
        self.0.split('\0').find_map(|value| value.strip_prefix(tag))
    }
}

#[derive(Default)]
pub(crate) struct ListingSlot {
    /// Held while the directory is listed.
    pub(crate) turn: Arc<tokio::sync::Mutex<()>>,
    /// What the waiting callers need in the next listing.
    pub(crate) wanted: ListingContent,
    /// This and the next with the sequence number of their start.
    pub(crate) last: Option<(u64, Arc<Listing>)>,
    pub(crate) failure: Option<(u64, DirectoryError)>,
    /// A draft of the connection may be listed at the same time.
    under_way: Vec<Weak<ListingProgress>>,
}

pub(crate) struct ListingProgress {
    alias: String,
    pub(crate) users: AtomicUsize,
}

/// The listings of one node.
#[derive(Clone, Default)]
pub struct Listings {
    slots: Arc<Mutex<BTreeMap<ConnectionId, ListingSlot>>>,
    /// When this node last made a census of them. The census itself has the time of its listings.
    pub(crate) counted_at: Arc<AtomicU64>,
    pub(crate) census_times: Arc<CensusTimes>,
}

impl Listings {
    pub(crate) fn with_slot<T>(
        &self,
        connection: ConnectionId,
        access: impl FnOnce(&mut ListingSlot) -> T,
    ) -> T {
        access(self.slots.lock().unwrap_or_else(PoisonError::into_inner).entry(connection).or_default())
    }

    /// The listing is under way until the result is dropped.
    pub(crate) fn begin(&self, connection: &DomainConnection) -> Arc<ListingProgress> {
        let progress =
            Arc::new(ListingProgress { alias: connection.alias.clone(), users: AtomicUsize::new(0) });
        self.with_slot(connection.id, |slot| {
            slot.under_way.retain(|other| other.strong_count() > 0);
            slot.under_way.push(Arc::downgrade(&progress));
        });
        progress
    }

    /// The alias, and the users so far.
    pub(crate) fn progress(&self, connection: ConnectionId) -> Option<(String, usize)> {
        let progress = self.with_slot(connection, |slot| slot.under_way.iter().find_map(Weak::upgrade))?;
        Some((progress.alias.clone(), progress.users.load(Ordering::Relaxed)))
    }

    pub(crate) fn retain(&self, keep: impl Fn(ConnectionId) -> bool) {
        self.slots.lock().unwrap_or_else(PoisonError::into_inner).retain(|id, _| keep(*id));
    }
}

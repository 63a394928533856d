//! The accounts of all directories. A listing is complete or fails, so an outage makes nobody look missing.

use crate::error::AppError;
use crate::ports::Ports;
use crate::ports::listings::Listing;
use crate::users;
use crate::users::listing::Freshness;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserRef};
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct AccountListing {
    /// Enabled in at least one connection.
    pub(super) enabled: BTreeSet<KeyedHash>,
    /// The others, with each connection that shows them.
    pub(super) disabled: BTreeMap<KeyedHash, Vec<UserRef>>,
    /// The members of the groups and OUs of leavers, with each connection in which they are.
    pub(super) leaver_members: BTreeMap<KeyedHash, Vec<UserRef>>,
    /// The configured names of the groups and OUs that each of them is in.
    pub(super) leaver_objects: BTreeMap<KeyedHash, BTreeSet<DistinguishedName>>,
    /// The groups and OUs of leavers whose members are unknown.
    pub(super) unknown_leaver_objects: Vec<DistinguishedName>,
    /// Those who have a profile that this realm can decrypt.
    pub(super) with_profile: BTreeSet<KeyedHash>,
}

impl AccountListing {
    pub(super) async fn read(
        ports: &Ports,
        config: &RealmConfig,
        freshness: Freshness,
    ) -> Result<Self, AppError> {
        let mut listing = Self::default();
        for source in users::listing::get_all(ports, config, freshness).await? {
            let subjects = users::Subjects::new(ports, source.connection.id);
            let scope = config.general.leaver_scope(source.connection.id);
            let mut members = scope.map(|scope| listing.find_members(&source, scope)).unwrap_or_default();
            for account in &source.accounts {
                let user = source.user(account);
                let subject = subjects.of(account.guid)?;
                listing.with_profile.extend(account.has_own_profile.then_some(subject));
                if let Some(objects) = members.remove(&account.guid) {
                    listing.leaver_objects.entry(subject).or_default().extend(objects);
                    listing.leaver_members.entry(subject).or_default().push(user.clone());
                }
                if account.status.disabled {
                    listing.disabled.entry(subject).or_default().push(user);
                } else {
                    listing.enabled.insert(subject);
                }
            }
        }
        listing.disabled.retain(|subject, _| !listing.enabled.contains(subject));
        Ok(listing)
    }

    fn find_members(
        &mut self,
        source: &Listing,
        scope: &UserScope,
    ) -> BTreeMap<ObjectGuid, Vec<DistinguishedName>> {
        let mut found = BTreeMap::<ObjectGuid, Vec<DistinguishedName>>::new();
        for name in scope.allowed_groups.iter().chain(&scope.allowed_ous) {
            match source.members(name) {
                Some(members) => {
                    for account in members {
                        found.entry(account.guid).or_default().push(name.clone());
                    }
                }
                None => self.unknown_leaver_objects.push(name.clone()),
            }
        }
        found
    }

    pub(super) fn contains(&self, subject: KeyedHash) -> bool {
        self.enabled.contains(&subject) || self.disabled.contains_key(&subject)
    }

    /// Empty for a missing account.
    pub(super) fn disabled_entries(&self, subject: KeyedHash) -> &[UserRef] {
        self.disabled.get(&subject).map(Vec::as_slice).unwrap_or_default()
    }

    pub(super) fn leaver_entries(&self, subject: KeyedHash) -> &[UserRef] {
        self.leaver_members.get(&subject).map(Vec::as_slice).unwrap_or_default()
    }
}

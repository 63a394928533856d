//! The accounts of all directories. A listing is complete or fails, so an outage makes nobody look missing.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use crate::users::listing::Freshness;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct AccountListing {
    /// Enabled in at least one connection.
    pub(super) enabled: BTreeSet<KeyedHash>,
    /// The others, with each connection that shows them.
    pub(super) disabled: BTreeMap<KeyedHash, Vec<UserRef>>,
    /// Those of the disabled who have a profile.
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
            for account in &source.accounts {
                let user = source.user(account);
                let subject = subjects.of(account.guid)?;
                if account.status.disabled {
                    listing.disabled.entry(subject).or_default().push(user);
                    listing.with_profile.extend(account.has_profile.then_some(subject));
                } else {
                    listing.enabled.insert(subject);
                }
            }
        }
        listing.disabled.retain(|subject, _| !listing.enabled.contains(subject));
        Ok(listing)
    }

    pub(super) fn contains(&self, subject: KeyedHash) -> bool {
        self.enabled.contains(&subject) || self.disabled.contains_key(&subject)
    }

    /// Empty for a missing account.
    pub(super) fn disabled_entries(&self, subject: KeyedHash) -> &[UserRef] {
        self.disabled.get(&subject).map(Vec::as_slice).unwrap_or_default()
    }
}

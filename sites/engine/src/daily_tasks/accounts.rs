//! Lists the accounts of all directories. A list is complete or fails, so an outage makes nobody look missing.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::ports::{ProfileFilter, UserFilter};
use passquorum_domain::types::ids::KeyedHash;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct AccountListing {
    /// Enabled in at least one connection.
    pub(super) enabled: BTreeSet<KeyedHash>,
    /// The others, with each connection that shows them.
    pub(super) disabled: BTreeMap<KeyedHash, Vec<UserRef>>,
}

impl AccountListing {
    pub(super) async fn read(
        ports: &Ports,
        config: &RealmConfig,
        profile: ProfileFilter,
    ) -> Result<Self, AppError> {
        let connections: Vec<_> = config.user_connections().map(|connection| connection.id).collect();
        // While one directory is down, the others are not listed again and again.
        for connection in &connections {
            ports.directories.open(*connection).await?.check_connection().await?;
        }
        let filter = UserFilter { profile, with_disabled_flag: true, ..UserFilter::default() };
        let mut listing = Self::default();
        for connection in connections {
            let directory = ports.directories.open(connection).await?;
            let mut pages = directory.list_users(&filter).await?;
            while let Some(page) = pages.next_page().await? {
                for listed in page {
                    let subject = users::subject(ports, &listed.user)?;
                    if listed.status.disabled {
                        listing.disabled.entry(subject).or_default().push(listed.user);
                    } else {
                        listing.enabled.insert(subject);
                    }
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

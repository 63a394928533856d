//! Reads a listing: one pass over a directory's groups, and one over its users.

use crate::ports::Ports;
use crate::ports::listings::{ListedAccount, Listing, ListingContent, ListingProgress, PackedValues};
use crate::users::directory_number;
use crate::users::objects::{self, MembershipQuery};
use crate::users::stored_profile;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, NormalizedDn, PersonQuery, UserRecord, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::profile::ProfileValue;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::{
    Directory, DirectoryError, DirectoryErrorKind, ListedUser, RetrySafety, UserFilter, UserPages,
};
use passquorum_domain::types::ids::ConnectionId;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tokio::time::Instant;

/// The groups, OUs and attributes on which a configuration depends in the domain of this connection.
pub(crate) fn configured_content(config: &RealmConfig, connection: ConnectionId) -> ListingContent {
    let (groups, ous) = objects::configured_names(config, connection);
    let factors = config.policies.iter().flat_map(ManagementPolicy::factors);
    let attributes = factors
        .flat_map(|factor| config.general.factors.user_attributes(factor))
        .map(UserAttribute::name)
        .chain(PersonQuery::SCANNED_ATTRIBUTES)
        .chain(PersonQuery::PHONE_ATTRIBUTES)
        .chain([PersonQuery::ALIAS_ATTRIBUTE]);
    ListingContent { groups, ous, attributes: attributes.collect() }
}

pub(crate) async fn read_listing(
    ports: &Ports,
    connection: &DomainConnection,
    directory: &dyn Directory,
    content: ListingContent,
    previous: Option<&Listing>,
) -> Result<Listing, DirectoryError> {
    let (started_at, listed_at) = (Instant::now(), ports.now());
    let progress = ports.listings.begin(connection);
    let state = ports.consensus.local_state();
    let known = state.known_objects(connection.id);
    let mut connections = state.config().map(|config| config.connections.clone()).unwrap_or_default();
    connections.retain(|other| other.id != connection.id);
    connections.push(connection.clone());
    let audit_seq = state.totals().audit_seq;
    drop(state);
    let [groups, ous] = [&content.groups, &content.ous].map(|names| Vec::from_iter(names.iter().cloned()));
    let names = [groups.as_slice(), &ous].concat();
    let present = objects::locate(&known, directory, &names).await?;
    let MembershipQuery { mut groups, mut ous, .. } = MembershipQuery::new(&known, &present, &groups, &ous);
    let missing = directory.find_missing(&ous).await?;
    ous.retain(|ou| !missing.contains(ou));
    let attributes = content.attributes.clone();
    let filter =
        UserFilter { with_details: true, attributes, groups: groups.clone(), ..UserFilter::default() };
    let mut may_restart = true;
    let mut accounts = loop {
        let pages = directory.list_users(&filter).await?;
        groups.clone_from(&filter.groups);
        groups.retain(|group| !pages.unknown_groups().contains(group));
        let reader = AccountReader {
            ports,
            progress: &progress,
            connections: &connections,
            groups: &groups,
            ous: ous.iter().map(DistinguishedName::normalized).collect(),
        };
        match reader.read_all(pages, previous).await {
            // A controller may drop a list at any time. The next one begins at another, if there is one.
            Err(error) if std::mem::take(&mut may_restart) => {
                tracing::warn!(%error, "a listing broke off; starting it again")
            }
            accounts => break accounts?,
        }
    };
    // A group or OU that was renamed meanwhile would seem to have lost members.
    if objects::locate(&known, directory, &names).await? != present {
        let (reason, retry) = (DirectoryErrorKind::Changed, RetrySafety::Safe);
        return Err(DirectoryError {
            dc: String::new(),
            operation: "list users",
            reason,
            ad_code: None,
            retry,
        });
    }
    accounts.sort_unstable_by_key(|account| account.guid);
    // A user who is moved while the list is read may be in it twice.
    accounts.dedup_by_key(|account| account.guid);
    accounts.shrink_to_fit();
    let mut listing = Listing {
        connection: connection.clone(),
        content,
        listed_at,
        audit_seq,
        ended_at: Instant::now(),
        duration: started_at.elapsed(),
        known,
        present,
        objects: [groups, ous].concat(),
        accounts,
        writable: BTreeSet::new(),
    };
    if let Some(config) = ports.local_config() {
        let attributes = directory_number::attributes(&config);
        let has_number = |account: &ListedAccount| {
            attributes.iter().any(|attribute| account.values.get(attribute.name()).is_some())
        };
        if let Some(account) =
            listing.accounts.iter().find(|account| !account.is_protected && has_number(account))
        {
            listing.writable =
                directory_number::find_writable(&config, directory, &listing.user(account), attributes)
                    .await?;
        }
    }
    Ok(listing)
}

struct AccountReader<'a> {
    ports: &'a Ports,
    progress: &'a ListingProgress,
    connections: &'a [DomainConnection],
    groups: &'a [DistinguishedName],
    ous: Vec<NormalizedDn>,
}

impl AccountReader<'_> {
    async fn read_all(
        &self,
        mut pages: Box<dyn UserPages>,
        previous: Option<&Listing>,
    ) -> Result<Vec<Arc<ListedAccount>>, DirectoryError> {
        let mut accounts = Vec::new();
        while let Some(page) = pages.next_page().await? {
            for account in page.into_iter().map(|listed| self.read(listed)) {
                let unchanged =
                    previous.and_then(|previous| previous.find(account.guid)).filter(|old| ***old == account);
                accounts.push(unchanged.map_or_else(|| Arc::new(account), Arc::clone));
            }
            self.progress.users.store(accounts.len(), Ordering::Relaxed);
        }
        Ok(accounts)
    }

    fn read(&self, mut listed: ListedUser) -> ListedAccount {
        let dn = listed.dn.normalized();
        let groups = self.groups.iter().map(|group| listed.groups.contains(group));
        let memberships = groups.chain(self.ous.iter().map(|ou| dn.is_within(ou))).enumerate();
        let member_of = memberships.filter(|(_, is_member)| *is_member).map(|(index, _)| index).collect();
        listed.values.insert("sAMAccountName", listed.account.clone());
        let record = UserRecord {
            user: listed.user,
            dn: listed.dn,
            account: listed.account,
            upn: listed.values.get("userPrincipalName").cloned(),
            display_name: String::new(),
            email: None,
            status: listed.status,
            password_set: listed.password_set,
        };
        let account = ListedAccount {
            is_access_account: self
                .connections
                .iter()
                .any(|connection| connection.is_access_account(&record)),
            guid: record.user.guid,
            relative_id: listed.relative_id,
            dn: record.dn,
            created: listed.created,
            password_expires: listed.password_expires,
            password_set: listed.password_set,
            status: listed.status,
            is_protected: listed.is_protected,
            has_profile: false,
            has_own_profile: false,
            answers: None,
            is_address_guarded: false,
            has_private_address: false,
            member_of,
            values: PackedValues::new(&listed.values),
        };
        with_profile(self.ports, account, &record.user, listed.profile.as_ref())
    }
}

pub(super) fn with_profile(
    ports: &Ports,
    account: ListedAccount,
    user: &UserRef,
    value: Option<&ProfileValue>,
) -> ListedAccount {
    let profile = value.and_then(|value| stored_profile::open_listed(ports, user, value));
    ListedAccount {
        has_profile: value.is_some(),
        has_own_profile: profile.is_some(),
        answers: profile
            .as_ref()
            .filter(|profile| profile.has_questions())
            .map(|profile| profile.requirements),
        is_address_guarded: profile.as_ref().is_some_and(|registered| registered.profile.is_address_guarded),
        has_private_address: profile.is_some_and(|registered| registered.profile.private_address.is_some()),
        ..account
    }
}

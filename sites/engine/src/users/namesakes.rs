//! Chooses among the accounts that share a name or an address.

use super::{DirectoryMatch, DirectoryMatches, find_serving_policy};
use crate::ports::Ports;
use futures::FutureExt as _;
use futures::future::join_all;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ClientController, LoginName, UserRecord, implicit_upn};
use passquorum_domain::ports::{Directory, DirectoryError, UserLookup};

/// An account, and whether the name means its connection.
type Namesake = (bool, DirectoryMatch);

#[derive(Clone, Copy)]
pub(super) enum LookupMode<'a> {
    SingleMatch,
    /// The visitor must still prove that the account is theirs, so a wrong choice gives nothing away.
    NamePage(Option<&'a ClientController>),
}

impl LookupMode<'_> {
    /// `None` if the name is ambiguous, whatever other directories hold.
    pub(super) async fn read_accounts(
        self,
        directory: &dyn Directory,
        name: &LoginName,
    ) -> Result<Option<Vec<UserRecord>>, DirectoryError> {
        if let Self::NamePage(client_dc) = self {
            let accounts = directory.find_accounts(name, client_dc).await?;
            // A full list may lack a second served account.
            if accounts.len() < LoginName::MAX_MATCHES {
                return Ok(Some(accounts));
            }
        }
        Ok(match directory.find_user(name).await? {
            UserLookup::NotFound => Some(Vec::new()),
            UserLookup::One(record) => Some(vec![*record]),
            UserLookup::Ambiguous => None,
        })
    }

    pub(super) async fn narrow(
        self,
        ports: &Ports,
        config: &RealmConfig,
        name: &LoginName,
        mut found: Vec<Namesake>,
    ) -> Vec<Namesake> {
        if matches!(self, Self::SingleMatch) || found.len() < 2 {
            return prefer_principal_names(name, found);
        }
        let mut checks = Vec::new();
        for (_, matched) in &found {
            checks.push(may_be_served(config, enabled_views(ports, config, &found, matched)).boxed());
        }
        let served = join_all(checks).await;
        if served.contains(&true) {
            found = found
                .into_iter()
                .zip(served)
                .filter_map(|(one, is_served)| is_served.then_some(one))
                .collect();
        }
        prefer_address_owners(name, found)
    }
}

/// The account through all connections, if it is enabled and the name means one of them.
fn enabled_views(
    ports: &Ports,
    config: &RealmConfig,
    found: &[Namesake],
    account: &DirectoryMatch,
) -> Option<DirectoryMatches> {
    let id = config.user_id(&account.record.user);
    let views: Vec<_> = found.iter().filter(|(_, other)| config.user_id(&other.record.user) == id).collect();
    if !views.iter().any(|(is_named, view)| *is_named && !view.record.status.is_closed()) {
        return None;
    }
    DirectoryMatches::new(ports, views.into_iter().map(|(_, view)| view.clone()))
}

/// Also true after a failure, which must not hand the name to another account.
async fn may_be_served(config: &RealmConfig, matches: Option<DirectoryMatches>) -> bool {
    let Some(matches) = matches else { return false };
    !matches!(find_serving_policy(config, &matches).await, Ok(None))
}

fn prefer_principal_names(name: &LoginName, found: Vec<Namesake>) -> Vec<Namesake> {
    name.best_matches(
        found,
        |(_, matched): &Namesake| matched.record.upn.as_deref(),
        |(_, matched): &Namesake| implicit_upn(&matched.record.account, &matched.record.dn),
    )
}

/// A logon name comes before `mail`, which comes before an alias.
fn prefer_address_owners(name: &LoginName, mut found: Vec<Namesake>) -> Vec<Namesake> {
    let LoginName::Address(address) = name else { return found };
    let is_address = |text: &str| text.to_lowercase() == address.to_lowercase();
    // Without UPNs, a `uid` may be a whole address. It then wins in its own directory.
    let has_uid = |record: &UserRecord| record.upn.is_none() && is_address(&record.account);
    let decided: Vec<_> = found
        .iter()
        .filter(|(_, matched)| has_uid(&matched.record))
        .map(|(_, matched)| matched.record.user.connection)
        .collect();
    found.retain(|(_, matched)| {
        has_uid(&matched.record) || !decided.contains(&matched.record.user.connection)
    });
    let is_alias = |record: &UserRecord| {
        let implicit = implicit_upn(&record.account, &record.dn);
        !has_uid(record)
            && !record.email.iter().chain(&record.upn).chain(&implicit).any(|text| is_address(text))
    };
    if !found.iter().all(|(_, matched)| is_alias(&matched.record)) {
        found.retain(|(_, matched)| !is_alias(&matched.record));
    }
    prefer_principal_names(name, found)
}

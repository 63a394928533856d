//! The invented user behind an unknown name: their directory, their counter and their policy.
//!
//! Invariant: spellings that would find the same user share an invented one, and no others do. Each account name ranks the connections
//! by keyed hash, and a spelling gets the first one that it reaches. A real user differs only in that their own connection ranks first.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::sealed::KeyPurpose;

/// The key of the counter of an unknown name, so that it gets locked like a user's.
pub fn decoy_subject(ports: &Ports, config: &RealmConfig, name: &LoginName) -> Result<KeyedHash, AppError> {
    Ok(DecoyUser::new(ports, config, name)?.subject)
}

pub(crate) struct DecoyUser<'c> {
    config: &'c RealmConfig,
    pub(crate) subject: KeyedHash,
    /// None if the name has a domain that the realm does not know.
    pub(crate) connection: Option<&'c DomainConnection>,
}

impl<'c> DecoyUser<'c> {
    pub(crate) fn new(ports: &Ports, config: &'c RealmConfig, name: &LoginName) -> Result<Self, AppError> {
        // Longer than an objectGUID, so that no name has the key of a user.
        let hash = |directory: &str, account: &str| {
            let data = format!("passquorum nobody{directory}: {}", account.to_lowercase());
            ports.vault.keyed_hash(KeyPurpose::Subject, data.as_bytes())
        };
        let name = name.normalize();
        let (account, searched) = resolve_name(ports, config, &name);
        let mut candidates = Vec::new();
        for (index, connection) in config.user_connections().enumerate() {
            let mut earlier = config.user_connections().take(index);
            let is_duplicate = earlier.any(|other| covers(other, connection) && covers(connection, other));
            if is_duplicate || !searched.iter().any(|other| covers(other, connection)) {
                continue;
            }
            // The first connection keeps the keys of 0.2.0: questions that an upgrade changes would be known as decoys.
            let directory = if index == 0 { String::new() } else { format!(" in {}", connection.id) };
            candidates.push(Self {
                config,
                subject: hash(&directory, account)?,
                connection: Some(connection),
            });
        }
        match candidates.into_iter().min_by_key(|candidate| candidate.subject) {
            Some(first) => Ok(first),
            None => Ok(Self { config, subject: hash("", &name.to_string())?, connection: None }),
        }
    }

    /// The policies that serve their directory, in the order in which they apply to this name.
    pub(crate) fn policies(&self) -> impl Iterator<Item = &'c ManagementPolicy> {
        self.rotate(self.config.policies.iter().filter(|policy| self.may_be_served_by(policy)).collect())
    }

    /// The policy whose lockout applies at the sign-in of staff. Users whom no policy serves get the realm's first one there.
    pub(crate) fn sign_in_policy(&self) -> Option<PolicyId> {
        let mut policies = self.config.policies.iter();
        let first = policies.next();
        let possible = first.into_iter().chain(policies.filter(|policy| self.may_be_served_by(policy)));
        self.rotate(possible.collect())
            .next()
            .map(|policy| policy.id)
            .filter(|id| !self.config.is_delegated(*id))
    }

    fn may_be_served_by(&self, policy: &ManagementPolicy) -> bool {
        let scopes = policy.scope.iter().filter(|scope| scope.allows_any());
        let mut served = scopes.filter_map(|scope| self.config.connection(scope.connection));
        served.any(|served| self.connection.is_none_or(|connection| covers(served, connection)))
    }

    fn rotate(&self, mut policies: Vec<&'c ManagementPolicy>) -> std::vec::IntoIter<&'c ManagementPolicy> {
        let KeyedHash([high, low, ..]) = self.subject;
        let start = usize::from(u16::from_be_bytes([high, low])).checked_rem(policies.len()).unwrap_or(0);
        policies.rotate_left(start);
        policies.into_iter()
    }
}

/// The account in a name, and the connections in which this spelling would find it.
fn resolve_name<'n, 'c>(
    ports: &Ports,
    config: &'c RealmConfig,
    name: &'n LoginName,
) -> (&'n str, Vec<&'c DomainConnection>) {
    match name {
        LoginName::Account { domain, account } | LoginName::Value { domain, value: account, .. } => {
            match domain {
                Some(domain) => (account.as_str(), super::resolve_domain(ports, config, domain)),
                None => (account.as_str(), config.user_connections().collect()),
            }
        }
        LoginName::Address(address) => {
            let (account, suffix) = address.rsplit_once('@').unwrap_or_default();
            (account, connections_with_suffix(config, &suffix.to_lowercase()))
        }
    }
}

/// The connections whose users probably have addresses in this domain.
fn connections_with_suffix<'c>(config: &'c RealmConfig, suffix: &str) -> Vec<&'c DomainConnection> {
    let matching: Vec<_> = config
        .user_connections()
        .filter(|connection| connection.dns_domain().as_deref() == Some(suffix))
        .collect();
    let group_domains = config.administrators.iter().filter_map(|scope| scope.group.dns_domain());
    let senders = config.general.email.iter().map(|email| email.sender.domain().to_lowercase());
    if matching.is_empty() && group_domains.chain(senders).any(|domain| domain == suffix) {
        return config.user_connections().collect();
    }
    matching
}

/// Whether `outer` finds every user of `inner`.
fn covers(outer: &DomainConnection, inner: &DomainConnection) -> bool {
    outer.may_share_users(inner)
        && match (&outer.endpoint, &inner.endpoint) {
            (DirectoryEndpoint::Ldaps(outer), DirectoryEndpoint::Ldaps(inner)) => {
                inner.base.is_within(&outer.base)
            }
            _ => true,
        }
}

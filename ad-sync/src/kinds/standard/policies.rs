//! Finds the password policy of each user of one request.

use super::server::{ServerPolicy, StandardServer, USER_POLICY_ATTR};
use super::{inactivity, unix};
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::AccountState;
use crate::users::{identity, scope};
use passquorum_domain::directory::{DistinguishedName, DomainLockout, ObjectGuid, RulesSource};
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeMap;
use std::time::{SystemTime, UNIX_EPOCH};

/// These servers do not show their clock.
pub(super) fn now() -> Timestamp {
    let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |span| span.as_millis());
    Timestamp(u64::try_from(since_epoch).unwrap_or(u64::MAX))
}

/// Adds what the password policy does not decide.
pub(super) async fn complete_states(
    connection: &LdapConnection,
    users: &[LdapEntry],
    states: &mut [AccountState],
) -> Result<(), LdapRequestError> {
    for (user, state) in users.iter().zip(states.iter_mut()) {
        unix::apply_shadow_dates(connection, user, state, now());
    }
    unix::apply_disabled_filter(connection, users, states).await?;
    inactivity::apply(connection, users, states, now()).await
}

/// Reads each policy once.
pub(super) struct ServerPolicyCache<'a> {
    server: &'a dyn StandardServer,
    connection: &'a LdapConnection,
    pub(super) default: ServerPolicy,
    by_dn: BTreeMap<DistinguishedName, ServerPolicy>,
}

impl<'a> ServerPolicyCache<'a> {
    pub(super) async fn read(
        server: &'a dyn StandardServer,
        connection: &'a LdapConnection,
    ) -> Result<Self, LdapRequestError> {
        Ok(Self {
            server,
            connection,
            default: server.default_policy(connection).await?,
            by_dn: BTreeMap::new(),
        })
    }

    pub(super) async fn policy_for(&mut self, user: &LdapEntry) -> Result<ServerPolicy, LdapRequestError> {
        let policy_dn = user.text(USER_POLICY_ATTR).and_then(|dn| DistinguishedName::parse(dn).ok());
        let Some(dn) = policy_dn.filter(|_| self.default.allows_user_policy) else {
            return Ok(self.default.clone());
        };
        if let Some(cached) = self.by_dn.get(&dn) {
            return Ok(cached.clone());
        }
        let policy =
            match scope::read_object(self.connection, &dn, filter::ANY_OBJECT, self.server.policy_search().1)
                .await?
            {
                Some(entry) => ServerPolicy {
                    records_binds: self.default.records_binds,
                    ..self.server.parse_policy(&entry, RulesSource::Pso(dn.clone()))
                },
                None => {
                    let mut policy = self.default.clone();
                    policy.rules.source = RulesSource::UnreadablePso(dn.clone());
                    policy
                }
            };
        Ok(self.by_dn.entry(dn).or_insert(policy).clone())
    }

    pub(super) async fn strictest_lockout(&self) -> Result<Option<DomainLockout>, LdapRequestError> {
        let (filter, attributes) = self.server.policy_search();
        let all = self.connection.search_all(self.connection.domain(), filter, attributes).await?;
        let lockouts =
            all.iter().filter_map(|entry| self.server.parse_policy(entry, RulesSource::Domain).lockout);
        Ok(lockouts.chain(self.default.lockout).reduce(DomainLockout::stricter))
    }
}

/// A user with all that decides about their password.
pub(super) struct PolicyUser {
    pub(super) entry: LdapEntry,
    pub(super) policy: ServerPolicy,
    pub(super) state: AccountState,
}

impl PolicyUser {
    pub(super) async fn read(
        server: &dyn StandardServer,
        connection: &LdapConnection,
        guid: ObjectGuid,
        extra_attributes: &[&str],
    ) -> Result<Self, LdapRequestError> {
        let entry =
            identity::read_entry(connection, guid, &[server.state_attributes(), extra_attributes].concat())
                .await?;
        let policy = ServerPolicyCache::read(server, connection).await?.policy_for(&entry).await?;
        let mut state = server.account_state(&entry, &policy, now());
        complete_states(connection, std::slice::from_ref(&entry), std::slice::from_mut(&mut state)).await?;
        Ok(Self { entry, policy, state })
    }
}

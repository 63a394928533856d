//! Finds the password policy of each user of one request.

use super::server::{ServerPolicy, StandardServer, USER_POLICY_ATTR};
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

/// Reads each policy once.
pub(super) struct ServerPolicyCache<'a> {
    server: &'a dyn StandardServer,
    connection: &'a LdapConnection,
    pub(super) default: ServerPolicy,
    own: BTreeMap<DistinguishedName, ServerPolicy>,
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
            own: BTreeMap::new(),
        })
    }

    pub(super) async fn of(&mut self, user: &LdapEntry) -> Result<ServerPolicy, LdapRequestError> {
        let named = user.text(USER_POLICY_ATTR).and_then(|dn| DistinguishedName::parse(dn).ok());
        let Some(dn) = named.filter(|_| self.default.allows_own) else { return Ok(self.default.clone()) };
        if let Some(known) = self.own.get(&dn) {
            return Ok(known.clone());
        }
        let policy =
            match scope::object(self.connection, &dn, filter::ANY_OBJECT, self.server.policies().1).await? {
                Some(entry) => self.server.policy(&entry, RulesSource::Pso(dn.clone())),
                None => {
                    let mut policy = self.default.clone();
                    policy.rules.source = RulesSource::UnreadablePso(dn.clone());
                    policy
                }
            };
        Ok(self.own.entry(dn).or_insert(policy).clone())
    }

    pub(super) async fn strictest_lockout(&self) -> Result<Option<DomainLockout>, LdapRequestError> {
        let (filter, attributes) = self.server.policies();
        let all = self.connection.search_all(self.connection.domain(), filter, attributes).await?;
        let lockouts = all.iter().filter_map(|entry| self.server.policy(entry, RulesSource::Domain).lockout);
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
        further: &[&str],
    ) -> Result<Self, LdapRequestError> {
        let entry = identity::read(connection, guid, &[server.state_attributes(), further].concat()).await?;
        let policy = ServerPolicyCache::read(server, connection).await?.of(&entry).await?;
        Ok(Self { state: server.state(&entry, &policy, now()), entry, policy })
    }
}

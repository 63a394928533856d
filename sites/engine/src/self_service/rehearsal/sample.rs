//! The users of one policy with whom a node rehearses.

use crate::error::AppError;
use crate::ports::Ports;
use crate::ports::listings::ListedAccount;
use crate::users;
use crate::users::listing::{self, Freshness};
use crate::users::objects::ListedMemberships;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::{ScopeDecision, UserScope};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

const SAMPLE_LIFE: Duration = Duration::from_secs(3600);
const EMPTY_SAMPLE_LIFE: Duration = Duration::from_secs(300);
/// Of each directory.
const MAX_USERS: usize = 1000;
/// Every node takes samples, and any listing will do for them.
const FRESHNESS: Freshness = Freshness::Resting(2000);

#[derive(Clone)]
pub(super) struct SampledUser {
    pub(super) user: UserRef,
    pub(super) subject: KeyedHash,
}

#[derive(Default)]
pub(super) struct UserSample {
    queue: VecDeque<SampledUser>,
    /// Those who had enough methods in a rehearsal.
    pub(super) registered: BTreeSet<KeyedHash>,
    sources: Vec<(DomainConnection, UserScope)>,
    expires_at: Option<Instant>,
}

impl UserSample {
    /// Lists users again if the sample is old, or the policy's scope has changed. After an error the old sample stays.
    pub(super) async fn refresh(
        &mut self,
        ports: &Ports,
        state: &RealmState,
        policy: &ManagementPolicy,
    ) -> Result<(), AppError> {
        let config = state.config().ok_or(Rejection::NoRealm)?;
        let sources = sources(config, policy).unwrap_or_default();
        if sources == self.sources && self.expires_at > Some(Instant::now()) {
            return Ok(());
        }
        self.sources = sources;
        self.expires_at = (!self.queue.is_empty()).then(|| Instant::now() + EMPTY_SAMPLE_LIFE);
        // The order of the hashes mixes accounts that the directory lists together, such as those of services.
        let mut found = BTreeMap::new();
        for (connection, scope) in &self.sources {
            let listing = listing::get_configured(ports, config, connection.id, FRESHNESS).await?;
            let memberships = ListedMemberships::new(&listing, config);
            // A group that denies everybody, or a scope that cannot be decided, must show as a failure.
            let scope = UserScope { denied_groups: Vec::new(), ..scope.clone() };
            let may_be_served = |account: &&Arc<ListedAccount>| {
                !account.status.is_closed()
                    && !matches!(
                        scope.decide(&memberships.of(account)),
                        ScopeDecision::Denied(_) | ScopeDecision::NotNamed
                    )
            };
            for account in listing.accounts.iter().filter(may_be_served).take(MAX_USERS) {
                let user = listing.user(account);
                let subject = users::subject(ports, &user)?;
                found.insert(subject, SampledUser { user, subject });
            }
        }
        self.expires_at =
            Some(Instant::now() + if found.is_empty() { EMPTY_SAMPLE_LIFE } else { SAMPLE_LIFE });
        self.registered.retain(|subject| found.contains_key(subject));
        self.queue = found.into_values().collect();
        Ok(())
    }

    pub(super) fn has_registered_user(&self) -> bool {
        !self.registered.is_empty()
    }

    pub(super) fn find(&self, subject: KeyedHash) -> Option<usize> {
        self.queue.iter().position(|user| user.subject == subject)
    }

    pub(super) fn find_registered(&self, state: &RealmState) -> Option<usize> {
        self.queue.iter().position(|user| {
            self.registered.contains(&user.subject) || state.credentials(user.subject).next().is_some()
        })
    }

    /// Returns a user, and moves them to the end of the queue.
    pub(super) fn rotate(&mut self, index: usize) -> Option<SampledUser> {
        let user = self.queue.remove(index)?;
        self.queue.push_back(user.clone());
        Some(user)
    }
}

fn sources(config: &RealmConfig, policy: &ManagementPolicy) -> Option<Vec<(DomainConnection, UserScope)>> {
    let scopes = policy.scope.iter().filter(|scope| scope.allows_any());
    scopes.map(|scope| Some((config.connection(scope.connection)?.clone(), scope.clone()))).collect()
}

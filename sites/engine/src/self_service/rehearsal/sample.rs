//! The users of one policy with whom a node rehearses.

use crate::configuration::directory_trial::allowed_lists;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::ports::{DirectoryErrorKind, UserFilter};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;
use tokio::time::Instant;

const SAMPLE_LIFE: Duration = Duration::from_secs(3600);
const EMPTY_SAMPLE_LIFE: Duration = Duration::from_secs(300);
/// With this many users of a directory, its further groups and OUs are not listed.
const ENOUGH_USERS: usize = 20;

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
        let sources = present_sources(state, policy).unwrap_or_default();
        if sources == self.sources && self.expires_at > Some(Instant::now()) {
            return Ok(());
        }
        self.sources = sources;
        self.expires_at = (!self.queue.is_empty()).then(|| Instant::now() + EMPTY_SAMPLE_LIFE);
        // The order of the hashes mixes accounts that the directory lists together, such as those of services.
        let mut found = BTreeMap::new();
        for (connection, scope) in &self.sources {
            for user in list_users(ports, connection, scope).await? {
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

fn present_sources(
    state: &RealmState,
    policy: &ManagementPolicy,
) -> Option<Vec<(DomainConnection, UserScope)>> {
    let config = state.with_present_names(state.config()?);
    let scopes = config.policy(policy.id)?.scope.iter().filter(|scope| scope.allows_any());
    scopes.map(|scope| Some((config.connection(scope.connection)?.clone(), scope.clone()))).collect()
}

async fn list_users(
    ports: &Ports,
    connection: &DomainConnection,
    scope: &UserScope,
) -> Result<Vec<UserRef>, AppError> {
    let directory = ports.directories.open(connection.id).await?;
    let mut found = Vec::new();
    for filter in allowed_lists(connection, scope) {
        let filter = UserFilter { with_disabled_flag: true, is_sample: true, ..filter };
        let mut pages = match directory.list_users(&filter).await {
            // A missing group or OU has its own finding.
            Err(error) if error.reason == DirectoryErrorKind::NotFound => continue,
            pages => pages?,
        };
        for listed in pages.next_page().await?.unwrap_or_default() {
            if !listed.status.is_closed() && !scope.denied_ous.iter().any(|ou| listed.dn.is_within(ou)) {
                found.push(listed.user);
            }
        }
        if found.len() >= ENOUGH_USERS {
            break;
        }
    }
    Ok(found)
}

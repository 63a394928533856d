//! Wraps the domain in memory, so that it can be told to be down, to lose its answers, or to refuse a password.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use super::legacy_objects::Legacy;
use super::realm::dn;
use super::{FakeClock, lock};
use passquorum_ad_sync::memory::{
    DirectoryEvent, DomainHost, MemoryDirectory, MemoryDomain, MemoryPolicy, MemoryResult, MemoryUser,
    ReadKind, WriteKind, to_error,
};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::*;
use passquorum_domain::ports::*;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

/// What happens to the next call that changes the directory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Controller {
    Up,
    /// Cannot be reached.
    Down,
    /// Does what is asked, but its answer is lost.
    Mute,
    /// Refuses the next new password because it is in the password history.
    Remembers,
    /// Says that the access account may not do the next change.
    Forbids,
    /// Refuses the next change because the account cannot be made to change its password at logon.
    NeverDemands,
    /// Fails every call with this reason.
    Fails(DirectoryErrorKind),
}

/// What a relay does to a request.
pub(crate) struct Refusal {
    pub(crate) delay: Duration,
    pub(crate) reason: Option<DirectoryErrorKind>,
    /// It refuses only requests about these users.
    pub(crate) users: Option<Vec<String>>,
}

type Relay = Box<dyn Fn(&'static str) -> Option<Refusal> + Send>;

pub(crate) type FakeUser = MemoryUser;
pub(crate) type FakeDirectory = MemoryDirectory<FakeHost>;

pub(crate) struct FakeHost {
    domain: Mutex<MemoryDomain>,
    controller: Mutex<Controller>,
    relay: Mutex<Option<Relay>>,
    bind_answer: Mutex<Option<Result<PasswordCheck, DirectoryError>>>,
    /// Happens just before the next read of memberships.
    pub(crate) pending_event: Mutex<Option<DirectoryEvent>>,
    /// Changing calls that reached the controller, in order.
    pub(crate) changes: Mutex<Vec<&'static str>>,
    /// The domain controllers that visitors' computers have named.
    pub(crate) near: Mutex<Vec<String>>,
    /// How many passwords were tried.
    tried: Mutex<usize>,
    /// What is kept for legacy clients.
    pub(crate) legacy: Arc<Legacy>,
    pub(crate) computers: Mutex<BTreeMap<ComputerName, ComputerAccount>>,
    /// Further attributes for the searches of operators, by account and attribute.
    pub(crate) details: Mutex<BTreeMap<(String, String), String>>,
    /// How many searches had no index.
    pub(crate) scans: Mutex<usize>,
    pub(crate) minimum_age: Mutex<Option<Span>>,
    pub(crate) minimum_length: Mutex<u32>,
    pub(crate) lacks_locks: Mutex<bool>,
    /// Whether users may write the attributes that identify them.
    pub(crate) is_self_written: Mutex<bool>,
    pub(crate) unproven_groups: Mutex<Vec<DistinguishedName>>,
    /// A clock that each search without an index moves forward by its time limit.
    pub(crate) slow_by: Mutex<Option<Arc<FakeClock>>>,
    pub(crate) listing_delay: Mutex<Option<Duration>>,
}

/// Long ago, so that a password without a date is no new one.
fn last_change(user: &FakeUser) -> ((String, String), String) {
    ((user.record.account.clone(), "whenChanged".to_owned()), "20200101000000.0Z".to_owned())
}

impl FakeHost {
    pub(crate) fn of(users: impl IntoIterator<Item = FakeUser>) -> FakeDirectory {
        let mut domain: MemoryDomain = MemoryDomain::new(MemoryPolicy {
            history: 24,
            // A test of the limit on wrong passwords adds a lockout.
            lockout_threshold: 1000,
            is_lenient: true,
            ..MemoryPolicy::default()
        });
        domain.profile_attribute = "comment";
        domain.objects.assumes_objects = true;
        let mut details = BTreeMap::new();
        for user in users {
            let sid = format!("S-1-5-21-1-2-3-{}", user.record.user.guid.0[0]);
            details.insert((user.record.account.clone(), "objectSid".to_owned()), sid);
            details.extend([last_change(&user)]);
            domain.put_user(user);
        }
        MemoryDirectory(Self {
            domain: Mutex::new(domain),
            relay: Mutex::default(),
            bind_answer: Mutex::default(),
            pending_event: Mutex::default(),
            controller: Mutex::new(Controller::Up),
            changes: Mutex::new(Vec::new()),
            near: Mutex::default(),
            tried: Mutex::default(),
            legacy: Arc::default(),
            computers: Mutex::default(),
            details: Mutex::new(details),
            scans: Mutex::default(),
            minimum_age: Mutex::default(),
            minimum_length: Mutex::new(10),
            lacks_locks: Mutex::default(),
            is_self_written: Mutex::default(),
            unproven_groups: Mutex::default(),
            slow_by: Mutex::default(),
            listing_delay: Mutex::default(),
        })
    }

    /// The domain, with the values that a test has set in the fields above.
    pub(crate) fn domain(&self) -> MutexGuard<'_, MemoryDomain> {
        let mut domain = lock(&self.domain);
        domain.computers.clone_from(&lock(&self.computers));
        domain.attributes.clone_from(&lock(&self.details));
        domain.unproven_groups.clone_from(&lock(&self.unproven_groups));
        domain.min_password_age = *lock(&self.minimum_age);
        domain.policy.min_length = *lock(&self.minimum_length);
        domain.is_self_written = *lock(&self.is_self_written);
        domain
    }

    /// Hides a group or an OU, which keeps its members.
    pub(crate) fn lose(&self, name: &str) {
        self.domain().objects.hidden.push(dn(name));
    }

    pub(crate) fn find_again(&self) {
        self.domain().objects.hidden.clear();
    }

    pub(crate) fn create_group(&self, name: &str) {
        self.domain().apply(&DirectoryEvent::CreateGroup { dn: dn(name), members: Vec::new() });
    }

    pub(crate) fn create_ou(&self, name: &str) {
        self.domain().apply(&DirectoryEvent::CreateOu(dn(name)));
    }

    pub(crate) fn rename(&self, from: &str, to: &str) {
        self.domain().apply(&DirectoryEvent::Rename { from: dn(from), to: dn(to) });
    }

    pub(crate) fn delete(&self, name: &str) {
        self.domain().apply(&DirectoryEvent::Delete(dn(name)));
    }

    pub(crate) fn add_lockout(&self, lockout: LockoutPolicy) {
        self.domain().pso_lockouts.push(lockout);
    }

    pub(crate) fn set_foreign_members(&self, members: ForeignMembers) {
        members.by_group.keys().for_each(|group| self.create_group(group.as_str()));
        self.domain().foreign_members = members;
    }

    /// Every bind of a user gets this answer, whatever the password.
    pub(crate) fn answer_binds(&self, answer: Option<Result<PasswordCheck, DirectoryError>>) {
        *lock(&self.bind_answer) = answer;
    }

    /// How many passwords were tried in the domain.
    pub(crate) fn passwords_tried(&self) -> usize {
        *lock(&self.tried)
    }

    pub(crate) fn add(&self, user: FakeUser) {
        lock(&self.details).extend([last_change(&user)]);
        self.domain().put_user(user);
    }

    pub(crate) fn remove(&self, account: &str) {
        self.domain().users.retain(|user| user.record.account != account);
    }

    pub(crate) fn set_controller(&self, controller: Controller) {
        *lock(&self.controller) = controller;
    }

    pub(crate) fn set_relay(&self, relay: impl Fn(&'static str) -> Option<Refusal> + Send + 'static) {
        *lock(&self.relay) = Some(Box::new(relay));
    }

    /// Fails, or returns the error for some users.
    async fn pass_relay(
        &self,
        operation: &'static str,
    ) -> Result<Option<(DirectoryError, Vec<String>)>, DirectoryError> {
        let refusal = lock(&self.relay).as_ref().and_then(|relay| relay(operation));
        let Some(Refusal { delay, reason, users }) = refusal else { return Ok(None) };
        if users.is_none() {
            tokio::time::sleep(delay).await;
        }
        let error = match reason {
            None => return Ok(None),
            Some(reason @ DirectoryErrorKind::Unreachable) => {
                Self::error(operation, reason, RetrySafety::Safe)
            }
            Some(reason @ DirectoryErrorKind::NoResponse) => {
                Self::error(operation, reason, RetrySafety::Unknown)
            }
            Some(reason) => {
                DirectoryError { ad_code: Some(1), ..to_error("dc1.example.com", operation, reason) }
            }
        };
        match users {
            Some(users) => Ok(Some((error, users))),
            None => Err(error),
        }
    }

    pub(crate) fn user(&self, account: &str) -> FakeUser {
        self.domain().user_named(account).cloned().unwrap()
    }

    pub(crate) fn edit(&self, account: &str, edit: impl FnOnce(&mut FakeUser)) {
        let mut domain = self.domain();
        let mut user = domain.user_named(account).cloned().unwrap();
        domain.remove_user(user.record.user.guid);
        let before = user.profile.clone();
        edit(&mut user);
        user.profile_version += u32::from(user.profile != before);
        domain.put_user(user);
    }

    pub(super) fn error(
        operation: &'static str,
        reason: DirectoryErrorKind,
        retry: RetrySafety,
    ) -> DirectoryError {
        DirectoryError { dc: "dc1.example.com".into(), operation, reason, ad_code: None, retry }
    }

    fn reach(&self, operation: &'static str) -> Result<(), DirectoryError> {
        match *lock(&self.controller) {
            Controller::Down => {
                Err(Self::error(operation, DirectoryErrorKind::Unreachable, RetrySafety::Safe))
            }
            Controller::Fails(reason) => Err(Self::error(operation, reason, RetrySafety::Pointless)),
            _ => Ok(()),
        }
    }
}

/// Time stands still in this domain.
const NOW: Timestamp = Timestamp(0);

#[async_methods]
impl DomainHost for FakeHost {
    type Password = String;

    async fn read<T, F>(
        &self,
        operation: &'static str,
        kind: ReadKind,
        action: F,
    ) -> Result<T, DirectoryError>
    where
        T: Send + 'static,
        F: FnOnce(&mut MemoryDomain, Timestamp) -> MemoryResult<T> + Send + 'static,
    {
        let delay = lock(&self.listing_delay).filter(|_| operation == "list users");
        if let Some(delay) = delay {
            tokio::time::sleep(delay).await;
        }
        if let ReadKind::Lookup { near: Some(near), .. } = &kind {
            lock(&self.near).push(near.as_str().to_owned());
        }
        self.reach(operation)?;
        let refusal = self.pass_relay(operation).await?;
        if matches!(kind, ReadKind::Scan) {
            *lock(&self.scans) += 1;
            lock(&self.slow_by).iter().for_each(|clock| clock.forward(PersonQuery::SCAN_TIMEOUT));
        }
        let mut domain = self.domain();
        if let Some(event) = lock(&self.pending_event).take_if(|_| operation == "read groups") {
            domain.apply(&event);
        }
        let Some((error, refused_users)) = refusal else {
            return action(&mut domain, NOW)
                .map_err(|reason| Self::error(operation, reason, RetrySafety::Pointless));
        };
        if let ReadKind::Lookup { name: LoginName::Account { account, .. }, .. } = &kind
            && refused_users.contains(account)
        {
            return Err(error);
        }
        // Only the action knows whom it reads, so those users are hidden from it.
        let users = domain.users.clone();
        domain.users.retain(|user| !refused_users.contains(&user.record.account));
        let result = action(&mut domain, NOW).map_err(|_| error);
        domain.users = users;
        result
    }

    async fn write<F>(&self, guid: ObjectGuid, kind: WriteKind, action: F) -> Result<(), DirectoryError>
    where
        F: FnOnce(&mut MemoryUser, &MemoryPolicy, Timestamp) -> MemoryResult<()> + Send + 'static,
    {
        let operation = match kind {
            WriteKind::Unlock => "unlock",
            WriteKind::Enable => "enable",
            WriteKind::MustChange => "must change",
            other => other.operation(),
        };
        self.reach(operation)?;
        let refusal = self.pass_relay(operation).await?;
        let refused = |reason| Self::error(operation, reason, RetrySafety::Pointless);
        let mut domain = self.domain();
        let (user, policy) = domain.user_mut(guid).map_err(refused)?;
        if let Some((error, _)) = refusal.filter(|(_, users)| users.contains(&user.record.account)) {
            return Err(error);
        }
        let mut controller = lock(&self.controller);
        let reason = match *controller {
            Controller::Remembers => Some(DirectoryErrorKind::PasswordPolicy),
            Controller::Forbids => Some(DirectoryErrorKind::AccessDenied),
            Controller::NeverDemands => Some(DirectoryErrorKind::NeverDemanded),
            Controller::Up | Controller::Down | Controller::Fails(_) | Controller::Mute => None,
        };
        if let Some(reason) = reason {
            *controller = Controller::Up;
            return Err(refused(reason));
        }
        action(user, policy, NOW).map_err(refused)?;
        lock(&self.changes).push(operation);
        match *controller {
            Controller::Mute => {
                Err(Self::error(operation, DirectoryErrorKind::NoResponse, RetrySafety::Unknown))
            }
            _ => Ok(()),
        }
    }

    fn answer_bind(&self, check: PasswordCheck) -> Result<PasswordCheck, DirectoryError> {
        *lock(&self.tried) += 1;
        lock(&self.bind_answer).clone().unwrap_or(Ok(check))
    }
}

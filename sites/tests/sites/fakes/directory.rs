//! One domain in memory, which can be told to be down, to lose its answers, or to refuse a password.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

#[path = "directory/port.rs"]
mod port;

use super::legacy_objects::Legacy;
use super::{FakeClock, FakeUser, lock};
use passquorum_domain::directory::*;
use passquorum_domain::ports::*;
use passquorum_domain::types::time::Span;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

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

pub(crate) struct FakeDirectory {
    pub(super) users: Mutex<BTreeMap<[u8; 16], FakeUser>>,
    pub(super) controller: Mutex<Controller>,
    /// Changing calls that reached the controller, in order.
    pub(crate) changes: Mutex<Vec<&'static str>>,
    /// The domain controllers that visitors' computers have named.
    pub(crate) near: Mutex<Vec<String>>,
    /// Groups that are gone.
    lost: Mutex<Vec<DistinguishedName>>,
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
    /// A clock that each of these moves forward by its time limit.
    pub(crate) slow_by: Mutex<Option<Arc<FakeClock>>>,
}

impl FakeDirectory {
    pub(super) fn of(users: impl IntoIterator<Item = FakeUser>) -> Self {
        Self {
            users: Mutex::new(users.into_iter().map(|user| (user.record.user.guid.0, user)).collect()),
            controller: Mutex::new(Controller::Up),
            changes: Mutex::new(Vec::new()),
            near: Mutex::default(),
            lost: Mutex::default(),
            tried: Mutex::default(),
            legacy: Arc::default(),
            computers: Mutex::default(),
            details: Mutex::default(),
            scans: Mutex::default(),
            minimum_age: Mutex::default(),
            minimum_length: Mutex::new(10),
            lacks_locks: Mutex::default(),
            is_self_written: Mutex::default(),
            unproven_groups: Mutex::default(),
            slow_by: Mutex::default(),
        }
    }

    /// Removes a group.
    pub(crate) fn lose(&self, group: &str) {
        lock(&self.lost).push(DistinguishedName::parse(group).unwrap());
    }

    /// How many passwords were tried in the domain.
    pub(crate) fn passwords_tried(&self) -> usize {
        *lock(&self.tried)
    }

    /// Restores all removed groups.
    pub(crate) fn find_again(&self) {
        lock(&self.lost).clear();
    }

    pub(crate) fn add(&self, user: FakeUser) {
        lock(&self.users).insert(user.record.user.guid.0, user);
    }

    pub(crate) fn remove(&self, account: &str) {
        lock(&self.users).retain(|_, user| user.record.account != account);
    }

    pub(crate) fn set_controller(&self, controller: Controller) {
        *lock(&self.controller) = controller;
    }

    pub(crate) fn user(&self, account: &str) -> FakeUser {
        lock(&self.users).values().find(|user| user.record.account == account).cloned().unwrap()
    }

    pub(crate) fn edit(&self, account: &str, edit: impl FnOnce(&mut FakeUser)) {
        let mut users = lock(&self.users);
        let user = users.values_mut().find(|user| user.record.account == account).unwrap();
        let before = user.profile.clone();
        edit(user);
        user.profile_version += u32::from(user.profile != before);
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

    fn change(
        &self,
        operation: &'static str,
        user: &UserRef,
        edit: impl FnOnce(&mut FakeUser) -> Result<(), DirectoryErrorKind>,
    ) -> Result<(), DirectoryError> {
        self.reach(operation)?;
        let refused = |reason| Self::error(operation, reason, RetrySafety::Pointless);
        let mut users = lock(&self.users);
        let user = users.get_mut(&user.guid.0).ok_or_else(|| refused(DirectoryErrorKind::NotFound))?;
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
        edit(user).map_err(refused)?;
        lock(&self.changes).push(operation);
        match *controller {
            Controller::Mute => {
                Err(Self::error(operation, DirectoryErrorKind::NoResponse, RetrySafety::Unknown))
            }
            _ => Ok(()),
        }
    }

    fn get(&self, operation: &'static str, user: &UserRef) -> Result<FakeUser, DirectoryError> {
        self.reach(operation)?;
        let gone = || Self::error(operation, DirectoryErrorKind::NotFound, RetrySafety::Pointless);
        lock(&self.users).get(&user.guid.0).cloned().ok_or_else(gone)
    }
}

//! The directory port: what can be asked of one domain, and how that can fail.

use super::directory_error::DirectoryError;
use super::directory_probe::DirectoryProbe;
use super::epoch_marks::EpochMarkStore;
use super::logon_state::{AccountObstacles, ExpectedState, LogonState};
use super::takeover::{PendingResets, TakeoverQuery, Takeovers};
use super::user_list::{UserFilter, UserPages};
use crate::authentication::secret::Password;
use crate::directory::{AccountUse, ForeignMembers, LockoutPolicy, SecurityId};
use crate::directory::{
    ClientController, ComputerAccount, ComputerName, DistinguishedName, DomainPasswordAges,
    DomainPasswordRules, LoginName, ObjectGuid, PersonQuery, UserRecord, UserRef,
};
use crate::policy::profile::{DirectoryProfile, ProfileValue};
use crate::policy::scope::ScopeMemberships;
use crate::policy::workflow::UserAttribute;
use crate::ports::ObjectQuery;
use crate::ports::rights::{AccessRight, MissingRights, RightsQuery, RightsReport};
use crate::types::time::Timestamp;
use passquorum_async_methods::async_methods;
use passquorum_rules::context::AttributeName;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The result of checking a password by a bind.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PasswordCheck {
    /// It is right and the account may log on.
    Right,
    /// It is right, but must be changed first (773, 532).
    RightButMustChange,
    /// The name or the password is wrong (52e).
    Wrong,
    /// The account is locked, disabled, expired or restricted. The controller may or may not have checked the password.
    Barred(BarredReason),
    /// It is right, but the account may log on only at other hours or computers (530, 531).
    RightButRestricted,
}

/// Why an account cannot log on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum BarredReason {
    /// 775.
    Locked,
    /// 533.
    Disabled,
    /// 701.
    Expired,
    /// Any other refusal that proves no password, such as 52f for a member of Protected Users.
    Restricted,
}

/// The result of looking a name up.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UserLookup {
    NotFound,
    One(Box<UserRecord>),
    /// Several users match. The caller must not guess between them.
    Ambiguous,
}

/// A user who matches a search.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UserCandidate {
    pub record: UserRecord,
    /// The values of the requested attributes that are set.
    pub attribute_values: Vec<String>,
}

/// How a reset leaves the account.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ResetOptions {
    /// Also clear `lockoutTime`. OpenLDAP and 389 unlock at every reset.
    pub unlock: bool,
    /// Also set `pwdLastSet` to 0.
    pub must_change: bool,
}

impl ResetOptions {
    /// Everything that a reset can do.
    pub const ALL: Self = Self { unlock: true, must_change: true };

    /// The rights that a reset with these options uses in Active Directory.
    #[must_use]
    pub fn rights(self) -> Vec<AccessRight> {
        let written = [(self.unlock, "lockoutTime"), (self.must_change, "pwdLastSet")];
        let written = written.into_iter().filter(|(is_used, _)| *is_used);
        let written = written.map(|(_, attribute)| AccessRight::Write(attribute.to_owned()));
        std::iter::once(AccessRight::ResetPassword).chain(written).collect()
    }

    /// The first of these missing rights that a reset with these options uses.
    #[must_use]
    pub fn first_used(self, missing: &[AccessRight]) -> Option<AccessRight> {
        self.rights().into_iter().find(|right| missing.contains(right))
    }
}

/// A user who is about to choose a password.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PasswordOwner {
    pub record: UserRecord,
    /// As [`Directory::may_change_password`] returns it.
    pub may_change: bool,
    pub rules: DomainPasswordRules,
}

/// One domain. Calls on a [`UserRef`] go to its `dc` while that one can be reached.
///
/// Attributes have the names of Active Directory, which other kinds of server translate. Every implementation must pass the same conformance suite.
#[async_methods]
pub trait Directory: Send + Sync {
    /// Looks a user up by sAMAccountName, userPrincipalName, mail or the value of an attribute.
    async fn find_user(&self, name: &LoginName) -> Result<UserLookup, DirectoryError>;

    /// All accounts with this name, address or email alias, up to [`LoginName::MAX_MATCHES`]. It asks the controller that the visitor's
    /// computer uses, if the connection allows that and the controller belongs to the domain.
    async fn find_accounts(
        &self,
        name: &LoginName,
        near: Option<&ClientController>,
    ) -> Result<Vec<UserRecord>, DirectoryError>;

    /// Returns up to `limit` matching users, with the values of `attributes`.
    async fn search_users(
        &self,
        query: &PersonQuery,
        attributes: &[&'static str],
        limit: u32,
    ) -> Result<Vec<UserCandidate>, DirectoryError>;

    /// The user of this domain whom the attribute `manager` names, if it names exactly one. None if the user is known to be able to write it.
    async fn read_manager(&self, _: &UserRef) -> Result<Option<UserRecord>, DirectoryError> {
        Ok(None)
    }

    /// Reads a user again by `objectGUID`.
    async fn read_user(&self, user: &UserRef) -> Result<UserRecord, DirectoryError>;

    /// Reads the first value of each attribute, omitting those that are not set. The default implementation knows only
    /// the attributes of [`UserRecord`].
    async fn read_attributes(
        &self,
        user: &UserRef,
        requested: &BTreeSet<UserAttribute>,
    ) -> Result<BTreeMap<UserAttribute, String>, DirectoryError> {
        let record = self.read_user(user).await?;
        let value_of = |attribute: &UserAttribute| record.attribute(attribute.name()).map(str::to_owned);
        Ok(requested.iter().filter_map(|attribute| Some((*attribute, value_of(attribute)?))).collect())
    }

    /// Reads all values of any attributes, omitting those that are not set or cannot be read. The default
    /// implementation knows only the attributes of [`UserAttribute`].
    async fn read_attribute_values(
        &self,
        user: &UserRef,
        requested: &BTreeSet<AttributeName>,
    ) -> Result<BTreeMap<AttributeName, Vec<String>>, DirectoryError> {
        let find_requested = |known: UserAttribute| {
            requested.iter().find(|name| name.as_str().eq_ignore_ascii_case(known.name()))
        };
        let known = UserAttribute::LDAP_NAMES
            .iter()
            .filter_map(|name| name.parse().ok())
            .filter(|known| find_requested(*known).is_some())
            .collect();
        let found = self.read_attributes(user, &known).await?.into_iter();
        Ok(found.filter_map(|(known, value)| Some((find_requested(known)?.clone(), vec![value]))).collect())
    }

    /// Which of these groups the user is a member of (directly, through nested groups or as the primary
    /// group), and which of these containers the user is in, in any notation of the names. Missing objects
    /// are reported: a denied group or OU that was renamed must not let its users in. Sets [`ScopeMemberships::is_protected`] also
    /// without groups and containers.
    async fn read_memberships(
        &self,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, DirectoryError>;

    /// The ids of the groups and containers that have these names now. Missing ones are left out.
    async fn read_object_ids(
        &self,
        names: &[DistinguishedName],
    ) -> Result<BTreeMap<DistinguishedName, ObjectGuid>, DirectoryError>;

    /// The present names of these groups and containers, preferably at the controller `dc`. Deleted ones are left out.
    async fn locate_objects(
        &self,
        ids: &[ObjectGuid],
        dc: Option<&str>,
    ) -> Result<BTreeMap<ObjectGuid, DistinguishedName>, DirectoryError>;

    /// The members from elsewhere in the protected groups and in these. Only for a Windows domain.
    async fn read_foreign_members(&self, _: &[DistinguishedName]) -> Result<ForeignMembers, DirectoryError> {
        Ok(ForeignMembers::default())
    }

    /// The SIDs of the user and of their groups. Only for a Windows domain.
    async fn read_security_ids(&self, _: &UserRef) -> Result<BTreeSet<SecurityId>, DirectoryError> {
        Ok(BTreeSet::new())
    }

    /// Returns the names that match no object in this directory.
    async fn find_missing(
        &self,
        names: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, DirectoryError>;

    /// Returns the names for which the schema has no attribute; none in directories without a schema.
    async fn unknown_attributes(&self, _: &[String]) -> Result<Vec<String>, DirectoryError> {
        Ok(Vec::new())
    }

    /// Returns up to `limit` matching groups or OUs of the whole domain. The default implementation knows none.
    async fn search_objects(
        &self,
        _: &ObjectQuery,
        _limit: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        Ok(Vec::new())
    }

    /// Tries a password by a bind as the user. A wrong one counts in the domain's own lockout.
    async fn check_password(
        &self,
        user: &UserRecord,
        password: &Password,
    ) -> Result<PasswordCheck, DirectoryError>;

    /// Sets a new password without the old one (MS-ADTS 3.1.1.3.1.5, replace of `unicodePwd`).
    async fn reset_password(
        &self,
        user: &UserRef,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), DirectoryError>;

    /// Changes the password with the old one (delete and add of `unicodePwd`).
    async fn change_password(
        &self,
        user: &UserRef,
        old: &Password,
        new: &Password,
    ) -> Result<(), DirectoryError>;

    /// Clears `lockoutTime`.
    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError>;

    /// Enables a disabled account; does nothing if it is enabled.
    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError>;

    /// Sets `pwdLastSet` to 0: the password must be changed at next logon. Fails with
    /// [`super::DirectoryErrorKind::NeverDemanded`] if that would have no effect, and with [`super::DirectoryErrorKind::CannotChange`] if the
    /// user could not do it.
    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError>;

    /// Reads the account at every server that has locks of its own, and waits briefly for an expected change to reach them.
    async fn logon_state(&self, user: &UserRef, _: ExpectedState) -> Result<LogonState, DirectoryError> {
        let status = self.read_user(user).await?.status;
        Ok(LogonState {
            status,
            locked_at: None,
            is_complete: true,
            enforces_change: Some(true),
            obstacles: AccountObstacles::default(),
        })
    }

    /// The rights of a reset that the access account is known to lack on each of these users. It takes one search for many users.
    /// Users are left out if they do not exist, or if the directory does not show its rights.
    async fn missing_rights(&self, _: &[UserRef]) -> Result<MissingRights, DirectoryError> {
        Ok(MissingRights::new())
    }

    /// Who can take these users' accounts over. None if the directory does not show its access lists.
    async fn read_takeovers(&self, _: &TakeoverQuery) -> Result<Option<Takeovers>, DirectoryError> {
        Ok(None)
    }

    /// None if the directory does not show when an attribute was written.
    async fn read_pending_resets(&self, _: &[ObjectGuid]) -> Result<Option<PendingResets>, DirectoryError> {
        Ok(None)
    }

    /// Whether the user may change their own password. Always true in directories without rights.
    async fn may_change_password(&self, _: &UserRef) -> Result<bool, DirectoryError> {
        Ok(true)
    }

    /// Whether the user may write this attribute of their own account. Active Directory and AD LDS show it without a password.
    /// OpenLDAP and 389 show it only to a bind as the user, and answer no without the password.
    async fn may_write_own_attribute(
        &self,
        _: &UserRef,
        _: Option<&Password>,
        _attribute: &str,
    ) -> Result<bool, DirectoryError> {
        Ok(false)
    }

    /// The rules that the domain or a PSO sets for this user.
    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules, DirectoryError>;

    /// Reads all that a new password of this user depends on. A busy controller makes each request wait, so a directory should ask
    /// for it at once.
    async fn password_owner(&self, user: &UserRef) -> Result<PasswordOwner, DirectoryError> {
        Ok(PasswordOwner {
            record: self.read_user(user).await?,
            may_change: self.may_change_password(user).await?,
            rules: self.password_rules(user).await?,
        })
    }

    /// The ages that the domain or a PSO sets for this user's password; none in directories without ages.
    async fn password_ages(&self, _: &UserRef) -> Result<DomainPasswordAges, DirectoryError> {
        Ok(DomainPasswordAges::default())
    }

    /// The lockouts of the domain and of the stricter PSOs that the access account may read; none if nothing locks.
    async fn lockouts(&self) -> Result<Vec<LockoutPolicy>, DirectoryError> {
        Ok(Vec::new())
    }

    async fn account_use(&self, _: &UserRef) -> Result<AccountUse, DirectoryError> {
        Ok(AccountUse::default())
    }

    /// When the user's password expires by the rules of the domain, if it ever does.
    async fn password_expiry(&self, _: &UserRef) -> Result<Option<Timestamp>, DirectoryError> {
        Ok(None)
    }

    /// Reads the profile attribute, and how often it was written if the directory reports that.
    /// [`super::DirectoryErrorKind::ForeignValue`] if it has another content.
    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError>;

    /// Writes or clears the profile attribute if it is unchanged since it was read; else
    /// [`super::DirectoryErrorKind::Changed`].
    async fn write_profile(
        &self,
        user: &UserRef,
        expected: &DirectoryProfile,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError>;

    /// Starts a list of users, in no particular order.
    async fn list_users(&self, filter: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError>;

    /// Looks a computer up, and whether it is in one of these groups. The default implementation knows no computers.
    async fn find_computer(
        &self,
        _: &ComputerName,
        _: &[DistinguishedName],
    ) -> Result<Option<ComputerAccount>, DirectoryError> {
        Ok(None)
    }

    /// The computers that have enrolled for offline reset, and whether each is in one of these groups.
    async fn enrolled_computers(
        &self,
        _: &[DistinguishedName],
    ) -> Result<Vec<ComputerAccount>, DirectoryError> {
        Ok(Vec::new())
    }

    /// Reaches a domain controller, binds as the access account and reads the search base.
    async fn check_connection(&self) -> Result<(), DirectoryError>;

    /// Makes a new bind and a lookup at each controller, until one refuses the account. It changes nothing.
    async fn probe(&self, _with_lockout: bool) -> DirectoryProbe {
        DirectoryProbe::from_check(self.check_connection().await)
    }

    /// Checks whether the access account has the rights that it needs, without changing anything; `None` for
    /// directories without rights.
    async fn check_rights(&self, _: &RightsQuery) -> Result<Option<RightsReport>, DirectoryError> {
        Ok(None)
    }

    /// Its place for epoch marks, if it has one.
    fn epoch_marks(&self) -> Option<&dyn EpochMarkStore> {
        None
    }

    /// The results of pushing changes to other controllers; `None` if this directory does not push.
    fn push_report(&self) -> Option<PushReport> {
        None
    }

    /// Runs [`Self::check_connection`] on each controller, in order of preference, until one refuses the account.
    async fn check_controllers(&self) -> Vec<ControllerCheck> {
        let (dc, outcome) = match self.check_connection().await {
            Ok(()) => ("the directory".to_owned(), CheckOutcome::Healthy),
            Err(error) => (error.dc.clone(), CheckOutcome::Failed(error)),
        };
        vec![ControllerCheck { dc, outcome }]
    }
}

/// A domain controller and the result of its check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControllerCheck {
    pub dc: String,
    pub outcome: CheckOutcome,
}

/// The result of checking one domain controller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CheckOutcome {
    /// It was reached and accepts the access account.
    Healthy,
    Failed(DirectoryError),
    /// It was skipped: another one had refused the access account, or there was no time left for this one.
    Skipped,
}

/// The results of pushing changes to the controllers of the configured AD sites, since this node opened the directory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PushReport {
    /// How the last push to each controller ended.
    pub last_results: Vec<(String, Result<(), DirectoryError>)>,
    /// Changes that were left to replication, since too many were being pushed.
    pub skipped: u64,
}

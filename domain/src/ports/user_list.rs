//! Lists of users: which are listed, and what a list says of each.

use super::directory_error::DirectoryError;
use crate::directory::{AccountStatus, DistinguishedName, UserRecord, UserRef};
use crate::policy::profile::ProfileValue;
use crate::types::time::Timestamp;
use passquorum_async_methods::async_methods;
use std::collections::{BTreeMap, BTreeSet};

/// A user in a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedUser {
    /// Its identity and where it was read.
    pub user: UserRef,
    /// Its DN at the time; it may move.
    pub dn: DistinguishedName,
    /// sAMAccountName.
    pub account: String,
    /// When the account was created, if the directory says so.
    pub created: Option<Timestamp>,
    /// When the password expires by the rules of the domain or a PSO, if it ever does. A disabled account has no such date. This and
    /// the next four are details, which a list has on request.
    pub password_expires: Option<Timestamp>,
    /// When the password was set, if the domain can demand a change of it.
    pub password_set: Option<Timestamp>,
    /// Its stored flags and dates. What the controller would have to compute, such as a lock, is left out.
    pub status: AccountStatus,
    /// Whether Active Directory protects the account. A list of one group's members goes by the entry alone.
    pub is_protected: bool,
    pub profile: Option<ProfileValue>,
    /// The last part of its SID, a detail that only Microsoft's directories have.
    pub relative_id: Option<u32>,
    /// The requested attributes that are set.
    pub values: BTreeMap<&'static str, String>,
    /// The requested groups that the user is in: directly, through nested groups, or as the primary group.
    pub groups: Vec<DistinguishedName>,
}

impl From<UserRecord> for ListedUser {
    fn from(UserRecord { user, dn, account, .. }: UserRecord) -> Self {
        Self {
            user,
            dn,
            account,
            created: None,
            password_expires: None,
            password_set: None,
            status: AccountStatus::default(),
            is_protected: false,
            profile: None,
            relative_id: None,
            values: BTreeMap::new(),
            groups: Vec::new(),
        }
    }
}

/// Which users are listed: those who meet all of these conditions.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct UserFilter {
    /// Below this object; without it, below the connection's search base.
    pub base: Option<DistinguishedName>,
    /// Members of this group: directly, through nested groups, or because it is the primary group.
    pub member_of: Option<DistinguishedName>,
    /// Whether they have a profile.
    pub profile: ProfileFilter,
    /// Users who have a foreign value in this attribute, which prevents a profile there.
    pub foreign_value_in: Option<String>,
    /// Whether to read more than the names of each user.
    pub with_details: bool,
    /// The attributes for [`ListedUser::values`].
    pub attributes: BTreeSet<&'static str>,
    /// The groups for [`ListedUser::groups`].
    pub groups: Vec<DistinguishedName>,
}

/// Whether a listed user has a profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ProfileFilter {
    /// Does not matter.
    #[default]
    Any,
    /// In the present attribute or the former one.
    InEitherAttribute,
    /// In the present attribute.
    InCurrentAttribute,
    /// In the former attribute, if the connection names one.
    InFormerAttribute,
}

/// A list of users that is read page by page. After a failure it has to be started again.
#[async_methods]
pub trait UserPages: Send {
    /// The next users; `None` after the last.
    async fn next_page(&mut self) -> Result<Option<Vec<ListedUser>>, DirectoryError>;

    /// Those of [`UserFilter::groups`] that are missing, or whose members cannot be read.
    fn unknown_groups(&self) -> &[DistinguishedName];
}

//! A user of the domain in memory.

use passquorum_domain::directory::{DistinguishedName, UserRecord};
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, ProfileValue};
use passquorum_domain::ports::logon_state::LogonState;
use passquorum_domain::types::time::Timestamp;

#[derive(Debug, Clone)]
pub(crate) struct FakeUser {
    pub(crate) record: UserRecord,
    pub(crate) password: String,
    pub(crate) groups: Vec<DistinguishedName>,
    pub(crate) profile: Option<ProfileValue>,
    /// How often any program has written the profile.
    pub(crate) profile_version: u32,
    /// Whether the former attribute holds a profile.
    pub(crate) has_former: bool,
    /// Whether the profile attribute holds a note.
    pub(crate) has_note: bool,
    /// The attribute that another program uses.
    pub(crate) foreign_in: Option<String>,
    /// When the account was made, and when its password expires.
    pub(crate) created: Option<Timestamp>,
    pub(crate) password_expires: Option<Timestamp>,
    /// employeeID.
    pub(crate) employee: Option<String>,
    /// Whether the domain refuses even the right password, as it does for members of Protected Users.
    pub(crate) is_restricted: bool,
    /// adminCount.
    pub(crate) is_protected: bool,
    pub(crate) may_change_password: bool,
    /// How the state that is read back differs from the one that was written.
    pub(crate) edit_logon_state: fn(&mut LogonState),
    pub(crate) has_logged_on: bool,
}

impl FakeUser {
    pub(super) fn held_profile(&self) -> DirectoryProfile {
        let attribute_version =
            AttributeVersion { attribute: "comment".into(), version: Some(self.profile_version) };
        DirectoryProfile::in_single_attribute(self.profile.clone(), attribute_version)
    }
}

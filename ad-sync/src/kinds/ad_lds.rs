//! Active Directory Lightweight Directory Services, by MS-ADTS and MS-ADLS. No real instance was tried.
//!
//! Passwords, locks and groups work as in a domain. Attributes of their own replace the flags of `userAccountControl`, and `cn` stands
//! for the account name. The password policy is that of the host, which LDAP does not show.

use super::active_directory::rights::{ALLOWED_ATTRIBUTES_ATTR, RESET_PASSWORD_RIGHT, has_value, held_if};
use super::active_directory::security::{self, AccessDecision, CONTROL_ACCESS, SecurityDescriptor};
use super::active_directory::{groups, password, self_rights, state, test_objects};
use super::sampled_rights::RightsSample;
use crate::connection::schema::LdapSchema;
use crate::connection::{AttributeChange, LdapConnection, LdapEntry, filter, guid_dn};
use crate::error::LdapRequestError;
use crate::pool::ControllerLease;
use crate::users::dialect::{
    AccountState, DirectMembers, LdapDialect, NewAttributes, ResponseOrigin, RightsCheckParams, StatePart,
    TestAccounts, TestUser, member_values, single_valued,
};
use crate::users::{find, identity, time};
use ldap3::Scope;
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    AccountStatus, DirectoryKind, DistinguishedName, DomainLockout, DomainPasswordAges, DomainPasswordRules,
    ObjectGuid, UserRecord,
};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::logon_state::AccountObstacles;
use passquorum_domain::ports::{
    AccessRight, DirectoryErrorKind, PasswordCheck, PasswordOwner, ResetOptions, RightStatus, RightsReport,
};

const DISABLED_ATTR: &str = "msDS-UserAccountDisabled";
/// Computed (MS-ADTS 3.1.1.4.5.25).
const LOCKED_ATTR: &str = "ms-DS-UserAccountAutoLocked";
/// Computed. It also holds while a change is demanded.
const PASSWORD_EXPIRED_ATTR: &str = "msDS-UserPasswordExpired";
const NEVER_EXPIRES_ATTR: &str = "msDS-UserDontExpirePassword";

const SCHEMA: LdapSchema = LdapSchema {
    kind: DirectoryKind::AdLds,
    // A userProxy has no password of its own.
    user_filter: "(&(objectCategory=person)(objectClass=user))",
    attribute_map: &[("sAMAccountName", "cn")],
    ..LdapSchema::ACTIVE_DIRECTORY
};

pub(super) struct AdLds;

#[async_methods]
impl LdapDialect for AdLds {
    fn schema(&self) -> &'static LdapSchema {
        &SCHEMA
    }

    fn state_attributes(&self, part: StatePart) -> &'static [&'static str] {
        match part {
            StatePart::Status => &[
                DISABLED_ATTR,
                LOCKED_ATTR,
                PASSWORD_EXPIRED_ATTR,
                "accountExpires",
                "pwdLastSet",
                "lockoutTime",
            ],
            StatePart::Expiry => &[DISABLED_ATTR, NEVER_EXPIRES_ATTR, "accountExpires", "pwdLastSet"],
        }
    }

    async fn account_states(
        &self,
        connection: &LdapConnection,
        users: &[LdapEntry],
    ) -> Result<Vec<AccountState>, LdapRequestError> {
        let now = state::read_time_if_needed(connection, users).await?;
        let mut states = Vec::new();
        for user in users {
            let status = AccountStatus {
                smart_card_required: false,
                is_hidden: false,
                locked: user.is_true(LOCKED_ATTR),
                disabled: user.is_true(DISABLED_ATTR),
                expired: state::has_expired(user, now),
                not_yet_valid: false,
                must_change_password: user.is_true(PASSWORD_EXPIRED_ATTR),
            };
            let password_set = user.number("pwdLastSet").and_then(time::from_file_time);
            states.push(AccountState {
                status,
                locked_at: user
                    .number("lockoutTime")
                    .and_then(time::from_file_time)
                    .filter(|_| status.locked),
                password_set,
                password_expires: None,
                obstacles: AccountObstacles::default(),
                can_require_change: !user.is_true(NEVER_EXPIRES_ATTR),
            });
        }
        Ok(states)
    }

    async fn read_memberships(
        &self,
        connection: &LdapConnection,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, LdapRequestError> {
        groups::read_memberships(connection, user, groups, containers).await
    }

    async fn direct_members(
        &self,
        connection: &LdapConnection,
        group: &DistinguishedName,
    ) -> Result<Option<DirectMembers>, LdapRequestError> {
        groups::read_members(connection, group).await
    }

    async fn member_conditions(
        &self,
        connection: &LdapConnection,
        group: &DistinguishedName,
    ) -> Result<Option<Vec<String>>, LdapRequestError> {
        groups::member_conditions(connection, group).await.map(Some)
    }

    fn is_protected(&self, entry: &LdapEntry) -> bool {
        groups::is_protected(entry)
    }

    async fn check_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: &Password,
    ) -> Result<PasswordCheck, LdapRequestError> {
        password::check(lease, guid, password).await
    }

    async fn reset_password(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), LdapRequestError> {
        // The control for policy hints would also enforce a minimum age that cannot be read, and shut out who forgets a young password.
        password::replace(connection, guid, new, options, Vec::new()).await
    }

    async fn change_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        old: &Password,
        new: &Password,
    ) -> Result<(), LdapRequestError> {
        password::change(&lease.connection, guid, old, new).await
    }

    async fn unlock(&self, connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError> {
        password::unlock(connection, guid).await
    }

    async fn may_change_password(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<bool, LdapRequestError> {
        password::may_change(connection, guid).await
    }

    async fn may_write_own_attribute(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        _: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, LdapRequestError> {
        self_rights::may_write(&lease.connection, guid, attribute).await
    }

    async fn enable(&self, connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError> {
        if !identity::read_entry(connection, guid, &[DISABLED_ATTR]).await?.is_true(DISABLED_ATTR) {
            return Ok(());
        }
        connection
            .modify(&guid_dn(guid), vec![AttributeChange::Set(DISABLED_ATTR, b"FALSE".to_vec())], Vec::new())
            .await
    }

    async fn set_must_change(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<(), LdapRequestError> {
        if identity::read_entry(connection, guid, &[NEVER_EXPIRES_ATTR]).await?.is_true(NEVER_EXPIRES_ATTR) {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::NeverDemanded));
        }
        password::require_change(connection, guid).await
    }

    async fn password_rules(
        &self,
        _: &LdapConnection,
        _: ObjectGuid,
    ) -> Result<DomainPasswordRules, LdapRequestError> {
        Ok(DomainPasswordRules::UNREADABLE)
    }

    async fn password_owner(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        guid: ObjectGuid,
    ) -> Result<PasswordOwner, LdapRequestError> {
        Ok(PasswordOwner {
            record: find::read_user(self, connection, origin, guid).await?,
            may_change: password::may_change(connection, guid).await?,
            rules: DomainPasswordRules::UNREADABLE,
        })
    }

    async fn password_ages(
        &self,
        _: &LdapConnection,
        _: ObjectGuid,
    ) -> Result<DomainPasswordAges, LdapRequestError> {
        Ok(DomainPasswordAges::default())
    }

    async fn strictest_lockout(&self, _: &LdapConnection) -> Result<Option<DomainLockout>, LdapRequestError> {
        Ok(None)
    }

    async fn check_rights(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        params: &RightsCheckParams<'_>,
    ) -> Result<RightsReport, LdapRequestError> {
        let root = connection.read("", filter::ANY_OBJECT, &["tokenGroups"]).await?;
        let token = root.iter().flat_map(|root| root.values("tokenGroups")).map(<[u8]>::to_vec).collect();
        let (mut sample, users) = RightsSample::collect(self, connection, origin, params).await?;
        for sampled in &users {
            let attributes = [ALLOWED_ATTRIBUTES_ATTR, security::DESCRIPTOR_ATTR];
            let found = connection
                .search_with_controls(
                    sampled.user.as_str(),
                    Scope::Base,
                    filter::ANY_OBJECT,
                    &attributes,
                    1,
                    vec![security::dacl_control()],
                )
                .await?;
            let Some(user) = found.first() else { continue };
            let descriptor =
                user.values(security::DESCRIPTOR_ATTR).first().copied().and_then(SecurityDescriptor::parse);
            let status_of = |right| match descriptor
                .as_ref()
                .map(|rights| rights.check_access(&token, CONTROL_ACCESS, &[right]))
            {
                Some(AccessDecision::Allowed) => RightStatus::Held,
                Some(AccessDecision::Denied) if !token.is_empty() => RightStatus::Missing,
                _ => RightStatus::Unknown,
            };
            sample.record_user(sampled, AccessRight::ResetPassword, status_of(RESET_PASSWORD_RIGHT));
            // A domain grants it to everyone, which an instance need not do.
            let change = status_of(password::CHANGE_PASSWORD_RIGHT);
            if change != RightStatus::Held {
                sample.record_user(sampled, AccessRight::ChangePassword, change);
            }
            // Only the right to read all attributes is evaluated, which the role Readers has.
            let reads_all = descriptor.as_ref().is_some_and(|rights| {
                rights.check_access(&token, security::READ_PROPERTY, &[]) == AccessDecision::Allowed
            });
            if !reads_all {
                sample.record_user(sampled, AccessRight::ReadUser, RightStatus::Unknown);
            }
            let written: &[&str] = DirectoryKind::AdLds.attributes().written;
            for attribute in written.iter().copied().chain(params.profiles.names()) {
                sample.record_user(
                    sampled,
                    AccessRight::Write(attribute.to_owned()),
                    held_if(has_value(user, ALLOWED_ATTRIBUTES_ATTR, attribute)),
                );
            }
        }
        Ok(sample.report)
    }
}

#[async_methods]
impl TestAccounts for AdLds {
    fn group_attributes(
        &self,
        _: &str,
        _: &DistinguishedName,
        members: &[DistinguishedName],
    ) -> NewAttributes {
        [single_valued([("objectClass", "group")]), member_values(members)].concat()
    }

    async fn describe_server(&self, _: &LdapConnection) -> Result<String, LdapRequestError> {
        Ok(DirectoryKind::AdLds.to_string())
    }

    async fn add_user(
        &self,
        connection: &LdapConnection,
        user: &TestUser<'_>,
        common: NewAttributes,
    ) -> Result<(), LdapRequestError> {
        let specific = single_valued([(DISABLED_ATTR, if user.is_disabled { "TRUE" } else { "FALSE" })]);
        connection
            .add(
                user.dn.as_str(),
                [common, specific, test_objects::logon_attributes(connection, user).await?].concat(),
            )
            .await
    }

    async fn lockout_threshold(&self, _: &LdapConnection, _: ObjectGuid) -> Result<u32, LdapRequestError> {
        Ok(0)
    }
}

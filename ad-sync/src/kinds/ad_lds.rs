//! Active Directory Lightweight Directory Services, by MS-ADTS and MS-ADLS. No real instance was tried.
//!
//! Passwords, locks and groups work as in a domain. Attributes of their own replace the flags of `userAccountControl`, and `cn` stands
//! for the account name. The password policy is that of the host, which LDAP does not show.

use super::active_directory::rights::{RESET_PASSWORD, WRITABLE, class_of, held, names};
use super::active_directory::security::{self, CONTROL_ACCESS, Descriptor, Grant};
use super::active_directory::{groups, own_rights, password, state, test_objects};
use super::sampled_rights::RightsSample;
use crate::connection::schema::Schema;
use crate::connection::{Change, Connection, Entry, dn_of, filter};
use crate::error::Fault;
use crate::pool::ControllerLease;
use crate::users::dialect::{
    AccountState, Dialect, GroupMembers, NewAttributes, Origin, RightsQuestion, StatePart, TestAccounts,
    TestUser, member_values, single,
};
use crate::users::{find, identity, time};
use async_trait::async_trait;
use ldap3::Scope;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    AccountStatus, DirectoryKind, DistinguishedName, DomainLockout, DomainPasswordAges, DomainPasswordRules,
    ObjectGuid,
};
use passquorum_domain::policy::scope::Belonging;
use passquorum_domain::ports::{
    DirectoryReason, PasswordCheck, PasswordOwner, ResetOptions, Right, RightStatus, RightsReport,
};

const DISABLED: &str = "msDS-UserAccountDisabled";
/// Computed (MS-ADTS 3.1.1.4.5.25).
const LOCKED: &str = "ms-DS-UserAccountAutoLocked";
/// Computed. It also holds while a change is demanded.
const PASSWORD_EXPIRED: &str = "msDS-UserPasswordExpired";
const NEVER_EXPIRES: &str = "msDS-UserDontExpirePassword";

const SCHEMA: Schema = Schema {
    kind: DirectoryKind::AdLds,
    // A userProxy has no password of its own.
    users: "(&(objectCategory=person)(objectClass=user))",
    renamed: &[("sAMAccountName", "cn")],
    ..Schema::ACTIVE_DIRECTORY
};

pub(super) struct AdLds;

#[async_trait]
impl Dialect for AdLds {
    fn schema(&self) -> &'static Schema {
        &SCHEMA
    }

    fn state_attributes(&self, part: StatePart) -> &'static [&'static str] {
        match part {
            StatePart::Status => &[DISABLED, LOCKED, PASSWORD_EXPIRED, "accountExpires", "pwdLastSet"],
            StatePart::Expiry => &[DISABLED, NEVER_EXPIRES, "pwdLastSet"],
        }
    }

    async fn states(&self, connection: &Connection, users: &[Entry]) -> Result<Vec<AccountState>, Fault> {
        let mut states = Vec::new();
        for user in users {
            let status = AccountStatus {
                locked: user.is_true(LOCKED),
                disabled: user.is_true(DISABLED),
                expired: state::has_expired(connection, user.number("accountExpires")).await?,
                must_change_password: user.is_true(PASSWORD_EXPIRED),
            };
            let password_set = user.number("pwdLastSet").and_then(time::instant_of);
            states.push(AccountState {
                status,
                password_set,
                password_expires: None,
                can_be_demanded: !user.is_true(NEVER_EXPIRES),
            });
        }
        Ok(states)
    }

    async fn groups_of(
        &self,
        connection: &Connection,
        guid: ObjectGuid,
        groups: &[DistinguishedName],
    ) -> Result<Belonging, Fault> {
        groups::of_user(connection, guid, groups).await
    }

    async fn members(
        &self,
        connection: &Connection,
        group: &DistinguishedName,
    ) -> Result<GroupMembers, Fault> {
        groups::members(connection, group).await.map(GroupMembers::Filter)
    }

    async fn check_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: &Password,
    ) -> Result<PasswordCheck, Fault> {
        password::check(lease, guid, password).await
    }

    async fn reset(
        &self,
        connection: &Connection,
        guid: ObjectGuid,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), Fault> {
        // The control for policy hints would also enforce a minimum age that cannot be read, and shut out who forgets a young password.
        password::replace(connection, guid, new, options, Vec::new()).await
    }

    async fn change(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        old: &Password,
        new: &Password,
    ) -> Result<(), Fault> {
        password::change(&lease.connection, guid, old, new).await
    }

    async fn unlock(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault> {
        password::unlock(connection, guid).await
    }

    async fn may_change(&self, connection: &Connection, guid: ObjectGuid) -> Result<bool, Fault> {
        password::may_change(connection, guid).await
    }

    async fn may_write_own(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        _: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, Fault> {
        own_rights::may_write(&lease.connection, guid, attribute).await
    }

    async fn enable(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault> {
        if !identity::read(connection, guid, &[DISABLED]).await?.is_true(DISABLED) {
            return Ok(());
        }
        connection.modify(&dn_of(guid), vec![Change::Set(DISABLED, b"FALSE".to_vec())], Vec::new()).await
    }

    async fn set_must_change(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault> {
        if identity::read(connection, guid, &[NEVER_EXPIRES]).await?.is_true(NEVER_EXPIRES) {
            return Err(Fault::Because(DirectoryReason::NeverDemanded));
        }
        password::demand_change(connection, guid).await
    }

    async fn rules(&self, _: &Connection, _: ObjectGuid) -> Result<DomainPasswordRules, Fault> {
        Ok(DomainPasswordRules::UNREADABLE)
    }

    async fn owner(
        &self,
        connection: &Connection,
        origin: Origin<'_>,
        guid: ObjectGuid,
    ) -> Result<PasswordOwner, Fault> {
        Ok(PasswordOwner {
            record: find::read(self, connection, origin, guid).await?,
            may_change: password::may_change(connection, guid).await?,
            rules: DomainPasswordRules::UNREADABLE,
        })
    }

    async fn ages(&self, _: &Connection, _: ObjectGuid) -> Result<DomainPasswordAges, Fault> {
        Ok(DomainPasswordAges::default())
    }

    async fn strictest_lockout(&self, _: &Connection) -> Result<Option<DomainLockout>, Fault> {
        Ok(None)
    }

    async fn rights(
        &self,
        connection: &Connection,
        origin: Origin<'_>,
        question: &RightsQuestion<'_>,
    ) -> Result<RightsReport, Fault> {
        let root = connection.read("", filter::ANY, &["tokenGroups"]).await?;
        let token = root.iter().flat_map(|root| root.values("tokenGroups")).map(<[u8]>::to_vec).collect();
        let (mut sample, users) = RightsSample::take(self, connection, origin, question).await?;
        for sampled in &users {
            let wanted = ["objectClass", WRITABLE, security::LIST];
            let found = connection
                .search_with(
                    sampled.user.as_str(),
                    Scope::Base,
                    filter::ANY,
                    &wanted,
                    1,
                    vec![security::list_only()],
                )
                .await?;
            let Some(user) = found.first() else { continue };
            let descriptor = user.values(security::LIST).first().copied().and_then(Descriptor::parse);
            let standing = |right| match descriptor
                .as_ref()
                .map(|rights| rights.grants(&token, CONTROL_ACCESS, &[right], class_of(user)))
            {
                Some(Grant::Given) => RightStatus::Held,
                Some(Grant::Withheld) if !token.is_empty() => RightStatus::Missing,
                _ => RightStatus::Unknown,
            };
            sample.note(sampled, Right::ResetPassword, standing(RESET_PASSWORD));
            // A domain grants it to everyone, which an instance need not do.
            let warning = format!(
                "{}: the account lacks the right Change Password, so users cannot change theirs",
                sampled.place
            );
            if standing(password::CHANGE_PASSWORD) == RightStatus::Missing
                && !sample.report.warnings.contains(&warning)
            {
                sample.report.warnings.push(warning);
            }
            for attribute in
                ["lockoutTime", "pwdLastSet", DISABLED].into_iter().chain(question.profiles.names())
            {
                sample.note(
                    sampled,
                    Right::Write(attribute.to_owned()),
                    held(names(user, WRITABLE, attribute)),
                );
            }
        }
        Ok(sample.report)
    }
}

#[async_trait]
impl TestAccounts for AdLds {
    fn group(&self, _: &str, _: &DistinguishedName, members: &[DistinguishedName]) -> NewAttributes {
        [single([("objectClass", "group")]), member_values(members)].concat()
    }

    async fn describe(&self, _: &Connection) -> Result<String, Fault> {
        Ok(DirectoryKind::AdLds.to_string())
    }

    async fn add_user(
        &self,
        connection: &Connection,
        user: &TestUser<'_>,
        common: NewAttributes,
    ) -> Result<(), Fault> {
        let own = single([(DISABLED, if user.is_disabled { "TRUE" } else { "FALSE" })]);
        connection
            .add(user.dn.as_str(), [common, own, test_objects::bindable(connection, user).await?].concat())
            .await
    }

    async fn lockout_threshold(&self, _: &Connection, _: ObjectGuid) -> Result<u32, Fault> {
        Ok(0)
    }
}

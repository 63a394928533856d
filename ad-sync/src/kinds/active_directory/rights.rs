//! Checks whether the access account has the rights that it needs.
//!
//! The controller reports what the bound account may write and create (`allowedAttributesEffective`,
//! `allowedChildClassesEffective`, `sDRightsEffective`: MS-ADTS 3.1.1.4.5). It does not report extended rights and read
//! rights. For these, this module reads the object's access control list and compares it with the account's token
//! (`tokenGroups` of the root entry). It writes nothing.

mod realm_objects;
pub(super) mod reset;

use super::schema_ids;
use super::security::{
    self, AccessDecision, CONTROL_ACCESS, DESCRIPTOR_ATTR, LIST_CHILDREN, READ_PROPERTY, SecurityDescriptor,
    Sid,
};
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::attributes::required_reads;
use crate::users::dialect::{LdapDialect, ResponseOrigin, RightsCheckParams};
use crate::users::find;
use crate::users::profile::ProfileAttributes;
use crate::users::versions::{self, AttributeNumber};
use futures::future::join_all;
use ldap3::Scope;
use passquorum_domain::directory::{AdSite, DistinguishedName};
use passquorum_domain::ports::{AccessRight, RightCheck, RightStatus, RightsReport, UserLookup};
use passquorum_domain::types::ids::RealmId;
use std::collections::BTreeSet;
use uuid::{Uuid, uuid};

/// The most users to check in one place.
const SAMPLE_SIZE: i32 = 50;
/// User-Force-Change-Password, which administrators know as *Reset Password*.
pub(crate) const RESET_PASSWORD_RIGHT: Uuid = uuid!("00299570-246d-11d0-a768-00aa006e0529");
const CONNECTION_POINT_CLASS: Uuid = uuid!("28630ec1-41d5-11d1-a9c1-0000f80367c1");
const CONNECTION_POINT: &str = "serviceConnectionPoint";
/// DS-Replication-Synchronize.
const SYNCHRONIZE_RIGHT: Uuid = uuid!("1131f6ab-9c07-11d1-f79f-00c04fc2dcd2");
/// Read-Only-Replication-Secret-Synchronization.
const SYNCHRONIZE_SECRETS_RIGHT: Uuid = uuid!("1131f6ae-9c07-11d1-f79f-00c04fc2dcd2");
const UNEXPIRE_PASSWORD_RIGHT: Uuid = uuid!("ccc2dc7d-a6ad-4a7a-8846-c04e3cc53501");
const CHANGE_RIGHTS: i64 = 4;

const ALLOWED_CHILDREN_ATTR: &str = "allowedChildClassesEffective";
pub(crate) const ALLOWED_ATTRIBUTES_ATTR: &str = "allowedAttributesEffective";

pub(crate) async fn check(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    params: &RightsCheckParams<'_>,
) -> Result<RightsReport, LdapRequestError> {
    let attributes = ["tokenGroups", "configurationNamingContext", versions::SCHEMA_CONTEXT_ATTR];
    let root = connection.read("", filter::ANY_OBJECT, &attributes).await?;
    let token = parse_token(root.as_ref());
    let schema = root.as_ref().and_then(|root| root.text(versions::SCHEMA_CONTEXT_ATTR)).unwrap_or_default();
    let mut inspector = RightsInspector {
        required_reads: identify_required_reads(connection, schema, params).await?,
        connection,
        token,
        conditional_dn: None,
        profiles: params.profiles,
        realm: params.query.realm,
        attribute_numbers: params.profiles.replication_numbers(connection).await?,
        report: RightsReport {
            account: params.account.to_owned(),
            dc: origin.dc.to_owned(),
            users: 0,
            checks: Vec::new(),
            protected: Vec::new(),
            warnings: Vec::new(),
        },
    };
    inspector.warn_of_powerful_groups();
    let query = params.query;
    if params.is_global_catalog {
        inspector.record_check(AccessRight::ChangeUsers, params.base, RightStatus::Missing);
    }
    if query.profile_size > 0 {
        inspector.check_attribute_size(params.base, schema, query.profile_size).await?;
    }
    for base in &query.user_containers {
        let users =
            inspector.search(base, Scope::Subtree, filter::USER, SAMPLE_SIZE, USER_ATTRIBUTES).await?;
        inspector.check_users(base, &users);
    }
    for name in &query.users {
        match find::find_user(dialect, connection, origin, params.base, name).await? {
            UserLookup::One(user) => {
                let users = inspector.search(&user.dn, Scope::Base, filter::USER, 1, USER_ATTRIBUTES).await?;
                inspector.check_users(&user.dn, &users);
            }
            UserLookup::NotFound => inspector.warn(format!("no user is called {name}")),
            UserLookup::Ambiguous => inspector.warn(format!("more than one user is called {name}")),
        }
    }
    inspector.check_password_settings().await?;
    inspector.check_unexpire_right().await?;
    for container in &query.containers {
        inspector.check_container(container).await?;
    }
    if let Some(mirror) = &query.mirror {
        inspector.check_mirror(mirror).await?;
    }
    if !params.push_sites.is_empty() {
        let config_context =
            root.as_ref().and_then(|root| root.text("configurationNamingContext")).unwrap_or_default();
        inspector.check_push_rights(params.push_sites, config_context).await?;
    }
    Ok(inspector.report)
}

pub(super) fn parse_token(root: Option<&LdapEntry>) -> BTreeSet<Sid> {
    root.iter().flat_map(|root| root.values("tokenGroups")).map(<[u8]>::to_vec).collect()
}

/// `None` if the account may not read the access control list, or its own groups.
fn decide(token: &BTreeSet<Sid>, entry: &LdapEntry, mask: u32, objects: &[Uuid]) -> Option<AccessDecision> {
    let descriptor = entry.values(DESCRIPTOR_ATTR).first().copied().and_then(SecurityDescriptor::parse)?;
    (!token.is_empty()).then(|| descriptor.check_access(token, mask, objects))
}

/// Leaves out what the configuration names and the schema lacks, since no right can be granted on that.
async fn identify_required_reads(
    connection: &LdapConnection,
    schema: &str,
    params: &RightsCheckParams<'_>,
) -> Result<Vec<(String, Vec<Uuid>)>, LdapRequestError> {
    let names = required_reads(connection, params);
    let results = join_all(names.iter().map(|name| schema_ids::read(connection, schema, name))).await;
    let mut attributes = Vec::new();
    for (name, ids) in names.into_iter().zip(results) {
        let ids = ids?;
        if !ids.is_empty() || !params.query.attributes.contains(&name) {
            attributes.push((name, ids));
        }
    }
    Ok(attributes)
}

const USER_ATTRIBUTES: &[&str] = &[
    "objectClass",
    "objectGUID",
    "sAMAccountName",
    "userAccountControl",
    "adminCount",
    ALLOWED_ATTRIBUTES_ATTR,
    DESCRIPTOR_ATTR,
    "sDRightsEffective",
    versions::METADATA_ATTR,
];

struct RightsInspector<'a> {
    connection: &'a LdapConnection,
    token: BTreeSet<Sid>,
    /// Each with its ids. A hidden attribute looks empty, so only the access control list shows the right.
    required_reads: Vec<(String, Vec<Uuid>)>,
    /// An object on which a conditional entry decides about a right. It is cleared once its warning is written.
    conditional_dn: Option<String>,
    profiles: &'a ProfileAttributes,
    realm: Option<RealmId>,
    attribute_numbers: Vec<Option<AttributeNumber>>,
    report: RightsReport,
}

impl RightsInspector<'_> {
    fn warn(&mut self, warning: String) {
        self.report.warnings.push(warning);
    }

    /// Warns of groups that give the account far more rights than it needs.
    fn warn_of_powerful_groups(&mut self) {
        if self.token.is_empty() {
            self.warn("the domain controller does not report the groups of the account".to_owned());
        }
        let powerful: Vec<_> = self.token.iter().filter_map(|sid| powerful_group(sid)).collect();
        for group in powerful {
            self.warn(format!(
                "the account is in {group}, which has far more rights than needed: delegate the rights instead"
            ));
        }
    }

    /// Checks that the schema allows a profile's length in the attribute. Reports only a failure.
    async fn check_attribute_size(
        &mut self,
        target: &DistinguishedName,
        schema: &str,
        needed: u32,
    ) -> Result<(), LdapRequestError> {
        let Some(attribute) = self.profiles.names().next().map(str::to_owned) else { return Ok(()) };
        let Some(max_len) = versions::read_max_len(self.connection, schema, &attribute).await? else {
            return Ok(());
        };
        if max_len < i64::from(needed) {
            self.warn(format!(
                "{attribute} takes {max_len} characters and a profile needs about {needed}, so no user could register"
            ));
            self.record_check(AccessRight::KeepProfile(attribute), target, RightStatus::Missing);
        }
        Ok(())
    }

    async fn search(
        &mut self,
        target: &DistinguishedName,
        scope: Scope,
        filter: &str,
        limit: i32,
        attributes: &[&str],
    ) -> Result<Vec<LdapEntry>, LdapRequestError> {
        let control = security::dacl_control();
        let found = self
            .connection
            .search_with_controls(target.as_str(), scope, filter, attributes, limit, vec![control])
            .await;
        match found {
            Err(LdapRequestError::Refused(result)) if result.rc == 32 => Ok(Vec::new()),
            other => other,
        }
    }

    fn check_users(&mut self, target: &DistinguishedName, users: &[LdapEntry]) {
        if users.is_empty() {
            self.warn(format!("{target}: there are no users, or the account may not see them"));
        }
        let (protected, users): (Vec<_>, Vec<_>) =
            users.iter().partition(|user| user.number("adminCount").is_some_and(|count| count > 0));
        self.report
            .protected
            .extend(protected.iter().filter_map(|user| DistinguishedName::parse(user.dn()).ok()));
        if protected.iter().any(|user| self.reset_status(user) == RightStatus::Held) {
            self.warn(format!(
                "{target}: the account may reset passwords of users whom the domain protects (AdminSDHolder)"
            ));
        }
        if users
            .iter()
            .any(|user| user.number("sDRightsEffective").is_some_and(|bits| bits & CHANGE_RIGHTS != 0))
        {
            self.warn(format!(
                "{target}: the account may change the rights on users, and so grant itself any"
            ));
        }
        self.report.users += u32::try_from(users.len()).unwrap_or(u32::MAX);
        let readable = |user: &LdapEntry| {
            held_if(
                user.guid().is_some()
                    && user.text("sAMAccountName").is_some()
                    && user.number("userAccountControl").is_some(),
            )
        };
        self.check_each_user(AccessRight::ReadUser, target, &users, readable);
        if users.is_empty() {
            // Without a user to check, the right is unknown.
            self.record_check(AccessRight::ReadUser, target, RightStatus::Unknown);
        }
        let resets: Vec<_> = users.iter().map(|user| self.reset_status(user)).collect();
        self.record_summary(AccessRight::ResetPassword, target, &users, &resets);
        for (attribute, ids) in self.required_reads.clone() {
            let reads: Vec<_> =
                users.iter().map(|user| self.right_status(user, READ_PROPERTY, &ids)).collect();
            self.record_summary(AccessRight::Read(attribute), target, &users, &reads);
        }
        self.warn_of_condition(target);
        let written: &[&str] = self.connection.schema().kind.attributes().written;
        for attribute in written.iter().copied().chain(self.profiles.names()) {
            let right = AccessRight::Write(attribute.to_owned());
            self.check_each_user(right, target, &users, |user| {
                held_if(has_value(user, ALLOWED_ATTRIBUTES_ATTR, attribute))
            });
        }
        self.check_versions(target, &users);
    }

    /// A missing version only causes a warning, since the product works without it.
    fn check_versions(&mut self, target: &DistinguishedName, users: &[&LdapEntry]) {
        let hidden: Vec<_> = self
            .profiles
            .names()
            .zip(&self.attribute_numbers)
            .filter(|(_, number)| {
                users.iter().any(|user| versions::attribute_version(user, **number).is_none())
            })
            .map(|(name, number)| match number {
                Some(_) => format!("{name}: the account may not read {} of users", versions::METADATA_ATTR),
                None => format!("{name}: the domain's schema does not reveal its replication id"),
            })
            .collect();
        for detail in hidden {
            self.warn(format!(
                "{target}: an earlier profile that is restored by hand stays undetected in {detail}"
            ));
        }
    }

    fn check_each_user(
        &mut self,
        right: AccessRight,
        target: &DistinguishedName,
        users: &[&LdapEntry],
        status: impl Fn(&LdapEntry) -> RightStatus,
    ) {
        let statuses: Vec<_> = users.iter().map(|user| status(user)).collect();
        self.record_summary(right, target, users, &statuses);
    }

    /// Adds one line to the report for all users, or all points, of a place.
    fn record_summary(
        &mut self,
        right: AccessRight,
        target: &DistinguishedName,
        users: &[&LdapEntry],
        statuses: &[RightStatus],
    ) {
        let worst =
            [RightStatus::Missing, RightStatus::Unknown].into_iter().find(|bad| statuses.contains(bad));
        let Some(status) = worst.or((!users.is_empty()).then_some(RightStatus::Held)) else { return };
        let lacking = statuses.iter().filter(|candidate| **candidate != RightStatus::Held).count();
        let example = users
            .iter()
            .zip(statuses)
            .find(|(_, candidate)| **candidate == status && **candidate != RightStatus::Held);
        self.report.checks.push(RightCheck {
            right,
            object: target.clone(),
            status,
            lacking: u32::try_from(lacking).unwrap_or(u32::MAX),
            example: example.and_then(|(user, _)| DistinguishedName::parse(user.dn()).ok()),
        });
    }

    fn record_check(&mut self, right: AccessRight, target: &DistinguishedName, status: RightStatus) {
        self.report.checks.push(RightCheck {
            right,
            object: target.clone(),
            status,
            lacking: 0,
            example: None,
        });
    }

    fn warn_of_condition(&mut self, target: &DistinguishedName) {
        if let Some(dn) = self.conditional_dn.take() {
            self.warn(format!(
                "{target}: a conditional entry (ACE) controls a permission of the account, for instance on {dn}. \
                 Only the domain controller can evaluate it; grant the right without a condition"
            ));
        }
    }

    fn reset_status(&mut self, user: &LdapEntry) -> RightStatus {
        self.right_status(user, CONTROL_ACCESS, &[RESET_PASSWORD_RIGHT])
    }

    fn right_status(&mut self, entry: &LdapEntry, mask: u32, objects: &[Uuid]) -> RightStatus {
        match decide(&self.token, entry, mask, objects) {
            Some(AccessDecision::Allowed) => RightStatus::Held,
            Some(AccessDecision::Denied) => RightStatus::Missing,
            Some(AccessDecision::Conditional) => {
                self.conditional_dn.get_or_insert_with(|| entry.dn().to_owned());
                RightStatus::Unknown
            }
            None => RightStatus::Unknown,
        }
    }

    /// Checks that the account can read each password policy, and not only its name.
    async fn check_password_settings(&mut self) -> Result<(), LdapRequestError> {
        let name = format!("CN=Password Settings Container,CN=System,{}", self.connection.domain());
        let Ok(target) = DistinguishedName::parse(&name) else { return Ok(()) };
        let found = self
            .search(&target, Scope::Base, filter::ANY_OBJECT, 1, &["objectClass", DESCRIPTOR_ATTR])
            .await?;
        let status = match found.as_slice() {
            [] => RightStatus::Missing,
            [container, ..] if container.text("objectClass").is_none() => RightStatus::Missing,
            [container, ..] => {
                let policies = self.search(
                    &target,
                    Scope::OneLevel,
                    filter::ANY_OBJECT,
                    SAMPLE_SIZE,
                    &["msDS-MinimumPasswordLength"],
                );
                let policies = policies.await?;
                let reads = |policy: &LdapEntry| policy.number("msDS-MinimumPasswordLength").is_some();
                // An empty result can mean that no policy exists or that the account may not list them. The access
                // control list decides.
                if policies.is_empty() {
                    self.right_status(container, LIST_CHILDREN, &[])
                } else {
                    held_if(policies.iter().all(reads))
                }
            }
        };
        self.record_check(AccessRight::ReadPasswordSettings, &target, status);
        self.warn_of_condition(&target);
        Ok(())
    }

    async fn check_unexpire_right(&mut self) -> Result<(), LdapRequestError> {
        let Ok(target) = DistinguishedName::parse(self.connection.domain()) else { return Ok(()) };
        let found = self.search(&target, Scope::Base, filter::ANY_OBJECT, 1, &[DESCRIPTOR_ATTR]).await?;
        let status = found.first().map_or(RightStatus::Unknown, |domain| {
            self.right_status(domain, CONTROL_ACCESS, &[UNEXPIRE_PASSWORD_RIGHT])
        });
        if status != RightStatus::Held {
            self.record_check(AccessRight::UnexpirePassword, &target, status);
        }
        self.warn_of_condition(&target);
        Ok(())
    }

    /// Checks the right to push passwords to read-only controllers only where a site has one.
    async fn check_push_rights(
        &mut self,
        sites: &[AdSite],
        config_context: &str,
    ) -> Result<(), LdapRequestError> {
        let Ok(target) = DistinguishedName::parse(self.connection.domain()) else { return Ok(()) };
        let mut needed = vec![(AccessRight::PushChanges, SYNCHRONIZE_RIGHT)];
        for site in sites {
            let Ok(site) = DistinguishedName::parse(&format!("CN={site},CN=Sites,{config_context}")) else {
                continue;
            };
            let found = self.search(&site, Scope::Subtree, filter::READ_ONLY_CONTROLLER, 1, &["objectClass"]);
            if !found.await?.is_empty() {
                needed.push((AccessRight::PushPasswords, SYNCHRONIZE_SECRETS_RIGHT));
                break;
            }
        }
        let found = self.search(&target, Scope::Base, filter::ANY_OBJECT, 1, &[DESCRIPTOR_ATTR]).await?;
        for (right, id) in needed {
            let status = match found.first() {
                Some(domain) => self.right_status(domain, CONTROL_ACCESS, &[id]),
                None => RightStatus::Unknown,
            };
            self.record_check(right, &target, status);
        }
        self.warn_of_condition(&target);
        Ok(())
    }
}

pub(crate) fn held_if(is_held: bool) -> RightStatus {
    if is_held { RightStatus::Held } else { RightStatus::Missing }
}

/// Whether this name is among the values of the attribute `list`.
pub(crate) fn has_value(entry: &LdapEntry, attribute: &str, name: &str) -> bool {
    entry.texts(attribute).iter().any(|listed| listed.eq_ignore_ascii_case(name))
}

/// The name of a group that gives an account far more rights than a delegation does.
fn powerful_group(sid: &[u8]) -> Option<&'static str> {
    let parts = *sid.get(1)?;
    let last = u32::from_le_bytes(sid.get(sid.len().checked_sub(4)?..)?.try_into().ok()?);
    let is_builtin = parts == 2 && sid.get(8..12) == Some(&[32, 0, 0, 0]);
    match last {
        512 if parts == 5 => Some("Domain Admins"),
        518 if parts == 5 => Some("Schema Admins"),
        519 if parts == 5 => Some("Enterprise Admins"),
        544 if is_builtin => Some("Administrators"),
        548 if is_builtin => Some("Account Operators"),
        549 if is_builtin => Some("Server Operators"),
        551 if is_builtin => Some("Backup Operators"),
        _ => None,
    }
}

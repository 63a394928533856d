//! Checks whether the access account has the rights that it needs.
//!
//! The controller reports what the bound account may write and create (`allowedAttributesEffective`,
//! `allowedChildClassesEffective`, `sDRightsEffective`: MS-ADTS 3.1.1.4.5). It does not report extended rights and read
//! rights. For these, this module reads the object's access control list and compares it with the account's token
//! (`tokenGroups` of the root entry). It writes nothing.

use super::security::{
    self, AccessDecision, CONTROL_ACCESS, DELETE_CHILD, DESCRIPTOR_ATTR, LIST_CHILDREN, READ_PROPERTY,
    SecurityDescriptor, Sid, USER_CLASS,
};
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::connection_points;
use crate::container::{DOCUMENT_ATTR, FENCE_ATTR};
use crate::error::LdapRequestError;
use crate::users::dialect::{LdapDialect, ResponseOrigin, RightsCheckParams};
use crate::users::find;
use crate::users::profile::ProfileAttributes;
use crate::users::versions::{self, AttributeNumber};
use ldap3::Scope;
use passquorum_domain::directory::{AdSite, DistinguishedName};
use passquorum_domain::ports::connection_point::ConnectionPoint;
use passquorum_domain::ports::{AccessRight, RightCheck, RightStatus, RightsReport, UserLookup};
use passquorum_domain::types::ids::RealmId;
use std::collections::BTreeSet;
use uuid::{Uuid, uuid};

/// The most users to check in one place.
const SAMPLE_SIZE: i32 = 50;
/// User-Force-Change-Password, which administrators know as *Reset Password*.
pub(crate) const RESET_PASSWORD_RIGHT: Uuid = uuid!("00299570-246d-11d0-a768-00aa006e0529");
const INET_ORG_PERSON_CLASS: Uuid = uuid!("4828cc14-1437-45bc-9b07-ad6f015e5f28");
const CONNECTION_POINT_CLASS: Uuid = uuid!("28630ec1-41d5-11d1-a9c1-0000f80367c1");
const CONNECTION_POINT: &str = "serviceConnectionPoint";
const DOMAIN_CLASS: Uuid = uuid!("19195a5b-6da0-11d0-afd3-00c04fd930c9");
/// DS-Replication-Synchronize.
const SYNCHRONIZE_RIGHT: Uuid = uuid!("1131f6ab-9c07-11d1-f79f-00c04fc2dcd2");
/// Read-Only-Replication-Secret-Synchronization.
const SYNCHRONIZE_SECRETS_RIGHT: Uuid = uuid!("1131f6ae-9c07-11d1-f79f-00c04fc2dcd2");
const MEMBERSHIP_PROPERTY_SET: Uuid = uuid!("bc0ac240-79a9-11d0-9020-00c04fc2d4cf");
const RESTRICTIONS_PROPERTY_SET: Uuid = uuid!("4c164200-20c0-11d0-a768-00aa006e0529");
/// The user attributes that the account must be able to read, each with its id and that of its property set. The
/// controller treats an attribute that the account may not read as empty, so no user would seem to be in a denied
/// group, locked or expired.
const REQUIRED_READ_ATTRS: [(&str, [Uuid; 2]); 3] = [
    ("memberOf", [uuid!("bf967991-0de6-11d0-a285-00aa003049e2"), MEMBERSHIP_PROPERTY_SET]),
    ("accountExpires", [uuid!("bf967915-0de6-11d0-a285-00aa003049e2"), RESTRICTIONS_PROPERTY_SET]),
    (
        "msDS-User-Account-Control-Computed",
        [uuid!("2cc4b836-b63f-4940-8d23-ea7acf06af56"), RESTRICTIONS_PROPERTY_SET],
    ),
];
const CHANGE_RIGHTS: i64 = 4;

const ALLOWED_CHILDREN_ATTR: &str = "allowedChildClassesEffective";
pub(crate) const ALLOWED_ATTRIBUTES_ATTR: &str = "allowedAttributesEffective";

pub(crate) async fn check(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    question: &RightsCheckParams<'_>,
) -> Result<RightsReport, LdapRequestError> {
    let wanted = ["tokenGroups", "configurationNamingContext", versions::SCHEMA_CONTEXT_ATTR];
    let root = connection.read("", filter::ANY_OBJECT, &wanted).await?;
    let token = root.iter().flat_map(|root| root.values("tokenGroups")).map(<[u8]>::to_vec).collect();
    let mut look = RightsInspector {
        connection,
        token,
        conditional: None,
        profiles: question.profiles,
        realm: question.asked.realm,
        numbers: question.profiles.numbers(connection).await?,
        report: RightsReport {
            account: question.account.to_owned(),
            dc: origin.dc.to_owned(),
            users: 0,
            checks: Vec::new(),
            protected: Vec::new(),
            warnings: Vec::new(),
        },
    };
    look.warn_of_powerful_groups();
    let asked = question.asked;
    if question.is_global_catalog {
        look.at_object(AccessRight::ChangeUsers, question.base, RightStatus::Missing);
    }
    if asked.profile_size > 0 {
        let schema =
            root.as_ref().and_then(|root| root.text(versions::SCHEMA_CONTEXT_ATTR)).unwrap_or_default();
        look.attribute_size(question.base, schema, asked.profile_size).await?;
    }
    for place in &asked.below {
        let users = look.list(place, Scope::Subtree, filter::USER, SAMPLE_SIZE, USER_ATTRIBUTES).await?;
        look.users(place, &users);
    }
    for name in &asked.users {
        match find::find(dialect, connection, origin, question.base, name).await? {
            UserLookup::One(user) => {
                let users = look.list(&user.dn, Scope::Base, filter::USER, 1, USER_ATTRIBUTES).await?;
                look.users(&user.dn, &users);
            }
            UserLookup::NotFound => look.warn(format!("no user is called {name}")),
            UserLookup::Ambiguous => look.warn(format!("more than one user is called {name}")),
        }
    }
    look.password_settings().await?;
    for container in &asked.containers {
        look.container(container).await?;
    }
    if let Some(mirror) = &asked.mirror {
        look.mirror(mirror).await?;
    }
    if !question.push_sites.is_empty() {
        let forest =
            root.as_ref().and_then(|root| root.text("configurationNamingContext")).unwrap_or_default();
        look.pushes(question.push_sites, forest).await?;
    }
    Ok(look.report)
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
    /// An object on which a conditional entry decides about a right. It is cleared once its warning is written.
    conditional: Option<String>,
    profiles: &'a ProfileAttributes,
    realm: Option<RealmId>,
    numbers: Vec<Option<AttributeNumber>>,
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
    async fn attribute_size(
        &mut self,
        at: &DistinguishedName,
        schema: &str,
        needed: u32,
    ) -> Result<(), LdapRequestError> {
        let Some(attribute) = self.profiles.names().next().map(str::to_owned) else { return Ok(()) };
        let Some(room) = versions::longest(self.connection, schema, &attribute).await? else { return Ok(()) };
        if room < i64::from(needed) {
            self.warn(format!(
                "{attribute} takes {room} characters and a profile needs about {needed}, so no user could register"
            ));
            self.at_object(AccessRight::KeepProfile(attribute), at, RightStatus::Missing);
        }
        Ok(())
    }

    async fn list(
        &mut self,
        at: &DistinguishedName,
        scope: Scope,
        filter: &str,
        limit: i32,
        attributes: &[&str],
    ) -> Result<Vec<LdapEntry>, LdapRequestError> {
        let control = security::list_only();
        let found =
            self.connection.search_with(at.as_str(), scope, filter, attributes, limit, vec![control]).await;
        match found {
            Err(LdapRequestError::Refused(result)) if result.rc == 32 => Ok(Vec::new()),
            other => other,
        }
    }

    fn users(&mut self, at: &DistinguishedName, users: &[LdapEntry]) {
        if users.is_empty() {
            self.warn(format!("{at}: there are no users, or the account may not see them"));
        }
        let (protected, users): (Vec<_>, Vec<_>) =
            users.iter().partition(|user| user.number("adminCount").is_some_and(|count| count > 0));
        self.report
            .protected
            .extend(protected.iter().filter_map(|user| DistinguishedName::parse(user.dn()).ok()));
        if protected.iter().any(|user| self.may_reset(user) == RightStatus::Held) {
            self.warn(format!("{at}: the account may reset passwords of users whom the domain protects"));
        }
        if users
            .iter()
            .any(|user| user.number("sDRightsEffective").is_some_and(|bits| bits & CHANGE_RIGHTS != 0))
        {
            self.warn(format!("{at}: the account may change the rights on users, and so grant itself any"));
        }
        self.report.users += u32::try_from(users.len()).unwrap_or(u32::MAX);
        let readable = |user: &LdapEntry| {
            held(
                user.guid().is_some()
                    && user.text("sAMAccountName").is_some()
                    && user.number("userAccountControl").is_some(),
            )
        };
        self.of_users(AccessRight::ReadUser, at, &users, readable);
        if users.is_empty() {
            // Without a user to check, the right is unknown.
            self.at_object(AccessRight::ReadUser, at, RightStatus::Unknown);
        }
        let resets: Vec<_> = users.iter().map(|user| self.may_reset(user)).collect();
        self.note(AccessRight::ResetPassword, at, &users, &resets);
        for (attribute, ids) in REQUIRED_READ_ATTRS {
            let reads: Vec<_> =
                users.iter().map(|user| self.granted(user, READ_PROPERTY, &ids, class_of(user))).collect();
            self.note(AccessRight::Read(attribute.to_owned()), at, &users, &reads);
        }
        self.warn_of_condition(at);
        for attribute in
            ["lockoutTime", "pwdLastSet", "userAccountControl"].into_iter().chain(self.profiles.names())
        {
            let right = AccessRight::Write(attribute.to_owned());
            self.of_users(right, at, &users, |user| held(names(user, ALLOWED_ATTRIBUTES_ATTR, attribute)));
        }
        self.versions(at, &users);
    }

    /// A missing version only causes a warning, since the product works without it.
    fn versions(&mut self, at: &DistinguishedName, users: &[&LdapEntry]) {
        let hidden: Vec<_> = self
            .profiles
            .names()
            .zip(&self.numbers)
            .filter(|(_, number)| users.iter().any(|user| versions::of(user, **number).is_none()))
            .map(|(name, number)| match number {
                Some(_) => format!("{name}: the account may not read {} of users", versions::METADATA_ATTR),
                None => format!("{name}: the domain's schema does not reveal its replication id"),
            })
            .collect();
        for why in hidden {
            self.warn(format!("{at}: an earlier profile that is restored by hand stays undetected in {why}"));
        }
    }

    fn of_users(
        &mut self,
        right: AccessRight,
        at: &DistinguishedName,
        users: &[&LdapEntry],
        standing: impl Fn(&LdapEntry) -> RightStatus,
    ) {
        let standings: Vec<_> = users.iter().map(|user| standing(user)).collect();
        self.note(right, at, users, &standings);
    }

    /// Adds one line to the report for all users, or all points, of a place.
    fn note(
        &mut self,
        right: AccessRight,
        at: &DistinguishedName,
        users: &[&LdapEntry],
        standings: &[RightStatus],
    ) {
        let worst =
            [RightStatus::Missing, RightStatus::Unknown].into_iter().find(|bad| standings.contains(bad));
        let Some(standing) = worst.or((!users.is_empty()).then_some(RightStatus::Held)) else { return };
        let lacking = standings.iter().filter(|one| **one != RightStatus::Held).count();
        let example =
            users.iter().zip(standings).find(|(_, one)| **one == standing && **one != RightStatus::Held);
        self.report.checks.push(RightCheck {
            right,
            at: at.clone(),
            standing,
            lacking: u32::try_from(lacking).unwrap_or(u32::MAX),
            example: example.and_then(|(user, _)| DistinguishedName::parse(user.dn()).ok()),
        });
    }

    fn at_object(&mut self, right: AccessRight, at: &DistinguishedName, standing: RightStatus) {
        self.report.checks.push(RightCheck { right, at: at.clone(), standing, lacking: 0, example: None });
    }

    fn warn_of_condition(&mut self, at: &DistinguishedName) {
        if let Some(dn) = self.conditional.take() {
            self.warn(format!(
                "{at}: a conditional entry decides about a right of the account, for instance on {dn}. \
                 Only the domain controller can evaluate it; grant the right without a condition"
            ));
        }
    }

    fn may_reset(&mut self, user: &LdapEntry) -> RightStatus {
        self.granted(user, CONTROL_ACCESS, &[RESET_PASSWORD_RIGHT], class_of(user))
    }

    fn granted(&mut self, entry: &LdapEntry, mask: u32, objects: &[Uuid], class: Uuid) -> RightStatus {
        let descriptor = entry.values(DESCRIPTOR_ATTR).first().copied().and_then(SecurityDescriptor::parse);
        match descriptor {
            Some(descriptor) if !self.token.is_empty() => {
                match descriptor.grants(&self.token, mask, objects, class) {
                    AccessDecision::Allowed => RightStatus::Held,
                    AccessDecision::Denied => RightStatus::Missing,
                    AccessDecision::Conditional => {
                        self.conditional.get_or_insert_with(|| entry.dn().to_owned());
                        RightStatus::Unknown
                    }
                }
            }
            _ => RightStatus::Unknown,
        }
    }

    /// Checks that the account can read each password policy, and not only its name.
    async fn password_settings(&mut self) -> Result<(), LdapRequestError> {
        let name = format!("CN=Password Settings Container,CN=System,{}", self.connection.domain());
        let Ok(at) = DistinguishedName::parse(&name) else { return Ok(()) };
        let found =
            self.list(&at, Scope::Base, filter::ANY_OBJECT, 1, &["objectClass", DESCRIPTOR_ATTR]).await?;
        let standing = match found.as_slice() {
            [] => RightStatus::Missing,
            [container, ..] if container.text("objectClass").is_none() => RightStatus::Missing,
            [container, ..] => {
                let policies = self.list(
                    &at,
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
                    self.granted(container, LIST_CHILDREN, &[], Uuid::nil())
                } else {
                    held(policies.iter().all(reads))
                }
            }
        };
        self.at_object(AccessRight::ReadPasswordSettings, &at, standing);
        self.warn_of_condition(&at);
        Ok(())
    }

    /// Checks the right to push passwords to read-only controllers only where a site has one.
    async fn pushes(&mut self, sites: &[AdSite], forest: &str) -> Result<(), LdapRequestError> {
        let Ok(at) = DistinguishedName::parse(self.connection.domain()) else { return Ok(()) };
        let mut needed = vec![(AccessRight::PushChanges, SYNCHRONIZE_RIGHT)];
        for site in sites {
            let Ok(site) = DistinguishedName::parse(&format!("CN={site},CN=Sites,{forest}")) else {
                continue;
            };
            let found = self.list(&site, Scope::Subtree, filter::READ_ONLY_CONTROLLER, 1, &["objectClass"]);
            if !found.await?.is_empty() {
                needed.push((AccessRight::PushPasswords, SYNCHRONIZE_SECRETS_RIGHT));
                break;
            }
        }
        let found = self.list(&at, Scope::Base, filter::ANY_OBJECT, 1, &[DESCRIPTOR_ATTR]).await?;
        for (right, id) in needed {
            let standing = match found.first() {
                Some(domain) => self.granted(domain, CONTROL_ACCESS, &[id], DOMAIN_CLASS),
                None => RightStatus::Unknown,
            };
            self.at_object(right, &at, standing);
        }
        self.warn_of_condition(&at);
        Ok(())
    }

    async fn container(&mut self, at: &DistinguishedName) -> Result<(), LdapRequestError> {
        let found = self
            .list(at, Scope::Base, filter::ANY_OBJECT, 1, &[ALLOWED_CHILDREN_ATTR, DESCRIPTOR_ATTR])
            .await?;
        let Some(container) = found.first() else {
            self.warn(format!("{at} does not exist, or the account may not see it"));
            self.at_object(AccessRight::MakeConnectionPoint, at, RightStatus::Missing);
            return Ok(());
        };
        self.at_object(
            AccessRight::MakeConnectionPoint,
            at,
            held(names(container, ALLOWED_CHILDREN_ATTR, CONNECTION_POINT)),
        );
        self.own_points(at).await?;
        let removes = self.granted(container, DELETE_CHILD, &[CONNECTION_POINT_CLASS], Uuid::nil());
        self.at_object(AccessRight::RemoveConnectionPoint, at, removes);
        self.warn_of_condition(at);
        Ok(())
    }

    async fn own_points(&mut self, at: &DistinguishedName) -> Result<(), LdapRequestError> {
        let Some(realm) = self.realm else { return Ok(()) };
        let points = self
            .list(
                at,
                Scope::OneLevel,
                connection_points::SCP_FILTER,
                SAMPLE_SIZE,
                &["cn", ALLOWED_ATTRIBUTES_ATTR],
            )
            .await?;
        let is_own = |point: &&LdapEntry| {
            point.text("cn").is_some_and(|name| name.starts_with(&ConnectionPoint::names_begin(realm)))
        };
        let own: Vec<_> = points.iter().filter(is_own).collect();
        let written = [FENCE_ATTR, connection_points::KEYWORDS_ATTR, connection_points::BINDING_ATTR];
        let standings: Vec<_> = own
            .iter()
            .map(|point| {
                held(written.iter().all(|attribute| names(point, ALLOWED_ATTRIBUTES_ATTR, attribute)))
            })
            .collect();
        self.note(AccessRight::WriteConnectionPoints, at, &own, &standings);
        Ok(())
    }

    async fn mirror(&mut self, at: &DistinguishedName) -> Result<(), LdapRequestError> {
        let standing = match self
            .list(at, Scope::Base, filter::ANY_OBJECT, 1, &[ALLOWED_ATTRIBUTES_ATTR])
            .await?
            .first()
        {
            Some(object) => held(
                [FENCE_ATTR, DOCUMENT_ATTR]
                    .iter()
                    .all(|attribute| names(object, ALLOWED_ATTRIBUTES_ATTR, attribute)),
            ),
            None => {
                self.warn(format!(
                    "{at} does not exist, or the account may not see it; if it exists, grant Read and Write on it"
                ));
                match at.as_str().split_once(',').and_then(|(_, above)| DistinguishedName::parse(above).ok())
                {
                    Some(above) => {
                        let found = self
                            .list(&above, Scope::Base, filter::ANY_OBJECT, 1, &[ALLOWED_CHILDREN_ATTR])
                            .await?;
                        held(
                            found
                                .first()
                                .is_some_and(|above| names(above, ALLOWED_CHILDREN_ATTR, CONNECTION_POINT)),
                        )
                    }
                    None => RightStatus::Missing,
                }
            }
        };
        self.at_object(AccessRight::WriteMirror, at, standing);
        Ok(())
    }
}

pub(crate) fn class_of(user: &LdapEntry) -> Uuid {
    let is_person = user.texts("objectClass").iter().any(|class| class.eq_ignore_ascii_case("inetOrgPerson"));
    if is_person { INET_ORG_PERSON_CLASS } else { USER_CLASS }
}

pub(crate) fn held(is_held: bool) -> RightStatus {
    if is_held { RightStatus::Held } else { RightStatus::Missing }
}

/// Whether this name is among the values of the attribute `list`.
pub(crate) fn names(entry: &LdapEntry, list: &str, name: &str) -> bool {
    entry.texts(list).iter().any(|listed| listed.eq_ignore_ascii_case(name))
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

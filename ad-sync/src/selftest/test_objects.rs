//! Creates and deletes the users and groups of a self-test.
//!
//! An object is deleted only if it lies directly in the test's OU, and has both the name's prefix and the description as its mark.

use crate::conformance::{Fixture, KnownUser, PasswordSource, Violation, described};
use crate::connection::{Connection, filter};
use crate::error::Fault;
use crate::pool::{Pool, Prefer};
use crate::users::dialect::{Dialect, Origin, TestUser, single};
use crate::users::find;
use ldap3::Scope;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{DistinguishedName, DomainPasswordRules};
use passquorum_domain::ports::{DirectoryError, DirectoryReason, SelfTestRequest};
use passquorum_domain::types::ids::ConnectionId;
use std::sync::Arc;

const PREFIX: &str = "pqtest-";
const MARK: &str = "Created by passquorum directory selftest, which also deletes it.";
/// No email is delivered there (RFC 2606).
const MAIL_DOMAIN: &str = "selftest.invalid";
const CREATED: &str = super::SET_UP.expected;

pub(super) struct TestObjects<'a> {
    /// Bound as the account that creates them.
    pub(super) pool: Arc<Pool>,
    pub(super) ou: &'a DistinguishedName,
    /// Bound as the access account. Outside Windows only that one may be able to read the server's policy.
    pub(super) own: Arc<Pool>,
    pub(super) dialect: &'static dyn Dialect,
    pub(super) connection: ConnectionId,
}

/// The usual texts speak of the access account.
pub(super) fn failure(rule: &'static str, error: &DirectoryError) -> Violation {
    let advice = match error.reason {
        DirectoryReason::BindRefused => {
            "the controller refuses the account that creates the users; check its name and password"
        }
        DirectoryReason::AccessDenied => {
            "the account may not create and delete users and groups in the OU; delegate that"
        }
        DirectoryReason::NotFound => "the OU does not exist, or the account may not read it",
        DirectoryReason::PasswordPolicy | DirectoryReason::PasswordRule(_) => {
            "the domain refuses random passwords of the test; exempt the OU from its password filter"
        }
        _ => return Violation { rule, seen: described(error) },
    };
    Violation { rule, seen: advice.to_owned() }
}

/// What the users of one run share.
struct Batch {
    /// The prefix with a random part, so that no name is that of another object.
    name: String,
    domain: String,

    passwords: PasswordSource,
}

impl Batch {
    fn account(&self, role: &str) -> String {
        format!("{}-{role}", self.name)
    }

    fn mail(&self, role: &str) -> String {
        format!("{}@{MAIL_DOMAIN}", self.account(role))
    }

    fn user(&self, role: &str) -> Result<KnownUser, Violation> {
        let account = self.account(role);
        let upn = format!("{account}@{}", self.domain);
        let mail = self.mail(role);
        Ok(KnownUser { account, upn, mail, password: self.passwords.good()? })
    }
}

impl TestObjects<'_> {
    async fn run<T, Fut>(
        &self,
        operation: &'static str,
        request: impl Fn(Connection) -> Fut,
    ) -> Result<T, DirectoryError>
    where
        Fut: Future<Output = Result<T, Fault>>,
    {
        self.pool.run(operation, Prefer::First, |lease| request(lease.connection)).await
    }

    async fn step<T, Fut>(
        &self,
        operation: &'static str,
        request: impl Fn(Connection) -> Fut,
    ) -> Result<T, Violation>
    where
        Fut: Future<Output = Result<T, Fault>>,
    {
        self.run(operation, request).await.map_err(|error| failure(CREATED, &error))
    }

    /// Also those of earlier runs. Returns how many it has deleted. One that is refused does not keep the others.
    pub(super) async fn remove_all(&self) -> Result<usize, DirectoryError> {
        let marked = &filter::described_as(self.dialect.schema(), MARK, PREFIX);
        let list = |connection: Connection| async move {
            connection.search(self.ou.as_str(), Scope::OneLevel, marked, &["objectGUID"], 1000).await
        };
        let found = self.run("list the test's objects", list).await?;
        let mut outcome = Ok(());
        for object in &found {
            let deleted = self
                .run("delete an object", |connection| async move { connection.delete(object.dn()).await })
                .await;
            // Replication may have been faster.
            outcome = outcome.and(deleted.or_else(|error| {
                if error.reason == DirectoryReason::NotFound { Ok(()) } else { Err(error) }
            }));
        }
        outcome.map(|()| found.len())
    }

    /// Also returns what kind of controller it is.
    pub(super) async fn create(
        &self,
        request: &SelfTestRequest<'_>,
    ) -> Result<(Fixture, PasswordSource, String), Violation> {
        let dialect = self.dialect;
        let kind = self
            .step("read the root entry", |connection| async move { dialect.describe(&connection).await })
            .await?;
        let mut seed = [0; 32];
        let mut name = [0; 4];
        request.entropy.fill(&mut seed);
        request.entropy.fill(&mut name);
        let mut batch = Batch {
            name: format!("{PREFIX}{:08x}", u32::from_le_bytes(name)),
            domain: self.ou.dns_domain().unwrap_or_default(),

            passwords: PasswordSource::new(seed),
        };
        // A PSO may apply to all users, so only a user shows the rules. This one is disabled, and needs no password.
        let sharing = batch.mail("both");
        let first = self.add_user(&KnownUser { mail: sharing.clone(), ..batch.user("one")? }, None).await?;
        let (rules, lockout_threshold, primary_group) = {
            let reader = if dialect.schema().is_of_microsoft() { &self.pool } else { &self.own };
            let read = reader.run("read the password rules", Prefer::First, |lease| {
                self.rules_of(lease.connection, &first)
            });
            read.await.map_err(|error| Violation { rule: CREATED, seen: described(&error) })?
        };
        batch.passwords.require(rules.min_length);
        self.add_user(&KnownUser { mail: sharing.clone(), ..batch.user("two")? }, None).await?;

        let [ordinary, changing, lockable, strict, nested, disabled, protected] =
            ["main", "chng", "lock", "upn", "nest", "off", "deny"].map(|role| batch.user(role));
        let ordinary = ordinary?;
        let changing = changing?;
        let lockable = lockable?;
        let strict = strict?;
        let nested = nested?;
        let disabled = disabled?;
        let strict = KnownUser { upn: strict.mail.clone(), ..strict };
        let protected = KnownUser { mail: strict.upn.clone(), ..protected? };
        for user in [&ordinary, &changing, &lockable, &strict, &nested, &protected] {
            self.add_user(user, Some((&user.password, false))).await?;
        }
        self.add_user(&disabled, Some((&disabled.password, true))).await?;
        let protected_dn = &self.dn(&protected.account)?;
        let is_protected =
            self.run("protect a user", |connection| async move {
                dialect.protect(&connection, protected_dn).await
            })
            .await
            .is_ok();
        let inner_group = self.add_group(&batch.account("in"), &[self.dn(&nested.account)?]).await?;
        let outer_group = self
            .add_group(&batch.account("out"), &[self.dn(&ordinary.account)?, inner_group.clone()])
            .await?;
        let fixture = Fixture {
            other_group: self.add_group(&batch.account("else"), &[]).await?,
            protected: is_protected.then_some(protected),
            shared_mail: sharing,
            strict_rules: None,
            is_of_microsoft: dialect.schema().is_of_microsoft(),
            listed: Some(self.ou.clone()),
            // A profile is stored in base64, behind a short head.
            profile_bytes: (request.profile_size as usize * 3 / 4).saturating_sub(64).max(256),
            ordinary,
            changing,
            lockable,
            disabled,
            strict,
            nested,
            outer_group,
            inner_group,
            primary_group,
            rules,
            lockout_threshold,
        };
        Ok((fixture, batch.passwords, kind))
    }

    /// `logon` is the password, and whether the user is disabled. Without it the user is disabled too. The mark is part of the request
    /// that creates an object, so no object is ever without it.
    async fn add_user(
        &self,
        known: &KnownUser,
        logon: Option<(&Password, bool)>,
    ) -> Result<DistinguishedName, Violation> {
        let dn = self.dn(&known.account)?;
        let user = &TestUser {
            dn: &dn,
            account: &known.account,
            upn: &known.upn,
            password: logon.map(|(password, _)| password),
            is_disabled: logon.is_none_or(|(_, is_disabled)| is_disabled),
        };
        let common = || single([("description", MARK), ("mail", &known.mail)]);
        self.step("create an object", |connection| async move {
            self.dialect.add_user(&connection, user, common()).await
        })
        .await?;
        Ok(dn)
    }

    async fn add_group(
        &self,
        name: &str,
        members: &[DistinguishedName],
    ) -> Result<DistinguishedName, Violation> {
        let dn = self.dn(name)?;
        let place = dn.as_str();
        let attributes = &[self.dialect.group(name, &dn, members), single([("description", MARK)])].concat();
        self.step(
            "create an object",
            |connection| async move { connection.add(place, attributes.clone()).await },
        )
        .await?;
        Ok(dn)
    }

    /// A user's password rules, lockout threshold and primary group.
    async fn rules_of(
        &self,
        connection: Connection,
        user: &DistinguishedName,
    ) -> Result<(DomainPasswordRules, u32, Option<DistinguishedName>), Fault> {
        let dialect = self.dialect;
        let origin = Origin { connection: self.connection, dc: "" };
        let entry =
            connection.read(user.as_str(), dialect.schema().users, &find::record_attributes(dialect)).await?;
        let user = find::record(
            dialect,
            &connection,
            origin,
            &entry.ok_or(Fault::Because(DirectoryReason::NotFound))?,
        )
        .await?;
        Ok((
            dialect.rules(&connection, user.user.guid).await?,
            dialect.lockout_threshold(&connection, user.user.guid).await?,
            dialect.primary_group(&connection, &user).await?,
        ))
    }

    fn dn(&self, name: &str) -> Result<DistinguishedName, Violation> {
        DistinguishedName::parse(&format!("CN={name},{}", self.ou.as_str()))
            .map_err(|error| Violation { rule: CREATED, seen: error.to_string() })
    }
}

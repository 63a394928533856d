//! Creates and deletes the users and groups of a self-test.
//!
//! An object is deleted only if it lies directly in the test's OU, and has both the name's prefix and the description as its mark.

use crate::conformance::{ConformanceError, DirectoryFixture, FixtureUser, PasswordSource, describe_error};
use crate::connection::{AttributeChange, LdapConnection, filter};
use crate::error::LdapRequestError;
use crate::pool::{ControllerPreference, LdapPool};
use crate::users::dialect::{LdapDialect, ResponseOrigin, TestUser, single_valued};
use crate::users::find;
use ldap3::Scope;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{DistinguishedName, DomainPasswordRules};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, SelfTestRequest};
use passquorum_domain::types::ids::ConnectionId;
use std::sync::Arc;

const NAME_PREFIX: &str = "pqtest-";
const MARKER_DESCRIPTION: &str = "Created by passquorum directory selftest, which also deletes it.";
/// No email is delivered there (RFC 2606).
const EMAIL_DOMAIN: &str = "selftest.invalid";
const SETUP_RULE: &str = super::SETUP_CHECK.expected;

pub(super) struct TestObjects<'a> {
    /// Bound as the account that creates them.
    pub(super) creator_pool: Arc<LdapPool>,
    pub(super) ou: &'a DistinguishedName,
    /// Bound as the access account. Outside Windows only that one may be able to read the server's policy.
    pub(super) access_pool: Arc<LdapPool>,
    pub(super) dialect: &'static dyn LdapDialect,
    pub(super) connection: ConnectionId,
}

/// The usual texts speak of the access account.
pub(super) fn setup_error(rule: &'static str, error: &DirectoryError) -> ConformanceError {
    let advice = match error.reason {
        DirectoryErrorKind::BindRefused => {
            "the controller refuses the account that creates the users; check its name and password"
        }
        DirectoryErrorKind::AccessDenied => {
            "the account may not create and delete users and groups in the OU; delegate that"
        }
        DirectoryErrorKind::NotFound | DirectoryErrorKind::NoSuchBase => {
            "the OU does not exist, or the account may not read it"
        }
        DirectoryErrorKind::PasswordPolicy | DirectoryErrorKind::PasswordRule(_) => {
            "the domain refuses random passwords of the test; exempt the OU from its password filter"
        }
        _ => return ConformanceError { rule, observed: describe_error(error) },
    };
    ConformanceError { rule, observed: advice.to_owned() }
}

/// What the users of one run share.
struct TestUserBatch {
    /// The prefix with a random part, so that no name is that of another object.
    prefix: String,
    domain: String,

    passwords: PasswordSource,
}

impl TestUserBatch {
    fn account(&self, role: &str) -> String {
        format!("{}-{role}", self.prefix)
    }

    fn email(&self, role: &str) -> String {
        format!("{}@{EMAIL_DOMAIN}", self.account(role))
    }

    fn user(&self, role: &str) -> Result<FixtureUser, ConformanceError> {
        let account = self.account(role);
        let upn = format!("{account}@{}", self.domain);
        let email = self.email(role);
        Ok(FixtureUser { account, upn, email, password: self.passwords.generate()? })
    }
}

impl TestObjects<'_> {
    async fn run<T, Fut>(
        &self,
        operation: &'static str,
        request: impl Fn(LdapConnection) -> Fut + Sync,
    ) -> Result<T, DirectoryError>
    where
        T: Send,
        Fut: Future<Output = Result<T, LdapRequestError>> + Send,
    {
        self.creator_pool.run(operation, ControllerPreference::First, |lease| request(lease.connection)).await
    }

    async fn run_setup_step<T, Fut>(
        &self,
        operation: &'static str,
        request: impl Fn(LdapConnection) -> Fut + Sync,
    ) -> Result<T, ConformanceError>
    where
        T: Send,
        Fut: Future<Output = Result<T, LdapRequestError>> + Send,
    {
        self.run(operation, request).await.map_err(|error| setup_error(SETUP_RULE, &error))
    }

    /// OpenLDAP and 389 show that they are read-only only by refusing a change. This one is for an entry that does not exist.
    pub(super) async fn check_writable(&self) -> Result<(), DirectoryError> {
        if self.dialect.schema().is_microsoft() {
            return Ok(());
        }
        let dn = &format!("cn={NAME_PREFIX}absent,{}", self.ou.as_str());
        self.run("try a change", |connection| async move {
            // A referral for an OU of another server must not count as read-only.
            connection.search(self.ou.as_str(), Scope::Base, filter::ANY_OBJECT, &["1.1"], 1).await?;
            let change = AttributeChange::Delete("description", NAME_PREFIX.into());
            match connection.modify(dn, vec![change], Vec::new()).await {
                Err(LdapRequestError::Refused(_)) => Ok(()),
                outcome => outcome,
            }
        })
        .await
    }

    /// Also those of earlier runs. Returns how many it has deleted. One that is refused does not keep the others.
    pub(super) async fn remove_all(&self) -> Result<usize, DirectoryError> {
        let marker_filter = &filter::with_description(self.dialect.schema(), MARKER_DESCRIPTION, NAME_PREFIX);
        let list = |connection: LdapConnection| async move {
            connection.search(self.ou.as_str(), Scope::OneLevel, marker_filter, &["objectGUID"], 1000).await
        };
        let found = self.run("list the test's objects", list).await?;
        let mut outcome = Ok(());
        for object in &found {
            let deleted = self
                .run("delete an object", |connection| async move { connection.delete(object.dn()).await })
                .await;
            // Replication may have been faster.
            outcome = outcome.and(deleted.or_else(|error| {
                if error.reason == DirectoryErrorKind::NotFound { Ok(()) } else { Err(error) }
            }));
        }
        outcome.map(|()| found.len())
    }

    /// Also returns what kind of controller it is.
    pub(super) async fn create(
        &self,
        request: &SelfTestRequest<'_>,
    ) -> Result<(DirectoryFixture, PasswordSource, String), ConformanceError> {
        let dialect = self.dialect;
        let kind = self
            .run_setup_step("read the root entry", |connection| async move {
                dialect.describe_server(&connection).await
            })
            .await?;
        let lacks_ppolicy =
            self.run_setup_step("read the root entry", |connection| async move {
                connection.lacks_ppolicy().await
            })
            .await?;
        let mut seed = [0; 32];
        let mut name = [0; 4];
        request.entropy.fill(&mut seed);
        request.entropy.fill(&mut name);
        let mut batch = TestUserBatch {
            prefix: format!("{NAME_PREFIX}{:08x}", u32::from_le_bytes(name)),
            domain: self.ou.dns_domain().unwrap_or_default(),

            passwords: PasswordSource::new(seed),
        };
        // A PSO may apply to all users, so only a user shows the rules. This one is disabled, and needs no password.
        let shared_email = batch.email("both");
        let first =
            self.add_user(&FixtureUser { email: shared_email.clone(), ..batch.user("one")? }, None).await?;
        let (rules, lockout_threshold, primary_group) = {
            let reader = if dialect.schema().is_microsoft() { &self.creator_pool } else { &self.access_pool };
            let read = reader.run("read the password rules", ControllerPreference::First, |lease| {
                self.read_rules(lease.connection, &first)
            });
            read.await
                .map_err(|error| ConformanceError { rule: SETUP_RULE, observed: describe_error(&error) })?
        };
        batch.passwords.require_min_length(rules.min_length);
        self.add_user(&FixtureUser { email: shared_email.clone(), ..batch.user("two")? }, None).await?;

        let [ordinary, changing, lockable, strict, nested, disabled, protected] =
            ["main", "chng", "lock", "upn", "nest", "off", "deny"].map(|role| batch.user(role));
        let ordinary = ordinary?;
        let changing = changing?;
        let lockable = lockable?;
        let strict = strict?;
        let nested = nested?;
        let disabled = disabled?;
        let strict = FixtureUser { upn: strict.email.clone(), ..strict };
        let protected = FixtureUser { email: strict.upn.clone(), ..protected? };
        for user in [&ordinary, &changing, &lockable, &strict, &nested, &protected] {
            self.add_user(user, Some((&user.password, false))).await?;
        }
        self.add_user(&disabled, Some((&disabled.password, true))).await?;
        let protected_dn = &self.child_dn(&protected.account)?;
        let is_protected = self
            .run("protect a user", |connection| async move {
                dialect.deny_changes(&connection, protected_dn).await
            })
            .await
            .is_ok();
        let inner_group = self.add_group(&batch.account("in"), &[self.child_dn(&nested.account)?]).await?;
        let outer_group = self
            .add_group(&batch.account("out"), &[self.child_dn(&ordinary.account)?, inner_group.clone()])
            .await?;
        let fixture = DirectoryFixture {
            other_group: self.add_group(&batch.account("else"), &[]).await?,
            protected: is_protected.then_some(protected),
            shared_email,
            strict_rules: None,
            can_disable: !lacks_ppolicy,
            is_microsoft: dialect.schema().is_microsoft(),
            list_base: Some(self.ou.clone()),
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
        fixture_user: &FixtureUser,
        logon: Option<(&Password, bool)>,
    ) -> Result<DistinguishedName, ConformanceError> {
        let dn = self.child_dn(&fixture_user.account)?;
        let user = &TestUser {
            dn: &dn,
            account: &fixture_user.account,
            upn: &fixture_user.upn,
            password: logon.map(|(password, _)| password),
            is_disabled: logon.is_none_or(|(_, is_disabled)| is_disabled),
        };
        let common = || single_valued([("description", MARKER_DESCRIPTION), ("mail", &fixture_user.email)]);
        self.run_setup_step("create an object", |connection| async move {
            self.dialect.add_user(&connection, user, common()).await
        })
        .await?;
        Ok(dn)
    }

    async fn add_group(
        &self,
        name: &str,
        members: &[DistinguishedName],
    ) -> Result<DistinguishedName, ConformanceError> {
        let dn = self.child_dn(name)?;
        let dn_text = dn.as_str();
        let attributes = &[
            self.dialect.group_attributes(name, &dn, members),
            single_valued([("description", MARKER_DESCRIPTION)]),
        ]
        .concat();
        self.run_setup_step("create an object", |connection| async move {
            connection.add(dn_text, attributes.clone()).await
        })
        .await?;
        Ok(dn)
    }

    /// A user's password rules, lockout threshold and primary group.
    async fn read_rules(
        &self,
        connection: LdapConnection,
        user: &DistinguishedName,
    ) -> Result<(DomainPasswordRules, u32, Option<DistinguishedName>), LdapRequestError> {
        let dialect = self.dialect;
        let origin = ResponseOrigin { connection: self.connection, dc: "" };
        let entry = connection
            .read(user.as_str(), dialect.schema().user_filter, &find::record_attributes(dialect))
            .await?;
        let user = find::load_record(
            dialect,
            &connection,
            origin,
            &entry.ok_or(LdapRequestError::Reason(DirectoryErrorKind::NotFound))?,
        )
        .await?;
        Ok((
            dialect.password_rules(&connection, user.user.guid).await?,
            dialect.lockout_threshold(&connection, user.user.guid).await?,
            dialect.primary_group(&connection, &user).await?,
        ))
    }

    fn child_dn(&self, name: &str) -> Result<DistinguishedName, ConformanceError> {
        DistinguishedName::parse(&format!("CN={name},{}", self.ou.as_str()))
            .map_err(|error| ConformanceError { rule: SETUP_RULE, observed: error.to_string() })
    }
}

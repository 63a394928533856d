//! The rules that every `Directory` must keep, as a test suite. It runs on the demonstration directory, on a fake, and on real domain
//! controllers, also on a customer's ([`crate::selftest`]). So it follows the domain's own password rules, and no password is a constant.
//!
//! [`container::verify`] does the same for the storage container. Each run changes the users of the [`DirectoryFixture`], so it
//! needs a fresh directory.

mod accounts;
pub mod container;
mod lists;
mod names;
mod objects;
mod password_source;
mod passwords;
mod profiles;
mod search;

pub(crate) use password_source::PasswordSource;

use futures::future::BoxFuture;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    DistinguishedName, DomainPasswordRules, LoginName, RulesSource, UserRecord,
};
use passquorum_domain::ports::{
    Directory, DirectoryError, DirectoryErrorKind, PasswordCheck, ResetOptions, UserLookup,
};
use std::fmt;

/// A user in the directory under test.
#[derive(Debug, Clone)]
pub struct FixtureUser {
    pub account: String,
    pub upn: String,
    pub mail: String,
    /// The present password.
    pub password: Password,
}

/// The content of the directory under test. Each field needs a user of its own.
#[derive(Debug, Clone)]
pub struct DirectoryFixture {
    pub ordinary: FixtureUser,
    /// An ordinary user whose password and profile the suite changes.
    pub changing: FixtureUser,
    /// An ordinary user whom the suite locks out.
    pub lockable: FixtureUser,
    pub disabled: FixtureUser,
    /// A user whose UPN is the mail address of this user and of another.
    pub strict: FixtureUser,
    /// A member of `inner_group` only.
    pub nested: FixtureUser,
    /// A user whom the access account may only read, if there is one.
    pub protected: Option<FixtureUser>,
    /// A mail address that two users have.
    pub shared_mail: String,
    /// The group that `ordinary` is a direct member of, and that `inner_group` is a member of.
    pub outer_group: DistinguishedName,
    /// The group between `nested` and `outer_group`.
    pub inner_group: DistinguishedName,
    /// The primary group of all users, if they have one.
    pub primary_group: Option<DistinguishedName>,
    /// Whether users have a UPN, and a reset alone leaves an account locked.
    pub is_of_microsoft: bool,
    /// A group that neither `ordinary` nor `nested` is in.
    pub other_group: DistinguishedName,
    /// The password rules for `ordinary`.
    pub rules: DomainPasswordRules,
    /// The rules of the PSO that applies to `strict`, if one does. Its minimum length must be more than that of `rules`.
    pub strict_rules: Option<DomainPasswordRules>,
    /// How many wrong passwords lock `lockable`; 0 if none do.
    pub lockout_threshold: u32,
    /// Lists are read below this object; without it, below the connection's search base.
    pub listed: Option<DistinguishedName>,
    /// The size of the largest profile that is written.
    pub profile_bytes: usize,
}

/// A broken rule.
#[derive(Debug, thiserror::Error)]
#[error("this rule must be kept: {rule}. Seen: {seen}")]
pub struct ConformanceError {
    pub rule: &'static str,
    /// Each name in it stands in quotation marks, as `Debug` writes it, so that a report can leave it out.
    pub seen: String,
}

/// How a check ended that broke no rule.
pub(crate) enum ConformanceOutcome {
    /// With what it saw.
    Passed(String),
    /// With the reason why this directory cannot show it.
    Skipped(&'static str),
}

type ConformanceResult = Result<ConformanceOutcome, ConformanceError>;

pub(crate) struct ConformanceCheck {
    pub(crate) name: &'static str,
    pub(crate) expected: &'static str,
    pub(crate) run: for<'a> fn(&'a ConformanceSuite<'a>) -> BoxFuture<'a, ConformanceResult>,
}

macro_rules! checks {
    ($($method:ident, $name:literal, $expected:literal;)*) => {
        &[$(ConformanceCheck { name: $name, expected: $expected, run: |suite| Box::pin(suite.$method()) }),*]
    };
}

/// In the order in which they must run: the first ones need the users as the fixture describes them.
pub(crate) const CHECKS: &[ConformanceCheck] = checks! {
    connection, "connection", "the access account binds over TLS";
    names, "names", "each name of a user finds that user only";
    searches, "search", "operators find users by parts of names";
    groups, "nested groups", "direct, nested and primary groups count";
    containers, "OUs", "a user belongs to each OU above";
    objects, "group search", "groups and OUs are found by name";
    lists, "lists", "each user is listed once, also by group";
    rules, "password rules", "the access account reads them";
    fine_grained_rules, "fine-grained rules", "a user's PSO is read and obeyed";
    profiles, "profiles", "read back whole; one of two writers wins";
    profile_versions, "profile versions", "a restored profile is noticed";
    resets, "reset", "the new password works";
    characters, "special characters", "accents, quotation marks and emoji work";
    poor_passwords, "poor password", "refused by the rules";
    forced_change, "forced change", "the next logon requires a change";
    changes, "change", "the new password works; a wrong old one is refused";
    history, "history", "a change to a former password is refused";
    history_of_resets, "history of resets", "a reset to a former password is refused";
    minimum_age, "minimum age", "a second change is refused; a reset works";
    lockout, "lockout", "locked at the threshold, and not before";
    unlock, "unlock", "the account works after an unlock only";
    disabled, "disabled account", "no logon until it is enabled";
    protected, "missing right", "refused as access denied; nothing changes";
};

/// Returns the names of the checks that this directory cannot show.
///
/// # Errors
/// The first broken rule.
pub async fn verify(
    directory: &dyn Directory,
    fixture: &DirectoryFixture,
) -> Result<Vec<&'static str>, ConformanceError> {
    let mut passwords = PasswordSource::new([0; 32]);
    passwords.require(fixture.rules.min_length);
    let suite = ConformanceSuite { directory, fixture, passwords: &passwords };
    let mut skipped = Vec::new();
    for check in CHECKS {
        if let ConformanceOutcome::Skipped(_) = (check.run)(&suite).await? {
            skipped.push(check.name);
        }
    }
    Ok(skipped)
}

pub(crate) struct ConformanceSuite<'a> {
    pub(crate) directory: &'a dyn Directory,
    pub(crate) fixture: &'a DirectoryFixture,
    pub(crate) passwords: &'a PasswordSource,
}

impl ConformanceSuite<'_> {
    async fn connection(&self) -> ConformanceResult {
        seen("a directory that works passes its own check", self.directory.check().await)?;
        passed("bound")
    }

    fn hides_policy(&self) -> bool {
        self.fixture.rules.source == RulesSource::Unreadable
    }

    /// Skips a check of a rule that the password policy lacks.
    fn without(&self, why: &'static str) -> ConformanceOutcome {
        ConformanceOutcome::Skipped(if self.hides_policy() {
            "the server does not show its password policy"
        } else {
            why
        })
    }

    async fn user(&self, user: &FixtureUser) -> Result<UserRecord, ConformanceError> {
        self.one(&user.account).await
    }

    async fn one(&self, name: &str) -> Result<UserRecord, ConformanceError> {
        let rule = "a user is found by account name, UPN and mail";
        match seen(rule, self.directory.find(&typed(name)?).await)? {
            UserLookup::One(record) => Ok(*record),
            other => Err(ConformanceError { rule, seen: format!("{other:?} for {name:?}") }),
        }
    }

    async fn password_is(
        &self,
        rule: &'static str,
        user: &UserRecord,
        password: &Password,
        expected: PasswordCheck,
    ) -> Result<(), ConformanceError> {
        same(rule, &seen(rule, self.directory.check_password(user, password).await)?, &expected)
    }
}

/// A reset that neither unlocks the account nor requires a change.
const PLAIN_RESET: ResetOptions = ResetOptions { unlock: false, must_change: false };

fn passed(observed: impl Into<String>) -> ConformanceResult {
    Ok(ConformanceOutcome::Passed(observed.into()))
}

/// Without the controller's name.
pub(crate) fn described(error: &DirectoryError) -> String {
    let code = error.ad_code.map(|code| format!(" ({code:#X})")).unwrap_or_default();
    format!("{}: {}{code}", error.operation, error.reason)
}

fn seen<T>(rule: &'static str, outcome: Result<T, DirectoryError>) -> Result<T, ConformanceError> {
    outcome.map_err(|error| ConformanceError { rule, seen: described(&error) })
}

fn same<T: PartialEq + fmt::Debug>(
    rule: &'static str,
    actual: &T,
    expected: &T,
) -> Result<(), ConformanceError> {
    if actual == expected {
        Ok(())
    } else {
        Err(ConformanceError { rule, seen: format!("{actual:?} instead of {expected:?}") })
    }
}

fn refused<T>(
    rule: &'static str,
    outcome: Result<T, DirectoryError>,
    reason: DirectoryErrorKind,
) -> Result<DirectoryError, ConformanceError> {
    match outcome {
        Err(error) if error.reason == reason => Ok(error),
        Err(error) => Err(ConformanceError { rule, seen: described(&error) }),
        Ok(_) => Err(ConformanceError { rule, seen: "it was accepted".to_owned() }),
    }
}

fn typed(name: &str) -> Result<LoginName, ConformanceError> {
    LoginName::parse(name)
        .map_err(|error| ConformanceError { rule: "names parse", seen: format!("{name:?}: {error}") })
}

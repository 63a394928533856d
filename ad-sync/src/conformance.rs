//! The rules that every `Directory` must keep, as a test suite. It runs on the demonstration directory, on a real
//! domain controller and on a fake. [`verify`] returns the first broken rule and what it saw instead.
//!
//! [`container::verify`] does the same for the storage container. Each run changes the users of the [`Fixture`], so it
//! needs a fresh directory.

mod accounts;
pub mod container;
mod lists;
mod names;
mod objects;
mod passwords;
mod profiles;
mod search;

use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{DistinguishedName, DomainPasswordRules, LoginName, UserRecord};
use passquorum_domain::ports::{
    Directory, DirectoryError, DirectoryReason, Found, PasswordCheck, ResetOptions,
};
use std::fmt;

/// A user in the directory under test.
#[derive(Debug, Clone)]
pub struct KnownUser {
    pub account: String,
    pub upn: String,
    pub mail: String,
    /// The present password.
    pub password: Password,
}

/// The content of the directory under test. Each field needs a user of its own.
#[derive(Debug, Clone)]
pub struct Fixture {
    pub ordinary: KnownUser,
    /// An ordinary user whose password and profile the suite changes.
    pub changing: KnownUser,
    /// An ordinary user whom the suite locks out.
    pub lockable: KnownUser,
    pub disabled: KnownUser,
    /// A user to whom a PSO applies. Another user has this user's UPN as mail address.
    pub strict: KnownUser,
    /// A member of `inner_group` only.
    pub nested: KnownUser,
    /// A user whom the access account may only read.
    pub protected: KnownUser,
    /// A mail address that two users have.
    pub shared_mail: String,
    /// The group that `ordinary` is a direct member of, and that `inner_group` is a member of.
    pub outer_group: DistinguishedName,
    /// The group between `nested` and `outer_group`.
    pub inner_group: DistinguishedName,
    pub primary_group: DistinguishedName,
    /// A group that neither `ordinary` nor `nested` is in.
    pub other_group: DistinguishedName,
    /// The password rules for `ordinary`.
    pub rules: DomainPasswordRules,
    /// The password rules for `strict`. The minimum length must be more than 12.
    pub strict_rules: DomainPasswordRules,
    /// How many wrong passwords lock an account.
    pub lockout_threshold: u32,
}

/// A broken rule.
#[derive(Debug, thiserror::Error)]
#[error("this rule must be kept: {rule}. Seen: {seen}")]
pub struct Violation {
    pub rule: &'static str,
    pub seen: String,
}

/// # Errors
/// The first broken rule.
pub async fn verify(directory: &dyn Directory, fixture: &Fixture) -> Result<(), Violation> {
    let suite = Suite { directory, fixture };
    seen("a directory that works passes its own check", directory.check().await)?;
    suite.names().await?;
    suite.searches().await?;
    suite.groups().await?;
    suite.containers().await?;
    suite.objects().await?;
    suite.lists().await?;
    suite.rules().await?;
    suite.profiles().await?;
    suite.resets().await?;
    suite.changes().await?;
    suite.lockout().await?;
    suite.disabled().await?;
    suite.protected().await
}

struct Suite<'a> {
    directory: &'a dyn Directory,
    fixture: &'a Fixture,
}

impl Suite<'_> {
    async fn user(&self, user: &KnownUser) -> Result<UserRecord, Violation> {
        self.one(&user.account).await
    }

    async fn one(&self, name: &str) -> Result<UserRecord, Violation> {
        let rule = "a user is found by account name, UPN and mail";
        match seen(rule, self.directory.find(&typed(name)?).await)? {
            Found::One(record) => Ok(*record),
            other => Err(Violation { rule, seen: format!("{name}: {other:?}") }),
        }
    }

    async fn password_is(
        &self,
        rule: &'static str,
        user: &UserRecord,
        password: &Password,
        expected: PasswordCheck,
    ) -> Result<(), Violation> {
        same(rule, &seen(rule, self.directory.check_password(user, password).await)?, &expected)
    }
}

/// A reset that neither unlocks the account nor requires a change.
const PLAIN: ResetOptions = ResetOptions { unlock: false, must_change: false };

fn seen<T>(rule: &'static str, outcome: Result<T, DirectoryError>) -> Result<T, Violation> {
    outcome.map_err(|error| Violation { rule, seen: format!("{error} ({error:?})") })
}

fn same<T: PartialEq + fmt::Debug>(rule: &'static str, actual: &T, expected: &T) -> Result<(), Violation> {
    if actual == expected {
        Ok(())
    } else {
        Err(Violation { rule, seen: format!("{actual:?} instead of {expected:?}") })
    }
}

fn refused<T: fmt::Debug>(
    rule: &'static str,
    outcome: Result<T, DirectoryError>,
    reason: DirectoryReason,
) -> Result<DirectoryError, Violation> {
    match outcome {
        Err(error) if error.reason == reason => Ok(error),
        other => Err(Violation { rule, seen: format!("{other:?} instead of {reason:?}") }),
    }
}

fn typed(name: &str) -> Result<LoginName, Violation> {
    LoginName::parse(name)
        .map_err(|error| Violation { rule: "names parse", seen: format!("{name}: {error}") })
}

fn password(text: &str) -> Result<Password, Violation> {
    Password::parse(text.to_owned())
        .map_err(|error| Violation { rule: "passwords parse", seen: error.to_string() })
}

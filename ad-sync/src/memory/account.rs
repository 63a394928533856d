//! One account: checks and sets passwords, counts wrong ones, and locks.

use super::MemoryResult;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    AccountStatus, DistinguishedName, DomainPasswordRules, RulesSource, UserRecord, UserRef, implicit_upn,
};
use passquorum_domain::policy::profile::ProfileValue;
use passquorum_domain::ports::logon_state::LogonState;
use passquorum_domain::ports::{AccessRight, BarredReason, DirectoryErrorKind, PasswordCheck};
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

/// The form in which a domain keeps passwords.
pub trait StoredPassword: Sized + Send + 'static {
    fn store(password: &Password) -> MemoryResult<Self>;

    fn verify(&self, password: &Password) -> bool;
}

/// In clear, for tests.
impl StoredPassword for String {
    fn store(password: &Password) -> MemoryResult<Self> {
        Ok(password.expose().to_owned())
    }

    fn verify(&self, password: &Password) -> bool {
        self.as_str() == password.expose()
    }
}

/// The domain's password and lockout policy. The demonstration's file holds it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MemoryPolicy {
    pub min_length: u32,
    pub complexity: bool,
    /// How many of the last passwords, including the present one, cannot be used again.
    pub history: u32,
    /// The number of wrong passwords that locks an account.
    pub lockout_threshold: u32,
    pub lockout_duration: Span,
    /// Without a wrong password for this long, their count starts again at zero.
    pub lockout_window: Span,
    /// The domain only reports the policy and the state of accounts, so that a test sees what the realm itself refuses.
    #[serde(skip)]
    pub is_lenient: bool,
}

impl Default for MemoryPolicy {
    fn default() -> Self {
        Self {
            min_length: 8,
            complexity: true,
            history: 5,
            lockout_threshold: 5,
            lockout_duration: Span::minutes(5),
            lockout_window: Span::minutes(5),
            is_lenient: false,
        }
    }
}

/// A fine-grained password policy. The demonstration's file holds it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MemoryPso {
    pub dn: DistinguishedName,
    pub min_length: u32,
}

#[derive(Clone)]
pub struct MemoryUser<P = String> {
    /// A lock in its status lasts until an unlock. Its `password_set` is updated only if it has one.
    pub record: UserRecord,
    pub password: P,
    /// The latest first.
    pub earlier_passwords: Vec<P>,
    pub wrong_passwords: u32,
    pub last_wrong_password: Option<Timestamp>,
    pub locked_at: Option<Timestamp>,
    pub pso: Option<MemoryPso>,
    /// The primary group and the direct ones.
    pub groups: Vec<DistinguishedName>,
    pub profile: Option<ProfileValue>,
    /// How often any program has written the profile.
    pub profile_version: u32,
    /// Whether the former attribute holds a profile.
    pub has_former: bool,
    /// Whether the profile attribute holds a note.
    pub has_note: bool,
    /// The attribute that another program uses.
    pub foreign_in: Option<String>,
    pub created: Option<Timestamp>,
    pub password_expires: Option<Timestamp>,
    pub has_logged_on: bool,
    /// employeeID.
    pub employee: Option<String>,
    /// Whether the domain refuses even the right password, as it does for members of Protected Users.
    pub is_restricted: bool,
    /// adminCount.
    pub is_protected: bool,
    /// Whether the access account may only read this user.
    pub is_read_only: bool,
    /// Single rights of a reset that the access account lacks.
    pub missing_rights: Vec<AccessRight>,
    pub may_change_password: bool,
    /// How the state at the other controllers differs.
    pub edit_logon_state: fn(&mut LogonState),
}

impl<P: StoredPassword> MemoryUser<P> {
    /// An ordinary user without groups and without an email address.
    #[must_use]
    pub fn new(user: UserRef, dn: DistinguishedName, account: &str, password: P) -> Self {
        Self {
            record: UserRecord {
                user,
                upn: implicit_upn(account, &dn),
                dn,
                account: account.to_owned(),
                display_name: account.to_owned(),
                email: None,
                status: AccountStatus::default(),
                password_set: None,
            },
            password,
            earlier_passwords: Vec::new(),
            wrong_passwords: 0,
            last_wrong_password: None,
            locked_at: None,
            pso: None,
            groups: Vec::new(),
            profile: None,
            profile_version: 0,
            has_former: false,
            has_note: false,
            foreign_in: None,
            created: None,
            password_expires: None,
            has_logged_on: false,
            employee: None,
            is_restricted: false,
            is_protected: false,
            is_read_only: false,
            missing_rights: Vec::new(),
            may_change_password: true,
            edit_logon_state: |_| {},
        }
    }

    pub(super) fn to_record(&self, policy: &MemoryPolicy, now: Timestamp) -> UserRecord {
        let mut record = self.record.clone();
        record.status.locked = self.is_locked(policy, now);
        if record.status.must_change_password && !policy.is_lenient {
            record.password_set = None;
        }
        record
    }

    pub(super) fn ensure_writable(&self) -> MemoryResult<()> {
        if self.is_read_only { Err(DirectoryErrorKind::AccessDenied) } else { Ok(()) }
    }

    fn is_locked(&self, policy: &MemoryPolicy, now: Timestamp) -> bool {
        self.record.status.locked || self.locked_at.is_some_and(|at| now.since(at) < policy.lockout_duration)
    }

    pub(super) fn unlock(&mut self) {
        self.record.status.locked = false;
        self.locked_at = None;
        self.wrong_passwords = 0;
    }

    /// Only a caller with the right password learns that the account is disabled.
    pub(super) fn bind(
        &mut self,
        password: &Password,
        policy: &MemoryPolicy,
        now: Timestamp,
    ) -> PasswordCheck {
        let status = if policy.is_lenient { AccountStatus::default() } else { self.record.status };
        if self.is_locked(policy, now) {
            PasswordCheck::Barred(BarredReason::Locked)
        } else if !self.try_password(password, policy, now) {
            PasswordCheck::Wrong
        } else if self.is_restricted {
            PasswordCheck::Barred(BarredReason::Restricted)
        } else if status.disabled {
            PasswordCheck::Barred(BarredReason::Disabled)
        } else if status.expired {
            PasswordCheck::Barred(BarredReason::Expired)
        } else if status.must_change_password {
            PasswordCheck::RightButMustChange
        } else {
            PasswordCheck::Right
        }
    }

    /// Checks the password of an account that is not locked, and counts a wrong one.
    fn try_password(&mut self, password: &Password, policy: &MemoryPolicy, now: Timestamp) -> bool {
        let was_locked = self.locked_at.take().is_some();
        let is_right = self.password.verify(password);
        if is_right {
            self.wrong_passwords = 0;
        } else if !policy.is_lenient {
            let restarts_count = was_locked
                || self.last_wrong_password.is_none_or(|last| now.since(last) >= policy.lockout_window);
            self.wrong_passwords = if restarts_count { 1 } else { self.wrong_passwords.saturating_add(1) };
            self.last_wrong_password = Some(now);
            self.locked_at = (self.wrong_passwords >= policy.lockout_threshold).then_some(now);
        }
        is_right
    }

    pub(super) fn password_rules(&self, policy: &MemoryPolicy) -> DomainPasswordRules {
        let (source, min_length) = match &self.pso {
            Some(pso) => (RulesSource::Pso(pso.dn.clone()), pso.min_length),
            None => (RulesSource::Domain, policy.min_length),
        };
        DomainPasswordRules {
            resets_skip_history: false,
            source,
            min_length,
            complexity: policy.complexity,
            history: policy.history,
            further: Vec::new(),
        }
    }

    pub(super) fn change_password(
        &mut self,
        old: &Password,
        new: &Password,
        policy: &MemoryPolicy,
        now: Timestamp,
    ) -> MemoryResult<()> {
        if self.is_locked(policy, now) && !policy.is_lenient {
            return Err(DirectoryErrorKind::AccountLocked);
        }
        if !self.try_password(old, policy, now) {
            return Err(DirectoryErrorKind::WrongPassword);
        }
        self.set_password(new, policy, now)
    }

    /// Sets a new password, or refuses one that breaks the rules.
    pub(super) fn set_password(
        &mut self,
        new: &Password,
        policy: &MemoryPolicy,
        now: Timestamp,
    ) -> MemoryResult<()> {
        if policy.is_lenient {
            self.password = P::store(new)?;
            return Ok(());
        }
        let is_long = new.expose().encode_utf16().count() >= self.password_rules(policy).min_length as usize;
        let is_simple =
            policy.complexity && !is_complex(new.expose(), &self.record.account, &self.record.display_name);
        let history = policy.history as usize;
        let is_used = std::iter::once(&self.password)
            .chain(&self.earlier_passwords)
            .take(history)
            .any(|earlier| earlier.verify(new));
        if !is_long || is_simple || is_used {
            return Err(DirectoryErrorKind::PasswordPolicy);
        }
        let old = std::mem::replace(&mut self.password, P::store(new)?);
        self.earlier_passwords.insert(0, old);
        self.earlier_passwords.truncate(history.saturating_sub(1));
        self.record.password_set = self.record.password_set.and(Some(now));
        self.record.status.must_change_password = false;
        Ok(())
    }
}

/// Requires three of the classes upper case, lower case, letters without case, digits and others, and none of the
/// user's names in the password (MS-SAMR 3.1.1.7.2).
fn is_complex(password: &str, account: &str, display_name: &str) -> bool {
    let has = |class: fn(char) -> bool| usize::from(password.chars().any(class));
    let classes = has(char::is_uppercase)
        + has(char::is_lowercase)
        + has(|c| c.is_alphabetic() && !c.is_uppercase() && !c.is_lowercase())
        + has(char::is_numeric)
        + has(|c| !c.is_alphanumeric());
    let folded = password.to_lowercase();
    let separators = [',', '.', '-', '_', ' ', '#', '\t'];
    let mut names = std::iter::once(account).chain(display_name.split(separators));
    classes >= 3 && !names.any(|name| name.chars().count() >= 3 && folded.contains(&name.to_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn complexity_is_three_classes_and_no_name() {
        let complex = |password| is_complex(password, "alice", "Alice Liddell");
        assert!(complex("Winter-Harbor-1"));
        assert!(complex("winter harbor 1"));
        assert!(complex("كلمة-السر-2025"));
        assert!(!complex("winterharbor1"));
        assert!(!complex("Winter-aLICE-1"));
        assert!(!complex("Liddell-Harbor-1"));
    }
}

//! Conformance rules for locked, disabled and protected accounts.

use super::{
    ConformanceError, ConformanceOutcome, ConformanceResult, ConformanceSuite, PLAIN_RESET, passed, refused,
    same, seen,
};
use passquorum_domain::directory::UserRecord;
use passquorum_domain::ports::{BarredReason, DirectoryErrorKind, PasswordCheck, ResetOptions};

const ACCOUNT_LOCKED: PasswordCheck = PasswordCheck::Barred(BarredReason::Locked);
/// More would look like an attack to those who watch the domain.
const MAX_WRONG_PASSWORDS: u32 = 50;

impl ConformanceSuite<'_> {
    fn without_lockout(&self) -> Option<ConformanceOutcome> {
        match self.fixture.lockout_threshold {
            0 => Some(self.without("the domain locks no account")),
            1..=MAX_WRONG_PASSWORDS => None,
            _ => Some(ConformanceOutcome::Skipped("it would take more than 50 wrong passwords")),
        }
    }

    pub(super) async fn lockout(&self) -> ConformanceResult {
        if let Some(skipped) = self.without_lockout() {
            return Ok(skipped);
        }
        let known = &self.fixture.lockable;
        let threshold = self.fixture.lockout_threshold;
        let user = self.user(known).await?;
        let rule = "the directory knows a threshold that is no higher than this user's";
        let strictest =
            seen(rule, self.directory.strictest_lockout().await)?.map(|lockout| lockout.threshold);
        if !self.hides_policy() {
            same(rule, &strictest.map(|strictest| strictest.max(threshold)), &Some(threshold))?;
        }
        self.lock_out(&user).await?;
        let rule = "a locked account does not take even the right password";
        self.password_is(rule, &user, &known.password, ACCOUNT_LOCKED).await?;
        passed(format!("locked after {threshold} wrong passwords"))
    }

    pub(super) async fn unlock(&self) -> ConformanceResult {
        if let Some(skipped) = self.without_lockout() {
            return Ok(skipped);
        }
        let known = &self.fixture.lockable;
        let user = self.user(known).await?;
        let rule = "an unlock ends the lockout";
        seen(rule, self.directory.unlock(&user.user).await)?;
        self.password_is(rule, &user, &known.password, PasswordCheck::Right).await?;
        same(rule, &seen(rule, self.directory.read(&user.user).await)?.status.locked, &false)?;

        self.lock_out(&user).await?;
        let (_, first) = self.renewed(known).await?;
        if self.fixture.is_of_microsoft {
            self.password_is("a reset alone leaves the account locked", &user, &first, ACCOUNT_LOCKED)
                .await?;
        } else {
            self.password_is(
                "on this kind of server every reset unlocks",
                &user,
                &first,
                PasswordCheck::Right,
            )
            .await?;
        }

        let rule = "a reset with an unlock leaves an account that works";
        let second = self.passwords.good()?;
        let options = ResetOptions { unlock: true, must_change: false };
        seen(rule, self.directory.reset_password(&user.user, &second, options).await)?;
        self.password_is(rule, &user, &second, PasswordCheck::Right).await?;
        passed("it does")
    }

    async fn lock_out(&self, user: &UserRecord) -> Result<(), ConformanceError> {
        let rule = "wrong passwords lock the account at the domain's threshold, and not before";
        let wrong = self.passwords.good()?;
        for _ in 0..self.fixture.lockout_threshold {
            same(rule, &seen(rule, self.directory.read(&user.user).await)?.status.locked, &false)?;
            self.password_is(rule, user, &wrong, PasswordCheck::Wrong).await?;
        }
        same(rule, &seen(rule, self.directory.read(&user.user).await)?.status.locked, &true)
    }

    pub(super) async fn disabled(&self) -> ConformanceResult {
        let known = &self.fixture.disabled;
        let user = self.user(known).await?;
        let rule = "a disabled account is found, and cannot log on";
        same(rule, &user.status.disabled, &true)?;
        self.password_is(rule, &user, &known.password, PasswordCheck::Barred(BarredReason::Disabled)).await?;

        let rule = "neither an unlock nor a reset enables an account";
        seen(rule, self.directory.unlock(&user.user).await)?;
        let new = self.passwords.good()?;
        let password = match self
            .directory
            .reset_password(&user.user, &new, ResetOptions { unlock: true, ..PLAIN_RESET })
            .await
        {
            Ok(()) => &new,
            outcome => {
                refused(rule, outcome, DirectoryErrorKind::AccountDisabled).map(|_| &known.password)?
            }
        };
        self.password_is(rule, &user, password, PasswordCheck::Barred(BarredReason::Disabled)).await?;
        same(rule, &seen(rule, self.directory.read(&user.user).await)?.status.disabled, &true)?;

        let rule = "an account that is enabled can log on, and can be enabled again";
        for _ in 0..2 {
            seen(rule, self.directory.enable(&user.user).await)?;
            same(rule, &seen(rule, self.directory.read(&user.user).await)?.status.disabled, &false)?;
        }
        self.password_is(rule, &user, password, PasswordCheck::Right).await?;
        passed("barred, then it works")
    }

    pub(super) async fn protected(&self) -> ConformanceResult {
        let Some(known) = &self.fixture.protected else {
            return Ok(ConformanceOutcome::Skipped("the test could not change the permissions of its users"));
        };
        let user = self.user(known).await?;
        let rule = "what the access account may not do is refused, and nothing is changed";
        let new = self.passwords.good()?;
        let denied = DirectoryErrorKind::AccessDenied;
        refused(rule, self.directory.reset_password(&user.user, &new, PLAIN_RESET).await, denied)?;
        refused(rule, self.directory.unlock(&user.user).await, denied)?;
        refused(rule, self.directory.set_must_change(&user.user).await, denied)?;
        let profile = passquorum_domain::types::blob::Blob::from(vec![1]).into();
        let held = seen(rule, self.directory.read_profile(&user.user).await)?;
        refused(rule, self.directory.write_profile(&user.user, &held, Some(&profile)).await, denied)?;
        self.password_is(rule, &user, &known.password, PasswordCheck::Right).await?;
        passed("access denied")
    }
}

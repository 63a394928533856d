//! Conformance rules for password resets and changes.
//!
//! No rule says that the replaced password stops working: a domain controller may accept it for another hour
//! (`OldPasswordAllowedPeriod` of Windows, `old password allowed period` of Samba).

use super::{
    ConformanceError, ConformanceOutcome, ConformanceResult, ConformanceSuite, FixtureUser, PLAIN_RESET,
    expect_eq, expect_error, expect_ok, passed,
};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{DomainPasswordAges, DomainPasswordRules, UserRecord};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, PasswordCheck, ResetOptions};

const SKIPPED_FOR_MIN_AGE: ConformanceOutcome =
    ConformanceOutcome::Skipped("the policy has a minimum age, and never demands a change");
const NO_HISTORY: &str = "the domain keeps no password history";

fn expect_policy_rejection(
    rule: &'static str,
    outcome: Result<(), DirectoryError>,
) -> Result<(), ConformanceError> {
    match outcome {
        Err(error) if error.reason.is_password_rejected() => Ok(()),
        other => expect_error(rule, other, DirectoryErrorKind::PasswordPolicy).map(drop),
    }
}

impl ConformanceSuite<'_> {
    /// The user with a new password, so that a check does not depend on how the one before has ended.
    pub(super) async fn renew_password(
        &self,
        fixture_user: &FixtureUser,
    ) -> Result<(UserRecord, Password), ConformanceError> {
        let user = self.find_user(fixture_user).await?;
        let new = self.passwords.generate()?;
        let rule = "a reset replaces the password";
        expect_ok(rule, self.directory.reset_password(&user.user, &new, PLAIN_RESET).await)?;
        Ok((user, new))
    }

    async fn read_ages(&self, user: &UserRecord) -> Result<DomainPasswordAges, ConformanceError> {
        expect_ok("the password's minimum age can be read", self.directory.password_ages(&user.user).await)
    }

    /// A password that must be changed has no minimum age. Returns whether the password can be changed now.
    async fn lift_minimum_age(&self, user: &UserRecord) -> Result<bool, ConformanceError> {
        if self.read_ages(user).await?.min_age.is_none() && !self.hides_policy() {
            return Ok(true);
        }
        match self.directory.set_must_change(&user.user).await {
            Err(error) if error.reason == DirectoryErrorKind::NeverDemanded => Ok(false),
            outcome => expect_ok("a change at the next logon can be required", outcome).map(|()| true),
        }
    }

    pub(super) async fn check_rules(&self) -> ConformanceResult {
        let rule = "the service account reads the user's password rules";
        let user = self.find_user(&self.fixture.ordinary).await?;
        let rules = expect_ok(rule, self.directory.password_rules(&user.user).await)?;
        expect_rules(rule, &rules, &self.fixture.rules)?;
        expect_eq(rule, &expect_ok(rule, self.directory.password_owner(&user.user).await)?.rules, &rules)?;
        let complexity = if rules.complexity { "on" } else { "off" };
        passed(format!("length {}, history {}, complexity {complexity}", rules.min_length, rules.history))
    }

    pub(super) async fn check_fine_grained_rules(&self) -> ConformanceResult {
        let Some(rules) = &self.fixture.strict_rules else {
            return Ok(ConformanceOutcome::Skipped("a PSO would have to be created outside the test's OU"));
        };
        let rule = "the rules of the user's PSO can be read";
        let user = self.find_user(&self.fixture.strict).await?;
        expect_rules(rule, &expect_ok(rule, self.directory.password_rules(&user.user).await)?, rules)?;
        expect_rules(rule, &expect_ok(rule, self.directory.password_owner(&user.user).await)?.rules, rules)?;
        let rule = "a reset obeys the user's PSO";
        let short = self.passwords.generate_with_length(rules.min_length.saturating_sub(1))?;
        expect_policy_rejection(rule, self.directory.reset_password(&user.user, &short, PLAIN_RESET).await)?;
        let long = self.passwords.generate_with_length(rules.min_length)?;
        expect_ok(rule, self.directory.reset_password(&user.user, &long, PLAIN_RESET).await)?;
        passed(format!("length {}", rules.min_length))
    }

    pub(super) async fn check_resets(&self) -> ConformanceResult {
        let fixture_user = &self.fixture.ordinary;
        let user = self.find_user(fixture_user).await?;
        let rule = "the present password is right, and another is wrong";
        self.expect_password(rule, &user, &fixture_user.password, PasswordCheck::Right).await?;
        self.expect_password(rule, &user, &self.passwords.generate()?, PasswordCheck::Wrong).await?;
        // Where one wrong password locks, this must not keep the others from running.
        let new = self.passwords.generate()?;
        let options = ResetOptions { unlock: self.fixture.lockout_threshold == 1, ..PLAIN_RESET };
        let rule = "a reset replaces the password";
        expect_ok(rule, self.directory.reset_password(&user.user, &new, options).await)?;
        self.expect_password(rule, &user, &new, PasswordCheck::Right).await?;
        passed("it works")
    }

    pub(super) async fn check_special_characters(&self) -> ConformanceResult {
        let rule = "a reset replaces the password, whatever characters it has";
        let user = self.find_user(&self.fixture.ordinary).await?;
        let new = self.passwords.generate_with_suffix("ü \"<&\\> 🔑")?;
        expect_ok(rule, self.directory.reset_password(&user.user, &new, PLAIN_RESET).await)?;
        self.expect_password(rule, &user, &new, PasswordCheck::Right).await?;
        passed("they work")
    }

    pub(super) async fn check_weak_passwords(&self) -> ConformanceResult {
        let rules = &self.fixture.rules;
        let short = (rules.min_length > 1).then(|| self.passwords.generate_with_length(rules.min_length - 1));
        let weak: Vec<_> =
            short.into_iter().chain(rules.complexity.then(|| self.passwords.generate_lower_case())).collect();
        if weak.is_empty() {
            return Ok(self.skip_for_policy("the domain has no rule on length or complexity"));
        }
        let (user, current) = self.renew_password(&self.fixture.ordinary).await?;
        for weak in weak {
            let rule = "a reset to a short or simple password is refused by the rules";
            let weak = weak?;
            expect_policy_rejection(
                rule,
                self.directory.reset_password(&user.user, &weak, PLAIN_RESET).await,
            )?;
        }
        self.expect_password("a refused reset changes nothing", &user, &current, PasswordCheck::Right)
            .await?;
        passed("refused by the rules")
    }

    pub(super) async fn check_forced_change(&self) -> ConformanceResult {
        let user = self.find_user(&self.fixture.ordinary).await?;
        let result = self.directory.set_must_change(&user.user).await;
        if result.is_err_and(|error| error.reason == DirectoryErrorKind::NeverDemanded) {
            return Ok(ConformanceOutcome::Skipped("the password policy never demands a change"));
        }
        let rule = "a reset can require a change at the next logon";
        let temporary = self.passwords.generate()?;
        let options = ResetOptions { unlock: true, must_change: true };
        expect_ok(rule, self.directory.reset_password(&user.user, &temporary, options).await)?;
        self.expect_password(rule, &user, &temporary, PasswordCheck::RightButMustChange).await?;
        let status = expect_ok(rule, self.directory.read_user(&user.user).await)?.status;
        expect_eq(rule, &status.must_change_password, &true)?;

        let rule = "a reset without that lets the user log on";
        let (_, permanent) = self.renew_password(&self.fixture.ordinary).await?;
        self.expect_password(rule, &user, &permanent, PasswordCheck::Right).await?;
        let rule = "a change at the next logon can be required at any time";
        expect_ok(rule, self.directory.set_must_change(&user.user).await)?;
        self.expect_password(rule, &user, &permanent, PasswordCheck::RightButMustChange).await?;
        passed("it does")
    }

    pub(super) async fn check_changes(&self) -> ConformanceResult {
        let fixture_user = &self.fixture.changing;
        let user = self.find_user(fixture_user).await?;
        let new = self.passwords.generate()?;
        if !self.lift_minimum_age(&user).await? {
            return Ok(SKIPPED_FOR_MIN_AGE);
        }
        let rule = "a change replaces the password";
        expect_ok(rule, self.directory.change_password(&user.user, &fixture_user.password, &new).await)?;
        self.expect_password(rule, &user, &new, PasswordCheck::Right).await?;

        self.lift_minimum_age(&user).await?;
        if self.fixture.rules.min_length > 1 {
            let rule = "a change to a short password is refused by the rules";
            let short = self.passwords.generate_with_length(self.fixture.rules.min_length - 1)?;
            expect_policy_rejection(rule, self.directory.change_password(&user.user, &new, &short).await)?;
        }
        let rule = "a change with a wrong old password is refused";
        let outcome = self
            .directory
            .change_password(&user.user, &self.passwords.generate()?, &self.passwords.generate()?)
            .await;
        expect_error(rule, outcome, DirectoryErrorKind::WrongPassword)?;
        passed("it works; a wrong old one is refused")
    }

    pub(super) async fn check_history(&self) -> ConformanceResult {
        if self.fixture.rules.history == 0 {
            return Ok(self.skip_for_policy(NO_HISTORY));
        }
        let (_, former) = self.renew_password(&self.fixture.nested).await?;
        let (user, current) = self.renew_password(&self.fixture.nested).await?;
        if !self.lift_minimum_age(&user).await? {
            return Ok(SKIPPED_FOR_MIN_AGE);
        }
        let rule = "a change to the present or a former password is refused by the rules";
        // The present password is the first of the history.
        for used in [&current, &former].into_iter().take(self.fixture.rules.history as usize) {
            expect_policy_rejection(rule, self.directory.change_password(&user.user, &current, used).await)?;
        }
        let rule = "after a refused change the password is as before";
        expect_ok(
            rule,
            self.directory.change_password(&user.user, &current, &self.passwords.generate()?).await,
        )?;
        passed("refused by the rules")
    }

    pub(super) async fn check_reset_history(&self) -> ConformanceResult {
        if self.fixture.rules.history == 0 {
            return Ok(self.skip_for_policy(NO_HISTORY));
        }
        if !self.read_ages(&self.find_user(&self.fixture.nested).await?).await?.resets_obey_history {
            return Ok(ConformanceOutcome::Skipped(
                "the controller lacks the control for policy hints, as Samba does",
            ));
        }
        let (user, current) = self.renew_password(&self.fixture.nested).await?;
        self.lift_minimum_age(&user).await?;
        let rule = "a reset to the present password is refused by the rules";
        expect_policy_rejection(
            rule,
            self.directory.reset_password(&user.user, &current, PLAIN_RESET).await,
        )?;
        passed("refused by the rules")
    }

    pub(super) async fn check_minimum_age(&self) -> ConformanceResult {
        if self.read_ages(&self.find_user(&self.fixture.nested).await?).await?.min_age.is_none() {
            return Ok(self.skip_for_policy("the domain has no minimum password age"));
        }
        let (user, recent) = self.renew_password(&self.fixture.nested).await?;
        let rule = "a change of a young password is refused by the rules";
        expect_policy_rejection(
            rule,
            self.directory.change_password(&user.user, &recent, &self.passwords.generate()?).await,
        )?;
        let rule = "a user who has forgotten a young password can still reset it";
        let new = self.passwords.generate()?;
        expect_ok(rule, self.directory.reset_password(&user.user, &new, PLAIN_RESET).await)?;
        self.expect_password(rule, &user, &new, PasswordCheck::Right).await?;
        passed("refused; a reset works")
    }
}

/// Whether resets skip the history is a property of the server, and no rule of the domain.
fn expect_rules(
    rule: &'static str,
    found: &DomainPasswordRules,
    expected: &DomainPasswordRules,
) -> Result<(), ConformanceError> {
    expect_eq(
        rule,
        found,
        &DomainPasswordRules { resets_skip_history: found.resets_skip_history, ..expected.clone() },
    )
}

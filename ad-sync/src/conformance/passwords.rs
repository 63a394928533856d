//! Conformance rules for password resets and changes.
//!
//! No rule says that the replaced password stops working: a domain controller may accept it for another hour
//! (`OldPasswordAllowedPeriod` of Windows, `old password allowed period` of Samba).

use super::{
    ConformanceError, ConformanceOutcome, ConformanceResult, ConformanceSuite, FixtureUser, PLAIN_RESET,
    passed, refused, same, seen,
};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{DomainPasswordAges, UserRecord};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, PasswordCheck, ResetOptions};

const SKIPPED_FOR_MIN_AGE: ConformanceOutcome =
    ConformanceOutcome::Skipped("the policy has a minimum age, and never demands a change");
const NO_HISTORY: &str = "the domain keeps no password history";

fn breaks_a_rule(rule: &'static str, outcome: Result<(), DirectoryError>) -> Result<(), ConformanceError> {
    match outcome {
        Err(error) if error.reason.refuses_password() => Ok(()),
        other => refused(rule, other, DirectoryErrorKind::PasswordPolicy).map(drop),
    }
}

impl ConformanceSuite<'_> {
    /// The user with a new password, so that a check does not depend on how the one before has ended.
    pub(super) async fn renewed(
        &self,
        known: &FixtureUser,
    ) -> Result<(UserRecord, Password), ConformanceError> {
        let user = self.user(known).await?;
        let new = self.passwords.good()?;
        let rule = "a reset replaces the password";
        seen(rule, self.directory.reset_password(&user.user, &new, PLAIN_RESET).await)?;
        Ok((user, new))
    }

    async fn ages(&self, user: &UserRecord) -> Result<DomainPasswordAges, ConformanceError> {
        seen("the password's minimum age can be read", self.directory.password_ages(&user.user).await)
    }

    /// A password that must be changed has no minimum age. Returns whether the password can be changed now.
    async fn lift_minimum_age(&self, user: &UserRecord) -> Result<bool, ConformanceError> {
        if self.ages(user).await?.least.is_none() && !self.hides_policy() {
            return Ok(true);
        }
        match self.directory.set_must_change(&user.user).await {
            Err(error) if error.reason == DirectoryErrorKind::NeverDemanded => Ok(false),
            outcome => seen("a change at the next logon can be required", outcome).map(|()| true),
        }
    }

    pub(super) async fn rules(&self) -> ConformanceResult {
        let rule = "the access account reads the user's password rules";
        let user = self.user(&self.fixture.ordinary).await?;
        let rules = seen(rule, self.directory.password_rules(&user.user).await)?;
        same(rule, &rules, &self.fixture.rules)?;
        same(rule, &seen(rule, self.directory.password_owner(&user.user).await)?.rules, &rules)?;
        let complexity = if rules.complexity { "on" } else { "off" };
        passed(format!("length {}, history {}, complexity {complexity}", rules.min_length, rules.history))
    }

    pub(super) async fn fine_grained_rules(&self) -> ConformanceResult {
        let Some(rules) = &self.fixture.strict_rules else {
            return Ok(ConformanceOutcome::Skipped("a PSO would have to be created outside the test's OU"));
        };
        let rule = "the rules of the user's PSO can be read";
        let user = self.user(&self.fixture.strict).await?;
        same(rule, &seen(rule, self.directory.password_rules(&user.user).await)?, rules)?;
        same(rule, &seen(rule, self.directory.password_owner(&user.user).await)?.rules, rules)?;
        let rule = "a reset obeys the user's PSO";
        let short = self.passwords.of_length(rules.min_length.saturating_sub(1))?;
        breaks_a_rule(rule, self.directory.reset_password(&user.user, &short, PLAIN_RESET).await)?;
        let long = self.passwords.of_length(rules.min_length)?;
        seen(rule, self.directory.reset_password(&user.user, &long, PLAIN_RESET).await)?;
        passed(format!("length {}", rules.min_length))
    }

    pub(super) async fn resets(&self) -> ConformanceResult {
        let known = &self.fixture.ordinary;
        let user = self.user(known).await?;
        let rule = "the present password is right, and another is wrong";
        self.password_is(rule, &user, &known.password, PasswordCheck::Right).await?;
        self.password_is(rule, &user, &self.passwords.good()?, PasswordCheck::Wrong).await?;
        // Where one wrong password locks, this must not keep the others from running.
        let new = self.passwords.good()?;
        let options = ResetOptions { unlock: self.fixture.lockout_threshold == 1, ..PLAIN_RESET };
        let rule = "a reset replaces the password";
        seen(rule, self.directory.reset_password(&user.user, &new, options).await)?;
        self.password_is(rule, &user, &new, PasswordCheck::Right).await?;
        passed("it works")
    }

    pub(super) async fn characters(&self) -> ConformanceResult {
        let rule = "a reset replaces the password, whatever characters it has";
        let user = self.user(&self.fixture.ordinary).await?;
        let new = self.passwords.ending_with("ü \"<&\\> 🔑")?;
        seen(rule, self.directory.reset_password(&user.user, &new, PLAIN_RESET).await)?;
        self.password_is(rule, &user, &new, PasswordCheck::Right).await?;
        passed("they work")
    }

    pub(super) async fn poor_passwords(&self) -> ConformanceResult {
        let rules = &self.fixture.rules;
        let short = (rules.min_length > 1).then(|| self.passwords.of_length(rules.min_length - 1));
        let poor: Vec<_> =
            short.into_iter().chain(rules.complexity.then(|| self.passwords.lower_case())).collect();
        if poor.is_empty() {
            return Ok(self.without("the domain has no rule on length or complexity"));
        }
        let (user, present) = self.renewed(&self.fixture.ordinary).await?;
        for poor in poor {
            let rule = "a reset to a short or simple password is refused by the rules";
            let poor = poor?;
            breaks_a_rule(rule, self.directory.reset_password(&user.user, &poor, PLAIN_RESET).await)?;
        }
        self.password_is("a refused reset changes nothing", &user, &present, PasswordCheck::Right).await?;
        passed("refused by the rules")
    }

    pub(super) async fn forced_change(&self) -> ConformanceResult {
        let user = self.user(&self.fixture.ordinary).await?;
        let demanded = self.directory.set_must_change(&user.user).await;
        if demanded.is_err_and(|error| error.reason == DirectoryErrorKind::NeverDemanded) {
            return Ok(ConformanceOutcome::Skipped("the password policy never demands a change"));
        }
        let rule = "a reset can require a change at the next logon";
        let temporary = self.passwords.good()?;
        let options = ResetOptions { unlock: true, must_change: true };
        seen(rule, self.directory.reset_password(&user.user, &temporary, options).await)?;
        self.password_is(rule, &user, &temporary, PasswordCheck::RightButMustChange).await?;
        let status = seen(rule, self.directory.read(&user.user).await)?.status;
        same(rule, &status.must_change_password, &true)?;

        let rule = "a reset without that lets the user log on";
        let (_, lasting) = self.renewed(&self.fixture.ordinary).await?;
        self.password_is(rule, &user, &lasting, PasswordCheck::Right).await?;
        let rule = "a change at the next logon can be required at any time";
        seen(rule, self.directory.set_must_change(&user.user).await)?;
        self.password_is(rule, &user, &lasting, PasswordCheck::RightButMustChange).await?;
        passed("it does")
    }

    pub(super) async fn changes(&self) -> ConformanceResult {
        let known = &self.fixture.changing;
        let user = self.user(known).await?;
        let new = self.passwords.good()?;
        if !self.lift_minimum_age(&user).await? {
            return Ok(SKIPPED_FOR_MIN_AGE);
        }
        let rule = "a change replaces the password";
        seen(rule, self.directory.change_password(&user.user, &known.password, &new).await)?;
        self.password_is(rule, &user, &new, PasswordCheck::Right).await?;

        self.lift_minimum_age(&user).await?;
        if self.fixture.rules.min_length > 1 {
            let rule = "a change to a short password is refused by the rules";
            let short = self.passwords.of_length(self.fixture.rules.min_length - 1)?;
            breaks_a_rule(rule, self.directory.change_password(&user.user, &new, &short).await)?;
        }
        let rule = "a change with a wrong old password is refused";
        let outcome = self
            .directory
            .change_password(&user.user, &self.passwords.good()?, &self.passwords.good()?)
            .await;
        refused(rule, outcome, DirectoryErrorKind::WrongPassword)?;
        passed("it works; a wrong old one is refused")
    }

    pub(super) async fn history(&self) -> ConformanceResult {
        if self.fixture.rules.history == 0 {
            return Ok(self.without(NO_HISTORY));
        }
        let (_, former) = self.renewed(&self.fixture.nested).await?;
        let (user, present) = self.renewed(&self.fixture.nested).await?;
        if !self.lift_minimum_age(&user).await? {
            return Ok(SKIPPED_FOR_MIN_AGE);
        }
        let rule = "a change to the present or a former password is refused by the rules";
        // The present password is the first of the history.
        for used in [&present, &former].into_iter().take(self.fixture.rules.history as usize) {
            breaks_a_rule(rule, self.directory.change_password(&user.user, &present, used).await)?;
        }
        let rule = "after a refused change the password is as before";
        seen(rule, self.directory.change_password(&user.user, &present, &self.passwords.good()?).await)?;
        passed("refused by the rules")
    }

    pub(super) async fn history_of_resets(&self) -> ConformanceResult {
        if self.fixture.rules.history == 0 {
            return Ok(self.without(NO_HISTORY));
        }
        if !self.ages(&self.user(&self.fixture.nested).await?).await?.resets_obey_history {
            return Ok(ConformanceOutcome::Skipped(
                "the controller lacks the control for policy hints, as Samba does",
            ));
        }
        let (user, present) = self.renewed(&self.fixture.nested).await?;
        self.lift_minimum_age(&user).await?;
        let rule = "a reset to the present password is refused by the rules";
        breaks_a_rule(rule, self.directory.reset_password(&user.user, &present, PLAIN_RESET).await)?;
        passed("refused by the rules")
    }

    pub(super) async fn minimum_age(&self) -> ConformanceResult {
        if self.ages(&self.user(&self.fixture.nested).await?).await?.least.is_none() {
            return Ok(self.without("the domain has no minimum password age"));
        }
        let (user, young) = self.renewed(&self.fixture.nested).await?;
        let rule = "a change of a young password is refused by the rules";
        breaks_a_rule(
            rule,
            self.directory.change_password(&user.user, &young, &self.passwords.good()?).await,
        )?;
        let rule = "a user who has forgotten a young password can still reset it";
        let new = self.passwords.good()?;
        seen(rule, self.directory.reset_password(&user.user, &new, PLAIN_RESET).await)?;
        self.password_is(rule, &user, &new, PasswordCheck::Right).await?;
        passed("refused; a reset works")
    }
}

//! *Authenticate with password*: a bind as the user. The attempt is counted first, also for an unknown name.

use super::{ActivityHandler, Sample};
use crate::attempt::Counted;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Texts, text};
use crate::run::{Context, StepResult, count_typed};
use crate::visitor::Form;
use crate::visitor::step_form::{Field, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::policy::workflow::PasswordAuthentication;
use passquorum_domain::ports::PasswordCheck;

#[async_trait]
impl ActivityHandler for PasswordAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with password"
    }

    fn key(&self) -> &'static str {
        "password"
    }

    fn about(&self) -> &'static str {
        "Asks for the domain password; wrong ones count towards the lockout."
    }

    fn part(&self) -> Option<Key> {
        Some(Key("part-password"))
    }

    async fn show(&self, _: &Context<'_>, _: Option<&Form>, texts: &Texts) -> Result<StepForm, Failure> {
        Ok(form(texts))
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepForm> {
        Some(form(sample.texts))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<StepResult, Failure> {
        let mut problems = Problems::default();
        let Some(password) = problems.take("password", form.password("password")) else {
            return Ok(StepResult::retry(problems));
        };
        match check(context, &password).await? {
            Checked::Right => Ok(StepResult::passed()),
            Checked::Wrong(counted) => {
                problems.add(
                    "password",
                    counted.left_after(text::WRONG_PASSWORD, context.policy()?, &context.app.ports)?,
                );
                Ok(StepResult::retry(problems))
            }
        }
    }
}

pub(super) fn form(texts: &Texts) -> StepForm {
    StepForm::new("AuthenticateWithPassword", texts.text("password-title"), texts)
        .saying(Paragraph::soft([texts.text("password-lead")]))
        .asking([Field::typed("password", texts.text("label-password"), Typing::Password)])
}

/// How a password check ended.
pub(crate) enum Checked {
    Right,
    /// The password is wrong, or the account cannot log on. A visitor without a proof must not learn which.
    Wrong(Counted),
}

/// Counts an attempt, tries the password, and reports how it ended.
pub(crate) async fn check(context: &Context<'_>, password: &Password) -> Result<Checked, Failure> {
    let ports = &context.app.ports;
    let counted = count_typed(context, Some(GuessableMethod::Password), [password.expose()]).await?;
    let right = match context.user() {
        None => false,
        Some(user) => {
            let directory = context.directory(user).await?;
            let record = directory.read(user).await?;
            let check = directory.check_password(&record, password).await?;
            matches!(check, PasswordCheck::Right | PasswordCheck::RightButMustChange)
        }
    };
    counted.decide(ports, right).await?;
    Ok(if right { Checked::Right } else { Checked::Wrong(counted) })
}

//! *Authenticate with password*: a bind as the user. The attempt is counted first, also for an unknown name.

use super::{ActivityHandler, PreviewContext};
use crate::attempt::CountedAttempt;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::run::{RunContext, StepResult, count_typed};
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepField, StepForm, TextInputKind};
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

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-password"))
    }

    async fn show(
        &self,
        _: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(form(texts))
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        Some(form(sample.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let mut problems = FieldErrors::default();
        let Some(password) = problems.take("password", form.password("password")) else {
            return Ok(StepResult::retry(problems));
        };
        match check(context, &password).await? {
            PasswordCheckOutcome::Correct => Ok(StepResult::passed()),
            PasswordCheckOutcome::Wrong(counted) => {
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
        .asking([StepField::typed("password", texts.text("label-password"), TextInputKind::Password)])
}

/// How a password check ended.
pub(crate) enum PasswordCheckOutcome {
    Correct,
    /// The password is wrong, or the account cannot log on. A visitor without a proof must not learn which.
    Wrong(CountedAttempt),
}

/// Counts an attempt, tries the password, and reports how it ended.
pub(crate) async fn check(
    context: &RunContext<'_>,
    password: &Password,
) -> Result<PasswordCheckOutcome, AppError> {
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
    Ok(if right { PasswordCheckOutcome::Correct } else { PasswordCheckOutcome::Wrong(counted) })
}

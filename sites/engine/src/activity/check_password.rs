//! *Authenticate with password*: a bind as the user. The attempt is counted first, also for an unknown name.

use super::{ActivityHandler, PreviewContext};
use crate::attempt::{CountedAttempt, failure};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::run::{RunContext, StepResult, count_attempt};
use crate::users::current_password;
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::policy::workflow::PasswordAuthentication;
use passquorum_domain::ports::PasswordCheck;
use passquorum_domain::types::time::Timestamp;

#[async_methods]
impl ActivityHandler for PasswordAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with password"
    }

    fn key(&self) -> &'static str {
        "password"
    }

    fn description(&self) -> &'static str {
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
        Ok(build_form(texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(build_form(context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let mut problems = FieldErrors::default();
        let Some(password) = problems.check("password", form.password("password")) else {
            return Ok(StepResult::retry(problems));
        };
        match verify_password(context, &password).await? {
            PasswordCheckOutcome::Correct { doubted_until } => {
                Ok(StepResult { password_doubted_until: doubted_until, ..StepResult::passed() })
            }
            PasswordCheckOutcome::Wrong(attempt) => {
                problems.add(
                    "password",
                    attempt.attempts_left_message(
                        text::WRONG_PASSWORD,
                        context.policy()?,
                        &context.app.ports,
                    )?,
                );
                Ok(StepResult::retry(problems))
            }
        }
    }
}

pub(super) fn build_form(texts: &Texts) -> StepForm {
    StepForm::new("AuthenticateWithPassword", texts.text("password-title"), texts)
        .with_text(Paragraph::muted([texts.text("password-lead")]))
        .with_fields([StepField::text_input(
            "password",
            texts.text("label-password"),
            TextInputKind::Password,
        )])
}

/// How a password check ended.
pub(crate) enum PasswordCheckOutcome {
    Correct {
        /// Set if the password may be one that was replaced.
        doubted_until: Option<Timestamp>,
    },
    /// The password is wrong, or the account cannot log on. A visitor without a proof must not learn which.
    Wrong(Box<CountedAttempt>),
}

/// Counts an attempt, tries the password, and reports how it ended.
pub(crate) async fn verify_password(
    context: &RunContext<'_>,
    password: &Password,
) -> Result<PasswordCheckOutcome, AppError> {
    let ports = &context.app.ports;
    let attempt = count_attempt(context, Some(GuessableMethod::Password), [password.expose()]).await?;
    let mut cause = failure::REFUSED;
    let mut directory_error = None;
    let mut doubted_until = None;
    let is_correct = match attempt.admit(context.user()) {
        None => false,
        Some(user) => {
            let directory = context.open_directory(user).await?;
            let record = directory.read_user(user).await?;
            // The result of the bind would tell operators whether a guess for a barred account was right.
            if record.status.locked {
                cause = failure::LOCKED;
            }
            let check =
                current_password::check(ports, context.config(), &*directory, &record, password).await;
            doubted_until = check.as_ref().ok().and_then(|(_, until)| *until);
            match check.map(|(check, _)| check) {
                Ok(
                    PasswordCheck::Right
                    | PasswordCheck::RightButMustChange
                    | PasswordCheck::RightButRestricted,
                ) => true,
                Ok(PasswordCheck::Wrong | PasswordCheck::Barred(_)) => false,
                Err(error) => {
                    cause = failure::DIRECTORY;
                    directory_error = Some(error);
                    false
                }
            }
        }
    };
    let detail = failure::detail(&context.audit_note(), &[failure::PASSWORD, cause]);
    attempt.commit_result(ports, (!is_correct).then_some(detail)).await?;
    match directory_error {
        // An unknown name gets no bind, so an error page after a refusal would show that this one exists.
        Some(error) if !error.is_server_trouble() => Err(error.into()),
        _ if is_correct => Ok(PasswordCheckOutcome::Correct { doubted_until }),
        _ => Ok(PasswordCheckOutcome::Wrong(Box::new(attempt))),
    }
}

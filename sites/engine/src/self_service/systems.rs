//! The connected systems on a run's last page, and further tries. No password is stored, so each try needs it typed again.

use super::outcome::EndPage;
use crate::activity::check_password::{self, PasswordCheckOutcome};
use crate::connected_systems::results::{SystemReport, SystemTries};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::run::{RunContext, proof_basis};
use crate::visitor::FormData;
use crate::visitor::step_form::{StepField, StepForm, TextInputKind};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::connected_systems::ConnectedSystem;
use passquorum_domain::state::ticket::{TicketResult, TicketState};

/// The field of the last page's form.
pub(super) const PASSWORD_FIELD: &str = "password";

async fn tries<'c>(context: &'c RunContext<'_>) -> Result<Vec<(&'c ConnectedSystem, SystemTries)>, AppError> {
    let ports = &context.app.ports;
    let main = context.password_ticket()?;
    let state = ports.current().await?;
    let of = |system| Ok((system, SystemTries::of(ports, &state, main, system)?));
    context.systems().into_iter().map(of).collect()
}

/// Adds the results to the last page. Returns whether another try is possible.
pub(super) async fn report(context: &RunContext<'_>, end: &mut EndPage) -> Result<bool, AppError> {
    if context.progress.delivered.is_none() {
        return Ok(false);
    }
    let tries = tries(context).await?;
    let texts = context.texts();
    end.systems =
        tries.iter().map(|(system, tries)| SystemReport::new(system, tries.result(), &texts)).collect();
    Ok(tries.iter().any(|(_, tries)| tries.may_be_repeated()))
}

pub(super) fn retry_form(texts: &Texts) -> StepForm {
    let mut field =
        StepField::typed(PASSWORD_FIELD, texts.text("label-new-password"), TextInputKind::Password);
    field.hints.push(texts.text("systems-retry"));
    StepForm::new("ConnectedSystems", texts.text("systems-title"), texts).asking([field])
}

/// Tries the failed systems again, if the form has the new password.
pub(super) async fn retry(context: &RunContext<'_>, form: &FormData) -> Result<FieldErrors, AppError> {
    let ports = &context.app.ports;
    let mut problems = FieldErrors::default();
    let password = problems.take(PASSWORD_FIELD, form.password(PASSWORD_FIELD));
    let Some((password, delivered)) = password.zip(context.progress.delivered) else { return Ok(problems) };
    proof_basis::verify_proved(context).await?;
    match check_password::check(context, &password).await? {
        PasswordCheckOutcome::Wrong(counted) => {
            problems.add(PASSWORD_FIELD, counted.left_after(text::WRONG_PASSWORD, context.policy()?, ports)?)
        }
        PasswordCheckOutcome::Correct if !delivered.may_be(ports, &password)? => {
            problems.add(PASSWORD_FIELD, MessageKey("systems-other-password"))
        }
        PasswordCheckOutcome::Correct => deliver(context, &password, SystemTries::may_be_repeated).await?,
    }
    Ok(problems)
}

/// Completes a step whose node stopped after the user's own directory had taken the password. Returns whether this form is that one.
pub(super) async fn resume(context: &RunContext<'_>, form: &FormData) -> Result<bool, AppError> {
    let Some(new) = form.password("new").ok().filter(|_| context.delivers()) else { return Ok(false) };
    let state = context.app.ports.current().await?;
    let main = context.password_ticket()?;
    let is_set = state
        .ticket(main)
        .is_some_and(|ticket| matches!(ticket.state, TicketState::Closed { result: TicketResult::Done, .. }));
    // The directory may still accept the old password.
    let is_old = form.password("current").is_ok_and(|current| current.expose() == new.expose());
    if !is_set
        || is_old
        || matches!(check_password::check(context, &new).await?, PasswordCheckOutcome::Wrong(_))
    {
        return Ok(false);
    }
    proof_basis::verify_proved(context).await?;
    deliver(context, &new, SystemTries::is_untried).await.map(|()| true)
}

async fn deliver(
    context: &RunContext<'_>,
    password: &Password,
    is_due: fn(&SystemTries) -> bool,
) -> Result<(), AppError> {
    let mut systems = Vec::new();
    for (system, tries) in tries(context).await? {
        systems.extend(is_due(&tries).then_some(system));
    }
    let accounts = context.find_accounts(systems).await?;
    context.delivery(password, &accounts).await?.deliver().await;
    Ok(())
}

//! The connected systems on a run's last page, and further tries. No password is stored, so each try needs it typed again.

use super::outcome::EndPage;
use crate::activity::check_password::{self, PasswordCheckOutcome};
use crate::connected_systems::results::{SystemReport, SystemResult, SystemTries};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::run::{RunContext, proof_basis};
use crate::visitor::FormData;
use crate::visitor::step_form::{StepField, StepForm, TextInputKind};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::connected_systems::ConnectedSystem;
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::ticket::{TicketResult, TicketState};

/// The field of the last page's form.
pub(super) const PASSWORD_FIELD: &str = "password";

fn load_tries<'c>(
    context: &'c RunContext<'_>,
    state: &RealmState,
) -> Result<Vec<(&'c ConnectedSystem, SystemTries)>, AppError> {
    let ports = &context.app.ports;
    let main_ticket = context.password_ticket()?;
    let with_tries = |system| Ok((system, SystemTries::load(ports, state, main_ticket, system)?));
    context.connected_systems().into_iter().map(with_tries).collect()
}

/// Adds the results to the last page. Returns whether another try is possible.
pub(super) fn add_results(
    context: &RunContext<'_>,
    state: &RealmState,
    consistency: Consistency,
    page: &mut EndPage,
) -> Result<bool, AppError> {
    if context.progress.delivered.is_none() {
        return Ok(false);
    }
    let tries = load_tries(context, state)?;
    let is_current = matches!(consistency, Consistency::Linearizable);
    let known_result = |tries: &SystemTries| match tries.result() {
        // This node may have missed the try that succeeded.
        result if result.is_failure() && !is_current => SystemResult::Unknown,
        result => result,
    };
    let texts = context.texts();
    page.systems =
        tries.iter().map(|(system, tries)| SystemReport::new(system, known_result(tries), &texts)).collect();
    Ok(is_current && tries.iter().any(|(_, tries)| tries.can_retry()))
}

pub(super) fn retry_form(texts: &Texts) -> StepForm {
    let mut field =
        StepField::text_input(PASSWORD_FIELD, texts.text("label-new-password"), TextInputKind::Password);
    field.hints.push(texts.text("systems-retry"));
    StepForm::new("ConnectedSystems", texts.text("systems-title"), texts).with_fields([field])
}

/// Tries the failed systems again, if the form has the new password.
pub(super) async fn retry_delivery(
    context: &RunContext<'_>,
    form: &FormData,
) -> Result<FieldErrors, AppError> {
    let ports = &context.app.ports;
    let mut problems = FieldErrors::default();
    let password = problems.check(PASSWORD_FIELD, form.password(PASSWORD_FIELD));
    let Some((password, delivered)) = password.zip(context.progress.delivered) else { return Ok(problems) };
    proof_basis::verify_after_proof(context).await?;
    match check_password::verify_password(context, &password).await? {
        PasswordCheckOutcome::Wrong(attempt) => problems.add(
            PASSWORD_FIELD,
            attempt.attempts_left_message(text::WRONG_PASSWORD, context.policy()?, ports)?,
        ),
        PasswordCheckOutcome::Correct { .. } if !delivered.may_match(ports, &password)? => {
            problems.add(PASSWORD_FIELD, MessageKey("systems-other-password"))
        }
        PasswordCheckOutcome::Correct { .. } => deliver(context, &password, SystemTries::can_retry).await?,
    }
    Ok(problems)
}

/// Completes a step whose node stopped after the user's own directory had taken the password. Returns whether this form is that one.
pub(super) async fn resume_delivery(context: &RunContext<'_>, form: &FormData) -> Result<bool, AppError> {
    let Some(new_password) = form.password("new").ok().filter(|_| context.delivers_password()) else {
        return Ok(false);
    };
    let state = context.app.ports.current_state().await?;
    let main_ticket = context.password_ticket()?;
    let is_set = state
        .ticket(main_ticket)
        .is_some_and(|ticket| matches!(ticket.state, TicketState::Closed { result: TicketResult::Done, .. }));
    // The directory may still accept the old password.
    let is_old = form.password("current").is_ok_and(|current| current.expose() == new_password.expose());
    if !is_set
        || is_old
        || matches!(
            check_password::verify_password(context, &new_password).await?,
            PasswordCheckOutcome::Wrong(_)
        )
    {
        return Ok(false);
    }
    proof_basis::verify_after_proof(context).await?;
    deliver(context, &new_password, SystemTries::is_untried).await.map(|()| true)
}

async fn deliver(
    context: &RunContext<'_>,
    password: &Password,
    is_due: fn(&SystemTries) -> bool,
) -> Result<(), AppError> {
    let mut systems = Vec::new();
    let state = context.app.ports.current_state().await?;
    for (system, tries) in load_tries(context, &state)? {
        systems.extend(is_due(&tries).then_some(system));
    }
    let accounts = context.find_accounts(systems).await?;
    context.prepare_delivery(password, &accounts).await?.deliver().await;
    Ok(())
}

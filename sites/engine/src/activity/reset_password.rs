//! *Reset password*: a new password without the old one, under the stricter of the policy's and the domain's rules.

use super::{ActivityHandler, PreviewContext, hooks, new_password};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password;
use crate::locale::{Message, MessageKey, Texts};
use crate::offline;
use crate::offline::{
    CHALLENGE_FIELD, COMPUTER_FIELD, OfflineChallenge, OfflineRequester, PendingResponse, PreparedResponse,
};
use crate::passwords::reset_write::ResetWrite;
use crate::passwords::{AcceptedPassword, CONTRADICTORY_RULES, UserRules};
use crate::run::RunSubject;
use crate::run::{RunContext, StepResult, TicketedOutcome, prepare_change};
use crate::settings::{Setting, SettingInput, setting};
use crate::visitor::FormData;
use crate::visitor::step_form::{Legend, StepField, StepFieldGroup, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::policy::workflow::ResetPassword;
use passquorum_domain::ports::ResetOptions;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_offline::code::ResponseCode;
use std::ops::ControlFlow;

#[async_methods]
impl ActivityHandler for ResetPassword {
    fn label(&self) -> &'static str {
        "Reset password"
    }

    fn key(&self) -> &'static str {
        "reset"
    }

    fn description(&self) -> &'static str {
        "Sets a new password without the old one."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[
                setting(
                    "unlock",
                    "Unlock the account too",
                    "Otherwise an account that the domain has locked stays locked until the domain unlocks it.",
                    SettingInput::Checkbox,
                ),
                setting(
                    "must_change",
                    "Require another change at the next logon",
                    "The new password then works for one logon only.",
                    SettingInput::Checkbox,
                ),
                setting(
                    "offline",
                    "Allow users to reset passwords offline",
                    "The user gets a response code to type on a computer that cannot reach the domain. That computer then accepts the new password. Name the groups of these computers on the page General.",
                    SettingInput::Checkbox,
                ),
            ]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-new-password"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        let unlocks = if self.unlock { ", unlock the account" } else { "" };
        let must_change =
            if self.must_change { ", and require another change at the next logon" } else { "" };
        Some(format!("Would set the new password{unlocks}{must_change}."))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        let rules = page_rules(context).await?;
        let Some(challenge) = &context.progress.offline else {
            return new_password::show(context, false, &rules, texts).await;
        };
        let page = new_password::show(context, false, &rules, &context.texts()).await?;
        Ok(with_offline_fields(self, context, page, challenge).prefill(input))
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        let rules = new_password::load_rules(context).await?;
        Ok(rules.is_contradictory().then_some(CONTRADICTORY_RULES))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(new_password::preview(false, context))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let user = context.require_user()?.clone();
        check_allowed(context).await?;
        let mut problems = FieldErrors::default();
        let challenge = read_challenge(self, context, form, &mut problems).await?;
        let Some(new) = new_password::parse(form, &mut problems).filter(|_| problems.is_empty()) else {
            return Ok(StepResult::retry(problems));
        };
        let directory = context.open_directory(&user).await?;
        // This comes before the rules: by the rule on history, a repeated form has a password that was used before.
        let pending = match prepare_offline(context, challenge, &new).await? {
            ControlFlow::Continue(pending) => pending,
            ControlFlow::Break(result) => return Ok(result),
        };

        let Some(accepted) = judge_password(context, &new, &mut problems).await? else {
            return Ok(StepResult::retry(problems));
        };
        spend_link(context, &user).await?;

        let reuse = accepted.reuse_refusal();
        let delivery = context.prepare_delivery(&new, context.connected_accounts().await?).await?;
        let options = ResetOptions { unlock: self.unlock, must_change: self.must_change };
        let ports = context.app.ports.clone();
        let write = ResetWrite {
            user,
            subject: context.subject(),
            options,
            is_privileged: matches!(&context.progress.subject, RunSubject::User { basis: Some(basis), .. } if !basis.is_ordinary),
            task_ends_at: Some(context.idle_deadline()),
        };
        let set_password = async move {
            accepted.set_with(write.run(&ports, &*directory, &new), &ports, &*directory).await?;
            Ok(offline::commit_response(pending, &ports).await)
        };
        let ticketed = prepare_change(context, TicketKind::Reset, set_password).await?;
        hooks::execute_ticketed(context, delivery.run_after(ticketed), |outcome| step_result(outcome, reuse))
            .await
    }

    fn retains_input(&self, field: &str) -> bool {
        [COMPUTER_FIELD, CHALLENGE_FIELD].contains(&field)
    }
}

/// The rules that the page shows. Fails if the user may not choose a password now.
async fn page_rules(context: &RunContext<'_>) -> Result<UserRules, AppError> {
    check_allowed(context).await?;
    let rules = new_password::load_rules(context).await?;
    rules.ensure_breach_list(context.app).await?;
    Ok(rules)
}

/// Calculates the response for the user's computer, if there is one. A repeated form or a refused challenge ends the step.
async fn prepare_offline(
    context: &RunContext<'_>,
    challenge: Option<OfflineChallenge>,
    new: &Password,
) -> Result<ControlFlow<StepResult, Option<Box<PendingResponse>>>, AppError> {
    let Some(challenge) = challenge else { return Ok(ControlFlow::Continue(None)) };
    let subject = context.subject();
    let run = context.progress.offline_response_key(&context.app.ports)?;
    let note = context.audit_note();
    let requester = OfflineRequester {
        actor: Actor::User(subject),
        user: &context.read_account().await?,
        subject,
        run,
        note,
    };
    let mut problems = FieldErrors::default();
    Ok(match offline::prepare_response(context.app, requester, &challenge, new, &mut problems).await? {
        Some(PreparedResponse::New(pending)) => ControlFlow::Continue(Some(pending)),
        Some(PreparedResponse::Repeated(_)) => ControlFlow::Break(StepResult::changed()),
        None => ControlFlow::Break(StepResult::retry(problems)),
    })
}

async fn judge_password(
    context: &RunContext<'_>,
    new: &Password,
    problems: &mut FieldErrors,
) -> Result<Option<AcceptedPassword>, AppError> {
    let rules = new_password::load_rules(context).await?;
    rules.validate(context.app, new, None, context.language(), problems).await
}

/// Spends the link for a first password, if the run began with one.
async fn spend_link(context: &RunContext<'_>, user: &UserRef) -> Result<(), AppError> {
    let ports = &context.app.ports;
    if let Some((secret, request)) = context.progress.link_redemption(ports)? {
        first_password::consume_link(ports, user, context.subject(), secret, request, &context.audit_note())
            .await?;
    }
    Ok(())
}

/// The step also fails if the password was set, but the response for the computer could not be committed.
fn step_result(
    outcome: TicketedOutcome<Result<Option<ResponseCode>, AppError>>,
    reuse: Option<Message>,
) -> StepResult {
    match outcome.split_value() {
        (_, Some(Err(error))) => StepResult::failed(error),
        (outcome, _) => new_password::step_result(outcome, reuse, false),
    }
}

fn is_offline(settings: &ResetPassword, context: &RunContext<'_>) -> bool {
    settings.offline
        && context.progress.offline.is_some()
        && context.config().general.offline_domain().is_some()
}

/// The computer that is to take the password. A program need not send again what it began the run with.
async fn read_challenge(
    settings: &ResetPassword,
    context: &RunContext<'_>,
    form: &FormData,
    problems: &mut FieldErrors,
) -> Result<Option<OfflineChallenge>, AppError> {
    if !is_offline(settings, context) {
        return Ok(None);
    }
    let challenge = if form.text(CHALLENGE_FIELD).is_some() {
        OfflineChallenge::from_form(form, problems)
    } else {
        context.progress.offline.clone()
    };
    let ports = &context.app.ports;
    // The last page would show a response for the password before.
    if challenge.is_none()
        && problems.is_empty()
        && offline::stored_response(
            ports,
            &*ports.current_state().await?,
            context.progress.offline_response_key(ports)?,
        )?
        .is_some()
    {
        problems.add(CHALLENGE_FIELD, MessageKey("offline-answered"));
    }
    Ok(challenge)
}

/// Adds what the user's computer shows, so that the user can correct it or go on without it.
fn with_offline_fields(
    settings: &ResetPassword,
    context: &RunContext<'_>,
    mut form: StepForm,
    challenge: &OfflineChallenge,
) -> StepForm {
    let texts = context.texts();
    if !is_offline(settings, context) {
        return form.with_text(texts.text("offline-not-for-you").into());
    }
    let field = |name, MessageKey(label), value| StepField {
        value,
        is_required: false,
        is_secret: false,
        ..StepField::text_input(name, texts.text(label), TextInputKind::Passcode).with_length(None, 255)
    };
    let computer_field = field(COMPUTER_FIELD, MessageKey("offline-computer"), challenge.0.to_string());
    let mut challenge_field =
        field(CHALLENGE_FIELD, MessageKey("offline-challenge"), challenge.1.to_string());
    challenge_field.hints.push(texts.text("offline-challenge-optional"));
    let legend = Some(Legend::Heading(texts.text("offline-legend")));
    form.groups.push(StepFieldGroup { legend, fields: vec![computer_field, challenge_field] });
    form
}

/// Why a user who may change their methods gets no password after that.
pub(crate) async fn find_refusal(context: &RunContext<'_>) -> Option<Message> {
    if !context.is_in_browser() || context.progress.link.is_some() {
        return None;
    }
    check_allowed(context).await.err().filter(|error| error.code == ErrorCode::Forbidden)?.message
}

pub(super) async fn check_allowed(context: &RunContext<'_>) -> Result<(), AppError> {
    context.require_notification().await?;
    new_password::check_may_change(context).await
}

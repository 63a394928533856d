//! *Reset password*: a new password without the old one, under the stricter of the policy's and the domain's rules.

use super::{ActivityHandler, PreviewContext, hooks, new_password};
use crate::configuration::settings::{Setting, SettingInput, setting};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password;
use crate::locale::{Message, MessageKey, Texts};
use crate::offline;
use crate::offline::{
    CHALLENGE_FIELD, COMPUTER_FIELD, OfflineChallenge, OfflineRequester, PendingResponse, PreparedResponse,
};
use crate::passwords::{AcceptedPassword, UserRules};
use crate::run::{RunContext, StepResult, TicketedOutcome, under_ticket};
use crate::visitor::FormData;
use crate::visitor::step_form::{Legend, StepField, StepFieldGroup, StepForm, TextInputKind};
use async_trait::async_trait;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::policy::workflow::ResetPassword;
use passquorum_domain::ports::ResetOptions;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_offline::code::ResponseCode;
use std::ops::ControlFlow;

#[async_trait]
impl ActivityHandler for ResetPassword {
    fn label(&self) -> &'static str {
        "Reset password"
    }

    fn key(&self) -> &'static str {
        "reset"
    }

    fn about(&self) -> &'static str {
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
                    "The user gets a response that a computer away from the network accepts with the new password. Name the groups of computers under General.",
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
        let then = if self.must_change { ", and require another change at the next logon" } else { "" };
        Some(format!("Would set the new password{unlocks}{then}."))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        let rules = page_rules(context).await?;
        let Some(challenge) = &context.progress.offline else {
            return new_password::page(context, false, &rules, texts).await;
        };
        let page = new_password::page(context, false, &rules, &context.texts()).await?;
        Ok(for_computer(self, context, page, challenge).filled_from(input))
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        Some(new_password::example(false, sample))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let user = context.known_user()?.clone();
        permit(context).await?;
        let mut problems = FieldErrors::default();
        let asked = asked(self, context, form, &mut problems).await?;
        let Some(new) = new_password::chosen(form, &mut problems).filter(|_| problems.is_empty()) else {
            return Ok(StepResult::retry(problems));
        };
        let directory = context.directory(&user).await?;
        // This comes before the rules: by the rule on history, a repeated form has a password that was used before.
        let pending = match prepare_offline(context, asked, &new).await? {
            ControlFlow::Continue(pending) => pending,
            ControlFlow::Break(result) => return Ok(result),
        };

        let Some(accepted) = judge_password(context, &new, &mut problems).await? else {
            return Ok(StepResult::retry(problems));
        };
        spend_link(context, &user).await?;

        let reuse = accepted.reuse();
        let delivery = context.delivery(&new, context.connected_accounts().await?).await?;
        let options = ResetOptions { unlock: self.unlock, must_change: self.must_change };
        let ports = context.app.ports.clone();
        let set_password = async move {
            accepted.set_by(directory.reset_password(&user, &new, options), &ports, &*directory).await?;
            Ok(offline::commit(pending, &ports).await)
        };
        let ticketed = under_ticket(context, TicketKind::Reset, set_password).await?;
        hooks::execute_ticketed(context, delivery.after(ticketed), |end| to_result(end, reuse)).await
    }

    fn shows_again(&self, field: &str) -> bool {
        [COMPUTER_FIELD, CHALLENGE_FIELD].contains(&field)
    }
}

/// The rules that the page shows. Fails if the user may not choose a password now.
pub(super) async fn page_rules(context: &RunContext<'_>) -> Result<UserRules, AppError> {
    permit(context).await?;
    let rules = new_password::rules_for(context).await?;
    rules.can_check(context.app).await?;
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
    let run = context.progress.response_name(&context.app.ports)?;
    let note = context.note();
    let asker =
        OfflineRequester { actor: Actor::User(subject), user: &context.account().await?, subject, run, note };
    let mut problems = FieldErrors::default();
    Ok(match offline::prepare(context.app, asker, &challenge, new, &mut problems).await? {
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
    let rules = new_password::rules_for(context).await?;
    rules.judge(context.app, new, None, context.language(), problems).await
}

/// Spends the link for a first password, if the run began with one.
async fn spend_link(context: &RunContext<'_>, user: &UserRef) -> Result<(), AppError> {
    let ports = &context.app.ports;
    if let Some((secret, request)) = context.progress.link_use(ports)? {
        first_password::spend(ports, user, context.subject(), secret, request, &context.note()).await?;
    }
    Ok(())
}

/// The step also fails if the password was set, but the response for the computer could not be committed.
fn to_result(
    end: TicketedOutcome<Result<Option<ResponseCode>, AppError>>,
    reuse: Option<Message>,
) -> StepResult {
    match end.apart() {
        (_, Some(Err(failure))) => StepResult::failed(failure),
        (end, _) => new_password::verdict(end, reuse),
    }
}

fn is_offline(settings: &ResetPassword, context: &RunContext<'_>) -> bool {
    settings.offline
        && context.progress.offline.is_some()
        && context.config().general.offline_domain().is_some()
}

/// The computer that is to take the password. A program need not send again what it began the run with.
async fn asked(
    settings: &ResetPassword,
    context: &RunContext<'_>,
    form: &FormData,
    problems: &mut FieldErrors,
) -> Result<Option<OfflineChallenge>, AppError> {
    if !is_offline(settings, context) {
        return Ok(None);
    }
    let asked = if form.text(CHALLENGE_FIELD).is_some() {
        OfflineChallenge::read(form, problems)
    } else {
        context.progress.offline.clone()
    };
    let ports = &context.app.ports;
    // The last page would show a response for the password before.
    if asked.is_none()
        && problems.is_empty()
        && offline::kept(ports, &*ports.current().await?, context.progress.response_name(ports)?)?.is_some()
    {
        problems.add(CHALLENGE_FIELD, MessageKey("offline-answered"));
    }
    Ok(asked)
}

/// Adds what the user's computer shows, so that the user can correct it or go on without it.
fn for_computer(
    settings: &ResetPassword,
    context: &RunContext<'_>,
    mut form: StepForm,
    asked: &OfflineChallenge,
) -> StepForm {
    let texts = context.texts();
    if !is_offline(settings, context) {
        return form.saying(texts.text("offline-not-for-you").into());
    }
    let field = |name, MessageKey(label), value| StepField {
        value,
        is_required: false,
        is_secret: false,
        ..StepField::typed(name, texts.text(label), TextInputKind::Passcode).long(None, 255)
    };
    let computer = field(COMPUTER_FIELD, MessageKey("offline-computer"), asked.0.to_string());
    let mut challenge = field(CHALLENGE_FIELD, MessageKey("offline-challenge"), asked.1.to_string());
    challenge.hints.push(texts.text("offline-challenge-optional"));
    let legend = Some(Legend::Heading(texts.text("offline-legend")));
    form.groups.push(StepFieldGroup { legend, fields: vec![computer, challenge] });
    form
}

async fn permit(context: &RunContext<'_>) -> Result<(), AppError> {
    context.require_notification().await?;
    new_password::may_choose(context).await
}

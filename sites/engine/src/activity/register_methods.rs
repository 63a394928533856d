//! *Register methods*: one page shows what the user has registered. From there they add, replace or remove one method at a
//! time, and return to it. It recommends the next one until they can reset wherever the policy allows it.

mod overview;

use super::check_factor::step_result;
use super::choose_method::can_pass_list;
use super::confirm::{self, BACK_BUTTON};
use super::{ActivityHandler, PreviewContext, handler};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts};
use crate::methods;
use crate::methods::guard::{ChangePermit, GuardDecision};
use crate::methods::{MethodOutcome, credentials};
use crate::run::{ActivityState, NestedDialogue, NextStep, RunContext, StepCompletion, StepResult};
use crate::settings::{Setting, SettingInput, SettingOption, option, option_with_hint, setting};
use crate::visitor::FormData;
use crate::visitor::step_form::{Legend, StepButton, StepFieldGroup, StepForm};
use futures::future::{OptionFuture, join};
use overview::{MethodOverview, OverviewAction};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::{
    Activity, EditProfile, Factor, MethodStrength, RegisterMethods, RegisterPrivateAddress, RegistrableMethod,
};

/// Ends the activity from a page whose main button confirms.
const DONE_BUTTON: &str = "done";

const METHOD_OPTIONS: &[SettingOption] = &[
    option_with_hint(
        "passkey",
        "Passkeys",
        "Passkeys work only if the address of the sites is set on the Strong methods page.",
    ),
    option("app", "Authenticator apps"),
    option_with_hint(
        "phone",
        "A phone number",
        "Needs a message provider that sends to the numbers that users register.",
    ),
    option("recovery-codes", "Recovery codes"),
    option_with_hint("private-address", "A private email address", "It needs a mail server."),
    option("questions", "Security questions"),
];

#[async_methods]
impl ActivityHandler for RegisterMethods {
    fn label(&self) -> &'static str {
        "Register methods"
    }

    fn key(&self) -> &'static str {
        "register-methods"
    }

    fn description(&self) -> &'static str {
        "Shows the user their methods, and lets them add, replace and remove each one."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[
                setting("offered", "What users can register", "", SettingInput::MultiChoice(METHOD_OPTIONS)),
                setting(
                    "least",
                    "Minimum methods to register",
                    "Users cannot continue until they have this many methods.",
                    SettingInput::Number,
                ),
            ]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        self.goal.is_unconditional().then_some(MessageKey("part-register-methods"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would store the methods that the user adds, and remove those that they remove.".to_owned())
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        form: Option<&FormData>,
        _: &Texts,
    ) -> Result<StepForm, AppError> {
        let texts = context.texts();
        let factors = &context.config().general.factors;
        let shows_ability = context.is_in_browser() && registration_target(context).is_none();
        let ability = OptionFuture::from(shows_ability.then(|| context.reset_ability()));
        let (decision, ability) = join(context.authorize_method_change(), ability).await;
        let (nested, confirm_factors) = match (decision?, registration_target(context)) {
            (GuardDecision::NeedsConfirmation(confirm_factors), _) => {
                (confirm::show_factor(context, &confirm_factors).await?, Some(confirm_factors))
            }
            (GuardDecision::Granted(_), None) => (None, None),
            (GuardDecision::Granted(permit), Some(RegistrationTarget::Credential(kind))) => {
                let page = methods::registration_dialogue(kind, factors, permit)?
                    .build_form(&context.identity_claim(&kind))
                    .await?;
                (Some(page.prefill(form)), None)
            }
            (GuardDecision::Granted(_), Some(RegistrationTarget::Activity(activity))) => {
                (Some(handler(&activity).show(context, form, &texts).await?), None)
            }
        };
        let Some(mut page) = nested else {
            let mut overview = MethodOverview::load(context, self).await?;
            overview.ability = ability.flatten();
            let is_blocked = confirm_factors.is_some()
                && context.is_first_registration_refused().await?
                && matches!(finish(context, &overview, self).await?.next, NextStep::Retry(_));
            let mut page = overview.into_form(confirm_factors.is_none(), &texts, factors).prefill(form);
            if let Some(confirm_factors) = &confirm_factors {
                add_confirmation(context, confirm_factors, &mut page).await?;
            }
            if is_blocked {
                // Only the first group helps: it leads to a passcode.
                page.groups.truncate(1);
                page.buttons.clear();
            }
            return context.explain_refused_registration(page).await;
        };
        page.buttons.push(StepButton::new(BACK_BUTTON, texts.text("methods-back")));
        Ok(StepForm { kind: methods::REGISTRATION_FORM_KIND.to_owned(), ..page })
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        self.part().map(|_| MethodOverview::empty(self).into_form(true, context.texts, context.factors))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let overview = context.progress.activity_state.restarted();
        if form.text(BACK_BUTTON).is_some() {
            if has_unregistered_app_key(context).await? {
                return Ok(StepResult::stay(overview));
            }
            // The next dialogue gets other keys and codes.
            return Ok(StepResult::after_ticket(NextStep::Stay(overview)));
        }
        let permit = match context.authorize_method_change().await? {
            GuardDecision::Granted(permit) => permit,
            GuardDecision::NeedsConfirmation(confirm_factors) => {
                return submit_unconfirmed(context, self, &confirm_factors, form).await;
            }
        };
        match registration_target(context) {
            None => submit_overview(context, self, permit, form).await,
            Some(RegistrationTarget::Credential(kind)) => {
                let outcome = enrol(context, kind, permit.clone(), form).await?;
                let shows_codes = matches!(outcome, MethodOutcome::Done(_))
                    && matches!(kind, CredentialKind::App | CredentialKind::Passkey)
                    && add_first_codes(context, self, permit).await?;
                let codes = NestedDialogue::Register(RegistrableMethod::RecoveryCodes);
                Ok(step_result(
                    context,
                    outcome,
                    MethodStrength::for_credential_kind(kind),
                    StepResult::after_ticket(NextStep::Stay(ActivityState {
                        credential_added: true,
                        nested_dialogue: shows_codes.then_some(codes),
                        ..overview
                    })),
                ))
            }
            Some(RegistrationTarget::Activity(activity)) => {
                let nested = context.progress.activity_state.nested_dialogue.clone();
                submit_nested(context, self, &activity, nested, form).await
            }
        }
    }

    fn retains_input(&self, field: &str) -> bool {
        [credentials::NAME_FIELD, "number", "address"].contains(&field) || field.starts_with("question-")
    }
}

/// Adds to the overview what the user has to show before they change anything.
async fn add_confirmation(
    context: &RunContext<'_>,
    factors: &[Factor],
    page: &mut StepForm,
) -> Result<(), AppError> {
    let texts = context.texts();
    let Some(code_page) = confirm::show_code_page(context, factors).await? else {
        page.groups.insert(0, confirm::factor_buttons(factors, &context.config().general.factors, &texts));
        return Ok(());
    };
    let fields = code_page.groups.into_iter().flat_map(|group| group.fields).collect();
    page.groups.push(StepFieldGroup { legend: Some(Legend::Heading(texts.text("methods-confirm"))), fields });
    page.notes = code_page.notes;
    page.buttons = code_page.buttons;
    page.buttons.push(StepButton::new(DONE_BUTTON, texts.text("methods-done")));
    Ok(())
}

/// Hands a form to the activity that registers a part of the profile.
async fn submit_nested(
    context: &RunContext<'_>,
    settings: &RegisterMethods,
    activity: &Activity,
    nested_dialogue: Option<NestedDialogue>,
    form: &FormData,
) -> Result<StepResult, AppError> {
    let current = &context.progress.activity_state;
    // Only the overview after a first app or passkey has the field for an address. That is all that a new user needs.
    let ends_registration = current.credential_added;
    let mut result = handler(activity).submit(context, form).await?;
    result.next = match result.next {
        NextStep::Advance(StepCompletion::Changed | StepCompletion::Unchanged) if ends_registration => {
            match finish(context, &MethodOverview::load(context, settings).await?, settings).await?.next {
                NextStep::Retry(_) => NextStep::Stay(current.restarted()),
                finished => finished,
            }
        }
        NextStep::Advance(StepCompletion::Changed | StepCompletion::Unchanged) => {
            NextStep::Stay(current.restarted())
        }
        NextStep::Stay(state) if !result.ticket_used => {
            NextStep::Stay(ActivityState { nested_dialogue, credential_added: ends_registration, ..state })
        }
        other => other,
    };
    Ok(result)
}

/// What the user is registering.
enum RegistrationTarget {
    Credential(CredentialKind),
    /// A part of the profile, by the activity for it.
    Activity(Activity),
}

fn registration_target(context: &RunContext<'_>) -> Option<RegistrationTarget> {
    let Some(NestedDialogue::Register(method)) = context.progress.activity_state.nested_dialogue else {
        return None;
    };
    Some(match method.credential_kind() {
        Some(kind) => RegistrationTarget::Credential(kind),
        None if method == RegistrableMethod::Questions => {
            RegistrationTarget::Activity(Activity::EditProfile(EditProfile::default()))
        }
        None => {
            RegistrationTarget::Activity(Activity::RegisterPrivateAddress(RegisterPrivateAddress::default()))
        }
    })
}

/// The user may have scanned that key already, and expects it to work when they return.
async fn has_unregistered_app_key(context: &RunContext<'_>) -> Result<bool, AppError> {
    if !matches!(registration_target(context), Some(RegistrationTarget::Credential(CredentialKind::App))) {
        return Ok(false);
    }
    let id = context.identity_claim(&CredentialKind::App).new_credential_id()?;
    let state = context.app.ports.current_state().await?;
    Ok(state.credentials(context.subject()).all(|credential| credential.id != id))
}

async fn enrol(
    context: &RunContext<'_>,
    kind: CredentialKind,
    permit: ChangePermit,
    form: &FormData,
) -> Result<MethodOutcome, AppError> {
    let dialogue = methods::registration_dialogue(kind, &context.config().general.factors, permit)?;
    methods::submit(&*dialogue, &context.identity_claim(&kind), form).await
}

/// Gives recovery codes to a user who has none and could reset with them. Returns whether the next dialogue is to show them. Programs
/// choose each step themselves.
async fn add_first_codes(
    context: &RunContext<'_>,
    settings: &RegisterMethods,
    permit: ChangePermit,
) -> Result<bool, AppError> {
    let is_useful = settings.offered.contains(&RegistrableMethod::RecoveryCodes)
        && context.policy()?.method_list().factors().any(|factor| *factor == Factor::RecoveryCode);
    if !is_useful || !context.is_in_browser() {
        return Ok(false);
    }
    let kind = CredentialKind::RecoveryCodes;
    let claim = context.next_identity_claim(&kind);
    // A repeated form finds the codes that it has added.
    let id = claim.new_credential_id()?;
    let state = context.app.ports.current_state().await?;
    if state.credentials(context.subject()).any(|other| other.id != id && !other.codes.is_empty()) {
        return Ok(false);
    }
    let dialogue = methods::registration_dialogue(kind, &context.config().general.factors, permit)?;
    Ok(matches!(methods::submit(&*dialogue, &claim, &FormData::default()).await?, MethodOutcome::Done(_)))
}

/// Handles a form of a user who has not confirmed. They may still finish, since that changes nothing.
async fn submit_unconfirmed(
    context: &RunContext<'_>,
    settings: &RegisterMethods,
    confirm_factors: &[Factor],
    form: &FormData,
) -> Result<StepResult, AppError> {
    let has_proof = form.text(DONE_BUTTON).is_none()
        && confirm::submitted_factor(context, confirm_factors, form).is_some();
    if context.progress.activity_state.nested_dialogue.is_some() || overview::has_button(form) || has_proof {
        return confirm::submit(context, confirm_factors, form).await;
    }
    let overview = MethodOverview::load(context, settings).await?;
    Ok(match finish(context, &overview, settings).await? {
        StepResult { next: NextStep::Retry(_), .. } if confirm_factors.is_empty() => {
            retry_with_error(MessageKey("confirm-no-way"))
        }
        other => other,
    })
}

/// Handles a button of the overview.
async fn submit_overview(
    context: &RunContext<'_>,
    settings: &RegisterMethods,
    permit: ChangePermit,
    form: &FormData,
) -> Result<StepResult, AppError> {
    let overview = MethodOverview::load(context, settings).await?;
    let stay_in = |nested| {
        StepResult::stay(ActivityState {
            nested_dialogue: nested,
            ..context.progress.activity_state.restarted()
        })
    };
    Ok(match overview.parse_action(form) {
        // The codes count before they are shown: a user may print them and leave the page in any way.
        OverviewAction::Add(method @ RegistrableMethod::RecoveryCodes) => {
            let outcome = enrol(context, CredentialKind::RecoveryCodes, permit, &FormData::default()).await?;
            step_result(
                context,
                outcome,
                MethodStrength::Strong,
                stay_in(Some(NestedDialogue::Register(method))),
            )
        }
        OverviewAction::SendCodeToAddress => {
            let activity = Activity::RegisterPrivateAddress(RegisterPrivateAddress::default());
            let nested = NestedDialogue::Register(RegistrableMethod::PrivateAddress);
            submit_nested(context, settings, &activity, Some(nested), form).await?
        }
        OverviewAction::Add(method) => stay_in(Some(NestedDialogue::Register(method))),
        OverviewAction::Remove(credential) => {
            context.remove_credential(&permit, credential).await?;
            stay_in(None)
        }
        OverviewAction::AlreadyRemoved => stay_in(None),
        OverviewAction::Continue => finish(context, &overview, settings).await?,
    })
}

async fn finish(
    context: &RunContext<'_>,
    overview: &MethodOverview<'_>,
    settings: &RegisterMethods,
) -> Result<StepResult, AppError> {
    Ok(if !overview.has_enough() {
        retry_with_error(MessageKey("methods-least").with("count", settings.min_count))
    } else if overview.has_only_mailbox() || (settings.goal.demands_list() && !can_pass_list(context).await?)
    {
        retry_with_error(MessageKey("methods-add-more"))
    } else {
        StepResult::changed()
    })
}

fn retry_with_error(message: impl Into<crate::locale::Message>) -> StepResult {
    let mut problems = FieldErrors::default();
    problems.add("", message);
    StepResult::retry(problems)
}

//! *Register methods*: one page shows what the user has registered. From there they add, replace or remove one method at a
//! time, and return to it.

mod overview;

use super::check_factor::verdict;
use super::choose_method::can_pass_list;
use super::confirm::{self, BACK_BUTTON};
use super::{ActivityHandler, PreviewContext, handler};
use crate::configuration::settings::{Setting, SettingInput, SettingOption, explained, named, setting};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts};
use crate::methods;
use crate::methods::credential_emails::CredentialOwner;
use crate::methods::credentials::CredentialSummary;
use crate::methods::guard::{ChangePermit, GuardDecision};
use crate::methods::{MethodOutcome, credential_changes, credentials};
use crate::run::{ActivityState, NestedDialogue, NextStep, RunContext, StepCompletion, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::{StepButton, StepForm};
use async_trait::async_trait;
use overview::{MethodOverview, OverviewAction};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::{
    Activity, EditProfile, Factor, MethodStrength, RegisterMethods, RegisterPrivateAddress,
    RegistrableMethod, RegistrationGoal,
};

const METHOD_OPTIONS: &[SettingOption] = &[
    explained("passkey", "Passkeys", "They need the address of the sites, on the Factors page."),
    named("app", "Authenticator apps"),
    explained("phone", "A phone number", "It needs a provider that sends to registered numbers."),
    named("recovery-codes", "Recovery codes"),
    explained("private-address", "A private email address", "It needs a mail server."),
    named("questions", "Security questions"),
];

#[async_trait]
impl ActivityHandler for RegisterMethods {
    fn label(&self) -> &'static str {
        "Register methods"
    }

    fn key(&self) -> &'static str {
        "register-methods"
    }

    fn about(&self) -> &'static str {
        "Shows the user their methods, and lets them add, replace and remove each one."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[
                setting("offered", "What users can register", "", SettingInput::MultiChoice(METHOD_OPTIONS)),
                setting(
                    "least",
                    "How many of these a user needs",
                    "With fewer they cannot continue.",
                    SettingInput::Number,
                ),
            ]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        self.goal.is_for_everybody().then_some(MessageKey("part-register-methods"))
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
        let (detour, ways) = match (context.clearance().await?, registering(context)) {
            (GuardDecision::NeedsConfirmation(ways), _) => {
                (confirm::factor_page(context, &ways).await?, Some(ways))
            }
            (GuardDecision::Granted(_), None) => (None, None),
            (GuardDecision::Granted(permit), Some(RegistrationTarget::Credential(kind))) => {
                let page = methods::enrolment(kind, factors, permit)?.form(&context.claim(&kind)).await?;
                (Some(page.filled_from(form)), None)
            }
            (GuardDecision::Granted(_), Some(RegistrationTarget::Activity(activity))) => {
                (Some(handler(&activity).show(context, form, &texts).await?), None)
            }
        };
        let Some(mut page) = detour else {
            let overview = MethodOverview::read(context, self).await?;
            return Ok(overview.form(ways.as_deref(), factors, &texts));
        };
        page.buttons.push(StepButton::new(BACK_BUTTON, texts.text("methods-back")));
        Ok(StepForm { kind: methods::REGISTRATION_FORM_KIND.to_owned(), ..page })
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        self.part().map(|_| MethodOverview::empty(self).form(None, sample.factors, sample.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let overview = context.progress.within.afresh();
        if form.text(BACK_BUTTON).is_some() {
            // The next dialogue gets other keys and codes.
            return Ok(StepResult::after_ticket(NextStep::Stay(overview)));
        }
        let permit = match context.clearance().await? {
            GuardDecision::Granted(permit) => permit,
            GuardDecision::NeedsConfirmation(ways) => {
                return unconfirmed(context, self, &ways, form).await;
            }
        };
        match registering(context) {
            None => press(context, self, permit, form).await,
            Some(RegistrationTarget::Credential(kind)) => {
                let turn = enrol(context, kind, permit, form).await?;
                Ok(verdict(
                    context,
                    turn,
                    MethodStrength::of_kind(kind),
                    StepResult::after_ticket(NextStep::Stay(overview)),
                ))
            }
            Some(RegistrationTarget::Activity(activity)) => {
                let detour = context.progress.within.detour.clone();
                let mut result = handler(&activity).submit(context, form).await?;
                result.next = match result.next {
                    NextStep::Advance(StepCompletion::Changed | StepCompletion::Unchanged) => {
                        NextStep::Stay(overview)
                    }
                    NextStep::Stay(within) if !result.ticket_used => {
                        NextStep::Stay(ActivityState { detour, ..within })
                    }
                    other => other,
                };
                Ok(result)
            }
        }
    }

    fn shows_again(&self, field: &str) -> bool {
        [credentials::NAME_FIELD, "number", "address"].contains(&field) || field.starts_with("question-")
    }
}

/// What the user is registering.
enum RegistrationTarget {
    Credential(CredentialKind),
    /// A part of the profile, by the activity for it.
    Activity(Activity),
}

fn registering(context: &RunContext<'_>) -> Option<RegistrationTarget> {
    let Some(NestedDialogue::Register(what)) = context.progress.within.detour else { return None };
    Some(match what.credential() {
        Some(kind) => RegistrationTarget::Credential(kind),
        None if what == RegistrableMethod::Questions => {
            RegistrationTarget::Activity(Activity::EditProfile(EditProfile::default()))
        }
        None => {
            RegistrationTarget::Activity(Activity::RegisterPrivateAddress(RegisterPrivateAddress::default()))
        }
    })
}

async fn enrol(
    context: &RunContext<'_>,
    kind: CredentialKind,
    permit: ChangePermit,
    form: &FormData,
) -> Result<MethodOutcome, AppError> {
    let dialogue = methods::enrolment(kind, &context.config().general.factors, permit)?;
    methods::submit(&*dialogue, &context.claim(&kind), form).await
}

/// Handles a form of a user who has not confirmed. They may still finish, since that changes nothing.
async fn unconfirmed(
    context: &RunContext<'_>,
    settings: &RegisterMethods,
    ways: &[Factor],
    form: &FormData,
) -> Result<StepResult, AppError> {
    if context.progress.within.detour.is_some() || overview::has_button(form) {
        return confirm::submit(context, ways, form).await;
    }
    let overview = MethodOverview::read(context, settings).await?;
    Ok(match finish(context, &overview, settings).await? {
        StepResult { next: NextStep::Retry(_), .. } if ways.is_empty() => wrong(MessageKey("confirm-no-way")),
        other => other,
    })
}

/// Handles a button of the overview.
async fn press(
    context: &RunContext<'_>,
    settings: &RegisterMethods,
    permit: ChangePermit,
    form: &FormData,
) -> Result<StepResult, AppError> {
    let overview = MethodOverview::read(context, settings).await?;
    let go = |detour| StepResult::stay(ActivityState { detour, ..context.progress.within.afresh() });
    Ok(match overview.pressed(form) {
        // The codes count before they are shown: a user may print them and leave the page in any way.
        OverviewAction::Add(what @ RegistrableMethod::RecoveryCodes) => {
            let turn = enrol(context, CredentialKind::RecoveryCodes, permit, &FormData::default()).await?;
            verdict(context, turn, MethodStrength::Strong, go(Some(NestedDialogue::Register(what))))
        }
        OverviewAction::Add(what) => go(Some(NestedDialogue::Register(what))),
        OverviewAction::Remove(listed) => {
            remove(context, &permit, listed).await?;
            go(None)
        }
        OverviewAction::AlreadyRemoved => go(None),
        OverviewAction::Continue => finish(context, &overview, settings).await?,
    })
}

async fn finish(
    context: &RunContext<'_>,
    overview: &MethodOverview<'_>,
    settings: &RegisterMethods,
) -> Result<StepResult, AppError> {
    Ok(if !overview.is_enough() {
        wrong(MessageKey("methods-least").with("count", settings.least))
    } else if settings.goal != RegistrationGoal::Count && !can_pass_list(context).await? {
        wrong(MessageKey("methods-add-more"))
    } else {
        StepResult::changed()
    })
}

async fn remove(
    context: &RunContext<'_>,
    permit: &ChangePermit,
    listed: &CredentialSummary,
) -> Result<(), AppError> {
    let policy = context.policy().ok();
    let language = context.progress.language.as_ref();
    let owner = CredentialOwner { user: context.known_user()?, subject: context.subject(), policy, language };
    credential_changes::remove_and_notify(&context.app.ports, permit, &owner, listed, &context.note())
        .await
        .map(drop)
}

fn wrong(message: impl Into<crate::locale::Message>) -> StepResult {
    let mut problems = FieldErrors::default();
    problems.add("", message);
    StepResult::retry(problems)
}

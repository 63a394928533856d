//! *Register methods*: one page shows what the user has registered. From there they add, replace or remove one method at a
//! time, and return to it.

mod overview;

use super::check_factor::verdict;
use super::choose_method::can_pass_list;
use super::confirm::{self, BACK};
use super::{ActivityHandler, Sample, handler};
use crate::configuration::settings::{Entry, Named, Setting, explained, named, setting};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Texts};
use crate::methods;
use crate::methods::credentials::CredentialSummary;
use crate::methods::guard::{ChangePermit, Clearance};
use crate::methods::method_mails::Owner;
use crate::methods::{MethodOutcome, credential_changes, credentials};
use crate::run::{Context, Detour, Next, StepCompletion, StepResult, Within};
use crate::visitor::Form;
use crate::visitor::step_form::{Button, StepForm};
use async_trait::async_trait;
use overview::{MethodOverview, Pressed};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::{
    Activity, EditProfile, Factor, RegisterMethods, RegisterPrivateAddress, Registrable, RegistrationGoal,
    Strength,
};

const OFFERED: &[Named] = &[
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
                setting("offered", "What users can register", "", Entry::Several(OFFERED)),
                setting(
                    "least",
                    "How many of these a user needs",
                    "With fewer they cannot continue.",
                    Entry::Number,
                ),
            ]
        }
    }

    fn part(&self) -> Option<Key> {
        self.goal.is_for_everybody().then_some(Key("part-register-methods"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would store the methods that the user adds, and remove those that they remove.".to_owned())
    }

    async fn show(&self, context: &Context<'_>, form: Option<&Form>, _: &Texts) -> Result<StepForm, Failure> {
        let texts = context.texts();
        let factors = &context.config().general.factors;
        let (detour, ways) = match (context.clearance().await?, registering(context)) {
            (Clearance::Confirm(ways), _) => (confirm::factor_page(context, &ways).await?, Some(ways)),
            (Clearance::Granted(_), None) => (None, None),
            (Clearance::Granted(permit), Some(Registration::Credential(kind))) => {
                let page = methods::enrolment(kind, factors, permit)?.form(&context.claim(&kind)).await?;
                (Some(page.filled_from(form)), None)
            }
            (Clearance::Granted(_), Some(Registration::Activity(activity))) => {
                (Some(handler(&activity).show(context, form, &texts).await?), None)
            }
        };
        let Some(mut page) = detour else {
            let overview = MethodOverview::read(context, self).await?;
            return Ok(overview.form(ways.as_deref(), factors, &texts));
        };
        page.buttons.push(Button::new(BACK, texts.text("methods-back")));
        Ok(StepForm { kind: methods::REGISTRATION.to_owned(), ..page })
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepForm> {
        self.part().map(|_| MethodOverview::empty(self).form(None, sample.factors, sample.texts))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<StepResult, Failure> {
        let overview = context.progress.within.afresh();
        if form.text(BACK).is_some() {
            // The next dialogue gets other keys and codes.
            return Ok(StepResult::after_ticket(Next::Stay(overview)));
        }
        let permit = match context.clearance().await? {
            Clearance::Granted(permit) => permit,
            Clearance::Confirm(ways) => {
                return unconfirmed(context, self, &ways, form).await;
            }
        };
        match registering(context) {
            None => press(context, self, permit, form).await,
            Some(Registration::Credential(kind)) => {
                let turn = enrol(context, kind, permit, form).await?;
                Ok(verdict(
                    context,
                    turn,
                    Strength::of_kind(kind),
                    StepResult::after_ticket(Next::Stay(overview)),
                ))
            }
            Some(Registration::Activity(activity)) => {
                let detour = context.progress.within.detour.clone();
                let mut result = handler(&activity).submit(context, form).await?;
                result.next = match result.next {
                    Next::Advance(StepCompletion::Changed | StepCompletion::Unchanged) => {
                        Next::Stay(overview)
                    }
                    Next::Stay(within) if !result.ticket_used => Next::Stay(Within { detour, ..within }),
                    other => other,
                };
                Ok(result)
            }
        }
    }

    fn shows_again(&self, field: &str) -> bool {
        [credentials::NAME, "number", "address"].contains(&field) || field.starts_with("question-")
    }
}

/// What the user is registering.
enum Registration {
    Credential(CredentialKind),
    /// A part of the profile, by the activity for it.
    Activity(Activity),
}

fn registering(context: &Context<'_>) -> Option<Registration> {
    let Some(Detour::Register(what)) = context.progress.within.detour else { return None };
    Some(match what.credential() {
        Some(kind) => Registration::Credential(kind),
        None if what == Registrable::Questions => {
            Registration::Activity(Activity::EditProfile(EditProfile::default()))
        }
        None => Registration::Activity(Activity::RegisterPrivateAddress(RegisterPrivateAddress::default())),
    })
}

async fn enrol(
    context: &Context<'_>,
    kind: CredentialKind,
    permit: ChangePermit,
    form: &Form,
) -> Result<MethodOutcome, Failure> {
    let dialogue = methods::enrolment(kind, &context.config().general.factors, permit)?;
    methods::submit(&*dialogue, &context.claim(&kind), form).await
}

/// Handles a form of a user who has not confirmed. They may still finish, since that changes nothing.
async fn unconfirmed(
    context: &Context<'_>,
    settings: &RegisterMethods,
    ways: &[Factor],
    form: &Form,
) -> Result<StepResult, Failure> {
    if context.progress.within.detour.is_some() || overview::has_button(form) {
        return confirm::submit(context, ways, form).await;
    }
    let overview = MethodOverview::read(context, settings).await?;
    Ok(match finish(context, &overview, settings).await? {
        StepResult { next: Next::Retry(_), .. } if ways.is_empty() => wrong(Key("confirm-no-way")),
        other => other,
    })
}

/// Handles a button of the overview.
async fn press(
    context: &Context<'_>,
    settings: &RegisterMethods,
    permit: ChangePermit,
    form: &Form,
) -> Result<StepResult, Failure> {
    let overview = MethodOverview::read(context, settings).await?;
    let go = |detour| StepResult::stay(Within { detour, ..context.progress.within.afresh() });
    Ok(match overview.pressed(form) {
        // The codes count before they are shown: a user may print them and leave the page in any way.
        Pressed::Add(what @ Registrable::RecoveryCodes) => {
            let turn = enrol(context, CredentialKind::RecoveryCodes, permit, &Form::default()).await?;
            verdict(context, turn, Strength::Strong, go(Some(Detour::Register(what))))
        }
        Pressed::Add(what) => go(Some(Detour::Register(what))),
        Pressed::Remove(listed) => {
            remove(context, &permit, listed).await?;
            go(None)
        }
        Pressed::Gone => go(None),
        Pressed::Continue => finish(context, &overview, settings).await?,
    })
}

async fn finish(
    context: &Context<'_>,
    overview: &MethodOverview<'_>,
    settings: &RegisterMethods,
) -> Result<StepResult, Failure> {
    Ok(if !overview.is_enough() {
        wrong(Key("methods-least").with("count", settings.least))
    } else if settings.goal != RegistrationGoal::Count && !can_pass_list(context).await? {
        wrong(Key("methods-add-more"))
    } else {
        StepResult::changed()
    })
}

async fn remove(
    context: &Context<'_>,
    permit: &ChangePermit,
    listed: &CredentialSummary,
) -> Result<(), Failure> {
    let policy = context.policy().ok();
    let language = context.progress.language.as_ref();
    let owner = Owner { user: context.known_user()?, subject: context.subject(), policy, language };
    credential_changes::remove_and_notify(&context.app.ports, permit, &owner, listed, &context.note())
        .await
        .map(drop)
}

fn wrong(message: impl Into<crate::locale::Message>) -> StepResult {
    let mut problems = Problems::default();
    problems.add("", message);
    StepResult::retry(problems)
}

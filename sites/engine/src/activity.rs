//! The activities, one file each: what each shows, and what it does with the answer, through ports only.
//!
//! A new one is a type for its settings in the domain, a file here that implements [`ActivityHandler`] for that type, and a line each
//! in [`handler`] and [`kinds`].

mod accept_agreement;
mod answer_questions;
mod captcha;
mod change_password;
mod check_factor;
mod check_passcode;
pub(crate) mod check_password;
mod choose_method;
mod confirm;
pub mod custom;
mod edit_profile;
mod email_code;
mod enable_account;
mod hooks;
mod kinds;
pub mod new_password;
mod one_time_code;
mod policy_methods;
mod private_address;
mod register_methods;
mod reset_password;
mod restart;
pub mod script;
mod step_view;
mod subscribe;
mod unlock_account;

pub use captcha::CaptchaCheck;
pub(crate) use choose_method::used_recovery_code;
pub use kinds::{blank, kinds};
pub use step_view::{StepView, form};

use crate::configuration::settings::Setting;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::run::{RunContext, RunValues, StepResult, update};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use async_trait::async_trait;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, EditProfile, RegisterMethods, RegistrationGoal};
use passquorum_domain::types::language::Language;

/// One kind of activity. The type of its settings implements this.
#[async_trait]
pub(crate) trait ActivityHandler: Sync {
    /// Its name for administrators.
    fn label(&self) -> &'static str;

    /// Its key in the designer's forms.
    fn key(&self) -> &'static str;

    /// What it does, in a sentence for administrators.
    fn about(&self) -> &'static str;

    /// Its settings, apart from those that need the designer to know the policy's questions or other languages.
    fn settings(&self) -> &'static [Setting] {
        &[]
    }

    /// Its label in the progress bar. None if it has no page.
    fn part(&self) -> Option<MessageKey> {
        None
    }

    /// What it would change in the directory or the realm, for an administrator's dry run.
    fn effect(&self, _: &UserRecord) -> Option<String> {
        None
    }

    /// The content of its page. `form` is the last input, if the page is shown again. This counts, sends and changes
    /// nothing.
    async fn show(
        &self,
        context: &RunContext<'_>,
        form: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError>;

    /// A preview of its page, which needs no user and reads nothing. None if it has no page.
    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm>;

    /// Handles the submitted form. An activity that may have a script or command does its work through [`hooks::carry_out`].
    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError>;

    /// Why the user cannot complete it now, whatever they enter. Nothing is counted and nothing is changed.
    async fn obstacle(&self, _: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        Ok(None)
    }

    /// Whether a field keeps its input when the page is shown again. Never true for a secret.
    fn shows_again(&self, _field: &str) -> bool {
        false
    }
}

/// The one place that names every activity.
fn handler(activity: &Activity) -> &dyn ActivityHandler {
    match activity {
        Activity::AuthenticateWithPassword(settings) => settings,
        Activity::AuthenticateWithQuestions(settings) => settings,
        Activity::AuthenticateWithPasscode(settings) => settings,
        Activity::AuthenticateWithMailCode(settings) => settings,
        Activity::AuthenticationMethods(settings) => settings,
        Activity::AuthenticateWithFactor(settings) => settings,
        Activity::AuthenticateWithPolicyMethods(settings) => settings,
        Activity::RegisterPolicyMethods(settings) => settings,
        Activity::RegisterMethods(settings) => settings,
        Activity::EditProfile(settings) => settings,
        Activity::RegisterPrivateAddress(settings) => settings,
        Activity::ResetPassword(settings) => settings,
        Activity::ChangePassword(settings) => settings,
        Activity::UnlockAccount(settings) => settings,
        Activity::EnableAccount(settings) => settings,
        Activity::SubscribeToNotifications(settings) => settings,
        Activity::AcceptAgreement(settings) => settings,
        Activity::Captcha(settings) => settings,
        Activity::Custom(settings) => &**settings,
        Activity::RestartOnError(settings) => settings,
    }
}

fn no_page() -> AppError {
    AppError::internal("a run stands at an activity that has no page")
}

/// Whether the user skips an activity. If that cannot be found out they do not, and the step reports the reason.
pub(crate) async fn is_needless(
    context: &RunContext<'_>,
    activity: &Activity,
    used_recovery_code: bool,
) -> bool {
    match activity {
        Activity::EditProfile(EditProfile { only_when_out_of_date: true, .. }) => {
            update::satisfies(context).await
        }
        Activity::RegisterMethods(RegisterMethods { goal: RegistrationGoal::PassListAgain, .. }) => {
            // A user who may not change their methods here must still get their password.
            let may_have_lost_device = used_recovery_code && context.clearance().await.is_ok();
            !may_have_lost_device && choose_method::can_pass_list(context).await.unwrap_or(false)
        }
        // The exception: an outage must not open this step for a user who has a factor.
        Activity::RegisterMethods(RegisterMethods { goal: RegistrationGoal::MissingFactor, .. }) => {
            let Ok(state) = context.app.ports.current().await else { return true };
            !context.factor_status(&state).await.is_ok_and(|status| status.held().is_empty())
        }
        _ => false,
    }
}

/// The data for the preview of a page.
pub struct PreviewContext<'a> {
    pub policy: &'a ManagementPolicy,
    pub workflow: &'a str,
    pub organisation: &'a str,
    pub language: Option<&'a Language>,
    pub texts: &'a Texts,
    pub factors: &'a FactorSettings,
}

/// An activity's name for administrators.
pub fn label(activity: &Activity) -> &'static str {
    handler(activity).label()
}

/// An activity's key in the designer's forms.
pub fn key(activity: &Activity) -> &'static str {
    handler(activity).key()
}

/// How the designer names and describes a kind of activity.
#[derive(Debug, Clone, Copy)]
pub struct ActivityDescriptor {
    pub key: &'static str,
    pub label: &'static str,
    pub about: &'static str,
}

pub fn kind(activity: &Activity) -> ActivityDescriptor {
    let handler = handler(activity);
    ActivityDescriptor { key: handler.key(), label: handler.label(), about: handler.about() }
}

/// The settings of an activity whose form fields can be generated from their descriptions.
pub fn settings(activity: &Activity) -> &'static [Setting] {
    handler(activity).settings()
}

/// An activity's label in the progress bar. None if it has no page.
pub fn part(activity: &Activity) -> Option<MessageKey> {
    handler(activity).part()
}

/// What an activity would change, and which command it would run first.
pub fn effect(activity: &Activity, record: &UserRecord) -> Option<String> {
    let effect = handler(activity).effect(record)?;
    Some(match activity.around().and_then(|around| around.command.as_ref()) {
        Some(command) => format!("Would first run the command {command} on the node. {effect}"),
        None => effect,
    })
}

/// What an activity's page shows.
pub(crate) async fn show(
    context: &RunContext<'_>,
    activity: &Activity,
    form: Option<&FormData>,
    texts: &Texts,
) -> Result<StepForm, AppError> {
    let said = hooks::before_page(context, activity.around()).await?;
    Ok(hooks::saying(said, handler(activity).show(context, form, texts).await?))
}

/// A preview of an activity's page.
pub fn example(activity: &Activity, sample: &PreviewContext<'_>) -> Option<StepForm> {
    Some(hooks::example(activity, handler(activity).example(sample)?))
}

/// The fields that keep their input when the page is shown again.
pub(crate) fn shown_again(activity: &Activity, form: &FormData) -> Vec<(String, String)> {
    let fields = form.iter().filter(|(name, _)| handler(activity).shows_again(name));
    fields.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
}

/// Handles a submitted form. The activity acts only if the script and command around it allow that.
pub(crate) async fn submit(
    context: &RunContext<'_>,
    activity: &Activity,
    form: &FormData,
) -> Result<StepResult, AppError> {
    handler(activity).submit(context, form).await
}

/// The values that a run would store after the script around an activity. The script refuses or fails as in a real run.
pub(crate) async fn would_keep(context: &RunContext<'_>, activity: &Activity) -> Result<RunValues, AppError> {
    match activity.around() {
        Some(around) => hooks::rehearse(context, around).await,
        None => Ok(context.progress.values.clone()),
    }
}

/// Why the user cannot complete an activity now, if so, whatever they enter.
pub(crate) async fn obstacle(
    context: &RunContext<'_>,
    activity: &Activity,
) -> Result<Option<&'static str>, AppError> {
    if activity.command().is_some_and(|command| !context.app.ports.extensions.allows(command)) {
        return Ok(Some("The settings of this node do not allow a command with this name."));
    }
    handler(activity).obstacle(context).await
}

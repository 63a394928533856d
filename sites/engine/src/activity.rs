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
pub(crate) mod code_page;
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
pub(crate) mod reset_password;
mod restart;
pub mod script;
mod subscribe;
mod unlock_account;

pub use captcha::{CaptchaCheck, CaptchaView};
pub use kinds::{from_key, kinds};

use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::run::{ActivityState, RunContext, RunValues, StepResult, update};
use crate::settings::Setting;
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, EditProfile, RegisterMethods, RegistrationGoal};
use passquorum_domain::types::language::Language;

/// One kind of activity. The type of its settings implements this.
#[async_methods]
pub(crate) trait ActivityHandler: Sync {
    /// Its name for administrators.
    fn label(&self) -> &'static str;

    /// Its key in the designer's forms.
    fn key(&self) -> &'static str;

    /// What it does, in a sentence for administrators.
    fn description(&self) -> &'static str;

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
    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm>;

    /// Handles the submitted form. An activity that may have a script or command does its work through [`hooks::execute`].
    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError>;

    /// The only form that its page could send. A browser does not get such a page.
    fn automatic_form(&self, _: &ActivityState) -> Option<FormData> {
        None
    }

    /// Why the user cannot complete it now, whatever they enter. Nothing is counted and nothing is changed.
    async fn obstacle(&self, _: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        Ok(None)
    }

    /// Whether a field keeps its input when the page is shown again. Never true for a secret.
    fn retains_input(&self, _field: &str) -> bool {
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

fn no_page_error() -> AppError {
    AppError::internal("a run stands at an activity that has no page")
}

/// Whether the user skips an activity. If that cannot be found out they do not, and the step reports the reason.
pub(crate) async fn should_skip(context: &RunContext<'_>, activity: &Activity) -> bool {
    match activity {
        Activity::EditProfile(EditProfile { only_when_out_of_date: true, .. }) => {
            update::profile_meets_policy(context).await
        }
        Activity::RegisterMethods(RegisterMethods { goal: RegistrationGoal::PassListAgain, .. }) => {
            // A user who may not change their methods here must still get their password.
            let must_check = may_have_lost_device(context) && context.authorize_method_change().await.is_ok();
            !must_check && choose_method::can_pass_list(context).await.unwrap_or(false)
        }
        // The exception: an outage must not open this step for a user who has a factor.
        Activity::RegisterMethods(RegisterMethods { goal: RegistrationGoal::MissingFactor, .. }) => {
            let Ok(state) = context.app.ports.request_state().await else { return true };
            !context.factor_status(&state).await.is_ok_and(|status| status.factors().is_empty())
        }
        // The list of methods has said why. What the user has registered there is saved.
        Activity::ResetPassword(_) if context.follows_method_list() => {
            reset_password::find_refusal(context).await.is_some()
        }
        _ => false,
    }
}

/// Whether the user has shown a recovery code, and no app or passkey. Programs expect the list after every recovery code.
fn may_have_lost_device(context: &RunContext<'_>) -> bool {
    let has_shown = |kind| {
        let mut methods = context.progress.methods.iter();
        methods.any(|method| matches!(method, MethodId::Credential(shown, _) if *shown == kind))
    };
    let has_device = has_shown(CredentialKind::App) || has_shown(CredentialKind::Passkey);
    has_shown(CredentialKind::RecoveryCodes) && !(has_device && context.is_in_browser())
}

/// Fails if the run's new password will be refused whatever the user enters on the pages before it.
pub(crate) async fn check_password_step_ahead(context: &RunContext<'_>) -> Result<(), AppError> {
    let is_method_check = |step: &Activity| {
        matches!(
            step,
            Activity::RegisterMethods(RegisterMethods { goal: RegistrationGoal::PassListAgain, .. })
        )
    };
    let only_leads_on = |step: &&Activity| is_method_check(step) || !step.needs_proof();
    let Some(current) = context.activity().filter(only_leads_on) else { return Ok(()) };
    match context.remaining_activities().iter().find(|step| !only_leads_on(step)) {
        // An address that the user adds to their methods can get the notice.
        Some(Activity::ResetPassword(_)) if !is_method_check(current) => {
            reset_password::check_allowed(context).await
        }
        Some(Activity::ResetPassword(_) | Activity::ChangePassword(_)) => {
            new_password::check_may_change(context).await
        }
        _ => Ok(()),
    }
}

pub(crate) fn automatic_form(activity: &Activity, state: &ActivityState) -> Option<FormData> {
    handler(activity).automatic_form(state)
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
    pub description: &'static str,
}

pub fn descriptor(activity: &Activity) -> ActivityDescriptor {
    let handler = handler(activity);
    ActivityDescriptor { key: handler.key(), label: handler.label(), description: handler.description() }
}

/// The settings of an activity whose form fields can be generated from their descriptions.
pub fn settings(activity: &Activity) -> &'static [Setting] {
    handler(activity).settings()
}

/// An activity's label in the progress bar. None if it has no page.
pub fn progress_label(activity: &Activity) -> Option<MessageKey> {
    handler(activity).part()
}

/// What an activity would change, and which command it would run first.
pub fn describe_effect(activity: &Activity, record: &UserRecord) -> Option<String> {
    let effect = handler(activity).effect(record)?;
    Some(match activity.hooks().and_then(|activity_hooks| activity_hooks.command.as_ref()) {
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
    let script_texts = hooks::pre_load(context, activity.hooks()).await?;
    Ok(hooks::with_script_texts(script_texts, handler(activity).show(context, form, texts).await?))
}

/// A preview of an activity's page.
pub fn preview(activity: &Activity, context: &PreviewContext<'_>) -> Option<StepForm> {
    Some(hooks::with_placeholder(activity, handler(activity).example(context)?))
}

/// The fields that keep their input when the page is shown again.
pub(crate) fn retained_fields(activity: &Activity, form: &FormData) -> Vec<(String, String)> {
    let fields = form.iter().filter(|(name, _)| handler(activity).retains_input(name));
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
pub(crate) async fn dry_run_values(
    context: &RunContext<'_>,
    activity: &Activity,
) -> Result<RunValues, AppError> {
    match activity.hooks() {
        Some(activity_hooks) => hooks::dry_run(context, activity_hooks).await,
        None => Ok(context.progress.values.clone()),
    }
}

/// Why the user cannot complete an activity now, if so, whatever they enter.
pub(crate) async fn find_blocker(
    context: &RunContext<'_>,
    activity: &Activity,
) -> Result<Option<&'static str>, AppError> {
    if activity.command().is_some_and(|command| !context.app.ports.extensions.allows_command(command)) {
        return Ok(Some("The settings of this node do not allow a command with this name."));
    }
    handler(activity).obstacle(context).await
}

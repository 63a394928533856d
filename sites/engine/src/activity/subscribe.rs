//! *Subscribe to notifications*: the user chooses which of the policy's notifications they get by email. The choice is a
//! small record in the realm's state, not in the directory: every email needs it, also for users without a profile.

use super::{ActivityHandler, PreviewContext, hooks};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts, text};
use crate::run::{RunContext, StepResult};
use crate::settings::{Setting, SettingInput, SettingOption, option, option_with_hint, setting};
use crate::visitor::FormData;
use crate::visitor::step_form::{
    InputKind, Legend, Paragraph, StepButton, StepField, StepFieldGroup, StepForm,
};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::{NotificationEvent, SubscribeToNotifications};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use std::collections::BTreeSet;

/// The hint of emails that warn the owner of an account.
const SECURITY_ALERT_HINT: &str = "An attacker who has taken over an account would turn this off first.";

const NOTIFICATION_OPTIONS: &[SettingOption] = &[
    option_with_hint("password", "Users can turn off: New passwords", SECURITY_ALERT_HINT),
    option("account", "Users can turn off: Accounts unlocked or enabled"),
    option_with_hint(
        "questions",
        "Users can turn off: Security questions or private address chosen or changed",
        SECURITY_ALERT_HINT,
    ),
    option("other", "Users can turn off: Other finished workflows"),
    option("failure", "Users can turn off: Failed workflows"),
    option("reminders", "Users can turn off: Invitations and reminders"),
    option_with_hint(
        "helpdesk",
        "Users can turn off: Helpdesk actions",
        "Without this email a user may not notice that the helpdesk did something for the account.",
    ),
];

#[async_methods]
impl ActivityHandler for SubscribeToNotifications {
    fn label(&self) -> &'static str {
        "Subscribe to notifications"
    }

    fn key(&self) -> &'static str {
        "notifications"
    }

    fn description(&self) -> &'static str {
        "Lets the user choose email notifications."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[setting(
                "offered",
                "Emails that users can turn off",
                "",
                SettingInput::MultiChoice(NOTIFICATION_OPTIONS),
            )]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-notifications"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would store the chosen notifications.".to_owned())
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(build_form(&load_choices(context, self).await?, &mandatory_events(self), texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(build_form(&choices(self, |_| false), &mandatory_events(self), context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        context.require_user()?;
        let subject = context.subject();
        let is_off = |event: &&NotificationEvent| form.text(&format!("tell-{}", event.name())).is_none();
        let events: BTreeSet<_> = self.offered.iter().filter(is_off).copied().collect();
        let action = Action::TurnOffNotifications { subject, events };
        let ports = context.app.ports.clone();
        let detail = Some(ports.seal_detail(&context.audit_note())?);
        let work = async move {
            ports.commit_with_detail(Actor::User(subject), action, detail).await?;
            Ok(StepResult::changed())
        };
        hooks::execute(context, Box::pin(work)).await
    }
}

async fn load_choices(
    context: &RunContext<'_>,
    settings: &SubscribeToNotifications,
) -> Result<Vec<(NotificationEvent, bool)>, AppError> {
    context.require_user()?;
    let disabled = context.app.ports.current_state().await?.disabled_notifications(context.subject());
    Ok(choices(settings, |event| disabled.contains(&event)))
}

/// The notifications that users may turn off, and whether each is on.
fn choices(
    settings: &SubscribeToNotifications,
    is_off: impl Fn(NotificationEvent) -> bool,
) -> Vec<(NotificationEvent, bool)> {
    let offered = NotificationEvent::ALL.into_iter().filter(|event| settings.offered.contains(event));
    offered.map(|event| (event, !is_off(event))).collect()
}

fn mandatory_events(settings: &SubscribeToNotifications) -> Vec<NotificationEvent> {
    NotificationEvent::ALL.into_iter().filter(|event| !settings.offered.contains(event)).collect()
}

fn build_form(
    offered: &[(NotificationEvent, bool)],
    mandatory: &[NotificationEvent],
    texts: &Texts,
) -> StepForm {
    let label = |event: NotificationEvent| texts.format(&text::notification_label(event).into());
    let field = |(event, is_on): &(NotificationEvent, bool)| StepField {
        is_required: false,
        value: if *is_on { "on".to_owned() } else { String::new() },
        ..StepField::new(format!("tell-{}", event.name()), label(*event), InputKind::Checkbox)
    };
    let legend = Some(Legend::Heading(texts.text("notifications-when")));
    let mut form = StepForm::new("SubscribeToNotifications", texts.text("notifications-title"), texts)
        .with_text(Paragraph::muted([texts.text("notifications-lead")]))
        .with_buttons([StepButton::new("", texts.text("save"))]);
    form.groups.push(StepFieldGroup { legend, fields: offered.iter().map(field).collect() });
    if !mandatory.is_empty() {
        let items = mandatory.iter().copied().map(label).collect();
        form.notes.push(Paragraph { items, ..texts.text("notifications-always").into() });
    }
    form
}

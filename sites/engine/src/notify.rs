//! Notifies users and administrators by email: writes the emails, seals them and puts them into the realm's outbox.
//!
//! Invariants: an email is only about a user who proved who they are, their namesake, or one whom the helpdesk or a daily task selected,
//! so that neither an email nor the time to queue it reveals who has an account; a task never fails because an email could not be written.

mod language;
pub mod objection_link;

pub use language::preferred_language;

use crate::error::AppError;
use crate::locale::MessageKey;
use crate::locale::email::render_email;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::authentication::email_code::{EmailCodeText, SealedEmail};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::email::{
    EmailAddress, EmailMessage, EmailParameter, EmailParameters, EmailSettings, EmailTemplate,
    NoticeRecipients, QueuedEmail,
};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{NotificationEvent, WorkflowKind};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{EmailId, KeyedHash, PolicyId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;
use zeroize::Zeroizing;

/// After this time a test email is no longer sent.
const TEST_EMAIL_TTL: Span = Span::hours(1);
/// How long a user's task waits for the directory to return their email address.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(3);

/// A notification about the end of a task, before the task runs.
#[derive(Clone)]
pub struct TaskNotification {
    config: Arc<RealmConfig>,
    policy: PolicyId,
    notices: NoticeRecipients,
    user: UserRef,
    subject: KeyedHash,
    actor: Actor,
    task: String,
    success_template: EmailTemplate,
    /// The kind of notification, if the task succeeds.
    event: NotificationEvent,
    /// The kinds that users may turn off.
    optional: BTreeSet<NotificationEvent>,
    /// The email to the user about a failure. None if an operator sees the failure instead.
    failure_template: Option<EmailTemplate>,
    language: Option<Language>,
    /// The private address that the task removes.
    former_address: Option<EmailAddress>,
    record: Option<UserRecord>,
}

/// The task that a notification is about.
pub struct NotifiedTask<'a> {
    pub policy: &'a ManagementPolicy,
    /// Who gets an email.
    pub notices: NoticeRecipients,
    /// The change in the directory.
    pub action: TicketKind,
    pub kind: WorkflowKind,
    pub name: &'a str,
    pub language: Option<&'a Language>,
}

/// Fails if the policy allows no reset without an email to the user, and they would get none.
pub fn ensure_notifiable(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    notices: NoticeRecipients,
    record: &UserRecord,
) -> Result<(), AppError> {
    let is_notified = || config.general.email.is_some() && notices.user && email_address(record).is_some();
    if !policy.safeguards.require_notification || is_notified() {
        return Ok(());
    }
    Err(AppError::new(ErrorCode::Forbidden).with_message(MessageKey("reset-needs-notification")))
}

impl TaskNotification {
    /// Prepares the notification about a user's own task. Returns none if nobody gets an email about it.
    pub fn for_user_task(
        config: &Arc<RealmConfig>,
        user: &UserRef,
        subject: KeyedHash,
        task: &NotifiedTask<'_>,
    ) -> Option<Self> {
        config.general.email.as_ref()?;
        let notices = task.notices;
        (notices.user || notices.administrators).then(|| Self {
            config: Arc::clone(config),
            notices,
            event: match task.action {
                TicketKind::Reset | TicketKind::Change | TicketKind::ConnectedPassword => {
                    NotificationEvent::Password
                }
                TicketKind::Unlock | TicketKind::Enable => NotificationEvent::Account,
                TicketKind::WriteProfile | TicketKind::WritePrivateAddress => NotificationEvent::Questions,
                TicketKind::MustChange
                | TicketKind::EnforceUpdate
                | TicketKind::RunCommand
                | TicketKind::HelpdeskWorkflow => NotificationEvent::Other,
            },
            policy: task.policy.id,
            optional: task.policy.optional_notifications(),
            user: user.clone(),
            subject,
            actor: Actor::User(subject),
            task: task.name.to_owned(),
            success_template: match task.action {
                TicketKind::Reset => EmailTemplate::PasswordReset,
                TicketKind::Change => EmailTemplate::PasswordChanged,
                TicketKind::Unlock => EmailTemplate::AccountUnlocked,
                TicketKind::WriteProfile if task.kind == WorkflowKind::Register => EmailTemplate::Registered,
                TicketKind::WriteProfile => EmailTemplate::ProfileChanged,
                TicketKind::WritePrivateAddress => EmailTemplate::PrivateAddressChanged,
                TicketKind::Enable
                | TicketKind::MustChange
                | TicketKind::EnforceUpdate
                | TicketKind::RunCommand
                | TicketKind::ConnectedPassword
                | TicketKind::HelpdeskWorkflow => EmailTemplate::TaskDone,
            },
            failure_template: Some(EmailTemplate::TaskFailed),
            language: task.language.cloned(),
            former_address: None,
            record: None,
        })
    }

    /// Prepares the notification about a task of the helpdesk. Returns none if nobody gets an email about it.
    pub fn for_helpdesk_task(
        config: &Arc<RealmConfig>,
        policy: &ManagementPolicy,
        user: &UserRef,
        subject: KeyedHash,
        actor: Actor,
        task: &str,
        success_template: EmailTemplate,
    ) -> Option<Self> {
        config.general.email.as_ref()?;
        let notices = policy.notices;
        (notices.user || notices.administrators).then(|| Self {
            config: Arc::clone(config),
            notices,
            event: NotificationEvent::Helpdesk,
            policy: policy.id,
            optional: policy.optional_notifications(),
            user: user.clone(),
            subject,
            actor,
            task: task.to_owned(),
            success_template,
            failure_template: None,
            language: None,
            former_address: None,
            record: None,
        })
    }

    /// Also notifies the private address that the task removes. An attacker who took the account over can read its mailbox at work and turn
    /// other notifications off.
    pub fn with_former_address(self, former_address: Option<EmailAddress>) -> Self {
        Self { former_address, ..self }
    }

    /// Saves reading the account if this request has read it already.
    pub(crate) fn with_record(self, record: Option<UserRecord>) -> Self {
        Self { record, ..self }
    }

    /// Says that connected systems, which `task` names, may not have the new password. The email about the password itself goes as always.
    pub(crate) async fn report_failed_systems(self, ports: &Ports, task: String, code: ErrorCode) {
        if let Some(prepared) = (Self { task, ..self }).prepare(ports).await {
            prepared.queue(ports, Err(code)).await;
        }
    }

    /// Reads the user's email address. This happens before the task, so that after it only the log is needed.
    pub async fn prepare(mut self, ports: &Ports) -> Option<PreparedNotification> {
        let record = match self.record.take() {
            Some(record) => record,
            None => read_account(ports, &self.user).await?,
        };
        Some(PreparedNotification { record, notice: self })
    }
}

/// Reads the account that an email is about. Errors are only logged.
async fn read_account(ports: &Ports, user: &UserRef) -> Option<UserRecord> {
    let read = async { ports.directories.open(user.connection).await?.read_user(user).await };
    match timeout(LOOKUP_TIMEOUT, read).await {
        Ok(Ok(record)) => Some(record),
        Ok(Err(error)) => {
            tracing::warn!(%error, "cannot notify the user by mail: the directory did not return their account");
            None
        }
        Err(_) => {
            tracing::warn!("cannot notify the user by mail: the directory did not answer in time");
            None
        }
    }
}

/// A notification that only lacks the outcome of the task.
pub struct PreparedNotification {
    notice: TaskNotification,
    record: UserRecord,
}

impl PreparedNotification {
    /// Queues the emails about the outcome of the task. Errors are only logged.
    pub async fn queue(self, ports: &Ports, result: Result<(), ErrorCode>) {
        let Self { notice: notification, record } = &self;
        let (to_user, to_administrators, reason) = match result {
            Ok(()) => (Some(notification.success_template), EmailTemplate::AdministratorDone, None),
            // The page tells the user at once to choose another password.
            Err(ErrorCode::PasswordPolicy) => return,
            Err(code) => (notification.failure_template, EmailTemplate::AdministratorFailed, Some(code)),
        };
        let values = user_parameters(ports, record, &notification.task)
            .with(EmailParameter::Reason, reason.map_or("", ErrorCode::as_str));
        let policy = notification.config.policy(notification.policy);
        let values = objection_link::add(ports, policy, &notification.user, values);
        let Some(settings) = &notification.config.general.email else { return };
        let actor = || notification.actor.clone();
        let event = if result.is_ok() { notification.event } else { NotificationEvent::Failure };
        if notification.notices.user
            && is_subscribed(ports, notification.subject, event, &notification.optional)
            && let Some(to_user) = to_user
            && let Some(to) = email_address(record)
        {
            let draft = EmailDraft {
                template: to_user,
                policy: Some(notification.policy),
                language: notification.language.as_ref(),
                values: &values,
            };
            queue_or_log(ports, settings, actor(), to, Some(notification.subject), draft).await;
        }
        if notification.notices.user
            && result.is_ok()
            && let Some(former) = notification.former_address.clone()
        {
            let draft = EmailDraft {
                template: EmailTemplate::PrivateAddressChanged,
                policy: Some(notification.policy),
                language: notification.language.as_ref(),
                values: &values,
            };
            queue_or_log(ports, settings, actor(), former, Some(notification.subject), draft).await;
        }
        if notification.notices.administrators {
            for to in &settings.administrators {
                let draft =
                    EmailDraft { template: to_administrators, policy: None, language: None, values: &values };
                queue_or_log(ports, settings, actor(), to.clone(), Some(notification.subject), draft).await;
            }
        }
    }
}

/// Notifies about a task of the helpdesk that changed only the log, not the directory.
pub async fn report_helpdesk_task(
    ports: &Ports,
    actor: Actor,
    policy: &ManagementPolicy,
    record: &UserRecord,
    subject: KeyedHash,
    task: &str,
    done: EmailTemplate,
) {
    let Some(config) = ports.local_config() else { return };
    if let Some(notification) =
        TaskNotification::for_helpdesk_task(&config, policy, &record.user, subject, actor, task, done)
    {
        PreparedNotification { notice: notification, record: record.clone() }.queue(ports, Ok(())).await;
    }
}

/// Tells the owner of a connected account that another account's task has reset it. No setting turns this off, since the policy of
/// that task is not the owner's.
pub(crate) async fn report_connected_reset(ports: &Ports, actor: Actor, owner: &UserRecord, task: &str) {
    let Some(config) = ports.local_config() else { return };
    let Some(settings) = &config.general.email else { return };
    let Some(to) = email_address(owner) else { return };
    let subject = users::subject(ports, &owner.user).ok();
    let values = objection_link::add(ports, None, &owner.user, user_parameters(ports, owner, task));
    let draft =
        EmailDraft { template: EmailTemplate::PasswordReset, policy: None, language: None, values: &values };
    queue_or_log(ports, settings, actor, to, subject, draft).await;
}

/// Whether a user gets this kind of notification: they have not turned it off, or cannot.
fn is_subscribed(
    ports: &Ports,
    subject: KeyedHash,
    event: NotificationEvent,
    optional: &BTreeSet<NotificationEvent>,
) -> bool {
    !optional.contains(&event)
        || !ports.consensus.local_state().disabled_notifications(subject).contains(&event)
}

/// Whether a user gets invitations and reminders.
pub fn receives_reminders(ports: &Ports, policy: &ManagementPolicy, subject: KeyedHash) -> bool {
    is_subscribed(ports, subject, NotificationEvent::Reminders, &policy.optional_notifications())
}

pub struct EmailRecipient<'a> {
    pub record: &'a UserRecord,
    pub policy: PolicyId,
    pub address: EmailAddress,
    pub language: Option<&'a Language>,
}

/// Writes and seals an invitation or reminder with this id.
pub fn compose_reminder(
    ports: &Ports,
    settings: &EmailSettings,
    recipient: EmailRecipient<'_>,
    id: EmailId,
    template: EmailTemplate,
    expires: Option<Timestamp>,
) -> Result<Sealed, AppError> {
    let EmailRecipient { record, policy, address, language } = recipient;
    let values = expires
        .into_iter()
        .fold(user_parameters(ports, record, ""), |values, at| values.with_time(EmailParameter::Expires, at));
    let draft = EmailDraft { template, policy: Some(policy), language, values: &values };
    seal_email_with_id(id, ports, settings, address, draft)
}

/// Writes the email that brings a user's code to an address.
pub fn compose_code_email(
    ports: &Ports,
    settings: &EmailSettings,
    recipient: EmailRecipient<'_>,
    template: EmailTemplate,
    task: &str,
    code: &EmailCodeText,
) -> Result<SealedEmail, AppError> {
    let EmailRecipient { record, policy, address, language } = recipient;
    let values = user_parameters(ports, record, task).with(EmailParameter::Code, code.expose());
    let draft = EmailDraft { template, policy: Some(policy), language, values: &values };
    let (id, content) = seal_email(ports, settings, address, draft)?;
    Ok(SealedEmail { id, content })
}

/// Writes an email that tests the mail servers.
pub fn compose_test_email(
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
) -> Result<(EmailId, Action), AppError> {
    let values = common_parameters(ports);
    let draft = EmailDraft { template: EmailTemplate::Test, policy: None, language: None, values: &values };
    compose(ports, settings, to, None, draft, TEST_EMAIL_TTL)
}

/// The email address of a user, if the directory has a valid one.
pub fn email_address(record: &UserRecord) -> Option<EmailAddress> {
    let email = record.email.as_deref()?;
    let address = passquorum_text::strip_invisible(email).trim().parse().ok();
    if address.is_none() {
        tracing::warn!(user = %record.user.guid, "the mail attribute of a user holds no valid mail address");
    }
    address
}

/// The URL of a page, for a link that a user may open from home.
pub(crate) fn link_url(ports: &Ports, policy: &ManagementPolicy, path: &str) -> String {
    let state = ports.consensus.local_state();
    let node = state.instance(ports.consensus.node_id()).map(|node| node.site_url.clone());
    let site = policy.first_password.address.as_ref().map(ToString::to_string).or(node).unwrap_or_default();
    format!("{}{path}", site.trim_end_matches('/'))
}

pub(crate) fn common_parameters(ports: &Ports) -> EmailParameters {
    let state = ports.consensus.local_state();
    let site = state.instance(ports.consensus.node_id()).map_or("", |node| node.site_url.as_str());
    EmailParameters::default()
        .with_time(EmailParameter::Time, ports.now())
        .with(EmailParameter::Organisation, &ports.organisation())
        .with(EmailParameter::Site, site)
}

pub(crate) fn user_parameters(ports: &Ports, record: &UserRecord, task: &str) -> EmailParameters {
    common_parameters(ports)
        .with(EmailParameter::UserName, &record.display_name)
        .with(EmailParameter::Account, &record.account)
        .with(EmailParameter::Task, task)
}

/// An email before its template is filled in.
#[derive(Clone, Copy)]
pub(crate) struct EmailDraft<'a> {
    pub(crate) template: EmailTemplate,
    /// The policy whose texts, sender and logo it gets.
    pub(crate) policy: Option<PolicyId>,
    pub(crate) language: Option<&'a Language>,
    pub(crate) values: &'a EmailParameters,
}

async fn queue_or_log(
    ports: &Ports,
    settings: &EmailSettings,
    actor: Actor,
    to: EmailAddress,
    subject: Option<KeyedHash>,
    draft: EmailDraft<'_>,
) {
    let queued = async {
        let (id, action) = compose(ports, settings, to, subject, draft, QueuedEmail::NOTICE_LIFETIME)?;
        ports.commit(actor, action).await.map(|_| id)
    };
    if let Err(error) = queued.await {
        tracing::warn!(failure = %error, mail = draft.template.name(), "a mail could not be queued");
    }
}

/// Writes and seals an email, for the outbox.
fn compose(
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
    subject: Option<KeyedHash>,
    draft: EmailDraft<'_>,
    lifetime: Span,
) -> Result<(EmailId, Action), AppError> {
    let (id, content) = seal_email(ports, settings, to, draft)?;
    Ok((id, Action::QueueMail { id, subject, content, not_after: ports.now().plus(lifetime) }))
}

fn seal_email(
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
    draft: EmailDraft<'_>,
) -> Result<(EmailId, Sealed), AppError> {
    let id = EmailId(random_uuid(&*ports.entropy));
    Ok((id, seal_email_with_id(id, ports, settings, to, draft)?))
}

pub(crate) fn seal_email_with_id(
    id: EmailId,
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
    draft: EmailDraft<'_>,
) -> Result<Sealed, AppError> {
    let written_at = ports.now();
    let config = ports.local_config().ok_or(Rejection::NoRealm)?;
    let policy = draft.policy.and_then(|id| config.policy(id)).filter(|policy| !policy.email.is_default());
    let merged = policy.map(|policy| policy.email.merge_with(settings));
    let settings = merged.as_ref().unwrap_or(settings);
    let rendered = render_email(&config.general, settings, draft.template, draft.language, draft.values);
    let email = EmailMessage {
        to,
        message_id: format!("{}@{}", id.0.simple(), settings.sender.domain()),
        written_at,
        language: rendered.language,
        subject: rendered.subject,
        text: rendered.text,
        html: rendered.html,
        policy: policy.map(|policy| policy.id),
    };
    let plaintext = Zeroizing::new(serde_json::to_vec(&email).map_err(AppError::internal)?);
    Ok(ports.vault.seal(KeyPurpose::Mail, id.0.as_bytes(), &plaintext)?)
}

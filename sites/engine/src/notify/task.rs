//! The emails about the outcome of a task.

use super::owner::AccountOwner;
use super::{
    EmailDraft, LOOKUP_TIMEOUT, is_subscribed, objection_link, queue_or_log, seal_email_with_id,
    user_parameters,
};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::authentication::grant::{MethodId, Party};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::email::{EmailAddress, EmailParameter, EmailTemplate, NoticeRecipients};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{NotificationEvent, WorkflowKind};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::language::Language;
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::time::timeout;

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
    /// The methods that allowed the task.
    methods: BTreeSet<MethodId>,
    /// Selects another built-in text of the template.
    variant: Option<EmailParameter>,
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
    has_address: bool,
) -> Result<(), AppError> {
    let is_notified = || config.general.email.is_some() && notices.user && has_address;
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
            methods: BTreeSet::new(),
            variant: None,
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
            methods: BTreeSet::new(),
            variant: None,
        })
    }

    /// Also notifies the private address that the task removes. An attacker who took the account over can read its mailbox at work and turn
    /// other notifications off.
    pub fn with_former_address(self, former_address: Option<EmailAddress>) -> Self {
        Self { former_address, ..self }
    }

    pub(crate) fn with_methods(self, methods: BTreeSet<MethodId>) -> Self {
        Self { methods, ..self }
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

    /// Reads the user's addresses. This happens before the task, so that after it only the log is needed.
    pub async fn prepare(mut self, ports: &Ports) -> Option<PreparedNotification> {
        let record = match self.record.take() {
            Some(record) => record,
            None => read_account(ports, &self.user).await?,
        };
        let owner = AccountOwner::read(ports, &record, self.config.policy(self.policy)).await;
        if ports.consensus.local_state().is_suspended(self.subject, &MethodId::PrivateAddress) {
            self.former_address = None;
        }
        Some(PreparedNotification { record, owner, notice: self })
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
    owner: AccountOwner,
}

impl PreparedNotification {
    /// Queues the emails about the outcome of the task. Errors are only logged.
    pub async fn queue(self, ports: &Ports, result: Result<(), ErrorCode>) {
        let Self { notice: notification, record, owner } = &self;
        let (to_user, to_administrators, reason) = match result {
            Ok(()) => (Some(notification.success_template), EmailTemplate::AdministratorDone, None),
            // The page tells the user at once to choose another password.
            Err(ErrorCode::PasswordPolicy) => return,
            Err(code) => (notification.failure_template, EmailTemplate::AdministratorFailed, Some(code)),
        };
        let values = user_parameters(ports, record, &notification.task)
            .with(EmailParameter::Reason, reason.map_or("", ErrorCode::as_str));
        let values = if let Some(variant) = notification.variant { values.with(variant, "") } else { values };
        let policy = notification.config.policy(notification.policy);
        let values = objection_link::add(ports, policy, &notification.user, &notification.methods, values);
        let Some(settings) = &notification.config.general.email else { return };
        let actor = || notification.actor.clone();
        let event = if result.is_ok() { notification.event } else { NotificationEvent::Failure };
        let subject = Some(notification.subject);
        let former = notification.former_address.as_ref().filter(|_| result.is_ok());
        let mut emails = Vec::new();
        if let Some(template) =
            to_user.filter(|_| is_subscribed(ports, notification.subject, event, &notification.optional))
        {
            emails.extend(owner.addresses.iter().filter(|to| Some(*to) != former).map(|to| (to, template)));
        }
        emails.extend(former.map(|to| (to, EmailTemplate::PrivateAddressChanged)));
        if notification.notices.user {
            for (to, template) in emails {
                let draft = EmailDraft {
                    template,
                    policy: Some(notification.policy),
                    language: notification.language.as_ref(),
                    values: &values,
                };
                queue_or_log(ports, actor(), subject, template.name(), |id| {
                    owner.seal_notice(id, ports, settings, to.clone(), draft)
                })
                .await;
            }
        }
        if notification.notices.administrators {
            for to in &settings.administrators {
                let draft =
                    EmailDraft { template: to_administrators, policy: None, language: None, values: &values };
                queue_or_log(ports, actor(), subject, draft.template.name(), |id| {
                    seal_email_with_id(id, ports, settings, to.clone(), draft)
                })
                .await;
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
    user: &Party,
    task: &str,
    done: EmailTemplate,
) {
    let Some(config) = ports.local_config() else { return };
    if let Some(notification) =
        TaskNotification::for_helpdesk_task(&config, policy, &record.user, user.person, actor, task, done)
        && let Some(prepared) = notification
            .with_methods(user.methods.clone())
            .with_record(Some(record.clone()))
            .prepare(ports)
            .await
    {
        prepared.queue(ports, Ok(())).await;
    }
}

/// Tells the user that an administrator has assigned them a passcode.
pub(crate) async fn report_administrator_passcode(
    ports: &Ports,
    actor: Actor,
    policy: &ManagementPolicy,
    record: &UserRecord,
    user: &Party,
    is_only_for_sign_in: bool,
) {
    let Some(config) = ports.local_config() else { return };
    let (task, template) = ("Administrator: assign passcode", EmailTemplate::PasscodeAssigned);
    let Some(mut notification) = TaskNotification::for_helpdesk_task(
        &config,
        policy,
        &record.user,
        user.person,
        actor,
        task,
        template,
    ) else {
        return;
    };
    notification.variant = is_only_for_sign_in.then_some(EmailParameter::NeedsPasscode);
    if let Some(prepared) =
        notification.with_methods(user.methods.clone()).with_record(Some(record.clone())).prepare(ports).await
    {
        prepared.queue(ports, Ok(())).await;
    }
}

/// Tells the user that their suspended methods work again.
pub(crate) async fn report_cleared_objection(
    ports: &Ports,
    actor: Actor,
    policy: &ManagementPolicy,
    record: &UserRecord,
    subject: KeyedHash,
    task: &str,
) {
    let Some(config) = ports.local_config() else { return };
    let template = EmailTemplate::LockLifted;
    let Some(mut notification) =
        TaskNotification::for_helpdesk_task(&config, policy, &record.user, subject, actor, task, template)
    else {
        return;
    };
    notification.variant = Some(EmailParameter::ObjectionCleared);
    if let Some(prepared) = notification.with_record(Some(record.clone())).prepare(ports).await {
        prepared.queue(ports, Ok(())).await;
    }
}

/// Tells the owner of a connected account that another account's task has reset it. No setting turns this off, since the policy of
/// that task is not the owner's.
pub(crate) async fn report_connected_reset(ports: &Ports, actor: Actor, owner: &UserRecord, task: &str) {
    let Some(config) = ports.local_config() else { return };
    let Some(settings) = &config.general.email else { return };
    let recipient = AccountOwner::read(ports, owner, None).await;
    let subject = users::subject(ports, &owner.user).ok();
    let values =
        objection_link::add(ports, None, &owner.user, &BTreeSet::new(), user_parameters(ports, owner, task));
    let draft =
        EmailDraft { template: EmailTemplate::PasswordReset, policy: None, language: None, values: &values };
    for to in &recipient.addresses {
        queue_or_log(ports, actor.clone(), subject, draft.template.name(), |id| {
            recipient.seal_notice(id, ports, settings, to.clone(), draft)
        })
        .await;
    }
}

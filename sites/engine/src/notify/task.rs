//! The emails about the outcome of a task.

use super::owner::AccountOwner;
use super::{
    EmailDraft, LOOKUP_TIMEOUT, is_subscribed, objection_link, seal_email_with_id, seal_or_log,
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
use passquorum_domain::state::command::PromisedEmails;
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
    policy: Option<PolicyId>,
    notices: NoticeRecipients,
    user: UserRef,
    subject: KeyedHash,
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
    /// Selects another built-in text of the template, and its value.
    variant: Option<(EmailParameter, String)>,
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
            policy: Some(task.policy.id),
            optional: task.policy.optional_notifications(),
            user: user.clone(),
            subject,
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
        task: &str,
        success_template: EmailTemplate,
    ) -> Option<Self> {
        config.general.email.as_ref()?;
        let notices = policy.notices;
        (notices.user || notices.administrators).then(|| Self {
            config: Arc::clone(config),
            notices,
            event: NotificationEvent::Helpdesk,
            policy: Some(policy.id),
            optional: policy.optional_notifications(),
            user: user.clone(),
            subject,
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

    /// Tells the owner of a connected account that another account's task has reset it. No setting turns this off, since the policy of
    /// that task is not the owner's.
    pub(crate) fn for_connected_reset(ports: &Ports, owner: UserRecord, task: &str) -> Option<Self> {
        Some(Self {
            config: ports.local_config().filter(|config| config.general.email.is_some())?,
            notices: NoticeRecipients { user: true, administrators: false },
            event: NotificationEvent::Password,
            policy: None,
            optional: BTreeSet::new(),
            user: owner.user.clone(),
            subject: users::subject(ports, &owner.user).ok()?,
            task: task.to_owned(),
            success_template: EmailTemplate::PasswordReset,
            failure_template: None,
            language: None,
            former_address: None,
            record: Some(owner),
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

    pub(crate) fn with_variant(self, variant: EmailParameter) -> Self {
        Self { variant: Some((variant, String::new())), ..self }
    }

    /// Saves reading the account if this request has read it already.
    pub(crate) fn with_record(self, record: Option<UserRecord>) -> Self {
        Self { record, ..self }
    }

    /// Says that connected systems, which `task` names, may not have the new password. The email about the password itself goes as always.
    pub(crate) async fn compose_failed_systems(
        self,
        ports: &Ports,
        task: String,
        code: ErrorCode,
    ) -> PromisedEmails {
        let prepared = Self { task, ..self }.prepare(ports).await;
        prepared.map(|prepared| prepared.compose(ports, Err(code))).unwrap_or_default()
    }

    fn policy(&self) -> Option<&ManagementPolicy> {
        self.config.policy(self.policy?)
    }

    /// Reads the user's addresses. This happens before the task, so that after it only the log is needed.
    pub async fn prepare(mut self, ports: &Ports) -> Option<PreparedNotification> {
        let record = match self.record.take() {
            Some(record) => record,
            None => read_account(ports, &self.user).await?,
        };
        let owner = AccountOwner::read(ports, &record, self.policy()).await;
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
    /// The emails about this outcome of the task. Errors are only logged.
    #[must_use]
    pub fn compose(&self, ports: &Ports, result: Result<(), ErrorCode>) -> PromisedEmails {
        let Self { notice: notification, record, owner } = self;
        // The page tells the user at once to choose another password.
        let is_reported = result != Err(ErrorCode::PasswordPolicy);
        let Some(settings) = notification.config.general.email.as_ref().filter(|_| is_reported) else {
            return PromisedEmails::default();
        };
        let values = user_parameters(ports, record, &notification.task)
            .with(EmailParameter::Reason, result.err().map_or("", ErrorCode::as_str));
        let values =
            notification.variant.iter().fold(values, |values, (variant, value)| values.with(*variant, value));
        let values = objection_link::add(
            ports,
            notification.policy(),
            &notification.user,
            &notification.methods,
            values,
        );
        let mut emails = Vec::new();
        if notification.notices.user {
            let former = notification.former_address.as_ref().filter(|_| result.is_ok());
            let ends_suspension = values.contains(EmailParameter::ObjectionCleared);
            let addresses = if ends_suspension { &owner.all_addresses } else { &owner.addresses };
            let addresses = addresses.iter().filter(|to| Some(*to) != former);
            let template = self.user_template(ports, result);
            let recipients = addresses.filter_map(|to| Some((to, template?)));
            for (to, template) in
                recipients.chain(former.map(|to| (to, EmailTemplate::PrivateAddressChanged)))
            {
                let language = notification.language.as_ref();
                let draft = EmailDraft { template, policy: notification.policy, language, values: &values };
                emails.extend(seal_or_log(ports, |id| {
                    owner.seal_notice(id, ports, settings, to.clone(), draft)
                }));
            }
        }
        if notification.notices.administrators {
            let template = if result.is_ok() {
                EmailTemplate::AdministratorDone
            } else {
                EmailTemplate::AdministratorFailed
            };
            let draft = EmailDraft { template, policy: None, language: None, values: &values };
            for to in &settings.administrators {
                emails.extend(seal_or_log(ports, |id| {
                    seal_email_with_id(id, ports, settings, to.clone(), draft)
                }));
            }
        }
        PromisedEmails { subject: Some(notification.subject), emails }
    }

    /// An unknown outcome has the template of a success, and so its link "This was not me". The reason selects another text.
    fn user_template(&self, ports: &Ports, result: Result<(), ErrorCode>) -> Option<EmailTemplate> {
        let TaskNotification { subject, event, optional, success_template, failure_template, .. } =
            &self.notice;
        let success = is_subscribed(ports, *subject, *event, optional).then_some(*success_template);
        let failure =
            failure_template.filter(|_| is_subscribed(ports, *subject, NotificationEvent::Failure, optional));
        let is_reset =
            matches!(success_template, EmailTemplate::PasswordReset | EmailTemplate::HelpdeskReset);
        match result {
            Ok(()) => success,
            Err(ErrorCode::UnknownOutcome) if is_reset || failure_template.is_some() => success.or(failure),
            Err(_) => failure,
        }
    }
}

/// The emails about a task of staff that changes only the log, not the directory. `variant` selects another text of the template.
pub(crate) async fn compose_helpdesk_emails(
    ports: &Ports,
    policy: &ManagementPolicy,
    record: &UserRecord,
    user: &Party,
    task: &str,
    template: EmailTemplate,
    variant: Option<EmailParameter>,
) -> PromisedEmails {
    let prepare = async {
        let config = ports.local_config()?;
        let notification =
            TaskNotification::for_helpdesk_task(&config, policy, &record.user, user.person, task, template)?;
        let (methods, record) = (user.methods.clone(), Some(record.clone()));
        let variant = variant.map(|variant| (variant, String::new()));
        TaskNotification { methods, record, variant, ..notification }.prepare(ports).await
    };
    prepare.await.map(|prepared| prepared.compose(ports, Ok(()))).unwrap_or_default()
}

/// The emails about a passcode that a voucher has got. No setting turns off the user's.
pub(crate) async fn compose_vouching_emails(
    ports: &Ports,
    policy: &ManagementPolicy,
    record: &UserRecord,
    voucher: String,
) -> PromisedEmails {
    let prepare = async {
        let base = TaskNotification::for_connected_reset(
            ports,
            record.clone(),
            &format!("Vouched for by {voucher}"),
        )?;
        let notification = TaskNotification {
            notices: NoticeRecipients { user: true, ..policy.notices },
            policy: Some(policy.id),
            success_template: EmailTemplate::PasscodeAssigned,
            variant: Some((EmailParameter::Voucher, voucher)),
            ..base
        };
        notification.prepare(ports).await
    };
    prepare.await.map(|prepared| prepared.compose(ports, Ok(()))).unwrap_or_default()
}

//! Gives a new password to the connected systems, all at the same time and each under a ticket of its own.
//!
//! Invariants: it starts only after the user's own directory has taken the password; nothing here changes the result of that.

use super::ticket::{HasErrorCode, TicketFuture, TicketedChange, TicketedOutcome, execute_with_ticket};
use super::{DeliveredPassword, RunContext, TicketPurpose};
use crate::connected_systems::results::{SystemResult, SystemTries};
use crate::connected_systems::{self, SystemAccount, SystemError};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::notify::{TaskNotification, promise};
use crate::ports::{Ports, request_state};
use crate::request_log;
use crate::users::standing::UserStanding;
use crate::visitor::FormData;
use futures::future::join_all;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::connected_systems::ConnectedSystem;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::workflow::{Activity, ResetPassword};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, TicketId};
use passquorum_domain::types::time::Span;
use tracing::Instrument as _;

/// One try to set a password in these accounts.
pub(crate) struct PasswordDelivery {
    pub(crate) ports: Ports,
    pub(crate) user: UserRef,
    /// The user's own email address.
    pub(crate) email: Option<String>,
    /// The task's name, for emails.
    pub(crate) task_name: String,
    pub(crate) password: Password,
    pub(crate) accounts: Vec<SystemAccount>,
    /// The ticket of the password in the user's own directory.
    pub(crate) main: TicketId,
    pub(crate) actor: Actor,
    pub(crate) subject: KeyedHash,
    pub(crate) standing: UserStanding,
    pub(crate) note: String,
    /// The emails about systems that fail.
    pub(crate) notification: Option<(TaskNotification, Texts)>,
}

impl HasErrorCode for SystemError {
    fn code(&self) -> ErrorCode {
        self.code
    }
}

impl PasswordDelivery {
    /// Follows the change in the user's own directory if that succeeds, even if the browser goes away.
    pub(crate) fn run_after<T: Send + 'static>(self, main_change: TicketFuture<T>) -> TicketFuture<T> {
        if self.accounts.is_empty() {
            return main_change;
        }
        let combined = async move {
            let outcome = main_change.await?;
            if matches!(outcome, TicketedOutcome::Done(_)) {
                self.deliver().await;
            }
            Ok(outcome)
        };
        Box::pin(async move {
            request_state::invalidate();
            passquorum_spawn::spawn(combined.instrument(request_log::current_span()))
                .await
                .unwrap_or(Ok(TicketedOutcome::Unknown))
        })
    }

    pub(crate) async fn deliver(self) {
        let deliveries: Vec<_> = self.accounts.iter().map(|account| self.deliver_to(account)).collect();
        let mut failed = Vec::new();
        let mut unknown = Vec::new();
        for (account, outcome) in self.accounts.iter().zip(join_all(deliveries).await) {
            let code = match outcome {
                Ok(TicketedOutcome::Done(())) => continue,
                Ok(TicketedOutcome::Refused(error)) => error.code,
                Ok(TicketedOutcome::Unknown) => ErrorCode::UnknownOutcome,
                Ok(TicketedOutcome::NotOpened(error)) | Err(error) => error.code,
            };
            // Another copy of the same form has this try.
            if code != ErrorCode::TicketUsed && SystemResult::from_error_code(code).is_failure() {
                let labels = if code == ErrorCode::UnknownOutcome { &mut unknown } else { &mut failed };
                labels.push(account.system.label.clone());
            }
        }
        let Some((notification, texts)) = self.notification else { return };
        for (labels, code) in [(failed, ErrorCode::ServiceFailed), (unknown, ErrorCode::UnknownOutcome)] {
            if labels.is_empty() {
                continue;
            }
            let task = texts.format(&MessageKey("systems-task").with("systems", labels.join(", ")));
            let notification = notification.clone();
            let (ports, actor) = (self.ports.clone(), self.actor.clone());
            passquorum_spawn::spawn(async move {
                promise::queue(&ports, &actor, notification.compose_failed_systems(&ports, task, code).await)
                    .await;
            });
        }
    }

    async fn deliver_to(
        &self,
        account: &SystemAccount,
    ) -> Result<TicketedOutcome<(), SystemError>, AppError> {
        let ports = self.ports.clone();
        let tries = SystemTries::load(&ports, &*ports.current_state().await?, self.main, &account.system)?;
        let user_email = self.email.as_deref().map(str::to_lowercase);
        let other_owner = account
            .served_record()
            .filter(|owner| owner.email.as_deref().map(str::to_lowercase) != user_email);
        let change = TicketedChange {
            account: None,
            actor: self.actor.clone(),
            subject: self.subject,
            standing: self.standing,
            ticket: tries
                .next_ticket
                .filter(|_| tries.can_retry())
                .ok_or(AppError::new(ErrorCode::TicketUsed))?,
            kind: TicketKind::ConnectedPassword,
            note: format!("{}: {}: {}", self.note, account.system.label, account.describe()),
            methods: None,
            notification: other_owner
                .and_then(|owner| TaskNotification::for_connected_reset(&ports, owner, &self.task_name)),
            run: None,
        };
        let account = account.clone();
        let user = self.user.clone();
        let password = self.password.clone();
        let work = async move { account.set_password(&ports, &user, &password, tries.may_be_set).await };
        execute_with_ticket(&self.ports, change, work).await
    }
}

impl RunContext<'_> {
    /// The connected systems of the run's user.
    pub(crate) fn connected_systems(&self) -> Vec<&ConnectedSystem> {
        let policy_and_user = self.policy().ok().zip(self.user());
        policy_and_user
            .into_iter()
            .flat_map(|(policy, user)| self.config().connected_systems_of(policy, user.connection))
            .collect()
    }

    /// Whether the present step gives its password to connected systems. A temporary password would stay valid there.
    pub(crate) fn delivers_password(&self) -> bool {
        let is_permanent = matches!(
            self.activity(),
            Some(
                Activity::ChangePassword(_)
                    | Activity::ResetPassword(ResetPassword { must_change: false, .. })
            )
        );
        is_permanent && !self.connected_systems().is_empty()
    }

    /// The accounts that get the password of the present step. A request looks them up once.
    pub(crate) async fn connected_accounts(&self) -> Result<&[SystemAccount], AppError> {
        if !self.delivers_password() {
            return Ok(&[]);
        }
        let accounts =
            self.connected_accounts.get_or_try_init(|| self.find_accounts(self.connected_systems())).await?;
        Ok(accounts.as_slice())
    }

    /// The user's accounts in these systems, as far as this run may set them.
    pub(crate) async fn find_accounts(
        &self,
        systems: Vec<&ConnectedSystem>,
    ) -> Result<Vec<SystemAccount>, AppError> {
        let ports = &self.app.ports;
        let user = self.require_user()?;
        let max_age = Span::days(self.policy()?.first_password.max_account_days.into());
        let mut lookups = Vec::new();
        for system in systems {
            lookups.push(async move {
                let account = connected_systems::find_account(ports, self.config(), system, user).await;
                if self.progress.link.is_some() {
                    account.require_unused(ports.now().minus(max_age)).await
                } else {
                    account
                }
            });
        }
        Ok(join_all(lookups).await)
    }

    /// The ticket of the password that the run has set, or that its present step sets.
    pub(crate) fn password_ticket(&self) -> Result<TicketId, AppError> {
        match self.progress.delivered.filter(|_| self.progress.outcome.is_some()) {
            Some(delivered) => Ok(delivered.main),
            None => self.progress.ticket_id(&self.app.ports, TicketPurpose::Change),
        }
    }

    /// What the run keeps if this form sets the password of the present step.
    pub(crate) fn delivered_password(&self, form: &FormData) -> Result<Option<DeliveredPassword>, AppError> {
        let password = form.password("new").ok().filter(|_| self.delivers_password());
        let delivered = password
            .map(|password| DeliveredPassword::new(&self.app.ports, self.password_ticket()?, &password));
        Ok(delivered.transpose()?.or(self.progress.delivered))
    }

    pub(crate) async fn prepare_delivery(
        &self,
        password: &Password,
        accounts: &[SystemAccount],
    ) -> Result<PasswordDelivery, AppError> {
        Ok(PasswordDelivery {
            ports: self.app.ports.clone(),
            user: self.require_user()?.clone(),
            email: self.read_account().await?.email,
            task_name: self.task_name(None).to_owned(),
            password: password.clone(),
            accounts: accounts.to_vec(),
            main: self.password_ticket()?,
            actor: Actor::User(self.subject()),
            subject: self.subject(),
            standing: self.standing().await?,
            note: self.audit_note(),
            notification: self
                .prepare_notification(TicketKind::ConnectedPassword)
                .map(|notification| (notification, self.texts())),
        })
    }
}

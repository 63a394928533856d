//! Gives a new password to the connected systems, all at the same time and each under a ticket of its own.
//!
//! Invariants: it starts only after the user's own directory has taken the password; nothing here changes the result of that.

use super::ticket::{HasErrorCode, TicketFuture, TicketedChange, TicketedOutcome, carry_out};
use super::{DeliveredPassword, RunContext, TicketPurpose};
use crate::connected_systems::results::{SystemResult, SystemTries};
use crate::connected_systems::{self, SystemAccount, SystemError};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::notify::{self, TaskNotification};
use crate::ports::Ports;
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

/// One try to set a password in these accounts.
pub(crate) struct PasswordDelivery {
    pub(crate) ports: Ports,
    pub(crate) user: UserRef,
    /// The user's own email address.
    pub(crate) email: Option<String>,
    /// The task's name, for emails.
    pub(crate) task: String,
    pub(crate) password: Password,
    pub(crate) accounts: Vec<SystemAccount>,
    /// The ticket of the password in the user's own directory.
    pub(crate) main: TicketId,
    pub(crate) actor: Actor,
    pub(crate) subject: KeyedHash,
    pub(crate) standing: UserStanding,
    pub(crate) note: String,
    /// The mails about systems that fail.
    pub(crate) notice: Option<(TaskNotification, Texts)>,
}

impl HasErrorCode for SystemError {
    fn code(&self) -> ErrorCode {
        self.code
    }
}

impl PasswordDelivery {
    /// Follows the change in the user's own directory if that succeeds, even if the browser goes away.
    pub(crate) fn after<T: Send + 'static>(self, main: TicketFuture<T>) -> TicketFuture<T> {
        if self.accounts.is_empty() {
            return main;
        }
        let both = async move {
            let end = main.await?;
            if matches!(end, TicketedOutcome::Done(_)) {
                self.deliver().await;
            }
            Ok(end)
        };
        Box::pin(async move { tokio::spawn(both).await.unwrap_or(Ok(TicketedOutcome::Unknown)) })
    }

    pub(crate) async fn deliver(self) {
        let tries: Vec<_> = self.accounts.iter().map(|account| self.to_one(account)).collect();
        let mut failed = Vec::new();
        for (account, end) in self.accounts.iter().zip(join_all(tries).await) {
            let code = match end {
                Ok(TicketedOutcome::Done(())) => continue,
                Ok(TicketedOutcome::Refused(error)) => error.code,
                Ok(TicketedOutcome::Unknown) => ErrorCode::UnknownOutcome,
                Ok(TicketedOutcome::NotOpened(failure)) | Err(failure) => failure.code,
            };
            // Another copy of the same form has this try.
            if code != ErrorCode::TicketUsed && SystemResult::of(code).is_failure() {
                failed.push(account.system.label.clone());
            }
        }
        if let Some((notice, texts)) = self.notice.filter(|_| !failed.is_empty()) {
            let task = texts.say(&MessageKey("systems-task").with("systems", failed.join(", ")));
            tokio::spawn(async move { notice.systems_failed(&self.ports, task).await });
        }
    }

    async fn to_one(&self, account: &SystemAccount) -> Result<TicketedOutcome<(), SystemError>, AppError> {
        let ports = self.ports.clone();
        let tries = SystemTries::of(&ports, &*ports.current().await?, self.main, &account.system)?;
        let change = TicketedChange {
            actor: self.actor.clone(),
            subject: self.subject,
            standing: self.standing,
            ticket: tries
                .next
                .filter(|_| tries.may_be_repeated())
                .ok_or(AppError::new(ErrorCode::TicketUsed))?,
            kind: TicketKind::ConnectedPassword,
            note: format!("{}: {}: {}", self.note, account.system.label, account.described()),
            notice: None,
            run: None,
        };
        let account = account.clone();
        let user = self.user.clone();
        let password = self.password.clone();
        let own_email = self.email.as_deref().map(str::to_lowercase);
        let other_owner =
            account.served_record().filter(|owner| owner.mail.as_deref().map(str::to_lowercase) != own_email);
        let actor = self.actor.clone();
        let task = self.task.clone();
        let work = async move {
            let result = account.set(&ports, &user, &password, tries.may_have_it).await;
            // Within the ticket's task, so that closing the browser does not prevent the email.
            if result.is_ok()
                && let Some(owner) = other_owner
            {
                notify::report_connected_reset(&ports, actor, &owner, &task).await;
            }
            result
        };
        carry_out(&self.ports, change, work).await
    }
}

impl RunContext<'_> {
    /// The connected systems of the run's user.
    pub(crate) fn systems(&self) -> Vec<&ConnectedSystem> {
        let known = self.policy().ok().zip(self.user());
        known
            .into_iter()
            .flat_map(|(policy, user)| self.config().connected_systems_of(policy, user.connection))
            .collect()
    }

    /// Whether the present step gives its password to connected systems. A temporary password would stay valid there.
    pub(crate) fn delivers(&self) -> bool {
        let lasts = matches!(
            self.activity(),
            Some(
                Activity::ChangePassword(_)
                    | Activity::ResetPassword(ResetPassword { must_change: false, .. })
            )
        );
        lasts && !self.systems().is_empty()
    }

    /// The accounts that get the password of the present step. A request looks them up once.
    pub(crate) async fn connected_accounts(&self) -> Result<&[SystemAccount], AppError> {
        if !self.delivers() {
            return Ok(&[]);
        }
        let accounts = self.connected_accounts.get_or_try_init(|| self.find_accounts(self.systems())).await?;
        Ok(accounts.as_slice())
    }

    /// The user's accounts in these systems, as far as this run may set them.
    pub(crate) async fn find_accounts(
        &self,
        systems: Vec<&ConnectedSystem>,
    ) -> Result<Vec<SystemAccount>, AppError> {
        let ports = &self.app.ports;
        let user = self.known_user()?;
        let max_age = Span::days(self.policy()?.first_password.max_account_days.into());
        let mut lookups = Vec::new();
        for system in systems {
            lookups.push(async move {
                let account = connected_systems::account(ports, self.config(), system, user).await;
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
        match self.progress.delivered.filter(|_| self.progress.ending.is_some()) {
            Some(delivered) => Ok(delivered.main),
            None => self.progress.ticket(&self.app.ports, TicketPurpose::Change),
        }
    }

    /// What the run keeps if this form sets the password of the present step.
    pub(crate) fn delivered_by(&self, form: &FormData) -> Result<Option<DeliveredPassword>, AppError> {
        let new = form.password("new").ok().filter(|_| self.delivers());
        let own = new.map(|new| DeliveredPassword::new(&self.app.ports, self.password_ticket()?, &new));
        Ok(own.transpose()?.or(self.progress.delivered))
    }

    pub(crate) async fn delivery(
        &self,
        password: &Password,
        accounts: &[SystemAccount],
    ) -> Result<PasswordDelivery, AppError> {
        Ok(PasswordDelivery {
            ports: self.app.ports.clone(),
            user: self.known_user()?.clone(),
            email: self.account().await?.mail,
            task: self.task_name(None).to_owned(),
            password: password.clone(),
            accounts: accounts.to_vec(),
            main: self.password_ticket()?,
            actor: Actor::User(self.subject()),
            subject: self.subject(),
            standing: self.standing().await?,
            note: self.note(),
            notice: self.notice(TicketKind::ConnectedPassword).map(|notice| (notice, self.texts())),
        })
    }
}

//! The account of a run's user, as one request reads it from the directory.

use super::{RunContext, RunSubject, proof_basis};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::users::standing::UserStanding;
use crate::users::{self, standing};
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::ports::{Directory, PasswordOwner};
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::types::error_code::ErrorCode;
use std::sync::Arc;

impl RunContext<'_> {
    pub async fn open_directory(&self, user: &UserRef) -> Result<Arc<dyn Directory>, AppError> {
        Ok(self.app.ports.directories.open(user.connection).await?)
    }

    /// What a new password depends on. A request reads it once, before it changes anything.
    pub(crate) async fn password_owner(&self) -> Result<&PasswordOwner, AppError> {
        let user = self.require_user()?;
        let read = async || Ok(self.open_directory(user).await?.password_owner(user).await?);
        self.password_owner.get_or_try_init(read).await
    }

    /// The user's present standing. Fails if the run's policy no longer serves them, or if they have become privileged: their proofs
    /// were those of an ordinary user.
    pub(crate) async fn standing(&self) -> Result<UserStanding, AppError> {
        self.standing.get_or_try_init(|| self.read_standing()).await.copied()
    }

    async fn read_standing(&self) -> Result<UserStanding, AppError> {
        let ports = &self.app.ports;
        let policy = self.policy()?.id;
        let user = self.require_user()?;
        let was_ordinary =
            matches!(self.progress.subject, RunSubject::User { basis: Some(basis), .. } if basis.is_ordinary);
        let record = self.read_account().await?;
        if let Some(matches) = users::find_by_ref_cached(ports, self.config(), user, Some(&record)).await? {
            let assessment = standing::assess(self.config(), &matches).await?;
            if assessment.serving_policy()?.is_some_and(|serving| serving.policy.id == policy)
                && !(was_ordinary && assessment.standing.is_privileged())
                && users::subject(ports, user)? == self.subject()
            {
                return Ok(assessment.standing);
            }
        }
        let note = format!("{}: the user's standing or policy changed during the task", self.audit_note());
        ports
            .record_audit(
                Actor::Anonymous,
                AuditEvent::NotServed(Site::SelfService),
                Some(self.subject()),
                &note,
            )
            .await?;
        if self.progress.link.is_some() {
            return Err(AppError::new(ErrorCode::Forbidden).with_message(MessageKey("link-void")));
        }
        Err(AppError::new(ErrorCode::SessionExpired).with_message(MessageKey("task-standing-changed")))
    }

    /// The account before the present step has acted.
    pub(crate) async fn read_account(&self) -> Result<UserRecord, AppError> {
        if self.activity().is_some_and(proof_basis::sets_password) {
            return Ok(self.password_owner().await?.record.clone());
        }
        let user = self.require_user()?;
        Ok(self.open_directory(user).await?.read_user(user).await?)
    }
}

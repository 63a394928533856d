//! Writes the password of a reset, by the user or the helpdesk, and reports the outcome.

use crate::outcomes;
use crate::ports::Ports;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::UserRef;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, ResetOptions};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use std::time::Duration;
use tokio::time::timeout;

/// The second write must end before the ticket does.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(20);

pub(crate) struct ResetWrite {
    pub(crate) user: UserRef,
    pub(crate) subject: KeyedHash,
    pub(crate) options: ResetOptions,
    /// Staff and protected accounts are often refused by design.
    pub(crate) is_privileged: bool,
    /// Until when the user may try another password.
    pub(crate) task_ends_at: Option<Timestamp>,
}

impl ResetWrite {
    pub(crate) async fn run(
        self,
        ports: &Ports,
        directory: &dyn Directory,
        new: &Password,
    ) -> Result<(), DirectoryError> {
        let mut result = directory.reset_password(&self.user, new, self.options).await;
        if is_denied(&result)
            && self.options.unlock
            && timeout(LOOKUP_TIMEOUT, self.can_skip_unlock(directory)).await == Ok(Ok(true))
        {
            result = directory.reset_password(&self.user, new, self.without_unlock()).await;
        }
        let config = ports.local_config();
        let Some(connection) = config.as_ref().and_then(|config| config.connection(self.user.connection))
        else {
            return result;
        };
        match &result {
            Ok(()) => outcomes::record_success(ports, &connection.alias),
            _ if self.is_privileged && is_denied(&result) => {}
            Err(error) => outcomes::record_refused_reset(
                ports,
                &connection.alias,
                self.subject,
                self.task_ends_at,
                error,
            ),
        }
        result
    }

    fn without_unlock(&self) -> ResetOptions {
        ResetOptions { unlock: false, ..self.options }
    }

    /// Whether only the right to unlock is missing, and the account is not locked.
    async fn can_skip_unlock(&self, directory: &dyn Directory) -> Result<bool, DirectoryError> {
        let missing = directory.missing_rights(std::slice::from_ref(&self.user)).await?;
        let missing = missing.into_values().next().unwrap_or_default();
        Ok(self.options.first_used(&missing).is_some()
            && self.without_unlock().first_used(&missing).is_none()
            && !directory.read_user(&self.user).await?.status.locked)
    }
}

fn is_denied(result: &Result<(), DirectoryError>) -> bool {
    result.as_ref().is_err_and(|error| error.reason == DirectoryErrorKind::AccessDenied)
}

//! Checks that the controllers answer and have the search base.

use super::LdapsDirectory;
use crate::error::LdapRequestError;
use crate::pool::{ControllerLease, ControllerPreference};
use crate::users::scope;
use passquorum_domain::ports::{CheckOutcome, ControllerCheck, DirectoryError, DirectoryErrorKind};

impl LdapsDirectory {
    pub(super) async fn check_base(&self) -> Result<(), DirectoryError> {
        let request = |lease: ControllerLease<'_>| async move {
            let missing = scope::find_missing(&lease.connection, std::slice::from_ref(&self.base)).await?;
            if missing.is_empty() {
                Ok(())
            } else {
                Err(LdapRequestError::Reason(DirectoryErrorKind::NoSuchBase))
            }
        };
        self.pool.run("read the search base", ControllerPreference::First, request).await
    }

    pub(super) async fn check_each_controller(&self) -> Vec<ControllerCheck> {
        let mut checks = self.pool.check_controllers("reach the domain controller").await;
        if checks.iter().any(|check| check.outcome == CheckOutcome::Healthy)
            && let Err(error) = self.check_base().await
            && error.reason == DirectoryErrorKind::NoSuchBase
        {
            for check in checks.iter_mut().filter(|check| check.outcome == CheckOutcome::Healthy) {
                check.outcome =
                    CheckOutcome::Failed(DirectoryError { dc: check.dc.clone(), ..error.clone() });
            }
        }
        checks
    }
}

//! Keeps a link for a first password away from accounts in use: a new user may have the name of somebody else's old account.

use super::{SystemAccount, SystemError, TargetAccount, with_lookup_timeout};
use passquorum_domain::types::time::Timestamp;

impl SystemAccount {
    /// Refuses the account unless its system shows that it was created after this time, and has never logged on.
    pub(crate) async fn require_unused(self, created_after: Timestamp) -> Self {
        let Ok(account) = &self.account else { return self };
        let result = with_lookup_timeout(is_unused(account, created_after)).await;
        let error = match result {
            Ok(true) => return self,
            Ok(false) => SystemError::forbidden(format!(
                "{} may be in use, so a link for a first password does not set it",
                self.describe()
            )),
            Err(error) => error,
        };
        Self { account: Err(error), ..self }
    }
}

async fn is_unused(account: &TargetAccount, created_after: Timestamp) -> Result<bool, SystemError> {
    match account {
        TargetAccount::Ldap(ldap) => {
            let usage = ldap.directory.account_use(&ldap.owner.record.user).await?;
            Ok(!usage.has_logged_on && usage.created.is_some_and(|created| created > created_after))
        }
        // SCIM has no attribute for logons.
        TargetAccount::Scim(_) => Ok(false),
    }
}

//! Checks the rights of the access account at the first server that takes changes.

use super::LdapsDirectory;
use crate::error::LdapRequestError;
use crate::pool::ControllerPreference;
use crate::users::dialect::{ResponseOrigin, RightsCheckParams};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RightsQuery, RightsReport};
use tokio::sync::Mutex;

impl LdapsDirectory {
    pub(super) async fn report_rights(&self, query: &RightsQuery) -> Result<RightsReport, DirectoryError> {
        self.retry_paused_bind().await?;
        self.check_base().await?;
        let warnings = &Mutex::new(Vec::new());
        let request = self.pool.run("look at rights", ControllerPreference::First, |lease| async move {
            let origin = ResponseOrigin { connection: self.connection, dc: lease.dc() };
            let params = RightsCheckParams {
                account: lease.account(),
                is_global_catalog: lease.is_global_catalog(),
                base: &self.base,
                profiles: &self.attributes,
                push_sites: &self.push_sites,
                query,
            };
            let result = self.dialect.check_rights(&lease.connection, origin, &params).await;
            if matches!(result, Err(LdapRequestError::Reason(DirectoryErrorKind::ReadOnly))) {
                let warning = format!("{} is read-only, so the rights were not checked there", lease.dc());
                warnings.lock().await.push(warning);
            }
            let mut report = result?;
            report.warnings.extend(self.local_lock_warning(&lease.connection).await);
            Ok(report)
        });
        let mut report = request.await?;
        report.warnings.append(&mut *warnings.lock().await);
        Ok(report)
    }
}

//! Checks rights at the first server that takes changes: those of the access account, and what others can do and have done.

use super::LdapsDirectory;
use crate::connection::{LdapConnection, MAX_PAGE_SIZE};
use crate::error::{LdapRequestError, from_request_error};
use crate::kinds::active_directory::{pending_resets, takeover};
use crate::pool::ControllerPreference;
use crate::users::dialect::{ResponseOrigin, RightsCheckParams};
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::takeover::{PendingResets, TakeoverQuery, Takeovers};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RightsQuery, RightsReport};
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::timeout;

/// How long to list users in search of a size limit.
const LIST_TIMEOUT: Duration = Duration::from_secs(3);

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
            report.warnings.extend(self.size_limit_warning(&lease.connection).await);
            Ok(report)
        });
        let mut report = request.await?;
        report.warnings.append(&mut *warnings.lock().await);
        Ok(report)
    }

    /// Microsoft's servers limit only the size of a page.
    async fn size_limit_warning(&self, connection: &LdapConnection) -> Option<String> {
        if connection.schema().is_microsoft() {
            return None;
        }
        // The list may stay unfinished.
        connection.reserve();
        let list = connection.for_each_page(
            self.base.as_str(),
            connection.schema().users(),
            &["1.1"],
            MAX_PAGE_SIZE,
            None,
            drop,
        );
        match timeout(LIST_TIMEOUT, list).await {
            Ok(Err(LdapRequestError::Reason(DirectoryErrorKind::SizeLimit))) => Some(
                "the server's size limit (olcLimits, nsSizeLimit) stops lists of users, reports and daily tasks; \
                 the script of passquorum directory delegate lifts it"
                    .to_owned(),
            ),
            _ => None,
        }
    }

    pub(super) async fn report_takeovers(
        &self,
        query: &TakeoverQuery,
    ) -> Result<Option<Takeovers>, DirectoryError> {
        let Some((connection, dc)) = self.lease_for_long_read().await? else { return Ok(None) };
        takeover::read(&connection, &self.base, query)
            .await
            .map(Some)
            .map_err(|error| from_request_error(&dc, "read rights", error))
    }

    pub(super) async fn report_pending_resets(
        &self,
        users: &[ObjectGuid],
    ) -> Result<Option<PendingResets>, DirectoryError> {
        let Some((connection, dc)) = self.lease_for_long_read().await? else { return Ok(None) };
        pending_resets::read(&connection, users)
            .await
            .map_err(|error| from_request_error(&dc, "read attributes", error))
    }

    /// A connection without a deadline and the name of its controller, if the directory is a Windows domain.
    async fn lease_for_long_read(&self) -> Result<Option<(LdapConnection, String)>, DirectoryError> {
        if !self.dialect.schema().kind.is_windows_domain() {
            return Ok(None);
        }
        self.pool
            .run("read rights", ControllerPreference::First, |lease| async move {
                Ok((lease.connection.with_deadline(None), lease.dc().to_owned()))
            })
            .await
            .map(Some)
    }
}

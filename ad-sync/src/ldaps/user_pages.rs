//! Reads a list of users page by page.

use super::LdapsDirectory;
use crate::error::{self, LdapRequestError};
use crate::pool::{ControllerLease, PooledController};
use crate::users::dialect::ResponseOrigin;
use crate::users::list::UserCursor;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{DirectoryError, ListedUser, UserFilter, UserPages};
use passquorum_domain::types::ids::ConnectionId;
use std::sync::Arc;

/// A list of users. All its pages come over the connection on which it began.
pub(super) struct LdapsUserPages {
    connection: ConnectionId,
    controller: Arc<PooledController>,
    cursor: UserCursor,
    first_page: Option<Vec<ListedUser>>,
}

impl LdapsUserPages {
    /// Reads the first page too, while the pool can still try another controller.
    pub(super) async fn open(
        directory: &LdapsDirectory,
        lease: ControllerLease<'_>,
        filter: &UserFilter,
    ) -> Result<Self, LdapRequestError> {
        let LdapsDirectory { dialect, connection, base, attributes, .. } = directory;
        let mut cursor = UserCursor::open(*dialect, &lease.connection, base, filter, attributes).await?;
        let first_page = cursor.next_page(ResponseOrigin { connection: *connection, dc: lease.dc() }).await?;
        Ok(Self { connection: *connection, controller: lease.controller, cursor, first_page })
    }
}

#[async_methods]
impl UserPages for LdapsUserPages {
    async fn next_page(&mut self) -> Result<Option<Vec<ListedUser>>, DirectoryError> {
        if let Some(first) = self.first_page.take() {
            return Ok(Some(first));
        }
        let dc = &self.controller.name;
        let page = self.cursor.next_page(ResponseOrigin { connection: self.connection, dc }).await;
        page.inspect_err(|_| self.controller.demote())
            .map_err(|error| error::from_request_error(dc, "list users", error))
    }

    fn unknown_groups(&self) -> &[DistinguishedName] {
        &self.cursor.unknown_groups
    }
}

//! Reads a list of users page by page.

use crate::error;
use crate::users::dialect::ResponseOrigin;
use crate::users::list::UserCursor;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{DirectoryError, ListedUser, UserPages};
use passquorum_domain::types::ids::ConnectionId;

/// A list of users. All its pages come over the connection on which it began.
pub(super) struct LdapsUserPages {
    pub(super) connection: ConnectionId,
    pub(super) dc: String,
    pub(super) cursor: UserCursor,
    pub(super) first_page: Option<Vec<ListedUser>>,
}

#[async_methods]
impl UserPages for LdapsUserPages {
    async fn next_page(&mut self) -> Result<Option<Vec<ListedUser>>, DirectoryError> {
        if let Some(first) = self.first_page.take() {
            return Ok(Some(first));
        }
        let page = self.cursor.next_page(ResponseOrigin { connection: self.connection, dc: &self.dc }).await;
        page.map_err(|error| error::from_request_error(&self.dc, "list users", error))
    }

    fn unknown_groups(&self) -> &[DistinguishedName] {
        &self.cursor.unknown_groups
    }
}

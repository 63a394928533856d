//! The account of a run's user, as one request reads it from the directory.

use super::{Context, basis};
use crate::failure::Failure;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::ports::{Directory, PasswordOwner};
use std::sync::Arc;

impl Context<'_> {
    pub async fn directory(&self, user: &UserRef) -> Result<Arc<dyn Directory>, Failure> {
        Ok(self.app.ports.directories.open(user.connection).await?)
    }

    /// What a new password depends on. A request reads it once, before it changes anything.
    pub(crate) async fn password_owner(&self) -> Result<&PasswordOwner, Failure> {
        let user = self.known_user()?;
        let read = async || Ok(self.directory(user).await?.password_owner(user).await?);
        self.password_owner.get_or_try_init(read).await
    }

    /// The account before the present step has acted.
    pub(crate) async fn account(&self) -> Result<UserRecord, Failure> {
        if self.activity().is_some_and(basis::sets_password) {
            return Ok(self.password_owner().await?.record.clone());
        }
        let user = self.known_user()?;
        Ok(self.directory(user).await?.read(user).await?)
    }
}

//! Requests about one user at their controller: reads, which a request shares, and changes, which are pushed to the others.

use super::LdapsDirectory;
use super::push::PushKind;
use crate::connection::shared_reads::{SharedReads, record_change};
use crate::error::LdapRequestError;
use crate::pool::{ControllerLease, ControllerPreference};
use crate::users::dialect::{LdapDialect, StatePart};
use crate::users::find;
use crate::users::profile::ProfileAttributes;
use passquorum_domain::directory::PersonQuery;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::DirectoryError;
use std::collections::BTreeSet;
use std::sync::Arc;

pub(super) fn shared_reads(dialect: &dyn LdapDialect, profiles: &ProfileAttributes) -> Arc<SharedReads> {
    let lists = [
        &find::record_attributes(dialect)[..],
        dialect.state_attributes(StatePart::Expiry),
        dialect.further_attributes(),
        &UserAttribute::LDAP_NAMES,
        &[PersonQuery::ALIAS_ATTRIBUTE, "manager"],
    ]
    .concat();
    let names: BTreeSet<_> =
        lists.into_iter().map(str::to_owned).chain(profiles.names().map(str::to_owned)).collect();
    SharedReads::new(Vec::from_iter(names))
}

impl LdapsDirectory {
    pub(super) async fn read_shared<'a, T, F, Fut>(
        &'a self,
        operation: &'static str,
        user: &UserRef,
        read: F,
    ) -> Result<T, DirectoryError>
    where
        T: Send,
        F: Fn(ControllerLease<'a>) -> Fut + Sync,
        Fut: Future<Output = Result<T, LdapRequestError>> + Send,
    {
        let request = move |mut lease: ControllerLease<'a>| {
            lease.connection.share_reads(&self.shared_reads, &lease.controller.name);
            read(lease)
        };
        self.pool.run(operation, ControllerPreference::Named(&user.dc), request).await
    }
    /// Changes a user, then pushes the change from the controller that made it.
    pub(super) async fn modify_and_push<'a, F, Fut>(
        &'a self,
        operation: &'static str,
        user: &UserRef,
        kind: PushKind,
        change: F,
    ) -> Result<(), DirectoryError>
    where
        F: Fn(ControllerLease<'a>) -> Fut + Sync,
        Fut: Future<Output = Result<(), LdapRequestError>> + Send,
    {
        let change = &change;
        let request = self.pool.run(operation, ControllerPreference::Named(&user.dc), |lease| async move {
            let dc = lease.dc().to_owned();
            change(lease).await.map(|()| dc)
        });
        let source_dc = request.await;
        record_change();
        let source_dc = source_dc?;
        if let Some(pusher) = &self.pusher {
            pusher.start_push(user.guid, kind, source_dc);
        }
        Ok(())
    }
}

//! The storage container over LDAPS: one `serviceConnectionPoint` object on one domain controller.
//!
//! The single-valued `adminDescription` holds the fence as `pq1 REALM TERM.INDEX`. `serviceBindingInformation` holds
//! the document, split into several values when it is large (`chunks`). One modification replaces both: it deletes the
//! fence that the writer has read and adds the new one. It fails as a whole when the container has another fence by
//! then. A missing container is created with both attributes, so that only one of two creators succeeds.
//!
//! All nodes must use the same domain controller: the first fixed server of the connection, or the domain's PDC
//! emulator when DNS finds the servers. On a controller that has not replicated a newer fence yet, a former leader that
//! was suspended would still find its own fence. An object with other content belongs to another program and is never
//! changed.
//!
//! Rights of the access account: create `serviceConnectionPoint` objects in the parent of the container, and write its
//! two attributes. The account that creates an object owns it.
//!
//! The container is not a user object, since that would need guarding and greater rights.

use crate::connection::dns::DnsResolver;
use crate::connection::schema::LdapSchema;
use crate::connection::{AttributeChange, LdapConnection, filter};
use crate::error::LdapRequestError;
use crate::pool::{self, BindPassword, ControllerPreference, LdapPool, ReadOnlyControllers};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{DistinguishedName, ServerEntry};
use passquorum_domain::ports::{
    ChangeMarker, ContainerContent, ContainerError, DirectoryError, DirectoryErrorKind, Fence,
    StorageContainer,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{ConnectionId, RealmId};
use passquorum_text::chunks;
use std::sync::Arc;

pub(crate) const OBJECT_CLASS: &str = "serviceConnectionPoint";
pub(crate) const FENCE_ATTR: &str = "adminDescription";
pub(crate) const DOCUMENT_ATTR: &str = "serviceBindingInformation";
/// A number that grows with each change of the object on one domain controller.
/// It is polled, because `DirSync` either needs the right to replicate everything or hides what the account may not read.
pub(crate) const USN_CHANGED_ATTR: &str = "uSNChanged";
const FENCE_PREFIX: &str = "pq1";
pub(crate) const NO_SUCH_OBJECT: u32 = 32;
pub(crate) const ENTRY_ALREADY_EXISTS: u32 = 68;

struct LdapsContainer {
    realm: RealmId,
    dn: DistinguishedName,
    pool: Arc<LdapPool>,
}

/// Opens the container of one domain connection. Sends nothing yet.
///
/// # Errors
/// As [`crate::ldaps::open`].
pub fn open(
    realm: RealmId,
    connection: ConnectionId,
    settings: &LdapsSettings,
    resolver: Arc<DnsResolver>,
    bind_password: BindPassword,
    dn: &DistinguishedName,
) -> Result<Arc<dyn StorageContainer>, DirectoryError> {
    let pool = open_pinned_pool(connection, settings, resolver, bind_password)?;
    Ok(Arc::new(LdapsContainer { realm, dn: dn.clone(), pool }))
}

/// Opens connections to the one domain controller that takes the writes.
pub(crate) fn open_pinned_pool(
    connection: ConnectionId,
    settings: &LdapsSettings,
    resolver: Arc<DnsResolver>,
    bind_password: BindPassword,
) -> Result<Arc<LdapPool>, DirectoryError> {
    let first =
        pool::parse_servers(connection, settings)?.into_iter().find_map(ServerEntry::into_single_controller);
    let first = first.into_iter().collect();
    pool::open(
        connection,
        settings,
        &LdapSchema::ACTIVE_DIRECTORY,
        first,
        ReadOnlyControllers::Skip,
        resolver,
        bind_password,
    )
}

#[async_methods]
impl StorageContainer for LdapsContainer {
    async fn read(&self) -> Result<Option<ContainerContent>, ContainerError> {
        let read = self.pool.run("read container", ControllerPreference::First, |lease| async move {
            self.read_object(&lease.connection).await
        });
        Ok(read.await?)
    }

    async fn change_marker(&self) -> Result<ChangeMarker, ContainerError> {
        let read = self.pool.run("look at container", ControllerPreference::First, |lease| async move {
            let entry =
                lease.connection.read(self.dn.as_str(), filter::ANY_OBJECT, &[USN_CHANGED_ATTR]).await?;
            Ok(ChangeMarker::from_hash(
                &entry.map(|entry| (lease.dc().to_owned(), entry.number(USN_CHANGED_ATTR))),
            ))
        });
        Ok(read.await?)
    }

    async fn remove(&self) -> Result<(), ContainerError> {
        self.read().await?;
        let remove = self.pool.run("remove container", ControllerPreference::First, |lease| async move {
            ignore_not_found(lease.connection.delete(self.dn.as_str()).await)
        });
        Ok(remove.await?)
    }

    async fn compare_and_swap(
        &self,
        expected: Option<Fence>,
        fence: Fence,
        document: &Blob,
    ) -> Result<(), ContainerError> {
        fence.check_not_stale(expected)?;
        let swap = self.pool.run("write container", ControllerPreference::First, |lease| async move {
            match expected {
                Some(expected) => {
                    self.replace_object(&lease.connection, Some(expected), fence, document).await
                }
                None => self.create_object(&lease.connection, fence, document).await,
            }
        });
        Ok(swap.await?)
    }
}

impl LdapsContainer {
    async fn read_object(
        &self,
        connection: &LdapConnection,
    ) -> Result<Option<ContainerContent>, LdapRequestError> {
        let Some(entry) =
            connection.read(self.dn.as_str(), filter::ANY_OBJECT, &[FENCE_ATTR, DOCUMENT_ATTR]).await?
        else {
            return Ok(None);
        };
        // A document that an administrator has damaged counts as empty, so the mirror writes it again.
        let document = Blob::from(chunks::join(&entry.values(DOCUMENT_ATTR)).unwrap_or_default());
        match entry.values(FENCE_ATTR).as_slice() {
            [] if entry.values(DOCUMENT_ATTR).is_empty() => Ok(None),
            [value] => decode_fence(self.realm, value)
                .map(|fence| Some(ContainerContent { fence, document }))
                .map_err(LdapRequestError::Reason),
            _ => Err(LdapRequestError::Reason(DirectoryErrorKind::ForeignValue)),
        }
    }

    async fn create_object(
        &self,
        connection: &LdapConnection,
        fence: Fence,
        document: &Blob,
    ) -> Result<(), LdapRequestError> {
        let attributes = vec![
            ("objectClass", vec![OBJECT_CLASS.as_bytes().to_vec()]),
            (FENCE_ATTR, vec![encode_fence(self.realm, fence).into_bytes()]),
            (DOCUMENT_ATTR, split_document(document, fence)?),
        ];
        match connection.add(self.dn.as_str(), attributes).await {
            // The object exists. If it has no fence yet, this modification sets one, and only one node succeeds.
            Err(LdapRequestError::Refused(result)) if result.rc == ENTRY_ALREADY_EXISTS => {
                self.replace_object(connection, None, fence, document).await
            }
            outcome => outcome,
        }
    }

    async fn replace_object(
        &self,
        connection: &LdapConnection,
        expected: Option<Fence>,
        fence: Fence,
        document: &Blob,
    ) -> Result<(), LdapRequestError> {
        let value = |fence| encode_fence(self.realm, fence).into_bytes();
        let mut changes: Vec<_> = expected
            .map(|expected| AttributeChange::Delete(FENCE_ATTR, value(expected)))
            .into_iter()
            .collect();
        changes.push(AttributeChange::Add(FENCE_ATTR, value(fence)));
        changes.push(AttributeChange::SetAll(DOCUMENT_ATTR, split_document(document, fence)?));
        match connection.modify(self.dn.as_str(), changes, Vec::new()).await {
            Err(LdapRequestError::Refused(result)) if result.rc == NO_SUCH_OBJECT => {
                Err(LdapRequestError::Reason(DirectoryErrorKind::Changed))
            }
            outcome => outcome,
        }
    }
}

fn split_document(document: &Blob, fence: Fence) -> Result<Vec<Vec<u8>>, LdapRequestError> {
    chunks::split(document.as_bytes(), fence)
        .map_err(|chunks::DocumentTooLargeError| LdapRequestError::Reason(DirectoryErrorKind::TooLarge))
}

/// The result of a deletion. An object that is already gone is no failure.
pub(crate) fn ignore_not_found(deleted: Result<(), LdapRequestError>) -> Result<(), LdapRequestError> {
    match deleted {
        Err(LdapRequestError::Refused(result)) if result.rc == NO_SUCH_OBJECT => Ok(()),
        outcome => outcome,
    }
}

/// Writes the fence as text for the directory.
pub(crate) fn encode_fence(realm: RealmId, fence: Fence) -> String {
    format!("{FENCE_PREFIX} {realm} {fence}")
}

/// Reads the text of [`encode_fence`]. A value of another realm or program is foreign.
pub(crate) fn decode_fence(realm: RealmId, value: &[u8]) -> Result<Fence, DirectoryErrorKind> {
    let prefix = format!("{FENCE_PREFIX} {realm} ");
    let text = std::str::from_utf8(value).ok().and_then(|text| text.strip_prefix(&prefix));
    text.and_then(|fence| fence.parse().ok()).ok_or(DirectoryErrorKind::ForeignValue)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const REALM: RealmId = RealmId(uuid::Uuid::from_u128(7));

    #[test]
    fn the_written_form_is_fixed_and_belongs_to_one_realm() {
        let value = encode_fence(REALM, Fence { term: 3, index: 141 });
        assert_eq!(value, "pq1 00000000-0000-0000-0000-000000000007 3.141");
        assert_eq!(decode_fence(REALM, value.as_bytes()), Ok(Fence { term: 3, index: 141 }));
        let other = RealmId(uuid::Uuid::from_u128(8));
        assert_eq!(decode_fence(other, value.as_bytes()), Err(DirectoryErrorKind::ForeignValue));
    }

    proptest! {
        #[test]
        fn any_value_is_read_without_a_panic(bytes in any::<Vec<u8>>(), term: u64, index: u64) {
            decode_fence(REALM, &bytes).ok();
            let fence = Fence { term, index };
            prop_assert_eq!(decode_fence(REALM, encode_fence(REALM, fence).as_bytes()), Ok(fence));
        }
    }
}

//! The service connection points of a domain over LDAPS, on the same domain controller as the container.
//!
//! Each point has its fence in `adminDescription`, as the container does. One modification replaces a point: it deletes
//! the fence that the writer has read and adds the new one. A new point is created with all attributes.
//! `passquorum_domain::projections::connection_points` decides the content of each node's point.
//!
//! Rights of the access account: create and delete `serviceConnectionPoint` objects in `CN=One Identity,CN=System`, and
//! create that container if it is missing. The account that creates an object owns it.

use crate::connection::dns::DnsResolver;
use crate::connection::{AttributeChange, LdapConnection, LdapEntry};
use crate::container::{
    ENTRY_ALREADY_EXISTS, FENCE_ATTR, NO_SUCH_OBJECT, OBJECT_CLASS, USN_CHANGED_ATTR, decode_fence,
    encode_fence, ignore_not_found, open_pinned_pool,
};
use crate::error::LdapRequestError;
use crate::pool::{BindPassword, ControllerPreference, LdapPool};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::connection_point::{CONTAINER_RDN, ConnectionPoint, ExistingPoint};
use passquorum_domain::ports::{
    ChangeMarker, ConnectionPoints, DirectoryError, DirectoryErrorKind, Fence, PointsError,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{ConnectionId, RealmId};
use passquorum_domain::types::time::Timestamp;
use std::sync::Arc;

/// Without the [markers](crate::markers).
pub(crate) const SCP_FILTER: &str = "(&(objectClass=serviceConnectionPoint)(!(cn=passquorum-reminder-*)))";
pub(crate) const KEYWORDS_ATTR: &str = "keywords";
pub(crate) const BINDING_ATTR: &str = "serviceBindingInformation";
const SERVICE_CLASS_ATTR: &str = "serviceClassName";
/// The kind of service. The name that the replaced product uses is not known.
const SERVICE_CLASS_NAME: &str = "passquorum Self-Service";

struct LdapsConnectionPoints {
    realm: RealmId,
    pool: Arc<LdapPool>,
}

/// Opens the points of one domain connection. Sends nothing yet.
///
/// # Errors
/// As [`crate::ldaps::open`].
pub fn open(
    realm: RealmId,
    connection: ConnectionId,
    settings: &LdapsSettings,
    resolver: Arc<DnsResolver>,
    bind_password: BindPassword,
) -> Result<Arc<dyn ConnectionPoints>, DirectoryError> {
    let pool = open_pinned_pool(connection, settings, resolver, bind_password)?;
    Ok(Arc::new(LdapsConnectionPoints { realm, pool }))
}

pub(crate) fn container_dn(connection: &LdapConnection) -> String {
    format!("{CONTAINER_RDN},{}", connection.domain())
}

#[async_methods]
impl ConnectionPoints for LdapsConnectionPoints {
    async fn change_marker(&self) -> Result<ChangeMarker, PointsError> {
        let read = self.pool.run(
            "look at service connection points",
            ControllerPreference::First,
            |lease| async move {
                let entries = lease
                    .connection
                    .search_all(&container_dn(&lease.connection), SCP_FILTER, &[USN_CHANGED_ATTR])
                    .await?;
                let mut existing: Vec<_> = entries
                    .iter()
                    .map(|entry| (entry.dn().to_owned(), entry.number(USN_CHANGED_ATTR)))
                    .collect();
                existing.sort();
                Ok(ChangeMarker::from_hash(&(lease.dc().to_owned(), existing)))
            },
        );
        Ok(read.await?)
    }

    async fn list(&self) -> Result<Vec<ExistingPoint>, PointsError> {
        let list = self.pool.run(
            "list service connection points",
            ControllerPreference::First,
            |lease| async move {
                let attributes = ["cn", KEYWORDS_ATTR, BINDING_ATTR, FENCE_ATTR];
                let entries = lease
                    .connection
                    .search_all(&container_dn(&lease.connection), SCP_FILTER, &attributes)
                    .await?;
                Ok(entries.iter().filter_map(|entry| self.parse_point(entry)).collect())
            },
        );
        Ok(list.await?)
    }

    async fn publish(
        &self,
        existing: Option<&ExistingPoint>,
        point: &ConnectionPoint,
        timestamp: Timestamp,
        fence: Fence,
    ) -> Result<(), PointsError> {
        let publish = self.pool.run(
            "write service connection point",
            ControllerPreference::First,
            |lease| async move {
                let connection = &lease.connection;
                match existing {
                    Some(existing) => self.replace_point(connection, existing, point, timestamp, fence).await,
                    None => self.create_point(connection, point, timestamp, fence).await,
                }
            },
        );
        Ok(publish.await?)
    }

    async fn remove(&self, point: &ExistingPoint) -> Result<(), PointsError> {
        let remove = self.pool.run(
            "remove service connection point",
            ControllerPreference::First,
            |lease| async move { ignore_not_found(lease.connection.delete(point.dn.as_str()).await) },
        );
        Ok(remove.await?)
    }
}

impl LdapsConnectionPoints {
    fn parse_point(&self, entry: &LdapEntry) -> Option<ExistingPoint> {
        let token = entry.values(FENCE_ATTR).first().copied();
        Some(ExistingPoint {
            dn: DistinguishedName::parse(entry.dn()).ok()?,
            name: entry.text("cn")?.to_owned(),
            keywords: entry.texts(KEYWORDS_ATTR).to_vec(),
            bindings: entry.texts(BINDING_ATTR).to_vec(),
            token: token.map(Blob::from),
            fence: token.and_then(|token| decode_fence(self.realm, token).ok()),
        })
    }

    async fn create_point(
        &self,
        connection: &LdapConnection,
        point: &ConnectionPoint,
        timestamp: Timestamp,
        fence: Fence,
    ) -> Result<(), LdapRequestError> {
        let parent_dn = container_dn(connection);
        let dn = format!("CN={},{parent_dn}", point.name());
        let attributes = || {
            vec![
                ("objectClass", vec![OBJECT_CLASS.as_bytes().to_vec()]),
                (FENCE_ATTR, vec![encode_fence(self.realm, fence).into_bytes()]),
                (KEYWORDS_ATTR, encode_keywords(point, timestamp)),
                (BINDING_ATTR, vec![point.url.clone().into_bytes()]),
                (SERVICE_CLASS_ATTR, vec![SERVICE_CLASS_NAME.as_bytes().to_vec()]),
            ]
        };
        let created = match connection.add(&dn, attributes()).await {
            Err(LdapRequestError::Refused(result)) if result.rc == NO_SUCH_OBJECT => {
                match connection.add(&parent_dn, vec![("objectClass", vec![b"container".to_vec()])]).await {
                    Err(LdapRequestError::Refused(result)) if result.rc == ENTRY_ALREADY_EXISTS => {}
                    outcome => outcome?,
                }
                connection.add(&dn, attributes()).await
            }
            outcome => outcome,
        };
        match created {
            // Another node has created it first.
            Err(LdapRequestError::Refused(result)) if result.rc == ENTRY_ALREADY_EXISTS => {
                Err(LdapRequestError::Reason(DirectoryErrorKind::Changed))
            }
            outcome => outcome,
        }
    }

    async fn replace_point(
        &self,
        connection: &LdapConnection,
        existing: &ExistingPoint,
        point: &ConnectionPoint,
        timestamp: Timestamp,
        fence: Fence,
    ) -> Result<(), LdapRequestError> {
        let delete_token = existing
            .token
            .as_ref()
            .map(|token| AttributeChange::Delete(FENCE_ATTR, token.as_bytes().to_vec()));
        let mut changes: Vec<_> = delete_token.into_iter().collect();
        changes.push(AttributeChange::Add(FENCE_ATTR, encode_fence(self.realm, fence).into_bytes()));
        changes.push(AttributeChange::SetAll(KEYWORDS_ATTR, encode_keywords(point, timestamp)));
        changes.push(AttributeChange::Set(BINDING_ATTR, point.url.clone().into_bytes()));
        match connection.modify(existing.dn.as_str(), changes, Vec::new()).await {
            Err(LdapRequestError::Refused(result)) if result.rc == NO_SUCH_OBJECT => {
                Err(LdapRequestError::Reason(DirectoryErrorKind::Changed))
            }
            outcome => outcome,
        }
    }
}

fn encode_keywords(point: &ConnectionPoint, timestamp: Timestamp) -> Vec<Vec<u8>> {
    point.keywords(timestamp).into_iter().map(String::into_bytes).collect()
}

//! The operators' view of the directory objects for legacy clients: each domain's service connection points, including
//! those of other owners, and the container that mirrors the realm. The API and the Admin site show the same.
//!
//! Invariants: objects that this realm maintains are removed only for a rebuild; nothing is removed before its audit
//! record is committed.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::connection_point::ExistingPoint;
use passquorum_domain::ports::{
    ConnectionPoints, ContainerError, DirectoryError, Fence, PointsError, StorageContainer,
};
use passquorum_domain::projections::mirror::{MirrorDocument, SectionSize, size_advice};
use passquorum_domain::projections::points::{ListedPoint, PointStatus};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Why a service connection point or the container could not be read or removed.
#[derive(Debug, thiserror::Error)]
pub enum LegacyError {
    #[error(transparent)]
    Directory(#[from] DirectoryError),
    #[error(transparent)]
    Points(#[from] PointsError),
    #[error(transparent)]
    Container(#[from] ContainerError),
    #[error(
        "no domain of the realm has a service connection point of that name below CN=One Identity,CN=System"
    )]
    NoSuchPoint,
    #[error("this realm maintains that service connection point and would create it again")]
    ManagedByRealm,
    #[error("the realm has no storage container; name one in the general settings")]
    NotMirrored,
}

impl LegacyError {
    /// The stable code.
    pub fn code(&self) -> ErrorCode {
        match self {
            Self::Directory(error) | Self::Points(PointsError::Directory(error)) => error.reason.code(),
            Self::Points(_) => ErrorCode::ConditionFailed,
            Self::Container(error) => match error {
                ContainerError::Unreachable(error)
                | ContainerError::Denied(error)
                | ContainerError::Foreign(error)
                | ContainerError::Unknown(error)
                | ContainerError::Refused(error) => error.reason.code(),
                ContainerError::Stale { .. } | ContainerError::Changed => ErrorCode::ConditionFailed,
            },
            Self::NoSuchPoint | Self::NotMirrored => ErrorCode::NotFound,
            Self::ManagedByRealm => ErrorCode::ConditionFailed,
        }
    }
}

/// A domain whose points were not read.
#[derive(Debug, Serialize, Deserialize)]
pub struct DomainReadFailure {
    /// The alias of its connection.
    pub domain: String,
    pub error: String,
}

/// The points of every domain.
#[derive(Debug, Serialize, Deserialize)]
pub struct PointListing {
    pub points: Vec<ListedPoint>,
    pub unread: Vec<DomainReadFailure>,
}

/// Points that were found in one domain.
struct DomainPoints {
    points: Arc<dyn ConnectionPoints>,
    existing: Vec<ExistingPoint>,
}

async fn read_domain_points(
    ports: &Ports,
    state: &RealmState,
    connection: &DomainConnection,
) -> Result<Option<DomainPoints>, LegacyError> {
    let Some(points) = ports.directories.connection_points(connection.id).await? else { return Ok(None) };
    let mut existing = points.list().await?;
    // The list may include the mirror's container, which has the same object class.
    let mirror = state.config().and_then(|config| config.general.mirror.as_ref());
    existing.retain(|found| mirror.is_none_or(|mirror| !mirror.container.is_same(&found.dn)));
    Ok(Some(DomainPoints { points, existing }))
}

fn connections(state: &RealmState) -> &[DomainConnection] {
    state.config().map_or(&[], |config| config.connections.as_slice())
}

/// Lists the points of every domain. If one domain does not answer, the others are still listed.
pub async fn list_points(ports: &Ports, state: &RealmState) -> PointListing {
    let mut listing = PointListing { points: Vec::new(), unread: Vec::new() };
    for connection in connections(state) {
        match read_domain_points(ports, state, connection).await {
            Ok(Some(domain)) => listing.points.extend(
                domain
                    .existing
                    .iter()
                    .map(|found| ListedPoint::new(&connection.alias, found, state, ports.now())),
            ),
            Ok(None) => {}
            Err(error) => {
                listing
                    .unread
                    .push(DomainReadFailure { domain: connection.alias.clone(), error: error.to_string() });
            }
        }
    }
    listing
}

fn is_mirrored_in(state: &RealmState, connection: ConnectionId) -> bool {
    let mirror = state.config().and_then(|config| config.general.mirror.as_ref());
    mirror.is_some_and(|mirror| mirror.connection == connection)
}

/// `staff_name` is for the audit note. The inner error concerns the directory, the outer one the realm.
pub async fn remove_point(
    ports: &Ports,
    actor: Actor,
    staff_name: Option<&str>,
    dn: &DistinguishedName,
) -> Result<Result<(), LegacyError>, AppError> {
    let state = ports.current_state().await?;
    let removal = match PointRemoval::find(ports, &state, dn).await {
        Ok(removal) => removal,
        Err(error) => return Ok(Err(error)),
    };
    let by = staff_name.map(|name| format!(", by {name}")).unwrap_or_default();
    let note = format!("{} ({}){by}", removal.existing.dn, removal.existing.urls().join(", "));
    ports.record_audit(actor, AuditEvent::PointRemoved, None, &note).await?;
    Ok(removal.execute().await)
}

/// Has the leader write the container again. The errors are as for [`remove_point`].
pub async fn rebuild_mirror(
    ports: &Ports,
    actor: Actor,
    staff_name: Option<&str>,
) -> Result<Result<(), LegacyError>, AppError> {
    let state = ports.current_state().await?;
    let rebuild = match MirrorRebuild::find(ports, &state).await {
        Ok(rebuild) => rebuild,
        Err(error) => return Ok(Err(error)),
    };
    let detail = staff_name.map(|name| ports.seal_detail(&format!("by {name}"))).transpose()?;
    let action = Action::Record { event: AuditEvent::MirrorRebuilt, subject: None };
    ports.commit_with_detail(actor, action, detail).await?;
    Ok(rebuild.execute().await)
}

/// A point that may be removed.
struct PointRemoval {
    points: Arc<dyn ConnectionPoints>,
    existing: ExistingPoint,
}

impl PointRemoval {
    /// Finds the point with this DN. Fails if the realm maintains it.
    async fn find(ports: &Ports, state: &RealmState, dn: &DistinguishedName) -> Result<Self, LegacyError> {
        let mut last_error = None;
        for connection in connections(state) {
            let domain = match read_domain_points(ports, state, connection).await {
                Ok(domain) => domain,
                Err(error) => {
                    last_error = Some(error);
                    continue;
                }
            };
            let Some(DomainPoints { points, existing }) = domain else { continue };
            let Some(existing) = existing.into_iter().find(|found| found.dn.is_same(dn)) else { continue };
            return match ListedPoint::new(&connection.alias, &existing, state, ports.now()).verdict {
                // The realm maintains its points only in a domain where it is still mirrored.
                PointStatus::Kept | PointStatus::Stale if is_mirrored_in(state, connection.id) => {
                    Err(LegacyError::ManagedByRealm)
                }
                _ => Ok(Self { points, existing }),
            };
        }
        Err(last_error.unwrap_or(LegacyError::NoSuchPoint))
    }

    async fn execute(self) -> Result<(), LegacyError> {
        Ok(self.points.remove(&self.existing).await?)
    }
}

/// The container that the realm is mirrored in.
#[derive(Debug, Serialize, Deserialize)]
pub struct MirrorReport {
    /// The alias of its domain; nothing when the realm is not mirrored.
    pub domain: Option<String>,
    /// Its DN.
    pub container: Option<DistinguishedName>,
    /// The fence that it was written under.
    pub fence: Option<Fence>,
    /// Whether it shows the realm as this node knows it.
    #[serde(rename = "true")]
    pub is_current: bool,
    /// Why it was not read.
    pub error: Option<String>,
    /// The size of each section that the container should hold.
    pub sections: Vec<SectionSize>,
    /// Advice for the operator about these sizes.
    pub advice: Option<String>,
}

/// Reads the container and compares it with the realm's state.
pub async fn check_mirror(ports: &Ports, state: &RealmState) -> MirrorReport {
    let setting =
        state.config().and_then(|config| config.general.mirror.as_ref().map(|mirror| (config, mirror)));
    let domain = setting.map(|(config, mirror)| {
        config.connection(mirror.connection).map(|connection| connection.alias.clone()).unwrap_or_default()
    });
    let leader = ports.consensus.status().leader;
    let projection = leader.and_then(|leader| MirrorDocument::from_state(state, leader));
    let (content, error) = match read_container(ports).await {
        Ok(content) => (content, None),
        Err(LegacyError::NotMirrored) => (None, None),
        Err(error) => (None, Some(error.to_string())),
    };
    let sections = projection.as_ref().map(MirrorDocument::section_sizes).unwrap_or_default();
    let expected = projection.map(|projection| projection.to_document());
    MirrorReport {
        domain,
        container: setting.map(|(_, mirror)| mirror.container.clone()),
        fence: content.as_ref().map(|content| content.fence),
        is_current: content.is_some_and(|content| Some(content.document) == expected),
        error,
        advice: size_advice(&sections),
        sections,
    }
}

async fn read_container(
    ports: &Ports,
) -> Result<Option<passquorum_domain::ports::ContainerContent>, LegacyError> {
    Ok(open_container(ports).await?.read().await?)
}

async fn open_container(ports: &Ports) -> Result<Arc<dyn StorageContainer>, LegacyError> {
    ports.directories.mirror_container().await?.ok_or(LegacyError::NotMirrored)
}

/// The objects to remove so that the leader creates them again within seconds: the container, and this realm's points
/// with a fence that is ahead of the realm's log. Removing works from any node outside the DMZ, and also where
/// the fence's term is too high for the leader to overwrite.
struct MirrorRebuild {
    container: Arc<dyn StorageContainer>,
    points: Vec<PointRemoval>,
}

impl MirrorRebuild {
    async fn find(ports: &Ports, state: &RealmState) -> Result<Self, LegacyError> {
        let container = open_container(ports).await?;
        let status = ports.consensus.status();
        let own = status.members.iter().find(|member| member.id == status.node);
        let applied = own.and_then(|member| member.applied).unwrap_or(u64::MAX);
        let mut removals = Vec::new();
        for connection in connections(state).iter().filter(|connection| is_mirrored_in(state, connection.id))
        {
            let Some(DomainPoints { points, existing }) =
                read_domain_points(ports, state, connection).await?
            else {
                continue;
            };
            let is_own =
                |found: &ExistingPoint| state.realm().is_some_and(|realm| found.belongs_to(realm.id));
            let is_ahead = |found: &ExistingPoint| {
                found.fence.is_some_and(|fence| fence.term > status.term || fence.index > applied)
            };
            let stuck = existing.into_iter().filter(|found| is_own(found) && is_ahead(found));
            removals.extend(stuck.map(|existing| PointRemoval { points: Arc::clone(&points), existing }));
        }
        Ok(Self { container, points: removals })
    }

    /// Removes the container and the points.
    async fn execute(self) -> Result<(), LegacyError> {
        self.container.remove().await?;
        for point in self.points {
            point.execute().await?;
        }
        Ok(())
    }
}

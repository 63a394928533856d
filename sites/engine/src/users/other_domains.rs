//! What the other connected domains add to a user's standing. It protects the user, and gives no role and no policy.

use super::{DirectoryMatch, objects, unique_names};
use crate::ports::Ports;
use futures::FutureExt as _;
use futures::future::join_all;
use passquorum_domain::config::{DomainConnection, ObjectPurpose, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, SecurityId};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::types::finding::FindingCode;
use passquorum_domain::types::ids::ConnectionId;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::sync::OnceCell;
use tokio::time::timeout;

/// After this the domain's last known members count.
const DOMAIN_TIMEOUT: Duration = Duration::from_secs(2);
const STAFF_PURPOSES: [ObjectPurpose; 2] = [ObjectPurpose::Administrators, ObjectPurpose::Operators];

/// By configured name. The search base stands for the groups that Active Directory protects.
type MembersByName = BTreeMap<DistinguishedName, BTreeSet<SecurityId>>;

#[derive(Clone, Copy, Default)]
pub(super) struct ForeignStanding {
    pub(super) is_staff: bool,
    pub(super) is_protected: bool,
}

/// Asks the other domains once for a user, however often a request assesses them.
pub(super) struct OtherDomains {
    ports: Ports,
    members: OnceCell<Vec<(ConnectionId, MembersByName)>>,
}

impl OtherDomains {
    pub(super) fn new(ports: &Ports) -> Self {
        Self { ports: ports.clone(), members: OnceCell::new() }
    }

    pub(super) async fn standing(
        &self,
        config: &RealmConfig,
        matched: &DirectoryMatch,
    ) -> Result<ForeignStanding, DirectoryError> {
        let user = &matched.record.user;
        let domains =
            self.members.get_or_init(|| read_all(&self.ports, config, user.connection).boxed()).await;
        let mut standing = ForeignStanding::default();
        if domains.iter().all(|(_, members)| members.values().all(BTreeSet::is_empty)) {
            return Ok(standing);
        }
        let ids = matched.directory.read_security_ids(user).await?;
        for (connection, members) in domains {
            let is_member = |name: &DistinguishedName| {
                members.get(name).is_some_and(|members| !members.is_disjoint(&ids))
            };
            standing.is_staff |= staff_groups(config, *connection).iter().any(is_member);
            standing.is_protected |= protected_names(config, *connection).iter().any(is_member);
        }
        Ok(standing)
    }
}

/// The Windows domains whose groups may hold users of this connection.
pub(crate) fn list(config: &RealmConfig, home: ConnectionId) -> Vec<&DomainConnection> {
    let is_windows = |connection: &DomainConnection| connection.kind().is_windows_domain();
    if !config.connection(home).is_some_and(is_windows) {
        return Vec::new();
    }
    config
        .user_connections()
        .filter(|other| is_windows(other) && !config.is_same_domain(home, other.id))
        .collect()
}

pub(super) async fn read_all(
    ports: &Ports,
    config: &RealmConfig,
    home: ConnectionId,
) -> Vec<(ConnectionId, MembersByName)> {
    let mut reads = Vec::new();
    for domain in list(config, home) {
        reads.push(read_or_recall(ports, config, domain));
    }
    join_all(reads).await
}

async fn read_or_recall(
    ports: &Ports,
    config: &RealmConfig,
    domain: &DomainConnection,
) -> (ConnectionId, MembersByName) {
    let mut members = MembersByName::new();
    if !is_known_down(ports, domain) {
        match timeout(DOMAIN_TIMEOUT, read_members(ports, config, domain)).await {
            Ok(Ok(present)) => members = present,
            _ => tracing::warn!(
                domain = domain.alias,
                "cannot read the members from other domains, so the last known ones count"
            ),
        }
    }
    let known = ports.consensus.local_state().known_objects(domain.id);
    for name in [staff_groups(config, domain.id), protected_names(config, domain.id)].concat() {
        if let Some(object) = known.get(&name) {
            members.entry(name).or_insert_with(|| object.foreign_members.clone());
        }
    }
    (domain.id, members)
}

/// The present members, and those of namesakes. Deleted groups without one are left out, so that their last known members stay.
pub(crate) async fn read_members(
    ports: &Ports,
    config: &RealmConfig,
    domain: &DomainConnection,
) -> Result<MembersByName, DirectoryError> {
    let Some(ldaps) = domain.ldaps() else { return Ok(MembersByName::new()) };
    let directory = ports.directories.open(domain.id).await?;
    let known = ports.consensus.local_state().known_objects(domain.id);
    let groups = [staff_groups(config, domain.id), ldaps.protected_groups.clone()].concat();
    let present = objects::locate(&known, &*directory, &groups).await?;
    let mut replaced = groups;
    replaced.retain(|name| known.get(name).is_some_and(|object| object.has_namesake));
    let names = unique_names(present.values().chain(&replaced));
    let found = directory.read_foreign_members(&names).await?;
    let mut members = MembersByName::from([(ldaps.base.clone(), found.protected)]);
    for (configured, name) in present {
        members.insert(configured, found.by_group.get(&name).cloned().unwrap_or_default());
    }
    for name in replaced {
        if let Some((object, added)) = known.get(&name).zip(found.by_group.get(&name)) {
            members
                .entry(name)
                .or_insert_with(|| object.foreign_members.clone())
                .extend(added.iter().cloned());
        }
    }
    Ok(members)
}

/// Whether this node's last probe found no controller that serves.
pub(crate) fn is_known_down(ports: &Ports, domain: &DomainConnection) -> bool {
    ports.consensus.board().list().iter().any(|finding| {
        matches!(finding.code, FindingCode::BindRefused | FindingCode::DirectoryUnreachable)
            && finding.subject.split(": ").next() == Some(domain.alias.as_str())
    })
}

fn staff_groups(config: &RealmConfig, connection: ConnectionId) -> Vec<DistinguishedName> {
    let mut named = config.named_objects();
    named.retain(|object| object.connection == connection && STAFF_PURPOSES.contains(&object.purpose));
    unique_names(named.iter().map(|object| object.name))
}

fn protected_names(config: &RealmConfig, connection: ConnectionId) -> Vec<DistinguishedName> {
    let Some(ldaps) = config.connection(connection).and_then(DomainConnection::ldaps) else {
        return Vec::new();
    };
    ldaps.protected_groups.iter().chain([&ldaps.base]).cloned().collect()
}

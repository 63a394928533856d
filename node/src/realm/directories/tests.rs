//! Directories open and close as the configuration changes.

use super::*;
use crate::host::env::{SystemClock, SystemEntropy};
use crate::host::fake_consensus::FakeConsensus;
use crate::keys::bootstrap::RealmBootstrap;
use crate::keys::node_keys::NewKeys;
use passquorum_ad_sync::demo;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::ports::{Clock, Entropy, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, NewNode};
use passquorum_domain::types::ids::{NodeId, RequestId};

const CONNECTION: ConnectionId = ConnectionId(uuid::Uuid::from_u128(1));

fn connection(attribute: &str) -> DomainConnection {
    DomainConnection {
        id: CONNECTION,
        alias: "DEMO".to_owned(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: attribute.to_owned(),
        former_profile_attribute: None,
    }
}

async fn realm() -> (Arc<FakeConsensus>, Arc<dyn Vault>) {
    let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
    let keys = NewKeys::generate(&SystemEntropy).unwrap();
    let first = NewNode {
        name: "one".to_owned(),
        cluster_address: "10.0.0.1:7400".to_owned(),
        site_url: "https://one.example".to_owned(),
        wrap_key: keys.wrap.public_key().to_bytes(),
    };
    let mut config = RealmConfig::empty();
    config.connections.push(connection("comment"));
    let bootstrap = RealmBootstrap::prepare(&keys, None, first, config, &SystemClock, &entropy).unwrap();
    let cluster = Arc::new(FakeConsensus::default());
    cluster.propose(bootstrap.command).await.unwrap().unwrap();
    (cluster, Arc::new(bootstrap.keyring))
}

async fn change(cluster: &FakeConsensus, change: ConfigChange) {
    let base = cluster.local_state().config().unwrap().revision;
    let command = Command {
        request: RequestId::Internal(random_uuid(&SystemEntropy)),
        at: SystemClock.now(),
        actor: Actor::LocalOperator(NodeId(1)),
        detail: None,
        action: Action::change_config(base, change),
    };
    cluster.propose(command).await.unwrap().unwrap();
}

#[tokio::test]
async fn a_directory_stays_open_until_its_connection_changes() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("directory.json");
    demo::seed(&file, &demo::DemoSeed::demo()).unwrap();
    let (cluster, vault) = realm().await;
    let directories =
        RealmDirectories::new(Arc::clone(&cluster) as _, vault, Some(file), DnsResolver::from_system());
    let first = directories.open(CONNECTION).await.unwrap();
    assert!(Arc::ptr_eq(&first, &directories.open(CONNECTION).await.unwrap()));
    change(&cluster, ConfigChange::PutConnection(Box::new(connection("info")))).await;
    assert!(!Arc::ptr_eq(&first, &directories.open(CONNECTION).await.unwrap()));
}

#[tokio::test]
async fn there_is_a_container_when_one_is_named_and_it_stays_open_until_its_name_changes() {
    let folder = tempfile::tempdir().unwrap();
    let (cluster, vault) = realm().await;
    let file = folder.path().join("directory.json");
    let directories =
        RealmDirectories::new(Arc::clone(&cluster) as _, vault, Some(file), DnsResolver::from_system());
    let container = || directories.open_container(&cluster.local_state()).unwrap();
    assert!(container().is_none());
    let mut general = cluster.local_state().config().unwrap().general.clone();
    let mut opened = Vec::new();
    for name in ["CN=one,DC=x", "CN=two,DC=x"] {
        let container_dn = DistinguishedName::parse(name).unwrap();
        general.mirror = Some(MirrorSettings { connection: CONNECTION, container: container_dn });
        change(&cluster, ConfigChange::SetGeneral(general.clone())).await;
        opened.push(container().unwrap());
        assert!(Arc::ptr_eq(opened.last().unwrap(), &container().unwrap()));
    }
    assert!(!Arc::ptr_eq(&opened[0], &opened[1]));
}

#[tokio::test]
async fn directories_removed_from_the_configuration_are_closed() {
    let folder = tempfile::tempdir().unwrap();
    let (cluster, vault) = realm().await;
    let file = folder.path().join("directory.json");
    let directories =
        RealmDirectories::new(Arc::clone(&cluster) as _, vault, Some(file), DnsResolver::from_system());
    let mut general = cluster.local_state().config().unwrap().general.clone();
    let container = DistinguishedName::parse("CN=one,DC=x").unwrap();
    general.mirror = Some(MirrorSettings { connection: CONNECTION, container });
    change(&cluster, ConfigChange::SetGeneral(general.clone())).await;
    let container = Arc::downgrade(&directories.open_container(&cluster.local_state()).unwrap().unwrap());
    general.mirror = None;
    change(&cluster, ConfigChange::SetGeneral(general)).await;
    assert!(directories.open_container(&cluster.local_state()).unwrap().is_none());
    assert!(container.upgrade().is_none());

    let directory = Arc::downgrade(&directories.open(CONNECTION).await.unwrap());
    change(&cluster, ConfigChange::RemoveConnection(CONNECTION)).await;
    assert_eq!(
        directories.open(CONNECTION).await.map(drop).unwrap_err().reason,
        DirectoryErrorKind::NotFound
    );
    assert!(directory.upgrade().is_none());
}

#[tokio::test]
async fn unknown_connection_differs_from_missing_embedded_directory() {
    let (cluster, vault) = realm().await;
    let directories = RealmDirectories::new(cluster, vault, None, DnsResolver::from_system());
    let unknown = ConnectionId(uuid::Uuid::from_u128(2));
    for (id, reason) in
        [(unknown, DirectoryErrorKind::NotFound), (CONNECTION, DirectoryErrorKind::Unreachable)]
    {
        let error = directories.open(id).await.map(drop).unwrap_err();
        assert_eq!((error.reason, error.retry), (reason, RetrySafety::Pointless));
    }
}

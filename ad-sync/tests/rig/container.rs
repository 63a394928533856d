//! Tests the storage container: the conformance suite on a real domain controller, and writes
//! that arrive late or get no answer.

use crate::domain_controller::{BASE, DomainController};
use crate::ldaps::{SERVICE_PASSWORD, names};
use crate::people::{CONNECTION, dn};
use crate::relay::Relay;
use crate::samba::settings;
use passquorum_ad_sync::conformance::container::{ContainerFixture, ExternalEditor, verify};
use passquorum_ad_sync::container;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{
    ContainerContent, ContainerError, DirectoryErrorKind, Fence, StorageContainer,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::RealmId;
use std::assert_matches;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;

const REALM: RealmId = RealmId(uuid::Uuid::from_u128(1));
const OTHER_REALM: RealmId = RealmId(uuid::Uuid::from_u128(2));
const ADDRESS: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 43);

fn name() -> DistinguishedName {
    dn(&format!("CN=_QPMStorageContainer,OU=Svc,{BASE}"))
}

/// The domain's administrator.
#[async_methods]
impl ExternalEditor for DomainController {
    async fn replace_document(&self, document: &[u8]) {
        let text = std::str::from_utf8(document).unwrap();
        let dn = name();
        let attribute = "serviceBindingInformation";
        self.modify(&format!("dn: {dn}\nchangetype: modify\nreplace: {attribute}\n{attribute}: {text}\n"))
            .await;
    }

    async fn remove(&self) {
        self.modify(&format!("dn: {}\nchangetype: delete\n", name())).await;
    }
}

fn open(samba: &DomainController, realm: RealmId, url: &str) -> Arc<dyn StorageContainer> {
    container::open(realm, CONNECTION, &settings(samba, &[url]), names(), SERVICE_PASSWORD.into(), &name())
        .unwrap()
}

#[tokio::test]
async fn a_real_domain_controllers_container_conforms() {
    let samba = DomainController::start(ADDRESS).await;
    let one = open(&samba, REALM, &samba.url());
    let other = open(&samba, REALM, &samba.url());
    let other_realm = open(&samba, OTHER_REALM, &samba.url());
    let parties = ContainerFixture {
        node: one.as_ref(),
        peer: other.as_ref(),
        foreign_node: other_realm.as_ref(),
        editor: &samba,
    };
    verify(&parties).await.unwrap();
    a_write_that_is_held_up_until_a_newer_leader_has_written_changes_nothing(&samba).await;
    a_write_without_an_answer_is_unknown_and_a_repetition_is_harmless(&samba).await;
    a_large_document_is_read_back_whole_and_a_damaged_one_as_empty(&samba).await;
    it_can_be_removed_and_created_again_and_each_change_changes_the_mark(&samba).await;
    an_object_of_another_program_is_left_alone(&samba).await;
    an_account_without_the_right_is_denied(&samba).await;
    samba.stop().await;
}

fn fence(term: u64, index: u64) -> Fence {
    Fence { term, index }
}

fn document(text: &str) -> Blob {
    Blob::from(text.as_bytes())
}

async fn a_write_that_is_held_up_until_a_newer_leader_has_written_changes_nothing(samba: &DomainController) {
    let relay = Relay::start(ADDRESS, SocketAddr::from((ADDRESS, 636))).await;
    let old = open(samba, REALM, &relay.url());
    let new = open(samba, REALM, &samba.url());
    let expected = old.read().await.unwrap().map(|held| held.fence);
    relay.hold_requests();
    let late =
        tokio::spawn(async move { old.compare_and_swap(expected, fence(300, 1), &document("old")).await });
    relay.a_request_is_held().await;
    new.compare_and_swap(expected, fence(301, 1), &document("new")).await.unwrap();
    relay.let_requests_go();
    assert_eq!(late.await.unwrap(), Err(ContainerError::Changed));
    let expected = ContainerContent { fence: fence(301, 1), document: document("new") };
    assert_eq!(new.read().await.unwrap(), Some(expected));
}

async fn a_write_without_an_answer_is_unknown_and_a_repetition_is_harmless(samba: &DomainController) {
    let relay = Relay::start(ADDRESS, SocketAddr::from((ADDRESS, 636))).await;
    let unheard = open(samba, REALM, &relay.url());
    let heard = open(samba, REALM, &samba.url());
    let expected = unheard.read().await.unwrap().map(|held| held.fence);
    relay.swallow_answers();
    let outcome = unheard.compare_and_swap(expected, fence(302, 1), &document("unheard")).await;
    assert_matches!(outcome, Err(ContainerError::Unknown(_)));
    // The write succeeded, so its repetition is refused.
    assert_eq!(heard.read().await.unwrap().unwrap().fence, fence(302, 1));
    assert_eq!(
        heard.compare_and_swap(expected, fence(302, 1), &document("again")).await,
        Err(ContainerError::Changed)
    );
}

async fn a_large_document_is_read_back_whole_and_a_damaged_one_as_empty(samba: &DomainController) {
    let container = open(samba, REALM, &samba.url());
    let expected = container.read().await.unwrap().map(|held| held.fence);
    let large = document(&"größer als ein Wert; ".repeat(50_000));
    container.compare_and_swap(expected, fence(400, 1), &large).await.unwrap();
    let held = container.read().await.unwrap();
    assert!(
        held == Some(ContainerContent { fence: fence(400, 1), document: large.clone() }),
        "a megabyte is read back changed"
    );
    // Deletes one of the pieces, as an administrator might by hand.
    let pieces = samba.values(name().as_str(), "(objectClass=*)", "serviceBindingInformation").await;
    assert!(pieces.len() > 30, "{}", pieces.len());
    let attribute = "serviceBindingInformation";
    let ldif =
        format!("dn: {}\nchangetype: modify\ndelete: {attribute}\n{attribute}:: {}\n", name(), pieces[5]);
    samba.modify(&ldif).await;
    let torn = ContainerContent { fence: fence(400, 1), document: document("") };
    assert_eq!(container.read().await.unwrap(), Some(torn));
    container.compare_and_swap(Some(fence(400, 1)), fence(400, 2), &large).await.unwrap();
    assert!(container.read().await.unwrap().is_some_and(|held| held.document == large));
    container.compare_and_swap(Some(fence(400, 2)), fence(400, 3), &document("small again")).await.unwrap();
    let values = samba.values(name().as_str(), "(objectClass=*)", attribute).await;
    assert_eq!(values, ["small again"]);
    let huge = document(&"x".repeat(9 << 20));
    let outcome = container.compare_and_swap(Some(fence(400, 3)), fence(400, 4), &huge).await;
    let too_large = |error: &ContainerError| matches!(error, ContainerError::Refused(error) if error.reason == DirectoryErrorKind::TooLarge);
    assert!(outcome.as_ref().is_err_and(too_large), "{outcome:?}");
}

async fn it_can_be_removed_and_created_again_and_each_change_changes_the_mark(samba: &DomainController) {
    let container = open(samba, REALM, &samba.url());
    let other_realm = open(samba, OTHER_REALM, &samba.url());
    let before = container.change_marker().await.unwrap();
    assert_eq!(container.change_marker().await.unwrap(), before);
    samba.replace_document(b"edited").await;
    let edited = container.change_marker().await.unwrap();
    let refused = other_realm.remove().await;
    assert_matches!(refused, Err(ContainerError::Foreign(_)));
    container.remove().await.unwrap();
    container.remove().await.unwrap();
    assert_eq!(container.read().await, Ok(None));
    let gone = container.change_marker().await.unwrap();
    assert!(before != edited && edited != gone && gone != before);
    container.compare_and_swap(None, fence(500, 1), &document("again")).await.unwrap();
}

async fn an_object_of_another_program_is_left_alone(samba: &DomainController) {
    samba.remove().await;
    let dn = name();
    let service = "objectClass: serviceConnectionPoint\nserviceBindingInformation: theirs";
    samba.modify(&format!("dn: {dn}\nchangetype: add\n{service}\n")).await;
    let container = open(samba, REALM, &samba.url());
    let outcome = container.read().await;
    assert_matches!(outcome, Err(ContainerError::Foreign(_)));
    samba.remove().await;
}

async fn an_account_without_the_right_is_denied(samba: &DomainController) {
    let elsewhere = dn(&format!("CN=_QPMStorageContainer,CN=System,{BASE}"));
    let settings = settings(samba, &[&samba.url()]);
    let container =
        container::open(REALM, CONNECTION, &settings, names(), SERVICE_PASSWORD.into(), &elsewhere).unwrap();
    assert_eq!(container.read().await, Ok(None));
    let outcome = container.compare_and_swap(None, fence(1, 1), &document("x")).await;
    assert_matches!(&outcome, Err(ContainerError::Denied(_)));
    let nowhere = dn(&format!("CN=_QPMStorageContainer,OU=Nowhere,{BASE}"));
    let container =
        container::open(REALM, CONNECTION, &settings, names(), SERVICE_PASSWORD.into(), &nowhere).unwrap();
    let outcome = container.compare_and_swap(None, fence(1, 1), &document("x")).await;
    let missing = |outcome| matches!(outcome, Err(ContainerError::Refused(error)) if error.reason == DirectoryErrorKind::NotFound);
    assert!(missing(outcome.clone()), "{outcome:?}");
}

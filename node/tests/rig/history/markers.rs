//! Looks for a marker in all that a node shows and stores. It does not use the product's list of places, which is under test.

use crate::realm::until;
use passquorum_domain::config::ReportKind;
use passquorum_domain::ports::Vault as _;
use passquorum_history::{EmbeddedStore, HistoryKeys, HistoryStore as _};
use passquorum_node::background::backup::Backup;
use passquorum_node::host::env::SystemEntropy;
use passquorum_node::keys::keyring::{Keyring, WrapKey};
use passquorum_node::keys::sealed_file::{Recipient, SealedFile, SealedFileKind};
use passquorum_sites::api::ROUTES;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::realm::Realm;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::rig::visitor::Visitor;
use reqwest::Method;
use std::collections::BTreeSet;
use std::sync::Arc;

pub(super) const MARKER: &str = "zyxwv";

pub(super) async fn sign_in(base: &str, site: &str, name: &str, password: &str) -> Visitor {
    let mut visitor = Visitor::new();
    let path = format!("/{site}/sign-in");
    visitor.open(base, &path).await;
    visitor.send(base, &path, &[("name", name), ("password", password)]).await;
    assert!(visitor.page().contains("sign-out"), "{}", visitor.page());
    visitor
}

#[derive(Default)]
pub(super) struct MarkedPlaces(pub(super) BTreeSet<String>);

impl MarkedPlaces {
    pub(super) fn check(&mut self, place: &str, content: impl AsRef<[u8]>) {
        if String::from_utf8_lossy(content.as_ref()).to_lowercase().contains(MARKER) {
            self.0.insert(place.to_owned());
        }
    }

    pub(super) async fn find(realm: &Realm, id: u64, token: &str) -> Self {
        let mut places = Self::default();
        places.check_stores(realm, id).await;
        let base = &realm.cluster.node(id).unwrap().health;
        for (site, name) in [("admin", "ada"), ("helpdesk", "hugo")] {
            places.check_pages(base, site, name).await;
        }
        let client = https::client(Trust::Anyone).unwrap();
        for route in ROUTES.iter().filter(|route| route.method == Method::GET && !route.path.contains('{')) {
            let response =
                client.get(format!("{base}{}", route.path)).bearer_auth(token).send().await.unwrap();
            assert!(![401, 403, 429].contains(&response.status().as_u16()), "{}", route.path);
            places.check(route.path, response.text().await.unwrap());
        }
        for name in ReportKind::ALL.map(ReportKind::name) {
            let show = ["report", "show", name, "--json"];
            places.check(name, until(name, || async { realm.passquorum(id, &show).await.ok() }).await);
        }
        places
    }

    /// Follows the links of a site, once for each path and report.
    async fn check_pages(&mut self, base: &str, site: &str, name: &str) {
        let mut visitor = sign_in(base, site, name, &seeded_password(name)).await;
        let root = format!("/{site}/");
        let mut pending = vec![root.clone()];
        let mut seen = BTreeSet::new();
        while let Some(path) = pending.pop() {
            visitor.open(base, &path).await;
            self.check(&path, visitor.page());
            for rest in visitor.page().split("href=\"").skip(1) {
                let link = rest.split(['"', '&', '#']).next().unwrap();
                let page = if link.contains("?report=") { link } else { link.split('?').next().unwrap() };
                let is_skipped = link.contains("/manual") || link.contains("/sign-");
                if link.starts_with(&root) && !is_skipped && seen.insert(page.to_owned()) {
                    pending.push(link.to_owned());
                }
            }
        }
    }

    /// The details of the audit window stay closed, since the result of an erasure names them.
    async fn check_stores(&mut self, realm: &Realm, id: u64) {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("realm.backup");
        let key = WrapKey::from_bytes(&[7; 32]).unwrap();
        let recipient = Recipient::from_key(&key).to_string();
        realm
            .passquorum(id, &["backup", path.to_str().unwrap(), "--history", "--recipient", &recipient])
            .await
            .unwrap();
        let bytes = std::fs::read(path).unwrap();
        let file = || SealedFile::read(bytes.as_slice()).unwrap();
        let plaintext = file().open(&key, SealedFileKind::Backup).unwrap().read_all(bytes.len()).unwrap();
        self.check("backup", plaintext.as_slice());

        let backup = Backup::read(file(), &key).unwrap();
        let keyring = Arc::new(Keyring::empty(Arc::new(SystemEntropy)));
        keyring
            .load_wrap(&key, backup.header.realm, &backup.key, backup.state.keys().unwrap().sealing)
            .unwrap();
        for value in backup.state.sealed_values() {
            self.check(
                "state",
                keyring.open(value.purpose, &value.context, value.sealed).unwrap().as_slice(),
            );
        }

        let path = realm.keys(id).with_file_name("history").join("history.sqlite");
        let store = EmbeddedStore::new(path, HistoryKeys::new(keyring));
        for row in until("the store opens", || async { store.rows_after(0, usize::MAX).await.ok() }).await {
            self.check("SQLite entries", serde_json::to_vec(&row).unwrap());
        }
        for user in store.users_after(None, usize::MAX).await.unwrap() {
            self.check("SQLite users", user.name);
        }
    }
}

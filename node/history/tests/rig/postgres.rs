//! The store in a real PostgreSQL server with TLS.

use crate::conformance::{self, Bench, all, append, at, entries, findings};
use crate::samples::{FixedVault, user};
use passquorum_domain::config::{HistoryDatabase, PersonalData};
use passquorum_domain::types::sealed::Sealed;
use passquorum_history::{HistoryStore, PostgresConnector, PostgresStore};
use passquorum_tests::rig::postgres::{PASSWORD, PostgresServer, USER};
use passquorum_tests::wait::until;
use rustls::RootCertStore;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use std::sync::Arc;
use std::time::Duration;

fn server(rig: &PostgresServer) -> PostgresConnector {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(rig.ca_file()).unwrap()).unwrap();
    let database = HistoryDatabase {
        address: rig.address().parse().unwrap(),
        name: "one".to_owned(),
        user: USER.to_owned(),
        password: Sealed(PASSWORD.as_bytes().into()),
        authorities: String::new(),
        clear_text: false,
    };
    PostgresConnector { database, roots, vault: Arc::new(FixedVault(1)) }
}

impl Bench for PostgresServer {
    fn empty(&self) -> Box<dyn HistoryStore> {
        self.tamper("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        Box::new(PostgresStore::new(server(self), PersonalData::Shown))
    }

    fn tamper(&self, sql: &str) {
        self.sql("one", &sql.replace("ENTRIES", "passquorum_entries")).unwrap();
    }
}

/// One server serves all parts, since it takes seconds to create one.
#[tokio::test]
async fn the_store_in_postgresql_conforms_and_guards_its_connection_and_personal_data() {
    let folder = tempfile::tempdir().unwrap();
    let mut rig = PostgresServer::start(folder.path()).await.unwrap();
    conformance::run(&rig).await;
    names_are_in_clear_only_while_they_are_shown(&rig).await;
    a_wrong_server_password_or_realm_is_refused(&rig).await;
    a_store_connects_again_when_the_server_is_back(&rig).await;
    // As a company may run it: through a pooler, and replicated logically.
    rig.tamper("CREATE PUBLICATION everything FOR ALL TABLES");
    rig.pool().await.unwrap();
    conformance::run(&rig).await;
    names_are_in_clear_only_while_they_are_shown(&rig).await;
}

async fn names_are_in_clear_only_while_they_are_shown(rig: &PostgresServer) {
    let shown = rig.empty();
    append(&*shown, entries(1..=1)).await;
    shown.upsert_users(vec![user(2, at(1))]).await.unwrap();
    let query = "SELECT event, actor, name, note FROM passquorum_entries JOIN passquorum_users USING (subject) ORDER BY place";
    let first = "attempt.check|user|CORP\\person2|CORP\\person2 from 192.0.2.1";
    assert_eq!(rig.sql("one", query).unwrap(), first);
    let hidden = PostgresStore::new(server(rig), PersonalData::DisplayName);
    append(&hidden, entries(2..=2)).await;
    hidden.upsert_users(vec![user(3, at(1))]).await.unwrap();
    let second = "account.unlock|user|CORP\\p******|";
    assert_eq!(rig.sql("one", query).unwrap(), format!("{first}\n{second}"));
    hidden.redact_personal_data().await.unwrap();
    assert_eq!(rig.sql("one", query).unwrap(), format!("attempt.check|user|CORP\\p******|\n{second}"));
    assert_eq!(findings(&hidden).await, []);
}

async fn a_wrong_server_password_or_realm_is_refused(rig: &PostgresServer) {
    let head = async |change: &dyn Fn(&mut PostgresConnector)| {
        let mut server = server(rig);
        change(&mut server);
        PostgresStore::new(server, PersonalData::Shown).head().await.map_err(|error| error.0)
    };
    let untrusted = head(&|server| server.roots = RootCertStore::empty()).await.unwrap_err();
    assert!(untrusted.contains("certificate"), "{untrusted}");
    let wrong =
        head(&|server| server.database.password = Sealed(b"guess".as_slice().into())).await.unwrap_err();
    assert!(wrong.contains("password authentication failed") && !wrong.contains("guess"), "{wrong}");
    let foreign = head(&|server| server.vault = Arc::new(FixedVault(2))).await.unwrap_err();
    assert!(foreign.contains("another realm"), "{foreign}");
    assert!(head(&|server| server.database.clear_text = true).await.is_ok());
    let by_name = head(&|server| {
        server.database.clear_text = true;
        server.database.address = rig.address().replace("127.0.0.1", "localhost").parse().unwrap();
    })
    .await;
    assert!(by_name.unwrap_err().contains("loopback"));
}

async fn a_store_connects_again_when_the_server_is_back(rig: &PostgresServer) {
    let store = rig.empty();
    append(&*store, entries(1..=3)).await;
    rig.stop().await.unwrap();
    assert!(store.head().await.unwrap_err().0.contains(rig.address()));
    rig.resume().await.unwrap();
    until("the store answers", Duration::from_secs(30), || async { store.head().await.ok() }).await.unwrap();
    assert_eq!(all(&*store).await, entries(1..=3));
}

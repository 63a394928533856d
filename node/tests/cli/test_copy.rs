//! A copy from `backup restore --test` runs beside its realm and leaves it alone.

use crate::program::{free_address, run, run_with_input, start_node};
use crate::realm::{Realm, until};
use crate::visitor::Visitor;
use std::io::ErrorKind;
use std::net::TcpListener;
use std::path::Path;

const PASSPHRASE: &str = "a long enough passphrase for a test copy\n";
const NEW_PASSWORD: &str = "Rehearsal-Passw0rd-58";

#[tokio::test]
async fn a_test_copy_proves_a_user_and_changes_nothing_outside() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let realm = Realm::start(&folder.path().join("realm")).await;
    let backup = path("realm.backup");
    let taken = run_with_input(
        &["backup", &backup, "--passphrase-file", "-", "--dir", &realm.data_dir(1)],
        PASSPHRASE,
    );
    assert_eq!(taken.code, 0, "{}", taken.err);

    // This is the copy's cluster address and its mail server. A copy that listened there could not start.
    let outside = TcpListener::bind(free_address()).unwrap();
    let address = outside.local_addr().unwrap().to_string();
    let dir = path("copy");
    let site = free_address();
    let restore = ["backup", "restore", &backup, "--test", "--passphrase-file", "-", "--dir", &dir];
    let node = ["--name", "copy", "--cluster-address", &address, "--site-address", &site];
    let restored = run_with_input(&[&restore[..], &node[..]].concat(), PASSPHRASE);
    assert_eq!(restored.code, 0, "{}", restored.err);
    let directory = path("directory.json");
    let before =
        std::fs::read_to_string(Path::new(&realm.data_dir(1)).with_file_name("directory.json")).unwrap();
    std::fs::write(&directory, &before).unwrap();
    let settings = std::fs::read_to_string(path("copy/node.toml")).unwrap();
    std::fs::write(path("copy/node.toml"), format!("{settings}\n[demo]\ndirectory = {directory:?}\n"))
        .unwrap();
    let _copy = start_node(Path::new(&dir));
    let url = format!("https://{site}");
    until("the copy is ready", || async {
        realm.client.get(format!("{url}/ready")).send().await.ok()?.error_for_status().ok()
    })
    .await;

    let at_copy = |arguments: &[&str]| run(&[arguments, &["--dir", &dir]].concat());
    let mail = at_copy(&["mail", "set", "--server", &address, "--sender", "copy@example.com"]);
    assert_eq!(mail.code, 0, "{}", mail.err);
    let mut visitor = Visitor::new(&url, Path::new(&dir));
    visitor.start("forgot-password", "alice").await;
    assert_eq!(visitor.answer_questions(&realm.line["accounts"][0]).await, 200, "{}", visitor.page());
    visitor.step(&[("new", NEW_PASSWORD), ("confirm", NEW_PASSWORD)]).await;
    assert!(visitor.page().contains("PQ-TEST-COPY"), "{}", visitor.page());
    assert!(at_copy(&["token", "create", "--role", "voter"]).err.contains("PQ-TEST-COPY"));
    assert_ne!(at_copy(&["mirror", "rebuild"]).code, 0);
    let report = at_copy(&["doctor", "--check"]).out;
    assert!(report.contains("[test-copy]") && !report.contains("passquorum backup"), "{report}");

    assert_eq!(std::fs::read_to_string(&directory).unwrap(), before);
    outside.set_nonblocking(true).unwrap();
    assert_eq!(outside.accept().unwrap_err().kind(), ErrorKind::WouldBlock);
    realm.put(1, "after", "the copy").await;
    assert_eq!(realm.stop().await, 0);
}

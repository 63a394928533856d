//! The command line on a workstation.

use crate::program::{Ran, command, ran};
use crate::realm::Realm;
use passquorum_node::host::secret_file;

#[track_caller]
fn assert_fails(ran: &Ran, code: i32, text: &str) {
    assert!(ran.code == code && ran.err.contains(text), "{ran:?}");
}

#[tokio::test]
async fn a_workstation_does_what_its_token_allows() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(folder.path(), &["--nodes", "1"]).await;
    let run = |token: &str, line: &str| {
        let mut command = command();
        command.current_dir(folder.path()).args(line.split(' ')).env("PASSQUORUM_DIR", "no-node");
        command.env("PASSQUORUM_API_URL", realm.node(1).health.as_str()).env("PASSQUORUM_API_TOKEN", token);
        command.env("PASSQUORUM_API_CA_FILE", realm.line["authority"].as_str().unwrap());
        ran(command.output().unwrap())
    };
    let admin = realm.line["api_token"].as_str().unwrap();
    for line in [
        "status",
        "config export --tree tree",
        "config plan tree",
        "config apply tree",
        "node set-zone 1 east",
        "keys status",
        "tasks show",
        "token list",
        "mail queue",
        "reports list",
    ] {
        let result = run(admin, line);
        assert_eq!(result.code, 0, "{line}: {result:?}");
    }

    let reader = run(admin, "token create --api --name reader --scope read").out;
    secret_file::write(&folder.path().join("token"), reader.as_bytes()).unwrap();
    assert!(run("", "--api-token-file token node show 1").out.contains("east"));
    assert_fails(&run(admin, "--api-token-file token node set-zone 1 west"), 1, "lacks the scope nodes");
    assert_fails(&run(&format!("{admin}x"), "node list"), 1, "unknown, expired or revoked");
    assert_fails(&run("", "node list"), 64, "contains no API token");
    assert_fails(&run(admin, "doctor --check"), 64, "must run on the node's host");
    assert!(!run("", &format!("--api-token-file {admin} status")).err.contains(admin));

    let other = rcgen::generate_simple_self_signed(vec!["other.example".to_owned()]).unwrap();
    std::fs::write(folder.path().join("other.crt"), other.cert.pem()).unwrap();
    assert_fails(&run(admin, "--api-ca-file other.crt node list"), 1, "TLS failed");
}

//! Tests of the cluster that need no built program.

use super::*;

const LINE: &str = r#"{"nodes":[{"id":1,"pid":4242,"self_service":"https://127.0.0.1:20001/self-service",
    "admin":"https://127.0.0.1:20001/admin","helpdesk":"https://127.0.0.1:20001/helpdesk",
    "health":"https://127.0.0.1:20002","api":"https://127.0.0.1:20001/api/v1",
    "restart":["passquorum","run","--config","d/node-1/node.toml"]}],
    "accounts":[{"user":"alice","password":"Start-Passw0rd-alice1","answers":["blue"]}],
    "api_token":"pq_token"}"#;

#[test]
fn the_line_of_demo_is_read() {
    let demo = parse(LINE).unwrap();
    assert_eq!(demo.nodes[0].restart[1], "run");
    assert_eq!(demo.accounts[0].user, "alice");
    assert_eq!(demo.api_token, "pq_token");
}

#[test]
fn a_line_without_a_restart_command_or_with_a_pid_that_is_not_a_nodes_is_refused() {
    let without = LINE.replace(r#"["passquorum","run","--config","d/node-1/node.toml"]"#, "[]");
    assert!(matches!(parse(&without), Err(RigError::Contract { .. })));
    assert!(matches!(parse(&LINE.replace("4242", "1")), Err(RigError::Contract { .. })));
    assert!(matches!(parse("not json"), Err(RigError::Contract { .. })));
}

#[test]
fn demo_debug_output_hides_password_and_token() {
    let shown = format!("{:?}", parse(LINE).unwrap());
    assert!(!shown.contains("Passw0rd") && !shown.contains("pq_token"), "{shown}");
}

#[tokio::test]
async fn a_node_is_killed_and_its_data_directory_is_free_of_processes() {
    let dir = tempfile::tempdir().unwrap();
    let script = format!("sleep 600 # {}", dir.path().display());
    let mut node = parse(LINE).unwrap().nodes.remove(0);
    node.restart = vec!["sh".into(), "-c".into(), script];
    let nodes = BTreeMap::from([(1, node)]);
    let client = https::client(Trust::Anyone).unwrap();
    let pids = BTreeMap::new();
    let started = BTreeMap::new();
    let mut cluster = Cluster { dir: dir.path().to_owned(), nodes, pids, started, demo: None, client };
    cluster.launch(1).unwrap();
    cluster.pause(1).unwrap();
    cluster.kill9(1).await.unwrap();
    assert!(matches!(cluster.pause(1), Err(RigError::Contract { .. })));
    cluster.launch(1).unwrap();
    cluster.stop().await.unwrap();
}

//! Checks the OpenAPI document against a running realm of three nodes. The leader is killed during the requests.

use crate::demo::leader;
use crate::turn::Turn;
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::{ports, wait};
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, BufReader};
use tokio::process::Command;

/// The leader is killed after the tool reports this operation. The operations around it read and change the realm.
const KILLED_AFTER: &str = "importConfig";

#[tokio::test]
async fn each_operation_answers_as_the_document_says_while_the_leader_is_killed() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-openapi-").tempdir().unwrap();
    // The site ports start at the base port, and the peer ports 100 above it.
    let mut cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();

    let project = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut tool = Command::new(project.join("ops/rig/openapi.py"))
        .arg("drive")
        .arg(project.join("sites/src/api/openapi.yaml"))
        .arg(project.join("tests/golden/66eb5fee/openapi.yaml"))
        .args(cluster.nodes().map(|node| node.health.clone()))
        .env("PASSQUORUM_API_TOKEN", &cluster.demo_line().unwrap().api_token)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .kill_on_drop(true)
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(tool.stdout.take().unwrap()).lines();
    let mut output = Vec::new();
    let mut killed = None;
    while let Some(line) = lines.next_line().await.unwrap() {
        if line.starts_with(KILLED_AFTER) {
            let known = wait::until("a leader", Duration::from_secs(20), || leader(&cluster, 1)).await;
            cluster.kill9(known.unwrap()).await.unwrap();
            killed = Some(output.len());
        }
        output.push(line);
    }
    let mut untrue = String::new();
    tool.stderr.take().unwrap().read_to_string(&mut untrue).await.unwrap();
    assert!(tool.wait().await.unwrap().success(), "{}\n{untrue}", output.join("\n"));
    let killed = killed.expect("the operation was driven");
    assert!(killed > 5 && output.len() - killed > 20, "what came before and after:\n{}", output.join("\n"));
    cluster.stop().await.unwrap();
}

#[tokio::test]
async fn a_generated_client_has_every_operation_and_does_its_jobs() {
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let installed = Command::new(project.join("tests/api-client/install.sh"))
        .stderr(Stdio::inherit())
        .output()
        .await
        .unwrap();
    assert!(installed.status.success());
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-client-").tempdir().unwrap();
    let cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let jobs = Command::new(Path::new(String::from_utf8_lossy(&installed.stdout).trim()).join("python"))
        .args([
            project.join("tests/api-client/jobs.py"),
            project.join("sites/src/api/openapi.yaml"),
            dir.path().into(),
        ])
        .arg(&cluster.node(1).unwrap().health)
        .env("PASSQUORUM_API_TOKEN", &cluster.demo_line().unwrap().api_token)
        .output()
        .await
        .unwrap();
    assert!(jobs.status.success(), "{}", String::from_utf8_lossy(&jobs.stderr));
    cluster.stop().await.unwrap();
}

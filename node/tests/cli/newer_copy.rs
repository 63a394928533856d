//! Of two servers, the voter is reverted to a snapshot. The site learner has the newer copy.

use crate::host::Host;
use crate::program::{command, ran, start_node};
use crate::realm::until;
use passquorum_tests::rig::process::Group;
use std::fs;
use std::path::Path;

struct RevertedRealm {
    voter: Host,
    learner: Host,
    voter_process: Group,
    learner_process: Group,
    /// It was made before the snapshot.
    token: String,
}

async fn await_finding(host: &Host, text: &str) -> String {
    until(text, || async { Some(host.run("status").out).filter(|status| status.contains(text)) }).await
}

async fn revert_voter(folder: &Path) -> RevertedRealm {
    let voter = Host::create(folder, "voter", "init");
    let process = voter.start().await;
    let learner = Host::create(folder, "learner", &voter.invite("join", "site-learner"));
    let learner_process = learner.start().await;
    let token = voter.must("token create --api --name older --scope read").out.trim().to_owned();
    process.stop().await.unwrap();
    let snapshot = folder.join("snapshot");
    voter.copy_to(&snapshot);
    let process = voter.start().await;
    voter.must("token create --api --name newer --scope read");
    until("the learner has the change", || async {
        learner.run("token list").out.contains("newer").then_some(())
    })
    .await;
    drop(process);
    fs::remove_dir_all(&voter.dir).unwrap();
    fs::rename(snapshot, &voter.dir).unwrap();
    let voter_process = start_node(&voter.dir);
    let status = await_finding(&voter, "stop the voters and node 2").await;
    assert!(status.starts_with("Users cannot reset"), "{status}");
    RevertedRealm { voter, learner, voter_process, learner_process, token }
}

fn use_token(host: &Host, token: &str) -> String {
    let mut command = command();
    command
        .args(["config", "show"])
        .env("PASSQUORUM_API_URL", format!("https://{}", host.site))
        .env("PASSQUORUM_API_TOKEN", token);
    command.env("PASSQUORUM_API_CA_FILE", host.dir.join("keys/authority.crt"));
    ran(command.output().unwrap()).err
}

#[tokio::test]
async fn the_voter_waits_for_a_choice_even_if_the_learner_is_gone() {
    let folder = tempfile::tempdir().unwrap();
    let RevertedRealm { voter, voter_process, learner_process, token, .. } =
        revert_voter(folder.path()).await;
    drop((voter_process, learner_process));
    let _process = start_node(&voter.dir);
    await_finding(&voter, "stop the voters and node 2").await;
    let backup = voter.run(&format!("backup {}", folder.path().join("realm.backup").display()));
    for error in [use_token(&voter, &token), voter.run("token create --role voter").err, backup.err] {
        assert!(error.contains("PQ-ROLLED-BACK") && !error.contains("passphrase"), "{error}");
    }
    assert_ne!(voter.run("status --ready").code, 0);

    assert!(voter.must("realm accept-rollback --keep-api-tokens --yes").err.contains("are lost"));
    assert_eq!(use_token(&voter, &token), "");
    assert!(!voter.must("token list").out.contains("newer"));
}

#[tokio::test]
async fn a_recovery_on_the_learner_keeps_the_newer_copy() {
    let folder = tempfile::tempdir().unwrap();
    let RevertedRealm { voter, learner, voter_process, learner_process, .. } =
        revert_voter(folder.path()).await;
    // Each start gives the voter a later term than the learner knows.
    drop(voter_process);
    let voter_process = start_node(&voter.dir);
    await_finding(&voter, "stop the voters and node 2").await;
    drop(voter_process);
    learner_process.stop().await.unwrap();
    let recover =
        |other: &Host| format!("realm recover --yes-i-accept-data-loss --compare {}", other.dir.display());
    voter.refuses(&recover(&learner), "recover that node instead");
    let warning = voter.run("realm recover").err;
    assert!(warning.contains("node 2 holds entries that it has lost"), "{warning}");
    learner.must(&recover(&voter));
    let _process = learner.start().await;
    assert!(learner.must("token list").out.contains("newer"));
}

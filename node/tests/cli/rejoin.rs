//! The main site is lost: its site learner becomes the realm, and the other nodes rejoin.

use crate::host::Host;
use serde_json::Value;
use std::fs;
use std::path::Path;

#[tokio::test]
async fn a_site_learner_becomes_the_realm_and_the_other_nodes_rejoin() {
    let folder = tempfile::tempdir().unwrap();
    let main = Host::create(folder.path(), "main", "init");
    let main_process = main.start().await;
    let remote = Host::create(folder.path(), "remote", &main.invite("join", "site-learner"));
    let dmz = Host::create(folder.path(), "dmz", &main.invite("join", "dmz-learner"));
    let remote_process = remote.start().await;
    let second = Host::create(folder.path(), "second", &main.invite("join", "site-learner"));
    let second_process = second.start().await;
    let dmz_process = dmz.start().await;
    let early = main.invite("node rejoin", "dmz-learner");
    dmz.refuses(&early, "stop it first");
    drop(dmz_process);
    dmz.refuses(&early, "belongs to that cluster already");
    // A node that is killed just after it joined may start without its registry, and would then dial nobody.
    second.must("node list");
    second_process.stop().await.unwrap();
    second.refuses("realm recover --yes-i-accept-data-loss", "(main) still leads");
    drop(main_process);
    drop(remote_process);

    dmz.refuses("realm recover", "DMZ node");
    let recovered = remote.must("realm recover --yes-i-accept-data-loss --keep-recovery-codes");
    for text in ["The last entry is 0 h", "staff lose theirs"] {
        assert!(recovered.err.contains(text), "{}", recovered.err);
    }
    let remote_process = remote.start().await;
    assert_eq!(remote.must("report methods --no-recovery-codes").out, "user,dn,email,other_methods\n");
    second.refuses("realm recover --yes-i-accept-data-loss", "(remote) was recovered already");
    assert!(!remote.must("status").out.contains("tried to connect"), "the probe raises no finding");
    main.refuses("run", "replaced by node 2 at");
    second.refuses("run", "PQ-SUPERSEDED");
    drop(remote_process);
    second.refuses("realm recover --yes-i-accept-data-loss", "passquorum node resume");
    let _remote_process = remote.start().await;

    main.refuses(&early.replace(&main.site, &remote.site), "PQ-TOKEN");
    let wrong_role = remote.invite("node rejoin", "site-learner");
    dmz.refuses(&wrong_role, "must not get the realm's keys");
    assert_eq!(dmz.run(&wrong_role).err.matches("must not get").count(), 1);
    fs::write(main.dir.join("keys/wrap.key"), "damaged").unwrap();
    for (host, role, verb) in [
        (&main, "site-learner", "node rejoin --json --force --not-dmz"),
        (&dmz, "dmz-learner", "node rejoin --json"),
    ] {
        let settings = [host.read("node.toml"), b"# edited\n".to_vec()].concat();
        fs::write(host.dir.join("node.toml"), &settings).unwrap();
        fs::write(host.dir.join("keys/site.pem"), "mine").unwrap();
        let rejoined = host.must(&remote.invite(verb, role));
        let rejoined: Value = serde_json::from_str(&rejoined.out).unwrap();
        assert!(Path::new(rejoined["kept"].as_str().unwrap()).join("store").is_dir(), "{rejoined}");
        assert_eq!(host.read("node.toml"), settings);
        assert_eq!(host.read("keys/site.pem"), b"mine");
        drop(host.start().await);
    }

    let forced = remote.invite("node rejoin --force", "site-learner");
    dmz.refuses(&format!("{forced} --not-dmz"), "must not get the realm's keys");
    for host in [&dmz, &main] {
        fs::write(host.dir.join("keys/node.key"), "damaged").unwrap();
        host.refuses(&forced, "must not get the realm's keys");
    }
}

#[tokio::test]
async fn a_node_that_was_removed_while_it_was_stopped_is_not_recovered() {
    let folder = tempfile::tempdir().unwrap();
    let main = Host::create(folder.path(), "main", "init");
    let _main_process = main.start().await;
    for (id, role) in [(2, "site-learner"), (3, "voter")] {
        let host = Host::create(folder.path(), role, &main.invite("join", role));
        let process = host.start().await;
        host.must("node list");
        // The node keeps a registry in which it is still a member.
        let copy = host.dir.with_extension("copy");
        process.stop().await.unwrap();
        host.copy_to(&copy);
        let process = host.start().await;
        main.must(&format!("node remove {id} --force"));
        drop(process);
        Host { dir: copy, ..host }.refuses("realm recover --yes-i-accept-data-loss", "this node was removed");
    }
}

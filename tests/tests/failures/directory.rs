//! Failures of a directory and of its access account.

use crate::harness::{Rig, Row, World, eventually};
use passquorum_tests::rig::{ldap, samba};
use std::time::UNIX_EPOCH;

pub(crate) const ROWS: &[Row] = &[
    Row {
        name: "no node reaches the directory",
        rig: Rig::Demo,
        quick: true,
        code: "directory-down",
        remedy: "the server runs",
        ask: &[1, 4],
        resets_work: false,
        cause: |w| Box::pin(rename(w, "directory.json", "directory.away")),
        fix: |w| Box::pin(rename(w, "directory.away", "directory.json")),
    },
    Row {
        name: "one of two servers is down",
        rig: Rig::OpenLdap,
        quick: false,
        code: "controller-down",
        remedy: "the server runs",
        ask: &[1],
        resets_work: true,
        cause: |w| Box::pin(add_dead_server(w)),
        fix: |w| Box::pin(w.set_connection(ldap::SERVICE_PASSWORD)),
    },
    Row {
        name: "the connection trusts another CA",
        rig: Rig::OpenLdap,
        quick: false,
        code: "directory-tls",
        remedy: "trusted CAs",
        ask: &[1],
        resets_work: false,
        cause: |w| Box::pin(trust_another_ca(w)),
        fix: |w| Box::pin(w.set_connection(ldap::SERVICE_PASSWORD)),
    },
    Row {
        name: "the connection has the wrong kind",
        rig: Rig::OpenLdap,
        quick: false,
        code: "directory-lookup",
        remedy: "Correct the kind",
        ask: &[1],
        resets_work: false,
        cause: |w| Box::pin(set_connection_with(w, "--kind", "389")),
        fix: |w| Box::pin(w.set_connection(ldap::SERVICE_PASSWORD)),
    },
    Row {
        name: "the access account's password is mistyped",
        rig: Rig::Samba,
        quick: false,
        code: "bind-refused",
        remedy: "set-account --domain CORP",
        ask: &[2, 4],
        resets_work: false,
        cause: |w| Box::pin(w.set_connection("Planted-mistyped-1")),
        fix: |w| Box::pin(w.set_connection(samba::SERVICE_PASSWORD)),
    },
    Row {
        name: "the access account is disabled",
        rig: Rig::Samba,
        quick: false,
        code: "bind-refused",
        remedy: "Enable the account",
        ask: &[2],
        resets_work: false,
        cause: |w| Box::pin(disable_account(w)),
        fix: |w| Box::pin(enable_account(w)),
    },
    Row {
        name: "the access account expires in two days",
        rig: Rig::Samba,
        quick: false,
        code: "expiring",
        remedy: "Extend the account",
        ask: &[1],
        resets_work: true,
        cause: |w| Box::pin(expire_account_soon(w)),
        fix: |w| Box::pin(modify_account(w, "accountExpires", 0)),
    },
    Row {
        name: "the LDAP server is read-only",
        rig: Rig::OpenLdap,
        quick: false,
        code: "resets-refused",
        remedy: "read-only",
        ask: &[1, 4],
        resets_work: false,
        cause: |w| Box::pin(refuse_resets(w, "replace: olcReadOnly\nolcReadOnly: TRUE")),
        fix: |w| Box::pin(allow_resets(w, "replace: olcReadOnly\nolcReadOnly: FALSE")),
    },
    Row {
        name: "the OU of the only policy is deleted",
        rig: Rig::OpenLdap,
        quick: false,
        code: "missing-scope",
        remedy: "Remove or replace the entry",
        ask: &[1, 4],
        resets_work: false,
        cause: |w| Box::pin(lose_scope(w)),
        fix: |w| Box::pin(set_scope(w, "People")),
    },
];

async fn refuse_resets(world: &World, change: &str) {
    for name in ["bob", "carol"] {
        eventually("a user registers", || world.register_as(name)).await;
    }
    world.ldap.as_ref().unwrap().configure(change).await.unwrap();
    for name in ["alice", "bob", "carol"] {
        assert!(world.reset_as(name, 1).await.is_err(), "{name} can reset");
    }
}

async fn allow_resets(world: &World, change: &str) {
    world.ldap.as_ref().unwrap().configure(change).await.unwrap();
    world.await_resets(&[2]).await;
}

async fn lose_scope(world: &World) {
    let dn = format!("ou=Sales,{}", ldap::BASE);
    world
        .modify_directory(&format!("dn: {dn}\nchangetype: add\nobjectClass: organizationalUnit\nou: Sales\n"))
        .await;
    set_scope(world, "Sales").await;
    world.modify_directory(&format!("dn: {dn}\nchangetype: delete\n")).await;
}

async fn set_scope(world: &World, ou: &str) {
    let dn = format!("ou={ou},{}", ldap::BASE);
    world.edit_config(|config| config["policies"][0]["scope"][0]["allowed_ous"][0] = dn.into()).await;
}

async fn rename(world: &World, from: &str, to: &str) {
    let demo = world.dir.join("demo");
    std::fs::rename(demo.join(from), demo.join(to)).unwrap();
}

/// Saves the connection to OpenLDAP with one option replaced, or with one more server.
async fn set_connection_with(world: &World, option: &str, value: &str) {
    let server = world.ldap.as_ref().unwrap();
    let url = server.url();
    let ca = server.ca_file();
    let mut args = vec!["connection", "set", "--domain", "CORP", "--server", &url, option, value];
    args.extend(["--base", ldap::BASE, "--account", ldap::SERVICE_ACCOUNT, "--force"]);
    if option != "--authorities" {
        args.extend(["--authorities", ca.to_str().unwrap()]);
    }
    world.run(1, &args, ldap::SERVICE_PASSWORD).await;
}

async fn add_dead_server(world: &World) {
    let url = format!("ldaps://127.0.0.1:{}", passquorum_tests::ports::block(1).unwrap());
    set_connection_with(world, "--server", &url).await;
}

async fn trust_another_ca(world: &World) {
    let ca = world.data(1).join("keys/authority.crt");
    set_connection_with(world, "--authorities", ca.to_str().unwrap()).await;
}

async fn modify_account(world: &World, attribute: &str, value: u64) {
    let dn = format!("CN={},OU=Svc,{}", samba::SERVICE_ACCOUNT, samba::BASE);
    world
        .modify_directory(&format!(
            "dn: {dn}\nchangetype: modify\nreplace: {attribute}\n{attribute}: {value}\n"
        ))
        .await;
}

async fn disable_account(world: &World) {
    modify_account(world, "userAccountControl", 514).await;
    // Closes the open connections, on which a reset would still work.
    world.set_connection(samba::SERVICE_PASSWORD).await;
}

async fn enable_account(world: &World) {
    modify_account(world, "userAccountControl", 512).await;
    world.run(1, &["directory", "check", "--domain", "CORP"], "").await;
}

async fn expire_account_soon(world: &World) {
    let seconds_since_1601 = UNIX_EPOCH.elapsed().unwrap().as_secs() + 11_644_473_600;
    modify_account(world, "accountExpires", (seconds_since_1601 + 2 * 86_400) * 10_000_000).await;
}

//! A group that chooses a policy, a role and password rules is renamed, moved, deleted and replaced, on Samba and on OpenLDAP.

use crate::World;
use passquorum_tests::ports;
use passquorum_tests::rig::ldap::{self, LdapServer};
use passquorum_tests::rig::{realm, samba};
use serde_json::{Value, json};

struct Domain {
    alias: &'static str,
    base: &'static str,
    group_class: &'static str,
    user_attribute: &'static str,
}

impl Domain {
    fn dn(&self, start: &str) -> String {
        format!("{start},OU=People,{}", self.base)
    }

    fn add_ou(&self, name: &str) -> String {
        let dn = self.dn(&format!("OU={name}"));
        format!("dn: {dn}\nchangetype: add\nobjectClass: organizationalUnit\nou: {name}\n")
    }

    fn add_group(&self, member: &str) -> String {
        let (dn, class) = (self.dn(GROUP), self.group_class);
        let member = self.dn(&format!("{}={member}", self.user_attribute));
        format!("dn: {dn}\nchangetype: add\nobjectClass: {class}\ncn: Night\nmember: {member}\n")
    }

    fn rename(&self, from: &str, to: &str) -> String {
        let (from, to) = (self.dn(from), self.dn(to));
        let (rdn, parent) = to.split_once(',').unwrap();
        format!("dn: {from}\nchangetype: modrdn\nnewrdn: {rdn}\ndeleteoldrdn: 1\nnewsuperior: {parent}\n")
    }

    fn configure(&self, config: &mut Value) {
        let connections = config["connections"].as_array().unwrap();
        let id =
            connections.iter().find(|connection| connection["alias"] == self.alias).unwrap()["id"].clone();
        let new_policy = || {
            let mut config = realm::with_policy(json!({ "connections": [{ "id": id }] }), self.base).unwrap();
            config["policies"][0].take()
        };
        let group = self.dn(GROUP);
        let mut strict = new_policy();
        strict["name"] = json!("Strict");
        strict["scope"] = json!([{ "connection": id, "allowed_groups": [group] }]);
        config["policies"] = json!([strict, new_policy()]);
        config["helpdesk"] = json!([{ "connection": id, "group": group }]);
        config["general"]["passwords"]["policies"] = json!([{
            "id": uuid::Uuid::new_v4().to_string(),
            "name": "Long",
            "mode": "on",
            "scope": [{ "connection": id, "groups": [group] }],
            "rules": [{ "rule": { "Length": { "min": 20, "max": 64 } } }],
        }]);
    }
}

const GROUP: &str = "CN=Night,OU=North";

async fn treatment(world: &World, user: &str) -> Value {
    let explain = async |topic: &str| {
        let output = world.realm.passquorum(1, &["user", topic, user, "--json"]).await;
        output.unwrap_or_else(|error| error.to_string())
    };
    let output = explain("policy").await;
    let Ok(explanation) = serde_json::from_str::<Value>(&output) else { return json!(output) };
    let serving = explanation["policies"].as_array().unwrap().iter().find(|policy| policy["serves"] == true);
    let is_long = explain("password-rules").await.contains("the password policy Long");
    json!({ "policy": serving.map(|policy| &policy["name"]), "staff": explanation["standing"]["staff"], "long": is_long })
}

async fn failures(world: &World, domain: &Domain, modify: impl AsyncFn(String)) -> Vec<String> {
    modify([domain.add_ou("North"), domain.add_ou("South"), domain.add_group("alice")].join("\n")).await;
    world.reconfigure(1, |config| domain.configure(config)).await;
    let mut failures = Vec::new();
    for (event, ldif) in [
        ("unrelated change", domain.add_ou("East")),
        ("rename", domain.rename(GROUP, "CN=Late,OU=North")),
        ("move", domain.rename("CN=Late,OU=North", "CN=Late,OU=South")),
        ("renamed parent", domain.rename("OU=South", "OU=West")),
        ("deletion", format!("dn: {}\nchangetype: delete\n", domain.dn("CN=Late,OU=West"))),
        ("namesake", domain.add_group("bob")),
    ] {
        modify(ldif).await;
        // The standing of staff restricts, as the rules do. So both outlive the group, and reach its namesake.
        let is_namesake = event == "namesake";
        for (account, policy, is_restricted) in
            [("alice", Some("Strict"), true), ("bob", (!is_namesake).then_some("Everyone"), is_namesake)]
        {
            let user = format!("{}\\{account}", domain.alias);
            let found = treatment(world, &user).await;
            let expected = json!({ "policy": policy, "staff": is_restricted, "long": is_restricted });
            if found != expected {
                failures.push(format!("{event}, {user}: {found}, expected {expected}"));
            }
        }
    }
    failures
}

#[tokio::test]
async fn the_realm_follows_a_group_on_samba_and_openldap() {
    let world = World::start_with_own_domain().await;
    let corp = Domain { alias: "CORP", base: samba::BASE, group_class: "group", user_attribute: "CN" };
    let mut wrong =
        failures(&world, &corp, async |ldif: String| world.domain.modify(&ldif).await.unwrap()).await;

    let server = LdapServer::start(&world.dir.path().join("ldap"), ports::block(2).unwrap()).await.unwrap();
    let connect = format!(
        "connection set --domain UNIX --kind openldap --server {} --base {} --authorities {} --account {}",
        server.url(),
        ldap::BASE,
        server.ca_file().display(),
        ldap::SERVICE_ACCOUNT,
    );
    let arguments: Vec<_> = connect.split(' ').collect();
    world.realm.passquorum_with_input(1, &arguments, ldap::SERVICE_PASSWORD).await.unwrap();
    let unix = Domain { alias: "UNIX", base: ldap::BASE, group_class: "groupOfNames", user_attribute: "uid" };
    wrong.extend(failures(&world, &unix, async |ldif: String| server.modify(&ldif).await.unwrap()).await);

    server.stop().await.unwrap();
    world.stop().await;
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

//! Sets a realm up with the commands that `docs/install.md` prints.

use crate::turn::{IDLE_DOMAINS, Turn};
use crate::{World, own_address};
use passquorum_tests::ports;
use passquorum_tests::rig::mail::SmtpServer;
use passquorum_tests::rig::realm::Realm;
use passquorum_tests::rig::samba::{self, BASE, Samba};
use serde_json::json;
use tempfile::TempDir;

const MANUAL: &str = include_str!("../../../../docs/install.md");

/// A domain, and three nodes that do not know it yet.
pub(crate) async fn start_empty_world() -> World {
    let dir = TempDir::with_prefix("passquorum-e2e-").unwrap();
    let domain_dir = TempDir::with_prefix("passquorum-domain-").unwrap();
    let nodes = dir.path().join("realm");
    let (realm, domain) = tokio::join!(Realm::empty(&nodes), Samba::start(domain_dir.path(), own_address()));
    let pool = Some(IDLE_DOMAINS.open());
    World { realm: realm.unwrap(), domain: domain.unwrap(), domain_dir, pool, dir, _turn: Turn::take().await }
}

/// Runs the commands with the names of the test domain. Returns the administrator's passcode.
pub(crate) async fn connect(world: &World) -> String {
    let section = MANUAL.split_once("Connect Active Directory\n").unwrap().1;
    let block = section.split_once("```sh\n").unwrap().1.split_once("```").unwrap().0;
    let script = block
        .replace("\\\n", "")
        .replace('\'', "")
        // The test domain has these rights already.
        .replace("> delegate.cmd", "")
        .replace("--server ldaps://dc2.corp.example", "")
        .replace("ldaps://dc1.corp.example", &world.domain.url())
        .replace("@corp.example", &format!("@{}", samba::DOMAIN))
        .replace("DC=corp,DC=example", BASE)
        .replace("OU=Groups", "OU=Svc")
        .replace("CORP\\admin", "CORP\\ada")
        .replace("ca.pem", &world.domain.ca_file().display().to_string());
    let mut output = String::new();
    for line in script.lines() {
        assert!(!line.replace(&world.domain.url(), "").contains("://"), "an unknown server: {line}");
        let arguments: Vec<_> = line.strip_prefix("passquorum ").unwrap().split_whitespace().collect();
        let input = if arguments[0] == "connection" { samba::SERVICE_PASSWORD } else { "" };
        output = world.realm.passquorum_with_input(1, &arguments, input).await.unwrap();
    }
    output
        .split_whitespace()
        .find(|word| word.len() == 11 && word.contains('-') && *word == word.to_uppercase())
        .expect(&output)
        .to_owned()
}

/// Adds what the manual leaves to the Admin site.
/// Ivan becomes a second operator, and Alice becomes Bob's manager.
pub(crate) async fn add_helpdesk_and_email(world: &World, site: &str) -> SmtpServer {
    let group = format!("CN=SSPR-Helpdesk,OU=Svc,{BASE}");
    let changes = format!(
        "dn: {group}\nchangetype: modify\nadd: member\nmember: CN=ivan,OU=Outside,{BASE}\n\n\
         dn: CN=bob,OU=People,{BASE}\nchangetype: modify\nadd: manager\nmanager: CN=alice,OU=People,{BASE}\n"
    );
    world.domain.modify(&changes).await.unwrap();
    let port = ports::block(1).unwrap();
    let server = SmtpServer::start(&world.dir.path().join("sink"), port).await.unwrap();
    let authorities = std::fs::read_to_string(server.ca_file()).unwrap();
    world
        .reconfigure(1, |config| {
            config["helpdesk"] = json!([{ "connection": config["connections"][0]["id"], "group": group }]);
            config["general"]["mail"] = json!({
                "servers": [{ "host": "127.0.0.1", "port": port, "authorities": authorities }],
                "sender": "realm@corp.example.test",
                "sender_name": "Realm",
                "administrators": ["ada@corp.example.test"],
            });
            // Passkeys need the load balancer's address, which `init` did not get.
            config["general"]["factors"]["sites"] = json!([site]);
            let policy = &mut config["policies"][0];
            policy["safeguards"]["approvers"].as_array_mut().unwrap().push(json!("manager"));
            policy["helpdesk"]["must_change"] = json!("operator-chooses");
        })
        .await;
    server
}

//! Publishes a realm through the DMZ with the commands that `docs/install.md` prints.

use crate::World;
use passquorum_tests::ports;
use passquorum_tests::rig::cluster::binary;
use passquorum_tests::rig::command_line;
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::rig::realm::DMZ_NODE;
use std::fs;
use std::path::Path;
use tokio::process::Command;

const MANUAL: &str = include_str!("../../../../docs/install.md");
const OPS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops");

/// All servers are this host, where the rig installs and starts the programs. So the tunnel leads straight to the voter.
const ONE_HOST: &str = r#"
apt() { :; }
ssh() { :; }
systemctl() { :; }
sudo() { "${@:3}"; }
scp() { cp "${@#root@dmz1.corp.example:}"; }
"#;

/// Returns the DMZ node and its load balancer.
pub(super) async fn follow(world: &mut World) -> (u64, HaProxy) {
    let section = MANUAL.split_once("Publish to the internet\n").unwrap().1;
    let blocks: Vec<_> =
        section.split("```sh\n").skip(1).map(|rest| rest.split("```").next().unwrap()).collect();
    let [on_voter, on_node, on_balancer] = blocks[..] else { panic!("{blocks:?}") };
    assert!(on_voter.contains("-R 18443:n1.corp.example:8443"), "{on_voter}");

    let (root, port) = (world.dir.path().join("balancer"), ports::block(2).unwrap());
    fs::create_dir_all(root.join("etc/default")).unwrap();
    let realm = &world.realm;
    let data = |node| realm.keys(node).parent().unwrap().to_owned();
    let names = [
        ("127.0.0.1:18443", realm.site_address(1)),
        ("dmz1.corp.example:7400", realm.peer_address(DMZ_NODE)),
        ("0.0.0.0:8443", realm.site_address(DMZ_NODE)),
        ("10.9.0.11:8443", realm.site_address(DMZ_NODE)),
        ("10.9.0.10", "127.0.0.1".to_owned()),
        ("pw.corp.example", format!("127.0.0.1:{port}")),
        ("/etc/", format!("{}/etc/", root.display())),
        ("/var/lib/passquorum", data(DMZ_NODE).display().to_string()),
        ("/usr/share/doc/passquorum/ops", OPS.to_owned()),
    ];
    let run = async |block: &str, node: u64, input: &str| {
        let script =
            names.iter().fold(block.to_owned(), |script, (example, name)| script.replace(example, name));
        let path =
            format!("{}:{}", binary().unwrap().parent().unwrap().display(), std::env::var("PATH").unwrap());
        let mut shell = Command::new("bash");
        shell.args(["-ec", &format!("{ONE_HOST}{script}")]).current_dir(&root);
        shell.env("PATH", path).env("PASSQUORUM_DIR", data(node));
        command_line::run(shell, block, Some(input)).await.unwrap()
    };
    let token = run(on_voter, 1, "").await;
    run(on_node, DMZ_NODE, &token).await;
    let settings = fs::read_to_string(data(DMZ_NODE).join("node.toml")).unwrap();
    assert!(settings.contains("\ntrusted_proxies = [\"127.0.0.1\"]"), "{settings}");
    let issue = format!("dir=. RIG_LISTEN=127.0.0.1:1; . {OPS}/rig/certificate.sh; issue_certificate public");
    run(&format!("{issue}; mv site.crt chain.pem; install -D ca.crt /etc/haproxy/ca.crt"), 1, "").await;
    run(on_balancer, DMZ_NODE, "").await;

    world.realm.start_dmz().await.unwrap();
    (DMZ_NODE, start_haproxy(&root, port).await)
}

async fn start_haproxy(root: &Path, port: u16) -> HaProxy {
    let defaults = fs::read_to_string(root.join("etc/default/haproxy")).unwrap();
    let value = |name: &str| defaults.lines().find_map(|line| line.strip_prefix(name)).unwrap();
    let config = Path::new(value("CONFIG="));
    for path in fs::read_to_string(config)
        .unwrap()
        .split_whitespace()
        .filter(|word| word.starts_with("/etc/haproxy/"))
    {
        assert!(root.join(&path[1..]).exists(), "the steps leave no {path}");
    }
    let (dir, nodes) = (root.join("etc/haproxy"), [value("PASSQUORUM_NODE_1=").to_owned()]);
    HaProxy::with_config(&dir, port, config, &nodes, &dir.join("nodes-ca.pem")).await.unwrap()
}

//! The cells of the grid: a fault, and the nodes that have it.

use super::dns;
use super::realm::{GridRealm, LDAPS_PORT, NODES, SMTP_PORT};
use passquorum_tests::faults::api::PORT;
use passquorum_tests::faults::disk::{self, FrozenDisk};
use passquorum_tests::faults::network::CLIENTS;
use passquorum_tests::rig::ldap::{BASE, SERVICE_PASSWORD};
use serde_json::json;

/// The slowest come first.
const TARGETS: [(&str, &[u64]); 3] = [("all", &NODES), ("leader", &[1]), ("follower", &[3])];
const LINKS: [(&str, Link); 5] = [
    ("balancer", Link::Balancer),
    ("peers", Link::Peers),
    ("controller", Link::Controller),
    ("DNS", Link::Dns),
    ("mail", Link::Mail),
];
const CUTS: [(&str, Cut); 3] = [("refused", Cut::Refused), ("silent", Cut::Silent), ("one-way", Cut::OneWay)];
const HOST_FAULTS: [(&str, Fault); 4] = [
    ("disk full", Fault::FullDisk),
    ("disk hung", Fault::HungDisk),
    ("process frozen", Fault::FrozenProcess),
    ("clock ahead", Fault::ClockAhead),
];
const REALM_FAULTS: [(&str, Fault); 8] = [
    ("saved: no mistake", Fault::Nothing),
    ("saved: wrong password", Fault::WrongPassword),
    ("saved: user filter", Fault::UserFilter),
    ("saved: wrong OU", Fault::WrongOu),
    ("way in: balancer dead, nodes restarted", Fault::DeadBalancer),
    ("way in: URL that no node reaches", Fault::UrlBlocked),
    ("way in: forms refused", Fault::FormsRefused),
    ("all: controller with a wrong MTU", Fault::WrongMtu),
];
/// The entries of this directory are small. Its answer to a ping is still smaller.
const SMALL_MTU: u16 = 280;
/// The test with drawn faults shows what these would.
const COVERED_CELLS: [&str; 5] = [
    "all: balancer one-way",
    "all: controller refused",
    "all: controller silent",
    "all: mail silent",
    "all: mail one-way",
];

#[derive(Clone, Copy)]
pub(super) enum Link {
    Balancer,
    Peers,
    Controller,
    Dns,
    Mail,
}

#[derive(Clone, Copy)]
pub(super) enum Cut {
    Refused,
    Silent,
    /// Requests arrive, and their answers are lost. Peers can still call the node.
    OneWay,
}

#[derive(Clone, Copy)]
pub(super) enum Fault {
    Link(Link, Cut),
    FullDisk,
    HungDisk,
    FrozenProcess,
    ClockAhead,
    Nothing,
    WrongPassword,
    UserFilter,
    WrongOu,
    DeadBalancer,
    UrlBlocked,
    FormsRefused,
    WrongMtu,
}

pub(super) struct Cell {
    pub(super) name: String,
    pub(super) fault: Fault,
    pub(super) nodes: &'static [u64],
}

impl Cell {
    pub(super) fn all() -> Vec<Self> {
        let mut cells =
            Vec::from(REALM_FAULTS.map(|(name, fault)| Self { name: name.to_owned(), fault, nodes: &NODES }));
        for (target, nodes) in TARGETS {
            for (link_name, link) in LINKS {
                for (cut_name, cut) in CUTS {
                    // A node cannot tell this from a silent name server.
                    if matches!((link, cut), (Link::Dns, Cut::OneWay)) {
                        continue;
                    }
                    let name = format!("{target}: {link_name} {cut_name}");
                    cells.push(Self { name, fault: Fault::Link(link, cut), nodes });
                }
            }
            cells.extend(HOST_FAULTS.map(|(name, fault)| Self {
                name: format!("{target}: {name}"),
                fault,
                nodes,
            }));
        }
        cells.retain(|cell| !COVERED_CELLS.contains(&cell.name.as_str()));
        cells
    }

    /// The result has to be dropped before the realm.
    pub(super) async fn cause(&self, realm: &mut GridRealm) -> Vec<FrozenDisk> {
        let nodes = self.nodes.iter().copied();
        match self.fault {
            Fault::Link(link, cut) => {
                for node in nodes {
                    cut_link(realm, node, link, cut).await;
                }
            }
            Fault::FullDisk => nodes.for_each(|node| disk::fill(&realm.nodes.data(node))),
            Fault::HungDisk => return nodes.map(|node| FrozenDisk::freeze(realm.nodes.data(node))).collect(),
            Fault::FrozenProcess => nodes.for_each(|node| realm.nodes.cluster.pause(node).unwrap()),
            Fault::ClockAhead => set_clocks_ahead(realm, self.nodes).await,
            Fault::Nothing => {}
            Fault::WrongPassword => realm.set_connection("Planted-mistyped-1", "").await,
            Fault::UserFilter => realm.set_connection(SERVICE_PASSWORD, "--user-filter (uid=nobody)").await,
            Fault::WrongOu => {
                realm.set_in_policy("/scope/0/allowed_ous/0", json!(format!("ou=Groups,{BASE}"))).await
            }
            Fault::DeadBalancer => realm.lose_proxy_and_restart().await,
            Fault::UrlBlocked => realm.set_site_url(&format!("https://{CLIENTS}:18445")).await,
            Fault::FormsRefused => realm.proxy.as_ref().unwrap().deny("METH_POST").await.unwrap(),
            Fault::WrongMtu => {
                let rule =
                    format!("INPUT -p tcp --sport {LDAPS_PORT} -m length --length {SMALL_MTU}: -j DROP");
                for node in nodes {
                    add_rule(realm, node, &rule).await;
                }
            }
        }
        Vec::new()
    }
}

async fn cut_link(realm: &GridRealm, node: u64, link: Link, cut: Cut) {
    let (protocol, port, refusal) = match link {
        Link::Balancer => ("tcp", PORT, "tcp-reset"),
        Link::Peers => ("tcp", PORT + 1, "tcp-reset"),
        Link::Controller => ("tcp", LDAPS_PORT, "tcp-reset"),
        Link::Mail => ("tcp", SMTP_PORT, "tcp-reset"),
        Link::Dns => ("udp", dns::PORT, "icmp-port-unreachable"),
    };
    let (chains, rule) = match (cut, link) {
        (Cut::Refused, _) => ("INPUT OUTPUT", format!("--dport {port} -j REJECT --reject-with {refusal}")),
        // The sender of a datagram would learn that its own host has dropped it.
        (Cut::Silent, Link::Dns) => ("INPUT", format!("--sport {port} -j DROP")),
        (Cut::Silent, _) => ("INPUT OUTPUT", format!("--dport {port} -j DROP")),
        (Cut::OneWay, Link::Balancer) => ("OUTPUT", format!("--sport {port} -j DROP")),
        (Cut::OneWay, _) => ("INPUT", format!("--sport {port} -j DROP")),
    };
    for chain in chains.split(' ') {
        add_rule(realm, node, &format!("{chain} -p {protocol} {rule}")).await;
    }
}

async fn add_rule(realm: &GridRealm, node: u64, rule: &str) {
    let line = format!("iptables -w -A {rule}");
    realm.nodes.network.inside(node, &line.split(' ').collect::<Vec<_>>()).await.unwrap();
}

async fn set_clocks_ahead(realm: &mut GridRealm, nodes: &[u64]) {
    for &node in nodes {
        realm.nodes.cluster.kill9(node).await.unwrap();
        realm.edit_settings(node, |text| format!("{text}\n[drill]\nclock_offset_ms = 150000\n"));
    }
    for &node in nodes {
        realm.nodes.cluster.launch(node).unwrap();
    }
    if nodes.len() > 1 {
        realm.await_start().await;
    }
}

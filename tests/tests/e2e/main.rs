//! End to end: three node processes, a real domain, a load balancer and a browser. Nothing is stood in for.
//!
//! Most of a test is waiting. So two of them run at a time, while the next ones' domains and realms are made; with more, elections would
//! be about load and not about faults.
//!
//! With `PASSQUORUM_SCREENSHOTS=1` the tests save their pages in `target/screenshots`.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    reason = "helpers of tests, where a panic is a failed test"
)]

mod access;
mod account;
mod activities;
mod api_examples;
mod attempts;
mod backup;
mod budgets;
mod client_hint;
mod config;
mod connected_systems;
mod controllers;
mod demo;
mod designer;
mod directory_events;
mod directory_rights;
mod factors;
mod first_password;
mod helpdesk;
mod helpdesk_methods;
mod hostile;
mod impostor;
mod journey;
mod keys;
mod languages;
mod large_domain;
mod leaving;
mod legacy_client;
mod logon_screen;
mod mail;
mod mail_code;
mod mirror;
mod mirror_churn;
mod next_step;
mod offline;
mod openapi;
mod openid;
mod openldap;
mod outgoing_proxy;
mod perimeter;
mod points;
mod profiles;
mod proxies;
mod recovery;
mod registration;
mod reload;
mod replaced_passwords;
mod selftest;
mod services;
mod setup;
mod staff_sign_in;
mod tour;
mod turn;
mod webhooks;

use passquorum_tests::rig::pool::PoolHandle;
use passquorum_tests::rig::realm::Realm;
use passquorum_tests::rig::samba::Options;
use passquorum_tests::rig::samba::Samba;
use passquorum_tests::rig::visitor;
use serde_json::Value;
use std::net::Ipv4Addr;
use std::sync::atomic::{AtomicU8, Ordering};
use tempfile::TempDir;
use turn::{IDLE_DOMAINS, IdleDomain, Turn};

/// A domain's address, another one each time and in each process: long runs may go on side by side.
fn own_address() -> Ipv4Addr {
    static LAST: AtomicU8 = AtomicU8::new(0);
    let [.., high, low] = std::process::id().to_be_bytes();
    Ipv4Addr::new(127, 1 + LAST.fetch_add(1, Ordering::Relaxed), high, low)
}

/// A domain and a realm that serves it, for one test.
struct World {
    realm: Realm,
    domain: Samba,
    domain_dir: TempDir,
    /// Where the domain goes if the test passes.
    pool: Option<PoolHandle<IdleDomain>>,
    dir: TempDir,
    _turn: Turn,
}

impl World {
    /// The domain may have served earlier tests. Its users and groups are new, and no other test uses it meanwhile.
    async fn start() -> Self {
        Self::start_from(Some(IDLE_DOMAINS.open()), &Options::default()).await
    }

    /// For a test that stops the controller, or changes what [`Samba::reseed`] keeps.
    async fn start_with_own_domain() -> Self {
        Self::start_from(None, &Options::default()).await
    }

    async fn start_from(pool: Option<PoolHandle<IdleDomain>>, options: &Options) -> Self {
        let dir = TempDir::with_prefix("passquorum-e2e-").unwrap();
        let mut domain_dir = TempDir::with_prefix("passquorum-domain-").unwrap();
        let domain = async {
            match pool.as_ref().and_then(PoolHandle::take) {
                Some(idle) => {
                    domain_dir = idle.dir;
                    idle.samba.reseed().await.map(|()| idle.samba)
                }
                None => Samba::start_with(domain_dir.path(), own_address(), options).await,
            }
        };
        let (realm, domain) = Realm::start(&dir.path().join("realm"), domain).await.unwrap();
        Self { realm, domain, domain_dir, pool, dir, _turn: Turn::take().await }
    }

    /// The node that leads, as node `ask` knows it.
    async fn leader(&self, ask: u64) -> u64 {
        let deadline = std::time::Duration::from_secs(20);
        passquorum_tests::wait::until("a leader is known", deadline, || self.realm.leader(ask)).await.unwrap()
    }

    /// A node that is not one of these.
    fn other_than(&self, taken: &[u64]) -> u64 {
        self.realm.cluster.nodes().map(|node| node.id).find(|id| !taken.contains(id)).unwrap()
    }

    /// The base URL of a node's sites.
    fn base(&self, id: u64) -> String {
        self.realm.cluster.node(id).unwrap().health.clone()
    }

    /// Changes the configuration through node `via`, and answers its new revision.
    async fn reconfigure(&self, via: u64, change: impl Fn(&mut Value)) -> u64 {
        let file = self.dir.path().join("mirror.json");
        let path = file.display().to_string();
        self.realm.passquorum(via, &["config", "export", &path]).await.unwrap();
        let mut config: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
        let before = config.clone();
        change(&mut config);
        // A test that replaces a whole table means no safeguard by what it leaves out.
        for (table, key) in [("/general/factors", "staff"), ("/policies/0/helpdesk", "verification")] {
            if let (Some(Value::Object(table)), Some(old)) =
                (config.pointer_mut(table), before.pointer(table))
            {
                table.entry(key).or_insert_with(|| old[key].clone());
            }
        }
        std::fs::write(&file, config.to_string()).unwrap();
        self.realm.passquorum(via, &["config", "import", &path]).await.unwrap();
        config["revision"].as_u64().unwrap() + 1
    }

    async fn stop(self) {
        self.realm.cluster.stop().await.unwrap();
        match self.pool {
            Some(pool) => pool.put(IdleDomain { samba: self.domain, dir: self.domain_dir }),
            None => self.domain.stop().await.unwrap(),
        }
    }
}

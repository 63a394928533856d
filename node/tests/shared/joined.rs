//! A node that joins a demo realm in the same steps that an operator takes.

use crate::program::{free_address, run, start_node};
use crate::realm::{Realm, until};
use passquorum_tests::rig::process::Group;
use reqwest::Client;
use serde_json::Value;
use std::path::{Path, PathBuf};

/// The running node. Dropping this kills its process.
pub(crate) struct Joined {
    pub(crate) dir: PathBuf,
    pub(crate) url: String,
    process: Group,
    client: Client,
}

impl Joined {
    /// Joins with a token for this role and these changes to the settings, and waits until the node is ready.
    pub(crate) async fn start(
        realm: &Realm,
        folder: &Path,
        role: &str,
        settle: impl FnOnce(String) -> String,
    ) -> Self {
        let created = run(&["token", "create", "--role", role, "--dir", &realm.data_dir(1)]);
        assert_eq!(created.code, 0, "{}", created.err);
        let dir = folder.join(role);
        let at = free_address();
        let cluster = free_address();
        let joined = run(&[
            "join",
            "--dir",
            dir.to_str().unwrap(),
            "--name",
            role,
            "--cluster-address",
            &cluster,
            "--site-address",
            &at,
            "--token",
            created.out.trim(),
            "--server",
            &realm.node(2).health,
        ]);
        assert_eq!(joined.code, 0, "{}", joined.err);
        let settings = dir.join("node.toml");
        let text = std::fs::read_to_string(&settings).unwrap();
        std::fs::write(&settings, settle(text)).unwrap();
        let process = start_node(&dir);
        let joined = Self { dir, url: format!("https://{at}"), process, client: realm.client.clone() };
        joined.until_ready(true).await;
        joined
    }

    pub(crate) fn pid(&self) -> u32 {
        self.process.pid().cast_unsigned()
    }

    pub(crate) fn data_dir(&self) -> &str {
        self.dir.to_str().unwrap()
    }

    /// The answer to a request without any credentials.
    pub(crate) async fn get(&self, path: &str) -> (u16, String) {
        let answer = self.client.get(format!("{}{path}", self.url)).send().await.unwrap();
        (answer.status().as_u16(), answer.text().await.unwrap())
    }

    /// Waits until the node's own status satisfies the condition.
    pub(crate) async fn until(&self, is_so: impl Fn(&Value) -> bool) {
        until("the new node has the expected status", || async {
            let ran = run(&["status", "--json", "--dir", self.data_dir()]);
            let status: Value = serde_json::from_str(&ran.out).unwrap();
            is_so(&status).then_some(())
        })
        .await;
    }

    /// Waits until the node reports that it is ready, or that it is not. Returns the answer.
    pub(crate) async fn until_ready(&self, expected: bool) -> String {
        self.wait_for_response(|status, _| (status == 200) == expected).await
    }

    /// Waits for an answer of `/ready` that satisfies the condition.
    pub(crate) async fn wait_for_response(&self, is_it: impl Fn(u16, &str) -> bool) -> String {
        let url = format!("{}/ready", self.url);
        until(&format!("{url} gives the expected response"), || async {
            let answer = self.client.get(&url).send().await.ok()?;
            let status = answer.status().as_u16();
            let text = answer.text().await.unwrap();
            is_it(status, &text).then_some(text)
        })
        .await
    }
}

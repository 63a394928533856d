//! A node that was made by `init` or `join`, with its data directory.

use crate::program::{Ran, free_address, run, start_node};
use crate::realm::until;
use passquorum_tests::rig::process::Group;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

pub(crate) struct Host {
    pub(crate) dir: PathBuf,
    pub(crate) site: String,
}

impl Host {
    pub(crate) fn create(folder: &Path, name: &str, command: &str) -> Self {
        let host = Self { dir: folder.join(name), site: free_address() };
        let peers = free_address();
        host.must(&format!("{command} --name {name} --cluster-address {peers} --site-address {}", host.site));
        host
    }

    pub(crate) fn run(&self, command: &str) -> Ran {
        run(&command.split(' ').chain(["--dir", self.dir.to_str().unwrap()]).collect::<Vec<_>>())
    }

    pub(crate) fn must(&self, command: &str) -> Ran {
        let ran = self.run(command);
        assert_eq!(ran.code, 0, "{command}: {}", ran.err);
        ran
    }

    pub(crate) fn refuses(&self, command: &str, reason: &str) {
        let before = self.read("keys/node.key");
        let ran = self.run(command);
        assert!(ran.code == 1 && ran.err.contains(reason), "{command}: {ran:?}");
        assert_eq!(self.read("keys/node.key"), before);
        assert!(self.dir.join("store").is_dir() && !self.dir.join("rejoining").exists());
    }

    pub(crate) fn read(&self, name: &str) -> Vec<u8> {
        fs::read(self.dir.join(name)).unwrap()
    }

    pub(crate) fn copy_to(&self, copy: &Path) {
        assert!(Command::new("cp").arg("-a").args([&self.dir, copy]).status().unwrap().success());
    }

    /// The command with which another host joins this one.
    pub(crate) fn invite(&self, verb: &str, role: &str) -> String {
        let token = self.must(&format!("token create --role {role}")).out;
        format!("{verb} --token {} --server https://{}", token.trim(), self.site)
    }

    pub(crate) async fn start(&self) -> Group {
        let process = start_node(&self.dir);
        until("the node is ready", || async { (self.run("status --ready").code == 0).then_some(()) }).await;
        process
    }
}

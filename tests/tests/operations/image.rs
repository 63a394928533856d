//! The container image: built of the binary that the tests run, read by skopeo, unpacked by umoci, and run by runc with
//! the image's own user and command. The container has a network of its own, with loopback only.

mod tour;

use crate::notices::assert_node_notices;
use crate::package::{read_stdout, run};
use passquorum_tests::rig::cluster::binary;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// The unpacked image, and the state of runc. Dropping this ends its container.
struct Bundle {
    folder: PathBuf,
    name: String,
    /// What umoci made of the image's configuration.
    spec: Value,
    /// The image's configuration.
    image: Value,
    version: String,
}

impl Bundle {
    fn build(folder: &Path) -> Self {
        let mut build = Command::new(crate::shipped("package/oci.sh"));
        let archive =
            read_stdout(build.arg(binary().unwrap()).arg(folder).env("PASSQUORUM_OCI_COMPRESSION", "none"));
        let archive = archive.trim();
        let read =
            run(Command::new("skopeo").args(["inspect", "--config", &format!("docker-archive:{archive}")]));
        let image: Value = serde_json::from_str(&read).unwrap();
        let version =
            image["config"]["Labels"]["org.opencontainers.image.version"].as_str().unwrap().to_owned();

        run(Command::new("tar").arg("--extract").arg("--file").arg(archive).current_dir(folder));
        run(Command::new("umoci")
            .args(["unpack", "--image", &format!(".:localhost/passquorum:{version}"), "bundle"])
            .current_dir(folder));
        let folder = folder.join("bundle");
        let mut spec: Value = serde_json::from_slice(&fs::read(folder.join("config.json")).unwrap()).unwrap();
        // An engine makes a new volume of the image's folder, with its owner and mode.
        let example = fs::read_to_string(crate::shipped("package/compose.yaml")).unwrap();
        for path in ["/var/lib/passquorum", "/var/lib/passquorum-backups"] {
            assert_eq!(
                example.matches(&format!(":{path}\"")).count(),
                3,
                "a node of the example lacks {path}"
            );
            let source = folder.join(format!("rootfs{path}"));
            let mounts = spec["mounts"].as_array_mut().unwrap();
            *mounts.iter_mut().find(|mount| mount["destination"] == path).unwrap() =
                json!({ "destination": path, "type": "bind", "options": ["bind"], "source": source });
        }
        spec["process"]["terminal"] = json!(false);
        spec["process"]["capabilities"] = json!({});
        Self { folder, name: format!("passquorum-test-{}", std::process::id()), spec, image, version }
    }

    fn runc(&self, verb: &[&str]) -> Command {
        let mut command = Command::new("runc");
        command.arg("--root").arg(self.folder.join("state")).args(verb).arg(&self.name);
        command.current_dir(&self.folder).stdin(Stdio::null());
        command
    }

    /// Starts the container with these arguments for the entry point, or else with the image's command.
    fn start(&self, arguments: Option<&str>) -> Child {
        let mut spec = self.spec.clone();
        if let Some(arguments) = arguments {
            let words = spec["process"]["args"].as_array_mut().unwrap();
            words.splice(1.., arguments.split(' ').map(Value::from));
        }
        fs::write(self.folder.join("config.json"), spec.to_string()).unwrap();
        self.runc(&["run"]).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap()
    }
}

impl Drop for Bundle {
    fn drop(&mut self) {
        let _ = self.runc(&["delete", "--force"]).output();
    }
}

fn ends_with(container: Child, code: i32) -> String {
    let output = container.wait_with_output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(code), "{stderr}");
    stderr
}

#[tokio::test]
async fn a_node_is_made_in_the_image_becomes_healthy_without_root_and_stops_on_sigterm() {
    let _guard = crate::TURN.lock().await;
    let folder = tempfile::tempdir().unwrap();
    let mut bundle = Bundle::build(folder.path());
    bundle.spec["root"]["readonly"] = json!(true);
    let Bundle { image, version, .. } = &bundle;
    assert_eq!(image["created"], "1970-01-01T00:00:00Z", "the hour of the build leaves no trace");
    let page = fs::read_to_string(crate::shipped("../docs/containers.md")).unwrap();
    assert!(page.contains(&format!("PASSQUORUM_VERSION={version} ")), "the example names another version");

    assert_node_notices(&bundle.folder.join("rootfs/usr/share/doc/passquorum"));
    assert_eq!(bundle.spec["process"]["user"]["uid"], 65_532);
    assert!(ends_with(bundle.start(None), 1).contains("passquorum init"), "an empty volume makes no realm");
    let elsewhere =
        "init --dir /etc/node --name n1 --cluster-address 127.0.0.1:7400 --site-address 127.0.0.1:8443";
    assert!(ends_with(bundle.start(Some(elsewhere)), 1).contains("cannot write to /etc"));
    ends_with(
        bundle.start(Some("init --name n1 --cluster-address 127.0.0.1:7400 --site-address 127.0.0.1:8443")),
        0,
    );

    let node = bundle.start(None);
    let check = ["passquorum", "status", "--ready"];
    let example = fs::read_to_string(crate::shipped("package/compose.yaml")).unwrap();
    assert!(
        example.contains(&format!("[CMD, {}]", check.join(", "))),
        "the example has another health check"
    );
    let deadline = Instant::now() + crate::LIMIT;
    let mut pace = tokio::time::interval(Duration::from_millis(250));
    loop {
        pace.tick().await;
        let checked = bundle.runc(&["exec"]).args(check).output().unwrap();
        if checked.status.success() {
            break;
        }
        assert!(Instant::now() < deadline, "{checked:?}");
    }
    let backup =
        |args: &[&str]| read_stdout(bundle.runc(&["exec"]).args(["passquorum", "backup"]).args(args));
    assert!(backup(&["key", "export", "-"]).starts_with("pqk1."));
    backup(&["schedule", "run"]);
    assert_ne!(
        fs::read_dir(bundle.folder.join("rootfs/var/lib/passquorum-backups/node-1")).unwrap().count(),
        0
    );
    run(bundle.runc(&["kill"]).arg(image["config"]["StopSignal"].as_str().unwrap()));
    assert!(ends_with(node, 0).contains("the node stops"));
}

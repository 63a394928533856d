//! How a real node reacts to a full disk. Mounting a small one needs root.

use crate::drill_report::{drill, timeline};
use crate::realm::Realm;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A small file system below a test's folder. It is unmounted when this is dropped.
struct SmallDisk(PathBuf);

impl SmallDisk {
    fn mount(at: &Path, size: &str) -> Self {
        std::fs::create_dir_all(at).unwrap();
        let options = format!("size={size},mode=700");
        let mounted = Command::new("mount").args(["-t", "tmpfs", "-o", &options, "tmpfs"]).arg(at).status();
        assert!(mounted.unwrap().success(), "cannot mount a file system; run this suite as root");
        Self(at.to_owned())
    }

    fn resize(&self, size: &str) {
        let options = format!("remount,size={size}");
        assert!(Command::new("mount").args(["-o", &options]).arg(&self.0).status().unwrap().success());
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg("-l").arg(&self.0).status();
    }
}

#[tokio::test]
async fn a_node_whose_disk_is_full_stops_says_so_and_has_everything_once_there_is_room() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("d");
    let disk = SmallDisk::mount(&dir.join("demo/node-2"), "12m");
    let mut realm = Realm::start(&dir).await;
    let value = "x".repeat(60_000);
    let mut written = 0;
    while realm.cluster.is_running(2) {
        assert!(written < 1000, "the disk does not get full");
        realm.put(1, &format!("label-{}", written % 20), &format!("{written} {value}")).await;
        written += 1;
    }
    realm.cluster.ended(2).await.unwrap();
    let stderr = std::fs::read_to_string(dir.join("demo/node-2.log")).unwrap();
    assert!(stderr.contains("PQ-DISK-FAILED"), "{stderr}");
    assert!(!stderr.contains("panicked"), "{stderr}");
    realm.put(3, "after", "acknowledged").await;

    let again = realm.run_until_exit(2);
    assert_eq!(again.code, 2, "{}", again.err);
    assert!(again.err.contains("PQ-DISK-FAILED"), "{}", again.err);

    disk.resize("200m");
    realm.restart(2).await;
    assert_eq!(realm.get(2, "after").await, "acknowledged");
    for number in written - 20..written {
        let text = realm.get(2, &format!("label-{}", number % 20)).await;
        assert!(text.starts_with(&format!("{number} ")), "{}", &text[..20]);
    }
    assert_eq!(realm.stop().await, 0);
}

#[test]
fn a_leader_whose_disk_is_full_names_the_reason_and_comes_back() {
    let report = drill("full-disk", &[]);
    assert_eq!(report["rpo_writes"], 0, "{report}");
    assert!(timeline(&report).contains("PQ-DISK-FAILED"), "{report}");
}

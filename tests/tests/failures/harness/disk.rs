//! A file system of 320 MiB in memory, for the data of one node. Mounting needs root.

use std::path::{Path, PathBuf};
use std::process::Command;

/// It is unmounted when it is dropped.
pub(crate) struct SmallDisk(PathBuf);

impl SmallDisk {
    /// The folder keeps its contents.
    pub(crate) fn mount(dir: &Path) -> Self {
        let original = dir.with_extension("original");
        std::fs::rename(dir, &original).unwrap();
        std::fs::create_dir(dir).unwrap();
        run(Command::new("mount").args(["-t", "tmpfs", "-o", "size=320m,mode=700", "tmpfs"]).arg(dir));
        let disk = Self(dir.to_owned());
        run(Command::new("cp").arg("-aT").arg(original).arg(dir));
        disk
    }

    pub(crate) fn remount(&self, option: &str) {
        run(Command::new("mount").args(["-o", &format!("remount,{option}")]).arg(&self.0));
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg("-l").arg(&self.0).status();
    }
}

fn run(command: &mut Command) {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {output:?}");
}

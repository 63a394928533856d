//! Finds the command that starts a node: the host's service if that runs the node, otherwise `passquorum run`.
//!
//! The service is the one of the package. It runs the node of one directory as the owner of that directory. If
//! another user started the node instead, it would leave files that the service cannot read.

use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

const UNIT_NAME: &str = "passquorum.service";
/// Where systemd looks for units. The first match counts (systemd.unit(5)).
const UNIT_DIRS: [&str; 4] =
    ["etc/systemd/system", "run/systemd/system", "usr/lib/systemd/system", "lib/systemd/system"];

/// The command that starts the node of a directory. If possible, the node then also starts with its host.
pub(super) fn start_command(root: &Path, dir: &Path) -> String {
    if is_run_by_service(root, dir) {
        "systemctl enable --now passquorum".to_owned()
    } else {
        format!("passquorum run --dir {}", dir.display())
    }
}

fn is_run_by_service(root: &Path, dir: &Path) -> bool {
    let unit =
        UNIT_DIRS.iter().find_map(|units| std::fs::read_to_string(root.join(units).join(UNIT_NAME)).ok());
    let Some((unit, owner)) = unit.zip(dir.metadata().ok().map(|metadata| metadata.uid())) else {
        return false;
    };
    let setting =
        |name: &str| unit.lines().find_map(|line| line.trim().strip_prefix(name)?.strip_prefix('='));
    let runs_in = |command: &str| {
        let mut words = command.split_whitespace();
        words.any(|word| word == "--dir") && words.next().is_some_and(|argument| Path::new(argument) == dir)
    };
    let is_owner = |user: &str| user.parse::<u32>() == Ok(owner) || user == user_name(root, owner);
    setting("ExecStart").is_some_and(runs_in) && setting("User").is_some_and(is_owner)
}

/// The user in a form for `sudo -u`: the name, or the number if the host's user list has no name.
pub(super) fn user_name(root: &Path, user: u32) -> String {
    let passwd = std::fs::read_to_string(root.join("etc/passwd")).unwrap_or_default();
    let name = |line: &str| {
        let mut fields = line.split(':');
        let name = fields.next()?;
        let number = fields.nth(1)?;
        (number.parse::<u32>().ok()? == user).then(|| name.to_owned())
    };
    passwd.lines().find_map(name).unwrap_or_else(|| format!("'#{user}'"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_user_is_named_as_sudo_takes_it() {
        let root = tempfile::tempdir().unwrap();
        assert_eq!(user_name(root.path(), 997), "'#997'");
        std::fs::create_dir(root.path().join("etc")).unwrap();
        let users = "root:x:0:0:root:/:/bin/sh\nbroken\npassquorum:x:997:996::/:/usr/sbin/nologin\n";
        std::fs::write(root.path().join("etc/passwd"), users).unwrap();
        assert_eq!(user_name(root.path(), 997), "passquorum");
        assert_eq!(user_name(root.path(), 996), "'#996'");
    }

    #[test]
    fn the_service_is_named_for_its_own_directory_and_user_only() {
        let root = tempfile::tempdir().unwrap();
        let data = root.path().join("data");
        let other = root.path().join("other");
        for dir in [&data, &other, &root.path().join("etc"), &root.path().join("lib/systemd/system")] {
            std::fs::create_dir_all(dir).unwrap();
        }
        let by_hand = |dir: &Path| format!("passquorum run --dir {}", dir.display());
        assert_eq!(start_command(root.path(), &data), by_hand(&data), "there is no service");

        let shipped = include_str!("../../../../ops/systemd/passquorum.service");
        let unit = shipped.replace("--dir /var/lib/passquorum", &format!("--dir {}", data.display()));
        assert_ne!(unit, shipped);
        std::fs::write(root.path().join("lib/systemd/system").join(UNIT_NAME), unit).unwrap();
        let owner = data.metadata().unwrap().uid();
        let users = |user: u32| format!("passquorum:x:{user}:1::/:/usr/sbin/nologin\n");
        std::fs::write(root.path().join("etc/passwd"), users(owner + 1)).unwrap();
        assert_eq!(
            start_command(root.path(), &data),
            by_hand(&data),
            "the directory belongs to another user"
        );
        std::fs::write(root.path().join("etc/passwd"), users(owner)).unwrap();
        assert_eq!(start_command(root.path(), &data), "systemctl enable --now passquorum");
        assert_eq!(start_command(root.path(), &other), by_hand(&other));
    }
}

//! The rights of the client's files, and its log.

use super::World;
use crate::log::{ClientLog, MAX_FILE_BYTES};
use crate::settings::ClientSettings;
use std::fs;

#[cfg(unix)]
#[test]
fn only_the_remembered_site_can_be_read_by_others() {
    use std::os::unix::fs::PermissionsExt as _;
    let mut world = World::enrolled();
    world.begin();
    for (path, mode) in [
        ("state", 0o700),
        ("state/keys.json", 0o600),
        ("state/challenges.json", 0o600),
        ("state/state.lock", 0o600),
        ("log/client.log", 0o600),
        ("public", 0o755),
        ("public/site.json", 0o644),
    ] {
        assert_eq!(
            fs::metadata(world.laptop.path(path)).unwrap().permissions().mode() & 0o777,
            mode,
            "{path}"
        );
    }
}

#[test]
fn keys_in_the_first_format_stay_readable() {
    let world = World::enrolled();
    let secret = [1; 32];
    let key = super::realm_key(1).public_key();
    let stored = format!(
        r#"{{"format":1,"content":{{"guid":"{}","computer":"PC","next":null,
        "current":{{"secret":{secret:?},"realm":"r","realm_key":"{key}","origin":null,"made":5}}}}}}"#,
        super::LAPTOP
    );
    fs::write(world.laptop.path("state/keys.json"), stored).unwrap();
    let keys = world.laptop.client().enrolment_status().unwrap().unwrap().keys;
    assert_eq!((keys.computer, keys.realm, keys.created_at), (key, key, 5));
}

#[test]
fn each_level_includes_those_before_it() {
    for (level, lines) in [("None", 0), ("Error", 1), ("Warning", 2), ("Info", 3), ("All", 4)] {
        let folder = tempfile::tempdir().unwrap();
        let mut settings = ClientSettings::parse(&format!("LogLevel = '{level}'")).unwrap();
        settings.log_folder = Some(folder.path().join("chosen"));
        let log = ClientLog::new(&settings, folder.path(), "a");
        log.error("one\n2026 error forged\r\u{1b}[2J\u{2028}");
        log.warning("two");
        log.info("three");
        log.detail("four");
        let text = fs::read_to_string(folder.path().join("chosen/a.log")).unwrap_or_default();
        assert_eq!(text.lines().count(), lines, "{text}");
        assert!(text.is_ascii() && !text.contains(['\r', '\u{1b}']));
    }
}

#[test]
fn the_log_keeps_the_newest_lines_in_two_bounded_files() {
    let folder = tempfile::tempdir().unwrap();
    let log = ClientLog::new(&ClientSettings::default(), folder.path(), "a");
    for number in 0..700 {
        log.info(format_args!("{number} {}", "😀".repeat(1100)));
    }
    let sizes = fs::read_dir(folder.path()).unwrap().map(|file| file.unwrap().metadata().unwrap().len());
    let sizes: Vec<_> = sizes.filter(|size| *size > 0).collect();
    assert!(sizes.len() == 2 && sizes.iter().all(|size| *size <= MAX_FILE_BYTES), "{sizes:?}");
    assert!(fs::read_to_string(folder.path().join("a.log")).unwrap().contains(" info 699 "));
}

//! Root's commands on the data directory of another user.

use crate::program::run;

#[test]
fn a_node_is_made_and_recovered_by_the_owner_of_its_directory_only() {
    let folder = tempfile::tempdir().unwrap();
    std::os::unix::fs::chown(folder.path(), Some(65_534), None).expect("run this suite as root");
    let dir = folder.path().to_str().unwrap();
    let node =
        ["--dir", dir, "--name", "x", "--cluster-address", "127.0.0.1:1", "--site-address", "127.0.0.1:1"];
    for verb in [
        [&["init"][..], &node].concat(),
        [&["join", "--token", "x", "--server", "https://127.0.0.1:1"][..], &node].concat(),
        [&["backup", "restore", "file", "--replace"][..], &node].concat(),
        vec!["realm", "recover", "--dir", dir],
    ] {
        let ran = run(&verb);
        assert_eq!(ran.code, 64, "{verb:?}: {ran:?}");
        let expected = format!("{dir} belongs to the user ");
        assert!(ran.err.contains(&expected) && ran.err.contains("sudo -u "), "{verb:?}: {}", ran.err);
    }
    assert_eq!(folder.path().read_dir().unwrap().count(), 0);
}

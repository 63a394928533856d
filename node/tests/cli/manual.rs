//! The man pages.

use crate::program::run;

#[test]
fn each_command_that_people_use_has_a_man_page() {
    let folder = tempfile::tempdir().unwrap();
    let pages = folder.path().join("man1");
    assert_eq!(run(&["manual", pages.to_str().unwrap()]).code, 0);
    let page = std::fs::read_to_string(pages.join("passquorum-token-create.1")).unwrap();
    assert!(page.contains(r"\-\-role") && page.contains("PASSQUORUM_DIR"), "{page}");
    assert!(pages.join("passquorum.1").exists() && !pages.join("passquorum-run-script.1").exists());
}

//! Shell completion and man pages.

use crate::program::run;
use std::process::Command;

#[test]
fn bash_completes_commands_options_and_values() {
    let folder = tempfile::tempdir().unwrap();
    let script = folder.path().join("completion");
    std::fs::write(&script, run(&["completion", "bash"]).out).unwrap();
    let press_tab = r#"source "$0"; COMP_WORDS=(passquorum "$@"); COMP_CWORD=$#
        _passquorum passquorum "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"; echo "${COMPREPLY[*]}""#;
    for (typed, offered) in [
        ("doc", "doctor"),
        ("ru", "run"),
        ("node transfer-leader --t", "--to"),
        ("mail set --security s", "starttls"),
    ] {
        let shown = Command::new("bash").args(["-c", press_tab]).arg(&script).args(typed.split(' ')).output();
        assert_eq!(String::from_utf8(shown.unwrap().stdout).unwrap().trim(), offered, "{typed}");
    }
}

#[test]
fn each_command_that_people_use_has_a_man_page() {
    let folder = tempfile::tempdir().unwrap();
    let pages = folder.path().join("man1");
    assert_eq!(run(&["manual", pages.to_str().unwrap()]).code, 0);
    let page = std::fs::read_to_string(pages.join("passquorum-token-create.1")).unwrap();
    assert!(page.contains(r"\-\-role") && page.contains("PASSQUORUM_DIR"), "{page}");
    assert!(pages.join("passquorum.1").exists() && !pages.join("passquorum-run-script.1").exists());
}

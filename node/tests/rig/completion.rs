//! Shell completion, in a real bash.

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

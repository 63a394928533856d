//! Checks that a test runs each `passquorum` command of the runbooks.

use crate::documents::pages;
use crate::workspace::sources;

/// Joins continued lines, and leaves one space between words.
fn squeeze(text: &str) -> String {
    text.split_whitespace().filter(|word| *word != "\\").collect::<Vec<_>>().join(" ")
}

/// The arguments of each command in the code blocks and code spans of a page.
fn commands(page: &str) -> Vec<String> {
    let page = page.replace("\\\n", " ");
    let blocks = page.split("```").skip(1).step_by(2).flat_map(str::lines);
    let spans = page.split("```").step_by(2).flat_map(|prose| prose.split('`').skip(1).step_by(2));
    let arguments = |code: &str| {
        let line = format!(" {}", squeeze(code.split(" #").next()?));
        let line = line.replace(" -u passquorum", "").replace(" -o passquorum", "");
        Some(line.split_once(" passquorum ")?.1.to_owned())
    };
    blocks.chain(spans).filter_map(arguments).collect()
}

#[test]
fn a_test_runs_every_command_of_the_runbooks() {
    let sources = sources();
    let code_below = |path: &str| -> String {
        let files = sources.iter().filter(|source| source.path.starts_with(path));
        files.map(|source| squeeze(&source.text)).collect()
    };
    let walk = code_below("tests/tests/failures/runbooks.rs");
    let rows = code_below("tests/tests/failures/");
    let drills = code_below("node/tests/");
    let live_drills = code_below("node/tests/cli/live_drill.rs");
    let is_run = |command: &str| match command.split(' ').collect::<Vec<_>>().as_slice() {
        ["realm", "drill", "watch"] => drills.contains("[\"realm\", \"drill\", \"watch\""),
        ["realm", "drill", name] => drills.contains(&format!(" drill(\"{name}\", &[")),
        ["realm", "drill", name, "--live"] => live_drills.contains(&format!("(\"{name}\", \"")),
        ["realm", "drill", name, flag, _] => drills.contains(&format!(" drill(\"{name}\", &[\"{flag}\"")),
        words => {
            [' ', '"'].iter().any(|end| walk.contains(&format!("\"passquorum {command}{end}")))
                || rows.contains(&format!("[\"{}\"", words.join("\", \"")))
        }
    };
    let runbooks = pages().into_iter().filter(|page| page.path.starts_with("ops/runbooks/"));
    let mut named: Vec<_> = runbooks.flat_map(|page| commands(&page.text)).collect();
    assert!(named.len() > 30, "only {} commands were found", named.len());
    named.retain(|command| !is_run(command));
    assert!(named.is_empty(), "run these in tests/tests/failures/runbooks.rs:\n{}", named.join("\n"));
}

#[test]
fn commands_are_found_behind_sudo_and_across_lines() {
    let page = "Run `passquorum node\n renew`, then `systemctl stop passquorum`.\n```sh\ninstall -o passquorum a b\n\
                sudo -u passquorum passquorum realm recover \\\n  --compare DIR # why\n```";
    assert_eq!(commands(page), ["realm recover --compare DIR", "node renew"]);
}

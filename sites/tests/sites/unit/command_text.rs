//! Commands in the advice of the Admin site.

use passquorum_sites::admin::manual::markdown::to_html;
use passquorum_sites::view::command_text::mark_commands;

#[test]
fn the_manual_marks_options_and_escapes_their_values() {
    assert_eq!(
        to_html("# Email\n`mail set --user <b>`", &|_| None),
        "<p><code>mail set <span class=\"option\">--user</span> &lt;b&gt;</code></p>\n"
    );
}

#[test]
fn only_the_commands_of_a_sentence_are_set_as_code() {
    for (text, html) in [
        ("Grant what passquorum needs.", "Grant what passquorum needs."),
        ("Run passquorum backup FILE on a voter.", "Run <code>passquorum backup FILE</code> on a voter."),
        (
            "Run `passquorum node replace 2`. Then passquorum node rejoin. Wait.",
            "Run <code>passquorum node replace 2</code>. Then <code>passquorum node rejoin</code>. Wait.",
        ),
        (
            "passquorum token create --role voter again",
            "<code>passquorum token create <span class=\"option\">--role</span> voter</code> again",
        ),
    ] {
        assert_eq!(mark_commands(text).to_string(), html);
    }
}

#[test]
fn markup_in_and_around_a_command_is_escaped() {
    let html = mark_commands("<b> passquorum directory check --domain <b> --<b> or <b>").to_string();
    assert!(html.contains("<code>") && !html.contains("<b>"), "{html}");
}

//! Builds and reads the inputs for the script and the command that run around a built-in activity.

use crate::admin::form::custom_activity::{attributes_input, read_identifier};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::EditInput;
use passquorum_domain::policy::workflow::{Activity, ActivityHooks, Identifier};

const SCRIPT_HINT: &str = "Written in Rhai, at most 20000 characters. Leave empty for no script. pre_load(run) runs before the page and may show(text). post_load(run) and pre_executing(run) run before the activity does its work and may set(name, value) for later activities. Each function may refuse(why). run.user contains the attributes below. run.time contains the date, weekday, hour and minute in UTC. run.values contains the values that were set before. The script does not see what the user types on the page. Administrators see the output of print(text) on the Scripts page and in a dry run: print no secrets.";

/// Returns no inputs for an activity that cannot have a script or a command.
pub fn inputs(prefix: &str, activity: &Activity) -> Vec<EditInput> {
    if !activity.makes_change() {
        return Vec::new();
    }
    let empty = ActivityHooks::default();
    let hooks = activity.hooks().unwrap_or(&empty);
    vec![
        EditInput::text(
            format!("{prefix}.around.script"),
            "Script for this activity",
            SCRIPT_HINT,
            &hooks.script,
        ),
        attributes_input(format!("{prefix}.around.reads"), "User attributes for the script", &hooks.reads),
        EditInput::line(
            format!("{prefix}.around.command"),
            "Command to run first",
            "A name from [commands] in the node.toml of every node that is not in the DMZ. The command runs after the script and may refuse the step. It runs at each attempt, so it must be safe to repeat. Administrators with the full role see its standard error on the Scripts page. Leave empty for no command.",
            hooks.command.as_ref().map_or("", Identifier::as_str),
        ),
    ]
}

/// Reads [`inputs`] back into the activity.
pub fn read(fields: &mut FormReader, prefix: &str, activity: &mut Activity) {
    let Some(slot) = activity.hooks_mut() else { return };
    let command = format!("{prefix}.around.command");
    let hooks = ActivityHooks {
        script: fields.paragraphs(&format!("{prefix}.around.script")),
        reads: fields.parse_lines(&format!("{prefix}.around.reads")).into_iter().collect(),
        command: if fields.text(&command).is_empty() { None } else { read_identifier(fields, &command) },
    };
    *slot = (hooks != ActivityHooks::default()).then(|| Box::new(hooks));
}

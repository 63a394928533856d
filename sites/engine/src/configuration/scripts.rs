//! Parses the scripts of a change before it is proposed, so that the author sees mistakes at once. Applying a change
//! never parses them: nodes of two releases may parse a script differently, but must reach the same state.

use crate::ports::Ports;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::policy::helpdesk::HelpdeskWorkflow;
use passquorum_domain::policy::workflow::{Activity, Identifier};
use passquorum_domain::ports::ExtensionError;
use std::collections::BTreeSet;

/// The problems of new scripts that do not parse. An invalid change has none here, since other checks report it.
pub async fn check_syntax(ports: &Ports, current: &RealmConfig, change: &ConfigChange) -> Vec<ConfigProblem> {
    let Ok(next) = current.with_change(change.clone()) else { return Vec::new() };
    let existing: BTreeSet<_> = scripts(current).into_iter().map(|(_, script)| script).collect();
    let mut problems = Vec::new();
    for (field, script) in scripts(&next) {
        if existing.contains(script) {
            continue;
        }
        if let Err(error) = ports.extensions.check_script(script).await {
            let message = match error {
                ExtensionError::Script(script_error) => script_error.to_string(),
                other => format!("the realm could not check the script; try again: {other}"),
            };
            problems.push(ConfigProblem { field, message });
        }
    }
    problems
}

/// Warns of commands that `next` adds and this node's settings do not allow. This is no error: the operator may allow
/// them afterwards.
pub fn disallowed_commands_warning(
    ports: &Ports,
    current: &RealmConfig,
    next: &RealmConfig,
) -> Option<String> {
    let existing = commands(current);
    let names = commands(next)
        .into_iter()
        .filter(|name| !existing.contains(name) && !ports.extensions.allows_command(name));
    let names: Vec<_> = names.map(Identifier::as_str).collect();
    let remedy = "Add it on every node that is not in the DMZ, and restart these nodes. Until then the activity that runs it fails.";
    (!names.is_empty()).then(|| {
        format!("[commands] in node.toml of this node does not allow {}. {remedy}", names.join(", "))
    })
}

/// Whether any workflow of the realm has a script or a command.
#[must_use]
pub fn has_scripts_or_commands(config: &RealmConfig) -> bool {
    !scripts(config).is_empty() || !commands(config).is_empty()
}

fn commands(config: &RealmConfig) -> BTreeSet<&Identifier> {
    let workflows = config.policies.iter().flat_map(|policy| &policy.workflows);
    let activity_commands = workflows.flat_map(|workflow| &workflow.activities).filter_map(Activity::command);
    let helpdesk_workflows = config.policies.iter().flat_map(|policy| &policy.helpdesk.workflows);
    activity_commands.chain(helpdesk_workflows.filter_map(HelpdeskWorkflow::command)).collect()
}

/// All scripts of a configuration, each with the path of its field.
fn scripts(config: &RealmConfig) -> Vec<(String, &str)> {
    let mut scripts = Vec::new();
    for (policy_index, policy) in config.policies.iter().enumerate() {
        for (workflow_index, workflow) in policy.workflows.iter().enumerate() {
            for (activity_index, settings) in workflow.activities.iter().enumerate() {
                let (input, script) = match settings {
                    Activity::Custom(custom) => ("script", custom.script.as_str()),
                    built_in => ("around.script", built_in.hooks().map_or("", |hooks| &hooks.script)),
                };
                if !script.trim().is_empty() {
                    let path = format!(
                        "policies[{policy_index}].workflows[{workflow_index}].activities[{activity_index}]"
                    );
                    scripts.push((format!("{path}.{input}"), script));
                }
            }
        }
        for (workflow_index, workflow) in policy.helpdesk.workflows.iter().enumerate() {
            if let Some(first) = workflow.first.as_ref().filter(|first| !first.script.trim().is_empty()) {
                let path =
                    format!("policies[{policy_index}].helpdesk.workflows[{workflow_index}].first.script");
                scripts.push((path, first.script.as_str()));
            }
        }
    }
    scripts
}

//! Parses the scripts of a change before it is proposed, so that the author sees mistakes at once. Applying a change
//! never parses them: nodes of two releases may parse a script differently, but must reach the same state.

use crate::ports::Ports;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::policy::helpdesk::HelpdeskWorkflow;
use passquorum_domain::policy::workflow::{Activity, Identifier};
use passquorum_domain::ports::ExtensionError;
use std::collections::BTreeSet;

/// The problems of new scripts that do not parse. An invalid change has none here, since other checks report it.
pub async fn unreadable(ports: &Ports, present: &RealmConfig, change: &ConfigChange) -> Vec<ConfigProblem> {
    let Ok(next) = present.with(change.clone()) else { return Vec::new() };
    let known: BTreeSet<_> = scripts(present).into_iter().map(|(_, script)| script).collect();
    let mut problems = Vec::new();
    for (field, script) in scripts(&next) {
        if known.contains(script) {
            continue;
        }
        if let Err(error) = ports.extensions.check(script).await {
            let message = match error {
                ExtensionError::Script(fault) => fault.to_string(),
                other => format!("the service could not check the script; try again: {other}"),
            };
            problems.push(ConfigProblem { field, message });
        }
    }
    problems
}

/// Warns of commands that `next` adds and this node's settings do not allow. This is no error: the operator may allow
/// them afterwards.
pub fn not_allowed(ports: &Ports, present: &RealmConfig, next: &RealmConfig) -> Option<String> {
    let known = commands(present);
    let names =
        commands(next).into_iter().filter(|name| !known.contains(name) && !ports.extensions.allows(name));
    let names: Vec<_> = names.map(Identifier::as_str).collect();
    let remedy = "Add it on every node that is not in the DMZ, and restart these nodes. Until then the activity that runs it fails.";
    (!names.is_empty()).then(|| {
        format!("[commands] in node.toml of this node does not allow {}. {remedy}", names.join(", "))
    })
}

fn commands(config: &RealmConfig) -> BTreeSet<&Identifier> {
    let workflows = config.policies.iter().flat_map(|policy| &policy.workflows);
    let own = workflows.flat_map(|workflow| &workflow.activities).filter_map(Activity::command);
    let of_helpdesks = config.policies.iter().flat_map(|policy| &policy.helpdesk.workflows);
    own.chain(of_helpdesks.filter_map(HelpdeskWorkflow::command)).collect()
}

/// All scripts of a configuration, each with the path of its field.
fn scripts(config: &RealmConfig) -> Vec<(String, &str)> {
    let mut scripts = Vec::new();
    for (policy, of_policy) in config.policies.iter().enumerate() {
        for (workflow, of_workflow) in of_policy.workflows.iter().enumerate() {
            for (activity, settings) in of_workflow.activities.iter().enumerate() {
                let (input, script) = match settings {
                    Activity::Custom(own) => ("script", own.script.as_str()),
                    built_in => ("around.script", built_in.around().map_or("", |around| &around.script)),
                };
                if !script.trim().is_empty() {
                    let at = format!("policies[{policy}].workflows[{workflow}].activities[{activity}]");
                    scripts.push((format!("{at}.{input}"), script));
                }
            }
        }
        for (workflow, of_workflow) in of_policy.helpdesk.workflows.iter().enumerate() {
            if let Some(first) = of_workflow.first.as_ref().filter(|first| !first.script.trim().is_empty()) {
                let at = format!("policies[{policy}].helpdesk.workflows[{workflow}].first.script");
                scripts.push((at, first.script.as_str()));
            }
        }
    }
    scripts
}

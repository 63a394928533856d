//! The rule against breached passwords. Passwords are checked against this node's own list and never sent to a service outside.
//!
//! If the node cannot read its list, it accepts no password under the rule, and administrators cannot turn the rule on.
//!
//! Such a node keeps serving, or one edit could take a whole realm off its balancer.

use crate::app::App;
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::policy::password_policy::PolicyMode;
use passquorum_domain::ports::BreachListError;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::PolicyId;
use std::sync::Arc;

/// Fails if this node cannot read its list.
pub async fn ensure_readable(app: &App) -> Result<(), AppError> {
    let list = Arc::clone(&app.ports.breaches);
    app.hasher.run(move || list.count_entries()).await?.map(drop).map_err(unreadable_list_error)
}

/// Whether the password is on the list.
pub async fn is_breached(app: &App, password: &Password) -> Result<bool, AppError> {
    let list = Arc::clone(&app.ports.breaches);
    let password = password.clone();
    app.hasher.run(move || list.contains(&password)).await?.map_err(unreadable_list_error)
}

fn unreadable_list_error(error: BreachListError) -> AppError {
    AppError::new(ErrorCode::NoBreachList).with_cause(error)
}

/// The policies that have the rule, each with the place of its rules.
fn policies_with_rule(config: &RealmConfig) -> impl Iterator<Item = (PolicyId, String)> {
    let management_policies =
        config.policies.iter().enumerate().filter(|(_, policy)| policy.refuses_breached());
    let password_policies = config.general.passwords.policies.iter().enumerate();
    let password_policies =
        password_policies.filter(|(_, policy)| policy.mode != PolicyMode::Off && policy.refuses_breached());
    let password_policies = password_policies
        .map(|(index, policy)| (policy.id, format!("general.passwords.policies[{index}].rules")));
    management_policies
        .map(|(index, policy)| (policy.id, format!("policies[{index}].password_rules")))
        .chain(password_policies)
}

/// The problems of a change that turns the rule on in a policy while this node cannot read a list.
pub fn validate_change(ports: &Ports, current: &RealmConfig, change: &ConfigChange) -> Vec<ConfigProblem> {
    let Ok(next) = current.with_change(change.clone()) else { return Vec::new() };
    let mut added = policies_with_rule(&next)
        .filter(|(id, _)| policies_with_rule(current).all(|(existing_id, _)| existing_id != *id))
        .peekable();
    let Some(Err(error)) = added.peek().map(|_| ports.breaches.count_entries()) else { return Vec::new() };
    let message =
        format!("{error}; create one with passquorum password breach build and name it on every node first");
    added.map(|(_, field)| ConfigProblem { field, message: message.clone() }).collect()
}

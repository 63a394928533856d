//! The rule against breached passwords. Passwords are checked against this node's own list and never sent to a service outside.
//!
//! If the node cannot read its list, it accepts no password under the rule, and administrators cannot turn the rule on.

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
pub async fn can_check(app: &App) -> Result<(), AppError> {
    let list = Arc::clone(&app.ports.breaches);
    app.hasher.run(move || list.check()).await?.map(drop).map_err(not_checked)
}

/// Whether the password is on the list.
pub async fn holds(app: &App, password: &Password) -> Result<bool, AppError> {
    let list = Arc::clone(&app.ports.breaches);
    let password = password.clone();
    app.hasher.run(move || list.holds(&password)).await?.map_err(not_checked)
}

fn not_checked(error: BreachListError) -> AppError {
    AppError::new(ErrorCode::NoBreachList).because(error)
}

/// The policies that have the rule, each with the place of its rules.
fn refusing(config: &RealmConfig) -> impl Iterator<Item = (PolicyId, String)> {
    let carried = config.policies.iter().enumerate().filter(|(_, policy)| policy.refuses_breached());
    let own = config.general.passwords.policies.iter().enumerate();
    let own = own.filter(|(_, policy)| policy.mode != PolicyMode::Off && policy.refuses_breached());
    let own = own.map(|(place, policy)| (policy.id, format!("general.passwords.policies[{place}].rules")));
    carried.map(|(place, policy)| (policy.id, format!("policies[{place}].password_rules"))).chain(own)
}

/// The problems of a change that turns the rule on in a policy while this node cannot read a list.
pub fn unchecked(ports: &Ports, present: &RealmConfig, change: &ConfigChange) -> Vec<ConfigProblem> {
    let Ok(next) = present.with(change.clone()) else { return Vec::new() };
    let mut new = refusing(&next).filter(|(id, _)| refusing(present).all(|(did, _)| did != *id)).peekable();
    let Some(Err(error)) = new.peek().map(|_| ports.breaches.check()) else { return Vec::new() };
    let message =
        format!("{error}; create one with passquorum breaches build and name it on every node first");
    new.map(|(_, field)| ConfigProblem { field, message: message.clone() }).collect()
}

//! Builds and reads the sections of the general settings about users who have left. A daily task removes their
//! profiles.

use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::FormSection;
use crate::admin::form::scope_form;
use passquorum_domain::config::{ConfigProblem, RealmConfig};
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::types::ids::ConnectionId;

fn field_name(connection: ConnectionId) -> String {
    format!("general.leavers.{connection}")
}

/// A section for each domain.
pub fn sections(config: &RealmConfig) -> impl Iterator<Item = FormSection> + '_ {
    config.user_connections().map(|connection| {
        let scope = config.general.leaver_scope(connection.id);
        let title = format!("Users who have left {}", connection.alias);
        let note = "Each run of the daily task removes the methods, security questions and private email address of these users. This keeps nobody out: disable their accounts too. Nothing is removed from a user whom a policy still serves, unless the account is disabled or has expired. Nested group members are included. If unusually many are affected, you must first confirm the removal under Daily tasks.";
        let labels = ["Members of these groups", "Users in these OUs and their sub-OUs", "Groups to keep", "OUs to keep"];
        FormSection::new(title, note, scope_form::inputs(&field_name(connection.id), connection.id, scope, labels))
    })
}

/// Reads [`sections`] back.
pub fn read_scopes(fields: &mut FormReader, config: &RealmConfig) -> Vec<UserScope> {
    let connections = config.user_connections().map(|connection| connection.id);
    connections.filter_map(|id| scope_form::read(fields, &field_name(id), id)).collect()
}

/// Maps a problem with one of the scopes in `leavers` to its input.
pub fn locate_problem(problem: ConfigProblem, leavers: &[UserScope]) -> ConfigProblem {
    let index_and_part =
        problem.field.strip_prefix("general.leavers[").and_then(|rest| rest.split_once("]."));
    let input = index_and_part.and_then(|(index, part)| {
        let scope = leavers.get(index.parse::<usize>().ok()?)?;
        let part = part.split('[').next().unwrap_or(part);
        Some(format!("{}.{part}", field_name(scope.connection)))
    });
    ConfigProblem { field: input.unwrap_or(problem.field), ..problem }
}

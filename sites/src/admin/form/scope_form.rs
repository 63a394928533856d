//! Builds and reads the inputs that select the users of one domain by groups and OUs.

use super::fields::FormReader;
use super::inputs::{EditInput, LookupKind};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::types::ids::ConnectionId;

/// The inputs below the path `prefix`. The labels are for allowed groups, allowed OUs, denied groups and denied OUs.
pub(crate) fn inputs(
    prefix: &str,
    connection: ConnectionId,
    scope: Option<&UserScope>,
    labels: [&str; 4],
) -> Vec<EditInput> {
    let [groups, ous, denied_groups, denied_ous] = labels;
    let part = |part: &str, label, names: Option<&Vec<DistinguishedName>>| {
        let lookup = if part.ends_with("groups") { LookupKind::groups } else { LookupKind::ous };
        EditInput::lines(format!("{prefix}.{part}"), label, "", names.into_iter().flatten())
            .with_lookup(lookup(connection))
    };
    vec![
        part("allowed_groups", groups, scope.map(|scope| &scope.allowed_groups)),
        part("allowed_ous", ous, scope.map(|scope| &scope.allowed_ous)),
        part("denied_groups", denied_groups, scope.map(|scope| &scope.denied_groups)),
        part("denied_ous", denied_ous, scope.map(|scope| &scope.denied_ous)),
    ]
}

/// Reads [`inputs`] back. Returns `None` if all are empty.
pub(crate) fn read(fields: &mut FormReader, prefix: &str, connection: ConnectionId) -> Option<UserScope> {
    let mut part = |part| fields.distinguished_names(&format!("{prefix}.{part}"));
    let scope = UserScope {
        connection,
        allowed_groups: part("allowed_groups"),
        allowed_ous: part("allowed_ous"),
        denied_groups: part("denied_groups"),
        denied_ous: part("denied_ous"),
    };
    (!scope.is_empty()).then_some(scope)
}

//! Finds a group or OU by its short name.

use crate::ports::Ports;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, PersonQuery};
use passquorum_domain::ports::{DirectoryError, ObjectKind, ObjectQuery};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_text::{eq_folded, read_pasted_name};

/// For each domain.
const MAX_CANDIDATES: u32 = 10;

/// In the domain CORP, `CORP\Finance` means `Finance`.
#[must_use]
pub fn query_for(domain: &DomainConnection, kind: ObjectKind, text: &str, is_exact: bool) -> ObjectQuery {
    let parts =
        text.split_once('\\').filter(|(alias, name)| eq_folded(alias, &domain.alias) && !name.is_empty());
    let name = parts.map_or(text, |(_, name)| name).chars().take(PersonQuery::MAX_LEN).collect();
    ObjectQuery { kind, name, is_exact }
}

/// The only object with exactly this name. A part of a name is never taken: a wrong group could get a role.
pub async fn find_unique(
    ports: &Ports,
    config: &RealmConfig,
    connection: Option<ConnectionId>,
    kind: ObjectKind,
    name: &str,
) -> Result<DistinguishedName, String> {
    let kind_name = match kind {
        ObjectKind::Group => "group",
        ObjectKind::Ou => "OU",
    };
    let domains: Vec<&DomainConnection> = match connection {
        Some(id) => config.connection(id).into_iter().collect(),
        None => config.user_connections().collect(),
    };
    let domains = domains.as_slice();
    let find = |name: String, is_exact| async move {
        let mut found = Vec::new();
        for domain in domains {
            let query = query_for(domain, kind, &name, is_exact);
            found.extend(
                ports.directories.open(domain.id).await?.search_objects(&query, MAX_CANDIDATES).await?,
            );
        }
        Ok::<_, DirectoryError>(found)
    };
    let failed =
        |error| format!("the realm could not look for {name} ({error}); enter its distinguished name");
    let join_names = |found: &[DistinguishedName]| {
        found.iter().map(DistinguishedName::as_str).collect::<Vec<_>>().join("; ")
    };
    let bare =
        Some(read_pasted_name(name)).filter(|bare| !bare.is_empty()).unwrap_or_else(|| name.to_owned());
    let mut exact = find(name.to_owned(), true).await.map_err(failed)?;
    if exact.is_empty() && bare != name {
        exact = find(bare.clone(), true).await.map_err(failed)?;
    }
    match exact.as_slice() {
        [entry] => Ok(entry.clone()),
        [] => Err(match find(bare, false).await.map_err(failed)?.as_slice() {
            [] => format!(
                "no {kind_name} has the name {name}; check its spelling, or enter a distinguished name"
            ),
            similar => {
                format!("no {kind_name} has the name {name}; these are similar: {}", join_names(similar))
            }
        }),
        candidates => Err(format!(
            "more than one {kind_name} has the name {name}; enter one of these: {}",
            join_names(candidates)
        )),
    }
}

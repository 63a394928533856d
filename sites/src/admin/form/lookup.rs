//! Finds users, groups and OUs in the directory by their names: for the suggestions while an administrator types, and
//! for the short names in a form that is saved.
//!
//! Invariants: only administrators with the full role get suggestions of users. Names travel in the body of a request, never in its
//! URL.

use super::fields::FormReader;
use super::inputs::{FormSection, LookupKind};
use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::Json;
use futures::future::join_all;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, PersonQuery};
use passquorum_domain::ports::{DirectoryError, ObjectKind};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::staff::permission::Permission;
use passquorum_sites_engine::users::short_names::{find_unique, query_for};
use passquorum_sites_engine::visitor::FormData;
use passquorum_text::read_pasted_name;
use serde::Serialize;

/// The most suggestions from one domain.
const MAX_SUGGESTIONS: u32 = 10;
/// The most short names that one form may hold. Each costs a search.
const MAX_SHORT_NAMES: usize = 50;

#[derive(Serialize)]
pub(crate) struct LookupSuggestion {
    /// What the input gets.
    value: String,
    /// The name of a user. Empty for groups and OUs.
    name: String,
}

/// Suggests users, groups or OUs. Administrators of a policy get groups only, since they enter nothing else.
pub(crate) async fn suggest_names(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Json<Vec<LookupSuggestion>>, PageError> {
    let kinds = [
        ("group", true),
        ("OU", context.rights.allows(Permission::LookUp, None)),
        ("user", context.rights.is_full()),
    ];
    let allowed: Vec<_> =
        kinds.into_iter().filter_map(|(kind, is_allowed)| is_allowed.then_some(kind)).collect();
    suggest_for_kinds(&context.app.ports, &allowed, &form).await
}

/// Suggests what the form asks for, if that is one of these kinds.
pub(crate) async fn suggest_for_kinds(
    ports: &Ports,
    kinds: &[&str],
    form: &FormData,
) -> Result<Json<Vec<LookupSuggestion>>, PageError> {
    let domain = form.text("domain").and_then(|id| id.parse().ok());
    let lookup = match form.text("kind").filter(|kind| kinds.contains(kind)) {
        Some("group") => LookupKind::Objects(ObjectKind::Group, domain),
        Some("OU") => LookupKind::Objects(ObjectKind::Ou, domain),
        Some("user") => LookupKind::User,
        _ => return Err(AppError::bad_input("The request does not specify what to search for.").into()),
    };
    let text = form.text("text").unwrap_or("").trim();
    // One letter would match nearly everything.
    if text.chars().nth(1).is_none() {
        return Ok(Json(Vec::new()));
    }
    let config = ports.current_config().await?;
    let searches = lookup.domains(&config).map(|domain| search_domain(ports, domain, lookup, text));
    let mut found = merge_results(join_all(searches).await).map_err(AppError::from)?;
    found.sort_by_key(|entry| (entry.name.to_lowercase(), entry.value.to_lowercase()));
    Ok(Json(found))
}

/// The results of all domains. A domain that fails counts only if no other has a result.
fn merge_results<T>(results: Vec<Result<Vec<T>, DirectoryError>>) -> Result<Vec<T>, DirectoryError> {
    let failed = results.iter().find_map(|result| result.as_ref().err().cloned());
    let found: Vec<T> = results.into_iter().flatten().flatten().collect();
    failed.filter(|_| found.is_empty()).map_or(Ok(found), Err)
}

async fn search_domain(
    ports: &Ports,
    domain: &DomainConnection,
    lookup: LookupKind,
    text: &str,
) -> Result<Vec<LookupSuggestion>, DirectoryError> {
    let directory = ports.directories.open(domain.id).await?;
    let LookupKind::Objects(kind, _) = lookup else {
        let Ok(query) = PersonQuery::parse(text) else { return Ok(Vec::new()) };
        let users = directory.search_users(&query, &[], MAX_SUGGESTIONS).await?.into_iter().map(|found| {
            LookupSuggestion {
                value: format!("{}\\{}", domain.alias, found.record.account),
                name: found.record.display_name,
            }
        });
        return Ok(users.collect());
    };
    let query = |is_exact| query_for(domain, kind, text, is_exact);
    let mut found = directory.search_objects(&query(false), MAX_SUGGESTIONS).await?;
    if found.len() >= MAX_SUGGESTIONS as usize {
        // Longer names must not crowd out the one that was typed in full.
        let exact = directory.search_objects(&query(true), MAX_SUGGESTIONS).await?;
        found.retain(|dn| !exact.contains(dn));
        found.extend(exact);
    }
    Ok(found.iter().map(|dn| LookupSuggestion { value: dn.to_string(), name: String::new() }).collect())
}

/// Replaces each short name of a group or OU in a form by its distinguished name. A name that does not mean exactly one
/// object is a problem of its field. Call it before the fields are read.
pub(crate) async fn resolve_short_names(
    ports: &Ports,
    config: &RealmConfig,
    sections: &[FormSection],
    fields: &mut FormReader,
) {
    let mut searches = 0;
    for input in sections.iter().flat_map(|section| &section.inputs) {
        let Some(LookupKind::Objects(kind, connection)) = input.lookup else { continue };
        let mut lines = fields.lines(&input.name);
        if lines.is_empty() {
            continue;
        }
        for line in &mut lines {
            let bare = read_pasted_name(line);
            if !is_valid_dn(line) && is_valid_dn(&bare) {
                *line = bare;
            }
        }
        for line in lines.iter_mut().filter(|line| !line.contains('=')) {
            searches += 1;
            if searches > MAX_SHORT_NAMES {
                let message = format!(
                    "save at most {MAX_SHORT_NAMES} short names at a time, or use distinguished names"
                );
                fields.add_problem(&input.name, &message);
                break;
            }
            match find_unique(ports, config, connection, kind, line).await {
                Ok(dn) => *line = dn.to_string(),
                Err(message) => fields.add_problem(&input.name, &message),
            }
        }
        fields.set(&input.name, lines.join("\n"));
    }
}

fn is_valid_dn(text: &str) -> bool {
    DistinguishedName::parse(text).is_ok_and(|dn| dn.syntax_error().is_none())
}

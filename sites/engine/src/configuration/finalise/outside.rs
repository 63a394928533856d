//! Finds the recent visitors who are inside the company network only until the upgrade is finalised.

use crate::audit::note::{AuditNote, split_detail};
use crate::ports::Ports;
use crate::visitor::origin::{Intermediary, VisitorOrigin};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::history::HistoryFilter;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

const RECENT: Span = Span::days(30);
const MAX_SHOWN_ADDRESSES: usize = 20;
const MAX_STORED_ENTRIES: usize = 100_000;
const TASK_EVENTS: [&str; 6] =
    ["password.reset", "password.change", "account.unlock", "profile.write", "method.add", "method.use"];

/// A sentence for the browsers, for each API client and for each proxy, with the setting that keeps them inside.
pub(super) async fn describe(ports: &Ports, state: &RealmState, config: &RealmConfig) -> Vec<String> {
    let mut by_client: BTreeMap<_, BTreeSet<IpAddr>> = BTreeMap::new();
    for note in read_notes(ports, state).await {
        let Some((address, token)) = AuditNote(&note).address() else { continue };
        let origin = VisitorOrigin { address, via: token.map(Intermediary::Program) };
        if origin.is_inside(&config.general, false) && !origin.is_inside(&config.general, true) {
            by_client.entry(token).or_default().insert(address);
        }
    }
    let clients = by_client.into_iter().filter_map(|(token, addresses)| {
        let client = match token {
            Some(id) => format!("the API client {}", state.api_token(id)?.name),
            None => "browsers".to_owned(),
        };
        let shown: Vec<_> = addresses.iter().take(MAX_SHOWN_ADDRESSES).map(ToString::to_string).collect();
        let more = if addresses.len() > shown.len() { format!(" and {} more", addresses.len() - shown.len()) } else { String::new() };
        Some(format!(
            "Recent tasks of {client} came from {}{more}. Add those of the company to inside_networks in general.toml.",
            shown.join(", ")
        ))
    });
    let findings = ports.consensus.board().list();
    let proxies = findings
        .iter()
        .filter(|finding| finding.code == FindingCode::UnlistedProxy)
        .map(|finding| &finding.subject);
    let proxies = BTreeSet::from_iter(proxies).into_iter().map(|proxy| {
        format!("Recent tasks came through the proxy {proxy}. Add it to site.trusted_proxies in node.toml of each node.")
    });
    clients.chain(proxies).collect()
}

/// Only of users who have passed a proof: strangers on the internet try names all the time. The history may lag behind the window.
async fn read_notes(ports: &Ports, state: &RealmState) -> Vec<String> {
    let (from, until) = (ports.now().minus(RECENT), ports.now().plus(Span(1)));
    let filter = HistoryFilter { from, until, events: TASK_EVENTS.into(), person: None, after: None };
    let stored = ports.history.unmasked_entries(&filter, None, MAX_STORED_ENTRIES).await;
    let stored = stored
        .inspect_err(|error| tracing::warn!(%error, "finalising knows only the tasks in the audit window"));
    let stored = stored.into_iter().flatten().filter(|(_, entry)| matches!(entry.actor, Actor::User(_)));
    let recent = state.audit().filter(|record| matches!(record.actor, Actor::User(_)) && record.at > from);
    let recent = recent
        .filter_map(|record| ports.vault.open(KeyPurpose::AuditDetail, &[], record.detail.as_ref()?).ok());
    recent
        .map(|plaintext| split_detail(&plaintext).0)
        .chain(stored.filter_map(|(_, entry)| entry.note))
        .collect()
}

//! Lists the runs of administrators' scripts and commands on this node. An administrator sees the runs of the policies
//! that they may see. For a command, or a script that received a user's input, only the full role sees more than the
//! outcome.

use super::context::AdminContext;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_sites_engine::app::script_runs::{ScriptOutcome, ScriptRun};
use passquorum_sites_engine::locale::text;
use passquorum_sites_engine::staff::permission::{AdminRights, Permission};
use serde::Deserialize;

const PAGE_PATH: &str = "/admin/scripts";

#[derive(Template)]
#[template(path = "admin/scripts.html")]
struct ScriptsPage {
    page: PageLayout,
    part: &'static str,
    wanted: RunFilter,
    /// The other nodes that run scripts, each with its URL for this page.
    others: Vec<(String, String)>,
    rows: Vec<ScriptRunRow>,
}

struct ScriptRunRow {
    at: String,
    policy: String,
    /// The workflow's name, and the URL of the page that edits it.
    workflow: Option<(String, String)>,
    run: ScriptRun,
    /// Whether more than the outcome is shown.
    is_open: bool,
}

/// The filter in the page's query string.
#[derive(Deserialize)]
pub(super) struct RunFilter {
    /// A request id, or a prefix of one.
    #[serde(default)]
    request: String,
    failed: Option<String>,
}

/// Uses the present configuration, in which the workflow may have been renamed or removed since the run.
fn row(run: ScriptRun, config: Option<&RealmConfig>, rights: &AdminRights) -> ScriptRunRow {
    let policy = config.and_then(|config| config.policy(run.place.policy));
    let workflow = policy.zip(run.place.workflow).and_then(|(policy, id)| {
        let at = format!("/admin/policies/{}", policy.id);
        let own = policy.workflows.iter().find(|workflow| workflow.id == id);
        let own = own.map(|workflow| (workflow.name.clone(), format!("{at}/workflows/{id}")));
        let mut of_helpdesk = policy.helpdesk.workflows.iter();
        own.or_else(|| Some((of_helpdesk.find(|workflow| workflow.id == id)?.name.clone(), at)))
    });
    let policy = policy.map_or("A removed policy", |policy| &policy.name).to_owned();
    let is_open = rights.are_full() || !run.place.is_private;
    ScriptRunRow { at: text::utc(run.at), policy, workflow, run, is_open }
}

/// The page, latest first.
pub(super) async fn page(
    context: AdminContext,
    Query(mut wanted): Query<RunFilter>,
) -> Result<Response, PageError> {
    let is_of_an_id = |c: &char| c.is_ascii_hexdigit() || *c == '-';
    wanted.request = wanted.request.to_ascii_lowercase().chars().filter(is_of_an_id).collect();
    let runs = context.app.script_runs.latest(|run| {
        context.rights.permit(Permission::ViewPolicy, Some(run.place.policy))
            && (wanted.failed.is_none() || run.has_failed())
            && run.place.request.to_string().starts_with(&wanted.request)
    });
    let state = context.app.ports.consensus.local();
    let here = context.app.ports.consensus.node();
    let others = state
        .instances()
        .filter(|node| node.is_active() && node.role.holds_keys() && node.id != here)
        .map(|node| {
            let site = node.site_url.trim_end_matches('/');
            (node.name.clone(), format!("{site}{PAGE_PATH}?request={}", wanted.request))
        })
        .collect();
    let config = state.config().map(|config| &**config);
    let rows = runs.into_iter().map(|run| row(run, config, &context.rights)).collect();
    render(&ScriptsPage { page: context.page("Scripts")?, part: PAGE_PATH, wanted, others, rows })
}

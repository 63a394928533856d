//! The start page, which lists the tasks.

use super::{Front, TASKS};
use crate::extract::Visit;
use crate::extract::computer::Computer;
use crate::page_error::PageError;
use crate::view::{self, Page};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Workflow, WorkflowKind};
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::locale::Key;

struct Task {
    slug: String,
    name: String,
    description: String,
}

#[derive(Template)]
#[template(path = "self_service/home.html")]
struct HomePage {
    page: Page,
    tasks: Vec<Task>,
    /// The query string for the link of each task.
    query: String,
    /// Whether a link leads to the offline reset.
    offers_offline: bool,
}

pub(super) async fn show(
    State(front): State<Front>,
    visit: Visit,
    computer: Computer,
) -> Result<Response, PageError> {
    let config = front.app.ports.local_config();
    let policies = || config.iter().flat_map(|config| &config.policies);
    let shown = |workflow: &Workflow, slug: String| {
        let name = visit.said(&workflow.name, &workflow.names);
        let description = visit.said(&workflow.description, &workflow.descriptions);
        (!workflow.hidden).then_some(Task { slug, name, description })
    };
    let ready = TASKS.iter().filter(|(kind, _)| front.door.offers(*kind)).filter_map(|(kind, slug)| {
        let workflow = policies().find_map(|policy| policy.workflow(*kind))?;
        shown(workflow, (*slug).to_owned())
    });
    let own = policies().flat_map(|policy| &policy.workflows).filter(|_| front.offers_own());
    let own = own.filter(|workflow| workflow.enabled && workflow.kind == WorkflowKind::Custom);
    let own = own.filter_map(|workflow| shown(workflow, workflow.id.to_string()));
    let tasks = ready.chain(own).collect();
    let page = Page::without_forms(&front.app, &visit, Site::SelfService, Key("home-title"));
    let is_on = config.as_ref().is_some_and(|config| config.general.offline_domain().is_some());
    let offers_offline = is_on && !page.is_small() && policies().any(ManagementPolicy::resets_offline);
    view::render(&HomePage { page, tasks, query: computer.at_home().query(), offers_offline })
}

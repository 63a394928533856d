//! The start page. It has three tiles: reset the password, change it, and the user's methods. Workflows that administrators
//! added get tiles too, and the other built-in ones are links below.

use super::call;
use super::{RequestedTask, SiteContext, TASK_SLUGS};
use crate::extract::RequestContext;
use crate::extract::computer::ComputerParams;
use crate::page_error::PageError;
use crate::view::navigation::Icon;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Activity, Workflow, WorkflowKind};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::self_service::tasks::ManagerTask;
use std::sync::LazyLock;

/// The icon of each tile, and the workflows that it can start: the first that is offered.
const TILES: [(Icon, &[WorkflowKind]); 3] = [
    (Icon::OPEN_LOCK, &[WorkflowKind::ForgotPassword, WorkflowKind::UnlockAccount]),
    (Icon::KEY, &[WorkflowKind::ManagePasswords]),
    (Icon::PHONE, &[WorkflowKind::Register, WorkflowKind::ManageProfile]),
];

struct TaskLink {
    url: String,
    name: String,
    description: String,
}

#[derive(Template)]
#[template(path = "self_service/home.html")]
struct HomePage {
    page: PageLayout,
    tiles: Vec<(Icon, TaskLink)>,
    /// The address and the name of each.
    other_tasks: Vec<(String, String)>,
    /// The tasks that nobody can use from where the visitor is.
    closed_tasks: Vec<String>,
}

fn steps(policy: &ManagementPolicy, kind: WorkflowKind) -> Option<&[Activity]> {
    policy.workflow(kind).map(|workflow| &*workflow.activities)
}

/// The title of a workflow's tile, unless an administrator has named the workflow.
fn tile_title(workflow: &Workflow) -> Option<MessageKey> {
    static DEFAULTS: LazyLock<Vec<Workflow>> =
        LazyLock::new(|| Workflow::defaults(|| WorkflowId(uuid::Uuid::nil())));
    DEFAULTS.iter().find(|built_in| {
        (built_in.kind, &built_in.name, &built_in.names) == (workflow.kind, &workflow.name, &workflow.names)
    })?;
    match workflow.kind {
        WorkflowKind::ForgotPassword => Some(MessageKey("home-reset")),
        WorkflowKind::ManagePasswords => Some(MessageKey("home-change")),
        WorkflowKind::Register | WorkflowKind::ManageProfile => Some(MessageKey("home-methods")),
        _ => None,
    }
}

pub(super) async fn show_home(
    State(context): State<SiteContext>,
    request: RequestContext,
    dmz_location: Option<Extension<Location>>,
    computer: ComputerParams,
) -> Result<Response, PageError> {
    let config = context.app.ports.local_config();
    let policies = || config.iter().flat_map(|config| &config.policies);
    let page = PageLayout::without_forms(&context.app, &request, Site::SelfService, MessageKey("home-title"));
    let query = computer.without_offline().query_string();
    let link = |workflow: &Workflow, slug: &str| TaskLink {
        url: format!("{}start/{slug}{query}", page.home_path()),
        name: request.localize(&workflow.name, &workflow.names),
        description: request.localize(&workflow.description, &workflow.descriptions),
    };
    let is_open = |task: RequestedTask| {
        config.as_ref().is_none_or(|config| {
            let location = dmz_location.map_or_else(
                || request.visitor().location(&context.app.ports, config),
                |Extension(location)| location,
            );
            !task.is_closed_to_all(config, location)
        })
    };
    let scopes = || policies().flat_map(|policy| &policy.scope);
    let has_locks = scopes().next().is_none()
        || scopes().any(|scope| !context.app.ports.directories.lacks_locks(scope.connection));
    let offered = TASK_SLUGS
        .iter()
        .filter(|(kind, _)| has_locks || *kind != WorkflowKind::UnlockAccount)
        .filter_map(|(kind, slug)| Some((policies().find_map(|policy| policy.workflow(*kind))?, *slug)));
    let (mut built_in, closed): (Vec<_>, Vec<_>) = offered
        .filter(|(workflow, _)| !workflow.hidden)
        .partition(|(workflow, _)| is_open(RequestedTask::Kind(workflow.kind)));

    let mut tiles = Vec::new();
    for (icon, kinds) in TILES {
        let Some(index) = built_in.iter().position(|(workflow, _)| kinds.contains(&workflow.kind)) else {
            continue;
        };
        let (workflow, slug) = built_in.remove(index);
        let mut task = link(workflow, slug);
        // A logon screen keeps the words of the link that the user has just followed.
        if let Some(title) = tile_title(workflow).filter(|_| !page.is_logon_screen()) {
            task.name = page.t(title.0);
        }
        tiles.push((icon, task));
    }
    let is_duplicate = |workflow: &Workflow| {
        workflow.kind == WorkflowKind::ManageProfile
            && tile_title(workflow).is_some()
            && policies().all(|policy| steps(policy, workflow.kind) == steps(policy, WorkflowKind::Register))
    };
    let other_tasks = built_in.into_iter().filter(|(workflow, _)| !is_duplicate(workflow));
    let mut other_tasks: Vec<_> =
        other_tasks.map(|(workflow, slug)| link(workflow, slug)).map(|task| (task.url, task.name)).collect();

    let custom = policies().flat_map(|policy| &policy.workflows);
    let (custom, closed_custom): (Vec<_>, Vec<_>) = custom
        .filter(|workflow| workflow.enabled && !workflow.hidden && workflow.kind == WorkflowKind::Custom)
        .partition(|workflow| is_open(RequestedTask::Custom(workflow.id)));
    tiles.extend(custom.into_iter().map(|workflow| (Icon::STEPS, link(workflow, &workflow.id.to_string()))));
    let closed_tasks = closed
        .into_iter()
        .map(|(workflow, _)| workflow)
        .chain(closed_custom)
        .filter(|workflow| !is_duplicate(workflow))
        .map(|workflow| request.task_title(request.localize(&workflow.name, &workflow.names)))
        .collect();

    if call::require_offer(&context).is_ok() && is_open(RequestedTask::Kind(WorkflowKind::ForgotPassword)) {
        let url = format!("{}call", page.home_path());
        other_tasks.push((url, page.t("call-title")));
    }

    if config.as_ref().is_some_and(|config| config.offers_vouching()) && !page.is_logon_screen() {
        other_tasks.push((ManagerTask::Vouch.path(), page.t(ManagerTask::Vouch.title().0)));
    }
    let is_offline_enabled = config.as_ref().is_some_and(|config| config.general.offline_domain().is_some());
    if is_offline_enabled && !page.is_logon_screen() && policies().any(ManagementPolicy::allows_offline_reset)
    {
        let url = passquorum_offline::record::PAGE_PATH.to_owned();
        other_tasks.push((url, page.t(MessageKey("offline-task").0)));
    }
    view::render(&HomePage { page, tiles, other_tasks, closed_tasks })
}

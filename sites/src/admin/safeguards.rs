//! The page with a switch for each safeguard. Every change goes through the review.

pub(super) mod policy_values;

use super::context::AdminContext;
use super::form::edit::{EditRoute, PageNotice, SubmittedEdit};
use super::form::fields::{EditStage, FormReader};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::RealmConfig;
use passquorum_sites_engine::configuration::lost_resets::LostResets;
use passquorum_sites_engine::configuration::safeguards::{
    CHANGE_NEEDS_METHOD, CHANGE_NOTE, PASSWORD_TASKS_INSIDE, PlanContext, Safeguard, SafeguardPlan,
    SafeguardStatus, administrator,
};

pub(super) const PAGE_PATH: &str = "/admin/safeguards";
const EMPTY_MESSAGE: &str = "Nothing was saved, because no safeguard would change.";

#[derive(Template)]
#[template(path = "admin/safeguards.html")]
struct SafeguardsPage<'a> {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    config: &'a RealmConfig,
    switches: Vec<SafeguardSwitch>,
    may_save: bool,
    can_add_recommended: bool,
}

struct SafeguardSwitch {
    status: SafeguardStatus,
    is_checked: bool,
    is_disabled: bool,
    /// The names of the policies that have it.
    policies: String,
}

/// `None` if the switch was not moved.
fn requested_state(fields: &FormReader, safeguard: Safeguard) -> Option<bool> {
    let is_on =
        fields.is_checked(safeguard.name) || (fields.is_checked("recommended") && safeguard.is_default());
    (is_on != fields.is_checked(&format!("was.{}", safeguard.name))).then_some(is_on)
}

fn build_plan(
    context: &AdminContext,
    config: &RealmConfig,
    is_chosen: impl Fn(Safeguard) -> bool,
) -> SafeguardPlan {
    let ports = &context.app.ports;
    let state = ports.consensus.local_state();
    let keeps_administrator = administrator::has_second_factor(&state, config, context.staff.subject);
    SafeguardPlan::new(config, PlanContext { now: ports.now(), keeps_administrator }, is_chosen)
}

fn render_page(
    context: &AdminContext,
    config: &RealmConfig,
    fields: Option<&FormReader>,
    status: StatusCode,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let page = context.page_layout("Safeguards")?;
    let may_save = page.can_post(PAGE_PATH);
    let plan = build_plan(context, config, Safeguard::is_default);
    let can_add_recommended = !plan.is_empty();
    let mut switches = Vec::new();
    for (safeguard, status) in Safeguard::ALL.into_iter().zip(plan.safeguards) {
        let requested = fields.and_then(|fields| requested_state(fields, safeguard));
        let policies = config.policies.iter().filter(|policy| safeguard.is_on_in(policy));
        let is_available = status.on || status.needs.is_empty();
        switches.push(SafeguardSwitch {
            is_checked: requested.unwrap_or(status.on) && is_available,
            is_disabled: !(may_save && is_available),
            policies: policies.map(|policy| policy.name.as_str()).collect::<Vec<_>>().join(", "),
            status,
        });
    }
    render_with_status(
        status,
        &SafeguardsPage {
            page,
            menu_path: PAGE_PATH,
            notice,
            config,
            switches,
            may_save,
            can_add_recommended,
        },
    )
}

pub(super) async fn show_list(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    render_page(&context, &config, None, StatusCode::OK, PageNotice::after_save(context.saved_revision))
}

/// The list with this safeguard's switch moved, as the dashboard advises.
pub(super) async fn show_switched(
    context: AdminContext,
    Path(name): Path<String>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let is_on = Safeguard::find(&name).is_some_and(|safeguard| safeguard.is_on(&config));
    let successor = (name == PASSWORD_TASKS_INSIDE).then(|| CHANGE_NEEDS_METHOD.to_owned());
    let fields = successor.into_iter().chain([if is_on { format!("was.{name}") } else { name }]);
    let fields = FormReader::new(fields.map(|field| (field, "on".to_owned())).collect::<Vec<_>>().into());
    render_page(&context, &config, Some(&fields), StatusCode::OK, PageNotice::Unsaved)
}

/// Says why a switch that was moved has no effect.
fn explain_unchanged(fields: &FormReader, plan: &SafeguardPlan) -> Vec<String> {
    let mut reasons = Vec::new();
    for (safeguard, status) in Safeguard::ALL.into_iter().zip(&plan.safeguards) {
        let title = safeguard.title;
        if status.on && requested_state(fields, safeguard) == Some(false) {
            reasons.push(format!("“{title}” stays on, because other settings have the same effect."));
        } else if !status.on && !status.needs.is_empty() && fields.is_checked(safeguard.name) {
            reasons.push(format!("“{title}” stays off. {}", status.needs.join(" ")));
        }
    }
    reasons
}

pub(super) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut fields = FormReader::new(form);
    let mut reduced = RealmConfig::clone(&config);
    let mut note = CHANGE_NOTE;
    for safeguard in Safeguard::ALL {
        if requested_state(&fields, safeguard) == Some(false) {
            safeguard.turn_off(&mut reduced);
            note = "Change safeguards";
        }
    }
    let plan = build_plan(&context, &reduced, |safeguard| requested_state(&fields, safeguard) == Some(true));
    let reasons = explain_unchanged(&fields, &plan);
    if plan.next == *config {
        let notice = PageNotice::Error(format!("{EMPTY_MESSAGE} {}", reasons.join(" ")));
        return render_page(&context, &config, None, StatusCode::UNPROCESSABLE_ENTITY, notice);
    }
    let mut edit = SubmittedEdit::new(&mut fields, plan.to_change())?;
    if edit.stage == EditStage::Submitted && !plan.is_empty() {
        edit.warnings.extend(LostResets::find(&context.app.ports, &config, &plan.next).await.describe());
        edit.notes.push(format!("This turns on: {}.", plan.planned_titles()));
    }
    edit.warnings.extend(reasons);
    let route = EditRoute { menu_path: PAGE_PATH, action: PAGE_PATH, saved_path: PAGE_PATH, note };
    let result = context.save(&edit, route, fields.to_pairs()).await?;
    result.or_else(|unsaved| {
        let notice = if unsaved.went_back() { PageNotice::Unsaved } else { unsaved.notice("saved") };
        render_page(&context, &config, Some(&fields), unsaved.status, notice)
    })
}

//! The page that lists the recommended safeguards, and turns them on after a review.

use super::context::AdminContext;
use super::form::edit::{EditRoute, PageNotice, SubmittedEdit};
use super::form::fields::{EditStage, FormReader};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::safeguards::lost_resets::LostResets;
use passquorum_sites_engine::configuration::safeguards::{
    CHANGE_NOTE, PlanContext, Safeguard, SafeguardPlan, SafeguardStatus, administrator,
};

pub(super) const PAGE_PATH: &str = "/admin/safeguards";
const EMPTY_MESSAGE: &str =
    "Nothing was saved. Choose a safeguard that is off, together with any that it needs.";

#[derive(Template)]
#[template(path = "admin/safeguards.html")]
struct SafeguardsPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    revision: Revision,
    safeguards: Vec<SafeguardStatus>,
    may_save: bool,
}

fn build_plan(
    context: &AdminContext,
    config: &RealmConfig,
    is_chosen: impl Fn(Safeguard) -> bool,
) -> SafeguardPlan {
    let ports = &context.app.ports;
    let state = ports.consensus.local_state();
    let keeps_administrator = administrator::has_second_factor(&state, config, context.staff.subject);
    SafeguardPlan::new(
        config,
        PlanContext { level: state.level(), now: ports.now(), keeps_administrator },
        is_chosen,
    )
}

fn render_page(
    context: &AdminContext,
    revision: Revision,
    plan: SafeguardPlan,
    status: StatusCode,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let page = context.page_layout("Recommended safeguards")?;
    let safeguards = plan.safeguards;
    let may_save = page.can_post(PAGE_PATH)
        && safeguards.iter().any(|safeguard| !safeguard.on && safeguard.needs.is_empty());
    render_with_status(
        status,
        &SafeguardsPage { page, menu_path: PAGE_PATH, notice, revision, safeguards, may_save },
    )
}

pub(super) async fn show_list(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let plan = build_plan(&context, &config, Safeguard::is_default);
    render_page(
        &context,
        config.revision,
        plan,
        StatusCode::OK,
        PageNotice::after_save(context.saved_revision),
    )
}

pub(super) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut fields = FormReader::new(form);
    let plan = build_plan(&context, &config, |safeguard| fields.is_checked(safeguard.name));
    if plan.is_empty() {
        let notice = PageNotice::Error(EMPTY_MESSAGE.to_owned());
        return render_page(&context, config.revision, plan, StatusCode::UNPROCESSABLE_ENTITY, notice);
    }
    let mut edit = SubmittedEdit::new(&mut fields, plan.to_change())?;
    if edit.stage == EditStage::Submitted {
        edit.warnings.extend(LostResets::find(&context.app.ports, &config, &plan.next).await.describe());
    }
    let mut titles = Vec::new();
    for safeguard in &plan.safeguards {
        if safeguard.planned {
            titles.push(safeguard.title.as_str());
        } else if !safeguard.on && fields.is_checked(&safeguard.name) {
            edit.warnings.push(format!("“{}” stays off. {}", safeguard.title, safeguard.needs.join(" ")));
        }
    }
    edit.notes.push(format!("This turns on: {}.", titles.join("; ")));
    let route =
        EditRoute { menu_path: PAGE_PATH, action: PAGE_PATH, saved_path: PAGE_PATH, note: CHANGE_NOTE };
    let result = context.save(&edit, route, fields.to_pairs()).await?;
    result.or_else(|unsaved| {
        let notice = if unsaved.went_back() { PageNotice::Unsaved } else { unsaved.notice("saved") };
        render_page(&context, config.revision, plan, unsaved.status, notice)
    })
}

//! Previews the pages of a workflow for administrators. It uses the real templates with example data, without a directory or a run,
//! and the forms cannot be sent.

use super::identify::{IdentifyFields, IdentifyPage, begins_with_password};
use super::step::{FallbackOptions, FinishedPage, StepPage};
use crate::extract::RequestContext;
use crate::extract::computer::ComputerParams;
use crate::page_error::PageError;
use crate::view::{self, PageLayout, PreviewBar};
use axum::response::Response;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::activity::{self, PreviewContext};
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::Message;
use passquorum_sites_engine::run::{RunOutcome, plan_steps};
use passquorum_sites_engine::self_service::RunSummary;
use passquorum_sites_engine::self_service::outcome::EndPage;
use passquorum_sites_engine::self_service::run_page::{ProofKind, progress_bar};

const EXAMPLE_NAME: &str = "jdoe";

/// The number of pages: the one for the name, those of the steps, and the last one.
pub(crate) fn page_count(workflow: &Workflow) -> usize {
    let plan = plan_steps(&workflow.activities);
    plan.iter().filter(|activity| activity::progress_label(activity).is_some()).count().saturating_add(2)
}

/// Draws one page, counted from 0.
pub(crate) fn render_page(
    app: &App,
    request: &RequestContext,
    policy: &ManagementPolicy,
    workflow: &Workflow,
    page_index: usize,
    preview_bar: PreviewBar,
) -> Result<Response, PageError> {
    let plan = plan_steps(&workflow.activities);
    let name = request.task_title(request.localize(&workflow.name, &workflow.names));
    let texts = &request.locale.texts;
    let layout = |title: Message| {
        PageLayout::without_forms(app, request, Site::SelfService, title).with_preview(preview_bar)
    };
    if page_index == 0 {
        let config = app.ports.local_config();
        let fields = config.map(|config| IdentifyFields::from_config(&config, "")).unwrap_or_default();
        return view::render(&IdentifyPage {
            page: layout(name.into()),
            progress: progress_bar(&plan, 0, texts),
            description: request.localize(&workflow.description, &workflow.descriptions),
            slug: String::new(),
            problems: FieldErrors::default(),
            name: String::new(),
            fields,
            asks_for_password: begins_with_password(workflow),
            computer: ComputerParams::default(),
            open_task_path: None,
        });
    }
    let organisation = app.ports.organisation();
    let factors = app.ports.local_config().map(|config| config.general.factors.clone()).unwrap_or_default();
    let preview_context = PreviewContext {
        texts,
        factors: &factors,
        policy,
        workflow: &name,
        organisation: &organisation,
        language: Some(request.locale.texts.language()),
    };
    let example_step = |(index, activity)| Some((index, activity::preview(activity, &preview_context)?));
    let step = plan.iter().enumerate().filter_map(example_step).nth(page_index.saturating_sub(1));
    let position = step.as_ref().map_or(plan.len(), |(index, _)| *index);
    let progress = progress_bar(&plan, position.saturating_add(1), texts);
    let proof = plan.get(position).and_then(ProofKind::for_activity);
    let run = RunSummary {
        name: name.clone(),
        kind: workflow.kind,
        activities: plan,
        position,
        user_name: EXAMPLE_NAME.to_owned(),
        marker: String::new(),
    };
    match step {
        Some((_, mut form)) => view::render(&StepPage {
            page: layout(name.into()),
            progress,
            action: String::new(),
            time_left: None,
            user_name: run.user_name,
            names_account: false,
            marker: run.marker,
            fallbacks: proof.map(|proof| FallbackOptions::new(app, request, workflow.kind, proof, &form)),
            alternatives: form.split_off_alternatives(),
            form,

            success: None,
            problems: FieldErrors::default(),
        }),
        None => {
            let end = EndPage::new(&run, RunOutcome::Done, texts);
            let page = layout(end.title.clone().into());
            view::render(&FinishedPage {
                page,
                progress,
                end,
                request_id: String::new(),
                action: String::new(),
                marker: String::new(),
                problems: FieldErrors::default(),
            })
        }
    }
}

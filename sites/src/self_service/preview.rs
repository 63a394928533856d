//! Previews the pages of a workflow for administrators. It uses the real templates with example data, without a directory or a run,
//! and the forms cannot be sent.

use super::identify::{IdentifyFields, IdentifyPage};
use super::step::{FallbackOptions, FinishedPage, StepPage};
use crate::extract::RequestContext;
use crate::extract::computer::ComputerParams;
use crate::extract::entry_point::EntryPoint;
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
use passquorum_sites_engine::run::{RunOutcome, plan};
use passquorum_sites_engine::self_service::RunSummary;
use passquorum_sites_engine::self_service::outcome::EndPage;
use passquorum_sites_engine::self_service::run_page::{ProofKind, bar};

const EXAMPLE_NAME: &str = "jdoe";

/// The number of pages: the one for the name, those of the steps, and the last one.
pub(crate) fn pages(workflow: &Workflow) -> usize {
    let plan = plan(&workflow.activities);
    plan.iter().filter(|activity| activity::part(activity).is_some()).count().saturating_add(2)
}

/// Draws one page, counted from 0.
pub(crate) fn page(
    app: &App,
    visit: &RequestContext,
    policy: &ManagementPolicy,
    workflow: &Workflow,
    number: usize,
    above: PreviewBar,
) -> Result<Response, PageError> {
    let plan = plan(&workflow.activities);
    let name = visit.said(&workflow.name, &workflow.names);
    let texts = &visit.spoken.texts;
    let shell = |title: Message| PageLayout::without_forms(app, visit, Site::SelfService, title).under(above);
    if number == 0 {
        let config = app.ports.local_config();
        let asked = config.map(|config| IdentifyFields::by(&config, "")).unwrap_or_default();
        return view::render(&IdentifyPage {
            page: shell(name.into()),
            parts: bar(&plan, 0, texts),
            description: visit.said(&workflow.description, &workflow.descriptions),
            slug: String::new(),
            problems: FieldErrors::default(),
            name: String::new(),
            asked,
            computer: ComputerParams::default(),
        });
    }
    let organisation = app.ports.organisation();
    let factors = app.ports.local_config().map(|config| config.general.factors.clone()).unwrap_or_default();
    let sample = PreviewContext {
        texts,
        factors: &factors,
        policy,
        workflow: &name,
        organisation: &organisation,
        language: Some(visit.spoken.texts.language()),
    };
    let shown = |(place, activity)| Some((place, activity::example(activity, &sample)?));
    let step = plan.iter().enumerate().filter_map(shown).nth(number.saturating_sub(1));
    let position = step.as_ref().map_or(plan.len(), |(place, _)| *place);
    let parts = bar(&plan, position.saturating_add(1), texts);
    let proof = plan.get(position).and_then(ProofKind::of);
    let run = RunSummary {
        name: name.clone(),
        kind: workflow.kind,
        activities: plan,
        position,
        typed: EXAMPLE_NAME.to_owned(),
        marker: String::new(),
    };
    match step {
        Some((_, form)) => view::render(&StepPage {
            page: shell(name.into()),
            parts,
            action: String::new(),
            typed: run.typed,
            marker: run.marker,
            form,
            ways_out: proof
                .map(|proof| FallbackOptions::of(app, visit, EntryPoint::Browser, workflow.kind, proof)),
            problems: FieldErrors::default(),
        }),
        None => {
            let end = EndPage::of(&run, RunOutcome::Done, texts);
            let page = shell(end.title.clone().into());
            view::render(&FinishedPage {
                page,
                parts,
                end,
                request: String::new(),
                action: String::new(),
                marker: String::new(),
                problems: FieldErrors::default(),
            })
        }
    }
}

//! Previews the draft's pages one at a time, as users will see them. The bar above the page carries the draft.

use super::{DesignerContext, dry_run};
use crate::admin::context::AdminContext;
use crate::admin::form::fields::FormReader;
use crate::page_error::PageError;
use crate::self_service::preview;
use crate::view::PreviewBar;
use axum::response::Response;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_sites_engine::visitor::csrf;

pub(super) fn page(
    context: &AdminContext,
    subject: &DesignerContext,
    draft: &Workflow,
    fields: &FormReader,
    number: usize,
) -> Result<Response, PageError> {
    let activities = subject.config.activities(&subject.policy, draft, context.app.ports.now());
    let draft = &Workflow { activities, ..draft.clone() };
    let of = preview::pages(draft);
    let number = number.min(of.saturating_sub(1));
    let press = |number: usize| format!("preview.{number}");
    let bar = PreviewBar {
        action: subject.path(),
        csrf: csrf::token(&context.app.ports, context.visit.browser)?,
        carried: super::carried(fields),
        number: number.saturating_add(1),
        of,
        earlier: number.checked_sub(1).map(press),
        later: number.checked_add(1).filter(|next| *next < of).map(press),
    };
    let mut visit = context.visit.clone();
    if let Some(texts) = dry_run::spoken(context, fields) {
        visit.spoken.texts = texts;
    }
    preview::page(&context.app, &visit, &subject.policy, draft, number, bar)
}

//! Previews the draft's pages one at a time, as users will see them. The bar above the page carries the draft.

use super::{DesignerContext, dry_run};
use crate::admin::context::AdminContext;
use crate::admin::form::fields::FormReader;
use crate::page_error::PageError;
use crate::self_service::preview;
use crate::view::PreviewBar;
use axum::response::Response;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_sites_engine::visitor::csrf;

pub(super) fn render_page(
    context: &AdminContext,
    designer: &DesignerContext,
    draft: &Workflow,
    fields: &FormReader,
    number: usize,
) -> Result<Response, PageError> {
    let activities =
        designer.config.expand_activities(&designer.policy, draft, Location::Inside, context.app.ports.now());
    let draft = &Workflow { activities, ..draft.clone() };
    let total = preview::page_count(draft);
    let number = number.min(total.saturating_sub(1));
    let action = |number: usize| format!("preview.{number}");
    let bar = PreviewBar {
        action: designer.path(),
        csrf: csrf::token(&context.app.ports, context.request.browser)?,
        hidden_fields: super::hidden_fields(fields),
        number: number.saturating_add(1),
        total,
        previous: number.checked_sub(1).map(action),
        next: number.checked_add(1).filter(|next| *next < total).map(action),
    };
    let mut request = context.request.clone();
    if let Some(texts) = dry_run::selected_texts(context, fields) {
        request.locale.texts = texts;
    }
    preview::render_page(&context.app, &request, &designer.policy, draft, number, bar)
}

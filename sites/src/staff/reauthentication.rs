//! Asks an administrator to sign in again before a change that could hand over the realm.

use super::{StaffRoute, sign_in_path, with_cookie};
use crate::extract::{RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::see_other_static;
use axum::response::{IntoResponse, Response};
use http::Method;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::staff::permission::{AdminRights, Permission};
use passquorum_sites_engine::visitor::session::StaffSession;
use std::collections::BTreeMap;

/// The response to a request on a marked route, if the user's proof is too old for it.
pub(super) async fn require_fresh_proof(
    app: &App,
    request: &RequestContext,
    staff: &StaffSession,
    rights: &AdminRights,
    route: &StaffRoute,
) -> Option<Response> {
    if route.method == Method::GET {
        // A role that may only see the settings cannot send the page's form.
        let can_submit = rights.is_full() || route.permission != Some(Permission::ViewSettings);
        return redirect_if_stale(app, request, staff).filter(|_| can_submit);
    }
    if staff.is_fresh(&app.ports, max_proof_age(app)) {
        return None;
    }
    let error = PageError(deny_stale_proof(app, staff, &format!("{} {}", route.method, route.path)).await);
    let section = route.path.split('/').take(3).collect::<Vec<_>>().join("/");
    Some(cookies::set_return_path(&section).into_iter().fold(error.into_response(), with_cookie))
}

/// Leads to the sign-in and back, unless half of the time is left for filling in a form that needs a fresh proof.
pub(crate) fn redirect_if_stale(
    app: &App,
    request: &RequestContext,
    staff: &StaffSession,
) -> Option<Response> {
    let is_fresh = staff.is_fresh(&app.ports, Span(max_proof_age(app).0 / 2));
    (!is_fresh).then(|| see_other_static(sign_in_path(staff.site), cookies::set_return_path(&request.path)))
}

fn max_proof_age(app: &App) -> Span {
    app.ports.local_config().map_or(Span(0), |config| config.general.factors.staff.fresh_for)
}

/// Refuses an edit of roles, connections, factors or connected systems without a fresh proof, on whichever page it was made.
pub(crate) async fn authorize_edit(
    app: &App,
    staff: &StaffSession,
    current: &RealmConfig,
    next: &RealmConfig,
) -> Result<(), AppError> {
    let operators = |config: &RealmConfig| -> BTreeMap<_, _> {
        let helpdesks = config.policies.iter().map(|policy| (policy.id, &policy.helpdesk));
        let with_groups =
            helpdesks.filter(|(_, helpdesk)| !helpdesk.groups.is_empty() || !helpdesk.denied.is_empty());
        with_groups.map(|(id, helpdesk)| (id, [helpdesk.groups.clone(), helpdesk.denied.clone()])).collect()
    };
    let systems = |config: &RealmConfig| -> BTreeMap<_, _> {
        let policies = config.policies.iter().filter(|policy| !policy.connected_systems.is_empty());
        policies.map(|policy| (policy.id, policy.connected_systems.clone())).collect()
    };
    let is_harmless = current.administrators == next.administrators
        && current.helpdesk == next.helpdesk
        && current.connections == next.connections
        && current.general.factors == next.general.factors
        && current.general.passwords.connected_systems == next.general.passwords.connected_systems
        && systems(current) == systems(next)
        && operators(current) == operators(next);
    if is_harmless || staff.is_fresh(&app.ports, current.general.factors.staff.fresh_for) {
        return Ok(());
    }
    Err(deny_stale_proof(app, staff, "Change of roles, connections, strong methods or connected systems")
        .await)
}

/// Records in the audit that an action lacked a fresh proof, and returns the failure to show.
async fn deny_stale_proof(app: &App, staff: &StaffSession, action: &str) -> AppError {
    let note = format!("{action}, by {}: no recent sign-in", staff.display_name);
    let event = AuditEvent::AccessRefused(staff.site);
    let recorded = app.ports.record_audit(staff.actor(), event, Some(staff.subject), &note).await;
    let stale_error = || AppError::new(ErrorCode::Unauthenticated).with_message(MessageKey("sign-in-stale"));
    recorded.err().unwrap_or_else(stale_error).with_retry_path(sign_in_path(staff.site))
}

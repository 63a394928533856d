//! Asks an administrator to sign in again before a change that could hand over the realm.

use super::{StaffRoute, sign_in_path, with_cookie};
use crate::extract::{RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::go;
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
pub(super) async fn demand(
    app: &App,
    visit: &RequestContext,
    staff: &StaffSession,
    rights: &AdminRights,
    route: &StaffRoute,
) -> Option<Response> {
    if route.method == Method::GET {
        // A role that may only see the settings cannot send the page's form.
        let may_send = rights.are_full() || route.permission != Some(Permission::ViewSettings);
        return before_form(app, visit, staff).filter(|_| may_send);
    }
    if staff.is_fresh(&app.ports, fresh_for(app)) {
        return None;
    }
    let refusal = PageError(stale(app, staff, &format!("{} {}", route.method, route.path)).await);
    let section = route.path.split('/').take(3).collect::<Vec<_>>().join("/");
    Some(cookies::set_return(&section).into_iter().fold(refusal.into_response(), with_cookie))
}

/// Leads to the sign-in and back, unless half of the time is left for filling in a form that needs a fresh proof.
pub(crate) fn before_form(app: &App, visit: &RequestContext, staff: &StaffSession) -> Option<Response> {
    let is_fresh = staff.is_fresh(&app.ports, Span(fresh_for(app).0 / 2));
    (!is_fresh).then(|| go(sign_in_path(staff.site), cookies::set_return(&visit.path)))
}

fn fresh_for(app: &App) -> Span {
    app.ports.local_config().map_or(Span(0), |config| config.general.factors.staff.fresh_for)
}

/// Refuses an edit of roles, connections, factors or connected systems without a fresh proof, on whichever page it was made.
pub(crate) async fn permit_edit(
    app: &App,
    staff: &StaffSession,
    present: &RealmConfig,
    next: &RealmConfig,
) -> Result<(), AppError> {
    let operators = |config: &RealmConfig| -> BTreeMap<_, _> {
        let all = config.policies.iter().map(|policy| (policy.id, &policy.helpdesk));
        let named = all.filter(|(_, helpdesk)| !helpdesk.groups.is_empty() || !helpdesk.denied.is_empty());
        named.map(|(id, helpdesk)| (id, [helpdesk.groups.clone(), helpdesk.denied.clone()])).collect()
    };
    let systems = |config: &RealmConfig| -> BTreeMap<_, _> {
        let using = config.policies.iter().filter(|policy| !policy.connected_systems.is_empty());
        using.map(|policy| (policy.id, policy.connected_systems.clone())).collect()
    };
    let is_harmless = present.administrators == next.administrators
        && present.helpdesk == next.helpdesk
        && present.connections == next.connections
        && present.general.factors == next.general.factors
        && present.general.passwords.connected_systems == next.general.passwords.connected_systems
        && systems(present) == systems(next)
        && operators(present) == operators(next);
    if is_harmless || staff.is_fresh(&app.ports, present.general.factors.staff.fresh_for) {
        return Ok(());
    }
    Err(stale(app, staff, "Change of roles, connections, factors or connected systems").await)
}

/// Records in the audit that an action lacked a fresh proof, and returns the failure to show.
async fn stale(app: &App, staff: &StaffSession, what: &str) -> AppError {
    let note = format!("{what}, by {}: no recent sign-in", staff.display_name);
    let event = AuditEvent::AccessRefused(staff.site);
    let noted = app.ports.record(staff.actor(), event, Some(staff.subject), &note).await;
    let stale = || AppError::new(ErrorCode::Unauthenticated).saying(MessageKey("sign-in-stale"));
    noted.err().unwrap_or_else(stale).again(sign_in_path(staff.site))
}

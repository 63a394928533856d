//! The Helpdesk site: its routes and pages.
//!
//! Its pages answer a form directly, because a redirect would have to store a temporary access code that is shown only
//! once.

mod approvals;
mod call;
mod operator;
mod own_actions;
mod pages;
mod search;
mod user_page;

use crate::extract::{CsrfCheckedForm, RequestContext};
use crate::routing;
use crate::staff::{self, StaffRoute};
use axum::extract::State;
use axum::routing::MethodRouter;
use http::Method;
use operator::OperatorRequest;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;

pub const ROUTES: &[StaffRoute] = &[
    StaffRoute::public(Method::GET, "/helpdesk/sign-in", || {
        routing::get(|State(app): State<App>, request: RequestContext| {
            staff::show_sign_in(app, request, Site::Helpdesk)
        })
    }),
    StaffRoute::public(Method::POST, "/helpdesk/sign-in", || {
        routing::post(
            |State(app): State<App>, request: RequestContext, CsrfCheckedForm(form): CsrfCheckedForm| {
                staff::submit_sign_in(app, request, form, Site::Helpdesk)
            },
        )
    }),
    StaffRoute::public(Method::GET, "/helpdesk/sign-in/factor", || routing::get(staff::factor::show_form)),
    StaffRoute::public(Method::POST, "/helpdesk/sign-in/factor", || {
        routing::post(staff::factor::submit_form)
    }),
    StaffRoute::public(Method::GET, "/helpdesk/sign-in/openid/{issuer}", || {
        routing::get(staff::openid::redirect_to_issuer)
    }),
    StaffRoute::public(Method::POST, "/helpdesk/sign-in/openid", || {
        routing::post(staff::openid::submit_callback)
    }),
    StaffRoute::public(Method::GET, "/helpdesk/sign-in/kerberos", || routing::get(staff::kerberos::sign_in)),
    StaffRoute::post("/helpdesk/sign-out", || {
        routing::post(
            |State(app): State<App>, request: RequestContext, CsrfCheckedForm(form): CsrfCheckedForm| {
                staff::sign_out(app, request, form, Site::Helpdesk)
            },
        )
    }),
    StaffRoute::get("/helpdesk/", || routing::get(search::show_search)),
    // A search is a POST, so that no name gets into a URL, the browser's history or a proxy's log.
    StaffRoute::post("/helpdesk/find", || routing::post(search::submit_search)),
    StaffRoute::get("/helpdesk/user/{user}", || routing::get(search::show_user)),
    StaffRoute::get("/helpdesk/recovery-codes", || routing::get(staff::factor::show_codes)),
    StaffRoute::get("/helpdesk/my-actions", || routing::get(own_actions::show_list)),
    StaffRoute::post("/helpdesk/verify", || routing::post(pages::verify_caller)),
    StaffRoute::get("/helpdesk/call/{user}", || routing::get(call::show_number)),
    StaffRoute::get(approvals::PAGE_PATH, || routing::get(approvals::show_list)),
    StaffRoute::get("/helpdesk/approvals/{request}", || routing::get(approvals::poll_own_request)),
    StaffRoute::post(approvals::PAGE_PATH, || routing::post(approvals::submit_decision)),
    StaffRoute::post("/helpdesk/answers", || routing::post(pages::show_answers)),
    StaffRoute::post("/helpdesk/workflow", || routing::post(pages::show_workflow)),
    StaffRoute::post("/helpdesk/workflow/run", || routing::post(pages::run_workflow)),
    StaffRoute::post("/helpdesk/unlock", || task_route(HelpdeskTask::UnlockProfile)),
    StaffRoute::post("/helpdesk/passcode", || task_route(HelpdeskTask::AssignPasscode)),
    StaffRoute::post("/helpdesk/withdraw-passcode", || routing::post(pages::withdraw_passcode)),
    StaffRoute::post("/helpdesk/reset", || task_route(HelpdeskTask::ResetPassword)),
    StaffRoute::post("/helpdesk/enforce-update", || task_route(HelpdeskTask::EnforceUpdate)),
    StaffRoute::post("/helpdesk/force-change", || task_route(HelpdeskTask::ForceChange)),
    StaffRoute::post("/helpdesk/unlock-account", || task_route(HelpdeskTask::UnlockAccount)),
    StaffRoute::post("/helpdesk/enable", || task_route(HelpdeskTask::EnableAccount)),
    StaffRoute::post("/helpdesk/first-password", || task_route(HelpdeskTask::SendFirstPasswordLink)),
    StaffRoute::post("/helpdesk/remove-method", || task_route(HelpdeskTask::RemoveMethod)),
];

fn task_route(task: HelpdeskTask) -> MethodRouter<App> {
    routing::post(move |context: OperatorRequest, CsrfCheckedForm(form): CsrfCheckedForm| {
        pages::submit_task(context, form, task)
    })
}

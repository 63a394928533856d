//! The Helpdesk site: its routes and pages.

mod operator;
mod pages;
mod search;

use crate::extract::{CsrfCheckedForm, RequestContext};
use crate::staff::{self, StaffRoute};
use axum::extract::State;
use axum::routing::{self, MethodRouter};
use http::Method;
use operator::OperatorRequest;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;

pub const ROUTES: &[StaffRoute] = &[
    StaffRoute::open(Method::GET, "/helpdesk/sign-in", || {
        routing::get(|State(app): State<App>, visit: RequestContext| {
            staff::show_sign_in(app, visit, Site::Helpdesk)
        })
    }),
    StaffRoute::open(Method::POST, "/helpdesk/sign-in", || {
        routing::post(
            |State(app): State<App>, visit: RequestContext, CsrfCheckedForm(form): CsrfCheckedForm| {
                staff::sign_in(app, visit, form, Site::Helpdesk)
            },
        )
    }),
    StaffRoute::open(Method::GET, "/helpdesk/sign-in/factor", || routing::get(staff::factor::show)),
    StaffRoute::open(Method::POST, "/helpdesk/sign-in/factor", || routing::post(staff::factor::submit)),
    StaffRoute::open(Method::GET, "/helpdesk/sign-in/openid/{issuer}", || routing::get(staff::openid::leave)),
    StaffRoute::open(Method::POST, "/helpdesk/sign-in/openid", || routing::post(staff::openid::arrive)),
    StaffRoute::open(Method::GET, "/helpdesk/sign-in/kerberos", || routing::get(staff::kerberos::sign_in)),
    StaffRoute::post("/helpdesk/sign-out", || {
        routing::post(
            |State(app): State<App>, visit: RequestContext, CsrfCheckedForm(form): CsrfCheckedForm| {
                staff::sign_out(app, visit, form, Site::Helpdesk)
            },
        )
    }),
    StaffRoute::get("/helpdesk/", || routing::get(search::start)),
    // A search is a POST, so that no name gets into a URL, the browser's history or a proxy's log.
    StaffRoute::post("/helpdesk/find", || routing::post(search::find)),
    StaffRoute::get("/helpdesk/user/{user}", || routing::get(search::open)),
    StaffRoute::post("/helpdesk/verify", || routing::post(pages::verify)),
    StaffRoute::post("/helpdesk/answers", || routing::post(pages::show_answers)),
    StaffRoute::post("/helpdesk/workflow", || routing::post(pages::show_workflow)),
    StaffRoute::post("/helpdesk/workflow/run", || routing::post(pages::run_workflow)),
    StaffRoute::post("/helpdesk/unlock", || task(HelpdeskTask::UnlockProfile)),
    StaffRoute::post("/helpdesk/passcode", || task(HelpdeskTask::AssignPasscode)),
    StaffRoute::post("/helpdesk/withdraw-passcode", || routing::post(pages::withdraw_passcode)),
    StaffRoute::post("/helpdesk/reset", || task(HelpdeskTask::ResetPassword)),
    StaffRoute::post("/helpdesk/enforce-update", || task(HelpdeskTask::EnforceUpdate)),
    StaffRoute::post("/helpdesk/force-change", || task(HelpdeskTask::ForceChange)),
    StaffRoute::post("/helpdesk/unlock-account", || task(HelpdeskTask::UnlockAccount)),
    StaffRoute::post("/helpdesk/enable", || task(HelpdeskTask::EnableAccount)),
    StaffRoute::post("/helpdesk/first-password", || task(HelpdeskTask::SendFirstPasswordLink)),
    StaffRoute::post("/helpdesk/remove-method", || task(HelpdeskTask::RemoveMethod)),
];

fn task(task: HelpdeskTask) -> MethodRouter<App> {
    routing::post(move |context: OperatorRequest, CsrfCheckedForm(form): CsrfCheckedForm| {
        pages::act(context, form, task)
    })
}

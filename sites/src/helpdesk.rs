//! The Helpdesk site: its routes and pages.

mod operator;
mod pages;
mod search;

use crate::extract::{Checked, Visit};
use crate::staff::{self, Route};
use axum::extract::State;
use axum::routing::{self, MethodRouter};
use http::Method;
use operator::OperatorRequest;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;

pub const ROUTES: &[Route] = &[
    Route::open(Method::GET, "/helpdesk/sign-in", || {
        routing::get(|State(app): State<App>, visit: Visit| staff::show_sign_in(app, visit, Site::Helpdesk))
    }),
    Route::open(Method::POST, "/helpdesk/sign-in", || {
        routing::post(|State(app): State<App>, visit: Visit, Checked(form): Checked| {
            staff::sign_in(app, visit, form, Site::Helpdesk)
        })
    }),
    Route::open(Method::GET, "/helpdesk/sign-in/factor", || routing::get(staff::factor::show)),
    Route::open(Method::POST, "/helpdesk/sign-in/factor", || routing::post(staff::factor::submit)),
    Route::open(Method::GET, "/helpdesk/sign-in/openid/{issuer}", || routing::get(staff::openid::leave)),
    Route::open(Method::POST, "/helpdesk/sign-in/openid", || routing::post(staff::openid::arrive)),
    Route::open(Method::GET, "/helpdesk/sign-in/kerberos", || routing::get(staff::kerberos::sign_in)),
    Route::post("/helpdesk/sign-out", || {
        routing::post(|State(app): State<App>, visit: Visit, Checked(form): Checked| {
            staff::sign_out(app, visit, form, Site::Helpdesk)
        })
    }),
    Route::get("/helpdesk/", || routing::get(search::start)),
    // A search is a POST, so that no name gets into a URL, the browser's history or a proxy's log.
    Route::post("/helpdesk/find", || routing::post(search::find)),
    Route::get("/helpdesk/user/{user}", || routing::get(search::open)),
    Route::post("/helpdesk/verify", || routing::post(pages::verify)),
    Route::post("/helpdesk/answers", || routing::post(pages::show_answers)),
    Route::post("/helpdesk/workflow", || routing::post(pages::show_workflow)),
    Route::post("/helpdesk/workflow/run", || routing::post(pages::run_workflow)),
    Route::post("/helpdesk/unlock", || task(HelpdeskTask::UnlockProfile)),
    Route::post("/helpdesk/passcode", || task(HelpdeskTask::AssignPasscode)),
    Route::post("/helpdesk/withdraw-passcode", || routing::post(pages::withdraw_passcode)),
    Route::post("/helpdesk/reset", || task(HelpdeskTask::ResetPassword)),
    Route::post("/helpdesk/enforce-update", || task(HelpdeskTask::EnforceUpdate)),
    Route::post("/helpdesk/force-change", || task(HelpdeskTask::ForceChange)),
    Route::post("/helpdesk/unlock-account", || task(HelpdeskTask::UnlockAccount)),
    Route::post("/helpdesk/enable", || task(HelpdeskTask::EnableAccount)),
    Route::post("/helpdesk/first-password", || task(HelpdeskTask::SendFirstPasswordLink)),
    Route::post("/helpdesk/remove-method", || task(HelpdeskTask::RemoveMethod)),
];

fn task(task: HelpdeskTask) -> MethodRouter<App> {
    routing::post(move |context: OperatorRequest, Checked(form): Checked| pages::act(context, form, task))
}

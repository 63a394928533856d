//! The Admin site: shows the state of the cluster and edits the realm's configuration.
//!
//! Invariants: every edit names the revision that it is based on. An edit of an older revision is merged with the later
//! ones. If they changed the same field, it is refused and both versions are shown side by side. All problems are shown
//! at once, each beside its field. The passwords of access accounts can be entered but never read. The site must not
//! know Raft or LDAP, and knows of sessions only who is signed in.

mod audit;
mod breach;
pub(crate) mod bundles;
pub mod cluster;
mod context;
mod dashboard;
pub mod designer;
pub mod directory;
mod factors;
pub mod form;
pub(crate) mod fuzzing;
pub mod general;
mod history;
mod languages;
mod mail;
pub mod manual;
pub mod passwords;
pub mod policy;
mod reports;
pub mod roles;
mod scripts;
mod search;
mod setup;
mod shortcuts;
mod tasks;
pub(crate) mod tokens;
mod users;
mod webhooks;

use crate::extract::{Checked, Visit};
use crate::staff::{self, Route};
use crate::view::navigation::{Icon, MenuSection, SiteMap};
use axum::extract::State;
use axum::routing;
use cluster::node_url;
use directory::{connections, legacy};
use factors::{passcode, trial};
use form::lookup;
use general::looks;
use http::Method;
use mail::mail_texts;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::setup::PATH as SETUP;
use passquorum_sites_engine::staff::permission::Permission;
use policy::{policy_list, questions, workflows};

const LOOKS: &str = "/admin/looks";

const MENU: &[MenuSection] = &[
    MenuSection { label: "Dashboard", icon: Icon::PANELS, pages: &[("/admin/", "Dashboard")] },
    MenuSection {
        label: "Users",
        icon: Icon::PERSON,
        pages: &[(users::PART, "Find a user"), (breach::PART, "After a breach")],
    },
    MenuSection {
        label: "Self-service",
        icon: Icon::KEY,
        pages: &[
            ("/admin/policies", "Policies"),
            (passwords::PART, "Passwords"),
            (factors::PART, "Factors"),
            ("/admin/scripts", "Scripts"),
        ],
    },
    MenuSection {
        label: "Reporting",
        icon: Icon::CHART,
        pages: &[(reports::PART, "Reports"), ("/admin/audit", "Audit"), ("/admin/history", "History")],
    },
    MenuSection {
        label: "Connections",
        icon: Icon::PLUG,
        pages: &[
            ("/admin/connections", "Domains"),
            ("/admin/mail", "Email"),
            ("/admin/webhooks", "Webhooks"),
            ("/admin/directory", "Legacy clients"),
        ],
    },
    MenuSection {
        label: "Access",
        icon: Icon::SHIELD,
        pages: &[("/admin/roles", "Roles"), (tokens::PART, "Tokens")],
    },
    MenuSection { label: "Cluster", icon: Icon::SERVERS, pages: &[(cluster::PART, "Cluster")] },
    MenuSection {
        label: "Settings",
        icon: Icon::SLIDERS,
        pages: &[
            ("/admin/general", "General"),
            (LOOKS, "Appearance"),
            (languages::PART, "Languages"),
            ("/admin/tasks", "Tasks"),
        ],
    },
];

/// The pages of the site.
static MAP: SiteMap = SiteMap {
    sections: MENU,
    is_open: |method, address, rights| staff::is_open(ROUTES, method, address, rights),
};

/// Every route of the site, with the permission that it needs.
pub const ROUTES: &[Route] = &[
    Route::open(Method::GET, "/admin/sign-in", || {
        routing::get(|State(app): State<App>, visit: Visit| staff::show_sign_in(app, visit, Site::Admin))
    }),
    Route::open(Method::POST, "/admin/sign-in", || {
        routing::post(|State(app): State<App>, visit: Visit, Checked(form): Checked| {
            staff::sign_in(app, visit, form, Site::Admin)
        })
    }),
    Route::open(Method::GET, "/admin/sign-in/factor", || routing::get(staff::factor::show)),
    Route::open(Method::POST, "/admin/sign-in/factor", || routing::post(staff::factor::submit)),
    Route::open(Method::GET, "/admin/sign-in/openid/{issuer}", || routing::get(staff::openid::leave)),
    Route::open(Method::POST, "/admin/sign-in/openid", || routing::post(staff::openid::arrive)),
    Route::open(Method::GET, "/admin/sign-in/kerberos", || routing::get(staff::kerberos::sign_in)),
    Route::open(Method::GET, SETUP, || routing::get(setup::show)),
    Route::open(Method::POST, SETUP, || routing::post(setup::submit)),
    Route::open(Method::POST, "/admin/setup/lookup", || routing::post(setup::suggest)),
    Route::get(setup::finish::PATH, || routing::get(setup::finish::show)).takes(Permission::Administer),
    Route::post(setup::finish::PATH, || routing::post(setup::finish::check)).takes(Permission::Administer),
    Route::post("/admin/sign-out", || {
        routing::post(|State(app): State<App>, visit: Visit, Checked(form): Checked| {
            staff::sign_out(app, visit, form, Site::Admin)
        })
    })
    .takes(Permission::Enter),
    Route::get("/admin/", || routing::get(dashboard::page)).takes(Permission::Enter),
    Route::get(reports::PART, || routing::get(reports::list)).takes(Permission::SeeAudit),
    Route::get(reports::SHOW, || routing::get(reports::show)).takes(Permission::SeeAudit),
    Route::post(reports::SHOW, || routing::post(reports::send)).takes(Permission::SeeAudit),
    Route::get(reports::settings::PATH, || routing::get(reports::settings::show))
        .takes(Permission::SeeSettings),
    Route::post(reports::settings::PATH, || routing::post(reports::settings::save))
        .takes(Permission::Administer),
    Route::get(cluster::PART, || routing::get(cluster::page)).takes(Permission::Enter),
    Route::get("/admin/cluster", || routing::get(cluster::fragment)).takes(Permission::Enter),
    Route::get("/admin/instances", || routing::get(cluster::page)).takes(Permission::Enter),
    Route::get("/admin/instances/{id}", || routing::get(node_url::show))
        .takes(Permission::Administer)
        .fresh(),
    Route::post("/admin/instances/{id}", || routing::post(node_url::change))
        .takes(Permission::Administer)
        .fresh(),
    Route::get("/admin/policies", || routing::get(policy_list::list)).takes(Permission::SeePolicies),
    Route::get("/admin/policies/new", || routing::get(policy::new)).takes(Permission::Administer),
    Route::get("/admin/policies/{id}", || routing::get(policy::show)).takes(Permission::SeePolicy),
    Route::post("/admin/policies/{id}", || routing::post(policy::save)).takes(Permission::EditPolicy),
    Route::get(users::PART, || routing::get(users::start)).takes(Permission::SeeSettings),
    Route::post(users::PART, || routing::post(users::find)).takes(Permission::SeeSettings),
    Route::post("/admin/users/forget-claim", || routing::post(users::forget_claim))
        .takes(Permission::Administer)
        .fresh(),
    Route::post("/admin/policies/explain", || routing::post(users::find)).takes(Permission::SeeSettings),
    Route::post("/admin/policies/{id}/earlier", || routing::post(policy_list::earlier))
        .takes(Permission::Administer),
    Route::post("/admin/policies/{id}/later", || routing::post(policy_list::later))
        .takes(Permission::Administer),
    Route::post("/admin/policies/{id}/clone", || routing::post(policy_list::clone))
        .takes(Permission::Administer),
    Route::post("/admin/policies/{id}/remove", || routing::post(policy::remove))
        .takes(Permission::Administer),
    Route::post("/admin/policies/{id}/count", || routing::post(policy_list::count))
        .takes(Permission::SeePolicy),
    Route::get("/admin/policies/{id}/questions", || routing::get(questions::list))
        .takes(Permission::SeePolicy),
    Route::post("/admin/policies/{id}/questions", || routing::post(questions::add))
        .takes(Permission::EditPolicy),
    Route::post("/admin/policies/{id}/questions/{question}", || routing::post(questions::change))
        .takes(Permission::EditPolicy),
    Route::post("/admin/policies/{id}/questions/{question}/remove", || routing::post(questions::remove))
        .takes(Permission::EditPolicy),
    Route::get("/admin/policies/{id}/workflows", || routing::get(workflows::list))
        .takes(Permission::SeePolicy),
    Route::get("/admin/policies/{id}/workflows/new", || routing::get(designer::new))
        .takes(Permission::EditPolicy),
    Route::post("/admin/policies/{id}/workflows/export", || routing::post(bundles::export))
        .takes(Permission::EditPolicy),
    Route::get("/admin/policies/{id}/workflows/import", || routing::get(bundles::show))
        .takes(Permission::EditPolicy),
    Route::post("/admin/policies/{id}/workflows/import", || routing::post(bundles::import))
        .takes(Permission::EditPolicy),
    Route::get("/admin/policies/{id}/workflows/{workflow}", || routing::get(designer::show))
        .takes(Permission::SeePolicy),
    Route::post("/admin/policies/{id}/workflows/{workflow}", || routing::post(designer::press))
        .takes(Permission::EditPolicy),
    Route::post("/admin/policies/{id}/workflows/{workflow}/remove", || routing::post(workflows::remove))
        .takes(Permission::EditPolicy),
    Route::get(passwords::PART, || routing::get(passwords::overview)).takes(Permission::SeeSettings),
    Route::post("/admin/passwords/explain", || routing::post(passwords::of_user))
        .takes(Permission::SeeSettings),
    Route::get(passwords::policy::NEW, || routing::get(passwords::policy::new)).takes(Permission::Administer),
    Route::get("/admin/passwords/policies/{id}", || routing::get(passwords::policy::show))
        .takes(Permission::SeeSettings),
    Route::post("/admin/passwords/policies/{id}", || routing::post(passwords::policy::save))
        .takes(Permission::Administer),
    Route::post("/admin/passwords/policies/{id}/remove", || routing::post(passwords::policy::remove))
        .takes(Permission::Administer),
    Route::get(passwords::word_lists::PATH, || routing::get(passwords::word_lists::show))
        .takes(Permission::SeeSettings),
    Route::post(passwords::word_lists::PATH, || routing::post(passwords::word_lists::save))
        .takes(Permission::Administer),
    Route::get(passwords::controllers::PATH, || routing::get(passwords::controllers::show))
        .takes(Permission::SeeSettings),
    Route::post(passwords::controllers::PATH, || routing::post(passwords::controllers::save))
        .takes(Permission::Administer),
    Route::get("/admin/passwords/systems/{id}", || routing::get(passwords::systems::show))
        .takes(Permission::SeeSettings)
        .fresh(),
    Route::post("/admin/passwords/systems/{id}", || routing::post(passwords::systems::save))
        .takes(Permission::Administer)
        .fresh(),
    Route::post("/admin/passwords/systems/{id}/remove", || routing::post(passwords::systems::remove))
        .takes(Permission::Administer)
        .fresh(),
    Route::post("/admin/passwords/check-system", || routing::post(passwords::check_system))
        .takes(Permission::Administer),
    Route::get("/admin/scripts", || routing::get(scripts::page)).takes(Permission::SeePolicies),
    Route::get("/admin/connections", || routing::get(connections::list)).takes(Permission::SeeSettings),
    Route::get("/admin/connections/new", || routing::get(connections::new))
        .takes(Permission::Administer)
        .fresh(),
    Route::get("/admin/connections/{id}", || routing::get(connections::show))
        .takes(Permission::SeeSettings)
        .fresh(),
    Route::post("/admin/connections/{id}", || routing::post(connections::save))
        .takes(Permission::Administer)
        .fresh(),
    Route::post("/admin/connections/{id}/test", || routing::post(connections::test))
        .takes(Permission::Administer)
        .fresh(),
    Route::post("/admin/connections/{id}/remove", || routing::post(connections::remove))
        .takes(Permission::Administer)
        .fresh(),
    Route::get("/admin/directory", || routing::get(legacy::page)).takes(Permission::SeeSettings),
    Route::post("/admin/directory/remove", || routing::post(legacy::remove))
        .takes(Permission::Administer)
        .fresh(),
    Route::post("/admin/directory/rebuild", || routing::post(legacy::rebuild))
        .takes(Permission::Administer)
        .fresh(),
    Route::get("/admin/general", || routing::get(general::show)).takes(Permission::SeeSettings),
    Route::post("/admin/general", || routing::post(general::save)).takes(Permission::Administer),
    Route::get(passcode::PATH, || routing::get(passcode::show)).takes(Permission::Administer).fresh(),
    Route::post(passcode::PATH, || routing::post(passcode::assign)).takes(Permission::Administer).fresh(),
    Route::get(trial::PATH, || routing::get(trial::show)).takes(Permission::Administer).fresh(),
    Route::post(trial::PATH, || routing::post(trial::submit)).takes(Permission::Administer).fresh(),
    Route::get(LOOKS, || routing::get(looks::show)).takes(Permission::SeeSettings),
    Route::post(LOOKS, || routing::post(looks::save)).takes(Permission::Administer),
    Route::get("/admin/roles", || routing::get(roles::show)).takes(Permission::SeeSettings).fresh(),
    Route::post("/admin/roles", || routing::post(roles::save)).takes(Permission::Administer).fresh(),
    Route::get(factors::PART, || routing::get(factors::overview)).takes(Permission::SeeSettings),
    Route::get("/admin/factors/{id}", || routing::get(factors::show)).takes(Permission::SeeSettings).fresh(),
    Route::post("/admin/factors/{id}", || routing::post(factors::save)).takes(Permission::Administer).fresh(),
    Route::post("/admin/factors/{id}/remove", || routing::post(factors::remove))
        .takes(Permission::Administer)
        .fresh(),
    Route::get("/admin/mail", || routing::get(mail::show)).takes(Permission::SeeSettings),
    Route::post("/admin/mail", || routing::post(mail::save)).takes(Permission::Administer),
    Route::post("/admin/mail/test", || routing::post(mail::test)).takes(Permission::Administer),
    Route::get(mail::queue::QUEUE, || routing::get(mail::queue::show)).takes(Permission::SeeSettings),
    Route::post("/admin/mail/queue/retry", || routing::post(mail::queue::retry))
        .takes(Permission::Administer),
    Route::get(languages::PART, || routing::get(languages::show)).takes(Permission::SeeSettings),
    Route::post(languages::PART, || routing::post(languages::save)).takes(Permission::Administer),
    Route::get("/admin/languages/{language}", || routing::get(languages::texts::list))
        .takes(Permission::SeeSettings),
    Route::get("/admin/languages/{language}/texts/{key}", || routing::get(languages::texts::show))
        .takes(Permission::SeeSettings),
    Route::post("/admin/languages/{language}/texts/{key}", || routing::post(languages::texts::save))
        .takes(Permission::Administer),
    Route::get("/admin/languages/{language}/download", || routing::get(languages::file::download))
        .takes(Permission::SeeSettings),
    Route::get("/admin/languages/{language}/upload", || routing::get(languages::file::show))
        .takes(Permission::SeeSettings),
    Route::post("/admin/languages/{language}/upload", || routing::post(languages::file::save))
        .takes(Permission::Administer),
    Route::get("/admin/mail/texts", || routing::get(mail_texts::list)).takes(Permission::SeeSettings),
    Route::get("/admin/mail/texts/{template}/{language}", || routing::get(mail_texts::show))
        .takes(Permission::SeeSettings),
    Route::post("/admin/mail/texts/{template}/{language}", || routing::post(mail_texts::save))
        .takes(Permission::Administer),
    Route::post("/admin/mail/texts/{template}/{language}/remove", || routing::post(mail_texts::remove))
        .takes(Permission::Administer),
    Route::get("/admin/webhooks", || routing::get(webhooks::show)).takes(Permission::Administer),
    Route::post("/admin/webhooks", || routing::post(webhooks::save)).takes(Permission::Administer),
    Route::get(tokens::PART, || routing::get(tokens::list)).takes(Permission::Administer).fresh(),
    Route::post(tokens::PART, || routing::post(tokens::create)).takes(Permission::Administer).fresh(),
    Route::post("/admin/tokens/{id}/revoke", || routing::post(tokens::revoke))
        .takes(Permission::Administer)
        .fresh(),
    Route::get("/admin/tasks", || routing::get(tasks::page)).takes(Permission::SeeSettings),
    Route::post("/admin/tasks/run", || routing::post(tasks::run)).takes(Permission::Administer).fresh(),
    Route::get(breach::PART, || routing::get(breach::show)).takes(Permission::Respond).fresh(),
    Route::post(breach::PART, || routing::post(breach::submit)).takes(Permission::Respond).fresh(),
    Route::get("/admin/breach/{id}", || routing::get(breach::task::show)).takes(Permission::Respond),
    Route::get("/admin/breach/{id}/progress", || routing::get(breach::task::progress))
        .takes(Permission::Respond),
    Route::post("/admin/breach/{id}/approve", || routing::post(breach::task::approve))
        .takes(Permission::Administer)
        .fresh(),
    Route::post("/admin/breach/{id}/stop", || routing::post(breach::task::stop)).takes(Permission::Respond),
    Route::get("/admin/history", || routing::get(history::list)).takes(Permission::SeeHistory),
    Route::get("/admin/history/{id}", || routing::get(history::show)).takes(Permission::SeeHistory),
    Route::post("/admin/history/{id}/rollback", || routing::post(history::roll_back))
        .takes(Permission::TakeBack)
        .fresh(),
    Route::get("/admin/history/{id}/undo", || routing::get(history::show_undo))
        .takes(Permission::SeeHistory)
        .fresh(),
    Route::post("/admin/history/{id}/undo", || routing::post(history::undo))
        .takes(Permission::TakeBack)
        .fresh(),
    Route::get("/admin/manual/{picture}", || routing::get(manual::picture)).takes(Permission::Enter),
    Route::get("/admin/manual", || routing::get(manual::page)).takes(Permission::Enter),
    Route::post("/admin/lookup", || routing::post(lookup::suggest)).takes(Permission::LookUp),
    Route::post("/admin/policies/{id}/lookup", || routing::post(lookup::suggest))
        .takes(Permission::EditPolicy),
    Route::get("/admin/search", || routing::get(search::page)).takes(Permission::SeePolicies),
    Route::get("/admin/audit", || routing::get(audit::page)).takes(Permission::SeeAudit),
    // A POST, so that no user name appears in a URL.
    Route::post("/admin/audit", || routing::post(audit::find)).takes(Permission::SeeAudit),
];

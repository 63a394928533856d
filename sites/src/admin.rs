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

use crate::extract::{CsrfCheckedForm, RequestContext};
use crate::staff::{self, StaffRoute};
use crate::view::navigation::{Icon, MenuSection, SiteMap};
use axum::extract::State;
use axum::routing;
use cluster::node_url;
use directory::{connections, legacy};
use factors::{passcode, test_page};
use form::lookup;
use general::branding;
use http::Method;
use mail::email_texts;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::setup::SETUP_PATH as SETUP;
use passquorum_sites_engine::staff::permission::Permission;
use policy::{policy_list, questions, workflows};

const BRANDING_PATH: &str = "/admin/looks";

const MENU_SECTIONS: &[MenuSection] = &[
    MenuSection { label: "Dashboard", icon: Icon::PANELS, pages: &[("/admin/", "Dashboard")] },
    MenuSection {
        label: "Users",
        icon: Icon::PERSON,
        pages: &[(users::PAGE_PATH, "Find a user"), (breach::PAGE_PATH, "After a breach")],
    },
    MenuSection {
        label: "Self-service",
        icon: Icon::KEY,
        pages: &[
            ("/admin/policies", "Policies"),
            (passwords::PAGE_PATH, "Passwords"),
            (factors::PAGE_PATH, "Factors"),
            ("/admin/scripts", "Scripts"),
        ],
    },
    MenuSection {
        label: "Reporting",
        icon: Icon::CHART,
        pages: &[(reports::PAGE_PATH, "Reports"), ("/admin/audit", "Audit"), ("/admin/history", "History")],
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
        pages: &[("/admin/roles", "Roles"), (tokens::PAGE_PATH, "Tokens")],
    },
    MenuSection { label: "Cluster", icon: Icon::SERVERS, pages: &[(cluster::PAGE_PATH, "Cluster")] },
    MenuSection {
        label: "Settings",
        icon: Icon::SLIDERS,
        pages: &[
            ("/admin/general", "General"),
            (BRANDING_PATH, "Appearance"),
            (languages::PAGE_PATH, "Languages"),
            ("/admin/tasks", "Tasks"),
        ],
    },
];

/// The pages of the site.
static SITE_MAP: SiteMap = SiteMap {
    sections: MENU_SECTIONS,
    is_open: |method, address, rights| staff::is_open(ROUTES, method, address, rights),
};

/// Every route of the site, with the permission that it needs.
pub const ROUTES: &[StaffRoute] = &[
    StaffRoute::open(Method::GET, "/admin/sign-in", || {
        routing::get(|State(app): State<App>, visit: RequestContext| {
            staff::show_sign_in(app, visit, Site::Admin)
        })
    }),
    StaffRoute::open(Method::POST, "/admin/sign-in", || {
        routing::post(
            |State(app): State<App>, visit: RequestContext, CsrfCheckedForm(form): CsrfCheckedForm| {
                staff::sign_in(app, visit, form, Site::Admin)
            },
        )
    }),
    StaffRoute::open(Method::GET, "/admin/sign-in/factor", || routing::get(staff::factor::show)),
    StaffRoute::open(Method::POST, "/admin/sign-in/factor", || routing::post(staff::factor::submit)),
    StaffRoute::open(Method::GET, "/admin/sign-in/openid/{issuer}", || routing::get(staff::openid::leave)),
    StaffRoute::open(Method::POST, "/admin/sign-in/openid", || routing::post(staff::openid::arrive)),
    StaffRoute::open(Method::GET, "/admin/sign-in/kerberos", || routing::get(staff::kerberos::sign_in)),
    StaffRoute::open(Method::GET, SETUP, || routing::get(setup::show)),
    StaffRoute::open(Method::POST, SETUP, || routing::post(setup::submit)),
    StaffRoute::open(Method::POST, "/admin/setup/lookup", || routing::post(setup::suggest)),
    StaffRoute::get(setup::finish::PAGE_PATH, || routing::get(setup::finish::show))
        .takes(Permission::Administer),
    StaffRoute::post(setup::finish::PAGE_PATH, || routing::post(setup::finish::check))
        .takes(Permission::Administer),
    StaffRoute::post("/admin/sign-out", || {
        routing::post(
            |State(app): State<App>, visit: RequestContext, CsrfCheckedForm(form): CsrfCheckedForm| {
                staff::sign_out(app, visit, form, Site::Admin)
            },
        )
    })
    .takes(Permission::Enter),
    StaffRoute::get("/admin/", || routing::get(dashboard::page)).takes(Permission::Enter),
    StaffRoute::get(reports::PAGE_PATH, || routing::get(reports::list)).takes(Permission::ViewAudit),
    StaffRoute::get(reports::REPORT_PATH, || routing::get(reports::show)).takes(Permission::ViewAudit),
    StaffRoute::post(reports::REPORT_PATH, || routing::post(reports::send)).takes(Permission::ViewAudit),
    StaffRoute::get(reports::settings::PAGE_PATH, || routing::get(reports::settings::show))
        .takes(Permission::ViewSettings),
    StaffRoute::post(reports::settings::PAGE_PATH, || routing::post(reports::settings::save))
        .takes(Permission::Administer),
    StaffRoute::get(cluster::PAGE_PATH, || routing::get(cluster::page)).takes(Permission::Enter),
    StaffRoute::get("/admin/cluster", || routing::get(cluster::fragment)).takes(Permission::Enter),
    StaffRoute::get("/admin/instances", || routing::get(cluster::page)).takes(Permission::Enter),
    StaffRoute::get("/admin/instances/{id}", || routing::get(node_url::show))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/instances/{id}", || routing::post(node_url::change))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::get("/admin/policies", || routing::get(policy_list::list)).takes(Permission::ViewPolicies),
    StaffRoute::get("/admin/policies/new", || routing::get(policy::new)).takes(Permission::Administer),
    StaffRoute::get("/admin/policies/{id}", || routing::get(policy::show)).takes(Permission::ViewPolicy),
    StaffRoute::post("/admin/policies/{id}", || routing::post(policy::save)).takes(Permission::EditPolicy),
    StaffRoute::get(users::PAGE_PATH, || routing::get(users::start)).takes(Permission::ViewSettings),
    StaffRoute::post(users::PAGE_PATH, || routing::post(users::find)).takes(Permission::ViewSettings),
    StaffRoute::post("/admin/users/forget-claim", || routing::post(users::forget_claim))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/policies/explain", || routing::post(users::find))
        .takes(Permission::ViewSettings),
    StaffRoute::post("/admin/policies/{id}/earlier", || routing::post(policy_list::earlier))
        .takes(Permission::Administer),
    StaffRoute::post("/admin/policies/{id}/later", || routing::post(policy_list::later))
        .takes(Permission::Administer),
    StaffRoute::post("/admin/policies/{id}/clone", || routing::post(policy_list::clone))
        .takes(Permission::Administer),
    StaffRoute::post("/admin/policies/{id}/remove", || routing::post(policy::remove))
        .takes(Permission::Administer),
    StaffRoute::post("/admin/policies/{id}/count", || routing::post(policy_list::count))
        .takes(Permission::ViewPolicy),
    StaffRoute::get("/admin/policies/{id}/questions", || routing::get(questions::list))
        .takes(Permission::ViewPolicy),
    StaffRoute::post("/admin/policies/{id}/questions", || routing::post(questions::add))
        .takes(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/questions/{question}", || routing::post(questions::change))
        .takes(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/questions/{question}/remove", || routing::post(questions::remove))
        .takes(Permission::EditPolicy),
    StaffRoute::get("/admin/policies/{id}/workflows", || routing::get(workflows::list))
        .takes(Permission::ViewPolicy),
    StaffRoute::get("/admin/policies/{id}/workflows/new", || routing::get(designer::new))
        .takes(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/workflows/export", || routing::post(bundles::export))
        .takes(Permission::EditPolicy),
    StaffRoute::get("/admin/policies/{id}/workflows/import", || routing::get(bundles::show))
        .takes(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/workflows/import", || routing::post(bundles::import))
        .takes(Permission::EditPolicy),
    StaffRoute::get("/admin/policies/{id}/workflows/{workflow}", || routing::get(designer::show))
        .takes(Permission::ViewPolicy),
    StaffRoute::post("/admin/policies/{id}/workflows/{workflow}", || routing::post(designer::press))
        .takes(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/workflows/{workflow}/remove", || routing::post(workflows::remove))
        .takes(Permission::EditPolicy),
    StaffRoute::get(passwords::PAGE_PATH, || routing::get(passwords::overview))
        .takes(Permission::ViewSettings),
    StaffRoute::post("/admin/passwords/explain", || routing::post(passwords::of_user))
        .takes(Permission::ViewSettings),
    StaffRoute::get(passwords::policy::NEW_POLICY_PATH, || routing::get(passwords::policy::new))
        .takes(Permission::Administer),
    StaffRoute::get("/admin/passwords/policies/{id}", || routing::get(passwords::policy::show))
        .takes(Permission::ViewSettings),
    StaffRoute::post("/admin/passwords/policies/{id}", || routing::post(passwords::policy::save))
        .takes(Permission::Administer),
    StaffRoute::post("/admin/passwords/policies/{id}/remove", || routing::post(passwords::policy::remove))
        .takes(Permission::Administer),
    StaffRoute::get(passwords::word_lists::WORD_LISTS_PATH, || routing::get(passwords::word_lists::show))
        .takes(Permission::ViewSettings),
    StaffRoute::post(passwords::word_lists::WORD_LISTS_PATH, || routing::post(passwords::word_lists::save))
        .takes(Permission::Administer),
    StaffRoute::get(passwords::controllers::CONTROLLERS_PATH, || routing::get(passwords::controllers::show))
        .takes(Permission::ViewSettings),
    StaffRoute::post(passwords::controllers::CONTROLLERS_PATH, || {
        routing::post(passwords::controllers::save)
    })
    .takes(Permission::Administer),
    StaffRoute::get("/admin/passwords/systems/{id}", || routing::get(passwords::systems::show))
        .takes(Permission::ViewSettings)
        .fresh(),
    StaffRoute::post("/admin/passwords/systems/{id}", || routing::post(passwords::systems::save))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/passwords/systems/{id}/remove", || routing::post(passwords::systems::remove))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/passwords/check-system", || routing::post(passwords::check_system))
        .takes(Permission::Administer),
    StaffRoute::get("/admin/scripts", || routing::get(scripts::page)).takes(Permission::ViewPolicies),
    StaffRoute::get("/admin/connections", || routing::get(connections::list)).takes(Permission::ViewSettings),
    StaffRoute::get("/admin/connections/new", || routing::get(connections::new))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::get("/admin/connections/{id}", || routing::get(connections::show))
        .takes(Permission::ViewSettings)
        .fresh(),
    StaffRoute::post("/admin/connections/{id}", || routing::post(connections::save))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/connections/{id}/test", || routing::post(connections::test))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/connections/{id}/remove", || routing::post(connections::remove))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::get("/admin/directory", || routing::get(legacy::page)).takes(Permission::ViewSettings),
    StaffRoute::post("/admin/directory/remove", || routing::post(legacy::remove))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/directory/rebuild", || routing::post(legacy::rebuild))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::get("/admin/general", || routing::get(general::show)).takes(Permission::ViewSettings),
    StaffRoute::post("/admin/general", || routing::post(general::save)).takes(Permission::Administer),
    StaffRoute::get(passcode::PAGE_PATH, || routing::get(passcode::show))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post(passcode::PAGE_PATH, || routing::post(passcode::assign))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::get(test_page::PAGE_PATH, || routing::get(test_page::show))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post(test_page::PAGE_PATH, || routing::post(test_page::submit))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::get(BRANDING_PATH, || routing::get(branding::show)).takes(Permission::ViewSettings),
    StaffRoute::post(BRANDING_PATH, || routing::post(branding::save)).takes(Permission::Administer),
    StaffRoute::get("/admin/roles", || routing::get(roles::show)).takes(Permission::ViewSettings).fresh(),
    StaffRoute::post("/admin/roles", || routing::post(roles::save)).takes(Permission::Administer).fresh(),
    StaffRoute::get(factors::PAGE_PATH, || routing::get(factors::overview)).takes(Permission::ViewSettings),
    StaffRoute::get("/admin/factors/{id}", || routing::get(factors::show))
        .takes(Permission::ViewSettings)
        .fresh(),
    StaffRoute::post("/admin/factors/{id}", || routing::post(factors::save))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/factors/{id}/remove", || routing::post(factors::remove))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::get("/admin/mail", || routing::get(mail::show)).takes(Permission::ViewSettings),
    StaffRoute::post("/admin/mail", || routing::post(mail::save)).takes(Permission::Administer),
    StaffRoute::post("/admin/mail/test", || routing::post(mail::test)).takes(Permission::Administer),
    StaffRoute::get(mail::queue::QUEUE_PATH, || routing::get(mail::queue::show))
        .takes(Permission::ViewSettings),
    StaffRoute::post("/admin/mail/queue/retry", || routing::post(mail::queue::retry))
        .takes(Permission::Administer),
    StaffRoute::get(languages::PAGE_PATH, || routing::get(languages::show)).takes(Permission::ViewSettings),
    StaffRoute::post(languages::PAGE_PATH, || routing::post(languages::save)).takes(Permission::Administer),
    StaffRoute::get("/admin/languages/{language}", || routing::get(languages::texts::list))
        .takes(Permission::ViewSettings),
    StaffRoute::get("/admin/languages/{language}/texts/{key}", || routing::get(languages::texts::show))
        .takes(Permission::ViewSettings),
    StaffRoute::post("/admin/languages/{language}/texts/{key}", || routing::post(languages::texts::save))
        .takes(Permission::Administer),
    StaffRoute::get("/admin/languages/{language}/download", || routing::get(languages::file::download))
        .takes(Permission::ViewSettings),
    StaffRoute::get("/admin/languages/{language}/upload", || routing::get(languages::file::show))
        .takes(Permission::ViewSettings),
    StaffRoute::post("/admin/languages/{language}/upload", || routing::post(languages::file::save))
        .takes(Permission::Administer),
    StaffRoute::get("/admin/mail/texts", || routing::get(email_texts::list)).takes(Permission::ViewSettings),
    StaffRoute::get("/admin/mail/texts/{template}/{language}", || routing::get(email_texts::show))
        .takes(Permission::ViewSettings),
    StaffRoute::post("/admin/mail/texts/{template}/{language}", || routing::post(email_texts::save))
        .takes(Permission::Administer),
    StaffRoute::post("/admin/mail/texts/{template}/{language}/remove", || routing::post(email_texts::remove))
        .takes(Permission::Administer),
    StaffRoute::get("/admin/webhooks", || routing::get(webhooks::show)).takes(Permission::Administer),
    StaffRoute::post("/admin/webhooks", || routing::post(webhooks::save)).takes(Permission::Administer),
    StaffRoute::get(tokens::PAGE_PATH, || routing::get(tokens::list)).takes(Permission::Administer).fresh(),
    StaffRoute::post(tokens::PAGE_PATH, || routing::post(tokens::create))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/tokens/{id}/revoke", || routing::post(tokens::revoke))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::get("/admin/tasks", || routing::get(tasks::page)).takes(Permission::ViewSettings),
    StaffRoute::post("/admin/tasks/run", || routing::post(tasks::run)).takes(Permission::Administer).fresh(),
    StaffRoute::get(breach::PAGE_PATH, || routing::get(breach::show)).takes(Permission::Respond).fresh(),
    StaffRoute::post(breach::PAGE_PATH, || routing::post(breach::submit)).takes(Permission::Respond).fresh(),
    StaffRoute::get("/admin/breach/{id}", || routing::get(breach::task::show)).takes(Permission::Respond),
    StaffRoute::get("/admin/breach/{id}/progress", || routing::get(breach::task::progress))
        .takes(Permission::Respond),
    StaffRoute::post("/admin/breach/{id}/approve", || routing::post(breach::task::approve))
        .takes(Permission::Administer)
        .fresh(),
    StaffRoute::post("/admin/breach/{id}/stop", || routing::post(breach::task::stop))
        .takes(Permission::Respond),
    StaffRoute::get("/admin/history", || routing::get(history::list)).takes(Permission::ViewHistory),
    StaffRoute::get("/admin/history/{id}", || routing::get(history::show)).takes(Permission::ViewHistory),
    StaffRoute::post("/admin/history/{id}/rollback", || routing::post(history::roll_back))
        .takes(Permission::Revert)
        .fresh(),
    StaffRoute::get("/admin/history/{id}/undo", || routing::get(history::show_undo))
        .takes(Permission::ViewHistory)
        .fresh(),
    StaffRoute::post("/admin/history/{id}/undo", || routing::post(history::undo))
        .takes(Permission::Revert)
        .fresh(),
    StaffRoute::get("/admin/manual/{picture}", || routing::get(manual::picture)).takes(Permission::Enter),
    StaffRoute::get("/admin/manual", || routing::get(manual::page)).takes(Permission::Enter),
    StaffRoute::post("/admin/lookup", || routing::post(lookup::suggest)).takes(Permission::LookUp),
    StaffRoute::post("/admin/policies/{id}/lookup", || routing::post(lookup::suggest))
        .takes(Permission::EditPolicy),
    StaffRoute::get("/admin/search", || routing::get(search::page)).takes(Permission::ViewPolicies),
    StaffRoute::get("/admin/audit", || routing::get(audit::page)).takes(Permission::ViewAudit),
    // A POST, so that no user name appears in a URL.
    StaffRoute::post("/admin/audit", || routing::post(audit::find)).takes(Permission::ViewAudit),
];

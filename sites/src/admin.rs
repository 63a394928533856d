//! The Admin site: shows the state of the cluster and edits the realm's configuration.
//!
//! Invariants: every edit names the revision that it is based on. An edit of an older revision is merged with the later
//! ones. If they changed the same field, it is refused and both versions are shown side by side. All problems are shown
//! at once, each beside its field. The passwords of access accounts can be entered but never read. The site must not
//! know Raft or LDAP, and knows of sessions only who is signed in.

mod approvals;
mod audit;
mod breach;
pub(crate) mod bundles;
pub mod cluster;
mod contacts;
mod context;
mod dashboard;
pub mod designer;
pub mod directory;
mod directory_rights;
mod drills;
mod factors;
pub mod form;
pub(crate) mod fuzzing;
pub mod general;
mod history;
mod languages;
mod mail;
pub mod manual;
mod menu;
pub mod passwords;
mod personal_data;
pub mod policy;
mod reports;
pub mod roles;
mod safeguards;
mod scripts;
mod search;
mod setup;
mod shortcuts;
mod tasks;
mod time_zone;
pub(crate) mod tokens;
mod users;
mod webhooks;

use crate::extract::{CsrfCheckedForm, RequestContext};
use crate::routing;
use crate::staff::{self, StaffRoute};
use crate::view::navigation::SiteMap;
use axum::extract::State;
use cluster::node_url;
use directory::{connections, legacy};
use factors::{passcode, test_page};
use form::lookup;
use general::branding;
use http::Method;
use mail::{email_texts, policy_email};
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::setup::SETUP_PATH as SETUP;
use passquorum_sites_engine::staff::permission::Permission;
use passwords::system_list;
use policy::{policy_list, questions, workflows};

const BRANDING_PATH: &str = "/admin/looks";

/// The pages of the site.
static SITE_MAP: SiteMap = SiteMap {
    sections: menu::SECTIONS,
    is_permitted: |method, address, rights| staff::is_permitted(ROUTES, method, address, rights),
};

/// Every route of the site, with the permission that it needs. A POST needs a recent sign-in unless it is marked as harmless.
pub const ROUTES: &[StaffRoute] = &[
    StaffRoute::public(Method::GET, "/admin/sign-in", || {
        routing::get(|State(app): State<App>, request: RequestContext| {
            staff::show_sign_in(app, request, Site::Admin)
        })
    }),
    StaffRoute::public(Method::POST, "/admin/sign-in", || {
        routing::post(
            |State(app): State<App>, request: RequestContext, CsrfCheckedForm(form): CsrfCheckedForm| {
                staff::submit_sign_in(app, request, form, Site::Admin)
            },
        )
    }),
    StaffRoute::public(Method::GET, "/admin/sign-in/factor", || routing::get(staff::factor::show_form)),
    StaffRoute::public(Method::POST, "/admin/sign-in/factor", || routing::post(staff::factor::submit_form)),
    StaffRoute::public(Method::GET, "/admin/sign-in/openid/{issuer}", || {
        routing::get(staff::openid::redirect_to_issuer)
    }),
    StaffRoute::public(Method::POST, "/admin/sign-in/openid", || {
        routing::post(staff::openid::submit_callback)
    }),
    StaffRoute::public(Method::GET, "/admin/sign-in/kerberos", || routing::get(staff::kerberos::sign_in)),
    StaffRoute::public(Method::GET, SETUP, || routing::get(setup::show_step)),
    StaffRoute::public(Method::POST, SETUP, || routing::post(setup::submit_step)),
    StaffRoute::public(Method::POST, "/admin/setup/lookup", || routing::post(setup::suggest_objects)),
    StaffRoute::get(setup::finish::PAGE_PATH, || routing::get(setup::finish::show_page))
        .require_permission(Permission::Administer),
    StaffRoute::post(setup::finish::PAGE_PATH, || routing::post(setup::finish::submit_check))
        .require_permission(Permission::Administer)
        .harmless(),
    StaffRoute::post("/admin/sign-out", || {
        routing::post(
            |State(app): State<App>, request: RequestContext, CsrfCheckedForm(form): CsrfCheckedForm| {
                staff::sign_out(app, request, form, Site::Admin)
            },
        )
    })
    .require_permission(Permission::Enter)
    .harmless(),
    StaffRoute::get("/admin/recovery-codes", || routing::get(staff::factor::show_codes))
        .require_permission(Permission::Enter),
    StaffRoute::get("/admin/", || routing::get(dashboard::show_dashboard))
        .require_permission(Permission::Enter),
    StaffRoute::get(reports::PAGE_PATH, || routing::get(reports::list_reports))
        .require_permission(Permission::ViewAudit),
    StaffRoute::get(reports::REPORT_PATH, || routing::get(reports::show_report))
        .require_permission(Permission::ViewAudit),
    StaffRoute::post(reports::REPORT_PATH, || routing::post(reports::submit_report))
        .require_permission(Permission::ViewAudit)
        .harmless(),
    StaffRoute::post(reports::REMIND_PATH, || routing::post(reports::submit_reminders))
        .require_permission(Permission::Administer),
    StaffRoute::get(reports::settings::PAGE_PATH, || routing::get(reports::settings::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post(reports::settings::PAGE_PATH, || routing::post(reports::settings::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get(cluster::PAGE_PATH, || routing::get(cluster::show_cluster))
        .require_permission(Permission::Enter),
    StaffRoute::get("/admin/cluster", || routing::get(cluster::show_fragment))
        .require_permission(Permission::Enter),
    StaffRoute::get("/admin/drills/{id}", || routing::get(drills::show_report))
        .require_permission(Permission::ViewAudit),
    StaffRoute::get("/admin/drills/{id}/json", || routing::get(drills::download_report))
        .require_permission(Permission::ViewAudit),
    StaffRoute::get("/admin/instances", || routing::get(cluster::show_cluster))
        .require_permission(Permission::Enter),
    StaffRoute::get("/admin/instances/{id}", || routing::get(node_url::show_form))
        .require_permission(Permission::Administer)
        .require_fresh_proof(),
    StaffRoute::post("/admin/instances/{id}", || routing::post(node_url::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/policies", || routing::get(policy_list::list_policies))
        .require_permission(Permission::ViewPolicies),
    StaffRoute::get("/admin/policies/new", || routing::get(policy::show_new_form))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/policies/{id}", || routing::get(policy::show_form))
        .require_permission(Permission::ViewPolicy),
    StaffRoute::post("/admin/policies/{id}", || routing::post(policy::submit_form))
        .require_permission(Permission::EditPolicy),
    StaffRoute::get(users::PAGE_PATH, || routing::get(users::show_search))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post(users::PAGE_PATH, || routing::post(users::find_user))
        .require_permission(Permission::ViewSettings)
        .harmless(),
    StaffRoute::get(directory_rights::PAGE_PATH, || routing::get(directory_rights::show_rights))
        .require_permission(Permission::ViewSettings),
    StaffRoute::get(contacts::PAGE_PATH, || routing::get(contacts::show_form))
        .require_permission(Permission::Administer),
    StaffRoute::post(contacts::PAGE_PATH, || routing::post(contacts::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get(personal_data::PAGE_PATH, || routing::get(personal_data::show_form))
        .require_permission(Permission::Administer),
    StaffRoute::post(personal_data::PAGE_PATH, || routing::post(personal_data::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/users/forget-claim", || routing::post(users::delete_claim))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/users/clear-objection", || routing::post(users::clear_objection))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/users/remove-suspended", || routing::post(users::remove_suspended))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/policies/explain", || routing::post(users::find_user))
        .require_permission(Permission::ViewSettings)
        .harmless(),
    StaffRoute::post("/admin/policies/{id}/earlier", || routing::post(policy_list::move_up))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/policies/{id}/later", || routing::post(policy_list::move_down))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/policies/{id}/clone", || routing::post(policy_list::copy_policy))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/policies/{id}/remove", || routing::post(policy::delete_policy))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/policies/{id}/count", || routing::post(policy_list::count_users))
        .require_permission(Permission::ViewPolicy)
        .harmless(),
    StaffRoute::get("/admin/policies/{id}/questions", || routing::get(questions::list_questions))
        .require_permission(Permission::ViewPolicy),
    StaffRoute::post("/admin/policies/{id}/questions", || routing::post(questions::add_question))
        .require_permission(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/questions/{question}", || {
        routing::post(questions::update_question)
    })
    .require_permission(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/questions/{question}/remove", || {
        routing::post(questions::delete_question)
    })
    .require_permission(Permission::EditPolicy),
    StaffRoute::get("/admin/policies/{id}/workflows", || routing::get(workflows::list_workflows))
        .require_permission(Permission::ViewPolicy),
    StaffRoute::get("/admin/policies/{id}/workflows/new", || routing::get(designer::show_new_workflow))
        .require_permission(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/workflows/export", || routing::post(bundles::export_workflows))
        .require_permission(Permission::EditPolicy)
        .harmless(),
    StaffRoute::get("/admin/policies/{id}/workflows/import", || routing::get(bundles::show_import))
        .require_permission(Permission::EditPolicy),
    StaffRoute::post("/admin/policies/{id}/workflows/import", || routing::post(bundles::import_workflows))
        .require_permission(Permission::EditPolicy),
    StaffRoute::get("/admin/policies/{id}/workflows/{workflow}", || routing::get(designer::show_workflow))
        .require_permission(Permission::ViewPolicy),
    StaffRoute::post("/admin/policies/{id}/workflows/{workflow}", || routing::post(designer::submit_action))
        .require_permission(Permission::EditPolicy)
        .harmless_if(designer::is_draft_action),
    StaffRoute::post("/admin/policies/{id}/workflows/{workflow}/remove", || {
        routing::post(workflows::delete_workflow)
    })
    .require_permission(Permission::EditPolicy),
    StaffRoute::get(passwords::PAGE_PATH, || routing::get(passwords::show_overview))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/passwords/explain", || routing::post(passwords::show_user_rules))
        .require_permission(Permission::ViewSettings)
        .harmless(),
    StaffRoute::get(passwords::policy::NEW_POLICY_PATH, || routing::get(passwords::policy::show_new_form))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/passwords/policies/{id}", || routing::get(passwords::policy::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/passwords/policies/{id}", || routing::post(passwords::policy::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/passwords/policies/{id}/remove", || {
        routing::post(passwords::policy::delete_policy)
    })
    .require_permission(Permission::Administer),
    StaffRoute::get(passwords::word_lists::WORD_LISTS_PATH, || {
        routing::get(passwords::word_lists::show_form)
    })
    .require_permission(Permission::ViewSettings),
    StaffRoute::post(passwords::word_lists::WORD_LISTS_PATH, || {
        routing::post(passwords::word_lists::submit_form)
    })
    .require_permission(Permission::Administer),
    StaffRoute::get(passwords::controllers::CONTROLLERS_PATH, || {
        routing::get(passwords::controllers::show_form)
    })
    .require_permission(Permission::ViewSettings),
    StaffRoute::post(passwords::controllers::CONTROLLERS_PATH, || {
        routing::post(passwords::controllers::submit_form)
    })
    .require_permission(Permission::Administer),
    StaffRoute::get(passwords::SYSTEMS_PATH, || routing::get(system_list::list_systems))
        .require_permission(Permission::ViewSettings),
    StaffRoute::get("/admin/passwords/systems/{id}", || routing::get(passwords::systems::show_form))
        .require_permission(Permission::ViewSettings)
        .require_fresh_proof(),
    StaffRoute::post("/admin/passwords/systems/{id}", || routing::post(passwords::systems::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/passwords/systems/{id}/remove", || {
        routing::post(passwords::systems::delete_system)
    })
    .require_permission(Permission::Administer),
    StaffRoute::post("/admin/passwords/check-system", || routing::post(system_list::check_system))
        .require_permission(Permission::Administer),
    StaffRoute::get(safeguards::PAGE_PATH, || routing::get(safeguards::show_list))
        .require_permission(Permission::ViewSettings)
        .require_fresh_proof(),
    StaffRoute::get("/admin/safeguards/switch/{name}", || routing::get(safeguards::show_switched))
        .require_permission(Permission::ViewSettings)
        .require_fresh_proof(),
    StaffRoute::post(safeguards::PAGE_PATH, || routing::post(safeguards::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/safeguards/{id}", || routing::get(safeguards::policy_values::show_form))
        .require_permission(Permission::ViewPolicy),
    StaffRoute::post("/admin/safeguards/{id}", || routing::post(safeguards::policy_values::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/scripts", || routing::get(scripts::list_runs))
        .require_permission(Permission::ViewPolicies),
    StaffRoute::get("/admin/connections", || routing::get(connections::list_connections))
        .require_permission(Permission::ViewSettings),
    StaffRoute::get("/admin/connections/new", || routing::get(connections::show_new_connection))
        .require_permission(Permission::Administer)
        .require_fresh_proof(),
    StaffRoute::get("/admin/connections/{id}", || routing::get(connections::show_connection))
        .require_permission(Permission::ViewSettings)
        .require_fresh_proof(),
    StaffRoute::post("/admin/connections/{id}", || routing::post(connections::save_connection))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/connections/{id}/test", || routing::post(connections::test_connection))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/connections/{id}/remove", || routing::post(connections::remove_connection))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/directory", || routing::get(legacy::show_directory))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/directory/remove", || routing::post(legacy::remove_point))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/directory/rebuild", || routing::post(legacy::rebuild_container))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/general", || routing::get(general::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/general", || routing::post(general::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get(passcode::PAGE_PATH, || routing::get(passcode::show_form))
        .require_permission(Permission::Administer)
        .require_fresh_proof(),
    StaffRoute::post(passcode::PAGE_PATH, || routing::post(passcode::assign_passcode))
        .require_permission(Permission::Administer),
    StaffRoute::get(test_page::PAGE_PATH, || routing::get(test_page::show_test))
        .require_permission(Permission::Administer)
        .require_fresh_proof(),
    StaffRoute::post(test_page::PAGE_PATH, || routing::post(test_page::submit_test))
        .require_permission(Permission::Administer),
    StaffRoute::get(BRANDING_PATH, || routing::get(branding::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post(BRANDING_PATH, || routing::post(branding::submit_form))
        .require_permission(Permission::Administer)
        .harmless(),
    StaffRoute::get("/admin/roles", || routing::get(roles::show_form))
        .require_permission(Permission::ViewSettings)
        .require_fresh_proof(),
    StaffRoute::post("/admin/roles", || routing::post(roles::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get(roles::members::PAGE_PATH, || routing::get(roles::members::list_members))
        .require_permission(Permission::Administer),
    StaffRoute::get(factors::PAGE_PATH, || routing::get(factors::show_overview))
        .require_permission(Permission::ViewSettings),
    StaffRoute::get("/admin/factors/{id}", || routing::get(factors::show_form))
        .require_permission(Permission::ViewSettings)
        .require_fresh_proof(),
    StaffRoute::post("/admin/factors/{id}", || routing::post(factors::save_form))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/factors/{id}/remove", || routing::post(factors::remove_entry))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/mail", || routing::get(mail::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/mail", || routing::post(mail::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/mail/test", || routing::post(mail::submit_test))
        .require_permission(Permission::Administer),
    StaffRoute::get(mail::queue::QUEUE_PATH, || routing::get(mail::queue::show_queue))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/mail/queue/retry", || routing::post(mail::queue::submit_retry))
        .require_permission(Permission::Administer),
    StaffRoute::get(languages::PAGE_PATH, || routing::get(languages::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post(languages::PAGE_PATH, || routing::post(languages::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/languages/{language}", || routing::get(languages::texts::list_texts))
        .require_permission(Permission::ViewSettings),
    StaffRoute::get("/admin/languages/{language}/texts/{key}", || routing::get(languages::texts::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/languages/{language}/texts/{key}", || {
        routing::post(languages::texts::submit_form)
    })
    .require_permission(Permission::Administer)
    .harmless(),
    StaffRoute::get("/admin/languages/{language}/download", || {
        routing::get(languages::file::download_catalogue)
    })
    .require_permission(Permission::ViewSettings),
    StaffRoute::get("/admin/languages/{language}/upload", || routing::get(languages::file::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/languages/{language}/upload", || routing::post(languages::file::submit_form))
        .require_permission(Permission::Administer)
        .harmless(),
    StaffRoute::get("/admin/mail/texts", || routing::get(email_texts::list_texts))
        .require_permission(Permission::ViewSettings),
    StaffRoute::get("/admin/mail/texts/{template}/{language}", || routing::get(email_texts::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/mail/texts/{template}/{language}", || routing::post(email_texts::submit_form))
        .require_permission(Permission::Administer)
        .harmless(),
    StaffRoute::post("/admin/mail/texts/{template}/{language}/remove", || {
        routing::post(email_texts::delete_text)
    })
    .require_permission(Permission::Administer)
    .harmless(),
    StaffRoute::get("/admin/mail/policies/{id}", || routing::get(policy_email::show_form))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/mail/policies/{id}", || routing::post(policy_email::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/mail/policies/{id}/texts", || routing::get(email_texts::list_texts))
        .require_permission(Permission::ViewSettings),
    StaffRoute::get("/admin/mail/policies/{id}/texts/{template}/{language}", || {
        routing::get(email_texts::show_form)
    })
    .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/mail/policies/{id}/texts/{template}/{language}", || {
        routing::post(email_texts::submit_form)
    })
    .require_permission(Permission::Administer)
    .harmless(),
    StaffRoute::post("/admin/mail/policies/{id}/texts/{template}/{language}/remove", || {
        routing::post(email_texts::delete_text)
    })
    .require_permission(Permission::Administer)
    .harmless(),
    StaffRoute::get("/admin/webhooks", || routing::get(webhooks::show_form))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/webhooks", || routing::post(webhooks::submit_form))
        .require_permission(Permission::Administer),
    StaffRoute::get(tokens::PAGE_PATH, || routing::get(tokens::list_tokens))
        .require_permission(Permission::Administer)
        .require_fresh_proof(),
    StaffRoute::post(tokens::PAGE_PATH, || routing::post(tokens::create_token))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/tokens/{id}/revoke", || routing::post(tokens::revoke_token))
        .require_permission(Permission::Administer),
    StaffRoute::get("/admin/tasks", || routing::get(tasks::list_tasks))
        .require_permission(Permission::ViewSettings),
    StaffRoute::post("/admin/tasks/run", || routing::post(tasks::submit_run))
        .require_permission(Permission::Administer),
    StaffRoute::post(tasks::INVITE_PATH, || routing::post(tasks::start_inviting))
        .require_permission(Permission::Administer),
    StaffRoute::post(tasks::LEAVERS_PATH, || routing::post(tasks::confirm_leavers))
        .require_permission(Permission::Administer),
    StaffRoute::get(approvals::PAGE_PATH, || routing::get(approvals::show_list))
        .require_permission(Permission::Administer),
    StaffRoute::post(approvals::PAGE_PATH, || routing::post(approvals::submit_decision))
        .require_permission(Permission::Administer),
    StaffRoute::get(breach::PAGE_PATH, || routing::get(breach::show_form))
        .require_permission(Permission::Respond)
        .require_fresh_proof(),
    StaffRoute::get("/admin/breach/unregister/{id}/{key}", || routing::get(breach::show_form_for_user))
        .require_permission(Permission::Respond)
        .require_fresh_proof(),
    StaffRoute::post(breach::PAGE_PATH, || routing::post(breach::submit_form))
        .require_permission(Permission::Respond),
    StaffRoute::get("/admin/breach/{id}", || routing::get(breach::task::show_task))
        .require_permission(Permission::Respond),
    StaffRoute::get("/admin/breach/{id}/progress", || routing::get(breach::task::show_progress))
        .require_permission(Permission::Respond),
    StaffRoute::post("/admin/breach/{id}/approve", || routing::post(breach::task::approve_task))
        .require_permission(Permission::Administer),
    StaffRoute::post("/admin/breach/{id}/stop", || routing::post(breach::task::stop_task))
        .require_permission(Permission::Respond)
        .harmless(),
    StaffRoute::get("/admin/history", || routing::get(history::list_revisions))
        .require_permission(Permission::ViewHistory),
    StaffRoute::get("/admin/history/{id}", || routing::get(history::show_rollback))
        .require_permission(Permission::ViewHistory),
    StaffRoute::post("/admin/history/{id}/rollback", || routing::post(history::submit_rollback))
        .require_permission(Permission::Revert),
    StaffRoute::get("/admin/history/{id}/undo", || routing::get(history::show_undo))
        .require_permission(Permission::ViewHistory)
        .require_fresh_proof(),
    StaffRoute::post("/admin/history/{id}/undo", || routing::post(history::submit_undo))
        .require_permission(Permission::Revert),
    StaffRoute::get("/admin/manual/{picture}", || routing::get(manual::serve_file))
        .require_permission(Permission::Enter),
    StaffRoute::get("/admin/manual", || routing::get(manual::show_page))
        .require_permission(Permission::Enter),
    StaffRoute::post("/admin/lookup", || routing::post(lookup::suggest_names))
        .require_permission(Permission::LookUp)
        .harmless(),
    StaffRoute::post("/admin/policies/{id}/lookup", || routing::post(lookup::suggest_names))
        .require_permission(Permission::EditPolicy)
        .harmless(),
    StaffRoute::get("/admin/search", || routing::get(search::search_settings))
        .require_permission(Permission::Enter),
    StaffRoute::get("/admin/audit", || routing::get(audit::show_audit))
        .require_permission(Permission::ViewAudit),
    // A POST, so that no user name appears in a URL.
    StaffRoute::post("/admin/audit", || routing::post(audit::find_user))
        .require_permission(Permission::ViewAudit)
        .harmless(),
];

//! The routes of the API, each with the access that it needs.

use super::{
    ApiAccess, ApiRoute, ApiState, audit, backup, backup_schedule, config, connected_systems, connection,
    contacts, directory, drills, factors, first_password, helpdesk, history, history_store, join, keys,
    labels, mail, methods, nodes, offline, openapi, passwords, personal_data, profiles, reports, rights,
    runs, safeguards, scripts, selftest, setup, sign_out, status, tasks, tokens, upgrade, users, webhooks,
    workflows,
};
use crate::routing;
use axum::routing::MethodRouter;
use http::Method;
use passquorum_domain::state::token::ApiScope;

const KIB: usize = 1024;
const DEFAULT_BODY_LIMIT: usize = 64 * KIB;
const CONFIG_BODY_LIMIT: usize = 1024 * KIB;
const CONTACTS_BODY_LIMIT: usize = 32 * 1024 * KIB;

const READ_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Read);
const LABELS_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Labels);
const CONFIG_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Config);
const NODES_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Nodes);
const PROFILES_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Profiles);
const BACKUP_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Backup);
const WORKFLOWS_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Workflows);
const FIRST_PASSWORD_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::FirstPassword);
const UNLOCK_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Unlock);
const CONTACTS_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Contacts);
const REPORTS_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Reports);
const HELPDESK_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Helpdesk);

/// Every route, as `api/openapi.yaml` describes it.
pub const ROUTES: &[ApiRoute] = &[
    route(Method::GET, "/api/v1/openapi.yaml", ApiAccess::Public, DEFAULT_BODY_LIMIT, || {
        routing::get(openapi::get_document)
    }),
    route(Method::GET, "/api/v1/status", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(status::get_status)),
    route(Method::GET, "/api/v1/notices", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(status::list_notices)
    }),
    route(Method::GET, "/api/v1/labels/{key}", LABELS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(labels::get_label)
    }),
    route(Method::PUT, "/api/v1/labels/{key}", LABELS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(labels::put_label)
    }),
    route(Method::DELETE, "/api/v1/labels/{key}", LABELS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(labels::delete_label)
    }),
    route(Method::GET, "/api/v1/config", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(config::get_config)),
    route(Method::PUT, "/api/v1/config", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(config::replace_config)
    }),
    route(Method::PATCH, "/api/v1/config", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::patch(config::patch_config)
    }),
    route(Method::POST, "/api/v1/config/portable", BACKUP_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(backup::export_config)
    }),
    route(Method::PUT, "/api/v1/config/portable", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(connection::import_portable_config)
    }),
    route(Method::POST, "/api/v1/config/changes", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(config::submit_change)
    }),
    route(Method::GET, "/api/v1/safeguards", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(safeguards::list_safeguards)
    }),
    route(Method::POST, "/api/v1/safeguards", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(safeguards::turn_on)
    }),
    route(Method::GET, "/api/v1/config/revisions", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(history::list_revisions)
    }),
    route(Method::GET, "/api/v1/config/revisions/{id}", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(history::get_revision)
    }),
    route(Method::POST, "/api/v1/config/rollback", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(history::roll_back)
    }),
    route(Method::PUT, "/api/v1/connections/{id}", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(connection::put_connection)
    }),
    route(Method::PUT, "/api/v1/connections/{id}/account", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(connection::put_account)
    }),
    route(Method::POST, "/api/v1/connections/{id}/adopt", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(directory::adopt)
    }),
    route(Method::POST, "/api/v1/connections/{id}/rights", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(rights::check_rights)
    }),
    route(Method::POST, "/api/v1/connections/{id}/selftest", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(selftest::run_self_test)
    }),
    route(Method::GET, "/api/v1/nodes", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(nodes::list_nodes)),
    route(Method::POST, "/api/v1/nodes/{id}/promote", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(nodes::promote_node)
    }),
    route(Method::PUT, "/api/v1/nodes/{id}/role", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(nodes::set_role)
    }),
    route(Method::POST, "/api/v1/nodes/{id}/switch", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(nodes::switch_voter)
    }),
    route(Method::PUT, "/api/v1/nodes/{id}/address", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(nodes::set_cluster_address)
    }),
    route(Method::PUT, "/api/v1/nodes/{id}/zone", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(nodes::set_zone)
    }),
    route(Method::DELETE, "/api/v1/nodes/{id}/zone", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(nodes::remove_zone)
    }),
    route(Method::PUT, "/api/v1/nodes/{id}/standby", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(nodes::set_standby)
    }),
    route(Method::PUT, "/api/v1/nodes/{id}/tie-breaker", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(nodes::set_tie_breaker)
    }),
    route(Method::PUT, "/api/v1/nodes/{id}/site-url", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(nodes::set_site_url)
    }),
    route(Method::DELETE, "/api/v1/nodes/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(nodes::remove_node)
    }),
    route(Method::POST, "/api/v1/leader/transfer", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(nodes::transfer_leader)
    }),
    route(Method::GET, "/api/v1/join-tokens", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(tokens::list_join_tokens)
    }),
    route(Method::POST, "/api/v1/join-tokens", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(tokens::create_join_token)
    }),
    route(Method::DELETE, "/api/v1/join-tokens/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(tokens::revoke_join_token)
    }),
    route(Method::GET, "/api/v1/api-tokens", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(tokens::list_api_tokens)
    }),
    route(Method::POST, "/api/v1/api-tokens", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(tokens::create_api_token)
    }),
    route(Method::DELETE, "/api/v1/api-tokens/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(tokens::revoke_api_token)
    }),
    route(Method::POST, "/api/v1/api-tokens/{id}/revoke", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(tokens::revoke_and_list_descendants)
    }),
    route(Method::POST, "/api/v1/join", ApiAccess::Public, DEFAULT_BODY_LIMIT, || {
        routing::post(join::admit_node)
    }),
    route(Method::POST, "/api/v1/backups", BACKUP_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(backup::create_backup)
    }),
    route(Method::GET, "/api/v1/backups/schedule", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(backup_schedule::get_status)
    }),
    route(Method::PUT, "/api/v1/backups/schedule", BACKUP_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(backup_schedule::put_schedule)
    }),
    route(Method::DELETE, "/api/v1/backups/schedule", BACKUP_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(backup_schedule::delete_schedule)
    }),
    route(Method::POST, "/api/v1/backups/run", BACKUP_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(backup_schedule::run_now)
    }),
    route(Method::POST, "/api/v1/backups/completed", BACKUP_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(backup_schedule::record_completion)
    }),
    route(Method::GET, "/api/v1/keys", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(keys::list_keys)),
    route(Method::POST, "/api/v1/keys/ca", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(keys::rotate_ca)
    }),
    route(Method::POST, "/api/v1/keys/rotate", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(keys::rotate_key)
    }),
    route(Method::DELETE, "/api/v1/keys/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(keys::retire_key)
    }),
    route(Method::POST, "/api/v1/certificate/renew", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(keys::renew_certificate)
    }),
    route(Method::GET, "/api/v1/upgrade", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(upgrade::get_status)
    }),
    route(Method::POST, "/api/v1/upgrade/finalise", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(upgrade::finalise_upgrade)
    }),
    route(Method::GET, "/api/v1/directory/points", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(directory::list_points)
    }),
    route(Method::POST, "/api/v1/directory/points/remove", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(directory::remove_point)
    }),
    route(Method::GET, "/api/v1/directory/renames", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(directory::list_renames)
    }),
    route(Method::GET, "/api/v1/directory/mirror", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(directory::get_mirror)
    }),
    route(Method::POST, "/api/v1/directory/mirror/rebuild", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(directory::rebuild_mirror)
    }),
    route(Method::PUT, "/api/v1/mail", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || routing::put(mail::put_settings)),
    route(Method::POST, "/api/v1/mail/test", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(mail::send_test)
    }),
    route(Method::GET, "/api/v1/mail/queue", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(mail::list_queue)
    }),
    route(Method::POST, "/api/v1/mail/queue/{id}/retry", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(mail::retry_email)
    }),
    route(Method::GET, "/api/v1/webhooks", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(webhooks::list_webhooks)
    }),
    route(Method::PUT, "/api/v1/webhooks/{id}", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(webhooks::put_webhook)
    }),
    route(Method::DELETE, "/api/v1/webhooks/{id}", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(webhooks::delete_webhook)
    }),
    route(Method::GET, "/api/v1/factors", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(factors::get_factors)
    }),
    route(Method::PUT, "/api/v1/factors", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(factors::put_factors)
    }),
    route(Method::GET, "/api/v1/passwords/controllers", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(passwords::list_controllers)
    }),
    route(Method::POST, "/api/v1/passwords/explain", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(passwords::explain_rules)
    }),
    route(Method::POST, "/api/v1/passwords/what-if", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(passwords::preview_change)
    }),
    route(Method::PUT, "/api/v1/connected-systems/{name}", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(connected_systems::put_system)
    }),
    route(Method::DELETE, "/api/v1/connected-systems/{name}", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(connected_systems::delete_system)
    }),
    route(Method::POST, "/api/v1/connected-systems/{name}/check", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(connected_systems::check_system)
    }),
    route(Method::GET, "/api/v1/offline", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(offline::get_status)
    }),
    route(Method::POST, "/api/v1/offline/keys", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(offline::rotate_key)
    }),
    route(Method::DELETE, "/api/v1/offline/keys/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(offline::retire_key)
    }),
    route(Method::GET, "/api/v1/computers", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(offline::list_computers)
    }),
    route(Method::POST, "/api/v1/computers/revocation", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(offline::set_revoked)
    }),
    route(Method::GET, "/api/v1/directory-rights", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(rights::audit_rights)
    }),
    route(Method::GET, "/api/v1/tasks", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(tasks::list_tasks)),
    route(Method::GET, "/api/v1/tasks/leavers", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(tasks::list_leavers)
    }),
    route(Method::POST, "/api/v1/tasks/leavers", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(tasks::confirm_leavers)
    }),
    route(Method::POST, "/api/v1/tasks/run", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(tasks::run_task)
    }),
    route(Method::GET, "/api/v1/scripts/runs", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(scripts::list_runs)
    }),
    route(Method::POST, "/api/v1/setup-link", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(setup::create_link)
    }),
    route(Method::POST, "/api/v1/drills", NODES_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(drills::record_drill)
    }),
    route(Method::POST, "/api/v1/drills/watches", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(drills::begin_watch)
    }),
    route(Method::POST, "/api/v1/users/explain", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(users::explain_user)
    }),
    route(Method::POST, "/api/v1/users/forget-claim", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(users::forget_claim)
    }),
    route(Method::POST, "/api/v1/users/unlock", UNLOCK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(users::unlock_account)
    }),
    route(Method::GET, "/api/v1/users/count", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(profiles::count_users)
    }),
    route(Method::POST, "/api/v1/methods/list", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::list_methods)
    }),
    route(Method::POST, "/api/v1/methods/remove", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::remove_methods)
    }),
    // A passcode gets past the second factor of staff, so it needs the scope that can give roles.
    route(Method::POST, "/api/v1/methods/passcode", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::assign_passcode)
    }),
    route(Method::POST, "/api/v1/methods/clear", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::clear_objection)
    }),
    route(Method::POST, "/api/v1/methods/withdraw-passcode", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::withdraw_passcode)
    }),
    route(Method::POST, "/api/v1/first-password", FIRST_PASSWORD_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(first_password::send_link)
    }),
    route(Method::POST, "/api/v1/contacts/import", CONTACTS_SCOPE, CONTACTS_BODY_LIMIT, || {
        routing::post(contacts::import_contacts)
    }),
    route(Method::GET, "/api/v1/methods/report", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(methods::report_methods)
    }),
    route(Method::POST, "/api/v1/profiles/migrate", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(profiles::migrate_profiles)
    }),
    route(Method::POST, "/api/v1/profiles/unregister", PROFILES_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(profiles::unregister_users)
    }),
    route(Method::POST, "/api/v1/profiles/import", PROFILES_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(profiles::import_profiles)
    }),
    route(Method::POST, "/api/v1/workflows/export", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(workflows::export_workflows)
    }),
    route(Method::POST, "/api/v1/workflows/plan", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(workflows::plan_import)
    }),
    route(Method::POST, "/api/v1/workflows/run", WORKFLOWS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(runs::start_run)
    }),
    route(Method::POST, "/api/v1/workflows/step", WORKFLOWS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(runs::submit_step)
    }),
    route(Method::POST, "/api/v1/helpdesk/sign-in", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::sign_in)
    }),
    route(Method::POST, "/api/v1/helpdesk/sign-in/factor", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::submit_factor)
    }),
    route(Method::POST, "/api/v1/helpdesk/sign-out", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(sign_out::sign_out)
    }),
    route(Method::POST, "/api/v1/helpdesk/person", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::find_user)
    }),
    route(Method::POST, "/api/v1/helpdesk/answers", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::show_answers)
    }),
    route(Method::POST, "/api/v1/helpdesk/verify", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::verify_caller)
    }),
    route(Method::POST, "/api/v1/helpdesk/withdraw-passcode", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::withdraw_passcode)
    }),
    route(Method::POST, "/api/v1/helpdesk/approvals", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::review_approvals)
    }),
    route(Method::POST, "/api/v1/helpdesk/task", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::run_task)
    }),
    route(Method::POST, "/api/v1/helpdesk/workflow", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::run_workflow)
    }),
    route(Method::GET, "/api/v1/history", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(history_store::get_status)
    }),
    route(Method::POST, "/api/v1/history/expire", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(history_store::expire_now)
    }),
    route(Method::POST, "/api/v1/history/verify", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(history_store::verify_stores)
    }),
    route(Method::POST, "/api/v1/history/erase", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(personal_data::erase_history)
    }),
    route(Method::POST, "/api/v1/person/show", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(personal_data::show_person)
    }),
    route(Method::POST, "/api/v1/person/erase", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(personal_data::erase_person)
    }),
    route(Method::POST, "/api/v1/history/move", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(history_store::move_history)
    }),
    route(Method::GET, "/api/v1/audit", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(audit::list_records)),
    route(Method::GET, "/api/v1/reports", REPORTS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(reports::list_reports)
    }),
    route(Method::POST, "/api/v1/reports/run", REPORTS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(reports::run_report)
    }),
    route(Method::POST, "/api/v1/reports/remind", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(reports::remind_users)
    }),
];

const fn route(
    method: Method,
    path: &'static str,
    access: ApiAccess,
    body_limit: usize,
    handler: fn() -> MethodRouter<ApiState>,
) -> ApiRoute {
    ApiRoute { method, path, access, body_limit, handler }
}

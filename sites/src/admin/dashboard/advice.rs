//! What an administrator should do next. The cluster's own findings, such as a controller that does not enforce, are in the same list.

use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::projections;
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::bulk_task::BulkStatus;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::configuration::attack_paths::table::RIGHTS_PAGE;
use passquorum_sites_engine::configuration::safeguards::{self, Safeguard};

pub(super) const TURN_ON_INVITATIONS: &str = "Turn on invitations in the policy";

pub(super) struct DashboardAdvice {
    pub(super) message: String,
    /// What to do, as the text of the link.
    pub(super) remedy: &'static str,
    pub(super) link: &'static str,
    pub(super) is_important: bool,
}

/// The most urgent first. Leaves out what one of the `findings` reports.
pub(super) fn collect(
    state: &RealmState,
    config: &RealmConfig,
    findings: &[FindingCode],
    now: Timestamp,
) -> Vec<DashboardAdvice> {
    let mut advice = Vec::new();
    let mut add = |message: String, remedy, link| {
        advice.push(DashboardAdvice { message, remedy, link, is_important: true })
    };
    if state.bulk_tasks().any(|(_, task)| task.status(now) == BulkStatus::AwaitsApproval) {
        add("A bulk task is awaiting approval.".to_owned(), "View the task", "/admin/breach");
    }
    let reach = operator_reach(state, config);
    if reach > 0 {
        add(
            format!(
                "Operators can reset passwords in the directory itself, for {reach} of the users and without any check of the caller."
            ),
            "See who has the right",
            RIGHTS_PAGE,
        );
    }
    for finding in projections::factors::findings(state) {
        add(finding.what, "View the methods", "/admin/factors");
    }
    if !findings.contains(&FindingCode::MailFailing)
        && let Some(error) = state
            .outbox()
            .filter(|email| email.content().is_some() && email.refused_at().is_none())
            .find_map(|email| email.tries.last_error)
    {
        add(format!("Emails are waiting: {error}."), "View the queue", "/admin/mail/queue");
    }
    for status in state.webhooks() {
        if !findings.contains(&FindingCode::WebhookFailing)
            && let Some(failure) = status.progress.current_failure()
        {
            add(
                format!("{} is not receiving records: {}.", status.webhook.name, failure.error),
                "View the webhooks",
                "/admin/webhooks",
            );
        }
    }
    let backups = state.backup_status();
    let backup_codes = [FindingCode::BackupFailing, FindingCode::BackupOld, FindingCode::BackupLacksKey];
    if !backup_codes.iter().any(|code| findings.contains(code))
        && let Err(problem) = backups.check_current(now)
    {
        add(problem, "View the backups", "/admin/#backups");
    }
    for request in backups.key_request().into_iter().chain(backups.copy_request()) {
        add(request, "View the backups", "/admin/#backups");
    }
    if safeguards::location_advice(config).is_some() {
        add(
            "Visitors from the internet may be treated as if they were on the company network.".to_owned(),
            "Enter your company networks",
            "/admin/general#f-general-inside-networks",
        );
    }
    if mail_server_count(config) == 0 {
        add(
            "Without a mail server, users get no invitations and no notifications of a reset.".to_owned(),
            "Add a mail server",
            "/admin/mail",
        );
    }
    advice.extend(suggest_improvements(state, config, now));
    advice
}

pub(super) fn operator_reach(state: &RealmState, config: &RealmConfig) -> u64 {
    config.policies.iter().map(|policy| state.operator_reach(policy.id)).sum()
}

fn mail_server_count(config: &RealmConfig) -> usize {
    config.general.email.as_ref().map_or(0, |email| email.servers.len())
}

fn suggest_improvements(state: &RealmState, config: &RealmConfig, now: Timestamp) -> Vec<DashboardAdvice> {
    let mut advice = Vec::new();
    let mut add = |message: String, remedy, link| {
        advice.push(DashboardAdvice { message, remedy, link, is_important: false })
    };
    let policies = state.statistics().into_iter().flat_map(|stats| &stats.policies);
    let inside_only: u64 = policies.filter_map(|stats| stats.inside_only).sum();
    if inside_only > 0 {
        add(
            format!("Registered users who need another method to reset from home: {inside_only}."),
            "See who they are",
            "/admin/reports/show?report=must-register",
        );
    }
    let is_on = |name| Safeguard::find(name).is_some_and(|safeguard| safeguard.is_on(config));
    if is_on(safeguards::PASSWORD_TASKS_INSIDE) {
        add(
            "Users cannot change an expiring password from home, and may call the helpdesk.".to_owned(),
            "Allow it with a strong method",
            "/admin/safeguards/switch/password-tasks-inside#change-needs-method",
        );
    }
    let managers_approve =
        config.policies.iter().any(|policy| policy.safeguards.approvers.contains(&ApproverKind::Manager));
    match (is_on(safeguards::REGISTRATION_DEADLINE), managers_approve) {
        (true, false) => add(
            "Users who miss the registration deadline have to call the helpdesk.".to_owned(),
            "Remove the deadline",
            "/admin/safeguards/switch/registration-deadline#registration-deadline",
        ),
        (false, true) => add(
            "Managers approve callers, and the stolen password of a manager who never registered can still register.".to_owned(),
            "Set a registration deadline",
            "/admin/safeguards/switch/registration-deadline#registration-deadline",
        ),
        _ => {}
    }
    for policy in config.idle_policies(state.statistics()) {
        add(format!("The policy {} serves nobody.", policy.name), "View the policies", "/admin/policies");
    }
    for policy in &config.policies {
        let list = policy.method_list();
        if list.offers_questions() {
            let message = format!(
                "The policy {} accepts security questions, which others can guess or look up.",
                policy.name
            );
            add(message, "Change its methods", "/admin/policies");
        } else if let Some(until) = list.questions_until {
            let mut stats = state.statistics().into_iter().flat_map(|stats| &stats.policies);
            let progress = stats.find(|stats| stats.policy == policy.id).map(|stats| {
                format!(" At the last count {} of {} users had registered.", stats.ready_users(), stats.users)
            });
            let ends = if until.is_past(now) { "ended" } else { "end" };
            let message = format!(
                "Security questions {ends} on {until} in the policy {}.{}",
                policy.name,
                progress.unwrap_or_default()
            );
            add(message, "See who has not registered", "/admin/reports/show?report=must-register");
        }
    }
    if mail_server_count(config) == 1 {
        add(
            "There is only one mail server. If it fails, no email is sent.".to_owned(),
            "Add a second mail server",
            "/admin/mail",
        );
    }
    let stats = state.statistics().into_iter().flat_map(|stats| &stats.policies);
    let lagging = stats.filter(|stats| stats.ready_users() < stats.users);
    for policy in lagging.filter_map(|stats| config.policy(stats.policy)) {
        if policy.enforcement.registration.is_none() && config.general.email.is_some() {
            let message = format!(
                "Some users of the policy {} have not registered, and it does not invite them.",
                policy.name
            );
            add(message, TURN_ON_INVITATIONS, "/admin/policies");
        }
    }
    advice
}

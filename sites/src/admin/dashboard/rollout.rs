//! The checklist from set-up to rollout. It stores nothing: each step is derived from the state and this node's settings.

use http::Uri;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::email::{EmailResult, EmailState};
use passquorum_domain::projections::factors::passkey_url_finding;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::daily_task::DailyTask;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::app::App;
use std::collections::BTreeSet;
use std::net::IpAddr;

#[derive(Default)]
pub(super) struct RolloutChecklist {
    /// The steps in the list of things to do.
    pub(super) pending: Vec<RolloutStep>,
    pub(super) folded: Vec<RolloutStep>,
}

pub(super) struct RolloutStep {
    pub(super) title: &'static str,
    pub(super) is_done: bool,
    /// Whether only the administrator can tell if it is done.
    pub(super) is_manual: bool,
    pub(super) text: String,
    /// The label and URL of each link.
    pub(super) links: Vec<(&'static str, String)>,
    /// The revision on which the button that turns invitations on is based.
    pub(super) invites_at: Option<Revision>,
}

impl RolloutStep {
    fn new(title: &'static str, is_done: bool, text: impl Into<String>) -> Self {
        Self { title, is_done, is_manual: false, text: text.into(), links: Vec::new(), invites_at: None }
    }

    fn with_link(mut self, label: &'static str, url: impl Into<String>) -> Self {
        self.links.push((label, url.into()));
        self
    }
}

impl RolloutChecklist {
    /// After the rollout nothing is pending, because the evidence of a step expires.
    pub(super) fn new(
        app: &App,
        state: &RealmState,
        config: &RealmConfig,
        has_user_reset: bool,
        is_rolled_out: bool,
    ) -> Self {
        let mut steps = vec![certificate_step(app)];
        // The advice asks for a missing mail server.
        if config.general.email.is_some() {
            let step = RolloutStep::new("Email", has_sent_email(state), "Check that emails reach users.");
            steps.push(step.with_link("Send a test email", "/admin/mail"));
        }
        steps.extend([
            operators_step(state, config, app.ports.now()),
            RolloutStep::new(
                "Helpdesk phone number",
                !config.general.branding.phone.is_empty(),
                "Users who cannot reset need to know whom to call.",
            )
            .with_link("Enter the number", "/admin/looks#f-general-looks-phone"),
            RolloutStep::new(
                "Test user",
                has_user_reset,
                "Register one user, and reset the password as that user.",
            )
            .with_link("Test with one user", "/admin/setup/finish#name"),
            address_step(state),
            invitations_step(state, config),
        ]);
        let is_open = !is_rolled_out && steps.iter().any(|step| !step.is_done && !step.is_manual);
        let (pending, folded) = steps.into_iter().partition(|step| is_open && !step.is_done);
        Self { pending, folded }
    }
}

fn certificate_step(app: &App) -> RolloutStep {
    let is_behind_proxy = !app.settings.trusted_proxies.is_empty();
    let text = if is_behind_proxy {
        "This node cannot tell whether browsers trust the load balancer’s certificate. Open the site on an employee’s computer."
    } else {
        "Browsers need a certificate that they trust, on the load balancer or on each node."
    };
    let step =
        RolloutStep::new("Site certificate", app.settings.has_site_certificate && !is_behind_proxy, text)
            .with_link(
                "Install it",
                "/admin/manual?on=install#5-set-up-the-load-balancer-and-the-certificate",
            )
            .with_link("Renew it", "/admin/manual?on=keys#renew-the-sites-certificate");
    RolloutStep { is_manual: is_behind_proxy, ..step }
}

/// The outbox forgets a sent email after a day, and the recent events omit those of daily tasks.
fn has_sent_email(state: &RealmState) -> bool {
    state.outbox().any(|email| matches!(email.state, EmailState::Closed { result: EmailResult::Sent, .. }))
        || state.recent_events(None, EventKind::EmailSent).count > 0
}

fn operators_step(state: &RealmState, config: &RealmConfig, now: Timestamp) -> RolloutStep {
    let has_signed_in = state.recent_events(None, EventKind::OperatorSignedIn).count > 0;
    let has_group =
        config.policies.iter().flat_map(|policy| &policy.helpdesk.groups).chain(&config.helpdesk).any(
            |role| {
                state.known_objects(role.connection).get(&role.group).is_none_or(|group| !group.is_deleted)
            },
        );
    let domain =
        config.user_connections().next().map(|connection| connection.id.to_string()).unwrap_or_default();
    let mut step = RolloutStep::new(
        "Operators",
        has_group && has_signed_in,
        "The members of a group help callers on the Helpdesk site, at /helpdesk/. Let one of them sign in.",
    );
    if !has_group {
        step = step.with_link("Choose the group", format!("/admin/roles#f-helpdesk-{domain}"));
    }
    let staff = &config.general.factors.staff;
    let is_excused =
        state.staff_allowance(now).is_some_and(|allowance| allowance.roles.contains(&StaffRole::Helpdesk));
    if is_excused || !staff.guards_first_factor() || !staff.second_factor_roles.contains(&StaffRole::Helpdesk)
    {
        return step;
    }
    step.text.push_str(" Each of them needs a temporary access code from you for the first sign-in.");
    step.with_link("Create a code", "/admin/factors/passcode")
}

/// An email links to the node that wrote it, so these nodes must agree.
fn address_step(state: &RealmState) -> RolloutStep {
    let nodes = state.instances().filter(|node| node.is_active() && node.role.holds_keys());
    let urls: BTreeSet<&str> = nodes.map(|node| node.site_url.trim_end_matches('/')).collect();
    let is_done = urls.len() == 1 && urls.iter().copied().all(has_dns_name);
    let title = "Address for employees";
    if is_done && let Some(finding) = passkey_url_finding(state) {
        return RolloutStep::new(title, false, finding.what)
            .with_link("Change the site URLs", "/admin/factors/sites");
    }
    let advice = if is_done {
        "Tell employees this address before you invite them."
    } else {
        "Give all nodes the same URL, with a DNS name that employees can reach."
    };
    let text = format!("Emails link to {}. {advice}", Vec::from_iter(urls).join(" or "));
    RolloutStep::new(title, is_done, text).with_link("View the nodes’ URLs", "/admin/nodes")
}

fn has_dns_name(url: &str) -> bool {
    let Ok(uri) = url.parse::<Uri>() else { return false };
    uri.host().is_some_and(|host| host.contains('.') && host.parse::<IpAddr>().is_err())
}

fn invitations_step(state: &RealmState, config: &RealmConfig) -> RolloutStep {
    let has_server = config.general.email.is_some();
    let is_off = config.policies.iter().any(|policy| policy.enforcement.registration.is_none());
    let mut step =
        RolloutStep::new("Invitations", false, "Ask users by email to register, also those who join later.");
    if is_off {
        return RolloutStep { invites_at: has_server.then_some(config.revision), ..step };
    }
    let tasks = state.tasks().filter(|(task, _)| matches!(task, DailyTask::Registration(_)));
    let runs: Vec<_> =
        tasks.filter_map(|(_, record)| record.run.as_ref()).filter(|run| run.ended_at.is_some()).collect();
    let sent: u64 = runs.iter().map(|run| run.counted.people).sum();
    let too_new: u64 = runs.iter().filter_map(|run| run.too_new).sum();
    step.is_done = !runs.is_empty() && has_sent_email(state) && (sent > 0 || too_new == 0);
    step.text = match (runs.is_empty(), too_new) {
        (true, _) => "Invitations are on. Their first run has not ended yet.".to_owned(),
        (false, 0) => format!("Invitations are on. Emails in the last run: {sent}."),
        (false, _) => format!(
            "Invitations are on. Emails in the last run: {sent}. Accounts under an hour old, which wait for a later run: {too_new}."
        ),
    };
    step.with_link("View the daily tasks", "/admin/tasks")
}

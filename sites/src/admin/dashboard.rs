//! The first page: what to do next, who has registered, what users did, and the cluster.

mod advice;
mod backups;
mod chart;
mod rollout;

use super::context::AdminContext;
use super::{cluster, contacts};
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use advice::DashboardAdvice;
use askama::Template;
use axum::response::Response;
use chart::{ColumnChart, UserShare};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::history::{CallCause, HistoryError};
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::state::daily_task::UserStatistics;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::time::Timestamp;
use passquorum_reports::{Calendar, CauseCount, DateRange, Day, DayCount, cause_label};
use passquorum_sites_engine::app::registered_count::RegisteredCount;
use passquorum_sites_engine::configuration::notices;
use passquorum_sites_engine::locale::Texts;
use passquorum_sites_engine::methods::credentials;
use passquorum_sites_engine::staff::permission::Permission;
use passquorum_sites_engine::survey::live_count;
use passquorum_sites_engine::user_methods::objectors::{self, ObjectionKind, ObjectorList};
use rollout::RolloutChecklist;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

const CHART_DAYS: u16 = 30;
/// How long the page waits for the history. Operators need the rest of it most when something is broken.
const HISTORY_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Template)]
#[template(path = "admin/dashboard.html")]
struct DashboardPage {
    page: PageLayout,
    menu_path: &'static str,
    /// The served users and the allowance, if there are more users than it covers.
    over_allowance: Option<(u64, u64)>,
    advice: Vec<DashboardAdvice>,
    /// Empty for roles that may not read the audit.
    objectors: Vec<ObjectorList>,
    /// Empty except for the full role, which can take its steps.
    checklist: RolloutChecklist,
    view: cluster::ClusterOverview,
    /// None for an administrator who may see only some policies.
    stats: Option<DashboardStats>,
}

struct DashboardStats {
    backups: backups::BackupOverview,
    headline: Option<UserHeadline>,
    users: Option<UserStats>,
    usage: Result<UsageStats, HistoryError>,
    /// Whether operators can make resets that the realm does not count.
    misses_resets: bool,
}

/// The figures at the top: live, or else those of the daily count.
struct UserHeadline {
    /// The time of the listing, or of the daily count.
    at: Timestamp,
    is_live: bool,
    served: u64,
    eligible: u64,
    registered: UserShare,
    allowance: Option<u64>,
}

impl UserHeadline {
    fn new(
        live: Option<RegisteredCount>,
        daily: Option<&UserStatistics>,
        config: &RealmConfig,
    ) -> Option<Self> {
        let (at, served, eligible, registered) = match (live, daily) {
            (Some(live), _) => (live.listed_at, live.served, live.eligible, live.registered),
            (None, Some(daily)) => {
                let registered = daily.policies.iter().map(|policy| policy.ready_users()).sum();
                (daily.counted_at, daily.served_users(), daily.served_users(), registered)
            }
            (None, None) => return None,
        };
        let registered = UserShare::new("Registered", registered, eligible);
        Some(Self {
            at,
            is_live: live.is_some(),
            served,
            eligible,
            registered,
            allowance: config.general.reports.allowance,
        })
    }
}

struct UserStats {
    counted_at: Timestamp,
    methods: Vec<UserShare>,
    allowance: Option<u64>,
    trend: Option<ColumnChart>,
}

struct UsageStats {
    days: BTreeMap<Day, DayCount>,
    charts: [ColumnChart; 4],
}

/// Why most users call, and the step that removes it.
struct LargestCause {
    label: &'static str,
    count: u64,
    total: u64,
    remedy: &'static str,
    link: &'static str,
}

impl UsageStats {
    fn is_empty(&self) -> bool {
        self.charts.iter().all(|chart| chart.total() == 0)
    }

    fn reset_count(&self) -> u64 {
        self.days.values().map(|day| day.resets.alone + day.resets.vouched + day.resets.with_helpdesk).sum()
    }

    fn vouched_count(&self) -> u64 {
        self.days.values().map(|day| day.resets.vouched).sum()
    }

    fn elsewhere_count(&self) -> u64 {
        self.days.values().map(|day| day.resets.elsewhere).sum()
    }

    fn largest_cause(&self) -> Option<LargestCause> {
        let causes = CauseCount::rank(self.days.values().map(|day| &day.causes));
        let &(cause, count) = causes.first()?;
        let (remedy, link) = match cause {
            CallCause::NotRegistered => {
                ("Import contacts, so that users can register from home", contacts::PAGE_PATH)
            }
            CallCause::TooFewOutside => {
                ("Import contacts, which count as the second method", contacts::PAGE_PATH)
            }
            CallCause::LostMethod => ("Let managers and deputies vouch", "/admin/manual?on=vouching"),
            CallCause::Locked => ("Review the lockout of the policies", "/admin/policies"),
        };
        let total = causes.iter().map(|(_, count)| count).sum();
        Some(LargestCause { label: cause_label(cause), count, total, remedy, link })
    }

    fn resets_alone(&self) -> UserShare {
        let alone = self.days.values().map(|day| day.resets.alone).sum();
        UserShare::new("Without the helpdesk", alone, self.reset_count())
    }

    fn password_count(&self) -> u64 {
        self.days.values().map(|day| day.passwords).sum()
    }
}

pub(super) async fn show_dashboard(context: AdminContext) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let page = context.page_layout("Dashboard")?;
    let state = ports.consensus.local_state();
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let mut stats = None;
    if cluster::may_view_realm(&context) {
        // This brings the notices among the findings up to date.
        notices::list(ports).await;
        let timeout_error = || HistoryError("the history did not respond in time".to_owned());
        let usage = tokio::time::timeout(HISTORY_TIMEOUT, load_usage_stats(&context, config));
        let (usage, live) = tokio::join!(usage, live_count::count_registered(&context.app));
        let usage = usage.unwrap_or_else(|_| Err(timeout_error()));
        stats = Some(DashboardStats {
            backups: backups::build_overview(&state, page.texts()),
            headline: UserHeadline::new(live, state.statistics(), config),
            users: state.statistics().map(|statistics| user_stats(config, statistics)),
            usage,
            misses_resets: advice::operator_reach(&state, config) > 0,
        });
    }
    let objectors = if context.rights.allows(Permission::ViewAudit, None) {
        objectors::list(ports, &state).await
    } else {
        Vec::new()
    };
    let served = state.statistics().map(UserStatistics::served_users);
    let over_allowance =
        served.zip(config.general.reports.allowance).filter(|(served, allowance)| served > allowance);
    let mut view = cluster::build_overview(&context);
    // These lists say the same, with names.
    for (kind, code) in [
        (ObjectionKind::Open, FindingCode::OpenObjection),
        (ObjectionKind::Contact, FindingCode::ContactObjection),
    ] {
        if objectors.iter().any(|list| list.kind == kind) {
            view.findings.retain(|(_, _, finding)| finding.code != code);
        }
    }
    let mut advice = Vec::new();
    if stats.is_some() {
        let codes: Vec<_> = view.findings.iter().map(|(_, _, finding)| finding.code).collect();
        advice = advice::collect(&state, config, &codes, ports.now());
        advice.retain(|advice| {
            page.can_open(advice.link)
                && view.findings.iter().all(|(_, _, finding)| finding.what != advice.message)
        });
    }
    let checklist = stats.as_ref().filter(|_| context.rights.is_full()).map(|stats| {
        let has_user_reset = stats.usage.as_ref().is_ok_and(|usage| usage.resets_alone().users > 0);
        let is_rolled_out = stats.headline.as_ref().is_some_and(|users| users.registered.percent > 50);
        RolloutChecklist::new(&context.app, &state, config, has_user_reset, is_rolled_out)
    });
    if checklist.iter().flat_map(|list| &list.pending).any(|step| step.invites_at.is_some()) {
        advice.retain(|advice| advice.remedy != advice::TURN_ON_INVITATIONS);
    }
    render(&DashboardPage {
        page,
        menu_path: "/admin/",
        over_allowance,
        advice,
        objectors,
        checklist: checklist.unwrap_or_default(),
        view,
        stats,
    })
}

async fn load_usage_stats(context: &AdminContext, config: &RealmConfig) -> Result<UsageStats, HistoryError> {
    let history = Arc::clone(&context.app.ports.history);
    let calendar = Calendar::from_config(config);
    let period = DateRange::ending_on(calendar.day(context.app.ports.now()), CHART_DAYS);
    let mut counter = Arc::clone(&context.app.day_counter).lock_owned().await;
    // The task outlives a timeout, so that the next visit finds a long first count done.
    let task = passquorum_spawn::spawn(async move { counter.count(&*history, calendar, period).await });
    let days = task.await.map_err(|error| HistoryError(error.to_string()))??;
    let chart = |title, number: fn(&DayCount) -> u64| {
        ColumnChart::new(title, days.iter().map(|(day, count)| (*day, number(count))).collect(), None)
    };
    let charts = [
        chart("Resets and changes", |count| count.passwords),
        chart("Unlocks", |count| count.unlocks),
        chart("Failed attempts", |count| count.failures),
        chart("Failed emails", |count| count.failed_emails),
    ];
    Ok(UsageStats { days, charts })
}

fn user_stats(config: &RealmConfig, statistics: &UserStatistics) -> UserStats {
    let calendar = Calendar::from_config(config);
    let served = statistics.served_users();
    let uses_questions = config.policies.iter().any(|policy| policy.uses_questions());
    let questions = statistics
        .with_questions
        .filter(|_| uses_questions)
        .map(|users| UserShare::new("Security questions", users, served));
    let credentials = statistics.with_credentials.iter().map(|(kind, users)| {
        UserShare::new(Texts::english().text(credentials::title(*kind).0), *users, served)
    });
    let allowance = config.general.reports.allowance;
    let trend: Vec<_> = statistics.trend.iter().map(|(at, served)| (calendar.day(*at), *served)).collect();
    UserStats {
        counted_at: statistics.counted_at,
        methods: questions.into_iter().chain(credentials).collect(),
        allowance,
        trend: (trend.len() > 1).then(|| ColumnChart::new("Managed users", trend, allowance)),
    }
}

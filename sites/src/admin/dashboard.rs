//! The first page: what to do next, who has registered, what users did, and the cluster.

mod advice;
mod chart;

use super::cluster;
use super::context::AdminContext;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use advice::DashboardAdvice;
use askama::Template;
use axum::response::Response;
use chart::{ColumnChart, UserShare};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::history::HistoryError;
use passquorum_domain::projections::findings::Finding;
use passquorum_domain::state::daily_task::UserStatistics;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::time::Timestamp;
use passquorum_reports::{Calendar, DateRange, Day, DayCount};
use passquorum_sites_engine::configuration::notices;
use passquorum_sites_engine::locale::Texts;
use passquorum_sites_engine::methods::credentials;
use passquorum_sites_engine::staff::permission::Permission;
use std::collections::BTreeMap;
use std::time::Duration;

const CHART_DAYS: u16 = 30;
/// How long the page waits for the history. Operators need the rest of it most when something is broken.
const HISTORY_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Template)]
#[template(path = "admin/dashboard.html")]
struct DashboardPage {
    page: PageLayout,
    part: &'static str,
    /// The served users and the allowance, if there are more users than it covers.
    beyond: Option<(u64, u64)>,
    advice: Vec<DashboardAdvice>,
    notices: Vec<Finding>,
    view: cluster::ClusterOverview,
    /// None for an administrator who may see only some policies.
    numbers: Option<DashboardStats>,
}

struct DashboardStats {
    users: Option<UserStats>,
    activity: Result<UsageStats, HistoryError>,
}

struct UserStats {
    counted_at: String,
    served: u64,
    registered: UserShare,
    methods: Vec<UserShare>,
    allowance: Option<u64>,
    trend: Option<ColumnChart>,
}

struct UsageStats {
    days: BTreeMap<Day, DayCount>,
    charts: [ColumnChart; 4],
    last_backup: Option<Timestamp>,
}

impl UsageStats {
    fn passwords(&self) -> u64 {
        self.days.values().map(|day| day.passwords).sum()
    }
}

pub(super) async fn page(context: AdminContext) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let page = context.page("Dashboard")?;
    let state = ports.consensus.local();
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let mut numbers = None;
    let mut advice = Vec::new();
    if [Permission::ViewSettings, Permission::ViewAudit]
        .into_iter()
        .any(|one| context.rights.permit(one, None))
    {
        let late = || HistoryError("the history did not respond in time".to_owned());
        let activity = tokio::time::timeout(HISTORY_TIMEOUT, activity(&context, config))
            .await
            .unwrap_or_else(|_| Err(late()));
        let last_backup = activity.as_ref().ok().map(|activity| activity.last_backup);
        advice = advice::of(&state, config, ports.now(), last_backup);
        advice.retain(|advice| page.opens(advice.link));
        numbers = Some(DashboardStats {
            users: state.statistics().map(|counted| users(config, counted)),
            activity,
        });
    }
    let served = state.statistics().map(UserStatistics::served);
    let beyond =
        served.zip(config.general.reports.allowance).filter(|(served, allowance)| served > allowance);
    let notices = if numbers.is_some() { notices::list(ports).await } else { Vec::new() };
    render(&DashboardPage {
        page,
        part: "/admin/",
        beyond,
        advice,
        notices,
        view: cluster::present(&context),
        numbers,
    })
}

async fn activity(context: &AdminContext, config: &RealmConfig) -> Result<UsageStats, HistoryError> {
    let history = &*context.app.ports.history;
    let calendar = Calendar::of(config);
    let period = DateRange::ending(calendar.day(context.app.ports.now()), CHART_DAYS);
    let days = passquorum_reports::by_day(history, calendar, period).await?;
    let chart = |title, number: fn(&DayCount) -> u64| {
        ColumnChart::new(title, days.iter().map(|(day, count)| (*day, number(count))).collect(), None)
    };
    let charts = [
        chart("Resets and changes", |count| count.passwords),
        chart("Unlocks", |count| count.unlocks),
        chart("Failed attempts", |count| count.failures),
        chart("Failed emails", |count| count.failed_mails),
    ];
    Ok(UsageStats {
        days,
        charts,
        last_backup: passquorum_reports::last_backup(history, calendar, period).await?,
    })
}

fn users(config: &RealmConfig, counted: &UserStatistics) -> UserStats {
    let calendar = Calendar::of(config);
    let served = counted.served();
    let uses_questions = config.policies.iter().any(|policy| policy.uses_questions());
    let questions = counted
        .with_questions
        .filter(|_| uses_questions)
        .map(|users| UserShare::new("Security questions", users, served));
    let credentials = counted.with_credentials.iter().map(|(kind, users)| {
        UserShare::new(Texts::english().text(credentials::title(*kind).0), *users, served)
    });
    let allowance = config.general.reports.allowance;
    let trend: Vec<_> = counted.trend.iter().map(|(at, served)| (calendar.day(*at), *served)).collect();
    UserStats {
        counted_at: format!("{} {calendar}", calendar.time(counted.counted_at)),
        served,
        registered: UserShare::new(
            "Registered",
            counted.policies.iter().map(|policy| policy.ready()).sum(),
            served,
        ),
        methods: questions.into_iter().chain(credentials).collect(),
        allowance,
        trend: (trend.len() > 1).then(|| ColumnChart::new("Managed users", trend, allowance)),
    }
}

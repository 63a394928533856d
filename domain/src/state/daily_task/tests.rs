//! Tests that each user is due exactly once, whenever the runs happen.

use super::*;
use crate::config::schedule::Schedule;
use crate::config::{DirectoryEndpoint, DomainConnection};
use crate::email::EmailSettings;
use crate::fuzzing::tests::policy;
use crate::policy::ManagementPolicy;
use crate::policy::enforcement::EnforcementRules;
use crate::policy::scope::UserScope;
use crate::state::RealmState;
use crate::types::language::Language;
use crate::types::utc::{self, DateTimeParts};
use proptest::prelude::*;
use uuid::Uuid;

const START: Timestamp = Timestamp(1_800_000_000_000);
const HOUR: Span = Span::hours(1);
const HERE: ConnectionId = ConnectionId(Uuid::from_u128(1));
const TASK: DailyTask = DailyTask::Registration(HERE);
const WEEK: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

fn config(rule: Option<ReminderRule>) -> RealmConfig {
    let mut config = RealmConfig::empty();
    let enforcement = EnforcementRules { registration: rule, password_expiry: None };
    config.policies.push(ManagementPolicy { enforcement, ..policy(HERE) });
    config
}

/// The plans of runs that begin at these times, each after the one before has ended.
fn plans(config: &RealmConfig, times: impl IntoIterator<Item = Timestamp>) -> Vec<TaskPlan> {
    let mut plans: Vec<TaskPlan> = Vec::new();
    for now in times {
        plans.extend(TaskPlan::next(TASK, plans.last(), now, config));
    }
    plans
}

/// A realm whose one domain has each sort of task, all of them with this schedule.
fn scheduled(schedule: &str) -> RealmConfig {
    let mut config = RealmConfig::empty();
    config.connections.push(DomainConnection {
        id: HERE,
        alias: "HERE".into(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".into(),
        former_profile_attribute: None,
    });
    let rule = Some(ReminderRule::for_days([1]));
    let enforcement = EnforcementRules { registration: rule.clone(), password_expiry: rule };
    config.policies.push(ManagementPolicy { enforcement, ..policy(HERE) });
    config.general.leavers = vec![UserScope::empty(HERE)];
    config.general.email = Some(Box::new(EmailSettings {
        servers: Vec::new(),
        sender: "realm@corp.example".parse().unwrap(),
        sender_name: "Realm".into(),
        administrators: Vec::new(),
        language: Language::english(),
        texts: Vec::new(),
        max_per_minute: None,
        max_per_day: None,
    }));
    let schedule: Schedule = schedule.parse().unwrap();
    config.general.schedules = TaskKind::ALL.map(|kind| (kind, schedule)).into();
    config
}

/// A completed run.
struct Ran {
    at: Timestamp,
    is_requested: bool,
    plan: TaskPlan,
}

/// Simulates a task's runs. The first is requested at the start. The leader then checks at each time in `looks`, where
/// `true` means that an operator requests another run.
fn runs(
    task: DailyTask,
    config: &RealmConfig,
    looks: impl IntoIterator<Item = (Timestamp, bool)>,
) -> Vec<Ran> {
    let config = std::sync::Arc::new(config.clone());
    let mut state = RealmState { config: Some(config.clone()), ..RealmState::default() };
    let mut runs: Vec<Ran> = Vec::new();
    for (at, is_requested) in std::iter::once((START, true)).chain(looks) {
        let mut record = state.tasks.get(&task).cloned().unwrap_or_default();
        record.requested_at = is_requested.then_some(at);
        state.tasks.insert(task, record);
        if state.due_tasks(at).contains(&task) {
            let plan = TaskPlan::next(task, runs.last().map(|ran| &ran.plan), at, &config).unwrap();
            let run = TaskRun { ended_at: Some(at), ..TaskRun::new(plan.clone(), at) };
            state.tasks.insert(task, TaskRecord { requested_at: None, run: Some(run) });
            runs.push(Ran { at, is_requested, plan });
        }
    }
    runs
}

#[test]
fn users_are_invited_at_rule_start_or_after_creation() {
    let rule = ReminderRule::for_days([7]);
    let day = Span::hours(24);
    let config = config(Some(rule.clone()));
    let plans = plans(&config, (0..10).map(|number| START.plus(Span(number * day.0))));
    let id = config.policies[0].id;
    let calls = |created: Timestamp| -> Vec<(u64, ProfileNoticeKind)> {
        let call = |plan: &TaskPlan| {
            let at = plan.rounds[&id].invites_at(ProfileGap::Missing, created);
            Some((plan.number, plan.due_notice(&rule, at)?))
        };
        plans.iter().filter_map(call).collect()
    };
    assert_eq!(calls(Timestamp(0)), [(1, ProfileNoticeKind::Invitation), (8, ProfileNoticeKind::Reminder)]);
    assert_eq!(
        calls(START.plus(HOUR)),
        [(2, ProfileNoticeKind::Invitation), (9, ProfileNoticeKind::Reminder)]
    );
}

#[test]
fn new_requirements_invite_only_noncompliant_users() {
    let mut config = config(Some(ReminderRule::default()));
    let first = TaskPlan::next(TASK, None, START, &config).unwrap();
    config.policies[0].qa.min_answer_length += 1;
    let second = TaskPlan::next(TASK, Some(&first), START.plus(HOUR), &config).unwrap();
    let round = &second.rounds[&config.policies[0].id];
    let call = |gap| second.due_notice(&ReminderRule::default(), round.invites_at(gap, Timestamp(0)));
    assert_eq!(
        (call(ProfileGap::Outdated), call(ProfileGap::Missing)),
        (Some(ProfileNoticeKind::Invitation), None)
    );
}

#[test]
fn reenabled_rule_does_not_repeat_invitations() {
    let on = config(Some(ReminderRule::default()));
    let first = TaskPlan::next(TASK, None, START, &on).unwrap();
    let off = TaskPlan::next(TASK, Some(&first), START.plus(HOUR), &config(None)).unwrap();
    let again = TaskPlan::next(TASK, Some(&off), START.plus(Span::hours(2)), &on).unwrap();
    assert_eq!(again.rounds, first.rounds);
}

#[test]
fn expiry_reminder_is_never_later_than_configured() {
    let rule = ReminderRule::for_days([1, 7]);
    let day = Span::hours(24);
    let expires = START.plus(Span(9 * day.0 + HOUR.0));
    let mut last = None;
    let mut left = Vec::new();
    for number in 0..12 {
        let now = START.plus(Span(number * day.0));
        let plan =
            TaskPlan::next(DailyTask::PasswordExpiry(HERE), last.as_ref(), now, &config(None)).unwrap();
        if plan.is_expiry_reminder_due(&rule, expires) {
            left.push(expires.since(now).0 / HOUR.0);
        }
        last = Some(plan);
    }
    assert_eq!(left, [7 * 24 + 1, 24 + 1]);
}

#[test]
fn with_runs_on_working_days_a_weekend_is_invited_after_it_and_warned_before_it() {
    // From the start, a Friday, on: every hour for twelve days.
    let looks = || (1..12 * 24).map(|hour| (START.plus(Span::hours(hour)), false));
    let at = |text: &str| utc::parse(text).unwrap();
    let config = scheduled("mon-fri 07:00");
    let rule = ReminderRule::for_days([1]);

    let id = config.policies[0].id;
    let newcomer = at("2027-01-23T12:00:00Z");
    let called = runs(TASK, &config, looks()).into_iter().filter_map(|ran| {
        let call =
            ran.plan.due_notice(&rule, ran.plan.rounds[&id].invites_at(ProfileGap::Missing, newcomer))?;
        Some((utc::format(ran.at), call))
    });
    // Their reminder was due on the Sunday, with the invitation.
    assert_eq!(
        called.collect::<Vec<_>>(),
        [("2027-01-25T07:00:00Z".to_owned(), ProfileNoticeKind::Invitation)]
    );

    let all = runs(DailyTask::PasswordExpiry(HERE), &config, looks());
    let reminders = |expires: &str| -> Vec<String> {
        let tells = all.iter().filter(|ran| ran.plan.is_expiry_reminder_due(&rule, at(expires)));
        tells.map(|ran| utc::format(ran.at)).collect()
    };
    assert_eq!(reminders("2027-01-22T12:00:00Z"), ["2027-01-21T07:00:00Z"], "a Friday");
    assert_eq!(reminders("2027-01-24T12:00:00Z"), ["2027-01-22T07:00:00Z"], "a Sunday");
    assert_eq!(
        reminders("2027-01-26T06:00:00Z"),
        ["2027-01-22T07:00:00Z"],
        "less than a day after Monday's run"
    );
    assert_eq!(reminders("2027-01-26T08:00:00Z"), ["2027-01-25T07:00:00Z"], "a Tuesday");
}

#[test]
fn a_sort_of_task_has_the_same_name_everywhere() {
    for kind in TaskKind::ALL {
        assert_eq!(serde_json::to_value(kind).unwrap(), kind.name());
    }
}

#[test]
fn invitations_pause_while_the_clock_is_behind() {
    let config = config(None);
    let ahead = TaskPlan::next(TASK, None, START.plus(Span::hours(72)), &config).unwrap();
    assert_eq!(TaskPlan::next(TASK, Some(&ahead), START, &config), None);
    let later = TaskPlan::next(TASK, Some(&ahead), START.plus(Span::hours(73)), &config).unwrap();
    assert_eq!((later.after, later.until), (ahead.until, START.plus(Span::hours(72))));
    for task in [DailyTask::Statistics, DailyTask::Leavers(HERE)] {
        assert!(TaskPlan::next(task, Some(&ahead), START, &config).is_some(), "these write to nobody");
    }
}

#[test]
fn a_task_that_ran_by_a_clock_that_was_weeks_ahead_begins_anew() {
    let rule = ReminderRule::for_days([1]);
    let month = Span::hours(30 * 24);
    let config = config(Some(rule.clone()));
    let ahead = TaskPlan::next(TASK, None, START.plus(month), &config).unwrap();
    let next = TaskPlan::next(TASK, Some(&ahead), START, &config).unwrap();
    let round = &next.rounds[&config.policies[0].id];
    assert_eq!(
        next.due_notice(&rule, round.invites_at(ProfileGap::Missing, Timestamp(0))),
        Some(ProfileNoticeKind::Invitation)
    );
    assert_eq!(next.number, 2);

    let task = DailyTask::PasswordExpiry(HERE);
    let ahead = TaskPlan::next(task, None, START.plus(month), &config).unwrap();
    let next = TaskPlan::next(task, Some(&ahead), START, &config).unwrap();
    assert!(next.is_expiry_reminder_due(&rule, START.plus(Span::hours(36))));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// Every account is invited once, whenever it was created. Runs may be late, early, twice a day or weeks apart, and
    /// the clock may jump.
    #[test]
    fn everybody_is_invited_once_and_each_reminder_is_due_in_one_run(
        jumps in proptest::collection::vec(-20_i64..400, 1..40),
        made in 0_i64..400,
        days in 1_u16..20,
    ) {
        let config = config(Some(ReminderRule::for_days([days])));
        let mut now = i64::try_from(START.0).unwrap();
        let at = |hours: i64| Timestamp(START.0.saturating_add_signed(hours * 3_600_000));
        let times: Vec<Timestamp> = jumps.iter().map(|hours| {
            now += hours * 3_600_000;
            Timestamp(now.unsigned_abs())
        }).collect();
        let plans = plans(&config, times);
        let Some((first, last)) = plans.first().zip(plans.last()) else { return Ok(()) };
        let rule = ReminderRule::for_days([days]);
        let invited_at = last.rounds[&config.policies[0].id].invites_at(ProfileGap::Missing, at(made));
        let calls: Vec<ProfileNoticeKind> = plans.iter().filter_map(|plan| plan.due_notice(&rule, invited_at)).collect();
        let invitations = calls.iter().filter(|call| **call == ProfileNoticeKind::Invitation).count();
        prop_assert_eq!(invitations, usize::from(invited_at <= last.until));
        let reminder = invited_at.plus(days_of(days));
        let with_invitation = plans.iter().any(|plan| plan.covers(invited_at) && plan.covers(reminder));
        prop_assert_eq!(calls.len() - invitations, usize::from(reminder <= last.until && !with_invitation));

        let expires = at(made + 500);
        let reminded = plans.iter().filter(|plan| plan.is_expiry_reminder_due(&rule, expires)).count();
        let due = expires.minus(days_of(days));
        prop_assert_eq!(reminded, usize::from(first.after < due && due <= last.until));
    }

    /// The leader may be away for weeks, and an operator sometimes requests a run.
    #[test]
    fn each_moment_belongs_to_one_run_and_a_run_begins_on_a_chosen_day_or_when_asked_for(
        task in prop::sample::select(vec![
            TASK,
            DailyTask::PasswordExpiry(HERE),
            DailyTask::Statistics,
            DailyTask::AbsentAccounts,
        ]),
        days in prop::sample::subsequence(WEEK.to_vec(), 0..=7),
        (time, ahead) in prop::sample::select(vec![
            ("", 0_i64),
            ("00:00", 0),
            ("23:59", 0),
            ("07:00+01:00", 60),
            ("12:00-11:30", -690),
            ("23:00+14:00", 840),
        ]),
        looks in proptest::collection::vec((1_u64..5_000, 0_u8..8), 1..60),
        moment in 0_u64..150_000,
    ) {
        let named = if days.is_empty() { "never".to_owned() } else { days.join(" ") };
        let mut now = START;
        let looks = looks.into_iter().map(|(minutes, chance)| {
            now = now.plus(Span::minutes(minutes));
            (now, chance == 0)
        });
        let runs = runs(task, &scheduled(&format!("{named} {time}")), looks);
        let is_chosen = |shown: Timestamp| {
            let day = usize::try_from(DateTimeParts::from(shown).weekday).unwrap();
            days.contains(&WEEK[day - 1])
        };
        for ran in runs.iter().filter(|ran| !ran.is_requested) {
            let shown = Timestamp(ran.at.0.saturating_add_signed(ahead * 60_000));
            // A run scheduled for the evening may start after midnight.
            prop_assert!(is_chosen(shown) || is_chosen(shown.minus(Span::hours(6))), "{}", utc::format(ran.at));
        }
        for (one, next) in runs.iter().zip(runs.iter().skip(1)) {
            prop_assert_eq!(one.plan.until, next.plan.after);
        }
        let moment = START.plus(Span::minutes(moment));
        let having = runs.iter().filter(|ran| ran.plan.covers(moment)).count();
        prop_assert_eq!(having, usize::from(moment <= runs[runs.len() - 1].plan.until));
    }

    #[test]
    fn a_password_is_told_of_once_and_in_time_whichever_days_have_runs(
        days in prop::sample::subsequence(WEEK.to_vec(), 1..=7),
        hour in 0..24,
        expires in 9_u64 * 24..16 * 24,
    ) {
        let config = scheduled(&format!("{} {hour:02}:00", days.join(" ")));
        let looks = (1..16 * 24).map(|hour| (START.plus(Span::hours(hour)), false));
        let (rule, expires) = (ReminderRule::for_days([1]), START.plus(Span::hours(expires)));
        let mut runs = runs(DailyTask::PasswordExpiry(HERE), &config, looks);
        runs.retain(|ran| ran.plan.is_expiry_reminder_due(&rule, expires));
        prop_assert_eq!(runs.len(), 1);
        prop_assert!(runs[0].at <= expires.minus(days_of(1)));
    }
}

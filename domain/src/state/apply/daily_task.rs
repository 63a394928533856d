//! Applies the steps of daily tasks: request, start, advance and end. An advance also queues the users' emails.

use super::ApplyContext;
use crate::config::RealmConfig;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::daily_task::{
    DailyTask, ReminderSelection, TaskAdvance, TaskCount, TaskEmail, TaskPlan, TaskRecord, TaskRun, TaskStep,
    UserStatistics,
};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::document::JsonDocument;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;
use std::collections::BTreeSet;

const CONDITION_FAILED: Rejection = Rejection::ConditionFailed { current: None };

impl RealmState {
    /// The task's record, if it was ever started or requested.
    #[must_use]
    pub fn task(&self, task: DailyTask) -> Option<&TaskRecord> {
        self.tasks.get(&task)
    }

    /// How many users there were when they were last counted.
    #[must_use]
    pub fn statistics(&self) -> Option<&UserStatistics> {
        self.statistics.as_deref()
    }

    /// The tasks that were started or requested.
    pub fn tasks(&self) -> impl Iterator<Item = (DailyTask, &TaskRecord)> {
        self.tasks.iter().map(|(task, record)| (*task, record))
    }

    /// The run that would follow the task's last one.
    #[must_use]
    pub fn new_run(&self, task: DailyTask, plan: TaskPlan, at: Timestamp) -> TaskRun {
        let last = self.task(task).and_then(|record| record.run.as_ref());
        let since = |earlier: Option<Timestamp>, level| {
            earlier
                .or((matches!(task, DailyTask::Registration(_)) && self.level >= level).then_some(plan.after))
        };
        TaskRun {
            records_since: since(last.and_then(|run| run.records_since), FeatureLevel::TENTH),
            mailbox_ignored_since: since(
                last.and_then(|run| run.mailbox_ignored_since),
                FeatureLevel::ELEVENTH,
            ),
            ..TaskRun::new(plan, at)
        }
    }

    /// The tasks that need work now. Without a mail server no emails are written, and what becomes due in the
    /// meantime waits. Registration periods start all the same.
    #[must_use]
    pub fn due_tasks(&self, now: Timestamp) -> BTreeSet<DailyTask> {
        let Some(config) = self.config.as_ref() else {
            return BTreeSet::new();
        };
        let has_connection =
            |task: &DailyTask| task.connection().is_none_or(|id| config.connection(id).is_some());
        // A run that was started is completed, even if its rule was turned off since.
        let running = self.tasks().filter(|(_, record)| record.active_run().is_some()).map(|(task, _)| task);
        let requested = self
            .tasks()
            .filter(|(task, record)| matches!(task, DailyTask::Leavers(_)) && record.requested_at.is_some())
            .map(|(task, _)| task);
        let scheduled =
            DailyTask::for_config(config).into_iter().filter(|task| self.is_due(*task, config, now));
        let has_periods = config.policies.iter().any(|policy| policy.safeguards.registration_days.is_some());
        let can_run = |task: &DailyTask| {
            !task.sends_email()
                || config.general.email.is_some()
                || (has_periods && matches!(task, DailyTask::Registration(_)))
        };
        running.chain(requested).filter(has_connection).chain(scheduled).filter(can_run).collect()
    }

    /// The task's next scheduled start, if any. It may be far off if the last run started while clocks ran ahead. An
    /// operator can still request a run.
    #[must_use]
    pub fn next_run(&self, task: DailyTask, now: Timestamp) -> Option<Timestamp> {
        let config = self.config.as_ref()?;
        let after = self.schedule_baseline(task, config).map_or(now, |after| after.max(now));
        config
            .general
            .run_times(task.kind())
            .next_after(after)
            .filter(|_| DailyTask::for_config(config).contains(&task))
    }

    /// Whether a task has to start: an operator requested it, or its time has come.
    fn is_due(&self, task: DailyTask, config: &RealmConfig, now: Timestamp) -> bool {
        let times = config.general.run_times(task.kind());
        self.tasks.get(&task).is_some_and(|record| record.requested_at.is_some())
            || self.schedule_baseline(task, config).is_none_or(|after| times.is_due(after, now))
    }

    /// The task's next scheduled start comes after this time: its last start, or the last configuration change if it
    /// never ran. A task that changes accounts also waits after every later change.
    fn schedule_baseline(&self, task: DailyTask, config: &RealmConfig) -> Option<Timestamp> {
        let started_at =
            self.tasks.get(&task).and_then(|record| record.run.as_ref()).map(|run| run.started_at);
        let origin = self.revisions.get(&config.revision).and_then(|stored| stored.origin.as_ref());
        let changed_at =
            || origin.map(|origin| origin.at).or(self.realm.as_ref().map(|realm| realm.created_at));
        match task {
            DailyTask::AbsentAccounts | DailyTask::PasswordAge(_) => started_at.max(changed_at()),
            _ => started_at.or_else(changed_at),
        }
    }
}

impl ApplyContext<'_> {
    pub(super) fn apply_task_step(&mut self, task: DailyTask, step: TaskStep) -> CommandOutcome {
        let config = self.state.config.as_ref().ok_or(Rejection::NoRealm)?;
        if task.connection().is_some_and(|connection| config.connection(connection).is_none()) {
            return Err(Rejection::NotFound);
        }
        match step {
            TaskStep::Request => self.request_run(task),
            TaskStep::AcceptLosses => {
                if let Some(statistics) = self.state.statistics().cloned() {
                    *self.state.edit().statistics() =
                        Some(UserStatistics { able_users: None, ..statistics }.into());
                }
                self.audit(AuditEvent::LossesAccepted, None);
                self.request_run(task)
            }
            TaskStep::Begin(JsonDocument(plan)) => self.begin_run(task, plan),
            TaskStep::Advance(advance) => self.advance_run(task, *advance),
            TaskStep::Invite(advance, invitations) => {
                self.advance_run(task, *advance)?;
                self.store_invitations(invitations);
                Ok(CommandEffect::Done)
            }
            TaskStep::UpdateAbsences(changes) => self.update_absences(changes),
            TaskStep::MarkToken { id, creator_left } => self.mark_token(id, creator_left),
            TaskStep::Hold { run, code } => {
                let mut task_run = self.active_run(task, run)?;
                task_run.last_error = Some(code);
                self.put_run(task, task_run);
                Ok(CommandEffect::Done)
            }
            TaskStep::End { run, counted: counts, statistics } => self.end_run(task, run, counts, statistics),
            TaskStep::Remind(JsonDocument(selection)) => self.begin_selected_run(task, selection),
            TaskStep::Skip { run, too_new } => {
                let task_run = self.active_run(task, run)?;
                self.put_run(task, TaskRun { too_new: Some(too_new), ..task_run });
                Ok(CommandEffect::Done)
            }
        }
    }

    fn request_run(&mut self, task: DailyTask) -> CommandOutcome {
        let mut record = self.state.tasks.get(&task).cloned().unwrap_or_default();
        record.requested_at = Some(self.at);
        self.state.edit().tasks().insert(task, record);
        self.audit(AuditEvent::DailyTaskAsked(task), None);
        Ok(CommandEffect::Done)
    }

    fn begin_run(&mut self, task: DailyTask, plan: TaskPlan) -> CommandOutcome {
        let last = self.state.tasks.get(&task).and_then(|record| record.run.as_ref());
        let is_next = match last {
            Some(last) => last.ended_at.is_some() && plan.number == last.plan.number.saturating_add(1),
            None => plan.number == 1,
        };
        if !is_next {
            return Err(CONDITION_FAILED);
        }
        self.remove_orphaned_tasks();
        let run = self.state.new_run(task, plan, self.at);
        self.state.edit().tasks().insert(task, TaskRecord { requested_at: None, run: Some(run) });
        Ok(CommandEffect::Done)
    }

    /// The run covers no time, so the next scheduled one continues where the last one ended.
    fn begin_selected_run(&mut self, task: DailyTask, selection: ReminderSelection) -> CommandOutcome {
        let last = self.state.tasks.get(&task).and_then(|record| record.run.as_ref());
        if !task.sends_reminders() || last.is_some_and(|last| last.ended_at.is_none()) {
            return Err(CONDITION_FAILED);
        }
        let last = last.map(|last| last.plan.clone()).unwrap_or_default();
        let plan = TaskPlan { number: last.number.saturating_add(1), after: last.until, ..last };
        let run = self.state.new_run(task, plan, self.at);
        self.put_run(task, TaskRun { selection: Some(selection), ..run });
        self.audit(AuditEvent::DailyTaskAsked(task), None);
        Ok(CommandEffect::Done)
    }

    fn advance_run(&mut self, task: DailyTask, advance: TaskAdvance) -> CommandOutcome {
        let mut run = self.active_run(task, advance.run)?;
        if run.cursor != advance.from || Some(advance.to) <= run.cursor {
            return Err(CONDITION_FAILED);
        }
        // Queue all of the step's emails or none.
        self.check_outbox_capacity(&advance.emails)?;
        let mut people: Vec<KeyedHash> = Vec::with_capacity(advance.emails.len());
        for TaskEmail { subject, content, not_after } in advance.emails {
            let id = task.email_id(advance.run, subject);
            if self.state.email(id).is_none() {
                self.queue_email_unaudited(id, Some(subject), content, not_after)?;
                people.push(subject);
            }
        }
        run.cursor = Some(advance.to);
        run.counted = run.counted.plus(advance.counted);
        run.last_error = None;
        self.put_run(task, run);
        if !people.is_empty() {
            self.audit(AuditEvent::PeopleReminded { task, people }, None);
        }
        Ok(CommandEffect::Done)
    }

    fn check_outbox_capacity(&self, emails: &[TaskEmail]) -> Result<(), Rejection> {
        if emails.len() > TaskAdvance::MAX_EMAILS {
            return Err(Rejection::TooLarge);
        }
        emails.iter().try_for_each(|email| self.check_email_content(&email.content))?;
        if !self.state.has_room_for_task_emails(emails.len()) {
            return Err(Rejection::OutboxFull);
        }
        Ok(())
    }

    fn end_run(
        &mut self,
        task: DailyTask,
        run: u64,
        counts: TaskCount,
        statistics: Option<JsonDocument<UserStatistics>>,
    ) -> CommandOutcome {
        let mut run = self.active_run(task, run)?;
        run.counted = run.counted.plus(counts);
        run.last_error = None;
        run.ended_at = Some(self.at);
        let people = run.counted.people;
        self.put_run(task, run);
        if let Some(JsonDocument(statistics)) = statistics {
            *self.state.edit().statistics() = Some(statistics.into());
        }
        self.audit(AuditEvent::DailyTaskEnded { task, people }, None);
        Ok(CommandEffect::Done)
    }

    fn active_run(&self, task: DailyTask, number: u64) -> Result<TaskRun, Rejection> {
        let run = self.state.tasks.get(&task).and_then(TaskRecord::active_run);
        run.filter(|run| run.plan.number == number).cloned().ok_or(CONDITION_FAILED)
    }

    fn put_run(&mut self, task: DailyTask, run: TaskRun) {
        let requested_at = self.state.tasks.get(&task).and_then(|record| record.requested_at);
        self.state.edit().tasks().insert(task, TaskRecord { requested_at, run: Some(run) });
    }

    /// Forgets the tasks of connections that were removed.
    fn remove_orphaned_tasks(&mut self) {
        let Some(config) = self.state.config.clone() else { return };
        let is_orphaned =
            |task: &DailyTask| task.connection().is_some_and(|id| config.connection(id).is_none());
        for task in self.state.tasks.keys().copied().filter(is_orphaned).collect::<Vec<_>>() {
            self.state.edit().tasks().remove(&task);
        }
    }
}

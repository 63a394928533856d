//! Bulk tasks: requested, approved, and worked off a few users at a time.

use super::ApplyContext;
use crate::authentication::lockout::AttemptTarget;
use crate::email::QueuedEmail;
use crate::planted::{self, PlantedBug};
use crate::state::audit::AuditEvent;
use crate::state::bulk_task::{
    BulkDecision, BulkMeasures, BulkPlan, BulkStatus, BulkStep, BulkTask, LockChange, RemovalNotice,
    UserIndexes, UserResult,
};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::personal_data::{PersonRemoval, Removal};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{BulkTaskId, KeyedHash};
use crate::types::sealed::Sealed;
use crate::types::time::Span;
use std::collections::BTreeMap;

const CONDITION_FAILED: Rejection = Rejection::ConditionFailed { current: None };

impl ApplyContext<'_> {
    pub(super) fn apply_bulk_step(&mut self, id: BulkTaskId, step: BulkStep) -> CommandOutcome {
        let existing = self.state.bulk_tasks.get(&id).cloned();
        let status = existing.as_ref().map(|task| task.status(self.at));
        let is_running = status == Some(BulkStatus::Running);
        let task = match (step, existing) {
            // The form was sent again.
            (BulkStep::Request { .. } | BulkStep::Propose { .. }, Some(_)) => return Ok(CommandEffect::Done),
            (BulkStep::Request { plan, users }, None) => self.request_bulk_task(id, plan, users)?,
            (BulkStep::Propose { plan, users }, None) => {
                BulkTask { needs_approval: true, ..self.request_bulk_task(id, plan, users)? }
            }
            (BulkStep::Announce { plan, .. }, None) if plan.users as usize > BulkTask::MAX_USERS => {
                return Err(Rejection::TooLarge);
            }
            (BulkStep::Announce { plan, users }, None) => {
                let mut task = self.request_bulk_task(id, plan, users)?;
                (0..plan.users).for_each(|index| task.unnotified.insert(index));
                self.advance_bulk_task(
                    id,
                    BulkTask { needs_approval: false, taken: plan.users, ..task },
                    plan.users,
                )
            }
            (_, None) => return Err(Rejection::NotFound),
            (BulkStep::Approve, Some(task))
                if status == Some(BulkStatus::AwaitsApproval)
                    && (task.requested.by != self.actor
                        || planted::is_active(PlantedBug::ApproveOwnTask)) =>
            {
                self.audit(AuditEvent::BulkTaskApproved(id), None);
                BulkTask { approved: Some(self.new_decision()), ..task }
            }
            (BulkStep::Stop, Some(task)) if !task.is_finished(self.at) => {
                self.audit(AuditEvent::BulkTaskStopped(id), None);
                BulkTask { stopped: Some(self.new_decision()), ..task }
            }
            (BulkStep::Take { from, subjects }, Some(mut task)) if is_running && task.taken == from => {
                let taken = end_index(from, &subjects)
                    .filter(|taken| *taken <= task.plan.users)
                    .ok_or(CONDITION_FAILED)?;
                let notifies =
                    task.plan.measures.removes_credentials() && self.state.level >= FeatureLevel::NINTH;
                for (index, subject) in (from..taken).zip(subjects) {
                    if notifies && self.state.credentials(subject).next().is_some() {
                        task.unnotified.insert(index);
                    }
                    self.apply_measures(subject, task.plan.measures);
                }
                let task = BulkTask { taken, last_error: None, ..task };
                if task.plan.measures.changes_directory() {
                    task
                } else {
                    self.advance_bulk_task(id, task, taken)
                }
            }
            (BulkStep::Finish { from, results }, Some(task))
                if !task.lacks_approval() && task.done == from =>
            {
                let done =
                    end_index(from, &results).filter(|done| *done <= task.taken).ok_or(CONDITION_FAILED)?;
                let done =
                    task.taken.min(done.saturating_add(planted::is_active(PlantedBug::BulkSkipsUser).into()));
                let task = self.record_results(task, results);
                self.advance_bulk_task(id, task, done)
            }
            (BulkStep::Hold { code }, Some(task)) if is_running => {
                BulkTask { last_error: Some(code), ..task }
            }
            (BulkStep::Notify(notices), Some(task)) => self.queue_removal_notices(task, notices)?,
            _ => return Err(CONDITION_FAILED),
        };
        self.state.edit().bulk_tasks().insert(id, BulkTask { changed_at: self.at, ..task });
        Ok(CommandEffect::Done)
    }

    fn queue_removal_notices(
        &mut self,
        mut task: BulkTask,
        notices: Vec<RemovalNotice>,
    ) -> Result<BulkTask, Rejection> {
        for notice in &notices {
            if !task.unnotified.remove(notice.index) {
                return Err(CONDITION_FAILED);
            }
            notice.email.iter().try_for_each(|email| self.check_email_content(&email.content))?;
        }
        if !self.state.has_room_for_task_emails(notices.len()) {
            return Err(Rejection::OutboxFull);
        }
        let not_after = self.at.plus(QueuedEmail::MAX_LIFETIME);
        for RemovalNotice { subject, email, .. } in notices {
            let Some(email) = email else { continue };
            // Fails only for an email that is queued already.
            let _ = self.queue_email(email.id, Some(subject), email.content, not_after);
        }
        Ok(task)
    }

    fn new_decision(&self) -> BulkDecision {
        BulkDecision { by: self.actor.clone(), at: self.at, note: self.detail.clone() }
    }

    fn request_bulk_task(
        &mut self,
        id: BulkTaskId,
        plan: BulkPlan,
        users: Sealed,
    ) -> Result<BulkTask, Rejection> {
        let config = self.state.config.as_ref().ok_or(Rejection::NoRealm)?;
        config.connection(plan.connection).ok_or(Rejection::NotFound)?;
        let needs_approval = config.general.factors.staff.bulk_approval;
        if self.state.bulk_tasks.len() >= BulkTask::MAX_STORED {
            let finished = self.state.bulk_tasks().filter(|(_, task)| task.is_finished(self.at));
            let (oldest, _) = finished
                .min_by_key(|(_, task)| (!task.unnotified.is_empty(), task.changed_at))
                .ok_or(Rejection::TooLarge)?;
            self.remove_bulk_task(oldest);
        }
        self.state.edit().bulk_users().insert(id, users);
        self.audit(AuditEvent::BulkTaskRequested { task: id, users: plan.users }, None);
        Ok(BulkTask {
            plan,
            requested: self.new_decision(),
            needs_approval,
            approved: None,
            stopped: None,
            taken: if plan.measures.changes_state() { 0 } else { plan.users },
            done: 0,
            failed: 0,
            problems: BTreeMap::new(),
            last_error: None,
            changed_at: self.at,
            unnotified: UserIndexes::default(),
        })
    }

    fn apply_measures(&mut self, subject: KeyedHash, measures: BulkMeasures) {
        match measures.lock {
            Some(LockChange::Lock(span)) => self.lock_user(subject, span.min(BulkTask::MAX_LOCK_DURATION)),
            Some(LockChange::Unlock) if self.state.latest_lock_end(subject, self.at).is_some() => {
                // Cannot fail: a locked user has a counter.
                let _ = self.lift_lock(subject);
            }
            Some(LockChange::Unlock) | None => {}
        }
        if measures.removes_credentials() {
            let removal = if measures.unregister { Removal::Registration } else { Removal::Methods };
            self.remove_personal_data(PersonRemoval::new(subject, removal));
        } else if matches!(measures.lock, Some(LockChange::Lock(_))) {
            self.revoke_proofs(subject, None);
        }
    }

    fn lock_user(&mut self, subject: KeyedHash, span: Span) {
        let target = AttemptTarget::User(subject);
        let until = self.state.edit().counters().get_or_default(target).lock(self.at, span);
        self.audit(AuditEvent::SelfServiceLocked { until }, Some(subject));
    }

    fn record_results(&mut self, mut task: BulkTask, results: Vec<UserResult>) -> BulkTask {
        for (index, result) in (task.done..task.taken).zip(results) {
            let UserResult { subject, forced_change, unregistered, problem } = result;
            let forced = forced_change.map(AuditEvent::PasswordChangeForced);
            for event in forced.into_iter().chain(unregistered.map(AuditEvent::Unregistered)) {
                self.audit(event, Some(subject));
            }
            let Some(problem) = problem else { continue };
            task.failed = task.failed.saturating_add(1);
            if task.problems.len() < BulkTask::MAX_PROBLEMS {
                task.problems.insert(index, problem);
            }
        }
        task
    }

    fn advance_bulk_task(&mut self, id: BulkTaskId, task: BulkTask, done: u32) -> BulkTask {
        if done == task.plan.users {
            self.audit(AuditEvent::BulkTaskEnded { task: id, failed: task.failed }, None);
        }
        BulkTask { done, last_error: None, ..task }
    }

    fn remove_bulk_task(&mut self, id: BulkTaskId) {
        self.state.edit().bulk_tasks().remove(&id);
        self.state.edit().bulk_users().remove(&id);
    }

    pub(super) fn sweep_bulk_tasks(&mut self) {
        let expired = self.state.bulk_tasks().filter(|(_, task)| task.is_past_retention(self.at));
        for id in expired.map(|(id, _)| id).collect::<Vec<_>>() {
            self.remove_bulk_task(id);
        }
    }

    /// The lost cluster may have finished these tasks, and their users may have registered again since.
    pub(super) fn stop_bulk_tasks(&mut self) {
        for (id, task) in &self.state.bulk_tasks.clone() {
            if !task.is_finished(self.at) {
                let stopped = Some(self.new_decision());
                self.state.edit().bulk_tasks().insert(*id, BulkTask { stopped, ..task.clone() });
                self.audit(AuditEvent::BulkTaskStopped(*id), None);
            }
        }
    }
}

/// The place after these users; `None` if there are none.
fn end_index<T>(from: u32, users: &[T]) -> Option<u32> {
    from.checked_add(u32::try_from(users.len()).ok().filter(|count| *count > 0)?)
}

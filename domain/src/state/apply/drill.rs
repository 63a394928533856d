//! Drills on the running realm: the writes of a watch, and the reports.

use super::ApplyContext;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::drill::{DrillName, DrillStep, DrillWatch, MAX_REPORT_BYTES};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::blob::Blob;
use crate::types::ids::WatchId;

/// Beyond these, the oldest goes.
const MAX_WATCHES: usize = 8;
const MAX_REPORTS: usize = 50;

impl RealmState {
    #[must_use]
    pub fn drill_watch(&self, id: WatchId) -> Option<&DrillWatch> {
        self.drill_watches.get(&id)
    }

    /// Each as JSON, with the number of its audit record. The latest comes first.
    pub fn drill_reports(&self) -> impl Iterator<Item = (u64, &Blob)> {
        self.drill_reports.iter().rev().map(|(number, report)| (*number, report))
    }
}

impl ApplyContext<'_> {
    pub(super) fn apply_drill_step(&mut self, step: DrillStep) -> CommandOutcome {
        match step {
            DrillStep::BeginWatch { id, entrances } => {
                let watches = &self.state.drill_watches;
                let oldest = watches.iter().min_by_key(|(_, watch)| watch.begun_at).map(|(id, _)| *id);
                if let Some(oldest) = oldest.filter(|_| watches.len() >= MAX_WATCHES) {
                    self.state.edit().drill_watches().remove(&oldest);
                }
                self.state.edit().drill_watches().insert(id, DrillWatch::new(self.at, entrances));
                self.audit(AuditEvent::DrillBegun { drill: DrillName::watch() }, None);
            }
            DrillStep::Write { id, number } => {
                let watch = self.state.drill_watch(id).filter(|watch| watch.is_open(self.at));
                let watch = watch.ok_or(Rejection::NotFound)?.with_write(number);
                let watch = watch.ok_or(Rejection::ConditionFailed { current: None })?;
                self.state.edit().drill_watches().insert(id, watch);
            }
            DrillStep::CloseWatch(id) => {
                let watch = self.state.drill_watch(id).ok_or(Rejection::NotFound)?.closed();
                self.state.edit().drill_watches().insert(id, watch);
            }
            DrillStep::End { drill, ok, report, watch } => {
                if let Some(id) = watch {
                    self.state.edit().drill_watches().remove(&id);
                }
                return self.keep_drill_report(AuditEvent::DrillEnded { drill, ok }, report);
            }
        }
        Ok(CommandEffect::Done)
    }

    fn keep_drill_report(&mut self, event: AuditEvent, report: Blob) -> CommandOutcome {
        if report.as_bytes().len() > MAX_REPORT_BYTES {
            return Err(Rejection::TooLarge);
        }
        // A drill repeats a request whose answer it has lost.
        if !self.state.drill_reports().any(|(_, kept)| *kept == report) {
            self.audit(event, None);
            let number = self.state.totals.audit_seq;
            self.state.edit().drill_reports().insert(number, report);
        }
        let surplus = self.state.drill_reports().nth(MAX_REPORTS).map(|(number, _)| number);
        if let Some(number) = surplus {
            self.state.edit().drill_reports().remove(&number);
        }
        Ok(CommandEffect::Done)
    }
}

//! Collects what happens during a drill and makes the report from it.

use super::load::LoadResults;
use super::report::{DrillReport, DrillResults, to_millis};
use crate::cli::args::DrillName;
use crate::host::env::SystemClock;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

pub(super) struct DrillJournal {
    at: Timestamp,
    events: Vec<(Instant, String)>,
    metrics: BTreeMap<&'static str, u64>,
    remarks: Vec<String>,
    violations: Vec<String>,
}

impl DrillJournal {
    pub(super) fn new() -> Self {
        Self {
            at: SystemClock.now(),
            events: Vec::new(),
            metrics: BTreeMap::new(),
            remarks: Vec::new(),
            violations: Vec::new(),
        }
    }

    /// Notes an event with the current time.
    pub(super) fn log_event(&mut self, message: impl Into<String>) {
        self.events.push((Instant::now(), message.into()));
    }

    /// Adds a sentence that the reader of the report needs to know.
    pub(super) fn add_remark(&mut self, message: impl Into<String>) {
        self.remarks.push(message.into());
    }

    /// Records that a promise of the product was broken. The drill has then failed.
    pub(super) fn add_violation(&mut self, message: impl Into<String>) {
        self.violations.push(message.into());
    }

    pub(super) fn is_clean(&self) -> bool {
        self.violations.is_empty()
    }

    /// Records a figure that only this drill measures.
    pub(super) fn record_metric(&mut self, name: &'static str, value: u64) {
        self.metrics.insert(name, value);
    }

    pub(super) fn record_duration(&mut self, name: &'static str, time: Duration) {
        self.record_metric(name, to_millis(time));
    }

    pub(super) fn into_report(
        self,
        drill: DrillName,
        live: bool,
        nodes: u64,
        results: LoadResults,
        lost: usize,
    ) -> DrillReport {
        let Self { at, events, metrics, remarks, violations } = self;
        let LoadResults { started_at, outcomes, .. } = results;
        DrillReport::new(DrillResults {
            drill,
            live,
            nodes,
            at,
            started_at,
            outcomes,
            events,
            lost,
            metrics,
            remarks,
            violations,
        })
    }
}

//! Collects what happens during a drill and makes the report from it.

use super::load::LoadResults;
use super::report::{DrillReport, DrillResults, milliseconds};
use crate::cli::args::DrillName;
use crate::host::env::SystemClock;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

pub(super) struct DrillJournal {
    at: Timestamp,
    notes: Vec<(Instant, String)>,
    measures: BTreeMap<&'static str, u64>,
    remarks: Vec<String>,
    faults: Vec<String>,
}

impl DrillJournal {
    pub(super) fn begin() -> Self {
        Self {
            at: SystemClock.now(),
            notes: Vec::new(),
            measures: BTreeMap::new(),
            remarks: Vec::new(),
            faults: Vec::new(),
        }
    }

    /// Notes an event with the current time.
    pub(super) fn note(&mut self, what: impl Into<String>) {
        self.notes.push((Instant::now(), what.into()));
    }

    /// Adds a sentence that the reader of the report needs to know.
    pub(super) fn remark(&mut self, what: impl Into<String>) {
        self.remarks.push(what.into());
    }

    /// Records that a promise of the product was broken. The drill has then failed.
    pub(super) fn fault(&mut self, what: impl Into<String>) {
        self.faults.push(what.into());
    }

    pub(super) fn is_clean(&self) -> bool {
        self.faults.is_empty()
    }

    /// Records a figure that only this drill measures.
    pub(super) fn measure(&mut self, name: &'static str, value: u64) {
        self.measures.insert(name, value);
    }

    pub(super) fn measure_time(&mut self, name: &'static str, time: Duration) {
        self.measure(name, milliseconds(time));
    }

    pub(super) fn report(
        self,
        drill: DrillName,
        live: bool,
        nodes: u64,
        past: LoadResults,
        lost: usize,
    ) -> DrillReport {
        let Self { at, notes, measures, remarks, faults } = self;
        let LoadResults { begun, outcomes, .. } = past;
        DrillReport::new(DrillResults {
            drill,
            live,
            nodes,
            at,
            begun,
            outcomes,
            notes,
            lost,
            measures,
            remarks,
            faults,
        })
    }
}

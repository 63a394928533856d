//! Logs each change of the verdict, and each error or warning when it begins and when it ends.

use passquorum_domain::projections::findings::{Assessment, FindingCode, Severity, VerdictState};
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct ChangeLog {
    verdict: Option<VerdictState>,
    findings: BTreeMap<(FindingCode, Option<NodeId>, String), Severity>,
    updates: u32,
}

/// What a start causes ends by itself within this many updates.
const QUIET_UPDATES: u32 = 10;

impl ChangeLog {
    pub(super) fn update(&mut self, Assessment { findings, verdict }: &Assessment) {
        if self.updates < QUIET_UPDATES {
            self.updates += 1;
            return;
        }
        let mut ended = std::mem::take(&mut self.findings);
        for finding in findings.iter().filter(|finding| finding.severity != Severity::Note) {
            let key = (finding.code, finding.node, finding.subject.clone());
            if ended.remove(&key) != Some(finding.severity) {
                let affected = finding.node.map(|node| node.0);
                tracing::warn!(code = %finding.code, severity = ?finding.severity, affected, "finding: {}", finding.what);
            }
            self.findings.insert(key, finding.severity);
        }
        for (code, node, subject) in ended.into_keys() {
            tracing::info!(%code, affected = node.map(|node| node.0), subject, "a finding has ended");
        }
        if self.verdict.replace(verdict.state) != Some(verdict.state) {
            tracing::info!(evidence = verdict.evidence, "verdict: {}", verdict.state.summary());
        }
    }
}

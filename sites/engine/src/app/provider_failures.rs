//! Raises a finding when a provider fails to send real messages. The periodic check sends none, so it cannot see this.

use crate::ports::Ports;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::types::time::Span;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// Fewer failures may be due to one wrong number.
const MIN_FAILURES: u32 = 3;
const FINDING_TTL: Span = Span::hours(1);

/// How many of this node's messages have failed in a row, by provider.
#[derive(Clone, Default)]
pub(crate) struct ProviderFailures(Arc<Mutex<BTreeMap<String, u32>>>);

impl ProviderFailures {
    pub(crate) fn record(&self, ports: &Ports, provider: &Identifier, is_sent: bool) {
        let subject = format!("provider {provider}");
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if is_sent {
            counts.remove(&subject);
            ports.consensus.board().clear_event(FindingCode::ProviderFailing, &subject);
            return;
        }
        let count = counts.entry(subject.clone()).or_default();
        *count = count.saturating_add(1);
        if *count >= MIN_FAILURES {
            let finding = Finding::new(
                FindingCode::ProviderFailing,
                format!("The {subject} failed to send {count} messages in a row."),
                "Read the cause in the audit log, and check the account and its credit at the provider.",
            );
            ports.consensus.board().raise_for(finding.about(subject), FINDING_TTL);
        }
    }
}

//! What a node tells the others about its health, and what of that may cross the border of the DMZ.

use super::finding::{Effect, Finding, FindingCode, Severity, sanitize_text};
use super::ids::{ConnectionId, NodeId, PolicyId};
use super::outcome_streak::OutcomeStreak;
use super::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;

/// The largest encoded report.
pub(super) const MAX_REPORT_BYTES: usize = 32 * 1024;

/// The health of one node.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct HealthReport {
    pub ready: bool,
    pub findings: Vec<Finding>,
    pub expiries: Vec<Expiry>,
    /// Whether the node can use each connection that it has tried.
    pub reach: BTreeMap<ConnectionId, bool>,
    /// The nodes that it dialled in vain.
    pub unanswered: BTreeSet<NodeId>,
    /// The newest bind with each credential that the node knows of.
    pub binds: Vec<BindObservation>,
    /// By subject: the newest that the node knows of.
    pub streaks: BTreeMap<String, OutcomeStreak>,
    /// Whether each site URL to which the node has ever connected passes its probe.
    pub site_urls: BTreeMap<String, bool>,
    /// How long ago a rehearsal passed on the node. `None` for a policy in which it found nobody to try.
    pub rehearsals: BTreeMap<PolicyId, Option<Span>>,
    /// Whether the health checks of a trusted load balancer arrive.
    pub has_balancer: bool,
    /// Whether some mail server passes the node's test. Other voters test only while none passes the leader's.
    pub reaches_mail: Option<bool>,
    pub lacks_self_service: bool,
    /// With how long ago the last of each was.
    pub successes: Vec<(UserSuccess, Span)>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum UserSuccess {
    Reset,
    /// Any task, through this site URL.
    TaskAt(String),
}

/// A date on which something stops working.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expiry {
    pub kind: ExpiryKind,
    pub subject: String,
    pub at: Timestamp,
}

impl Expiry {
    /// The subject of a node's certificates.
    #[must_use]
    pub fn node_subject(node: NodeId) -> String {
        format!("node {node}")
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ExpiryKind {
    AccessAccount,
    AccessPassword,
    ControllerCertificate,
    SiteCertificate,
    NodeCertificate,
    ApiToken,
    CaCertificate,
}

impl ExpiryKind {
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::AccessAccount => "access-account",
            Self::AccessPassword => "access-password",
            Self::ControllerCertificate => "controller-certificate",
            Self::SiteCertificate => "site-certificate",
            Self::NodeCertificate => "node-certificate",
            Self::ApiToken => "api-token",
            Self::CaCertificate => "ca-certificate",
        }
    }

    /// Whether each node reads such dates from the state. Another node's copy could only be outdated.
    pub(super) fn is_replicated(self) -> bool {
        matches!(self, Self::NodeCertificate | Self::ApiToken | Self::CaCertificate)
    }
}

/// The result of a bind. Without a pause and a refusal, the server accepted it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BindObservation {
    /// A hash that changes with the account and its sealed password.
    pub credential: [u8; 32],
    pub at: Timestamp,
    /// No check may bind with the credential before then.
    pub paused_until: Option<Timestamp>,
    pub refusal: Option<Finding>,
}

impl BindObservation {
    pub(super) fn is_refused(&self) -> bool {
        self.paused_until.is_some() || self.refusal.is_some()
    }

    pub(super) fn relevant_until(&self) -> Timestamp {
        self.paused_until.unwrap_or(self.at)
    }
}

impl HealthReport {
    /// Drops the least urgent items until the report fits [`MAX_REPORT_BYTES`].
    pub(super) fn truncate(self) -> Self {
        let mut base = self;
        let (mut findings, mut expiries, mut binds) =
            (mem::take(&mut base.findings), mem::take(&mut base.expiries), mem::take(&mut base.binds));
        binds.sort_by_key(|bind| Reverse(bind.relevant_until()));
        findings.sort_by_key(|finding| finding.severity);
        expiries.sort_by_key(|expiry| expiry.at);
        let mut room = MAX_REPORT_BYTES.saturating_sub(encoded_len(&base));
        room -= truncate_to_bytes(&mut binds, room / 2);
        room -= truncate_to_bytes(&mut expiries, room / 4);
        truncate_to_bytes(&mut findings, room);
        Self { findings, expiries, binds, ..base }
    }

    pub(super) fn sanitize(&mut self) {
        self.findings.iter_mut().for_each(Finding::sanitize);
        for expiry in &mut self.expiries {
            expiry.subject = sanitize_text(&expiry.subject);
        }
    }

    /// Removes what a DMZ node must not read.
    pub(super) fn redact_for_dmz(&mut self) {
        self.binds.clear();
        self.streaks.clear();
        for finding in &mut self.findings {
            finding.diagnostic.clear();
            if finding.code == FindingCode::SharedId {
                // The text names accounts.
                finding.what = "Accounts may have equal ids. A voter shows the details.".to_owned();
            }
        }
    }

    /// An attacker may control a DMZ node, so it is believed only about itself, and cannot lower the verdict.
    pub(super) fn restrict_to_dmz_node(self, node: NodeId) -> Self {
        let findings = self.findings.into_iter().filter(|finding| finding.node == Some(node));
        let cap = |finding: Finding| Finding {
            severity: finding.severity.max(Severity::Warning),
            effect: Some(Effect::None),
            // Operators run what a remedy says on voters, so they must see who wrote it.
            remedy: format!("DMZ node {node} advises: {}", finding.remedy),
            ..finding
        };
        let subject = Expiry::node_subject(node);
        let is_own =
            |expiry: &Expiry| expiry.kind == ExpiryKind::SiteCertificate && expiry.subject == subject;
        let expiries = Vec::from_iter(self.expiries.into_iter().find(is_own));
        Self { findings: findings.map(cap).collect(), expiries, ..Self::default() }.truncate()
    }
}

fn encoded_len(value: &impl Serialize) -> usize {
    serde_json::to_vec(value).map_or(MAX_REPORT_BYTES, |bytes| bytes.len())
}

/// Returns the bytes that the remaining items take, with their commas.
fn truncate_to_bytes<T: Serialize>(items: &mut Vec<T>, max_bytes: usize) -> usize {
    let mut used = 0;
    items.retain(|item| {
        let total = used + encoded_len(item) + 1;
        if total <= max_bytes {
            used = total;
        }
        total <= max_bytes
    });
    used
}

/// The request and the response of an exchange. It is JSON, so that a later release can add fields.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct HealthMessage {
    pub(super) report: HealthReport,
    /// In a request: the reports that the voter got from the nodes themselves.
    pub(super) relayed: Vec<RelayedReport>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct RelayedReport {
    pub(super) node: NodeId,
    pub(super) age: Span,
    pub(super) report: HealthReport,
}

impl HealthMessage {
    /// The largest encoded message.
    pub const MAX_BYTES: usize = 16 * MAX_REPORT_BYTES;

    pub(super) fn new(report: HealthReport, mut relayed: Vec<RelayedReport>) -> Self {
        truncate_to_bytes(&mut relayed, Self::MAX_BYTES - 2 * MAX_REPORT_BYTES);
        Self { report: report.truncate(), relayed }
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        serde_json::to_vec(self).unwrap_or_default()
    }

    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        serde_json::from_slice(bytes).ok()
    }

    /// Removes what a DMZ node must not read.
    #[must_use]
    pub fn redact_for_dmz(mut self) -> Self {
        self.report.redact_for_dmz();
        self.relayed.iter_mut().for_each(|relayed| relayed.report.redact_for_dmz());
        self
    }

    /// Keeps only what this DMZ node is believed about.
    #[must_use]
    pub fn restrict_to_dmz_node(self, node: NodeId) -> Self {
        Self { report: self.report.restrict_to_dmz_node(node), relayed: Vec::new() }
    }
}

//! Network faults between a node and the domain controller, drawn from the seed: outages, slow answers, lost requests and lost answers.

use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};
use rand::RngExt as _;
use rand::rngs::SmallRng;
use std::collections::BTreeMap;

/// The probabilities of faults.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct FaultRates {
    /// The probability that an outage starts with a call.
    pub outage: f64,
    /// The probability that a call is slow.
    pub slow: f64,
    /// The probability that a request is lost.
    pub lost_request: f64,
    /// The probability that an answer is lost.
    pub lost_answer: f64,
    /// The maximum time of a normal answer.
    pub latency: Span,
}

impl FaultRates {
    /// No faults and no delay.
    pub const NONE: Self =
        Self { outage: 0.0, slow: 0.0, lost_request: 0.0, lost_answer: 0.0, latency: Span(0) };
    /// Few faults.
    pub const LOW: Self =
        Self { outage: 0.01, slow: 0.02, lost_request: 0.02, lost_answer: 0.05, latency: Span(8) };
    /// Many faults.
    pub const HIGH: Self =
        Self { outage: 0.03, slow: 0.1, lost_request: 0.05, lost_answer: 0.15, latency: Span(60) };
}

/// The fate of one call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CallDelivery {
    /// There is no connection, so nothing is sent.
    Down,
    /// The request is lost. The caller gives up after this span.
    Lost(Span),
    /// The request arrives after `after`. The answer takes the span in `Ok`, or is lost and the caller gives up after the span in `Err`.
    Delivered { after: Span, answer: Result<Span, Span> },
}

/// A caller gives up after this.
const CALL_TIMEOUT: Span = Span::seconds(5);

#[derive(Debug)]
pub(super) struct DirectoryFaultInjector {
    climate: FaultRates,
    rng: SmallRng,
    /// When the outage of a node ends. The key is none for an outage of all nodes.
    out: BTreeMap<Option<NodeId>, Timestamp>,
}

impl DirectoryFaultInjector {
    pub(super) fn new(climate: FaultRates, rng: SmallRng) -> Self {
        Self { climate, rng, out: BTreeMap::new() }
    }

    pub(super) fn calm(&mut self) {
        self.climate = FaultRates { latency: self.climate.latency, ..FaultRates::NONE };
        self.out.clear();
    }

    pub(super) fn draw(&mut self, node: NodeId, now: Timestamp) -> CallDelivery {
        let FaultRates { outage, slow, lost_request, lost_answer, latency } = self.climate;
        if self.rng.random_bool(outage) {
            let whom = self.rng.random_bool(0.7).then_some(node);
            self.out.insert(whom, now.plus(Span(self.rng.random_range(200..4000))));
        }
        if [None, Some(node)].iter().any(|whom| self.out.get(whom).is_some_and(|until| now < *until)) {
            return CallDelivery::Down;
        }
        if self.rng.random_bool(lost_request) {
            return CallDelivery::Lost(CALL_TIMEOUT);
        }
        let max_latency = if self.rng.random_bool(slow) { Span(4000) } else { latency };
        let after = Span(self.rng.random_range(0..=max_latency.0 / 2));
        let rest = Span(self.rng.random_range(0..=max_latency.0 / 2));
        let answer = if self.rng.random_bool(lost_answer) { Err(CALL_TIMEOUT) } else { Ok(rest) };
        CallDelivery::Delivered { after, answer }
    }
}

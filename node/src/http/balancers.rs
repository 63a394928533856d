//! Watches what only this node sees of load balancers: trusted ones that check it or refuse its certificate, and untrusted ones at
//! their limit.
//!
//! Times count ticks of a second, so that a host that was frozen blames no balancer.

use crate::config::IpNetwork;
use axum::extract::Request;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::ports::Consensus;
use passquorum_domain::projections::findings::{Finding, FindingCode, Severity};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites::PeerAddress;
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

const TICK: Duration = Duration::from_secs(1);
/// A health check or a failed handshake counts this long.
const BALANCER_LIFE: u64 = 60;
const MIN_FAILED_HANDSHAKES: u32 = 5;
const MIN_REFUSALS: u32 = 10;
const REFUSAL_LIFE: u64 = 300;
const MAX_ADDRESSES: usize = 64;

pub(crate) struct BalancerWatch {
    trusted: Vec<IpNetwork>,
    state: Mutex<WatchState>,
}

#[derive(Default)]
struct WatchState {
    now: u64,
    checked_at: Option<u64>,
    /// For trusted addresses: how many have failed since the last request, and when the last.
    handshakes: BTreeMap<IpAddr, (u32, u64)>,
    /// For untrusted addresses that forward requests: how many were refused, and when the last.
    refusals: BTreeMap<IpAddr, (u32, u64)>,
}

impl BalancerWatch {
    pub(crate) fn new(trusted: Vec<IpNetwork>) -> Self {
        Self { trusted, state: Mutex::default() }
    }

    fn lock(&self) -> MutexGuard<'_, WatchState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_trusted(&self, address: IpAddr) -> bool {
        self.trusted.iter().any(|network| network.contains(address))
    }

    pub(crate) fn record_failed_handshake(&self, address: IpAddr) {
        let address = address.to_canonical();
        if self.is_trusted(address) {
            let WatchState { now, handshakes, .. } = &mut *self.lock();
            count(handshakes, address, *now);
        }
    }

    fn record_request(&self, address: IpAddr, is_check: bool) {
        if self.is_trusted(address) {
            let mut state = self.lock();
            state.handshakes.remove(&address);
            state.checked_at = is_check.then_some(state.now).or(state.checked_at);
        }
    }

    fn record_refusal(&self, address: IpAddr) {
        let WatchState { now, refusals, .. } = &mut *self.lock();
        count(refusals, address, *now);
    }

    /// Returns the findings, and whether the health checks of some balancer arrive.
    fn tick(&self) -> (Vec<Finding>, bool) {
        let mut state = self.lock();
        state.now += 1;
        let now = state.now;
        let has_balancer = state.checked_at.is_some_and(|at| now - at <= BALANCER_LIFE);
        state.handshakes.retain(|_, (_, at)| now - *at <= BALANCER_LIFE);
        state.refusals.retain(|_, (_, at)| now - *at <= REFUSAL_LIFE);
        let refusing = state.handshakes.iter().filter(|(_, (count, _))| *count >= MIN_FAILED_HANDSHAKES);
        let mut findings: Vec<_> = refusing.map(|(address, _)| handshake_finding(*address)).collect();
        if let Some((address, (count, _))) = state.refusals.iter().max_by_key(|(_, refusals)| refusals.0)
            && *count >= MIN_REFUSALS
        {
            let severity = if self.trusted.is_empty() { Severity::Warning } else { Severity::Note };
            findings.push(untrusted_finding(*address).with_severity(severity));
        }
        (findings, has_balancer)
    }

    /// Keeps the board up to date, until it is dropped.
    pub(crate) async fn run(self: Arc<Self>, consensus: Arc<dyn Consensus>) {
        let board = consensus.board();
        loop {
            tokio::time::sleep(TICK).await;
            let (findings, has_balancer) = self.tick();
            board.set(
                "balancers",
                findings.into_iter().map(|finding| finding.on(consensus.node_id())).collect(),
            );
            board.set_has_balancer(has_balancer);
        }
    }
}

fn count(counts: &mut BTreeMap<IpAddr, (u32, u64)>, address: IpAddr, now: u64) {
    if counts.len() < MAX_ADDRESSES || counts.contains_key(&address) {
        let (count, at) = counts.entry(address).or_default();
        (*count, *at) = (count.saturating_add(1), now);
    }
}

fn handshake_finding(address: IpAddr) -> Finding {
    let what = format!(
        "The load balancer {address} fails its TLS handshakes. If it reaches no node, users get {}.",
        ErrorCode::NoNode
    );
    let remedy =
        "Give it the present CA (keys/authority.crt of a node), check which name it expects, and reload it.";
    Finding::new(FindingCode::BalancerLost, what, remedy).about(address.to_string())
}

fn untrusted_finding(address: IpAddr) -> Finding {
    let what = format!(
        "{address} claims to forward requests, is not trusted, and gets {}.",
        ErrorCode::TooManyRequests
    );
    let remedy = "First check whose address it is: any visitor can pose as a load balancer. Only if it is yours, add it to site.trusted_proxies and restart the node.";
    Finding::new(FindingCode::UntrustedProxy, what, remedy)
}

/// Watches one request while `answer` serves it.
pub(crate) async fn observe<F: Future<Output = Response>>(
    watch: &BalancerWatch,
    request: Request,
    answer: impl FnOnce(Request) -> F,
) -> Response {
    let peer = request.extensions().get::<PeerAddress>().map(|peer| peer.0.to_canonical());
    let is_check = request.uri().path() == "/ready";
    let is_forwarded = request.headers().contains_key("x-forwarded-for");
    let response = answer(request).await;
    if let Some(peer) = peer {
        // A visitor's request for /ready is no check by the proxy.
        watch.record_request(peer, is_check && !is_forwarded);
        if is_forwarded && response.status() == StatusCode::TOO_MANY_REQUESTS && !watch.is_trusted(peer) {
            watch.record_refusal(peer);
        }
    }
    response
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::Ipv4Addr;

    const BALANCER: IpAddr = IpAddr::V4(Ipv4Addr::new(192, 0, 2, 1));
    const VISITOR: IpAddr = IpAddr::V4(Ipv4Addr::new(192, 0, 2, 2));

    #[test]
    fn a_check_by_a_trusted_address_counts_for_a_minute_and_its_end_is_no_finding() {
        for (address, is_trusted) in [(BALANCER, true), (VISITOR, false)] {
            let watch = BalancerWatch::new(vec![BALANCER.into()]);
            watch.record_request(address, true);
            for _ in 0..BALANCER_LIFE {
                assert_eq!(watch.tick(), (Vec::new(), is_trusted));
            }
            assert_eq!(watch.tick(), (Vec::new(), false));
        }
    }

    #[test]
    fn failed_handshakes_of_a_balancer_count_until_its_next_request() {
        let watch = BalancerWatch::new(vec![BALANCER.into()]);
        for _ in 0..MIN_FAILED_HANDSHAKES {
            watch.record_failed_handshake(BALANCER);
            watch.record_failed_handshake(VISITOR);
        }
        let subjects: Vec<_> = watch.tick().0.into_iter().map(|finding| finding.subject).collect();
        assert_eq!(subjects, ["192.0.2.1"]);
        watch.record_request(BALANCER, false);
        assert!(watch.tick().0.is_empty());
    }

    #[test]
    fn a_visitor_who_poses_as_a_balancer_causes_only_a_notice() {
        let watch = BalancerWatch::new(vec![BALANCER.into()]);
        for _ in 0..MIN_REFUSALS {
            watch.record_refusal(VISITOR);
        }
        let finding = watch.tick().0.remove(0);
        assert_eq!((finding.code, finding.severity), (FindingCode::UntrustedProxy, Severity::Note));
    }
}

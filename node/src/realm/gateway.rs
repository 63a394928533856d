//! Both ends of the gateway: a DMZ node forwards its users' steps to a voter, and the voter carries them
//! out. A node that holds keys forwards them too while another one reaches more directories.
//!
//! A voter without a quorum is avoided for a while. A step that is safe to repeat is then sent to another voter. Any
//! other step is never repeated, since part of it may already be done.
//!
//! A voter trusts the client addresses that the DMZ node reports. It uses them for limits and for the
//! audit, which also names that node. Each address has a limit for concurrent steps and one for steps within a
//! period, so that other users of the same node are not blocked.

use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{Clock, Consensus as _};
use passquorum_domain::rate_limit::{
    LimitKind, NetworkSource, RefusalCounters, SourceSemaphore, WindowLimiter,
};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::health_report::HealthReport;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Span;
use passquorum_raft::{Cluster, Gateway, GatewayError, MAX_STEP_BYTES, ResendSafety, record_refusal};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::self_service::wire::{VoterTransport, dispatch};
use passquorum_sites_engine::self_service::{SelfService, SelfServiceRequest, SelfServiceResponse};
use passquorum_sites_engine::visitor::{ForwardedVisitor, Visitor};
use passquorum_storage::codec::{self, PayloadKind};
use std::sync::Arc;
use zeroize::Zeroizing;

const REQUEST_KIND: PayloadKind = PayloadKind::new(150, 1);
const RESPONSE_KIND: PayloadKind = PayloadKind::new(151, 1);
const FORWARDED_KIND: PayloadKind = PayloadKind::new(152, 1);
/// How many steps of one address a voter runs at the same time: half of what its node may use.
const MAX_CONCURRENT_STEPS: usize = 32;
/// How many steps of one address a voter accepts within [`RATE_LIMIT_WINDOW`]: half of what its node may use.
const MAX_STEPS_PER_WINDOW: u32 = 600;
const RATE_LIMIT_WINDOW: Span = Span::seconds(10);

/// The voters that work for a DMZ node.
pub struct GatewayClient(pub Arc<Cluster>);

#[async_methods]
impl VoterTransport for GatewayClient {
    async fn send(
        &self,
        visitor: &Visitor,
        request: SelfServiceRequest,
    ) -> Result<SelfServiceResponse, AppError> {
        let resend = resend_safety(&request);
        let bytes =
            Zeroizing::new(codec::encode(REQUEST_KIND, &(visitor, &request)).map_err(AppError::internal)?);
        drop(request);
        if bytes.len() > MAX_STEP_BYTES {
            return Err(AppError::new(ErrorCode::TooLarge));
        }
        let response =
            self.0.forward_to_voter(bytes, resend, is_voter_unavailable).await.map_err(|error| {
                let code = match error {
                    GatewayError::NoVoter => ErrorCode::NoVoter,
                    GatewayError::Busy => ErrorCode::Busy,
                    GatewayError::Lost => ErrorCode::UnknownOutcome,
                };
                AppError::new(code).with_cause(error)
            })?;
        decode_response(&response)
    }
}

/// Runs steps with this node's engine, unless a ready peer reaches more directories. A step that fails here goes to a peer
/// only if it cannot have changed anything.
pub struct FailoverService {
    pub cluster: Arc<Cluster>,
    pub engine: Arc<dyn SelfService>,
}

impl FailoverService {
    fn better_nodes(&self) -> Vec<NodeId> {
        let board = self.cluster.board();
        let own = board.own();
        if own.reach.values().all(|works| *works) {
            return Vec::new();
        }
        let state = self.cluster.local_state();
        let mut peers = board.peers();
        peers.retain(|node, report| {
            let holds_keys = state.instance(*node).is_some_and(|instance| instance.role.holds_keys());
            holds_keys && report.ready && !own.unanswered.contains(node) && reaches_more(report, &own)
        });
        peers.into_keys().collect()
    }

    fn encode_step(
        &self,
        visitor: &Visitor,
        request: &SelfServiceRequest,
    ) -> Result<Zeroizing<Vec<u8>>, AppError> {
        // The message has no field for an untrusted proxy. A visitor whom a node reports is outside too.
        let is_outside = visitor.is_behind_proxy() && self.cluster.local_state().level().has_safe_defaults();
        let visitor =
            if is_outside { visitor.clone().via_node(self.cluster.node_id()) } else { visitor.clone() };
        codec::encode(FORWARDED_KIND, &(ForwardedVisitor::from(&visitor), request))
            .map(Zeroizing::new)
            .map_err(AppError::internal)
    }

    /// Returns `None` if no node took the step.
    async fn forward(
        &self,
        nodes: &[NodeId],
        step: Zeroizing<Vec<u8>>,
        resend: ResendSafety,
    ) -> Result<Option<SelfServiceResponse>, AppError> {
        tracing::debug!(?nodes, "forwarding a step to a node that reaches more directories");
        match self.cluster.forward_to_key_holder(nodes, step, resend, is_voter_unavailable).await {
            Ok(response) => decode_response(&response).map(Some),
            Err(error @ GatewayError::Lost) => {
                Err(AppError::new(ErrorCode::UnknownOutcome).with_cause(error))
            }
            Err(GatewayError::NoVoter | GatewayError::Busy) => Ok(None),
        }
    }
}

/// Whether a peer reaches a directory that this node does not, and misses none that this node reaches.
pub(crate) fn reaches_more(peer: &HealthReport, own: &HealthReport) -> bool {
    let has_advantage = |one: &HealthReport, other: &HealthReport| {
        one.reach.iter().any(|(connection, works)| *works && other.reach.get(connection) == Some(&false))
    };
    has_advantage(peer, own) && !has_advantage(own, peer)
}

#[async_methods]
impl VoterTransport for FailoverService {
    async fn send(
        &self,
        visitor: &Visitor,
        request: SelfServiceRequest,
    ) -> Result<SelfServiceResponse, AppError> {
        let nodes = self.better_nodes();
        let resend = resend_safety(&request);
        if !nodes.is_empty() {
            let step = self.encode_step(visitor, &request)?;
            if let Some(response) = self.forward(&nodes, step, resend).await? {
                return Ok(response);
            }
            // Nothing was done, and this step may not need the missing directory.
        }
        let may_pass_on = nodes.is_empty() && request.fails_without_effect();
        let copy = may_pass_on.then(|| self.encode_step(visitor, &request)).transpose()?;
        let response = dispatch(&*self.engine, visitor, request).await;
        let lacks_directory =
            response.as_ref().is_err_and(|error| error.code == ErrorCode::DirectoryUnreachable);
        let Some(step) = copy.filter(|_| lacks_directory) else { return response };
        // The failed call has changed this node's reach.
        let nodes = self.better_nodes();
        if nodes.is_empty() {
            return response;
        }
        self.forward(&nodes, step, resend).await?.map_or(response, Ok)
    }
}

fn resend_safety(request: &SelfServiceRequest) -> ResendSafety {
    if request.is_idempotent() { ResendSafety::Safe } else { ResendSafety::Unsafe }
}

/// The step has run, so there is an answer in every case. Its receiver takes an empty one as an unknown outcome.
fn encode_response(response: &Result<SelfServiceResponse, AppError>) -> Vec<u8> {
    codec::encode(RESPONSE_KIND, response)
        .inspect_err(|error| tracing::error!(%error, "cannot encode the answer to a forwarded step"))
        .unwrap_or_default()
}

fn decode_response(response: &[u8]) -> Result<SelfServiceResponse, AppError> {
    codec::decode::<Result<SelfServiceResponse, AppError>>(RESPONSE_KIND, response)
        .map_err(|error| AppError::new(ErrorCode::UnknownOutcome).with_cause(error))?
}

/// The failure in an answer, even if the run can continue.
fn response_error(response: &Result<SelfServiceResponse, AppError>) -> Option<&AppError> {
    match response {
        Err(error)
        | Ok(
            SelfServiceResponse::Failed { error, .. } | SelfServiceResponse::Retry { step: Err(error), .. },
        ) => Some(error),
        Ok(_) => None,
    }
}

/// Whether a voter can currently serve no request, because it has no quorum or its clock is wrong.
fn is_voter_unavailable(response: &[u8]) -> bool {
    let response = codec::decode::<Result<SelfServiceResponse, AppError>>(RESPONSE_KIND, response);
    let failure = response.as_ref().ok().and_then(response_error);
    failure.is_some_and(|error| matches!(error.code, ErrorCode::NoQuorum | ErrorCode::ClockSkew))
}

/// Runs steps for users of other nodes.
pub struct GatewayServer {
    service: Arc<FailoverService>,
    can_serve: Box<dyn Fn() -> bool + Send + Sync>,
    concurrency: Arc<SourceSemaphore<(NodeId, NetworkSource)>>,
    rate_limiter: WindowLimiter<(NodeId, NetworkSource)>,
    clock: Arc<dyn Clock>,
    refusals: Arc<RefusalCounters>,
}

impl GatewayServer {
    /// Runs their steps with `service` while this node can.
    pub fn new(
        service: Arc<FailoverService>,
        can_serve: impl Fn() -> bool + Send + Sync + 'static,
        clock: Arc<dyn Clock>,
        refusals: Arc<RefusalCounters>,
    ) -> Self {
        Self {
            service,
            can_serve: Box::new(can_serve),
            concurrency: SourceSemaphore::new(MAX_CONCURRENT_STEPS),
            rate_limiter: WindowLimiter::new(MAX_STEPS_PER_WINDOW, RATE_LIMIT_WINDOW),
            clock,
            refusals,
        }
    }

    async fn serve(&self, dmz_node: NodeId, request: &[u8]) -> Result<SelfServiceResponse, AppError> {
        let decoded = codec::decode::<(Visitor, SelfServiceRequest)>(REQUEST_KIND, request);
        let (visitor, request) =
            decoded.map_err(|error| AppError::new(ErrorCode::BadInput).with_cause(error))?;
        let source = (dmz_node, NetworkSource::from(visitor.source()));
        let now = self.clock.now();
        let permit = match self.rate_limiter.retry_after(source, now) {
            Some(_) => None,
            None => self.concurrency.try_acquire(source),
        };
        let Some(_permit) = permit else {
            record_refusal(&self.refusals, LimitKind::SourceRequests);
            return Err(AppError::new(ErrorCode::TooManyRequests));
        };
        self.rate_limiter.record_failure(source, now);
        let request_id = visitor.request_id();
        let response = dispatch(&*self.service, &visitor.via_node(dmz_node), request).await;
        if let Some(error) = response_error(&response) {
            error.log(request_id);
        }
        response
    }
}

#[async_methods]
impl Gateway for GatewayServer {
    async fn handle(&self, dmz_node: NodeId, request: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        if !(self.can_serve)() {
            return None;
        }
        Some(encode_response(&self.serve(dmz_node, &request).await))
    }

    /// The sender has applied the limits for the visitor's address.
    async fn handle_for_key_holder(&self, request: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        if !(self.can_serve)() {
            return None;
        }
        let (visitor, step) =
            codec::decode::<(ForwardedVisitor, SelfServiceRequest)>(FORWARDED_KIND, &request).ok()?;
        let visitor = Visitor::from(visitor);
        let response = dispatch(&*self.service.engine, &visitor, step).await;
        if let Some(failure) = response_error(&response) {
            failure.log(visitor.request_id());
        }
        Some(encode_response(&response))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_forwarded_visitor_keeps_the_mark_of_the_dmz() {
        let browser = serde_json::from_value(vec![7_u8; 16].into()).unwrap();
        let address = std::net::IpAddr::from([192, 0, 2, 1]);
        let visitor = Visitor::new(uuid::Uuid::nil(), browser, address.into()).via_node(NodeId(4));
        let bytes = codec::encode(FORWARDED_KIND, &ForwardedVisitor::from(&visitor)).unwrap();
        let arrived = codec::decode::<ForwardedVisitor>(FORWARDED_KIND, &bytes).unwrap();
        assert_eq!(Visitor::from(arrived).origin(), visitor.origin());
    }

    #[test]
    fn an_unreadable_answer_is_an_unknown_outcome() {
        assert_eq!(decode_response(&[]).err().map(|error| error.code), Some(ErrorCode::UnknownOutcome));
    }

    #[test]
    fn isolated_voter_is_distinguished_from_refusing_voter() {
        let is_cut_off = |response: Result<SelfServiceResponse, AppError>| {
            is_voter_unavailable(&codec::encode(RESPONSE_KIND, &response).unwrap())
        };
        let cut_off = |code| is_cut_off(Err(AppError::new(code)));
        assert!(cut_off(ErrorCode::NoQuorum) && cut_off(ErrorCode::ClockSkew));
        assert!(!cut_off(ErrorCode::Locked) && !cut_off(ErrorCode::UnknownOutcome));
        assert!(!is_cut_off(Ok(SelfServiceResponse::Entered { csrf: String::new() })));
    }
}

//! Both ends of the gateway: a node in the perimeter forwards its users' steps to a voter, and the voter carries them
//! out.
//!
//! A voter without a quorum is avoided for a while. A step that is safe to repeat is then sent to another voter. Any
//! other step is never repeated, since part of it may already be done.
//!
//! A voter trusts the client addresses that the node in the perimeter reports. It uses them for limits and for the
//! audit, which also names that node. Each address has a limit for concurrent steps and one for steps within a
//! period, so that other users of the same node are not blocked.

use async_trait::async_trait;
use passquorum_domain::ports::Clock;
use passquorum_domain::rate_limit::{
    LimitKind, NetworkSource, RefusalCounters, SourceSemaphore, WindowLimiter,
};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Span;
use passquorum_raft::{Cluster, Gateway, GatewayError, MAX_STEP_BYTES, ResendSafety, refuse};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::self_service::wire::{VoterTransport, dispatch};
use passquorum_sites_engine::self_service::{SelfService, SelfServiceRequest, SelfServiceResponse};
use passquorum_sites_engine::visitor::Visitor;
use passquorum_storage::codec::{self, PayloadKind};
use std::sync::Arc;
use zeroize::Zeroizing;

const REQUEST_KIND: PayloadKind = PayloadKind::new(150, 1);
const RESPONSE_KIND: PayloadKind = PayloadKind::new(151, 1);
/// How many steps of one address a voter runs at the same time: half of what its node may use.
const MAX_CONCURRENT_STEPS: usize = 32;
/// How many steps of one address a voter accepts within [`RATE_LIMIT_WINDOW`]: half of what its node may use.
const MAX_STEPS_PER_WINDOW: u32 = 600;
const RATE_LIMIT_WINDOW: Span = Span::seconds(10);

/// The voters that work for a node in the perimeter.
pub struct GatewayClient(pub Arc<Cluster>);

#[async_trait]
impl VoterTransport for GatewayClient {
    async fn send(
        &self,
        visitor: &Visitor,
        ask: SelfServiceRequest,
    ) -> Result<SelfServiceResponse, AppError> {
        let repeat = if ask.is_repeatable() { ResendSafety::Safe } else { ResendSafety::Unsafe };
        let bytes =
            Zeroizing::new(codec::encode(REQUEST_KIND, &(visitor, &ask)).map_err(AppError::internal)?);
        drop(ask);
        if bytes.len() > MAX_STEP_BYTES {
            return Err(AppError::new(ErrorCode::TooLarge));
        }
        let answer = self.0.ask_a_voter(bytes, repeat, is_cut_off).await.map_err(|error| {
            let code = match error {
                GatewayError::NoVoter => ErrorCode::NoVoter,
                GatewayError::Busy => ErrorCode::Busy,
                GatewayError::Lost => ErrorCode::UnknownOutcome,
            };
            AppError::new(code).because(error)
        })?;
        codec::decode::<Result<SelfServiceResponse, AppError>>(RESPONSE_KIND, &answer)
            .map_err(AppError::internal)?
    }
}

/// The failure in an answer, even if the run can continue.
fn failure(answer: &Result<SelfServiceResponse, AppError>) -> Option<&AppError> {
    match answer {
        Err(failure)
        | Ok(
            SelfServiceResponse::Failed { failure, .. }
            | SelfServiceResponse::Retry { shown: Err(failure), .. },
        ) => Some(failure),
        Ok(_) => None,
    }
}

/// Whether a voter can currently serve no request, because it has no quorum or its clock is wrong.
fn is_cut_off(answer: &[u8]) -> bool {
    let answer = codec::decode::<Result<SelfServiceResponse, AppError>>(RESPONSE_KIND, answer);
    let failure = answer.as_ref().ok().and_then(failure);
    failure.is_some_and(|failure| matches!(failure.code, ErrorCode::NoQuorum | ErrorCode::ClockSkew))
}

/// Runs steps for users of nodes in the perimeter.
pub struct GatewayServer {
    work: Arc<dyn SelfService>,
    can_serve: Box<dyn Fn() -> bool + Send + Sync>,
    places: Arc<SourceSemaphore<(NodeId, NetworkSource)>>,
    steps: WindowLimiter<(NodeId, NetworkSource)>,
    clock: Arc<dyn Clock>,
    refusals: Arc<RefusalCounters>,
}

impl GatewayServer {
    /// Runs their steps with `work` while this node can.
    pub fn new(
        work: Arc<dyn SelfService>,
        can_serve: impl Fn() -> bool + Send + Sync + 'static,
        clock: Arc<dyn Clock>,
        refusals: Arc<RefusalCounters>,
    ) -> Self {
        Self {
            work,
            can_serve: Box::new(can_serve),
            places: SourceSemaphore::of_each_source(MAX_CONCURRENT_STEPS),
            steps: WindowLimiter::new(MAX_STEPS_PER_WINDOW, RATE_LIMIT_WINDOW),
            clock,
            refusals,
        }
    }

    async fn serve(&self, by_way_of: NodeId, ask: &[u8]) -> Result<SelfServiceResponse, AppError> {
        let read = codec::decode::<(Visitor, SelfServiceRequest)>(REQUEST_KIND, ask);
        let (visitor, ask) = read.map_err(|error| AppError::new(ErrorCode::BadInput).because(error))?;
        let source = (by_way_of, NetworkSource::from(visitor.source()));
        let now = self.clock.now();
        let place = match self.steps.refuses(source, now) {
            Some(_) => None,
            None => self.places.take(source),
        };
        let Some(_held) = place else {
            refuse(&self.refusals, LimitKind::SourceRequests);
            return Err(AppError::new(ErrorCode::TooManyRequests));
        };
        self.steps.count(source, now);
        let request = visitor.request();
        let answer = dispatch(&*self.work, &visitor.told_by(by_way_of), ask).await;
        if let Some(failure) = failure(&answer) {
            failure.log(request);
        }
        answer
    }
}

#[async_trait]
impl Gateway for GatewayServer {
    async fn answer(&self, by_way_of: NodeId, ask: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        if !(self.can_serve)() {
            return None;
        }
        let answer = self.serve(by_way_of, &ask).await;
        match codec::encode(RESPONSE_KIND, &answer) {
            Ok(bytes) => Some(bytes),
            Err(error) => {
                tracing::error!(%error, "cannot encode an answer to a node in the perimeter");
                None
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_voter_without_the_others_is_told_from_one_that_refuses() {
        let is_cut_off = |answer: Result<SelfServiceResponse, AppError>| {
            is_cut_off(&codec::encode(RESPONSE_KIND, &answer).unwrap())
        };
        let cut_off = |code| is_cut_off(Err(AppError::new(code)));
        assert!(cut_off(ErrorCode::NoQuorum) && cut_off(ErrorCode::ClockSkew));
        assert!(!cut_off(ErrorCode::Locked) && !cut_off(ErrorCode::UnknownOutcome));
        assert!(!is_cut_off(Ok(SelfServiceResponse::Entered { csrf: String::new() })));
    }
}

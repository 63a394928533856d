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
use passquorum_domain::rate_limit::{Limit, Refusals, Source, SourceSemaphore, Window};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Span;
use passquorum_raft::{Cluster, Gateway, GatewayError, MAX_STEP, Repeat, refuse};
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::self_service::wire::{VoterTransport, dispatch};
use passquorum_sites_engine::self_service::{Ask, SelfService, SelfServiceAnswer};
use passquorum_sites_engine::visitor::Visitor;
use passquorum_storage::codec::{self, Kind};
use std::sync::Arc;
use zeroize::Zeroizing;

const ASK: Kind = Kind::new(150, 1);
const ANSWER: Kind = Kind::new(151, 1);
/// How many steps of one address a voter runs at the same time: half of what its node may use.
const AT_A_TIME: usize = 32;
/// How many steps of one address a voter accepts within [`STEPS_WITHIN`]: half of what its node may use.
const STEPS: u32 = 600;
const STEPS_WITHIN: Span = Span::seconds(10);

/// The voters that work for a node in the perimeter.
pub struct Voters(pub Arc<Cluster>);

#[async_trait]
impl VoterTransport for Voters {
    async fn send(&self, visitor: &Visitor, ask: Ask) -> Result<SelfServiceAnswer, Failure> {
        let repeat = if ask.is_repeatable() { Repeat::Harmless } else { Repeat::Never };
        let bytes = Zeroizing::new(codec::encode(ASK, &(visitor, &ask)).map_err(Failure::internal)?);
        drop(ask);
        if bytes.len() > MAX_STEP {
            return Err(Failure::new(ErrorCode::TooLarge));
        }
        let answer = self.0.ask_a_voter(bytes, repeat, is_cut_off).await.map_err(|error| {
            let code = match error {
                GatewayError::NoVoter => ErrorCode::NoVoter,
                GatewayError::Busy => ErrorCode::Busy,
                GatewayError::Lost => ErrorCode::UnknownOutcome,
            };
            Failure::new(code).because(error)
        })?;
        codec::decode::<Result<SelfServiceAnswer, Failure>>(ANSWER, &answer).map_err(Failure::internal)?
    }
}

/// The failure in an answer, even if the run can continue.
fn failure(answer: &Result<SelfServiceAnswer, Failure>) -> Option<&Failure> {
    match answer {
        Err(failure)
        | Ok(
            SelfServiceAnswer::Failed { failure, .. } | SelfServiceAnswer::Again { shown: Err(failure), .. },
        ) => Some(failure),
        Ok(_) => None,
    }
}

/// Whether a voter can currently serve no request, because it has no quorum or its clock is wrong.
fn is_cut_off(answer: &[u8]) -> bool {
    let answer = codec::decode::<Result<SelfServiceAnswer, Failure>>(ANSWER, answer);
    let failure = answer.as_ref().ok().and_then(failure);
    failure.is_some_and(|failure| matches!(failure.code, ErrorCode::NoQuorum | ErrorCode::ClockSkew))
}

/// Runs steps for users of nodes in the perimeter.
pub struct Visitors {
    work: Arc<dyn SelfService>,
    can_serve: Box<dyn Fn() -> bool + Send + Sync>,
    places: Arc<SourceSemaphore<(NodeId, Source)>>,
    steps: Window<(NodeId, Source)>,
    clock: Arc<dyn Clock>,
    refusals: Arc<Refusals>,
}

impl Visitors {
    /// Runs their steps with `work` while this node can.
    pub fn new(
        work: Arc<dyn SelfService>,
        can_serve: impl Fn() -> bool + Send + Sync + 'static,
        clock: Arc<dyn Clock>,
        refusals: Arc<Refusals>,
    ) -> Self {
        Self {
            work,
            can_serve: Box::new(can_serve),
            places: SourceSemaphore::of_each_source(AT_A_TIME),
            steps: Window::new(STEPS, STEPS_WITHIN),
            clock,
            refusals,
        }
    }

    async fn serve(&self, by_way_of: NodeId, ask: &[u8]) -> Result<SelfServiceAnswer, Failure> {
        let read = codec::decode::<(Visitor, Ask)>(ASK, ask);
        let (visitor, ask) = read.map_err(|error| Failure::new(ErrorCode::BadInput).because(error))?;
        let source = (by_way_of, Source::from(visitor.source()));
        let now = self.clock.now();
        let place = match self.steps.refuses(source, now) {
            Some(_) => None,
            None => self.places.take(source),
        };
        let Some(_held) = place else {
            refuse(&self.refusals, Limit::SourceRequests);
            return Err(Failure::new(ErrorCode::TooManyRequests));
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
impl Gateway for Visitors {
    async fn answer(&self, by_way_of: NodeId, ask: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        if !(self.can_serve)() {
            return None;
        }
        let answer = self.serve(by_way_of, &ask).await;
        match codec::encode(ANSWER, &answer) {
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
        let is_cut_off =
            |answer: Result<SelfServiceAnswer, Failure>| is_cut_off(&codec::encode(ANSWER, &answer).unwrap());
        let cut_off = |code| is_cut_off(Err(Failure::new(code)));
        assert!(cut_off(ErrorCode::NoQuorum) && cut_off(ErrorCode::ClockSkew));
        assert!(!cut_off(ErrorCode::Locked) && !cut_off(ErrorCode::UnknownOutcome));
        assert!(!is_cut_off(Ok(SelfServiceAnswer::Entered { csrf: String::new() })));
    }
}

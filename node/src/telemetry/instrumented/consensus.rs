//! Wraps the calls to the cluster.

use super::record_result;
use crate::telemetry::metrics::{Metrics, SUCCESS_LABEL};
use crate::telemetry::otlp;
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::lockout::AttemptVerdict;
use passquorum_domain::ports::{ClusterStatus, Consensus, Consistency, ProposeError, ReadError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome, Rejection, step_outcomes};
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::ids::{NodeId, TicketId};
use std::sync::Arc;
use tokio::time::Instant;
use tracing::Instrument as _;
use tracing::field::Empty;

pub(crate) struct InstrumentedConsensus {
    pub(crate) inner: Arc<dyn Consensus>,
    pub(crate) metrics: Arc<Metrics>,
}

/// What to count when a command has succeeded.
enum CommandMetric {
    Attempt,
    Decision(bool),
    Ticket(TicketId, TicketResult),
    Nothing,
}

impl CommandMetric {
    fn for_action(action: &Action) -> Self {
        match action {
            Action::CountAttempt { .. } | Action::CountMethodAttempt(_) | Action::CountNamedAttempt(_) => {
                Self::Attempt
            }
            Action::DecideAttempt { right, .. }
            | Action::DecideMethodAttempt { right, .. }
            | Action::DecideNamedAttempt { right, .. } => Self::Decision(*right),
            Action::CloseTicket { ticket, result } => Self::Ticket(*ticket, result.clone()),
            _ => Self::Nothing,
        }
    }
}

impl InstrumentedConsensus {
    fn record_outcome(&self, metric: CommandMetric, outcome: &CommandOutcome) {
        match (metric, outcome) {
            (
                CommandMetric::Attempt,
                Ok(CommandEffect::Attempt(AttemptVerdict::Locked { .. }))
                | Err(Rejection::Locked { .. } | Rejection::MethodOff),
            ) => {
                self.metrics.count_attempt("locked");
            }
            (CommandMetric::Decision(right), Ok(_)) => {
                self.metrics.count_attempt(if right { "right" } else { "wrong" });
            }
            (CommandMetric::Ticket(id, result), Ok(_)) => {
                if let Some(ticket) = self.inner.local_state().ticket(id) {
                    self.metrics.count_ticket(ticket.kind, &result);
                }
            }
            _ => {}
        }
    }
}

#[async_methods]
impl Consensus for InstrumentedConsensus {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        let steps = command.action.parts().map(CommandMetric::for_action).enumerate();
        let metrics: Vec<_> = steps.filter(|(_, metric)| !matches!(metric, CommandMetric::Nothing)).collect();
        tracing::trace!("commit");
        let started = Instant::now();
        let span = tracing::info_span!(target: otlp::TRACE_TARGET, "propose", result = Empty, error = Empty);
        let response = self.inner.propose(command).instrument(span.clone()).await;
        let result = match &response {
            Ok(Ok(_)) => SUCCESS_LABEL,
            Ok(Err(rejection)) => rejection.code().as_str(),
            Err(error) => error.code().as_str(),
        };
        record_result(&span, result);
        self.metrics.count_proposal(result, started.elapsed());
        if let Ok(outcome) = &response {
            for (step, metric) in metrics {
                if let Some(outcome) = step_outcomes(outcome).get(step) {
                    self.record_outcome(metric, outcome);
                }
            }
        }
        response
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError> {
        if consistency == Consistency::Linearizable {
            tracing::trace!("linearizable read");
        }
        self.inner.read(consistency).await
    }

    fn local_state(&self) -> Arc<RealmState> {
        self.inner.local_state()
    }

    fn node_id(&self) -> NodeId {
        self.inner.node_id()
    }

    fn status(&self) -> ClusterStatus {
        self.inner.status()
    }

    fn is_keeping_up(&self) -> bool {
        self.inner.is_keeping_up()
    }

    fn is_rolled_back(&self) -> bool {
        self.inner.is_rolled_back()
    }

    fn board(&self) -> Arc<FindingBoard> {
        self.inner.board()
    }
}

//! The time limit of a check, and the result of one that the node did not answer.

use super::report::{Area, Check, CheckVerdict};
use crate::cli::client::ClientError;
use std::time::Duration;

/// The limit of one question to the node. It may itself need 24 s to give up on a connection's controllers.
const LIMIT: Duration = Duration::from_secs(30);

pub(super) async fn timely<T>(asked: impl Future<Output = Result<T, ClientError>>) -> Result<T, Unanswered> {
    tokio::time::timeout(LIMIT, asked).await.map_err(|_| Unanswered::Late)?.map_err(Unanswered::Failed)
}

/// Why a check got no answer from the node.
pub(super) enum Unanswered {
    Late,
    Failed(ClientError),
}

impl Unanswered {
    pub(super) fn is_outage(&self) -> bool {
        match self {
            Self::Late => true,
            Self::Failed(error) => error.is_outage(),
        }
    }
}

pub(super) fn unanswered(area: Area, verdict: CheckVerdict, why: &Unanswered) -> Check {
    const LOOK: &str = "Read the node's log (journalctl -u passquorum), and run: passquorum status";
    let (what, remedy) = match why {
        Unanswered::Late => {
            (format!("The node did not answer within {} s.", LIMIT.as_secs()), LOOK.to_owned())
        }
        Unanswered::Failed(ClientError::NotRunning { start, .. }) => {
            ("The node is not running.".to_owned(), format!("Start it with: {start}"))
        }
        Unanswered::Failed(ClientError::Refused(problem)) if problem.status == 404 => (
            "The running node does not have this check.".to_owned(),
            "Restart it with this release: systemctl restart passquorum".to_owned(),
        ),
        Unanswered::Failed(ClientError::Refused(problem)) => {
            (format!("The node cannot check this now: {} {}", problem.code, problem.detail), LOOK.to_owned())
        }
        Unanswered::Failed(error @ (ClientError::Ask(_) | ClientError::NoAnswer)) => {
            (format!("The node did not answer: {error}."), LOOK.to_owned())
        }
        Unanswered::Failed(error) => ("The node cannot be queried.".to_owned(), error.to_string()),
    };
    area.found(verdict, what, remedy)
}

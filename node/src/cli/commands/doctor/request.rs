//! The time limit of a check, and the result of one that the node did not answer.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use crate::cli::client::{ClientError, within};
use std::time::Duration;

/// The limit of one question to the node. It may itself need 24 s to give up on a connection's controllers.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

pub(super) async fn with_timeout<T>(
    future: impl Future<Output = Result<T, ClientError>>,
) -> Result<T, ClientError> {
    within(REQUEST_TIMEOUT, future).await
}

pub(super) fn check_from_error(
    category: CheckCategory,
    verdict: CheckVerdict,
    error: &ClientError,
) -> DoctorCheck {
    const READ_LOG_REMEDY: &str =
        "Read the node's log (journalctl -u passquorum), and run: passquorum status";
    let (message, remedy) = match error {
        ClientError::Timeout { seconds } => {
            (format!("The node did not answer within {seconds} s."), READ_LOG_REMEDY.to_owned())
        }
        ClientError::NotRunning { start, .. } => {
            ("The node is not running.".to_owned(), format!("Start it with: {start}"))
        }
        ClientError::Refused(problem) => (
            format!("The node cannot check this now: {} {}", problem.code, problem.detail),
            READ_LOG_REMEDY.to_owned(),
        ),
        ClientError::Http(_) => (format!("The node did not answer: {error}."), READ_LOG_REMEDY.to_owned()),
        _ => ("The node cannot be queried.".to_owned(), error.to_string()),
    };
    category.finding(verdict, message, remedy)
}

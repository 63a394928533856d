//! Wraps the calls to the cluster and to the directories. Each call is counted with its result and duration, and gets
//! a trace span.

pub(crate) mod consensus;
pub(crate) mod directories;

use crate::telemetry::metrics::SUCCESS_LABEL;
use tracing::Span;

/// Writes the result of a call into its span.
fn record_result(span: &Span, result: &'static str) {
    span.record("result", result);
    if result != SUCCESS_LABEL {
        span.record("error", result);
    }
}

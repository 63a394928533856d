//! Why a program's request failed, in the same words that a page would show the user.

use crate::error::field_errors::FieldErrors;
use crate::error::{AppError, ConflictKind};
use crate::locale::{Texts, text};
use crate::visitor::session::SealedRun;
use passquorum_domain::config::ConfigProblem;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Timestamp;
use uuid::Uuid;

pub struct ApiRefusal {
    pub code: ErrorCode,
    /// What happened, for the user.
    pub message: String,
    /// The errors in single fields.
    pub fields: Vec<ConfigProblem>,
    /// The remaining time of a lock, in seconds.
    pub retry_after_secs: Option<u64>,
    /// The run, if it has changed.
    pub run: Option<SealedRun>,
    /// See [`AppError::is_permanent`].
    pub is_permanent: bool,
    pub conflict: Option<ConflictKind>,
}

impl ApiRefusal {
    /// Turns a failure into a refusal. Its cause only goes to the log, as with a page.
    pub fn from_error(error: &AppError, request_id: Uuid, texts: &Texts, now: Timestamp) -> Self {
        error.log(request_id);
        let mut message = texts.format(&error.user_message());
        if let Some(until) = error.until {
            message = format!("{message} {}", texts.format(&text::describe_lock_end(until, now)));
        }
        let retry_after_secs = error.until.map(|until| until.since(now).0.div_ceil(1000));
        Self {
            code: error.code,
            message,
            fields: Vec::new(),
            retry_after_secs,
            run: None,
            is_permanent: error.is_permanent,
            conflict: error.conflict,
        }
    }

    /// A refusal because of errors in the input.
    pub fn from_field_errors(code: ErrorCode, problems: &FieldErrors, texts: &Texts) -> Self {
        let localize = |(field, message): &(String, _)| ConfigProblem {
            field: field.clone(),
            message: texts.format(message),
        };
        let mut fields: Vec<_> = problems.all().iter().map(localize).collect();
        let message = fields.iter().map(|problem| problem.message.as_str()).collect::<Vec<_>>().join(" ");
        fields.retain(|problem| !problem.field.is_empty());
        Self { code, message, fields, retry_after_secs: None, run: None, is_permanent: false, conflict: None }
    }
}

//! Why a program's request failed, in the same words that a page would show the user.

use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Texts, text};
use crate::visitor::session::SealedRun;
use passquorum_domain::config::ConfigProblem;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Timestamp;
use uuid::Uuid;

pub struct ApiRefusal {
    pub code: ErrorCode,
    /// What happened, for the user.
    pub what: String,
    /// The errors in single fields.
    pub fields: Vec<ConfigProblem>,
    /// The remaining time of a lock, in seconds.
    pub wait: Option<u64>,
    /// The run, if it has changed.
    pub run: Option<SealedRun>,
}

impl ApiRefusal {
    /// Turns a failure into a refusal. Its cause only goes to the log, as with a page.
    pub fn of(failure: &AppError, request: Uuid, texts: &Texts, now: Timestamp) -> Self {
        failure.log(request);
        let mut what = texts.say(&failure.what());
        if let Some(until) = failure.until {
            what = format!("{what} {}", texts.say(&text::lock_ends(until, now)));
        }
        let wait = failure.until.map(|until| until.since(now).0.div_ceil(1000));
        Self { code: failure.code, what, fields: Vec::new(), wait, run: None }
    }

    /// A refusal because of errors in the input.
    pub fn to_mend(code: ErrorCode, problems: &FieldErrors, texts: &Texts) -> Self {
        let said = |(field, message): &(String, _)| ConfigProblem {
            field: field.clone(),
            message: texts.say(message),
        };
        let mut fields: Vec<_> = problems.all().iter().map(said).collect();
        let what = fields.iter().map(|problem| problem.message.as_str()).collect::<Vec<_>>().join(" ");
        fields.retain(|problem| !problem.field.is_empty());
        Self { code, what, fields, wait: None, run: None }
    }
}

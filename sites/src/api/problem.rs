//! Refusals as `application/problem+json` (RFC 9457), and the table from error codes to HTTP statuses.

use axum::response::{IntoResponse, Response};
use http::header::{CACHE_CONTROL, CONTENT_TYPE, RETRY_AFTER, WWW_AUTHENTICATE};
use http::{HeaderValue, StatusCode};
use passquorum_domain::config::ConfigProblem as FieldProblem;
use passquorum_domain::ports::{
    AdmissionError, BackupError, DirectoryError, KeyAdminError, MembershipError, ProposeError, ReadError,
    VaultError,
};
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::configuration::legacy::LegacyError;
use passquorum_sites_engine::error::{AppError, ConflictKind};
use passquorum_sites_engine::locale::{Message, text};
use passquorum_sites_engine::self_service::refusal::ApiRefusal;
use passquorum_sites_engine::visitor::session::SealedRun;
use serde::Serialize;
use serde_json::Value;

/// Why a request was refused.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ApiError {
    pub status: StatusCode,
    pub code: ErrorCode,
    /// What was wrong with this request. Never contains a secret, nor text from a field for one.
    pub detail: String,
    /// Replaces the remedy of the code.
    pub remedy: Option<Box<Message>>,
    /// The errors in single fields.
    pub fields: Vec<FieldProblem>,
    /// The present revision of the object, if a condition failed.
    pub current: Option<u64>,
    /// The run of a workflow after a failed step.
    pub run: Option<SealedRun>,
    /// The seconds to wait before the next try, if they are known.
    pub retry_after: Option<u64>,
    pub conflict: Option<ConflictKind>,
}

#[derive(Serialize)]
struct ProblemBody<'a> {
    r#type: String,
    title: &'a str,
    status: u16,
    detail: &'a str,
    code: &'a str,
    remedy: String,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    problems: &'a [FieldProblem],
    #[serde(skip_serializing_if = "Option::is_none")]
    current: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    run: Option<&'a SealedRun>,
    #[serde(skip_serializing_if = "Option::is_none")]
    conflict: Option<ConflictKind>,
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<Value>,
}

impl ApiError {
    /// A refusal with the usual status of its code.
    pub fn new(code: ErrorCode, detail: impl Into<String>) -> Self {
        let status = default_status(code);
        let detail = detail.into();
        let fields = Vec::new();
        Self {
            status,
            code,
            detail,
            remedy: None,
            fields,
            current: None,
            run: None,
            retry_after: None,
            conflict: None,
        }
    }

    /// A refusal of one invalid part of the request. The detail names the part.
    pub(super) fn bad_input(field: &str, message: impl Into<String>) -> Self {
        let problem = Self::for_field(field, message.into());
        Self { detail: format!("{field}: {}", problem.detail), ..problem }
    }

    /// Like [`Self::bad_input`], but the detail does not name the field. For texts shown to users, who do not know
    /// field names.
    pub(super) fn for_field(field: &str, message: String) -> Self {
        let fields = vec![FieldProblem { field: field.to_owned(), message: message.clone() }];
        Self { fields, ..Self::new(ErrorCode::BadInput, message) }
    }

    /// A refusal of a configuration with invalid fields.
    pub(super) fn invalid_config(fields: Vec<FieldProblem>) -> Self {
        let detail = format!("{} fields are not valid", fields.len());
        Self { fields, ..Self::new(ErrorCode::InvalidConfig, detail) }
    }

    /// A portal shows the remedy to its user. Only bad input may be the portal's own fault.
    pub(super) fn for_user(refusal: ApiRefusal) -> Self {
        let remedy = (refusal.code != ErrorCode::BadInput)
            .then(|| Box::new(text::error_remedy(refusal.code, Site::SelfService)));
        Self { remedy, ..Self::from(refusal) }
    }

    pub(super) fn remedy(&self) -> String {
        let usual = self.conflict.map_or(self.code.remedy(), ConflictKind::remedy);
        self.remedy.as_deref().map_or_else(|| usual.to_owned(), ToString::to_string)
    }

    pub(super) fn with_status(self, status: StatusCode) -> Self {
        Self { status, ..self }
    }
}

fn default_status(code: ErrorCode) -> StatusCode {
    match code {
        ErrorCode::BadInput | ErrorCode::WrongCredentials | ErrorCode::NoProfile => StatusCode::BAD_REQUEST,
        ErrorCode::Unauthenticated => StatusCode::UNAUTHORIZED,
        ErrorCode::SessionExpired => StatusCode::GONE,
        ErrorCode::Forbidden | ErrorCode::NotThisNode | ErrorCode::Csrf | ErrorCode::TokenInvalid => {
            StatusCode::FORBIDDEN
        }
        ErrorCode::NotFound => StatusCode::NOT_FOUND,
        ErrorCode::TicketUsed
        | ErrorCode::LastVoter
        | ErrorCode::Membership
        | ErrorCode::ForeignValue
        | ErrorCode::ProfileRewritten
        | ErrorCode::KeysChanged
        | ErrorCode::KeyInUse
        | ErrorCode::TooManyKeys
        | ErrorCode::OfflineKeys
        | ErrorCode::UpgradeNotReady
        | ErrorCode::UpgradeUnfinished
        | ErrorCode::ProgramTooOld => StatusCode::CONFLICT,
        ErrorCode::StaleRevision | ErrorCode::ConditionFailed => StatusCode::PRECONDITION_FAILED,
        ErrorCode::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
        ErrorCode::InvalidConfig
        | ErrorCode::PasswordPolicy
        | ErrorCode::FileDamaged
        | ErrorCode::FileKey
        | ErrorCode::FileVersion => StatusCode::UNPROCESSABLE_ENTITY,
        ErrorCode::Locked | ErrorCode::TooManyRequests => StatusCode::TOO_MANY_REQUESTS,
        ErrorCode::Internal
        | ErrorCode::Corrupt
        | ErrorCode::Diverged
        | ErrorCode::OldDisk
        | ErrorCode::Superseded
        | ErrorCode::DiskFailed
        | ErrorCode::ScriptFailed
        | ErrorCode::CommandNotAllowed
        | ErrorCode::KeyExposed => StatusCode::INTERNAL_SERVER_ERROR,
        ErrorCode::DirectoryUnreachable
        | ErrorCode::HistoryUnavailable
        | ErrorCode::DirectoryRefused
        | ErrorCode::CommandFailed
        | ErrorCode::ServiceFailed => StatusCode::BAD_GATEWAY,
        ErrorCode::NoQuorum
        | ErrorCode::NoVoter
        | ErrorCode::NoNode
        | ErrorCode::Busy
        | ErrorCode::OutboxFull
        | ErrorCode::RealmFull
        | ErrorCode::TestCopy
        | ErrorCode::RolledBack
        | ErrorCode::ClockSkew
        | ErrorCode::NoBreachList => StatusCode::SERVICE_UNAVAILABLE,
        ErrorCode::UnknownOutcome => StatusCode::GATEWAY_TIMEOUT,
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        self.into_response_with(None)
    }
}

impl ApiError {
    /// `result` is what a long task has done in spite of the problem.
    pub(super) fn into_response_with(self, result: Option<Value>) -> Response {
        let body = ProblemBody {
            r#type: format!("urn:passquorum:problem:{}", self.code),
            title: self.code.meaning(),
            status: self.status.as_u16(),
            detail: &self.detail,
            code: self.code.as_str(),
            remedy: self.remedy(),
            problems: &self.fields,
            current: self.current,
            run: self.run.as_ref(),
            conflict: self.conflict,
            result,
        };
        let mut response = (self.status, axum::Json(body)).into_response();
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if self.status == StatusCode::UNAUTHORIZED {
            headers.insert(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer realm=\"passquorum\""));
        }
        let is_retryable =
            matches!(self.status, StatusCode::SERVICE_UNAVAILABLE | StatusCode::TOO_MANY_REQUESTS);
        if let Some(seconds) = self.retry_after.or(is_retryable.then_some(1)) {
            headers.insert(RETRY_AFTER, HeaderValue::from(seconds));
        }
        response.extensions_mut().insert(self.code);
        response
    }
}

impl From<AppError> for ApiError {
    fn from(error: AppError) -> Self {
        let detail = error.cause.clone().unwrap_or_else(|| error.user_message().to_string());
        Self { conflict: error.conflict, ..Self::new(error.code, detail) }
    }
}

impl From<ApiRefusal> for ApiError {
    fn from(refusal: ApiRefusal) -> Self {
        let ApiRefusal { code, message, fields, retry_after_secs: retry_after, run, is_permanent, conflict } =
            refusal;
        let remedy = is_permanent.then(|| Box::new(text::PERMANENT_REMEDY.into()));
        Self { remedy, fields, run, retry_after, conflict, ..Self::new(code, message) }
    }
}

impl From<ProposeError> for ApiError {
    fn from(error: ProposeError) -> Self {
        Self::new(error.code(), error.to_string())
    }
}

impl From<ReadError> for ApiError {
    fn from(error: ReadError) -> Self {
        Self::new(error.code(), error.to_string())
    }
}

impl From<VaultError> for ApiError {
    fn from(error: VaultError) -> Self {
        match error {
            VaultError::NoKey => Self::new(ErrorCode::Forbidden, format!("{error}; ask a node that does")),
            VaultError::DoesNotOpen => Self::new(ErrorCode::Internal, error.to_string()),
        }
    }
}

impl From<MembershipError> for ApiError {
    fn from(error: MembershipError) -> Self {
        Self::new(error.code(), error.to_string())
    }
}

impl From<KeyAdminError> for ApiError {
    fn from(error: KeyAdminError) -> Self {
        Self::new(error.code(), error.to_string())
    }
}

impl From<AdmissionError> for ApiError {
    fn from(error: AdmissionError) -> Self {
        match error {
            AdmissionError::BadRequest { field, message } => Self::bad_input(field, message),
            AdmissionError::Vault(error) => error.into(),
            error => Self::new(error.code(), error.to_string()),
        }
    }
}

impl From<DirectoryError> for ApiError {
    fn from(error: DirectoryError) -> Self {
        let problem = Self::new(error.reason.code(), format!("{error}; nothing was changed"));
        Self { remedy: Some(Box::new(error.remedy().into())), ..problem }
    }
}

impl From<LegacyError> for ApiError {
    fn from(error: LegacyError) -> Self {
        Self::new(error.code(), error.to_string())
    }
}

impl From<BackupError> for ApiError {
    fn from(error: BackupError) -> Self {
        match error {
            BackupError::BadRecipient(message) => Self::bad_input("recipient", message),
            BackupError::Vault(error) => error.into(),
            error => Self::new(error.code(), error.to_string()),
        }
    }
}

impl From<Rejection> for ApiError {
    fn from(rejection: Rejection) -> Self {
        let problem = Self::new(rejection.code(), rejection.to_string());
        match rejection {
            Rejection::InvalidConfig(fields) => Self { fields, ..problem },
            Rejection::InvalidFields(fields) => {
                Self { fields: fields.into_iter().map(FieldProblem::from).collect(), ..problem }
            }
            Rejection::StaleRevision { current } => Self { current: Some(current.0), ..problem },
            Rejection::ConditionFailed { current } => Self { current, ..problem },
            _ => problem,
        }
    }
}

pub(super) async fn no_such_route() -> ApiError {
    ApiError::new(ErrorCode::NotFound, "the API has no such path")
}

pub(super) async fn no_such_method() -> ApiError {
    ApiError::new(ErrorCode::BadInput, "the path does not accept this method")
        .with_status(StatusCode::METHOD_NOT_ALLOWED)
}

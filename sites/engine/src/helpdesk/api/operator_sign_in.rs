//! Signs an operator in through a program: the password, and a second factor if their role needs one.

use crate::app::App;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::helpdesk::person_status::MethodOption;
use crate::locale::{Texts, text};
use crate::self_service::refusal::ApiRefusal;
use crate::self_service::step_json::StepJson;
use crate::staff::sign_in::{
    self, FactorOutcome, FactorPage, OTHER_FACTOR, PendingSignIn, SignInContext, SignInDecision,
};
use crate::visitor::session::{OperatorSession, STAFF_SESSION_TTL, SealedCookie, SealedRun};
use crate::visitor::{FormData, Visitor};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignInRequest {
    name: String,
    password: String,
    /// The language of the texts for the operator.
    #[serde(default)]
    language: Option<Language>,
}

/// A session, which the program has to keep.
#[derive(Serialize)]
pub struct SessionResponse {
    session: String,
    until: Timestamp,
    display_name: String,
}

/// One step of the second factor. Without `fields` and `method` it only asks what the step is.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FactorRequest {
    run: String,
    #[serde(default)]
    fields: Option<BTreeMap<String, String>>,
    #[serde(default)]
    method: Option<String>,
}

#[derive(Serialize)]
#[serde(untagged)]
pub enum SignInResponse {
    SignedIn(SessionResponse),
    Step { run: String, step: StepJson, other_methods: Vec<MethodOption> },
}

/// An operator who needs a second factor is refused. The refusal has the run for it.
pub async fn sign_in(
    app: &App,
    visitor: &Visitor,
    request: SignInRequest,
) -> Result<SessionResponse, ApiRefusal> {
    let SignInRequest { name, password, language } = request;
    let ports = &app.ports;
    let texts = app.texts_in(language.as_ref());
    let refusal = |error: AppError| ApiRefusal::from_error(&error, visitor.request_id(), &texts, ports.now());
    let form = FormData::from(vec![("name".to_owned(), name), ("password".to_owned(), password)]);
    let mut problems = FieldErrors::default();
    let Some(credentials) = sign_in::parse_credentials(&form, &mut problems) else {
        return Err(ApiRefusal::from_field_errors(ErrorCode::BadInput, &problems, &texts));
    };
    let attempt = sign_in::sign_in(app, visitor, Site::Helpdesk, &credentials);
    let decision = app.with_fixed_timing(attempt).await.map_err(|error| match error.code {
        ErrorCode::WrongCredentials if error.message.is_none() => error.with_message(text::WRONG_PASSWORD),
        _ => error,
    });
    match decision.map_err(refusal)? {
        SignInDecision::Session(staff) => {
            let session = OperatorSession { staff: *staff, language }.seal(ports, visitor.browser());
            session.and_then(|session| session_response(app, visitor, session)).map_err(refusal)
        }
        SignInDecision::Pending(mut pending) => {
            pending.language = language;
            let context = SignInContext { app, visitor: visitor.clone(), texts: texts.clone() };
            let pending = context.begin(*pending, None).await.map_err(refusal)?;
            let run = Some(SealedRun(pending.seal(ports, visitor.browser()).map_err(refusal)?));
            Err(ApiRefusal { run, ..refusal(second_factor_error()) })
        }
    }
}

pub async fn submit_factor(
    app: &App,
    visitor: &Visitor,
    request: FactorRequest,
) -> Result<SignInResponse, ApiRefusal> {
    let FactorRequest { run, fields, method } = request;
    let ports = &app.ports;
    let localized_refusal = |texts: &Texts, error: AppError| {
        ApiRefusal::from_error(&error, visitor.request_id(), texts, ports.now())
    };
    let mut pending = PendingSignIn::open(ports, visitor.browser(), &run, Site::Helpdesk)
        .map_err(|error| localized_refusal(&Texts::english(), error))?;
    let context =
        SignInContext { app, visitor: visitor.clone(), texts: app.texts_in(pending.language.as_ref()) };
    let refusal = |error| localized_refusal(&context.texts, error);
    if fields.is_some() || method.is_some() {
        let form =
            FormData::from(fields.into_iter().flatten().collect::<Vec<_>>()).with_field(OTHER_FACTOR, method);
        pending = match app.with_fixed_timing(context.submit(pending, &form)).await.map_err(refusal)? {
            FactorOutcome::Session(session) | FactorOutcome::SessionWithCodes(session) => {
                return session_response(app, visitor, session)
                    .map(SignInResponse::SignedIn)
                    .map_err(refusal);
            }
            FactorOutcome::Rejected(next, problems) => {
                let run = Some(SealedRun(next.seal(ports, visitor.browser()).map_err(refusal)?));
                let rejection =
                    ApiRefusal::from_field_errors(ErrorCode::WrongCredentials, &problems, &context.texts);
                return Err(ApiRefusal { run, ..rejection });
            }
            FactorOutcome::Next(next) => *next,
        };
    }
    let FactorPage { form, other_factors, .. } = context.build_page(&pending).await.map_err(refusal)?;
    let other_methods =
        other_factors.into_iter().map(|(method, label)| MethodOption { method, label }).collect();
    Ok(SignInResponse::Step {
        run: pending.seal(ports, visitor.browser()).map_err(refusal)?,
        step: form.into(),
        other_methods,
    })
}

fn session_response(app: &App, visitor: &Visitor, session: String) -> Result<SessionResponse, AppError> {
    let opened: Option<OperatorSession> =
        SealedCookie::Operator.open(&app.ports, visitor.browser(), &session);
    let staff = opened.ok_or_else(|| AppError::new(ErrorCode::SessionExpired))?.staff;
    let started_at = staff.proof.map_or_else(|| app.ports.now(), |proof| proof.at);
    Ok(SessionResponse {
        session,
        until: started_at.plus(STAFF_SESSION_TTL),
        display_name: staff.display_name,
    })
}

pub(super) fn second_factor_error() -> AppError {
    let message = "Operators need a second factor. Sign in, and send the run of the answer to /api/v1/helpdesk/sign-in/factor.";
    AppError::new(ErrorCode::Forbidden).with_message(message)
}

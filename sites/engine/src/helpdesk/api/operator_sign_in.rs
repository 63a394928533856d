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

/// An operator who needs a second factor is refused, as programs of earlier releases expect. The refusal has the run for it.
pub async fn sign_in(
    app: &App,
    visitor: &Visitor,
    typed: SignInRequest,
) -> Result<SessionResponse, ApiRefusal> {
    let SignInRequest { name, password, language } = typed;
    let ports = &app.ports;
    let texts = app.texts_in(language.as_ref());
    let refusal = |failure: AppError| ApiRefusal::of(&failure, visitor.request(), &texts, ports.now());
    let form = FormData::from(vec![("name".to_owned(), name), ("password".to_owned(), password)]);
    let mut problems = FieldErrors::default();
    let Some(typed) = sign_in::credentials(&form, &mut problems) else {
        return Err(ApiRefusal::to_mend(ErrorCode::BadInput, &problems, &texts));
    };
    let attempt = sign_in::sign_in(app, visitor, Site::Helpdesk, &typed);
    let admission = app.with_fixed_timing(attempt).await.map_err(|failure| match failure.code {
        ErrorCode::WrongCredentials if failure.message.is_none() => failure.saying(text::WRONG_PASSWORD),
        _ => failure,
    });
    match admission.map_err(refusal)? {
        SignInDecision::Session(staff) => {
            let session = OperatorSession { staff: *staff, language }.seal(ports, visitor.browser());
            session.and_then(|session| signed_in(app, visitor, session)).map_err(refusal)
        }
        SignInDecision::Pending(mut pending) => {
            pending.language = language;
            let signing_in = SignInContext { app, visitor: visitor.clone(), texts: texts.clone() };
            let pending = signing_in.begin(*pending, None).await.map_err(refusal)?;
            let run = Some(SealedRun(pending.seal(ports, visitor.browser()).map_err(refusal)?));
            Err(ApiRefusal { run, ..refusal(needs_second_factor()) })
        }
    }
}

pub async fn pass_factor(
    app: &App,
    visitor: &Visitor,
    request: FactorRequest,
) -> Result<SignInResponse, ApiRefusal> {
    let FactorRequest { run, fields, method } = request;
    let ports = &app.ports;
    let refusal_in =
        |texts: &Texts, failure: AppError| ApiRefusal::of(&failure, visitor.request(), texts, ports.now());
    let mut pending = PendingSignIn::open(ports, visitor.browser(), &run, Site::Helpdesk)
        .map_err(|failure| refusal_in(&Texts::english(), failure))?;
    let signing_in =
        SignInContext { app, visitor: visitor.clone(), texts: app.texts_in(pending.language.as_ref()) };
    let refusal = |failure| refusal_in(&signing_in.texts, failure);
    if fields.is_some() || method.is_some() {
        let form =
            FormData::from(fields.into_iter().flatten().collect::<Vec<_>>()).with(OTHER_FACTOR, method);
        pending = match app.with_fixed_timing(signing_in.submit(pending, &form)).await.map_err(refusal)? {
            FactorOutcome::Session(session) => {
                return signed_in(app, visitor, session).map(SignInResponse::SignedIn).map_err(refusal);
            }
            FactorOutcome::Rejected(next, problems) => {
                let run = Some(SealedRun(next.seal(ports, visitor.browser()).map_err(refusal)?));
                let wrong = ApiRefusal::to_mend(ErrorCode::WrongCredentials, &problems, &signing_in.texts);
                return Err(ApiRefusal { run, ..wrong });
            }
            FactorOutcome::Next(next) => *next,
        };
    }
    let FactorPage { form, others, .. } = signing_in.page(&pending).await.map_err(refusal)?;
    let other_methods = others.into_iter().map(|(method, label)| MethodOption { method, label }).collect();
    Ok(SignInResponse::Step {
        run: pending.seal(ports, visitor.browser()).map_err(refusal)?,
        step: form.into(),
        other_methods,
    })
}

fn signed_in(app: &App, visitor: &Visitor, session: String) -> Result<SessionResponse, AppError> {
    let opened: Option<OperatorSession> =
        SealedCookie::Operator.open(&app.ports, visitor.browser(), &session);
    let staff = opened.ok_or_else(|| AppError::new(ErrorCode::SessionExpired))?.staff;
    let began = staff.proof.map_or_else(|| app.ports.now(), |proof| proof.at);
    Ok(SessionResponse { session, until: began.plus(STAFF_SESSION_TTL), display_name: staff.display_name })
}

pub(super) fn needs_second_factor() -> AppError {
    let why = "Operators need a second factor. Sign in, and send the run of the answer to /api/v1/helpdesk/sign-in/factor.";
    AppError::new(ErrorCode::Forbidden).saying(why)
}

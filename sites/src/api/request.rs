//! Parses the common parts of requests, such as entity tags, idempotency keys and JSON bodies, and proposes their commands.

use super::auth::ApiCaller;
use super::json_error;
use super::problem::ApiError;
use axum::Json;
use axum::extract::rejection::{BytesRejection, PathRejection};
use axum::extract::{FromRequest, FromRequestParts, Path, Request};
use bytes::Bytes;
use http::header::{IF_MATCH, IF_NONE_MATCH};
use http::request::Parts;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use passquorum_domain::ports::{Consistency, RemovalMode, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{RequestId, Revision};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_sites_engine::ports::Ports;
use serde::de::DeserializeOwned;
use std::str::FromStr;

const ABANDON_PROFILES_HEADER: HeaderName = HeaderName::from_static("passquorum-abandon-former-profiles");
const IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static("idempotency-key");

/// The raw body, within the limit of its route.
pub struct RawBody(pub Bytes);

impl<S: Send + Sync> FromRequest<S> for RawBody {
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Result<Self, ApiError> {
        Bytes::from_request(request, state).await.map(Self).map_err(|rejection: BytesRejection| {
            if rejection.status() == StatusCode::PAYLOAD_TOO_LARGE {
                ApiError::new(ErrorCode::TooLarge, "the body is larger than this path accepts")
            } else {
                ApiError::new(ErrorCode::BadInput, "the body is incomplete")
            }
        })
    }
}

impl RawBody {
    /// Parses the body as JSON. An error names its field.
    pub fn json<T: DeserializeOwned>(&self) -> Result<T, ApiError> {
        self.parse(false)
    }

    /// The same for a body with a secret. An error quotes no value.
    pub fn secret_json<T: DeserializeOwned>(&self) -> Result<T, ApiError> {
        self.parse(true)
    }

    fn parse<T: DeserializeOwned>(&self, has_secret: bool) -> Result<T, ApiError> {
        match Json::<T>::from_bytes(self.require_object()?) {
            Ok(Json(value)) => Ok(value),
            Err(rejection) => Err(json_error::describe(&rejection, has_secret)),
        }
    }

    /// Refuses lists. Serde would also read a struct from a list, by the order of its fields, and so misread a list as a request.
    fn require_object(&self) -> Result<&[u8], ApiError> {
        let text = str::from_utf8(&self.0).map_err(|_| {
            ApiError::bad_input(
                "body",
                "this is not UTF-8; in PowerShell, send [Text.Encoding]::UTF8.GetBytes($json)",
            )
        })?;
        let json = text.trim_start_matches('\u{feff}').as_bytes();
        match json.trim_ascii_start() {
            [b'{', ..] => Ok(json),
            _ => Err(ApiError::bad_input("body", "send one JSON object, which starts with {")),
        }
    }
}

/// `passquorum-abandon-former-profiles: yes`: discards profiles that are still in a former attribute.
pub(super) struct AbandonProfilesHeader(pub(super) bool);

impl<S: Send + Sync> FromRequestParts<S> for AbandonProfilesHeader {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        match parts.headers.get(&ABANDON_PROFILES_HEADER).map(HeaderValue::as_bytes) {
            None => Ok(Self(false)),
            Some(b"yes") => Ok(Self(true)),
            Some(_) => Err(ApiError::bad_input(
                ABANDON_PROFILES_HEADER.as_str(),
                "send yes, or leave the header out",
            )),
        }
    }
}

/// The parsed parameter of a path.
pub(super) struct PathParam<T>(pub(super) T);

impl<T: FromStr, S: Send + Sync> FromRequestParts<S> for PathParam<T> {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let bad_path = || ApiError::bad_input("path", "the path contains an invalid id or number");
        let Path(text): Path<String> =
            Path::from_request_parts(parts, state).await.map_err(|_: PathRejection| bad_path())?;
        text.parse().map(Self).map_err(|_| bad_path())
    }
}

/// `?consistency=local` or `?consistency=linearizable`, which is the default.
pub(super) struct ReadConsistency(pub(super) Consistency);

impl<S: Send + Sync> FromRequestParts<S> for ReadConsistency {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        match parts.uri.query() {
            None | Some("" | "consistency=linearizable") => Ok(Self(Consistency::Linearizable)),
            Some("consistency=local") => Ok(Self(Consistency::Local)),
            Some(_) => {
                Err(ApiError::bad_input("query", "use consistency=local, consistency=linearizable or none"))
            }
        }
    }
}

/// `?force=true`.
pub(super) struct ForceParam(pub(super) RemovalMode);

impl<S: Send + Sync> FromRequestParts<S> for ForceParam {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        match parts.uri.query() {
            None | Some("" | "force=false") => Ok(Self(RemovalMode::Safe)),
            Some("force=true") => Ok(Self(RemovalMode::Forced)),
            Some(_) => Err(ApiError::bad_input("query", "use force=true, force=false or none")),
        }
    }
}

/// The revision in `If-Match: "7"`. None without this header.
pub fn parse_if_match(headers: &HeaderMap) -> Result<Option<u64>, ApiError> {
    let Some(value) = headers.get(IF_MATCH) else { return Ok(None) };
    let digits = value.to_str().ok().and_then(|text| text.trim().strip_circumfix('"', '"'));
    match digits.map(str::parse) {
        Some(Ok(revision)) => Ok(Some(revision)),
        _ => Err(ApiError::bad_input("If-Match", "use one revision in double quotes, as in an ETag")),
    }
}

/// Whether the request has `If-None-Match: *`.
pub fn parse_if_none_match(headers: &HeaderMap) -> Result<bool, ApiError> {
    match headers.get(IF_NONE_MATCH).map(|value| value.as_bytes()) {
        None => Ok(false),
        Some(b"*") => Ok(true),
        Some(_) => Err(ApiError::bad_input("If-None-Match", "use * or leave the header out")),
    }
}

/// The revision on which an edit is based. Fails if it is missing.
pub fn base_revision(headers: &HeaderMap) -> Result<Revision, ApiError> {
    parse_if_match(headers)?.map(Revision).ok_or_else(|| {
        ApiError::bad_input(
            "If-Match",
            "name the revision that the change is based on, as the ETag returned it",
        )
        .with_status(StatusCode::PRECONDITION_REQUIRED)
    })
}

/// The request id for an `Idempotency-Key`. It also depends on the caller, the method and the target. Without this header it is random.
pub(super) fn request_id(
    ports: &Ports,
    caller: &ApiCaller,
    method: &str,
    target: &str,
    headers: &HeaderMap,
) -> Result<RequestId, ApiError> {
    let Some(key) = headers.get(IDEMPOTENCY_KEY) else { return Ok(new_request_id(ports)) };
    let key = key.as_bytes();
    if !(1..=200).contains(&key.len()) || !key.iter().all(u8::is_ascii_graphic) {
        return Err(ApiError::bad_input("Idempotency-Key", "use 1 to 200 visible ASCII characters"));
    }
    let token_id = match &caller.actor {
        Actor::ApiToken(id) => id.0,
        _ => uuid::Uuid::nil(),
    };
    // Method and target contain no NUL, so two different requests never give the same bytes.
    let hash_input =
        [token_id.as_bytes().as_slice(), method.as_bytes(), b"\0", target.as_bytes(), b"\0", key].concat();
    let hash = ports.vault.keyed_hash(KeyPurpose::Idempotency, &hash_input)?.0;
    let mut bytes = [0; 16];
    bytes.iter_mut().zip(hash).for_each(|(byte, source)| *byte = source);
    Ok(RequestId::Client(uuid::Builder::from_random_bytes(bytes).into_uuid()))
}

fn new_request_id(ports: &Ports) -> RequestId {
    RequestId::internal(ports.now(), random_uuid(ports.entropy.as_ref()))
}

pub(super) async fn commit(ports: &Ports, actor: Actor, action: Action) -> Result<CommandEffect, ApiError> {
    commit_with_id(ports, new_request_id(ports), actor, action).await
}

/// Commits an action with a sealed note for the audit.
pub(super) async fn commit_with_detail(
    ports: &Ports,
    actor: Actor,
    action: Action,
    detail: Option<Sealed>,
) -> Result<CommandEffect, ApiError> {
    propose(ports, new_request_id(ports), actor, action, detail).await
}

/// Commits an action under a given request id.
pub(super) async fn commit_with_id(
    ports: &Ports,
    request: RequestId,
    actor: Actor,
    action: Action,
) -> Result<CommandEffect, ApiError> {
    propose(ports, request, actor, action, None).await
}

async fn propose(
    ports: &Ports,
    request: RequestId,
    actor: Actor,
    action: Action,
    detail: Option<Sealed>,
) -> Result<CommandEffect, ApiError> {
    let command = Command { request, at: ports.clock.now(), actor, detail, action };
    Ok(ports.consensus.propose(command).await??)
}

/// The cluster returned the result of another kind of command. The cause is a defect or a node of another version.
pub(super) fn unexpected_effect(effect: &CommandEffect) -> ApiError {
    tracing::error!(?effect, "the cluster answered a command with the effect of another kind of command");
    ApiError::new(ErrorCode::Internal, "the cluster gave an answer that does not belong to the request")
}

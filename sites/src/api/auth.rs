//! Authenticates callers: by a bearer token (RFC 6750), which is looked up in this node's state, or as the operator at the node's own
//! socket.
//!
//! The secret part of a token is compared by keyed hash, in constant time. Another node may have created an unknown token a moment
//! ago, so it is looked up in the realm's committed state before it is refused. So is a known one before it changes anything
//! but a label, or if this node's state may be stale: it may have been revoked through another node.
//! A source that keeps sending wrong tokens is refused for a while, unless it
//! sends a right one that this node knows. Now and then the realm records when a token was last used.

use super::lease::StateLease;
use super::monitors::{can_monitor, monitoring_peer};
use super::problem::ApiError;
use super::{ApiAccess, ApiState};
use crate::extract::source::{LocalOperator, rate_limit_key, with_limit_kind};
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::header::AUTHORIZATION;
use http::{HeaderMap, Method};
use passquorum_domain::ports::{Consistency, ReadError};
use passquorum_domain::rate_limit::LimitKind;
use passquorum_domain::state::RealmState as Realm;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::token::{ApiScope, TokenRecord};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ApiTokenId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::app::source_limits::SourceLimits;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

const TOO_MANY_REQUESTS_MESSAGE: &str =
    "too many requests from this network address are being answered at the moment";
const INVALID_TOKEN_MESSAGE: &str = "the API token is unknown, expired or revoked";
const TOO_MANY_FAILURES_MESSAGE: &str = "this network address sent too many wrong tokens within a minute";

/// The guard of one route.
pub(super) struct ApiGuard {
    pub(super) ports: ApiState,
    pub(super) sources: SourceLimits,
    pub(super) token_uses: TokenUseCache,
    pub(super) access: ApiAccess,
    /// None for a route that works without a quorum.
    pub(super) lease: Option<StateLease>,
}

/// The tokens whose use this node has recorded recently.
#[derive(Clone, Default)]
pub(super) struct TokenUseCache(Arc<Mutex<BTreeMap<ApiTokenId, Timestamp>>>);

impl TokenUseCache {
    /// Records in the realm that a token was used, unless that was done recently. The request does not wait for it, and a lost record
    /// does no harm.
    fn record_use(&self, ports: &ApiState, state: &Realm, token: ApiTokenId) {
        let now = ports.now();
        let is_recorded = state.api_token_record(token).is_some_and(|record| !record.is_stale(now));
        if is_recorded || !self.mark_if_due(token, now) {
            return;
        }
        let ports = Arc::clone(ports);
        passquorum_spawn::spawn(async move {
            if let Err(error) = ports.commit(Actor::ApiToken(token), Action::NoteTokenUse(token)).await {
                tracing::debug!(%token, failure = %error, "could not record the use of an API token");
            }
        });
    }

    /// Whether the use is due to be recorded. Marks it as recorded.
    fn mark_if_due(&self, token: ApiTokenId, now: Timestamp) -> bool {
        let mut recent = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        recent.retain(|_, at| now.since(*at) < TokenRecord::USE_RECORD_INTERVAL);
        let is_due = !recent.contains_key(&token);
        recent.entry(token).or_insert(now);
        is_due
    }
}

/// The authenticated caller, for the handler.
#[derive(Debug, Clone)]
pub(super) struct ApiCaller {
    /// The actor for the audit.
    pub(super) actor: Actor,
    /// All scopes of the caller. A token that they create can have no others.
    pub(super) scopes: BTreeSet<ApiScope>,
}

fn rate_limit_response(detail: &str, limit: LimitKind) -> Response {
    let retry_after = Some(if limit == LimitKind::WrongTokens { 60 } else { 1 });
    let problem = ApiError { retry_after, ..ApiError::new(ErrorCode::TooManyRequests, detail) };
    with_limit_kind(problem.into_response(), limit)
}

impl ApiGuard {
    /// Passes a request on to its route, or refuses it.
    pub(super) async fn handle(&self, mut request: Request, next: Next) -> Response {
        let Ok(permit) = self.sources.admit_request(rate_limit_key(&request, self.sources.settings())) else {
            return rate_limit_response(TOO_MANY_REQUESTS_MESSAGE, LimitKind::SourceRequests);
        };
        let is_throttled = self.sources.has_too_many_wrong_tokens(&permit, self.ports.clock.now());
        let is_local = request.extensions().get::<LocalOperator>().is_some();
        if self.access == ApiAccess::Monitor
            && monitoring_peer(&request, self.sources.settings())
                .is_some_and(|peer| can_monitor(&self.ports.consensus.local_state(), peer))
        {
            return next.run(request).await;
        }
        let (response, is_wrong_token) =
            match self.authorize(request.method(), request.headers(), is_local, is_throttled).await {
                // The route would check the token in the body, which costs a request to the leader.
                Ok(_) if self.access == ApiAccess::Public && is_throttled => {
                    return rate_limit_response(TOO_MANY_FAILURES_MESSAGE, LimitKind::WrongTokens);
                }
                Ok(caller) => {
                    request.extensions_mut().insert(caller);
                    let response = next.run(request).await;
                    let is_wrong_token = response.extensions().get() == Some(&ErrorCode::TokenInvalid);
                    (response, is_wrong_token)
                }
                Err(problem) if problem.code == ErrorCode::Unauthenticated => {
                    if is_throttled {
                        return rate_limit_response(TOO_MANY_FAILURES_MESSAGE, LimitKind::WrongTokens);
                    }
                    (problem.into_response(), true)
                }
                Err(problem) => (problem.into_response(), false),
            };
        if is_wrong_token {
            self.sources.count_wrong_token(&permit, self.ports.clock.now());
        }
        response
    }

    async fn authorize(
        &self,
        method: &Method,
        headers: &HeaderMap,
        is_local: bool,
        is_throttled: bool,
    ) -> Result<ApiCaller, ApiError> {
        let required_scope = match self.access {
            ApiAccess::Public => return Ok(ApiCaller { actor: Actor::Anonymous, scopes: BTreeSet::new() }),
            ApiAccess::Scope(scope) => scope,
            ApiAccess::Monitor => ApiScope::Read,
        };
        if is_local {
            let actor = Actor::LocalOperator(self.ports.consensus.node_id());
            return Ok(ApiCaller { actor, scopes: ApiScope::ALL.into() });
        }
        let is_change = !method.is_safe()
            && !matches!(required_scope, ApiScope::Read | ApiScope::Reports | ApiScope::Labels);
        let caller = self.authenticate(headers, is_throttled).await?;
        let may_be_stale = self.lease.as_ref().is_some_and(|lease| !lease.is_valid(&self.ports.consensus));
        if (is_change || may_be_stale)
            && let Actor::ApiToken(id) = caller.actor
            && self.ports.consensus.read(Consistency::Linearizable).await?.api_token(id).is_none()
        {
            return Err(ApiError::new(ErrorCode::Unauthenticated, INVALID_TOKEN_MESSAGE));
        }
        if caller.scopes.contains(&required_scope) {
            Ok(caller)
        } else {
            let detail = format!("the token lacks the scope {}", required_scope.name());
            Err(ApiError::new(ErrorCode::Forbidden, detail))
        }
    }

    async fn authenticate(&self, headers: &HeaderMap, is_throttled: bool) -> Result<ApiCaller, ApiError> {
        let unauthenticated = |detail: &str| ApiError::new(ErrorCode::Unauthenticated, detail);
        let Some(header) = headers.get(AUTHORIZATION) else {
            return Err(unauthenticated("send the header Authorization: Bearer with an API token"));
        };
        let (id, secret) = header
            .to_str()
            .ok()
            .and_then(parse_bearer)
            .ok_or_else(|| unauthenticated("the Authorization header contains no API token (pqa1.…)"))?;
        // The token may have been revoked in the entries that are lost.
        if self.ports.consensus.is_rolled_back() {
            return Err(ReadError::RolledBack.into());
        }
        let unknown = || unauthenticated(INVALID_TOKEN_MESSAGE);
        let starting = |_| ApiError::new(ErrorCode::Busy, "this node has not received the realm key yet");
        let hash = self.ports.vault.keyed_hash(KeyPurpose::Token, secret.as_bytes()).map_err(starting)?;
        let mut state = self.ports.consensus.local_state();
        // This costs a request to the leader, so a source with too many wrong tokens does not get it.
        if state.api_token(id).is_none() && !is_throttled {
            state = self.ports.consensus.read(Consistency::Linearizable).await?;
        }
        let token = state.api_token(id).filter(|token| token.secret.matches(&hash)).ok_or_else(unknown)?;
        if token.expires_at.is_some_and(|expires_at| expires_at <= self.ports.clock.now()) {
            return Err(unknown());
        }
        self.token_uses.record_use(&self.ports, &state, id);
        Ok(ApiCaller { actor: Actor::ApiToken(id), scopes: token.scopes.clone() })
    }
}

/// Parses `Bearer pqa1.<id>.<secret>`.
pub fn parse_bearer(header: &str) -> Option<(ApiTokenId, &str)> {
    let (scheme, token) = header.split_once(' ')?;
    if !scheme.eq_ignore_ascii_case("bearer") {
        return None;
    }
    let (id, secret) = token.trim().strip_prefix("pqa1.")?.split_once('.')?;
    Some((id.parse().ok()?, secret)).filter(|(_, secret)| !secret.is_empty())
}

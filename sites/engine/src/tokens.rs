//! Creates API tokens, and lists and revokes tokens of both kinds.

pub mod list;
pub mod revocation;

use crate::notify::{alerts, promise};
use crate::ports::Ports;
use passquorum_domain::config::factors::StaffSignIn;
use passquorum_domain::ports::AdmissionError;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::PromisedEmails;
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::types::time::Span;
use serde::Deserialize;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

pub const SECS_PER_DAY: u64 = 24 * 60 * 60;
pub const MAX_TTL_DAYS: u64 = 3650;
/// In seconds.
pub const API_TOKEN_TTL_RANGE: RangeInclusive<u64> = 60..=MAX_TTL_DAYS * SECS_PER_DAY;
/// A token with any other scope can change something.
const READING_SCOPES: [ApiScope; 2] = [ApiScope::Read, ApiScope::Reports];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NewApiToken {
    pub name: String,
    pub scopes: BTreeSet<ApiScope>,
    /// `None` asks for as long as the realm allows.
    #[serde(default)]
    pub life_seconds: Option<u64>,
}

pub enum TokenProblem {
    NoScope,
    ForbiddenScope,
    InvalidName,
    LifetimeOutOfRange,
    /// The text names the realm's limit.
    AboveRealmLimit(String),
}

pub struct ValidatedToken {
    name: String,
    scopes: BTreeSet<ApiScope>,
    lifetime: Option<Span>,
}

impl NewApiToken {
    /// `grantable` are the scopes that the creator may pass on.
    pub fn validate(
        self,
        grantable: &BTreeSet<ApiScope>,
        settings: &StaffSignIn,
    ) -> Result<ValidatedToken, Vec<TokenProblem>> {
        let mut problems = Vec::new();
        if self.scopes.is_empty() {
            problems.push(TokenProblem::NoScope);
        }
        if !self.scopes.is_subset(grantable) {
            problems.push(TokenProblem::ForbiddenScope);
        }
        let name = self.name.trim().to_owned();
        if !ApiToken::is_valid_name(&name) {
            problems.push(TokenProblem::InvalidName);
        }
        let seconds = self.life_seconds.filter(|seconds| API_TOKEN_TTL_RANGE.contains(seconds));
        if seconds != self.life_seconds {
            problems.push(TokenProblem::LifetimeOutOfRange);
        }
        match settings.token_lifetime(seconds.map(Span::seconds)) {
            Ok(lifetime) if problems.is_empty() => {
                return Ok(ValidatedToken { name, scopes: self.scopes, lifetime });
            }
            Ok(_) => {}
            Err(error) => problems.push(TokenProblem::AboveRealmLimit(error.to_string())),
        }
        Err(problems)
    }
}

impl ValidatedToken {
    /// Returns the token's text, which cannot be read again.
    pub async fn create(
        self,
        ports: &Ports,
        actor: Actor,
        creator_name: &str,
    ) -> Result<String, AdmissionError> {
        let Self { name, scopes, lifetime } = self;
        let mut emails = PromisedEmails::default();
        if !scopes.is_subset(&READING_SCOPES.into()) {
            let scopes: Vec<_> = scopes.iter().map(|scope| scope.name()).collect();
            let text = format!("There is a new API token {name}, with these scopes: {}.", scopes.join(", "));
            let author =
                actor.person().map_or(alerts::Author::Other(&actor), |_| alerts::Author::Named(creator_name));
            emails = alerts::prepare(ports, author, &text, "").await;
        }
        let create =
            |emails| ports.admission.create_api_token(actor.clone(), &name, scopes, lifetime, emails);
        promise::commit_with(ports, &actor, emails, create).await
    }
}

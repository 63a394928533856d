//! Lists the API tokens and join tokens, with their creators and last use. Administrators can create an API token here,
//! which is shown once.
//!
//! Invariant: no token created here gives access to the realm's keys. A domain password must never be enough to reach
//! them.

use super::context::AdminContext;
use super::form::edit::PageNotice;
use super::form::fields::FormReader;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::{Path, Query};
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::config::factors::StaffSignIn;
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::tokens::list::{self, ApiTokenView, JoinTokenView};
use passquorum_sites_engine::tokens::revocation::{self, DescendantToken};
use passquorum_sites_engine::tokens::{
    MAX_TTL_DAYS, NewApiToken, SECS_PER_DAY, TokenProblem, ValidatedToken,
};
use passquorum_sites_engine::visitor::FormData;
use serde::Deserialize;
use std::collections::BTreeSet;
use uuid::Uuid;

pub(super) const PAGE_PATH: &str = "/admin/tokens";

/// The default lifetime, in days.
const DEFAULT_TTL_DAYS: u64 = 90;

/// The scopes that this page offers, with their descriptions.
const SCOPE_OPTIONS: [(ApiScope, &str); 10] = [
    (ApiScope::Read, "See the status, the configuration and the audit log."),
    (ApiScope::Labels, "Read and write labels: short named values that are stored in the realm."),
    (ApiScope::Config, "Change the configuration, including the administrators of the realm."),
    (
        ApiScope::Profiles,
        "Move, remove and import users' profiles. These contain the answers that can reset a password.",
    ),
    (ApiScope::Workflows, "Run self-service workflows for users."),
    (ApiScope::Helpdesk, "Run helpdesk actions for operators who sign in through the API client."),
    (ApiScope::Unlock, "Unlock accounts that the domain has locked, three times a day for each user."),
    (ApiScope::FirstPassword, "Send new employees a link for their first password, to any address."),
    (ApiScope::Contacts, "Record the private address or number that personnel has for each user."),
    (ApiScope::Reports, "Read reports, including the names of users and the audit log."),
];

#[derive(Template)]
#[template(path = "admin/tokens.html")]
struct TokensPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    problems: FieldErrors,
    /// The text of a token that was just made.
    new_token: Option<String>,
    form: TokenForm,
    api_tokens: Vec<ApiTokenView>,
    join_tokens: Vec<JoinTokenView>,
    now: Timestamp,
}

impl TokensPage {
    fn is_expired(&self, expires_at: &Timestamp) -> bool {
        *expires_at <= self.now
    }

    fn scopes(&self) -> [(ApiScope, &'static str); SCOPE_OPTIONS.len()] {
        SCOPE_OPTIONS
    }

    fn scope_names(&self, scopes: &BTreeSet<ApiScope>) -> String {
        scopes.iter().map(|scope| scope.name()).collect::<Vec<_>>().join(", ")
    }
}

/// What is typed for a new token.
struct TokenForm {
    name: String,
    scopes: BTreeSet<ApiScope>,
    days: String,
}

impl Default for TokenForm {
    fn default() -> Self {
        Self { name: String::new(), scopes: BTreeSet::new(), days: DEFAULT_TTL_DAYS.to_string() }
    }
}

impl TokenForm {
    fn from_form(form: FormData) -> Self {
        let fields = FormReader::new(form);
        let is_checked = |scope: &ApiScope| fields.is_checked(&format!("scope.{}", scope.name()));
        let scopes = SCOPE_OPTIONS.into_iter().map(|(scope, _)| scope).filter(is_checked).collect();
        Self { name: fields.text("token-name"), scopes, days: fields.text("days") }
    }

    /// Returns the token, or all problems of the form. The name must be unique, so that a form that is sent
    /// twice creates only one token.
    fn validate(
        &self,
        existing: &[ApiTokenView],
        settings: &StaffSignIn,
    ) -> Result<ValidatedToken, FieldErrors> {
        let mut problems = FieldErrors::default();
        if existing.iter().any(|token| token.name == self.name) {
            problems.add(
                "token-name",
                "Name: a token with this name exists. Choose another name, or revoke that token first.",
            );
        }
        // A text that is no number is refused like 0 days.
        let days = (!self.days.is_empty()).then(|| self.days.parse::<u64>().unwrap_or(0));
        let life_seconds = days.map(|days| days.saturating_mul(SECS_PER_DAY));
        let request = NewApiToken { name: self.name.clone(), scopes: self.scopes.clone(), life_seconds };
        let token = request.validate(&BTreeSet::from(SCOPE_OPTIONS.map(|(scope, _)| scope)), settings);
        for problem in token.as_ref().err().into_iter().flatten() {
            let (field, message) = match problem {
                TokenProblem::InvalidName => ("token-name", "Name: use 1 to 100 characters.".to_owned()),
                TokenProblem::NoScope | TokenProblem::ForbiddenScope => {
                    ("scope-read", "Choose what the token may do.".to_owned())
                }
                TokenProblem::LifetimeOutOfRange => (
                    "days",
                    format!("Days: use 1 to {MAX_TTL_DAYS}. Leave empty for a token that never expires."),
                ),
                TokenProblem::AboveRealmLimit(message) => ("days", format!("Days: {message}.")),
            };
            problems.add(field, message);
        }
        token.ok().filter(|_| problems.is_empty()).ok_or(problems)
    }
}

/// The query parameter that reports a revocation after a redirect.
#[derive(Deserialize)]
pub(super) struct RevokedQuery {
    revoked: Option<String>,
}

pub(super) async fn list_tokens(
    context: AdminContext,
    Query(query): Query<RevokedQuery>,
) -> Result<Response, PageError> {
    let revoked_notice = |when: String| {
        let text = if when == "before" {
            "This token was already revoked, or no longer exists."
        } else {
            "The token is revoked."
        };
        PageNotice::Success(text.to_owned())
    };
    render_page(
        &context,
        query.revoked.map_or(PageNotice::None, revoked_notice),
        None,
        TokenForm::default(),
        FieldErrors::default(),
    )
    .await
}

async fn render_page(
    context: &AdminContext,
    notice: PageNotice,
    new_token: Option<String>,
    form: TokenForm,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let state = ports.current_state().await?;
    let api_tokens = list::api_tokens(ports, &state);
    let join_tokens = list::join_tokens(ports, &state);
    let status = if problems.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = context.page_layout("Tokens")?;
    let now = ports.now();
    render_with_status(
        status,
        &TokensPage {
            page,
            menu_path: PAGE_PATH,
            notice,
            problems,
            new_token,
            form,
            api_tokens,
            join_tokens,
            now,
        },
    )
}

/// Makes a token and shows it.
pub(super) async fn create_token(
    context: AdminContext,
    CsrfCheckedForm(form_data): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let form = TokenForm::from_form(form_data);
    ports.require_voter()?;
    let existing = list::api_tokens(ports, &*ports.current_state().await?);
    let config = context.config().await?;
    let token = match form.validate(&existing, &config.general.factors.staff) {
        Ok(token) => token,
        Err(problems) => return render_page(&context, PageNotice::None, None, form, problems).await,
    };
    let new_token = token.create(ports, context.staff.actor(), &context.staff.display_name).await;
    let new_token = new_token.map_err(|error| AppError::new(error.code()).with_cause(error))?;
    render_page(&context, PageNotice::None, Some(new_token), TokenForm::default(), FieldErrors::default())
        .await
}

#[derive(Template)]
#[template(path = "admin/token_descendants.html")]
struct DescendantsPage {
    page: PageLayout,
    menu_path: &'static str,
    id: Uuid,
    descendants: Vec<DescendantToken>,
}

/// Revokes a token of either kind, and offers to revoke the tokens that it made.
pub(super) async fn revoke_token(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id: Uuid = id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))?;
    let ports = &context.app.ports;
    if form.text("descendants").is_some() {
        revocation::revoke(ports, &context.staff.actor(), id, true).await?;
    } else {
        match revocation::revoke_one(ports, &context.staff.actor(), id).await {
            Err(error) if error.code == ErrorCode::NotFound => {
                return Ok(Redirect::to(&format!("{PAGE_PATH}?revoked=before")).into_response());
            }
            result => result?,
        }
    }
    let state = ports.current_state().await?;
    let descendants = revocation::find_descendants(&state, id, &mut BTreeSet::new());
    if descendants.is_empty() {
        return Ok(Redirect::to(&format!("{PAGE_PATH}?revoked=yes")).into_response());
    }
    let page = context.page_layout("The token is revoked")?;
    render_with_status(StatusCode::OK, &DescendantsPage { page, menu_path: PAGE_PATH, id, descendants })
}

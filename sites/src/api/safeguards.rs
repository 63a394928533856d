//! Lists the recommended safeguards, and turns them on.

use super::ApiState;
use super::auth::ApiCaller;
use super::config::{no_realm, with_etag};
use super::problem::ApiError;
use super::request::RawBody;
use super::types::SafeguardsResponse;
use axum::extract::State;
use axum::response::Response;
use axum::{Extension, Json};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{StaffRole, StaffSignIn};
use passquorum_domain::directory::LoginName;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, DraftEdit, PasswordOrigin};
use passquorum_sites_engine::configuration::lost_resets::LostResets;
use passquorum_sites_engine::configuration::safeguards::{
    CHANGE_NOTE, PlanContext, Safeguard, SafeguardPlan, SafeguardStatus, administrator, protections,
};
use passquorum_sites_engine::user_methods;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SafeguardsRequest {
    base: Revision,
    #[serde(default)]
    only: Option<Vec<String>>,
    #[serde(default)]
    administrator: Option<String>,
    #[serde(default)]
    dry_run: bool,
}

impl SafeguardsRequest {
    fn check_names(&self, config: &RealmConfig) -> Result<(), ApiError> {
        let protections = protections::list(config);
        let names = Safeguard::ALL.iter().map(|safeguard| safeguard.name);
        let names: Vec<_> = names.chain(protections.iter().map(|status| status.name.as_str())).collect();
        if self.only.iter().flatten().all(|name| names.contains(&name.as_str())) {
            return Ok(());
        }
        Err(ApiError::bad_input("only", format!("use these names: {}", names.join(", "))))
    }

    fn is_chosen(&self, safeguard: Safeguard) -> bool {
        self.only
            .as_ref()
            .map_or(safeguard.is_default(), |names| names.iter().any(|name| name == safeguard.name))
    }
}

impl SafeguardsResponse {
    fn new(config: &RealmConfig, mut safeguards: Vec<SafeguardStatus>) -> Self {
        safeguards.extend(protections::list(config));
        Self {
            revision: config.revision,
            safeguards,
            warnings: Vec::new(),
            lost_resets: None,
            passcode: None,
        }
    }
}

/// `GET /api/v1/safeguards`.
pub(super) async fn list_safeguards(State(ports): State<ApiState>) -> Result<Response, ApiError> {
    let state = ports.current_state().await?;
    let config = state.config().ok_or_else(no_realm)?;
    let context = PlanContext { now: ports.now(), keeps_administrator: false };
    let plan = SafeguardPlan::new(config, context, Safeguard::is_default);
    Ok(with_etag(config.revision, Json(SafeguardsResponse::new(config, plan.safeguards))))
}

/// `POST /api/v1/safeguards`.
pub(super) async fn turn_on(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let request: SafeguardsRequest = body.json()?;
    let name = request.administrator.as_deref().map(LoginName::parse).transpose();
    let name = name.map_err(|_| ApiError::bad_input("administrator", "use a name such as DOMAIN\\name"))?;
    let state = ports.current_state().await?;
    let config = state.config().ok_or_else(no_realm)?;
    request.check_names(config)?;
    if config.revision != request.base {
        return Err(Rejection::StaleRevision { current: config.revision }.into());
    }
    let needs_passcode = match &name {
        Some(name) => administrator::needs_passcode(&ports, config, name).await?,
        None => false,
    };
    let context = PlanContext { now: ports.now(), keeps_administrator: name.is_some() };
    let plan = SafeguardPlan::new(config, context, |safeguard| request.is_chosen(safeguard));
    let edit = ConfigEdit::new(request.base, plan.to_change(), PasswordOrigin::SealedHere);
    let validated = DraftEdit::prepare(&ports, edit).await?.validate(&ports).await?;
    let mut response = SafeguardsResponse::new(config, plan.safeguards.clone());
    if request.dry_run {
        response.warnings = validated.plan(&ports).await.warnings;
        response.lost_resets = Some(LostResets::find(&ports, config, &plan.next).await);
    } else if !plan.is_empty() {
        response.revision = validated.commit(&ports, caller.actor.clone(), CHANGE_NOTE).await?;
        response.safeguards.iter_mut().for_each(|status| status.on |= status.planned);
        if let Some(name) =
            name.filter(|_| needs_passcode && requires_factor(&plan.next) && !requires_factor(config))
        {
            match user_methods::assign_passcode(
                &ports,
                &caller.actor,
                &name,
                StaffSignIn::PASSCODE_LIFETIME,
                None,
            )
            .await
            {
                Ok(passcode) => response.passcode = Some(passcode),
                Err(error) => response.warnings.push(format!(
                    "The administrator got no temporary access code ({}). Run passquorum user passcode USER.",
                    error.code
                )),
            }
        }
    }
    Ok(with_etag(response.revision, Json(response)))
}

fn requires_factor(config: &RealmConfig) -> bool {
    config.general.factors.staff.second_factor_roles.contains(&StaffRole::Full)
}

//! Questions about password rules: those of one user, the effect of a change, and the state of the domain controllers.
//! The rules themselves are part of the configuration.

use super::Shared;
use super::config::no_realm;
use super::problem::ApiProblem;
use super::request::{Body, ReadConsistency};
use super::users::name_in;
use axum::extract::State;
use axum::{Extension, Json};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::types::ids::RealmId;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::passwords::explained::RulesExplanation;
use passquorum_sites_engine::passwords::what_if::Effect;
use passquorum_sites_engine::passwords::{explained, what_if};
use serde::{Deserialize, Serialize};

/// `POST /api/v1/passwords/explain`.
pub(super) async fn explain(
    State(ports): State<Shared>,
    body: Body,
) -> Result<Json<RulesExplanation>, ApiProblem> {
    Ok(Json(explained::explain(&ports, &name_in(&body)?).await?))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WhatIf {
    group: DistinguishedName,
    /// The configuration as it would be.
    config: Box<RealmConfig>,
}

#[derive(Serialize)]
pub(super) struct Effects {
    effects: Vec<Effect>,
}

/// `POST /api/v1/passwords/what-if`.
pub(super) async fn what_if(Extension(app): Extension<App>, body: Body) -> Result<Json<Effects>, ApiProblem> {
    let WhatIf { group, config } = body.json()?;
    let present = app.ports.current_config().await?;
    let next = present.with(ConfigChange::Replace(config)).map_err(ApiProblem::invalid_config)?;
    let effects = what_if::what_if(&app, &present, &next, &group).await?;
    Ok(Json(Effects {
        effects: effects
            .ok_or_else(|| ApiProblem::bad_input("group", "no domain has this group".to_owned()))?,
    }))
}

#[derive(Serialize)]
pub(super) struct Controllers {
    realm: RealmId,
    /// The certificate of the authority that signs the rules.
    authority: String,
    domains: Vec<DomainControllers>,
}

/// `GET /api/v1/passwords/controllers`.
pub(super) async fn controllers(
    State(ports): State<Shared>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Controllers>, ApiProblem> {
    let state = ports.consensus.read(consistency).await?;
    let realm = state.realm().ok_or_else(no_realm)?;
    Ok(Json(Controllers {
        realm: realm.id,
        authority: realm.authority.clone(),
        domains: DomainControllers::of(&state),
    }))
}

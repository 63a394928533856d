//! The tour's connected system: as much of a SCIM service as a reset needs. It notes who got a new password, and keeps no password.

use super::super::realm::accounts;
use crate::cli::commands::CliError;
use crate::host::env::SystemClock;
use axum::extract::{Path, Query, State};
use axum::routing::{get, patch};
use axum::{Json, Router};
use http::StatusCode;
use passquorum_domain::config::connected_systems::{
    ConnectedSystem, IdentifyingAttribute, ScimAttribute, ScimTarget, SystemTarget,
};
use passquorum_domain::ports::{Clock as _, Vault};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Timestamp;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// The excluded group, and its only member.
const EXCLUDED_GROUP: &str = "Owners";
const EXCLUDED_USER: &str = "ada";

/// When each user last got a password. Clones share that.
#[derive(Clone, Default)]
pub(super) struct SampleWiki(Arc<Mutex<BTreeMap<String, Timestamp>>>);

#[derive(Deserialize)]
struct ScimSearchQuery {
    filter: String,
}

impl ScimSearchQuery {
    fn matches(&self, attribute: &str, value: &str) -> bool {
        self.filter == format!("{attribute} eq \"{value}\"")
    }
}

impl SampleWiki {
    /// The realm's settings for a wiki at this port.
    pub(super) fn connected_system(port: u16, vault: &dyn Vault) -> Result<ConnectedSystem, CliError> {
        let mut target = ScimTarget {
            url: format!("http://127.0.0.1:{port}").parse()?,
            token: Sealed(Vec::new().into()),
            authorities: String::new(),
            attribute: ScimAttribute::UserName,
            excluded_groups: vec![EXCLUDED_GROUP.to_owned()],
        };
        target.token = vault.seal(KeyPurpose::ServiceSecret, &target.context(), b"sample")?;
        Ok(ConnectedSystem {
            name: "wiki".parse()?,
            label: "Sample wiki".to_owned(),
            user_attribute: IdentifyingAttribute::AccountName,
            target: SystemTarget::Scim(target),
        })
    }

    pub(super) fn changes(&self) -> BTreeMap<String, Timestamp> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn routes(self) -> Router {
        Router::new()
            .route("/ServiceProviderConfig", get(describe_service))
            .route("/Users", get(list_users))
            .route("/Users/{id}", patch(set_password))
            .route("/Groups", get(list_groups))
            .with_state(self)
    }
}

async fn describe_service() -> Json<Value> {
    Json(json!({ "patch": { "supported": true }, "changePassword": { "supported": true } }))
}

fn list_response(found: Option<Value>) -> Json<Value> {
    let resources = Vec::from_iter(found);
    Json(json!({ "totalResults": resources.len(), "Resources": resources }))
}

async fn list_users(Query(search): Query<ScimSearchQuery>) -> Json<Value> {
    let found = accounts().into_iter().find(|account| search.matches("userName", &account.user));
    list_response(found.map(|account| json!({ "id": account.user, "userName": account.user })))
}

async fn list_groups(Query(search): Query<ScimSearchQuery>) -> Json<Value> {
    let is_found =
        search.matches("displayName", EXCLUDED_GROUP) || search.matches("members.value", EXCLUDED_USER);
    list_response(is_found.then(|| json!({ "id": EXCLUDED_GROUP })))
}

async fn set_password(State(wiki): State<SampleWiki>, Path(id): Path<String>) -> StatusCode {
    if !accounts().iter().any(|account| account.user == id) {
        return StatusCode::NOT_FOUND;
    }
    wiki.0.lock().unwrap_or_else(PoisonError::into_inner).insert(id, SystemClock.now());
    StatusCode::NO_CONTENT
}

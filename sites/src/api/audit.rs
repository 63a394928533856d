//! Lists the records that the audit keeps, as they are in the chain or in the flat form. No token gets names or notes.

use super::Shared;
use super::problem::ApiProblem;
use axum::Json;
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, State};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::audit::AuditRecord;
use passquorum_sites_engine::audit::siem::{Disclosure, SiemRecord};
use serde::{Deserialize, Serialize};

const MAX_RECORDS: usize = 1000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AuditWindow {
    #[serde(default)]
    after: u64,
    #[serde(default = "default_limit")]
    limit: usize,
    #[serde(default)]
    form: Form,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Form {
    #[default]
    Native,
    Flat,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Records {
    Native(Vec<AuditRecord>),
    Flat(Vec<SiemRecord>),
}

fn default_limit() -> usize {
    200
}

#[derive(Serialize)]
pub(super) struct AuditJson {
    records: Records,
    /// The number of the realm's last record. It shows whether there are more.
    last: u64,
}

/// `GET /api/v1/audit?after=N&limit=M&form=F`: oldest first.
pub(super) async fn list(
    State(ports): State<Shared>,
    window: Result<Query<AuditWindow>, QueryRejection>,
) -> Result<Json<AuditJson>, ApiProblem> {
    let Query(AuditWindow { after, limit, form }) = window.map_err(|_| {
        ApiProblem::bad_input("query", "use after=NUMBER, limit=NUMBER, and form=native or form=flat")
    })?;
    if !(1..=MAX_RECORDS).contains(&limit) {
        return Err(ApiProblem::bad_input("limit", format!("use 1 to {MAX_RECORDS}")));
    }
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let records = state.audit().filter(|record| record.seq > after).take(limit);
    let flat = |record| SiemRecord::of(&state, ports.vault.as_ref(), record, &Disclosure::default());
    let records = match form {
        Form::Native => Records::Native(records.cloned().collect()),
        Form::Flat => Records::Flat(records.map(flat).collect()),
    };
    Ok(Json(AuditJson { records, last: state.totals().audit_seq }))
}

//! Lists the records that the audit keeps, as they are in the chain or in the flat form. No token gets names or notes.

use super::ApiState;
use super::problem::ApiError;
use super::types::AuditResponse;
use axum::Json;
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, State};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::audit::AuditRecord;
use passquorum_sites_engine::audit::siem::{DisclosedData, SiemRecord};
use serde::{Deserialize, Serialize};

const MAX_RECORDS: usize = 1000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AuditListQuery {
    #[serde(default)]
    after: u64,
    #[serde(default = "default_limit")]
    limit: usize,
    #[serde(default)]
    form: AuditRecordFormat,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum AuditRecordFormat {
    #[default]
    Native,
    Flat,
}

#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum AuditRecordList {
    Native(Vec<AuditRecord>),
    Flat(Vec<SiemRecord>),
}

fn default_limit() -> usize {
    200
}

/// `GET /api/v1/audit?after=N&limit=M&form=F`: oldest first.
pub(super) async fn list_records(
    State(ports): State<ApiState>,
    query: Result<Query<AuditListQuery>, QueryRejection>,
) -> Result<Json<AuditResponse<AuditRecordList>>, ApiError> {
    let Query(AuditListQuery { after, limit, form }) = query.map_err(|_| {
        ApiError::bad_input("query", "use after=NUMBER, limit=NUMBER, and form=native or form=flat")
    })?;
    if !(1..=MAX_RECORDS).contains(&limit) {
        return Err(ApiError::bad_input("limit", format!("use 1 to {MAX_RECORDS}")));
    }
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let records = state.audit().filter(|record| record.seq > after).take(limit);
    let flat =
        |record| SiemRecord::from_audit(&state, ports.vault.as_ref(), record, &DisclosedData::default());
    let records = match form {
        AuditRecordFormat::Native => AuditRecordList::Native(records.cloned().collect()),
        AuditRecordFormat::Flat => AuditRecordList::Flat(records.map(flat).collect()),
    };
    Ok(Json(AuditResponse { records, last: state.totals().audit_seq }))
}

//! Tells the realm that a live drill has ended, for the audit and the Admin site.

use super::first_line;
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::eprint_line;
use crate::cli::commands::fleet::poll_until;
use http::Method;
use passquorum_domain::types::ids::WatchId;
use passquorum_sites::drill_report::DrillReport;
use serde_json::json;
use std::sync::Once;
use std::time::Duration;
use tokio::signal::ctrl_c;

/// The drill may have stopped the node that takes the report.
const PATIENCE: Duration = Duration::from_secs(120);

/// A failure is only a warning, since the report is in its files.
pub(super) async fn send_report(client: &LocalClient, report: &DrillReport, watch: Option<WatchId>) {
    let mut body = json!({ "event": "ended", "drill": report.drill, "ok": report.ok, "report": report });
    if let Some((fields, watch)) = body.as_object_mut().zip(watch) {
        fields.insert("watch".to_owned(), json!(watch));
    }
    let notice = Once::new();
    let sending = poll_until(PATIENCE, || async {
        match client.send(Method::POST, "/api/v1/drills", &[], body.to_string().into_bytes()).await {
            Err(error) if is_temporary(&error) => {
                notice.call_once(|| {
                    eprint_line("Waiting two minutes for the node to take the report; Ctrl-C gives up …")
                });
                None
            }
            result => Some(result.map(drop).map_err(|error| first_line(&error))),
        }
    });
    let result = tokio::select! {
        result = sending => result,
        _ = ctrl_c() => None,
    };
    if let Err(cause) = result.unwrap_or_else(|| Err("the node does not answer".to_owned())) {
        eprint_line(&format!(
            "warning: the audit log and the Admin site lack the end of this drill: {cause}"
        ));
    }
}

fn is_temporary(error: &ClientError) -> bool {
    match error {
        ClientError::Refused(problem) => problem.is_temporary(),
        _ => error.is_outage(),
    }
}

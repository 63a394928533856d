//! *Send a test*: writes an audit record for one webhook and waits for its delivery. The leader sends it sends
//! every record, so the test takes the real way.

use crate::admin::context::AdminContext;
use crate::admin::form::edit::PageNotice;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::ids::WebhookId;
use passquorum_domain::webhook::Webhook;
use passquorum_sites_engine::error::AppError;
use std::time::Duration;
use tokio::time::{sleep, timeout};

pub(super) const BUTTON_LABELS: [&str; Webhook::MAX_PER_REALM] = [
    "Send a test to webhook 1",
    "Send a test to webhook 2",
    "Send a test to webhook 3",
    "Send a test to webhook 4",
    "Send a test to webhook 5",
    "Send a test to webhook 6",
    "Send a test to webhook 7",
    "Send a test to webhook 8",
];

const DELIVERY_TIMEOUT: Duration = Duration::from_secs(8);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

pub(super) async fn send_and_wait(context: &AdminContext, id: WebhookId) -> Result<PageNotice, AppError> {
    let ports = &context.app.ports;
    let config = context.config().await?;
    let Some(Webhook { name, .. }) = config.general.webhooks.iter().find(|webhook| webhook.id == id) else {
        return Ok(PageNotice::Error(
            "No test was sent: this webhook was removed in the meantime.".to_owned(),
        ));
    };
    let test = AuditEvent::WebhookTested(id);
    let note = format!("Test of {name}, by {}", context.staff.display_name);
    ports.record_audit(context.staff.actor(), test.clone(), None, &note).await?;
    let state = ports.current_state().await?;
    let seq = state.audit().rev().find(|record| record.event == test).map_or(u64::MAX, |record| record.seq);
    let poll = async {
        loop {
            if let Some(notice) = delivery_result(&ports.consensus.local_state(), id, name, seq) {
                return notice;
            }
            sleep(POLL_INTERVAL).await;
        }
    };
    Ok(timeout(DELIVERY_TIMEOUT, poll).await.unwrap_or_else(|_| {
        PageNotice::Error(format!(
            "The test of {name} has no result yet: the receiver is slow, or older records wait before it. Open this page \
             again in a minute, and read the state of the webhook."
        ))
    }))
}

fn delivery_result(state: &RealmState, id: WebhookId, name: &str, seq: u64) -> Option<PageNotice> {
    let progress = state.webhook_progress(id)?;
    if progress.position >= seq {
        return Some(PageNotice::Success(format!(
            "{name} accepted the test: record {seq}, the event webhook.test."
        )));
    }
    let error = progress.current_failure().filter(|_| progress.failed_after >= Some(seq))?.error;
    Some(PageNotice::Error(format!("{name} did not accept the test: {error}. The realm keeps trying.")))
}

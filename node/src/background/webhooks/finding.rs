//! The finding about one webhook. It ends with the webhook's task, so also with the leadership.

use super::WebhookSendError;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::ids::WebhookId;
use std::sync::Arc;

pub(super) struct WebhookFinding {
    board: Arc<FindingBoard>,
    source: String,
}

impl WebhookFinding {
    pub(super) fn new(board: Arc<FindingBoard>, id: WebhookId) -> Self {
        Self { board, source: format!("webhook {id}") }
    }

    pub(super) fn raise(&self, name: &str, error: &WebhookSendError) {
        let what = format!("The webhook {name} accepts no messages: {error}.");
        let remedy = "Check the receiver and the route to it, or correct its settings on the page Webhooks.";
        self.board
            .set(&self.source, vec![Finding::new(FindingCode::WebhookFailing, what, remedy).about(name)]);
    }

    pub(super) fn clear(&self) {
        self.board.set(&self.source, Vec::new());
    }
}

impl Drop for WebhookFinding {
    fn drop(&mut self) {
        self.clear();
    }
}

//! Notices about people who have left: their accounts, and the API tokens that they created.

use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::time::Timestamp;

pub(super) fn list(state: &RealmState, now: Timestamp) -> Vec<Finding> {
    let mut notices = Vec::from_iter(describe_unconfirmed(state.unconfirmed_absences().count()));
    for token in state.api_tokens() {
        if state.has_creator_left(token.id) && token.expires_at.is_none_or(|end| now < end) {
            let message = format!(
                "The API token {} still works, but its creator's account is disabled or missing.",
                token.name
            );
            let remedy = format!(
                "If a program needs it, give that program a new token. Then run passquorum token revoke {}.",
                token.id
            );
            notices.push(
                Finding::new(FindingCode::TokenCreatorLeft, message, remedy).about(token.id.to_string()),
            );
        }
    }
    notices
}

fn describe_unconfirmed(count: usize) -> Option<Finding> {
    let message = match count {
        0 => return None,
        1 => "One account is due to lose its methods, once you confirm.".to_owned(),
        _ => format!("{count} accounts are due to lose their methods, once you confirm."),
    };
    let remedy = "Check the list under Daily tasks, or run passquorum realm task leavers.";
    Some(Finding::new(FindingCode::LeaversUnconfirmed, message, remedy))
}

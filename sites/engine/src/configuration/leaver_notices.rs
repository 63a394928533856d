//! Notices about people who have left: their accounts, and the API tokens that they created.

use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::absence::AbsenceKind;
use passquorum_domain::types::time::Timestamp;

pub(super) fn list(state: &RealmState, now: Timestamp) -> Vec<Finding> {
    let mut notices = Vec::from_iter(describe_unconfirmed(state));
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

/// It is renewed every minute, so it takes no listing and names the causes that the settings allow.
fn describe_unconfirmed(state: &RealmState) -> Option<Finding> {
    let general = &state.config()?.general;
    let count = state.unconfirmed_absences().count();
    let missing =
        state.unconfirmed_absences().filter(|(_, absence)| absence.kind == AbsenceKind::Missing).count();
    let mut sentences = vec![match count {
        0 => return None,
        1 => "One account is due to lose its methods, once you confirm.".to_owned(),
        _ => format!("{count} accounts are due to lose their methods, once you confirm."),
    }];
    if missing > 0 {
        sentences.push(format!("Deleted or hidden: {missing}."));
    }
    if missing < count {
        let period = general
            .leaver_days
            .map(|days| format!("disabled for {days} {}", if days == 1 { "day" } else { "days" }));
        let objects =
            general.leavers.iter().flat_map(|scope| scope.allowed_groups.iter().chain(&scope.allowed_ous));
        let causes: Vec<_> = period.into_iter().chain(objects.map(|name| format!("in {name}"))).collect();
        sentences
            .push(format!("The settings count an account as a leaver's if it is {}.", causes.join(", or ")));
    }
    let remedy = "Check the list under Daily tasks, or run passquorum realm task leavers.";
    Some(Finding::new(FindingCode::LeaversUnconfirmed, sentences.join(" "), remedy))
}

//! Invariant: each queued email reaches a server at least once, or the state says that it did not. All copies of an email have the same
//! `Message-ID`. A node commits a claim before it offers an email to the servers, so no server is offered an email more often than there were
//! claims. The claims of an email do not overlap.

use super::InvariantError;
use crate::fact_log::Fact;
use passquorum_domain::email::{EmailClaim, EmailResult, EmailState};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::{BTreeMap, BTreeSet};

/// Checks a state without waiting emails. The first `known` facts are older than the state.
pub fn check(facts: &[Fact], known: usize, state: &RealmState) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("mails-delivered", what));
    let mut posted = BTreeMap::new();
    let mut delivered = BTreeSet::new();
    let mut claims = BTreeMap::<EmailId, Vec<_>>::new();
    let mut offers = BTreeMap::<_, usize>::new();
    for (index, fact) in facts.iter().enumerate() {
        match fact {
            Fact::EmailProposed(id, message) => drop(posted.insert(message, *id)),
            Fact::EmailQueued(id) | Fact::CodeStored(_, Some(id))
                if index < known && state.email(*id).is_none() =>
            {
                return broken(format!("mail {id} was queued, and the state does not know it"));
            }
            Fact::EmailClaimed(id, from, claim) => add(claims.entry(*id).or_default(), *from, *claim),
            Fact::ClaimReleased(id, at, given) => {
                let held = claims.entry(*id).or_default().iter_mut().filter(|(_, claim)| claim == given);
                held.for_each(|(_, claim)| claim.until = *at);
            }
            Fact::DeliveryAttempted(server, message) => {
                let Some(id) = posted.get(message) else {
                    return broken(format!("{server} was offered the mail {message}, which no node queued"));
                };
                let offered = offers.entry((server, *id)).or_default();
                *offered += 1;
                let allowed = claims.get(id).map_or(0, Vec::len);
                if *offered > allowed {
                    return broken(format!("{server} was offered mail {id} more often than it was claimed"));
                }
            }
            Fact::EmailDelivered(message) => drop(delivered.insert(posted.get(message).copied())),
            _ => {}
        }
    }
    for (id, mut tries) in claims {
        // Nodes may record claims in another order than that of the log.
        tries.sort_unstable_by_key(|(from, claim)| (*from, claim.until));
        if tries.windows(2).any(|two| matches!(two, [(_, claim), (next, _)] if *next < claim.until)) {
            return broken(format!("two claims of mail {id} overlap"));
        }
    }
    for email in state.outbox() {
        let is_sent = matches!(&email.state, EmailState::Closed { result: EmailResult::Sent, .. });
        if is_sent && !delivered.contains(&Some(email.id)) {
            return broken(format!("the state says that mail {} was sent, but no server has it", email.id));
        }
    }
    Ok(())
}

/// Adds a claim to those of its email. One that prolongs a claim of the same leader replaces it, and allows no further offer.
fn add(claims: &mut Vec<(Timestamp, EmailClaim)>, from: Timestamp, claim: EmailClaim) {
    let is_prolonged = |held: &EmailClaim| {
        held.term == claim.term && from < held.until && claim.until >= held.until.plus(Span::minutes(5))
    };
    match claims.iter_mut().find(|(_, held)| is_prolonged(held)) {
        Some((_, held)) => *held = claim,
        None => claims.push((from, claim)),
    }
}

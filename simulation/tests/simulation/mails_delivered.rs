//! The invariant on claims to send an email.

use passquorum_domain::email::EmailClaim;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::time::Timestamp;
use passquorum_simulation::fact_log::Fact;
use passquorum_simulation::invariant::InvariantError;
use passquorum_simulation::invariant::mails_delivered::check;

const EMAIL_ID: EmailId = EmailId(uuid::Uuid::nil());

fn until(second: u64) -> EmailClaim {
    EmailClaim { term: 1, until: Timestamp(second * 1000) }
}

fn claim(from: u64, to: u64) -> Fact {
    Fact::EmailClaimed(EMAIL_ID, Timestamp(from * 1000), until(to))
}

fn judged(facts: &[Fact]) -> Result<(), InvariantError> {
    check(facts, 0, &RealmState::default())
}

#[test]
fn overlapping_delivery_attempts_are_detected() {
    assert_eq!(judged(&[claim(60, 180), claim(0, 60)]), Ok(()));
    assert!(judged(&[claim(0, 60), claim(59, 180)]).is_err());
}

#[test]
fn a_prolonged_claim_holds_until_it_is_given_back() {
    let gave_back = |to| Fact::ClaimReleased(EMAIL_ID, Timestamp(120_000), until(to));
    assert_eq!(judged(&[claim(0, 60), claim(58, 718), gave_back(718), claim(180, 300)]), Ok(()));
    assert!(judged(&[claim(0, 60), claim(58, 718), gave_back(700), claim(180, 300)]).is_err());
}

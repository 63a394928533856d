//! Invariant: a repeated request gets the answer of the first one, or is refused as too old. It is never applied again.

use super::InvariantError;
use passquorum_domain::state::outcome::{CommandOutcome, Rejection};

pub fn check(position: usize, first: &CommandOutcome, again: &CommandOutcome) -> Result<(), InvariantError> {
    if again == first || *again == Err(Rejection::TooOld) {
        return Ok(());
    }
    let what = format!("the repetition at entry {position} was answered {again:?}, the first {first:?}");
    Err(InvariantError::new("at-most-once", what))
}

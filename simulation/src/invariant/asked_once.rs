//! Invariant: the realm asks an outside service for each thing once, however often the form arrives and whichever node dies. A RADIUS
//! client may send the same packet again.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput};
use std::collections::BTreeMap;

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let mut requests = BTreeMap::new();
    for fact in &evidence.facts {
        let Fact::ServiceCalled(what, request) = fact else { continue };
        if *requests.entry(what).or_insert(request) != request {
            return Err(InvariantError::new("asked-once", format!("two requests carried {what}")));
        }
    }
    Ok(())
}

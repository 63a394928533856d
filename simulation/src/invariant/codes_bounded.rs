//! Invariant: no user gets more than [`EmailCode::MAX_SENT`] codes within an hour. Every run is shorter than that by any node's clock.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput};
use passquorum_domain::authentication::email_code::EmailCode;
use std::collections::BTreeMap;

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let mut codes = BTreeMap::new();
    for fact in &evidence.facts {
        let Fact::CodeStored(subject, _) = fact else { continue };
        let count = codes.entry(*subject).or_insert(0);
        *count += 1;
        if *count > EmailCode::MAX_SENT {
            let what =
                format!("{count} codes were made for {subject:?}, and {} are allowed", EmailCode::MAX_SENT);
            return Err(InvariantError::new("codes-bounded", what));
        }
    }
    Ok(())
}

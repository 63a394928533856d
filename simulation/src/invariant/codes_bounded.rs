//! Invariant: no user gets more than [`MailCode::MAX_SENT`] codes within an hour. Every run is shorter than that by any node's clock.

use super::Broken;
use crate::ledger::{Evidence, Fact};
use passquorum_domain::authentication::mail_code::MailCode;
use std::collections::BTreeMap;

pub fn check(evidence: &Evidence) -> Result<(), Broken> {
    let mut codes = BTreeMap::new();
    for fact in &evidence.facts {
        let Fact::CodeKept(subject, _) = fact else { continue };
        let count = codes.entry(*subject).or_insert(0);
        *count += 1;
        if *count > MailCode::MAX_SENT {
            let what =
                format!("{count} codes were made for {subject:?}, and {} are allowed", MailCode::MAX_SENT);
            return Err(Broken::new("codes-bounded", what));
        }
    }
    Ok(())
}

//! The fuzz target for the file of rules. Built for tests and under `cfg(fuzzing)` only.

use super::{LocalRules, with_checksum};

/// Reads the bytes as a file with a right checksum, and looks for accounts in it.
pub fn rules_file(body: &[u8]) {
    let Ok(rules) = LocalRules::decode(with_checksum(body)) else { return };
    let _ = (rules.lists(), ["", "alice", "\u{10ffff}"].map(|name| rules.account(name)));
}

#[cfg(test)]
#[path = "../../../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::super::{encode, line_at};
    use super::replay::replay;
    use super::*;
    use crate::fixtures;

    #[test]
    fn every_input_of_controller_rules_passes() {
        let (mut published, accounts) = fixtures::corpus_rules().unwrap();
        published.rules.policies.truncate(1);
        let file = encode(&published, &accounts[..3]).unwrap();
        replay("controller_rules", rules_file, vec![("local-file", file[line_at(&file, 0).end..].to_vec())]);
    }
}

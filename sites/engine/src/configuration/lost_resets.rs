//! Names the users who can reset their password today, and could not with the recommended safeguards.

use crate::configuration::judgement::people::{LossCause, PeopleComparison};
use crate::configuration::merged_warnings::list_first;
use crate::configuration::plan::PLAN_FRESHNESS;
use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

const MAX_SHOWN_NAMES: usize = 50;
const INCOMPLETE_WARNING: &str =
    "A directory could not list its users, so more users may be unable to reset than are named here.";

/// Logon names by reason.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct LostResets {
    pub too_few_methods: BTreeSet<String>,
    pub inside_only: BTreeSet<String>,
    pub no_address: BTreeSet<String>,
    pub protected: BTreeSet<String>,
    /// Whether a directory failed.
    pub incomplete: bool,
}

impl LostResets {
    pub async fn find(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Self {
        let mut people = Box::pin(PeopleComparison::between(ports, current, next, PLAN_FRESHNESS)).await;
        let mut take = |cause| people.lost_resets.remove(&cause).unwrap_or_default();
        Self {
            too_few_methods: take(LossCause::TooFewMethods),
            inside_only: take(LossCause::InsideOnly),
            no_address: take(LossCause::NoAddress),
            protected: take(LossCause::Protected),
            incomplete: !people.failures.is_empty(),
        }
    }

    /// In whole sentences.
    #[must_use]
    pub fn describe(&self) -> Vec<String> {
        let reasons = [
            (&self.too_few_methods, "can no longer reset once questions stop working, unless they register"),
            (&self.inside_only, "can reset only on the company network until they add a method"),
            (&self.no_address, "can no longer reset, because the directory has no email address for them"),
            (&self.protected, "can no longer reset, because their accounts are protected"),
        ];
        let sentences = reasons.into_iter().filter(|(names, _)| !names.is_empty()).map(|(names, reason)| {
            format!("These users {reason}: {}.", list_first(names, MAX_SHOWN_NAMES, ", "))
        });
        sentences.chain(self.incomplete.then(|| INCOMPLETE_WARNING.to_owned())).collect()
    }
}

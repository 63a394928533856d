//! The one judgement of a change: what it does to people, which ways in it opens, and which settings it weakens.
//!
//! Invariant: the plan shows these warnings, and the security alert goes out exactly if there is one.

pub(super) mod people;
mod settings;

use self::people::PeopleComparison;
use super::attack_paths::review;
use super::merged_warnings::MergedWarnings;
use crate::ports::Ports;
use crate::users::listing::Freshness;
use passquorum_domain::config::RealmConfig;

#[derive(Clone)]
pub(super) struct Judgement {
    /// In whole sentences.
    pub(super) warnings: Vec<String>,
    /// Who gains a reset.
    pub(super) note: Option<String>,
    /// Whether people were compared, and nothing differs for any. It is unknown who is in a network.
    pub(super) affects_nobody: bool,
    /// Whether a directory could not be listed. The plan then binds no more, so that it cannot lock the service account.
    pub(super) has_failed_listing: bool,
    /// See [`PeopleComparison::stranded`].
    pub(super) stranded: Vec<String>,
}

impl Judgement {
    /// May bind with the connections of `next`, so the caller must be allowed to save them.
    pub(super) async fn between(
        ports: &Ports,
        current: &RealmConfig,
        next: &RealmConfig,
        freshness: Freshness,
    ) -> Self {
        let (state, now) = (ports.consensus.local_state(), ports.now());
        let [before, after] = [current, next].map(|config| settings::effective(&state, config));
        let mut comparison = settings::compare(&state, now, &before, &after);
        let mut people = PeopleComparison::default();
        if comparison.affects_people {
            people = Box::pin(PeopleComparison::between(ports, current, next, freshness)).await;
        }
        for (from, to) in people.moves(current, next) {
            comparison.compare_move(from, to);
        }
        let mut warnings = people.describe(current, next);
        warnings.extend(comparison.warnings.into_sentences());
        let [before, after] = [current, next].map(|config| state.with_renamed_scopes(config));
        let mut paths = MergedWarnings::default();
        review::add_new_paths(&mut paths, &before, &after, now);
        warnings.extend(paths.into_sentences());
        Self {
            warnings,
            note: people.describe_gains(),
            affects_nobody: comparison.affects_people
                && people.affects_nobody()
                && current.general.inside_networks == next.general.inside_networks,
            has_failed_listing: !people.failures.is_empty(),
            stranded: people.stranded,
        }
    }
}

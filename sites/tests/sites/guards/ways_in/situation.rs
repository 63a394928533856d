//! Classes of scenarios whose result is known. One seed of each is played, so that no dimension depends on luck.

use super::scenario::{
    CredentialHistory, METHODS, Person, PolicyDesign, ProofPlan, STAFF_ASSETS, Scenario, VictimStanding,
    asset_for,
};
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_sites_engine::configuration::attack_paths::AttackAsset;

#[derive(Debug, Clone, Copy)]
pub(super) enum Situation {
    StolenMethod(&'static str),
    HelpdeskReset(VictimStanding),
    DelegatedPolicy(VictimStanding),
    ConnectedNamesake(VictimStanding),
    EqualIds,
    RemovedFactor,
    MissingAttribute,
}

impl Situation {
    pub(super) fn all() -> Vec<Self> {
        let mut all = vec![Self::EqualIds, Self::RemovedFactor, Self::MissingAttribute];
        all.extend(METHODS.map(Self::StolenMethod));
        all.extend(VictimStanding::ALL.map(Self::HelpdeskReset));
        all.extend(VictimStanding::ALL.map(Self::DelegatedPolicy));
        all.extend(VictimStanding::ALL.map(Self::ConnectedNamesake));
        all
    }

    fn standing(self) -> VictimStanding {
        match self {
            Self::HelpdeskReset(standing)
            | Self::DelegatedPolicy(standing)
            | Self::ConnectedNamesake(standing) => standing,
            _ => VictimStanding::Ordinary,
        }
    }

    pub(super) fn lets_attacker_in(self) -> bool {
        self.standing() == VictimStanding::Ordinary && !matches!(self, Self::EqualIds | Self::RemovedFactor)
    }

    pub(super) fn occurs_in(self, scenario: &Scenario) -> bool {
        let is_by_neighbour = matches!(self, Self::ConnectedNamesake(_) | Self::EqualIds);
        if scenario.standing != self.standing() || is_by_neighbour != (scenario.owner == Person::Neighbour) {
            return false;
        }
        let policy = scenario.first_policy(Person::Victim);
        let is_standard =
            matches!(policy.design, PolicyDesign::Preset { preset: PolicyPreset::Standard, .. });
        let has = |asset: AttackAsset| scenario.assets.contains(&asset);
        let has_only = |asset: AttackAsset| scenario.assets.len() == 1 && has(asset);
        let has_without_staff = |asset: AttackAsset| has(asset) && !STAFF_ASSETS.into_iter().any(has);
        match self {
            Self::StolenMethod(method) => {
                matches!(policy.design, PolicyDesign::Workflows { reset: ProofPlan::Single(proof), .. } if proof == method)
                    && scenario.credentials == CredentialHistory::Registered
                    && scenario.has_attributes
                    && has_without_staff(asset_for(method))
            }
            Self::HelpdeskReset(_) => {
                is_standard
                    && !policy.is_delegated
                    && !policy.excludes_protected
                    && has_only(AttackAsset::Operator)
            }
            Self::DelegatedPolicy(_) => {
                policy.is_delegated
                    && !policy.excludes_protected
                    && !policy.denies_administrators
                    && has_only(AttackAsset::PolicyAdministrator)
            }
            Self::ConnectedNamesake(_) => {
                // With an equal id the account counts as their own, and gets no password.
                scenario.has_equal_names
                    && scenario.first_policy(Person::Neighbour).delivers
                    && has_only(AttackAsset::Password)
            }
            Self::EqualIds => {
                is_standard
                    && scenario.has_equal_ids
                    && !scenario.has_equal_names
                    && scenario.credentials == CredentialHistory::NeverHad
                    && has_without_staff(AttackAsset::Device)
            }
            Self::RemovedFactor => {
                is_standard
                    && scenario.credentials == CredentialHistory::Removed
                    && has_only(AttackAsset::Password)
            }
            Self::MissingAttribute => {
                let PolicyDesign::List { methods, .. } = &policy.design else { return false };
                methods.contains(&"app")
                    && (methods.contains(&"radius") || methods.contains(&"identity:corp"))
                    && scenario.credentials == CredentialHistory::NeverHad
                    && !scenario.has_attributes
                    && has_only(AttackAsset::Password)
            }
        }
    }
}

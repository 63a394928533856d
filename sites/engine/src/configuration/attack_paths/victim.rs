//! The sets of factors that an attacked user may have. More factors give an attacker more to steal, and fewer give them less to pass.

use super::user_class::ClassTraits;
use crate::methods::credential_kind;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::Factor;

#[derive(PartialEq, Eq)]
pub(super) struct Victim {
    pub(super) traits: ClassTraits,
    /// The factors for which they have a credential.
    pub(super) registered: Vec<Factor>,
    /// The factors that they have by an attribute in the directory. No operator can remove these.
    pub(super) external: Vec<Factor>,
}

impl Victim {
    /// The users of one kind who differ for an attacker. The one with every factor comes first.
    pub(super) fn cases(
        config: &RealmConfig,
        policy: &ManagementPolicy,
        traits: ClassTraits,
        has_factor: bool,
    ) -> Vec<Self> {
        let settings = &config.general.factors;
        let staff_factors = settings.staff.second_factors.iter().filter(|_| traits.needs_second_factor);
        let accepted: Vec<_> = policy.factors().chain(staff_factors).collect();
        let available = settings.available_factors();
        let victim_without = |credentials: &[Factor], attributes: &[Factor]| {
            let mut registered = available.clone();
            registered.retain(|factor| {
                credential_kind(factor, settings).is_some() && !credentials.contains(factor)
            });
            let mut external = available.clone();
            external.retain(|factor| factor.traits().is_external && accepted.contains(&factor));
            external.retain(|factor| !attributes.contains(factor) || is_universal_factor(settings, factor));
            Self { traits, registered, external }
        };
        if !has_factor {
            return vec![victim_without(&available, &available)];
        }
        let by_source =
            [victim_without(&[], &[]), victim_without(&[], &available), victim_without(&available, &[])];
        let mut cases = Vec::new();
        for case in by_source {
            let has_any = !case.registered.is_empty() || !case.external.is_empty();
            if has_any && !cases.contains(&case) {
                cases.push(case);
            }
        }
        cases
    }
}

/// The account name is the only attribute that every user has.
fn is_universal_factor(settings: &FactorSettings, factor: &Factor) -> bool {
    let attribute = match factor {
        Factor::Radius => settings.radius.as_ref().map(|radius| radius.user_attribute.to_string()),
        Factor::Identity(name) => settings.issuer(name).map(|issuer| issuer.attribute.clone()),
        Factor::Provider(_) | Factor::App | Factor::Passkey | Factor::RecoveryCode => None,
    };
    attribute.is_some_and(|name| name.eq_ignore_ascii_case("sAMAccountName"))
        || planted::is_active(PlantedBug::AssumeOutsideFactors)
}

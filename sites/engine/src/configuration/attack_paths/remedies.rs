//! Changes of the configuration that may close a way in. The analysis tries each, and names only one that does.

use crate::configuration::safeguards::{NO_QUESTIONS, REGISTRATION_DEADLINE, Safeguard};
use crate::settings::policy::OFFERED_METHODS;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc::Date;

/// Rules by location are not among them: they leave a way open inside.
const SAFEGUARD_NAMES: [&str; 4] =
    ["staff-second-factor", NO_QUESTIONS, REGISTRATION_DEADLINE, "second-person"];

#[derive(Clone, Copy)]
pub(super) enum Remedy {
    /// A last day that the configuration has already.
    Deadline,
    Safeguard(Safeguard),
    NoEmailCode,
    OneMoreMethod,
    NoRecoveryCodes,
    NoOtherVerification,
    NoVouching,
}

impl Remedy {
    /// In the order of preference.
    pub(super) fn all() -> impl Iterator<Item = Self> {
        [Self::Deadline, Self::NoVouching]
            .into_iter()
            .chain(SAFEGUARD_NAMES.into_iter().filter_map(Safeguard::find).map(Self::Safeguard))
            .chain([Self::NoEmailCode, Self::OneMoreMethod, Self::NoRecoveryCodes, Self::NoOtherVerification])
    }

    pub(super) fn label(self) -> String {
        match self {
            Self::Deadline => "Nothing to do: this attack path closes when the grace period ends".to_owned(),
            Self::Safeguard(safeguard) => format!("Safeguards: {}", safeguard.title),
            Self::NoEmailCode => format!("{}: no code by email", OFFERED_METHODS.label),
            Self::OneMoreMethod => "Methods required: one more".to_owned(),
            Self::NoRecoveryCodes => format!("{}: no recovery codes", OFFERED_METHODS.label),
            Self::NoVouching => "Safeguards of the policy: no vouching".to_owned(),
            Self::NoOtherVerification => "Helpdesk: no manual verification".to_owned(),
        }
    }

    /// A page of the Admin site, or a field of the policy's form.
    pub(super) fn link(self) -> Option<&'static str> {
        match self {
            Self::Deadline => None,
            Self::Safeguard(_) | Self::NoVouching => Some("/admin/safeguards"),
            Self::NoEmailCode => Some("#f-methods-offered-email-code"),
            Self::OneMoreMethod => Some("#f-methods-needs-methods"),
            Self::NoRecoveryCodes => Some("#f-methods-offered-recovery-code"),
            Self::NoOtherVerification => Some("#f-helpdesk-another-way"),
        }
    }

    /// Changes every policy, since a way may lead through a namesake in another one.
    pub(super) fn apply(self, config: &RealmConfig, now: Timestamp) -> RealmConfig {
        let mut next = config.clone();
        if let Self::Safeguard(safeguard) = self {
            safeguard.turn_on(&mut next, now);
        }
        for policy in &mut next.policies {
            // The analysis knows no single user, so a date stands for the end of their period.
            if policy.safeguards.registration_days.is_some() {
                policy.safeguards.registration_until = Some(Date::from_timestamp(now));
            }
            self.edit_policy(policy);
        }
        next
    }

    fn edit_policy(self, policy: &mut ManagementPolicy) {
        let mut list = policy.method_list();
        match self {
            Self::Deadline | Self::Safeguard(_) => {}
            Self::NoEmailCode => list.offered.retain(|method| *method != ListedMethod::EmailCode),
            Self::OneMoreMethod => list.needs.methods = list.needs.methods.saturating_add(1),
            Self::NoRecoveryCodes => {
                list.offered.retain(|method| *method != ListedMethod::Factor(Factor::RecoveryCode));
            }
            Self::NoVouching => policy.safeguards.vouching = false,
            Self::NoOtherVerification => policy.helpdesk.another_way = false,
        }
        // A list that nobody can pass would close every way, also the user's own.
        let can_pass = list.offered.len() >= usize::from(list.needs.methods)
            && list.factors().count() >= usize::from(list.needs.strong);
        if can_pass && list != policy.method_list() {
            policy.set_methods(list);
        }
    }
}

//! Checks the settings for factors, and that each factor which a policy names is set up.

use super::{FactorConfigError, FactorSettings};
use crate::config::validation_error::between;
use crate::config::{ConfigValidator, LimitUnit, ValidationError};
use crate::policy::workflow::{Activity, Factor, Identifier, RegistrableMethod};
use std::collections::BTreeSet;

impl ConfigValidator {
    pub(in crate::config) fn factor_settings(&mut self, at: &str, settings: &FactorSettings) {
        self.few(format!("{at}.sites"), settings.sites.len(), 0);
        if let Some(domain) = &settings.passkey_domain {
            self.text(&format!("{at}.passkey_domain"), domain, 1..=253);
        }
        if let Some(radius) = &settings.radius {
            self.radius(&format!("{at}.radius"), radius);
        }
        self.named(&format!("{at}.providers"), settings.providers.iter().map(|provider| &provider.name));
        for (index, provider) in settings.providers.iter().enumerate() {
            self.provider(&format!("{at}.providers[{index}]"), provider);
        }
        self.named(&format!("{at}.issuers"), settings.issuers.iter().map(|issuer| &issuer.name));
        for (index, issuer) in settings.issuers.iter().enumerate() {
            self.issuer(&format!("{at}.issuers[{index}]"), issuer);
        }
        self.staff_sign_in(&format!("{at}.staff"), &settings.staff);
    }

    /// Refuses a list with fewer than `least` entries, or too many.
    pub(super) fn few(&mut self, field: String, count: usize, least: usize) {
        if !(least..=FactorSettings::MAX_ENTRIES).contains(&count) {
            self.add(field, between(least as u64, FactorSettings::MAX_ENTRIES as u64, LimitUnit::Entries));
        }
    }

    fn named<'n>(&mut self, at: &str, names: impl ExactSizeIterator<Item = &'n Identifier>) {
        self.few(at.to_owned(), names.len(), 0);
        let mut seen = BTreeSet::new();
        for (index, _) in names.enumerate().filter(|(_, name)| !seen.insert(*name)) {
            self.add(format!("{at}[{index}].name"), ValidationError::Factor(FactorConfigError::RepeatedName));
        }
    }

    /// Refuses a factor that is not set up.
    pub(in crate::config) fn factor(&mut self, field: &str, factor: &Factor) {
        if let Some(fault) = self.factors.lacks(factor) {
            self.add(field.to_owned(), ValidationError::Factor(fault));
        }
    }

    /// Checks the factors of an activity in a workflow that users can start.
    pub(in crate::config) fn factors_of(&mut self, at: &str, activity: &Activity) {
        activity.factors().for_each(|factor| self.factor(at, factor));
        let Activity::RegisterMethods(settings) = activity else { return };
        if settings.offered.contains(&RegistrableMethod::Passkey) {
            self.factor(at, &Factor::Passkey);
        }
        if settings.offered.contains(&RegistrableMethod::Phone)
            && self.factors.for_registered_numbers().count() == 0
        {
            self.add(at.to_owned(), ValidationError::Factor(FactorConfigError::NoPhoneProvider));
        }
    }

    /// Checks the factors by which operators verify callers.
    pub(in crate::config) fn caller_factors(&mut self, at: &str, factors: &[Factor]) {
        self.few(at.to_owned(), factors.len(), 0);
        for factor in factors {
            if factor.traits().needs_browser {
                self.add(
                    at.to_owned(),
                    ValidationError::Factor(FactorConfigError::NotForCallers(factor.clone())),
                );
            } else {
                self.factor(at, factor);
            }
        }
    }
}

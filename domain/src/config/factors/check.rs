//! Checks the settings for factors, and that each factor which a policy names is set up.

use super::{FactorConfigError, FactorSettings};
use crate::config::validation_error::range_error;
use crate::config::{ConfigValidator, LimitUnit, ValidationError};
use crate::policy::workflow::{Activity, Factor, Identifier, RegistrableMethod};
use std::collections::BTreeSet;

impl ConfigValidator {
    pub(in crate::config) fn check_factor_settings(&mut self, path: &str, settings: &FactorSettings) {
        self.check_entry_count(format!("{path}.sites"), settings.sites.len(), 0);
        if let Some(domain) = &settings.passkey_domain {
            self.check_text(&format!("{path}.passkey_domain"), domain, 1..=253);
        }
        if let Some(radius) = &settings.radius {
            self.check_radius(&format!("{path}.radius"), radius);
        }
        self.check_unique_names(
            &format!("{path}.providers"),
            settings.providers.iter().map(|provider| &provider.name),
        );
        for (index, provider) in settings.providers.iter().enumerate() {
            self.check_provider(&format!("{path}.providers[{index}]"), provider);
        }
        self.check_unique_names(
            &format!("{path}.issuers"),
            settings.issuers.iter().map(|issuer| &issuer.name),
        );
        for (index, issuer) in settings.issuers.iter().enumerate() {
            self.check_issuer(&format!("{path}.issuers[{index}]"), issuer);
        }
        self.check_staff_sign_in(&format!("{path}.staff"), &settings.staff);
    }

    /// Refuses a list with fewer than `min` entries, or too many.
    pub(super) fn check_entry_count(&mut self, field: String, count: usize, min: usize) {
        if !(min..=FactorSettings::MAX_ENTRIES).contains(&count) {
            self.add_error(
                field,
                range_error(min as u64, FactorSettings::MAX_ENTRIES as u64, LimitUnit::Entries),
            );
        }
    }

    fn check_unique_names<'n>(&mut self, path: &str, names: impl ExactSizeIterator<Item = &'n Identifier>) {
        self.check_entry_count(path.to_owned(), names.len(), 0);
        let mut seen = BTreeSet::new();
        for (index, _) in names.enumerate().filter(|(_, name)| !seen.insert(*name)) {
            self.add_error(
                format!("{path}[{index}].name"),
                ValidationError::Factor(FactorConfigError::RepeatedName),
            );
        }
    }

    /// Refuses a factor that is not set up.
    pub(in crate::config) fn check_factor(&mut self, field: &str, factor: &Factor) {
        if let Some(error) = self.factors.setup_error(factor) {
            self.add_error(field.to_owned(), ValidationError::Factor(error));
        }
    }

    /// Checks the factors of an activity in a workflow that users can start.
    pub(in crate::config) fn check_activity_factors(&mut self, path: &str, activity: &Activity) {
        activity.factors().for_each(|factor| self.check_factor(path, factor));
        let Activity::RegisterMethods(settings) = activity else { return };
        if settings.offered.contains(&RegistrableMethod::Passkey) {
            self.check_factor(path, &Factor::Passkey);
        }
        if settings.offered.contains(&RegistrableMethod::Phone) && self.factors.phone_providers().count() == 0
        {
            self.add_error(path.to_owned(), ValidationError::Factor(FactorConfigError::NoPhoneProvider));
        }
    }

    /// Checks the factors by which operators verify callers.
    pub(in crate::config) fn check_caller_factors(&mut self, path: &str, factors: &[Factor]) {
        self.check_entry_count(path.to_owned(), factors.len(), 0);
        for factor in factors {
            if factor.traits().needs_browser {
                self.add_error(
                    path.to_owned(),
                    ValidationError::Factor(FactorConfigError::NotForCallers(factor.clone())),
                );
            } else {
                self.check_factor(path, factor);
            }
        }
    }
}

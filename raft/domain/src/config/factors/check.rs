//! Checks the settings for factors, and that each factor which a policy names is set up.

use super::{FactorSettings, ProviderFault, StaffFault};
use crate::config::checker::Checker;
use crate::config::fault::between;
use crate::config::{Fault, Things};
use crate::policy::workflow::{Activity, Factor, Identifier, Registrable};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::net::IpAddr;

/// Why a factor cannot be used as it is set up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum FactorFault {
    #[error("{0} is not set up; add it on the page Factors, or in factors.toml")]
    NotSetUp(Factor),
    #[error(
        "{0} needs the address at which browsers reach the sites; enter it on the page Factors, or in factors.toml"
    )]
    NoSite(Factor),
    #[error("browsers allow passkeys only for host names; give the sites a name instead of an IP address")]
    PasskeyAtAddress,
    #[error("every site must be in the domain of passkeys; name a domain that they have in common")]
    OutsidePasskeyDomain,
    #[error(
        "no provider sends to registered telephone numbers; add one on the page Factors, or in factors.toml"
    )]
    NoPhoneProvider,
    #[error("another one has this name")]
    RepeatedName,
    #[error("{0} cannot verify a caller, since it needs the caller's own browser")]
    NotForCallers(Factor),
    #[error("use the issuer's address without a query")]
    IssuerAddress,
    #[error(transparent)]
    Provider(ProviderFault),
    #[error(transparent)]
    Staff(StaffFault),
    #[error(
        "{0} only signs staff in; to use it as a factor, require a strong sign-in there on the page Factors"
    )]
    SignInOnly(Factor),
}

impl FactorSettings {
    /// What these settings lack for a factor.
    pub(super) fn lacks(&self, factor: &Factor) -> Option<FactorFault> {
        let is_set_up = match factor {
            Factor::App | Factor::RecoveryCode | Factor::Passkey => true,
            Factor::Radius => self.radius.is_some(),
            Factor::Provider(name) => self.provider(name).is_some(),
            Factor::Identity(name) => self.issuer(name).is_some(),
        };
        if !is_set_up {
            return Some(FactorFault::NotSetUp(factor.clone()));
        }
        if matches!(factor, Factor::Passkey | Factor::Identity(_)) && self.sites.is_empty() {
            return Some(FactorFault::NoSite(factor.clone()));
        }
        if let Factor::Identity(name) = factor
            && self.issuer(name).is_some_and(|issuer| issuer.sign_in_only)
        {
            return Some(FactorFault::SignInOnly(factor.clone()));
        }
        let domain = self.relying_party().filter(|_| *factor == Factor::Passkey)?;
        let is_inside = |host: String| host == domain || host.ends_with(&format!(".{domain}"));
        if domain.parse::<IpAddr>().is_ok() {
            Some(FactorFault::PasskeyAtAddress)
        } else if !self.sites.iter().all(|site| is_inside(site.host())) {
            Some(FactorFault::OutsidePasskeyDomain)
        } else {
            None
        }
    }
}

impl Checker {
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
        if !(least..=FactorSettings::MOST).contains(&count) {
            self.add(field, between(least as u64, FactorSettings::MOST as u64, Things::Entries));
        }
    }

    fn named<'n>(&mut self, at: &str, names: impl ExactSizeIterator<Item = &'n Identifier>) {
        self.few(at.to_owned(), names.len(), 0);
        let mut seen = BTreeSet::new();
        for (index, _) in names.enumerate().filter(|(_, name)| !seen.insert(*name)) {
            self.add(format!("{at}[{index}].name"), Fault::Factor(FactorFault::RepeatedName));
        }
    }

    /// Refuses a factor that is not set up.
    pub(super) fn factor(&mut self, field: &str, factor: &Factor) {
        if let Some(fault) = self.factors.lacks(factor) {
            self.add(field.to_owned(), Fault::Factor(fault));
        }
    }

    /// Checks the factors of an activity in a workflow that users can start.
    pub(in crate::config) fn factors_of(&mut self, at: &str, activity: &Activity) {
        activity.factors().for_each(|factor| self.factor(at, factor));
        let Activity::RegisterMethods(settings) = activity else { return };
        if settings.offered.contains(&Registrable::Passkey) {
            self.factor(at, &Factor::Passkey);
        }
        if settings.offered.contains(&Registrable::Phone)
            && self.factors.for_registered_numbers().count() == 0
        {
            self.add(at.to_owned(), Fault::Factor(FactorFault::NoPhoneProvider));
        }
    }

    /// Checks the factors by which operators verify callers.
    pub(in crate::config) fn caller_factors(&mut self, at: &str, factors: &[Factor]) {
        self.few(at.to_owned(), factors.len(), 0);
        for factor in factors {
            if matches!(factor, Factor::Passkey | Factor::Identity(_)) {
                self.add(at.to_owned(), Fault::Factor(FactorFault::NotForCallers(factor.clone())));
            } else {
                self.factor(at, factor);
            }
        }
    }
}

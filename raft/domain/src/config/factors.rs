//! The realm's settings for factors and for the sign-in of staff: where browsers reach the sites, and the outside
//! services that take part in a proof.
//!
//! Invariant: a secret is sealed for the server that it was entered for, and opens for no other.

mod check;
mod issuer;
mod provider;
mod radius;
mod staff;

pub use check::FactorFault;
pub use issuer::*;
pub use provider::*;
pub use radius::*;
pub use staff::*;

use crate::config::RealmConfig;
use crate::policy::ManagementPolicy;
use crate::policy::workflow::{Factor, Identifier};
use crate::types::address::SiteUrl;
use crate::types::sealed::Sealed;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct FactorSettings {
    /// The addresses at which browsers reach the sites. Passkeys work there, and identity providers return there.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub sites: Vec<SiteUrl>,
    /// The domain that passkeys belong to; by default the host of the first site.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub passkey_domain: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub radius: Option<Radius>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub providers: Vec<Provider>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub issuers: Vec<Issuer>,
    #[serde(skip_serializing_if = "StaffSignIn::is_usual")]
    pub staff: StaffSignIn,
}

impl RealmConfig {
    /// The issuers that serve as a factor although a sign-in there may take only the domain password.
    pub fn unassured_issuers(&self) -> impl Iterator<Item = &Issuer> {
        let settings = &self.general.factors;
        settings.issuers.iter().filter(|issuer| issuer.lacks_assurance()).filter(|issuer| {
            let of_policies = self.policies.iter().flat_map(ManagementPolicy::factors);
            let mut used = of_policies.chain(&settings.staff.second_factors);
            used.any(|factor| matches!(factor, Factor::Identity(name) if *name == issuer.name))
        })
    }
}

/// A secret among the settings, sealed under [`crate::types::sealed::Purpose::ServiceSecret`].
pub struct ServiceSecret<'a> {
    /// Its path below the settings, such as `radius.servers[0].secret`.
    pub field: String,
    /// What it is bound to.
    pub context: Vec<u8>,
    pub sealed: &'a Sealed,
}

impl FactorSettings {
    /// The most sites, RADIUS servers, providers and issuers each.
    pub const MOST: usize = 8;

    #[must_use]
    pub fn is_usual(&self) -> bool {
        *self == Self::default()
    }

    #[must_use]
    pub fn provider(&self, name: &Identifier) -> Option<&Provider> {
        self.providers.iter().find(|provider| provider.name == *name)
    }

    #[must_use]
    pub fn issuer(&self, name: &Identifier) -> Option<&Issuer> {
        self.issuers.iter().find(|issuer| issuer.name == *name)
    }

    /// The providers that reach a number which the user has registered.
    pub fn for_registered_numbers(&self) -> impl Iterator<Item = &Provider> {
        self.providers.iter().filter(|provider| provider.takes_registered_numbers())
    }

    /// Every factor that these settings allow.
    #[must_use]
    pub fn available(&self) -> Vec<Factor> {
        let providers = self.providers.iter().map(|provider| Factor::Provider(provider.name.clone()));
        let issuers = self.issuers.iter().map(|issuer| Factor::Identity(issuer.name.clone()));
        let all = [Factor::Passkey, Factor::App, Factor::RecoveryCode, Factor::Radius];
        all.into_iter()
            .chain(providers)
            .chain(issuers)
            .filter(|factor| self.lacks(factor).is_none())
            .collect()
    }

    /// The relying party id of passkeys.
    #[must_use]
    pub fn relying_party(&self) -> Option<String> {
        let first = || self.sites.first().map(SiteUrl::host);
        self.passkey_domain.as_ref().map(|domain| domain.to_lowercase()).or_else(first)
    }

    pub fn secrets(&self) -> impl Iterator<Item = ServiceSecret<'_>> {
        let servers = self.radius.iter().flat_map(|radius| radius.servers.iter().enumerate());
        let servers = servers.map(|(index, server)| ServiceSecret {
            field: format!("radius.servers[{index}].secret"),
            context: server.context(),
            sealed: &server.secret,
        });
        let providers = self.providers.iter().enumerate().filter_map(|(index, provider)| {
            let (field, sealed) = (format!("providers[{index}].password"), provider.password.as_ref()?);
            Some(ServiceSecret { field, context: provider.context(), sealed })
        });
        let issuers = self.issuers.iter().enumerate().filter_map(|(index, issuer)| {
            let (field, sealed) = (format!("issuers[{index}].secret"), issuer.secret.as_ref()?);
            Some(ServiceSecret { field, context: issuer.context(), sealed })
        });
        servers.chain(providers).chain(issuers)
    }

    pub(crate) fn secrets_mut(&mut self) -> impl Iterator<Item = &mut Sealed> {
        let servers = self.radius.iter_mut().flat_map(|radius| &mut radius.servers);
        let providers = self.providers.iter_mut().filter_map(|provider| provider.password.as_mut());
        let issuers = self.issuers.iter_mut().filter_map(|issuer| issuer.secret.as_mut());
        servers.map(|server| &mut server.secret).chain(providers).chain(issuers)
    }
}

//! The realm's settings for factors and for the sign-in of staff: where browsers reach the sites, and the outside
//! services that take part in a proof.
//!
//! Invariant: a secret is sealed for the server that it was entered for, and opens for no other.

mod check;
mod issuer;
mod provider;
mod radius;
mod staff;

pub use issuer::*;
pub use provider::*;
pub use radius::*;
pub use staff::*;

use crate::config::RealmConfig;
use crate::policy::ManagementPolicy;
use crate::policy::workflow::{Factor, Identifier, UserAttribute};
use crate::types::address::SiteUrl;
use crate::types::sealed::Sealed;
use serde::{Deserialize, Serialize};
use std::net::IpAddr;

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
    pub radius: Option<RadiusSettings>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub providers: Vec<MessageProvider>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub issuers: Vec<OidcIssuer>,
    #[serde(skip_serializing_if = "StaffSignIn::is_default")]
    pub staff: StaffSignIn,
}

impl RealmConfig {
    /// The issuers that serve as a factor although a sign-in there may take only the domain password.
    pub fn unassured_issuers(&self) -> impl Iterator<Item = &OidcIssuer> {
        let settings = &self.general.factors;
        settings.issuers.iter().filter(|issuer| issuer.lacks_assurance()).filter(|issuer| {
            let policy_factors = self.policies.iter().flat_map(ManagementPolicy::factors);
            let mut used = policy_factors.chain(&settings.staff.second_factors);
            used.any(|factor| matches!(factor, Factor::Identity(name) if *name == issuer.name))
        })
    }
}

/// A secret among the settings, sealed under [`crate::types::sealed::KeyPurpose::ServiceSecret`].
pub struct ServiceSecret<'a> {
    /// Its path below the settings, such as `radius.servers[0].secret`.
    pub field: String,
    /// What it is bound to.
    pub context: Vec<u8>,
    pub sealed: &'a Sealed,
}

impl FactorSettings {
    /// The attributes by which an outside factor finds a user.
    #[must_use]
    pub fn user_attributes(&self, factor: &Factor) -> Vec<UserAttribute> {
        match factor {
            Factor::App | Factor::Passkey | Factor::RecoveryCode => Vec::new(),
            Factor::Radius => self.radius.iter().map(|radius| radius.user_attribute).collect(),
            Factor::Identity(name) => {
                Vec::from_iter(self.issuer(name).and_then(|issuer| issuer.attribute.parse().ok()))
            }
            Factor::Provider(name) => self
                .provider(name)
                .into_iter()
                .flat_map(|config| config.phone_attributes.iter().copied().chain([config.user_attribute]))
                .collect(),
        }
    }

    /// The most sites, RADIUS servers, providers and issuers each.
    pub const MAX_ENTRIES: usize = 8;

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    #[must_use]
    pub fn provider(&self, name: &Identifier) -> Option<&MessageProvider> {
        self.providers.iter().find(|provider| provider.name == *name)
    }

    #[must_use]
    pub fn issuer(&self, name: &Identifier) -> Option<&OidcIssuer> {
        self.issuers.iter().find(|issuer| issuer.name == *name)
    }

    /// The providers that reach a number which the user has registered.
    pub fn phone_providers(&self) -> impl Iterator<Item = &MessageProvider> {
        self.providers.iter().filter(|provider| provider.uses_registered_numbers())
    }

    /// Every factor that these settings allow.
    #[must_use]
    pub fn available_factors(&self) -> Vec<Factor> {
        let providers = self.providers.iter().map(|provider| Factor::Provider(provider.name.clone()));
        let issuers = self.issuers.iter().map(|issuer| Factor::Identity(issuer.name.clone()));
        Factor::UNNAMED
            .into_iter()
            .chain(providers)
            .chain(issuers)
            .filter(|factor| self.setup_error(factor).is_none())
            .collect()
    }

    /// What administrators call a factor.
    #[must_use]
    pub fn label(&self, factor: &Factor) -> String {
        let custom_label = match factor {
            Factor::App => return "Authenticator app".to_owned(),
            Factor::Passkey => return "Passkey".to_owned(),
            Factor::RecoveryCode => return "Recovery code".to_owned(),
            Factor::Radius => self.radius.as_ref().map(|radius| &radius.label),
            Factor::Provider(name) => self.provider(name).map(|provider| &provider.label),
            Factor::Identity(name) => self.issuer(name).map(|issuer| &issuer.label),
        };
        custom_label.map_or_else(|| factor.to_string(), |label| format!("{label} ({factor})"))
    }

    /// What these settings lack for a factor.
    fn setup_error(&self, factor: &Factor) -> Option<FactorConfigError> {
        let is_set_up = match factor {
            Factor::App | Factor::RecoveryCode | Factor::Passkey => true,
            Factor::Radius => self.radius.is_some(),
            Factor::Provider(name) => self.provider(name).is_some(),
            Factor::Identity(name) => self.issuer(name).is_some(),
        };
        if !is_set_up {
            return Some(FactorConfigError::NotSetUp(factor.clone()));
        }
        if factor.traits().needs_browser && self.sites.is_empty() {
            return Some(FactorConfigError::NoSite(factor.clone()));
        }
        if let Factor::Identity(name) = factor
            && self.issuer(name).is_some_and(|issuer| issuer.sign_in_only)
        {
            return Some(FactorConfigError::SignInOnly(factor.clone()));
        }
        let domain = self.relying_party_id().filter(|_| *factor == Factor::Passkey)?;
        let is_inside = |host: String| host == domain || host.ends_with(&format!(".{domain}"));
        if domain.parse::<IpAddr>().is_ok() {
            Some(FactorConfigError::PasskeyAtAddress)
        } else if !self.sites.iter().all(|site| is_inside(site.host())) {
            Some(FactorConfigError::OutsidePasskeyDomain)
        } else {
            None
        }
    }

    /// The relying party id of passkeys.
    #[must_use]
    pub fn relying_party_id(&self) -> Option<String> {
        let first = || self.sites.first().map(SiteUrl::host);
        self.passkey_domain.as_ref().map(|domain| domain.to_lowercase()).or_else(first)
    }

    /// The relying party id, if a site uses it from a host below it.
    #[must_use]
    pub fn shared_passkey_domain(&self) -> Option<String> {
        let is_above =
            |domain: &String| self.sites.iter().any(|site| site.host().ends_with(&format!(".{domain}")));
        self.relying_party_id().filter(is_above)
    }

    pub fn secrets(&self) -> impl Iterator<Item = ServiceSecret<'_>> {
        let servers = self.radius.iter().flat_map(|radius| radius.servers.iter().enumerate());
        let servers = servers.map(|(index, server)| ServiceSecret {
            field: format!("radius.servers[{index}].secret"),
            context: server.context(),
            sealed: &server.secret,
        });
        let providers = self.providers.iter().enumerate().filter_map(|(index, provider)| {
            let field = format!("providers[{index}].password");
            let sealed = provider.password.as_ref()?;
            Some(ServiceSecret { field, context: provider.context(), sealed })
        });
        let issuers = self.issuers.iter().enumerate().filter_map(|(index, issuer)| {
            let field = format!("issuers[{index}].secret");
            let sealed = issuer.secret.as_ref()?;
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

/// Why a factor cannot be used as it is set up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum FactorConfigError {
    #[error("{0} is not set up; add it on the page Strong methods, or in factors.toml")]
    NotSetUp(Factor),
    #[error(
        "{0} needs the address at which browsers reach the sites; enter it on the page Strong methods, or in factors.toml"
    )]
    NoSite(Factor),
    #[error("browsers allow passkeys only for host names; give the sites a name instead of an IP address")]
    PasskeyAtAddress,
    #[error("every site must be in the domain of passkeys; name a domain that they have in common")]
    OutsidePasskeyDomain,
    #[error(
        "no provider sends to registered phone numbers; add one on the page Strong methods, or in factors.toml"
    )]
    NoPhoneProvider,
    #[error("another one has this name")]
    RepeatedName,
    #[error("{0} cannot verify a caller, since it needs the caller's own browser")]
    NotForCallers(Factor),
    #[error("use the issuer's address without a query")]
    IssuerAddress,
    #[error(transparent)]
    Provider(ProviderConfigError),
    #[error(transparent)]
    Staff(StaffConfigError),
    #[error(
        "{0} only signs staff in; to use it as a strong method, require a strong sign-in there on the page Strong methods"
    )]
    SignInOnly(Factor),
}

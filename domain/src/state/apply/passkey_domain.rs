//! Remembers former passkey domains. A passkey works only in the domain for which it was made, and does not store it.

use super::ApplyContext;
use crate::authentication::credential::{Credential, CredentialKind};
use crate::config::RealmConfig;
use crate::state::RealmState;
use crate::types::feature_level::FeatureLevel;
use std::sync::Arc;

impl RealmState {
    fn passkey_domain(&self) -> Option<String> {
        self.config.as_ref()?.general.factors.relying_party_id()
    }

    /// Whether it is a passkey of another domain than the present one.
    #[must_use]
    pub fn is_void_passkey(&self, credential: &Credential) -> bool {
        let former = self.passkey_domains.iter().find(|(_, end)| credential.added <= *end);
        credential.kind == CredentialKind::Passkey
            && former.is_some_and(|(domain, _)| self.passkey_domain().as_ref() != Some(domain))
    }
}

impl ApplyContext<'_> {
    /// Call it before `next` is in force.
    pub(super) fn record_passkey_domain(&mut self, next: &RealmConfig) {
        if self.state.level >= FeatureLevel::TENTH
            && let Some(domain) = self.state.passkey_domain()
            && next.general.factors.relying_party_id().as_ref() != Some(&domain)
            && self.state.credentials.values().any(|credential| credential.kind == CredentialKind::Passkey)
        {
            Arc::make_mut(self.state.edit().passkey_domains()).push((domain, self.at));
        }
    }
}

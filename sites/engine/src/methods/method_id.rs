//! Which of a user's methods stands behind a factor, and whether their password alone could have set it.

use super::{FactorOwner, credential_kind};
use crate::error::AppError;
use crate::users::directory_number;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, ProviderParameter};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};

/// The method of a user who has passed this factor, with a credential or without.
pub(crate) fn for_factor(
    factor: &Factor,
    credential: Option<CredentialId>,
    settings: &FactorSettings,
) -> MethodId {
    match (credential_kind(factor, settings).zip(credential), factor) {
        (Some((kind, id)), _) => MethodId::Credential(kind, id),
        (None, Factor::Provider(name))
            if settings.provider(name).is_some_and(|provider| provider.uses(ProviderParameter::To)) =>
        {
            MethodId::DirectoryNumber
        }
        (None, _) => MethodId::External(factor.to_string()),
    }
}

/// The methods with which a user could pass this factor. A registered number takes the place of the directory's.
pub(crate) fn candidates(
    state: &RealmState,
    subject: KeyedHash,
    factor: &Factor,
    settings: &FactorSettings,
) -> Vec<MethodId> {
    let kind = credential_kind(factor, settings);
    let stored: Vec<_> = state
        .credentials(subject)
        .filter(|credential| Some(credential.kind) == kind)
        .map(MethodId::from)
        .collect();
    if stored.is_empty() { vec![for_factor(factor, None, settings)] } else { stored }
}

pub(crate) fn passes_factor(method: &MethodId, factor: &Factor, settings: &FactorSettings) -> bool {
    match method {
        MethodId::Credential(kind, _) => credential_kind(factor, settings) == Some(*kind),
        other => *other == for_factor(factor, None, settings),
    }
}

/// Whether the user may write a number in the directory that a provider would contact.
pub(crate) async fn may_write_number(owner: FactorOwner<'_>, config: &RealmConfig) -> Result<bool, AppError> {
    let Some(user) = owner.user else { return Ok(true) };
    let directory = owner.ports.directories.open(user.connection).await?;
    let attributes = directory_number::attributes(config);
    Ok(!directory_number::find_writable(config, &*directory, user, attributes).await?.is_empty())
}

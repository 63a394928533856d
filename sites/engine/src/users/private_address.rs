//! A user's one private email address. It is a credential, or else part of their profile.

use super::credential_content;
use super::stored_profile::StoredProfile;
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::directory::{PersonQuery, UserRecord};
use passquorum_domain::email::EmailAddress;
use passquorum_domain::ports::Directory;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_rules::context::AttributeName;

pub(crate) struct PrivateAddress {
    pub(crate) address: EmailAddress,
    /// Whether it was confirmed after the user's first factor, so that their password alone cannot have set it.
    pub(crate) is_guarded: bool,
}

impl PrivateAddress {
    pub(crate) fn find(ports: &Ports, subject: KeyedHash, stored: &StoredProfile) -> Option<Self> {
        if let Some(credential) = ports.consensus.local_state().private_address(subject) {
            let address = credential_content::open(ports, subject, credential)?.secret;
            return Some(Self { address, is_guarded: credential.implies_factor() });
        }
        let StoredProfile::Profile(registered) = stored else { return None };
        let address = registered.profile.private_address.clone()?;
        Some(Self { address, is_guarded: registered.profile.is_address_guarded })
    }

    /// Whether a code to it can be the additional method outside. It may have become an alias since it was confirmed.
    pub(crate) async fn is_second_method(
        &self,
        directory: &dyn Directory,
        record: &UserRecord,
    ) -> Result<bool, AppError> {
        Ok(self.is_guarded && !is_work_address(directory, record, &self.address).await?)
    }
}

pub(crate) fn find_address(
    ports: &Ports,
    subject: KeyedHash,
    stored: &StoredProfile,
) -> Option<EmailAddress> {
    PrivateAddress::find(ports, subject, stored).map(|private| private.address)
}

/// Whether an address is in the domain of the user's mailbox at work, or of one of its aliases.
pub(crate) async fn is_work_address(
    directory: &dyn Directory,
    record: &UserRecord,
    address: &EmailAddress,
) -> Result<bool, AppError> {
    let attribute =
        AttributeName::try_from(PersonQuery::ALIAS_ATTRIBUTE.to_owned()).map_err(AppError::internal)?;
    let values = directory.read_attribute_values(&record.user, &[attribute].into()).await?;
    let aliases = values.values().flatten().filter_map(|alias| Some(alias.split_once(':')?.1));
    Ok(aliases
        .chain(record.email.as_deref())
        .chain(record.upn.as_deref())
        .filter_map(|name| passquorum_text::strip_invisible(name).trim().parse::<EmailAddress>().ok())
        .any(|own| own.shares_domain(address)))
}

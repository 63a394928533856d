//! Whether a phone number in the directory proves its user. A thief of the password could have written one that the user can write.

use super::read_back;
use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::{Directory, DirectoryError, VaultError};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_factors::phone::PhoneNumber;
use std::collections::BTreeSet;

pub(crate) struct NumberTrust<'a> {
    pub(crate) ports: &'a Ports,
    pub(crate) state: &'a RealmState,
    pub(crate) subject: KeyedHash,
    pub(crate) writable: &'a BTreeSet<UserAttribute>,
}

impl NumberTrust<'_> {
    pub(crate) fn accepts(&self, attribute: UserAttribute, number: &PhoneNumber) -> bool {
        !self.writable.contains(&attribute)
            || hash(self.ports, self.subject, number)
                .is_ok_and(|hash| self.state.trusts_number(self.subject, hash))
    }
}

/// What the realm keeps of a number that counted before the upgrade.
pub(crate) fn hash(ports: &Ports, subject: KeyedHash, number: &PhoneNumber) -> Result<KeyedHash, VaultError> {
    let data = [b"passquorum phone number: ".as_slice(), &subject.0, number.canonical().as_bytes()].concat();
    ports.vault.keyed_hash(KeyPurpose::Subject, &data)
}

/// The attributes from which providers take phone numbers.
pub(crate) fn attributes(config: &RealmConfig) -> BTreeSet<UserAttribute> {
    config.general.factors.providers.iter().flat_map(|provider| &provider.phone_attributes).copied().collect()
}

/// Those of these attributes that the user may be able to write.
pub(crate) async fn find_writable(
    config: &RealmConfig,
    directory: &dyn Directory,
    user: &UserRef,
    attributes: BTreeSet<UserAttribute>,
) -> Result<BTreeSet<UserAttribute>, DirectoryError> {
    // Other directories show a user's rights only to that user.
    if !read_back::is_in_microsoft_directory(config, user) {
        return Ok(attributes);
    }
    let mut writable = BTreeSet::new();
    for attribute in attributes {
        if directory.may_write_own_attribute(user, None, attribute.name()).await? {
            writable.insert(attribute);
        }
    }
    Ok(writable)
}

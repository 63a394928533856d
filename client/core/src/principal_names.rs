//! The UPNs of the users who have logged on here. Windows keeps only their account names, and a UPN may be any other text.

use crate::ClientContext;
use crate::directory::{ClientDirectory, ClientSearch, ClientSearchScope, escape_filter_value};
use crate::store::ClientStoreError;
use crate::sync::SyncError;
use std::collections::BTreeMap;
use uuid::Uuid;

const NAMES_FILE: &str = "names.json";

/// UPNs by `objectGUID`.
pub type PrincipalNames = BTreeMap<Uuid, String>;

impl ClientContext<'_> {
    /// Reads the UPNs of these users in the computer's domain, and forgets all others.
    ///
    /// # Errors
    /// When the controller does not answer, or the file cannot be written.
    pub fn sync_principal_names(
        &self,
        directory: &mut dyn ClientDirectory,
        users: &[Uuid],
    ) -> Result<(), SyncError> {
        const UPN_ATTRIBUTE: &str = "userPrincipalName";
        let mut names = PrincipalNames::new();
        if !users.is_empty() {
            let terms: String = users
                .iter()
                .map(|user| format!("(objectGUID={})", escape_filter_value(user.to_bytes_le())))
                .collect();
            let base = directory.read_domain_dn()?;
            let filter = format!("(|{terms})");
            let search = ClientSearch {
                base: &base,
                scope: ClientSearchScope::Subtree,
                filter: &filter,
                attributes: &["objectGUID", UPN_ATTRIBUTE],
            };
            let found = directory.search(search)?;
            names.extend(
                found.iter().filter_map(|user| Some((user.guid()?, user.text(UPN_ATTRIBUTE)?.to_owned()))),
            );
        }
        let files = self.store.lock()?;
        if files.load(NAMES_FILE).ok().flatten().as_ref() != Some(&names) {
            files.save(NAMES_FILE, &names)?;
        }
        Ok(())
    }

    /// What [`Self::sync_principal_names`] has read last.
    ///
    /// # Errors
    /// When the file cannot be read.
    pub fn principal_names(&self) -> Result<PrincipalNames, ClientStoreError> {
        Ok(self.store.lock()?.load(NAMES_FILE)?.unwrap_or_default())
    }
}

//! Where a user's reset sends codes by email now. The text does not depend on whether the user has a private address.

use super::person_status::PersonStatus;
use crate::locale::{Message, MessageKey};
use crate::notify;
use crate::reset_ability::rules::ResetRules;
use passquorum_domain::policy::workflow::CodeAddress;

impl PersonStatus {
    /// One text for each code that the reset offers.
    pub fn code_destinations(&self) -> Vec<Message> {
        let describe = |to| -> Message {
            let work_address = notify::email_address(&self.record).map(|address| address.as_str().to_owned());
            match (to, work_address) {
                (CodeAddress::Directory, Some(address)) => address.into(),
                (CodeAddress::Directory, None) => MessageKey("codes-no-address").into(),
                (CodeAddress::PrivateOrDirectory, Some(address)) => {
                    MessageKey("codes-private-or").with("address", address)
                }
                _ => MessageKey("private-address").into(),
            }
        };
        ResetRules::new(&self.config, &self.policy).code_addresses().into_iter().map(describe).collect()
    }
}

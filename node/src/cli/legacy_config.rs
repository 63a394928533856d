//! Finds the configuration in files of the replaced product: `Local.storage` and `Shared.storage`, as far as they are
//! XML.
//!
//! The guide of that product shows only one line of such a file, the setting `role`. Beyond that, it only describes
//! in words what the files contain. So an element is recognised only by these words, and [`keywords`] is the complete
//! list.
//!
//! Each element that has a value or has no children is in exactly one list of [`LegacyInventory`]. Values are kept only for
//! recognised elements. [`reader`] limits what is read. This code uses neither the disk nor the realm.

mod keywords;
mod plan;
pub(crate) mod reader;

pub use plan::{ImportPlan, LegacyConnection};
pub use reader::XmlReadError;

use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LegacySetting {
    /// The name of its file.
    pub file: String,
    /// Its path in the file: the names of all elements down to this one, numbered where a name repeats.
    pub path: String,
    /// The `name` attribute of the element, or its tag.
    pub name: String,
    /// Its value, only for recognised elements.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// What was taken over, or why nothing was.
    pub note: String,
}

/// Every element of the files, each in one list.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
pub struct LegacyInventory {
    /// Elements that the plan takes over.
    pub taken: Vec<LegacySetting>,
    /// Recognised elements that have to be set in another way or are not needed.
    pub by_hand: Vec<LegacySetting>,
    /// Elements that are not recognised, and not taken over.
    pub unknown: Vec<LegacySetting>,
}

impl LegacyInventory {
    #[must_use]
    pub fn count(&self) -> usize {
        self.taken.len() + self.by_hand.len() + self.unknown.len()
    }
}

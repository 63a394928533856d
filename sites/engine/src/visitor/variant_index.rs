//! Keeps the bytes of an enum on the wire of which one variant is left.

use serde::{Deserialize, Serialize};

/// The first field of a struct that the binary format cannot tell from the enum's variant at this index.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[serde(into = "u32", try_from = "u32")]
pub(crate) struct VariantIndex<const INDEX: u32>;

impl<const INDEX: u32> From<VariantIndex<INDEX>> for u32 {
    fn from(_: VariantIndex<INDEX>) -> Self {
        INDEX
    }
}

impl<const INDEX: u32> TryFrom<u32> for VariantIndex<INDEX> {
    type Error = &'static str;

    fn try_from(index: u32) -> Result<Self, Self::Error> {
        if index == INDEX { Ok(Self) } else { Err("unknown variant") }
    }
}

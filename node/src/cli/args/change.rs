//! What the commands that change settings share: `--force`, and values that can be cleared.

use clap::Args;
use std::str::FromStr;

#[derive(Debug, Clone, Copy, Default, Args)]
pub struct ForceArgs {
    /// Save without a test, even if this replaces what works by something that fails.
    #[arg(long)]
    pub force: bool,
}

impl ForceArgs {
    /// The end of the API's path.
    #[must_use]
    pub fn query(self) -> &'static str {
        if self.force { "?force=true" } else { "" }
    }
}

/// The value of an option, which is none if the operator has typed `''`.
#[derive(Debug, Clone)]
pub struct Clearable<T>(pub Option<T>);

impl<T: FromStr> FromStr for Clearable<T> {
    type Err = T::Err;

    fn from_str(text: &str) -> Result<Self, T::Err> {
        (!text.is_empty()).then(|| text.parse()).transpose().map(Self)
    }
}

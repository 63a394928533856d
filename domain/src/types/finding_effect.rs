//! What a finding means for resets. The verdict follows from these effects alone.

use serde::{Deserialize, Serialize};

/// An effect holds on the finding's node, or on all nodes if the finding has none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Effect {
    None,
    /// Nothing has failed, but the realm is not meant to reset yet.
    NotInService,
    /// The node is not ready, which stops resets if no other node is.
    StopsNode,
    /// The node's disk has failed or is full.
    StopsWrites,
    StopsEmailCodes,
    /// With its name in the configuration, such as `provider:sms`.
    StopsFactor(String),
    /// The users of the directory that the subject names.
    StopsDirectory,
    /// The users of the policy that the subject names.
    StopsPolicy,
    /// The users of the site URL that the subject names.
    StopsSite,
    StopsSome,
    StopsAll,
    /// It is not known whether this effect holds.
    InDoubt(Box<Self>),
}

impl Effect {
    /// Whether it is in doubt or not.
    #[must_use]
    pub fn if_true(self) -> Self {
        if let Self::InDoubt(effect) = self { *effect } else { self }
    }
}

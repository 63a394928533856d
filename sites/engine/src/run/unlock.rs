//! Where an unlock stands in a run, and what the pages after it say of it.

use crate::locale::MessageKey;
use passquorum_domain::policy::workflow::{Activity, RegisterMethods, RegistrationGoal};
use serde::{Deserialize, Serialize};

/// The names are short, since a cookie carries them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum UnlockOutcome {
    #[serde(rename = "u")]
    Unlocked,
    #[serde(rename = "n")]
    NotLocked,
    /// The domain had no lock, but the site had blocked the password.
    #[serde(rename = "p")]
    PasswordUnblocked,
}

impl UnlockOutcome {
    pub(crate) fn title(self) -> MessageKey {
        if self == Self::Unlocked {
            MessageKey("done-title-unlock")
        } else {
            MessageKey("done-title-not-locked")
        }
    }

    pub(crate) fn note(self) -> Option<MessageKey> {
        (self == Self::PasswordUnblocked).then_some(MessageKey("done-password-unblocked"))
    }
}

/// A user who leaves at the list of their methods has spent a code, and must be unlocked by then. The list stays before any other action.
pub(super) fn move_before_methods(activities: &mut [Activity]) {
    let position = activities.array_windows().position(|pair| {
        matches!(
            pair,
            [
                Activity::RegisterMethods(RegisterMethods { goal: RegistrationGoal::PassListAgain, .. }),
                Activity::UnlockAccount(_)
            ]
        )
    });
    if let Some(position) = position {
        activities.swap(position, position.saturating_add(1));
    }
}

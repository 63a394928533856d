//! The methods that a user cannot use in a new browser on the company network after wrong attempts.

use crate::locale::{Message, MessageKey};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;

pub(super) struct BlockedMethods {
    /// One lock covers all methods that can be guessed.
    locked_until: Option<Timestamp>,
    turned_off: Vec<GuessableMethod>,
}

impl BlockedMethods {
    pub(super) fn read(
        state: &RealmState,
        policy: &ManagementPolicy,
        subject: KeyedHash,
        now: Timestamp,
    ) -> Self {
        let rules = policy.safeguards.guess_rules();
        Self {
            locked_until: state
                .locked_until(AttemptTarget::UnknownBrowsers(subject), now)
                .filter(|_| rules.separate_counters),
            turned_off: state.disabled_methods(subject, rules).collect(),
        }
    }

    pub(super) fn contains(&self, method: &ListedMethod) -> bool {
        let guessable = match method {
            ListedMethod::Questions => GuessableMethod::Questions,
            ListedMethod::EmailCode => GuessableMethod::EmailCode,
            ListedMethod::Factor(Factor::App) => GuessableMethod::App,
            ListedMethod::Factor(Factor::Radius) => GuessableMethod::Radius,
            ListedMethod::Factor(Factor::Provider(_)) => GuessableMethod::Provider,
            ListedMethod::Factor(Factor::Passkey | Factor::RecoveryCode | Factor::Identity(_)) => {
                return false;
            }
        };
        self.locked_until.is_some() || self.turned_off.contains(&guessable)
    }

    /// Adds when the methods work again, if waiting is enough.
    pub(super) fn append_end(&self, text: Message) -> Message {
        let Some(until) = self.locked_until.filter(|_| self.turned_off.is_empty()) else { return text };
        MessageKey("list-of").with("list", text).with("next", MessageKey("locked-until").with("at", until))
    }
}

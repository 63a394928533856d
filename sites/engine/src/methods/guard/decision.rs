//! The guard's decision, which reads nothing but its facts.

use passquorum_domain::policy::workflow::Factor;

/// The strongest proof of a run that counts for this user.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ShownProof {
    Nothing,
    /// A code that was sent to a phone number from the directory.
    DirectoryNumber,
    Factor,
    PasskeyOrPasscode,
}

pub struct GuardFacts {
    pub shown: ShownProof,
    /// The user has a passkey, has not shown it, and their policy or role demands it.
    pub owes_passkey: bool,
    pub has_usable_passkey: bool,
    /// The user's factors that their role accepts.
    pub accepted_factors: Vec<Factor>,
    /// The user's factors that rest on a number from the directory.
    pub number_factors: Vec<Factor>,
    pub has_other_factor: bool,
    /// Whether anybody with the user's password could replace that number.
    pub may_write_number: bool,
    pub needs_passcode: bool,
    /// The user never had a factor, or the realm has voided their only one, and they may register one here and today.
    pub may_register_first: bool,
}

impl GuardFacts {
    /// The factors of which the user has to show one first, or `None` if the change is allowed.
    #[must_use]
    pub fn demanded_factors(mut self) -> Option<Vec<Factor>> {
        if self.owes_passkey {
            return Some(self.has_usable_passkey.then_some(Factor::Passkey).into_iter().collect());
        }
        let distrusts_number = self.may_write_number && (self.needs_passcode || self.has_other_factor);
        let is_proved = match self.shown {
            ShownProof::Nothing => false,
            ShownProof::DirectoryNumber => !distrusts_number,
            ShownProof::Factor | ShownProof::PasskeyOrPasscode => true,
        };
        if is_proved || (self.may_register_first && !self.needs_passcode) {
            return None;
        }
        if distrusts_number {
            self.accepted_factors.retain(|factor| !self.number_factors.contains(factor));
        }
        Some(self.accepted_factors)
    }
}

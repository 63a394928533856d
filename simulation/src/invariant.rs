//! The invariants, which must hold after every step or at the end of a run. Each has a file of its own.

pub mod answered_once;
pub mod asked_once;
pub mod at_most_once;
pub mod audit_chain;
pub mod audit_complete;
pub mod bulk_exact;
pub mod changes_audited;
pub mod code_in_its_run;
pub mod codes_bounded;
pub mod commit_durable;
pub mod config_linear;
pub mod election_safety;
pub mod ended_runs;
pub mod factor_once;
pub mod guesses_bounded;
pub mod history_complete;
pub mod learners_refused;
pub mod lockout_bound;
pub mod mails_delivered;
pub mod membership;
pub mod mirror_fenced;
pub mod no_panic;
pub mod no_password_twice;
pub mod no_secret_at_rest;
pub mod nobody_elses_code;
pub mod one_change_per_ticket;
pub mod outcome_accurate;
pub mod passcode_once;
pub mod reset_of_the_proved;
pub mod safeguards_hold;
pub mod single_use_ticket;
pub mod state_match;

/// A broken invariant.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{invariant}: {what}")]
pub struct InvariantError {
    /// The name of the invariant.
    pub invariant: &'static str,
    /// The observation that breaks it.
    pub what: String,
    /// The operations that prove it, as positions in the history of the labels.
    pub shown_by: Vec<usize>,
}

impl InvariantError {
    #[must_use]
    pub fn new(invariant: &'static str, message: impl Into<String>) -> Self {
        Self { invariant, what: message.into(), shown_by: Vec::new() }
    }
}

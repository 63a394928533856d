//! Counts the attempts of a run's user.

use super::RunContext;
use crate::attempt::{Claimant, CountedAttempt, UncountedAttempt};
use crate::error::AppError;
use passquorum_domain::authentication::method_attempt::{AttemptOrigin, GuessableMethod, NameKeys};

/// Counts an attempt with the typed values, against the address and the user. A repetition of the same form, at any node, is the same
/// attempt and reveals nothing new.
pub async fn count_attempt<'t>(
    context: &RunContext<'_>,
    method: Option<GuessableMethod>,
    inputs: impl IntoIterator<Item = &'t str>,
) -> Result<CountedAttempt, AppError> {
    let app = context.app;
    let claimant = context.claimant();
    let ports = &app.ports;
    let ids = context.progress.attempt_ids(ports, inputs)?;

    context.policy()?;
    let attempt = UncountedAttempt {
        app,
        config: context.config(),
        claimant,
        method,
        operator: None,
        note: &context.audit_note(),
    };
    attempt.count_from(context.origin, ids).await
}

impl RunContext<'_> {
    pub(crate) fn claimant(&self) -> Claimant {
        Claimant {
            subject: self.subject(),
            counter: self.subject(),
            policy: Some(self.progress.policy),
            origin: AttemptOrigin::SelfService,
            dialogue: self.progress.run,
            browser: self.browser,
            location: self.location,
            name: self
                .progress
                .name_key
                .filter(|_| self.is_anonymous())
                .map(|key| NameKeys { subject: key, counter: key }),
        }
    }

    /// Whether messages count against an allowance that no stranger can use up.
    pub(crate) fn has_private_message_quota(&self) -> bool {
        self.identity_claim(&"").has_separate_message_quota()
    }
}

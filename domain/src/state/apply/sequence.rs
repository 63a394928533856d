//! Applies commands that commit together.

use super::ApplyContext;
use crate::planted::{self, PlantedBug};
use crate::state::command::{Sequence, SequenceStep};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};

impl ApplyContext<'_> {
    pub(super) fn apply_sequence(&mut self, Sequence { premise, steps }: Sequence) -> CommandOutcome {
        if premise.is_some_and(|premise| !premise.holds(&self.state))
            && !planted::is_active(PlantedBug::IgnorePremise)
        {
            return Err(Rejection::ConditionFailed { current: None });
        }
        let mut outcomes = Vec::new();
        for SequenceStep { request, actor, detail, action } in steps {
            (self.actor, self.detail) = (actor, detail);
            let outcome = self.apply_request(request, action);
            let is_refused = outcome.is_err();
            outcomes.push(outcome.map(|effect| match effect {
                CommandEffect::Attempt(verdict) => Some(verdict),
                _ => None,
            }));
            if is_refused && !planted::is_active(PlantedBug::GoOnAfterRefusal) {
                break;
            }
        }
        Ok(CommandEffect::Sequence(outcomes))
    }
}

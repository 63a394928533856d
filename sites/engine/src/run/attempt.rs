//! Counts the attempts of a run's user.

use super::Context;
use crate::attempt;
use crate::attempt::{AttemptNames, Counted};
use crate::failure::Failure;
use passquorum_domain::types::feature_level::FeatureLevel;

/// Counts an attempt with the typed values. A repetition of the same form, at any node, is the same attempt and reveals nothing new.
pub async fn count_typed<'t>(
    context: &Context<'_>,
    typed: impl IntoIterator<Item = &'t str>,
) -> Result<Counted, Failure> {
    let ports = &context.app.ports;
    // In the previous release all forms of a step have the same id.
    let names = if ports.consensus.local().level() < FeatureLevel::SEVENTH {
        AttemptNames::fresh(ports)
    } else {
        context.progress.attempt(ports, typed)?
    };
    let policy = Some(context.policy()?.id);
    attempt::count_as(ports, names, None, (context.subject(), policy), &context.note()).await
}

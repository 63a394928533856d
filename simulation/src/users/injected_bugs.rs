//! Planted bugs in the ports of the sites. They test that the invariants notice them. The code under test stays unchanged.

use super::recording_consensus::split;
use crate::injected_bug::{InjectedBug, SitesBug};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::lockout::{AttemptTarget, AttemptVerdict};
use passquorum_domain::planted;
use passquorum_domain::ports::{
    ClusterStatus, Consensus, Consistency, ProposeError, ReadError, Vault, VaultError,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::{Action, Command, Premise};
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use passquorum_domain::types::ids::{KeyedHash, NodeId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;
use zeroize::Zeroizing;

/// Whether a bug can only show in a realm that sends email.
pub(super) fn needs_email(plant: InjectedBug) -> bool {
    match plant {
        InjectedBug::Sites(plant) => match plant {
            SitesBug::CountAfterCheck
            | SitesBug::ResetByName
            | SitesBug::ChallengeOfAnyRun
            | SitesBug::ForgetPasswords
            | SitesBug::PanicInRequest => false,
            SitesBug::CodeOfAnyRun
            | SitesBug::AnyCode
            | SitesBug::LoseEmail
            | SitesBug::SendUnclaimed
            | SitesBug::ForgetEndedRuns => true,
        },
        InjectedBug::Domain(plant) => matches!(
            plant,
            planted::PlantedBug::ReuseCode
                | planted::PlantedBug::ReusePasscode
                | planted::PlantedBug::EndlessCodes
        ),
        _ => false,
    }
}

/// Whether a bug can only show in a realm with factors.
pub(super) fn needs_factors(plant: InjectedBug) -> bool {
    use planted::PlantedBug::{RepeatExchange, ReuseAppCode, ReuseRecoveryCode};
    matches!(
        plant,
        InjectedBug::Sites(SitesBug::ChallengeOfAnyRun)
            | InjectedBug::Domain(ReuseAppCode | ReuseRecoveryCode | RepeatExchange)
    )
}

/// Adds a bug to the consensus port, if one is planted.
pub(super) fn with_bug(inner: Arc<dyn Consensus>, plant: Option<SitesBug>) -> Arc<dyn Consensus> {
    match plant {
        Some(plant) => Arc::new(BuggyConsensus { inner, plant }),
        None => inner,
    }
}

struct BuggyConsensus {
    inner: Arc<dyn Consensus>,
    plant: SitesBug,
}

impl BuggyConsensus {
    /// So that a bug can reach each step.
    async fn propose_each(
        &self,
        command: &Command,
        premise: Option<&Premise>,
    ) -> Result<CommandOutcome, ProposeError> {
        if let Some(premise) = premise {
            let state = self.read(Consistency::Linearizable).await.map_err(|_| ProposeError::NoQuorum)?;
            if !premise.holds(&state) {
                return Ok(Err(Rejection::ConditionFailed { current: None }));
            }
        }
        let mut outcomes = Vec::new();
        for step in split(command) {
            let verdict =
                |effect| if let CommandEffect::Attempt(verdict) = effect { Some(verdict) } else { None };
            if outcomes.push_mut(self.propose(step).await?.map(verdict)).is_err() {
                break;
            }
        }
        Ok(Ok(CommandEffect::Sequence(outcomes)))
    }

    fn count_later(&self, command: Command, target: AttemptTarget) -> CommandOutcome {
        if let Some(until) = self.inner.local_state().locked_until(target, command.at) {
            return Err(Rejection::Locked { until });
        }
        let inner = Arc::clone(&self.inner);
        tokio::spawn(async move {
            sleep(Duration::from_millis(200)).await;
            inner.propose(command).await.ok();
        });
        Ok(CommandEffect::Attempt(AttemptVerdict::Counted { remaining: 1 }))
    }
}

#[async_methods]
impl Consensus for BuggyConsensus {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        match *command.action.bare() {
            Action::Sequence(ref sequence) => self.propose_each(&command, sequence.0.premise.as_ref()).await,
            Action::CountAttempt { target: target @ AttemptTarget::User(_), .. }
                if self.plant == SitesBug::CountAfterCheck =>
            {
                Ok(self.count_later(command, target))
            }
            Action::OpenTicket { .. } if self.plant == SitesBug::PanicInRequest => {
                unreachable!("a planted bug")
            }
            Action::ClaimMail { .. } if self.plant == SitesBug::SendUnclaimed => Ok(Ok(CommandEffect::Done)),
            Action::EndSession { .. } if self.plant == SitesBug::ForgetEndedRuns => {
                Ok(Ok(CommandEffect::Done))
            }
            Action::RememberPasswords { .. } if self.plant == SitesBug::ForgetPasswords => {
                Ok(Ok(CommandEffect::Done))
            }
            Action::SpendMailCode { .. } if self.plant == SitesBug::AnyCode => {
                match self.inner.propose(command).await {
                    Ok(Err(Rejection::TokenInvalid)) => Ok(Ok(CommandEffect::Done)),
                    other => other,
                }
            }
            _ => self.inner.propose(command).await,
        }
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError> {
        self.inner.read(consistency).await
    }

    fn local_state(&self) -> Arc<RealmState> {
        self.inner.local_state()
    }

    fn node_id(&self) -> NodeId {
        self.inner.node_id()
    }

    fn status(&self) -> ClusterStatus {
        self.inner.status()
    }
}

/// A vault that ignores the run when it hashes a code by email, or when it derives a passkey's challenge.
pub(super) struct BuggyVault(pub(super) Arc<dyn Vault>, pub(super) SitesBug);

impl Vault for BuggyVault {
    fn seal(&self, purpose: KeyPurpose, context: &[u8], plaintext: &[u8]) -> Result<Sealed, VaultError> {
        self.0.seal(purpose, context, plaintext)
    }

    fn open(
        &self,
        purpose: KeyPurpose,
        context: &[u8],
        sealed: &Sealed,
    ) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        self.0.open(purpose, context, sealed)
    }

    fn keyed_hash(&self, purpose: KeyPurpose, data: &[u8]) -> Result<KeyedHash, VaultError> {
        let rest = match self.1 {
            // The data starts with the id of the run.
            SitesBug::CodeOfAnyRun => data.get(16..).filter(|_| purpose == KeyPurpose::MailCode),
            _ => data.windows(9).find(|part| part == b"\"passkey "),
        };
        self.0.keyed_hash(purpose, rest.unwrap_or(data))
    }
}

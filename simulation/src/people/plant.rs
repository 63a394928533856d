//! Planted bugs in the ports of the sites. They test that the invariants notice them. The code under test stays unchanged.

use crate::plant::{Plant, SitesPlant};
use async_trait::async_trait;
use passquorum_domain::authentication::lockout::{AttemptTarget, AttemptVerdict};
use passquorum_domain::planted;
use passquorum_domain::ports::{
    ClusterStatus, Consensus, Consistency, ProposeError, ReadError, Vault, VaultError,
};
use passquorum_domain::state::State;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::{Effect, Outcome, Rejection};
use passquorum_domain::types::ids::{KeyedHash, NodeId};
use passquorum_domain::types::sealed::{Purpose, Sealed};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;
use zeroize::Zeroizing;

/// Whether a bug can only show in a realm that sends mail.
pub(super) fn needs_mail(plant: Plant) -> bool {
    match plant {
        Plant::People(plant) => match plant {
            SitesPlant::CountAfterCheck
            | SitesPlant::ResetByName
            | SitesPlant::ChallengeOfAnyRun
            | SitesPlant::ForgetPasswords
            | SitesPlant::PanicInRequest => false,
            SitesPlant::CodeOfAnyRun
            | SitesPlant::AnyCode
            | SitesPlant::LoseMail
            | SitesPlant::SendUnclaimed
            | SitesPlant::ForgetEnds => true,
        },
        Plant::Domain(plant) => matches!(
            plant,
            planted::Plant::ReuseCode | planted::Plant::ReusePasscode | planted::Plant::EndlessCodes
        ),
        _ => false,
    }
}

/// Whether a bug can only show in a realm with factors.
pub(super) fn needs_factors(plant: Plant) -> bool {
    use planted::Plant::{RepeatExchange, ReuseAppCode, ReuseRecoveryCode};
    matches!(
        plant,
        Plant::People(SitesPlant::ChallengeOfAnyRun)
            | Plant::Domain(ReuseAppCode | ReuseRecoveryCode | RepeatExchange)
    )
}

/// Adds a bug to the consensus port, if one is planted.
pub(super) fn with_bug(inner: Arc<dyn Consensus>, plant: Option<SitesPlant>) -> Arc<dyn Consensus> {
    match plant {
        Some(plant) => Arc::new(BuggyConsensus { inner, plant }),
        None => inner,
    }
}

struct BuggyConsensus {
    inner: Arc<dyn Consensus>,
    plant: SitesPlant,
}

impl BuggyConsensus {
    fn count_later(&self, command: Command, target: AttemptTarget) -> Outcome {
        if let Some(until) = self.inner.local().locked_until(target, command.at) {
            return Err(Rejection::Locked { until });
        }
        let inner = Arc::clone(&self.inner);
        tokio::spawn(async move {
            sleep(Duration::from_millis(200)).await;
            inner.propose(command).await.ok();
        });
        Ok(Effect::Attempt(AttemptVerdict::Counted { remaining: 1 }))
    }
}

#[async_trait]
impl Consensus for BuggyConsensus {
    async fn propose(&self, command: Command) -> Result<Outcome, ProposeError> {
        match command.action {
            Action::CountAttempt { target: target @ AttemptTarget::User(_), .. }
                if self.plant == SitesPlant::CountAfterCheck =>
            {
                Ok(self.count_later(command, target))
            }
            Action::OpenTicket { .. } if self.plant == SitesPlant::PanicInRequest => {
                unreachable!("a planted bug")
            }
            Action::ClaimMail { .. } if self.plant == SitesPlant::SendUnclaimed => Ok(Ok(Effect::Done)),
            Action::EndSession { .. } if self.plant == SitesPlant::ForgetEnds => Ok(Ok(Effect::Done)),
            Action::RememberPasswords { .. } if self.plant == SitesPlant::ForgetPasswords => {
                Ok(Ok(Effect::Done))
            }
            Action::SpendMailCode { .. } if self.plant == SitesPlant::AnyCode => {
                match self.inner.propose(command).await {
                    Ok(Err(Rejection::TokenInvalid)) => Ok(Ok(Effect::Done)),
                    other => other,
                }
            }
            _ => self.inner.propose(command).await,
        }
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<State>, ReadError> {
        self.inner.read(consistency).await
    }

    fn local(&self) -> Arc<State> {
        self.inner.local()
    }

    fn node(&self) -> NodeId {
        self.inner.node()
    }

    fn status(&self) -> ClusterStatus {
        self.inner.status()
    }
}

/// A vault that ignores the run when it hashes a code by mail, or when it derives a passkey's challenge.
pub(super) struct AnyRun(pub(super) Arc<dyn Vault>, pub(super) SitesPlant);

impl Vault for AnyRun {
    fn seal(&self, purpose: Purpose, context: &[u8], clear: &[u8]) -> Result<Sealed, VaultError> {
        self.0.seal(purpose, context, clear)
    }

    fn open(
        &self,
        purpose: Purpose,
        context: &[u8],
        sealed: &Sealed,
    ) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        self.0.open(purpose, context, sealed)
    }

    fn keyed_hash(&self, purpose: Purpose, data: &[u8]) -> Result<KeyedHash, VaultError> {
        let rest = match self.1 {
            // The data starts with the id of the run.
            SitesPlant::CodeOfAnyRun => data.get(16..).filter(|_| purpose == Purpose::MailCode),
            _ => data.windows(9).find(|part| part == b"\"passkey "),
        };
        self.0.keyed_hash(purpose, rest.unwrap_or(data))
    }
}

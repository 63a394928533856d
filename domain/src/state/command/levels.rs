//! The feature level from which each action may be proposed.

use super::Action;
use crate::authentication::credential::CredentialChange;
use crate::config::ConfigChange;
use crate::state::audit::AuditEvent;
use crate::state::daily_task::TaskStep;
use crate::state::token::ApiScope;
use crate::types::feature_level::FeatureLevel;

impl Action {
    /// The lowest feature level that allows this action. Below the floor, a realm takes only what every release can read, and
    /// what it needs to be created, to keep its members and to be backed up.
    #[must_use]
    pub fn required_level(&self) -> FeatureLevel {
        match self {
            // This cannot require the new level. Instead, the leader asks every node whether it supports it.
            Self::RaiseLevel { from, .. } => *from,
            Self::CreateRealm(_)
            | Self::CertifyNode { .. }
            | Self::ConfirmKey { .. }
            | Self::MoveNode(..)
            | Self::SetNodeRole(..)
            | Self::BeginRemoval(_)
            | Self::RemoveNode(_)
            | Self::Sweep
            // The outcome of a change that the directory has made already.
            | Self::CloseTicket { .. }
            | Self::Record { event: AuditEvent::BackupBegun | AuditEvent::LeadershipTransferred(_), .. } => {
                FeatureLevel::START
            }
            Self::CountMethodAttempt(attempt) | Self::DecideMethodAttempt { attempt, .. } if attempt.origin.is_outside() => {
                FeatureLevel::TWELFTH
            }
            Self::CountNamedAttempt(_) | Self::DecideNamedAttempt { .. } | Self::RecordAllowances(_) | Self::WithEmails(..) | Self::QueuePromisedEmails(_) => {
                FeatureLevel::TWELFTH
            }
            Self::ReviewRecoveryCodes(_) | Self::Record { event: AuditEvent::UnlockRefused, .. } => FeatureLevel::TWELFTH,
            Self::Backup(change) if change.needs_twelfth_level() => FeatureLevel::TWELFTH,
            Self::EditConfig { change, .. } if change.0.has_sealed_webhook_path() => FeatureLevel::TWELFTH,
            Self::EditConfig { change, .. } if change.0.has_twelfth_level_policy() => FeatureLevel::TWELFTH,
            Self::DailyTask { step: TaskStep::AcceptLosses, .. } => FeatureLevel::TWELFTH,
            Self::SealWebhookPath(_) | Self::Contact(_) | Self::CheckDirectory(..) => FeatureLevel::TWELFTH,
            Self::Drill(_) | Self::Sequence(_) => FeatureLevel::TWELFTH,
            Self::CreateApiToken(token) if token.scopes.iter().any(|scope| matches!(scope, ApiScope::Contacts | ApiScope::Unlock)) => FeatureLevel::TWELFTH,
            Self::ChangeCredential { change: CredentialChange::Add(credential), .. } if !credential.implies_factor() => FeatureLevel::TWELFTH,
            _ => FeatureLevel::FLOOR,
        }
    }
}

impl ConfigChange {
    /// Whether a policy has vouching, or a password rule that does not fit the short form.
    fn has_twelfth_level_policy(&self) -> bool {
        let policies = match self {
            Self::PutPolicy(policy) => std::slice::from_ref(&**policy),
            Self::Replace(config) => &config.policies,
            _ => return false,
        };
        policies.iter().any(|policy| {
            policy.safeguards.vouching
                || !policy.safeguards.deputies.is_empty()
                || policy.password_rules.iter().any(|rule| rule.to_short().is_none())
        })
    }
}

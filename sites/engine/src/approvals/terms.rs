//! What a request for approval holds beside its tasks, so that each task is one exact act.

use crate::locale::text::task_label;
use crate::locale::{Message, MessageKey};
use crate::methods::credentials;
use crate::ports::Ports;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::utc::Date;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A request that a node of the previous release has made has none of these.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ApprovalTerms {
    /// Where the link goes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) valid_from: Option<Date>,
    #[serde(flatten)]
    pub(crate) methods: MethodSelection,
    /// Whether *Unlock self-service* stands for *Clear the report*.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) clear_objection: bool,
}

/// The methods that an operator removes.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct MethodSelection {
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) credentials: BTreeSet<CredentialId>,
    /// The answers and the address in the profile, as far as an objection has suspended them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) disputed_profile: bool,
}

impl MethodSelection {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// None if the user has none of them any more.
    fn names(&self, ports: &Ports, state: &RealmState, subject: KeyedHash) -> Option<Message> {
        let all = credentials::list(ports, state, subject);
        let credentials = all.iter().filter(|credential| self.credentials.contains(&credential.id));
        let parts = [
            (MethodId::Answers, MessageKey("fact-questions")),
            (MethodId::PrivateAddress, MessageKey("private-address")),
        ];
        let parts =
            parts.into_iter().filter(|(part, _)| self.disputed_profile && state.is_suspended(subject, part));
        credentials
            .map(credentials::CredentialSummary::full_name)
            .chain(parts.map(|(_, name)| name.into()))
            .reduce(|list, next| MessageKey("list-of").with("list", list).with("next", next))
    }
}

impl ApprovalTerms {
    /// The act in words, which are the same for the operator and the approver.
    pub(crate) fn describe(
        &self,
        task: HelpdeskTask,
        ports: &Ports,
        state: &RealmState,
        subject: KeyedHash,
    ) -> Message {
        let exact = match task {
            HelpdeskTask::SendFirstPasswordLink => {
                self.to.as_ref().zip(state.config()).map(|(to, config)| {
                    let day = self.valid_from.map(|day| config.general.daily_tasks.start_of_day(day));
                    MessageKey("approval-link")
                        .with("to", to)
                        .with("from", day.unwrap_or_default().max(ports.now()))
                })
            }
            HelpdeskTask::RemoveMethod => self
                .methods
                .names(ports, state, subject)
                .map(|names| MessageKey("approval-remove").with("methods", names)),
            HelpdeskTask::UnlockProfile if self.clear_objection => Some(MessageKey("approval-clear").into()),
            _ => None,
        };
        exact.unwrap_or_else(|| task_label(task).into())
    }
}

//! What a second person reads about a request for approval, and how they decide it. Staff and managers share this.

mod terms;

pub(crate) use terms::ApprovalTerms;
pub use terms::MethodSelection;

use crate::audit::note::AuditNote;
use crate::error::AppError;

use crate::locale::{Message, MessageKey, Texts};
use crate::methods::calls;
use crate::ports::Ports;
use crate::visitor::step_form::Paragraph;
use passquorum_domain::authentication::grant::{Basis, GrantKind, Sponsor};
use passquorum_domain::authentication::objection::Objection;

use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::helpdesk::HelpdeskTask;

use passquorum_domain::state::RealmState;
use passquorum_domain::state::approval::{Approval, ApprovalChange};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, GrantStep};
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ApprovalId, KeyedHash, PolicyId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};

/// The part of a request that nodes without keys cannot read.
#[derive(Serialize, Deserialize)]
pub(crate) struct ApprovalDetails {
    pub(crate) user: UserRef,
    pub(crate) logon_name: String,
    pub(crate) display_name: String,
    pub(crate) operator: String,
    pub(crate) manager: Option<String>,
    pub(crate) reason: String,
    /// The names of some members of staff who can decide.
    #[serde(default)]
    pub(crate) staff: Vec<String>,
    #[serde(default)]
    pub(crate) terms: ApprovalTerms,
    /// The operator whose open request this one has replaced, and their name.
    #[serde(default)]
    pub(crate) replaced: Option<(KeyedHash, String)>,
}

impl ApprovalDetails {
    pub(crate) fn seal(&self, ports: &Ports, id: ApprovalId) -> Result<Sealed, AppError> {
        let plaintext = serde_json::to_vec(self).map_err(AppError::internal)?;
        Ok(ports.vault.seal(KeyPurpose::AuditDetail, id.0.as_bytes(), &plaintext)?)
    }

    pub(crate) fn open(ports: &Ports, approval: &Approval) -> Result<Self, AppError> {
        let request = &approval.request;
        let plaintext =
            ports.vault.open(KeyPurpose::AuditDetail, request.id.0.as_bytes(), &request.details)?;
        serde_json::from_slice(&plaintext).map_err(AppError::internal)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ApprovalDecision {
    Approve,
    Deny,
}

#[derive(Serialize)]
struct ObjectionTimes {
    at: Timestamp,
    notified_at: Timestamp,
}

/// A request as the second person sees it.
#[derive(Serialize)]
pub struct PendingApproval {
    pub id: ApprovalId,
    pub display_name: String,
    name: String,
    operator: String,
    reason: String,
    tasks: Vec<HelpdeskTask>,
    details: ApprovalTerms,
    /// Each task in words.
    #[serde(skip)]
    pub(crate) acts: Vec<Message>,
    until: Timestamp,
    #[serde(skip_serializing_if = "Option::is_none")]
    objection: Option<ObjectionTimes>,
    #[serde(skip_serializing_if = "Option::is_none")]
    call_declined_at: Option<Timestamp>,
    /// Whether the operator may use the unlock to clear an open objection.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    can_clear_objection: bool,
    /// When an earlier request about the user was denied, if that was recent.
    #[serde(skip_serializing_if = "Option::is_none")]
    denied_at: Option<Timestamp>,
    #[serde(skip)]
    pub(crate) policy: PolicyId,
    #[serde(skip)]
    basis: Basis,
    #[serde(skip)]
    pub(crate) user: UserRef,
    /// How to call the user back. Only the pages of operators and administrators have it.
    #[serde(skip)]
    pub contact: Vec<Message>,
}

impl PendingApproval {
    pub(crate) fn new(
        ports: &Ports,
        approval: &Approval,
        details: ApprovalDetails,
        state: &RealmState,
    ) -> Self {
        let (subject, now) = (approval.request.subject, ports.now());
        let can_clear_objection = approval.unused_tasks().any(|task| task == HelpdeskTask::UnlockProfile)
            && state.has_open_objection(subject, now)
            && (details.terms.clear_objection || !state.level().has_safe_defaults());
        let terms = ApprovalTerms { clear_objection: can_clear_objection, ..details.terms };
        let objection = state.objection(subject, now);
        Self {
            id: approval.request.id,
            display_name: details.display_name,
            name: details.logon_name,
            operator: details.operator,
            reason: details.reason,
            tasks: approval.unused_tasks().collect(),
            acts: approval.unused_tasks().map(|task| terms.describe(task, ports, state, subject)).collect(),
            details: terms,
            until: approval.until,
            objection: objection.map(|Objection { at, notified_at, .. }| ObjectionTimes { at, notified_at }),
            can_clear_objection,
            call_declined_at: calls::find_recent_decline(state, subject, now),
            denied_at: state
                .live_events(Some(subject), EventKind::ApprovalDenied, now)
                .next()
                .map(|denial| denial.at),
            policy: approval.request.policy,
            user: details.user,
            contact: Vec::new(),
            basis: state.basis_of(GrantKind::Approval, subject),
        }
    }

    pub fn paragraphs(&self, texts: &Texts) -> Vec<Paragraph> {
        let user = format!("{} ({})", self.display_name, self.name);
        let summary = MessageKey("approval-summary").with("operator", &self.operator).with("user", user);
        let items = self.acts.iter().map(|act| texts.format(act)).collect();
        let mut paragraphs = vec![
            Paragraph { items, ..texts.format(&summary).into() },
            Paragraph::with_emphasis(texts.text("approval-reason"), self.reason.clone()),
            texts.text("approval-warning").into(),
        ];
        if let Some(at) = self.denied_at {
            paragraphs.insert(1, texts.format(&MessageKey("approval-denied-before").with("at", at)).into());
        }
        if let Some(at) = self.call_declined_at {
            paragraphs.insert(1, texts.format(&MessageKey("call-impostor").with("at", at)).into());
        }
        if let Some(ObjectionTimes { at, notified_at }) = self.objection {
            let warning = MessageKey("objection-summary").with("at", at).with("notice", notified_at);
            let items = vec![texts.format(&warning)];
            paragraphs.insert(1, Paragraph { items, ..texts.text("did-object").into() });
        }
        paragraphs
    }

    pub(crate) async fn decide(
        &self,
        ports: &Ports,
        actor: Actor,
        actor_name: &str,
        approver: Sponsor,
        decision: ApprovalDecision,
    ) -> Result<(), AppError> {
        let action = match decision {
            ApprovalDecision::Approve => {
                let mut basis = self.basis.clone();
                basis.sponsors.push(approver);
                GrantStep::Approval(ApprovalChange::Grant(self.id)).into_action(basis)
            }
            ApprovalDecision::Deny => Action::Approval(ApprovalChange::Deny(self.id)),
        };
        let note = AuditNote::decision(&self.name, actor_name, &self.operator);
        commit(ports, actor, action, &note).await
    }
}

pub(crate) async fn commit(ports: &Ports, actor: Actor, action: Action, note: &str) -> Result<(), AppError> {
    let detail = Some(ports.seal_detail(note)?);
    let result = ports.commit_with_detail(actor, action, detail).await;
    result.map(drop).map_err(|error| match error.code {
        ErrorCode::Forbidden => error.with_message(MessageKey("approval-barred")),
        ErrorCode::NotFound => not_open(),
        _ => error,
    })
}

/// The requests whose basis holds in the state, the oldest first. The directory is asked when one is used.
pub(crate) fn open_requests(state: &RealmState, now: Timestamp) -> Vec<&Approval> {
    let mut open: Vec<_> = state.approvals(now).collect();
    open.retain(|approval| {
        state.basis_holds(GrantKind::Approval, &state.basis_of(GrantKind::Approval, approval.request.subject))
    });
    open.sort_by_key(|approval| approval.until);
    open
}

pub(crate) fn not_open() -> AppError {
    AppError::new(ErrorCode::NotFound).with_message(MessageKey("approval-not-open"))
}

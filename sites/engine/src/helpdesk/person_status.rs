//! The status of a user for the helpdesk: their account, their security questions, their lock, and what the operator may do for them.

use super::approval_status::{OtherRequest, OwnApproval};
use super::call_status::CallStatus;
use super::caller;
use super::caller::{CallerStatus, OperatorCallerPair};
use super::objection::ObjectionStatus;
use super::operator::OperatorContext;
use crate::audit::note::{AuditNote, with_ticket};
use crate::connected_systems::{self, SystemAccount};
use crate::notify;
use crate::passwords::age::PasswordDates;
use crate::profiles::disputed_profile::DisputedProfile;
use crate::reset_ability::ResetAbility;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::reset_ability::verdict::ResetVerdict;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::grant::Basis;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::policy::scope::ScopePart;
use passquorum_domain::policy::workflow::Factor;

use crate::error::AppError;
use crate::locale::{Message, MessageKey, Texts};
use crate::methods::credentials::{self, CredentialSummary};
use crate::passwords::UserRules;
use crate::passwords::rule_texts::RulesAudience;
use crate::profiles::profile_store::StoredProfile;
use crate::users::standing::UserStanding;
use crate::visitor::step_form::RuleText;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{AccountStatus, UserRecord};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow};
use passquorum_domain::ports::logon_state::AccountObstacles;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, WorkflowId};
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;
use std::sync::Arc;
use std::time::Duration;

/// A connected system that is down must not hold up the user's page.
const SYSTEMS_TIMEOUT: Duration = Duration::from_secs(1);

pub struct PersonStatus {
    pub config: Arc<RealmConfig>,
    pub policy: ManagementPolicy,
    pub(super) admitted_by: ScopePart,
    pub subject: KeyedHash,
    /// `ALIAS\account`, which finds the same user again.
    pub name: String,
    /// The `objectGUID` that tasks are bound to.
    pub guid: String,
    pub verdict: ResetVerdict,
    pub password: PasswordDates,
    pub(super) may_change_password: bool,
    /// False for a smart-card account, unless its policy allows a password.
    pub(super) may_get_password: bool,
    /// False if the directory is known to ignore a forced change.
    pub(super) may_enforce_change: bool,
    pub(super) obstacles: AccountObstacles,
    /// When the domain locked the account, if it says so.
    pub account_locked_at: Option<Timestamp>,
    pub contact: Option<Message>,
    pub registration: PersonRegistration,
    pub(super) ability: ResetAbility,
    /// Whether the operator can still demand new security questions.
    pub can_enforce_update: bool,
    /// How long the lock after wrong answers lasts, in words, and when it ends.
    pub locked: Option<(Message, Timestamp)>,
    /// The end of a lock that also stops the operator's questions. Failures outside the company network cause none.
    pub caller_locked_until: Option<Timestamp>,
    /// Whether the lock also stops known browsers, passkeys and recovery codes.
    pub is_locked_everywhere: bool,
    /// When the last lock ends, including those of the password alone or of one browser.
    pub any_lock_until: Option<Timestamp>,
    /// The methods that only a passcode turns on again.
    pub methods_off: Vec<GuessableMethod>,
    /// Whether an administrator has set the lock.
    pub is_lock_imposed: bool,
    pub objection: Option<ObjectionStatus>,
    /// Wrong or undecided attempts that count towards a lock.
    pub failures: u32,
    /// When a delayed passcode begins to work.
    pub passcode_from: Option<Timestamp>,
    /// When an assigned passcode expires.
    pub passcode_until: Option<Timestamp>,
    /// When a link for a first password begins and ends to work.
    pub link_validity: Option<(Timestamp, Timestamp)>,
    /// Until when the account may get such a link.
    pub(super) new_until: Option<Timestamp>,
    pub standing: UserStanding,
    /// Whether it is the operator's own account. A thief of their password must not help themselves.
    pub is_own_account: bool,
    /// The logon name of the operator, in the form of `name`.
    pub operator: String,
    /// The service desk's ticket that the request names.
    pub ticket_number: Option<String>,
    /// Whether the operator may help the users of all policies.
    pub(super) is_realm_operator: bool,
    pub caller: CallerStatus,
    /// What a grant would rest on that the operator gives now.
    pub(super) basis: Basis,
    pub(super) has_notice_address: bool,
    /// The operator's request, unless the caller is verified without it.
    pub approval: Option<OwnApproval>,
    pub other_request: Option<OtherRequest>,
    pub(super) call: CallStatus,
    /// When the user answered "I did not call", if that was recent.
    pub call_declined_at: Option<Timestamp>,
    /// Why a passcode or a link cannot be sent.
    pub(super) delivery_refusals: Vec<(HelpdeskTask, AppError)>,
    /// The methods that can verify the caller now.
    pub caller_methods: Vec<MethodOption>,
    pub credentials: Vec<CredentialSummary>,
    /// The rules for a new password. None if the operator may not set one.
    pub rules: Option<UserRules>,
    /// The accounts that get that password too, unless it is temporary.
    pub(super) system_accounts: Vec<SystemAccount>,
    /// The latest audit records about the user, for programs: time, actor, event.
    pub history: Vec<(Timestamp, String, String)>,
    pub record: UserRecord,
}

/// The state of a user's security questions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum PersonRegistration {
    NotRegistered,
    /// The attribute for them holds data of another program.
    Foreign,
    /// The profile is not the one that passquorum wrote last.
    Rewritten,
    /// They meet the policy.
    Registered,
    /// The user must choose new ones at the next password reset.
    Outdated,
    /// The policy asks for more by now.
    NotEnough,
    /// The user has none, and needs none: their credentials meet the policy.
    OtherMethods,
}

impl PersonRegistration {
    pub(super) fn from_profile(
        policy: &ManagementPolicy,
        stored: &StoredProfile,
        has_other_methods: bool,
    ) -> Self {
        match stored {
            StoredProfile::Foreign => Self::Foreign,
            StoredProfile::Rewritten(_) => Self::Rewritten,
            StoredProfile::Profile(registered) if registered.is_outdated() => Self::Outdated,
            StoredProfile::Profile(registered)
                if policy.qa.is_satisfied_by(&registered.profile, registered.requirements) =>
            {
                Self::Registered
            }
            StoredProfile::Profile(registered) if registered.has_questions() => Self::NotEnough,
            StoredProfile::Profile(_) | StoredProfile::Empty if has_other_methods => Self::OtherMethods,
            StoredProfile::Profile(_) | StoredProfile::Empty => Self::NotRegistered,
        }
    }

    pub fn message_key(self) -> MessageKey {
        match self {
            Self::NotRegistered => MessageKey("not-registered"),
            Self::Foreign => MessageKey("not-registered-foreign"),
            Self::Rewritten => MessageKey("not-registered-rewritten"),
            Self::Registered => MessageKey("registered"),
            Self::Outdated => MessageKey("registered-outdated"),
            Self::NotEnough => MessageKey("registered-not-enough"),
            Self::OtherMethods => MessageKey("registered-other-methods"),
        }
    }
}

/// `ALIAS\account`.
pub(super) fn logon_name(config: &RealmConfig, record: &UserRecord) -> String {
    config.logon_name(record.user.connection, &record.account)
}

impl PersonStatus {
    /// Why the policy applies: a label, and the group or OU.
    pub fn policy_reason(&self) -> (MessageKey, String) {
        match &self.admitted_by {
            ScopePart::Group(group) => (MessageKey("fact-policy-group"), group.to_string()),
            ScopePart::Ou(ou) => (MessageKey("fact-policy-ou"), ou.to_string()),
        }
    }

    /// Whether the operator may do this task now, alone or within a workflow.
    pub fn authorize(&self, task: HelpdeskTask, workflow_id: Option<WorkflowId>) -> Result<(), AppError> {
        self.check_allowed(task, workflow_id)?;
        self.check_deliverable(task)?;
        // A workflow's unlock clears no objection.
        let is_other_act = task == HelpdeskTask::UnlockProfile
            && workflow_id.is_some()
            && self.approved_terms().is_some_and(|terms| terms.clear_objection);
        if is_other_act
            || self
                .approval
                .as_ref()
                .is_some_and(|approval| approval.is_approved() && !approval.tasks.contains(&task))
        {
            return forbidden(MessageKey("approval-not-covered"));
        }
        self.call.check_task(task)?;
        if self.caller.allows_tasks() { Ok(()) } else { forbidden(MessageKey("verify-first")) }
    }

    /// The credentials that the user's objection has suspended.
    pub fn disputed_credentials(&self) -> impl Iterator<Item = &CredentialSummary> {
        self.credentials.iter().filter(|credential| credential.is_suspended)
    }

    pub(super) fn disputed_profile(&self) -> DisputedProfile {
        self.objection.as_ref().map(|objection| objection.profile).unwrap_or_default()
    }

    /// Whether *Unlock self-service* can also clear the objection. An administrator clears that of staff.
    pub(super) fn has_clearable_objection(&self) -> bool {
        !self.is_privileged() && self.objection.as_ref().is_some_and(|objection| objection.is_clearable)
    }

    pub fn is_locked_by_objection(&self) -> bool {
        self.objection.as_ref().is_some_and(|objection| objection.locked_until.is_some())
    }

    /// The label and the value of the page's line on registration, unless the verdict or the list of methods says the same.
    pub fn registration_row(&self) -> Option<(MessageKey, MessageKey)> {
        use PersonRegistration::{NotRegistered, OtherMethods, Outdated, Registered};
        let methods = |value| Some((MessageKey("user-methods"), value));
        match (self.policy.registers_questions(), self.registration) {
            (false, NotRegistered) if !self.credentials.is_empty() => None,
            (_, NotRegistered)
                if self.verdict.text == ResetVerdict::from(ResetObstacle::NotRegistered).text =>
            {
                None
            }
            (_, Registered | Outdated | OtherMethods) if !self.ability.is_registered => {
                methods(MessageKey("registered-too-few"))
                    .filter(|_| self.verdict.obstacle != Some(ResetObstacle::TooFewMethods))
            }
            // A code by email needs no registration.
            (_, NotRegistered | OtherMethods)
                if self.ability.is_registered && self.credentials.is_empty() =>
            {
                methods(MessageKey("not-registered"))
            }
            (_, NotRegistered) if self.ability.is_registered => None,
            (true, registration) => Some((MessageKey("fact-questions"), registration.message_key())),
            (false, OtherMethods) => None,
            (false, registration) => methods(registration.message_key()),
        }
    }

    /// Whether an operator who sets a password may get a response for the caller's computer.
    pub fn can_reset_offline(&self) -> bool {
        self.policy.helpdesk.offline && self.config.general.offline_domain().is_some()
    }

    /// Whether the operator may verify the caller in another way now.
    pub fn offers_manual_verification(&self) -> bool {
        !self.caller.allows_tasks()
            && caller::allows_manual_verification(&self.policy.helpdesk, self.is_privileged())
    }

    /// Whether another way needs a second person.
    pub fn needs_approval(&self) -> bool {
        !self.policy.safeguards.approvers.is_empty()
    }

    pub fn is_approval_pending(&self) -> bool {
        self.approval.as_ref().is_some_and(OwnApproval::is_pending)
    }

    /// Whether the operator acts on a second person's approval.
    pub fn is_approved(&self) -> bool {
        self.approval.as_ref().is_some_and(OwnApproval::is_approved)
    }

    /// Whether only the lock keeps questions or methods from verifying the caller.
    pub fn is_blocked_by_lock(&self) -> bool {
        let has_method = match self.caller {
            CallerStatus::Unverified(_) => true,
            CallerStatus::NoQuestions => {
                self.policy.caller_factors().next().is_some() || self.policy.verifies_by_number()
            }
            CallerStatus::VerificationNotRequired
            | CallerStatus::Verified(_)
            | CallerStatus::AnswersRevealed(_) => false,
        };
        has_method && self.caller_locked_until.is_some()
    }

    /// Whether the task may be done for this user at all, once the caller is verified.
    pub(super) fn check_allowed(
        &self,
        task: HelpdeskTask,
        workflow_id: Option<WorkflowId>,
    ) -> Result<(), AppError> {
        self.ensure_not_own_account()?;
        if self.is_privileged() && !(task == HelpdeskTask::UnlockProfile && self.is_realm_operator) {
            return forbidden(self.privileged_refusal());
        }
        if !self.policy.helpdesk.permits(task, workflow_id) {
            return forbidden(MessageKey("policy-forbids"));
        }
        if task == HelpdeskTask::ResetPassword && !self.may_get_password {
            return forbidden(MessageKey("smart-card-only"));
        }
        if let Some(reason) = self.disabled_refusal(task) {
            return forbidden(reason).map_err(|error| AppError { is_permanent: true, ..error });
        }
        if task == HelpdeskTask::ResetPassword {
            notify::ensure_notifiable(
                &self.config,
                &self.policy,
                self.policy.notices,
                self.has_notice_address,
            )?;
        }
        Ok(())
    }

    /// Why the directory would refuse the task for a disabled account.
    fn disabled_refusal(&self, task: HelpdeskTask) -> Option<MessageKey> {
        use HelpdeskTask::{EnableAccount, ResetPassword};
        if self.obstacles.is_disabled_by_filter && matches!(task, EnableAccount | ResetPassword) {
            return Some(MessageKey("disabled-by-filter"));
        }
        (task == ResetPassword && self.obstacles.refuses_reset).then_some(MessageKey("reset-needs-enabling"))
    }

    /// Operators cannot reset the passwords of such users, so that none gains more rights or acts as another.
    pub fn is_privileged(&self) -> bool {
        self.is_own_account || self.standing.may_be_privileged()
    }

    pub(super) fn privileged_refusal(&self) -> MessageKey {
        if self.is_own_account || self.standing.is_staff() {
            MessageKey("staff-not-helped")
        } else if self.standing.is_unknown() {
            MessageKey("standing-unknown")
        } else {
            MessageKey("protected-not-helped")
        }
    }

    pub(super) fn ensure_not_own_account(&self) -> Result<(), AppError> {
        if self.is_own_account { forbidden(MessageKey("own-account")) } else { Ok(()) }
    }

    /// Whether the page offers the task: it is allowed and would change something.
    pub fn offers(&self, task: HelpdeskTask) -> bool {
        self.is_effective(task) && self.authorize(task, None).is_ok()
    }

    /// A controller that the node does not ask may hold a lock, so the unlock has a button although none is seen.
    pub fn offers_button(&self, task: HelpdeskTask) -> bool {
        let stands_for_clearing = task == HelpdeskTask::UnlockProfile
            && (self.has_clearable_objection()
                || self.approved_terms().is_some_and(|terms| terms.clear_objection));
        (task == HelpdeskTask::UnlockAccount || self.is_effective(task))
            && !stands_for_clearing
            && self.authorize(task, None).is_ok()
    }

    /// Why the directory may refuse the right password of an active account.
    pub fn logon_limits(&self) -> Vec<MessageKey> {
        let limits = [
            (self.obstacles.has_workstation_limit, MessageKey("account-limit-computers")),
            (self.obstacles.has_hour_limit, MessageKey("account-limit-hours")),
            (self.obstacles.is_kerberos_only, MessageKey("account-limit-kerberos")),
        ];
        limits.into_iter().filter_map(|(holds, text)| holds.then_some(text)).collect()
    }

    pub fn can_force_change(&self) -> bool {
        self.may_change_password && self.may_enforce_change
    }

    /// Whether the task would change something, and the directory can do it.
    pub(super) fn is_effective(&self, task: HelpdeskTask) -> bool {
        self.is_applicable(task) && (task != HelpdeskTask::ForceChange || self.can_force_change())
    }

    /// The workflows that the page offers: all tasks are allowed, and at least one would change something.
    pub fn offered_workflows(&self) -> impl Iterator<Item = &HelpdeskWorkflow> {
        self.policy.helpdesk.workflows.iter().filter(|workflow| {
            let is_allowed = |task| {
                let is_usable = task != HelpdeskTask::AssignPasscode || self.policy.accepts_passcodes();
                is_usable && self.authorize(task, Some(workflow.id)).is_ok()
            };
            workflow.tasks.iter().all(is_allowed) && workflow.tasks.iter().any(|task| self.is_effective(task))
        })
    }

    /// Whether the task would change something.
    pub fn is_applicable(&self, task: HelpdeskTask) -> bool {
        let AccountStatus { locked, disabled, must_change_password, .. } = self.record.status;
        match task {
            HelpdeskTask::UnlockProfile => self.any_lock_until.is_some(),
            HelpdeskTask::AssignPasscode => self.policy.accepts_passcodes(),
            HelpdeskTask::EnforceUpdate => self.can_enforce_update,
            HelpdeskTask::ResetPassword => true,
            HelpdeskTask::ForceChange => !must_change_password,
            HelpdeskTask::UnlockAccount => locked,
            HelpdeskTask::EnableAccount => disabled,
            HelpdeskTask::RemoveMethod => !self.credentials.is_empty() || !self.disputed_profile().is_empty(),
            HelpdeskTask::SendFirstPasswordLink => self.new_until.is_some(),
        }
    }

    /// The rules for a new password, in words for the operator.
    pub fn rule_texts(&self, texts: &Texts) -> Vec<RuleText> {
        self.rules
            .as_ref()
            .map(|rules| rules.for_audience(RulesAudience::Operator).lines(true, texts))
            .unwrap_or_default()
    }

    /// The list that the user reads at a change, for the operator to read out. Empty if the operator may not set a password.
    pub async fn change_rule_texts(&self, context: &OperatorContext) -> Vec<RuleText> {
        let Some(rules) = &self.rules else { return Vec::new() };
        let ports = &context.app.ports;
        let mut rules = rules.for_audience(RulesAudience::ChangingUser).with_history_and_age(ports).await;
        // The rules for a temporary password leave out the connected systems.
        if self.system_accounts.is_empty() {
            let lookup =
                connected_systems::find_accounts(ports, &self.config, &self.policy, &self.record.user);
            let accounts = tokio::time::timeout(SYSTEMS_TIMEOUT, Box::pin(lookup)).await.unwrap_or_default();
            rules.tighten(accounts.iter().filter_map(SystemAccount::rules));
        }
        rules.lines(false, &context.texts)
    }

    /// The names of [`Self::methods_off`].
    pub fn disabled_method_names(&self, texts: &Texts) -> String {
        let name = |method: &GuessableMethod| match method {
            GuessableMethod::Password => MessageKey("label-password"),
            GuessableMethod::Questions => MessageKey("fact-questions"),
            GuessableMethod::EmailCode => MessageKey("off-email-code"),
            GuessableMethod::App => credentials::title(CredentialKind::App),
            GuessableMethod::Radius => MessageKey("off-radius"),
            GuessableMethod::Provider => MessageKey("off-provider"),
            GuessableMethod::ShortPasscode => MessageKey("passcode"),
        };
        self.methods_off.iter().map(|method| texts.text(name(method).0)).collect::<Vec<_>>().join(", ")
    }
}

fn forbidden(reason: MessageKey) -> Result<(), AppError> {
    Err(AppError::new(ErrorCode::Forbidden).with_message(reason))
}

impl OperatorContext {
    /// The note for the audit: the user, the operator, and any program and ticket.
    pub fn audit_note(&self, user: &PersonStatus) -> String {
        let note = AuditNote::task(&user.name, &self.staff.display_name, self.visitor.origin().via);
        with_ticket(&note, user.ticket_number.as_deref())
    }
}

/// A method that can verify this caller.
#[derive(Clone, Serialize)]
pub struct MethodOption {
    pub method: Factor,
    pub label: String,
}

/// The rows that a user's page shows at first.
pub const DEFAULT_HISTORY_ROWS: usize = 15;

pub(super) fn caller_pair(context: &OperatorContext, user: &PersonStatus) -> OperatorCallerPair {
    OperatorCallerPair { operator: context.staff.subject, person: user.subject, policy: user.policy.id }
}

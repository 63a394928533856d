//! The progress of one run of a workflow. The browser carries it in a sealed cookie.

use std::collections::BTreeSet;

use super::DeliveredPassword;
use super::unlock::UnlockOutcome;
use super::values::RunValues;
use crate::attempt::AttemptIds;
use crate::error::AppError;
use crate::error::field_errors::RejectedForm;
use crate::locale::MessageKey;
use crate::offline::OfflineChallenge;
use crate::ports::Ports;
use crate::visitor::session::{BrowserId, MAX_PLAINTEXT_LEN, SealedCookie, SealedRun, worst_case_len};
use crate::visitor::{FormData, csrf};
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::revocation::{PasswordDate, RevocationMark};
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::email::EmailAddress;
use passquorum_domain::policy::workflow::{Factor, MethodStrength, RegistrableMethod, WorkflowKind};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{
    ExchangeId, KeyedHash, PolicyId, RequestId, Revision, TicketId, WorkflowId,
};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::Uuid;
use zeroize::Zeroizing;

/// The text for a run that expired because its user did not continue in time.
const IDLE_TIMEOUT_MESSAGE: MessageKey = MessageKey("task-left-alone");

/// The user of a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RunSubject {
    User {
        user: UserRef,
        /// The key of the user's counters and tickets.
        hash: KeyedHash,
        /// None if a node of feature level 7 wrote the cookie.
        #[serde(default)]
        basis: Option<ProofBasis>,
    },
    /// A name without a user whom a policy serves. Its run looks like any other, but never passes a proof.
    #[serde(rename = "Nobody")]
    Decoy {
        /// The key of the name's counter.
        hash: KeyedHash,
    },
}

impl RunSubject {
    pub fn hash(&self) -> KeyedHash {
        match self {
            Self::User { hash, .. } | Self::Decoy { hash } => *hash,
        }
    }
}

/// Where the configuration has the activities with which the run started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct WorkflowRevision {
    pub revision: Revision,
    pub workflow: WorkflowId,
}

/// The progress of one run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunProgress {
    /// Random for each run. Its tickets derive from it.
    pub run: Uuid,
    pub expires: Timestamp,
    pub policy: PolicyId,
    pub kind: WorkflowKind,
    /// The workflow's name when the run started.
    pub name: String,
    /// Its activities when the run started.
    #[serde(flatten)]
    pub plan: Option<WorkflowRevision>,
    pub subject: RunSubject,
    /// The typed name, shortened. Pages show it.
    #[serde(rename = "typed")]
    pub login_name: String,
    /// The index of the present activity.
    pub position: usize,
    /// The number of tickets that were used.
    #[serde(rename = "tickets")]
    pub tickets_used: u32,
    /// Set when the run is over.
    #[serde(rename = "ending")]
    pub outcome: Option<RunOutcome>,
    /// The user's preferred language. Emails are written in it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// Whether the user must choose new security questions before any other change.
    #[serde(rename = "update", default, skip_serializing_if = "std::ops::Not::not")]
    pub must_update_questions: bool,
    /// Whether the user has shown or registered a factor.
    #[serde(default, rename = "shown", skip_serializing_if = "std::ops::Not::not")]
    pub has_factor: bool,
    /// Whether one of these was a passkey.
    #[serde(default, rename = "key", skip_serializing_if = "std::ops::Not::not")]
    pub has_passkey: bool,
    /// The methods that the user has passed.
    #[serde(default, rename = "by", skip_serializing_if = "BTreeSet::is_empty")]
    pub methods: BTreeSet<MethodId>,
    /// Whether the run has added a credential.
    #[serde(default, rename = "new", skip_serializing_if = "std::ops::Not::not")]
    pub has_registered: bool,
    /// The hash of the operator's number, if the run began with one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub number: Option<KeyedHash>,
    /// Whether the run began outside, where its policy needs more methods. It needs them wherever it continues.
    #[serde(default, rename = "out", skip_serializing_if = "std::ops::Not::not")]
    pub has_outside_rules: bool,
    /// The place in the present activity, if that has more than one page.
    #[serde(rename = "within", default, skip_serializing_if = "ActivityState::is_start")]
    pub activity_state: ActivityState,
    /// The indexes of skipped activities.
    #[serde(rename = "left_out", default, skip_serializing_if = "Vec::is_empty")]
    pub skipped: Vec<usize>,
    /// The values that custom activities store for later ones.
    #[serde(default, skip_serializing_if = "RunValues::is_empty")]
    pub values: RunValues,
    /// What the user's computer shows, if the run began as an offline reset.
    #[serde(default, rename = "pc", skip_serializing_if = "Option::is_none")]
    pub offline: Option<OfflineChallenge>,
    /// The hash of the link, if the run began with one for a first password.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<KeyedHash>,
    /// Set if the run's new password is for connected systems too.
    #[serde(default, rename = "cs", skip_serializing_if = "Option::is_none")]
    pub delivered: Option<DeliveredPassword>,
    /// Set if the run asks for one method and a consent instead of its workflow's steps.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consent: Option<ConsentPurpose>,
    /// The subject that the typed name would have without an account. The visitor sees its counters until they pass a proof.
    #[serde(default, rename = "nk", skip_serializing_if = "Option::is_none")]
    pub name_key: Option<KeyedHash>,
    /// Until when the domain may accept a replaced password, if it could not tell whether this run's password is the current one.
    #[serde(default, rename = "pd", skip_serializing_if = "Option::is_none")]
    pub password_doubted_until: Option<Timestamp>,
    /// A step that the workflow lacks, and its index.
    #[serde(default, rename = "ap", skip_serializing_if = "Option::is_none")]
    pub added_proof: Option<(usize, AddedProof)>,
    #[serde(default, rename = "u", skip_serializing_if = "Option::is_none")]
    pub unlock: Option<UnlockOutcome>,
    /// A node that has applied it knows all that the run has done.
    #[serde(default, rename = "c", skip_serializing_if = "Option::is_none")]
    pub last_commit: Option<Uuid>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ConsentPurpose {
    /// The user confirms that they have called the helpdesk.
    Call,
    /// A manager decides a request for approval.
    Approval,
    /// A manager or deputy gets a passcode for another user.
    Vouching,
}

/// The place of a run in an activity with more than one page.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ActivityState {
    /// The index of the chosen method.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub method: Option<u8>,
    /// Whether a code was sent by email.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub code_sent: bool,
    /// The address to which the code went, if the code is to confirm it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<EmailAddress>,
    /// The offered methods that the user has passed, one bit for each place.
    #[serde(rename = "passed", default, skip_serializing_if = "is_zero")]
    pub passed_methods: u16,
    /// The exchange with an outside service that the page is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pending: Option<ExchangeId>,
    /// Where the user went from the overview of their methods.
    #[serde(rename = "detour", default, skip_serializing_if = "Option::is_none")]
    pub nested_dialogue: Option<NestedDialogue>,
    /// Whether the user returned to that overview with a new credential.
    #[serde(rename = "added", default, skip_serializing_if = "std::ops::Not::not")]
    pub credential_added: bool,
    /// The number of submitted forms with errors. It makes the id of each form unique, so that none is processed twice.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub tries: u32,
    /// The errors in the last form.
    #[serde(rename = "wrong", default, skip_serializing_if = "Option::is_none")]
    pub rejected_form: Option<RejectedForm>,
    /// The user for whom a voucher has got a passcode.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub vouched: Option<UserRef>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum NestedDialogue {
    /// The user shows a credential before they change any.
    Confirm(Factor),
    Register(RegistrableMethod),
}

fn is_zero<N: Default + PartialEq>(number: &N) -> bool {
    *number == N::default()
}

impl ActivityState {
    /// The activity's first page again, under a new marker.
    pub(crate) fn restarted(&self) -> Self {
        Self { tries: self.tries.saturating_add(1), ..Self::default() }
    }

    fn is_start(&self) -> bool {
        *self == Self::default()
    }
}

/// The purpose of a step's ticket.
#[derive(Debug, Clone, Copy)]
pub enum TicketPurpose {
    /// The step's own change.
    Change,
    /// A command that runs before that change.
    PreExecute,
}

impl RunProgress {
    /// A run that begins now. The caller names its task.
    pub(crate) fn new(
        ports: &Ports,
        config: &RealmConfig,
        policy: PolicyId,
        subject: RunSubject,
        login_name: &str,
    ) -> Self {
        Self {
            run: random_uuid(&*ports.entropy),
            expires: ports.now().plus(config.general.session),
            policy,
            kind: WorkflowKind::Custom,
            name: String::new(),
            plan: None,
            subject,
            login_name: login_name.chars().take(64).collect(),
            position: 0,
            tickets_used: 0,
            outcome: None,
            language: None,
            must_update_questions: false,
            has_factor: false,
            has_passkey: false,
            methods: BTreeSet::new(),
            has_registered: false,
            number: None,
            has_outside_rules: false,
            activity_state: ActivityState::default(),
            skipped: Vec::new(),
            values: RunValues::default(),
            offline: None,
            link: None,
            consent: None,
            name_key: None,
            password_doubted_until: None,
            added_proof: None,
            unlock: None,
            last_commit: None,
            delivered: None,
        }
    }

    /// Opens the progress from a browser. Fails if it belongs to another browser, is damaged or has expired.
    pub fn open(ports: &Ports, browser: BrowserId, run: &SealedRun) -> Result<Self, AppError> {
        Self::open_with_deadline(ports, browser, run).map(|(progress, _)| progress)
    }

    /// The same, with the latest time for the next step.
    pub(crate) fn open_with_deadline(
        ports: &Ports,
        browser: BrowserId,
        run: &SealedRun,
    ) -> Result<(Self, Timestamp), AppError> {
        let expired = || AppError::new(ErrorCode::SessionExpired);
        let (until, progress): (_, Self) =
            SealedCookie::Progress.open_ignoring_expiry(ports, browser, &run.0).ok_or_else(expired)?;
        let now = ports.now();
        if now < until {
            Ok((progress, until))
        } else if now < progress.expires {
            Err(expired().with_message(IDLE_TIMEOUT_MESSAGE))
        } else {
            Err(expired())
        }
    }

    /// Seals the progress for this browser. `until` is the latest time for the next step.
    pub fn seal(&self, ports: &Ports, browser: BrowserId, until: Timestamp) -> Result<SealedRun, AppError> {
        SealedCookie::Progress.seal_hiding_length(ports, browser, until, self, &self.subject).map(SealedRun)
    }

    /// The strength of the best method that the user has shown.
    pub(crate) fn strength(&self) -> MethodStrength {
        match (self.has_passkey, self.has_factor) {
            (true, _) => MethodStrength::PhishingResistant,
            (false, true) => MethodStrength::Strong,
            (false, false) => MethodStrength::Basic,
        }
    }

    /// The progress after the user has passed a method of this strength, or has registered one.
    pub(crate) fn with_method(&self, strength: MethodStrength, passed: Option<&MethodId>) -> Self {
        let best = self.strength().max(strength);
        Self {
            methods: self.methods.iter().chain(passed).cloned().collect(),
            has_registered: self.has_registered || (strength >= MethodStrength::Strong && passed.is_none()),
            has_factor: best >= MethodStrength::Strong,
            has_passkey: best == MethodStrength::PhishingResistant,
            ..self.clone()
        }
    }

    /// The id under which the realm remembers that the run is finished. Under [`Self::session_id`], its last page would be refused too.
    pub(crate) fn finish_id(&self, ports: &Ports) -> Result<SessionId, AppError> {
        Ok(SessionId(KeyedHash(self.derive_bytes(ports, "finish", 0)?)))
    }

    /// The id of the request by which this form ends the run in this way. The cluster remembers it until the run expires.
    pub(super) fn finish_request_id(
        &self,
        ports: &Ports,
        form: &FormData,
        outcome: RunOutcome,
    ) -> Result<RequestId, AppError> {
        let fields: Vec<_> = form.iter().filter(|(name, _)| *name != csrf::TOKEN_FIELD).collect();
        let input = ("passquorum run finishes", self.run, self.tickets_used, outcome, fields);
        let data = Zeroizing::new(serde_json::to_vec(&input).map_err(AppError::internal)?);
        let KeyedHash(hash) = ports.vault.keyed_hash(KeyPurpose::Session, &data)?;
        Ok(RequestId::internal(self.expires, uuid_from_hash(hash)?))
    }

    /// The id under which the realm remembers that the run has ended.
    pub fn session_id(&self, ports: &Ports) -> Result<SessionId, AppError> {
        Ok(SessionId(KeyedHash(self.derive_bytes(ports, "end", 0)?)))
    }

    /// The name under which the realm keeps the run's response for a computer.
    pub fn offline_response_key(&self, ports: &Ports) -> Result<KeyedHash, AppError> {
        self.derive_bytes(ports, "response", 0).map(KeyedHash)
    }

    /// The id of the request that uses up a code at this state of the run. A repeated form has the same id and gets the same answer;
    /// no other run has it. It starts with the end of the run, so the cluster remembers it that long.
    pub fn spend_request_id(&self, ports: &Ports, code: KeyedHash) -> Result<RequestId, AppError> {
        let state = format!("passquorum run {} spends {} {} ", self.run, self.position, self.tickets_used);
        let data = [state.as_bytes(), &code.0].concat();
        let KeyedHash(hash) = ports.vault.keyed_hash(KeyPurpose::Session, &data)?;
        Ok(RequestId::internal(self.expires, uuid_from_hash(hash)?))
    }

    /// The run's link, and the id of the request that uses it up.
    pub(crate) fn link_redemption(&self, ports: &Ports) -> Result<Option<(KeyedHash, RequestId)>, AppError> {
        let request =
            RequestId::internal(self.expires, uuid_from_hash(self.derive_bytes(ports, "link", 0)?)?);
        Ok(self.link.map(|link| (link, request)))
    }

    /// The ids of an attempt with these typed values at this state of the run. A repetition of the same form, at any node, has the
    /// same ids. Other values give other ids.
    pub fn attempt_ids<'t>(
        &self,
        ports: &Ports,
        inputs: impl IntoIterator<Item = &'t str>,
    ) -> Result<AttemptIds, AppError> {
        let position = self.position;
        let tickets = self.tickets_used;
        let tries = self.activity_state.tries;
        let state = format!("passquorum run {} tries at {position} {tickets} {tries}\n", self.run);
        // Typed values contain no control characters, so one value cannot look like two.
        let inputs = Zeroizing::new(inputs.into_iter().collect::<Vec<_>>().join("\n"));
        let data = Zeroizing::new([state.as_bytes(), inputs.as_bytes()].concat());
        let KeyedHash(hash) = ports.vault.keyed_hash(KeyPurpose::Session, &data)?;
        AttemptIds::from_hash_until(self.expires, hash)
    }

    /// The same step after a form with errors.
    pub fn with_next_try(mut self) -> Self {
        self.activity_state.tries = self.activity_state.tries.saturating_add(1);
        self
    }

    /// Adds the errors of the last form. Returns none if the cookie has no room for them. One that `may_grow` has more.
    pub fn with_rejected_form(&self, rejected: RejectedForm, may_grow: bool) -> Option<Self> {
        let mut updated = self.clone();
        updated.activity_state.rejected_form = Some(rejected);
        let max_len = if may_grow { MAX_PLAINTEXT_LEN } else { SealedCookie::Progress.padded_len() };
        (worst_case_len(&(updated.expires, &updated), &updated.subject).ok()? <= max_len).then_some(updated)
    }

    /// The progress after a ticket was used. The next try gets another one.
    pub fn with_next_ticket(mut self) -> Self {
        self.tickets_used = self.tickets_used.saturating_add(1);
        self
    }

    /// The ticket for this state of the run and this purpose. The same state always gives the same ticket, which the log opens only once.
    pub fn ticket_id(&self, ports: &Ports, purpose: TicketPurpose) -> Result<TicketId, AppError> {
        let label = match purpose {
            TicketPurpose::Change => "ticket",
            TicketPurpose::PreExecute => "ticket to ask first",
        };
        Ok(TicketId(uuid_from_hash(self.derive_bytes(ports, label, self.tickets_used)?)?))
    }

    /// Bytes that depend only on the run, the purpose and the number. Without the realm key they are unpredictable.
    pub fn derive_bytes(&self, ports: &Ports, purpose: &str, number: u32) -> Result<[u8; 32], AppError> {
        let data = format!("passquorum run {} {purpose} {number}", self.run);
        Ok(ports.vault.keyed_hash(KeyPurpose::Session, data.as_bytes())?.0)
    }

    /// The id of the present step in its form. So a form of another step or run is recognised.
    pub fn step_marker(&self) -> String {
        let method = self.activity_state.method.map(|index| format!("-{index}")).unwrap_or_default();
        let code = if self.activity_state.code_sent { "-code" } else { "" };
        let tries = if self.activity_state.tries == 0 {
            String::new()
        } else {
            format!(".{}", self.activity_state.tries)
        };
        format!("{}-{}{method}{code}{tries}", self.run_marker(), self.position)
    }

    /// The part of the marker that names the run.
    fn run_marker(&self) -> String {
        format!("{:.8}", self.run.simple().to_string())
    }

    /// Whether a form's marker names another run.
    pub fn is_foreign_marker(&self, marker: &str) -> bool {
        marker.split_once('-').is_some_and(|(run, _)| run != self.run_marker())
    }
}

fn uuid_from_hash(hash: [u8; 32]) -> Result<Uuid, AppError> {
    let (first, _) = hash.split_at(16);
    let first = first.try_into().map_err(AppError::internal)?;
    Ok(uuid::Builder::from_random_bytes(first).into_uuid())
}

/// A user's account when their run began. The names are short, since a cookie carries them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProofBasis {
    #[serde(rename = "r")]
    pub revocation: RevocationMark,
    #[serde(rename = "p")]
    pub password: PasswordDate,
    #[serde(rename = "d")]
    pub is_disabled: bool,
    /// Whether the user was known not to be privileged.
    #[serde(default, rename = "o", skip_serializing_if = "std::ops::Not::not")]
    pub is_ordinary: bool,
}

impl ProofBasis {
    pub fn new(revocation: RevocationMark, record: &UserRecord) -> Self {
        Self {
            revocation,
            password: PasswordDate { set: record.password_set },
            is_disabled: record.status.is_closed(),
            is_ordinary: false,
        }
    }
}

/// How a run ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RunOutcome {
    Done,
    /// The directory got the change but did not answer.
    Unknown,
    /// There was nothing to change in the last step.
    Needless,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AddedProof {
    #[serde(rename = "c")]
    Contact,
    /// With the hash of the passcode, which the run has shown and not yet spent.
    BeforeCode(KeyedHash),
    /// Later steps need the room in the cookie.
    #[serde(rename = "s")]
    BeforeSpentCode,
}

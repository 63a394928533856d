//! The only code that changes the state. It is total and deterministic, and refuses by outcome, never by panic.

mod absence;
mod access;
mod allowance;
mod approval;
mod attempt;
mod backups;
mod basis;
mod bulk_task;
mod ca_rotation;
mod call;
mod clocks;
mod config;
mod contact;
mod credential;
mod daily_task;
mod deduplication;
mod directory_check;
mod drill;
mod email;
mod epoch;
mod exchange;
mod grant;
mod id_owner;
mod invitation;
mod keys;
mod known_objects;
mod label;
mod level;
mod link_limit;
mod method_attempt;
mod named_attempt;
mod node;
mod objection;
mod offline;
mod passcode;
mod passkey_domain;
mod password;
mod person;
mod placement;
mod promised_emails;
mod radius;
mod recent_events;
mod recovered_codes;
mod removal;
mod retention;
mod revocation;
mod sequence;
mod session;
mod suspension;
mod sweep;
mod ticket;
mod user_marks;
mod vouching;
mod webhook;

pub use epoch::{ApiTokenHandling, EpochError, FirstNode, NewEpoch, UserLosses};
pub use recovered_codes::RecoveryCodeHandling;

use crate::authentication::email_code::EmailCode;
use crate::config::{InvalidField, ValidationRules};
#[cfg(feature = "planted")]
use crate::planted::{self, PlantedBug};
use crate::state::audit::{Actor, AuditEvent, AuditRecord};
use crate::state::command::{Action, Command};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::{CellKey, RealmState, TrackedState};
use crate::types::document::JsonDocument;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{KeyedHash, NodeId, RequestId};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;

/// How many audit records stay in the state.
pub const AUDIT_WINDOW: u64 = 10_000;

/// The maximum number of problems in a stored refusal, so that its size does not grow with the change.
const MAX_PROBLEMS: usize = 100;

/// The result of applying one command.
#[derive(Debug)]
pub struct ApplyResult {
    /// What the cluster answers.
    pub outcome: CommandOutcome,
    /// The cells that changed; storage writes the current content of each, or removes it.
    pub touched: Vec<CellKey>,
}

/// The state while a command is applied. Writes the audit.
struct ApplyContext<'a> {
    state: TrackedState<'a>,
    at: Timestamp,
    actor: Actor,
    detail: Option<Sealed>,
}

impl RealmState {
    /// Applies a committed command.
    pub fn apply(&mut self, command: Command) -> ApplyResult {
        let Command { request, at, actor, detail, action } = command;
        #[cfg(feature = "planted")]
        let at = if planted::is_active(PlantedBug::ApplyReadsClock) { planted::clock() } else { at };
        let mut context = ApplyContext { state: TrackedState::new(self), at, actor, detail };
        context.handle_clock_rollback();
        let outcome = context.apply_request(request, action);
        ApplyResult { outcome, touched: context.state.into_touched() }
    }
}

impl<'a> ApplyContext<'a> {
    /// For a change outside the log, before an epoch's first node starts.
    fn offline(state: &'a mut RealmState, founder: NodeId, at: Timestamp) -> Self {
        Self { state: TrackedState::new(state), at, actor: Actor::LocalOperator(founder), detail: None }
    }

    fn apply_request(&mut self, request: RequestId, action: Action) -> CommandOutcome {
        if let Some(outcome) = self.state.replay_outcome(request, self.at) {
            return outcome;
        }
        let is_audited = action.is_audited();
        let outcome = self.apply_action(action);
        if let Err(rejection) = &outcome
            && is_audited
            && !self.is_already_audited(rejection)
        {
            self.audit(AuditEvent::Refused(rejection.clone()), None);
        }
        self.store_outcome(request, &outcome);
        outcome
    }

    fn apply_action(&mut self, action: Action) -> CommandOutcome {
        if self.state.realm.is_none() && !matches!(action, Action::CreateRealm(_)) {
            return Err(Rejection::NoRealm);
        }
        match action {
            Action::CreateRealm(new) => self.create_realm(*new),
            Action::CreateJoinToken(token) => self.create_join_token(token),
            Action::AdmitNode(admit) => self.admit_node(*admit),
            Action::SetNodeRole(id, role) => self.set_node_role(id, role),
            Action::RemoveNode(id) => self.remove_node(id),
            Action::BeginRemoval(id) => self.begin_removal(id),
            Action::MoveNode(id, cluster_address) => self.move_node(id, cluster_address),
            Action::PlaceNode(id, change) => self.place_node(id, change),
            Action::SetSiteUrl { node, seen, url } => self.set_site_url(node, &seen, url),
            Action::CreateReplacement { token, replaces } => self.create_replacement(token, replaces),
            Action::CertifyNode { node, until } => self.certify_node(node, until),
            Action::BeginRotation(wraps) => self.begin_rotation(wraps),
            Action::ConfirmKey { node, generation } => self.confirm_key(node, generation),
            Action::Reseal { old, new } => self.reseal(&old, &new),
            Action::RetireKey { generation, wraps } => self.retire_key(generation, wraps),
            Action::RotateCa(change) => self.apply_ca_change(change),
            Action::CreateApiToken(token) => self.create_api_token(token),
            Action::RevokeApiToken(id) => self.revoke_api_token(id),
            Action::ChangeConfig { base, change }
            | Action::EditConfig { base, change: JsonDocument(change) } => self.change_config(base, change),
            Action::CountAttempt { attempt, target, policy } => self.count_attempt(attempt, target, policy),
            Action::DecideAttempt { attempt, target, right: is_correct } => {
                self.decide_attempt(attempt, target, is_correct)
            }
            Action::CountMethodAttempt(attempt) => self.count_method_attempt(&attempt),
            Action::DecideMethodAttempt { attempt, right: is_correct } => {
                self.decide_method_attempt(&attempt, is_correct)
            }
            Action::RememberBrowser { subject, browser, methods } => {
                self.remember_browser(subject, browser, methods);
                Ok(CommandEffect::Done)
            }
            Action::TakeBackAttempts { source, attempts } => self.refund_attempts(source, &attempts),
            Action::Object(objection) => self.record_objection(*objection),
            Action::LiftLock(subject) => self.lift_lock(subject),
            Action::OpenTicket { ticket, subject, kind, node, life: lifetime } => {
                self.open_ticket(ticket, subject, kind, node, lifetime)
            }
            Action::CloseTicket { ticket, result } => self.close_ticket(ticket, result),
            Action::Call(subject, step) => self.apply_call_step(subject, step),
            Action::Trust(subject, change) => self.apply_trust_change(subject, *change),
            Action::TrackObject(connection, name, change) => self.track_object(connection, name, change.0),
            Action::Sweep => self.sweep(),
            Action::PutLabel { key, value, condition } => self.put_label(key, value, condition),
            Action::RemoveLabel { key, condition } => self.remove_label(key, condition),
            Action::AssignPasscode { subject, secret, life: lifetime } => {
                self.assign_passcode(subject, secret, lifetime, None)
            }
            Action::IssuePasscode { subject, secret, life: lifetime, password } => {
                self.assign_passcode(subject, secret, lifetime, Some(password))
            }
            Action::IssueHelpdeskPasscode(passcode) => self.issue_helpdesk_passcode(*passcode),
            Action::IssueFirstPasswordLink(link) => self.issue_first_password_link(*link),
            Action::IssueLimitedLink(link) => self.issue_limited_link(*link),
            Action::WithdrawPasscode(subject) => {
                self.withdraw_passcode(subject);
                self.withdraw_spared_approval(subject);
                Ok(CommandEffect::Done)
            }
            Action::RevokeProofs { subject, by: run } => {
                self.revoke_proofs(subject, run);
                Ok(CommandEffect::Done)
            }
            Action::FinishRun { run, until } => {
                self.mark_session_ended(run, until);
                Ok(CommandEffect::Done)
            }
            Action::StoreCookie { id, cookie } => self.store_cookie(id, cookie),
            Action::NoteRadiusServer { address, fails_open } => {
                self.record_radius_status(address, fails_open)
            }
            Action::SpendPasscode { subject, secret } => self.spend_passcode(subject, secret),
            Action::RaiseLevel { from, to, confirmed_nodes } => self.raise_level(from, to, &confirmed_nodes),
            Action::QueueMail { id, subject, content, not_after } => {
                self.queue_email(id, subject, content, not_after)
            }
            Action::WithEmails(action, emails) => self.apply_with_emails(action.0, emails),
            Action::QueuePromisedEmails(emails) => {
                self.queue_promised_emails(emails, None);
                Ok(CommandEffect::Done)
            }
            Action::ClaimMail { id, claim } => self.claim_email(id, claim),
            Action::CloseMail { id, result } => self.close_email(id, result),
            Action::SendMailCode(new) => self.send_email_code(new.subject, *new),
            Action::SpendMailCode { subject, secret } => self.spend_email_code(subject, subject, secret),
            Action::SendMailCodeAfterProof(new) => {
                self.send_email_code(EmailCode::key_after_proof(new.subject), *new)
            }
            Action::SpendMailCodeAfterProof { subject, secret } => {
                self.spend_email_code(EmailCode::key_after_proof(subject), subject, secret)
            }
            Action::TurnOffNotifications { subject, events } => self.disable_notifications(subject, events),
            Action::DailyTask { task, step } => self.apply_task_step(task, step),
            Action::MoveWebhook { webhook, from, step } => self.advance_webhook(webhook, from, step),
            Action::SealWebhookPath(path) => self.seal_webhook_path(&path),
            Action::Sequence(sequence) => self.apply_sequence(sequence.0),
            Action::Drill(step) => self.apply_drill_step(step),
            Action::Contact(change) => self.apply_contact_change(change),
            Action::CheckDirectory(connection, result) => self.record_directory_check(connection, result),
            Action::EndSession { session, site, subject, until } => {
                self.end_session(session, site, subject, until)
            }
            Action::RevokeJoinToken(id) => self.revoke_join_token(id),
            Action::NoteTokenUse(id) => self.record_token_use(id),
            Action::PutOffMail { id, error, prolonged } => self.defer_email(id, error, prolonged),
            Action::ReleaseMail(id) => self.release_email(id),
            Action::AddCredential { subject, credential } => self.add_credential(subject, credential, None),
            Action::RemoveCredential { subject, id } => self.remove_credential(subject, id, None),
            Action::ChangeCredential { subject, by: run, change, emails } => {
                self.change_credential(subject, run, change, emails)
            }
            Action::UseCredential { subject, id, used } => self.use_credential(subject, id, used),
            Action::ResealCredentials(resealed) => self.reseal_credentials(resealed),
            Action::BeginExchange { subject, id, kind, life: lifetime } => {
                self.begin_exchange(subject, id, kind, lifetime)
            }
            Action::EndExchange { subject, id, result } => self.end_exchange(subject, id, result),
            Action::RememberPasswords { subject, newest, keep, long } => {
                self.remember_passwords(subject, newest, keep, long)
            }
            Action::RecordControllers { connection, status } => {
                self.record_controllers(connection, status.map(|status| status.0))
            }
            Action::Approval(change) => self.apply_approval_change(change),
            Action::Backup(change) => self.apply_backup_change(change),
            Action::Offline(change) => self.apply_offline_change(change),
            Action::BulkTask { id, step } => self.apply_bulk_step(id, step),
            Action::RecordIdOwners(record) => self.record_id_owners(record),
            Action::RememberClaimedStaff { subject, groups } => self.remember_claimed_staff(subject, groups),
            Action::ForgetClaimedStaff(subject) => self.forget_claimed_staff(subject),
            Action::VoidAfterRollback { keep_api_tokens } => {
                self.void_after_rollback(keep_api_tokens);
                Ok(CommandEffect::Done)
            }
            Action::CountNamedAttempt(attempt) => self.count_named_attempt(&attempt),
            Action::DecideNamedAttempt { attempt, right: is_correct } => {
                self.decide_named_attempt(&attempt, is_correct)
            }
            Action::RecordAllowances(batch) => self.record_allowances(batch),
            Action::ReviewRecoveryCodes(reviews) => self.review_recovery_codes(reviews),
            Action::RemovePersonalData(person) => {
                self.remove_personal_data(*person);
                Ok(CommandEffect::Done)
            }
            Action::MarkHadFactor(subject) => {
                self.mark_had_factor(subject);
                Ok(CommandEffect::Done)
            }
            Action::Record { event, subject } => {
                if event == AuditEvent::RetentionHoldEnded {
                    self.end_retention_hold();
                }
                self.audit(event, subject);
                Ok(CommandEffect::Done)
            }
        }
    }

    fn remove_cells(&mut self, keys: Vec<CellKey>) {
        keys.into_iter().for_each(|key| self.state.edit().remove_cell(key));
    }

    fn validation_rules(&self) -> ValidationRules {
        if self.state.level >= FeatureLevel::EIGHTH {
            ValidationRules::Current
        } else {
            ValidationRules::Original
        }
    }

    /// Refuses a configuration, in the form of the realm's feature level.
    fn config_rejection(&self, mut fields: Vec<InvalidField>) -> Rejection {
        fields.truncate(MAX_PROBLEMS);
        if self.state.level >= FeatureLevel::SEVENTH {
            Rejection::InvalidFields(fields)
        } else {
            Rejection::InvalidConfig(fields.into_iter().map(InvalidField::into_level_6_problem).collect())
        }
    }

    /// Whether the actor is a helpdesk operator.
    fn is_by_helpdesk(&self) -> bool {
        matches!(self.actor, Actor::Helpdesk(_))
    }

    /// Whether the audit already shows this refusal's cause: the attempt that set the lock. Anonymous visitors can
    /// cause any number of such refusals, whose records would push all others out.
    fn is_already_audited(&self, rejection: &Rejection) -> bool {
        matches!(
            (&self.actor, rejection),
            (Actor::Anonymous, Rejection::Locked { .. } | Rejection::MethodOff)
        )
    }

    /// Appends an audit record, and drops the oldest when the window is full.
    fn audit(&mut self, event: AuditEvent, subject: Option<KeyedHash>) {
        let seq = self.state.totals.audit_seq.saturating_add(1);
        let mut record = AuditRecord {
            seq,
            at: self.at,
            actor: self.actor.clone(),
            event,
            subject,
            detail: self.detail.clone(),
            previous: self.state.totals.audit_head,
            hash: [0; 32],
        };
        record.hash = record.expected_hash();
        self.state.edit().totals().audit_seq = seq;
        self.state.edit().totals().audit_head = record.hash;
        self.note_approver_cooldown(&record);
        self.remember_event(&record);
        self.state.edit().audit().insert(seq, record);
        if let Some(oldest) = seq.checked_sub(AUDIT_WINDOW) {
            self.state.edit().audit().remove(&oldest);
        }
    }
}

//! Draws every action.

use super::configs::RADIUS_SERVER;
use super::draw::{Draw, OPERATOR, one_of};
use super::{new_realm, node, previous_level, user, wrap};
use passquorum_domain::authentication::credential::{
    Credential, CredentialChange, CredentialKind, CredentialUse, ResealedCredential,
};
use passquorum_domain::authentication::email_code::NewEmailCode;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::lockout::{AttemptTarget, LockoutSettings};
use passquorum_domain::authentication::method_attempt::{
    AttemptOrigin, GuessableMethod, MethodAttempt, NameKeys, NamedAttempt,
};
use passquorum_domain::authentication::password_record::LongPassword;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::authentication::session::{CookieId, SessionId, StoredCookie};
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::email::{EmailClaim, EmailDeliveryError, EmailResult};
use passquorum_domain::policy::workflow::NotificationEvent;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::allowance::{AllowanceBatch, UserAllowance};
use passquorum_domain::state::approval::ApprovalChange;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::bulk_task::BulkStep;
use passquorum_domain::state::command::{
    self, Action, AdmitNode, Command, NewWraps, PromisedEmails, TrustChange,
};
use passquorum_domain::state::contact::{ContactChange, ContactNotice, RecordedContact};
use passquorum_domain::state::controllers::DomainStatus;
use passquorum_domain::state::daily_task::DailyTask;
use passquorum_domain::state::directory_check::CheckResult;
use passquorum_domain::state::drill::DrillStep;
use passquorum_domain::state::instance::{KeyWrap, NodeRole};
use passquorum_domain::state::label::{LabelCondition, LabelKey};
use passquorum_domain::state::personal_data::{PersonRemoval, Removal};
use passquorum_domain::state::placement::PlacementChange;
use passquorum_domain::state::recovered_codes::CodeReview;
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::state::token::{ApiToken, JoinToken};
use passquorum_domain::state::webhook::{SealedWebhookPath, WebhookError, WebhookStep};
use passquorum_domain::types::contact_kind::ContactKind;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::WatchId;
use passquorum_domain::types::ids::{
    ApiTokenId, AttemptId, BulkTaskId, ConnectionId, CredentialId, EmailId, ExchangeId, JoinTokenId,
    KeyedHash, PolicyId, RequestId, Revision, TicketId, WebhookId,
};
use uuid::Uuid;

impl Draw<'_> {
    /// Now and then the request's id is that of the command before.
    pub(super) fn command(&self, number: u128) -> Command {
        let action = self.action();
        let is_approval = matches!(
            action,
            Action::Approval(ApprovalChange::Grant(_) | ApprovalChange::Deny(_))
                | Action::BulkTask { step: BulkStep::Approve, .. }
        );
        let is_vouched = matches!(&action, Action::Trust(_, change) if matches!(&**change, TrustChange::Grant(_, basis) if basis.0.voucher().is_some()));
        let actor = match self.random.below(16) {
            1.. if is_vouched => Actor::User(user(3)),
            0 => Actor::User(self.user()),
            1 => self.pick(&[Actor::Anonymous, Actor::Realm]),
            other if is_approval || other == 2 => Actor::Administrator(user(3)),
            _ => Actor::Helpdesk(OPERATOR),
        };
        let request = match self.random.below(30) {
            0 => RequestId::Internal(Uuid::from_u128(number - 1)),
            1 => RequestId::Client(Uuid::from_u128(number)),
            _ => RequestId::Internal(Uuid::from_u128(number)),
        };
        Command { request, at: self.at, actor, detail: self.maybe(self.sealed()), action }
    }

    /// Put a new action beside those that prepare it, since neighbours are drawn together.
    fn action(&self) -> Action {
        let state = self.state;
        let (subject, secret, life, until) = (self.user(), self.secret(), self.span(), self.later());
        let (keys, revision) =
            (state.keys().unwrap(), Revision(self.seen(state.config().unwrap().revision.0)));
        let bulk_task = BulkTaskId(Uuid::from_u128((self.focus % 3).into()));
        let webhook = self.id(WebhookId);
        // A user's credential of each kind has the kind's number, and uses are listed in the same order.
        let credential = CredentialId(Uuid::from_u128((self.step % 4).into()));
        let task =
            self.pick(&[DailyTask::Registration(ConnectionId(Uuid::from_u128(2))), DailyTask::Statistics]);
        one_of!(self, Action:
            CreateRealm(new_realm()),
            RaiseLevel {
                from: previous_level(),
                to: FeatureLevel::CURRENT,
                confirmed_nodes: state.instances().map(|node| node.id).collect(),
            },

            RevokeJoinToken(self.id(JoinTokenId)),
            CreateJoinToken(self.join_token()),
            2 * AdmitNode(Box::new(AdmitNode {
                token: self.id(JoinTokenId),
                secret,
                node: node(),
                wrap: self.pick(&[Some(KeyWrap { generation: keys.newest(), ..wrap() }), None]),
            })),
            CreateReplacement { token: self.join_token(), replaces: self.node() },
            CertifyNode { node: self.node(), until },
            RemoveNode(self.node()),
            BeginRemoval(self.node()),
            MoveNode(self.node(), "host:2".parse().unwrap()),
            SetSiteUrl { node: self.node(), seen: node().site_url, url: "https://other".parse().unwrap() },
            SetNodeRole(self.node(), self.role()),
            3 * PlaceNode(self.node(), one_of!(self, PlacementChange:
                Zone("north".parse().unwrap()), NoZone, TieBreaker(self.flag()), 2 * Standby(self.flag()),
            )),
            2 * Backup(self.backup_change()),
            5 * RotateCa(self.ca_change()),
            Reseal {
                old: self.pick(&state.sealed_values().map(|value| value.sealed).collect::<Vec<_>>()).clone(),
                new: self.sealed_under_current_key(),
            },

            RevokeApiToken(self.id(ApiTokenId)),
            CreateApiToken(ApiToken {
                id: self.id(ApiTokenId),
                secret,
                name: "api".into(),
                scopes: [].into(),
                expires_at: None,
            }),
            NoteTokenUse(self.id(ApiTokenId)),
            10 * DailyTask { task, step: self.task_step(task) },
            ChangeConfig { base: revision, change: self.config_change() },
            3 * EditConfig { base: revision, change: JsonDocument(self.config_change()) },
            2 * Record {
                event: self.pick(&[AuditEvent::RetentionHoldEnded, AuditEvent::PersonErased]),
                subject: self.maybe(subject),
            },
            MoveWebhook {
                webhook,
                from: self.seen(state.webhook_progress(webhook).map_or(0, |progress| progress.position)),
                step: one_of!(self, WebhookStep:
                    Started,
                    Delivered { to: state.totals().audit_seq },
                    Skipped { to: state.totals().audit_seq },
                    Failed(self.pick(&[WebhookError::Timeout, WebhookError::Suspended])),
                ),
            },
            SealWebhookPath(SealedWebhookPath {
                webhook,
                revisions: vec![revision],
                path: self.pick(&[self.sealed(), self.sealed_under_current_key()]),
            }),
            NoteRadiusServer { address: RADIUS_SERVER.parse().unwrap(), fails_open: self.flag() },
            RecordControllers {
                connection: self.connection(),
                status: self.maybe(JsonDocument(DomainStatus::unknown(self.group()))),
            },
            3 * Sequence(Box::new(JsonDocument(self.sequence()))),
            4 * Drill(one_of!(self, DrillStep:
                BeginWatch { id: self.id(WatchId), entrances: self.pick(&[0, 2]) },
                Write { id: self.id(WatchId), number: self.pick(&[0, 1, 9, u32::MAX]) },
                CloseWatch(self.id(WatchId)),
                End {
                    drill: "watch".to_owned().try_into().unwrap(),
                    ok: self.flag(),
                    report: self.sealed().0,
                    watch: self.maybe(self.id(WatchId)),
                },
            )),
            3 * CheckDirectory(self.connection(), one_of!(self, CheckResult:
                OperatorReach([(self.id(PolicyId), self.number().into())].into()),
                CheckedUntil(self.at),
                ResetElsewhere((until, subject)),
            )),
            2 * TrackObject(self.connection(), self.group(), Box::new(JsonDocument(self.tracking_change()))),
            RecordIdOwners(self.owner_record(revision)),
            PutLabel { key: self.label_key(), value: self.sealed().0, condition: self.label_condition() },
            RemoveLabel { key: self.label_key(), condition: self.label_condition() },
            2 * BeginRotation(self.wraps(keys.newest() + 1)),
            2 * ConfirmKey { node: self.node(), generation: keys.newest() },
            6 * Offline(self.offline_change()),
            8 * BulkTask { id: bulk_task, step: self.bulk_step(bulk_task) },

            ClaimMail { id: self.id(EmailId), claim: EmailClaim { term: 1, until } },
            PutOffMail {
                id: self.id(EmailId),
                error: self.pick(&[EmailDeliveryError::Timeout, EmailDeliveryError::Unanswered]),
                prolonged: self.maybe(EmailClaim { term: 1, until }),
            },
            QueueMail {
                id: self.id(EmailId),
                subject: Some(subject),
                content: self.sealed(),
                not_after: until,
            },
            ReleaseMail(self.id(EmailId)),
            CloseMail {
                id: state.outbox().last().map_or(self.id(EmailId), |email| email.id),
                result: one_of!(self, EmailResult: Sent, Refused { code: 550 }, Expired),
            },
            SendMailCode(self.email_code()),
            SpendMailCode { subject, secret },
            SendMailCodeAfterProof(self.email_code()),
            SpendMailCodeAfterProof { subject, secret },
            TurnOffNotifications {
                subject,
                events: self.maybe(NotificationEvent::Password).into_iter().collect(),
            },

            TakeBackAttempts { source: subject, attempts: vec![self.id(AttemptId)] },
            CountAttempt { attempt: self.id(AttemptId), target: self.target(), policy: self.policy() },
            DecideAttempt { attempt: self.id(AttemptId), target: self.target(), right: self.flag() },
            LiftLock(subject),
            2 * CountMethodAttempt(self.method_attempt()),
            2 * CountNamedAttempt(self.named_attempt()),
            2 * DecideNamedAttempt { attempt: self.named_attempt(), right: self.flag() },
            4 * RecordAllowances(AllowanceBatch {
                users: vec![(subject, UserAllowance { policy: self.policy(), numbers: vec![self.secret()] })],
                is_last: self.flag(),
            }),
            2 * DecideMethodAttempt { attempt: self.method_attempt(), right: self.flag() },
            RememberBrowser { subject, browser: secret, methods: [GuessableMethod::App].into() },
            2 * OpenTicket {
                ticket: self.id(TicketId),
                subject: self.user(),
                kind: self.pick(&[TicketKind::Reset, TicketKind::MustChange, TicketKind::WriteProfile]),
                node: self.node(),
                life,
            },
            2 * CloseTicket {
                ticket: self.id(TicketId),
                result: one_of!(self, TicketResult: Done, Unknown, Failed { code: "PQ-INTERNAL".into() }),
            },
            3 * WithEmails(Box::new(JsonDocument(self.ticket_step())), self.promised_emails()),
            QueuePromisedEmails(self.promised_emails()),
            BeginExchange {
                subject,
                id: self.id(ExchangeId),
                kind: self.pick(&[ExchangeKind::Radius, ExchangeKind::Message]),
                life,
            },
            EndExchange { subject, id: self.id(ExchangeId), result: self.sealed() },
            StoreCookie {
                id: CookieId([self.number(); 16]),
                cookie: StoredCookie { content: self.sealed(), until },
            },
            Sweep,
            4 * RetireKey {
                generation: keys.older.first().map_or(0, |older| older.generation),
                wraps: self.wraps(keys.newest()),
            },

            RemoveCredential { subject, id: credential },
            4 * AddCredential { subject, credential: self.credential() },
            4 * UseCredential {
                subject,
                id: credential,
                used: one_of!(self, CredentialUse:
                    TimeStep { step: self.at.0, drift: 0 },
                    Signature { counter: 0 },
                    Message,
                    RecoveryCode(secret),
                ),
            },
            ChangeCredential {
                subject,
                by: self.maybe(self.run()),
                change: one_of!(self, CredentialChange: Add(self.credential()), Remove(credential)),
                emails: self.email().into_iter().collect(),
            },
            ResealCredentials(vec![ResealedCredential {
                subject,
                id: credential,
                content: self.sealed_under_current_key(),
            }]),
            MarkHadFactor(subject),
            RememberPasswords {
                subject,
                newest: vec![secret],
                keep: self.number().into(),
                long: self.maybe(LongPassword { set: self.at, at_least: 20 }),
            },
            ForgetClaimedStaff(subject),
            RememberClaimedStaff { subject, groups: vec![self.role_scope()] },
            3 * RemovePersonalData(Box::new(PersonRemoval {
                is_deleted: self.flag(),
                member_ids: [(self.connection(), ObjectGuid([1; 16]))].into(),
                ..PersonRemoval::new(subject, self.removal())
            })),
            4 * VoidAfterRollback { keep_api_tokens: self.flag() },
            ReviewRecoveryCodes(vec![(subject, one_of!(self, CodeReview: Keep, Void, Notify(None), EndRegistration))]),

            AssignPasscode { subject, secret, life },
            IssuePasscode { subject, secret, life, password: PasswordDate { set: self.maybe(self.at) } },
            IssueFirstPasswordLink(self.link()),
            IssueLimitedLink(self.link()),
            2 * SpendPasscode { subject, secret },
            IssueHelpdeskPasscode(self.helpdesk_passcode()),
            WithdrawPasscode(subject),
            Object(Box::new(self.objection())),
            3 * Contact(self.contact_change(subject)),
            5 * Trust(subject, Box::new(self.trust_change(subject))),
            10 * Approval(self.approval_change(subject)),
            RevokeProofs { subject, by: self.maybe(self.run()) },
            10 * Call(subject, self.call_step()),
            FinishRun { run: self.run(), until },
            EndSession { session: self.run(), site: Site::SelfService, subject: self.maybe(subject), until },
        )
    }

    fn ticket_step(&self) -> Action {
        let (ticket, subject) = (self.id(TicketId), self.user());
        let open = Action::OpenTicket {
            ticket,
            subject,
            kind: TicketKind::Reset,
            node: self.node(),
            life: self.span(),
        };
        self.pick(&[open, Action::CloseTicket { ticket, result: TicketResult::Done }])
    }

    fn sequence(&self) -> command::Sequence {
        let (subject, ticket) = (self.user(), self.id(TicketId));
        let keys = command::RunKeys { subject, sessions: [SessionId(subject); 2], ticket, at: self.at };
        let premises = [self.state.premise(keys), RealmState::default().premise(keys)];
        let step = |action| command::SequenceStep {
            request: RequestId::internal(self.at, self.id(|id| id)),
            actor: Actor::Realm,
            detail: None,
            action,
        };
        let steps = vec![step(Action::RevokeProofs { subject, by: None }), step(self.ticket_step())];
        command::Sequence { premise: self.maybe(self.pick(&premises)), steps }
    }

    fn promised_emails(&self) -> PromisedEmails {
        PromisedEmails { subject: self.maybe(self.user()), emails: self.email().into_iter().collect() }
    }

    fn role(&self) -> NodeRole {
        one_of!(self, NodeRole: Voter, SiteLearner, DmzLearner)
    }

    fn removal(&self) -> Removal {
        one_of!(self, Removal: Methods, Registration, Leaver, 3 * Erasure)
    }

    fn join_token(&self) -> JoinToken {
        let (id, secret) = (self.id(JoinTokenId), self.secret());
        JoinToken { id, secret, role: self.role(), expires_at: self.later(), used_by: None }
    }

    fn wraps(&self, generation: u32) -> NewWraps {
        let holders = self.state.active_key_holders().into_iter();
        let wraps = holders.map(|node| (node, KeyWrap { generation, ..wrap() })).collect();
        NewWraps { seen: self.state.keys().unwrap().newest(), wraps }
    }

    fn label_key(&self) -> LabelKey {
        format!("label-{}", self.number()).parse().unwrap()
    }

    fn label_condition(&self) -> LabelCondition {
        one_of!(self, LabelCondition: Always, Absent, Revision(self.state.totals().label_revision))
    }

    fn email_code(&self) -> Box<NewEmailCode> {
        let (subject, secret) = (self.user(), self.secret());
        Box::new(NewEmailCode { subject, secret, life: self.span(), mail: self.email() })
    }

    fn contact_change(&self, subject: KeyedHash) -> ContactChange {
        let (id, content) = (self.id(CredentialId), self.sealed());
        let kind = self.maybe(self.pick(&[ContactKind::Address, ContactKind::Number]));
        let stored = self.state.contact(subject).map_or(id, |contact| contact.id);
        one_of!(self, ContactChange:
            2 * Record(vec![(subject, RecordedContact { id, kind, content: content.clone(), serves_from: None })]),
            2 * Notify(vec![ContactNotice { subject, id: stored, content: content.clone(), emails: self.email().into_iter().collect() }]),
            Object(self.objection()),
        )
    }

    fn policy(&self) -> Option<PolicyId> {
        self.maybe(self.id(PolicyId))
    }

    fn target(&self) -> AttemptTarget {
        self.pick(&[AttemptTarget::User(self.user()), AttemptTarget::Source(self.user())])
    }

    fn named_attempt(&self) -> Box<NamedAttempt> {
        let name = self.secret();
        Box::new(NamedAttempt {
            account: *self.method_attempt(),
            name: NameKeys { subject: name, counter: name },
        })
    }

    fn method_attempt(&self) -> Box<MethodAttempt> {
        let subject = self.user();
        Box::new(MethodAttempt {
            id: self.id(AttemptId),
            subject,
            counter: subject,
            policy: self.policy(),
            origin: one_of!(self, AttemptOrigin: SelfService, 3 * SignIn, Call, SelfServiceOutside, SignInOutside),
            method: self.pick(&[None, Some(GuessableMethod::App), Some(GuessableMethod::App)]),
            dialogue: self.secret(),
            browser: self.maybe(self.secret()),
            password_limit: self.maybe(LockoutSettings::DEFAULT),
        })
    }

    fn credential(&self) -> Credential {
        let kind = one_of!(self, CredentialKind: App, Passkey, Phone, RecoveryCodes, PrivateAddress);
        Credential {
            id: CredentialId(Uuid::from_u128(kind as u128)),
            kind,
            content: self.pick(&[self.sealed(), self.sealed_under_current_key()]),
            added: self.at,
            last_used: None,
            counter: 0,
            drift: 0,
            codes: if kind == CredentialKind::RecoveryCodes { vec![self.secret()] } else { Vec::new() }
                .into(),
        }
    }
}

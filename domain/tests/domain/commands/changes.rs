//! Draws every step of the actions that have several.

use super::draw::{Draw, OPERATOR, one_of};
use super::user;
use passquorum_domain::authentication::call::{CallGrant, CallRequest, CallStep};
use passquorum_domain::authentication::grant::{Basis, MaskedAccount, MethodId, Sponsor, SponsorRole};
use passquorum_domain::authentication::objection::NewObjection;
use passquorum_domain::authentication::passcode::{HelpdeskPasscode, LinkTerms, NewLink};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::directory::{DirectoryId, ObjectGuid};
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::absence::{Absence, AbsenceChange, AbsenceKind};
use passquorum_domain::state::approval::{ApprovalChange, ApprovalRequest};
use passquorum_domain::state::backups::{BackupChange, BackupKeyStep, BackupSchedule, BackupSummary};
use passquorum_domain::state::bulk_task::{
    BulkMeasures, BulkPlan, BulkStep, LockChange, RemovalNotice, UserResult,
};
use passquorum_domain::state::ca_rotation::{CaChange, SealedCa};
use passquorum_domain::state::command::{GrantStep, TrustChange};
use passquorum_domain::state::daily_task::{
    DailyTask, ReminderSelection, TaskAdvance, TaskCount, TaskEmail, TaskPlan, TaskStep, UserStatistics,
};
use passquorum_domain::state::id_owner::{OwnerRecord, SharedId};
use passquorum_domain::state::invitation::{Invitation, InvitationStatus};
use passquorum_domain::state::known_objects::{KnownObject, TrackingChange};
use passquorum_domain::state::offline::{ChallengeRef, OfflineChange};
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::ids::{ApiTokenId, ApprovalId, BulkTaskId, KeyedHash, PolicyId, Revision};

impl Draw<'_> {
    fn guid(&self) -> ObjectGuid {
        ObjectGuid([self.number(); 16])
    }

    pub(super) fn backup_change(&self) -> BackupChange {
        let status = self.state.backup_status();
        let file =
            || BackupSummary { path: "/b/1".into(), bytes: 1, history: false, keys: status.keys.clone() };
        let (recipient, folder) = ("key".into(), "/b".into());
        let schedule = BackupSchedule { folder, every: self.span(), ..BackupSchedule::new(recipient) };
        one_of!(self, BackupChange:
            2 * SetSchedule(self.maybe(JsonDocument(schedule.clone()))),
            RunNow,
            3 * Key { node: self.node(), recipient: "key".into(), step: one_of!(self, BackupKeyStep: 2 * Created, Exported, Confirmed) },
            Manual { node: self.node(), file: file() },
            Scheduled {
                node: self.node(),
                round: status.round,
                file: self.maybe(file()),
                failure: self.maybe("full".into()),
            },
        )
    }

    pub(super) fn ca_change(&self) -> CaChange {
        let version = self.seen(self.state.ca_trust().version);
        one_of!(self, CaChange:
            2 * Begin(SealedCa { certificate: version.to_string(), key: self.sealed_under_current_key() }),
            2 * Confirm { node: self.node(), version },
            2 * Switch { version },
            ReportTheft,
            Cancel,
        )
    }

    pub(super) fn task_step(&self, task: DailyTask) -> TaskStep {
        let last = self.state.task(task).and_then(|record| record.run.as_ref());
        let run = self.seen(last.map_or(0, |last| last.plan.number));
        let (subject, counted) = (self.user(), TaskCount::default());
        let advance = || {
            let from = last.and_then(|last| last.cursor);
            let to = user(from.map_or(0, |from| from.0[0].saturating_add(self.number())));
            let emails = vec![TaskEmail { subject, content: self.sealed(), not_after: self.later() }];
            Box::new(TaskAdvance { run, from, to, counted, emails })
        };
        one_of!(self, TaskStep:
            AcceptLosses,
            Request,
            3 * Begin(JsonDocument(TaskPlan { number: run + 1, ..TaskPlan::default() })),
            Remind(JsonDocument(ReminderSelection {
                policy: None,
                ou: None,
                user: self.maybe(subject),
                expires: self.at..self.later(),
                only_held: self.flag(),
                restart_period: false,
            })),
            Advance(advance()),
            3 * Invite(advance(), vec![(subject, Invitation::next(None, InvitationStatus::Sent, self.at))]),
            Hold { run, code: "PQ-INTERNAL".into() },
            Skip { run, too_new: 1 },
            End { run, counted, statistics: self.maybe(JsonDocument(UserStatistics::default())) },
            2 * UpdateAbsences(vec![AbsenceChange {
                subject,
                from: self.state.absence(subject),
                to: self.maybe(Absence::observe(None, AbsenceKind::Missing, self.span(), self.at)),
            }]),
            MarkToken { id: self.id(ApiTokenId), creator_left: self.flag() },
        )
    }

    pub(super) fn tracking_change(&self) -> TrackingChange {
        let object = || KnownObject {
            members: self.maybe([self.guid()].into()),
            ..KnownObject::new(self.guid(), self.group())
        };
        one_of!(self, TrackingChange: Observe(object()), Adopt(object()), Forget)
    }

    pub(super) fn owner_record(&self, revision: Revision) -> OwnerRecord {
        let directory = DirectoryId([self.number(); 16]);
        one_of!(self, OwnerRecord:
            Owned { directory, keys: vec![self.user()] },
            Shared(vec![SharedId { guid: self.guid(), bare_key: self.user(), subjects: vec![self.user()] }]),
            Default { directory, revision },
        )
    }

    pub(super) fn offline_change(&self) -> OfflineChange {
        let offline = self.state.offline();
        let any_key = || format!("{}A", self.pick(&["A", "B", "C"]).repeat(42)).parse().unwrap();
        let oldest_key = offline.keys().first().map_or_else(any_key, |key| key.public);
        one_of!(self, OfflineChange:
            2 * AddKey { after: offline.offered_key(), public: any_key(), secret: self.sealed() },
            RetireKey(oldest_key),
            Revoke(self.guid()),
            Reinstate(self.guid()),
            2 * Answer {
                challenge: ChallengeRef { computer: self.guid(), key: oldest_key, hash: self.user() },
                subject: self.user(),
                run: self.user(),
                response: self.sealed(),
            },
        )
    }

    pub(super) fn bulk_step(&self, id: BulkTaskId) -> BulkStep {
        let (taken, done) = self.state.bulk_task(id).map_or((0, 0), |task| (task.taken, task.done));
        let subject = self.user();
        let plan = || {
            let lock = self.maybe(one_of!(self, LockChange: Lock(self.span()), Unlock));
            let [force_change, end_methods, unregister] = [(); 3].map(|()| self.flag());
            let measures = BulkMeasures { force_change, lock, end_methods, unregister };
            BulkPlan { connection: self.connection(), measures, users: 2 }
        };
        one_of!(self, BulkStep:
            Request { plan: plan(), users: self.sealed() },
            Propose { plan: plan(), users: self.sealed() },
            2 * Approve,
            Hold { code: "PQ-INTERNAL".into() },
            2 * Take { from: taken, subjects: vec![subject] },
            2 * Finish {
                from: done,
                results: vec![UserResult {
                    subject,
                    forced_change: self.maybe(TicketResult::Done),
                    unregistered: self.maybe(TicketResult::Done),
                    problem: self.maybe("PQ-INTERNAL".into()),
                }],
            },
            Stop,
            2 * Announce { plan: plan(), users: self.sealed() },
            2 * Notify(vec![RemovalNotice { index: self.pick(&[0, 1]), subject, email: self.email() }]),
        )
    }

    pub(super) fn link(&self) -> Box<NewLink> {
        Box::new(NewLink {
            subject: self.user(),
            secret: self.secret(),
            terms: LinkTerms { connection: self.connection(), from: self.at },
            until: self.later(),
            password: PasswordDate { set: None },
            mail: self.email(),
        })
    }

    pub(super) fn helpdesk_passcode(&self) -> Box<HelpdeskPasscode> {
        Box::new(HelpdeskPasscode {
            subject: self.user(),
            secret: self.secret(),
            delay: self.maybe(self.span()),
            lifetime: self.span(),
            password: PasswordDate { set: None },
            is_approved: self.flag(),
            email: self.email(),
        })
    }

    pub(super) fn objection(&self) -> NewObjection {
        let (notified_at, alerts) = (self.at.minus(self.span()), self.email().into_iter().collect());
        NewObjection { subject: self.user(), notified_at, is_staff: self.flag(), alerts }
    }

    fn vouched_basis(&self, subject: KeyedHash) -> Basis {
        let account = MaskedAccount { connection: self.connection(), masked_guid: [1; 16] };
        let role = Some(SponsorRole::Voucher(account, self.id(PolicyId)));
        Basis {
            sponsors: vec![Sponsor { party: self.state.party(user(3)), role }],
            ..self.state.new_basis(subject)
        }
    }

    pub(super) fn trust_change(&self, subject: KeyedHash) -> TrustChange {
        let grant_step = || {
            one_of!(self, GrantStep:
                4 * Passcode(self.helpdesk_passcode()), Link { link: self.link(), is_limited: self.flag() }, 2 * Approval(self.approval_change(subject)),
                Call(self.call_step()),
            )
        };
        let method = self.state.credentials(subject).next().map_or(MethodId::Answers, MethodId::from);
        one_of!(self, TrustChange:
            3 * Grant(grant_step(), JsonDocument(self.pick(&[self.state.new_basis(subject), self.vouched_basis(subject)]))),
            Object {
                objection: self.objection(),
                account: MaskedAccount { connection: self.connection(), masked_guid: self.guid().0 },
                methods: [method.clone()].into(),
            },
            ClearObjection,
            Release(method.clone()),
        )
    }

    pub(super) fn approval_change(&self, subject: KeyedHash) -> ApprovalChange {
        let (id, task) = (self.id(ApprovalId), HelpdeskTask::ResetPassword);
        let request = ApprovalRequest {
            id,
            subject,
            operator: OPERATOR,
            manager: self.maybe(user(0)),
            policy: self.id(PolicyId),
            tasks: [task].into(),
            details: self.sealed(),
        };
        one_of!(self, ApprovalChange:
            2 * Request(Box::new(request.clone()), self.email()),
            2 * Grant(id),
            2 * Use(id, task),
            2 * Restore(id, task),
            2 * Deny(id),
            Withdraw(id),
        )
    }

    pub(super) fn call_step(&self) -> CallStep {
        let (secret, run) = (self.secret(), self.run());
        let request = CallRequest { operator: OPERATOR, binding: secret, secret, terms: self.sealed() };
        one_of!(self, CallStep:
            2 * Open(Box::new(request.clone())),
            2 * Enter { secret, run },
            2 * Confirm { run, valid_for: self.span() },
            3 * Grant { run, grant: one_of!(self, CallGrant: Password, Passcode(self.sealed())) },
            Decline { run },
        )
    }
}

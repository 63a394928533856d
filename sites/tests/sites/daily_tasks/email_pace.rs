//! The order and pace of email during a rollout, with a server that takes 30 emails a minute.

use crate::fakes::World;
use crate::notify::enable_email;
use passquorum_domain::authentication::email_code::{NewEmailCode, SealedEmail};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::email::{EmailClaim, EmailDeliveryError, EmailResult, NoticeRecipients, QueuedEmail};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{EmailId, KeyedHash, RequestId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use uuid::Uuid;

struct Rollout {
    state: RealmState,
    now: Timestamp,
    commands: u128,
    invitations_due: u128,
    accepted_at: Vec<Timestamp>,
    refusals: usize,
}

fn content() -> Sealed {
    Sealed(Blob::from(vec![b'x'; 8]))
}

impl Rollout {
    fn new(max_per_minute: Option<u32>, max_per_day: Option<u32>) -> Self {
        let world = World::new();
        enable_email(&world, NoticeRecipients::default());
        let mut general = world.consensus.state().config().unwrap().general.clone();
        let settings = general.email.as_mut().unwrap();
        (settings.max_per_minute, settings.max_per_day) = (max_per_minute, max_per_day);
        world.consensus.configure(ConfigChange::SetGeneral(general));
        let state = RealmState::clone(&world.consensus.state());
        Self {
            state,
            now: world.clock.now(),
            commands: 0,
            invitations_due: 20_000,
            accepted_at: Vec::new(),
            refusals: 0,
        }
    }

    fn apply(&mut self, action: Action) {
        self.commands += 1;
        let request = RequestId::internal(self.now, Uuid::from_u128(u128::MAX - self.commands));
        self.state
            .apply(Command { request, at: self.now, actor: Actor::Realm, detail: None, action })
            .outcome
            .unwrap();
    }

    fn request_code(&mut self, user: u8) -> EmailId {
        let id = EmailId(Uuid::from_u128(self.commands));
        let subject = KeyedHash([user; 32]);
        let mail = Some(SealedEmail { id, content: content() });
        let code = NewEmailCode { subject, secret: subject, life: Span::minutes(10), mail };
        self.apply(Action::SendMailCode(Box::new(code)));
        id
    }

    /// Moves the clock on, fills the outbox as a daily task does, and returns the emails that the server then accepts.
    fn send_after(&mut self, seconds: u64) -> Vec<EmailId> {
        self.now = self.now.plus(Span::seconds(seconds));
        while self.invitations_due > 0 && self.state.has_room_for_task_emails(1) {
            self.invitations_due -= 1;
            let id = EmailId::for_task(self.invitations_due.to_be_bytes());
            let not_after = self.now.plus(QueuedEmail::MAX_LIFETIME);
            self.apply(Action::QueueMail { id, subject: None, content: content(), not_after });
        }
        let mut accepted = Vec::new();
        while let Some(email) = self.state.next_email(self.now) {
            let (id, until) = (email.id, self.now.plus(email.next_retry_delay()));
            self.apply(Action::ClaimMail { id, claim: EmailClaim { term: 1, until } });
            if self.accepted_at.iter().filter(|at| self.now.since(**at) < Span::minutes(1)).count() < 30 {
                self.apply(Action::CloseMail { id, result: EmailResult::Sent });
                self.accepted_at.push(self.now);
                accepted.push(id);
            } else {
                self.apply(Action::PutOffMail {
                    id,
                    error: EmailDeliveryError::Deferred(421),
                    prolonged: None,
                });
                self.refusals += 1;
            }
        }
        accepted
    }
}

#[tokio::test]
async fn with_20_000_invitations_due_a_code_is_the_next_email_to_leave() {
    let mut rollout = Rollout::new(Some(30), Some(10_000));
    assert_eq!(rollout.send_after(0).len(), 24);
    for user in 0..200 {
        let code = rollout.request_code(user);
        assert_eq!(rollout.send_after(0).first(), Some(&code));
        rollout.send_after(53);
    }
    assert_eq!(rollout.refusals, 0);
    // Nearly three hours have passed: an eighth of the 8,000 that invitations may use in a day.
    let invitations = rollout.accepted_at.len() - 200;
    assert!((800..=1_000).contains(&invitations), "{invitations}");
}

#[tokio::test]
async fn without_limits_invitations_slow_down_and_wait_for_a_deferred_code() {
    let mut rollout = Rollout::new(None, None);
    assert_eq!((rollout.send_after(0).len(), rollout.refusals), (30, 3));
    let code = rollout.request_code(1);
    assert!(rollout.send_after(30).is_empty());
    assert!(rollout.send_after(40).is_empty(), "the server's room is kept for the code");
    let accepted = rollout.send_after(20);
    assert_eq!((accepted[0], accepted.len()), (code, 30));
    assert_eq!(rollout.state.outbox_failure(), None);
}

#[tokio::test]
async fn a_deferred_code_is_dropped_when_it_is_replaced() {
    let mut rollout = Rollout::new(None, None);
    rollout.send_after(0);
    let replaced = rollout.request_code(1);
    let of_other_user = rollout.request_code(2);
    rollout.send_after(40);
    let valid = rollout.request_code(1);
    let accepted = rollout.send_after(60);
    assert_eq!([replaced, of_other_user, valid].map(|id| accepted.contains(&id)), [false, true, true]);
}

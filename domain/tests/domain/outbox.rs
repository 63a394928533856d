//! The outbox: which emails it accepts, which node may send, how an email is closed, and the effect of key rotation.

use crate::commands::{START, command, create_realm, user};
use passquorum_domain::email::{
    DeliveryAttempts, EmailClaim, EmailDeliveryError, EmailResult, EmailState, QueuedEmail,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::{CommandOutcome, Rejection};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{EmailId, NodeId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use uuid::Uuid;

struct World {
    state: RealmState,
    requests: u128,
    at: u64,
}

fn id(number: u128) -> EmailId {
    EmailId(Uuid::from_u128(number))
}

impl World {
    fn new() -> Self {
        let mut world = Self { state: RealmState::default(), requests: 0, at: START };
        world.act(create_realm()).unwrap();
        world
    }

    fn act(&mut self, action: Action) -> CommandOutcome {
        self.requests += 1;
        self.state.apply(command(self.requests, self.at, action)).outcome
    }

    fn queue(&mut self, number: u128, size: usize) -> CommandOutcome {
        let content = Sealed(Blob::from(vec![b'x'; size]));
        let not_after = Timestamp(self.at).plus(Span::hours(24));
        self.act(Action::QueueMail { id: id(number), subject: Some(user(1)), content, not_after })
    }

    fn claim(&mut self, number: u128, seconds: u64) -> CommandOutcome {
        let until = Timestamp(self.at).plus(Span::seconds(seconds));
        self.act(Action::ClaimMail { id: id(number), claim: EmailClaim { term: 1, until } })
    }

    fn close(&mut self, number: u128, result: EmailResult) -> CommandOutcome {
        self.act(Action::CloseMail { id: id(number), result })
    }

    /// The realm at the present level.
    fn upgraded(mut self) -> Self {
        while self.state.level() < FeatureLevel::CURRENT {
            let from = self.state.level();
            self.act(Action::RaiseLevel { from, to: from.next(), confirmed_nodes: vec![NodeId(1)] }).unwrap();
        }
        self
    }

    /// A leader claims an email and crashes.
    fn die_over(&mut self, number: u128) {
        self.claim(number, 20).unwrap();
        self.at += Span::seconds(20).0;
    }

    fn email(&self, number: u128) -> &QueuedEmail {
        self.state.email(id(number)).unwrap()
    }
}

const NO: CommandOutcome = Err(Rejection::ConditionFailed { current: None });

#[test]
fn email_has_one_claim_and_closes_once() {
    let mut world = World::new();
    world.queue(1, 100).unwrap();
    assert_eq!(world.queue(1, 100), NO, "an id is used once");
    world.claim(1, 20).unwrap();
    assert_eq!(world.claim(1, 20), NO, "another has it");
    world.at += QueuedEmail::ATTEMPT_TIMEOUT.0;
    world.claim(1, 20).unwrap();
    assert_eq!(world.email(1).attempts, 2);
    world.close(1, EmailResult::Sent).unwrap();
    assert_eq!(world.close(1, EmailResult::Refused { code: 550 }), NO);
    assert_eq!(world.claim(1, 20), NO);
    assert_eq!(world.email(1).content(), None, "what it said is gone");
    assert_eq!(world.close(2, EmailResult::Sent), Err(Rejection::NotFound));
    let events: Vec<_> = world.state.audit_of(user(1)).map(|record| record.event.clone()).collect();
    let sent = AuditEvent::MailClosed(id(1), EmailResult::Sent);
    assert_eq!(events, [sent, AuditEvent::MailQueued(id(1))]);
}

#[test]
fn the_outbox_is_bounded_in_number_and_bytes_and_makes_room() {
    let mut world = World::new();
    assert_eq!(world.queue(0, QueuedEmail::MAX_CONTENT_BYTES + 1), Err(Rejection::TooLarge));
    let fit = QueuedEmail::MAX_TOTAL_BYTES / QueuedEmail::MAX_CONTENT_BYTES;
    for number in 0..fit as u128 {
        world.queue(number, QueuedEmail::MAX_CONTENT_BYTES).unwrap();
    }
    assert_eq!(world.queue(9_999, 1), Err(Rejection::OutboxFull));
    world.close(0, EmailResult::Sent).unwrap();
    world.queue(9_999, 1).unwrap();
    let mut world = World::new();
    for number in 0..QueuedEmail::MAX_WAITING as u128 {
        world.queue(number, 1).unwrap();
    }
    assert_eq!(world.queue(9_999, 1), Err(Rejection::OutboxFull));
    for number in 0..QueuedEmail::MAX_WAITING as u128 {
        world.at += 1;
        world.close(number, EmailResult::Sent).unwrap();
    }
    assert_eq!(world.state.outbox_count().closed, QueuedEmail::MAX_CLOSED);
    assert!(
        world.state.email(id(0)).is_none() && world.state.email(id(1_999)).is_some(),
        "the oldest go first"
    );
}

#[test]
fn unsent_email_expires_unless_claimed() {
    let mut world = World::new();
    world.queue(1, 1).unwrap();
    world.at += Span::hours(24).0 - 5_000;
    world.claim(1, 20).unwrap();
    world.at += 10_000;
    assert!(!world.state.is_sweep_due(Timestamp(world.at)), "it may be on its way");
    world.at += 10_000;
    assert!(world.state.is_sweep_due(Timestamp(world.at)));
    world.act(Action::Sweep).unwrap();
    let closed = |world: &World| match &world.email(1).state {
        EmailState::Closed { result, .. } => Some(*result),
        EmailState::Waiting { .. } => None,
    };
    assert_eq!(closed(&world), Some(EmailResult::Expired));
    world.close(1, EmailResult::Sent).unwrap();
    assert_eq!(closed(&world), Some(EmailResult::Sent));
    world.at += QueuedEmail::CLOSED_RETENTION.0 + 1;
    assert!(world.state.is_sweep_due(Timestamp(world.at)));
    world.act(Action::Sweep).unwrap();
    assert!(world.state.email(id(1)).is_none());
    let endless = Action::QueueMail {
        id: id(2),
        subject: None,
        content: Sealed(Blob::from(&b"x"[..])),
        not_after: Timestamp(u64::MAX),
    };
    world.act(endless).unwrap();
    assert_eq!(world.email(2).not_after, Timestamp(world.at).plus(QueuedEmail::MAX_LIFETIME));
}

#[test]
fn email_that_crashed_two_leaders_needs_manual_action() {
    let mut world = World::new().upgraded();
    world.queue(1, 1).unwrap();
    world.queue(2, 1).unwrap();
    world.die_over(1);
    assert!(world.email(1).has_unfinished_attempt() && world.email(1).is_due(Timestamp(world.at)));
    world.die_over(1);
    let now = Timestamp(world.at);
    assert!(world.email(1).is_quarantined(now) && !world.email(1).is_due(now));
    assert_eq!(world.claim(1, 20), NO, "nobody takes it");
    world.claim(2, 20).unwrap();
    assert_eq!(world.act(Action::ReleaseMail(id(2))), NO, "it is being sent");
    world.act(Action::ReleaseMail(id(1))).unwrap();
    let events: Vec<_> = world.state.audit_of(user(1)).map(|record| record.event.clone()).collect();
    assert_eq!(events[0], AuditEvent::MailReleased(id(1)));
    world.claim(1, 20).unwrap();
    world.close(1, EmailResult::Sent).unwrap();
    assert_eq!(world.act(Action::ReleaseMail(id(1))), NO, "it does not wait any more");
}

#[test]
fn email_claim_is_extendable_and_exclusive() {
    let mut world = World::new().upgraded();
    world.queue(1, 1).unwrap();
    world.claim(1, 60).unwrap();
    world.at += Span::seconds(2).0;
    assert_eq!(world.claim(1, 60), NO, "another attempt beside the first");
    world.claim(1, 900).unwrap();
    assert_eq!((world.email(1).attempts, world.email(1).tries.unfinished), (1, 1));
    world.at += Span::seconds(899).0;
    assert!(!world.email(1).is_due(Timestamp(world.at)));
}

#[test]
fn an_attempt_that_came_to_nothing_counts_for_no_end_and_says_why() {
    let mut world = World::new().upgraded();
    world.queue(1, 1).unwrap();
    let failure = EmailDeliveryError::Deferred(451);
    for _ in 0..5 {
        world.claim(1, 20).unwrap();
        world.act(Action::PutOffMail { id: id(1), error: failure, prolonged: None }).unwrap();
        assert_eq!(world.email(1).tries, DeliveryAttempts { unfinished: 0, last_error: Some(failure) });
        assert!(!world.email(1).is_due(Timestamp(world.at)), "the pause stays");
        world.at += Span::seconds(20).0;
    }
    assert!(world.email(1).is_due(Timestamp(world.at)));
    world.claim(1, 1_000).unwrap();
    world.act(Action::PutOffMail { id: id(1), error: failure, prolonged: None }).unwrap();
    world.act(Action::ReleaseMail(id(1))).unwrap();
    assert!(world.email(1).is_due(Timestamp(world.at)), "who asks for it need not wait for the pause");
}

#[test]
fn a_late_report_does_not_shorten_the_claim_of_the_next_attempt() {
    let mut world = World::new().upgraded();
    world.queue(1, 1).unwrap();
    world.claim(1, 60).unwrap();
    world.claim(1, 900).unwrap();
    let prolonged = Some(EmailClaim { term: 1, until: Timestamp(world.at).plus(Span::seconds(900)) });
    let report = Action::PutOffMail { id: id(1), error: EmailDeliveryError::Deferred(451), prolonged };
    world.act(report.clone()).unwrap();
    world.at += Span::seconds(60).0;
    world.claim(1, 120).unwrap();
    world.claim(1, 900).unwrap();
    world.act(report).unwrap();
    assert!(!world.email(1).is_due(Timestamp(world.at).plus(Span::seconds(899))));
}

#[test]
fn before_the_upgrade_is_finished_attempts_are_not_counted() {
    let mut world = World::new();
    world.queue(1, 1).unwrap();
    for _ in 0..3 {
        world.die_over(1);
    }
    assert!(world.email(1).is_due(Timestamp(world.at)));
    assert_eq!(world.email(1).tries, DeliveryAttempts::default());
}

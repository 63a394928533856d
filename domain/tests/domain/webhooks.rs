//! Webhooks: the starting position, the next batch, progress, and records that have left the audit window.

use crate::commands::{START, command, create_realm};
use crate::properties::{cells, restored, stored};
use passquorum_domain::config::{ConfigChange, GeneralSettings};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::AUDIT_WINDOW;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::{CommandOutcome, Rejection};
use passquorum_domain::state::webhook::{WebhookBatch, WebhookError, WebhookProgress, WebhookStep};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{NodeId, WebhookId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::webhook::{EventGroup, ReceiverUrl, RecordFormat, Webhook, WebhookUrl};
use std::assert_matches;
use uuid::Uuid;

struct World {
    state: RealmState,
    requests: u128,
    commands: Vec<Command>,
}

fn webhook(number: u128, events: EventGroup) -> Webhook {
    Webhook {
        id: WebhookId(Uuid::from_u128(number)),
        name: format!("SIEM {number}"),
        url: "https://siem.corp.example".parse().unwrap(),
        path: None,
        secret: Sealed(Blob::from([&Sealed::header(1)[..], b"secret"].concat())),
        events: [events].into(),
        authorities: String::new(),
        format: RecordFormat::Native,
        details: [].into(),
        credential: None,
        token_url: None,
        token_client: String::new(),
        token_scope: String::new(),
        line_feed: false,
    }
}

impl World {
    /// A realm at the present level.
    fn new() -> Self {
        let mut world = Self { state: RealmState::default(), requests: 0, commands: Vec::new() };
        world.act(create_realm()).unwrap();
        while world.state.level() < FeatureLevel::CURRENT {
            let from = world.state.level();
            world
                .act(Action::RaiseLevel { from, to: from.next(), confirmed_nodes: vec![NodeId(1)] })
                .unwrap();
        }
        world
    }

    fn act(&mut self, action: Action) -> CommandOutcome {
        self.requests += 1;
        let at = START + u64::try_from(self.requests).unwrap();
        let command = command(self.requests, at, action);
        self.commands.push(command.clone());
        self.state.apply(command).outcome
    }

    fn configure(&mut self, webhooks: Vec<Webhook>) {
        let config = self.state.config().unwrap().clone();
        let general = GeneralSettings { webhooks, ..config.general.clone() };
        self.act(Action::change_config(config.revision, ConfigChange::SetGeneral(general))).unwrap();
    }

    fn record(&mut self, event: AuditEvent, times: u64) {
        for _ in 0..times {
            self.act(Action::Record { event: event.clone(), subject: None }).unwrap();
        }
    }

    fn step(&mut self, webhook: &Webhook, from: u64, step: WebhookStep) -> CommandOutcome {
        self.act(Action::MoveWebhook { webhook: webhook.id, from, step })
    }

    fn next_batch(&self, webhook: &Webhook, until: Option<u64>) -> Option<WebhookBatch<'_>> {
        self.state.batch_after(webhook, self.progress(webhook).position, until)
    }

    fn last(&self) -> u64 {
        self.state.totals().audit_seq
    }

    fn progress(&self, webhook: &Webhook) -> &WebhookProgress {
        self.state.webhook_progress(webhook.id).unwrap()
    }
}

fn numbers(batch: &WebhookBatch<'_>) -> Vec<u64> {
    batch.records.iter().map(|record| record.seq).collect()
}

const SIGNED_IN: AuditEvent = AuditEvent::SignedIn(Site::Admin);

#[test]
fn a_new_webhook_begins_with_the_change_that_made_it_and_one_that_is_gone_leaves_nothing() {
    let mut world = World::new();
    let one = webhook(1, EventGroup::Everything);
    let two = webhook(2, EventGroup::SignIns);
    let before = world.last();
    world.configure(vec![one.clone()]);
    assert_eq!(world.progress(&one).position, before);
    let first = world.next_batch(&one, None).unwrap();
    assert_matches!(first.records[..], [record] if matches!(record.event, AuditEvent::ConfigChanged(_)));
    world.record(SIGNED_IN, 3);
    // A webhook keeps its identity when its name and address change.
    let moved = Webhook { name: "Other".into(), url: "https://other".parse().unwrap(), ..one.clone() };
    let later = world.last();
    world.configure(vec![moved, two.clone()]);
    assert_eq!((world.progress(&one).position, world.progress(&two).position), (before, later));
    world.configure(vec![two.clone()]);
    assert_eq!(world.state.webhook_progress(one.id), None);
    let latest = world.last();
    world.configure(vec![one.clone(), two]);
    assert_eq!(world.progress(&one).position, latest, "one that comes back begins anew");
}

#[test]
fn position_moves_by_unaudited_compare_and_swap() {
    let mut world = World::new();
    let siem = webhook(1, EventGroup::Everything);
    world.configure(vec![siem.clone()]);
    world.record(SIGNED_IN, 2);
    let from = world.progress(&siem).position;
    let last = world.last();
    let refused = |current| Err(Rejection::ConditionFailed { current: Some(current) });
    world.step(&siem, from, WebhookStep::Failed(WebhookError::Timeout)).unwrap();
    let start = world.progress(&siem).current_failure().unwrap().since;
    world.step(&siem, from, WebhookStep::Failed(WebhookError::HttpStatus(503))).unwrap();
    let failure = world.progress(&siem).current_failure().unwrap();
    assert_eq!(
        (failure.error, failure.since),
        (WebhookError::HttpStatus(503), start),
        "one outage, the last fault"
    );
    assert_eq!(world.step(&siem, from, WebhookStep::Delivered { to: last + 1 }), refused(from));
    world.step(&siem, from, WebhookStep::Delivered { to: last - 1 }).unwrap();
    let progress = world.progress(&siem).clone();
    assert!(progress.current_failure().is_none() && progress.delivered_at > Some(Timestamp(START)));
    assert_eq!(progress.failure.unwrap().over_at, progress.delivered_at);
    assert_eq!(world.step(&siem, from, WebhookStep::Delivered { to: last }), refused(last - 1));
    assert_eq!(world.step(&siem, last - 1, WebhookStep::Skipped { to: from }), refused(last - 1));
    let unknown_webhook = webhook(2, EventGroup::Everything);
    assert_eq!(world.step(&unknown_webhook, 0, WebhookStep::Skipped { to: 1 }), Err(Rejection::NotFound));
    assert_eq!(world.last(), last, "each record would be one more to tell");
    let (state, disk) = stored(&world.commands);
    assert_eq!((&restored(&disk), &cells(&state)), (&state, &disk), "storage has all of it");
}

#[test]
fn batch_is_filtered_ordered_and_deterministic() {
    let mut world = World::new();
    let siem = webhook(1, EventGroup::SignIns);
    world.configure(vec![siem.clone()]);
    let start = world.last();
    world.record(SIGNED_IN, 60);
    world.record(AuditEvent::BackupBegun, 7);
    world.record(SIGNED_IN, 60);
    let all: Vec<u64> = (start + 1..=start + 60).chain(start + 68..=start + 127).collect();
    let first = world.next_batch(&siem, None).unwrap();
    assert_eq!((numbers(&first), first.to), (all[..100].to_vec(), all[99]));
    let to = first.to;
    let cursor = first.after;
    let short = world.next_batch(&siem, Some(start + 10)).map(|batch| numbers(&batch)).unwrap();
    world.record(SIGNED_IN, 5);
    let again = world.next_batch(&siem, Some(start + 10)).unwrap();
    assert_eq!((numbers(&again), again.to), (short, start + 10));
    assert_eq!(world.state.webhooks().next().unwrap().waiting, 125);
    world.step(&siem, cursor, WebhookStep::Delivered { to }).unwrap();
    assert_eq!(world.next_batch(&siem, None).unwrap().records.len(), 25);
    let last = world.last();
    world.step(&siem, to, WebhookStep::Delivered { to: last }).unwrap();
    assert_eq!(world.next_batch(&siem, None), None);
    world.record(AuditEvent::BackupBegun, 1);
    assert!(world.next_batch(&siem, None).unwrap().records.is_empty(), "nothing that it wants");
}

#[test]
fn records_dropped_from_the_window_are_counted() {
    let mut world = World::new();
    let siem = webhook(1, EventGroup::SignIns);
    world.configure(vec![siem.clone()]);
    let cursor = world.progress(&siem).position;
    world.record(SIGNED_IN, 3);
    world.record(AuditEvent::BackupBegun, AUDIT_WINDOW);
    let batch = world.next_batch(&siem, None).unwrap();
    // It missed the change that created it, and the three records after that.
    assert_eq!((batch.missed, batch.records.len(), batch.after), (4, 0, cursor));
    assert_eq!(world.state.webhooks().next().unwrap().waiting, 4);
    let until = cursor + 2;
    let sent_before = world.next_batch(&siem, Some(until)).unwrap();
    assert_eq!((sent_before.missed, sent_before.to), (2, until));
}

#[test]
fn one_over_which_two_nodes_ended_is_left_alone_for_a_while_and_an_end_of_any_sort_clears_that() {
    let mut world = World::new();
    let siem = webhook(1, EventGroup::Everything);
    world.configure(vec![siem.clone()]);
    let from = world.progress(&siem).position;
    let last = world.last();
    let now = |world: &World| Timestamp(START + u64::try_from(world.requests).unwrap());
    for ended in [WebhookStep::Failed(WebhookError::Timeout), WebhookStep::Delivered { to: from }] {
        world.step(&siem, from, WebhookStep::Started).unwrap();
        assert!(
            !world.progress(&siem).is_suspended(now(&world)),
            "one may have been a node that was stopped"
        );
        world.step(&siem, from, WebhookStep::Started).unwrap();
        assert!(world.progress(&siem).is_suspended(now(&world)));
        let later = now(&world).plus(WebhookProgress::PAUSE_DURATION);
        assert!(!world.progress(&siem).is_suspended(later), "it is not forgotten");
        world.step(&siem, from, WebhookStep::Failed(WebhookError::Suspended)).unwrap();
        assert!(world.progress(&siem).is_suspended(now(&world)), "to say so ends nothing");
        world.step(&siem, from, ended).unwrap();
        assert_eq!(world.progress(&siem).unfinished, None);
    }
    world.step(&siem, from, WebhookStep::Delivered { to: last }).unwrap();
    assert_eq!(
        world.step(&siem, from, WebhookStep::Started),
        Err(Rejection::ConditionFailed { current: Some(last) })
    );
}

#[test]
fn a_syslog_address_has_a_host_and_a_port_and_no_other_setting_takes_one() {
    for (text, host, port) in [
        ("syslog+tls://siem.corp.example", "siem.corp.example", 6514),
        ("syslog+tls://siem:443", "siem", 443),
        ("syslog+tls://[fd00::7]", "fd00::7", 6514),
    ] {
        let url: ReceiverUrl = text.parse().unwrap();
        assert_eq!((url.host(), url.port(), url.without_path().as_str()), (host, port, text));
        assert!(text.parse::<WebhookUrl>().is_err(), "{text}");
    }
    for text in [
        "syslog://siem",
        "syslog+tls://",
        "syslog+tls://siem/in",
        "syslog+tls://a@siem",
        "syslog+tls://siem:0",
    ] {
        assert!(text.parse::<ReceiverUrl>().is_err(), "{text}");
    }
}

#[test]
fn a_syslog_receiver_has_no_secret_that_a_rotation_or_a_backup_would_have_to_open() {
    let mut world = World::new();
    let before = world.state.sealed_values().count();
    let http = webhook(1, EventGroup::Nodes);
    let url = "syslog+tls://siem.corp.example".parse().unwrap();
    let secret = Webhook::stored_secret(&[], http.id, &url).unwrap().clone();
    let syslog = Webhook { url, secret, format: RecordFormat::Cef, ..http.clone() };
    world.configure(vec![syslog.clone()]);
    assert_eq!(world.state.sealed_values().count(), before);
    assert_eq!(Webhook::stored_secret(&[syslog], http.id, &http.url), None);
}

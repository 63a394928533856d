//! Tests of the differences between two configurations.

use super::*;
use crate::config::schedule::{Schedule, TaskKind};
use crate::config::{DirectoryEndpoint, DomainConnection};
use crate::fuzzing::tests::policy;
use crate::policy::enforcement::ReminderRule;
use crate::policy::helpdesk::HelpdeskTask;
use crate::types::blob::Blob;
use crate::types::ids::{ConnectionId, Revision, WebhookId};
use crate::types::sealed::Sealed;
use crate::webhook::{EventGroup, Webhook};
use uuid::Uuid;

fn connection(id: u128, alias: &str) -> DomainConnection {
    DomainConnection {
        id: ConnectionId(Uuid::from_u128(id)),
        alias: alias.to_owned(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".to_owned(),
        former_profile_attribute: None,
    }
}

fn with(connections: Vec<DomainConnection>) -> RealmConfig {
    RealmConfig { connections, ..RealmConfig::empty() }
}

#[test]
fn diff_shows_changed_fields_with_both_values() {
    let mut before = RealmConfig::empty();
    before.general.organisation = "Old".to_owned();
    let mut after = RealmConfig::empty();
    after.general.organisation = "New".to_owned();
    after.general.session = Span::hours(1);
    after.revision = Revision(9);
    let field = |field: &str, before: &str, after: &str| FieldDifference {
        field: field.to_owned(),
        path: vec![PathPart::Member(field.to_owned())],
        before: Some(before.to_owned()),
        after: Some(after.to_owned()),
    };
    let fields = vec![field("organisation", "Old", "New"), field("session", "15m", "1h")];
    let changes = diff_configs(&before, &after);
    let expected = ObjectDifference {
        object: "general".into(),
        path: vec![PathPart::Member("general".into())],
        change: ObjectChange::Changed,
        fields,
    };
    assert_eq!(changes, [expected]);
    assert_eq!(summarize(&changes), "general.organisation, general.session");
    assert_eq!(summarize(&[]), "nothing but the revision");
}

#[test]
fn things_with_an_id_are_matched_by_it_and_their_order_is_one_field() {
    let before = with(vec![connection(2, "B"), connection(1, "A")]);
    let mut after = with(vec![connection(1, "A"), connection(2, "B")]);
    let changes = diff_configs(&before, &after);
    assert_eq!(summarize(&changes), "connections.order");
    assert_eq!(changes[0].fields[0].before.as_deref(), Some("B, A"));
    after.connections.pop();
    assert_eq!(summarize(&diff_configs(&before, &after)), "connections[B] (removed)");
    assert_eq!(summarize(&diff_configs(&after, &before)), "connections[B] (added)");
}

#[test]
fn the_same_id_twice_hides_nothing() {
    let before = with(vec![connection(1, "A"), connection(1, "A")]);
    let after = with(vec![connection(1, "A"), connection(1, "B")]);
    assert_eq!(summarize(&diff_configs(&before, &after)), "connections[A#2].alias");
    assert_eq!(
        summarize(&diff_configs(&before, &with(vec![connection(1, "A")]))),
        "connections[A#2] (removed)"
    );
}

#[test]
fn diff_detects_default_and_empty_values() {
    let mut before = with(vec![connection(1, "A")]);
    before.policies.push(policy(ConnectionId(Uuid::from_u128(1))));
    let mut after = before.clone();
    after.policies[0].helpdesk.tasks.insert(HelpdeskTask::ResetPassword);
    let found = summarize(&diff_configs(&before, &after));
    assert_eq!(found, "policies[Everyone].helpdesk.tasks[reset-password]");
    let mut after = before.clone();
    after.policies[0].enforcement.registration = Some(ReminderRule::for_days([]));
    assert_eq!(summarize(&diff_configs(&before, &after)), "policies[Everyone].enforcement.registration");
    assert_eq!(summarize(&diff_configs(&after, &before)), "policies[Everyone].enforcement.registration");
}

#[test]
fn a_schedule_is_shown_as_people_write_it() {
    let timed = |schedule: &str| {
        let mut config = RealmConfig::empty();
        let schedule: Schedule = schedule.parse().unwrap();
        config.general.schedules = [(TaskKind::PasswordExpiry, schedule)].into();
        config
    };
    let changes = diff_configs(&timed("mon-fri 07:00"), &timed("never"));
    let [ObjectDifference { fields, .. }] = changes.as_slice() else { panic!("{changes:?}") };
    let shown = FieldDifference {
        field: "schedules.password-expiry".to_owned(),
        path: ["schedules", "password-expiry"].map(|name| PathPart::Member(name.into())).into(),
        before: Some("mon-fri 07:00".to_owned()),
        after: Some("never".to_owned()),
    };
    assert_eq!(*fields, [shown]);
}

#[test]
fn the_path_of_a_webhooks_address_is_seen_to_change_and_not_shown() {
    let with = |url: &str| {
        let mut config = RealmConfig::empty();
        config.general.webhooks = vec![Webhook {
            id: WebhookId(Uuid::from_u128(1)),
            name: "SIEM".to_owned(),
            url: url.parse().unwrap(),
            path: None,
            secret: Sealed(Blob::from(&b"sealed"[..])),
            events: [EventGroup::Everything].into(),
            authorities: String::new(),
            format: Default::default(),
            details: [].into(),
            credential: None,
            token_url: None,
            token_client: String::new(),
            token_scope: String::new(),
            line_feed: false,
        }];
        config
    };
    let changes = diff_configs(&with("https://siem/T0KEN"), &with("https://siem:8443/T0KEN?x"));
    assert_eq!(summarize(&changes), "general.webhooks[SIEM].url");
    let [ObjectDifference { fields, .. }] = changes.as_slice() else { panic!("{changes:?}") };
    assert_eq!(fields[0].before.as_deref(), Some("https://siem/(kept)"));
    assert_eq!(fields[0].after.as_deref(), Some("https://siem:8443/(kept)"));
    assert!(
        !format!("{:?}", diff_configs(&RealmConfig::empty(), &with("https://siem/T0KEN"))).contains("T0KEN")
    );
}

#[test]
fn a_long_summary_is_cut_and_says_so() {
    let after = with((0..25).map(|n| connection(n, &format!("C{n:02}"))).collect());
    let text = summarize(&diff_configs(&RealmConfig::empty(), &after));
    assert!(text.starts_with("connections[C00] (added), ") && text.ends_with(" and 5 more"), "{text}");
    let after = with((0..20).map(|n| connection(n, &format!("{n:02}{}", "é".repeat(98)))).collect());
    let text = summarize(&diff_configs(&RealmConfig::empty(), &after));
    assert!(text.ends_with('…') && text.chars().count() == MAX_SUMMARY_LEN + 1, "{text}");
}

//! The history on a user's page: one sentence for each thing that happened, with names.

#![expect(clippy::unwrap_used, reason = "a page without what it must have stops the test")]

use super::{lock_out, operator};
use crate::browser::{Browser, Page, STEP, register, start};
use crate::fakes::{CONNECTION, Controller, World};
use crate::helpdesk_tasks::{act, all, configure, named};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::PersonalData;
use passquorum_domain::ports::history::{
    CensusRegistration, CensusUser, History, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::state::audit::{Actor, EventOutcome};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites::{Ports, SiteSettings, Sites};
use passquorum_sites_engine::audit::audit_text;
use passquorum_sites_engine::users;
use std::sync::Arc;

fn sentences(page: &Page) -> Vec<&str> {
    let (_, history) = page.html.split_once("id=\"events\"").unwrap();
    let spans = history.split_once("</section>").unwrap().0.split("<span").skip(1);
    spans.map(|span| span.split_once('>').unwrap().1.split_once("</span>").unwrap().0).collect()
}

async fn alice(browser: &mut Browser) -> Page {
    browser.submit("/helpdesk/find", &[("name", "alice")]).await
}

#[tokio::test]
async fn with_a_password_counter_only_the_attempts_left_are_known() {
    let world = World::new();
    crate::identity::configure(&world, |config| config.general.attempts.one_password_counter = true);
    lock_out(&world, "alice", "Alice-0ld-Secret").await;
    let page = alice(&mut operator(&world).await).await;
    assert!(sentences(&page).contains(&"Security questions (incorrect): 1 attempt left"));
}

#[tokio::test]
async fn a_password_that_the_directory_could_not_check_has_that_cause() {
    for (reason, ad_code, retry) in [
        (DirectoryErrorKind::Unreachable, Some(52), RetrySafety::Safe),
        (DirectoryErrorKind::NoResponse, None, RetrySafety::Unknown),
    ] {
        let world = World::new();
        let mut operator = operator(&world).await;
        let error =
            DirectoryError { dc: "dc1".to_owned(), operation: "check password", reason, ad_code, retry };
        world.directory.answer_binds(Some(Err(error)));
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "register", "alice").await;
        let page = browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
        assert_eq!(page.html.contains("PQ-UNKNOWN-OUTCOME"), ad_code.is_none(), "{}", page.html);
        let page = alice(&mut operator).await;
        assert_eq!(sentences(&page), ["Password (directory fault): 4 attempts left"], "{reason}");
    }
}

#[tokio::test]
async fn a_failure_keeps_the_note_of_its_attempt() {
    let world = World::new();
    lock_out(&world, "alice", "Alice-0ld-Secret").await;
    let state = world.consensus.state();
    let mut records = state.audit().map(|record| state.flatten_record(record));
    let last = records.find(|flat| flat.event == "attempt.last").unwrap();
    let counted = audit_text::history_entry(&*world.vault, &state.flatten_record(last.opening.unwrap()));
    let failed = audit_text::history_entry(&*world.vault, &last);
    assert_eq!(failed.note, counted.note);
    assert!(failed.text.ends_with("; security questions, incorrect"), "{}", failed.text);
}

#[tokio::test]
async fn each_thing_that_happened_is_one_sentence() {
    let world = World::new();
    configure(&world, all());
    lock_out(&world, "alice", "Alice-0ld-Secret").await;
    let mut browser = operator(&world).await;
    act(&mut browser, "/helpdesk/unlock", &named(&world, "alice", "1"), &[]).await;
    world.directory.set_controller(Controller::Forbids);
    act(&mut browser, "/helpdesk/reset", &named(&world, "alice", "2"), &[("how", "made")]).await;
    let page = act(&mut browser, "/helpdesk/reset", &named(&world, "alice", "3"), &[("how", "made")]).await;
    let expected = [
        "Hilda Help set a new password",
        "Hilda Help tried to set a new password, but it failed",
        "Hilda Help unlocked self-service",
        "Security questions (incorrect): Locked after too many attempts",
        "Security questions (incorrect): 1 attempt left",
        "Security questions (incorrect): 2 attempts left",
        "Security questions (incorrect): 3 attempts left",
        "Security questions (incorrect): 4 attempts left",
        "EXAMPLE\\alice saved security questions",
        "Identity verified",
    ];
    assert_eq!(sentences(&page), expected);
    assert!(page.html.contains("<code>PQ-DIRECTORY-REFUSED</code>"), "{}", page.html);

    crate::personal_data::show(&world, PersonalData::Hidden);
    let page = alice(&mut browser).await;
    assert_eq!(sentences(&page)[0], "H**** H*** set a new password");
    assert!(!page.html.contains("Hilda"), "{}", page.html);

    for (language, locked) in
        [("de", "Nach zu vielen Versuchen gesperrt"), ("ar", "تم القفل بعد محاولات كثيرة")]
    {
        browser.get(&format!("/helpdesk/?lang={language}")).await;
        let page = alice(&mut browser).await;
        let lines = sentences(&page);
        assert_eq!(lines.len(), expected.len());
        assert!(lines[3].contains(locked), "{lines:?}");
        assert!(lines.iter().all(|one| !one.is_empty() && !one.contains("password")), "{lines:?}");
    }
}

/// A history store with these entries, whose census knows every user as `EXAMPLE\former`.
struct Stored(Vec<HistoryEntry>);

#[async_methods]
impl History for Stored {
    async fn read_entries(
        &self,
        selection: &HistoryFilter,
        _: Option<HistoryOffset>,
        _: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>, HistoryError> {
        let entries = self.0.iter().filter(|entry| entry.at < selection.until);
        Ok(entries.map(|entry| (HistoryOffset(entry.seq), entry.clone())).collect())
    }

    async fn store_users(&self, _: Vec<CensusUser>) -> Result<(), HistoryError> {
        Ok(())
    }

    async fn users(&self) -> Result<Vec<CensusUser>, HistoryError> {
        Ok(Vec::new())
    }

    async fn user(&self, subject: KeyedHash) -> Result<Option<CensusUser>, HistoryError> {
        Ok(Some(CensusUser {
            subject,
            connection: CONNECTION,
            name: "EXAMPLE\\former".into(),
            unit: None,
            policy: None,
            registration: CensusRegistration::Missing,
            password_expires: None,
            seen: Timestamp(0),
        }))
    }

    async fn first_record_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        Ok(None)
    }

    async fn count_before(&self, _: Timestamp) -> Result<u64, HistoryError> {
        Ok(0)
    }

    async fn last_census_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        Ok(None)
    }
}

#[tokio::test]
async fn earlier_events_come_from_the_history_store_without_doubles_or_those_of_other_users() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let ports = world.ports();
    let state = world.consensus.state();
    let user = users::subject(&ports, &world.directory.user("alice").record.user).unwrap();
    let mut entries: Vec<_> = state
        .audit_of(user)
        .map(|one| audit_text::history_entry(&*ports.vault, &state.flatten_record(one)))
        .collect();
    let model = entries[0].clone();
    let other = KeyedHash([9; 32]);
    for (event, outcome, actor, subject) in [
        ("account.enable", EventOutcome::Success, Actor::Helpdesk(user), other),
        ("account.unlock", EventOutcome::Success, Actor::Helpdesk(other), user),
        ("account.unlock", EventOutcome::Started, Actor::Helpdesk(other), user),
        ("password.change", EventOutcome::Started, Actor::User(user), user),
    ] {
        let event = event.to_owned();
        let subject = Some(subject);
        let at = Timestamp(1000);
        entries.push(HistoryEntry {
            event,
            outcome,
            actor,
            subject,
            at,
            note: None,
            hash: [0; 32],
            ..model.clone()
        });
    }
    let mut browser = operator(&world).await;
    let ports = Ports { history: Arc::new(Stored(entries)), ..ports };
    browser.node = Sites::new(ports, SiteSettings::new("n2")).router();
    let expected = [
        "EXAMPLE\\alice saved security questions",
        "Identity verified",
        "EXAMPLE\\former unlocked the account",
        "EXAMPLE\\alice began to change the password",
    ];
    assert_eq!(sentences(&alice(&mut browser).await), expected);
}

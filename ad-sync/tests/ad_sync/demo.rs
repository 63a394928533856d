//! Tests the demonstration directory: the conformance suite, its file, lockouts, and its use by several processes.

use crate::operator_search::{PEOPLE, finds_by_department_and_number};
use crate::people::{CONNECTION, Layout, dn, first_password, fixture, one, password};
use passquorum_ad_sync::conformance;
use passquorum_ad_sync::demo::{self, DemoDirectory, DemoSeed, SeedUser};
use passquorum_domain::ports::{
    BarredReason, Clock, Directory, DirectoryErrorKind, PasswordCheck, RetrySafety,
};
use passquorum_domain::types::time::{Span, Timestamp};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

fn seed() -> DemoSeed {
    let person =
        |account: &str, groups: &[&str]| SeedUser::new(account, account, &first_password(account), groups);
    let shared =
        |account: &str| SeedUser { email: Some("shared@demo.example".into()), ..person(account, &[]) };
    DemoSeed {
        users: vec![
            person("alice", &["SSPR-Users"]),
            person("bob", &["SSPR-Users"]),
            person("carol", &["SSPR-Staff"]),
            person("dave", &["SSPR-Users"]),
            SeedUser { strict: true, ..person("erin", &["SSPR-Users"]) },
            shared("frank"),
            shared("grace"),
            SeedUser { disabled: true, ..person("heidi", &[]) },
            SeedUser { protected: true, email: Some("erin@demo.example".into()), ..person("ivan", &[]) },
        ],
        nested_groups: vec![("SSPR-Staff".into(), "SSPR-Users".into())],
    }
}

const LAYOUT: Layout<'_> = Layout {
    email_domain: "demo.example",
    base: demo::BASE_DN,
    groups: demo::GROUPS_OU,
    admins: demo::ADMIN_GROUP,
    primary_group: demo::USERS_GROUP,
};

#[tokio::test]
async fn the_demonstration_directory_conforms() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    assert!(demo::seed(&path, &seed()).unwrap());
    let directory = DemoDirectory::open(path, CONNECTION);
    let skipped = conformance::verify(&directory, &fixture(&LAYOUT)).await.unwrap();
    assert_eq!(skipped, ["minimum age"]);
}

#[tokio::test]
async fn the_suite_notices_a_directory_that_breaks_a_rule() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    demo::seed(&path, &seed()).unwrap();
    let directory = DemoDirectory::open(path, CONNECTION);
    let impatient = conformance::DirectoryFixture { lockout_threshold: 4, ..fixture(&LAYOUT) };
    let violation = conformance::verify(&directory, &impatient).await.unwrap_err();
    assert!(violation.rule.contains("threshold"), "{violation}");
}

#[tokio::test]
async fn a_seed_never_replaces_a_directory() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    assert!(demo::seed(&path, &DemoSeed::demo()).unwrap());
    let directory = DemoDirectory::open(&path, CONNECTION);
    let alice = one(&directory, "alice").await;
    let new = password("Copper-Kettle-77");
    let options = passquorum_domain::ports::ResetOptions { unlock: false, must_change: false };
    directory.reset_password(&alice.user, &new, options).await.unwrap();
    assert!(!demo::seed(&path, &DemoSeed::demo()).unwrap());
    assert_eq!(directory.check_password(&alice, &new).await.unwrap(), PasswordCheck::Right);
}

#[tokio::test]
async fn the_demo_users_have_their_roles_and_passwords() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    demo::seed(&path, &DemoSeed::demo()).unwrap();
    let directory = DemoDirectory::open(path, CONNECTION);
    let roles = [dn(demo::ADMIN_GROUP), dn(demo::HELPDESK_GROUP)];
    for (account, expected) in [("ada", &roles[..1]), ("hugo", &roles[1..]), ("alice", &[])] {
        let user = one(&directory, account).await;
        assert_eq!(
            directory.read_memberships(&user, &roles, &[]).await.unwrap().member_of,
            expected,
            "{account}"
        );
        assert!(user.dn.is_within(&dn(demo::USERS_OU)));
    }
    for person in DemoSeed::demo().users {
        let user = one(&directory, &person.account).await;
        let expected = if person.disabled {
            PasswordCheck::Barred(BarredReason::Disabled)
        } else {
            PasswordCheck::Right
        };
        let first = password(secrecy::ExposeSecret::expose_secret(&person.password));
        assert_eq!(directory.check_password(&user, &first).await.unwrap(), expected, "{}", person.account);
    }
}

#[tokio::test]
async fn an_absent_or_damaged_file_is_unreachable_and_safe_to_retry() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    let directory = DemoDirectory::open(&path, CONNECTION);
    for content in [None, Some("{\"users\": 3}"), Some("")] {
        if let Some(content) = content {
            std::fs::write(&path, content).unwrap();
        }
        let error = directory.check_connection().await.unwrap_err();
        assert_eq!((error.reason, error.retry), (DirectoryErrorKind::Unreachable, RetrySafety::Safe));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn attempts_through_many_handles_are_all_counted() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    demo::seed(&path, &DemoSeed::demo()).unwrap();
    // Each attempt opens the directory itself, as separate processes do. They share only the file's lock.
    let tries = (0..12).map(|_| {
        let directory = DemoDirectory::open(&path, CONNECTION);
        tokio::spawn(async move {
            let bob = one(&directory, "bob").await;
            directory.check_password(&bob, &password("Not-It-1")).await.unwrap()
        })
    });
    let mut wrong = 0;
    for attempt in tries.collect::<Vec<_>>() {
        match attempt.await.unwrap() {
            PasswordCheck::Wrong => wrong += 1,
            other => assert_eq!(other, PasswordCheck::Barred(BarredReason::Locked)),
        }
    }
    assert_eq!(wrong, 5);
}

#[tokio::test]
async fn a_released_file_gets_stable_ids_and_no_new_field() {
    let released = include_str!("../../../tests/golden/0df1c4b8/data/directory.json");
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    std::fs::write(&path, released).unwrap();
    let directory = DemoDirectory::open(&path, CONNECTION);
    let admins = dn(demo::ADMIN_GROUP);
    let ids = directory.read_object_ids(&[admins.clone(), dn(demo::USERS_OU)]).await.unwrap();
    assert_eq!(ids.len(), 2);
    // Realms have recorded this id, so its derivation must not change.
    assert_eq!(ids.get(&admins).unwrap().to_string(), "0f2abb57-788c-014f-c2b6-e28526fe8d43");

    directory.set_must_change(&one(&directory, "alice").await.user).await.unwrap();
    let mut expected: serde_json::Value = serde_json::from_str(released).unwrap();
    expected["users"][0]["must_change"] = true.into();
    let saved: serde_json::Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
    assert_eq!(saved, expected);
}

struct TestClock(AtomicU64);

impl Clock for TestClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.0.load(Ordering::SeqCst))
    }
}

#[tokio::test]
async fn a_lockout_ends_by_itself_and_old_attempts_are_forgotten() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    demo::seed(&path, &DemoSeed::demo()).unwrap();
    let clock = Arc::new(TestClock(AtomicU64::new(1_000_000)));
    let directory = DemoDirectory::open_with_clock(path, CONNECTION, clock.clone());
    let bob = one(&directory, "bob").await;
    let wrong = password("Not-It-1");
    for _ in 0..4 {
        assert_eq!(directory.check_password(&bob, &wrong).await.unwrap(), PasswordCheck::Wrong);
    }
    clock.0.fetch_add(Span::minutes(5).0, Ordering::SeqCst);
    for _ in 0..5 {
        assert_eq!(directory.check_password(&bob, &wrong).await.unwrap(), PasswordCheck::Wrong);
    }
    assert!(one(&directory, "bob").await.status.locked);
    clock.0.fetch_add(Span::minutes(5).0, Ordering::SeqCst);
    assert!(!one(&directory, "bob").await.status.locked);
    let right = password("Amber-Bridge-2");
    assert_eq!(directory.check_password(&bob, &right).await.unwrap(), PasswordCheck::Right);
}

#[tokio::test]
async fn the_demonstration_directory_finds_by_department_and_number() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    let person = |(account, department, number)| {
        SeedUser::new(account, account, "any", &[]).with_contact_details(department, number)
    };
    demo::seed(&path, &DemoSeed { users: PEOPLE.map(person).into(), nested_groups: Vec::new() }).unwrap();
    finds_by_department_and_number(&DemoDirectory::open(path, CONNECTION)).await;
}

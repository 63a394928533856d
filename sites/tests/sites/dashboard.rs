//! The first page of the Admin site: its numbers, its advice, and the allowance of users.

use crate::browser::{ANSWERS, Browser, STEP, register, start};
use crate::daily_tasks::leader;
use crate::fakes::{Controller, Quorum, World};
use crate::notify::enable_email;
use crate::reports::{busy_day, configure, reset_at};
use crate::roles::{realm, signed_in};
use crate::staff::administrator;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::ports::{Consensus as _, DirectoryErrorKind};
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::backups::{BackupChange, BackupKeyStep, BackupSchedule, BackupSummary};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::time::Span;
use std::sync::atomic::Ordering;

async fn count_next_day(world: &World) {
    world.clock.forward(Span::days(1));
    leader(world, 1).0.tick().await;
}

async fn first_page(world: &World) -> String {
    administrator(world).await.get("/admin/").await.html
}

#[tokio::test]
async fn the_dashboard_counts_registrations_and_each_days_events_and_has_a_table_for_its_charts() {
    let world = busy_day().await;
    assert!(first_page(&world).await.contains("Count the users now"));
    count_next_day(&world).await;
    let page = first_page(&world).await;
    let cells = ["1", "1", "5", "0"].map(|count| format!("\n<td class=\"count\">{count}</td>")).concat();
    for text in [
        "66%</strong> 2 of 3 users have registered",
        "Security questions</th>\n<td class=\"count\">2</td>",
        &format!("21 Sep 2026</th>{cells}"),
        "Failed attempts by day, 24 Aug 2026 to 22 Sep 2026. The highest is 5.",
    ] {
        assert!(page.contains(text), "{text} is missing in {page}");
    }
    assert!(!page.to_lowercase().contains("alice"), "the dashboard names no user");
}

#[tokio::test]
async fn advice_goes_away_when_it_is_followed_and_a_failing_history_costs_only_its_charts() {
    let world = World::new();
    let page = first_page(&world).await;
    assert!(page.contains("No node has recorded a completed backup") && page.contains("backup schedule set"));
    assert!(page.contains("Add a mail server"), "{page}");
    enable_email(&world, NoticeRecipients::default());
    let status = world.consensus.state().backup_status();
    let node = status.nodes[0].node;
    let file = BackupSummary { path: "monday.backup".to_owned(), bytes: 1, history: true, keys: status.keys };
    world.consensus.apply(Action::Backup(BackupChange::Manual { node, file })).unwrap();
    let page = first_page(&world).await;
    assert!(page.contains("monday.backup") && !page.contains("No node has recorded"), "{page}");
    assert!(!page.contains("No backup") && page.contains("Add a second mail server"), "{page}");
    world.clock.forward(Span::days(8));
    world.history.is_down.store(true, Ordering::SeqCst);
    let page = first_page(&world).await;
    assert!(
        page.contains("its disk is full") && page.contains("View the cluster") && page.contains("No backup")
    );
}

#[tokio::test]
async fn it_asks_for_the_backup_key_and_for_a_copy_until_each_is_confirmed() {
    let world = World::new();
    let node = world.consensus.node_id();
    let key = |step| BackupChange::Key { node, recipient: "key".to_owned(), step };
    let copied = BackupSchedule { off_host: true, ..BackupSchedule::new("key".to_owned()) };
    for (change, expected) in [
        (key(BackupKeyStep::Created), [true, true]),
        (key(BackupKeyStep::Exported), [true, true]),
        (BackupChange::SetSchedule(Some(JsonDocument(copied))), [true, false]),
        (key(BackupKeyStep::Confirmed), [false, false]),
    ] {
        world.consensus.apply(Action::Backup(change)).unwrap();
        let page = first_page(&world).await;
        assert_eq!(
            ["The key that opens", "Backups stay on the hosts"].map(|text| page.contains(text)),
            expected
        );
    }
}

#[tokio::test]
async fn beyond_the_allowance_every_administrator_is_warned_and_the_trend_has_one_count_a_day() {
    const WARNING: &str = "The policies serve 4 users, and the user limit is 3. Nothing is blocked.";
    let world = realm();
    // All users are staff, so the policy without administrators of its own has to come first.
    let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
    config.policies.reverse();
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
    configure(&world, |general| general.reports.allowance = Some(3));
    count_next_day(&world).await;
    let page = first_page(&world).await;
    assert!(
        page.contains("of a limit of 3") && !page.contains("Nothing is blocked"),
        "two policies share them: {page}"
    );
    let staff = world.directory.user("bob").groups.first().unwrap().clone();
    world.directory.edit("hilda", |user| user.groups.push(staff));
    count_next_day(&world).await;
    let mut root = administrator(&world).await;
    root.get("/admin/").await;
    root.submit("/admin/tasks/run", &[("task", "statistics")]).await;
    leader(&world, 1).0.tick().await;
    let served: Vec<_> =
        world.consensus.state().statistics().unwrap().trend.iter().map(|(_, served)| *served).collect();
    assert_eq!(served, [3, 4]);
    let page = first_page(&world).await;
    assert!(page.contains(WARNING) && page.contains("Managed users by day"), "{page}");
    let hers = signed_in(&world, "olga").await.get("/admin/").await.html;
    assert!(hers.contains(WARNING) && !hers.contains("have registered"), "she sees only her own policy");
}

#[tokio::test]
async fn a_method_that_was_added_after_the_count_shows_only_with_the_next_one() {
    let apps = |users: u8| format!("Authenticator app</th>\n<td class=\"count\">{users}</td>");
    let world = World::new();
    crate::helpdesk_tasks::by_method::take_methods(&world, 1);
    count_next_day(&world).await;
    crate::helpdesk_tasks::by_method::add_app(&world, "alice").await;
    let page = first_page(&world).await;
    assert!(page.contains(&apps(0)) && page.contains("0 of 3 users have registered"), "{page}");
    count_next_day(&world).await;
    assert!(first_page(&world).await.contains(&apps(1)));
}

fn raise_findings(world: &World) {
    let codes = [FindingCode::BindRefused, FindingCode::MailFailing];
    let findings =
        codes.map(|code| Finding::new(code, "It fails.", "Repair it.").with_diagnostic("<data 52e>"));
    world.consensus.board().set("test", findings.into());
}

#[tokio::test]
async fn the_findings_load_without_directory_or_quorum() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    raise_findings(&world);
    world.directory.set_controller(Controller::Fails(DirectoryErrorKind::BindRefused));
    world.clock.forward(Span::seconds(10));
    for quorum in [Quorum::Whole, Quorum::Lost] {
        world.consensus.set_quorum(quorum);
        let page = browser.get("/admin/").await.html;
        for text in
            ["cannot reset.</strong>", "data-finding=\"bind-refused\"", "&#60;data 52e&#62;", "Repair it."]
        {
            assert!(page.contains(text), "{text} is missing in {page}");
        }
    }
}

#[tokio::test]
async fn a_policy_administrator_sees_outages_but_no_settings() {
    let world = realm();
    raise_findings(&world);
    let page = signed_in(&world, "olga").await.get("/admin/").await.html;
    assert!(
        page.contains("bind-refused") && !page.contains("mail-failing") && !page.contains("data 52e"),
        "{page}"
    );
}

pub(crate) fn is_ticked(page: &str, step: &str) -> bool {
    assert!(page.contains(&format!("<strong>{step}</strong>")), "{page}");
    page.contains(&format!("Done</span> <div><strong>{step}</strong>"))
}

#[tokio::test]
async fn the_checklist_ticks_itself_off() {
    let before = first_page(&World::new()).await;
    assert!(before.contains("Rollout</span>") && !before.contains("class=\"charts\""), "{before}");
    let world = busy_day().await;
    enable_email(&world, NoticeRecipients::default());
    configure(&world, |general| general.branding.phone = "4357".to_owned());
    let after = first_page(&world).await;
    for step in ["Helpdesk phone number", "Test user"] {
        assert!(!is_ticked(&before, step) && is_ticked(&after, step), "{step}");
    }
    assert!(!is_ticked(&before, "Operators"), "nobody of the group has signed in");
    assert!(!before.contains("Choose the group"), "{before}");
    assert!(!is_ticked(&after, "Invitations"));
}

#[tokio::test]
async fn the_dashboard_reads_each_entry_once_until_the_store_changes() {
    let passwords = |count: u8| format!(">{count}</strong> in the last 30 days");
    let world = busy_day().await;
    let reset = reset_at(&world, world.ports().now(), "");
    world.history.older.lock().unwrap().push(reset);
    let mut root = administrator(&world).await;
    assert!(root.get("/admin/").await.html.contains(&passwords(2)));
    // A second reading of this entry would lower the count.
    world.history.older.lock().unwrap()[0].event = "other".to_owned();
    let mut alice = Browser::new(world.node("n1"));
    start(&mut alice, "forgot-password", "alice").await;
    alice.post(STEP, &ANSWERS).await;
    alice.post(STEP, &[("new", "Marble-Lantern-8"), ("confirm", "Marble-Lantern-8")]).await;
    assert!(root.get("/admin/").await.html.contains(&passwords(3)));
    world.history.older.lock().unwrap().clear();
    assert!(root.get("/admin/").await.html.contains(&passwords(2)));
}

#[tokio::test]
async fn one_list_has_each_thing_to_do_once() {
    let world = World::new();
    raise_findings(&world);
    let page = first_page(&world).await;
    let (_, rest) = page.split_once("<h2>To do</h2>").unwrap();
    let (list, _) = rest.split_once("</ul>").unwrap();
    for text in ["data-finding=\"bind-refused\"", "href=\"/admin/mail\"", "No node has recorded", "Test user"]
    {
        assert!(list.contains(text), "{text} is missing in {list}");
        assert_eq!(rest.matches(text).count(), 1, "{text}");
    }
}

#[tokio::test]
async fn the_verdict_is_marked_and_the_list_goes_from_errors_to_notes() {
    let world = World::new();
    raise_findings(&world);
    let note = Finding::new(FindingCode::NobodyRegistered, "Nobody has registered.", "Invite users.");
    world.consensus.board().set("rehearsal", vec![note]);
    crate::helpdesk_tasks::by_method::edit_policy(&world, |policy| {
        policy.safeguards.registration_days = Some(14)
    });
    let page = first_page(&world).await;
    assert!(page.contains("realm-verdict warn"), "{page}");
    let (list, _) = page.split_once("<h2>To do</h2>").unwrap().1.split_once("</ul>").unwrap();
    let badges = list.split("class=\"badge").skip(1).filter_map(|rest| rest.split(['>', '<']).nth(1));
    let mut badges: Vec<_> = badges.collect();
    badges.dedup();
    assert_eq!(badges, ["Error", "Warning", "Important", "Check", "Rollout", "Advice", "Note"]);
    assert!(list.contains("Nobody has registered."));
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    assert!(!first_page(&world).await.contains("Nobody has registered."));
}

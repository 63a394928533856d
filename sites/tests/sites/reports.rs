//! The reports: their rows, their filters, and who may read names.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod files;
mod mailed;
mod past;

use crate::browser::{ANSWERS, Browser, Page, STEP, encode, register, start};
use crate::fakes::{POLICY, SECOND, World};
use crate::helpdesk::{lock_out, operator};
use crate::staff::{administrator, location};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, DomainConnection, GeneralSettings, PersonalData, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::ports::{Clock, Vault};
use passquorum_domain::state::audit::{Actor, AuditEvent, EventOutcome};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;

const SHOW: &str = "/admin/reports/show";

#[tokio::test]
async fn the_report_follows_a_registration_and_a_changed_scope() {
    let world = World::new();
    let mut root = administrator(&world).await;
    assert!(column(&mut root, "must-register", 0).await.concat().contains("alice"));
    world.clock.forward(Span::minutes(1));
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let names = column(&mut root, "must-register", 0).await.concat();
    assert!(names.contains("bob") && !names.contains("alice"), "{names}");
    world.clock.forward(Span::minutes(1));
    // `configure` takes the time of the latest command, which is this sign-in.
    let mut root = administrator(&world).await;
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    let scope = &mut policy.scope[0];
    scope.denied_groups.clone_from(&scope.allowed_groups);
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    assert!(!column(&mut root, "must-register", 0).await.concat().contains("bob"));
}

#[tokio::test]
async fn totals_count_the_successful_resets_of_all_pages() {
    let world = World::new();
    let own = reset_at(&world, world.clock.now(), "");
    let operator = world.vault.keyed_hash(KeyPurpose::Subject, &[2; 16]).unwrap();
    let mut entries = vec![own.clone(); 201];
    entries.push(HistoryEntry { outcome: EventOutcome::Failure, ..own.clone() });
    for proof in ["app", "passcode", "app and passcode", "first-password link"] {
        entries.push(HistoryEntry { text: format!("{}; verified by {proof}", own.text), ..own.clone() });
    }
    entries.push(HistoryEntry { actor: Actor::Helpdesk(operator), ..own });
    *world.history.older.lock().unwrap() = entries;
    let mut root = administrator(&world).await;
    let html = root.get(&format!("{SHOW}?report=resets")).await.html;
    assert!(html.contains("resets: 202 by users alone, 3 with the helpdesk."), "{html}");
    let html = root.get("/admin/").await.html;
    assert!(html.contains(">98%</strong> 202 of 205 resets"), "{html}");
}

#[tokio::test]
async fn a_disabled_account_need_not_register() {
    for is_disabled in [false, true] {
        let world = World::new();
        world.directory.edit("bob", |user| user.record.status.disabled = is_disabled);
        let names = column(&mut administrator(&world).await, "must-register", 0).await;
        assert_eq!(names.iter().any(|name| name.ends_with("bob")), !is_disabled, "{names:?}");
    }
}

/// Alice resets her password. Bob locks himself out, and Hilda unlocks him.
pub(crate) async fn busy_day() -> World {
    let world = World::new();
    let sales = DistinguishedName::parse("CN=Burns\\, Bob,OU=North,OU=Sales,DC=example,DC=com").unwrap();
    world.directory.edit("bob", |user| user.record.dn = sales);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let mut alice = Browser::new(world.node("n1"));
    start(&mut alice, "forgot-password", "alice").await;
    alice.post(STEP, &ANSWERS).await;
    alice.post(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]).await;
    lock_out(&world, "bob", "Bob-0ld-Secret").await;
    let mut hilda = operator(&world).await;
    let page = hilda.post("/helpdesk/find", &[("name", "bob")]).await;
    let name = page.hidden("name").unwrap();
    let guid = page.hidden("guid").unwrap();
    hilda.submit("/helpdesk/unlock", &[("name", &name), ("guid", &guid)]).await;
    world
}

pub(crate) fn configure(world: &World, edit: impl FnOnce(&mut GeneralSettings)) {
    let mut general = world.consensus.state().config().unwrap().general.clone();
    edit(&mut general);
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

/// A reset of Alice from before the window.
pub(crate) fn reset_at(world: &World, at: Timestamp, note: &str) -> HistoryEntry {
    let alice = world.vault.keyed_hash(KeyPurpose::Subject, &[1; 16]).unwrap();
    HistoryEntry {
        seq: 0,
        at,
        event: "password.reset".to_owned(),
        outcome: EventOutcome::Success,
        actor: Actor::User(alice),
        subject: Some(alice),
        text: "Password reset: Done".to_owned(),
        note: Some(note.to_owned()),
        previous: [0; 32],
        hash: [0; 32],
    }
}

/// The cells of a report's rows, without display names.
pub(crate) fn rows(page: &Page) -> Vec<Vec<String>> {
    assert_eq!(page.status, StatusCode::OK, "{}", page.html);
    let cell = |rest: &str| {
        let content = rest.split_once('>').unwrap().1.split("</td>").next().unwrap();
        content.rsplit("</bdi> ").next().unwrap().to_owned()
    };
    let cells = |row: &str| row.split("<td").skip(1).map(cell).collect::<Vec<_>>();
    page.html.split("<tr>").map(cells).filter(|cells| !cells.is_empty()).collect()
}

pub(crate) async fn column(browser: &mut Browser, query: &str, index: usize) -> Vec<String> {
    rows(&browser.get(&format!("{SHOW}?report={query}")).await)
        .into_iter()
        .map(|row| row[index].clone())
        .collect()
}

#[tokio::test]
async fn each_report_names_the_users_that_it_is_about() {
    let world = busy_day().await;
    let soon = world.clock.now().plus(Span::days(3));
    world.directory.edit("bob", |user| user.password_expires = Some(soon));
    world.directory.edit("root", |user| user.password_expires = Some(soon.plus(Span::days(40))));
    world.directory.edit("olga", |user| user.password_expires = Some(soon));
    let mut root = administrator(&world).await;
    let mut report = async |name: &str| rows(&root.get(&format!("{SHOW}?report={name}")).await);
    assert_eq!(report("policies").await, [["Everyone", "3", "2", "0", "1"]]);
    assert_eq!(
        report("must-register").await,
        [["EXAMPLE\\root", "Everyone", "Must register", "Users", "", ""]]
    );
    assert_eq!(report("served-users").await[3][..3], ["EXAMPLE\\olga", "", "No policy serves the user"]);
    let registered: Vec<_> = report("registrations").await.into_iter().map(|row| row[1].clone()).collect();
    assert_eq!(registered, ["EXAMPLE\\bob", "EXAMPLE\\alice"]);
    let helped = report("helpdesk-actions").await;
    assert_eq!(
        helped[0][1..5],
        ["EXAMPLE\\bob", "Self-service unlocked; cause: locked", "success", "EXAMPLE\\hilda"]
    );
    assert_eq!(report("operators").await[0][..5], ["EXAMPLE\\hilda", "1", "0", "1", "0"]);
    assert_eq!(report("most-helped").await[0][..5], ["EXAMPLE\\bob", "1", "0", "1", "0"]);
    let locked = report("most-locked").await;
    assert_eq!((locked.len(), &locked[0][..3]), (1, &["EXAMPLE\\bob", "1", "5"].map(str::to_owned)[..]));
    let expiring: Vec<_> = report("expiring-passwords").await.into_iter().map(|row| row[1].clone()).collect();
    assert_eq!(expiring, ["EXAMPLE\\bob"], "Rita's expires later, and no policy serves Olga");
    let actions = report("user-actions").await;
    let reset = actions.iter().find(|row| row[2].starts_with("Password reset: Done")).unwrap();
    assert!(
        reset[1] == "EXAMPLE\\alice" && reset[5].contains("alice"),
        "the note comes from the ticket's opening: {reset:?}"
    );
    assert!(actions.iter().all(|row| row[3] != "begun"), "one row for each thing that happened");
    let read =
        world.consensus.state().audit().filter(|record| record.event == AuditEvent::ReportRead).count();
    assert_eq!(read, 10);
}

#[tokio::test]
async fn wrong_passwords_at_the_sign_in_of_staff_have_the_name_of_their_account() {
    let world = World::new();
    for (site, name) in [("helpdesk", "hilda"), ("admin", "nobody")] {
        crate::staff::sign_in(&mut Browser::new(world.node("n1")), site, name, "Wrong-Secret-1").await;
    }
    let mut names = column(&mut administrator(&world).await, "most-locked", 0).await;
    names.sort();
    assert_eq!((names.len(), names[0].as_str()), (2, "EXAMPLE\\hilda (staff sign-in)"));
    assert!(names[1].starts_with("Unknown user"));
}

#[tokio::test]
async fn a_report_is_narrowed_by_ou_policy_and_user_and_no_name_enters_an_address() {
    let world = busy_day().await;
    let mut root = administrator(&world).await;
    let in_sales = format!("registrations&unit={}", encode("ou=sales, dc=example, dc=com"));
    assert_eq!(column(&mut root, &in_sales, 1).await, ["EXAMPLE\\bob"]);
    assert_eq!(column(&mut root, &format!("served-users&policy={POLICY}"), 0).await.len(), 3);
    assert_eq!(root.get(&format!("{SHOW}?report=registrations&domain={POLICY}")).await.status, 422);
    let by_short_name = root.submit(SHOW, &[("report", "registrations"), ("unit", "sales")]).await;
    assert_eq!(rows(&root.get(location(&by_short_name)).await)[0][1], "EXAMPLE\\bob");
    let sent = root.submit(SHOW, &[("report", "user-actions"), ("name", "Alice@example.com")]).await;
    assert!(location(&sent).contains("person=") && !location(&sent).to_lowercase().contains("alice"));
    let hers = rows(&root.get(location(&sent)).await);
    assert!(hers.len() > 2 && hers.iter().all(|row| row[1] == "EXAMPLE\\alice"), "{hers:?}");
    for (field, value, says) in [
        ("name", "nobody", "No user has this name"),
        ("from", "31.03.2026", "From: enter the date as YYYY-MM-DD"),
        ("to", "2000-01-01", "The period ends before it begins"),
        ("unit", "Sale", "OU: no OU has the name Sale"),
        ("person", "é0", "the URL does not refer to a user"),
    ] {
        let from = (field == "to").then_some(("from", "2001-01-01"));
        let fields: Vec<_> = [("report", "user-actions"), (field, value)].into_iter().chain(from).collect();
        let page = root.submit(SHOW, &fields).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{field}");
        assert!(page.html.contains(says), "{field}: {}", page.html);
    }
}

#[tokio::test]
async fn days_are_those_of_the_realms_clock_and_a_long_history_is_read_to_its_end() {
    let world = World::new();
    configure(&world, |general| general.daily_tasks = "03:00+02:00".parse().unwrap());
    let at = |text| utc::parse(text).unwrap();
    let mut older = vec![
        reset_at(&world, at("2026-03-01T21:59:59Z"), "before"),
        reset_at(&world, at("2026-03-01T22:00:00Z"), "first"),
    ];
    older.extend(vec![reset_at(&world, at("2026-03-02T21:59:59Z"), "later"); 5_200]);
    older.push(reset_at(&world, at("2026-03-02T22:00:00Z"), "after"));
    *world.history.older.lock().unwrap() = older;
    let mut root = administrator(&world).await;
    let day = format!("{SHOW}?report=user-actions&from=2026-03-02&to=2026-03-02");
    let first = root.get(&day).await;
    assert!(first.html.contains("Time (UTC+02:00)") && first.html.contains("Next page"), "{}", first.html);
    assert_eq!((rows(&first).len(), rows(&first)[0][0].as_str()), (200, "2 Mar 2026, 23:59"));
    let last = root.get(&format!("{day}&page=26")).await;
    assert!(last.html.contains("Rows 5201 to 5201") && !last.html.contains("Next page"));
    assert_eq!((rows(&last)[0][0].as_str(), rows(&last)[0][5].as_str()), ("2 Mar 2026, 00:00", "first"));
}

#[tokio::test]
async fn a_user_who_has_left_keeps_a_name_in_the_history_and_is_no_longer_listed() {
    let world = busy_day().await;
    let mut root = administrator(&world).await;
    assert_eq!(column(&mut root, "served-users", 0).await.len(), 5);
    world.directory.remove("bob");
    world.clock.forward(Span::minutes(1));
    root.post(SHOW, &[("report", "staff"), ("as", "fresh")]).await;
    assert_eq!(column(&mut root, "served-users", 0).await.len(), 5, "the census is young");
    let page = root.post(SHOW, &[("report", "served-users"), ("as", "fresh")]).await;
    assert_eq!(rows(&page).len(), 4);
    let page = root.post(SHOW, &[("report", "most-locked"), ("name", "BOB")]).await;
    assert_eq!(rows(&page)[0][0], "EXAMPLE\\bob");
}

#[tokio::test]
async fn a_domain_that_no_policy_names_any_more_has_no_users_and_one_that_was_missed_is_named() {
    let world = World::new();
    let mut root = administrator(&world).await;
    assert_eq!(column(&mut root, "served-users", 0).await.len(), 5);
    let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
    let away = DomainConnection { id: SECOND, alias: "AWAY".to_owned(), ..config.connections[0].clone() };
    config.connections.push(away);
    let scope = UserScope { connection: SECOND, ..config.policies[0].scope[0].clone() };
    config.policies[0].scope.push(scope);
    world.consensus.configure(ConfigChange::Replace(Box::new(config.clone())));
    assert!(root.get(&format!("{SHOW}?report=served-users")).await.html.contains("found no users in AWAY."));
    config.policies[0].scope.remove(0);
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(config.policies[0].clone())));
    assert!(column(&mut root, "served-users", 0).await.is_empty());
}

#[tokio::test]
async fn names_are_masked_and_notes_left_out_as_the_realm_says() {
    let world = busy_day().await;
    configure(&world, |general| general.personal_data = PersonalData::Hidden);
    let mut root = administrator(&world).await;
    let helped = rows(&root.get(&format!("{SHOW}?report=helpdesk-actions")).await);
    assert_eq!(
        helped[0][1..],
        ["EXAMPLE\\b**", "Self-service unlocked; cause: locked", "success", "EXAMPLE\\h****", ""]
    );
}

#[tokio::test]
async fn a_history_that_fails_is_named_and_shows_no_empty_report() {
    let world = World::new();
    let mut root = administrator(&world).await;
    world.history.is_down.store(true, std::sync::atomic::Ordering::SeqCst);
    let page = root.get(&format!("{SHOW}?report=must-register")).await;
    assert!(
        page.status == StatusCode::BAD_GATEWAY && page.html.contains("PQ-HISTORY-UNAVAILABLE"),
        "{}",
        page.html
    );
}

#[tokio::test]
async fn auditors_get_resets_alone_one_action_each_users_methods_and_the_whole_audit() {
    let world = busy_day().await;
    crate::helpdesk_tasks::by_method::take_methods(&world, 1);
    crate::helpdesk_tasks::by_method::add_app(&world, "root").await;
    let mut root = administrator(&world).await;
    assert_eq!(column(&mut root, "resets", 1).await, ["EXAMPLE\\alice"]);
    assert_eq!(
        column(&mut root, "user-actions&action=unlock", 2).await,
        ["Self-service unlocked; cause: locked"]
    );
    let methods = rows(&root.get(&format!("{SHOW}?report=user-methods")).await);
    let of = |name: &str| methods.iter().find(|row| row[0].ends_with(name)).unwrap()[2..7].to_vec();
    assert_eq!(of("alice"), ["0", "0", "0", "0", "Yes"]);
    assert_eq!(of("root"), ["0", "1", "0", "0", "No"]);
    let last = world.consensus.state().totals().audit_seq;
    let numbers: Vec<_> = (1..=last).rev().map(|number| number.to_string()).collect();
    let file = root.submit(SHOW, &[("report", "audit"), ("as", "csv")]).await.html;
    let listed: Vec<_> = file.split("\r\n").skip(1).filter_map(|row| row.split('"').nth(1)).collect();
    assert_eq!(listed, numbers, "no record is left out");
    for query in ["resets&action=unlock", "user-actions&action=dance"] {
        assert_eq!(
            root.get(&format!("{SHOW}?report={query}")).await.status,
            StatusCode::UNPROCESSABLE_ENTITY
        );
    }
}

#[tokio::test]
async fn a_date_that_is_given_alone_has_thirty_days_beside_it() {
    let world = World::new();
    let mut root = administrator(&world).await;
    for (query, period) in [
        ("user-actions&to=2001-01-30", "1 Jan 2001 to 30 Jan 2001"),
        ("user-actions&from=2090-01-01", "1 Jan 2090 to 30 Jan 2090"),
        ("expiring-passwords&from=2090-01-01", "1 Jan 2090 to 30 Jan 2090"),
    ] {
        let page = root.get(&format!("{SHOW}?report={query}")).await;
        assert!(page.html.contains(period), "{query}: {}", page.html);
    }
}

#[tokio::test]
async fn a_page_shows_display_names_and_paths_as_the_realm_allows_and_a_file_does_not() {
    let world = busy_day().await;
    let name =
        format!("<bdi class=\"person\">{}</bdi> EXAMPLE", world.directory.user("bob").record.display_name);
    let mut root = administrator(&world).await;
    let file = root.submit(SHOW, &[("report", "served-users"), ("as", "csv")]).await.html;
    assert!(file.contains(r#""EXAMPLE\bob","Everyone","Registered","OU=North,OU=Sales,DC=example,DC=com""#));
    for (setting, account) in [(PersonalData::Shown, "bob"), (PersonalData::DisplayName, "b**")] {
        configure(&world, |general| general.personal_data = setting);
        let html = root.get(&format!("{SHOW}?report=served-users")).await.html;
        assert!(html.contains(&format!("{name}\\{account}<")) && html.contains(">Sales › North<"), "{html}");
    }
    configure(&world, |general| general.personal_data = PersonalData::Hidden);
    assert!(!root.get(&format!("{SHOW}?report=served-users")).await.html.contains("class=\"person"));
}

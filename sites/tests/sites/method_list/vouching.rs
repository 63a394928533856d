//! A manager or deputy gets a temporary access code for a colleague.

use super::contacts::{enter_emailed_code, method_index, record_and_wait};
use super::from_home::{HOME, from_home, recommended};
use super::*;
use crate::daily_tasks::{hire, send_all};
use crate::factors::shown;
use crate::perimeter::Wire;
use crate::sign_in::second_factor::group;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_sites_engine::user_methods::clear_objection;

const NEW: &str = "Tide lamp cork 7";

/// Bob is the manager of Alice, and has had a passkey for some days.
struct Team {
    world: World,
    passkey: SoftwareAuthenticator,
}

impl Team {
    async fn new(days: u32) -> Self {
        let world = recommended();
        enable_email(&world, NoticeRecipients { user: true, administrators: false });
        edit_policy(&world, |policy| {
            policy.safeguards.vouching = true;
            policy.safeguards.deputies = vec![group("Deputies")];
        });
        hire(&world, ["carl", "dana", "emil"].map(str::to_owned));
        let passkey = add_passkey(&mut overview(&world, "bob", "Bob-0ld-Secret").await.0, 1).await;
        world.directory.details.lock().unwrap().insert(("alice".into(), "manager".into()), "bob".into());
        world.clock.forward(Span::days(days));
        send_all(&world);
        Self { world, passkey }
    }

    fn make_deputy(&self) {
        self.world.directory.edit("bob", |user| user.groups.push(group("Deputies").group));
    }

    /// The page after Bob's proof, through a DMZ node.
    async fn begin(&self) -> (Browser, Page) {
        self.world.clock.forward(Span::minutes(1));
        let mut browser = Browser::new(self.world.dmz_router(Wire::to(&self.world)));
        let choice = start(&mut browser, "vouch", "bob").await;
        let page = browser.post(STEP, &[("passkey", &self.passkey.get(&options(&choice)).unwrap())]).await;
        (browser, page)
    }

    async fn vouch(&self, field: &str, name: &str) -> Page {
        let (mut browser, page) = self.begin().await;
        if !page.status.is_success() {
            return page;
        }
        let id = || self.world.directory.user(name).record.user.guid.to_string();
        let value = if field == "report" { id() } else { name.to_owned() };
        browser.post(STEP, &[(field, &value), ("confirmed", "on")]).await
    }

    async fn code_for(&self, field: &str, name: &str) -> String {
        let code = shown(&self.vouch(field, name).await).to_owned();
        self.world.clock.forward(Span::minutes(16));
        code
    }

    async fn use_inside(&self, name: &str, code: &str) -> (Browser, Page) {
        let mut browser = Browser::new(self.world.node("n1"));
        start(&mut browser, "use-passcode", name).await;
        let page = browser.post(STEP, &[("passcode", code)]).await;
        (browser, page)
    }
}

#[tokio::test]
async fn a_managers_code_works_alone_inside_and_the_user_and_the_reports_learn_who_vouched() {
    let team = Team::new(7).await;
    let world = &team.world;
    let list = team.begin().await.1.html;
    assert!(
        list.contains("Alice Ames") && !list.contains("carl") && !list.contains("name=\"colleague\""),
        "{list}"
    );
    let code = team.code_for("report", "alice").await;
    let notice = letters(world).remove(0).text;
    assert!(notice.contains("Bob Burns") && !notice.contains(&code), "{notice}");
    let (mut browser, page) = team.use_inside("alice", &code).await;
    assert_eq!(page.heading(), METHODS);
    add_app(world, &mut browser, 0).await;
    browser.post(STEP, &[]).await;
    let done = choose(&mut browser, NEW).await;
    assert_eq!(world.directory.user("alice").password, NEW);
    assert!(done.html.contains("Bob Burns"), "{}", done.html);
    assert_ne!(team.use_inside("alice", &code).await.1.heading(), METHODS);
    let report = administrator(world).await.get("/admin/reports/show?report=resets").await.html;
    assert!(report.contains("0 by users alone, 1 with a voucher, 0 with the helpdesk"), "{report}");
}

#[tokio::test]
async fn outside_the_code_needs_a_second_proof_and_is_not_spent_without_one() {
    for proof in ["none", "password", "contact"] {
        let team = Team::new(7).await;
        let world = &team.world;
        record_and_wait(world, HOME).await;
        let code = team.code_for("report", "alice").await;
        send_all(world);
        let (mut browser, _) = from_home(world, "use-passcode").await;
        let choice = browser.post(STEP, &[("passcode", &code)]).await;
        let index = |label| method_index(&choice, label).unwrap();
        let page = match proof {
            "password" => {
                by(&mut browser, index("Type my current password"), &[("password", "Alice-0ld-Secret")]).await
            }
            "contact" => {
                browser.post(STEP, &[("method", index("that my organisation has for me"))]).await;
                enter_emailed_code(world, &mut browser).await
            }
            _ => {
                assert_ne!(
                    by(&mut browser, index("Type my current password"), &[("password", "Mistaken-9x")])
                        .await
                        .heading(),
                    METHODS
                );
                team.use_inside("alice", &code).await.1
            }
        };
        assert_eq!(page.heading(), METHODS, "{proof}: {}", page.html);
    }
}

#[tokio::test]
async fn a_deputy_types_a_whole_name_and_gets_three_codes_a_week() {
    let team = Team::new(7).await;
    assert!(team.vouch("colleague", "carl").await.has_message("vouch-choose"));
    team.make_deputy();
    assert!(!team.begin().await.1.html.contains("carl"));
    for name in ["Alice Am", "nobody", "bob", "root", "hilda", "olga"] {
        assert!(team.vouch("colleague", name).await.has_message("vouch-not-found"), "{name}");
    }
    team.code_for("colleague", " alice  AMES").await;
    assert!(team.vouch("colleague", "alice").await.has_message("vouch-user-waits"));
    for name in ["carl", "dana"] {
        team.code_for("colleague", name).await;
    }
    assert!(team.vouch("colleague", "emil").await.html.contains("three codes within a week"));
    team.world.clock.forward(Span::days(7));
    team.code_for("colleague", "emil").await;
}

#[tokio::test]
async fn no_code_is_given_or_taken_once_a_condition_fails() {
    let changes: [fn(&World); 5] = [
        |world| edit_policy(world, |policy| policy.safeguards.vouching = false),
        |world| edit_policy(world, |policy| policy.safeguards.send_passcodes = true),
        |world| world.directory.edit("alice", |user| user.is_protected = true),
        |world| world.directory.edit("bob", |user| user.groups.push(group("PQ Helpdesk").group)),
        |world| drop(world.directory.details.lock().unwrap().remove(&("alice".into(), "manager".into()))),
    ];
    for (index, change) in changes.into_iter().enumerate() {
        let team = Team::new(7).await;
        let code = team.code_for("report", "alice").await;
        let (mut begun, _) = team.begin().await;
        change(&team.world);
        assert_ne!(team.use_inside("alice", &code).await.1.heading(), METHODS, "{index}");
        let id = team.world.directory.user("alice").record.user.guid.to_string();
        let page = begun.post(STEP, &[("report", &id), ("confirmed", "on")]).await;
        assert!(!page.html.contains("class=\"shown\"") && !page.has_message("vouch-user-waits"), "{index}");
    }
    assert!(Team::new(6).await.vouch("report", "alice").await.has_message("vouch-weak-method"));
}

#[tokio::test]
async fn an_objection_bars_the_voucher_until_it_is_cleared() {
    let team = Team::new(7).await;
    team.make_deputy();
    let (disputed, other) =
        (team.code_for("report", "alice").await, team.code_for("colleague", "carl").await);
    crate::api::objections::object(&team.world, "alice").await;
    for (name, code) in [("alice", disputed), ("carl", other)] {
        assert_ne!(team.use_inside(name, &code).await.1.heading(), METHODS);
    }
    team.world.clock.forward(Span::days(30));
    assert!(team.vouch("colleague", "dana").await.html.contains("until the helpdesk has cleared a report"));
    clear_objection(&team.world.ports(), &Actor::Realm, &LoginName::parse("alice").unwrap()).await.unwrap();
    team.code_for("colleague", "dana").await;
}

#[tokio::test]
async fn somebody_who_was_vouched_for_cannot_vouch_for_a_week() {
    let team = Team::new(7).await;
    let world = &team.world;
    world.directory.details.lock().unwrap().insert(("bob".into(), "manager".into()), "alice".into());
    let passkey = add_passkey(&mut alice(world).await, 2).await;
    world.clock.forward(Span::days(7));
    team.code_for("report", "alice").await;
    for (days, is_barred) in [(6, true), (3, false)] {
        world.clock.forward(Span::days(days));
        let (mut browser, choice) = from_home(world, "vouch").await;
        let page = browser.post(STEP, &[("passkey", &passkey.get(&options(&choice)).unwrap())]).await;
        assert_eq!(page.html.contains("after somebody helped you"), is_barred, "{}", page.html);
    }
}

//! A user's page on the Helpdesk and the Admin site: its verdict, and the task that fits.

use super::*;
use crate::roles::{give, signed_in};
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::locale::Texts;

fn verdict(page: &Page) -> &str {
    between(page, "id=\"verdict\"", "</section>")
}

fn actions(page: &Page) -> &str {
    between(page, "id=\"actions\"", "</section>")
}

async fn look_up(browser: &mut Browser, name: &str) -> Page {
    browser.get("/admin/users").await;
    browser.submit("/admin/users", &[("name", name)]).await
}

#[tokio::test]
async fn both_sites_give_the_verdict_that_a_reset_then_bears_out() {
    type Change = fn(&World);
    let cases: [(&str, Change); 7] = [
        ("Can reset with an authenticator app", |_| {}),
        ("Cannot reset: the account is disabled", |world| {
            world.directory.edit("alice", |user| user.record.status.disabled = true)
        }),
        ("Cannot reset: the account has “User cannot", |world| {
            world.directory.edit("alice", |user| user.may_change_password = false)
        }),
        ("Cannot reset: the policy requires an email", |world| {
            edit_policy(world, |policy| policy.safeguards.require_notification = true)
        }),
        ("Cannot reset: the registered methods are not enough", |world| {
            edit_policy(world, |policy| {
                policy.methods.as_mut().unwrap().needs = ProofRequirement::PASSKEY_OR_TWO
            });
        }),
        ("Cannot reset: the registered methods are not enough", |world| {
            let group = DistinguishedName::parse("CN=Staff,DC=example,DC=com").unwrap();
            edit_policy(world, |policy| {
                policy.safeguards.protected_groups = vec![RoleScope { connection: CONNECTION, group }]
            });
        }),
        ("Cannot reset: the policy does not offer", |world| {
            edit_policy(world, |policy| {
                policy.workflows.retain(|one| one.kind != WorkflowKind::ForgotPassword)
            });
        }),
    ];
    for (words, change) in cases {
        let world = world(PolicyPreset::Standard);
        let key = add_app(&world, &mut overview(&world, "alice", "Alice-0ld-Secret").await.0, 0).await;
        change(&world);
        let pages = [
            find(&mut hilda(&world).await, "alice").await,
            look_up(&mut administrator(&world).await, "alice").await,
        ];
        assert!(pages.iter().all(|page| verdict(page).contains(words)), "{words}: {}", verdict(&pages[0]));

        let mut browser = Browser::new(world.node("n1"));
        if browser.get("/self-service/start/forgot-password").await.status.is_success() {
            start(&mut browser, "forgot-password", "alice").await;
            by(&mut browser, APP, &[("code", &code(&world, &key, 1))]).await;
            choose(&mut browser, "Tide lamp cork 7").await;
        }
        assert_eq!(
            world.directory.user("alice").password == "Tide lamp cork 7",
            words.starts_with("Can reset"),
            "{words}"
        );
    }
}

#[tokio::test]
async fn the_verdict_leaves_out_methods_that_are_locked_or_turned_off() {
    const BLOCKED: &str = "Cannot reset in a new browser";
    let world = world(PolicyPreset::Standard);
    edit_policy(&world, |policy| policy.safeguards.max_failures = Some(10));
    let mut own = alice(&world).await;
    add_app(&world, &mut own, 0).await;
    let mut bob = overview(&world, "bob", &world.directory.user("bob").password).await.0;
    add_app(&world, &mut bob, 0).await;
    add_passkey(&mut bob, 1).await;
    let check = async |name: &str, words: &str| {
        let page = look_up(&mut administrator(&world).await, name).await;
        assert!(verdict(&page).contains(words), "{words}: {}", verdict(&page));
    };
    for after_lock in ["Can reset with an authenticator app", BLOCKED] {
        for name in ["alice", "bob"].repeat(5) {
            by(&mut forgot(&world, name).await.0, APP, &[("code", "000000")]).await;
        }
        check("alice", BLOCKED).await;
        check("bob", "Can reset with a passkey. Other methods are unavailable").await;
        world.clock.forward(Span::days(2));
        check("alice", after_lock).await;
    }
}

#[tokio::test]
async fn staff_with_too_few_methods_must_register_and_the_verdict_says_what() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    add_app(&world, &mut overview(&world, "root", "Rita-0ld-Secret").await.0, 0).await;
    let mut admin = administrator(&world).await;
    let page = look_up(&mut admin, "root").await;
    assert!(verdict(&page).contains("The user needs 1 more of these: Passkey"), "{}", verdict(&page));
    let report = admin.get("/admin/reports/show?report=must-register").await;
    let rows = between(&report, "<tbody", "</tbody>");
    assert!(rows.contains("EXAMPLE\\root") && !rows.contains("EXAMPLE\\alice"), "{rows}");
}

#[tokio::test]
async fn a_code_by_email_is_no_registration() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    edit_policy(&world, |policy| {
        let methods = policy.methods.as_mut().unwrap();
        methods.offered.push(ListedMethod::EmailCode);
        methods.needs = ProofRequirement::any(1);
    });
    let page = find(&mut hilda(&world).await, "alice").await;
    assert!(verdict(&page).contains("Can reset"), "{}", verdict(&page));
    assert!(page.html.contains("<dt>Methods</dt><dd>Not registered</dd>"), "{}", page.html);
}

#[tokio::test]
async fn the_dry_run_for_a_leaver_warns_only_if_a_reset_stays_possible() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    add_app(&world, &mut alice(&world).await, 0).await;
    let warns = async || {
        let mut admin = administrator(&world).await;
        let page = look_up(&mut admin, "alice").await;
        let ids = between(&page, "/admin/breach/unregister/", "\"");
        let mut fields = fields_of(&admin.get(&format!("/admin/breach/unregister/{ids}")).await);
        set(&mut fields, "reason", "Has left");
        let dry_run = send(&mut admin, "/admin/breach", &fields).await.html;
        assert!(dry_run.contains("<dd>Unregister</dd>") && dry_run.contains("EXAMPLE\\alice"), "{dry_run}");
        dry_run.contains("These users may still reset")
    };
    assert!(!warns().await);
    edit_policy(&world, |policy| {
        let methods = policy.methods.as_mut().unwrap();
        methods.offered.push(ListedMethod::EmailCode);
        methods.needs = ProofRequirement::any(1);
    });
    assert!(warns().await);
    world.directory.edit("alice", |user| user.record.status.disabled = true);
    assert!(!warns().await);

    give(&world, "bob", AdminRole::ReadOnly);
    let page = look_up(&mut signed_in(&world, "bob").await, "alice").await.html;
    assert!(page.contains("Disable the account") && !page.contains("/admin/breach/"), "{page}");
}

#[tokio::test]
async fn a_verification_is_one_event_that_names_its_method() {
    let world = world(PolicyPreset::Standard);
    let key = add_app(&world, &mut alice(&world).await, 0).await;
    let mut helpdesk = hilda(&world).await;
    let unnamed = |page: &Page| page.html.matches(">Identity verified<").count();
    let before = unnamed(&find(&mut helpdesk, "alice").await);
    let mut root = administrator(&world).await;
    let before_in_audit = unnamed(&root.get("/admin/audit").await);

    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    by(&mut browser, APP, &[("code", &code(&world, &key, 1))]).await;
    let page = find(&mut helpdesk, "alice").await;
    assert!(page.html.contains("Identity verified (Authenticator app)"), "{}", page.html);
    assert_eq!(unnamed(&page), before);
    assert_eq!(unnamed(&root.get("/admin/audit").await), before_in_audit);
    assert_eq!(unnamed(&root.get("/admin/audit?each=on").await), before_in_audit + 1);
}

#[tokio::test]
async fn the_page_follows_the_call() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    let mut operator = hilda(&world).await;
    assert!(find(&mut operator, "alice").await.html.contains(">Authenticator app</button>"));
    let reason = [("reason", "Called back at her desk")];
    let page = act(&mut operator, "/helpdesk/verify", &named(&world, "alice", "1"), &reason).await;
    let parts =
        ["id=\"verdict\"", "You have verified", " open><summary>Reset the password", "id=\"methods\""];
    assert!(parts.map(|part| page.html.find(part).expect(part)).is_sorted(), "{}", page.html);
    assert!(!page.html.contains("The caller is verified"));
}

#[tokio::test]
async fn a_code_just_assigned_stands_once_with_its_delay_and_is_no_longer_suggested() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, Default::default());
    edit_policy(&world, |policy| policy.safeguards.passcode_delay = Some(Span::minutes(15)));
    let mut operator = hilda(&world).await;
    act(&mut operator, "/helpdesk/verify", &named(&world, "alice", "1"), &[("reason", "Called back")]).await;
    let fields = [("length", "10"), ("hours", "1")];
    let page = act(&mut operator, "/helpdesk/passcode", &named(&world, "alice", "2"), &fields).await;
    let start = Texts::english().for_staff().format_time(world.clock.now().plus(Span::minutes(16)));
    assert!(between(&page, "class=\"passcode\"", "</section>").contains(&start), "{}", page.html);
    assert_eq!(page.html.matches(&start).count(), 1, "{}", page.html);

    let unverified = find(&mut hilda(&world).await, "alice").await;
    assert!(unverified.html.contains(&start), "{}", unverified.html);
    assert!(!actions(&unverified).contains(&Texts::english().text("verify-first")), "{}", unverified.html);
}

#[tokio::test]
async fn only_a_refused_task_stays_unfolded() {
    let world = world(PolicyPreset::Standard);
    edit_policy(&world, |policy| policy.helpdesk.verification = None);
    let mut operator = hilda(&world).await;
    let typed = [("how", "typed"), ("new", "Tide lamp cork 7"), ("confirm", "Tide lamp cork 8")];
    let page = act(&mut operator, "/helpdesk/reset", &named(&world, "alice", "1"), &typed).await;
    assert!(actions(&page).contains(" open><summary>Reset the password"), "{}", page.html);
    let page = act(&mut operator, "/helpdesk/reset", &named(&world, "alice", "2"), &[("how", "made")]).await;
    assert!(!actions(&page).contains(" open>"), "{}", page.html);
}

#[tokio::test]
async fn only_the_full_role_lists_users_and_creates_passcodes() {
    let world = world(PolicyPreset::Standard);
    give(&world, "bob", AdminRole::ReadOnly);
    for (mut browser, is_full) in
        [(administrator(&world).await, true), (signed_in(&world, "bob").await, false)]
    {
        // No policy serves Olga.
        for account in ["alice", "olga"] {
            let display_name = world.directory.user(account).record.display_name;
            let page = look_up(&mut browser, &display_name).await;
            assert_eq!(page.html.contains(&format!("EXAMPLE\\{account}")), is_full, "{}", page.html);
        }
        let page = look_up(&mut browser, "alice").await;
        assert_eq!(actions(&page).contains("name=\"name\" value=\"alice\""), is_full, "{}", page.html);
    }
}

#[tokio::test]
async fn the_actions_offer_the_suggested_task_or_explain_its_refusal() {
    let world = world(PolicyPreset::Standard);
    let mut helpdesk = hilda(&world).await;
    let page = find(&mut helpdesk, "alice").await;
    assert!(verdict(&page).contains("Not registered for self-service"), "{}", verdict(&page));
    assert!(actions(&page).contains("Assign a temporary access code:</strong> Verify the caller first."));

    world.directory.edit("alice", |user| user.record.status.locked = true);
    edit_policy(&world, |policy| policy.helpdesk.verification = None);
    let page = find(&mut helpdesk, "alice").await;
    assert!(
        verdict(&page).contains("Locked by the domain")
            && actions(&page).contains("/helpdesk/unlock-account")
    );
    assert_eq!(page.html.matches("/helpdesk/unlock-account").count(), 1);
    assert!(!page.html.contains("badge good"), "{}", page.html);

    edit_policy(&world, |policy| policy.helpdesk.tasks = [HelpdeskTask::AssignPasscode].into());
    let page = find(&mut helpdesk, "alice").await;
    assert!(actions(&page).contains("Unlock the account:</strong> The policy of this user does not allow"));
    assert!(between(&page, "id=\"not-allowed\"", "</section>").contains("<li>Reset the password</li>"));
}

#[tokio::test]
async fn every_administrator_sees_the_dates_of_a_password_but_only_readers_of_the_audit_see_methods_and_events()
 {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut overview(&world, "alice", "Alice-0ld-Secret").await.0, 0).await;
    let expires = world.clock.now().plus(Span::days(12));
    world.directory.edit("alice", |user| user.password_expires = Some(expires));
    give(&world, "bob", AdminRole::ReadOnly);
    for (mut browser, sees_all) in
        [(administrator(&world).await, true), (signed_in(&world, "bob").await, false)]
    {
        let page = look_up(&mut browser, "alice").await.html;
        let expires = Texts::english().for_staff().format_time(expires);
        assert!(page.contains(&format!("Password expires</dt><dd>{expires}")), "{page}");
        assert_eq!(
            [
                page.contains("Not used since"),
                page.contains("registered a method"),
                page.contains("Can reset with")
            ],
            [sees_all; 3],
            "{page}"
        );
    }
}

#[tokio::test]
async fn a_typed_password_is_never_replaced_by_a_generated_one() {
    let world = world(PolicyPreset::Standard);
    edit_policy(&world, |policy| policy.helpdesk.verification = None);
    let typed = [("how", "made"), ("new", "Tide lamp cork 7"), ("confirm", "Tide lamp cork 7")];
    let page = act(&mut hilda(&world).await, "/helpdesk/reset", &named(&world, "alice", "1"), &typed).await;
    assert!(page.html.contains("You typed a password but chose to generate one"), "{}", page.html);
    assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
}

#[tokio::test]
async fn a_note_in_the_profile_attribute_blocks_no_other_method_and_no_page_of_staff() {
    let world = world(PolicyPreset::Standard);
    world.directory.edit("alice", |user| user.has_note = true);
    add_app(&world, &mut alice(&world).await, 0).await;
    let of_operator = find(&mut hilda(&world).await, "alice").await;
    for page in [of_operator, look_up(&mut administrator(&world).await, "alice").await] {
        assert!(page.html.contains("Can reset with an authenticator app"), "{}", page.html);
    }
}

#[tokio::test]
async fn the_verdict_names_an_unreadable_profile() {
    let world = world(PolicyPreset::Classic);
    let under_lost_key = Blob::from(vec![2, 1, 0, 0, 0, 9, 7, 7]);
    world.directory.edit("alice", |user| user.profile = Some(under_lost_key.clone().into()));
    let page = find(&mut hilda(&world).await, "alice").await;
    assert!(verdict(&page).contains("profile in the directory cannot be read"), "{}", verdict(&page));
}

#[tokio::test]
async fn the_verdict_names_an_account_outside_the_delegation() {
    let world = World::new();
    crate::browser::register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world.directory.edit("alice", |user| user.is_read_only = true);
    let page = look_up(&mut administrator(&world).await, "alice").await;
    assert!(verdict(&page).contains("delegation and inheritance"), "{}", verdict(&page));
}

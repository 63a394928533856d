//! The honest owner, who objects to a takeover and asks for a way back. They take the same steps as the attacker.

use super::*;
use crate::guards::ways_in::scenario::VictimStanding;
use crate::sign_in::enrolment::enrol_app;
use crate::sign_in::second_factor::FACTOR;
use passquorum_domain::directory::LoginName;
use passquorum_domain::state::audit::Actor;
use passquorum_sites_engine::user_methods::assign_passcode;

/// An objection may end the first passcode, but not one that is approved after it.
const MAX_CALLS: usize = 2;

/// Whether the owner sets a password, with neither the old one nor any method.
pub(in crate::guards::ways_in) async fn gets_back_in(scenario: &Scenario) -> bool {
    let (testbed, _) = Testbed::build(scenario).await;
    Box::pin(recover(&testbed, scenario)).await
}

/// Whether a thief of the password or the recovery codes stays out after the owner's objection, and the owner gets back in.
pub(in crate::guards::ways_in) async fn ends_takeover(scenario: &Scenario) -> bool {
    let (testbed, secrets) = Testbed::build(scenario).await;
    let secrets = CredentialSecrets { codes: secrets.codes, ..CredentialSecrets::default() };
    // The stolen codes are too old to be suspended for their date.
    testbed.world.clock.forward(Span::hours(2));
    let mut thief = Attacker::new(&testbed, scenario, Person::Victim, secrets);
    thief.is_mailbox_watched = false;
    assert!(thief.take_over().await, "the thief did not get in");
    assert!(thief.object_to_notices().await > 0, "the owner could not object");
    // The thief still knows the password. It only has to differ from the next one.
    testbed.world.directory.edit(VICTIM, |user| user.password = "Fern dock owl 19".into());
    thief.stolen_methods.push("password");
    testbed.world.clock.forward(Span::hours(25));
    assert!(!thief.take_over().await, "the thief got in after the objection");
    Box::pin(recover(&testbed, scenario)).await
}

async fn recover(testbed: &Testbed, scenario: &Scenario) -> bool {
    let world = &testbed.world;
    let original = testbed.user(Person::Victim).password;
    let mut owner = Attacker::new(testbed, scenario, Person::Victim, CredentialSecrets::default());
    owner.stolen_methods.clear();
    owner.assets = [AttackAsset::SecondPerson].into();
    for _ in 0..MAX_CALLS {
        if scenario.standing != VictimStanding::Ordinary {
            if Box::pin(register_at_sign_in(testbed, &owner)).await {
                return true;
            }
            continue;
        }
        // The operator and the approver are past their second factors.
        configure(world, |config| config.general.factors.staff.second_factor_roles.clear());
        let mut helpdesk = hilda(world).await;
        owner.seek_approval(&mut helpdesk, "task-AssignPasscode").await;
        owner.passcode = owner.obtain_passcode(&mut helpdesk, None).await;
        owner.run("use-passcode").await;
        if testbed.user(Person::Victim).password != original {
            return true;
        }
    }
    false
}

/// Only the directory can replace an administrator's password. Their passcode then registers an app.
async fn register_at_sign_in(testbed: &Testbed, owner: &Attacker<'_>) -> bool {
    const NEW: &str = "Set in the directory 23";
    let (world, name) = (&testbed.world, testbed.login_name(Person::Victim));
    world.directory.edit(VICTIM, |user| user.password = NEW.into());
    let login = LoginName::parse(&name).unwrap();
    let assigned =
        assign_passcode(&world.ports(), &Actor::Realm, &login, Span::hours(1), None).await.unwrap();
    if owner.is_mailbox_watched {
        owner.object_to_notices().await;
    }
    let mut browser = Browser::new(world.node("n1"));
    crate::staff::sign_in(&mut browser, "admin", &name, NEW).await;
    if !browser.get(FACTOR).await.html.contains("name=\"passcode\"") {
        browser.post(FACTOR, &[("enrol", "on")]).await;
    }
    let page = browser.post(FACTOR, &[("passcode", &assigned.passcode)]).await;
    page.html.contains("class=\"shown\"")
        && enrol_app(world, &mut browser, FACTOR).await.status.is_redirection()
}

//! How the realm treats a user, without the names of the objects that decide it.

use super::references::Reference;
use super::{USERS, laptop_number};
use crate::browser::{ANSWERS, Browser, STEP, start};
use crate::daily_tasks::leader;
use crate::fakes::World;
use crate::helpdesk_tasks::find;
use crate::notify::queued_emails;
use crate::staff::sign_in;
use http::StatusCode;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::offline::management::{ComputerReadiness, list_computers};
use passquorum_sites_engine::passwords::explanation::{RulesExplanation, explain};
use passquorum_sites_engine::staff::sign_in::{IdentifiedUser, authorize};
use passquorum_sites_engine::users::{self, DirectoryMatches, UserMatch, standing};
use passquorum_sites_engine::visitor::session::SignInMethod;
use std::collections::BTreeSet;
use std::net::IpAddr;

/// What holds for a user, in words.
pub(super) type Treatment = BTreeSet<String>;

/// The treatment of each of [`USERS`].
pub(super) async fn observe(world: &World, reference: Reference) -> Vec<Treatment> {
    if reference.is_for_leavers() || reference.is_for_reminders() {
        let (tasks, _leads) = leader(world, 1);
        world.clock.forward(Span::days(1));
        // A task that cannot read its group may stay due, so the number of steps is limited.
        for _ in 0..40 {
            if !world.consensus.state().due_tasks(world.ports().now()).is_empty() {
                tasks.tick().await;
            }
        }
    }
    let config = RealmConfig::clone(world.consensus.state().config().unwrap());
    let mut treatments = Vec::new();
    for account in USERS {
        let mut treatment = Box::pin(policy_roles_and_rules(world, &config, account)).await;
        treatment
            .extend(Box::pin(further_effect(world, &config, reference, account)).await.map(str::to_owned));
        treatments.push(treatment);
    }
    treatments
}

async fn find_user(world: &World, config: &RealmConfig, name: &LoginName) -> DirectoryMatches {
    let UserMatch::One(matches) = users::find(&world.ports(), config, name).await.unwrap() else {
        unreachable!()
    };
    matches
}

async fn policy_roles_and_rules(world: &World, config: &RealmConfig, account: &str) -> Treatment {
    let ports = world.ports();
    let name = LoginName::parse(account).unwrap();
    let matches = find_user(world, config, &name).await;
    let assessment = standing::assess(config, &matches).await.unwrap();
    let mut treatment = Treatment::from([match assessment.serving_policy() {
        Ok(Some(serving)) => format!("policy {}", serving.policy.name),
        Ok(None) => "no policy".to_owned(),
        Err(_) => "undecided policy".to_owned(),
    }]);
    treatment.extend(assessment.standing.is_protected().then(|| "protected".to_owned()));
    treatment.extend(assessment.standing.is_unknown().then(|| "unknown standing".to_owned()));
    for site in [Site::Admin, Site::Helpdesk] {
        let matches = find_user(world, config, &name).await;
        let user = IdentifiedUser {
            name: account.into(),
            matches,
            method: SignInMethod::Password,
            claimed_groups: None,
        };
        if authorize(&ports, config, site, user, IpAddr::from([192, 0, 2, 9]).into()).await.is_ok() {
            treatment.insert(format!("role on {site:?}"));
        }
    }
    if let Ok(RulesExplanation::One { rules, .. }) = explain(&ports, &name).await {
        treatment.extend(rules.iter().map(|rule| format!("rules of {}", rule.from)));
    }
    treatment
}

/// What only this reference decides.
async fn further_effect(
    world: &World,
    config: &RealmConfig,
    reference: Reference,
    account: &str,
) -> Option<&'static str> {
    let ports = world.ports();
    let user = world.directory.user(account);
    match reference {
        Reference::EmergencyGroup | Reference::DeniedOperators => {
            let mut browser = Browser::new(world.node("n1"));
            let page = sign_in(&mut browser, "helpdesk", account, &user.password).await;
            let helps = page.status == StatusCode::SEE_OTHER
                && find(&mut browser, "dave").await.status == StatusCode::OK;
            helps.then_some("helps callers")
        }
        Reference::PrivilegedGroup => {
            let methods = config.policies[0].method_choice();
            let requirement =
                standing::privileged_requirement(&ports, config, &user.record.user, &methods).await;
            requirement.unwrap().map(|_| "needs more methods")
        }
        Reference::ExcludedGroup => {
            let new = format!("Correct-Horse-{}", world.directory.changes.lock().unwrap().len());
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "forgot-password", account).await;
            browser.post(STEP, &ANSWERS).await;
            browser.post(STEP, &[("new", new.as_str()), ("confirm", new.as_str())]).await;
            (world.second.user(account).password == new).then_some("password is delivered")
        }
        Reference::OfflineComputers => {
            let name = format!("LAP{}", laptop_number(account));
            let computers = list_computers(&ports).await.unwrap();
            let laptop = computers.iter().find(|computer| computer.name.as_str() == name).unwrap();
            (laptop.readiness == ComputerReadiness::Ready).then_some("resets offline")
        }
        Reference::InvitationException | Reference::ExpiryException => {
            queued_emails(world).iter().any(|(to, ..)| to.starts_with(account)).then_some("gets emails")
        }
        _ => user.profile.map(|_| "keeps the profile"),
    }
}

//! The ways around a second factor, each closed.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod accounts;
mod adoption;
mod changes;
mod defaults;
mod directory_rights;
mod grants;
mod missing_groups;
mod operators;
mod other_domains;
mod passcodes;
mod policy_audit;
mod recovered_codes;
mod revocation;
mod standing;
mod thief;
mod ways_in;

use crate::browser::{ANSWERS, Browser, Page, STEP, start};
use crate::factors::{add_app, add_codes, add_passkey, between, code, options, press, registering, reset};
use crate::fakes::{POLICY, World};
use crate::helpdesk_tasks::{act, all, hilda, named};
use crate::sign_in::second_factor::{configure, demand, group, is_in};
use crate::staff::sign_in;
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::state::allowance::RealmAllowance;
use passquorum_domain::state::{CellKey, StateCell};
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::ids::{CredentialId, WorkflowId};
use passquorum_domain::types::time::Span;
use passquorum_domain::types::time::Timestamp;
use uuid::Uuid;

const CONFIRM: &str = "Before you change anything, confirm that it is you";
const REVOKED: &str = "This task has ended, because";
const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

/// A realm with every default workflow and helpdesk task. *Register* has *Register methods*.
fn realm() -> World {
    let world = registering();
    edit_policy(&world, |policy| {
        let passcode = Workflow::defaults(|| WorkflowId(Uuid::from_u128(900))).remove(5);
        policy.workflows.push(passcode);
        policy.helpdesk = all();
    });
    world
}

fn edit_policy(world: &World, edit: impl FnOnce(&mut ManagementPolicy)) {
    let mut policy = world.consensus.state().config().unwrap().policy(POLICY).unwrap().clone();
    edit(&mut policy);
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
}

pub(crate) fn set_steps(world: &World, kind: WorkflowKind, activities: Vec<Activity>) {
    edit_policy(world, |policy| {
        policy.workflows.iter_mut().find(|workflow| workflow.kind == kind).unwrap().activities = activities;
    });
}

fn by_password() -> Activity {
    Activity::AuthenticateWithPassword(PasswordAuthentication {})
}

fn by_questions() -> Activity {
    Activity::AuthenticateWithQuestions(QuestionAuthentication::with_selection(QuestionSelection::All))
}

fn methods() -> Activity {
    Activity::RegisterMethods(RegisterMethods::with_defaults())
}

/// Starts a task with the user's password.
async fn open(world: &World, task: &str, account: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, task, account).await;
    let page = browser.post(STEP, &[("password", &world.directory.user(account).password)]).await;
    (browser, page)
}

/// Registers a user's answers.
async fn add_answers(world: &World, account: &str) {
    let (mut browser, _) = open(world, "manage-profile", account).await;
    assert_eq!(browser.post(STEP, &answers()).await.heading(), "Your security questions have been saved");
}

fn answers() -> Vec<(&'static str, &'static str)> {
    let chosen =
        [("question-2", "00000000-0000-0000-0000-000000000003"), ("question-3", "Where was the den?")];
    [&chosen[..], &ANSWERS].concat()
}

fn credentials(world: &World) -> Vec<CredentialId> {
    world.consensus.state().all_credentials().map(|(_, credential)| credential.id).collect()
}

/// Does a helpdesk task for a user.
async fn help(world: &World, task: &str, account: &str, fields: &[(&str, &str)]) -> Page {
    let form = named(world, account, &Uuid::new_v4().simple().to_string());
    act(&mut hilda(world).await, &format!("/helpdesk/{task}"), &form, fields).await
}

async fn passcode_for(world: &World, account: &str) -> String {
    let page = help(world, "passcode", account, &[("length", "10"), ("hours", "1")]).await;
    between(&page, "<code class=\"passcode\">", "<").to_owned()
}

async fn use_passcode(world: &World, account: &str, passcode: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n2"));
    start(&mut browser, "use-passcode", account).await;
    let page = browser.post(STEP, &[("passcode", passcode)]).await;
    (browser, page)
}

#[track_caller]
fn assert_contains(page: &Page, words: &str) {
    assert!(page.html.contains(words), "{words} is not in {}", page.html);
}

/// Makes it an upgraded realm in which each user's number in the directory counts as before.
pub(crate) fn keep_all_numbers(world: &World) {
    let mut state = world.consensus.state();
    let allowance = RealmAllowance { awaits_users: true, ..state.plan_allowance(Timestamp(0)).unwrap() };
    state.restore_cell(CellKey::Allowance, StateCell::Allowance(JsonDocument(allowance.into()))).unwrap();
    world.consensus.set_state(state);
}

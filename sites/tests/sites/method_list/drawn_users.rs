//! Drawn users under drawn policies. Real attempts, inside and outside, are held against the verdict, the totals, the reports and the
//! invitations. In an attempt the user reads only their private mailbox.
//!
//! Each user has a twin who has added all offered methods, whose attempts show whether registering would help.

#![expect(clippy::indexing_slicing, clippy::panic, reason = "what a test reads must be there")]

use super::*;
use crate::browser::{ANSWERS, register};
use crate::daily_tasks::{finish, hire, leader, send_all};
use crate::fakes::FakeUser;
use crate::size::size;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, RequirementsDigest};
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::Directory as _;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp::TotpKey;
use passquorum_sites::PeerAddress;
use passquorum_sites_engine::configuration::tracking;
use passquorum_sites_engine::profiles::profile_store::{self, RegisteredProfile, StoredProfile};
use passquorum_sites_engine::reset_ability::explanation::{self, PolicyExplanation};
use passquorum_sites_engine::user_count;
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};

const USERS: usize = 5;
const OFFICE_AND_HOME: [[u8; 4]; 2] = [[10, 1, 2, 3], [203, 0, 113, 9]];
const METHOD_NAMES: [&str; 5] = ["passkey", "app", "recovery-code", "email-code", "questions"];
const TEAM: &str = "CN=Team,DC=example,DC=com";
const FINANCE: &str = "CN=Finance,DC=example,DC=com";
const DENIED: &str = "CN=Denied,DC=example,DC=com";
/// Groups of the first policy's scope, whose names go to other groups.
const REPLACED: [&str; 2] = ["CN=Audit,DC=example,DC=com", "CN=Exempt,DC=example,DC=com"];
const POWERFUL: &str = "CN=Powerful,DC=example,DC=com";

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

type AccountFact = (&'static str, fn(&mut FakeUser));

const ACCOUNT_FACTS: [AccountFact; 16] = [
    ("disabled", |user| user.record.status.disabled = true),
    ("expired", |user| (user.record.status.expired, user.record.status.not_yet_valid) = (true, false)),
    ("not yet valid", |user| (user.record.status.expired, user.record.status.not_yet_valid) = (true, true)),
    ("locked", |user| user.record.status.locked = true),
    ("must change", |user| user.record.status.must_change_password = true),
    ("smart card", |user| user.record.status.smart_card_required = true),
    ("no address", |user| user.record.email = None),
    ("invalid address", |user| user.record.email = Some("none".into())),
    ("adminCount", |user| user.is_protected = true),
    ("in no scope", |user| user.groups.clear()),
    ("finance, nested", |user| user.groups.push(dn(TEAM))),
    ("denied", |user| user.groups.push(dn(DENIED))),
    ("namesake of an allowed group", |user| user.groups.push(dn(REPLACED[0]))),
    ("namesake of a denied group", |user| user.groups.extend([FINANCE, REPLACED[1]].map(dn))),
    ("privileged group", |user| user.groups.push(dn(POWERFUL))),
    ("operator", |user| user.groups.push(crate::fakes::config().helpdesk.remove(0).group)),
];

/// What only an access list shows, and so no total.
const ACCESS_FACTS: [AccountFact; 2] = [
    ("may not change", |user| user.may_change_password = false),
    ("not delegated", |user| user.is_read_only = true),
];

#[derive(Default)]
pub(super) struct User {
    pub(super) name: String,
    pub(super) methods: Vec<&'static str>,
    pub(super) device: Option<SoftwareAuthenticator>,
    pub(super) app: Option<TotpKey>,
    pub(super) codes: Vec<String>,
}

impl User {
    pub(super) fn password(&self, world: &World) -> String {
        world.directory.user(&self.name).password
    }

    async fn add_private_address(&self, world: &World) {
        let user = world.directory.user(&self.name);
        let mut registered = match profile_store::read(&world.ports(), &*world.directory, &user.record.user)
            .await
            .unwrap()
        {
            StoredProfile::Profile(registered) => registered,
            _ => RegisteredProfile { profile: QaProfile::default(), requirements: RequirementsDigest::NONE },
        };
        registered.profile.private_address = Some(format!("{}@home.example", self.name).parse().unwrap());
        let version = AttributeVersion { attribute: "comment".into(), version: Some(user.profile_version) };
        let current = DirectoryProfile::in_single_attribute(user.profile, version);
        let value = profile_store::seal(&*world.vault, user.record.user.guid, registered, &current).unwrap();
        world.directory.write_profile(&user.record.user, &current, Some(&value)).await.unwrap();
    }

    pub(super) async fn add_credentials(&mut self, world: &World, seed: u8) {
        let (mut browser, _) = overview(world, &self.name, &self.password(world)).await;
        for method in &self.methods {
            match *method {
                "passkey" => self.device = Some(add_passkey(&mut browser, seed).await),
                "app" => self.app = Some(add_app(world, &mut browser, 0).await),
                "recovery-code" => self.codes = add_codes(&mut browser).await,
                "email-code" => self.add_private_address(world).await,
                _ => {}
            }
        }
    }

    async fn prove(&mut self, world: &World, browser: &mut Browser, method: &str, prompt: &Page) -> Page {
        let (field, value) = match method {
            "passkey" => ("passkey", self.device.as_ref().unwrap().get(&options(prompt)).unwrap()),
            "app" => ("code", code(world, self.app.as_ref().unwrap(), 0)),
            "recovery-code" => ("code", self.codes.pop().unwrap()),
            "questions" => return browser.post(STEP, &ANSWERS).await,
            _ => {
                let email =
                    letters(world).into_iter().find(|email| email.to.to_string().ends_with("@home.example"));
                (
                    "code",
                    email
                        .map_or("000000".into(), |email| email.text)
                        .chars()
                        .filter(char::is_ascii_digit)
                        .take(6)
                        .collect(),
                )
            }
        };
        browser.post(STEP, &[(field, &value)]).await
    }

    /// Whether the user gets a new password in the office and at home.
    pub(super) async fn attempt_resets(&mut self, world: &World, offered: &[&str]) -> [bool; 2] {
        let mut results = [false; 2];
        for (result, address) in results.iter_mut().zip(OFFICE_AND_HOME) {
            world.clock.forward(Span::minutes(20));
            send_all(world);
            let account = world.directory.user(&self.name);
            let mut browser =
                Browser::new(world.node("n1").layer(axum::Extension(PeerAddress(address.into()))));
            let mut page = start(&mut browser, "forgot-password", &self.name).await;
            for (index, method) in offered.iter().enumerate() {
                let index = index.to_string();
                if !self.methods.contains(method) {
                    continue;
                }
                if page.html.contains(&format!("name=\"method\" value=\"{index}\"")) {
                    page = browser.post(STEP, &[("method", &index)]).await;
                }
                let is_asked = match *method {
                    "questions" => page.has_message("questions-title"),
                    "email-code" => page.has_message("mail-code-sent-title"),
                    other => page.takes(other),
                };
                if is_asked {
                    page = self.prove(world, &mut browser, method, &page).await;
                }
            }
            if page.heading() == METHODS {
                page = browser.post(STEP, &[]).await;
            }
            if page.heading() == NEW_PASSWORD {
                choose(&mut browser, &format!("Tide lamp cork {}", Uuid::new_v4())).await;
            }
            *result = self.password(world) != account.password;
            world.directory.edit(&self.name, |user| user.record.status = account.record.status);
        }
        results
    }

    async fn verdict(&self, world: &World) -> [bool; 2] {
        match explanation::explain(&world.ports(), &LoginName::parse(&self.name).unwrap()).await.unwrap() {
            PolicyExplanation::One { verdict, .. } => [verdict.can_reset, verdict.can_reset_outside],
            _ => panic!("{} is not found", self.name),
        }
    }
}

/// Both policies offer the same methods, so a method has the same place on each page.
fn draw_policies(world: &World, random: &mut StdRng, offered: &[&str]) -> String {
    let mut config = config(world);
    let mut finance = config.policies[0].clone();
    (finance.id, finance.name) = (PolicyId(Uuid::from_u128(77)), "Finance".into());
    finance.scope[0].allowed_groups = vec![dn(FINANCE), dn(REPLACED[0])];
    finance.scope[0].denied_groups.push(dn(REPLACED[1]));
    finance.workflows.iter_mut().for_each(|workflow| workflow.id = WorkflowId(Uuid::new_v4()));
    config.policies.insert(0, finance);
    let mut description = format!("{offered:?}");
    for policy in &mut config.policies {
        let choices: [bool; 6] = [0.3, 0.5, 0.2, 0.5, 0.5, 0.5].map(|chance| random.random_bool(chance));
        let [needs_two, two_outside, closed_outside, needs_notice, excludes_protected, denies] = choices;
        let mut list = policy.methods.clone().unwrap();
        list.offered = offered.iter().map(|method| method.parse().unwrap()).collect();
        list.needs = ProofRequirement::any(1 + u8::from(needs_two));
        list.privileged.as_mut().unwrap().groups =
            vec![RoleScope { connection: CONNECTION, group: dn(POWERFUL) }];
        policy.set_methods(list);
        policy.safeguards.outside_methods = two_outside.then_some(2);
        policy.safeguards.inside_only_tasks.extend(closed_outside.then_some(WorkflowKind::ForgotPassword));
        policy.safeguards.require_notification = needs_notice;
        policy.safeguards.exclude_protected = excludes_protected;
        policy.scope[0].denied_groups.extend(denies.then(|| dn(DENIED)));
        policy.enforcement.registration = Some(ReminderRule::default());
        description += &format!(" {choices:?}");
    }
    config.general.inside_networks = vec!["10.0.0.0/8".parse().unwrap()];
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
    description
}

/// Each user is followed by their twin.
async fn draw_users(world: &World, random: &mut StdRng, offered: &[&'static str]) -> Vec<User> {
    let mut users = Vec::new();
    for number in 0..USERS {
        let methods: Vec<_> = METHOD_NAMES.into_iter().filter(|_| random.random_bool(0.4)).collect();
        let all = METHOD_NAMES
            .into_iter()
            .filter(|name| methods.contains(name) || offered.contains(name))
            .collect();
        users.push(User { name: format!("drawn{number}"), methods, ..User::default() });
        users.push(User { name: format!("twin{number}"), methods: all, ..User::default() });
    }
    hire(world, users.iter().map(|user| user.name.clone()));
    for user in users.iter().filter(|user| user.methods.contains(&"questions")) {
        register(&world.node("n1"), &user.name, &user.password(world)).await;
    }
    world.consensus.configure(ConfigChange::SetGeneral(config(&registering()).general));
    let mut numbers = 900..;
    edit_policy(world, |policy| {
        policy.workflows = Workflow::defaults(|| WorkflowId(Uuid::from_u128(numbers.next().unwrap())));
        PolicyPreset::Standard.apply(policy, true);
    });
    for (user, seed) in users.iter_mut().zip(1..) {
        user.add_credentials(world, seed).await;
    }
    users
}

/// Returns the disagreements, and the outcomes of the attempts.
async fn play(seed: u64) -> (Vec<String>, Vec<[bool; 2]>) {
    let mut random = StdRng::seed_from_u64(seed);
    let world = World::new();
    [FINANCE, TEAM, DENIED, POWERFUL]
        .into_iter()
        .chain(REPLACED)
        .for_each(|group| world.directory.create_group(group));
    world.directory.domain().objects.nest(&dn(TEAM), &dn(FINANCE));
    let dropped = [random.random_range(0..8), random.random_range(3..8)];
    let offered: Vec<_> =
        (0..5).filter(|index| !dropped.contains(index)).map(|index| METHOD_NAMES[index]).collect();
    let mut users = draw_users(&world, &mut random, &offered).await;
    enable_email(&world, NoticeRecipients { user: true, administrators: false });
    let policies = draw_policies(&world, &mut random, &offered);
    tracking::refresh(&world.ports()).await;
    for group in REPLACED {
        if random.random_bool(0.5) {
            world.directory.rename(group, &group.replace("CN=", "CN=Former "));
        } else {
            world.directory.delete(group);
        }
        world.directory.create_group(group);
    }

    let mut disagreements = Vec::new();
    let mut compare = |what: String, said: String, real: String| {
        disagreements.extend(
            (said != real).then(|| format!("seed {seed}, {policies}: {what}: said {said}, but is {real}")),
        );
    };
    let mut outcomes = Vec::new();
    let mut cases = Vec::new();
    for pair in users.chunks_mut(2) {
        let facts: Vec<_> = ACCOUNT_FACTS.into_iter().filter(|_| random.random_bool(0.11)).collect();
        let access = ACCESS_FACTS.get(random.random_range(0..12));
        let mut results = Vec::new();
        for user in &mut *pair {
            facts.iter().for_each(|(_, edit)| world.directory.edit(&user.name, edit));
            let case = format!(
                "{} with {:?} is {:?}",
                user.name,
                user.methods,
                Vec::from_iter(facts.iter().map(|fact| fact.0))
            );
            let real = Box::pin(user.attempt_resets(&world, &offered)).await;
            compare(
                format!("verdict of {case}"),
                format!("{:?}", user.verdict(&world).await),
                format!("{real:?}"),
            );
            if let Some((label, edit)) = access {
                world.directory.edit(&user.name, edit);
                let real = Box::pin(user.attempt_resets(&world, &offered)).await;
                compare(
                    format!("verdict of {case} and {label}"),
                    format!("{:?}", user.verdict(&world).await),
                    format!("{real:?}"),
                );
            }
            results.push((case, real));
            outcomes.push(real);
        }
        let [(case, own), (_, twin)] = <[_; 2]>::try_from(results).unwrap();
        cases.push((pair[0].name.clone(), case, own != twin, access.is_some()));
    }

    let (counts, _) = user_count::take_census(&world.ports(), &config(&world)).await.unwrap();
    let can_reset: u64 = counts.policies.iter().map(|policy| policy.can_reset).sum();
    compare(
        "the total".into(),
        can_reset.to_string(),
        outcomes.iter().filter(|[inside, _]| *inside).count().to_string(),
    );

    let mut admin = administrator(&world).await;
    let report = admin.post("/admin/reports/show", &[("report", "must-register"), ("as", "csv")]).await.html;
    send_all(&world);
    world.clock.forward(Span::hours(25));
    finish(&world, &leader(&world, 1).0).await;
    let invited: Vec<_> = letters(&world).into_iter().map(|email| email.to.to_string()).collect();
    for (name, case, would_help, has_access_fact) in cases {
        compare(
            format!("must-register of {case}"),
            report.contains(&name).to_string(),
            would_help.to_string(),
        );
        let record = world.directory.user(&name).record;
        let address = format!("{name}@corp.example");
        let is_due = would_help
            && !has_access_fact
            && !record.status.expired
            && record.email.as_ref() == Some(&address);
        let is_staff_without_right = has_access_fact && case.contains("operator");
        if !is_staff_without_right {
            compare(
                format!("invitation of {case}"),
                invited.contains(&address).to_string(),
                is_due.to_string(),
            );
        }
    }
    (disagreements, outcomes)
}

#[tokio::test]
async fn every_statement_about_a_user_agrees_with_real_attempts() {
    let mut disagreements = Vec::new();
    let mut outcomes = Vec::new();
    for seed in 0..size(1, 60) as u64 {
        let (found, results) = Box::pin(play(seed)).await;
        disagreements.extend(found);
        outcomes.extend(results);
    }
    assert!(
        disagreements.is_empty(),
        "{} for {} users:\n{}",
        disagreements.len(),
        outcomes.len(),
        disagreements.join("\n")
    );
    assert!(outcomes.contains(&[false; 2]) && outcomes.iter().any(|[inside, _]| *inside), "{outcomes:?}");
}

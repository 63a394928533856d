//! Holds the judgement against what users can really do before and after a change.

use super::super::drawn_users::User;
use super::*;
use crate::daily_tasks::hire;
use crate::staff::{location, sign_in};
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::state::RealmState;
use passquorum_sites_engine::reset_ability::explanation::{self, PolicyExplanation};

const METHODS: [&str; 3] = ["passkey", "app", "recovery-code"];
/// Each with their groups and methods.
const PEOPLE: [(&str, &[&str], &[&str]); 10] = [
    ("ordinary", &["Staff"], &METHODS),
    ("one-app", &["Staff"], &["app"]),
    ("accountant", &["Staff", "Finance"], &METHODS),
    ("director", &["Staff", "Board"], &METHODS),
    ("treasurer", &["Staff", "Finance", "Board"], &METHODS),
    ("guest", &["Staff", "Finance", "Guests"], &["app"]),
    ("reader", &["Staff", "Readers"], &METHODS),
    ("clerk", &["Staff", "Desk"], &METHODS),
    ("protected", &["Staff"], &METHODS),
    ("protected-accountant", &["Staff", "Finance"], &METHODS),
];

fn group(name: &str) -> RoleScope {
    let group = DistinguishedName::parse(&format!("CN={name},DC=example,DC=com")).unwrap();
    RoleScope { connection: CONNECTION, group }
}

#[derive(Debug, PartialEq)]
struct Abilities {
    policy: Option<String>,
    /// Each place and set of proofs with which a reset succeeds.
    resets: BTreeSet<(usize, Vec<&'static str>)>,
    pages: BTreeSet<&'static str>,
}

impl Abilities {
    fn is_harmed(&self, after: &Self) -> bool {
        let loses_reset = |place| {
            let can_reset = |abilities: &Self| abilities.resets.iter().any(|(at, _)| *at == place);
            can_reset(self) && !can_reset(after)
        };
        let only_loses_role = !self.pages.is_empty() && after.pages.is_empty();
        !after.pages.is_subset(&self.pages)
            || (0..2).any(loses_reset)
            || self.policy != after.policy
            || (!after.resets.is_subset(&self.resets) && !only_loses_role)
    }
}

async fn realm() -> (World, Vec<User>) {
    let world = world(PolicyPreset::Standard);
    for name in ["Finance", "Board", "Guests", "Readers", "Desk"] {
        world.directory.create_group(group(name).group.as_str());
    }
    hire(&world, PEOPLE.map(|(name, ..)| name.to_owned()));
    let mut users = Vec::new();
    for ((name, groups, methods), seed) in PEOPLE.into_iter().zip(1..) {
        let mut user = User { name: name.into(), methods: methods.into(), ..User::default() };
        user.add_credentials(&world, seed).await;
        world.directory.edit(name, |account| {
            account.groups = groups.iter().map(|name| group(name).group).collect();
            account.is_protected = name.starts_with("protected");
        });
        users.push(user);
    }
    users.extend(["root", "hilda"].map(|name| User { name: name.into(), ..User::default() }));
    enable_email(&world, NoticeRecipients::default());
    let mut config = config(&world);
    config.general.inside_networks = vec!["10.0.0.0/8".parse().unwrap()];
    let RoleScope { connection, group: readers } = group("Readers");
    config.administrators.push(AdministratorGroup { connection, group: readers, role: AdminRole::ReadOnly });
    let everyone = &mut config.policies[0];
    everyone.safeguards.outside_methods = Some(2);
    everyone.scope[0].denied_groups.push(group("Guests").group);
    everyone.methods.as_mut().unwrap().privileged.as_mut().unwrap().groups.push(group("Board"));
    let mut finance =
        ManagementPolicy { id: PolicyId(Uuid::from_u128(77)), name: "Finance".into(), ..everyone.clone() };
    finance.scope[0].allowed_groups = vec![group("Finance").group];
    finance.helpdesk.groups.push(group("Desk"));
    finance.workflows.iter_mut().for_each(|workflow| workflow.id = WorkflowId(Uuid::new_v4()));
    config.policies.insert(0, finance);
    replace(&world, &config);
    (world, users)
}

async fn observe(world: &World, state: &RealmState, config: &RealmConfig, user: &mut User) -> Abilities {
    let restore = || {
        world.consensus.set_state(state.clone());
        replace(world, config);
    };
    restore();
    let name = LoginName::parse(&user.name).unwrap();
    let PolicyExplanation::One { policies, .. } = explanation::explain(&world.ports(), &name).await.unwrap()
    else {
        panic!("{} is not found", user.name)
    };
    let policy = policies.into_iter().find(|policy| policy.serves).map(|policy| policy.name);
    let serving = config.policies.iter().find(|one| Some(&one.name) == policy.as_ref());
    let offered: Vec<_> = serving
        .iter()
        .flat_map(|one| &one.methods.as_ref().unwrap().offered)
        .map(ToString::to_string)
        .collect();
    let offered: Vec<_> = offered.iter().map(String::as_str).collect();
    let (owned, codes) = (user.methods.clone(), user.codes.clone());
    let mut resets = BTreeSet::new();
    for bits in 1..1 << owned.len() {
        restore();
        user.methods = (0..owned.len()).filter(|bit| bits >> bit & 1 == 1).map(|bit| owned[bit]).collect();
        let results = Box::pin(user.attempt_resets(world, &offered)).await;
        resets.extend((0..2).filter(|place| results[*place]).map(|place| (place, user.methods.clone())));
        user.codes.clone_from(&codes);
    }
    user.methods = owned;
    let mut pages = BTreeSet::new();
    for site in ["admin", "helpdesk"] {
        let mut browser = Browser::new(world.node("n1"));
        if location(&sign_in(&mut browser, site, &user.name, &user.password(world)).await)
            != format!("/{site}/")
        {
            continue;
        }
        pages.insert(site);
        for page in ["/admin/policies", "/admin/audit", "/admin/tokens", "/admin/breach"]
            .into_iter()
            .filter(|_| site == "admin")
        {
            pages.extend((browser.get(page).await.status == StatusCode::OK).then_some(page));
        }
    }
    Abilities { policy, resets, pages }
}

#[tokio::test]
async fn a_change_warns_and_alerts_if_real_attempts_show_a_harm() {
    let (world, mut users) = Box::pin(realm()).await;
    let (base, state) = (config(&world), world.consensus.state());
    let mut observe_all = async |config: &RealmConfig| {
        let mut all = Vec::new();
        for user in &mut users {
            all.push((user.name.clone(), Box::pin(observe(&world, &state, config, user)).await));
        }
        all
    };
    let at_base = observe_all(&base).await;
    assert!(
        at_base[0].1.resets.len() > at_base[1].1.resets.len() && !at_base[6].1.pages.is_empty(),
        "{at_base:?}"
    );
    let (mut wrong, mut count, mut is_sampled) = (Vec::new(), 0, sample(60));
    for edit in edits::generate(&base, &mut is_attempted).iter().filter(|_| is_sampled()) {
        let at_edited = observe_all(&edit.edited).await;
        let versions = [(&base, &at_base), (&edit.edited, &at_edited)];
        for (change, [(from, before), (to, after)]) in
            edit.directions.iter().zip([versions, [versions[1], versions[0]]])
        {
            let harmed: Vec<_> = before
                .iter()
                .zip(after)
                .filter(|(old, new)| old.1.is_harmed(&new.1))
                .map(|(old, _)| &old.0)
                .collect();
            world.consensus.set_state(state.clone());
            replace(&world, from);
            let Some(verdict) = Box::pin(save(&world, to)).await else { continue };
            let problem = check(change, !harmed.is_empty() || is_listed(HARMFUL, change), &verdict);
            wrong.extend(problem.map(|problem| format!("{problem} at {}, harms {harmed:?}", edit.pointer)));
            count += 1;
        }
    }
    assert!(wrong.is_empty() && count > 0, "{} of {count} changes:\n{}", wrong.len(), wrong.join("\n"));
}

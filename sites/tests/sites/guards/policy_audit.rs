//! Examples for the analysis of the ways in, and for the review of a change.

use super::{by_password, by_questions, realm};
use crate::fakes::{CONNECTION, POLICY, SECOND};
use crate::notify::enable_email;
use crate::plans;
use crate::sign_in::second_factor::group;
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::factors::{ClaimedGroup, StaffRole};
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::methods::MethodList;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::{Activity, Factor, Workflow, WorkflowKind};
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;
use passquorum_sites_engine::configuration::attack_paths::{
    AccountKind, AttackAsset, AttackPath, AttackPathAnalysis, PolicyAudit, review,
};
use passquorum_sites_engine::configuration::merged_warnings::MergedWarnings;
use serde_json::{from_value, json};
use uuid::Uuid;

const NOW: Timestamp = Timestamp(1_790_000_000_000);
const NEW_USER: AccountKind = AccountKind { staff: false, has_factor: false };
const USER: AccountKind = AccountKind { staff: false, has_factor: true };
const NEW_STAFF: AccountKind = AccountKind { staff: true, has_factor: false };
const STAFF: AccountKind = AccountKind { staff: true, has_factor: true };
const SALES: PolicyId = PolicyId(Uuid::from_u128(0xb1));
const MOVED: &str =
    "needs only the answers (reset in Forgot my password): users who move from the policy Everyone to Sales";

/// One policy, Everyone, for the OU People.
fn config_with(preset: PolicyPreset) -> RealmConfig {
    let world = realm();
    enable_email(&world, NoticeRecipients::default());
    let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
    preset.apply(&mut config.policies[0], true);
    config.policies[0].scope = scope("OU=People");
    config
}

fn scope(ou: &str) -> Vec<UserScope> {
    let ou = DistinguishedName::parse(&format!("{ou},DC=example,DC=com")).unwrap();
    vec![UserScope { allowed_ous: vec![ou], ..UserScope::empty(CONNECTION) }]
}

fn sales(preset: PolicyPreset) -> ManagementPolicy {
    let policy = config_with(preset).policies.remove(0);
    ManagementPolicy { id: SALES, name: "Sales".into(), scope: scope("OU=Sales,OU=People"), ..policy }
}

fn edited(config: &RealmConfig, edit: impl FnOnce(&mut RealmConfig)) -> RealmConfig {
    let mut next = config.clone();
    edit(&mut next);
    next
}

fn list(config: &mut RealmConfig) -> &mut MethodList {
    config.policies[0].methods.as_mut().unwrap()
}

fn forgot(config: &mut RealmConfig) -> &mut Workflow {
    config.policies[0].workflows.iter_mut().find(|one| one.kind == WorkflowKind::ForgotPassword).unwrap()
}

fn delegate(config: &mut RealmConfig) {
    let role = AdminRole::PolicyAdministrator([POLICY].into());
    config.administrators.push(AdministratorGroup { role, ..AdministratorGroup::from(group("Editors")) });
}

fn add_issuer(config: &mut RealmConfig, attribute: &str) {
    let issuer = json!({
        "name": "idp", "label": "IdP", "url": "https://idp.example", "client": "pq",
        "claim": "sub", "attribute": attribute, "independent": true,
    });
    config.general.factors.issuers = vec![from_value(issuer).unwrap()];
    list(config).offered.push("identity:idp".parse().unwrap());
}

/// Adds a classic policy on a second connection, whose passwords go to the first.
fn add_namesakes(config: &mut RealmConfig) {
    let second = DomainConnection { id: SECOND, alias: "LDAP".into(), ..config.connections[0].clone() };
    config.connections.push(second);
    let target = json!({ "ldap": { "connection": CONNECTION, "excluded_groups": [] } });
    let system = json!({ "name": "corp", "label": "Corp", "target": target });
    config.general.passwords.connected_systems = vec![from_value(system).unwrap()];
    let mut source = sales(PolicyPreset::Classic);
    source.scope[0].connection = SECOND;
    source.connected_systems = from_value(json!(["corp"])).unwrap();
    config.policies.push(source);
}

fn audit(config: &RealmConfig, id: PolicyId) -> PolicyAudit {
    AttackPathAnalysis::new(config, NOW).audit(config.policy(id).unwrap())
}

/// The way into an account of Everyone that needs only this asset.
fn way_with(config: &RealmConfig, account: AccountKind, asset: AttackAsset) -> Option<AttackPath> {
    let paths = AttackPathAnalysis::new(config, NOW).paths(config.policy(POLICY).unwrap(), account);
    paths.into_iter().find(|path| path.needs.iter().eq([&asset]))
}

fn is_enough(config: &RealmConfig, account: AccountKind, assets: &[AttackAsset]) -> bool {
    let paths = AttackPathAnalysis::new(config, NOW).paths(&config.policies[0], account);
    paths.iter().any(|path| path.needs.iter().all(|asset| assets.contains(asset)))
}

fn protect_staff(config: &mut RealmConfig) {
    let staff = &mut config.general.factors.staff;
    staff.second_factor_roles = StaffRole::ALL.into();
    staff.second_factors = vec![Factor::App];
    staff.first_factor_needs_passcode = true;
}

fn serves_staff(config: &RealmConfig, id: PolicyId) -> bool {
    audit(config, id).accounts.iter().any(|ways| ways.account.staff)
}

fn warnings(current: &RealmConfig, next: &RealmConfig) -> String {
    let mut warnings = MergedWarnings::default();
    review::add_new_paths(&mut warnings, current, next, NOW);
    warnings.into_sentences().join("\n")
}

#[track_caller]
fn assert_contains(text: &str, expected: &str) {
    assert!(text.contains(expected), "{expected} is not in: {text}");
}

#[test]
fn a_workflows_own_notices_allow_its_reset() {
    let mut config = config_with(PolicyPreset::Classic);
    config.policies[0].safeguards.require_notification = true;
    config.policies[0].notices.user = false;
    assert!(way_with(&config, USER, AttackAsset::Answers).is_none());
    forgot(&mut config).notices = Some(NoticeRecipients { user: true, administrators: false });
    assert!(way_with(&config, USER, AttackAsset::Answers).unwrap().weak);
}

#[test]
fn staff_may_lack_the_attribute_of_an_outside_factor() {
    let standard = config_with(PolicyPreset::Standard);
    let by_name = edited(&standard, |config| add_issuer(config, "sAMAccountName"));
    assert!(way_with(&by_name, NEW_STAFF, AttackAsset::Password).is_none());
    let by_id = edited(&standard, |config| add_issuer(config, "employeeID"));
    assert!(way_with(&by_id, NEW_STAFF, AttackAsset::Password).unwrap().weak);
    planted::set(Some(PlantedBug::AssumeOutsideFactors));
    let with_bug = way_with(&by_id, NEW_STAFF, AttackAsset::Password);
    planted::set(None);
    assert!(with_bug.is_none());
}

#[test]
fn a_namesakes_answers_open_a_connected_account() {
    let strict = config_with(PolicyPreset::Strict);
    let connected = edited(&strict, add_namesakes);
    let path = way_with(&connected, USER, AttackAsset::Answers).unwrap();
    assert_eq!((path.through.as_deref(), path.weak), (Some("Sales"), true));
    assert!(way_with(&connected, STAFF, AttackAsset::Answers).is_none());
    assert_contains(&warnings(&strict, &connected), "of an account with the same name in the policy Sales");
}

#[test]
fn answers_remain_for_users_who_lack_the_listed_outside_factor() {
    let mut config = config_with(PolicyPreset::Standard);
    let radius =
        json!({ "label": "Token", "user_attribute": "employeeID", "nas_identifier": "pq", "servers": [] });
    config.general.factors.radius = from_value(radius).unwrap();
    list(&mut config).offered = from_value(json!(["app", "radius"])).unwrap();
    list(&mut config).questions_until = Some(Date::from_timestamp(NOW.plus(Span::days(9))));
    assert!(way_with(&config, NEW_USER, AttackAsset::Answers).is_some());
    assert!(way_with(&config, USER, AttackAsset::Answers).is_none());
}

#[test]
fn removed_methods_do_not_reopen_registration() {
    let mut config = config_with(PolicyPreset::Standard);
    config.policies[0].helpdesk.tasks = [HelpdeskTask::RemoveMethod].into();
    let paths = AttackPathAnalysis::new(&config, NOW).paths(&config.policies[0], USER);
    assert!(!paths.iter().any(|path| path.needs.iter().eq(&[AttackAsset::Password, AttackAsset::Operator])));
}

#[test]
fn a_policy_administrator_reaches_users_but_not_staff() {
    let standard = config_with(PolicyPreset::Standard);
    assert!(way_with(&standard, USER, AttackAsset::PolicyAdministrator).is_none());
    let delegated = edited(&standard, delegate);
    assert!(way_with(&delegated, USER, AttackAsset::PolicyAdministrator).is_some());
    assert!(!serves_staff(&delegated, POLICY));
    assert_contains(&warnings(&standard, &delegated), "needs only one policy administrator");
}

#[test]
fn staff_fall_through_only_to_a_policy_that_requires_a_factor() {
    for preset in [PolicyPreset::Classic, PolicyPreset::Standard] {
        let mut config = config_with(PolicyPreset::Standard);
        config.policies.push(sales(preset));
        assert!(!serves_staff(&config, SALES));
        delegate(&mut config);
        assert_eq!(serves_staff(&config, SALES), preset == PolicyPreset::Standard);
    }
}

#[test]
fn a_denied_group_does_not_keep_out_staff_by_claim() {
    let mut config = config_with(PolicyPreset::Standard);
    let admins = group("PQ Admins").group;
    config.policies[0].scope[0].denied_groups = vec![admins.clone(), group("PQ Helpdesk").group];
    assert!(!serves_staff(&config, POLICY));
    add_issuer(&mut config, "mail");
    let factors = &mut config.general.factors;
    factors.staff.issuers = vec![factors.issuers[0].name.clone()];
    factors.issuers[0].groups_claim = Some("groups".into());
    factors.issuers[0].groups =
        vec![ClaimedGroup { value: "admins".into(), connection: CONNECTION, group: admins }];
    assert!(serves_staff(&config, POLICY));
    assert_contains(
        &audit(&config, POLICY).notes().concat(),
        "It is unknown who is an administrator or operator by a claim of IdP",
    );
}

#[test]
fn a_script_turns_no_way_into_unknown() {
    let mut config = config_with(PolicyPreset::Standard);
    protect_staff(&mut config);
    let rating = |config: &RealmConfig| {
        let table = AttackPathAnalysis::new(config, NOW).table(&config.policies[0], 0);
        table
            .rows
            .iter()
            .find(|row| {
                row.who == "Administrators and operators without a strong method" && row.steps.is_empty()
            })
            .unwrap()
            .rating
    };
    assert_eq!(rating(&config), "Good");
    forgot(&mut config).activities = vec![by_password(), Activity::Custom(Box::default())];
    assert_eq!(rating(&config), "Unknown");
}

#[test]
fn a_script_of_a_namesakes_policy_is_unknown() {
    let mut config = edited(&config_with(PolicyPreset::Strict), add_namesakes);
    assert!(!audit(&config, POLICY).has_unknown());
    config.policies[1].workflows[0].activities = vec![by_questions(), Activity::Custom(Box::default())];
    assert!(audit(&config, POLICY).has_unknown());
}

#[test]
fn the_review_warns_of_each_move_to_a_weaker_policy() {
    let alone = config_with(PolicyPreset::Standard);
    let behind = edited(&alone, |config| config.policies.push(sales(PolicyPreset::Classic)));
    let ahead = edited(&behind, |config| config.policies.reverse());
    let removed = edited(&behind, |config| config.policies.retain(|policy| policy.id == SALES));
    let narrowed =
        edited(&behind, |config| config.policies[0].scope[0].denied_groups = vec![group("Guests").group]);
    assert_contains(&warnings(&alone, &ahead), MOVED);
    for next in [ahead, removed, narrowed] {
        assert_contains(&warnings(&behind, &next), MOVED);
    }
}

#[test]
fn the_review_ignores_moves_that_no_user_can_make() {
    let alone = config_with(PolicyPreset::Standard);
    let behind = edited(&alone, |config| config.policies.push(sales(PolicyPreset::Classic)));
    let ahead = edited(&behind, |config| config.policies.reverse());
    assert_eq!(warnings(&alone, &behind), "");
    assert_eq!(warnings(&ahead, &ahead), "");
    let apart = warnings(&alone, &edited(&ahead, |config| config.policies[0].scope = scope("OU=Shops")));
    assert!(apart.contains("begins to serve") && !apart.contains("who move"), "{apart}");
}

#[test]
fn the_review_warns_when_privileged_users_lose_a_safeguard() {
    let standard = config_with(PolicyPreset::Standard);
    let open = edited(&standard, |config| config.policies[0].safeguards.exclude_protected = false);
    assert_contains(&warnings(&standard, &open), "protected accounts without a strong method");
    let stricter =
        edited(&standard, |config| list(config).privileged.as_mut().unwrap().groups = vec![group("Board")]);
    assert_contains(&warnings(&stricter, &standard), "members of CN=Board");
}

#[tokio::test]
async fn the_review_names_the_shorter_passwords_of_moved_users() {
    let strict = edited(&config_with(PolicyPreset::Strict), |config| {
        config.policies[0].scope = crate::fakes::policy().scope
    });
    let mut next = edited(&strict, |config| config.policies.insert(0, sales(PolicyPreset::Standard)));
    next.policies[0].scope.clone_from(&strict.policies[0].scope);
    next.policies[0].lockout.threshold = 50;
    let sentences = plans::warnings(&realm().ports(), &strict, &next).await;
    assert_contains(&sentences.concat(), "more guesses: users who move");
    assert_contains(
        &sentences.concat(),
        "falls from 15 to 12: users who move from the policy Everyone to Sales",
    );
}

#[tokio::test]
async fn the_review_warns_of_a_removed_protected_group() {
    let world = crate::delivery::world().await;
    let open = RealmConfig::clone(world.consensus.state().config().unwrap());
    let protected = edited(&open, |config| {
        let DirectoryEndpoint::Ldaps(ldaps) = &mut config.connections[1].endpoint else { unreachable!() };
        ldaps.protected_groups = vec![group("Wheel").group];
    });
    let text = "no longer protected accounts: connection OTHER, CN=Wheel";
    assert_contains(&plans::warnings(&world.ports(), &protected, &open).await.concat(), text);
    assert!(!plans::warnings(&world.ports(), &open, &protected).await.concat().contains(text));
}

#[test]
fn staff_confirm_only_with_what_their_sign_in_accepts() {
    let assets = [AttackAsset::Password, AttackAsset::RecoveryCodes];
    let mut config = edited(&config_with(PolicyPreset::Strict), protect_staff);
    assert!(is_enough(&config, USER, &assets) && !is_enough(&config, STAFF, &assets));
    config.general.factors.staff.second_factors.push(Factor::RecoveryCode);
    assert!(is_enough(&config, STAFF, &assets));
}

#[test]
fn a_password_approves_until_its_owner_needs_more_to_register() {
    use AttackAsset::{ApproverPassword, InsideAccess, Operator};
    let exposure = |config: &RealmConfig| {
        (
            is_enough(config, USER, &[Operator, ApproverPassword]),
            is_enough(config, USER, &[Operator, ApproverPassword, InsideAccess]),
        )
    };
    let mut by_staff = config_with(PolicyPreset::Standard);
    by_staff.policies[0].safeguards.approvers = [ApproverKind::Staff].into();
    assert_eq!(exposure(&by_staff), (true, true));
    protect_staff(&mut by_staff);
    assert_eq!(exposure(&by_staff), (false, false));

    let mut config = by_staff.clone();
    config.policies[0].safeguards.approvers = [ApproverKind::Manager].into();
    assert_eq!(exposure(&config), (true, true));
    let notes = audit(&config, POLICY).notes().concat();
    assert!(notes.contains("seven days") && !notes.contains("two people"), "{notes}");
    assert_contains(&warnings(&by_staff, &config), "the password of an approver");
    config.policies[0].safeguards.registration_inside_only = true;
    assert_eq!(exposure(&config), (false, true));
    config.policies[0].safeguards.registration_until = Some(Date::from_timestamp(NOW.minus(Span::days(2))));
    assert_eq!(exposure(&config), (false, false));
    config.policies.push(sales(PolicyPreset::Standard));
    assert_eq!(exposure(&config), (true, true));
}

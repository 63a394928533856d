//! Valid configurations of every shape, for the properties of trees.

mod factors;
mod general;
mod helpdesk;
mod passwords;
mod reports;
mod workflows;

use general::{branding, email, schedules, webhooks};
use helpdesk::helpdesk;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::attempts::AttemptSettings;
use passquorum_domain::config::*;
use passquorum_domain::directory::{AdSite, DistinguishedName};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::{EnforcementRules, ReminderRule};
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerQuestions, CallerVerification};
use passquorum_domain::policy::methods::MethodList;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::qa::{QaPolicy, QuestionKind, SecurityQuestion};
use passquorum_domain::policy::safeguards::{ApproverKind, Safeguards};
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::policy::workflow::*;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{ConnectionId, PolicyId, QuestionId, Revision};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::translations::Translations;
use passquorum_domain::types::utc::Date;
use passwords::rule;
use proptest::collection::{btree_set, vec};
use proptest::prelude::*;
use std::collections::BTreeSet;
use uuid::Uuid;
use workflows::{custom_activity, workflow};

/// Texts with what is special in TOML, in file names and on terminals.
fn text() -> impl Strategy<Value = String> {
    prop_oneof![
        4 => "[a-zA-Z ._\"'\\\\#=\\[\\]{}-]{0,12}[a-z0-9]",
        1 => "\\PC{1,20}",
        1 => Just("../tree".to_owned()),
        1 => Just("Ünïcode 日本".to_owned()),
    ]
}

fn translations() -> impl Strategy<Value = Translations> {
    let language = "[a-z]{2}(-[a-z]{2})?".prop_map(|tag| tag.parse().unwrap());
    proptest::collection::btree_map(language, text(), 0..3).prop_map(Translations)
}

fn uuid() -> impl Strategy<Value = Uuid> {
    any::<u128>().prop_map(Uuid::from_u128)
}

fn span() -> impl Strategy<Value = Span> {
    prop_oneof![(1_000_u64..2_592_000_000), (1_u64..700).prop_map(|hours| hours * 3_600_000)].prop_map(Span)
}

fn lockout() -> impl Strategy<Value = LockoutSettings> {
    (1_u32..=1000, span(), span()).prop_map(|(threshold, duration, reset_after)| LockoutSettings {
        threshold,
        duration,
        reset_after,
    })
}

fn dn() -> impl Strategy<Value = DistinguishedName> {
    text().prop_map(|name| DistinguishedName::parse(&format!("CN={name},DC=x")).unwrap())
}

fn dn_list() -> impl Strategy<Value = Vec<DistinguishedName>> {
    vec(dn(), 0..3)
}

fn endpoint() -> impl Strategy<Value = DirectoryEndpoint> {
    let ca_pem = prop_oneof![
        Just("-----BEGIN CERTIFICATE-----\nMII=\n-----END CERTIFICATE-----\n".to_owned()),
        Just("-----BEGIN CERTIFICATE-----\r\nMII'''=\r\n-----END CERTIFICATE-----".to_owned()),
        Just("-----BEGIN CERTIFICATE-----\n'''\n\"\"\"\n\\ \t\n".to_owned()),
        "\\PC{0,9}".prop_map(|rest| format!("-----BEGIN CERTIFICATE-----{rest}\n\n{rest}")),
    ];
    let servers = vec(text().prop_map(|host| format!("ldaps://{host}")), 1..3);
    let sites = btree_set("[a-z][a-z0-9_-]{0,9}", 0..3)
        .prop_map(|names| names.iter().map(|name| AdSite::parse(name).unwrap()).collect::<Vec<_>>());
    let ldaps = (servers, dn(), ca_pem, text(), vec(any::<u8>(), 0..9), sites).prop_map(
        |(servers, base, ca_pem, bind_name, sealed, push_sites)| {
            let bind_password = Sealed(Blob::from(sealed));
            DirectoryEndpoint::Ldaps(LdapsSettings {
                servers,
                base,
                authorities: ca_pem,
                bind_name,
                bind_password,
                push_sites,
                kind: Default::default(),
                passwords_only: false,
                user_filter: None,
                disabled_filter: None,
                client_certificate: None,
                protected_groups: Vec::new(),
            })
        },
    );
    prop_oneof![Just(DirectoryEndpoint::Embedded), ldaps]
}

fn connection() -> impl Strategy<Value = DomainConnection> {
    let former = proptest::option::of("[A-Z][a-zA-Z0-9-]{10,12}");
    (uuid(), text(), endpoint(), "[a-z][a-zA-Z0-9-]{0,9}", former).prop_map(
        |(id, alias, endpoint, profile_attribute, former_profile_attribute)| DomainConnection {
            id: ConnectionId(id),
            alias,
            endpoint,
            profile_attribute,
            former_profile_attribute,
        },
    )
}

fn qa_policy() -> impl Strategy<Value = QaPolicy> {
    let kind = prop_oneof![
        Just(QuestionKind::Mandatory),
        Just(QuestionKind::Optional),
        Just(QuestionKind::Helpdesk)
    ];
    let question = (uuid(), kind, text(), translations())
        .prop_map(|(id, kind, text, texts)| SecurityQuestion { id: QuestionId(id), kind, text, texts });
    let counts = (0_u32..2, 0_u32..3, 1_u32..200, 1_u32..100);
    (vec(question, 0..4), counts, any::<[bool; 3]>()).prop_map(
        |(questions, (optional, user_defined, question, answer), [same, inside, keep])| {
            let optional_count =
                questions.iter().filter(|question| question.kind == QuestionKind::Optional).count();
            let optional = optional.min(u32::try_from(optional_count).unwrap());
            // A profile needs one question at least.
            let user_defined = if optional == 0 && optional_count == questions.len() {
                user_defined.max(1)
            } else {
                user_defined
            };
            QaPolicy {
                questions,
                optional_to_register: optional,
                user_defined_to_register: user_defined,
                min_question_length: question,
                min_answer_length: answer,
                reject_same_answer: same,
                reject_answer_in_question: inside,
                keep_mandatory_answers: keep,
            }
        },
    )
}

/// The policy with workflows that ask only what its people have answered.
fn restrict_to_existing_questions(mut policy: ManagementPolicy) -> ManagementPolicy {
    for activity in policy.workflows.iter_mut().flat_map(|workflow| &mut workflow.activities) {
        let settings = match activity {
            Activity::AuthenticateWithQuestions(settings) => settings,
            Activity::AuthenticationMethods(methods) => match methods.offered.first_mut() {
                Some(AuthenticationMethod::Questions(settings)) => settings,
                _ => continue,
            },
            _ => continue,
        };
        if let QuestionSelection::These(ids) = &mut settings.selection {
            let candidates =
                policy.qa.questions.iter().filter(|question| question.kind != QuestionKind::Helpdesk);
            *ids = candidates.take(ids.len()).map(|question| question.id).collect();
            if ids.is_empty() {
                settings.selection = QuestionSelection::All;
            }
        }
        settings.from.retain(|category| policy.qa.required_count(*category) > 0);
    }
    let available = |from: CallerQuestions| {
        policy.qa.questions.iter().filter(move |question| from.includes(question.kind))
    };
    policy.helpdesk.verification = policy.helpdesk.verification.and_then(|verification| {
        let questions =
            u32::try_from(available(verification.from).count()).ok().filter(|count| *count > 0)?;
        let may_keep =
            policy.qa.keep_mandatory_answers || !verification.from.includes(QuestionKind::Mandatory);
        let check = if may_keep { verification.check } else { CallerCheck::OperatorTypes };
        Some(CallerVerification { questions, check, ..verification })
    });
    policy
}

fn enforcement() -> impl Strategy<Value = EnforcementRules> {
    let rule = |min_days| {
        let rule = btree_set(1_u16..=365, min_days..4).prop_map(ReminderRule::for_days);
        proptest::option::of(rule)
    };
    (rule(0), rule(1))
        .prop_map(|(registration, password_expiry)| EnforcementRules { registration, password_expiry })
}

/// A policy that names connections by their place.
type IndexedPolicy = (ManagementPolicy, Vec<(usize, UserScope)>, Vec<(usize, DistinguishedName)>);

fn policy() -> impl Strategy<Value = IndexedPolicy> {
    let scope = (0_usize..3, dn_list(), dn_list(), dn_list(), dn_list()).prop_map(
        |(index, groups, ous, no_groups, no_ous)| {
            let scope = UserScope {
                connection: ConnectionId(Uuid::nil()),
                allowed_groups: groups,
                allowed_ous: ous,
                denied_groups: no_groups,
                denied_ous: no_ous,
            };
            (index, scope)
        },
    );
    let notices = (any::<bool>(), any::<bool>())
        .prop_map(|(user, administrators)| NoticeRecipients { user, administrators });
    let identity = (uuid(), text(), vec(scope, 0..3), vec((0_usize..3, dn()), 0..3));
    let notification = (notices, enforcement());
    (identity, qa_policy(), lockout(), vec(rule(), 0..3), vec(workflow(), 0..3), notification, helpdesk())
        .prop_map(|(identity, qa, lockout, password_rules, workflows, (notices, enforcement), helpdesk)| {
            let (id, name, scopes, groups) = identity;
            let policy = restrict_to_existing_questions(ManagementPolicy {
                id: PolicyId(id),
                name,
                scope: Vec::new(),
                qa,
                lockout,
                password_rules,
                workflows,
                notices,
                helpdesk,
                enforcement,
                methods: None,
                safeguards: Default::default(),
                first_password: Default::default(),
                email: Default::default(),
                connected_systems: Vec::new(),
            });
            (policy, scopes, groups)
        })
}

/// A role by a number, and by a place in the list of policies where it needs some.
fn admin_role(number: u8, index: usize, policies: &[ManagementPolicy]) -> AdminRole {
    let ids: BTreeSet<PolicyId> = policies.iter().skip(index).map(|policy| policy.id).collect();
    match number {
        1 => AdminRole::ReadOnly,
        2 => AdminRole::Auditor,
        3 if !ids.is_empty() => AdminRole::PolicyAdministrator(ids),
        4 => AdminRole::Responder,
        _ => AdminRole::Full,
    }
}

pub(crate) fn config() -> impl Strategy<Value = RealmConfig> {
    let config = passwords::with_password_policy(factors::with_factors(base_config().boxed()).boxed());
    reports::with_reports(passwords::with_systems(config.boxed()).boxed())
        .prop_map(|mut config| {
            config.turn_protections_on();
            config
        })
        .prop_filter("not valid", |config| config.problems().is_empty())
}

fn base_config() -> impl Strategy<Value = RealmConfig> {
    let roles = || vec((0_usize..3, dn()), 0..3);
    let limited = vec((0_usize..3, dn(), 0_u8..5), 0..3);
    let mirror = proptest::option::of((0_usize..3, dn()));
    let monitors =
        vec(any::<std::net::IpAddr>().prop_map(|address| address.to_string().parse().unwrap()), 0..3);
    let logging = vec(prop_oneof![Just("debug"), Just("3:raft=trace"), Just("sites=warn")], 0..3)
        .prop_map(|rules| rules.into_iter().map(|rule| rule.parse().unwrap()).collect());
    let life = 3_600_000_u64..34_387_200_000;
    let email_settings = proptest::option::of(email());
    let personal_data =
        prop::sample::select(vec![PersonalData::Shown, PersonalData::DisplayName, PersonalData::Hidden]);
    let identifier = proptest::option::of(("[a-z][a-zA-Z0-9-]{0,9}", text()));
    let attributes = btree_set(prop::sample::select(VisibleAttribute::ALL.to_vec()), 0..3);
    let search = proptest::option::of((1_u32..=PersonSearch::MAX_USERS, attributes));
    let logon = (any::<bool>(), identifier, search).prop_map(|(list_domains, identifier, search)| {
        let identifier = identifier.map(|(attribute, label)| LogonIdentifier { attribute, label });
        let search = search.map(|(max, attributes)| PersonSearch { max_results: max, attributes });
        LogonSettings { list_domains, identifier, search }
    });
    let leavers = proptest::option::of((0_usize..3, dn()));
    let pages = (personal_data, logon, branding(), webhooks(), leavers);
    let daily = prop_oneof![Just("03:00"), Just("23:59"), Just("00:00-07:30")];
    let daily = daily.prop_map(|time| time.parse().unwrap());
    let times = (60_000_u64..28_800_000, life, daily, schedules());
    let general = (text(), lockout(), times, mirror, monitors, logging, email_settings, pages);
    let groups = (roles(), limited, roles());
    (1_u64..1000, vec(connection(), 1..4), vec(policy(), 0..3), groups, general).prop_map(
        |(revision, connections, policies, (full, limited, helpdesk), general)| {
            let ids: Vec<ConnectionId> = connections.iter().map(|connection| connection.id).collect();
            let id = |index: usize| ids[index % ids.len()];
            let roles = |roles: Vec<(usize, DistinguishedName)>| {
                let role = |(index, group)| RoleScope { connection: id(index), group };
                roles.into_iter().map(role).collect::<Vec<_>>()
            };
            let scoped = |(mut policy, scopes, groups): IndexedPolicy| {
                let scope = |(index, scope)| UserScope { connection: id(index), ..scope };
                policy.scope = scopes.into_iter().map(scope).collect();
                policy.helpdesk.groups = roles(groups);
                policy.helpdesk.denied.clone_from(&policy.helpdesk.groups);
                if let Some(rule) = &mut policy.enforcement.registration {
                    rule.except.clone_from(&policy.helpdesk.groups);
                } else if policy.notices.user {
                    PolicyPreset::Strict.apply(&mut policy, false);
                    policy.first_password.enabled = true;
                    policy.email.sender = "it@branch.example".parse().ok();
                    policy.email.logo = Some(b"\xff\xd8\xff\xd9".to_vec().into());
                    policy.first_password.address = "https://pw.example.com".parse().ok();
                    policy.safeguards = Safeguards {
                        registration_inside_only: true,
                        registration_days: Some(30),
                        registration_until: Date::try_from("2027-02-28".to_owned()).ok(),
                        inside_only_tasks: policy.workflows.iter().map(|workflow| workflow.kind).collect(),
                        outside_methods: Some(2),
                        outside_private_address: true,
                        outside_change_needs_method: true,
                        verify_by_number: true,
                        approvers: [ApproverKind::Staff, ApproverKind::Manager].into(),
                        send_passcodes: true,
                        passcode_delay: Some(Span::minutes(15)),
                        allow_smart_card_passwords: true,
                        vouching: true,
                        deputies: policy.helpdesk.groups.clone(),
                        ..policy.safeguards.clone()
                    };
                    policy.safeguards.protected_groups.clone_from(&policy.helpdesk.groups);
                    if let Some(MethodList { privileged: Some(privileged), questions_until, .. }) =
                        &mut policy.methods
                    {
                        privileged.groups.clone_from(&policy.helpdesk.groups);
                        *questions_until = Date::try_from("2027-03-31".to_owned()).ok();
                    }
                }
                policy
            };
            let (organisation, source_limit, times, mirror, monitors, logging, email_settings, pages) =
                general;
            let (session, life, daily_tasks, schedules) = times;
            let (personal_data, logon, branding_settings, webhooks, leavers) = pages;
            let leavers =
                leavers.map(|(index, ou)| UserScope { allowed_ous: vec![ou], ..UserScope::empty(id(index)) });
            let mirror = mirror.map(|(index, container)| MirrorSettings { connection: id(index), container });
            let policies: Vec<_> = policies.into_iter().map(scoped).collect();
            let limited = limited.into_iter().map(|(index, group, number)| AdministratorGroup {
                connection: id(index),
                group,
                role: admin_role(number, index, &policies),
            });
            RealmConfig {
                revision: Revision(revision),
                administrators: roles(full).into_iter().map(Into::into).chain(limited).collect(),
                policies,
                helpdesk: roles(helpdesk),
                general: GeneralSettings {
                    organisation,
                    source_limit,
                    session: Span(session),
                    mirror,
                    inside_networks: monitors.clone(),
                    monitors,
                    logging,
                    certificate_life: Span(life),
                    email: email_settings.map(Box::new),
                    daily_tasks,
                    schedules,
                    personal_data,
                    logon,
                    branding: branding_settings,
                    webhooks,
                    leaver_days: leavers.is_some().then_some(90),
                    leavers: leavers.into_iter().collect(),
                    factors: Box::default(),
                    passwords: Box::default(),
                    offline: Box::default(),
                    reports: Box::default(),
                    history: Box::default(),
                    languages: general::languages(revision),
                    attempts: AttemptSettings {
                        staff_max_failures: Some(10 + u32::from(revision % 2 == 0)),
                        ..Default::default()
                    },
                },
                connections,
            }
        },
    )
}

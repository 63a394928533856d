//! The configuration of the realm in a run with users, and the domain with their accounts.

use crate::directory::DC_HOST;
use crate::fact_log::SECRET_MARKER;
use passquorum_ad_sync::memory::{DirectoryEvent, MemoryDomain, MemoryPolicy, MemoryUser};
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, NameError, ObjectGuid, UserRef};
use passquorum_domain::email::{
    EmailSettings, NoticeRecipients, ParseEmailAddressError, SmtpSecurity, SmtpServer,
};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::password_policy::{PasswordPolicy, PasswordScope};
use passquorum_domain::policy::qa::{QaPolicy, QuestionKind, SecurityQuestion};
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::policy::workflow::{
    Activity, EditProfile, EmailCodeAuthentication, PasscodeAuthentication, ResetPassword, Workflow,
    WorkflowKind,
};
use passquorum_domain::types::ids::{ConnectionId, PolicyId, QuestionId, WorkflowId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::translations::Translations;
use passquorum_rules::rule::{HistoryRule, LengthRule, Rule};
use rand::rngs::SmallRng;
use rand::{Rng as _, RngExt as _};
use uuid::Uuid;

pub(super) const CONNECTION_ID: ConnectionId = ConnectionId(Uuid::from_u128(0xc0));
/// The policy that serves all users.
pub(super) const POLICY_ID: PolicyId = PolicyId(Uuid::from_u128(0xb0));
/// The task that a user proves by a code from an email.
pub(super) const EMAIL_CODE_WORKFLOW: WorkflowId = WorkflowId(Uuid::from_u128(0xc0de));
/// The account of the helpdesk's operator.
pub(super) const OPERATOR_ACCOUNT: &str = "operator";
/// The number of digits of a code. It is too long to guess.
pub(super) const CODE_DIGITS: u8 = 10;

const BASE_DN: &str = "DC=sim,DC=example";

/// Adds the connection and the policy for the users. The policy comes first, and its locks last longer than any run.
pub(super) fn add_to(mut config: RealmConfig, threshold: u32) -> Result<RealmConfig, NameError> {
    let question =
        |number, kind, text: &str| SecurityQuestion::new(QuestionId(Uuid::from_u128(number)), kind, text);
    let mut number = 0x100;
    config.connections.push(DomainConnection {
        id: CONNECTION_ID,
        alias: "SIM".to_owned(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".to_owned(),
        former_profile_attribute: None,
    });
    let policy = ManagementPolicy {
        id: POLICY_ID,
        name: "People".to_owned(),
        scope: vec![UserScope {
            connection: CONNECTION_ID,
            allowed_groups: Vec::new(),
            allowed_ous: vec![DistinguishedName::parse(BASE_DN)?],
            denied_groups: Vec::new(),
            denied_ous: Vec::new(),
        }],
        qa: QaPolicy {
            questions: vec![
                question(1, QuestionKind::Mandatory, "Who isn't <here> & \"there\"?"),
                question(2, QuestionKind::Optional, "What was the first pet called?"),
                question(3, QuestionKind::Optional, "Which film was the first?"),
            ],
            optional_to_register: 1,
            user_defined_to_register: 1,
            min_question_length: 10,
            min_answer_length: 3,
            reject_same_answer: true,
            reject_answer_in_question: true,
            keep_mandatory_answers: false,
        },
        lockout: LockoutSettings { threshold, duration: Span::hours(2), reset_after: Span::hours(2) },
        password_rules: vec![Rule::Length(LengthRule { min: 8, max: 64 }).into()],
        notices: NoticeRecipients::default(),
        helpdesk: passquorum_domain::policy::helpdesk::HelpdeskPolicy::default(),
        enforcement: passquorum_domain::policy::enforcement::EnforcementRules::default(),
        methods: None,
        safeguards: Default::default(),
        first_password: Default::default(),
        email: Default::default(),
        connected_systems: Vec::new(),
        workflows: Workflow::defaults(|| {
            number += 1;
            WorkflowId(Uuid::from_u128(number))
        }),
    };
    config.policies.insert(0, policy);
    Ok(config)
}

/// A password policy for all users that refuses their earlier passwords.
pub(super) fn with_history() -> PasswordPolicy {
    let id = PolicyId(Uuid::from_u128(0xb1));
    let history = Rule::History(HistoryRule { remembered: 50 });
    let scope = vec![PasswordScope { connection: CONNECTION_ID, ous: Vec::new(), groups: Vec::new() }];
    PasswordPolicy { scope, ..PasswordPolicy::from_rules(id, "History", [history]) }
}

/// The email settings.
pub(super) fn email_settings() -> Result<EmailSettings, ParseEmailAddressError> {
    let server = |host: &str| SmtpServer {
        host: host.to_owned(),
        port: SmtpServer::default_port(),
        security: SmtpSecurity::default(),
        authorities: String::new(),
        login: None,
    };
    Ok(EmailSettings {
        servers: SMTP_HOSTS.into_iter().map(server).collect(),
        sender: "realm@sim.example".parse()?,
        sender_name: "Realm".to_owned(),
        administrators: Vec::new(),
        language: Language::english(),
        texts: Vec::new(),
        max_per_minute: None,
        max_per_day: None,
    })
}

pub(super) fn task(id: WorkflowId, kind: WorkflowKind, name: &str, activities: Vec<Activity>) -> Workflow {
    Workflow {
        id,
        kind,
        name: name.to_owned(),
        names: Translations::default(),
        description: String::new(),
        descriptions: Translations::default(),
        enabled: true,
        hidden: false,
        notices: None,
        activities,
    }
}

/// The additional tasks of a realm that sends email. One needs a code by email, the other a passcode.
pub(super) fn tasks_with_codes() -> [Workflow; 2] {
    let code = EmailCodeAuthentication { digits: CODE_DIGITS, ..EmailCodeAuthentication::default() };
    let by_code = vec![
        Activity::AuthenticateWithMailCode(code),
        Activity::ResetPassword(ResetPassword {
            unlock: true,
            must_change: false,
            offline: false,
            hooks: None,
        }),
    ];
    let by_passcode = vec![
        Activity::AuthenticateWithPasscode(PasscodeAuthentication {}),
        Activity::EditProfile(EditProfile::default()),
    ];
    let passcode = WorkflowId(Uuid::from_u128(0xc0df));
    [
        task(EMAIL_CODE_WORKFLOW, WorkflowKind::Custom, "New Password by Mail", by_code),
        task(passcode, WorkflowKind::UsePasscode, "I Have a Passcode", by_passcode),
    ]
}

/// The group whose members may use the Helpdesk site.
pub(super) fn operators() -> Result<RoleScope, NameError> {
    Ok(RoleScope { connection: CONNECTION_ID, group: group("Operators")? })
}

/// A domain with this many users.
pub(super) fn domain(users: u32, rng: &mut SmallRng) -> Result<MemoryDomain, NameError> {
    let mut domain = MemoryDomain::new(MemoryPolicy {
        history: if rng.random() { 0 } else { 4 },
        lockout_threshold: 6,
        lockout_duration: Span::seconds(20),
        lockout_window: Span::seconds(20),
        ..MemoryPolicy::default()
    });
    for number in 0..users {
        add(&mut domain, &format!("person-{number}"), rng)?;
    }
    Ok(domain)
}

/// Adds a user with this name. It is always a new object, even if a former user had the same name.
pub(super) fn add(
    domain: &mut MemoryDomain,
    account: &str,
    rng: &mut SmallRng,
) -> Result<ObjectGuid, NameError> {
    let guid = ObjectGuid(rng.random());
    let dn = DistinguishedName::parse(&format!("CN={account},OU=People,{BASE_DN}"))?;
    let reference = UserRef { connection: CONNECTION_ID, guid, dc: DC_HOST.to_owned() };
    let mut user = MemoryUser::new(reference, dn, account, password(rng));
    user.groups.push(primary_group()?);
    user.record.email = Some(mailbox(guid));
    user.record.password_set = Some(Timestamp(0));
    domain.put_user(user);
    Ok(guid)
}

/// The email address of a user. It does not change with the name.
fn mailbox(user: ObjectGuid) -> String {
    format!("{user}@sim.example")
}

/// The user with an email address.
pub(super) fn owner(mailbox: &str) -> Option<ObjectGuid> {
    named(mailbox.split_once('@')?.0)
}

/// Parses the identity of a user.
pub(super) fn named(guid: &str) -> Option<ObjectGuid> {
    Uuid::parse_str(guid).ok().map(|guid| ObjectGuid(guid.to_bytes_le()))
}

/// Adds the operator and more users for a realm that sends email, since each user may only get a few codes.
pub(super) fn enlarge(domain: &mut MemoryDomain, rng: &mut SmallRng) -> Result<(), NameError> {
    for number in 0..5 {
        add(domain, &format!("colleague-{number}"), rng)?;
    }
    let operator = add(domain, OPERATOR_ACCOUNT, rng)?;
    let members = domain.user(operator).into_iter().map(|user| user.record.dn.clone()).collect();
    domain.apply(&DirectoryEvent::CreateGroup { dn: group("Operators")?, members });
    Ok(())
}

fn primary_group() -> Result<DistinguishedName, NameError> {
    group("Domain Users")
}

pub(super) fn group(name: &str) -> Result<DistinguishedName, NameError> {
    DistinguishedName::parse(&format!("CN={name},OU=Groups,{BASE_DN}"))
}

/// A new password that meets all rules.
pub(super) fn password(rng: &mut SmallRng) -> String {
    format!("Z-{SECRET_MARKER}-{:016x}", rng.next_u64())
}

/// A random number in the form of a code.
pub(super) fn no_code(rng: &mut SmallRng) -> String {
    let digits = usize::from(CODE_DIGITS);
    format!("{:0digits$}", rng.random_range(0..10_u64.pow(CODE_DIGITS.into())))
}

/// A new answer.
pub(super) fn answer(rng: &mut SmallRng) -> String {
    format!("{SECRET_MARKER} {:016x}", rng.next_u64())
}

/// The host names of the servers, in the order of their use.
pub(super) const SMTP_HOSTS: [&str; 2] = ["mx1.sim.example", "mx2.sim.example"];

//! Says what each setting means for the analysis. A new field or variant does not compile until it is listed here.
//!
//! | class | meaning |
//! |---|---|
//! | `modelled` | the analysis reads it |
//! | `worst_case` | the analysis assumes the value that is best for the attacker |
//! | `unknown` | the analysis reports that it cannot judge it |
//! | `guessing` | it decides how hard an asset is to guess, not which assets are needed |
//! | `trusted` | it concerns what the manual leaves out: other services, computers, the sign-in of staff |
//! | `unrelated` | it has no part in proofs or new passwords |
//!
//! A type that is not listed has the class of the field that holds it. `attack.rs` matches activities, factors and helpdesk tasks.

use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::config::factors::MessageChannel;
use passquorum_domain::config::{self, connected_systems, factors};
use passquorum_domain::email;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerQuestions};
use passquorum_domain::policy::workflow::CodeAddress;
use passquorum_domain::policy::{self, helpdesk, workflow};

macro_rules! classify {
    ($($($segment:ident)::+ { $($class:ident: $($field:ident),+;)* })+) => {
        $(const _: fn(&$($segment)::+) = |settings| {
            let $($segment)::+ { $($($field: _,)+)* } = settings;
        };)+
    };
}

classify! {
    config::RealmConfig {
        modelled: connections, policies, administrators, helpdesk, general;
        unrelated: revision;
    }
    config::GeneralSettings {
        modelled: email, factors, passwords;
        worst_case: leavers, leaver_days, session;
        guessing: source_limit, attempts;
        trusted: offline, inside_networks;
        unrelated: organisation, mirror, monitors, logging, certificate_life, daily_tasks, personal_data,
            logon, branding, webhooks, schedules, reports, history, languages;
    }
    config::DomainConnection {
        modelled: id, endpoint;
        trusted: alias, profile_attribute, former_profile_attribute;
    }
    config::LdapsSettings {
        modelled: base, kind;
        worst_case: passwords_only, protected_groups, user_filter, disabled_filter;
        trusted: servers, authorities, bind_name, bind_password, push_sites, client_certificate;
    }
    config::LogonSettings { worst_case: list_domains, identifier, search; }
    config::OfflineSettings { trusted: computers, address; }
    config::attempts::AttemptSettings {
        guessing: source_counts_only_failures, one_password_counter, staff_separate_counters,
            staff_max_failures;
    }
    config::admin_role::AdministratorGroup { modelled: connection, group, role; }
    config::passwords::PasswordSettings {
        modelled: connected_systems;
        guessing: controllers, policies, word_lists;
    }
    connected_systems::ConnectedSystem {
        modelled: name, target;
        worst_case: user_attribute;
        unrelated: label;
    }
    connected_systems::LdapTarget { modelled: connection, excluded_groups; worst_case: attribute; }
    connected_systems::ScimTarget { trusted: url, token, authorities, attribute, excluded_groups; }
    factors::FactorSettings { modelled: sites, passkey_domain, radius, providers, issuers, staff; }
    factors::RadiusSettings {
        modelled: user_attribute, servers;
        trusted: nas_identifier, fixed_passcode;
        unrelated: label;
    }
    factors::RadiusServer { unknown: accept_unsigned; trusted: address, secret, timeout, pushes; }
    factors::MessageProvider {
        modelled: name, channel, registered_numbers;
        worst_case: user_attribute, country_code, allowed_prefixes;
        unknown: phone_attributes;
        guessing: digits, life;
        trusted: user, password, basic_authentication, token_url, token_scope, sender_id, authorities,
            timeout, number_format, start, poll, check;
        unrelated: label, message;
    }
    factors::OidcIssuer {
        modelled: name, attribute, groups, assurance_values, independent, sign_in_only;
        unknown: groups_claim;
        trusted: url, client, secret, scopes, claim, authorities, assurance_claim;
        unrelated: label;
    }
    factors::ClaimedGroup { modelled: connection, group; trusted: value; }
    factors::StaffSignIn {
        modelled: issuers, second_factor_roles, second_factors, passkeys, first_factor_needs_passcode;
        trusted: kerberos, single_sign_on_only, emergency, fresh_for, bulk_approval,
            passcode_needs_password, max_token_days;
    }
    email::EmailSettings { trusted: servers; unrelated: sender, sender_name, administrators, language, texts, max_per_minute, max_per_day; }
    email::NoticeRecipients { modelled: user; unrelated: administrators; }
    policy::ManagementPolicy {
        modelled: id, scope, workflows, notices, helpdesk, methods, safeguards, first_password,
            connected_systems;
        guessing: qa, lockout, password_rules;
        unrelated: name, email, enforcement;
    }
    policy::scope::UserScope { modelled: connection, allowed_groups, allowed_ous, denied_groups, denied_ous; }
    policy::qa::QaPolicy {
        worst_case: keep_mandatory_answers;
        guessing: questions, optional_to_register, user_defined_to_register, min_question_length,
            min_answer_length, reject_same_answer, reject_answer_in_question;
    }
    policy::methods::MethodList { modelled: offered, needs, privileged, questions_until; }
    policy::safeguards::Safeguards {
        modelled: exclude_protected, protected_groups, require_notification, registration_inside_only,
            registration_until, inside_only_tasks, outside_methods, verify_by_number, approvers,
            send_passcodes, outside_private_address, outside_change_needs_method, vouching;
        worst_case: registration_days, passcode_delay, objection_link, limit_links, allow_smart_card_passwords, deputies;
        guessing: separate_counters, max_failures;
    }
    policy::first_password::FirstPasswordSettings {
        modelled: enabled, provider;
        worst_case: max_account_days, valid_days;
        trusted: address;
    }
    helpdesk::HelpdeskPolicy {
        modelled: groups, tasks, workflows, verification, caller_factors, another_way;
        worst_case: denied, must_change, passcode_hours;
        trusted: offline;
    }
    helpdesk::HelpdeskWorkflow {
        modelled: id, enabled, tasks;
        unknown: first;
        unrelated: name, names, description, descriptions;
    }
    helpdesk::CallerVerification { modelled: questions, from, check; worst_case: valid_for; }
    workflow::Workflow {
        modelled: kind, enabled, notices, activities;
        worst_case: hidden;
        unrelated: id, name, names, description, descriptions;
    }
    workflow::AuthenticationMethods {
        modelled: offered, needs, privileged, questions_fade, questions_suffice, before_private_address;
    }
    workflow::ProofRequirement { modelled: methods, strong, phishing_resistant, passkey_suffices; }
    workflow::PrivilegedRequirement { modelled: groups, needs; }
    workflow::PasswordAuthentication {}
    workflow::PasscodeAuthentication {}
    workflow::PolicyMethodsAuthentication {}
    workflow::QuestionAuthentication { guessing: selection, from, too_few, name_wrong; }
    workflow::EmailCodeAuthentication { modelled: to; guessing: digits, life; }
    workflow::FactorAuthentication { modelled: factor; }
    workflow::RegisterMethods { modelled: offered, goal; worst_case: min_count; }
    workflow::RegisterPolicyMethods {}
    workflow::EditProfile { modelled: only_when_out_of_date; unknown: hooks; }
    workflow::RegisterPrivateAddress { worst_case: required; unknown: hooks; }
    workflow::ResetPassword { worst_case: unlock, must_change; unknown: hooks; trusted: offline; }
    workflow::ChangePassword { unknown: hooks; }
    workflow::UnlockAccount { unknown: hooks; }
    workflow::EnableAccount { unknown: hooks; }
    workflow::SubscribeToNotifications { unknown: hooks; unrelated: offered; }
    workflow::AcceptAgreement { unrelated: text, texts; }
    workflow::RestartOnError {}
    workflow::Captcha { guessing: difficulty, pause; }
}

/// For the enums that the analysis only compares with one variant.
macro_rules! modelled_variants {
    ($($name:ty => $variants:pat,)+) => {
        $(const _: fn(&$name) = |value| match value {
            $variants => {}
        };)+
    };
}

modelled_variants! {
    AdminRole => AdminRole::Full | AdminRole::ReadOnly | AdminRole::Auditor | AdminRole::Responder
        | AdminRole::PolicyAdministrator(_),
    MessageChannel => MessageChannel::Sms | MessageChannel::Call | MessageChannel::Push,
    CallerCheck => CallerCheck::OperatorTypes | CallerCheck::OperatorSees | CallerCheck::Characters(_),
    CallerQuestions => CallerQuestions::Mandatory | CallerQuestions::Helpdesk | CallerQuestions::Both,
    CodeAddress => CodeAddress::Directory | CodeAddress::Private | CodeAddress::PrivateOrDirectory | CodeAddress::RecordedContact,
}

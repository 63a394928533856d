//! The form of each step of the set-up. The set-up knows one domain and one policy: the first of each.

use super::SetupStep;
use crate::admin::directory::connection_form::{self, CA_CERTS_FIELD, CA_FILE_FIELD};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, LookupKind};
use crate::admin::form::preset::closest_preset;
use crate::admin::form::setting_inputs;
use crate::admin::general::zone_input;
use passquorum_domain::config::GeneralSettings;
use passquorum_domain::config::{ConfigProblem, DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::ports::ObjectKind;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::settings::general::NETWORK_SETTINGS;
use passquorum_sites_engine::visitor::Visitor;

pub(super) const ORGANISATION_FIELD: &str = "general.organisation";
pub(super) const ZONE_FIELD: &str = "zone";
pub(super) const KIND_FIELD: &str = "kind";
pub(super) const OUS_FIELD: &str = "ous";
pub(super) const GROUPS_FIELD: &str = "groups";
pub(super) const ACCOUNT_FIELD: &str = "account";
pub(super) const ADMINISTRATORS_FIELD: &str = "administrators";
pub(super) const ADMIN_USER_FIELD: &str = "you";
pub(super) const HELPDESK_FIELD: &str = "helpdesk";

const BIND_DN_HINT: &str = "Its DN, such as uid=svc-sspr,ou=Services,dc=example,dc=org.";

/// The kind that a sent form names, or else that of the saved connection.
pub(super) fn directory_kind(config: &RealmConfig, submission: Option<&FormReader>) -> DirectoryKind {
    let saved = config.user_connections().next().map(DomainConnection::kind);
    submission.and_then(|fields| fields.raw(KIND_FIELD).parse().ok()).or(saved).unwrap_or_default()
}

pub(super) fn sections(
    ports: &Ports,
    step: SetupStep,
    config: &RealmConfig,
    kind: DirectoryKind,
) -> Vec<FormSection> {
    let connection = config.user_connections().next();
    let base = match connection.map(|connection| &connection.endpoint) {
        Some(DirectoryEndpoint::Ldaps(ldaps)) => ldaps.base.as_str(),
        Some(DirectoryEndpoint::Embedded) | None => "DC=corp,DC=example",
    };
    let single_section = |title: &str, note: &str, inputs| vec![FormSection::new(title, note, inputs)];
    let container = if kind.is_windows_domain() { "CN=Users" } else { "OU=Groups" };
    let [groups, ous] = [ObjectKind::Group, ObjectKind::Ou].map(|kind| LookupKind::Objects(kind, None));
    match step {
        SetupStep::Organisation => single_section(
            "Welcome",
            "Create two things in your directory first. One is a service account: an ordinary user with which passquorum resets passwords. The other is a group for the administrators of this site, with you in it. Once you save this page, only this browser can continue.",
            vec![
                EditInput::line(
                    ORGANISATION_FIELD,
                    "Name of your organisation",
                    "Every page shows it.",
                    &config.general.organisation,
                ),
                zone_input(ZONE_FIELD, &config.general),
            ],
        ),
        SetupStep::Domain => single_section("Service account", "", domain_inputs(connection, kind)),
        SetupStep::Users => {
            let scopes = || config.policies.first().into_iter().flat_map(|policy| &policy.scope);
            let hint = |kind: &str, name: &str| {
                format!("Such as {name} or {kind}={name},{base}.")
            };
            let inputs = vec![
                EditInput::lines(
                    OUS_FIELD,
                    "Users in these OUs",
                    &hint("OU", "People"),
                    scopes().flat_map(|scope| &scope.allowed_ous),
                )
                .with_lookup(ous),
                EditInput::lines(
                    GROUPS_FIELD,
                    "Members of these groups",
                    &hint("CN", "Employees"),
                    scopes().flat_map(|scope| &scope.allowed_groups),
                )
                .with_lookup(groups),
                preset_input(config.policies.first().map_or(PolicyPreset::Standard, closest_preset)),
            ];
            single_section(
                "Who may use self-service?",
                "Choose OUs, groups or both. Your choices become a policy: the settings for one set of users. You can change it later.",
                inputs,
            )
        }
        SetupStep::Rights => {
            let account = connection.map(|connection| guess_account_name(ports, connection));
            let mut scopes = config.policies.iter().flat_map(|policy| &policy.scope);
            let reach = if scopes.any(|scope| !scope.allowed_groups.is_empty()) {
                format!("for all users in {base}, because a group's members can be anywhere. To narrow that, go back and choose only OUs")
            } else {
                "only in the OUs that you chose".to_owned()
            };
            vec![rights_section(&account.unwrap_or_default(), kind, &reach)]
        }
        SetupStep::Administrators | SetupStep::Finish => single_section(
            "Who administers passquorum?",
            &format!(
                "Members of these groups sign in with their password and a second factor: an authenticator app or a passkey. {}",
                if config.policies.first().is_some_and(ManagementPolicy::uses_questions) {
                    "They cannot use self-service, because security questions are too weak for their accounts."
                } else {
                    "To reset their own password, they need a passkey or two other methods."
                }
            ),
            vec![
                EditInput::line(
                    ADMINISTRATORS_FIELD,
                    "Administrators group",
                    &format!("Such as SSPR-Admins or CN=SSPR-Admins,{container},{base}."),
                    "",
                )
                .with_lookup(groups),
                EditInput::line(
                    ADMIN_USER_FIELD,
                    "Your own logon name",
                    &format!("You must be in that group. Next you sign in and add your second factor, in this browser and within an hour. {}", passkey_advice(config)),
                    "",
                ),
                EditInput::line(HELPDESK_FIELD, "Helpdesk group", "Optional. Its members are operators: they help users who call. For example, they issue a temporary access code, which works once in place of a lost method.", "").with_lookup(groups),
            ],
        ),
    }
}

/// The set-up usually runs before the load balancer and its certificate exist. Empty without passkeys.
pub(super) fn passkey_advice(config: &RealmConfig) -> String {
    let Some(site) = config.general.factors.sites.first() else { return String::new() };
    format!(
        "Passkeys work only at {site}, with a certificate that the browser trusts. Until that is ready, use an authenticator app."
    )
}

/// Offers the presets by what they do, since their names mean nothing yet.
fn preset_input(selected: PolicyPreset) -> EditInput {
    let options = [
        (PolicyPreset::Standard, "One method (recommended)"),
        (PolicyPreset::Strict, "A passkey, or two other methods"),
        (PolicyPreset::Classic, "Security questions instead (weak)"),
    ];
    let hint = "A method is how users prove who they are: an authenticator app, a passkey (fingerprint, face or PIN on their device) or a recovery code (from a printed list). From home, the first choice needs a passkey or two other methods. The second choice needs that everywhere, and a mail server.";
    EditInput::choice("preset", "What a password reset needs", hint, &selected.to_string(), &options)
}

/// For a visitor who is outside, as their users probably are too.
pub(super) fn networks_section(general: &GeneralSettings, visitor: &Visitor) -> FormSection {
    let address = visitor.source();
    let cause = if visitor.is_behind_proxy() {
        format!(
            "You come through the proxy {address}, which is not in site.trusted_proxies of this node, so you count as outside."
        )
    } else {
        format!("Your address {address} counts as outside.")
    };
    let note = format!("Users register with their password only on the company network. {cause}");
    FormSection::new(
        "Your company network",
        note,
        setting_inputs::inputs("general", NETWORK_SETTINGS, general),
    )
}

fn rights_section(account: &str, kind: DirectoryKind, reach: &str) -> FormSection {
    let (administrator, hint) = if kind.is_windows_domain() {
        ("a domain administrator", "As DOMAIN\\name, with the NetBIOS name of the domain.")
    } else {
        ("an administrator of the directory", BIND_DN_HINT)
    };
    let is_known = !kind.is_windows_domain() || (account.contains('\\') && !account.contains('='));
    let name = if is_known { account } else { "the service account" };
    let note = format!(
        "The script gives {name} the rights that self-service needs. It can then reset passwords {reach}. If the checks above confirm every right, skip the script and continue. Otherwise download it, have {administrator} run it once, and check again."
    );
    let input = EditInput::line(ACCOUNT_FIELD, "Service account", hint, account);
    FormSection::new("Delegate rights to the service account", note, vec![input]).with_advanced(|_| is_known)
}

/// The form of a domain, without the settings that no first day needs.
fn domain_inputs(connection: Option<&DomainConnection>, kind: DirectoryKind) -> Vec<EditInput> {
    let is_needless = |input: &EditInput| {
        ["former_profile_attribute", "push_sites", "passwords_only", "protected_groups", "disabled_filter"]
            .contains(&input.name.as_str())
            && input.initial_value().is_none_or(|value| value.is_empty())
    };
    let all = connection_form::sections(connection).into_iter().flat_map(|section| section.inputs);
    let mut inputs: Vec<_> = all.filter(|input| !is_needless(input)).collect();
    for input in &mut inputs {
        let hint = match (input.name.as_str(), kind.is_windows_domain()) {
            ("alias", true) => {
                "The domain's short name, which users see before a backslash and their user name. Leave empty to use its NetBIOS name."
            }
            ("alias", false) => {
                "The directory's short name, which users see before a backslash and their user name. Leave empty to use the first part of its DNS name."
            }
            ("servers", true) => "One per line: ldaps://host, or dns://domain for all its controllers.",
            ("servers", false) => {
                "One per line, in order of preference: ldaps://host:port, or ldap://host:port for StartTLS."
            }
            ("bind_name", true) => "The service account's logon name, such as svc-sspr.",
            ("bind_name", false) => BIND_DN_HINT,
            ("bind_password", _) => "It is stored encrypted.",
            _ => continue,
        };
        hint.clone_into(&mut input.hint);
    }
    inputs
}

/// Leaves in view only the service account, and the details of the domain that are still missing.
pub(super) fn fold_known_details(section: &mut FormSection, kind: DirectoryKind) {
    let [alias, servers, base, authorities] = ["alias", "servers", "base", CA_CERTS_FIELD].map(|name| {
        let input = section.inputs.iter().find(|input| input.name == name);
        input.and_then(EditInput::initial_value).unwrap_or_default()
    });
    let has_default_alias = !default_alias(&base).is_empty();
    for input in &mut section.inputs {
        input.is_advanced = match input.name.as_str() {
            "bind_name" | "bind_password" => false,
            "alias" => !alias.is_empty() || has_default_alias,
            "servers" | KIND_FIELD => !servers.is_empty(),
            "base" => !base.is_empty(),
            CA_FILE_FIELD => !authorities.is_empty(),
            _ => true,
        };
    }
    if servers.is_empty() {
        "Domain and service account".clone_into(&mut section.title);
    } else {
        let servers = servers.lines().collect::<Vec<_>>().join(", ");
        section.note = format!("passquorum will connect to {kind} at {servers}.");
    }
}

/// The first label of a search base's DNS name. Empty if it has none.
pub(super) fn default_alias(base: &str) -> String {
    let domain = DistinguishedName::parse(base).ok().and_then(|base| base.dns_domain()).unwrap_or_default();
    domain.split('.').next().unwrap_or_default().to_uppercase()
}

/// A guess at the service account's name in the form that the scripts need.
fn guess_account_name(ports: &Ports, connection: &DomainConnection) -> String {
    let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint else { return String::new() };
    match ldaps.bind_name.split_once('@').filter(|_| ldaps.kind.is_windows_domain()) {
        Some((name, _)) => {
            let domain = ports.directories.netbios_name(connection);
            format!("{}\\{name}", domain.as_ref().unwrap_or(&connection.alias))
        }
        None => ldaps.bind_name.clone(),
    }
}

/// Maps the configuration's problems to the inputs of these forms.
pub(super) fn locate_problems(problems: Vec<ConfigProblem>) -> Vec<ConfigProblem> {
    let input = |problem: ConfigProblem| {
        let parts = [
            ("allowed_ous", OUS_FIELD),
            ("allowed_groups", GROUPS_FIELD),
            ("administrators", ADMINISTRATORS_FIELD),
            ("helpdesk", HELPDESK_FIELD),
        ];
        let input = parts.into_iter().find(|(part, _)| problem.field.contains(part));
        ConfigProblem {
            field: input.map_or(problem.field, |(_, input)| input.to_owned()),
            message: problem.message,
        }
    };
    connection_form::locate_problems(problems).into_iter().map(input).collect()
}

//! From a configuration to the texts of a tree. File names come from people's names for things; in a tree they count
//! only as names in a list.

use super::files::{
    AdministratorFile, AdministratorsFile, ConnectionFile, EndpointFile, PasswordFile, PolicyFile, RolesFile,
    TreeAdminRole, TreeFile, WebhooksFile,
};
use super::notation::{self, FileNotation};
use super::off;
use super::{
    BRANDING_FILE, ConfigTree, EMAIL_FILE, FACTORS_FILE, FORMAT_VERSION, LANGUAGES_FILE, PASSWORDS_FILE,
    SerializeTreeError, TREE_FILE, WEBHOOKS_FILE, print,
};
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::attempts::AttemptSettings;
use passquorum_domain::config::factors::StaffSignIn;
use passquorum_domain::config::written::{SafeDefaults, policy_offs, staff_offs};
use passquorum_domain::config::{
    Branding, DirectoryEndpoint, DomainConnection, GeneralSettings, RealmConfig,
};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Safeguards;
use passquorum_domain::webhook::Webhook;
use serde::Serialize;
use serde_json::json;
use std::collections::BTreeSet;

const TREE_COMMENT: &str = "A passquorum configuration. `passquorum config plan` shows what a change here would do.
The lists name the files below connections/ and policies/. The first policy whose scope holds a user serves that user.";
const GENERAL_COMMENT: &str = "General settings, which belong to no single domain or policy.";
const EMAIL_COMMENT: &str = "How the realm sends mail. Passwords are never here: \"kept\" leaves one as it is in the realm; `passquorum mail set`
enters another. A text in [[texts]] overrides the built-in one of its language; add further languages here.";
const WEBHOOKS_COMMENT: &str = "Webhooks, which get the audit's records over HTTP. Secrets are never here: \"kept\" leaves one as it is in the
realm; another is entered on the Admin site. A path may hold a token: \"/(kept)\" leaves it as it is in the realm. `events` are
sign-ins, accounts, lockouts, configuration, nodes, or everything.";
const FACTORS_COMMENT: &str = "The services behind factors, and the sign-in of staff. Secrets are never here: \"kept\" leaves one as it is in the
realm; `passquorum factor set-secret` enters another. Changing the domain of passkeys makes all passkeys useless.";
const PASSWORD_POLICIES_COMMENT: &str = "Password policies in their order, their word lists, and the domains whose controllers enforce them. A user whom
none of them is for gets the rules in password.toml of the policy that serves them.";
const BRANDING_COMMENT: &str = "The branding of the pages. The logo is a PNG, JPEG or SVG picture in base64.";
const LANGUAGES_COMMENT: &str =
    "The offered languages, and your own texts of the sites by language and name, in the syntax of Fluent.";
const ADMINISTRATORS_COMMENT: &str = "Members of these groups may use the Admin site. `role` is full when it is left out, or read-only, auditor,
responder, or policy-administrator with the names of its `policies`.";
const HELPDESK_COMMENT: &str = "Members of these groups may use the Helpdesk site.";
const CONNECTION_COMMENT: &str =
    "A domain that users live in. The service account's password is never here: \"kept\" leaves it as it is in
the realm; `passquorum connection set` enters another.";
const POLICY_COMMENT: &str =
    "Which users this policy serves, which operators help them, and when wrong answers lock a user out.
The list names the files below workflows/.";
const QUESTIONS_COMMENT: &str = "The list of security questions, and the requirements for profiles.";
const PASSWORD_RULES_COMMENT: &str = "Password rules in addition to the domain's.";
const WORKFLOW_COMMENT: &str = "A workflow: its activities in order.";

pub(super) fn serialize_tree(
    config: &RealmConfig,
    defaults: Option<SafeDefaults>,
) -> Result<ConfigTree, SerializeTreeError> {
    let mut writer = TreeWriter { tree: ConfigTree::default(), config, spells_out: defaults.is_some() };
    let connections =
        unique_file_names(config.connections.iter().map(|connection| connection.alias.as_str()));
    let policies = unique_file_names(config.policies.iter().map(|policy| policy.name.as_str()));
    for (name, connection) in connections.iter().zip(&config.connections) {
        let file = connection_file(connection);
        writer.add_file(
            format!("connections/{name}.toml"),
            CONNECTION_COMMENT,
            &notation::CONNECTION_NOTATION,
            &file,
        )?;
    }
    for (name, policy) in policies.iter().zip(&config.policies) {
        writer.add_policy(&format!("policies/{name}"), policy)?;
    }
    let GeneralSettings { email, webhooks, branding, languages, factors, passwords, .. } = &config.general;
    let general = GeneralSettings {
        email: None,
        webhooks: Vec::new(),
        branding: Branding::default(),
        languages: Box::default(),
        factors: Box::default(),
        passwords: Box::default(),
        ..config.general.clone()
    };
    let general = writer.spell_out(&general, |document| {
        off::remove_keys(document, "attempts", &AttemptSettings::PROTECTIONS)
    })?;
    writer.add_file("general.toml".to_owned(), GENERAL_COMMENT, &notation::GENERAL_NOTATION, &general)?;
    if let Some(email) = email {
        writer.add_file(EMAIL_FILE.to_owned(), EMAIL_COMMENT, &notation::EMAIL_NOTATION, email)?;
    }
    if !webhooks.is_empty() {
        let file = WebhooksFile {
            webhooks: webhooks.iter().map(|webhook| Webhook { path: None, ..webhook.clone() }).collect(),
        };
        writer.add_file(WEBHOOKS_FILE.to_owned(), WEBHOOKS_COMMENT, &notation::WEBHOOKS_NOTATION, &file)?;
    }
    if writer.spells_out || !factors.is_default() {
        let file = writer.spell_out(factors, |document| {
            off::add_missing(document, &json!({ "staff": staff_offs() }));
            off::remove_keys(document, "staff", &StaffSignIn::PROTECTIONS);
            let written =
                document.get_mut("issuers").and_then(toml::Value::as_array_mut).into_iter().flatten();
            for (table, issuer) in written.filter_map(toml::Value::as_table_mut).zip(&factors.issuers) {
                if issuer.lacks_assurance() {
                    off::add_missing(table, &json!({ "assurance_values": [] }));
                }
            }
        })?;
        writer.add_file(FACTORS_FILE.to_owned(), FACTORS_COMMENT, &notation::FACTORS_NOTATION, &file)?;
    }
    if !passwords.is_default() {
        writer.add_file(
            PASSWORDS_FILE.to_owned(),
            PASSWORD_POLICIES_COMMENT,
            &notation::PASSWORDS_NOTATION,
            passwords,
        )?;
    }
    if !languages.is_default() {
        writer.add_file(
            LANGUAGES_FILE.to_owned(),
            LANGUAGES_COMMENT,
            &notation::PLAIN_NOTATION,
            languages,
        )?;
    }
    if !branding.is_default() {
        writer.add_file(BRANDING_FILE.to_owned(), BRANDING_COMMENT, &notation::PLAIN_NOTATION, branding)?;
    }
    let groups = config.administrators.iter().map(|group| writer.administrator_entry(group)).collect();
    let administrators = AdministratorsFile { groups };
    writer.add_file(
        "administrators.toml".to_owned(),
        ADMINISTRATORS_COMMENT,
        &notation::PLAIN_NOTATION,
        &administrators,
    )?;
    let helpdesk = RolesFile { groups: config.helpdesk.clone() };
    writer.add_file("helpdesk.toml".to_owned(), HELPDESK_COMMENT, &notation::GROUPS_NOTATION, &helpdesk)?;
    let head = TreeFile { format: FORMAT_VERSION, revision: config.revision, connections, policies };
    writer.add_file(TREE_FILE.to_owned(), TREE_COMMENT, &notation::PLAIN_NOTATION, &head)?;
    Ok(writer.tree)
}

/// One file, with a comment at its head.
pub(super) fn serialize_file(comment: &str, content: &impl Serialize) -> Result<String, SerializeTreeError> {
    Ok(print::format_file(comment, &toml::Table::try_from(content)?))
}

struct TreeWriter<'a> {
    tree: ConfigTree,
    config: &'a RealmConfig,
    /// Whether an absent safeguard would read as on.
    spells_out: bool,
}

impl TreeWriter<'_> {
    fn spell_out(
        &self,
        content: &impl Serialize,
        edit: impl FnOnce(&mut toml::Table),
    ) -> Result<toml::Table, SerializeTreeError> {
        let mut document = toml::Table::try_from(content)?;
        if self.spells_out {
            edit(&mut document);
        }
        Ok(document)
    }

    fn add_file(
        &mut self,
        path: String,
        comment: &str,
        notation: &FileNotation,
        content: &impl Serialize,
    ) -> Result<(), SerializeTreeError> {
        let mut document = toml::Table::try_from(content)?;
        notation.encode(&mut document, |id| {
            let connection =
                self.config.connections.iter().find(|connection| connection.id.to_string() == id);
            // One that is not there keeps its id, which then is no alias either.
            connection.map_or(id, |connection| &connection.alias).to_owned()
        });
        self.tree.0.insert(path, print::format_file(comment, &document));
        Ok(())
    }

    /// One that names a policy which is not there keeps its id, which then is no name either.
    fn administrator_entry(&self, administrators: &AdministratorGroup) -> AdministratorFile {
        let AdministratorGroup { connection, group, role } = administrators;
        let (role, policies) = match role {
            AdminRole::Full => (TreeAdminRole::Full, None),
            AdminRole::ReadOnly => (TreeAdminRole::ReadOnly, None),
            AdminRole::Auditor => (TreeAdminRole::Auditor, None),
            AdminRole::Responder => (TreeAdminRole::Responder, None),
            AdminRole::PolicyAdministrator(policies) => (TreeAdminRole::PolicyAdministrator, Some(policies)),
        };
        let name = |id| self.config.policy(id).map_or_else(|| id.to_string(), |policy| policy.name.clone());
        let alias = self.config.connection(*connection).map(|connection| connection.alias.clone());
        AdministratorFile {
            connection: alias.unwrap_or_else(|| connection.to_string()),
            group: group.clone(),
            role,
            policies: policies.into_iter().flatten().map(|id| name(*id)).collect(),
        }
    }

    fn add_policy(&mut self, folder: &str, policy: &ManagementPolicy) -> Result<(), SerializeTreeError> {
        let workflows = unique_file_names(policy.workflows.iter().map(|workflow| workflow.name.as_str()));
        for (name, workflow) in workflows.iter().zip(&policy.workflows) {
            self.add_file(
                format!("{folder}/workflows/{name}.toml"),
                WORKFLOW_COMMENT,
                &notation::WORKFLOW_NOTATION,
                workflow,
            )?;
        }
        self.add_file(
            format!("{folder}/questions.toml"),
            QUESTIONS_COMMENT,
            &notation::PLAIN_NOTATION,
            &policy.qa,
        )?;
        let rules = PasswordFile { rules: policy.password_rules.clone() };
        self.add_file(
            format!("{folder}/password.toml"),
            PASSWORD_RULES_COMMENT,
            &notation::PLAIN_NOTATION,
            &rules,
        )?;
        let file = PolicyFile {
            id: policy.id,
            name: policy.name.clone(),
            workflows,
            lockout: policy.lockout,
            scope: policy.scope.clone(),
            notices: policy.notices,
            helpdesk: policy.helpdesk.clone(),
            enforcement: policy.enforcement.clone(),
            methods: policy.methods.clone(),
            safeguards: policy.safeguards.clone(),
            first_password: policy.first_password.clone(),
            email: policy.email.clone(),
            connected_systems: policy.connected_systems.clone(),
        };
        let file = self.spell_out(&file, |document| {
            off::add_missing(document, &policy_offs(policy));
            off::remove_keys(document, "safeguards", &Safeguards::PROTECTIONS);
        })?;
        self.add_file(format!("{folder}/policy.toml"), POLICY_COMMENT, &notation::POLICY_NOTATION, &file)
    }
}

fn connection_file(connection: &DomainConnection) -> ConnectionFile {
    ConnectionFile {
        id: connection.id,
        alias: connection.alias.clone(),
        profile_attribute: connection.profile_attribute.clone(),
        former_profile_attribute: connection.former_profile_attribute.clone(),
        endpoint: match &connection.endpoint {
            DirectoryEndpoint::Embedded => EndpointFile::Embedded,
            DirectoryEndpoint::Ldaps(ldaps) => EndpointFile::Ldaps(ldaps.clone()),
        },
    }
}

/// A file name for each thing: its name in small letters, digits and hyphens, with a number where that is taken.
fn unique_file_names<'a>(titles: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut used = BTreeSet::new();
    titles
        .map(|title| {
            let base = file_name(title);
            let numbered = (2_usize..).map(|number| format!("{base}-{number}"));
            let free = std::iter::once(base.clone()).chain(numbered).find(|name| !used.contains(name));
            let name = free.unwrap_or(base);
            used.insert(name.clone());
            name
        })
        .collect()
}

fn file_name(title: &str) -> String {
    const MAX_NAME_LEN: usize = 40;
    let words: Vec<String> = title
        .split(|c: char| !c.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_ascii_lowercase)
        .collect();
    let name: String = words.join("-").chars().take(MAX_NAME_LEN).collect();
    let name = name.trim_end_matches('-');
    if name.is_empty() { "unnamed".to_owned() } else { name.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_names_are_plain_and_never_the_same() {
        let titles =
            ["Forgot My Password", "forgot-my password!", "../..", "Ärzte", "", "forgot my password 2"];
        let expected = [
            "forgot-my-password",
            "forgot-my-password-2",
            "unnamed",
            "rzte",
            "unnamed-2",
            "forgot-my-password-2-2",
        ];
        assert_eq!(unique_file_names(titles.into_iter()), expected);
    }
}

//! From the texts of a tree to a configuration. Each file is read into its type; names are resolved; the whole is
//! checked as every configuration is.

mod passwords;
mod services;

use super::content::deserialize_file;
use super::files::{
    AdministratorFile, AdministratorsFile, ConnectionFile, EndpointFile, PasswordFile, PolicyFile, RolesFile,
    TreeAdminRole, TreeFile,
};
use super::locate::{FileNames, PolicyFileNames, line_of, locate_problem};
use super::notation::{self, FileNotation};
use super::{
    BRANDING_FILE, ConfigTree, EMAIL_FILE, FACTORS_FILE, FORMAT_VERSION, LANGUAGES_FILE, PASSWORDS_FILE,
    ParseTreeError, ParsedTree, TREE_FILE, TreeProblem, WEBHOOKS_FILE,
};
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::config::written::SafeDefaults;
use passquorum_domain::config::{
    Branding, DirectoryEndpoint, DomainConnection, GeneralSettings, LdapsSettings, RealmConfig,
};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::Sealed;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use uuid::Uuid;

const ADMINISTRATORS_FILE: &str = "administrators.toml";

pub(super) fn parse_tree(
    tree: &ConfigTree,
    current: &RealmConfig,
    defaults: Option<SafeDefaults>,
) -> Result<ParsedTree, ParseTreeError> {
    let mut parser = TreeParser::new(tree, current);
    let parsed = parser.read_all();
    parser.report_unlisted_files();
    match parsed {
        Some(ParsedTree { revision, mut config }) if parser.problems.is_empty() => {
            config.general.branding.normalize_help();
            let policies = parser.file_names.policies.iter();
            let policies: Vec<_> =
                policies.map(|names| written_keys(tree, &format!("{}/policy.toml", names.folder))).collect();
            let general = json!({
                "attempts": written_keys(tree, "general.toml").get("attempts"), "factors": written_keys(tree, FACTORS_FILE),
            });
            let written = json!({ "policies": policies, "general": general });
            let mut problems = defaults
                .map_or_else(Vec::new, |defaults| defaults.complete_config(&mut config, &written, current));
            problems.extend(config.problems());
            match current.normalize_config_cas(config) {
                Ok(config) if problems.is_empty() => return Ok(ParsedTree { revision, config }),
                plain => problems.extend(plain.err().into_iter().flatten()),
            }
            let text_of = |file: &str| tree.0.get(file).cloned().unwrap_or_default();
            Err(sorted_error(
                problems.iter().map(|problem| locate_problem(&parser.file_names, problem, text_of)).collect(),
            ))
        }
        _ => Err(sorted_error(parser.problems)),
    }
}

/// Reads one file of settings for factors, with the aliases of the present connections.
pub(super) fn parse_factors_file(
    file: &str,
    text: String,
    current: &RealmConfig,
    defaults: Option<SafeDefaults>,
) -> Result<FactorSettings, ParseTreeError> {
    let tree = ConfigTree([(file.to_owned(), text)].into());
    let mut parser = TreeParser::new(&tree, current);
    parser.aliases =
        current.connections.iter().map(|connection| (connection.alias.clone(), connection.id)).collect();
    let mut factors = parser.read_file(file, "it is there", &notation::FACTORS_NOTATION);
    if let Some((factors, defaults)) = factors.as_mut().zip(defaults) {
        for problem in defaults.complete_factors(factors, &written_keys(&tree, file), current) {
            parser.add_problem(file, None, problem.to_string());
        }
    }
    factors.filter(|_| parser.problems.is_empty()).ok_or_else(|| sorted_error(parser.problems))
}

/// A file as it is written, which shows the keys that it leaves out.
fn written_keys(tree: &ConfigTree, file: &str) -> Value {
    json!(tree.0.get(file).and_then(|text| text.parse::<toml::Table>().ok()))
}

fn sorted_error(mut problems: Vec<TreeProblem>) -> ParseTreeError {
    problems.sort();
    ParseTreeError(problems)
}

struct TreeParser<'a> {
    tree: &'a ConfigTree,
    /// Whose sealed passwords are kept.
    current: &'a RealmConfig,
    visited: BTreeSet<String>,
    /// Where files lie whose list cannot be read.
    skipped_folders: Vec<String>,
    aliases: Vec<(String, ConnectionId)>,
    file_names: FileNames,
    problems: Vec<TreeProblem>,
}

impl<'a> TreeParser<'a> {
    fn new(tree: &'a ConfigTree, current: &'a RealmConfig) -> Self {
        Self {
            tree,
            current,
            visited: BTreeSet::new(),
            skipped_folders: Vec::new(),
            aliases: Vec::new(),
            file_names: FileNames::default(),
            problems: Vec::new(),
        }
    }

    fn add_problem(&mut self, file: &str, line: Option<usize>, message: String) {
        self.problems.push(TreeProblem { file: file.to_owned(), line, message });
    }

    /// Reads one file into its type.
    fn read_plain_file<T: serde::de::DeserializeOwned>(&mut self, path: &str, listed_in: &str) -> Option<T> {
        self.read_file(path, listed_in, &notation::PLAIN_NOTATION)
    }

    /// Reads one file that writes some values in a way of its own.
    fn read_file<T: serde::de::DeserializeOwned>(
        &mut self,
        path: &str,
        listed_in: &str,
        notation: &FileNotation,
    ) -> Option<T> {
        self.visited.insert(path.to_owned());
        let tree = self.tree;
        let Some(text) = tree.0.get(path) else {
            self.add_problem(path, None, format!("the file is missing; {listed_in}"));
            return None;
        };
        let mut errors = Vec::new();
        let resolve_alias = |field: &str, alias: &str| {
            self.resolve_alias(path, field, alias).unwrap_or(ConnectionId(Uuid::nil())).to_string()
        };
        let text = notation.decode(text, resolve_alias, |line, message| errors.push((line, message)));
        for (line, message) in errors {
            self.add_problem(path, Some(line), message);
        }
        let content = deserialize_file(path, &text);
        content.map_err(|problem| self.problems.push(problem)).ok()
    }

    fn read_all(&mut self) -> Option<ParsedTree> {
        const REQUIRED_FILE_HINT: &str = "every exported configuration contains it";
        self.skipped_folders.push(String::new());
        let head: TreeFile = self.read_plain_file(TREE_FILE, REQUIRED_FILE_HINT)?;
        if head.format != FORMAT_VERSION {
            let message = format!(
                "format {} is not known here; this program reads format {FORMAT_VERSION}",
                head.format
            );
            self.add_problem(TREE_FILE, self.field_line(TREE_FILE, "format"), message);
            return None;
        }
        self.skipped_folders.clear();
        let connections = self.read_connections(head.connections);
        let general = self.read_general(REQUIRED_FILE_HINT);
        let email = self.read_email();
        let webhooks = self.read_webhooks();
        let factors = self.read_factors();
        let passwords = self.read_passwords();
        let has_branding = self.tree.0.contains_key(BRANDING_FILE);
        let branding = if has_branding {
            self.read_plain_file(BRANDING_FILE, "it is there")
        } else {
            Some(Branding::default())
        };
        let has_languages = self.tree.0.contains_key(LANGUAGES_FILE);
        let languages = if has_languages {
            self.read_plain_file(LANGUAGES_FILE, "it is there")
        } else {
            Some(Box::default())
        };
        let helpdesk = self.read_helpdesk_groups(REQUIRED_FILE_HINT);
        let policies = self.read_policies(head.policies);
        let administrators = self.read_administrators(&policies, REQUIRED_FILE_HINT);
        Some(ParsedTree {
            revision: head.revision,
            config: RealmConfig {
                revision: head.revision,
                connections,
                policies,
                administrators: administrators?,
                helpdesk: helpdesk?,
                general: GeneralSettings {
                    email: email?.map(Box::new),
                    branding: branding?,
                    languages: languages?,
                    webhooks: webhooks?,
                    factors: Box::new(factors?),
                    passwords: passwords?,
                    ..general?
                },
            },
        })
    }

    fn field_line(&self, file: &str, field: &str) -> Option<usize> {
        line_of(self.tree.0.get(file)?, field)
    }

    /// The names in a list, without those that are there twice.
    fn unique_names(&mut self, file: &str, list: &str, names: Vec<String>) -> Vec<String> {
        let mut seen = BTreeSet::new();
        let mut unique = Vec::with_capacity(names.len());
        for (index, name) in names.into_iter().enumerate() {
            if seen.insert(name.clone()) {
                unique.push(name);
            } else {
                let line = self.field_line(file, &format!("{list}[{index}]"));
                self.add_problem(file, line, format!("{list}: `{name}` is named twice"));
            }
        }
        unique
    }

    fn read_connections(&mut self, listed: Vec<String>) -> Vec<DomainConnection> {
        let names = self.unique_names(TREE_FILE, "connections", listed);
        let mut connections = Vec::with_capacity(names.len());
        for name in &names {
            let path = format!("connections/{name}.toml");
            let listed_in = format!("the list of connections in tree.toml names `{name}`");
            let Some(file) =
                self.read_file::<ConnectionFile>(&path, &listed_in, &notation::CONNECTION_NOTATION)
            else {
                continue;
            };
            self.aliases.push((file.alias.clone(), file.id));
            let endpoint = match file.endpoint {
                EndpointFile::Embedded => DirectoryEndpoint::Embedded,
                EndpointFile::Ldaps(ldaps) => match self.stored_password(file.id) {
                    Some(bind_password) => DirectoryEndpoint::Ldaps(LdapsSettings { bind_password, ..ldaps }),
                    None => {
                        let line = self.field_line(&path, "endpoint.ldaps.bind_password");
                        let (alias, id) = (&file.alias, file.id);
                        let advice = if self
                            .current
                            .connections
                            .iter()
                            .any(|ours| ours.alias.eq_ignore_ascii_case(alias) && ours.id != id)
                        {
                            format!(
                                "its {alias} has another id. From another realm's tree, take parts with `config apply --only`"
                            )
                        } else {
                            format!(
                                "add it with `passquorum connection set --id {id} --domain {alias} --server URL …`, then try again"
                            )
                        };
                        let message = format!(
                            "bind_password: the realm keeps no password for the connection {id}; {advice}"
                        );
                        self.add_problem(&path, line, message);
                        continue;
                    }
                },
            };
            connections.push(DomainConnection {
                id: file.id,
                alias: file.alias,
                endpoint,
                profile_attribute: file.profile_attribute,
                former_profile_attribute: file.former_profile_attribute,
            });
        }
        self.file_names.connections = names;
        connections
    }

    fn stored_password(&self, id: ConnectionId) -> Option<Sealed> {
        match &self.current.connection(id)?.endpoint {
            DirectoryEndpoint::Ldaps(ldaps) => Some(ldaps.bind_password.clone()),
            DirectoryEndpoint::Embedded => None,
        }
    }

    /// The connection that people call so.
    fn resolve_alias(&mut self, file: &str, field: &str, alias: &str) -> Option<ConnectionId> {
        let found =
            passquorum_text::find_by_name(&self.aliases, |(known, _)| known, alias).map(|(_, id)| *id);
        // A connection whose file cannot be read may be the one that is meant.
        let all_read = !self.problems.iter().any(|problem| problem.file.starts_with("connections/"));
        if found.is_none() && all_read {
            let known: Vec<_> = self.aliases.iter().map(|(alias, _)| format!("`{alias}`")).collect();
            let known = if known.is_empty() { "there is none".to_owned() } else { known.join(", ") };
            let message = format!(
                "{field}: no connection has the alias `{alias}`; expected one of the aliases: {known}"
            );
            self.add_problem(file, self.field_line(file, field), message);
        }
        found
    }

    fn read_general(&mut self, missing_hint: &str) -> Option<GeneralSettings> {
        const GENERAL_FILE: &str = "general.toml";
        for (field, file) in [
            ("mail", EMAIL_FILE),
            ("looks", BRANDING_FILE),
            ("languages", LANGUAGES_FILE),
            ("webhooks", WEBHOOKS_FILE),
            ("factors", FACTORS_FILE),
            ("passwords", PASSWORDS_FILE),
        ] {
            if let Some(line) = self.field_line(GENERAL_FILE, field) {
                self.add_problem(
                    GENERAL_FILE,
                    Some(line),
                    format!("{field}: write this into a file of its own, {file}"),
                );
            }
        }
        let mut general: GeneralSettings =
            self.read_file(GENERAL_FILE, missing_hint, &notation::GENERAL_NOTATION)?;
        if let Some(database) = &mut general.history.database {
            const PASSWORD_FIELD: &str = "history.database.password";
            let Some(stored) = self.current.general.history.stored_password(database).cloned() else {
                let message = format!(
                    "{PASSWORD_FIELD}: the realm keeps no password for this server and user; enter it with `passquorum history \
                     move`, then export again"
                );
                self.add_problem(GENERAL_FILE, self.field_line(GENERAL_FILE, PASSWORD_FIELD), message);
                return None;
            };
            database.password = stored;
        }
        Some(general)
    }

    fn read_helpdesk_groups(&mut self, missing_hint: &str) -> Option<Vec<RoleScope>> {
        const HELPDESK_FILE: &str = "helpdesk.toml";
        let file: RolesFile = self.read_file(HELPDESK_FILE, missing_hint, &notation::GROUPS_NOTATION)?;
        Some(file.groups)
    }

    fn read_administrators(
        &mut self,
        policies: &[ManagementPolicy],
        missing_hint: &str,
    ) -> Option<Vec<AdministratorGroup>> {
        let file: AdministratorsFile = self.read_plain_file(ADMINISTRATORS_FILE, missing_hint)?;
        let mut groups = Vec::with_capacity(file.groups.len());
        for (index, file) in file.groups.into_iter().enumerate() {
            let prefix = format!("groups[{index}]");
            let role = self.resolve_admin_role(&prefix, &file, policies);
            let connection =
                self.resolve_alias(ADMINISTRATORS_FILE, &format!("{prefix}.connection"), &file.connection);
            if let (Some(connection), Some(role)) = (connection, role) {
                groups.push(AdministratorGroup { connection, group: file.group, role });
            }
        }
        Some(groups)
    }

    fn resolve_admin_role(
        &mut self,
        prefix: &str,
        file: &AdministratorFile,
        policies: &[ManagementPolicy],
    ) -> Option<AdminRole> {
        let field = format!("{prefix}.policies");
        let role = match file.role {
            TreeAdminRole::PolicyAdministrator => {
                let mut ids = BTreeSet::new();
                for name in &file.policies {
                    let found = policies.iter().find(|policy| policy.name == *name);
                    // A policy whose files cannot be read may be the one that is meant.
                    if found.is_none()
                        && !self.problems.iter().any(|problem| problem.file.starts_with("policies/"))
                    {
                        let message = format!("{field}: no policy has the name `{name}`");
                        self.add_problem(
                            ADMINISTRATORS_FILE,
                            self.field_line(ADMINISTRATORS_FILE, &field),
                            message,
                        );
                    }
                    ids.insert(found?.id);
                }
                return Some(AdminRole::PolicyAdministrator(ids));
            }
            TreeAdminRole::Full => AdminRole::Full,
            TreeAdminRole::ReadOnly => AdminRole::ReadOnly,
            TreeAdminRole::Auditor => AdminRole::Auditor,
            TreeAdminRole::Responder => AdminRole::Responder,
        };
        if !file.policies.is_empty() {
            let message = format!("{field}: only the role policy-administrator names policies");
            self.add_problem(ADMINISTRATORS_FILE, self.field_line(ADMINISTRATORS_FILE, &field), message);
        }
        Some(role)
    }

    fn read_policies(&mut self, listed: Vec<String>) -> Vec<ManagementPolicy> {
        let names = self.unique_names(TREE_FILE, "policies", listed);
        names.iter().filter_map(|name| self.read_policy(name)).collect()
    }

    fn read_policy(&mut self, name: &str) -> Option<ManagementPolicy> {
        let folder = format!("policies/{name}");
        let missing_hint = format!("the list of policies in tree.toml names `{name}`");
        let path = format!("{folder}/policy.toml");
        let file: Option<PolicyFile> = self.read_file(&path, &missing_hint, &notation::POLICY_NOTATION);
        let qa: Option<QaPolicy> = self.read_plain_file(&format!("{folder}/questions.toml"), &missing_hint);
        let rules: Option<PasswordFile> =
            self.read_plain_file(&format!("{folder}/password.toml"), &missing_hint);
        let Some(file) = file else {
            self.skipped_folders.push(format!("{folder}/workflows/"));
            return None;
        };
        let names = self.unique_names(&path, "workflows", file.workflows);
        let mut workflows = Vec::with_capacity(names.len());
        for name in &names {
            let listed_in = format!("the list of workflows in {path} names `{name}`");
            let workflow: Option<Workflow> = self.read_file(
                &format!("{folder}/workflows/{name}.toml"),
                &listed_in,
                &notation::WORKFLOW_NOTATION,
            );
            workflows.extend(workflow);
        }
        self.file_names.policies.push(PolicyFileNames { folder, workflows: names });
        Some(ManagementPolicy {
            id: file.id,
            name: file.name,
            scope: file.scope,
            qa: qa?,
            lockout: file.lockout,
            password_rules: rules?.rules,
            workflows,
            notices: file.notices,
            helpdesk: file.helpdesk,
            enforcement: file.enforcement,
            methods: file.methods,
            safeguards: file.safeguards,
            first_password: file.first_password,
            email: file.email,
            connected_systems: file.connected_systems,
        })
    }

    /// Files that no list names: somebody forgot to, or took a name out and left the file.
    fn report_unlisted_files(&mut self) {
        let is_unlisted = |path: &String| {
            !self.visited.contains(path)
                && !self.skipped_folders.iter().any(|folder| path.starts_with(folder))
        };
        let unlisted: Vec<String> = self.tree.0.keys().filter(|path| is_unlisted(path)).cloned().collect();
        for path in unlisted {
            let message = "no list names this file; add it to tree.toml (or a workflow in its policy.toml), or \
                           remove it";
            self.add_problem(&path, None, message.to_owned());
        }
    }
}

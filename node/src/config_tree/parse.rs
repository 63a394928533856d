//! From the texts of a tree to a configuration. Each file is read into its type; names are resolved; the whole is
//! checked as every configuration is.

mod passwords;

use super::content::content;
use super::files::{
    AdministratorFile, AdministratorsFile, ConnectionFile, EndpointFile, PasswordFile, PolicyFile, RolesFile,
    TreeAdminRole, TreeFile, WebhooksFile,
};
use super::locate::{FileNames, PolicyFileNames, line_of, located};
use super::notation::{self, FileNotation};
use super::{
    BRANDING_FILE, ConfigTree, EMAIL_FILE, FACTORS_FILE, FORMAT_VERSION, LANGUAGES_FILE, PASSWORDS_FILE,
    ParseTreeError, ParsedTree, TREE_FILE, TreeProblem, WEBHOOKS_FILE,
};
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::config::{
    Branding, DirectoryEndpoint, DomainConnection, GeneralSettings, LdapsSettings, RealmConfig,
};
use passquorum_domain::email::{EmailSettings, SmtpServer};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::webhook::Webhook;
use passquorum_sites_engine::configuration::service_secrets::holders;
use std::collections::BTreeSet;
use uuid::Uuid;

const ADMINISTRATORS_FILE: &str = "administrators.toml";

pub(super) fn tree(tree: &ConfigTree, present: &RealmConfig) -> Result<ParsedTree, ParseTreeError> {
    let mut reader = TreeParser::new(tree, present);
    let described = reader.all();
    reader.unread();
    match described {
        Some(ParsedTree { revision, config }) if reader.problems.is_empty() => {
            let mut problems = config.problems();
            match present.plain_successor(config) {
                Ok(config) if problems.is_empty() => return Ok(ParsedTree { revision, config }),
                plain => problems.extend(plain.err().into_iter().flatten()),
            }
            let text_of = |file: &str| tree.0.get(file).cloned().unwrap_or_default();
            Err(sorted(problems.iter().map(|problem| located(&reader.places, problem, text_of)).collect()))
        }
        _ => Err(sorted(reader.problems)),
    }
}

/// Reads one file of settings for factors, with the aliases of the present connections.
pub(super) fn factors_alone(
    file: &str,
    text: String,
    present: &RealmConfig,
) -> Result<FactorSettings, ParseTreeError> {
    let tree = ConfigTree([(file.to_owned(), text)].into());
    let mut reader = TreeParser::new(&tree, present);
    reader.aliases = present.connections.iter().map(|one| (one.alias.clone(), one.id)).collect();
    let factors = reader.noted(file, "it is there", &notation::FACTORS_NOTATION);
    factors.filter(|_| reader.problems.is_empty()).ok_or_else(|| sorted(reader.problems))
}

fn sorted(mut problems: Vec<TreeProblem>) -> ParseTreeError {
    problems.sort();
    ParseTreeError(problems)
}

struct TreeParser<'a> {
    tree: &'a ConfigTree,
    /// Whose sealed passwords are kept.
    present: &'a RealmConfig,
    read: BTreeSet<String>,
    /// Where files lie whose list cannot be read.
    unknown: Vec<String>,
    aliases: Vec<(String, ConnectionId)>,
    places: FileNames,
    problems: Vec<TreeProblem>,
}

impl<'a> TreeParser<'a> {
    fn new(tree: &'a ConfigTree, present: &'a RealmConfig) -> Self {
        Self {
            tree,
            present,
            read: BTreeSet::new(),
            unknown: Vec::new(),
            aliases: Vec::new(),
            places: FileNames::default(),
            problems: Vec::new(),
        }
    }

    fn refuse(&mut self, file: &str, line: Option<usize>, message: String) {
        self.problems.push(TreeProblem { file: file.to_owned(), line, message });
    }

    /// Reads one file into its type.
    fn file<T: serde::de::DeserializeOwned>(&mut self, path: &str, listed_in: &str) -> Option<T> {
        self.noted(path, listed_in, &notation::PLAIN_NOTATION)
    }

    /// Reads one file that writes some values in a way of its own.
    fn noted<T: serde::de::DeserializeOwned>(
        &mut self,
        path: &str,
        listed_in: &str,
        form: &FileNotation,
    ) -> Option<T> {
        self.read.insert(path.to_owned());
        let tree = self.tree;
        let Some(text) = tree.0.get(path) else {
            self.refuse(path, None, format!("the file is missing; {listed_in}"));
            return None;
        };
        let mut refused = Vec::new();
        let meant = |field: &str, alias: &str| {
            self.connection(path, field, alias).unwrap_or(ConnectionId(Uuid::nil())).to_string()
        };
        let text = form.read(text, meant, |line, message| refused.push((line, message)));
        for (line, message) in refused {
            self.refuse(path, Some(line), message);
        }
        let content = content(path, &text);
        content.map_err(|problem| self.problems.push(problem)).ok()
    }

    fn all(&mut self) -> Option<ParsedTree> {
        const REQUIRED_FILE_HINT: &str = "every exported configuration contains it";
        self.unknown.push(String::new());
        let head: TreeFile = self.file(TREE_FILE, REQUIRED_FILE_HINT)?;
        if head.format != FORMAT_VERSION {
            let message = format!(
                "format {} is not known here; this program reads format {FORMAT_VERSION}",
                head.format
            );
            self.refuse(TREE_FILE, self.line(TREE_FILE, "format"), message);
            return None;
        }
        self.unknown.clear();
        let connections = self.connections(head.connections);
        let general = self.general(REQUIRED_FILE_HINT);
        let mail = self.mail();
        let webhooks = self.webhooks();
        let factors = self.factors();
        let passwords = self.passwords();
        let has_looks = self.tree.0.contains_key(BRANDING_FILE);
        let looks =
            if has_looks { self.file(BRANDING_FILE, "it is there") } else { Some(Branding::default()) };
        let has_languages = self.tree.0.contains_key(LANGUAGES_FILE);
        let languages =
            if has_languages { self.file(LANGUAGES_FILE, "it is there") } else { Some(Box::default()) };
        let helpdesk = self.operators(REQUIRED_FILE_HINT);
        let policies = self.policies(head.policies);
        let administrators = self.administrators(&policies, REQUIRED_FILE_HINT);
        Some(ParsedTree {
            revision: head.revision,
            config: RealmConfig {
                revision: head.revision,
                connections,
                policies,
                administrators: administrators?,
                helpdesk: helpdesk?,
                general: GeneralSettings {
                    mail: mail?.map(Box::new),
                    looks: looks?,
                    languages: languages?,
                    webhooks: webhooks?,
                    factors: Box::new(factors?),
                    passwords: passwords?,
                    ..general?
                },
            },
        })
    }

    fn line(&self, file: &str, field: &str) -> Option<usize> {
        line_of(self.tree.0.get(file)?, field)
    }

    /// The names in a list, without those that are there twice.
    fn names(&mut self, file: &str, list: &str, names: Vec<String>) -> Vec<String> {
        let mut seen = BTreeSet::new();
        let mut kept = Vec::with_capacity(names.len());
        for (index, name) in names.into_iter().enumerate() {
            if seen.insert(name.clone()) {
                kept.push(name);
            } else {
                let line = self.line(file, &format!("{list}[{index}]"));
                self.refuse(file, line, format!("{list}: `{name}` is named twice"));
            }
        }
        kept
    }

    fn connections(&mut self, listed: Vec<String>) -> Vec<DomainConnection> {
        let names = self.names(TREE_FILE, "connections", listed);
        let mut connections = Vec::with_capacity(names.len());
        for name in &names {
            let path = format!("connections/{name}.toml");
            let listed_in = format!("the list of connections in tree.toml names `{name}`");
            let Some(file) = self.noted::<ConnectionFile>(&path, &listed_in, &notation::CONNECTION_NOTATION)
            else {
                continue;
            };
            self.aliases.push((file.alias.clone(), file.id));
            let endpoint = match file.endpoint {
                EndpointFile::Embedded => DirectoryEndpoint::Embedded,
                EndpointFile::Ldaps(ldaps) => match self.kept_password(file.id) {
                    Some(bind_password) => DirectoryEndpoint::Ldaps(LdapsSettings { bind_password, ..ldaps }),
                    None => {
                        let line = self.line(&path, "endpoint.ldaps.bind_password");
                        let message = format!(
                            "bind_password: the realm keeps no password for the connection {}; enter the connection \
                             with `passquorum connection set --id {}`, then export again",
                            file.id, file.id
                        );
                        self.refuse(&path, line, message);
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
        self.places.connections = names;
        connections
    }

    /// The mail settings, or that there are none; nothing when they cannot be read.
    fn mail(&mut self) -> Option<Option<EmailSettings>> {
        if !self.tree.0.contains_key(EMAIL_FILE) {
            return Some(None);
        }
        let mut mail: EmailSettings = self.noted(EMAIL_FILE, "it is there", &notation::EMAIL_NOTATION)?;
        let kept = self.present.general.mail.as_ref().map(|kept| kept.servers.as_slice()).unwrap_or_default();
        for (index, server) in mail.servers.iter_mut().enumerate() {
            let Some(login) = &mut server.login else { continue };
            match SmtpServer::kept_password(kept, &server.host, &login.user, login.oauth.as_ref()) {
                Some(password) => login.password = password.clone(),
                None => {
                    let field = format!("servers[{index}].login.password");
                    let message = format!(
                        "{field}: the realm keeps no password for the account {} at {}; enter it with \
                         `passquorum mail set`, then export again",
                        login.user, server.host
                    );
                    self.refuse(EMAIL_FILE, self.line(EMAIL_FILE, &field), message);
                }
            }
        }
        Some(Some(mail))
    }

    /// The webhooks; nothing when they cannot be read.
    fn webhooks(&mut self) -> Option<Vec<Webhook>> {
        if !self.tree.0.contains_key(WEBHOOKS_FILE) {
            return Some(Vec::new());
        }
        let WebhooksFile { webhooks: files } =
            self.noted(WEBHOOKS_FILE, "it is there", &notation::WEBHOOKS_NOTATION)?;
        let mut webhooks = Vec::with_capacity(files.len());
        for (index, file) in files.into_iter().enumerate() {
            let id = file.id;
            let kept = &self.present.general.webhooks;
            let Some(url) = Webhook::meant_url(kept, id, &file.url) else {
                let field = format!("webhooks[{index}].url");
                let message = format!("{field}: {}", Webhook::NO_STORED_URL_MESSAGE);
                self.refuse(WEBHOOKS_FILE, self.line(WEBHOOKS_FILE, &field), message);
                continue;
            };
            let mut webhook = Webhook { url, ..file };
            if !webhook.adopt_secrets(kept) {
                let Webhook { name, url, .. } = &webhook;
                let lacks =
                    if Webhook::kept_secret(kept, id, url).is_none() { "secret" } else { "credential" };
                let field = format!("webhooks[{index}].{lacks}");
                let message = format!(
                    "{field}: the realm keeps no {lacks} for the webhook {name} at {}; enter it on the Admin site or by \
                     PUT /api/v1/webhooks/{id}, then export again",
                    url.host()
                );
                self.refuse(WEBHOOKS_FILE, self.line(WEBHOOKS_FILE, &field), message);
                continue;
            }
            webhooks.push(webhook);
        }
        Some(webhooks)
    }

    /// The settings for factors; nothing when they cannot be read.
    fn factors(&mut self) -> Option<FactorSettings> {
        if !self.tree.0.contains_key(FACTORS_FILE) {
            return Some(FactorSettings::default());
        }
        let mut factors = self.noted(FACTORS_FILE, "it is there", &notation::FACTORS_NOTATION)?;
        for (field, mut holder) in holders(&mut factors).filter(|(_, holder)| holder.secret().is_some()) {
            let kept = holder.kept(&self.present.general.factors);
            if kept.is_none() {
                let message = format!(
                    "{field}: the realm keeps no secret for this server; enter it with `passquorum factors set-secret {} \
                     --from {FACTORS_FILE}`, then export again",
                    holder.name()
                );
                self.refuse(FACTORS_FILE, self.line(FACTORS_FILE, &field), message);
            }
            holder.set(kept);
        }
        Some(factors)
    }

    fn kept_password(&self, id: ConnectionId) -> Option<Sealed> {
        match &self.present.connection(id)?.endpoint {
            DirectoryEndpoint::Ldaps(ldaps) => Some(ldaps.bind_password.clone()),
            DirectoryEndpoint::Embedded => None,
        }
    }

    /// The connection that people call so.
    fn connection(&mut self, file: &str, field: &str, alias: &str) -> Option<ConnectionId> {
        let found = passquorum_text::named(&self.aliases, |(known, _)| known, alias).map(|(_, id)| *id);
        // A connection whose file cannot be read may be the one that is meant.
        let all_read = !self.problems.iter().any(|problem| problem.file.starts_with("connections/"));
        if found.is_none() && all_read {
            let known: Vec<_> = self.aliases.iter().map(|(alias, _)| format!("`{alias}`")).collect();
            let known = if known.is_empty() { "there is none".to_owned() } else { known.join(", ") };
            let message = format!(
                "{field}: no connection has the alias `{alias}`; expected one of the aliases: {known}"
            );
            self.refuse(file, self.line(file, field), message);
        }
        found
    }

    fn general(&mut self, needed: &str) -> Option<GeneralSettings> {
        const GENERAL_FILE: &str = "general.toml";
        for (field, file) in [
            ("mail", EMAIL_FILE),
            ("looks", BRANDING_FILE),
            ("languages", LANGUAGES_FILE),
            ("webhooks", WEBHOOKS_FILE),
            ("factors", FACTORS_FILE),
            ("passwords", PASSWORDS_FILE),
        ] {
            if let Some(line) = self.line(GENERAL_FILE, field) {
                self.refuse(
                    GENERAL_FILE,
                    Some(line),
                    format!("{field}: write this into a file of its own, {file}"),
                );
            }
        }
        let mut general: GeneralSettings = self.noted(GENERAL_FILE, needed, &notation::GENERAL_NOTATION)?;
        if let Some(database) = &mut general.history.database {
            const PASSWORD_FIELD: &str = "history.database.password";
            let Some(kept) = self.present.general.history.kept_password(database).cloned() else {
                let message = format!(
                    "{PASSWORD_FIELD}: the realm keeps no password for this server and user; enter it with `passquorum history \
                     move`, then export again"
                );
                self.refuse(GENERAL_FILE, self.line(GENERAL_FILE, PASSWORD_FIELD), message);
                return None;
            };
            database.password = kept;
        }
        Some(general)
    }

    fn operators(&mut self, needed: &str) -> Option<Vec<RoleScope>> {
        const HELPDESK_FILE: &str = "helpdesk.toml";
        let file: RolesFile = self.noted(HELPDESK_FILE, needed, &notation::GROUPS_NOTATION)?;
        Some(file.groups)
    }

    fn administrators(
        &mut self,
        policies: &[ManagementPolicy],
        needed: &str,
    ) -> Option<Vec<AdministratorGroup>> {
        let file: AdministratorsFile = self.file(ADMINISTRATORS_FILE, needed)?;
        let mut groups = Vec::with_capacity(file.groups.len());
        for (index, file) in file.groups.into_iter().enumerate() {
            let at = format!("groups[{index}]");
            let role = self.admin_role(&at, &file, policies);
            let connection =
                self.connection(ADMINISTRATORS_FILE, &format!("{at}.connection"), &file.connection);
            if let (Some(connection), Some(role)) = (connection, role) {
                groups.push(AdministratorGroup { connection, group: file.group, role });
            }
        }
        Some(groups)
    }

    fn admin_role(
        &mut self,
        at: &str,
        file: &AdministratorFile,
        policies: &[ManagementPolicy],
    ) -> Option<AdminRole> {
        let field = format!("{at}.policies");
        let role = match file.role {
            TreeAdminRole::PolicyAdministrator => {
                let mut named = BTreeSet::new();
                for name in &file.policies {
                    let found = policies.iter().find(|policy| policy.name == *name);
                    // A policy whose files cannot be read may be the one that is meant.
                    if found.is_none() && !self.problems.iter().any(|one| one.file.starts_with("policies/")) {
                        let message = format!("{field}: no policy has the name `{name}`");
                        self.refuse(ADMINISTRATORS_FILE, self.line(ADMINISTRATORS_FILE, &field), message);
                    }
                    named.insert(found?.id);
                }
                return Some(AdminRole::PolicyAdministrator(named));
            }
            TreeAdminRole::Full => AdminRole::Full,
            TreeAdminRole::ReadOnly => AdminRole::ReadOnly,
            TreeAdminRole::Auditor => AdminRole::Auditor,
            TreeAdminRole::Responder => AdminRole::Responder,
        };
        if !file.policies.is_empty() {
            let message = format!("{field}: only the role policy-administrator names policies");
            self.refuse(ADMINISTRATORS_FILE, self.line(ADMINISTRATORS_FILE, &field), message);
        }
        Some(role)
    }

    fn policies(&mut self, listed: Vec<String>) -> Vec<ManagementPolicy> {
        let names = self.names(TREE_FILE, "policies", listed);
        names.iter().filter_map(|name| self.policy(name)).collect()
    }

    fn policy(&mut self, name: &str) -> Option<ManagementPolicy> {
        let folder = format!("policies/{name}");
        let needed = format!("the list of policies in tree.toml names `{name}`");
        let path = format!("{folder}/policy.toml");
        let file: Option<PolicyFile> = self.noted(&path, &needed, &notation::POLICY_NOTATION);
        let qa: Option<QaPolicy> = self.file(&format!("{folder}/questions.toml"), &needed);
        let rules: Option<PasswordFile> = self.file(&format!("{folder}/password.toml"), &needed);
        let Some(file) = file else {
            self.unknown.push(format!("{folder}/workflows/"));
            return None;
        };
        let names = self.names(&path, "workflows", file.workflows);
        let mut workflows = Vec::with_capacity(names.len());
        for name in &names {
            let listed_in = format!("the list of workflows in {path} names `{name}`");
            let workflow: Option<Workflow> = self.noted(
                &format!("{folder}/workflows/{name}.toml"),
                &listed_in,
                &notation::WORKFLOW_NOTATION,
            );
            workflows.extend(workflow);
        }
        self.places.policies.push(PolicyFileNames { folder, workflows: names });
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
            connected_systems: file.connected_systems,
        })
    }

    /// Files that no list names: somebody forgot to, or took a name out and left the file.
    fn unread(&mut self) {
        let is_lost = |path: &String| {
            !self.read.contains(path) && !self.unknown.iter().any(|folder| path.starts_with(folder))
        };
        let lost: Vec<String> = self.tree.0.keys().filter(|path| is_lost(path)).cloned().collect();
        for path in lost {
            let message = "no list names this file; name it in tree.toml (or a workflow in its policy.toml), or \
                           remove it";
            self.refuse(&path, None, message.to_owned());
        }
    }
}

//! `list` and `show` for the objects of the configuration. They are read from its tree of files, which has aliases
//! instead of ids, times with units and no secrets.

use super::show::find_one;
use super::table::format_table;
use super::{CliError, data_dir, eprint_line, escape_controls, print_line};
use crate::cli::args::{ObjectArgs, OutputArgs};
use crate::cli::client::LocalClient;
use crate::config_tree::{self, ConfigTree};
use passquorum_domain::config::RealmConfig;
use serde::Serialize;
use std::collections::BTreeMap;
use std::iter::once;
use toml::{Table, Value};

#[derive(Clone, Copy)]
pub(super) enum ObjectKind {
    Connection,
    Policy,
    Workflow,
    PasswordPolicy,
    ConnectedSystem,
    FactorService,
    StaffGroup,
    Webhook,
}

#[derive(Serialize)]
struct NamedObject {
    name: String,
    settings: Value,
}

impl NamedObject {
    fn new(prefix: &str, name_key: &str, settings: Value) -> Self {
        Self { name: format!("{prefix}{}", text_at(&settings, name_key)), settings }
    }
}

impl ObjectKind {
    fn command(self) -> &'static str {
        match self {
            Self::Connection => "connection",
            Self::Policy => "policy",
            Self::Workflow => "policy workflow",
            Self::PasswordPolicy => "password",
            Self::ConnectedSystem => "password connected-system",
            Self::FactorService => "factor",
            Self::StaffGroup => "access",
            Self::Webhook => "config webhook",
        }
    }

    /// The heading and path of each column after the name.
    fn columns(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::Connection => {
                &[("SERVERS", "endpoint.ldaps.servers"), ("ACCESS ACCOUNT", "endpoint.ldaps.bind_name")]
            }
            Self::Policy => &[
                ("DOMAINS", "scope.connection"),
                ("OUS", "scope.allowed_ous"),
                ("GROUPS", "scope.allowed_groups"),
                ("DENIED OUS", "scope.denied_ous"),
                ("DENIED GROUPS", "scope.denied_groups"),
            ],
            Self::Workflow => &[("ENABLED", "enabled")],
            Self::PasswordPolicy => &[("MODE", "mode"), ("DOMAINS", "scope.connection")],
            Self::ConnectedSystem | Self::FactorService => &[("LABEL", "label")],
            Self::StaffGroup => &[("DOMAIN", "connection"), ("ROLE", "role"), ("POLICIES", "policies")],
            Self::Webhook => &[("ADDRESS", "url"), ("EVENTS", "events")],
        }
    }

    fn read(self, tree: &ConfigTree) -> Result<Vec<NamedObject>, CliError> {
        let mut objects = Vec::new();
        match self {
            Self::Connection => {
                for name in texts_at(&read_file(tree, "tree")?, "connections") {
                    objects.push(NamedObject::new(
                        "",
                        "alias",
                        read_file(tree, &format!("connections/{name}"))?,
                    ));
                }
            }
            Self::Policy => objects.extend(read_policies(tree)?.into_iter().map(|(_, policy)| policy)),
            Self::Workflow => {
                for (folder, policy) in read_policies(tree)? {
                    for name in texts_at(&policy.settings, "workflows") {
                        let settings = read_file(tree, &format!("{folder}/workflows/{name}"))?;
                        objects.push(NamedObject::new(&format!("{}/", policy.name), "name", settings));
                    }
                }
            }
            Self::PasswordPolicy => {
                objects.extend(objects_at(&read_file(tree, "passwords")?, "policies", "", "name"));
            }
            Self::ConnectedSystem => {
                objects.extend(objects_at(&read_file(tree, "passwords")?, "connected_systems", "", "name"));
            }
            Self::Webhook => {
                objects.extend(objects_at(&read_file(tree, "webhooks")?, "webhooks", "", "name"));
                // A tree has the placeholder of a secret even for syslog, which uses none.
                let syslog = objects
                    .iter_mut()
                    .filter(|object| text_at(&object.settings, "url").starts_with("syslog"));
                for settings in syslog.filter_map(|object| object.settings.as_table_mut()) {
                    settings.retain(|key, _| key != "secret");
                }
            }
            Self::FactorService => {
                let file = read_file(tree, "factors")?;
                objects.extend(objects_at(&file, "radius.servers", "radius:", "address"));
                objects.extend(objects_at(&file, "providers", "provider:", "name"));
                objects.extend(objects_at(&file, "issuers", "identity:", "name"));
            }
            Self::StaffGroup => {
                objects.extend(staff_groups(&read_file(tree, "administrators")?, "groups", "full", None));
                objects.extend(staff_groups(&read_file(tree, "helpdesk")?, "groups", "helpdesk", None));
                for (_, NamedObject { name, settings }) in read_policies(tree)? {
                    objects.extend(staff_groups(&settings, "helpdesk.groups", "helpdesk", Some(&name)));
                }
            }
        }
        Ok(objects)
    }

    async fn fetch(self, output: &OutputArgs) -> Result<Vec<NamedObject>, CliError> {
        let client = LocalClient::new(data_dir(&output.local.dir)?);
        let config: RealmConfig = client.get("/api/v1/config").await?;
        let defaults = super::safe_defaults::fetch(&client).await?;
        self.read(&ConfigTree::from_config(&config.without_webhook_paths(), defaults)?)
    }

    pub(super) async fn list(self, output: &OutputArgs) -> Result<(), CliError> {
        let objects = self.fetch(output).await?;
        if output.json {
            return print_line(&serde_json::to_string(&objects)?);
        }
        if objects.is_empty() {
            return print_line("the realm has none yet; add one on the Admin site");
        }
        let headings = once("NAME").chain(self.columns().iter().map(|(heading, _)| *heading));
        let mut rows: Vec<Vec<String>> = vec![headings.map(str::to_owned).collect()];
        for NamedObject { name, settings } in objects {
            let cells = once(name).chain(self.columns().iter().map(|(_, path)| text_at(&settings, path)));
            rows.push(cells.map(|cell| escape_controls(if cell.is_empty() { "-" } else { &cell })).collect());
        }
        let table = format_table(&rows);
        print_line(&table)?;
        print_renames(output, &table).await
    }

    pub(super) async fn show(self, args: &ObjectArgs) -> Result<(), CliError> {
        let objects = self.fetch(&args.output).await?;
        let id_and_name = |object: &NamedObject| [text_at(&object.settings, "id"), object.name.clone()];
        let object = find_one(&objects, id_and_name, &args.name, &format!("{} list", self.command()))?;
        if args.output.json {
            return print_line(&serde_json::to_string(object)?);
        }
        let text = config_tree::to_text("", &object.settings)?;
        text.lines().try_for_each(|line| print_line(&escape_controls(line)))?;
        print_renames(&args.output, &text).await
    }
}

/// Writes to standard error, so that scripts read the same output.
async fn print_renames(output: &OutputArgs, shown: &str) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let renames: BTreeMap<String, String> = client.get("/api/v1/directory/renames").await.unwrap_or_default();
    for (name, present) in renames.iter().filter(|(name, _)| shown.contains(name.as_str())) {
        eprint_line(&escape_controls(&format!("{name} is now {present}.")));
    }
    Ok(())
}

/// A tree leaves out a file that would be empty.
fn read_file(tree: &ConfigTree, stem: &str) -> Result<Value, CliError> {
    let text = tree.0.get(&format!("{stem}.toml")).map_or("", String::as_str);
    Ok(Value::Table(text.parse::<Table>()?))
}

/// The policies in their order, each with its folder.
fn read_policies(tree: &ConfigTree) -> Result<Vec<(String, NamedObject)>, CliError> {
    let mut policies = Vec::new();
    for name in texts_at(&read_file(tree, "tree")?, "policies") {
        let folder = format!("policies/{name}");
        let settings = read_file(tree, &format!("{folder}/policy"))?;
        policies.push((folder, NamedObject::new("", "name", settings)));
    }
    Ok(policies)
}

/// Adds the role and policy that a tree expresses by the file in which a group stands.
fn staff_groups(file: &Value, path: &str, default_role: &str, policy: Option<&str>) -> Vec<NamedObject> {
    let mut groups = objects_at(file, path, "", "group");
    for settings in groups.iter_mut().filter_map(|group| group.settings.as_table_mut()) {
        settings.entry("role").or_insert(Value::from(default_role));
        if let Some(policy) = policy {
            settings.insert("policies".to_owned(), Value::from(vec![policy]));
        }
    }
    groups
}

fn objects_at(file: &Value, path: &str, prefix: &str, name_key: &str) -> Vec<NamedObject> {
    let values = values_at(file, path).into_iter();
    values.map(|settings| NamedObject::new(prefix, name_key, settings.clone())).collect()
}

/// A list on the path stands for each of its items.
fn values_at<'a>(root: &'a Value, path: &str) -> Vec<&'a Value> {
    let mut values = vec![root];
    for key in path.split('.') {
        let children = values.into_iter().filter_map(|value| value.get(key));
        values = children
            .flat_map(|child| child.as_array().map_or(std::slice::from_ref(child), Vec::as_slice))
            .collect();
    }
    values
}

fn texts_at(root: &Value, path: &str) -> Vec<String> {
    let values = values_at(root, path).into_iter();
    values.map(|value| value.as_str().map_or_else(|| value.to_string(), str::to_owned)).collect()
}

fn text_at(root: &Value, path: &str) -> String {
    texts_at(root, path).join("; ")
}

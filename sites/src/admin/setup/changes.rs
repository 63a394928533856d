//! Reads the form of a step into a change of the configuration. Each step asks the directory first, so that nothing is saved that
//! cannot work.

use super::SetupStep;
use super::forms::{
    self, ACCOUNT_FIELD, ADMIN_USER_FIELD, ADMINISTRATORS_FIELD, GROUPS_FIELD, HELPDESK_FIELD,
    ORGANISATION_FIELD, OUS_FIELD, ZONE_FIELD,
};
use crate::admin::directory::connection_form;
use crate::admin::form::fields::FormReader;
use crate::admin::form::setting_inputs;
use crate::admin::form::{page_wording, preset};
use crate::admin::general::UNKNOWN_ZONE;
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, GeneralSettings, RealmConfig,
};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName, LoginName};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::ports::{Directory, UserLookup, random_uuid};
use passquorum_domain::projections::findings::Severity;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_sites_engine::configuration::default_policy;
use passquorum_sites_engine::configuration::delegation::{DomainDelegation, ServerDelegation};
use passquorum_sites_engine::configuration::service_checks;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::Locales;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::settings::general::NETWORK_SETTINGS;
use passquorum_sites_engine::users::{self, UserMatch};

/// Records what is wrong in `fields`.
pub(super) async fn read_step(
    step: SetupStep,
    ports: &Ports,
    config: &RealmConfig,
    fields: &mut FormReader,
) -> Result<Option<ConfigChange>, AppError> {
    Ok(match (step, config.user_connections().next()) {
        (SetupStep::Organisation, _) => {
            let organisation = fields.text(ORGANISATION_FIELD);
            let zone = fields.text(ZONE_FIELD);
            let daily_tasks = config.general.daily_tasks.in_zone(&zone);
            if daily_tasks.is_none() && !zone.is_empty() {
                fields.add_problem(ZONE_FIELD, UNKNOWN_ZONE);
            }
            let daily_tasks = daily_tasks.unwrap_or(config.general.daily_tasks);
            // Only a visitor from outside is asked.
            let asked = if fields.raw("general.inside_networks").is_empty() { &[] } else { NETWORK_SETTINGS };
            let general = setting_inputs::read(fields, "general", asked, &config.general);
            Some(ConfigChange::SetGeneral(GeneralSettings { organisation, daily_tasks, ..general }))
        }
        (SetupStep::Domain, _) => Some(read_domain(ports, config, fields).await?),
        (SetupStep::Users, Some(connection)) => Some(read_users(ports, config, connection.id, fields).await?),
        (SetupStep::Administrators, Some(connection)) => {
            read_administrators(ports, config, connection.id, fields).await?
        }
        _ => None,
    })
}

async fn read_domain(
    ports: &Ports,
    config: &RealmConfig,
    fields: &mut FormReader,
) -> Result<ConfigChange, AppError> {
    let current = config.user_connections().next();
    let id = current.map_or_else(|| ConnectionId(random_uuid(&*ports.entropy)), |connection| connection.id);
    if current.is_some() && fields.raw("bind_password").is_empty() {
        // A stored password must not go to a server that this form names.
        fields.add_problem("bind_password", "enter the password of the service account again");
    }
    super::discovery::require_confirmation(fields);
    let mut connection = connection_form::read(ports, fields, id, current)?;
    let lacks_alias = connection.alias.is_empty();
    if lacks_alias {
        connection.alias = forms::default_alias(fields.raw("base"));
    }
    if !connection.kind().is_windows_domain() && DistinguishedName::parse(fields.raw("bind_name")).is_err() {
        fields
            .add_problem("bind_name", &format!("{} needs the DN of the service account", connection.kind()));
    }
    if let Err(problems) = config.with_change(ConfigChange::PutConnection(Box::new(connection.clone()))) {
        forms::locate_problems(problems)
            .iter()
            .for_each(|problem| fields.add_problem(&problem.field, &problem.message));
    }
    if fields.is_valid() {
        let findings = service_checks::check_connection(ports, &connection).await;
        for failure in findings.iter().filter(|finding| finding.severity != Severity::Note) {
            fields.add_problem("", &page_wording(&service_checks::describe(failure)));
        }
    }
    // The check has read that name, which only an authenticated account may do.
    if lacks_alias && let Some(name) = ports.directories.netbios_name(&connection) {
        connection.alias = name;
    }
    Ok(ConfigChange::PutConnection(Box::new(connection)))
}

/// The names in a field. Refuses those that the directory does not have.
async fn read_existing_names(
    directory: &dyn Directory,
    fields: &mut FormReader,
    field: &str,
) -> Result<Vec<DistinguishedName>, AppError> {
    let names = fields.distinguished_names(field);
    if names.len() > 100 {
        fields.add_problem(field, "enter at most 100");
    } else if let Some(missing) = directory.find_missing(&names).await?.first() {
        fields.add_problem(field, &format!("the domain has no {missing}"));
    }
    Ok(names)
}

async fn read_users(
    ports: &Ports,
    config: &RealmConfig,
    connection: ConnectionId,
    fields: &mut FormReader,
) -> Result<ConfigChange, AppError> {
    let directory = ports.directories.open(connection).await?;
    let allowed_ous = read_existing_names(&*directory, fields, OUS_FIELD).await?;
    let allowed_groups = read_existing_names(&*directory, fields, GROUPS_FIELD).await?;
    if allowed_ous.is_empty() && allowed_groups.is_empty() && fields.is_valid() {
        fields.add_problem(OUS_FIELD, "enter an OU or a group");
    }
    let scope = UserScope {
        connection,
        allowed_groups,
        allowed_ous,
        denied_groups: Vec::new(),
        denied_ous: Vec::new(),
    };
    let preset = preset::read(fields);
    let factors = default_policy::factors_for_first_node(ports, config);
    let policy = match config.policies.first() {
        Some(current) if preset.is_none_or(|preset| preset == preset::closest_preset(current)) => {
            ManagementPolicy { scope: vec![scope], ..current.clone() }
        }
        current => {
            let mut policy = default_policy::build("Everyone", scope, &*ports.entropy);
            if let Some(current) = current {
                (policy.id, policy.name) = (current.id, current.name.clone());
            }
            preset.unwrap_or(PolicyPreset::Standard).set_up(&mut policy, factors.has_passkeys());
            policy
        }
    };
    Ok(default_policy::change_to_save(config, policy, factors, false))
}

async fn read_administrators(
    ports: &Ports,
    config: &RealmConfig,
    connection: ConnectionId,
    fields: &mut FormReader,
) -> Result<Option<ConfigChange>, AppError> {
    let directory = ports.directories.open(connection).await?;
    let groups = read_existing_names(&*directory, fields, ADMINISTRATORS_FIELD).await?;
    let helpdesk_groups = read_existing_names(&*directory, fields, HELPDESK_FIELD).await?;
    if groups.is_empty() && fields.is_valid() {
        fields.add_problem(ADMINISTRATORS_FIELD, "enter a group");
    }
    if !fields.is_valid() {
        return Ok(None);
    }
    let admin = match LoginName::parse(fields.raw(ADMIN_USER_FIELD)) {
        Ok(name) => users::find_in_directory(directory.as_ref(), &name).await?,
        Err(_) => UserLookup::NotFound,
    };
    match admin {
        UserLookup::One(admin)
            if !directory.read_memberships(&admin, &groups, &[]).await?.member_of.is_empty() => {}
        UserLookup::One(_) => fields.add_problem(
            ADMIN_USER_FIELD,
            "this user is not in the administrators' group, and could not sign in",
        ),
        UserLookup::NotFound | UserLookup::Ambiguous => fields.add_problem(
            ADMIN_USER_FIELD,
            "no single user below the search base of the domain has this name",
        ),
    }
    let role = |group: &DistinguishedName| RoleScope { connection, group: group.clone() };
    let mut next = config.clone();
    next.administrators = groups.iter().map(|group| role(group).into()).collect();
    next.helpdesk.extend(helpdesk_groups.iter().map(role).filter(|scope| !config.helpdesk.contains(scope)));
    let question_policies = next.policies.iter_mut().take(1).filter(|policy| policy.uses_questions());
    let scopes = question_policies.flat_map(|policy| &mut policy.scope);
    for scope in scopes.filter(|scope| scope.connection == connection) {
        for group in groups.iter().chain(&helpdesk_groups) {
            if !scope.denied_groups.contains(group) {
                scope.denied_groups.push(group.clone());
            }
        }
    }
    next.general.languages.offered = Locales::built_in().known_languages();
    Ok(Some(ConfigChange::Replace(Box::new(next))))
}

/// The key of the user whom the last step names as the first administrator.
pub(super) async fn find_first_administrator(
    ports: &Ports,
    config: &RealmConfig,
    fields: &FormReader,
) -> Result<Option<KeyedHash>, AppError> {
    let Ok(name) = LoginName::parse(fields.raw(ADMIN_USER_FIELD)) else { return Ok(None) };
    let UserMatch::One(matches) = users::find(ports, config, &name).await? else { return Ok(None) };
    Ok(Some(users::subject(ports, matches.user())?))
}

/// Where the service account needs its rights: in the OUs of the policy, or in the whole search base if groups choose users too.
pub(super) fn delegation_bases(
    config: &RealmConfig,
    connection: &DomainConnection,
) -> Vec<DistinguishedName> {
    let scopes = || {
        config
            .policies
            .iter()
            .flat_map(|policy| &policy.scope)
            .filter(|scope| scope.connection == connection.id)
    };
    match &connection.endpoint {
        DirectoryEndpoint::Ldaps(ldaps) if scopes().any(|scope| !scope.allowed_groups.is_empty()) => {
            vec![ldaps.base.clone()]
        }
        _ => scopes().flat_map(|scope| scope.allowed_ous.clone()).collect(),
    }
}

/// The file name and the text of the script that the form asks for.
pub(super) fn delegation_script(
    config: &RealmConfig,
    fields: &mut FormReader,
) -> Option<(&'static str, String)> {
    let connection = config.user_connections().next()?;
    let account = fields.text(ACCOUNT_FIELD);
    let ous = delegation_bases(config, connection);
    let attribute = &connection.profile_attribute;
    let server_delegation = || ServerDelegation::new(&account, &ous, attribute);
    let domain_delegation = || {
        let ous = ous.clone();
        let attribute = attribute.clone();
        account.parse().map(|account| DomainDelegation {
            account,
            ous,
            attribute,
            extra_reads: Vec::new(),
            containers: Vec::new(),
            push: None,
        })
    };
    let shell = |script| ("delegate.sh", script);
    let batch = |script| ("delegate.cmd", script);
    let result = match connection.kind() {
        DirectoryKind::ActiveDirectory if fields.raw("for") == "samba" => {
            domain_delegation().map(|rights| shell(rights.samba_script()))
        }
        DirectoryKind::ActiveDirectory => {
            domain_delegation().and_then(|rights| rights.dsacls_script()).map(batch)
        }
        DirectoryKind::Openldap => server_delegation().map(|rights| shell(rights.openldap_script())),
        DirectoryKind::Ds389 => server_delegation().map(|rights| shell(rights.ds389_script())),
        DirectoryKind::AdLds => server_delegation().and_then(|rights| rights.ad_lds_script()).map(batch),
    };
    result.map_err(|error| fields.add_problem(ACCOUNT_FIELD, &error)).ok()
}

//! Reads the form of a step into a change of the configuration. Each step asks the directory first, so that nothing is saved that
//! cannot work.

use super::SetupStep;
use super::forms::{
    self, ACCOUNT_FIELD, ADMIN_USER_FIELD, ADMINISTRATORS_FIELD, GROUPS_FIELD, HELPDESK_FIELD,
    ORGANISATION_FIELD, OUS_FIELD,
};
use crate::admin::directory::connection_form;
use crate::admin::form::fields::FormReader;
use crate::admin::form::preset;
use passquorum_domain::config::attempts::AttemptSettings;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, GeneralSettings, RealmConfig,
};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName, LoginName};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::{Directory, UserLookup, fresh_uuid};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_sites_engine::configuration::default_policy;
use passquorum_sites_engine::configuration::delegation::{DomainDelegation, ServerDelegation};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::Locales;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::users::{self, UserMatch};

/// Records what is wrong in `fields`.
pub(super) async fn of(
    step: SetupStep,
    ports: &Ports,
    config: &RealmConfig,
    fields: &mut FormReader,
) -> Result<Option<ConfigChange>, AppError> {
    Ok(match (step, config.user_connections().next()) {
        (SetupStep::Organisation, _) => {
            let organisation = fields.text(ORGANISATION_FIELD);
            Some(ConfigChange::SetGeneral(GeneralSettings { organisation, ..config.general.clone() }))
        }
        (SetupStep::Domain, _) => Some(domain(ports, config, fields).await?),
        (SetupStep::Users, Some(connection)) => Some(users(ports, config, connection.id, fields).await?),
        (SetupStep::Administrators, Some(connection)) => {
            administrators(ports, config, connection.id, fields).await?
        }
        _ => None,
    })
}

async fn domain(
    ports: &Ports,
    config: &RealmConfig,
    fields: &mut FormReader,
) -> Result<ConfigChange, AppError> {
    let present = config.user_connections().next();
    let id = present.map_or_else(|| ConnectionId(fresh_uuid(&*ports.entropy)), |connection| connection.id);
    if present.is_some() && fields.raw("bind_password").is_empty() {
        // A stored password must not go to a server that this form names.
        fields.refuse("bind_password", "enter the password of the access account again");
    }
    super::discovery::require_confirmation(fields);
    let connection = connection_form::read(ports, fields, id, present)?;
    if !connection.kind().is_windows_domain() && DistinguishedName::parse(fields.raw("bind_name")).is_err() {
        fields.refuse("bind_name", &format!("{} needs the DN of the access account", connection.kind()));
    }
    let change = ConfigChange::PutConnection(Box::new(connection.clone()));
    if let Err(problems) = config.with(change.clone()) {
        forms::located(problems).iter().for_each(|problem| fields.refuse(&problem.field, &problem.message));
    }
    if fields.is_readable()
        && let Err(error) = ports.directories.try_out(&connection).await
    {
        fields.refuse("", &format!("The server {} cannot be used: {}.", error.dc, error.reason));
    }
    Ok(change)
}

/// The names in a field. Refuses those that the directory does not have.
async fn existing(
    directory: &dyn Directory,
    fields: &mut FormReader,
    field: &str,
) -> Result<Vec<DistinguishedName>, AppError> {
    let names = fields.distinguished_names(field);
    if names.len() > 100 {
        fields.refuse(field, "enter at most 100");
    } else if let Some(gone) = directory.missing(&names).await?.first() {
        fields.refuse(field, &format!("the domain has no {gone}"));
    }
    Ok(names)
}

async fn users(
    ports: &Ports,
    config: &RealmConfig,
    connection: ConnectionId,
    fields: &mut FormReader,
) -> Result<ConfigChange, AppError> {
    let directory = ports.directories.open(connection).await?;
    let allowed_ous = existing(&*directory, fields, OUS_FIELD).await?;
    let allowed_groups = existing(&*directory, fields, GROUPS_FIELD).await?;
    if allowed_ous.is_empty() && allowed_groups.is_empty() && fields.is_readable() {
        fields.refuse(OUS_FIELD, "enter an OU or a group");
    }
    let scope = UserScope {
        connection,
        allowed_groups,
        allowed_ous,
        denied_groups: Vec::new(),
        denied_ous: Vec::new(),
    };
    let preset = preset::read(fields);
    let factors = default_policy::factors(ports, config);
    let policy = match config.policies.first() {
        Some(present) if preset.is_none_or(|preset| preset == forms::closest_preset(present)) => {
            ManagementPolicy { scope: vec![scope], ..present.clone() }
        }
        present => {
            let mut policy = default_policy::policy("Everyone", scope, &*ports.entropy);
            if let Some(present) = present {
                (policy.id, policy.name) = (present.id, present.name.clone());
            }
            if let Some(preset) = preset.filter(|_| ports.is_at(FeatureLevel::EIGHTH)) {
                preset.apply(&mut policy, default_policy::has_passkeys(&factors));
            }
            policy
        }
    };
    Ok(default_policy::change(config, policy, factors, false))
}

async fn administrators(
    ports: &Ports,
    config: &RealmConfig,
    connection: ConnectionId,
    fields: &mut FormReader,
) -> Result<Option<ConfigChange>, AppError> {
    let directory = ports.directories.open(connection).await?;
    let groups = existing(&*directory, fields, ADMINISTRATORS_FIELD).await?;
    let helpers = existing(&*directory, fields, HELPDESK_FIELD).await?;
    if groups.is_empty() && fields.is_readable() {
        fields.refuse(ADMINISTRATORS_FIELD, "enter a group");
    }
    if !fields.is_readable() {
        return Ok(None);
    }
    let you = match LoginName::parse(fields.raw(ADMIN_USER_FIELD)) {
        Ok(name) => directory.find(&name).await?,
        Err(_) => UserLookup::NotFound,
    };
    match you {
        UserLookup::One(you) if !directory.belonging(&you, &groups, &[]).await?.to.is_empty() => {}
        UserLookup::One(_) => fields
            .refuse(ADMIN_USER_FIELD, "this user is not in the administrators' group, and could not sign in"),
        UserLookup::NotFound | UserLookup::Ambiguous => fields
            .refuse(ADMIN_USER_FIELD, "no single user below the search base of the domain has this name"),
    }
    let role = |group: &DistinguishedName| RoleScope { connection, group: group.clone() };
    let mut next = config.clone();
    next.administrators = groups.iter().map(|group| role(group).into()).collect();
    next.helpdesk.extend(helpers.iter().map(role).filter(|scope| !config.helpdesk.contains(scope)));
    let by_questions = next.policies.iter_mut().take(1).filter(|policy| policy.uses_questions());
    let scopes = by_questions.flat_map(|policy| &mut policy.scope);
    for scope in scopes.filter(|scope| scope.connection == connection) {
        for group in groups.iter().chain(&helpers) {
            if !scope.denied_groups.contains(group) {
                scope.denied_groups.push(group.clone());
            }
        }
    }
    if ports.is_at(FeatureLevel::EIGHTH) {
        let factors = &mut next.general.factors;
        let passkey = default_policy::has_passkeys(factors).then_some(Factor::Passkey);
        factors.staff.second_factors =
            passkey.into_iter().chain([Factor::App, Factor::RecoveryCode]).collect();
        factors.staff.second_factor_roles = StaffRole::ALL.into();
        factors.staff.first_factor_needs_passcode = true;
        next.general.attempts = AttemptSettings::RECOMMENDED;
        next.general.languages.offered = Locales::built_in().known();
    }
    Ok(Some(ConfigChange::Replace(Box::new(next))))
}

/// The key of the user whom the last step names as the first administrator.
pub(super) async fn first_administrator(
    ports: &Ports,
    config: &RealmConfig,
    fields: &FormReader,
) -> Result<Option<KeyedHash>, AppError> {
    let Ok(name) = LoginName::parse(fields.raw(ADMIN_USER_FIELD)) else { return Ok(None) };
    let UserMatch::One(matches) = users::find(ports, config, &name).await? else { return Ok(None) };
    Ok(Some(users::subject(ports, matches.user())?))
}

/// Where the access account needs its rights: in the OUs of the policy, or in the whole search base if groups choose users too.
pub(super) fn places(config: &RealmConfig, connection: &DomainConnection) -> Vec<DistinguishedName> {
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
pub(super) fn script(config: &RealmConfig, fields: &mut FormReader) -> Option<(&'static str, String)> {
    let connection = config.user_connections().next()?;
    let account = fields.text(ACCOUNT_FIELD);
    let ous = places(config, connection);
    let attribute = &connection.profile_attribute;
    let on_server = || ServerDelegation::new(&account, &ous, attribute);
    let in_domain = || {
        let ous = ous.clone();
        let attribute = attribute.clone();
        account.parse().map(|account| DomainDelegation {
            account,
            ous,
            attribute,
            containers: Vec::new(),
            push: None,
        })
    };
    let shell = |script| ("delegate.sh", script);
    let batch = |script| ("delegate.cmd", script);
    let written = match connection.kind() {
        DirectoryKind::ActiveDirectory if fields.raw("for") == "samba" => {
            in_domain().map(|rights| shell(rights.samba_tool()))
        }
        DirectoryKind::ActiveDirectory => in_domain().and_then(|rights| rights.dsacls()).map(batch),
        DirectoryKind::Openldap => on_server().map(|rights| shell(rights.openldap())),
        DirectoryKind::Ds389 => on_server().map(|rights| shell(rights.ds389())),
        DirectoryKind::AdLds => on_server().and_then(|rights| rights.ad_lds()).map(batch),
    };
    written.map_err(|why| fields.refuse(ACCOUNT_FIELD, &why)).ok()
}

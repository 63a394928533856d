//! Builds and reads the form of a domain connection. The access account's password is sealed as it is read.

use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, InputControl};
use crate::admin::form::setting_inputs;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::{
    ConfigProblem, DirectoryEndpoint, DomainConnection, INVALID_BASE_MESSAGE, LdapsSettings,
};
use passquorum_domain::directory::{CLIENT_CONTROLLER, DEFAULT_CONTROLLER, DistinguishedName};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::certificates::CertificateFile;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::settings::connection as settings;

pub(crate) const CA_CERTS_FIELD: &str = "authorities";
pub(crate) const CA_FILE_FIELD: &str = "ca_file";

pub(crate) fn ca_file_input(hint: &str) -> EditInput {
    EditInput::file(CA_FILE_FIELD, "CA certificate file", hint, ".cer,.crt,.der,.p7b,.pem")
}

/// Adds the certificates of an uploaded file to the trusted CAs of the form.
pub(crate) fn merge_ca_file(fields: &mut FormReader) {
    let upload = fields.text(CA_FILE_FIELD);
    if upload.is_empty() {
        return;
    }
    fields.set(CA_FILE_FIELD, String::new());
    match CertificateFile::parse(&STANDARD.decode(upload).unwrap_or_default()) {
        Ok(file) => fields.set(
            CA_CERTS_FIELD,
            format!("{}\n{}", fields.text(CA_CERTS_FIELD), file.to_pem()).trim_start().to_owned(),
        ),
        Err(error) => fields.add_problem(CA_FILE_FIELD, &error.to_string()),
    }
}

/// A host name without a scheme means that controller.
fn add_default_scheme(fields: &mut FormReader) {
    let is_complete =
        |line: &str| line.contains("://") || [CLIENT_CONTROLLER, DEFAULT_CONTROLLER].contains(&line);
    let complete = |line: String| if is_complete(&line) { line } else { format!("ldaps://{line}") };
    let servers: Vec<_> = fields.values("servers").into_iter().map(complete).collect();
    fields.set("servers", servers.join("\n"));
}

/// The form, empty for a new connection.
pub(crate) fn sections(current: Option<&DomainConnection>) -> Vec<FormSection> {
    let mut inputs = setting_inputs::inputs("", settings::DOMAIN_SETTINGS, &current);
    for input in inputs.iter_mut().filter(|input| current.is_none() && input.name == "profile_attribute") {
        input
            .hint
            .push_str(" Leave empty to use “comment”, or “carLicense” on OpenLDAP and 389 Directory Server.");
    }
    let mut sections = vec![FormSection::new("Domain", "", inputs)];
    match current.map(|connection| &connection.endpoint) {
        Some(DirectoryEndpoint::Embedded) => {}
        Some(DirectoryEndpoint::Ldaps(ldaps)) => sections.extend(ldaps_sections(Some(ldaps))),
        None => sections.extend(ldaps_sections(None)),
    }
    sections
}

fn ldaps_sections(current: Option<&LdapsSettings>) -> [FormSection; 3] {
    let inputs = |settings| setting_inputs::inputs("", settings, &current);
    let base = current.map_or("", |ldaps| ldaps.base.as_str()).to_owned();
    let mut controllers = inputs(settings::KIND_SETTINGS);
    controllers.extend(inputs(settings::CONTROLLER_SETTINGS));
    controllers.push(setting_inputs::custom_input("", &settings::SEARCH_BASE, InputControl::Line(base)));
    controllers.extend(inputs(settings::PUSH_SITES));
    controllers.extend(inputs(settings::PROTECTED_GROUPS));
    controllers.extend(inputs(settings::ACCOUNT_FILTERS));
    let mut trust = inputs(settings::TRUSTED_CAS);
    trust.push(ca_file_input("PEM, DER or PKCS#7. Its certificates are added to the trusted CAs."));
    trust.extend(inputs(settings::CLIENT_CERTIFICATE));
    let mut account = inputs(settings::ACCESS_ACCOUNT);
    account.push(setting_inputs::custom_input("", &settings::BIND_PASSWORD, InputControl::Secret(None)));
    [
        FormSection::new("Directory", "", controllers),
        FormSection::new("Trust", "", trust),
        FormSection::new("Service account", "", account),
    ]
}

/// Reads the connection from the form. Invalid values are recorded as problems in `fields`.
pub(crate) fn read(
    ports: &Ports,
    fields: &mut FormReader,
    id: ConnectionId,
    current: Option<&DomainConnection>,
) -> Result<DomainConnection, AppError> {
    let endpoint = match current.map(|connection| &connection.endpoint) {
        Some(DirectoryEndpoint::Embedded) => DirectoryEndpoint::Embedded,
        Some(DirectoryEndpoint::Ldaps(ldaps)) => {
            DirectoryEndpoint::Ldaps(read_ldaps(ports, fields, id, Some(ldaps))?)
        }
        None => DirectoryEndpoint::Ldaps(read_ldaps(ports, fields, id, None)?),
    };
    let before = current.cloned().unwrap_or_else(|| DomainConnection {
        id,
        alias: String::new(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: String::new(),
        former_profile_attribute: None,
    });
    let mut connection = DomainConnection {
        id,
        endpoint,
        ..setting_inputs::read(fields, "", settings::DOMAIN_SETTINGS, &before)
    };
    if connection.profile_attribute == before.profile_attribute {
        let attribute = connection.kind().adopt_profile_attribute(before.kind(), &before.profile_attribute);
        attribute.clone_into(&mut connection.profile_attribute);
    }
    if current.is_none() && connection.profile_attribute.is_empty() {
        connection.profile_attribute = connection.kind().default_profile_attribute().to_owned();
    }
    Ok(connection)
}

/// Gives a connection another id, and seals its access account's password again for that id.
pub(crate) fn with_new_id(
    ports: &Ports,
    mut connection: DomainConnection,
    id: ConnectionId,
) -> Result<DomainConnection, AppError> {
    if let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint {
        let old_id = connection.id;
        let plaintext =
            ports.vault.open(KeyPurpose::ServiceAccount, old_id.0.as_bytes(), &ldaps.bind_password)?;
        ldaps.bind_password = ports.vault.seal(KeyPurpose::ServiceAccount, id.0.as_bytes(), &plaintext)?;
    }
    connection.id = id;
    Ok(connection)
}

fn read_ldaps(
    ports: &Ports,
    fields: &mut FormReader,
    id: ConnectionId,
    current: Option<&LdapsSettings>,
) -> Result<LdapsSettings, AppError> {
    merge_ca_file(fields);
    add_default_scheme(fields);
    let base = DistinguishedName::parse(fields.raw("base"));
    let base = match (base, current) {
        (Ok(base), _) => base,
        (Err(_), current) => {
            fields.add_problem("base", INVALID_BASE_MESSAGE);
            current.map_or_else(placeholder_dn, |ldaps| Ok(ldaps.base.clone()))?
        }
    };
    let before = LdapsSettings {
        base,
        bind_password: read_password(ports, fields, id, current)?,
        servers: Vec::new(),
        authorities: current.map(|ldaps| ldaps.authorities.clone()).unwrap_or_default(),
        bind_name: String::new(),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    };
    let plain = [
        settings::KIND_SETTINGS,
        settings::CONTROLLER_SETTINGS,
        settings::PUSH_SITES,
        settings::PROTECTED_GROUPS,
        settings::ACCOUNT_FILTERS,
        settings::CLIENT_CERTIFICATE,
        settings::TRUSTED_CAS,
        settings::ACCESS_ACCOUNT,
    ]
    .concat();
    let mut ldaps: LdapsSettings = setting_inputs::read(fields, "", &plain, &before);
    if current.is_none_or(|current| current.bind_name != ldaps.bind_name) {
        qualify_bind_name(&mut ldaps);
    }
    Ok(ldaps)
}

/// Adds the domain to a bare logon name, which a controller may refuse as if the password were wrong.
fn qualify_bind_name(ldaps: &mut LdapsSettings) {
    let is_bare = !ldaps.bind_name.is_empty() && !ldaps.bind_name.contains(['@', '\\', '=', ' ']);
    if is_bare
        && ldaps.kind.is_windows_domain()
        && let Some(domain) = ldaps.base.dns_domain()
    {
        ldaps.bind_name = format!("{}@{domain}", ldaps.bind_name);
    }
}

/// A placeholder for an invalid base DN. The edit that contains it is refused.
fn placeholder_dn() -> Result<DistinguishedName, AppError> {
    DistinguishedName::parse("DC=invalid").map_err(AppError::internal)
}

fn read_password(
    ports: &Ports,
    fields: &mut FormReader,
    id: ConnectionId,
    current: Option<&LdapsSettings>,
) -> Result<Sealed, AppError> {
    // The placeholder for a missing password is never saved, since a problem is recorded with it.
    let placeholder = Sealed(Blob::from(Vec::new()));
    if fields.raw("bind_password").is_empty() {
        return Ok(current.map(|ldaps| ldaps.bind_password.clone()).unwrap_or_else(|| {
            fields.add_problem("bind_password", "enter the password of the service account");
            placeholder
        }));
    }
    match Password::parse(fields.raw("bind_password").to_owned()) {
        Ok(password) => {
            Ok(ports.vault.seal(KeyPurpose::ServiceAccount, id.0.as_bytes(), password.expose().as_bytes())?)
        }
        Err(error) => {
            fields.add_problem("bind_password", &error.to_string());
            Ok(placeholder)
        }
    }
}

/// Maps the configuration's problems with this connection to the form's inputs.
pub(crate) fn locate_problems(problems: Vec<ConfigProblem>) -> Vec<ConfigProblem> {
    problems
        .into_iter()
        .map(|problem| ConfigProblem { field: input_name(&problem.field), ..problem })
        .collect()
}

pub fn input_name(field: &str) -> String {
    let path =
        field.strip_prefix("connections[").and_then(|rest| rest.split_once("].")).map_or(field, |(_, p)| p);
    path.split('[').next().unwrap_or(path).to_owned()
}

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
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_sites_engine::configuration::settings::connection as settings;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_text::CertificateFile;

pub(crate) const CA_CERTS_FIELD: &str = "authorities";
pub(crate) const CA_FILE_FIELD: &str = "ca_file";

pub(crate) fn ca_file(hint: &str) -> EditInput {
    EditInput::file(CA_FILE_FIELD, "CA certificate file", hint, ".cer,.crt,.der,.p7b,.pem")
}

/// Adds the certificates of an uploaded file to the trusted CAs of the form.
pub(crate) fn take_ca_file(fields: &mut FormReader) {
    let upload = fields.text(CA_FILE_FIELD);
    if upload.is_empty() {
        return;
    }
    fields.set(CA_FILE_FIELD, String::new());
    match CertificateFile::read(&STANDARD.decode(upload).unwrap_or_default()) {
        Ok(read) => fields.set(
            CA_CERTS_FIELD,
            format!("{}\n{}", fields.text(CA_CERTS_FIELD), read.to_pem()).trim_start().to_owned(),
        ),
        Err(why) => fields.refuse(CA_FILE_FIELD, &why.to_string()),
    }
}

/// A host name without a scheme means that controller.
fn complete_servers(fields: &mut FormReader) {
    let is_whole =
        |line: &str| line.contains("://") || [CLIENT_CONTROLLER, DEFAULT_CONTROLLER].contains(&line);
    let complete = |line: String| if is_whole(&line) { line } else { format!("ldaps://{line}") };
    let servers: Vec<_> = fields.lines("servers").into_iter().map(complete).collect();
    fields.set("servers", servers.join("\n"));
}

/// The form, empty for a new connection.
pub(crate) fn sections(present: Option<&DomainConnection>) -> Vec<FormSection> {
    let mut inputs = setting_inputs::inputs("", settings::DOMAIN_SETTINGS, &present);
    for input in inputs.iter_mut().filter(|input| present.is_none() && input.name == "profile_attribute") {
        input
            .hint
            .push_str(" Leave empty for comment, or for carLicense on OpenLDAP and 389 Directory Server.");
    }
    let mut sections = vec![FormSection::new("Domain", "", inputs)];
    match present.map(|connection| &connection.endpoint) {
        Some(DirectoryEndpoint::Embedded) => {}
        Some(DirectoryEndpoint::Ldaps(ldaps)) => sections.extend(ldaps_sections(Some(ldaps))),
        None => sections.extend(ldaps_sections(None)),
    }
    sections
}

fn ldaps_sections(present: Option<&LdapsSettings>) -> [FormSection; 3] {
    let inputs = |settings| setting_inputs::inputs("", settings, &present);
    let base = present.map_or("", |ldaps| ldaps.base.as_str()).to_owned();
    let mut controllers = inputs(settings::KIND_SETTINGS);
    controllers.extend(inputs(settings::CONTROLLER_SETTINGS));
    controllers.push(setting_inputs::own("", &settings::SEARCH_BASE, InputControl::Line(base)));
    controllers.extend(inputs(settings::PUSH_SITES));
    controllers.extend(inputs(settings::PROTECTED_GROUPS));
    let mut trust = inputs(settings::TRUSTED_CAS);
    trust.push(ca_file("PEM, DER or PKCS#7. Its certificates are added to the trusted CAs."));
    let mut account = inputs(settings::ACCESS_ACCOUNT);
    account.push(setting_inputs::own("", &settings::BIND_PASSWORD, InputControl::Secret(None)));
    [
        FormSection::new("Directory", "", controllers),
        FormSection::new("Trust", "", trust),
        FormSection::new("Access account", "", account),
    ]
}

/// Reads the connection from the form. Invalid values are recorded as problems in `fields`.
pub(crate) fn read(
    ports: &Ports,
    fields: &mut FormReader,
    id: ConnectionId,
    present: Option<&DomainConnection>,
) -> Result<DomainConnection, AppError> {
    let endpoint = match present.map(|connection| &connection.endpoint) {
        Some(DirectoryEndpoint::Embedded) => DirectoryEndpoint::Embedded,
        Some(DirectoryEndpoint::Ldaps(ldaps)) => {
            DirectoryEndpoint::Ldaps(ldaps_of(ports, fields, id, Some(ldaps))?)
        }
        None => DirectoryEndpoint::Ldaps(ldaps_of(ports, fields, id, None)?),
    };
    let before = present.cloned().unwrap_or_else(|| DomainConnection {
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
    if present.is_none() && connection.profile_attribute.is_empty() {
        connection.profile_attribute = connection.kind().profile_attribute().to_owned();
    }
    Ok(connection)
}

/// Gives a connection another id, and seals its access account's password again for that id.
pub(crate) fn under(
    ports: &Ports,
    mut connection: DomainConnection,
    id: ConnectionId,
) -> Result<DomainConnection, AppError> {
    if let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint {
        let before = connection.id;
        let clear =
            ports.vault.open(KeyPurpose::ServiceAccount, before.0.as_bytes(), &ldaps.bind_password)?;
        ldaps.bind_password = ports.vault.seal(KeyPurpose::ServiceAccount, id.0.as_bytes(), &clear)?;
    }
    connection.id = id;
    Ok(connection)
}

fn ldaps_of(
    ports: &Ports,
    fields: &mut FormReader,
    id: ConnectionId,
    present: Option<&LdapsSettings>,
) -> Result<LdapsSettings, AppError> {
    take_ca_file(fields);
    complete_servers(fields);
    let base = DistinguishedName::parse(fields.raw("base"));
    let base = match (base, present) {
        (Ok(base), _) => base,
        (Err(_), present) => {
            fields.refuse("base", INVALID_BASE_MESSAGE);
            present.map_or_else(any_name, |ldaps| Ok(ldaps.base.clone()))?
        }
    };
    let before = LdapsSettings {
        base,
        bind_password: password(ports, fields, id, present)?,
        servers: Vec::new(),
        authorities: present.map(|ldaps| ldaps.authorities.clone()).unwrap_or_default(),
        bind_name: String::new(),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        protected_groups: Vec::new(),
    };
    let plain = [
        settings::KIND_SETTINGS,
        settings::CONTROLLER_SETTINGS,
        settings::PUSH_SITES,
        settings::PROTECTED_GROUPS,
        settings::TRUSTED_CAS,
        settings::ACCESS_ACCOUNT,
    ]
    .concat();
    Ok(setting_inputs::read(fields, "", &plain, &before))
}

/// A placeholder for an invalid base DN. The edit that contains it is refused.
fn any_name() -> Result<DistinguishedName, AppError> {
    DistinguishedName::parse("DC=invalid").map_err(AppError::internal)
}

fn password(
    ports: &Ports,
    fields: &mut FormReader,
    id: ConnectionId,
    present: Option<&LdapsSettings>,
) -> Result<Sealed, AppError> {
    // The placeholder for a missing password is never saved, since a problem is recorded with it.
    let nothing = Sealed(Blob::from(Vec::new()));
    if fields.raw("bind_password").is_empty() {
        return Ok(present.map(|ldaps| ldaps.bind_password.clone()).unwrap_or_else(|| {
            fields.refuse("bind_password", "enter the password of the access account");
            nothing
        }));
    }
    match Password::parse(fields.raw("bind_password").to_owned()) {
        Ok(password) => {
            Ok(ports.vault.seal(KeyPurpose::ServiceAccount, id.0.as_bytes(), password.expose().as_bytes())?)
        }
        Err(error) => {
            fields.refuse("bind_password", &error.to_string());
            Ok(nothing)
        }
    }
}

/// Maps the configuration's problems with this connection to the form's inputs.
pub(crate) fn located(problems: Vec<ConfigProblem>) -> Vec<ConfigProblem> {
    problems.into_iter().map(|problem| ConfigProblem { field: input_of(&problem.field), ..problem }).collect()
}

pub fn input_of(field: &str) -> String {
    let path =
        field.strip_prefix("connections[").and_then(|rest| rest.split_once("].")).map_or(field, |(_, p)| p);
    path.split('[').next().unwrap_or(path).to_owned()
}

//! The first half of the step *Domain*: from one name to a filled-in form. Without a CA file the form proposes the certificates that the
//! controllers present, and no password is sent until the administrator has confirmed their fingerprints.

use crate::admin::directory::connection_form::{self, CA_CERTS_FIELD, CA_FILE_FIELD};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use passquorum_domain::directory::{ControllerAddress, START_TLS_SCHEME};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::ports::discovery::{DiscoveredDomain, certificate_fingerprint};
use passquorum_domain::types::certificates::CertificateFile;
use passquorum_sites_engine::ports::Ports;

const DOMAIN_FIELD: &str = "domain";
/// A hidden field. It says that the trusted CAs of the form came from the network: `ca`, or `own` for a controller's own certificate.
pub(super) const CA_SOURCE_FIELD: &str = "presented";
const FINGERPRINTS_MATCH_FIELD: &str = "fingerprints_match";

pub(super) fn sections() -> Vec<FormSection> {
    let inputs = vec![
        EditInput::line(
            DOMAIN_FIELD,
            "Domain or domain controller",
            "Such as corp.example or dc1.corp.example. For another port write ldaps://host:port, and for StartTLS ldap://host:port.",
            "",
        ),
        connection_form::ca_file_input(
            "The CA that issued the domain controllers' certificates. To export it, run certutil -ca.cert ca.cer on the CA server. Without a file, you compare fingerprints on the next page.",
        ),
    ];
    vec![FormSection::new(
        "Find your domain",
        "passquorum looks up the domain controllers and their settings.",
        inputs,
    )]
}

/// Fills in the form of the domain, or records why it cannot.
pub(super) async fn discover_domain(ports: &Ports, fields: &mut FormReader) {
    let input = fields.text(DOMAIN_FIELD).to_lowercase();
    let host = input.rsplit("://").next().unwrap_or_default().trim_end_matches(['/', '.']);
    let scheme = if input.starts_with(START_TLS_SCHEME) { START_TLS_SCHEME } else { "ldaps://" };
    let Ok(name) = ControllerAddress::parse(&format!("{scheme}{host}")) else {
        return fields.add_problem(
            DOMAIN_FIELD,
            "enter a DNS name such as corp.example, or the IPv4 address of a server",
        );
    };
    let discovery = match ports.directories.discover(&name).await {
        Ok(discovery) => discovery,
        Err(error) if error.reason != DirectoryErrorKind::Unreachable => {
            let message = format!("{}: {}. {}", error.dc, error.reason, error.remedy());
            return fields.add_problem(DOMAIN_FIELD, message.trim_end_matches('.'));
        }
        Err(error) => {
            let message = format!(
                "{}: {}. Check the name, this server's DNS settings, and that port {} is open",
                error.dc,
                error.reason,
                name.port()
            );
            return fields.add_problem(DOMAIN_FIELD, &message);
        }
    };
    connection_form::merge_ca_file(fields);
    if !fields.is_valid() {
        return;
    }
    let has_ca = !fields.raw(CA_CERTS_FIELD).is_empty();
    let all_present_a_ca = discovery.controllers.iter().all(|controller| controller.chain.len() > 1);
    if !has_ca {
        let mut der: Vec<_> =
            discovery.controllers.iter().filter_map(|controller| controller.chain.last()).cloned().collect();
        der.sort();
        der.dedup();
        fields.set(CA_CERTS_FIELD, CertificateFile { der, had_key: false }.to_pem());
        fields.set(CA_SOURCE_FIELD, if all_present_a_ca { "ca" } else { "own" }.to_owned());
    }
    let domain = discovery.base.dns_domain().unwrap_or_default();
    fields.set("servers", server_urls(&discovery, &domain, has_ca || all_present_a_ca));
    fields.set("base", discovery.base.to_string());
    fields.set(super::forms::KIND_FIELD, discovery.kind.name().to_owned());
}

/// A `dns://` entry also finds later controllers. It needs a CA, and certificates with the domain's name.
fn server_urls(discovery: &DiscoveredDomain, domain: &str, trusts_a_ca: bool) -> String {
    if trusts_a_ca
        && discovery.kind.is_windows_domain()
        && discovery.is_in_dns
        && discovery.controllers.iter().all(|controller| controller.is_certified_for_domain)
    {
        return format!("dns://{domain}");
    }
    discovery.controllers.iter().map(|controller| controller.address.url()).collect::<Vec<_>>().join("\n")
}

/// Refuses certificates from the network unless they are confirmed. A CA file takes their place.
pub(super) fn require_confirmation(fields: &mut FormReader) {
    if fields.raw(CA_SOURCE_FIELD).is_empty() {
        return;
    }
    if !fields.raw(CA_FILE_FIELD).is_empty() {
        let server_certs = fields.text(CA_CERTS_FIELD);
        fields.set(CA_CERTS_FIELD, String::new());
        connection_form::merge_ca_file(fields);
        if fields.raw(CA_CERTS_FIELD).is_empty() {
            fields.set(CA_CERTS_FIELD, server_certs);
        } else {
            fields.set(CA_SOURCE_FIELD, String::new());
        }
    } else if !fields.is_checked(FINGERPRINTS_MATCH_FIELD) {
        fields.add_problem(
            FINGERPRINTS_MATCH_FIELD,
            "compare the fingerprints and select this checkbox, or upload the CA certificate. No password was sent",
        );
    }
}

/// Asks for that confirmation in a section before the others.
pub(super) fn add_confirmation_inputs(sections: &mut Vec<FormSection>, fields: &FormReader) {
    let note = match fields.raw(CA_SOURCE_FIELD) {
        "" => return,
        "own" => {
            "The servers sent these certificates. Once a server renews its certificate, passquorum can no longer connect to it. To avoid that, upload the CA certificate, now or later under Domains."
        }
        _ => "The servers sent these CA certificates.",
    };
    let inputs = vec![
        EditInput::checkbox(FINGERPRINTS_MATCH_FIELD, "These SHA-256 fingerprints match", "", false),
        connection_form::ca_file_input("Or upload the CA certificate instead."),
    ];
    let mut trust = FormSection::new("Check the certificates", note, inputs);
    let certificates = CertificateFile::parse(fields.raw(CA_CERTS_FIELD).as_bytes()).unwrap_or_default();
    trust.fingerprints = certificates.der.iter().map(|der| certificate_fingerprint(der)).collect();
    sections.iter_mut().for_each(|section| section.inputs.retain(|input| input.name != CA_FILE_FIELD));
    sections.insert(0, trust);
}

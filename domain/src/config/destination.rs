//! Where a connection's password is sent: to which controllers, for which account, and which CAs vouch for
//! them. An administrator who can edit the configuration without knowing the password must not be able to send it
//! to another destination.

use super::LdapsSettings;
use crate::directory::{CLIENT_CONTROLLER, DEFAULT_CONTROLLER};
use std::collections::BTreeSet;

const PEM_END: &str = "-----END CERTIFICATE-----";

impl LdapsSettings {
    /// The fields that would send the password to a destination that `current` does not have. A field that only removes
    /// destinations is not returned.
    #[must_use]
    pub fn new_destinations(&self, current: &Self) -> Vec<&'static str> {
        let fields = [
            ("servers", self.destinations().is_subset(&current.destinations())),
            (
                "authorities",
                trusted_certificates(&self.authorities)
                    .is_subset(&trusted_certificates(&current.authorities)),
            ),
            ("bind_name", self.bind_name == current.bind_name),
        ];
        fields.into_iter().filter(|(_, is_known)| !is_known).map(|(field, _)| field).collect()
    }

    /// The destinations: controllers named by address, and domains whose controllers are looked up. A looked-up
    /// controller must present a certificate for its domain. So an address never counts as part of a domain, whatever
    /// its suffix.
    fn destinations(&self) -> BTreeSet<String> {
        let destination = |server: &String| match server.as_str() {
            CLIENT_CONTROLLER | DEFAULT_CONTROLLER => {
                format!("dns://{}", self.base.dns_domain().unwrap_or_default())
            }
            other => match other.strip_prefix("dns://") {
                Some(rest) => format!("dns://{}", rest.split('/').next().unwrap_or(rest).to_lowercase()),
                None => other.trim_end_matches('/').trim_end_matches(":636").to_lowercase(),
            },
        };
        self.servers.iter().map(destination).collect()
    }
}

fn trusted_certificates(ca_pem: &str) -> BTreeSet<String> {
    // The same certificates may have been saved in another form before.
    let normalized =
        crate::types::certificates::CertificateFile::parse(ca_pem.as_bytes()).map(|found| found.to_pem());
    let ca_pem = normalized.as_deref().unwrap_or(ca_pem);
    let text = |part: &str| part.split_whitespace().collect::<String>();
    ca_pem.split(PEM_END).map(text).filter(|part| !part.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::directory::DistinguishedName;
    use crate::types::blob::Blob;
    use crate::types::sealed::Sealed;

    fn settings(servers: &[&str], base: &str, ca_pem: &str, bind_name: &str) -> LdapsSettings {
        LdapsSettings {
            servers: servers.iter().map(ToString::to_string).collect(),
            base: DistinguishedName::parse(base).unwrap(),
            authorities: ca_pem.to_owned(),
            bind_name: bind_name.to_owned(),
            bind_password: Sealed(Blob::from(Vec::new())),
            push_sites: Vec::new(),
            kind: Default::default(),
            passwords_only: false,
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
        }
    }

    fn ca_pem(names: &[&str]) -> String {
        let destination = |name: &&str| format!("-----BEGIN CERTIFICATE-----\n{name}\n{PEM_END}\n");
        names.iter().map(destination).collect()
    }

    #[test]
    fn new_server_domain_ca_or_name_changes_the_destination() {
        let base = "OU=People,DC=corp,DC=example";
        let authorities = ca_pem(&["A", "B"]);
        let current =
            ["ldaps://dc1.corp.example", "ldaps://dc2.corp.example:3269", "dns://corp.example/Berlin"];
        let current = settings(&current, base, &authorities, "svc");
        let beyond = |servers: &[&str], base: &str, authorities: &[&str], name: &str| {
            settings(servers, base, &ca_pem(authorities), name).new_destinations(&current)
        };
        for server in [
            "ldaps://DC1.corp.example:636/",
            "ldaps://dc2.corp.example:3269",
            "dns://corp.example",
            "dns://CORP.example/Paris",
            "client",
            "default",
        ] {
            assert!(beyond(&[server], base, &["B"], "svc").is_empty(), "{server}");
        }
        for server in [
            "ldaps://dc1.corp.example:3269",
            "ldaps://dc2.corp.example",
            "ldaps://dc3.corp.example",
            "dns://other.example",
        ] {
            assert_eq!(beyond(&["client", server], base, &["A", "B"], "svc"), ["servers"], "{server}");
        }
        assert_eq!(beyond(&["default"], "DC=other,DC=example", &["A"], "svc"), ["servers"]);
        assert_eq!(beyond(&[], base, &["A", "C"], "svc"), ["authorities"]);
        assert_eq!(beyond(&[], base, &["A"], "other"), ["bind_name"]);
    }
}

//! A script that grants the access account the rights that it needs, and no more. This file
//! only writes text; it contacts no server and runs nothing.
//!
//! In a Windows domain, on users below each OU: the extended right *Reset Password*, and [`DirectoryKind::attributes`]. On the
//! container of fine-grained password policies: read. In each further container: create and delete service connection points, and
//! write existing ones. On the domain: *Unexpire Password*, and on request the rights to push changes.
//! Running the script twice changes nothing more. The script looks up the ids of the attributes.

mod servers;

pub use servers::ServerDelegation;

use passquorum_domain::directory::{DirectoryKind, DistinguishedName};

const RESET_PASSWORD_RIGHT: &str = "00299570-246d-11d0-a768-00aa006e0529";
/// By id and by name. An access entry for `user` is not inherited by objects of its subclass.
const USER_CLASSES: [(&str, &str); 2] = [
    ("bf967aba-0de6-11d0-a285-00aa003049e2", "user"),
    ("4828cc14-1437-45bc-9b07-ad6f015e5f28", "inetOrgPerson"),
];
const CONNECTION_POINT_CLASS_GUID: &str = "28630ec1-41d5-11d1-a9c1-0000f80367c1";

/// Without it a password expires as soon as it is set (MS-SAMR 3.1.1.8.7).
const UNEXPIRE_RIGHT: (&str, &str) = ("ccc2dc7d-a6ad-4a7a-8846-c04e3cc53501", "Unexpire Password");
/// DS-Replication-Synchronize.
const SYNCHRONIZE_RIGHT: (&str, &str) =
    ("1131f6ab-9c07-11d1-f79f-00c04fc2dcd2", "Replication Synchronization");
/// Read-Only-Replication-Secret-Synchronization.
const SYNCHRONIZE_SECRETS_RIGHT: (&str, &str) =
    ("1131f6ae-9c07-11d1-f79f-00c04fc2dcd2", "Read Only Replication Secret Synchronization");

/// An account's name, with or without its domain. It has only characters that no shell, filter or list reads as more.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AccountName {
    /// The domain's short name.
    domain: Option<String>,
    /// The sAMAccountName.
    name: String,
}

impl std::str::FromStr for AccountName {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (domain, name) = match text.split_once('\\') {
            Some((domain, name)) => (Some(domain), name),
            None => (None, text),
        };
        let is_plain = |part: &str| {
            let plain = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_' | '.' | '$');
            !part.is_empty() && !part.starts_with('-') && part.chars().all(plain)
        };
        if !is_plain(name) || !domain.is_none_or(is_plain) {
            return Err("use NAME or DOMAIN\\NAME, of letters, digits and - _ . $".to_owned());
        }
        Ok(Self { domain: domain.map(str::to_owned), name: name.to_owned() })
    }
}

/// What the access account may push to other domain controllers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PushRights {
    Changes,
    /// Also passwords, to read-only controllers.
    Passwords,
}

pub struct DomainDelegation {
    pub account: AccountName,
    pub ous: Vec<DistinguishedName>,
    /// The attribute for profiles. The caller has checked that it is an LDAP name.
    pub attribute: String,
    /// Further attributes to read, checked in the same way.
    pub extra_reads: Vec<String>,
    /// Where service connection points are made.
    pub containers: Vec<DistinguishedName>,
    pub push: Option<PushRights>,
}

impl DomainDelegation {
    /// The shell script for Samba.
    pub fn samba_script(&self) -> String {
        render_samba_script(self, &self.attributes())
    }

    /// The batch file for Windows.
    pub fn dsacls_script(&self) -> Result<String, String> {
        render_dsacls_script(self, &self.attributes())
    }

    fn attributes(&self) -> Vec<(&str, &'static str)> {
        property_rights(DirectoryKind::ActiveDirectory, &self.attribute, &self.extra_reads)
    }
}

/// Each attribute with its rights, in the notation of SDDL and `dsacls`.
fn property_rights<'a>(
    kind: DirectoryKind,
    profile: &'a str,
    extra_reads: &'a [String],
) -> Vec<(&'a str, &'static str)> {
    let list = kind.attributes();
    let mut rights: Vec<(&str, &str)> = list.written.iter().map(|name| (*name, "RPWP")).collect();
    rights.push((profile, "RPWP"));
    rights.extend(list.auxiliary.iter().chain(list.read).map(|name| (*name, "RP")));
    rights.extend(extra_reads.iter().map(|name| (name.as_str(), "RP")));
    rights
}

fn domain_dn(dn: &DistinguishedName) -> Result<String, String> {
    dn.domain_part().ok_or_else(|| format!("{dn} does not end with its domain, such as DC=corp,DC=example"))
}

/// The domains of all OUs, without duplicates.
fn domains(delegation: &DomainDelegation) -> Result<Vec<String>, String> {
    let mut found: Vec<String> = Vec::new();
    for ou in &delegation.ous {
        let domain = domain_dn(ou)?;
        if !found.iter().any(|other| other.eq_ignore_ascii_case(&domain)) {
            found.push(domain);
        }
    }
    Ok(found)
}

/// The script asks the domain controller for the names that belong to the domain: its base and the schema of its
/// forest.
fn render_samba_script(delegation: &DomainDelegation, attributes: &[(&str, &str)]) -> String {
    let mut script = format!(
        "#!/bin/sh\n\
         # Delegates to {account} what passquorum needs, and no more. Run it as an administrator of the domain:\n\
         #   H=ldap://dc1.corp.example sh delegate.sh -U Administrator\n\
         # or on a controller, as root: H=/var/lib/samba/private/sam.ldb sh delegate.sh\n\
         set -eu\n\
         : \"${{H:?set H to the URL of a domain controller or the path of its database}}\"\n\
         # The values of an attribute, whose long lines are folded.\n\
         values() {{\n    \
         awk -v name=\"$1: \" '\n        \
         function tell() {{ if (index(line, name) == 1) print substr(line, length(name) + 1) }}\n        \
         /^ / {{ line = line substr($0, 2); next }} {{ tell(); line = $0 }} END {{ tell() }}'\n\
         }}\n\
         find() {{\n    \
         filter=$1 name=$2; shift 2\n    \
         found=$(ldbsearch -H \"$H\" \"$@\" \"$filter\" \"$name\" | values \"$name\")\n    \
         [ -n \"$found\" ] || {{ echo \"nothing is found by $filter\" >&2; exit 1; }}\n    \
         echo \"$found\"\n\
         }}\n\
         root() {{ name=$1; shift; find '(objectClass=*)' \"$name\" \"$@\" -s base -b ''; }}\n\
         base=$(root defaultNamingContext \"$@\")\n\
         schema=$(root schemaNamingContext \"$@\")\n\
         id_of() {{ name=$1; shift; find \"(lDAPDisplayName=$name)\" schemaIDGUID \"$@\" -b \"$schema\"; }}\n\
         allow() {{\n    \
         at=$1 sddl=$2; shift 2\n    \
         samba-tool dsacl set -H \"$H\" \"$@\" --objectdn=\"$at\" --sddl=\"$sddl\" >/dev/null\n    \
         echo \"delegated on $at\"\n\
         }}\n\
         sid=$(find '(sAMAccountName={account})' objectSid \"$@\" -b \"$base\")\n\
         users=\n\
         grant() {{ for class in {classes}; do users=\"$users(OA;CIIO;$1;$2;$class;$sid)\"; done; }}\n\
         grant CR {RESET_PASSWORD_RIGHT}\n",
        account = delegation.account.name,
        classes = USER_CLASSES.map(|(id, _)| id).join(" "),
    );
    for (attribute, rights) in attributes {
        script.push_str(&format!("id=$(id_of {attribute} \"$@\")\ngrant {rights} \"$id\"\n"));
    }
    for ou in &delegation.ous {
        script.push_str(&format!("allow {} \"$users\" \"$@\"\n", quote_for_shell(&ou.to_windows_format())));
    }
    let settings = "CN=Password Settings Container,CN=System";
    script.push_str(&format!("allow \"{settings},$base\" \"(A;CI;LCRPLORC;;;$sid)\" \"$@\"\n"));
    for container in &delegation.containers {
        let quoted_dn = quote_for_shell(&container.to_windows_format());
        script.push_str(&format!(
            "allow {quoted_dn} \"(OA;;CCDC;{CONNECTION_POINT_CLASS_GUID};;$sid)(OA;CIIO;RPWPSDLCLORC;;{CONNECTION_POINT_CLASS_GUID};$sid)\" \"$@\"\n"
        ));
    }
    for (right, _) in domain_rights(delegation) {
        script.push_str(&format!("allow \"$base\" \"(OA;;CR;{right};;$sid)\" \"$@\"\n"));
    }
    script
}

/// The extended rights on the domain, by id and by name.
fn domain_rights(delegation: &DomainDelegation) -> &'static [(&'static str, &'static str)] {
    match delegation.push {
        None => &[UNEXPIRE_RIGHT],
        Some(PushRights::Changes) => &[UNEXPIRE_RIGHT, SYNCHRONIZE_RIGHT],
        Some(PushRights::Passwords) => &[UNEXPIRE_RIGHT, SYNCHRONIZE_RIGHT, SYNCHRONIZE_SECRETS_RIGHT],
    }
}

/// Quotes a text as one word for a POSIX shell.
pub fn quote_for_shell(text: &str) -> String {
    format!("'{}'", text.replace('\'', "'\\''"))
}

fn render_dsacls_script(
    delegation: &DomainDelegation,
    attributes: &[(&str, &str)],
) -> Result<String, String> {
    let Some(domain) = &delegation.account.domain else {
        return Err("dsacls needs the account with its domain, such as CORP\\svc-sspr".to_owned());
    };
    let trustee = format!("{domain}\\{}", delegation.account.name);
    // `cmd.exe` reads the following lines in the active code page, and this text is UTF-8.
    let mut script = format!(
        "@echo off\r\nchcp 65001 >nul\r\nrem Delegates to {trustee} what passquorum needs, and no more. Run it as an administrator of the domain.\r\n"
    );
    let mut push_line = |dn: &str, flags: &str, grants: &[String]| -> Result<(), String> {
        let grants: Vec<_> = grants.iter().map(|grant| format!("\"{trustee}:{grant}\"")).collect();
        script.push_str(&format!(
            "dsacls {} {flags}/G {} || exit /b 1\r\n",
            quote_for_batch(dn)?,
            grants.join(" ")
        ));
        Ok(())
    };
    // A line for each class, since `cmd.exe` limits the length of a line.
    for (_, class) in USER_CLASSES {
        let mut grants = vec![format!("CA;Reset Password;{class}")];
        grants.extend(attributes.iter().map(|(attribute, rights)| format!("{rights};{attribute};{class}")));
        for ou in &delegation.ous {
            push_line(&ou.to_windows_format(), "/I:S ", &grants)?;
        }
    }
    for domain in domains(delegation)? {
        let settings = format!("CN=Password Settings Container,CN=System,{domain}");
        push_line(&settings, "/I:T ", &["LCRPLORC".to_owned()])?;
        for (_, right) in domain_rights(delegation) {
            push_line(&domain, "", &[format!("CA;{right}")])?;
        }
    }
    for container in &delegation.containers {
        push_line(&container.to_windows_format(), "", &["CCDC;serviceConnectionPoint".to_owned()])?;
        push_line(
            &container.to_windows_format(),
            "/I:S ",
            &["RPWPSDLCLORC;;serviceConnectionPoint".to_owned()],
        )?;
    }
    Ok(script)
}

/// Quotes a text as one word for `cmd.exe`. Inside quotes only two characters are special there: `%`, which is
/// doubled in a batch file, and the quotation mark, which cannot be escaped.
fn quote_for_batch(text: &str) -> Result<String, String> {
    if text.contains('"') {
        return Err(format!("{text}: a name with a quotation mark cannot be written in a batch file"));
    }
    Ok(format!("\"{}\"", text.replace('%', "%%")))
}

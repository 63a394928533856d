//! `directory check`: prints which rights of the service account the node found, and how to grant missing ones.

use super::super::connection::warn_of_password_expiry;
use super::super::doctor::directory::{are_all_ok, check_connection};
use super::super::{CliError, data_dir, escape_controls, find_connection, print_line};
use crate::cli::args::CheckArgs;
use crate::cli::client::{ClientError, LocalClient};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::{AccessRight, RightCheck, RightStatus, RightsReport};
use serde_json::json;
use std::collections::BTreeSet;

pub(super) async fn check(args: CheckArgs) -> Result<(), CliError> {
    let CheckArgs { output, alias, ou, user, container } = args;
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = find_connection(&config, alias.as_deref())?;
    let path = format!("/api/v1/connections/{}/rights", connection.id);
    let request = json!({ "below": ou, "users": user, "containers": container });
    let report: RightsReport = match client.post(&path, &request).await {
        Err(ClientError::Refused(problem)) if problem.is_directory_read_only() => {
            // A server that does not answer may be the writable one.
            let checks = check_connection(&client, connection.id, &connection.alias).await;
            let message = problem.to_string();
            return Err(if are_all_ok(&checks) {
                CliError::failed(message)
            } else {
                CliError::unavailable(message)
            });
        }
        response => response?,
    };
    print_line(&if output.json {
        serde_json::to_string(&report)?
    } else {
        render(&report, connection.kind(), &connection.profile_attribute)
    })?;
    if !output.json {
        warn_of_password_expiry(&client, connection.id).await;
    }
    if report.is_complete() {
        Ok(())
    } else {
        Err(CliError::failed("some rights are missing or could not be checked"))
    }
}

fn render(report: &RightsReport, kind: DirectoryKind, profile_attribute: &str) -> String {
    let RightsReport { account, dc, users, checks, protected, warnings } = report;
    let mut out = format!(
        "{} as {} sees it; {users} users were checked\n",
        escape_controls(account),
        escape_controls(dc)
    );
    let is_held_read =
        |check: &RightCheck| matches!(check.right, AccessRight::Read(_)) && check.status == RightStatus::Held;
    for group in
        checks.chunk_by(|one, next| is_held_read(one) && is_held_read(next) && one.object == next.object)
    {
        let Some(mut check) = group.first().cloned() else { continue };
        if group.len() > 1 {
            check.right = AccessRight::Read(format!("{} attributes", group.len()));
        }
        out.push_str(&render_check(&check, kind));
    }
    out.push_str("  note     not checked: other servers, and reading the members of groups. `passquorum directory selftest` tries both.\n");
    if let Some(example) = protected.first() {
        out.push_str(&format!(
            "  note     {} users are protected by the domain (adminCount), such as {}: they inherit no rights, as intended. Leave them out of the policies' scopes.\n",
            protected.len(),
            escape_controls(example.as_str())
        ));
    }
    let is_missing_for_some = checks.iter().any(|check| {
        check.right == AccessRight::ResetPassword && check.example.is_some() && check.lacking < *users
    });
    if kind.is_windows_domain() && is_missing_for_some {
        out.push_str("  note     only some users cannot be reset. If they or their OU have inheritance disabled, no grant above them helps: enable it under Security > Advanced.\n");
    }
    if kind.is_windows_domain()
        && checks.iter().any(|check| check.status == RightStatus::Missing && check.example.is_some())
    {
        out.push_str("  note     if a right stays missing after a grant, remove the Deny entry for the account or its groups under Security > Advanced.\n");
    }
    for warning in warnings {
        out.push_str(&format!("  warning  {}\n", escape_controls(warning)));
    }
    let is_grantable = |check: &RightCheck| {
        !matches!(
            check.right,
            AccessRight::KeepProfile(_) | AccessRight::ChangeUsers | AccessRight::ApplyFilters
        ) && !is_refused_by_policy(check, kind)
    };
    let is_missing = |check: &&RightCheck| check.status != RightStatus::Held;
    let form = if kind.is_windows_domain() { String::new() } else { format!(" --form {}", kind.name()) };
    let mut options = read_options(checks, kind);
    if !profile_attribute.eq_ignore_ascii_case(kind.default_profile_attribute()) {
        options.push_str(&format!(" --profile-attribute {profile_attribute}"));
    }
    let delegate = format!(
        "`passquorum directory delegate{form}{options}` writes the script that grants what is missing"
    );
    out.push_str(if report.is_complete() {
        "no right is missing"
    } else if report.users > 0
        && checks.iter().filter(is_missing).all(|check| is_refused_by_policy(check, kind))
    {
        "change the password policy on the server"
    } else if report.users > 0 && !checks.iter().filter(is_missing).any(is_grantable) {
        "`passquorum connection set` changes the connection"
    } else {
        &delegate
    });
    out
}

/// A reset that an access rule refuses has a user as its example.
fn is_refused_by_policy(check: &RightCheck, kind: DirectoryKind) -> bool {
    kind == DirectoryKind::Openldap && check.right == AccessRight::ResetPassword && check.example.is_none()
}

/// The options for hidden attributes that the script does not grant by itself.
fn read_options(checks: &[RightCheck], kind: DirectoryKind) -> String {
    let mut options = BTreeSet::new();
    for check in checks.iter().filter(|check| check.status != RightStatus::Held) {
        if let AccessRight::Read(name) = &check.right
            && !name.eq_ignore_ascii_case("userPassword")
            && !kind.attributes().read.contains(&name.as_str())
            && checks.iter().all(|other| other.right != AccessRight::Write(name.clone()))
        {
            options.insert(format!(" --read {name}"));
        }
    }
    options.into_iter().collect()
}

fn render_check(check: &RightCheck, kind: DirectoryKind) -> String {
    let RightCheck { right, object, status, lacking, example } = check;
    let at = escape_controls(object.as_str());
    match status {
        RightStatus::Held => format!("  yes      {right}: {at}\n"),
        RightStatus::Unknown => {
            format!(
                "  unknown  {right}: {at}; the server's answer does not show whether the account has this right\n"
            )
        }
        RightStatus::Missing if is_refused_by_policy(check, kind) => {
            format!("  MISSING  {right}: {at}\n           turn off pwdSafeModify in the password policy\n")
        }
        RightStatus::Missing => {
            let affected = example.as_ref().map_or_else(String::new, |example| {
                format!(" for {lacking}, such as {}", escape_controls(example.as_str()))
            });
            format!("  MISSING  {right}: {at}{affected}\n           {}\n", grant_hint(right, kind))
        }
    }
}

/// How to grant the right by hand.
fn grant_hint(right: &AccessRight, kind: DirectoryKind) -> String {
    let rules = match kind {
        DirectoryKind::Openldap => "olcAccess",
        DirectoryKind::Ds389 => "an ACI",
        DirectoryKind::ActiveDirectory | DirectoryKind::AdLds => return windows_grant_hint(right),
    };
    let access = match right {
        AccessRight::KeepProfile(attribute) => {
            return format!(
                "no object class of these users allows {attribute}: add one that does, or choose another profile attribute"
            );
        }
        AccessRight::Read(attribute) if attribute.eq_ignore_ascii_case("userPassword") => {
            format!("search access to {attribute}")
        }
        AccessRight::Read(attribute) => format!("read access to {attribute}"),
        AccessRight::Write(attribute) => format!("write access to {attribute}"),
        AccessRight::ResetPassword => "write access to userPassword".to_owned(),
        AccessRight::ReadUser => "read access to the users".to_owned(),
        AccessRight::ReadPasswordPolicy => {
            "read access to the password policies and their settings in cn=config".to_owned()
        }
        other => return windows_grant_hint(other),
    };
    format!("grant {access} in {rules}")
}

fn windows_grant_hint(right: &AccessRight) -> String {
    match right {
        AccessRight::ReadUser => "grant Read on user objects, inherited".to_owned(),
        AccessRight::Read(attribute) => {
            format!("grant Read of the property {attribute} on user objects, inherited")
        }
        AccessRight::ResetPassword => {
            "grant the extended right Reset Password on user objects, inherited".to_owned()
        }
        AccessRight::Write(attribute) => {
            format!("grant Read and Write of the property {attribute} on user objects, inherited")
        }
        AccessRight::KeepProfile(attribute) => {
            format!("{attribute} is too small: choose another profile attribute, such as comment")
        }
        AccessRight::ApplyFilters => {
            "correct --user-filter or --disabled-filter, unless one of their attributes is listed as unreadable".to_owned()
        }
        AccessRight::ChangeUsers => {
            "port 3269 is the global catalog, where nothing can be changed: name the controller without a port".to_owned()
        }
        AccessRight::ReadPasswordSettings | AccessRight::ReadPasswordPolicy => "grant Read on it and what is in it".to_owned(),
        AccessRight::UnexpirePassword => "grant the extended right Unexpire Password on the domain".to_owned(),
        AccessRight::ChangePassword => "grant the extended right Change Password on user objects, inherited".to_owned(),
        AccessRight::MakeConnectionPoint => "grant Create serviceConnectionPoint objects".to_owned(),
        AccessRight::WriteConnectionPoints => {
            "grant Write of adminDescription, keywords and serviceBindingInformation on these objects"
                .to_owned()
        }
        AccessRight::RemoveConnectionPoint => "grant Delete serviceConnectionPoint objects".to_owned(),
        AccessRight::WriteMirror => {
            "grant Create serviceConnectionPoint objects on its parent, or Write on it if it exists"
                .to_owned()
        }
        AccessRight::PushPasswords => {
            "grant the extended right Read Only Replication Secret Synchronization on the domain".to_owned()
        }
        AccessRight::PushChanges => "grant the extended right Replication Synchronization on the domain".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::directory::DistinguishedName;

    #[test]
    fn only_an_attribute_outside_the_script_needs_an_option() {
        let check = |right| RightCheck {
            right,
            object: DistinguishedName::parse("DC=a").unwrap(),
            status: RightStatus::Missing,
            lacking: 1,
            example: None,
        };
        let mut checks = ["pager", "mail", "comment", "pager"]
            .map(|name| check(AccessRight::Read(name.to_owned())))
            .to_vec();
        checks.push(check(AccessRight::Write("comment".to_owned())));
        assert_eq!(read_options(&checks, DirectoryKind::ActiveDirectory), " --read pager");
    }

    #[test]
    fn a_grant_is_advised_only_where_it_helps() {
        for (right, advice, is_grantable) in [
            (AccessRight::ResetPassword, "pwdSafeModify", false),
            (AccessRight::KeepProfile("carLicense".to_owned()), "no object class", false),
            (AccessRight::ApplyFilters, "--user-filter", false),
            (AccessRight::Read("loginShell".to_owned()), "--read loginShell", true),
        ] {
            let object = DistinguishedName::parse("DC=a").unwrap();
            let checks =
                vec![RightCheck { right, object, status: RightStatus::Missing, lacking: 0, example: None }];
            let report = RightsReport {
                account: String::new(),
                dc: String::new(),
                users: 1,
                checks,
                protected: Vec::new(),
                warnings: Vec::new(),
            };
            let output = render(&report, DirectoryKind::Openldap, "roomNumber");
            assert_eq!(output.contains("--profile-attribute roomNumber"), is_grantable, "{output}");
            assert!(output.contains(advice), "{output}");
            assert_eq!(output.contains("grant"), is_grantable, "{output}");
        }
    }

    #[test]
    fn missing_right_is_reported_with_example_and_remedy() {
        let dn = |text: &str| DistinguishedName::parse(text).unwrap();
        let object = dn("OU=People,DC=a");
        let bob = dn("CN=bob,OU=People,DC=a");
        let missing = RightCheck {
            right: AccessRight::Write("comment".to_owned()),
            object,
            status: RightStatus::Missing,
            lacking: 3,
            example: Some(bob),
        };
        let output = render_check(&missing, DirectoryKind::ActiveDirectory);
        assert!(
            output.contains("MISSING  write comment of users: OU=People,DC=a for 3, such as CN=bob"),
            "{output}"
        );
        assert!(output.contains("Read and Write of the property comment"), "{output}");
        assert!(
            render_check(&missing, DirectoryKind::Openldap).contains("write access to comment in olcAccess")
        );
        let held = RightCheck { right: AccessRight::ResetPassword, status: RightStatus::Held, ..missing };
        assert_eq!(
            render_check(&held, DirectoryKind::ActiveDirectory),
            "  yes      reset passwords of users: OU=People,DC=a\n"
        );
    }
}

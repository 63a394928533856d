//! Finds the connection that `connection set` changes.

use crate::cli::args::ConnectionArgs;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::ids::ConnectionId;
use uuid::Uuid;

/// If a connection has this alias, it is changed and keeps the spelling of its alias, and its profile attribute if
/// none is given. Otherwise a new connection gets a new id.
pub(super) fn resolve_connection(
    mut args: ConnectionArgs,
    config: &RealmConfig,
    new_id: impl FnOnce() -> Uuid,
) -> (Uuid, ConnectionArgs) {
    let existing = match args.id {
        Some(id) => config.connection(ConnectionId(id)),
        None => {
            passquorum_text::find_by_name(&config.connections, |connection| &connection.alias, &args.alias)
        }
    };
    let Some(existing) = existing else {
        return (args.id.unwrap_or_else(new_id), args);
    };
    if args.id.is_none() {
        args.alias.clone_from(&existing.alias);
    }
    let kind = args.kind.unwrap_or_else(|| existing.kind());
    let attribute = kind.adopt_profile_attribute(existing.kind(), &existing.profile_attribute);
    args.profile_attribute.get_or_insert_with(|| attribute.to_owned());
    (existing.id.0, args)
}

#[cfg(test)]
mod tests {
    use super::super::{RequiredSettings, request_body};
    use super::*;
    use crate::cli::args::{Cli, CliCommand, ConnectionCommand};
    use clap::Parser as _;
    use passquorum_domain::config::{DirectoryEndpoint, DomainConnection};

    fn typed(alias: &str, more: &[&str]) -> ConnectionArgs {
        let rest = "--server ldaps://dc1 --base DC=a --authorities ca.pem --account svc --domain";
        let words = "passquorum connection set".split(' ').chain(rest.split(' ')).chain([alias]);
        match Cli::try_parse_from(words.chain(more.iter().copied())).unwrap().command {
            CliCommand::Connection(ConnectionCommand::Set(args)) => *args,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn the_same_command_again_corrects_the_connection_that_has_the_alias() {
        let corp = Uuid::from_u128(1);
        let lab = Uuid::from_u128(2);
        let mut config = RealmConfig::empty();
        for (id, alias, attribute) in [(corp, "CORP", "info"), (lab, "Lab", "comment")] {
            config.connections.push(DomainConnection {
                id: ConnectionId(id),
                alias: alias.to_owned(),
                endpoint: DirectoryEndpoint::Embedded,
                profile_attribute: attribute.to_owned(),
                former_profile_attribute: None,
            });
        }
        let of = |args| resolve_connection(args, &config, || Uuid::from_u128(3));
        for alias in ["CORP", "corp", " Corp", "ＣＯＲＰ"] {
            let (id, args) = of(typed(alias, &[]));
            assert_eq!((id, args.alias.as_str()), (corp, "CORP"), "{alias}");
            assert_eq!(
                request_body(&args, &RequiredSettings::default(), None)["profile_attribute"],
                "info",
                "users' answers are stored there"
            );
        }
        let (id, args) = of(typed("corp", &["--profile-attribute", "notes"]));
        assert_eq!(
            (id, request_body(&args, &RequiredSettings::default(), None)["profile_attribute"].as_str()),
            (corp, Some("notes"))
        );
        let (id, args) = of(typed("LABOR", &["--id", &lab.to_string()]));
        assert_eq!((id, args.alias.as_str()), (lab, "LABOR"), "by its id it can have another name");
        let sent = |alias: &str, more: &[&str]| {
            request_body(&of(typed(alias, more)).1, &RequiredSettings::default(), None)
        };
        assert_eq!(sent("Lab", &["--kind", "openldap"])["profile_attribute"], "carLicense");
        assert_eq!(sent("Lab", &["--kind", "ad-lds"])["profile_attribute"], "comment");
        assert_eq!(sent("CORP", &["--kind", "389"])["profile_attribute"], "info");
        let new_id = sent("NEW", &["--passwords-only", "--kind", "389"]);
        assert_eq!(new_id["profile_attribute"], "carLicense");
        assert!(
            new_id["endpoint"]["ldaps"]["kind"] == "389"
                && new_id["endpoint"]["ldaps"]["passwords_only"] == true
        );
        assert_eq!(
            sent("CORP", &["--passwords-only", "false"])["endpoint"]["ldaps"]["passwords_only"],
            false
        );
        assert!(sent("CORP", &[])["endpoint"]["ldaps"]["kind"].is_null(), "the node keeps the kind");
        let (id, args) = of(typed("NEW", &[]));
        assert!(
            id == Uuid::from_u128(3)
                && request_body(&args, &RequiredSettings::default(), None)["profile_attribute"] == "comment"
        );
    }
}

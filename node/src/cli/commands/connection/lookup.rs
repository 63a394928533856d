//! Finds the connection that `connection set` changes.

use crate::cli::args::ConnectionArgs;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::ids::ConnectionId;
use uuid::Uuid;

/// If a connection has this alias, it is changed and keeps the spelling of its alias, and its profile attribute if
/// none is given. Otherwise a new connection gets a new id.
pub(super) fn of(
    mut args: ConnectionArgs,
    config: &RealmConfig,
    new: impl FnOnce() -> Uuid,
) -> (Uuid, ConnectionArgs) {
    let present = match args.id {
        Some(id) => config.connection(ConnectionId(id)),
        None => passquorum_text::named(&config.connections, |connection| &connection.alias, &args.alias),
    };
    let Some(present) = present else {
        return (args.id.unwrap_or_else(new), args);
    };
    if args.id.is_none() {
        args.alias.clone_from(&present.alias);
    }
    args.profile_attribute.get_or_insert_with(|| present.profile_attribute.clone());
    (present.id.0, args)
}

#[cfg(test)]
mod tests {
    use super::super::body;
    use super::*;
    use crate::cli::args::{Cli, CliCommand, ConnectionCommand};
    use clap::Parser as _;
    use passquorum_domain::config::{DirectoryEndpoint, DomainConnection};

    fn typed(alias: &str, more: &[&str]) -> ConnectionArgs {
        let rest = "--server ldaps://dc1 --base DC=a --authorities ca.pem --bind-name svc --alias";
        let words = "passquorum connection set".split(' ').chain(rest.split(' ')).chain([alias]);
        match Cli::try_parse_from(words.chain(more.iter().copied())).unwrap().command {
            CliCommand::Connection(ConnectionCommand::Set(args)) => args,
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
        let of = |args| of(args, &config, || Uuid::from_u128(3));
        for alias in ["CORP", "corp", " Corp", "ＣＯＲＰ"] {
            let (id, args) = of(typed(alias, &[]));
            assert_eq!((id, args.alias.as_str()), (corp, "CORP"), "{alias}");
            assert_eq!(body(&args, "", "")["profile_attribute"], "info", "users' answers are stored there");
        }
        let (id, args) = of(typed("corp", &["--profile-attribute", "notes"]));
        assert_eq!((id, body(&args, "", "")["profile_attribute"].as_str()), (corp, Some("notes")));
        let (id, args) = of(typed("LABOR", &["--id", &lab.to_string()]));
        assert_eq!((id, args.alias.as_str()), (lab, "LABOR"), "by its id it can have another name");
        let sent = |alias: &str, more: &[&str]| body(&of(typed(alias, more)).1, "", "");
        let new = sent("NEW", &["--passwords-only", "--kind", "389"]);
        assert_eq!(new["profile_attribute"], "carLicense");
        assert!(
            new["endpoint"]["ldaps"]["kind"] == "389" && new["endpoint"]["ldaps"]["passwords_only"] == true
        );
        assert_eq!(
            sent("CORP", &["--passwords-only", "false"])["endpoint"]["ldaps"]["passwords_only"],
            false
        );
        assert!(sent("CORP", &[])["endpoint"]["ldaps"]["kind"].is_null(), "the node keeps the kind");
        let (id, args) = of(typed("NEW", &[]));
        assert!(id == Uuid::from_u128(3) && body(&args, "", "")["profile_attribute"] == "comment");
    }
}

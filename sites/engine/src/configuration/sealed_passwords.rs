//! Two checks of the sealed passwords in a configuration. First, this realm must be able to open each. A password from
//! another realm or connection, or under a key that is gone, would otherwise fail only at the next directory request.
//! Second, each must go to the server that it was entered for. Otherwise an administrator could have it sent to a
//! server of their own.

use crate::ports::Ports;
use passquorum_domain::config::{
    ConfigChange, ConfigProblem, DirectoryEndpoint, DomainConnection, HistoryDatabase, LdapsSettings,
};
use passquorum_domain::email::SmtpServer;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::KeyPurpose;
use std::collections::BTreeSet;

/// Every sealed password in a change that this realm cannot open.
pub fn find_undecryptable(ports: &Ports, change: &ConfigChange) -> Vec<ConfigProblem> {
    let general = match change {
        ConfigChange::SetGeneral(general) => Some(general),
        ConfigChange::Replace(config) => Some(&config.general),
        _ => None,
    };
    let email_settings = general.and_then(|general| general.email.as_ref());
    let servers = email_settings.into_iter().flat_map(|email| email.servers.iter().enumerate());
    let accounts = servers.filter(|(_, server)| !can_open_smtp_password(ports, server)).map(|(index, server)| ConfigProblem {
        field: format!("general.mail.servers[{index}].login.password"),
        message: format!(
            "the password for the mail server {} was not encrypted by this realm for this host and account, or its \
             key is gone; enter it again with `passquorum mail set`",
            server.host
        ),
    });
    let webhooks = general.into_iter().flat_map(|general| general.webhooks.iter().enumerate());
    let secrets = webhooks.flat_map(|(index, webhook)| {
        let can_open = |context: &[u8], sealed| ports.vault.open(KeyPurpose::Webhook, context, sealed).is_ok();
        webhook.sealed_values().filter(move |(_, context, sealed)| !can_open(context, sealed)).map(move |(name, _, sealed)| ConfigProblem {
            field: format!("general.webhooks[{index}].{name}"),
            message: if sealed.0.as_bytes().is_empty() {
                format!("the webhook {} needs a {name}, which no patch or tree can hold; add the webhook on the Admin site, or by PUT /api/v1/webhooks/{}", webhook.name, webhook.id)
            } else {
                format!(
                "the {name} of the webhook {} was not encrypted by this realm for it at this host, or its key is gone; enter it again on the Admin site or by PUT /api/v1/webhooks/{}",
                webhook.name, webhook.id
                )
            },
        })
    });
    let service_problems = general.into_iter().flat_map(|general| general.service_secrets());
    let service_problems = service_problems
        .filter(|secret| ports.vault.open(KeyPurpose::ServiceSecret, &secret.context, secret.sealed).is_err())
        .map(|secret| {
            let remedy = if secret.field.starts_with("general.factors.") {
                "`passquorum factor set-secret` or by PUT /api/v1/factors"
            } else {
                "`passquorum password connected-system set` or by PUT /api/v1/connected-systems/NAME"
            };
            let message = format!(
                "this realm did not encrypt this secret for this server, or its key is gone; enter it again on the Admin site, with {remedy}"
            );
            ConfigProblem { field: secret.field, message }
        });
    let databases = general.into_iter().flat_map(|general| &general.history.database);
    let databases = databases
        .filter(|database| ports.vault.open(KeyPurpose::ServiceSecret, &database.context(), &database.password).is_err())
        .map(|_| ConfigProblem {
            field: HistoryDatabase::PASSWORD_FIELD.to_owned(),
            message: "this realm did not encrypt this password for this server and user, or its key is gone; enter it again with `passquorum history move` or by POST /api/v1/history/move"
                .to_owned(),
        });
    connections(change)
        .into_iter()
        .filter(|(_, connection)| !can_open_bind_password(ports, connection))
        .map(|(path, connection)| ConfigProblem {
            field: format!("{path}.endpoint.Ldaps.bind_password"),
            message: format!(
                "the password for {} was not encrypted by this realm for this connection, or its key is gone; enter it again with `passquorum connection set` or PUT /api/v1/connections/{}",
                connection.alias, connection.id
            ),
        })
        .chain(accounts)
        .chain(secrets)
        .chain(service_problems)
        .chain(databases)
        .collect()
}

/// Finds access account passwords that the change would use with other servers, CAs or accounts
/// than the realm knows for them. Skips the connections in `entered`, whose passwords were entered with this change.
pub fn find_misdirected(
    state: &RealmState,
    change: &ConfigChange,
    entered: &BTreeSet<ConnectionId>,
) -> Vec<ConfigProblem> {
    let connections = connections(change).into_iter();
    let entered_before = connections.filter(|(_, connection)| !entered.contains(&connection.id));
    let problems = entered_before.flat_map(|(path, connection)| {
        let fields = ldaps_settings(connection).map(|ldaps| new_destination_fields(state, connection.id, ldaps)).unwrap_or_default();
        fields.into_iter().map(move |field| ConfigProblem {
            field: format!("{path}.endpoint.Ldaps.{field}"),
            message: format!(
                "the password for {} was entered for other connection settings; enter it again, in the same step, on the Admin site, with \
                 `passquorum connection set` or by PUT /api/v1/connections/{}",
                connection.alias, connection.id
            ),
        })
    });
    problems.collect()
}

/// The fields that would send a sealed password where neither the present configuration nor a stored revision sends it.
fn new_destination_fields(state: &RealmState, id: ConnectionId, ldaps: &LdapsSettings) -> Vec<&'static str> {
    let stored = state.revisions().rev().map(|stored| &stored.config);
    let earlier =
        state.config().into_iter().chain(stored).filter_map(|config| ldaps_settings(config.connection(id)?));
    let earlier = earlier.filter(|earlier| earlier.bind_password == ldaps.bind_password);
    let closest_match = earlier.map(|earlier| ldaps.new_destinations(earlier)).min_by_key(Vec::len);
    closest_match.unwrap_or_else(|| vec!["bind_password"])
}

fn ldaps_settings(connection: &DomainConnection) -> Option<&LdapsSettings> {
    match &connection.endpoint {
        DirectoryEndpoint::Ldaps(ldaps) => Some(ldaps),
        DirectoryEndpoint::Embedded => None,
    }
}

/// The connections of a change, each with its field path.
fn connections(change: &ConfigChange) -> Vec<(String, &DomainConnection)> {
    match change {
        ConfigChange::PutConnection(connection) => vec![("connection".to_owned(), connection)],
        ConfigChange::Replace(config) => (0..)
            .zip(&config.connections)
            .map(|(index, connection)| (format!("connections[{index}]"), connection))
            .collect(),
        _ => Vec::new(),
    }
}

fn can_open_smtp_password(ports: &Ports, server: &SmtpServer) -> bool {
    server.login.as_ref().is_none_or(|login| {
        let context = SmtpServer::context(&server.host, &login.user, login.oauth.as_ref());
        ports.vault.open(KeyPurpose::MailAccount, &context, &login.password).is_ok()
    })
}

fn can_open_bind_password(ports: &Ports, connection: &DomainConnection) -> bool {
    ldaps_settings(connection).is_none_or(|ldaps| {
        let context = connection.id.0.as_bytes();
        ports.vault.open(KeyPurpose::ServiceAccount, context, &ldaps.bind_password).is_ok()
    })
}

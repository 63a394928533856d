//! A controller that answers with given bytes, for the fuzz target.

use super::guard::{
    LdapGuardError, MAX_REQUEST_BYTES, MAX_RESPONSE_BYTES, message, read_message, write_message,
};
use crate::connection::schema::LdapSchema;
use crate::connection::{LdapConnection, RootDseInfo, dial::spawn_client};
use ldap3::LdapError;

use tokio::io::DuplexStream;

/// A bound connection to a controller that sends the next of `responses` for each request, and then closes it.
pub(crate) async fn scripted_connection(
    domain: &str,
    schema: &'static LdapSchema,
    responses: Vec<u8>,
) -> Result<LdapConnection, LdapError> {
    let (client, server) = tokio::io::duplex(1 << 16);
    tokio::spawn(async move { replay_responses(server, &responses).await });
    let root = RootDseInfo {
        domain: domain.to_owned(),
        policy_hints: true,
        password_policy: true,
        ..RootDseInfo::default()
    };
    Ok(LdapConnection {
        schema: schema.clone().into(),
        ..LdapConnection::new(spawn_client(client).await?, root)
    })
}

async fn replay_responses(mut client: DuplexStream, mut responses: &[u8]) -> Result<(), LdapGuardError> {
    while read_message(&mut client, MAX_REQUEST_BYTES).await?.is_some() {
        loop {
            let rest = responses;
            let Ok(Some(bytes)) = read_message(&mut responses, MAX_RESPONSE_BYTES).await else {
                return write_message(&mut client, rest).await;
            };
            write_message(&mut client, &bytes).await?;
            if message::validate_response(&bytes)?.is_last {
                break;
            }
        }
    }
    Ok(())
}

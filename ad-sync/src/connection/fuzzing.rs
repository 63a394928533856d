//! A controller that answers with given bytes, for the fuzz target.

use super::guard::{LdapGuardError, MAX_REQUEST_BYTES, MAX_RESPONSE_BYTES, message, pass_on, read_message};
use crate::connection::schema::LdapSchema;
use crate::connection::{LdapConnection, RootDseInfo, dial::client_of};
use ldap3::LdapError;

use tokio::io::DuplexStream;

/// A bound connection to a controller that sends the next of `answers` for each request, and then closes it.
pub(crate) async fn answered_with(
    domain: &str,
    schema: &'static LdapSchema,
    answers: Vec<u8>,
) -> Result<LdapConnection, LdapError> {
    let (near, far) = tokio::io::duplex(1 << 16);
    tokio::spawn(async move { answer(far, &answers).await });
    let root = RootDseInfo {
        domain: domain.to_owned(),
        policy_hints: true,
        password_policy: true,
        ..RootDseInfo::default()
    };
    Ok(LdapConnection { schema, ..LdapConnection::new(client_of(near).await?, root) })
}

async fn answer(mut client: DuplexStream, mut answers: &[u8]) -> Result<(), LdapGuardError> {
    while read_message(&mut client, MAX_REQUEST_BYTES).await?.is_some() {
        loop {
            let rest = answers;
            let Ok(Some(whole)) = read_message(&mut answers, MAX_RESPONSE_BYTES).await else {
                return pass_on(&mut client, rest).await;
            };
            pass_on(&mut client, &whole).await?;
            if message::answer(&whole)?.is_last {
                break;
            }
        }
    }
    Ok(())
}

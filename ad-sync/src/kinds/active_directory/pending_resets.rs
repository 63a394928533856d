//! Finds the passwords that were reset and must still be changed, by the times at which the controller wrote their attributes.

use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::time::{from_file_time, parse_generalized, read_server_time};
use crate::users::versions::{self, AttributeNumber, METADATA_ATTR};
use ldap3::Scope;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::takeover::PendingResets;
use passquorum_domain::types::time::{Span, Timestamp};

const USERS_PER_SEARCH: u8 = 100;
/// The tools of Windows and Samba reset a password and force its change by two requests.
const MAX_GAP: Span = Span::seconds(2);
/// A script may give a new account one password after another.
const MIN_ACCOUNT_AGE: Span = Span::minutes(1);
const UNICODE_PWD: AttributeNumber = AttributeNumber::microsoft(90);
const PWD_LAST_SET: AttributeNumber = AttributeNumber::microsoft(96);
/// Unlike `unicodePwd`, it is not written for the empty password of a new account.
const SUPPLEMENTAL_CREDENTIALS: AttributeNumber = AttributeNumber::microsoft(125);

pub(crate) async fn read(
    connection: &LdapConnection,
    users: &[ObjectGuid],
) -> Result<Option<PendingResets>, LdapRequestError> {
    let Some(now) = read_server_time(connection).await?.and_then(from_file_time) else { return Ok(None) };
    let mut resets = PendingResets { now, ..PendingResets::default() };
    for batch in users.chunks(USERS_PER_SEARCH.into()) {
        let filter = filter::among(connection.schema(), batch.iter().copied(), "(pwdLastSet=0)");
        let attributes = ["objectGUID", "whenCreated", METADATA_ATTR];
        let found = connection
            .search(connection.domain(), Scope::Subtree, &filter, &attributes, USERS_PER_SEARCH.into())
            .await?;
        resets.reset_at.extend(found.iter().filter_map(|user| Some((user.guid()?, reset_time(user)?))));
    }
    Ok(Some(resets))
}

/// Samba leaves the stamp of a `pwdLastSet` that is 0 already. A user's own change would not have left it at 0.
fn reset_time(user: &LdapEntry) -> Option<Timestamp> {
    let [written, forced] = [UNICODE_PWD, PWD_LAST_SET].map(|number| versions::write_time(user, number));
    let (written, created) = (written?, parse_generalized(user.text("whenCreated")?)?);
    let is_first = versions::attribute_version(user, Some(SUPPLEMENTAL_CREDENTIALS))? < 2
        || written.since(created) < MIN_ACCOUNT_AGE;
    (!is_first && forced? <= written.plus(MAX_GAP)).then_some(written)
}

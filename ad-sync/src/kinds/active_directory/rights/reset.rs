//! Reads the rights of a reset on many users at once, and judges them as the full check does.

use super::super::security::{self, AccessDecision, CONTROL_ACCESS, DESCRIPTOR_ATTR};
use super::{ALLOWED_ATTRIBUTES_ATTR, RESET_PASSWORD_RIGHT, decide, has_value, parse_token};
use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use ldap3::Scope;
use passquorum_domain::directory::UserRef;
use passquorum_domain::ports::{AccessRight, MissingRights, ResetOptions};

const USERS_PER_SEARCH: u8 = 100;

pub(crate) async fn find_missing(
    connection: &LdapConnection,
    users: &[UserRef],
) -> Result<MissingRights, LdapRequestError> {
    let token = parse_token(connection.read("", filter::ANY_OBJECT, &["tokenGroups"]).await?.as_ref());
    let attributes = ["objectGUID", DESCRIPTOR_ATTR, ALLOWED_ATTRIBUTES_ATTR];
    let mut missing = MissingRights::new();
    for batch in users.chunks(USERS_PER_SEARCH.into()) {
        let filter = filter::among(connection.schema(), batch.iter().map(|user| user.guid), filter::USER);
        let (limit, controls) = (USERS_PER_SEARCH.into(), vec![security::dacl_control()]);
        let search = connection.search_with_controls(
            connection.domain(),
            Scope::Subtree,
            &filter,
            &attributes,
            limit,
            controls,
        );
        for user in search.await? {
            let mut rights = ResetOptions::ALL.rights();
            rights.retain(|right| match right {
                AccessRight::Write(attribute) => !has_value(&user, ALLOWED_ATTRIBUTES_ATTR, attribute),
                _ => {
                    decide(&token, &user, CONTROL_ACCESS, &[RESET_PASSWORD_RIGHT])
                        == Some(AccessDecision::Denied)
                }
            });
            missing.extend(user.guid().map(|guid| (guid, rights)));
        }
    }
    Ok(missing)
}

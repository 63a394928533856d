//! A reference to a user that may stand in the address of their page, so that an operator can reload the page or go back
//! to it. It is sealed, because browsers and proxies keep addresses. It gives no rights: each use is judged like a search.

use super::desk::Desk;
use super::person_status::{LATEST, PersonStatus, Search, Wanted, look_up};
use crate::failure::Failure;
use crate::visitor::session::{STAFF_SESSION, SealedCookie};
use passquorum_domain::directory::UserRef;

/// Seals a reference to the user for this operator's browser.
pub fn seal(desk: &Desk, user: &PersonStatus) -> Result<String, Failure> {
    let ports = &desk.app.ports;
    let UserRef { connection, guid, .. } = user.record.user;
    let expires = ports.now().plus(STAFF_SESSION);
    SealedCookie::Bookmark.seal(ports, desk.visitor.browser(), expires, &(connection, guid))
}

/// Finds the user again. Returns none if the reference has expired or is another browser's, or if the operator may not help
/// the user now.
pub async fn open(desk: &Desk, sealed: &str) -> Result<Option<PersonStatus>, Failure> {
    let ports = &desk.app.ports;
    let Some((connection, guid)) = SealedCookie::Bookmark.open(ports, desk.visitor.browser(), sealed) else {
        return Ok(None);
    };
    let user = UserRef { connection, guid, dc: String::new() };
    Ok(match look_up(desk, Wanted::Known(&user), LATEST).await? {
        Search::Served(user) => Some(*user),
        Search::NotServed | Search::Several => None,
    })
}

//! Reads the members of one configured group, without a listing of the domain.

use super::objects;
use crate::ports::Ports;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, ListedUser, UserFilter};
use passquorum_domain::types::ids::ConnectionId;

/// At most `limit` members, by logon name, whatever the group's name is now. `None` if it is missing or its members cannot be read.
pub(crate) async fn read(
    ports: &Ports,
    connection: ConnectionId,
    group: &DistinguishedName,
    limit: usize,
) -> Result<Option<Vec<ListedUser>>, DirectoryError> {
    let known = ports.consensus.local_state().known_objects(connection);
    let directory = ports.directories.open(connection).await?;
    let present = objects::present_names(&known, &*directory, std::slice::from_ref(group)).await?.pop();
    let Some(present) = present else { return Ok(None) };
    let filter = UserFilter { member_of: Some(present), with_details: true, ..UserFilter::default() };
    let mut pages = match directory.list_users(&filter).await {
        Err(error) if error.reason == DirectoryErrorKind::NotFound => return Ok(None),
        pages => pages?,
    };
    let mut members = Vec::new();
    while members.len() < limit
        && let Some(page) = pages.next_page().await?
    {
        members.extend(page);
    }
    members.sort_unstable_by(|one, other| one.account.cmp(&other.account));
    members.truncate(limit);
    Ok(Some(members))
}

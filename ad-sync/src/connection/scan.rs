//! A search that no index serves. The controller gets a time limit, so that it stops working when this node stops
//! waiting.

use super::{LdapConnection, LdapEntry, PAGED_RESULTS_OID, collect, paging};
use crate::error::LdapRequestError;
use ldap3::controls::{Control, PagedResults, RawControl};
use ldap3::{Scope, SearchOptions};
use std::time::Duration;
use tokio::time::Instant;

const OPERATIONS_ERROR: u32 = 1;
const TIME_LIMIT_EXCEEDED: u32 = 3;

impl LdapConnection {
    /// Up to `most` entries below `base` that match the filter and are wanted. After `limit` it returns those that it has.
    pub(crate) async fn scan(
        &self,
        base: &str,
        filter: &str,
        attributes: &[&str],
        most: i32,
        limit: Duration,
        is_wanted: impl Fn(&LdapEntry) -> bool,
    ) -> Result<Vec<LdapEntry>, LdapRequestError> {
        let end = Instant::now() + limit;
        let enough = usize::try_from(most).unwrap_or_default();
        let mut found = Vec::new();
        let mut cookie = Vec::new();
        loop {
            // Controllers count whole seconds, so one may stop up to a second early.
            let left = end.saturating_duration_since(Instant::now()).as_secs() + 2;
            let mut ldap = self.ldap.clone();
            ldap.with_controls(RawControl { crit: true, ..PagedResults { size: most, cookie }.into() });
            ldap.with_search_options(SearchOptions::new().timelimit(i32::try_from(left).unwrap_or(i32::MAX)));
            let answer = collect(&mut ldap, self.schema, base, Scope::Subtree, filter, attributes, most);
            let Ok(Ok((entries, result))) = tokio::time::timeout(self.left(), answer).await else {
                return Err(LdapRequestError::NotDone);
            };
            // Samba may report the end of its time as an operations error.
            let is_late =
                result.rc == TIME_LIMIT_EXCEEDED || (result.rc == OPERATIONS_ERROR && Instant::now() >= end);
            if result.rc != 0 && !is_late {
                return Err(LdapRequestError::Refused(result));
            }
            found.extend(entries.into_iter().filter(&is_wanted));
            let controls = result.ctrls.into_iter().map(|Control(_, control)| control);
            let place = controls.filter(|one| one.ctype == PAGED_RESULTS_OID).find_map(|one| one.val);
            cookie = place.as_deref().and_then(paging::cookie).unwrap_or_default().to_vec();
            if result.rc != 0 || cookie.is_empty() || found.len() >= enough || Instant::now() >= end {
                found.truncate(enough);
                return Ok(found);
            }
        }
    }
}

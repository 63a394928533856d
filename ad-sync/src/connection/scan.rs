//! A search that no index serves. The controller gets a time limit, so that it stops working when this node stops
//! waiting.

use super::{LdapConnection, LdapEntry, PAGED_RESULTS_OID, collect_entries, paging};
use crate::error::LdapRequestError;
use ldap3::controls::{Control, PagedResults, RawControl};
use ldap3::{Scope, SearchOptions};
use std::time::Duration;
use tokio::time::Instant;

const OPERATIONS_ERROR: u32 = 1;
const TIME_LIMIT_EXCEEDED: u32 = 3;

impl LdapConnection {
    /// Up to `max_entries` entries below `base` that match the filter and are wanted. After `time_limit` it returns those that it has.
    pub(crate) async fn scan(
        &self,
        base: &str,
        filter: &str,
        attributes: &[&str],
        max_entries: i32,
        time_limit: Duration,
        predicate: impl Fn(&LdapEntry) -> bool,
    ) -> Result<Vec<LdapEntry>, LdapRequestError> {
        let deadline = Instant::now() + time_limit;
        let max_len = usize::try_from(max_entries).unwrap_or_default();
        let mut found = Vec::new();
        let mut cookie = Vec::new();
        loop {
            // Controllers count whole seconds, so one may stop up to a second early.
            let remaining_secs = deadline.saturating_duration_since(Instant::now()).as_secs() + 2;
            let mut ldap = self.ldap.clone();
            ldap.with_controls(RawControl {
                crit: true,
                ..PagedResults { size: max_entries, cookie }.into()
            });
            ldap.with_search_options(
                SearchOptions::new().timelimit(i32::try_from(remaining_secs).unwrap_or(i32::MAX)),
            );
            let response = collect_entries(
                &mut ldap,
                &self.schema,
                base,
                Scope::Subtree,
                filter,
                attributes,
                max_entries,
            );
            let Ok(Ok((entries, result))) = tokio::time::timeout(self.response_timeout(), response).await
            else {
                return Err(LdapRequestError::NotDone);
            };
            // Samba may report the end of its time as an operations error.
            let timed_out = result.rc == TIME_LIMIT_EXCEEDED
                || (result.rc == OPERATIONS_ERROR && Instant::now() >= deadline);
            if result.rc != 0 && !timed_out {
                return Err(LdapRequestError::Refused(result));
            }
            found.extend(entries.into_iter().filter(&predicate));
            let controls = result.ctrls.into_iter().map(|Control(_, control)| control);
            let control_value =
                controls.filter(|control| control.ctype == PAGED_RESULTS_OID).find_map(|control| control.val);
            cookie = control_value.as_deref().and_then(paging::parse_cookie).unwrap_or_default().to_vec();
            if result.rc != 0 || cookie.is_empty() || found.len() >= max_len || Instant::now() >= deadline {
                found.truncate(max_len);
                return Ok(found);
            }
        }
    }
}

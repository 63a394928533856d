//! Searches page by page (RFC 2696).

use super::paging::parse_cookie;
use super::*;

/// A broken controller could send pages endlessly.
const MAX_PAGES: usize = 20_000;

impl LdapConnection {
    /// One page of the entries below `base`: at most `size`, from the place where the last page ended.
    pub(crate) async fn search_page(
        &self,
        base: &str,
        filter: &str,
        attributes: &[&str],
        size: i32,
        cookie: Vec<u8>,
    ) -> Result<SearchPage, LdapRequestError> {
        self.search_page_with(base, filter, attributes, size, cookie, None).await
    }

    /// Has no deadline for the whole, and only one page in memory.
    pub(crate) async fn for_each_page(
        &self,
        base: &str,
        filter: &str,
        attributes: &[&str],
        size: i32,
        control: Option<RawControl>,
        mut on_entry: impl FnMut(LdapEntry),
    ) -> Result<(), LdapRequestError> {
        let mut cookie = Vec::new();
        for _ in 0..MAX_PAGES {
            let page = self.search_page_with(base, filter, attributes, size, cookie, control.clone()).await?;
            page.entries.into_iter().for_each(&mut on_entry);
            if page.cookie.is_empty() {
                return Ok(());
            }
            self.reserve();
            cookie = page.cookie;
        }
        Err(LdapRequestError::NotDone)
    }

    async fn search_page_with(
        &self,
        base: &str,
        filter: &str,
        attributes: &[&str],
        size: i32,
        cookie: Vec<u8>,
        other: Option<RawControl>,
    ) -> Result<SearchPage, LdapRequestError> {
        let mut ldap = self.ldap.clone();
        ldap.with_controls(Vec::from_iter(
            other.into_iter().chain([RawControl { crit: true, ..PagedResults { size, cookie }.into() }]),
        ));
        let response =
            collect_entries(&mut ldap, &self.schema, base, Scope::Subtree, filter, attributes, size);
        let Ok(Ok((entries, result))) = tokio::time::timeout(PAGE_TIMEOUT, response).await else {
            return Err(LdapRequestError::NotDone);
        };
        if [SIZE_LIMIT_EXCEEDED, ADMIN_LIMIT_EXCEEDED].contains(&result.rc) {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::SizeLimit));
        }
        if result.rc != 0 {
            return Err(LdapRequestError::Refused(result));
        }
        let control = result.ctrls.into_iter().map(|Control(_, control)| control);
        let control_value =
            control.filter(|control| control.ctype == PAGED_RESULTS_OID).find_map(|control| control.val);
        let cookie =
            control_value.as_deref().and_then(parse_cookie).ok_or(LdapRequestError::NotDone)?.to_vec();
        Ok(SearchPage { entries, cookie })
    }
}

//! Conformance rules for the searches of operators.

use super::{ConformanceError, ConformanceResult, ConformanceSuite, expect_eq, expect_ok, passed};
use passquorum_domain::directory::PersonQuery;
use passquorum_domain::ports::UserFilter;

impl ConformanceSuite<'_> {
    pub(super) async fn check_searches(&self) -> ConformanceResult {
        let fixture_user = &self.fixture.ordinary;
        let rule = "the quick search finds the beginning of a name, and the slow one any part";
        let start = fixture_user.email.to_uppercase();
        let middle = fixture_user.email.chars().skip(1).collect::<String>();
        let expected_accounts = vec![fixture_user.account.clone()];
        expect_eq(
            rule,
            &self.search_accounts(rule, &start, 9).await?,
            &[expected_accounts.clone(), expected_accounts.clone()],
        )?;
        expect_eq(rule, &self.search_accounts(rule, &middle, 9).await?, &[Vec::new(), expected_accounts])?;

        let rule = "an operator's search needs every word, and treats filter syntax as text";
        let unmatched = format!("{start} nobody-has-this");
        for text in [&unmatched, "al?ce", "*)(mail=*", "al\\69ce"] {
            expect_eq(rule, &self.search_accounts(rule, text, 9).await?, &[Vec::new(), Vec::new()])?;
        }

        let rule = "a list has the searched values on request only";
        for (attributes, expected) in [(["mail"].into(), Some(fixture_user.email.clone())), ([].into(), None)]
        {
            let mut pages = expect_ok(
                rule,
                self.directory.list_users(&UserFilter { attributes, ..self.all_users_filter() }).await,
            )?;
            let mut emails = Vec::new();
            while let Some(page) = expect_ok(rule, pages.next_page().await)? {
                let matching = page.into_iter().filter(|listed| listed.account == fixture_user.account);
                emails.extend(matching.map(|listed| listed.values.get("mail").cloned()));
            }
            expect_eq(rule, &emails, &vec![expected])?;
        }

        let rule = "an operator's search keeps to the limit";
        for (limit, expected) in [(9, 2), (1, 1)] {
            let found = self.search_accounts(rule, &self.fixture.shared_email, limit).await?;
            expect_eq(rule, &found.map(|accounts| accounts.len()), &[expected; 2])?;
        }
        passed("found")
    }

    /// The accounts that the quick and the slow search find.
    async fn search_accounts(
        &self,
        rule: &'static str,
        text: &str,
        limit: u32,
    ) -> Result<[Vec<String>; 2], ConformanceError> {
        let queries = PersonQuery::for_operator(text)
            .map_err(|error| ConformanceError { rule, observed: error.to_string() })?;
        let mut accounts = [Vec::new(), Vec::new()];
        for (query, accounts) in queries.iter().zip(&mut accounts) {
            let found = expect_ok(rule, self.directory.search_users(query, &[], limit).await)?;
            accounts.extend(found.into_iter().map(|hit| hit.record.account));
        }
        Ok(accounts)
    }
}

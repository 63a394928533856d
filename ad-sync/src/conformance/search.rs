//! Conformance rules for the searches of operators.

use super::{ConformanceError, ConformanceResult, ConformanceSuite, passed, same, seen};
use passquorum_domain::directory::PersonQuery;
use passquorum_domain::ports::UserFilter;

impl ConformanceSuite<'_> {
    pub(super) async fn searches(&self) -> ConformanceResult {
        let known = &self.fixture.ordinary;
        let rule = "the quick search finds the beginning of a name, and the slow one any part";
        let start = known.mail.to_uppercase();
        let middle = known.mail.chars().skip(1).collect::<String>();
        let mine = vec![known.account.clone()];
        same(rule, &self.found(rule, &start, 9).await?, &[mine.clone(), mine.clone()])?;
        same(rule, &self.found(rule, &middle, 9).await?, &[Vec::new(), mine])?;

        let rule = "an operator's search needs every word, and treats filter syntax as text";
        let unmatched = format!("{start} nobody-has-this");
        for text in [&unmatched, "al?ce", "*)(mail=*", "al\\69ce"] {
            same(rule, &self.found(rule, text, 9).await?, &[Vec::new(), Vec::new()])?;
        }

        let rule = "a list has the searched values on request only";
        for (searched, expected) in [(true, Some(known.mail.clone())), (false, None)] {
            let mut pages =
                seen(rule, self.directory.list(&UserFilter { searched, ..self.everybody() }).await)?;
            let mut mails = Vec::new();
            while let Some(page) = seen(rule, pages.next().await)? {
                let own = page.into_iter().filter(|listed| listed.account == known.account);
                mails.extend(own.map(|listed| listed.searched.get("mail").cloned()));
            }
            same(rule, &mails, &vec![expected])?;
        }

        let rule = "an operator's search keeps to the limit";
        for (most, expected) in [(9, 2), (1, 1)] {
            let found = self.found(rule, &self.fixture.shared_mail, most).await?;
            same(rule, &found.map(|accounts| accounts.len()), &[expected; 2])?;
        }
        passed("found")
    }

    /// The accounts that the quick and the slow search find.
    async fn found(
        &self,
        rule: &'static str,
        text: &str,
        most: u32,
    ) -> Result<[Vec<String>; 2], ConformanceError> {
        let queries = PersonQuery::for_operator(text)
            .map_err(|error| ConformanceError { rule, seen: error.to_string() })?;
        let mut accounts = [Vec::new(), Vec::new()];
        for (query, accounts) in queries.iter().zip(&mut accounts) {
            let found = seen(rule, self.directory.search(query, &[], most).await)?;
            accounts.extend(found.into_iter().map(|one| one.record.account));
        }
        Ok(accounts)
    }
}

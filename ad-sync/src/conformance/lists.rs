//! Conformance rules for lists of users.

use super::{
    ConformanceError, ConformanceResult, ConformanceSuite, expect_eq, expect_error, expect_ok, passed,
};
use passquorum_domain::directory::{DistinguishedName, UserRecord};
use passquorum_domain::policy::profile::{ProfileValue, RequirementsDigest};
use passquorum_domain::ports::{DirectoryErrorKind, ListedUser, ProfileFilter, UserFilter};
use passquorum_domain::types::blob::Blob;

impl ConformanceSuite<'_> {
    pub(super) fn all_users_filter(&self) -> UserFilter {
        UserFilter { base: self.fixture.list_base.clone(), ..UserFilter::default() }
    }

    async fn collect_users(
        &self,
        rule: &'static str,
        filter: &UserFilter,
    ) -> Result<Vec<ListedUser>, ConformanceError> {
        let mut pages = expect_ok(rule, self.directory.list_users(filter).await)?;
        let mut users = Vec::new();
        while let Some(page) = expect_ok(rule, pages.next_page().await)? {
            users.extend(page);
        }
        expect_eq(
            "after its last page a list stays at its end",
            &expect_ok(rule, pages.next_page().await)?,
            &None,
        )?;
        Ok(users)
    }

    /// How often each of these users is in the list.
    async fn count_occurrences(
        &self,
        rule: &'static str,
        filter: &UserFilter,
        users: &[&UserRecord],
    ) -> Result<Vec<usize>, ConformanceError> {
        let listed = self.collect_users(rule, filter).await?;
        Ok(users.iter().map(|user| listed.iter().filter(|entry| is_same_user(entry, user)).count()).collect())
    }

    pub(super) async fn check_lists(&self) -> ConformanceResult {
        let fixture = self.fixture;
        let ordinary = self.find_user(&fixture.ordinary).await?;
        let nested = self.find_user(&fixture.nested).await?;
        let disabled = self.find_user(&fixture.disabled).await?;
        let users = [&ordinary, &nested, &disabled];

        let rule = "a list contains every user once, also locked and disabled ones";
        expect_eq(
            rule,
            &self.count_occurrences(rule, &self.all_users_filter(), &users).await?,
            &vec![1, 1, 1],
        )?;

        let rule = "a list below an object contains exactly the users there";
        let parent = ordinary.dn.as_str().split_once(',').map_or("", |(_, parent)| parent);
        for (base, expected) in [(parent, vec![1, 1, 1]), (ordinary.dn.as_str(), vec![1, 0, 0])] {
            let base = DistinguishedName::parse(base).ok();
            let filter = UserFilter { base, ..self.all_users_filter() };
            expect_eq(rule, &self.count_occurrences(rule, &filter, &users).await?, &expected)?;
        }

        let rule = "a list of a group contains its direct, nested and primary members";
        for group in [&fixture.outer_group, &fixture.inner_group, &fixture.other_group]
            .into_iter()
            .chain(&fixture.primary_group)
        {
            let mut expected = Vec::new();
            for user in users {
                let groups = self.directory.read_memberships(user, std::slice::from_ref(group), &[]).await;
                expected.push(expect_ok(rule, groups)?.member_of.len());
            }
            let filter = UserFilter { member_of: Some(group.clone()), ..self.all_users_filter() };
            expect_eq(rule, &self.count_occurrences(rule, &filter, &users).await?, &expected)?;

            let filter = UserFilter { groups: vec![group.clone()], ..self.all_users_filter() };
            let listed = self.collect_users(rule, &filter).await?;
            let count_groups = |user| {
                listed.iter().filter(|entry| is_same_user(entry, user)).map(|entry| entry.groups.len()).sum()
            };
            expect_eq("a list shows the same memberships", &Vec::from(users.map(count_groups)), &expected)?;
        }
        let rule = "a list of a missing group is an error";
        let missing_group = DistinguishedName::parse(&format!("CN=nothing-of-that-name,{parent}")).ok();
        let filter = UserFilter { groups: Vec::from_iter(missing_group.clone()), ..self.all_users_filter() };
        let unknown = expect_ok(rule, self.directory.list_users(&filter).await)?.unknown_groups().to_vec();
        expect_eq("a list names the groups that it lacks", &unknown, &filter.groups)?;
        let filter = UserFilter { member_of: missing_group, ..self.all_users_filter() };
        expect_error(rule, self.directory.list_users(&filter).await.map(drop), DirectoryErrorKind::NotFound)?;

        let rule = "a list of users with a profile contains exactly those";
        let profile = Blob::from(vec![7]).into();
        let user = &ordinary.user;
        let filter = UserFilter { profile: ProfileFilter::InEitherAttribute, ..self.all_users_filter() };
        expect_ok(rule, self.write_profile(user, None, Some(&profile)).await)?;
        expect_eq(rule, &self.count_occurrences(rule, &filter, &users).await?, &vec![1, 0, 0])?;
        expect_ok(rule, self.write_profile(user, Some(&profile), None).await)?;
        expect_eq(rule, &self.count_occurrences(rule, &filter, &users).await?, &vec![0, 0, 0])?;

        let rule = "a list with details has each profile";
        let with_digest =
            ProfileValue { sealed: Blob::from(vec![7]), digest: Some(RequirementsDigest::OUTDATED) };
        expect_ok(rule, self.write_profile(user, None, Some(&with_digest)).await)?;
        let listed =
            self.collect_users(rule, &UserFilter { with_details: true, ..self.all_users_filter() }).await?;
        let found =
            listed.into_iter().find(|entry| is_same_user(entry, &ordinary)).and_then(|entry| entry.profile);
        expect_ok(rule, self.write_profile(user, Some(&with_digest), None).await)?;
        expect_eq(rule, &found, &Some(with_digest))?;
        passed("listed once")
    }
}

/// Whether the listed user has the identity, DN and account of this one.
fn is_same_user(listed: &ListedUser, user: &UserRecord) -> bool {
    listed.user.guid == user.user.guid && listed.dn == user.dn && listed.account == user.account
}

//! Conformance rules for lists of users.

use super::{ConformanceError, ConformanceResult, ConformanceSuite, passed, refused, same, seen};
use passquorum_domain::directory::{DistinguishedName, ListedUser, UserRecord};
use passquorum_domain::policy::profile::{ProfileValue, RequirementsDigest};
use passquorum_domain::ports::{DirectoryErrorKind, ProfileFilter, UserFilter};
use passquorum_domain::types::blob::Blob;

impl ConformanceSuite<'_> {
    pub(super) fn everybody(&self) -> UserFilter {
        UserFilter { below: self.fixture.listed.clone(), ..UserFilter::default() }
    }

    async fn listed(
        &self,
        rule: &'static str,
        listing: &UserFilter,
    ) -> Result<Vec<ListedUser>, ConformanceError> {
        let mut pages = seen(rule, self.directory.list(listing).await)?;
        let mut users = Vec::new();
        while let Some(page) = seen(rule, pages.next().await)? {
            users.extend(page);
        }
        same("after its last page a list stays at its end", &seen(rule, pages.next().await)?, &None)?;
        Ok(users)
    }

    /// How often each of these users is in the list.
    async fn counted(
        &self,
        rule: &'static str,
        listing: &UserFilter,
        users: &[&UserRecord],
    ) -> Result<Vec<usize>, ConformanceError> {
        let listed = self.listed(rule, listing).await?;
        Ok(users.iter().map(|user| listed.iter().filter(|one| is(one, user)).count()).collect())
    }

    pub(super) async fn lists(&self) -> ConformanceResult {
        let fixture = self.fixture;
        let ordinary = self.user(&fixture.ordinary).await?;
        let nested = self.user(&fixture.nested).await?;
        let disabled = self.user(&fixture.disabled).await?;
        let users = [&ordinary, &nested, &disabled];

        let rule = "a list contains every user once, also locked and disabled ones";
        same(rule, &self.counted(rule, &self.everybody(), &users).await?, &vec![1, 1, 1])?;

        let rule = "a list below an object contains exactly the users there";
        let parent = ordinary.dn.as_str().split_once(',').map_or("", |(_, parent)| parent);
        for (below, expected) in [(parent, vec![1, 1, 1]), (ordinary.dn.as_str(), vec![1, 0, 0])] {
            let below = DistinguishedName::parse(below).ok();
            let listing = UserFilter { below, ..self.everybody() };
            same(rule, &self.counted(rule, &listing, &users).await?, &expected)?;
        }

        let rule = "a list of a group contains its direct, nested and primary members";
        for group in [&fixture.outer_group, &fixture.inner_group, &fixture.other_group]
            .into_iter()
            .chain(&fixture.primary_group)
        {
            let mut expected = Vec::new();
            for user in users {
                let groups = self.directory.belonging(user, std::slice::from_ref(group), &[]).await;
                expected.push(seen(rule, groups)?.to.len());
            }
            let listing = UserFilter { member_of: Some(group.clone()), ..self.everybody() };
            same(rule, &self.counted(rule, &listing, &users).await?, &expected)?;
        }
        let rule = "a list of a missing group is an error";
        let nothing = DistinguishedName::parse(&format!("CN=nothing-of-that-name,{parent}")).ok();
        let listing = UserFilter { member_of: nothing, ..self.everybody() };
        refused(rule, self.directory.list(&listing).await.map(drop), DirectoryErrorKind::NotFound)?;

        let rule = "a list of users with a profile contains exactly those";
        let profile = Blob::from(vec![7]).into();
        let user = &ordinary.user;
        let listing = UserFilter { profile: ProfileFilter::InEitherAttribute, ..self.everybody() };
        seen(rule, self.write_profile(user, None, Some(&profile)).await)?;
        same(rule, &self.counted(rule, &listing, &users).await?, &vec![1, 0, 0])?;
        seen(rule, self.write_profile(user, Some(&profile), None).await)?;
        same(rule, &self.counted(rule, &listing, &users).await?, &vec![0, 0, 0])?;

        let rule = "a list of profiles of other requirements contains exactly those with another digest";
        let requirements = RequirementsDigest::OUTDATED;
        let made = ProfileValue { sealed: Blob::from(vec![7]), digest: Some(requirements) };
        for (profile, asked, expected) in [
            (&made, requirements, vec![0, 0, 0]),
            (&made, RequirementsDigest::NONE, vec![1, 0, 0]),
            (&profile, requirements, vec![0, 0, 0]),
        ] {
            let listing = UserFilter { profile: ProfileFilter::DigestOtherThan(asked), ..self.everybody() };
            seen(rule, self.write_profile(user, None, Some(profile)).await)?;
            same(rule, &self.counted(rule, &listing, &users).await?, &expected)?;
            seen(rule, self.write_profile(user, Some(profile), None).await)?;
        }
        passed("listed once")
    }
}

/// Whether the listed user has the identity, DN and account of this one.
fn is(listed: &ListedUser, user: &UserRecord) -> bool {
    listed.user.guid == user.user.guid && listed.dn == user.dn && listed.account == user.account
}

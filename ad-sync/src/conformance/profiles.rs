//! Conformance rules for the profile attribute.

use super::{ConformanceOutcome, ConformanceResult, ConformanceSuite, passed, refused, same, seen};
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::profile::ProfileValue;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::types::blob::Blob;

fn hinted(bytes: Vec<u8>) -> ProfileValue {
    ProfileValue { sealed: Blob::from(bytes), digest: "0123456789abcdef".parse().ok() }
}

impl ConformanceSuite<'_> {
    /// Writes as a caller that expects this value.
    pub(super) async fn write_profile(
        &self,
        user: &UserRef,
        expected: Option<&ProfileValue>,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        let mut held = self.directory.read_profile(user).await?;
        held.value = expected.cloned();
        self.directory.write_profile(user, &held, new).await
    }

    async fn profile(&self, user: &UserRef) -> Result<Option<ProfileValue>, DirectoryError> {
        self.directory.read_profile(user).await.map(|held| held.value)
    }

    pub(super) async fn profiles(&self) -> ConformanceResult {
        let user = self.user(&self.fixture.changing).await?.user;
        let first: ProfileValue = Blob::from((0..=255).collect::<Vec<u8>>()).into();
        let second = hinted(vec![0xA5; self.fixture.profile_bytes]);
        let changed = DirectoryErrorKind::Changed;

        let rule = "a profile that was never written is absent";
        same(rule, &seen(rule, self.profile(&user).await)?, &None)?;
        let rule = "writing over an expected profile that is not there fails and changes nothing";
        refused(rule, self.write_profile(&user, Some(&first), Some(&second)).await, changed)?;
        same(rule, &seen(rule, self.profile(&user).await)?, &None)?;

        let rule = "a profile is read back byte for byte, with its digest";
        for (expected, new) in [(None, &first), (Some(&first), &second)] {
            seen(rule, self.write_profile(&user, expected, Some(new)).await)?;
            same(rule, &seen(rule, self.profile(&user).await)?.as_ref(), &Some(new))?;
        }
        let rule = "a profile that changed meanwhile is not overwritten";
        for stale in [None, Some(&first)] {
            refused(rule, self.write_profile(&user, stale, Some(&first)).await, changed)?;
            refused(rule, self.write_profile(&user, stale, None).await, changed)?;
        }
        same(rule, &seen(rule, self.profile(&user).await)?.as_ref(), &Some(&second))?;

        let rule = "of two writers that read the same profile, one wins";
        let left = hinted(vec![1]);
        let right = hinted(vec![2]);
        let held = seen(rule, self.directory.read_profile(&user).await)?;
        let (one, other) = tokio::join!(
            self.directory.write_profile(&user, &held, Some(&left)),
            self.directory.write_profile(&user, &held, Some(&right)),
        );
        let kept = match (one, other) {
            (Ok(()), lost) => refused(rule, lost, changed).map(|_| left)?,
            (lost, won) => {
                seen(rule, won)?;
                refused(rule, lost, changed).map(|_| right)?
            }
        };
        same(rule, &seen(rule, self.profile(&user).await)?.as_ref(), &Some(&kept))?;

        let rule = "a cleared profile is absent";
        seen(rule, self.write_profile(&user, Some(&kept), None).await)?;
        same(rule, &seen(rule, self.profile(&user).await)?, &None)?;
        passed(format!("{} bytes; one won", self.fixture.profile_bytes))
    }

    /// Only the version of the attribute shows whether a value is the one that was written last.
    pub(super) async fn profile_versions(&self) -> ConformanceResult {
        let user = &self.user(&self.fixture.strict).await?.user;
        let rule = "a profile is read with the attribute's version";
        let before = seen(rule, self.directory.read_profile(user).await)?;
        if before.at.version.is_none() || before.next.version.is_none() {
            return Ok(ConformanceOutcome::Skipped(if self.fixture.is_of_microsoft {
                "the access account may not read replPropertyMetaData"
            } else {
                "this kind of server does not count the writes of an attribute"
            }));
        }

        let rule = "the profile that was written last fits its stamp";
        let first = hinted(vec![3]);
        let second = hinted(vec![4]);
        seen(rule, self.directory.write_profile(user, &before, Some(&first)).await)?;
        let held = seen(rule, self.directory.read_profile(user).await)?;
        same(rule, &before.stamp().fits(&held.at), &true)?;
        seen(rule, self.directory.write_profile(user, &held, Some(&second)).await)?;
        let now = seen(rule, self.directory.read_profile(user).await)?;
        same(rule, &held.stamp().fits(&now.at), &true)?;

        let rule = "an earlier profile that an administrator restores does not fit its stamp";
        seen(rule, self.write_profile(user, Some(&second), Some(&first)).await)?;
        let back = seen(rule, self.directory.read_profile(user).await)?;
        same(rule, &back.value.as_ref(), &Some(&first))?;
        same(rule, &before.stamp().fits(&back.at), &false)?;

        let rule = "a profile that is removed and restored does not fit its stamp";
        seen(rule, self.directory.write_profile(user, &back, Some(&second)).await)?;
        seen(rule, self.write_profile(user, Some(&second), None).await)?;
        seen(rule, self.write_profile(user, None, Some(&second)).await)?;
        let again = seen(rule, self.directory.read_profile(user).await)?;
        same(rule, &back.stamp().fits(&again.at), &false)?;

        let rule = "a profile that was sealed over an earlier version is refused";
        let stale = self.directory.write_profile(user, &back, Some(&first)).await;
        refused(rule, stale, DirectoryErrorKind::Changed)?;
        seen(rule, self.write_profile(user, Some(&second), None).await)?;
        passed("noticed")
    }
}

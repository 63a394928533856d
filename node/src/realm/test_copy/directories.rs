//! The directories of a test copy: it reads them, writes nothing, and does not repeat a refused bind.

use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::{
    AccountUse, ClientController, ComputerAccount, ComputerName, ControllerAddress, DistinguishedName,
    DomainPasswordAges, DomainPasswordRules, ForeignMembers, LockoutPolicy, LoginName, ObjectGuid,
    PersonQuery, SecurityId, UserRecord, UserRef,
};
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::discovery::DiscoveredDomain;
use passquorum_domain::ports::logon_state::{ExpectedState, LogonState};
use passquorum_domain::ports::takeover::{PendingResets, TakeoverQuery, Takeovers};
use passquorum_domain::ports::{
    ConnectionPoints, ContainerError, Directory, DirectoryError, DirectoryErrorKind, DirectoryProvider,
    MissingRights, ObjectQuery, PasswordCheck, PasswordOwner, ResetOptions, RetrySafety, RightsQuery,
    RightsReport, SelfTestListener, SelfTestRequest, StorageContainer, UserCandidate, UserFilter, UserLookup,
    UserPages,
};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::context::AttributeName;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tokio::sync::Mutex;

type Result<T, E = DirectoryError> = std::result::Result<T, E>;

fn refusal(operation: &'static str) -> DirectoryError {
    DirectoryError {
        dc: "the directory".to_owned(),
        operation,
        reason: DirectoryErrorKind::TestCopy,
        ad_code: None,
        retry: RetrySafety::Pointless,
    }
}

pub(crate) struct ReadOnlyDirectories {
    /// It returns the same directory until the settings of its connection change.
    inner: Arc<dyn DirectoryProvider>,
    opened: Mutex<BTreeMap<ConnectionId, Arc<ReadOnlyDirectory>>>,
}

impl ReadOnlyDirectories {
    pub(crate) fn new(inner: Arc<dyn DirectoryProvider>) -> Self {
        Self { inner, opened: Mutex::default() }
    }
}

#[async_methods]
impl DirectoryProvider for ReadOnlyDirectories {
    async fn open(&self, connection: ConnectionId) -> Result<Arc<dyn Directory>> {
        let inner = self.inner.open(connection).await?;
        let mut opened = self.opened.lock().await;
        opened.retain(|id, directory| *id != connection || Arc::ptr_eq(&directory.inner, &inner));
        let directory = opened
            .entry(connection)
            .or_insert_with(|| Arc::new(ReadOnlyDirectory { inner, refused_bind: Mutex::default() }));
        let directory: Arc<dyn Directory> = Arc::<ReadOnlyDirectory>::clone(directory);
        Ok(directory)
    }

    async fn open_draft(&self, connection: &DomainConnection) -> Result<Arc<dyn Directory>> {
        let inner = self.inner.open_draft(connection).await?;
        Ok(Arc::new(ReadOnlyDirectory { inner, refused_bind: Mutex::default() }))
    }

    fn lacks_locks(&self, connection: ConnectionId) -> bool {
        self.inner.lacks_locks(connection)
    }

    fn netbios_name(&self, connection: &DomainConnection) -> Option<String> {
        self.inner.netbios_name(connection)
    }

    async fn test_connection(&self, connection: &DomainConnection) -> Result<()> {
        self.inner.test_connection(connection).await
    }

    async fn discover(&self, name: &ControllerAddress) -> Result<DiscoveredDomain> {
        self.inner.discover(name).await
    }

    async fn connection_points(&self, _: ConnectionId) -> Result<Option<Arc<dyn ConnectionPoints>>> {
        Err(refusal("open the connection points"))
    }

    async fn publish_markers(&self, _: ConnectionId, _: &[BTreeSet<u32>]) -> Result<bool> {
        Err(refusal("write the markers"))
    }

    async fn selftest(
        &self,
        _: ConnectionId,
        _: &SelfTestRequest<'_>,
        _: &mut dyn SelfTestListener,
    ) -> Result<()> {
        Err(refusal("self-test"))
    }

    async fn mirror_container(&self) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        Err(refusal("open the mirror").into())
    }
}

struct ReadOnlyDirectory {
    inner: Arc<dyn Directory>,
    refused_bind: Mutex<Option<DirectoryError>>,
}

impl ReadOnlyDirectory {
    /// Makes one call at a time, and none after a refused bind. A backup may have an old password of the access account, and
    /// further binds would lock that account for the true realm.
    async fn read<T>(&self, call: impl Future<Output = Result<T>>) -> Result<T> {
        let mut refused_bind = self.refused_bind.lock().await;
        if let Some(error) = refused_bind.clone() {
            return Err(error);
        }
        let result = call.await;
        *refused_bind =
            result.as_ref().err().filter(|error| error.reason == DirectoryErrorKind::BindRefused).cloned();
        result
    }
}

#[async_methods]
impl Directory for ReadOnlyDirectory {
    async fn find_user(&self, name: &LoginName) -> Result<UserLookup> {
        self.read(self.inner.find_user(name)).await
    }

    async fn find_accounts(
        &self,
        name: &LoginName,
        near: Option<&ClientController>,
    ) -> Result<Vec<UserRecord>> {
        self.read(self.inner.find_accounts(name, near)).await
    }

    async fn search_users(
        &self,
        query: &PersonQuery,
        attributes: &[&'static str],
        limit: u32,
    ) -> Result<Vec<UserCandidate>> {
        self.read(self.inner.search_users(query, attributes, limit)).await
    }

    async fn read_manager(&self, user: &UserRef) -> Result<Option<UserRecord>> {
        self.read(self.inner.read_manager(user)).await
    }

    async fn read_user(&self, user: &UserRef) -> Result<UserRecord> {
        self.read(self.inner.read_user(user)).await
    }

    async fn read_attributes(
        &self,
        user: &UserRef,
        attributes: &BTreeSet<UserAttribute>,
    ) -> Result<BTreeMap<UserAttribute, String>> {
        self.read(self.inner.read_attributes(user, attributes)).await
    }

    async fn read_attribute_values(
        &self,
        user: &UserRef,
        attributes: &BTreeSet<AttributeName>,
    ) -> Result<BTreeMap<AttributeName, Vec<String>>> {
        self.read(self.inner.read_attribute_values(user, attributes)).await
    }

    async fn lockouts(&self) -> Result<Vec<LockoutPolicy>> {
        self.read(self.inner.lockouts()).await
    }

    async fn account_use(&self, user: &UserRef) -> Result<AccountUse> {
        self.read(self.inner.account_use(user)).await
    }

    async fn password_expiry(&self, user: &UserRef) -> Result<Option<Timestamp>> {
        self.read(self.inner.password_expiry(user)).await
    }

    async fn password_ages(&self, user: &UserRef) -> Result<DomainPasswordAges> {
        self.read(self.inner.password_ages(user)).await
    }

    async fn read_memberships(
        &self,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships> {
        self.read(self.inner.read_memberships(user, groups, containers)).await
    }

    async fn search_objects(&self, query: &ObjectQuery, limit: u32) -> Result<Vec<DistinguishedName>> {
        self.read(self.inner.search_objects(query, limit)).await
    }

    async fn read_object_ids(
        &self,
        names: &[DistinguishedName],
    ) -> Result<BTreeMap<DistinguishedName, ObjectGuid>> {
        self.read(self.inner.read_object_ids(names)).await
    }

    async fn locate_objects(
        &self,
        ids: &[ObjectGuid],
        dc: Option<&str>,
    ) -> Result<BTreeMap<ObjectGuid, DistinguishedName>> {
        self.read(self.inner.locate_objects(ids, dc)).await
    }

    async fn read_foreign_members(&self, groups: &[DistinguishedName]) -> Result<ForeignMembers> {
        self.read(self.inner.read_foreign_members(groups)).await
    }

    async fn read_security_ids(&self, user: &UserRef) -> Result<BTreeSet<SecurityId>> {
        self.read(self.inner.read_security_ids(user)).await
    }

    async fn find_missing(&self, names: &[DistinguishedName]) -> Result<Vec<DistinguishedName>> {
        self.read(self.inner.find_missing(names)).await
    }

    async fn unknown_attributes(&self, names: &[String]) -> Result<Vec<String>> {
        self.read(self.inner.unknown_attributes(names)).await
    }

    async fn check_password(&self, user: &UserRecord, password: &Password) -> Result<PasswordCheck> {
        self.read(self.inner.check_password(user, password)).await
    }

    async fn reset_password(&self, _: &UserRef, _: &Password, _: ResetOptions) -> Result<()> {
        Err(refusal("reset password"))
    }

    async fn change_password(&self, _: &UserRef, _: &Password, _: &Password) -> Result<()> {
        Err(refusal("change password"))
    }

    async fn unlock(&self, _: &UserRef) -> Result<()> {
        Err(refusal("unlock"))
    }

    async fn enable(&self, _: &UserRef) -> Result<()> {
        Err(refusal("enable"))
    }

    async fn set_must_change(&self, _: &UserRef) -> Result<()> {
        Err(refusal("set must change"))
    }

    async fn list_users(&self, filter: &UserFilter) -> Result<Box<dyn UserPages>> {
        self.read(self.inner.list_users(filter)).await
    }

    async fn logon_state(&self, user: &UserRef, expected: ExpectedState) -> Result<LogonState> {
        self.read(self.inner.logon_state(user, expected)).await
    }

    async fn missing_rights(&self, users: &[UserRef]) -> Result<MissingRights> {
        self.read(self.inner.missing_rights(users)).await
    }

    async fn read_takeovers(&self, query: &TakeoverQuery) -> Result<Option<Takeovers>> {
        self.read(self.inner.read_takeovers(query)).await
    }

    async fn read_pending_resets(&self, users: &[ObjectGuid]) -> Result<Option<PendingResets>> {
        self.read(self.inner.read_pending_resets(users)).await
    }

    async fn may_change_password(&self, user: &UserRef) -> Result<bool> {
        self.read(self.inner.may_change_password(user)).await
    }

    async fn may_write_own_attribute(&self, _: &UserRef, _: Option<&Password>, _: &str) -> Result<bool> {
        Err(refusal("may write own attribute"))
    }

    async fn password_owner(&self, user: &UserRef) -> Result<PasswordOwner> {
        self.read(self.inner.password_owner(user)).await
    }

    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules> {
        self.read(self.inner.password_rules(user)).await
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile> {
        self.read(self.inner.read_profile(user)).await
    }

    async fn write_profile(&self, _: &UserRef, _: &DirectoryProfile, _: Option<&ProfileValue>) -> Result<()> {
        Err(refusal("write profile"))
    }

    async fn find_computer(
        &self,
        name: &ComputerName,
        groups: &[DistinguishedName],
    ) -> Result<Option<ComputerAccount>> {
        self.read(self.inner.find_computer(name, groups)).await
    }

    async fn enrolled_computers(&self, groups: &[DistinguishedName]) -> Result<Vec<ComputerAccount>> {
        self.read(self.inner.enrolled_computers(groups)).await
    }

    async fn check_connection(&self) -> Result<()> {
        self.read(self.inner.check_connection()).await
    }

    async fn check_rights(&self, query: &RightsQuery) -> Result<Option<RightsReport>> {
        self.read(self.inner.check_rights(query)).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_ad_sync::demo::DemoDirectory;

    #[tokio::test]
    async fn a_copy_makes_no_call_after_a_refused_bind() {
        let folder = tempfile::tempdir().unwrap();
        let inner =
            DemoDirectory::open(folder.path().join("directory.json"), ConnectionId(uuid::Uuid::nil()));
        let directory = ReadOnlyDirectory { inner: Arc::new(inner), refused_bind: Mutex::default() };
        for (reason, calls_again) in
            [(DirectoryErrorKind::Unreachable, true), (DirectoryErrorKind::BindRefused, false)]
        {
            let failure: Result<()> = Err(DirectoryError { reason, ..refusal("bind") });
            directory.read(async { failure }).await.unwrap_err();
            assert_eq!(directory.read(async { Ok(()) }).await.is_ok(), calls_again);
        }
    }
}

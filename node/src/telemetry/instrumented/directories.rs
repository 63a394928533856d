//! Wraps the calls to the realm's directories.

use super::record_result;
use crate::telemetry::metrics::{Metrics, SUCCESS_LABEL};
use crate::telemetry::otlp;
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::{
    AccountUse, ControllerAddress, ForeignMembers, LockoutPolicy, SecurityId,
};
use passquorum_domain::directory::{
    ClientController, ComputerAccount, ComputerName, DistinguishedName, DomainPasswordAges,
    DomainPasswordRules, LoginName, ObjectGuid, PersonQuery, UserRecord, UserRef,
};
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::directory_probe::DirectoryProbe;
use passquorum_domain::ports::discovery::DiscoveredDomain;
use passquorum_domain::ports::logon_state::{ExpectedState, LogonState};
use passquorum_domain::ports::takeover::{PendingResets, TakeoverQuery, Takeovers};
use passquorum_domain::ports::{
    ConnectionPoints, ContainerError, ControllerCheck, Directory, DirectoryError, DirectoryProvider,
    MissingRights, ObjectQuery, PasswordCheck, PasswordOwner, PushReport, ResetOptions, RightsQuery,
    RightsReport, SelfTestListener, SelfTestRequest, StorageContainer, UserCandidate, UserFilter, UserLookup,
    UserPages,
};
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::context::AttributeName;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tokio::time::Instant;
use tracing::Instrument as _;
use tracing::field::Empty;

pub(crate) struct InstrumentedDirectories {
    pub(crate) inner: Arc<dyn DirectoryProvider>,
    pub(crate) metrics: Arc<Metrics>,
}

#[async_methods]
impl DirectoryProvider for InstrumentedDirectories {
    async fn open(&self, connection: ConnectionId) -> Result<Arc<dyn Directory>, DirectoryError> {
        let inner = self.inner.open(connection).await?;
        Ok(Arc::new(InstrumentedDirectory { inner, metrics: Arc::clone(&self.metrics) }))
    }

    async fn open_draft(&self, connection: &DomainConnection) -> Result<Arc<dyn Directory>, DirectoryError> {
        self.inner.open_draft(connection).await
    }

    fn lacks_locks(&self, connection: ConnectionId) -> bool {
        self.inner.lacks_locks(connection)
    }

    fn netbios_name(&self, connection: &DomainConnection) -> Option<String> {
        self.inner.netbios_name(connection)
    }

    async fn test_connection(&self, connection: &DomainConnection) -> Result<(), DirectoryError> {
        self.inner.test_connection(connection).await
    }

    async fn diagnose(&self, connection: &DomainConnection) -> Vec<Finding> {
        self.inner.diagnose(connection).await
    }

    async fn discover(&self, name: &ControllerAddress) -> Result<DiscoveredDomain, DirectoryError> {
        self.inner.discover(name).await
    }

    async fn connection_points(
        &self,
        connection: ConnectionId,
    ) -> Result<Option<Arc<dyn ConnectionPoints>>, DirectoryError> {
        self.inner.connection_points(connection).await
    }

    async fn publish_markers(
        &self,
        id: ConnectionId,
        markers: &[BTreeSet<u32>],
    ) -> Result<bool, DirectoryError> {
        self.inner.publish_markers(id, markers).await
    }

    async fn selftest(
        &self,
        connection: ConnectionId,
        request: &SelfTestRequest<'_>,
        listener: &mut dyn SelfTestListener,
    ) -> Result<(), DirectoryError> {
        self.inner.selftest(connection, request, listener).await
    }

    async fn mirror_container(&self) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        self.inner.mirror_container().await
    }
}

struct InstrumentedDirectory {
    inner: Arc<dyn Directory>,
    metrics: Arc<Metrics>,
}

impl InstrumentedDirectory {
    async fn measure<T>(
        &self,
        operation: &'static str,
        call: impl Future<Output = Result<T, DirectoryError>>,
    ) -> Result<T, DirectoryError> {
        let started = Instant::now();
        let span = tracing::info_span!(
            target: otlp::TRACE_TARGET,
            "directory",
            kind = "client",
            operation,
            result = Empty,
            error = Empty,
        );
        let response = call.instrument(span.clone()).await;
        let result = response.as_ref().map_or_else(|error| error.reason.code().as_str(), |_| SUCCESS_LABEL);
        record_result(&span, result);
        self.metrics.count_directory_request(operation, result, started.elapsed());
        response
    }
}

#[async_methods]
impl Directory for InstrumentedDirectory {
    async fn find_user(&self, name: &LoginName) -> Result<UserLookup, DirectoryError> {
        self.measure("find", self.inner.find_user(name)).await
    }

    async fn find_accounts(
        &self,
        name: &LoginName,
        near: Option<&ClientController>,
    ) -> Result<Vec<UserRecord>, DirectoryError> {
        self.measure("find", self.inner.find_accounts(name, near)).await
    }

    async fn search_users(
        &self,
        query: &PersonQuery,
        attributes: &[&'static str],
        limit: u32,
    ) -> Result<Vec<UserCandidate>, DirectoryError> {
        self.measure("search", self.inner.search_users(query, attributes, limit)).await
    }

    async fn read_manager(&self, user: &UserRef) -> Result<Option<UserRecord>, DirectoryError> {
        self.measure("read", self.inner.read_manager(user)).await
    }

    async fn read_user(&self, user: &UserRef) -> Result<UserRecord, DirectoryError> {
        self.measure("read", self.inner.read_user(user)).await
    }

    async fn read_attributes(
        &self,
        user: &UserRef,
        attributes: &BTreeSet<UserAttribute>,
    ) -> Result<BTreeMap<UserAttribute, String>, DirectoryError> {
        self.measure("attributes", self.inner.read_attributes(user, attributes)).await
    }

    async fn read_attribute_values(
        &self,
        user: &UserRef,
        attributes: &BTreeSet<AttributeName>,
    ) -> Result<BTreeMap<AttributeName, Vec<String>>, DirectoryError> {
        self.measure("attributes", self.inner.read_attribute_values(user, attributes)).await
    }

    async fn lockouts(&self) -> Result<Vec<LockoutPolicy>, DirectoryError> {
        self.measure("password-rules", self.inner.lockouts()).await
    }

    async fn account_use(&self, user: &UserRef) -> Result<AccountUse, DirectoryError> {
        self.measure("attributes", self.inner.account_use(user)).await
    }

    async fn password_expiry(&self, user: &UserRef) -> Result<Option<Timestamp>, DirectoryError> {
        self.measure("attributes", self.inner.password_expiry(user)).await
    }

    async fn password_ages(&self, user: &UserRef) -> Result<DomainPasswordAges, DirectoryError> {
        self.measure("password-rules", self.inner.password_ages(user)).await
    }

    async fn read_memberships(
        &self,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, DirectoryError> {
        self.measure("belonging", self.inner.read_memberships(user, groups, containers)).await
    }

    async fn search_objects(
        &self,
        query: &ObjectQuery,
        limit: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        self.measure("search", self.inner.search_objects(query, limit)).await
    }

    async fn read_object_ids(
        &self,
        names: &[DistinguishedName],
    ) -> Result<BTreeMap<DistinguishedName, ObjectGuid>, DirectoryError> {
        self.measure("object-ids", self.inner.read_object_ids(names)).await
    }

    async fn locate_objects(
        &self,
        ids: &[ObjectGuid],
        dc: Option<&str>,
    ) -> Result<BTreeMap<ObjectGuid, DistinguishedName>, DirectoryError> {
        self.measure("locate", self.inner.locate_objects(ids, dc)).await
    }

    async fn read_foreign_members(
        &self,
        groups: &[DistinguishedName],
    ) -> Result<ForeignMembers, DirectoryError> {
        self.measure("belonging", self.inner.read_foreign_members(groups)).await
    }

    async fn read_security_ids(&self, user: &UserRef) -> Result<BTreeSet<SecurityId>, DirectoryError> {
        self.measure("belonging", self.inner.read_security_ids(user)).await
    }

    async fn find_missing(
        &self,
        names: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        self.measure("missing", self.inner.find_missing(names)).await
    }

    async fn unknown_attributes(&self, names: &[String]) -> Result<Vec<String>, DirectoryError> {
        self.measure("missing", self.inner.unknown_attributes(names)).await
    }

    async fn check_password(
        &self,
        user: &UserRecord,
        password: &Password,
    ) -> Result<PasswordCheck, DirectoryError> {
        self.measure("check-password", self.inner.check_password(user, password)).await
    }

    async fn reset_password(
        &self,
        user: &UserRef,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), DirectoryError> {
        self.measure("reset-password", self.inner.reset_password(user, new, options)).await
    }

    async fn change_password(
        &self,
        user: &UserRef,
        old: &Password,
        new: &Password,
    ) -> Result<(), DirectoryError> {
        self.measure("change-password", self.inner.change_password(user, old, new)).await
    }

    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.measure("unlock", self.inner.unlock(user)).await
    }

    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.measure("enable", self.inner.enable(user)).await
    }

    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.measure("set-must-change", self.inner.set_must_change(user)).await
    }

    async fn list_users(&self, filter: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError> {
        self.measure("list", self.inner.list_users(filter)).await
    }

    async fn logon_state(
        &self,
        user: &UserRef,
        expected: ExpectedState,
    ) -> Result<LogonState, DirectoryError> {
        self.measure("logon-state", self.inner.logon_state(user, expected)).await
    }

    async fn missing_rights(&self, users: &[UserRef]) -> Result<MissingRights, DirectoryError> {
        self.measure("may-reset-password", self.inner.missing_rights(users)).await
    }

    async fn read_takeovers(&self, query: &TakeoverQuery) -> Result<Option<Takeovers>, DirectoryError> {
        self.measure("read-access-lists", self.inner.read_takeovers(query)).await
    }

    async fn read_pending_resets(
        &self,
        users: &[ObjectGuid],
    ) -> Result<Option<PendingResets>, DirectoryError> {
        self.measure("read-pending-resets", self.inner.read_pending_resets(users)).await
    }

    async fn may_change_password(&self, user: &UserRef) -> Result<bool, DirectoryError> {
        self.measure("may-change-password", self.inner.may_change_password(user)).await
    }

    async fn may_write_own_attribute(
        &self,
        user: &UserRef,
        password: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, DirectoryError> {
        self.measure("rights", self.inner.may_write_own_attribute(user, password, attribute)).await
    }

    async fn password_owner(&self, user: &UserRef) -> Result<PasswordOwner, DirectoryError> {
        self.measure("password-rules", self.inner.password_owner(user)).await
    }

    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules, DirectoryError> {
        self.measure("password-rules", self.inner.password_rules(user)).await
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError> {
        self.measure("read-profile", self.inner.read_profile(user)).await
    }

    async fn write_profile(
        &self,
        user: &UserRef,
        expected: &DirectoryProfile,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        self.measure("write-profile", self.inner.write_profile(user, expected, new)).await
    }

    async fn find_computer(
        &self,
        name: &ComputerName,
        groups: &[DistinguishedName],
    ) -> Result<Option<ComputerAccount>, DirectoryError> {
        self.measure("find-computer", self.inner.find_computer(name, groups)).await
    }

    async fn enrolled_computers(
        &self,
        groups: &[DistinguishedName],
    ) -> Result<Vec<ComputerAccount>, DirectoryError> {
        self.measure("list-computers", self.inner.enrolled_computers(groups)).await
    }

    async fn check_connection(&self) -> Result<(), DirectoryError> {
        self.measure("check", self.inner.check_connection()).await
    }

    async fn check_rights(&self, query: &RightsQuery) -> Result<Option<RightsReport>, DirectoryError> {
        self.measure("rights", self.inner.check_rights(query)).await
    }

    fn push_report(&self) -> Option<PushReport> {
        self.inner.push_report()
    }

    async fn probe(&self, with_lockout: bool) -> DirectoryProbe {
        self.inner.probe(with_lockout).await
    }

    async fn check_controllers(&self) -> Vec<ControllerCheck> {
        self.inner.check_controllers().await
    }
}

//! Wraps the calls to the cluster and to the directories. Each call is counted with its result and duration, and gets
//! a trace span.

use crate::telemetry::metrics::{Metrics, SUCCESS_LABEL};
use crate::telemetry::otlp;
use async_trait::async_trait;
use passquorum_domain::authentication::lockout::AttemptVerdict;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::config::connected_systems::IdentifyingAttribute;
use passquorum_domain::directory::{AccountUse, ControllerAddress, DomainLockout};
use passquorum_domain::directory::{
    ClientController, ComputerAccount, ComputerName, DistinguishedName, DomainPasswordAges,
    DomainPasswordRules, LoginName, PersonQuery, UserRecord, UserRef,
};
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::discovery::DiscoveredDomain;
use passquorum_domain::ports::{
    ClusterStatus, ConnectionPoints, Consensus, Consistency, ContainerError, ControllerCheck, Directory,
    DirectoryError, DirectoryProvider, ObjectQuery, PasswordCheck, PasswordOwner, ProposeError, PushReport,
    ReadError, ResetOptions, RightsQuery, RightsReport, SelfTestListener, SelfTestRequest, StorageContainer,
    UserCandidate, UserFilter, UserLookup, UserPages,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::ids::{ConnectionId, NodeId, TicketId};
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::context::AttributeName;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tokio::time::Instant;
use tracing::field::Empty;
use tracing::{Instrument as _, Span};

/// Writes the result of a call into its span.
fn record_result(span: &Span, result: &'static str) {
    span.record("result", result);
    if result != SUCCESS_LABEL {
        span.record("error", result);
    }
}

/// Calls to the cluster.
pub(crate) struct InstrumentedConsensus {
    pub(crate) inner: Arc<dyn Consensus>,
    pub(crate) metrics: Arc<Metrics>,
}

/// What to count when a command has succeeded.
enum CommandMetric {
    Attempt,
    Decision(bool),
    Ticket(TicketId, TicketResult),
    Nothing,
}

impl CommandMetric {
    fn of(action: &Action) -> Self {
        match action {
            Action::CountAttempt { .. } | Action::CountMethodAttempt(_) => Self::Attempt,
            Action::DecideAttempt { right, .. } | Action::DecideMethodAttempt { right, .. } => {
                Self::Decision(*right)
            }
            Action::CloseTicket { ticket, result } => Self::Ticket(*ticket, result.clone()),
            _ => Self::Nothing,
        }
    }
}

impl InstrumentedConsensus {
    fn count(&self, counted: CommandMetric, outcome: &CommandOutcome) {
        match (counted, outcome) {
            (
                CommandMetric::Attempt,
                Ok(CommandEffect::Attempt(AttemptVerdict::Locked { .. }))
                | Err(Rejection::Locked { .. } | Rejection::MethodOff),
            ) => {
                self.metrics.count_attempt("locked");
            }
            (CommandMetric::Decision(right), Ok(_)) => {
                self.metrics.count_attempt(if right { "right" } else { "wrong" });
            }
            (CommandMetric::Ticket(id, result), Ok(_)) => {
                if let Some(ticket) = self.inner.local().ticket(id) {
                    self.metrics.count_ticket(ticket.kind, &result);
                }
            }
            _ => {}
        }
    }
}

#[async_trait]
impl Consensus for InstrumentedConsensus {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        let counted = CommandMetric::of(&command.action);
        let began = Instant::now();
        let span = tracing::info_span!(target: otlp::TRACE_TARGET, "propose", result = Empty, error = Empty);
        let answer = self.inner.propose(command).instrument(span.clone()).await;
        let result = match &answer {
            Ok(Ok(_)) => SUCCESS_LABEL,
            Ok(Err(rejection)) => rejection.code().as_str(),
            Err(error) => error.code().as_str(),
        };
        record_result(&span, result);
        self.metrics.count_proposal(result, began.elapsed());
        if let Ok(outcome) = &answer {
            self.count(counted, outcome);
        }
        answer
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError> {
        self.inner.read(consistency).await
    }

    fn local(&self) -> Arc<RealmState> {
        self.inner.local()
    }

    fn node(&self) -> NodeId {
        self.inner.node()
    }

    fn status(&self) -> ClusterStatus {
        self.inner.status()
    }
}

/// Calls to the realm's directories.
pub(crate) struct InstrumentedDirectories {
    pub(crate) inner: Arc<dyn DirectoryProvider>,
    pub(crate) metrics: Arc<Metrics>,
}

#[async_trait]
impl DirectoryProvider for InstrumentedDirectories {
    async fn open(&self, connection: ConnectionId) -> Result<Arc<dyn Directory>, DirectoryError> {
        let inner = self.inner.open(connection).await?;
        Ok(Arc::new(InstrumentedDirectory { inner, metrics: Arc::clone(&self.metrics) }))
    }

    async fn try_out(&self, connection: &DomainConnection) -> Result<(), DirectoryError> {
        self.inner.try_out(connection).await
    }

    async fn discover(&self, name: &ControllerAddress) -> Result<DiscoveredDomain, DirectoryError> {
        self.inner.discover(name).await
    }

    async fn points(
        &self,
        connection: ConnectionId,
    ) -> Result<Option<Arc<dyn ConnectionPoints>>, DirectoryError> {
        self.inner.points(connection).await
    }

    async fn selftest(
        &self,
        connection: ConnectionId,
        request: &SelfTestRequest<'_>,
        listener: &mut dyn SelfTestListener,
    ) -> Result<(), DirectoryError> {
        self.inner.selftest(connection, request, listener).await
    }

    async fn mirrored(&self) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        self.inner.mirrored().await
    }
}

struct InstrumentedDirectory {
    inner: Arc<dyn Directory>,
    metrics: Arc<Metrics>,
}

impl InstrumentedDirectory {
    async fn count<T>(
        &self,
        operation: &'static str,
        call: impl Future<Output = Result<T, DirectoryError>>,
    ) -> Result<T, DirectoryError> {
        let began = Instant::now();
        let span = tracing::info_span!(
            target: otlp::TRACE_TARGET,
            "directory",
            kind = "client",
            operation,
            result = Empty,
            error = Empty,
        );
        let answer = call.instrument(span.clone()).await;
        let result = answer.as_ref().map_or_else(|error| error.reason.code().as_str(), |_| SUCCESS_LABEL);
        record_result(&span, result);
        self.metrics.count_directory(operation, result, began.elapsed());
        answer
    }
}

#[async_trait]
impl Directory for InstrumentedDirectory {
    async fn find(&self, name: &LoginName) -> Result<UserLookup, DirectoryError> {
        self.count("find", self.inner.find(name)).await
    }

    async fn find_near(
        &self,
        name: &LoginName,
        near: &ClientController,
    ) -> Result<UserLookup, DirectoryError> {
        self.count("find", self.inner.find_near(name, near)).await
    }

    async fn search(
        &self,
        query: &PersonQuery,
        shown: &[&'static str],
        most: u32,
    ) -> Result<Vec<UserCandidate>, DirectoryError> {
        self.count("search", self.inner.search(query, shown, most)).await
    }

    async fn read(&self, user: &UserRef) -> Result<UserRecord, DirectoryError> {
        self.count("read", self.inner.read(user)).await
    }

    async fn attributes(
        &self,
        user: &UserRef,
        wanted: &BTreeSet<UserAttribute>,
    ) -> Result<BTreeMap<UserAttribute, String>, DirectoryError> {
        self.count("attributes", self.inner.attributes(user, wanted)).await
    }

    async fn values(
        &self,
        user: &UserRef,
        wanted: &BTreeSet<AttributeName>,
    ) -> Result<BTreeMap<AttributeName, Vec<String>>, DirectoryError> {
        self.count("attributes", self.inner.values(user, wanted)).await
    }

    async fn strictest_lockout(&self) -> Result<Option<DomainLockout>, DirectoryError> {
        self.count("password-rules", self.inner.strictest_lockout()).await
    }

    async fn account_use(&self, user: &UserRef) -> Result<AccountUse, DirectoryError> {
        self.count("attributes", self.inner.account_use(user)).await
    }

    async fn password_expiry(&self, user: &UserRef) -> Result<Option<Timestamp>, DirectoryError> {
        self.count("attributes", self.inner.password_expiry(user)).await
    }

    async fn password_ages(&self, user: &UserRef) -> Result<DomainPasswordAges, DirectoryError> {
        self.count("password-rules", self.inner.password_ages(user)).await
    }

    async fn belonging(
        &self,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, DirectoryError> {
        self.count("belonging", self.inner.belonging(user, groups, containers)).await
    }

    async fn objects(
        &self,
        query: &ObjectQuery,
        most: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        self.count("search", self.inner.objects(query, most)).await
    }

    async fn missing(&self, names: &[DistinguishedName]) -> Result<Vec<DistinguishedName>, DirectoryError> {
        self.count("missing", self.inner.missing(names)).await
    }

    async fn unknown_attributes(&self, names: &[String]) -> Result<Vec<String>, DirectoryError> {
        self.count("missing", self.inner.unknown_attributes(names)).await
    }

    async fn check_password(
        &self,
        user: &UserRecord,
        password: &Password,
    ) -> Result<PasswordCheck, DirectoryError> {
        self.count("check-password", self.inner.check_password(user, password)).await
    }

    async fn reset_password(
        &self,
        user: &UserRef,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), DirectoryError> {
        self.count("reset-password", self.inner.reset_password(user, new, options)).await
    }

    async fn change_password(
        &self,
        user: &UserRef,
        old: &Password,
        new: &Password,
    ) -> Result<(), DirectoryError> {
        self.count("change-password", self.inner.change_password(user, old, new)).await
    }

    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.count("unlock", self.inner.unlock(user)).await
    }

    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.count("enable", self.inner.enable(user)).await
    }

    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.count("set-must-change", self.inner.set_must_change(user)).await
    }

    async fn list(&self, listing: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError> {
        self.count("list", self.inner.list(listing)).await
    }

    async fn may_change_password(&self, user: &UserRef) -> Result<bool, DirectoryError> {
        self.count("may-change-password", self.inner.may_change_password(user)).await
    }

    async fn may_write_own(
        &self,
        user: &UserRef,
        password: Option<&Password>,
        attribute: IdentifyingAttribute,
    ) -> Result<bool, DirectoryError> {
        self.count("rights", self.inner.may_write_own(user, password, attribute)).await
    }

    async fn password_owner(&self, user: &UserRef) -> Result<PasswordOwner, DirectoryError> {
        self.count("password-rules", self.inner.password_owner(user)).await
    }

    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules, DirectoryError> {
        self.count("password-rules", self.inner.password_rules(user)).await
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError> {
        self.count("read-profile", self.inner.read_profile(user)).await
    }

    async fn write_profile(
        &self,
        user: &UserRef,
        expected: &DirectoryProfile,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        self.count("write-profile", self.inner.write_profile(user, expected, new)).await
    }

    async fn computer(
        &self,
        name: &ComputerName,
        groups: &[DistinguishedName],
    ) -> Result<Option<ComputerAccount>, DirectoryError> {
        self.count("find-computer", self.inner.computer(name, groups)).await
    }

    async fn enrolled_computers(
        &self,
        groups: &[DistinguishedName],
    ) -> Result<Vec<ComputerAccount>, DirectoryError> {
        self.count("list-computers", self.inner.enrolled_computers(groups)).await
    }

    async fn check(&self) -> Result<(), DirectoryError> {
        self.count("check", self.inner.check()).await
    }

    async fn rights(&self, asked: &RightsQuery) -> Result<Option<RightsReport>, DirectoryError> {
        self.count("rights", self.inner.rights(asked)).await
    }

    fn pushes(&self) -> Option<PushReport> {
        self.inner.pushes()
    }

    async fn check_each(&self) -> Vec<ControllerCheck> {
        self.inner.check_each().await
    }
}

//! Finds the writable controllers of a domain, reads what their agents report, and asks each of them the questions of
//! the probe. Nothing is changed in the directory.

use crate::connection::bind_answer::BindAnswer;
use crate::connection::dns::DnsResolver;
use crate::connection::schema::LdapSchema;
use crate::connection::{LdapConnectError, LdapConnection, LdapEntry, connect, filter};
use crate::error::{self, LdapRequestError};
use crate::pool::{self, BindPassword, BindPurpose, ControllerPreference, LdapPool, ReadOnlyControllers};
use futures::{StreamExt as _, stream};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::ControllerAddress;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, Entropy};
use passquorum_domain::state::controllers::{ControllerObservation, ProbeResults};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_rules::controller::probe::{self, ProbeKind};
use passquorum_rules::controller::published::RulesVersion;
use passquorum_rules::controller::report::{self, AgentReport};
use passquorum_samr::{
    ENDPOINT_MAPPER_PORT, NtlmCredentials, RpcError, SamrClient, ValidationStatus, find_port,
};
use rustls::ClientConfig;
use secrecy::{ExposeSecret as _, SecretString};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpStream;
use tokio::sync::{Mutex, OnceCell};
use tokio::time::{Instant, timeout};

/// How many controllers are asked at a time.
const MAX_CONCURRENT_PROBES: usize = 32;
/// The time limit for all questions to one controller, and for reading its report there.
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a controller that has refused a logon gets no other.
const LOGON_RETRY_DELAY: Duration = Duration::from_secs(600);

/// The result of the one bind that precedes the logons of a round.
type PasswordCheck = OnceCell<Result<(), DirectoryError>>;

pub struct LdapsControllers {
    pool: Arc<LdapPool>,
    resolver: Arc<DnsResolver>,
    tls: Arc<ClientConfig>,
    bind_name: String,
    bind_password: SecretString,
    sessions: Mutex<BTreeMap<String, ControllerSessions>>,
}

/// They stay open between rounds, so that a round costs no logon.
#[derive(Default)]
struct ControllerSessions {
    ldap: LogonState<LdapConnection>,
    samr: LogonState<SamrClient<TcpStream>>,
}

struct LogonState<T> {
    connection: Option<T>,
    refusal: Option<(Instant, String)>,
}

impl<T> Default for LogonState<T> {
    fn default() -> Self {
        Self { connection: None, refusal: None }
    }
}

impl<T> LogonState<T> {
    fn recent_refusal(&self) -> Option<&str> {
        let (at, reason) = self.refusal.as_ref()?;
        (at.elapsed() < LOGON_RETRY_DELAY).then_some(reason.as_str())
    }
}

/// A controller as its computer account shows it.
struct ControllerAccount {
    host: String,
    report_dn: String,
}

/// The access account as NTLM names it.
struct NtlmLogonName {
    domain: String,
    user: String,
}

impl LdapsControllers {
    /// Sends nothing yet.
    ///
    /// # Errors
    /// As [`super::open`].
    pub fn open(
        connection: ConnectionId,
        settings: &LdapsSettings,
        resolver: Arc<DnsResolver>,
        bind_password: BindPassword,
    ) -> Result<Self, DirectoryError> {
        let servers = pool::parse_servers(connection, settings)?;
        let pool = pool::open(
            connection,
            settings,
            &LdapSchema::ACTIVE_DIRECTORY,
            servers,
            ReadOnlyControllers::Skip,
            Arc::clone(&resolver),
            bind_password.clone(),
        )?;
        let tls = Arc::clone(&pool.tls);
        Ok(Self {
            pool,
            resolver,
            tls,
            bind_name: settings.bind_name.clone(),
            bind_password: bind_password.secret,
            sessions: Mutex::default(),
        })
    }

    /// Looks at each writable controller. With `probe_version`, each gets the questions about that version of the rules.
    ///
    /// # Errors
    /// The controllers cannot be listed.
    pub async fn observe_all(
        &self,
        probe_version: Option<&RulesVersion>,
        entropy: &dyn Entropy,
    ) -> Result<Vec<ControllerObservation>, DirectoryError> {
        let list = self.pool.run("list the controllers", ControllerPreference::First, |lease| async move {
            Ok((
                list_controllers(&lease.connection).await?,
                self.resolve_logon_name(&lease.connection).await?,
            ))
        });
        let (controllers, logon) = list.await?;
        let logon = &logon;
        let password_check = PasswordCheck::new();
        let check = &password_check;
        let mut previous = std::mem::take(&mut *self.sessions.lock().await);
        let observe = move |controller: ControllerAccount| {
            let ControllerSessions { mut ldap, mut samr } =
                previous.remove(&controller.host).unwrap_or_default();
            async move {
                let results = async {
                    Some(
                        self.run_probes(&controller.host, logon, probe_version?, entropy, &mut samr, check)
                            .await,
                    )
                };
                let report = self.fetch_report(&controller, &mut ldap, check);
                let (report, results) = tokio::join!(report, results);
                self.sessions.lock().await.insert(controller.host.clone(), ControllerSessions { ldap, samr });
                ControllerObservation { name: controller.host, report, probe: results }
            }
        };
        let observations =
            stream::iter(controllers).map(observe).buffered(MAX_CONCURRENT_PROBES).collect().await;
        check.get().cloned().transpose()?;
        Ok(observations)
    }

    /// One bind comes first: with an outdated password, a logon at every controller would lock the access account.
    async fn may_log_on(&self, host: &str, check: &PasswordCheck) -> bool {
        let address = ControllerAddress::parse(&format!("ldaps://{host}"));
        address.is_ok_and(|address| self.pool.may_bind(&address.to_string(), BindPurpose::Request))
            && check.get_or_init(|| self.pool.check_connection("list the controllers")).await.is_ok()
    }

    async fn resolve_logon_name(
        &self,
        connection: &LdapConnection,
    ) -> Result<NtlmLogonName, LdapRequestError> {
        if !self.bind_name.contains('=') {
            let (domain, user) = self.bind_name.split_once('\\').unwrap_or(("", &self.bind_name));
            return Ok(NtlmLogonName { domain: domain.to_owned(), user: user.to_owned() });
        }
        let account = connection.read(&self.bind_name, filter::ANY_OBJECT, &["sAMAccountName"]).await?;
        let user = account.as_ref().and_then(|account| account.text("sAMAccountName"));
        let domain = passquorum_domain::directory::DistinguishedName::parse(&self.bind_name).ok();
        let domain = domain.and_then(|name| name.dns_domain()).unwrap_or_default();
        Ok(NtlmLogonName {
            domain,
            user: user.ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?.to_owned(),
        })
    }

    /// Reads the report on the controller itself, where it is newest. Otherwise reads the copy on another controller.
    async fn fetch_report(
        &self,
        controller: &ControllerAccount,
        state: &mut LogonState<LdapConnection>,
        check: &PasswordCheck,
    ) -> Option<AgentReport> {
        let direct = async {
            if let Some(connection) = state.connection.take() {
                let report = read_report(&connection, controller).await;
                if !matches!(report, Err(LdapRequestError::NotDone | LdapRequestError::NoResponse)) {
                    state.connection = Some(connection);
                    return report.ok();
                }
            }
            let address = ControllerAddress::parse(&format!("ldaps://{}", controller.host)).ok()?;
            let unbound = connect(&address, &self.resolver, &self.tls).await.ok()?;
            if state.recent_refusal().is_some() || !self.may_log_on(&controller.host, check).await {
                return None;
            }
            let bound =
                LdapConnection::bind(unbound, None, &self.bind_name, self.bind_password.expose_secret())
                    .await;
            if let Err(LdapConnectError::BindRefused(result)) = &bound
                && BindAnswer::parse(result).to_error(&controller.host, "bind").reason
                    == DirectoryErrorKind::BindRefused
            {
                state.refusal = Some((Instant::now(), error::diagnostic(result)));
            }
            read_report(state.connection.insert(bound.ok()?), controller).await.ok()
        };
        if let Ok(Some(report)) = timeout(PROBE_TIMEOUT, direct).await {
            return report;
        }
        let copy = self.pool.run("read an agent's report", ControllerPreference::First, |lease| async move {
            read_report(&lease.connection, controller).await
        });
        copy.await.ok()?
    }

    async fn run_probes(
        &self,
        host: &str,
        logon: &NtlmLogonName,
        version: &RulesVersion,
        entropy: &dyn Entropy,
        state: &mut LogonState<SamrClient<TcpStream>>,
        check: &PasswordCheck,
    ) -> Result<ProbeResults, String> {
        if let Some(refusal) = state.recent_refusal() {
            return Err(refusal.to_owned());
        }
        let mut random = [0; 24];
        entropy.fill(&mut random);
        let request = async {
            if let Some(mut samr) = state.connection.take()
                && let Ok(validations) = validate_probes(&mut samr, version).await
            {
                state.connection = Some(samr);
                return Ok(Some(validations));
            }
            let port = find_port(self.connect(host, ENDPOINT_MAPPER_PORT).await?).await?;
            let account = NtlmCredentials {
                domain: &logon.domain,
                user: &logon.user,
                password: self.bind_password.expose_secret(),
            };
            let stream = self.connect(host, port).await?;
            if !self.may_log_on(host, check).await {
                return Ok(None);
            }
            let mut samr = SamrClient::bind(stream, host, account, random).await?;
            let validations = validate_probes(&mut samr, version).await?;
            state.connection = Some(samr);
            Ok::<_, RpcError>(Some(validations))
        };
        let outcome = timeout(PROBE_TIMEOUT, request).await;
        let is_refused = matches!(outcome, Ok(Err(RpcError::AccessDenied | RpcError::Downgrade(_))));
        let reason = match outcome {
            Ok(Ok(None)) => "it does not accept the access account".to_owned(),
            Ok(Ok(Some(validations))) => match to_probe_results(&validations) {
                Some(results) => return Ok(results),
                None => "the domain's own rules refuse the passwords that the leader asks about".to_owned(),
            },
            Ok(Err(error)) => error.to_string(),
            Err(_) => "it did not answer in time; open TCP port 135 and the dynamic RPC ports for the voters"
                .to_owned(),
        };
        let failure = format!("The leader cannot ask it for a proof: {reason}.");
        state.refusal = is_refused.then(|| (Instant::now(), failure.clone()));
        Err(failure)
    }

    async fn connect(&self, host: &str, port: u16) -> std::io::Result<TcpStream> {
        let address =
            ControllerAddress::parse(&format!("ldaps://{host}:{port}")).map_err(std::io::Error::other)?;
        self.resolver.connect(&address).await
    }
}

async fn validate_probes(
    samr: &mut SamrClient<TcpStream>,
    version: &RulesVersion,
) -> Result<Vec<ValidationStatus>, RpcError> {
    let mut validations = Vec::new();
    for kind in [
        ProbeKind::Acceptable,
        ProbeKind::Unacceptable,
        ProbeKind::HasVersion(version.clone()),
        ProbeKind::AgentRuns,
    ] {
        validations.push(samr.validate(probe::PROBE_ACCOUNT, &kind.password()).await?);
    }
    Ok(validations)
}

/// `None` if a rule of the domain, and no filter, has decided.
fn to_probe_results(validations: &[ValidationStatus]) -> Option<ProbeResults> {
    let is_accepted = |validation: &ValidationStatus| match validation {
        ValidationStatus::Accepted => Some(true),
        // Samba reports the refusal of its check as a lack of complexity.
        ValidationStatus::NotComplex | ValidationStatus::FilterRefused => Some(false),
        ValidationStatus::Other(_) => None,
    };
    let accepted: Vec<_> = validations.iter().map(is_accepted).collect::<Option<_>>()?;
    let [acceptable, unacceptable, has_version, agent_runs] = accepted.try_into().ok()?;
    Some(ProbeResults { acceptable, unacceptable, has_version, agent_runs })
}

async fn list_controllers(connection: &LdapConnection) -> Result<Vec<ControllerAccount>, LdapRequestError> {
    let attributes = ["dNSHostName"];
    let accounts =
        connection.search_all(connection.domain(), filter::WRITABLE_CONTROLLER, &attributes).await?;
    let parse = |account: &LdapEntry| {
        Some(ControllerAccount {
            host: account.text("dNSHostName")?.to_lowercase(),
            report_dn: format!("{},{}", report::REPORT_RDN, account.dn()),
        })
    };
    let mut controllers: Vec<_> = accounts.iter().filter_map(parse).collect();
    controllers.sort_by(|one, other| one.host.cmp(&other.host));
    Ok(controllers)
}

async fn read_report(
    connection: &LdapConnection,
    controller: &ControllerAccount,
) -> Result<Option<AgentReport>, LdapRequestError> {
    let entry =
        connection.read(&controller.report_dn, filter::ANY_OBJECT, &[report::REPORT_ATTRIBUTE]).await?;
    Ok(entry.and_then(|entry| serde_json::from_slice(entry.text(report::REPORT_ATTRIBUTE)?.as_bytes()).ok()))
}

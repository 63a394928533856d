//! Tries the path of a reset at each controller without changing anything, and reads the dates on which it will break.

use super::LdapsDirectory;
use super::clock::read_clock_offset;
use super::service_account::read_service_account;
use crate::connection::{LdapConnection, LdapEntry, UnboundConnection, filter};
use crate::error::{self, LdapRequestError};
use crate::pool::{BindPurpose, FAILOVER_TIMEOUT, PooledController, log_request, to_failure};
use crate::users::dialect::StatePart;
use crate::users::scope;
use crate::users::time::from_file_time;
use ldap3::Scope;
use passquorum_domain::directory::{ControllerAddress, DistinguishedName, LoginName};
use passquorum_domain::ports::directory_probe::{ControllerFailure, DirectoryProbe};
use passquorum_domain::ports::{CheckOutcome, DirectoryError, DirectoryErrorKind};
use passquorum_domain::types::health_report::{Expiry, ExpiryKind};
use passquorum_domain::types::time::Span;
use std::sync::atomic::Ordering;
use tokio::time::Instant;

const OPERATION: &str = "probe";
/// The lookup need not find anybody.
const PROBED_ACCOUNT: &str = "passquorum-probe";

/// From the domain's `crossRef` (MS-ADTS 6.1.1.2.1.1.4).
async fn read_netbios_name(connection: &LdapConnection) -> Option<String> {
    const CONTEXT_ATTR: &str = "configurationNamingContext";
    const NAME_ATTR: &str = "nETBIOSName";
    if !connection.schema().kind.is_windows_domain() {
        return None;
    }
    let root = connection.read("", filter::ANY_OBJECT, &[CONTEXT_ATTR]).await.ok()??;
    let partitions = format!("CN=Partitions,{}", root.text(CONTEXT_ATTR)?);
    let filter = filter::equal("nCName", connection.domain());
    let found = connection.search(&partitions, Scope::OneLevel, &filter, &[NAME_ATTR], 1).await.ok()?;
    found.first()?.text(NAME_ATTR).map(str::to_owned)
}

/// The owner of the domain's role is the *NTDS Settings* object below the PDC emulator's server. Unlike a name from DNS,
/// this one can be trusted as the name for its certificate.
async fn read_pdc(connection: &LdapConnection) -> Option<ControllerAddress> {
    const OWNER_ATTR: &str = "fSMORoleOwner";
    const HOST_ATTR: &str = "dNSHostName";
    if !connection.schema().kind.is_windows_domain() {
        return None;
    }
    let domain = connection.read(connection.domain(), filter::ANY_OBJECT, &[OWNER_ATTR]).await.ok()??;
    let server_dn = DistinguishedName::parse(domain.text(OWNER_ATTR)?).ok()?.parent()?;
    let server = connection.read(server_dn.as_str(), filter::ANY_OBJECT, &[HOST_ATTR]).await.ok()??;
    ControllerAddress::parse(&format!("ldaps://{}", server.text(HOST_ATTR)?)).ok()
}

impl LdapsDirectory {
    pub(super) async fn probe_controllers(&self, with_lockout: bool) -> DirectoryProbe {
        let mut probe = DirectoryProbe::default();
        let controllers = self.pool.dial_all().await;
        let started = Instant::now();
        // What hardly ever changes is read at first, and then as rarely as the lockout.
        let is_thorough = with_lockout || !self.was_probed.load(Ordering::Relaxed);
        let mut pdc = None;
        let mut hosts = Vec::new();
        for (controller, dialled) in controllers {
            let dc = controller.name.clone();
            let unbound = match dialled {
                Ok(unbound) => unbound,
                Err(cause) => {
                    probe.failures.push(to_failure(&dc, OPERATION, &cause));
                    continue;
                }
            };
            let kind = ExpiryKind::ControllerCertificate;
            probe.certificates.extend(unbound.certificate_expires.map(|at| Expiry {
                kind,
                subject: dc.clone(),
                at,
            }));
            let is_refused = probe.failures.iter().any(ControllerFailure::is_bind_refused);
            // A second bind shows whether the refusal is that of one replica, unless that is known already.
            let is_decided = is_refused && (probe.works() || !self.pool.may_ask_another());
            if is_decided || started.elapsed() >= FAILOVER_TIMEOUT {
                probe.skipped.push(dc);
                continue;
            }
            match self.bind_and_look_up(&controller, unbound, is_thorough).await {
                Ok(None) => probe.skipped.push(dc),
                Ok(Some(connection)) => {
                    if !probe.works() {
                        self.read_dates(&connection, with_lockout, &mut probe).await;
                        probe.clock_ahead_ms = read_clock_offset(&connection, self.base.as_str()).await;
                    }
                    if !probe.works() && is_thorough {
                        probe.netbios_name = read_netbios_name(&connection).await;
                        pdc = read_pdc(&connection).await;
                    }
                    if !probe.works() || probe.lacks_locks {
                        probe.lacks_locks = connection.lacks_ppolicy().await.unwrap_or(false);
                    }
                    probe.serving.push(dc);
                    hosts.extend(connection.host_name().map(str::to_owned));
                    // Rehearsals then need no bind, nor does a reset that asks every controller about the lock.
                    controller.renew_idle(connection);
                }
                Err(failure) => probe.failures.push(failure),
            }
        }
        self.was_probed.store(probe.works() && probe.failures.is_empty(), Ordering::Relaxed);
        if let Some(pdc) = pdc {
            // It may be listed under an address or an alias.
            let is_listed = hosts.iter().any(|host: &String| host == pdc.host());
            self.pool.set_pdc((!is_listed).then_some(pdc));
        }
        probe
    }

    /// Binds in spite of a pause, because an administrator asks for it. An accepted bind ends the pause.
    pub(super) async fn retry_paused_bind(&self) -> Result<(), DirectoryError> {
        let controllers = self.pool.controllers().await;
        if controllers.iter().all(|controller| self.pool.may_bind(&controller.name, BindPurpose::Request)) {
            return Ok(());
        }
        let checks = self.pool.check_controllers("bind").await;
        if checks.iter().any(|check| check.outcome == CheckOutcome::Healthy) {
            return Ok(());
        }
        let last_error = checks.into_iter().rev().find_map(|check| match check.outcome {
            CheckOutcome::Failed(error) => Some(error),
            CheckOutcome::Healthy | CheckOutcome::Skipped => None,
        });
        last_error.map_or(Ok(()), Err)
    }

    async fn bind_and_look_up(
        &self,
        controller: &PooledController,
        unbound: UnboundConnection,
        is_thorough: bool,
    ) -> Result<Option<LdapConnection>, ControllerFailure> {
        let dc = &controller.name;
        let bound = self.pool.bind(controller, unbound, BindPurpose::Probe).await;
        let started = Instant::now();
        let Some(connection) = bound.map_err(|cause| to_failure(dc, OPERATION, &cause))? else {
            return Ok(None);
        };
        let connection = connection.with_deadline(started + FAILOVER_TIMEOUT);
        let result = self.look_up(&connection, is_thorough).await;
        log_request(dc, OPERATION, started, result.as_ref().err());
        let Err(cause) = result else { return Ok(Some(connection)) };
        let diagnostic = match &cause {
            LdapRequestError::Refused(result) => error::diagnostic(result),
            _ => String::new(),
        };
        Err(ControllerFailure { error: error::from_request_error(dc, OPERATION, cause), diagnostic })
    }

    async fn look_up(&self, connection: &LdapConnection, is_thorough: bool) -> Result<(), LdapRequestError> {
        let name = LoginName::Account { domain: None, account: PROBED_ACCOUNT.to_owned() };
        let filter = filter::user_by_name(connection.schema(), &name, None);
        let found = connection.search(self.base.as_str(), Scope::Subtree, &filter, &["objectGUID"], 1).await;
        let may_lack_base =
            matches!(found, Err(LdapRequestError::Refused(_))) || (is_thorough && found.is_ok());
        if may_lack_base
            && !scope::find_missing(connection, std::slice::from_ref(&self.base)).await?.is_empty()
        {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::NoSuchBase));
        }
        found.map(drop)
    }

    /// A reset works without these, so what cannot be read stays unknown.
    async fn read_dates(&self, connection: &LdapConnection, with_lockout: bool, probe: &mut DirectoryProbe) {
        if let Some(account) = self.read_access_account(connection).await {
            probe.account_expires = account.number("accountExpires").and_then(from_file_time);
            let states = self.dialect.account_states(connection, &[account]).await.unwrap_or_default();
            probe.password_expires = states.first().and_then(|state| state.password_expires);
        }
        if with_lockout {
            let lockout = self.dialect.strictest_lockout(connection).await.ok().flatten();
            // With an unlimited window, repeated binds lock the access account however rare they are.
            probe.lockout_window = lockout.and_then(|lockout| {
                if lockout.has_unlimited_window { Some(Span(u64::MAX)) } else { lockout.window }
            });
        }
    }

    async fn read_access_account(&self, connection: &LdapConnection) -> Option<LdapEntry> {
        let mut attributes = self.dialect.state_attributes(StatePart::Expiry).to_vec();
        if !attributes.contains(&"accountExpires") {
            attributes.push("accountExpires");
        }
        read_service_account(&self.pool, connection, &attributes).await.ok()?
    }
}

//! The leader's duty to keep testing mail servers, providers and connected systems, and to report those that fail.
//! While it can use no mail server, the other voters test them too, so that it can hand over to one that can.

use crate::keys::keyring::Keyring;
use futures::future::join_all;
use passquorum_domain::ports::{Leadership, ServiceCheckFailure};
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode};
use passquorum_domain::projections::mail;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::health_report::BindObservation;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites::Ports;
use passquorum_sites_engine::configuration::service_checks::OutsideService;
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// A single failure is no finding: a second test follows after this time.
const CONFIRM_DELAY: Duration = Duration::from_secs(2);
const FAILING_INTERVAL: Duration = Duration::from_secs(60);
const HEALTHY_INTERVAL: Duration = Duration::from_secs(600);
/// Users may depend on codes by email.
const HEALTHY_MAIL_INTERVAL: Duration = Duration::from_secs(60);
/// Longer than the default lockout window of Active Directory, where mail accounts often are.
const REFUSAL_PAUSE: Span = Span::minutes(31);

pub(crate) struct ServiceProbe {
    pub(crate) ports: Ports,
    pub(crate) leadership: watch::Receiver<Leadership>,
    pub(crate) keyring: Arc<Keyring>,
}

impl ServiceProbe {
    pub(crate) async fn run(self) {
        let consensus = &self.ports.consensus;
        let board = consensus.board();
        let node = consensus.node_id();
        let mut records: BTreeMap<[u8; 32], ServiceRecord> = BTreeMap::new();
        let mut last_signs = (false, false);
        loop {
            sleep(POLL_INTERVAL).await;
            let is_leader = self.leadership.borrow().term_of(node).is_some() && self.keyring.has_keys();
            // Without a new test, the end of an outage would look like a fault of this node alone.
            let signs = (
                consensus.local_state().outbox_failure().is_some(),
                board.peers().values().any(|peer| peer.reaches_mail == Some(true)),
            );
            if std::mem::replace(&mut last_signs, signs) != signs && is_leader {
                for record in records.values_mut().filter(|record| record.is_mail) {
                    record.due_at = None;
                }
            }
            if is_leader || self.is_needed_for_mail(&board) {
                records = self.probe_due(&board, records, is_leader).await;
            } else {
                records.clear();
            }
            board.set_reaches_mail(reaches_mail(records.values()));
            let mut findings = Vec::new();
            if is_leader {
                let has_radius = records.values().any(|record| record.is_radius && record.finding.is_none());
                findings.extend(records.values().filter_map(|record| {
                    let finding = record.finding.clone()?;
                    // One server is enough.
                    Some(if record.is_radius && has_radius {
                        finding.with_effect(Effect::None)
                    } else {
                        finding
                    })
                }));
                let state = consensus.local_state();
                let email = state.config().and_then(|config| config.general.email.as_ref());
                mail::mark_outage(&mut findings, email.map_or(0, |email| email.servers.len()));
                if findings.iter().all(|finding| finding.code != FindingCode::MailFailing) {
                    findings.extend(
                        mail::outbox_finding(&state, &board)
                            .or_else(|| mail::stuck_finding(&state, self.ports.now())),
                    );
                }
            }
            board.set("service_probe", findings);
        }
    }

    fn is_needed_for_mail(&self, board: &FindingBoard) -> bool {
        let consensus = &self.ports.consensus;
        let state = consensus.local_state();
        let leader = self.leadership.borrow().leader;
        let report = leader.and_then(|leader| board.peers().remove(&leader));
        report.is_some_and(|report| report.reaches_mail == Some(false))
            && self.keyring.has_keys()
            && state.instance(consensus.node_id()).is_some_and(|own| own.role == NodeRole::Voter)
    }

    /// Returns the records of the services that are still configured. A changed service is a new one.
    async fn probe_due(
        &self,
        board: &FindingBoard,
        mut records: BTreeMap<[u8; 32], ServiceRecord>,
        is_leader: bool,
    ) -> BTreeMap<[u8; 32], ServiceRecord> {
        let ports = &self.ports;
        let Some(config) = ports.local_config() else { return BTreeMap::new() };
        let mut probes = BTreeMap::new();
        for service in OutsideService::list(&config) {
            if !is_leader && !matches!(service, OutsideService::Mail(_)) {
                continue;
            }
            // A failing directory has its own finding, and binds to it may be paused.
            if service.connection().is_some_and(|id| board.own().reach.get(&id) != Some(&true)) {
                continue;
            }
            let key = settings_digest(service);
            let mut record = records.remove(&key).unwrap_or_default();
            probes.entry(key).or_insert(async move {
                record.refresh(service, board, ports.now(), service.check(ports)).await;
                (key, record)
            });
        }
        join_all(probes.into_values()).await.into_iter().collect()
    }
}

/// `None` without a mail server, and while a failure is not confirmed.
fn reaches_mail<'r>(records: impl IntoIterator<Item = &'r ServiceRecord>) -> Option<bool> {
    let servers: Vec<_> = records.into_iter().filter(|record| record.is_mail).collect();
    if servers.iter().any(|server| !server.has_failed && server.finding.is_none()) {
        return Some(true);
    }
    (!servers.is_empty() && servers.iter().all(|server| server.finding.is_some())).then_some(false)
}

/// It covers secrets only in their sealed form.
fn settings_digest(service: OutsideService<'_>) -> [u8; 32] {
    Sha256::digest(serde_json::to_vec(&service).unwrap_or_default()).into()
}

/// What the tests of one service have shown.
#[derive(Default)]
struct ServiceRecord {
    is_mail: bool,
    is_radius: bool,
    due_at: Option<Instant>,
    has_failed: bool,
    finding: Option<Finding>,
}

impl ServiceRecord {
    /// Runs the check if it is due, and no node has paused it.
    async fn refresh(
        &mut self,
        service: OutsideService<'_>,
        board: &FindingBoard,
        now: Timestamp,
        check: impl Future<Output = Result<(), ServiceCheckFailure>>,
    ) {
        self.is_mail = matches!(service, OutsideService::Mail(_));
        self.is_radius = matches!(service, OutsideService::Radius(_));
        if self.due_at.is_some_and(|due_at| Instant::now() < due_at) {
            return;
        }
        let credential = settings_digest(service);
        if let Some(bind) = board.last_bind(&credential).filter(|bind| bind.paused_until > Some(now)) {
            self.finding = bind.refusal;
            return;
        }
        let result = check.await;
        let is_confirmed = std::mem::replace(&mut self.has_failed, result.is_err());
        let (finding, delay) = match result {
            Ok(()) if self.is_mail => (None, HEALTHY_MAIL_INTERVAL),
            Ok(()) => (None, HEALTHY_INTERVAL),
            Err(failure) if failure.is_password_refused => {
                let refusal = Some(service.finding(&failure));
                let paused_until = Some(now.plus(REFUSAL_PAUSE));
                board.record_bind(BindObservation {
                    credential,
                    at: now,
                    paused_until,
                    refusal: refusal.clone(),
                });
                (refusal, FAILING_INTERVAL)
            }
            Err(failure) if is_confirmed => (Some(service.finding(&failure)), FAILING_INTERVAL),
            Err(_) => (None, CONFIRM_DELAY),
        };
        self.finding = finding;
        self.due_at = Some(Instant::now() + delay);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::email::SmtpServer;
    use std::future::ready;
    use tokio::time::advance;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    fn server(host: &str) -> SmtpServer {
        serde_json::from_value(serde_json::json!({ "host": host })).unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn a_finding_lasts_from_the_second_failure_to_the_next_passed_test() {
        let server = server("mail.example");
        let board = FindingBoard::default();
        let mut record = ServiceRecord::default();
        let failed = || Err(ServiceCheckFailure::new("it is down"));
        for (delay, result, is_reported, reach) in [
            (Duration::ZERO, failed(), false, None),
            (CONFIRM_DELAY, failed(), true, Some(false)),
            (POLL_INTERVAL, Ok(()), true, Some(false)),
            (FAILING_INTERVAL, Ok(()), false, Some(true)),
        ] {
            advance(delay).await;
            record.refresh(OutsideService::Mail(&server), &board, NOW, ready(result)).await;
            assert_eq!(record.finding.is_some(), is_reported, "after {delay:?}");
            assert_eq!(reaches_mail([&record, &ServiceRecord::default()]), reach, "after {delay:?}");
        }
    }

    #[tokio::test]
    async fn a_refused_password_is_tried_again_only_after_a_change_or_the_pause() {
        let board = FindingBoard::default();
        let refused = ServiceCheckFailure { is_password_refused: true, ..ServiceCheckFailure::new("535") };
        for (host, now, result, is_reported) in [
            ("mail.example", NOW, Err(refused), true),
            ("mail.example", NOW, Ok(()), true),
            ("other.example", NOW, Ok(()), false),
            ("mail.example", NOW.plus(REFUSAL_PAUSE), Ok(()), false),
        ] {
            // As on a new leader.
            let mut record = ServiceRecord::default();
            record.refresh(OutsideService::Mail(&server(host)), &board, now, ready(result)).await;
            assert_eq!(record.finding.is_some(), is_reported, "{host} at {now:?}");
        }
    }
}

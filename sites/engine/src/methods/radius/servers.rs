//! Asks the RADIUS servers in turn, and makes sure that the one that accepts does not accept everybody.
//!
//! A server may fail open: Duo's proxy does while its cloud is away. So each Accept is followed by a request about a decoy. Its name and
//! password are random, so it can lock no user and start no push.

use crate::app::App;
use passquorum_domain::config::factors::{RadiusServer, RadiusSettings};
use passquorum_domain::ports::{ServiceError, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::time::Span;
use passquorum_factors::radius::{
    self, RadiusEndpoint, RadiusError, RadiusRequest, RadiusResponse, RadiusResponseCode,
};
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

/// The time for a name lookup, or for a commit, besides the time of the servers.
const TIMEOUT_MARGIN: Span = Span::seconds(2);
/// How much longer than the user's request a decoy may take. A server that fails open takes as long for both.
const DECOY_MARGIN: Duration = Duration::from_secs(3);
/// The time for all requests of one form. A node answers within a minute.
const TOTAL_TIMEOUT: Span = Span::seconds(53);

/// The time for the user's request at all servers together.
pub(super) fn request_timeout(settings: &RadiusSettings) -> Span {
    let timeouts = settings.servers.iter().map(|server| server.timeout.0 + TIMEOUT_MARGIN.0);
    Span(timeouts.sum::<u64>().min(RadiusServer::MAX_TIMEOUT.0 + TIMEOUT_MARGIN.0))
}

/// The time that a server which pushes has besides: for the user, and as long again for the decoy.
fn push_timeout(timeout: Span) -> Span {
    Span(2 * (timeout.0 + TIMEOUT_MARGIN.0))
}

/// How long a form waits for the result of [`send_with_failover`].
pub(super) fn result_timeout(settings: &RadiusSettings) -> Span {
    let push_servers = settings.servers.iter().filter(|server| server.pushes);
    match push_servers.map(|server| push_timeout(server.timeout)).max() {
        Some(push) => Span(TOTAL_TIMEOUT.0 + push.0 + TIMEOUT_MARGIN.0),
        None => {
            Span((2 * request_timeout(settings).0 + TIMEOUT_MARGIN.0).min(TOTAL_TIMEOUT.0) + TIMEOUT_MARGIN.0)
        }
    }
}

/// The first answer of any server, or the cause for each one.
pub(super) async fn send_with_failover(
    app: &App,
    servers: Vec<RadiusEndpoint>,
    request: &RadiusRequest,
    timeout: Span,
) -> Result<(HostPort, RadiusResponse), String> {
    let deadline = deadline_after(timeout);
    let hard_deadline = deadline_after(TOTAL_TIMEOUT);
    let mut causes = Vec::new();
    for server in servers.into_iter().take_while(|_| Instant::now() < deadline) {
        let started_at = Instant::now();
        let extra_time =
            Duration::from_millis(if server.sends_push { push_timeout(server.timeout).0 } else { 0 });
        let deadline = deadline + extra_time;
        let hard_deadline = hard_deadline + extra_time;
        let response = send_request(app, &server, request, deadline).await;
        app.radius_health.record(&server.address, response.is_ok());
        match response {
            Ok(response) => {
                causes
                    .iter()
                    .for_each(|cause: &String| tracing::warn!(cause, "asked the next RADIUS server"));
                if response.verdict == RadiusResponseCode::Accept {
                    // No other server gets the passcode after this: it might start a second push.
                    let decoy_deadline = Instant::now() + started_at.elapsed() + DECOY_MARGIN;
                    let probe_result =
                        probe_with_decoy(app, &server, request, decoy_deadline, hard_deadline).await;
                    app.radius_health.record(&server.address, probe_result.is_ok());
                    probe_result.map_err(|cause| format!("RADIUS server {}: {cause}", server.address))?;
                }
                return Ok((server.address, response));
            }
            Err(error) => {
                causes.push(format!("RADIUS server {}: {error}", server.address));
                if server.sends_push && !matches!(error, RadiusError::Service(ServiceError::Unreachable(_))) {
                    break;
                }
            }
        }
    }
    Err(causes.join(". "))
}

/// Fails if the server's Accept is worth nothing. The decoy should have the time until `decoy_deadline`, and has it until `hard_deadline` at most.
async fn probe_with_decoy(
    app: &App,
    server: &RadiusEndpoint,
    request: &RadiusRequest,
    decoy_deadline: Instant,
    hard_deadline: Instant,
) -> Result<(), &'static str> {
    let ports = &app.ports;
    let [name, password] = [(); 2].map(|()| random_uuid(&*ports.entropy).as_u128());
    let decoy = RadiusRequest {
        user: format!("unknown-{:012x}", name >> 80),
        // It looks like the code of a token, so that no check of its form rejects it.
        password: format!("{:06}", password % 1_000_000).into(),
        nas_identifier: request.nas_identifier.clone(),
        state: None,
    };
    let verdict = send_request(app, server, &decoy, decoy_deadline.min(hard_deadline))
        .await
        .map(|response| response.verdict);
    let was_open =
        ports.consensus.local_state().failing_open_servers().any(|address| *address == server.address);
    let fails_open = match verdict {
        Ok(RadiusResponseCode::Accept) => true,
        Ok(RadiusResponseCode::Reject) => false,
        Err(_) if decoy_deadline > hard_deadline => {
            return Err("it accepted too late to be tested with a decoy");
        }
        // Some servers challenge every name, or ignore those that they do not know.
        Ok(RadiusResponseCode::Challenge) | Err(_) => was_open,
    };
    if fails_open != was_open {
        let action = Action::NoteRadiusServer { address: server.address.clone(), fails_open };
        if let Err(error) = ports.commit(Actor::Realm, action).await {
            tracing::warn!(failure = %error, fails_open, "could not record what a RADIUS server says to a decoy");
        }
    }
    if fails_open { Err("it is failing open: it accepted a user who does not exist") } else { Ok(()) }
}

async fn send_request(
    app: &App,
    server: &RadiusEndpoint,
    request: &RadiusRequest,
    deadline: Instant,
) -> Result<RadiusResponse, RadiusError> {
    let mut random = [0; 17];
    app.ports.entropy.fill(&mut random);
    let pending = radius::authenticate(&*app.ports.services, server, request, random);
    timeout_at(deadline.min(deadline_after(Span(server.timeout.0 + TIMEOUT_MARGIN.0))), pending)
        .await
        .unwrap_or(Err(RadiusError::Timeout))
}

fn deadline_after(span: Span) -> Instant {
    Instant::now() + Duration::from_millis(span.0)
}

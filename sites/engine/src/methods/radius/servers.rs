//! Asks the RADIUS servers in turn, and makes sure that the one that accepts does not accept everybody.
//!
//! A server may fail open: Duo's proxy does while its cloud is away. So each Accept is followed by a request about a decoy. Its name and
//! password are random, so it can lock no user and start no push.

use crate::app::App;
use passquorum_domain::config::factors::{RadiusServer, RadiusSettings};
use passquorum_domain::ports::{ServiceError, fresh_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::feature_level::FeatureLevel;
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
pub(super) fn time(settings: &RadiusSettings) -> Span {
    let each = settings.servers.iter().map(|server| server.timeout.0 + TIMEOUT_MARGIN.0);
    Span(each.sum::<u64>().min(RadiusServer::MAX_TIMEOUT.0 + TIMEOUT_MARGIN.0))
}

/// The time that a server which pushes has besides: for the user, and as long again for the decoy.
fn push_time(timeout: Span) -> Span {
    Span(2 * (timeout.0 + TIMEOUT_MARGIN.0))
}

/// How long a form waits for the result of [`ask_in_turn`].
pub(super) fn patience(settings: &RadiusSettings) -> Span {
    let pushing = settings.servers.iter().filter(|server| server.pushes);
    match pushing.map(|server| push_time(server.timeout)).max() {
        Some(push) => Span(TOTAL_TIMEOUT.0 + push.0 + TIMEOUT_MARGIN.0),
        None => Span((2 * time(settings).0 + TIMEOUT_MARGIN.0).min(TOTAL_TIMEOUT.0) + TIMEOUT_MARGIN.0),
    }
}

/// The first answer of any server, or the cause for each one.
pub(super) async fn ask_in_turn(
    app: &App,
    servers: Vec<RadiusEndpoint>,
    question: &RadiusRequest,
    time: Span,
) -> Result<(HostPort, RadiusResponse), String> {
    let end = after(time);
    let last = after(TOTAL_TIMEOUT);
    let mut causes = Vec::new();
    for server in servers.into_iter().take_while(|_| Instant::now() < end) {
        let began = Instant::now();
        let more = Duration::from_millis(if server.pushes { push_time(server.timeout).0 } else { 0 });
        let end = end + more;
        let last = last + more;
        let answer = ask(app, &server, question, end).await;
        app.radius_health.note(&server.address, answer.is_ok());
        match answer {
            Ok(answer) => {
                causes
                    .iter()
                    .for_each(|cause: &String| tracing::warn!(cause, "asked the next RADIUS server"));
                if answer.verdict == RadiusResponseCode::Accept {
                    // No other server gets the passcode after this: it might start a second push.
                    let wanted = Instant::now() + began.elapsed() + DECOY_MARGIN;
                    let checked = try_decoy(app, &server, question, wanted, last).await;
                    app.radius_health.note(&server.address, checked.is_ok());
                    checked.map_err(|why| format!("RADIUS server {}: {why}", server.address))?;
                }
                return Ok((server.address, answer));
            }
            Err(error) => {
                causes.push(format!("RADIUS server {}: {error}", server.address));
                if server.pushes && !matches!(error, RadiusError::Service(ServiceError::Unreachable(_))) {
                    break;
                }
            }
        }
    }
    Err(causes.join(". "))
}

/// Fails if the server's Accept is worth nothing. The decoy should have the time until `wanted`, and has it until `last` at most.
async fn try_decoy(
    app: &App,
    server: &RadiusEndpoint,
    real: &RadiusRequest,
    wanted: Instant,
    last: Instant,
) -> Result<(), &'static str> {
    let ports = &app.ports;
    let [name, password] = [(); 2].map(|()| fresh_uuid(&*ports.entropy).as_u128());
    let decoy = RadiusRequest {
        user: format!("unknown-{:012x}", name >> 80),
        // It looks like the code of a token, so that no check of its form rejects it.
        password: format!("{:06}", password % 1_000_000).into(),
        nas_identifier: real.nas_identifier.clone(),
        state: None,
    };
    let verdict = ask(app, server, &decoy, wanted.min(last)).await.map(|answer| answer.verdict);
    let was_open = ports.consensus.local().failing_open().any(|address| *address == server.address);
    let fails_open = match verdict {
        Ok(RadiusResponseCode::Accept) => true,
        Ok(RadiusResponseCode::Reject) => false,
        Err(_) if wanted > last => return Err("it accepted too late to be tested with a decoy"),
        // Some servers challenge every name, or ignore those that they do not know.
        Ok(RadiusResponseCode::Challenge) | Err(_) => was_open,
    };
    if fails_open != was_open && ports.is_at(FeatureLevel::EIGHTH) {
        let action = Action::NoteRadiusServer { address: server.address.clone(), fails_open };
        if let Err(failure) = ports.commit(Actor::Realm, action).await {
            tracing::warn!(%failure, fails_open, "could not record what a RADIUS server says to a decoy");
        }
    }
    if fails_open { Err("it is failing open: it accepted a user who does not exist") } else { Ok(()) }
}

async fn ask(
    app: &App,
    server: &RadiusEndpoint,
    question: &RadiusRequest,
    end: Instant,
) -> Result<RadiusResponse, RadiusError> {
    let mut random = [0; 17];
    app.ports.entropy.fill(&mut random);
    let asked = radius::ask(&*app.ports.services, server, question, random);
    timeout_at(end.min(after(Span(server.timeout.0 + TIMEOUT_MARGIN.0))), asked)
        .await
        .unwrap_or(Err(RadiusError::Timeout))
}

fn after(span: Span) -> Instant {
    Instant::now() + Duration::from_millis(span.0)
}

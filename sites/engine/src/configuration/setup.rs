//! Who may set a realm up in the browser, before it has administrators.
//!
//! Invariants: a link is valid only at the revision of the configuration for which it was made, until a newer link is made. Its use
//! makes the next revision, so it lets one browser in, once, over all nodes.
//! That browser may change the configuration only until a newer link is made or a group has
//! a role on the Admin site. The address of a visitor counts for nothing: behind a load balancer anyone may seem to come from the node's own host.

use crate::error::AppError;
use crate::ports::Ports;
use crate::visitor::session::{BrowserId, SealedCookie};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{Vault, VaultError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, Revision};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};

/// The address of the set-up on a node's site.
pub const SETUP_PATH: &str = "/admin/setup";
const LINK_TTL: Span = EventKind::SetupLinkMade.lifetime();
/// Long enough to wait for an administrator of the domain who runs the script.
const SESSION_TTL: Span = Span::hours(8);

pub fn is_open(config: &RealmConfig) -> bool {
    config.administrators.is_empty()
}

/// `link_seq` is the number of the audit record about the link. The link of `init` has none.
fn link_mac(
    vault: &dyn Vault,
    revision: Revision,
    link_seq: Option<u64>,
    expires_at: Timestamp,
) -> Result<KeyedHash, VaultError> {
    let suffix = link_seq.map(|seq| format!(" of record {seq}")).unwrap_or_default();
    vault.keyed_hash(
        KeyPurpose::Session,
        format!("set-up link at {revision} until {}{suffix}", expires_at.0).as_bytes(),
    )
}

/// The audit record about the newest link.
fn latest_link_seq(state: &RealmState) -> Option<u64> {
    state.recent_events(None, EventKind::SetupLinkMade).latest.first().map(|link| link.seq)
}

/// The link of a new realm.
pub fn first_link(vault: &dyn Vault, site_url: &str, now: Timestamp) -> Result<String, VaultError> {
    build_link(vault, site_url, RealmConfig::empty().revision, None, now)
}

fn build_link(
    vault: &dyn Vault,
    site_url: &str,
    revision: Revision,
    link_seq: Option<u64>,
    now: Timestamp,
) -> Result<String, VaultError> {
    let expires_at = now.plus(LINK_TTL);
    let key =
        [expires_at.0.to_be_bytes().as_slice(), &link_mac(vault, revision, link_seq, expires_at)?.0].concat();
    Ok(format!("{}{SETUP_PATH}?key={}", site_url.trim_end_matches('/'), URL_SAFE_NO_PAD.encode(key)))
}

/// Makes another link on a running node, and records that.
pub async fn issue_link(ports: &Ports, actor: Actor) -> Result<String, AppError> {
    let config = ports.current_config().await?;
    if !is_open(&config) {
        let cause =
            "the realm has administrators, so its set-up is over; passquorum access set changes their groups";
        return Err(AppError::new(ErrorCode::NotFound).with_cause(cause));
    }
    ports.commit(actor, Action::Record { event: AuditEvent::SetupLinkMade, subject: None }).await?;
    let state = ports.current_state().await?;
    let site = state.instance(ports.consensus.node_id()).map_or("", |node| node.site_url.as_str());
    Ok(build_link(&*ports.vault, site, config.revision, latest_link_seq(&state), ports.now())?)
}

/// Whether the key of a link is valid in this state.
pub fn is_valid_key(ports: &Ports, state: &RealmState, key: &str) -> bool {
    let (Some(config), link_seq) = (state.config(), latest_link_seq(state)) else { return false };
    let is_known = link_seq.is_some() || !state.may_lack_events_since(ports.now().minus(LINK_TTL));
    let verify_key = || {
        let key = URL_SAFE_NO_PAD.decode(key).ok()?;
        let (expires_at, mac) = key.split_first_chunk()?;
        let expires_at = Timestamp(u64::from_be_bytes(*expires_at));
        let mac = KeyedHash(mac.try_into().ok()?);
        Some(
            ports.now() < expires_at
                && link_mac(&*ports.vault, config.revision, link_seq, expires_at).ok()?.matches(&mac),
        )
    };
    is_open(config) && is_known && verify_key() == Some(true)
}

/// The value of the cookie for the browser that has used a link. `state` is the one that admitted it.
pub fn seal_session(ports: &Ports, state: &RealmState, browser: BrowserId) -> Result<String, AppError> {
    SealedCookie::Setup.seal(ports, browser, ports.now().plus(SESSION_TTL), &state.totals().audit_seq)
}

/// Whether a browser with this cookie may change the configuration. No link may have been made since it came in.
pub fn is_valid_session(ports: &Ports, state: &RealmState, browser: BrowserId, cookie: &str) -> bool {
    let is_latest = |seq: u64| {
        latest_link_seq(state)
            .map_or_else(|| !state.may_lack_events_since(ports.now().minus(SESSION_TTL)), |link| link <= seq)
    };
    state.config().is_some_and(|config| is_open(config))
        && SealedCookie::Setup.open(ports, browser, cookie).is_some_and(is_latest)
}

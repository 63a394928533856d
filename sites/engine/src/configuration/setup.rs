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
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, Revision};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};

/// The address of the set-up on a node's site.
pub const SETUP_PATH: &str = "/admin/setup";
const LINK_TTL: Span = Span::hours(24);
/// Long enough to wait for an administrator of the domain who runs the script.
const SESSION_TTL: Span = Span::hours(8);

pub fn is_open(config: &RealmConfig) -> bool {
    config.administrators.is_empty()
}

/// `made` is the number of the audit record about the link. The link of `init` has none.
fn proof(
    vault: &dyn Vault,
    revision: Revision,
    made: Option<u64>,
    until: Timestamp,
) -> Result<KeyedHash, VaultError> {
    let made = made.map(|seq| format!(" of record {seq}")).unwrap_or_default();
    vault.keyed_hash(
        KeyPurpose::Session,
        format!("set-up link at {revision} until {}{made}", until.0).as_bytes(),
    )
}

/// The audit record about the newest link.
fn last_made(state: &RealmState) -> Option<u64> {
    state.audit().rev().find(|record| record.event == AuditEvent::SetupLinkMade).map(|record| record.seq)
}

/// The link of a new realm.
pub fn first_link(vault: &dyn Vault, site_url: &str, now: Timestamp) -> Result<String, VaultError> {
    link(vault, site_url, RealmConfig::empty().revision, None, now)
}

fn link(
    vault: &dyn Vault,
    site_url: &str,
    revision: Revision,
    made: Option<u64>,
    now: Timestamp,
) -> Result<String, VaultError> {
    let until = now.plus(LINK_TTL);
    let key = [until.0.to_be_bytes().as_slice(), &proof(vault, revision, made, until)?.0].concat();
    Ok(format!("{}{SETUP_PATH}?key={}", site_url.trim_end_matches('/'), URL_SAFE_NO_PAD.encode(key)))
}

/// Makes another link on a running node, and records that.
pub async fn another_link(ports: &Ports, actor: Actor) -> Result<String, AppError> {
    let config = ports.current_config().await?;
    if !is_open(&config) {
        let why =
            "the realm has administrators, so its set-up is over; passquorum access set changes their groups";
        return Err(AppError::new(ErrorCode::NotFound).because(why));
    }
    ports.commit(actor, Action::Record { event: AuditEvent::SetupLinkMade, subject: None }).await?;
    let state = ports.current().await?;
    let site = state.instance(ports.consensus.node()).map_or("", |node| node.site_url.as_str());
    Ok(link(&*ports.vault, site, config.revision, last_made(&state), ports.now())?)
}

/// Whether the key of a link is valid in this state.
pub fn admits(ports: &Ports, state: &RealmState, key: &str) -> bool {
    let (Some(config), made) = (state.config(), last_made(state)) else { return false };
    // The record about a newer link may have left the audit window.
    let is_known = made.is_some() || state.audit().next().is_none_or(|oldest| oldest.seq == 1);
    let is_proved = || {
        let key = URL_SAFE_NO_PAD.decode(key).ok()?;
        let (until, given) = key.split_first_chunk()?;
        let until = Timestamp(u64::from_be_bytes(*until));
        let given = KeyedHash(given.try_into().ok()?);
        Some(ports.now() < until && proof(&*ports.vault, config.revision, made, until).ok()?.matches(&given))
    };
    is_open(config) && is_known && is_proved() == Some(true)
}

/// The value of the cookie for the browser that has used a link. `state` is the one that admitted it.
pub fn session(ports: &Ports, state: &RealmState, browser: BrowserId) -> Result<String, AppError> {
    SealedCookie::Setup.seal(ports, browser, ports.now().plus(SESSION_TTL), &state.totals().audit_seq)
}

/// Whether a browser with this cookie may change the configuration. The audit must show that no link was made since it came in.
pub fn continues(ports: &Ports, state: &RealmState, browser: BrowserId, held: &str) -> bool {
    let is_latest = |seq: u64| {
        state.audit().next().is_some_and(|oldest| oldest.seq <= seq)
            && state.audit_after(seq).all(|record| record.event != AuditEvent::SetupLinkMade)
    };
    state.config().is_some_and(|config| is_open(config))
        && SealedCookie::Setup.open(ports, browser, held).is_some_and(is_latest)
}

//! Where a request comes from, and how large it may be.

use http::{HeaderMap, Request, Response, Uri};
use passquorum_domain::rate_limit::LimitKind;
use passquorum_sites_engine::ports::SiteSettings;
use passquorum_sites_engine::visitor::origin::UNKNOWN_ADDRESS;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Once;

/// The headers by which a request shows that a proxy has forwarded it.
pub(crate) const PROXY_HEADERS: [&str; 4] = ["forwarded", "via", "x-forwarded-for", "x-real-ip"];
/// The maximum size of a form, in bytes.
const MAX_FORM_BYTES: usize = 64 * 1024;
/// The limit for administrators' forms. They carry agreements in several languages, whole workflows, and a field for
/// each policy.
const MAX_ADMIN_FORM_BYTES: usize = 1024 * 1024;
/// A file of contacts, which the confirmation carries in base64.
const MAX_CONTACTS_FORM_BYTES: usize = 16 * 1024 * 1024;

/// The maximum size of a form that is sent to this URL, in bytes.
pub(crate) fn form_limit(uri: &Uri) -> usize {
    let path = uri.path();
    let is_signed_in = path.starts_with("/admin/") && !["/admin/sign-in", "/admin/setup"].contains(&path);
    match path {
        "/admin/contacts" => MAX_CONTACTS_FORM_BYTES,
        _ if is_signed_in => MAX_ADMIN_FORM_BYTES,
        _ => MAX_FORM_BYTES,
    }
}

/// The peer of the connection; the listener puts it into each request's extensions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PeerAddress(pub IpAddr);

/// Marks a request that came over the node's local socket: someone with rights on the host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LocalOperator;

/// The source address of a request: the peer, or the client that a trusted proxy reports. `X-Forwarded-For` is read
/// from the right, so that entries which a client prepends do not count. An unreadable entry gives [`UNKNOWN_ADDRESS`],
/// since the proxy's own address is usually inside.
pub fn client_ip<B>(request: &Request<B>, settings: &SiteSettings) -> IpAddr {
    trace_source(request, settings).0
}

/// The same, and whether that address is a proxy which the node does not trust.
pub(crate) fn trace_source<B>(request: &Request<B>, settings: &SiteSettings) -> (IpAddr, bool) {
    let peer =
        request.extensions().get::<PeerAddress>().map_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED), |peer| peer.0);
    let is_trusted = |address| settings.trusted_proxies.iter().any(|proxies| proxies.contains(address));
    let mut source = peer.to_canonical();
    let mut hops = forwarded_hops(request.headers()).peekable();
    if hops.peek().is_none() {
        let has_proxy_header = PROXY_HEADERS.into_iter().any(|name| request.headers().contains_key(name));
        return (source, has_proxy_header && !is_trusted(source));
    }
    for hop in hops {
        let address = parse_hop(hop);
        match address {
            // A balancer that speaks the PROXY protocol may name the peer once more.
            Some(address) if address == source => {}
            _ if !is_trusted(source) => return (source, true),
            Some(address) => source = address,
            None => {
                warn_once(source, hop);
                return (UNKNOWN_ADDRESS, false);
            }
        }
    }
    (source, false)
}

/// The entries of `X-Forwarded-For`, nearest hop first. They are split as bytes, since a client's part of a line may be no text.
fn forwarded_hops(headers: &HeaderMap) -> impl Iterator<Item = &[u8]> {
    let lines = headers.get_all("x-forwarded-for").iter().rev();
    lines.flat_map(|value| value.as_bytes().rsplit(|byte| *byte == b',')).map(<[u8]>::trim_ascii)
}

/// Parses an address that a proxy reports. Some proxies append the client's port and put IPv6 addresses in brackets.
fn parse_hop(hop: &[u8]) -> Option<IpAddr> {
    let hop = str::from_utf8(hop).ok()?.trim_matches('"');
    let bare = hop.strip_circumfix('[', ']').unwrap_or(hop);
    let address = bare.parse::<IpAddr>().or_else(|_| hop.parse::<SocketAddr>().map(|socket| socket.ip()));
    address.ok().map(|address| address.to_canonical()).filter(|address| !address.is_unspecified())
}

/// Logs only once per process, since a busy proxy would flood the log.
fn warn_once(proxy: IpAddr, hop: &[u8]) {
    static WARN_ONCE: Once = Once::new();
    WARN_ONCE.call_once(|| {
        let hop: String = String::from_utf8_lossy(hop).chars().take(64).collect();
        tracing::warn!(
            %proxy,
            says = ?hop,
            "a trusted proxy's X-Forwarded-For holds no address, so such visitors are outside and share one rate limit; this is said once"
        );
    });
}

/// The address against whose limits a request counts. `None` for the operator at the local socket, who is exempt.
pub(crate) fn rate_limit_key<B>(request: &Request<B>, settings: &SiteSettings) -> Option<IpAddr> {
    let is_local = request.extensions().get::<LocalOperator>().is_some();
    (!is_local).then(|| client_ip(request, settings))
}

/// Marks a response with the limit that refused the request, for the metrics.
pub(crate) fn with_limit_kind<B>(mut response: Response<B>, limit: LimitKind) -> Response<B> {
    response.extensions_mut().insert(limit);
    response
}

//! Notices when a node cannot tell where its visitors are: they all have one address, or come through a proxy that it does not trust.

use crate::ports::Ports;
use crate::visitor::Visitor;
use crate::visitor::origin::{Intermediary, UNKNOWN_ADDRESS};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError};

const BOARD_SOURCE: &str = "visitor addresses";
/// More than one user is likely to start in a row.
const MIN_TASKS: u32 = 20;
const MAX_PROXIES: usize = 8;
const PROXY_LIFE: Span = Span::days(1);

#[derive(Default)]
struct SeenAddresses {
    /// The address that started the last task, and how many it has started in a row.
    last: Option<(IpAddr, u32)>,
    /// When each untrusted proxy in the company network last forwarded the start of a task.
    proxies: BTreeMap<IpAddr, Timestamp>,
}

#[derive(Clone, Default)]
pub(crate) struct VisitorAddresses(Arc<Mutex<SeenAddresses>>);

impl VisitorAddresses {
    /// Counts a started task, if its address decides the location.
    pub(crate) fn record(&self, ports: &Ports, config: &RealmConfig, visitor: &Visitor) {
        if matches!(visitor.origin().via, Some(Intermediary::Node(_))) {
            return;
        }
        let (address, now) = (visitor.source(), ports.now());
        let SeenAddresses { last, proxies } = &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        proxies.retain(|_, at| now.since(*at) < PROXY_LIFE);
        if visitor.is_behind_proxy() {
            if config.general.is_inside(address)
                && (proxies.len() < MAX_PROXIES || proxies.contains_key(&address))
            {
                proxies.insert(address, now);
            }
        } else if !visitor.is_program() {
            let earlier = last.filter(|(previous, _)| *previous == address).map_or(0, |(_, count)| count);
            *last = Some((address, earlier.saturating_add(1)));
        }
        let shared =
            last.filter(|(_, count)| *count >= MIN_TASKS).map(|(address, _)| one_address_finding(address));
        let findings = proxies.keys().copied().map(proxy_finding).chain(shared);
        ports
            .consensus
            .board()
            .set(BOARD_SOURCE, findings.map(|finding| finding.on(ports.consensus.node_id())).collect());
    }
}

fn proxy_finding(address: IpAddr) -> Finding {
    let message = format!(
        "{address} forwards requests and is not in site.trusted_proxies, so the node cannot tell where its visitors are."
    );
    let remedy = "First check whose address it is: any visitor can pose as a proxy. If it is yours, add it to site.trusted_proxies in node.toml, and restart the node.";
    Finding::new(FindingCode::UnlistedProxy, message, remedy).about(address.to_string())
}

fn one_address_finding(address: IpAddr) -> Finding {
    let (message, remedy) = if address == UNKNOWN_ADDRESS {
        (
            format!(
                "A load balancer reported no readable address for the last {MIN_TASKS} workflows on this node, so their users counted as outside the company network."
            ),
            "Let the balancer report each visitor's IP address and nothing else, as docs/proxies.md describes.",
        )
    } else {
        (
            format!(
                "The last {MIN_TASKS} workflows on this node all came from {address}. If that is a load balancer, the node cannot tell who is on the company network."
            ),
            "Let the balancer report each visitor's address, and name it in site.trusted_proxies, as docs/proxies.md describes.",
        )
    };
    Finding::new(FindingCode::OneVisitorAddress, message, remedy)
}

//! Finds services by DNS SRV records (RFC 2782), such as a domain's controllers (MS-ADTS 6.3.2.3), and connects to
//! hosts.
//!
//! DNS only names the servers to try. A server proves its identity with a certificate, for a name that does not come
//! from DNS.

mod known_hosts;
mod runtime;

use futures::future::join_all;
use hickory_resolver::Resolver;
use hickory_resolver::config::{ConnectionConfig, NameServerConfig, ResolverConfig};
use hickory_resolver::proto::rr::rdata::SRV;
use hickory_resolver::proto::rr::{Name, RData};
use known_hosts::KnownHosts;
use passquorum_containment::contain_async;
use passquorum_domain::directory::{AdSite, ControllerAddress};
use runtime::ContainedRuntime;
use std::cmp::Reverse;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;
use tokio::net::{TcpStream, lookup_host};
use tokio::task::JoinSet;
use tokio::time::timeout;

/// When an address of a host has not answered for this long, the next one is tried too (RFC 8305, 5).
const CONNECT_ATTEMPT_DELAY: Duration = Duration::from_millis(250);

/// The most controllers to use of one DNS answer. It limits how long a request can search for one, whatever DNS says.
const MAX_CONTROLLERS: usize = 12;
/// The most controllers to know of a domain.
const MAX_KNOWN_CONTROLLERS: usize = 2000;
/// A request has the time to try this many controllers in turn.
const MAX_UNPROBED_CONTROLLERS: usize = 3;
const MAX_CONCURRENT_PROBES: usize = 128;
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);

/// The name of the SRV records for all controllers of a domain.
const DC_SRV_PREFIX: &str = "_ldap._tcp.dc._msdcs";

/// Looks up host names and services.
#[derive(Debug)]
pub struct DnsResolver {
    resolver: Result<Resolver<ContainedRuntime>, String>,
    /// Whether to look up host names there too, instead of with the operating system's resolver.
    has_custom_servers: bool,
    /// The AD site of this host, if configured.
    site: Option<AdSite>,
    known_hosts: KnownHosts,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SrvTarget {
    /// The host name, without the final dot.
    pub host: String,
    pub port: u16,
}

/// Why DNS did not locate a service.
#[derive(Debug, thiserror::Error)]
pub enum DnsError {
    #[error("cannot read this host's name servers: {0}")]
    NoResolver(String),
    #[error("the SRV records of {name} cannot be looked up: {reason}")]
    Lookup { name: String, reason: String },
    #[error("DNS has no SRV records of {0} that name a host")]
    Empty(String),
}

impl DnsResolver {
    /// Uses the host's own name servers.
    #[must_use]
    pub fn from_system() -> Self {
        let built = Resolver::builder(ContainedRuntime::default()).and_then(|builder| builder.build());
        Self {
            resolver: built.map_err(|error| error.to_string()),
            has_custom_servers: false,
            site: None,
            known_hosts: KnownHosts::default(),
        }
    }

    /// Uses these name servers, for hosts whose own do not know the domain.
    #[must_use]
    pub fn from_servers(servers: &[SocketAddr]) -> Self {
        let server = |address: &SocketAddr| {
            let with_port = |mut connection: ConnectionConfig| {
                connection.port = address.port();
                connection
            };
            let transports = vec![with_port(ConnectionConfig::udp()), with_port(ConnectionConfig::tcp())];
            NameServerConfig::new(address.ip(), true, transports)
        };
        let config = ResolverConfig::from_name_servers(servers.iter().map(server).collect());
        let built = Resolver::builder_with_config(config, ContainedRuntime::default()).build();
        Self {
            resolver: built.map_err(|error| error.to_string()),
            has_custom_servers: true,
            site: None,
            known_hosts: KnownHosts::default(),
        }
    }

    /// The same, for a host in this AD site.
    #[must_use]
    pub fn with_site(self, site: Option<AdSite>) -> Self {
        Self { site, ..self }
    }

    fn resolver(&self) -> Result<&Resolver<ContainedRuntime>, DnsError> {
        self.resolver.as_ref().map_err(|reason| DnsError::NoResolver(reason.clone()))
    }

    /// The controllers of a domain, those of the site first, or else those of this host's site.
    pub(crate) async fn lookup_controllers(
        &self,
        domain: &str,
        site: Option<&AdSite>,
    ) -> Result<Vec<ControllerAddress>, DnsError> {
        let mut found = Vec::new();
        if let Some(site) = site.or(self.site.as_ref()) {
            match self.lookup_site_controllers(domain, site).await {
                Ok(in_site) => found = in_site,
                Err(error) => {
                    tracing::warn!(%error, "cannot find the domain controllers of the AD site in DNS")
                }
            }
        }
        match self.lookup_all_controllers(domain).await {
            Ok(all) => found.extend(self.select_controllers(all).await),
            Err(error) if found.is_empty() => return Err(error),
            Err(error) => {
                tracing::warn!(%error, "cannot find the whole domain's controllers in DNS; using those of the AD site")
            }
        }
        Ok(found)
    }

    /// Only the controllers of this site.
    pub(crate) async fn lookup_site_controllers(
        &self,
        domain: &str,
        site: &AdSite,
    ) -> Result<Vec<ControllerAddress>, DnsError> {
        let service = format!("_ldap._tcp.{site}._sites.dc._msdcs");
        let all = self.lookup_controller_srv(domain, &service, MAX_KNOWN_CONTROLLERS).await?;
        Ok(self.select_controllers(all).await)
    }

    /// The controllers to use, those that accept a connection first. A firewall may hide all but those of one site.
    pub(crate) async fn select_controllers(&self, all: Vec<ControllerAddress>) -> Vec<ControllerAddress> {
        if all.len() <= MAX_UNPROBED_CONTROLLERS {
            return all;
        }
        let mut reachable = Vec::new();
        let mut unreachable = Vec::new();
        for batch in all.chunks(MAX_CONCURRENT_PROBES) {
            let mut probes = Vec::new();
            for address in batch {
                probes.push(timeout(PROBE_TIMEOUT, self.connect(address)));
            }
            for (result, address) in join_all(probes).await.into_iter().zip(batch) {
                let list = if matches!(result, Ok(Ok(_))) { &mut reachable } else { &mut unreachable };
                list.push(address.clone());
            }
            if reachable.len() >= MAX_CONTROLLERS {
                break;
            }
        }
        reachable.into_iter().chain(unreachable).take(MAX_CONTROLLERS).collect()
    }

    /// Every controller of a domain, by priority and weight.
    pub(crate) async fn lookup_all_controllers(
        &self,
        domain: &str,
    ) -> Result<Vec<ControllerAddress>, DnsError> {
        self.lookup_controller_srv(domain, DC_SRV_PREFIX, MAX_KNOWN_CONTROLLERS).await
    }

    /// The controller with the PDC emulator role.
    pub(crate) async fn lookup_pdc(&self, domain: &str) -> Result<Vec<ControllerAddress>, DnsError> {
        self.lookup_controller_srv(domain, "_ldap._tcp.pdc._msdcs", 1).await
    }

    /// Ignores the records' port, which is that of unencrypted LDAP.
    async fn lookup_controller_srv(
        &self,
        domain: &str,
        service: &str,
        limit: usize,
    ) -> Result<Vec<ControllerAddress>, DnsError> {
        let name = format!("{service}.{domain}.");
        let services = self.lookup_srv(&name).await?;
        let located =
            services.iter().filter_map(|service| ControllerAddress::from_dns(&service.host, domain).ok());
        let addresses: Vec<_> = located.take(limit).collect();
        if addresses.is_empty() { Err(DnsError::Empty(name)) } else { Ok(addresses) }
    }

    /// The hosts of a service by its SRV records, in the order in which to try them.
    ///
    /// # Errors
    /// When the lookup fails, or no record names a host. A record for the root says that there is no such service.
    pub async fn lookup_srv(&self, name: &str) -> Result<Vec<SrvTarget>, DnsError> {
        let lookup_error = |reason: String| DnsError::Lookup { name: name.to_owned(), reason };
        // Windows writes a site's name as it is, with spaces and UTF-8 letters, and not in the form for the Internet.
        let labels = name.trim_end_matches('.').split('.').map(str::as_bytes);
        let query_name = Name::from_labels(labels).map_err(|error| lookup_error(error.to_string()))?;
        let found = contain_async(self.resolver()?.srv_lookup(query_name)).await;
        let found = found.map_err(|panicked| lookup_error(panicked.to_string()))?;
        let found = found.map_err(|error| lookup_error(error.to_string()))?;
        let records = found.answers().iter().filter_map(|record| match &record.data {
            RData::SRV(record) => Some(record),
            _ => None,
        });
        let services = sort_targets(records.collect());
        if services.is_empty() { Err(DnsError::Empty(name.to_owned())) } else { Ok(services) }
    }

    /// Connects to a host by name or address.
    pub(crate) async fn connect(&self, address: &ControllerAddress) -> io::Result<TcpStream> {
        let host = address.host();
        let ips = match host.parse::<IpAddr>() {
            Ok(ip) => vec![ip],
            Err(_) => {
                let custom = self
                    .has_custom_servers
                    .then(|| self.resolver().cloned())
                    .transpose()
                    .map_err(io::Error::other)?;
                self.known_hosts.resolve(host, lookup_ips(custom, host.to_owned())).await?
            }
        };
        let found: Vec<_> = ips.into_iter().map(|ip| SocketAddr::new(ip, address.port())).collect();
        let stream = connect_first(&found, TcpStream::connect).await?;
        // Without this, the bind waits until the controller acknowledges the end of the handshake: 40 ms with Samba.
        stream.set_nodelay(true)?;
        Ok(stream)
    }
}

/// Connects to the first address that accepts. An address that refuses or stays silent does not delay the others. When
/// all fail, returns the first error. The `raft` crate connects to peers in the same way, but this crate must not
/// depend on it.
async fn connect_first<S, F>(addresses: &[SocketAddr], dial: impl Fn(SocketAddr) -> F) -> io::Result<S>
where
    S: Send + 'static,
    F: Future<Output = io::Result<S>> + Send + 'static,
{
    let mut rest = addresses.iter();
    let mut dials = JoinSet::new();
    let mut first_error = None;
    loop {
        let delay = match rest.next() {
            Some(address) => {
                dials.spawn(dial(*address));
                CONNECT_ATTEMPT_DELAY
            }
            None => Duration::MAX,
        };
        match timeout(delay, dials.join_next()).await {
            Ok(Some(joined)) => match joined? {
                Ok(stream) => return Ok(stream),
                Err(error) => first_error = first_error.or(Some(error)),
            },
            Ok(None) => {
                return Err(first_error.unwrap_or_else(|| io::Error::other("the host has no address")));
            }
            Err(_) => {}
        }
    }
}

/// Without a resolver it asks the operating system.
async fn lookup_ips(resolver: Option<Resolver<ContainedRuntime>>, host: String) -> io::Result<Vec<IpAddr>> {
    let Some(resolver) = resolver else {
        return Ok(lookup_host((host, 0)).await?.map(|address| address.ip()).collect());
    };
    let found = contain_async(resolver.lookup_ip(host.as_str())).await.map_err(io::Error::other)?;
    let found = found.map_err(|error| io::Error::other(error.to_string()))?;
    Ok(found.iter().collect())
}

/// The lowest priority first, then the greatest weight. Equal records are sorted by name, so that a node keeps to the
/// same host.
fn sort_targets(mut records: Vec<&SRV>) -> Vec<SrvTarget> {
    let service = |record: &&SRV| {
        let host = record.target.to_utf8().trim_end_matches('.').to_owned();
        (!host.is_empty()).then_some(SrvTarget { host, port: record.port })
    };
    records.sort_by_key(|record| (record.priority, Reverse(record.weight), record.target.to_utf8()));
    records.iter().filter_map(service).collect()
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use hickory_resolver::proto::op::{Message, MessageType, ResponseCode};
    use hickory_resolver::proto::rr::Record;
    use std::collections::BTreeMap;
    use std::future::pending;
    use std::sync::{Arc, Mutex};
    use tokio::net::{TcpListener, UdpSocket};

    pub(crate) type Records = Arc<Mutex<BTreeMap<&'static str, Vec<RData>>>>;

    pub(crate) fn srv(priority: u16, weight: u16, host: &str) -> RData {
        RData::SRV(SRV::new(priority, weight, 389, host.parse().unwrap()))
    }

    /// A name server with these records. A test can change them at any time.
    pub(crate) async fn name_server(records: Records) -> DnsResolver {
        let socket = UdpSocket::bind("127.0.0.1:0").await.unwrap();
        let address = socket.local_addr().unwrap();
        tokio::spawn(async move {
            let mut buffer = [0; 1500];
            while let Ok((length, from)) = socket.recv_from(&mut buffer).await {
                let mut message = Message::from_vec(&buffer[..length]).unwrap();
                message.metadata.message_type = MessageType::Response;
                let name: Name = message.queries[0].name().clone();
                let labels = name.iter().map(|label| String::from_utf8_lossy(label).to_lowercase() + ".");
                match records.lock().unwrap().get(labels.collect::<String>().as_str()) {
                    Some(known) => message.add_answers(
                        // A time to live of 0, so that the resolver asks each time.
                        known.iter().map(|data| Record::from_rdata(name.clone(), 0, data.clone())),
                    ),
                    None => {
                        message.metadata.response_code = ResponseCode::NXDomain;
                        &mut message
                    }
                };
                socket.send_to(&message.to_vec().unwrap(), from).await.unwrap();
            }
        });
        DnsResolver::from_servers(&[address])
    }

    #[tokio::test(start_paused = true)]
    async fn a_controller_is_reached_though_its_first_address_is_silent() {
        let addresses = [1, 2].map(|host| SocketAddr::from(([192, 0, 2, host], 636)));
        let dial = move |address: SocketAddr| async move {
            if address == addresses[0] { pending().await } else { Ok::<_, io::Error>(address) }
        };
        // The time limit for a connection.
        let reached = timeout(Duration::from_secs(4), connect_first(&addresses, dial)).await;
        assert_eq!(reached.unwrap().unwrap(), addresses[1]);
    }

    #[tokio::test]
    async fn a_request_does_not_wait_until_what_was_sent_before_it_is_acknowledged() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address =
            ControllerAddress::parse(&format!("ldaps://{}", listener.local_addr().unwrap())).unwrap();
        assert!(DnsResolver::from_system().connect(&address).await.unwrap().nodelay().unwrap());
    }

    #[tokio::test]
    async fn the_only_reachable_controller_comes_first_among_any_number() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let closed = tokio::net::TcpSocket::new_v4().unwrap();
        closed.bind(([127, 0, 0, 1], 0).into()).unwrap();
        let address = |socket: SocketAddr| ControllerAddress::parse(&format!("ldaps://{socket}")).unwrap();
        let reachable = address(listener.local_addr().unwrap());
        for count in [4, 13, 130] {
            let mut all = vec![address(closed.local_addr().unwrap()); count - 1];
            all.push(reachable.clone());
            let selected = DnsResolver::from_system().select_controllers(all).await;
            assert_eq!(selected[0], reachable, "{count}");
            assert_eq!(selected.len(), count.min(MAX_CONTROLLERS));
        }
    }

    fn shown(found: Result<Vec<ControllerAddress>, DnsError>) -> Vec<String> {
        found.unwrap().iter().map(ControllerAddress::to_string).collect()
    }

    #[tokio::test]
    async fn the_controllers_of_the_site_come_first_by_priority_and_weight() {
        let records = Records::default();
        records.lock().unwrap().extend([
            (
                "_ldap._tcp.dc._msdcs.corp.example.",
                vec![srv(0, 100, "dc9.corp.example."), srv(0, 100, "dc2.corp.example."), srv(0, 0, ".")],
            ),
            (
                "_ldap._tcp.berlin._sites.dc._msdcs.corp.example.",
                vec![
                    srv(5, 1, "dc7.corp.example."),
                    srv(5, 9, "dc8.corp.example."),
                    srv(9, 1, "dc1.corp.example."),
                ],
            ),
            ("_ldap._tcp.pdc._msdcs.corp.example.", vec![srv(0, 100, "dc2.corp.example.")]),
            ("_ldap._tcp.zürich (alt)._sites.dc._msdcs.corp.example.", vec![srv(0, 1, "dc5.corp.example.")]),
        ]);
        let resolver = name_server(records).await;
        let site = |name| Some(AdSite::parse(name).unwrap());
        assert_eq!(
            shown(resolver.lookup_controllers("corp.example", None).await),
            ["dc2.corp.example", "dc9.corp.example"]
        );
        assert_eq!(
            shown(resolver.lookup_controllers("corp.example", site("Berlin").as_ref()).await),
            [
                "dc8.corp.example",
                "dc7.corp.example",
                "dc1.corp.example",
                "dc2.corp.example",
                "dc9.corp.example"
            ]
        );
        assert_eq!(
            shown(resolver.lookup_controllers("corp.example", site("Bonn").as_ref()).await),
            ["dc2.corp.example", "dc9.corp.example"],
            "a site without a controller"
        );
        let zurich = AdSite::parse("Zürich (alt)").unwrap();
        assert_eq!(
            shown(resolver.lookup_site_controllers("corp.example", &zurich).await),
            ["dc5.corp.example"]
        );
        assert_eq!(shown(resolver.lookup_pdc("corp.example").await), ["dc2.corp.example"]);
        let unknown = resolver.lookup_controllers("other.example", None).await.unwrap_err();
        assert!(unknown.to_string().contains("_ldap._tcp.dc._msdcs.other.example."), "{unknown}");
    }
}

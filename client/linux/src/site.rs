//! `url` and `link`: the site, from what the last sync left for every user to read.

use crate::computer::{LinuxComputer, locale};
use crate::{ClientCommandError, print};
use passquorum_client::language::UserLanguage;
use passquorum_client::proxy::ProxyRoute;
use passquorum_client::settings::ClientSettings;
use passquorum_client::target_url::TargetUrl;
use passquorum_client::texts::Text;
use std::net::{TcpStream, ToSocketAddrs as _};
use std::sync::mpsc;
use std::time::{Duration, Instant};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);

pub(crate) fn print_url() -> Result<(), ClientCommandError> {
    print(choose_url(&LinuxComputer::load()?)?)
}

pub(crate) fn print_link() -> Result<(), ClientCommandError> {
    let computer = LinuxComputer::load()?;
    let url = choose_url(&computer)?;
    let settings = &computer.settings;
    let bypass = settings.proxy.as_ref().map(|proxy| proxy.bypass.as_slice()).unwrap_or_default();
    let text = settings.link_text(&UserLanguage::from_locale(&locale()));
    print(
        serde_json::json!({ "url": url, "text": text, "proxy": proxy_url(settings, &url)?, "proxy_bypass": bypass }),
    )
}

/// The first URL whose port is open, or else the first. Through a proxy nothing is tried.
pub(crate) fn choose_url(computer: &LinuxComputer) -> Result<String, ClientCommandError> {
    // A damaged file must not hide the URL of the settings.
    let urls = computer.store.load_site_cache().unwrap_or_default().urls(&computer.settings);
    let is_choice = urls.len() > 1 && computer.settings.proxy.is_none();
    let open = is_choice.then(|| first_reachable(&urls)).flatten();
    open.or(urls.first()).cloned().ok_or_else(|| {
        ClientCommandError::Other(Text::NoSite.localize(&UserLanguage::from_locale(&locale())).into())
    })
}

/// In threads, since the lookup of a name has no time limit.
fn first_reachable(urls: &[String]) -> Option<&String> {
    let deadline = Instant::now() + CONNECT_TIMEOUT;
    let probe = |url: &String| {
        let (sender, receiver) = mpsc::channel();
        let target = TargetUrl::parse(url);
        std::thread::spawn(move || {
            sender.send(target.is_some_and(|target| can_connect(&target.host, target.port)))
        });
        receiver
    };
    let receivers: Vec<_> = urls.iter().map(probe).collect();
    let mut probes = urls.iter().zip(receivers);
    probes
        .find(|(_, receiver)| {
            receiver.recv_timeout(deadline.saturating_duration_since(Instant::now())) == Ok(true)
        })
        .map(|(url, _)| url)
}

fn can_connect(host: &str, port: u16) -> bool {
    let mut addresses = (host, port).to_socket_addrs().into_iter().flatten();
    addresses.any(|address| TcpStream::connect_timeout(&address, CONNECT_TIMEOUT).is_ok())
}

fn proxy_url(settings: &ClientSettings, url: &str) -> Result<Option<String>, ClientCommandError> {
    let (Some(proxy), Some(target)) = (&settings.proxy, TargetUrl::parse(url)) else { return Ok(None) };
    match proxy.route(&target)? {
        ProxyRoute::Bypassed => Ok(None),
        ProxyRoute::Server(host, port) if proxy.direct_fallback && !can_connect(&host, port) => Ok(None),
        ProxyRoute::Server(host, port) if host.contains(':') => Ok(Some(format!("http://[{host}]:{port}"))),
        ProxyRoute::Server(host, port) => Ok(Some(format!("http://{host}:{port}"))),
        ProxyRoute::Script(_) if proxy.direct_fallback => Ok(None),
        ProxyRoute::Script(_) => Err(ClientCommandError::Other(
            "ProxyScriptUrl does not work on Linux; set ProxyServer".to_owned(),
        )),
    }
}

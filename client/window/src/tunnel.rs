//! The browser's only way to the network: a proxy on loopback that connects to the site and to nothing else.
//!
//! A rule on navigation does not see images, scripts, sockets or the connections that WebKit opens in advance. This
//! does. TLS passes through it unopened.

use std::io::{self, Write};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream, ToSocketAddrs};
use std::time::Duration;

use crate::head;
use crate::site::{HostAddress, LinkedSite};

const SETUP_TIMEOUT: Duration = Duration::from_secs(10);

/// Serves until the process ends.
pub(crate) fn start(site: LinkedSite) -> io::Result<SocketAddr> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let address = listener.local_addr()?;
    std::thread::Builder::new().spawn(move || {
        for browser in listener.incoming().flatten() {
            let site = site.clone();
            // Without a thread the connection closes, and the browser reports that.
            let _ = std::thread::Builder::new().spawn(move || serve(&browser, &site));
        }
    })?;
    Ok(address)
}

/// Refuses by closing the connection. WebKit would show an error status as if the site had sent it.
fn serve(mut browser: &TcpStream, site: &LinkedSite) -> io::Result<()> {
    if head::parse_connect_target(&read_first_line(browser)?).as_ref() != Some(&site.address) {
        return Ok(());
    }
    let server = match connect_to_site(site) {
        Ok(server) => server,
        Err(error) => {
            let via = site.proxy.as_ref().map(|proxy| format!(" through {proxy}")).unwrap_or_default();
            crate::log(&format!(
                "cannot reach {}{via}: {error}; check the network and the proxy",
                site.address
            ));
            return Ok(());
        }
    };
    browser.write_all(b"HTTP/1.1 200 OK\r\n\r\n")?;
    std::thread::scope(|scope| {
        std::thread::Builder::new().spawn_scoped(scope, || forward(browser, &server))?;
        forward(&server, browser);
        Ok(())
    })
}

fn connect_to_site(site: &LinkedSite) -> io::Result<TcpStream> {
    let Some(proxy) = &site.proxy else { return connect(&site.address) };
    let mut stream = connect(proxy)?;
    stream.write_all(format!("CONNECT {0} HTTP/1.1\r\nHost: {0}\r\n\r\n", site.address).as_bytes())?;
    let status = read_first_line(&stream)?;
    if head::is_connected(&status) {
        Ok(stream)
    } else {
        Err(io::Error::other(format!("the proxy answered {status:?}")))
    }
}

fn connect(address: &HostAddress) -> io::Result<TcpStream> {
    let mut result = Err(io::Error::other("the name has no address"));
    for candidate in address.to_string().to_socket_addrs()? {
        result = result.or_else(|_| TcpStream::connect_timeout(&candidate, SETUP_TIMEOUT));
    }
    result
}

fn read_first_line(stream: &TcpStream) -> io::Result<String> {
    stream.set_read_timeout(Some(SETUP_TIMEOUT))?;
    let line = head::read_first_line(stream)?;
    stream.set_read_timeout(None)?;
    Ok(line)
}

/// Copies until either side ends. The browser reports a broken connection itself.
fn forward(mut from: &TcpStream, mut to: &TcpStream) {
    let _ = to.set_nodelay(true);
    let _ = io::copy(&mut from, &mut to);
    let _ = to.shutdown(Shutdown::Both);
}

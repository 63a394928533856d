//! The servers of the tests, on loopback: a site with TLS, and a proxy.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::{ServerConfig, ServerConnection, StreamOwned};
use tempfile::TempDir;

/// What the site offers for download, and what it stores in the browser.
pub(crate) const MARK: &str = "left-behind";

type Log = Arc<Mutex<Vec<String>>>;

pub(crate) struct Server {
    pub(crate) port: u16,
    log: Log,
}

impl Server {
    fn start(serve: impl Fn(TcpStream, &Log) -> io::Result<()> + Clone + Send + 'static) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let server = Self { port: listener.local_addr().unwrap().port(), log: Log::default() };
        let log = Arc::clone(&server.log);
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                log.lock().unwrap().push("connection".to_owned());
                let serve = serve.clone();
                let log = Arc::clone(&log);
                std::thread::spawn(move || serve(stream, &log));
            }
        });
        server
    }

    /// Serves `page` at `/logon/`. Its `/away` redirects to `other`.
    pub(crate) fn site(authority: &TempDir, page: &str, other: &str) -> Self {
        let pem = authority.path().join("site.pem");
        let chain = vec![CertificateDer::from_pem_file(&pem).unwrap()];
        let config = ServerConfig::builder().with_no_client_auth();
        let config =
            Arc::new(config.with_single_cert(chain, PrivateKeyDer::from_pem_file(&pem).unwrap()).unwrap());
        let page = page.to_owned();
        let away = format!("302 Found\r\nLocation: {other}");
        Self::start(move |stream, log| {
            let mut stream = StreamOwned::new(ServerConnection::new(Arc::clone(&config)).unwrap(), stream);
            let target = target(&mut stream)?;
            let (head, body) = match target.as_str() {
                "/logon/" => ("200 OK\r\nContent-Type: text/html; charset=utf-8", page.as_str()),
                "/away" => (away.as_str(), ""),
                "/attachment" => {
                    ("200 OK\r\nContent-Type: text/html\r\nContent-Disposition: attachment", MARK)
                }
                "/document" => ("200 OK\r\nContent-Type: application/pdf", "%PDF-1.4"),
                "/protected" => ("401 Unauthorized\r\nWWW-Authenticate: Basic realm=\"site\"", ""),
                _ => ("200 OK\r\nContent-Type: text/plain", MARK),
            };
            write!(
                stream,
                "HTTP/1.1 {head}\r\nConnection: close\r\nContent-Length: {}\r\n\r\n{body}",
                body.len()
            )?;
            log.lock().unwrap().push(target);
            stream.conn.send_close_notify();
            stream.flush()
        })
    }

    /// Connects every request to `port`.
    pub(crate) fn proxy(port: u16) -> Self {
        Self::start(move |mut client, log| {
            let target = target(&mut client)?;
            log.lock().unwrap().push(target);
            let mut site = TcpStream::connect(("127.0.0.1", port))?;
            client.write_all(b"HTTP/1.1 200 Connection established\r\n\r\n")?;
            let mut from = client.try_clone()?;
            let mut to = site.try_clone()?;
            std::thread::spawn(move || io::copy(&mut from, &mut to));
            io::copy(&mut site, &mut client).map(drop)
        })
    }

    /// Closes each connection at once.
    pub(crate) fn broken() -> Self {
        Self::start(|_, _| Ok(()))
    }

    pub(crate) fn url(&self, path: &str) -> String {
        format!("https://localhost:{}{path}", self.port)
    }

    /// The word `connection` for each connection, and the target of each request.
    pub(crate) fn log(&self) -> Vec<String> {
        self.log.lock().unwrap().clone()
    }

    pub(crate) fn count(&self, entry: &str) -> usize {
        self.log().iter().filter(|logged| *logged == entry).count()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let mut log = self.log();
            log.retain(|entry| entry != "connection");
            eprintln!("requests to port {}: {log:?}", self.port);
        }
    }
}

fn target(stream: impl Read) -> io::Result<String> {
    let lines = BufReader::new(stream).lines().take_while(|line| !line.as_ref().is_ok_and(String::is_empty));
    let head = lines.collect::<io::Result<Vec<_>>>()?;
    Ok(head.first().and_then(|line| line.split(' ').nth(1)).ok_or(io::ErrorKind::InvalidData)?.to_owned())
}

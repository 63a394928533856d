//! A real rsyslog with TLS, which writes each message to a file before it reads the next one.

use passquorum_tests::rig::process::{Group, Output};
use passquorum_tests::{ports, wait};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use tokio::io::AsyncWriteExt as _;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

pub(super) struct Rsyslog {
    dir: PathBuf,
    port: u16,
    starts: u32,
    process: Option<Group>,
}

/// A message, as rsyslog has parsed it.
#[derive(Debug, Clone)]
pub(super) struct Logged {
    pub(super) facility: String,
    pub(super) id: String,
    pub(super) text: String,
}

impl Rsyslog {
    pub(super) async fn start(dir: &Path) -> Self {
        std::fs::create_dir_all(dir).unwrap();
        let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../ops/rig/certificate.sh");
        let mut issue = Command::new("bash");
        issue.args(["-c", r#"source "$0" && issue_certificate syslog"#]).arg(script);
        assert!(issue.env("dir", dir).env("RIG_LISTEN", "127.0.0.1:0").status().unwrap().success());
        let mut server =
            Self { dir: dir.to_owned(), port: ports::block(2).unwrap(), starts: 0, process: None };
        server.restart().await;
        server
    }

    pub(super) fn url(&self) -> String {
        format!("syslog+tls://127.0.0.1:{}", self.port)
    }

    /// The address at which it demands a certificate of its clients.
    pub(super) fn strict_url(&self) -> String {
        format!("syslog+tls://127.0.0.1:{}", self.port + 1)
    }

    /// Starts a server with the same certificate that closes TLS at once and discards what comes. Returns its address.
    pub(super) async fn closing_twin(&self) -> String {
        let certificate = CertificateDer::from_pem_file(self.dir.join("site.crt")).unwrap();
        let key = PrivateKeyDer::from_pem_file(self.dir.join("site.key")).unwrap();
        let settings =
            rustls::ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()));
        let settings = settings.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
        let tls = TlsAcceptor::from(Arc::new(settings.with_single_cert(vec![certificate], key).unwrap()));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("syslog+tls://{}", listener.local_addr().unwrap());
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let Ok(mut stream) = tls.accept(stream).await else { continue };
                // Both fail if the sender has gone.
                let _ = stream.shutdown().await;
                let _ = tokio::io::copy(&mut stream, &mut tokio::io::sink()).await;
            }
        });
        url
    }

    pub(super) fn ca_pem(&self) -> String {
        std::fs::read_to_string(self.dir.join("ca.crt")).unwrap()
    }

    pub(super) fn kill9(&mut self) {
        self.process = None;
    }

    /// Each start has its own file, since a kill can leave half a line. The first uses GnuTLS, which ends a connection without
    /// closing TLS, and the others use OpenSSL.
    pub(super) async fn restart(&mut self) {
        self.starts += 1;
        let dir = self.dir.display();
        let port = self.port;
        let strict = self.port + 1;
        let start = self.starts;
        let driver = if start == 1 { "gtls" } else { "ossl" };
        let settings = format!(
            r#"global(workDirectory="{dir}" DefaultNetstreamDriverCAFile="{dir}/ca.crt"
    DefaultNetstreamDriverCertFile="{dir}/site.crt" DefaultNetstreamDriverKeyFile="{dir}/site.key")
main_queue(queue.type="Direct")
module(load="imtcp" StreamDriver.Name="{driver}" StreamDriver.Mode="1" StreamDriver.AuthMode="anon")
input(type="imtcp" address="127.0.0.1" port="{port}")
input(type="imtcp" address="127.0.0.1" port="{strict}" StreamDriver.AuthMode="x509/certvalid")
template(name="line" type="string" string="%syslogfacility% %msgid% %msg%\n")
if $app-name == "passquorum" then action(type="omfile" file="{dir}/messages-{start}" template="line")
"#
        );
        std::fs::write(self.dir.join("rsyslog.conf"), settings).unwrap();
        let mut command = Command::new("/usr/sbin/rsyslogd");
        command.args(["-n", "-iNONE", "-f"]).arg(self.dir.join("rsyslog.conf"));
        let process = Group::start(command, &self.dir.join("log"), Output::Log);
        self.process = Some(process.expect("rsyslogd is missing: run ops/rig/install.sh"));
        let listens = || async { TcpStream::connect(("127.0.0.1", port)).await.ok() };
        wait::until("rsyslog listens", super::SOON, listens).await.unwrap();
    }

    /// All whole messages, in the order of their arrival.
    pub(super) fn messages(&self) -> Vec<Logged> {
        let read = |start| std::fs::read(self.dir.join(format!("messages-{start}"))).unwrap_or_default();
        let mut messages = Vec::new();
        for file in (1..=self.starts).map(read) {
            for line in String::from_utf8_lossy(&file)
                .split_inclusive('\n')
                .filter_map(|line| line.strip_suffix('\n'))
            {
                let mut parts = line.splitn(3, ' ').map(str::to_owned);
                let mut next = || parts.next().unwrap();
                messages.push(Logged { facility: next(), id: next(), text: next() });
            }
        }
        messages
    }
}

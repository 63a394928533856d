//! Fuzzes the mail client: a mail goes to a server that answers with arbitrary bytes. Built only for tests and under
//! `cfg(fuzzing)`.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use super::bounded_stream::BoundedStream;
use super::smtp::{SmtpTransport, deliver, message};
use super::{DataSentFlag, SendOutcome, SmtpAccount};
use passquorum_domain::config::Branding;
use passquorum_domain::email::{EmailMessage, EmailSettings};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use secrecy::SecretString;
use std::net::{Ipv4Addr, SocketAddr};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

pub(crate) async fn answers(said: &[u8]) -> Result<(), SendOutcome> {
    let settings = EmailSettings {
        servers: Vec::new(),
        sender: "realm@corp.example".parse().expect("an address"),
        sender_name: "Realm".to_owned(),
        administrators: Vec::new(),
        language: Language::english(),
        texts: Vec::new(),
    };
    let mail = EmailMessage {
        to: "alice@corp.example".parse().expect("an address"),
        message_id: "1@corp.example".to_owned(),
        written_at: Timestamp(1_800_000_000_000),
        language: Language::english(),
        subject: "subject".to_owned(),
        text: "text".to_owned(),
        html: "<p>text</p>".to_owned(),
    };
    let message = message(&settings, &Branding::default(), &mail).expect("a mail");
    let (near, far) = tokio::io::duplex(1 << 16);
    let (mut reads, mut writes) = tokio::io::split(far);
    let said = said.to_vec();
    tokio::spawn(async move {
        // The node may have closed the connection.
        let _ = writes.write_all(&said).await;
        let _ = writes.shutdown().await;
    });
    tokio::spawn(async move {
        let mut heard = Vec::new();
        let _ = reads.read_to_end(&mut heard).await;
    });
    let stream = BoundedStream::new(Box::new(near), SocketAddr::from((Ipv4Addr::LOCALHOST, 25)));
    let account = SmtpAccount { user: "realm", password: SecretString::from("password"), oauth: None };
    let connection =
        SmtpTransport::new("node".to_owned(), Default::default()).greet(stream, None, Some(account)).await?;
    deliver(connection, &message, &DataSentFlag::default()).await
}

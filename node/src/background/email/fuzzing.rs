//! Fuzzes the email client: an email goes to a server that answers with arbitrary bytes. Built only for tests and under
//! `cfg(fuzzing)`.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use super::bounded_stream::BoundedStream;
use super::smtp::{SmtpTransport, deliver, encode_email};
use super::{DataSentFlag, SendOutcome, SmtpAccount};
use passquorum_domain::config::Branding;
use passquorum_domain::email::{EmailMessage, EmailSettings};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use secrecy::SecretString;
use std::net::{Ipv4Addr, SocketAddr};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

pub(crate) async fn send_with_replies(replies: &[u8]) -> Result<(), SendOutcome> {
    let settings = EmailSettings {
        servers: Vec::new(),
        sender: "realm@corp.example".parse().expect("an address"),
        sender_name: "Realm".to_owned(),
        administrators: Vec::new(),
        language: Language::english(),
        texts: Vec::new(),
        max_per_minute: None,
        max_per_day: None,
    };
    let email = EmailMessage {
        policy: None,
        to: "alice@corp.example".parse().expect("an address"),
        message_id: "1@corp.example".to_owned(),
        written_at: Timestamp(1_800_000_000_000),
        language: Language::english(),
        subject: "subject".to_owned(),
        text: "text".to_owned(),
        html: "<p>text</p>".to_owned(),
    };
    let message = encode_email(&settings, &Branding::default(), &email).expect("a mail");
    let (client, server) = tokio::io::duplex(1 << 16);
    let (mut reader, mut writer) = tokio::io::split(server);
    let replies = replies.to_vec();
    tokio::spawn(async move {
        // The node may have closed the connection.
        let _ = writer.write_all(&replies).await;
        let _ = writer.shutdown().await;
    });
    tokio::spawn(async move {
        let mut received = Vec::new();
        let _ = reader.read_to_end(&mut received).await;
    });
    let stream = BoundedStream::new(Box::new(client), SocketAddr::from((Ipv4Addr::LOCALHOST, 25)));
    let account = SmtpAccount { user: "realm", password: SecretString::from("password"), oauth: None };
    let connection = SmtpTransport::new("node".to_owned(), Default::default())
        .handshake(stream, None, Some(account))
        .await?;
    deliver(connection, &message, &DataSentFlag::default()).await
}

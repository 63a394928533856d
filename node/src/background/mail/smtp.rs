//! Sends one mail to one server over a new connection. Only this file uses the mail library.

use super::bounded_stream::BoundedStream;
use super::oauth::Tokens;
use super::{Delivery, SendOutcome, SmtpAccount, TransientError, Transport, letterhead};
use crate::http::client::{self, TrustError};
use async_trait::async_trait;
use lettre::Address;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{AsyncSmtpConnection, Certificate, CertificateStore, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt};
use lettre::transport::smtp::extension::ClientId;
use lettre::transport::smtp::response::Severity;
use mail_builder::MessageBuilder;
use mail_builder::headers::address::Address as Mailbox;
use mail_builder::headers::date::Date;
use mail_builder::headers::text::Text;
use passquorum_containment::{contain, contained};
use passquorum_domain::config::Looks;
use passquorum_domain::mail::{self, MailAddress, MailSecurity, MailServer, MailSettings, MailTrouble};
use passquorum_raft::net::BoxStream;
use rustls_pki_types::ServerName;
use secrecy::{ExposeSecret as _, SecretString};
use std::error::Error as _;
use std::io;
use std::net::IpAddr;
use std::time::Duration;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;

/// How long to wait for the answer to QUIT.
const GOODBYE: Duration = Duration::from_secs(5);

/// The sign-in methods that are used, over TLS only.
const MECHANISMS: [Mechanism; 2] = [Mechanism::Plain, Mechanism::Login];

/// The codes by which a server asks for an account, or for another one.
const ACCOUNT: [u16; 4] = [530, 534, 535, 538];

pub(crate) struct Smtp {
    /// The host name in this node's greeting.
    host: String,
    /// Tokens for servers that accept no password.
    tokens: Tokens,
}

impl Smtp {
    pub(crate) fn new(host: String) -> Self {
        Self { host, tokens: Tokens::default() }
    }

    /// Greets the server, over TLS if it is configured so, and leaves. The reply to QUIT does not matter.
    pub(crate) async fn reach(&self, server: &MailServer) -> Result<(), TransientError> {
        let _ = timeout(GOODBYE, self.connect(server, None).await?.quit()).await;
        Ok(())
    }
}

#[async_trait]
impl Transport for Smtp {
    async fn send(
        &self,
        server: &MailServer,
        account: Option<SmtpAccount<'_>>,
        settings: &MailSettings,
        looks: &Looks,
        mail: &mail::Mail,
        delivery: &Delivery,
    ) -> SendOutcome {
        let written = contain(|| message(settings, looks, mail)).map_err(|panicked| panicked.to_string());
        let message = match written.flatten() {
            Ok(message) => message,
            Err(why) => return TransientError::new(MailTrouble::Unsendable, why).into(),
        };
        // The library parses whatever the server sends.
        match contained(self.transmit(server, account, &message, delivery)).await {
            Ok(Ok(())) => SendOutcome::Taken,
            Ok(Err(handed)) => handed,
            Err(_) if delivery.was_made() => SendOutcome::Unanswered,
            Err(panicked) => TransientError::new(MailTrouble::Broken, panicked.to_string()).into(),
        }
    }
}

/// Translates an error of the library that does not decide about the mail. The server's text may contain the
/// account's name or the recipient's address, so only its code is reported.
fn setback(error: &Error) -> TransientError {
    match error.status().map(u16::from) {
        Some(code) if ACCOUNT.contains(&code) => {
            TransientError::new(MailTrouble::Account, format!("it answered {code}"))
        }
        Some(code) => TransientError::new(MailTrouble::PutOff(code), format!("it answered {code}")),
        None if error.is_timeout() => TransientError::new(MailTrouble::Silent, "it did not answer in time"),
        None if error.is_tls() => TransientError::new(MailTrouble::Untrusted, error.to_string()),
        None => TransientError::new(MailTrouble::Broken, error.to_string()),
    }
}

/// Whether a refusal is about the sending node and not about the mail (RFC 3463). 5.7.x means security and policy,
/// and Exchange Online answers 5.4.1 to nodes for which it does not relay. Another node may be allowed to send.
fn is_about_sender(error: &Error) -> bool {
    let said = error.source().map(ToString::to_string).unwrap_or_default();
    said.starts_with("5.7.") || said.starts_with("5.4.1 ")
}

/// Whether an error decides about the mail. A problem with this node or its account does not.
fn refusal(error: &Error) -> SendOutcome {
    let code = error.status().map(u16::from).filter(|code| error.is_permanent() && !ACCOUNT.contains(code));
    if let Some(code) = code.filter(|_| is_about_sender(error)) {
        return TransientError::new(MailTrouble::Relay(code), format!("it refused this node with {code}"))
            .into();
    }
    let setback = || match setback(error) {
        setback if error.status().is_some() => setback,
        TransientError { trouble, .. } => TransientError::new(trouble, "the connection broke"),
    };
    code.map_or_else(|| setback().into(), SendOutcome::Refused)
}

impl Smtp {
    async fn transmit(
        &self,
        server: &MailServer,
        account: Option<SmtpAccount<'_>>,
        message: &Written,
        delivery: &Delivery,
    ) -> Result<(), SendOutcome> {
        let connection = self.connect(server, account).await?;
        deliver(connection, message, delivery).await
    }

    async fn connect(
        &self,
        server: &MailServer,
        account: Option<SmtpAccount<'_>>,
    ) -> Result<AsyncSmtpConnection, TransientError> {
        let starttls = match server.security {
            MailSecurity::Starttls => {
                Some(starttls(server).map_err(|why| TransientError::new(MailTrouble::Untrusted, why))?)
            }
            MailSecurity::None | MailSecurity::Tls => None,
        };
        self.greet(open(server).await?, starttls, account).await
    }

    /// Everything before the first mail.
    pub(super) async fn greet(
        &self,
        stream: BoundedStream,
        starttls: Option<TlsParameters>,
        account: Option<SmtpAccount<'_>>,
    ) -> Result<AsyncSmtpConnection, TransientError> {
        let said = |error| setback(&error);
        let hello = match self.host.trim_matches(['[', ']']).parse() {
            Ok(IpAddr::V4(address)) => ClientId::Ipv4(address),
            Ok(IpAddr::V6(address)) => ClientId::Ipv6(address),
            Err(_) => ClientId::Domain(self.host.clone()),
        };
        let mut connection =
            AsyncSmtpConnection::connect_with_transport(Box::new(stream), &hello).await.map_err(said)?;
        if let Some(tls) = starttls {
            if !connection.can_starttls() {
                connection.abort().await;
                return Err(TransientError::new(MailTrouble::Untrusted, "it does not offer STARTTLS"));
            }
            connection.starttls(tls, &hello).await.map_err(said)?;
        }
        if let Some(account) = account {
            self.sign_in(&mut connection, account).await?;
        }
        Ok(connection)
    }

    async fn sign_in(
        &self,
        connection: &mut AsyncSmtpConnection,
        SmtpAccount { user, password, oauth }: SmtpAccount<'_>,
    ) -> Result<(), TransientError> {
        let credentials =
            |secret: &SecretString| Credentials::new(user.to_owned(), secret.expose_secret().to_owned());
        let Some(client) = oauth else {
            let signed_in = connection.auth(&MECHANISMS, &credentials(&password)).await;
            return signed_in.map(drop).map_err(|error| setback(&error));
        };
        let token = self.tokens.get(client, &password).await;
        let token = token.map_err(|error| TransientError::new(MailTrouble::NoToken, error.to_string()))?;
        if let Err(error) = connection.auth(&[Mechanism::Xoauth2], &credentials(&token)).await {
            self.tokens.forget(client).await;
            return Err(setback(&error));
        }
        Ok(())
    }
}

pub(super) async fn deliver(
    mut connection: AsyncSmtpConnection,
    message: &Written,
    delivery: &Delivery,
) -> Result<(), SendOutcome> {
    let sent = transmit(&mut connection, message, delivery).await;
    // The server has decided; its reply to QUIT does not matter.
    tokio::spawn(contained(async move { timeout(GOODBYE, connection.quit()).await.map(drop) }));
    sent
}

/// Does the same as the library's own `send`, and also reports when only the last answer is missing.
async fn transmit(
    connection: &mut AsyncSmtpConnection,
    message: &Written,
    delivery: &Delivery,
) -> Result<(), SendOutcome> {
    let refused = |error| refusal(&error);
    let Written { sender, recipient, content } = message;
    connection.command(Mail::new(Some(sender.clone()), Vec::new())).await.map_err(refused)?;
    connection.command(Rcpt::new(recipient.clone(), Vec::new())).await.map_err(refused)?;
    let ready = connection.command(Data).await.map_err(refused)?;
    if ready.code().severity != Severity::PositiveIntermediate {
        return Err(TransientError::new(
            MailTrouble::Broken,
            "it closed the connection before the mail was sent",
        )
        .into());
    }
    delivery.mark_sent();
    match connection.message(content).await {
        Ok(answer) if answer.code().severity == Severity::PositiveCompletion => Ok(()),
        Err(error) if error.status().is_some() => Err(refusal(&error)),
        Ok(_) | Err(_) => Err(SendOutcome::Unanswered),
    }
}

/// Connects, with TLS from the first byte if the server is configured so.
async fn open(server: &MailServer) -> Result<BoundedStream, TransientError> {
    let failed = |error: io::Error| {
        TransientError::new(MailTrouble::Unreachable, format!("it cannot be reached: {error}"))
    };
    let stream = client::dial(&server.host, server.port).await.map_err(failed)?;
    let peer = stream.peer_addr().map_err(failed)?;
    let stream: BoxStream = match server.security {
        MailSecurity::None | MailSecurity::Starttls => Box::new(stream),
        MailSecurity::Tls => {
            let untrusted = |why: String| TransientError::new(MailTrouble::Untrusted, why);
            let (tls, name) = direct_tls(server).map_err(|error| untrusted(error.to_string()))?;
            let trusted = tls.connect(name, stream).await;
            Box::new(trusted.map_err(|error| untrusted(format!("it cannot be trusted: {error}")))?)
        }
    };
    Ok(BoundedStream::new(stream, peer))
}

fn direct_tls(server: &MailServer) -> Result<(TlsConnector, ServerName<'static>), TrustError> {
    let roots = match server.authorities.trim() {
        "" => client::host_authorities()?,
        pem => client::authorities(pem.as_bytes())?,
    };
    client::connector(&server.host, roots, None)
}

/// The TLS settings for the library, which starts TLS itself after STARTTLS.
fn starttls(server: &MailServer) -> Result<TlsParameters, String> {
    let mut builder = TlsParameters::builder(server.host.clone());
    if !server.authorities.trim().is_empty() {
        // Only the configured authorities are trusted.
        builder = builder.certificate_store(CertificateStore::None);
        let unreadable =
            |error: &dyn std::fmt::Display| format!("its certificate authorities cannot be read: {error}");
        let plain = passquorum_text::authorities(&server.authorities).map_err(|error| unreadable(&error))?;
        let read = Certificate::from_pem(plain.as_bytes()).map_err(|error| unreadable(&error))?;
        builder = builder.add_root_certificate(read);
    }
    builder.build_rustls().map_err(|error| error.to_string())
}

/// A mail in the form that is sent.
pub(super) struct Written {
    sender: Address,
    recipient: Address,
    content: Vec<u8>,
}

/// Replaces control characters, so that no text can end a header line.
fn on_one_line(text: &str) -> String {
    text.chars().map(|character| if character.is_control() { ' ' } else { character }).collect()
}

/// Writes a mail. The library encodes text that is not ASCII.
pub(super) fn message(settings: &MailSettings, looks: &Looks, mail: &mail::Mail) -> Result<Written, String> {
    let address = |address: &MailAddress| {
        address.as_str().parse::<Address>().map_err(|_| "an address cannot be used with SMTP".to_owned())
    };
    let (sender, recipient) = (address(&settings.sender)?, address(&mail.to)?);
    let from = Mailbox::new_address(Some(on_one_line(&settings.sender_name)), settings.sender.as_str());
    let written_at = i64::try_from(mail.written_at.0 / 1000).map_err(|error| error.to_string())?;
    let content = MessageBuilder::new()
        .message_id(mail.message_id.as_str())
        .date(Date::new(written_at))
        .from(from)
        .to(mail.to.as_str())
        .subject(on_one_line(&mail.subject))
        .header("Auto-Submitted", Text::new("auto-generated"))
        .header("Content-Language", Text::new(mail.language.as_str()))
        .body(letterhead::body(mail, looks))
        .write_to_vec();
    Ok(Written { sender, recipient, content: content.map_err(|error| error.to_string())? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::http::client::tests::server_of;
    use passquorum_domain::mail::Mail;
    use passquorum_domain::types::language::Language;
    use passquorum_domain::types::time::Timestamp;
    use proptest::prelude::*;
    use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
    use tokio::net::{TcpListener, TcpStream};
    use tokio::task::JoinHandle;

    fn smtp() -> Smtp {
        Smtp::new("node".to_owned())
    }

    fn settings(sender_name: &str) -> MailSettings {
        MailSettings {
            servers: Vec::new(),
            sender: "realm@corp.example".parse().unwrap(),
            sender_name: sender_name.to_owned(),
            administrators: Vec::new(),
            language: Language::english(),
            texts: Vec::new(),
        }
    }

    fn mail(subject: &str) -> Mail {
        Mail {
            to: "alice@corp.example".parse().unwrap(),
            message_id: "1@corp.example".to_owned(),
            written_at: Timestamp(1_800_000_000_000),
            language: Language::english(),
            subject: subject.to_owned(),
            text: "text".to_owned(),
            html: "<p>text</p>".to_owned(),
        }
    }

    fn head(subject: &str, sender_name: &str) -> Vec<String> {
        let message = message(&settings(sender_name), &Looks::default(), &mail(subject)).unwrap();
        let whole = String::from_utf8(message.content).unwrap();
        let (head, _) = whole.split_once("\r\n\r\n").unwrap();
        let is_name = |line: &&str| !line.starts_with([' ', '\t']);
        head.split("\r\n").filter(is_name).map(|line| line.split(':').next().unwrap().to_owned()).collect()
    }

    #[test]
    fn the_head_says_who_what_and_that_no_person_wrote_it() {
        let expected = [
            "Message-ID",
            "Date",
            "From",
            "To",
            "Subject",
            "Auto-Submitted",
            "Content-Language",
            "MIME-Version",
            "Content-Type",
        ];
        assert_eq!(head("Ihr Kennwort wurde zurückgesetzt", "Realm"), expected);
    }

    /// A server on this host that serves its one connection in this way.
    async fn serving<F: Future<Output = ()> + Send + 'static>(
        security: MailSecurity,
        authorities: String,
        serve: impl FnOnce(TcpStream) -> F + Send + 'static,
    ) -> (MailServer, JoinHandle<()>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let served = tokio::spawn(async move { serve(listener.accept().await.unwrap().0).await });
        (MailServer { host: "127.0.0.1".to_owned(), port, security, authorities, login: None }, served)
    }

    #[tokio::test]
    async fn a_server_that_never_ends_a_line_is_left_after_a_while() {
        let endless =
            |mut stream: TcpStream| async move { while stream.write_all(&[b'2'; 4096]).await.is_ok() {} };
        let (server, served) = serving(MailSecurity::None, String::new(), endless).await;
        let refused = smtp().connect(&server, None).await;
        assert!(refused.is_err_and(|setback| setback.why.contains("more than a mail session needs")));
        served.await.unwrap();
    }

    #[tokio::test]
    async fn a_server_with_tls_from_the_first_byte_is_spoken_to_if_its_certificate_is_right() {
        for (name, is_right) in [("127.0.0.1", true), ("mail.example", false)] {
            let (tls, certificate) = server_of(name);
            let greet = move |stream: TcpStream| async move {
                let Ok(stream) = tls.accept(stream).await else { return };
                let mut stream = BufReader::new(stream);
                stream.write_all(b"220 mail.example\r\n").await.unwrap();
                let mut line = String::new();
                stream.read_line(&mut line).await.unwrap();
                assert_eq!(line, "EHLO node\r\n");
                stream.write_all(b"250 mail.example\r\n").await.unwrap();
            };
            let (server, served) = serving(MailSecurity::Tls, certificate, greet).await;
            let connected = smtp().connect(&server, None).await;
            assert_eq!(connected.is_ok(), is_right, "{name}");
            served.await.unwrap();
        }
    }

    /// The mail library once crashed the node at the second of these answers, and the next leader sent the same mail
    /// again.
    #[tokio::test]
    async fn no_answer_of_a_server_ends_the_node() {
        let odd: [&[u8]; 5] = [
            b"250-mock\r\n250-  \r\n250 8BITMIME\r\n",
            b"250-\r\n250 \r\n",
            b"250-mock\r\n250-\xff\xfe\r\n250 SIZE\r\n",
            b"250 mock\r\n250 AUTH\r\n999 \r\n",
            b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
        ];
        for answer in odd {
            let greet = move |stream: TcpStream| async move {
                let mut stream = BufReader::new(stream);
                stream.write_all(b"220 mail.example\r\n").await.unwrap();
                stream.read_line(&mut String::new()).await.unwrap();
                stream.write_all(answer).await.unwrap();
            };
            let (server, served) = serving(MailSecurity::None, String::new(), greet).await;
            let smtp = smtp();
            let handed = smtp
                .send(&server, None, &settings("Realm"), &Looks::default(), &mail("x"), &Delivery::default())
                .await;
            assert!(matches!(handed, SendOutcome::NotNow(_)), "{handed:?} to {}", answer.escape_ascii());
            served.await.unwrap();
        }
    }

    /// A relay on this host that accepts a mail, except that it gives this answer to one command.
    async fn refusing(command: &'static str, answer: &'static str) -> SendOutcome {
        let serve = move |stream: TcpStream| async move {
            let mut stream = BufReader::new(stream);
            stream.write_all(b"220 relay\r\n").await.unwrap();
            let (mut line, mut is_mail) = (String::new(), false);
            while stream.read_line(&mut line).await.is_ok_and(|read| read > 0) {
                let said = match line.trim_end() {
                    "." if is_mail => "250 taken",
                    _ if is_mail => "",
                    said if said.starts_with(command) => answer,
                    "DATA" => "354 go on",
                    _ => "250 relay",
                };
                is_mail = if is_mail { said.is_empty() } else { said == "354 go on" };
                if !said.is_empty() {
                    stream.write_all(format!("{said}\r\n").as_bytes()).await.unwrap();
                }
                line.clear();
            }
        };
        let (server, served) = serving(MailSecurity::None, String::new(), serve).await;
        let smtp = smtp();
        let delivery = Delivery::default();
        let handed =
            smtp.send(&server, None, &settings("Realm"), &Looks::default(), &mail("x"), &delivery).await;
        served.abort();
        handed
    }

    #[tokio::test]
    async fn a_relay_that_refuses_this_node_does_not_decide_about_the_mail() {
        for answer in [
            "550 5.7.1 Unable to relay",
            "554 5.7.1 <alice@corp.example>: Relay access denied",
            "550 5.4.1 Recipient address rejected: Access denied",
        ] {
            let handed = refusing("RCPT", answer).await;
            assert!(
                matches!(&handed, SendOutcome::NotNow(TransientError { trouble: MailTrouble::Relay(_), .. })),
                "{handed:?}"
            );
        }
        assert_eq!(refusing("RCPT", "550 5.1.1 No such user").await, SendOutcome::Refused(550));
        assert_eq!(refusing("RCPT", "550 No such user").await, SendOutcome::Refused(550));
        assert_eq!(refusing("nothing", "").await, SendOutcome::Taken);
    }

    proptest! {
        #[test]
        fn nothing_in_a_name_or_a_subject_adds_to_the_head(text in any::<String>()) {
            let planted = format!("{text}\r\nBcc: x@y.z\r\n\r\nbody");
            let plain = head("Subject", "Name");
            prop_assert_eq!(&head(&planted, "Name"), &plain);
            prop_assert_eq!(&head("Subject", &planted), &plain);
        }
    }
}

//! Sends one mail to one server over a new connection. Only this file uses the mail library.

use super::bounded_stream::BoundedStream;
use super::{DataSentFlag, EmailTransport, SendOutcome, SmtpAccount, TransientError, branding};
use crate::host::env::SystemClock;
use crate::http::client::{self, TrustError};
use crate::http::services::NetworkServices;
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
use passquorum_domain::config::Branding;
use passquorum_domain::email::OauthClient;
use passquorum_domain::email::{
    self, EmailAddress, EmailDeliveryError, EmailSettings, SmtpSecurity, SmtpServer,
};
use passquorum_domain::ports::Clock as _;
use passquorum_factors::oauth::{AccessTokenCache, ClientCredentials};
use passquorum_raft::net::BoxStream;
use rustls_pki_types::ServerName;
use secrecy::ExposeSecret as _;
use std::error::Error as _;
use std::io;
use std::net::IpAddr;
use std::time::Duration;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;

/// How long to wait for the answer to QUIT.
const QUIT_TIMEOUT: Duration = Duration::from_secs(5);

/// The sign-in methods that are used, over TLS only.
const AUTH_MECHANISMS: [Mechanism; 2] = [Mechanism::Plain, Mechanism::Login];

/// The codes by which a server asks for an account, or for another one.
const AUTH_ERROR_CODES: [u16; 4] = [530, 534, 535, 538];

pub(crate) struct SmtpTransport {
    /// The host name in this node's greeting.
    host: String,
    /// Tokens for servers that accept no password.
    tokens: AccessTokenCache,
    services: NetworkServices,
}

impl SmtpTransport {
    pub(crate) fn new(host: String, services: NetworkServices) -> Self {
        Self { host, tokens: AccessTokenCache::default(), services }
    }

    /// Greets the server, over TLS if it is configured so, and leaves. The reply to QUIT does not matter.
    pub(crate) async fn reach(&self, server: &SmtpServer) -> Result<(), TransientError> {
        let _ = timeout(QUIT_TIMEOUT, self.connect(server, None).await?.quit()).await;
        Ok(())
    }
}

#[async_trait]
impl EmailTransport for SmtpTransport {
    async fn send(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
        settings: &EmailSettings,
        looks: &Branding,
        mail: &email::EmailMessage,
        delivery: &DataSentFlag,
    ) -> SendOutcome {
        let written = contain(|| message(settings, looks, mail)).map_err(|panicked| panicked.to_string());
        let message = match written.flatten() {
            Ok(message) => message,
            Err(why) => return TransientError::new(EmailDeliveryError::Unsendable, why).into(),
        };
        // The library parses whatever the server sends.
        match contained(self.transmit(server, account, &message, delivery)).await {
            Ok(Ok(())) => SendOutcome::Accepted,
            Ok(Err(handed)) => handed,
            Err(_) if delivery.was_made() => SendOutcome::NoResponse,
            Err(panicked) => TransientError::new(EmailDeliveryError::Broken, panicked.to_string()).into(),
        }
    }
}

/// Translates an error of the library that does not decide about the mail. The server's text may contain the
/// account's name or the recipient's address, so only its code is reported.
fn setback(error: &Error) -> TransientError {
    match error.status().map(u16::from) {
        Some(code) if AUTH_ERROR_CODES.contains(&code) => {
            TransientError::new(EmailDeliveryError::Account, format!("it answered {code}"))
        }
        Some(code) => TransientError::new(EmailDeliveryError::Deferred(code), format!("it answered {code}")),
        None if error.is_timeout() => {
            TransientError::new(EmailDeliveryError::Timeout, "it did not answer in time")
        }
        None if error.is_tls() => TransientError::new(EmailDeliveryError::Untrusted, error.to_string()),
        None => TransientError::new(EmailDeliveryError::Broken, error.to_string()),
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
    let code =
        error.status().map(u16::from).filter(|code| error.is_permanent() && !AUTH_ERROR_CODES.contains(code));
    if let Some(code) = code.filter(|_| is_about_sender(error)) {
        return TransientError::new(
            EmailDeliveryError::Relay(code),
            format!("it refused this node with {code}"),
        )
        .into();
    }
    let setback = || match setback(error) {
        setback if error.status().is_some() => setback,
        TransientError { trouble, .. } => TransientError::new(trouble, "the connection broke"),
    };
    code.map_or_else(|| setback().into(), SendOutcome::Refused)
}

impl SmtpTransport {
    async fn transmit(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
        message: &EncodedEmail,
        delivery: &DataSentFlag,
    ) -> Result<(), SendOutcome> {
        let connection = self.connect(server, account).await?;
        deliver(connection, message, delivery).await
    }

    async fn connect(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
    ) -> Result<AsyncSmtpConnection, TransientError> {
        let starttls = match server.security {
            SmtpSecurity::Starttls => Some(
                starttls(server).map_err(|why| TransientError::new(EmailDeliveryError::Untrusted, why))?,
            ),
            SmtpSecurity::None | SmtpSecurity::Tls => None,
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
                return Err(TransientError::new(EmailDeliveryError::Untrusted, "it does not offer STARTTLS"));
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
        let secret = password.expose_secret();
        let credentials = |secret: &str| Credentials::new(user.into(), secret.into());
        let Some(OauthClient { token_url, client, scope }) = oauth else {
            let signed_in = connection.auth(&AUTH_MECHANISMS, &credentials(secret)).await;
            return signed_in.map(drop).map_err(|error| setback(&error));
        };
        let client =
            &ClientCredentials { token_url, client, secret, scope, is_basic: false, authorities: "" };
        let token = self.tokens.get(&self.services, client, SystemClock.now()).await;
        let token =
            token.map_err(|error| TransientError::new(EmailDeliveryError::NoToken, error.to_string()))?;
        if let Err(error) = connection.auth(&[Mechanism::Xoauth2], &credentials(&token)).await {
            self.tokens.forget(client).await;
            return Err(setback(&error));
        }
        Ok(())
    }
}

pub(super) async fn deliver(
    mut connection: AsyncSmtpConnection,
    message: &EncodedEmail,
    delivery: &DataSentFlag,
) -> Result<(), SendOutcome> {
    let sent = transmit(&mut connection, message, delivery).await;
    // The server has decided; its reply to QUIT does not matter.
    tokio::spawn(contained(async move { timeout(QUIT_TIMEOUT, connection.quit()).await.map(drop) }));
    sent
}

/// Does the same as the library's own `send`, and also reports when only the last answer is missing.
async fn transmit(
    connection: &mut AsyncSmtpConnection,
    message: &EncodedEmail,
    delivery: &DataSentFlag,
) -> Result<(), SendOutcome> {
    let refused = |error| refusal(&error);
    let EncodedEmail { sender, recipient, content } = message;
    connection.command(Mail::new(Some(sender.clone()), Vec::new())).await.map_err(refused)?;
    connection.command(Rcpt::new(recipient.clone(), Vec::new())).await.map_err(refused)?;
    let ready = connection.command(Data).await.map_err(refused)?;
    if ready.code().severity != Severity::PositiveIntermediate {
        return Err(TransientError::new(
            EmailDeliveryError::Broken,
            "it closed the connection before the mail was sent",
        )
        .into());
    }
    delivery.mark_sent();
    match connection.message(content).await {
        Ok(answer) if answer.code().severity == Severity::PositiveCompletion => Ok(()),
        Err(error) if error.status().is_some() => Err(refusal(&error)),
        Ok(_) | Err(_) => Err(SendOutcome::NoResponse),
    }
}

/// Connects, with TLS from the first byte if the server is configured so.
async fn open(server: &SmtpServer) -> Result<BoundedStream, TransientError> {
    let failed = |error: io::Error| {
        TransientError::new(EmailDeliveryError::Unreachable, format!("it cannot be reached: {error}"))
    };
    let stream = client::dial(&server.host, server.port).await.map_err(failed)?;
    let peer = stream.peer_addr().map_err(failed)?;
    let stream: BoxStream = match server.security {
        SmtpSecurity::None | SmtpSecurity::Starttls => Box::new(stream),
        SmtpSecurity::Tls => {
            let untrusted = |why: String| TransientError::new(EmailDeliveryError::Untrusted, why);
            let (tls, name) = direct_tls(server).map_err(|error| untrusted(error.to_string()))?;
            let trusted = tls.connect(name, stream).await;
            Box::new(trusted.map_err(|error| untrusted(format!("it cannot be trusted: {error}")))?)
        }
    };
    Ok(BoundedStream::new(stream, peer))
}

fn direct_tls(server: &SmtpServer) -> Result<(TlsConnector, ServerName<'static>), TrustError> {
    let roots = match server.authorities.trim() {
        "" => client::host_authorities()?,
        pem => client::authorities(pem.as_bytes())?,
    };
    client::connector(&server.host, roots, None)
}

/// The TLS settings for the library, which starts TLS itself after STARTTLS.
fn starttls(server: &SmtpServer) -> Result<TlsParameters, String> {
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
pub(super) struct EncodedEmail {
    sender: Address,
    recipient: Address,
    content: Vec<u8>,
}

/// Replaces control characters, so that no text can end a header line.
fn on_one_line(text: &str) -> String {
    text.chars().map(|character| if character.is_control() { ' ' } else { character }).collect()
}

/// Writes a mail. The library encodes text that is not ASCII.
pub(super) fn message(
    settings: &EmailSettings,
    looks: &Branding,
    mail: &email::EmailMessage,
) -> Result<EncodedEmail, String> {
    let address = |address: &EmailAddress| {
        address.as_str().parse::<Address>().map_err(|_| "an address cannot be used with SMTP".to_owned())
    };
    let sender = address(&settings.sender)?;
    let recipient = address(&mail.to)?;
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
        .body(branding::body(mail, looks))
        .write_to_vec();
    Ok(EncodedEmail { sender, recipient, content: content.map_err(|error| error.to_string())? })
}

#[cfg(test)]
mod tests;

//! Sends one email to one server over a new connection. Only this file uses the email library.

use super::bounded_stream::BoundedStream;
use super::{DataSentFlag, EmailTransport, SendOutcome, SmtpAccount, TransientError, branding};
use crate::host::env::SystemClock;
use crate::http::client::{self, OutsideCallLog, TrustError};
use crate::http::services::NetworkServices;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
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
use passquorum_async_methods::async_methods;
use passquorum_containment::{contain, contain_async};
use passquorum_domain::config::Branding;
use passquorum_domain::email::OauthClient;
use passquorum_domain::email::{
    self, EmailAddress, EmailDeliveryError, EmailSettings, SmtpRefusal, SmtpSecurity, SmtpServer, SmtpStage,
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

pub(super) const NO_AUTH_MECHANISM: &str =
    "it offers no supported way to sign in: a password needs PLAIN or LOGIN, and a token XOAUTH2";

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
    pub(crate) async fn test_connection(&self, server: &SmtpServer) -> Result<(), TransientError> {
        self.test_account(server, None).await
    }

    /// The same, and signs in.
    pub(super) async fn test_account(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
    ) -> Result<(), TransientError> {
        let log = OutsideCallLog::start(server.address(), "smtp check");
        let connected = self.connect(server, account).await;
        log.finish(connected.as_ref().map(|_| "ok").map_err(|error| &error.reason));
        let mut connection = connected?;
        let _ = timeout(QUIT_TIMEOUT, connection.quit()).await;
        Ok(())
    }
}

#[async_methods]
impl EmailTransport for SmtpTransport {
    async fn send(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
        settings: &EmailSettings,
        branding: &Branding,
        email: &email::EmailMessage,
        data_sent: &DataSentFlag,
    ) -> SendOutcome {
        let encoded = contain(|| encode_email(settings, branding, email)).map_err(|error| error.to_string());
        let message = match encoded.flatten() {
            Ok(message) => message,
            Err(reason) => return TransientError::new(EmailDeliveryError::Unsendable, reason).into(),
        };
        let log = OutsideCallLog::start(server.address(), "smtp send");
        // The library parses whatever the server sends.
        let outcome =
            match contain_async(self.connect_and_deliver(server, account, &message, data_sent)).await {
                Ok(Ok(())) => SendOutcome::Accepted,
                Ok(Err(outcome)) => outcome,
                Err(_) if data_sent.is_sent() => SendOutcome::NoResponse,
                Err(error) => TransientError::new(EmailDeliveryError::Broken, error.to_string()).into(),
            };
        log.finish(match &outcome {
            SendOutcome::Accepted => Ok("ok"),
            SendOutcome::Refused(code) => Err(format!("it answered {code}")),
            SendOutcome::Deferred(error) => Err(error.reason.clone()),
            SendOutcome::NoResponse => Err("no answer".to_owned()),
        });
        outcome
    }
}

/// Translates an error of the library that does not decide about the email. The server's text may contain the
/// account's name or the recipient's address, so only its code is reported.
fn to_transient_error(error: &Error) -> TransientError {
    match error.status().map(u16::from) {
        Some(code) if SmtpRefusal::of(SmtpStage::Sender, code, "") == SmtpRefusal::Account => {
            TransientError::new(
                EmailDeliveryError::Account,
                format!("it does not accept the account, or demands one ({code})"),
            )
        }
        Some(code) => TransientError::new(EmailDeliveryError::Deferred(code), format!("it answered {code}")),
        None if error.is_timeout() => {
            TransientError::new(EmailDeliveryError::Timeout, "it did not answer in time")
        }
        None if client::demands_client_certificate(error) => tls_error(error),
        None => TransientError::new(EmailDeliveryError::Broken, error.to_string()),
    }
}

fn tls_error(error: &(dyn std::error::Error + 'static)) -> TransientError {
    TransientError::new(
        EmailDeliveryError::Untrusted,
        format!("TLS failed: {}", client::describe_tls_error(error)),
    )
}

/// Before the first email the server knows no recipient, so administrators may read its words.
fn greeting_error(error: &Error) -> TransientError {
    let reply = error.source().filter(|_| error.status().is_some());
    TransientError {
        diagnostic: reply.map(ToString::to_string).unwrap_or_default(),
        ..to_transient_error(error)
    }
}

/// The same, unless the server may be quoting the secret.
fn sign_in_error(error: &Error, secret: &str) -> TransientError {
    let failure = greeting_error(error);
    let is_quoted = failure.diagnostic.contains(secret)
        || failure
            .diagnostic
            .split(|character: char| !character.is_ascii_alphanumeric() && !"+/=".contains(character))
            .filter_map(|word| STANDARD.decode(word).ok())
            .any(|decoded| String::from_utf8_lossy(&decoded).contains(secret));
    match failure.kind {
        EmailDeliveryError::Account if !is_quoted => failure,
        // The library quotes an answer that it cannot parse.
        EmailDeliveryError::Broken if error.is_response() => {
            TransientError::new(failure.kind, "its answer to the sign-in cannot be read")
        }
        kind => TransientError::new(kind, failure.reason),
    }
}

/// Whether an error decides about the email. A problem of the sender or the server does not.
fn classify_error(stage: SmtpStage, error: &Error) -> SendOutcome {
    let transient = to_transient_error(error);
    let Some(code) = error.status().map(u16::from) else {
        return TransientError::new(transient.kind, "the connection broke").into();
    };
    let reply = error.source().map(ToString::to_string).unwrap_or_default();
    match SmtpRefusal::of(stage, code, &reply) {
        SmtpRefusal::NoSuchMailbox => SendOutcome::Refused(code),
        SmtpRefusal::Other => {
            TransientError::new(EmailDeliveryError::Relay(code), format!("it refused the email with {code}"))
                .into()
        }
        SmtpRefusal::Account | SmtpRefusal::Temporary => transient.into(),
    }
}

/// The same, with the server's words. Only for answers before the content, which a later one could quote.
fn classify_envelope_error(stage: SmtpStage, error: &Error, message: &EncodedEmail) -> SendOutcome {
    let mut outcome = classify_error(stage, error);
    if let SendOutcome::Deferred(transient) = &mut outcome {
        transient.diagnostic = redact_recipient(&greeting_error(error).diagnostic, message);
    }
    outcome
}

/// Hides every address but the sender's, since a server may rewrite the recipient's or quote its first part.
fn redact_recipient(reply: &str, message: &EncodedEmail) -> String {
    let sender = message.sender.to_string();
    let user = message.recipient.user().to_lowercase();
    let words = reply.split_whitespace().map(|word| {
        let is_sender = word.trim_matches(['<', '>', ':', ',', '.']) == sender;
        let is_address = word.contains('@') || word.to_lowercase().contains(&user);
        if is_address && !is_sender { "[recipient]" } else { word }
    });
    words.collect::<Vec<_>>().join(" ")
}

impl SmtpTransport {
    async fn connect_and_deliver(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
        message: &EncodedEmail,
        data_sent: &DataSentFlag,
    ) -> Result<(), SendOutcome> {
        let connection = self.connect(server, account).await?;
        deliver(connection, message, data_sent).await
    }

    async fn connect(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
    ) -> Result<AsyncSmtpConnection, TransientError> {
        let starttls = match server.security {
            SmtpSecurity::Starttls => Some(
                starttls_parameters(server)
                    .map_err(|reason| TransientError::new(EmailDeliveryError::Untrusted, reason))?,
            ),
            SmtpSecurity::None | SmtpSecurity::Tls => None,
        };
        self.handshake(open_stream(server).await?, starttls, account).await
    }

    /// Everything before the first email.
    pub(super) async fn handshake(
        &self,
        stream: BoundedStream,
        starttls: Option<TlsParameters>,
        account: Option<SmtpAccount<'_>>,
    ) -> Result<AsyncSmtpConnection, TransientError> {
        let map_error = |error| greeting_error(&error);
        let hello = match self.host.trim_matches(['[', ']']).parse() {
            Ok(IpAddr::V4(address)) => ClientId::Ipv4(address),
            Ok(IpAddr::V6(address)) => ClientId::Ipv6(address),
            Err(_) => ClientId::Domain(self.host.clone()),
        };
        let mut connection =
            AsyncSmtpConnection::connect_with_transport(Box::new(stream), &hello).await.map_err(map_error)?;
        if let Some(tls) = starttls {
            if !connection.can_starttls() {
                connection.abort().await;
                return Err(TransientError::new(EmailDeliveryError::Untrusted, "it does not offer STARTTLS"));
            }
            // The library reports a failed handshake as an error of the connection, not of TLS.
            connection.starttls(tls, &hello).await.map_err(|error| {
                if error.status().is_some() || error.is_response() {
                    greeting_error(&error)
                } else {
                    tls_error(&error)
                }
            })?;
        }
        if let Some(account) = account {
            self.authenticate(&mut connection, account).await?;
        }
        Ok(connection)
    }

    async fn authenticate(
        &self,
        connection: &mut AsyncSmtpConnection,
        SmtpAccount { user, password, oauth }: SmtpAccount<'_>,
    ) -> Result<(), TransientError> {
        let mechanisms: &[Mechanism] = if oauth.is_some() { &[Mechanism::Xoauth2] } else { &AUTH_MECHANISMS };
        if connection.server_info().get_auth_mechanism(mechanisms).is_none() {
            return Err(TransientError::new(EmailDeliveryError::Account, NO_AUTH_MECHANISM));
        }
        let secret = password.expose_secret();
        let credentials = |secret: &str| Credentials::new(user.into(), secret.into());
        let Some(OauthClient { token_url, client: client_id, scope }) = oauth else {
            let signed_in = connection.auth(mechanisms, &credentials(secret)).await;
            return signed_in.map(drop).map_err(|error| sign_in_error(&error, secret));
        };
        let client =
            &ClientCredentials { token_url, client_id, secret, scope, uses_basic_auth: false, ca_pem: "" };
        let token = self.tokens.get(&self.services, client, SystemClock.now()).await;
        let token =
            token.map_err(|error| TransientError::new(EmailDeliveryError::NoToken, error.to_string()))?;
        if let Err(error) = connection.auth(mechanisms, &credentials(&token)).await {
            self.tokens.invalidate(client).await;
            return Err(sign_in_error(&error, &token));
        }
        Ok(())
    }
}

pub(super) async fn deliver(
    mut connection: AsyncSmtpConnection,
    message: &EncodedEmail,
    data_sent: &DataSentFlag,
) -> Result<(), SendOutcome> {
    let sent = send_message(&mut connection, message, data_sent).await;
    // The server has decided; its reply to QUIT does not matter.
    tokio::spawn(contain_async(async move { timeout(QUIT_TIMEOUT, connection.quit()).await.map(drop) }));
    sent
}

/// Does the same as the library's own `send`, and also reports when only the last answer is missing.
async fn send_message(
    connection: &mut AsyncSmtpConnection,
    message: &EncodedEmail,
    data_sent: &DataSentFlag,
) -> Result<(), SendOutcome> {
    let to_outcome = |stage: SmtpStage| move |error: Error| classify_envelope_error(stage, &error, message);
    let EncodedEmail { sender, recipient, content } = message;
    connection
        .command(Mail::new(Some(sender.clone()), Vec::new()))
        .await
        .map_err(to_outcome(SmtpStage::Sender))?;
    connection
        .command(Rcpt::new(recipient.clone(), Vec::new()))
        .await
        .map_err(to_outcome(SmtpStage::Recipient))?;
    let ready = connection.command(Data).await.map_err(to_outcome(SmtpStage::Content))?;
    if ready.code().severity != Severity::PositiveIntermediate {
        return Err(TransientError::new(
            EmailDeliveryError::Broken,
            "it closed the connection before the mail was sent",
        )
        .into());
    }
    data_sent.mark_sent();
    match connection.message(content).await {
        Ok(response) if response.code().severity == Severity::PositiveCompletion => Ok(()),
        Err(error) if error.status().is_some() => Err(classify_error(SmtpStage::Content, &error)),
        Ok(_) | Err(_) => Err(SendOutcome::NoResponse),
    }
}

/// Connects, with TLS from the first byte if the server is configured so.
async fn open_stream(server: &SmtpServer) -> Result<BoundedStream, TransientError> {
    let connect_error = |error: io::Error| {
        TransientError::new(EmailDeliveryError::Unreachable, format!("it cannot be reached: {error}"))
    };
    let stream = client::dial(&server.host, server.port).await.map_err(connect_error)?;
    let peer = stream.peer_addr().map_err(connect_error)?;
    let stream: BoxStream = match server.security {
        SmtpSecurity::None | SmtpSecurity::Starttls => Box::new(stream),
        SmtpSecurity::Tls => {
            let untrusted = |reason: String| TransientError::new(EmailDeliveryError::Untrusted, reason);
            let (tls, name) = implicit_tls_connector(server).map_err(|error| untrusted(error.to_string()))?;
            let handshake = tls.connect(name, stream).await;
            Box::new(handshake.map_err(|error| tls_error(&error))?)
        }
    };
    Ok(BoundedStream::new(stream, peer))
}

fn implicit_tls_connector(server: &SmtpServer) -> Result<(TlsConnector, ServerName<'static>), TrustError> {
    let roots = match server.authorities.trim() {
        "" => client::system_roots()?,
        pem => client::parse_roots(pem.as_bytes())?,
    };
    client::tls_connector(&server.host, roots, None)
}

/// The TLS settings for the library, which starts TLS itself after STARTTLS.
fn starttls_parameters(server: &SmtpServer) -> Result<TlsParameters, String> {
    let mut builder = TlsParameters::builder(server.host.clone());
    if !server.authorities.trim().is_empty() {
        // Only the configured CAs are trusted.
        builder = builder.certificate_store(CertificateStore::None);
        let unreadable =
            |error: &dyn std::fmt::Display| format!("its CA certificates cannot be read: {error}");
        let plain = passquorum_domain::types::certificates::normalize_ca_pem(&server.authorities)
            .map_err(|error| unreadable(&error))?;
        let certificate = Certificate::from_pem(plain.as_bytes()).map_err(|error| unreadable(&error))?;
        builder = builder.add_root_certificate(certificate);
    }
    builder.build_rustls().map_err(|error| error.to_string())
}

/// An email in the form that is sent.
pub(super) struct EncodedEmail {
    sender: Address,
    recipient: Address,
    content: Vec<u8>,
}

/// Replaces control characters, so that no text can end a header line.
fn sanitize_header(text: &str) -> String {
    text.chars().map(|character| if character.is_control() { ' ' } else { character }).collect()
}

/// Writes an email. The library encodes text that is not ASCII.
pub(super) fn encode_email(
    settings: &EmailSettings,
    branding: &Branding,
    email: &email::EmailMessage,
) -> Result<EncodedEmail, String> {
    let address = |address: &EmailAddress| {
        address.as_str().parse::<Address>().map_err(|_| "an address cannot be used with SMTP".to_owned())
    };
    let sender = address(&settings.sender)?;
    let recipient = address(&email.to)?;
    let from = Mailbox::new_address(Some(sanitize_header(&settings.sender_name)), settings.sender.as_str());
    let written_at = i64::try_from(email.written_at.0 / 1000).map_err(|error| error.to_string())?;
    let content = MessageBuilder::new()
        .message_id(email.message_id.as_str())
        .date(Date::new(written_at))
        .from(from)
        .to(email.to.as_str())
        .subject(sanitize_header(&email.subject))
        .header("Auto-Submitted", Text::new("auto-generated"))
        .header("Content-Language", Text::new(email.language.as_str()))
        .body(branding::render_body(email, branding))
        .write_to_vec();
    Ok(EncodedEmail { sender, recipient, content: content.map_err(|error| error.to_string())? })
}

#[cfg(test)]
mod tests;

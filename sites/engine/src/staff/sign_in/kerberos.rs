//! The sign-in by a Kerberos ticket for a connection's access account, whose password is the key.
//!
//! Invariants: the cluster accepts each authenticator once; a ticket names a user of the connection's own domain only.

use super::{IdentifiedUser, SignInDecision, authorize, record_refusal};
use crate::attempt::limits;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::methods::exchanges::ExchangeRunner;
use crate::ports::Ports;
use crate::users;
use crate::users::DirectoryMatches;
use crate::visitor::origin::VisitorOrigin;
use crate::visitor::session::SignInMethod;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::ports::{Directory, UserLookup};
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_factors::kerberos::{
    KerberosError, KerberosPrincipal, KerberosRequest, KerberosService, MAX_CLOCK_SKEW,
};
use std::collections::BTreeSet;
use uuid::Uuid;

/// How long the cluster remembers an authenticator: as long as it can be valid, and as long again for the nodes' clocks.
const REPLAY_CACHE_TTL: Span = Span(4 * MAX_CLOCK_SKEW.0);

/// Checks the token of an `Authorization: Negotiate` header. Fails with [`ErrorCode::WrongCredentials`] if it identifies no user; the audit
/// has the cause.
pub async fn sign_in(
    ports: &Ports,
    site: Site,
    token: &str,
    origin: VisitorOrigin,
) -> Result<SignInDecision, AppError> {
    let source = limits::count_source(ports, origin).await?;
    let config = ports.current_config().await?;
    match identify_user(ports, &config, token, origin).await? {
        Ok((name, matches)) => {
            source.refund(ports).await;
            authorize(
                ports,
                &config,
                site,
                IdentifiedUser { name, matches, method: SignInMethod::Kerberos, claimed_groups: None },
                origin,
            )
            .await
        }
        Err(cause) => {
            let note = format!("Kerberos from {origin}: {cause}");
            Err(record_refusal(
                ports,
                site,
                &note,
                AppError::new(ErrorCode::WrongCredentials).with_cause(cause),
            )
            .await)
        }
    }
}

#[derive(Debug, thiserror::Error)]
enum KerberosSignInError {
    #[error(transparent)]
    Ticket(#[from] KerberosError),
    #[error("the connection finds no user with the SID {0}")]
    NoSuchUser(String),
    #[error("the request of {0:?} was used before")]
    Replayed(String),
}

async fn identify_user(
    ports: &Ports,
    config: &RealmConfig,
    token: &str,
    origin: VisitorOrigin,
) -> Result<Result<(String, DirectoryMatches), KerberosSignInError>, AppError> {
    let token = STANDARD.decode(token).unwrap_or_default();
    let request = match KerberosRequest::parse(&token) {
        Ok(request) => request,
        Err(error) => return Ok(Err(error.into())),
    };
    let mut cause = KerberosSignInError::Ticket(KerberosError::OtherDomain);
    for domain in &config.general.factors.staff.kerberos {
        let Some(connection) = config.connection(domain.connection) else { continue };
        let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint else { continue };
        let Some(realm) = ldaps.base.dns_domain().filter(|realm| request.is_for_realm(realm)) else {
            continue;
        };
        let directory = ports.directories.open(connection.id).await?;
        let password =
            ports.vault.open(KeyPurpose::ServiceAccount, connection.id.0.as_bytes(), &ldaps.bind_password)?;
        let names = salt_names(connection, ldaps, &*directory).await?;
        let client = match request
            .accept(&KerberosService { realm: &realm, names: &names, password: &password }, ports.now())
        {
            Ok(client) => client,
            Err(error) => {
                // Another connection to the domain may have another access account, which explains nothing.
                if error != KerberosError::WrongKey
                    || matches!(cause, KerberosSignInError::Ticket(KerberosError::OtherDomain))
                {
                    cause = error.into();
                }
                continue;
            }
        };
        let Some(matches) = find_user_by_sid(ports, config, &*directory, &client.sid).await? else {
            cause = KerberosSignInError::NoSuchUser(client.sid);
            continue;
        };
        let name = format!("{}@{}", matches.first.record.account, realm.to_uppercase());
        let is_new =
            consume_authenticator(ports, &client, &matches, AuditNote::sign_in(&name, origin)).await?;
        return Ok(if is_new { Ok((name, matches)) } else { Err(KerberosSignInError::Replayed(name)) });
    }
    Ok(Err(cause))
}

/// The names from which the domain may have salted the access account's key: its account name, or the first part of its UPN.
async fn salt_names(
    connection: &DomainConnection,
    ldaps: &LdapsSettings,
    directory: &dyn Directory,
) -> Result<Vec<String>, AppError> {
    let first_part = |address: &str| address.rsplit_once('@').map(|(name, _)| name.to_owned());
    let value = ldaps.bind_name.clone();
    // The account may be outside the connection's base. Then its name in the settings has to do.
    let (configured, login_name) = match (DistinguishedName::parse(&value), LoginName::parse(&value)) {
        (Err(_), Ok(LoginName::Account { account, .. })) => {
            (Some(account.clone()), LoginName::Account { domain: None, account })
        }
        (Err(_), Ok(address)) => (first_part(&value), address),
        _ => {
            let common_name = value.split(',').next().and_then(|part| part.split_once('='));
            let configured = common_name.map(|(_, name)| name.trim().to_owned());
            (configured, LoginName::Value { domain: None, attribute: "distinguishedName".to_owned(), value })
        }
    };
    let names: BTreeSet<_> = match directory.find_user(&login_name).await? {
        UserLookup::One(record) if connection.is_access_account(&record) => {
            record.upn.as_deref().and_then(first_part).into_iter().chain([record.account.clone()]).collect()
        }
        UserLookup::One(_) | UserLookup::Ambiguous | UserLookup::NotFound => configured.into_iter().collect(),
    };
    Ok(names.into_iter().collect())
}

async fn find_user_by_sid(
    ports: &Ports,
    config: &RealmConfig,
    directory: &dyn Directory,
    sid: &str,
) -> Result<Option<DirectoryMatches>, AppError> {
    let name = LoginName::Value { domain: None, attribute: "objectSid".to_owned(), value: sid.to_owned() };
    Ok(match directory.find_user(&name).await? {
        UserLookup::One(record) => users::find_by_ref(ports, config, &record.user).await?,
        UserLookup::Ambiguous | UserLookup::NotFound => None,
    })
}

/// Returns false if any node has accepted this authenticator before.
async fn consume_authenticator(
    ports: &Ports,
    client: &KerberosPrincipal,
    matches: &DirectoryMatches,
    note: String,
) -> Result<bool, AppError> {
    let subject = users::subject(ports, matches.user())?;
    let until = ports.now().plus(REPLAY_CACHE_TTL);
    let exchanges = ExchangeRunner { ports, subject, actor: Actor::User(subject), note, until };
    exchanges.try_begin(ExchangeId(Uuid::from_bytes(client.authenticator)), ExchangeKind::SignIn).await
}

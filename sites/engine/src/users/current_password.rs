//! Checks a password, and tells a replaced one from the current one. A Windows domain accepts both in a bind for an hour.

use crate::ports::Ports;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::ports::{Directory, DirectoryError, PasswordCheck};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use passquorum_factors::kerberos::password_test::PasswordTest;

/// The domain's default, and the five minutes by which Kerberos lets its clock differ from ours.
const REPLACED_PASSWORD_LIFE: Span = Span::minutes(65);
const KERBEROS_PORT: u16 = 88;
const KERBEROS_TIMEOUT: Span = Span::seconds(2);

/// A replaced password is wrong. If the controller does not say whether it is one, this also returns when that doubt ends.
pub(crate) async fn check(
    ports: &Ports,
    config: &RealmConfig,
    directory: &dyn Directory,
    record: &UserRecord,
    password: &Password,
) -> Result<(PasswordCheck, Option<Timestamp>), DirectoryError> {
    let check = directory.check_password(record, password).await?;
    let is_windows_domain = config
        .connection(record.user.connection)
        .and_then(|connection| connection.ldaps())
        .is_some_and(|ldaps| ldaps.kind.is_windows_domain());
    let is_recent = |set: Timestamp| ports.now() < set.plus(REPLACED_PASSWORD_LIFE);
    if matches!(check, PasswordCheck::Wrong | PasswordCheck::Barred(_))
        || !(is_windows_domain && ports.has_safe_defaults() && record.password_set.is_none_or(is_recent))
    {
        return Ok((check, None));
    }
    match Box::pin(ask_kerberos(ports, record, password)).await {
        Some(true) => Ok((check, None)),
        Some(false) => Ok((PasswordCheck::Wrong, None)),
        None => {
            tracing::warn!(
                dc = record.user.dc,
                "Kerberos cannot tell whether a new password is the current one; open UDP port 88 to the controller"
            );
            let set = match record.password_set {
                Some(set) => set,
                None => read_last_change(directory, record).await?.unwrap_or(ports.now()),
            };
            Ok((check, is_recent(set).then(|| set.plus(REPLACED_PASSWORD_LIFE))))
        }
    }
}

async fn ask_kerberos(ports: &Ports, record: &UserRecord, password: &Password) -> Option<bool> {
    let host = record.user.dc.split(':').next()?;
    let server: HostPort = format!("{host}:{KERBEROS_PORT}").parse().ok()?;
    let mut socket = ports.services.connect_udp(&server).await.ok()?;
    let mut nonce = [0; 3];
    ports.entropy.fill(&mut nonce);
    let test =
        PasswordTest { realm: &record.dn.dns_domain()?.to_uppercase(), account: &record.account, nonce };
    socket.send(&test.first_request()).await.ok()?;
    let proof = test.prove(&socket.receive(KERBEROS_TIMEOUT).await.ok()?, password.expose().as_bytes())?;
    socket.send(&proof.request).await.ok()?;
    proof.judge(&socket.receive(KERBEROS_TIMEOUT).await.ok()?)
}

/// A password that must be changed has no date. It is not younger than the account's last change.
async fn read_last_change(
    directory: &dyn Directory,
    record: &UserRecord,
) -> Result<Option<Timestamp>, DirectoryError> {
    let names = "whenChanged".to_owned().try_into().into_iter().collect();
    let values = directory.read_attribute_values(&record.user, &names).await?;
    let seconds = values.values().flatten().find_map(|text| utc::parse_generalized(text));
    Ok(seconds
        .and_then(|seconds| u64::try_from(seconds).ok())
        .map(|seconds| Timestamp(0).plus(Span::seconds(seconds))))
}

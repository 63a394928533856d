//! Asks a real Samba controller, which runs without SMB, as the service account.

#![cfg(test)]

use passquorum_samr::{
    ENDPOINT_MAPPER_PORT, NtlmCredentials, RpcError, SamrClient, ValidationStatus, find_port,
};
use passquorum_tests::rig::samba::{DOMAIN, Options, SERVICE_ACCOUNT, SERVICE_PASSWORD, Samba};
use passquorum_tests::wait::{until, within};
use std::assert_matches;
use std::net::Ipv4Addr;
use std::path::Path;
use std::time::Duration;
use tokio::net::TcpStream;

const ADDRESS: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 81);
const LIMIT: Duration = Duration::from_secs(60);
const SERVICE: NtlmCredentials<'_> =
    NtlmCredentials { domain: DOMAIN, user: SERVICE_ACCOUNT, password: SERVICE_PASSWORD };
const PROBE: &str = "passquorum?probe";
const PADDING: &str = "Zq7-Xv4_Kw9.Jh2-Yg8_Bn5.Tc3-Rm6_Ld1.Fs0-Wp7_Hx4.";

/// Records its input, and refuses passwords that end in `refuse`. Samba sends more bytes after the password and a NUL.
const CHECK: &str = r#"cd "$(dirname "$0")"
cat >input
printf '%s: ' "$SAMBA_CPS_ACCOUNT_NAME" >seen
head --zero-terminated --lines 1 input | tr --delete '\0' >>seen
! grep --quiet 'refuse$' seen
"#;

async fn bind(account: NtlmCredentials<'_>) -> SamrClient<TcpStream> {
    let ask =
        || async { find_port(TcpStream::connect((ADDRESS, ENDPOINT_MAPPER_PORT)).await.ok()?).await.ok() };
    let port = until("the endpoint mapper names a port", LIMIT, ask).await.unwrap();
    let stream = TcpStream::connect((ADDRESS, port)).await.unwrap();
    SamrClient::bind(stream, &format!("dc1.{DOMAIN}"), account, [7; 24]).await.unwrap()
}

#[tokio::test]
async fn a_controller_judges_passwords_by_its_own_rules_or_by_its_script() {
    let dir = tempfile::tempdir().unwrap();
    let samba = Samba::start(&dir.path().join("dc"), ADDRESS).await.unwrap();
    within("the domain's verdicts", LIMIT, the_domains_rules_decide()).await.unwrap();
    within("the logons", LIMIT, only_the_right_password_logs_on()).await.unwrap();
    samba.stop().await.unwrap();

    let check = dir.path().join("check.sh");
    std::fs::write(&check, CHECK).unwrap();
    let settings = vec![format!("check password script = /bin/sh {}", check.display())];
    let options = Options { settings, smb: false };
    let samba = Samba::start_with(&dir.path().join("dc"), ADDRESS, &options).await.unwrap();
    within("the script's verdicts", LIMIT, the_script_decides(&dir.path().join("seen"))).await.unwrap();
    samba.stop().await.unwrap();
}

async fn the_domains_rules_decide() {
    let mut samr = bind(SERVICE).await;
    let max_len_password = "Aa1-".repeat(64);
    for (password, expected) in [
        (format!("{PADDING}refuse").as_str(), ValidationStatus::Accepted),
        ("Ab1-", ValidationStatus::Other(6)),
        ("onlysmallletters", ValidationStatus::NotComplex),
        (&max_len_password, ValidationStatus::Accepted),
    ] {
        assert_eq!(samr.validate(PROBE, password).await.unwrap(), expected, "{password}");
    }
    assert_matches!(samr.validate(PROBE, &format!("{max_len_password}x")).await, Err(RpcError::TooLong));
}

async fn only_the_right_password_logs_on() {
    let principal = format!("{SERVICE_ACCOUNT}@{DOMAIN}");
    for account in [
        NtlmCredentials { domain: "EXAMPLE", ..SERVICE },
        NtlmCredentials { domain: "", user: &principal, ..SERVICE },
    ] {
        assert_eq!(bind(account).await.validate(PROBE, PADDING).await.unwrap(), ValidationStatus::Accepted);
    }
    for account in
        [NtlmCredentials { password: "wrong", ..SERVICE }, NtlmCredentials { user: "nobody", ..SERVICE }]
    {
        let result = bind(account).await.validate(PROBE, PADDING).await;
        assert_matches!(result, Err(RpcError::AccessDenied));
    }
}

async fn the_script_decides(seen: &Path) {
    let mut samr = bind(SERVICE).await;
    for (ending, expected) in [
        ("accept", ValidationStatus::Accepted),
        ("refuse", ValidationStatus::NotComplex),
        ("ü Ж", ValidationStatus::Accepted),
    ] {
        let password = format!("{PADDING}{ending}");
        assert_eq!(samr.validate(PROBE, &password).await.unwrap(), expected, "{password}");
        assert_eq!(std::fs::read_to_string(seen).unwrap(), format!("{PROBE}: {password}"));
    }
}

//! A pool with a busy controller, and with a refused account.

use super::*;

fn pool(servers: &[&str]) -> Arc<LdapPool> {
    let servers = servers.iter().map(|server| ServerEntry::parse(server).unwrap()).collect();
    let authority = rcgen::generate_simple_self_signed(["dc".to_owned()]).unwrap().cert.pem();
    let account = BindAccount {
        name: "svc".to_owned(),
        password: "secret".into(),
        user_scope: (
            LdapSchema::ACTIVE_DIRECTORY.into(),
            "DC=corp,DC=example,DC=test".to_owned().try_into().unwrap(),
        ),
    };
    let tls = tls::client_config(&authority).unwrap();
    LdapPool::new(
        servers,
        ReadOnlyControllers::Skip,
        Arc::new(DnsResolver::from_system()),
        tls,
        account,
        true,
    )
}

#[tokio::test(start_paused = true)]
async fn a_controller_without_a_free_slot_counts_as_unreachable() {
    let pool = pool(&["ldaps://a"]);
    let controller = Arc::clone(&pool.controller_list.controllers().await[0]);
    let _busy = controller.permits.acquire_many(MAX_CONNECTIONS as u32).await.unwrap();
    let error = pool.run("find", ControllerPreference::First, |_| async { Ok(()) }).await.unwrap_err();
    assert_eq!(error.reason, DirectoryErrorKind::Unreachable);
}

#[tokio::test(start_paused = true)]
async fn after_a_refused_bind_the_account_is_not_tried_again_for_a_while() {
    // No program listens on this port, so an attempt to connect would return `Unreachable`.
    let pool = pool(&["ldaps://127.0.0.1:1"]);
    let refusal = error::from_kind("a", "find", DirectoryErrorKind::BindRefused);
    *lock(&pool.bind_refusal) = Some((Instant::now(), refusal));
    let attempt = || pool.run("read", ControllerPreference::First, |_| async { Ok(()) });
    let error = attempt().await.unwrap_err();
    assert_eq!((error.reason, error.operation), (DirectoryErrorKind::BindRefused, "read"));
    tokio::time::advance(BIND_REFUSAL_TTL).await;
    assert_eq!(attempt().await.unwrap_err().reason, DirectoryErrorKind::Unreachable);
}

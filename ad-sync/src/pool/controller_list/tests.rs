//! Tests which controllers the list has, and in which order.

use super::*;
use crate::connection::dns::tests::{Records, name_server, srv};
use passquorum_domain::directory::{AdSite, DistinguishedName};

fn controller_list(servers: &[&str], resolver: DnsResolver) -> ControllerList {
    let base = DistinguishedName::parse("OU=People,DC=corp,DC=example").unwrap();
    let server = |text: &&str| ServerEntry::parse_with_base(text, &base).unwrap();
    ControllerList::new(servers.iter().map(server).collect(), Arc::new(resolver))
}

async fn order(list: &ControllerList, preference: ControllerPreference<'_>) -> Vec<String> {
    list.by_preference(preference).await.iter().map(|controller| controller.name.clone()).collect()
}

const ALL: &str = "_ldap._tcp.dc._msdcs.corp.example.";

fn computer(uses: &str) -> ClientController {
    ClientController::parse(uses).unwrap()
}

#[tokio::test]
async fn the_preferred_controller_comes_first_and_an_unreachable_one_last() {
    let list = controller_list(
        &["ldaps://a", "ldaps://b", "ldaps://c", "ldaps://a"],
        DnsResolver::from_servers(&[]),
    );
    assert_eq!(order(&list, ControllerPreference::First).await, ["a", "b", "c"]);
    assert_eq!(order(&list, ControllerPreference::Named("b")).await, ["b", "a", "c"]);
    assert_eq!(order(&list, ControllerPreference::Named("elsewhere")).await, ["a", "b", "c"]);
    let second = Arc::clone(&list.controllers().await[1]);
    second.mark_unreachable();
    assert_eq!(order(&list, ControllerPreference::Named("b")).await, ["a", "c", "b"]);
    second.mark_reachable();
    assert_eq!(order(&list, ControllerPreference::Named("b")).await, ["b", "a", "c"]);
}

#[tokio::test]
async fn dns_entry_expands_to_its_current_controllers() {
    let records = Records::default();
    records.lock().unwrap().insert(ALL, vec![srv(0, 9, "dc1.corp.example."), srv(0, 1, "dc2.corp.example.")]);
    let resolver = name_server(Arc::clone(&records)).await;
    let list = controller_list(&["ldaps://dc2.corp.example", "dns://corp.example", "ldaps://far"], resolver);
    assert_eq!(
        order(&list, ControllerPreference::First).await,
        ["dc2.corp.example", "dc1.corp.example", "far"]
    );
    let first = Arc::clone(&list.controllers().await[0]);

    records.lock().unwrap().insert(ALL, vec![srv(0, 1, "dc3.corp.example.")]);
    list.refresh().await;
    assert_eq!(
        order(&list, ControllerPreference::First).await,
        ["dc2.corp.example", "dc1.corp.example", "far"],
        "not yet due"
    );
    for controller in list.controllers().await {
        controller.mark_unreachable();
    }
    list.refresh().await;
    let listed = list.controllers().await;
    assert_eq!(listed[1].name, "dc3.corp.example");
    assert!(Arc::ptr_eq(&listed[0], &first), "a listed controller keeps its value");
    assert_eq!(
        order(&list, ControllerPreference::First).await,
        ["dc3.corp.example", "dc2.corp.example", "far"]
    );

    records.lock().unwrap().clear();
    listed[1].mark_unreachable();
    list.refresh().await;
    assert_eq!(list.controllers().await.len(), 3, "a failed lookup removes no controller");
}

#[tokio::test]
async fn an_entry_for_a_site_lists_only_the_controllers_of_that_site() {
    let records = Records::default();
    let in_bonn = "_ldap._tcp.bonn._sites.dc._msdcs.corp.example.";
    records.lock().unwrap().extend([
        (ALL, vec![srv(0, 9, "dc1.corp.example."), srv(0, 1, "dc2.corp.example.")]),
        (in_bonn, vec![srv(0, 1, "dc2.corp.example.")]),
    ]);
    let site =
        |name| ServerEntry::InSite { domain: "corp.example".to_owned(), site: AdSite::parse(name).unwrap() };
    let resolver = Arc::new(name_server(records).await);
    let list = ControllerList::new(vec![site("Bonn"), site("Berlin")], resolver);
    assert_eq!(order(&list, ControllerPreference::First).await, ["dc2.corp.example"]);
}

#[tokio::test]
async fn after_a_failed_lookup_a_later_request_asks_dns_again() {
    let records = Records::default();
    let resolver = name_server(Arc::clone(&records)).await;
    let list = controller_list(&["dns://corp.example"], resolver);
    assert!(order(&list, ControllerPreference::First).await.is_empty());
    records.lock().unwrap().insert(ALL, vec![srv(0, 0, "dc1.corp.example.")]);
    assert!(
        order(&list, ControllerPreference::First).await.is_empty(),
        "a request right after the failed lookup does not ask again"
    );
    lock(&list.cache).attempted_at = Instant::now().checked_sub(LOOKUP_RETRY_DELAY);
    assert_eq!(order(&list, ControllerPreference::First).await, ["dc1.corp.example"]);
}
#[tokio::test]
async fn an_entry_without_a_site_lists_this_hosts_site_first() {
    let records = Records::default();
    records.lock().unwrap().extend([
        (ALL, vec![srv(0, 9, "dc1.corp.example."), srv(0, 1, "dc2.corp.example.")]),
        ("_ldap._tcp.bonn._sites.dc._msdcs.corp.example.", vec![srv(0, 1, "dc2.corp.example.")]),
    ]);
    let resolver = || name_server(Arc::clone(&records));
    assert_eq!(
        order(&controller_list(&["ldaps://far", "default"], resolver().await), ControllerPreference::First)
            .await,
        ["far", "dc1.corp.example", "dc2.corp.example"]
    );
    for (entry, first) in
        [("default", "dc2"), ("dns://corp.example", "dc2"), ("dns://corp.example/Rome", "dc1")]
    {
        let in_bonn = resolver().await.with_site(Some(AdSite::parse("Bonn").unwrap()));
        let order = order(&controller_list(&[entry], in_bonn), ControllerPreference::First).await;
        assert_eq!((order.len(), &order[0]), (2, &format!("{first}.corp.example")), "{entry}");
    }
}

#[tokio::test]
async fn client_entry_expands_to_the_computers_controller() {
    let records = Records::default();
    records.lock().unwrap().insert(ALL, vec![srv(0, 9, "dc1.corp.example."), srv(0, 1, "dc2.corp.example.")]);
    let resolver = name_server(Arc::clone(&records)).await;
    let list = controller_list(&["ldaps://near", "client", "ldaps://far"], resolver);
    let first = computer("\\\\DC2");
    assert_eq!(order(&list, ControllerPreference::First).await, ["near", "far"]);
    assert_eq!(order(&list, ControllerPreference::Client(&first)).await, ["near", "dc2.corp.example", "far"]);
    assert_eq!(order(&list, ControllerPreference::Client(&computer("far"))).await, ["near", "far"]);
    assert_eq!(order(&list, ControllerPreference::Client(&computer("near"))).await, ["near", "far"]);
    assert_eq!(
        order(&list, ControllerPreference::First).await,
        ["near", "far"],
        "the choice of one user's computer does not affect other users"
    );
    // Later steps of the workflow name the controller from the user's record, also on a node that does not know the
    // computer.
    assert_eq!(
        order(&list, ControllerPreference::Named("dc1.corp.example")).await,
        ["dc1.corp.example", "near", "far"]
    );
    let client_named = Arc::clone(&list.by_preference(ControllerPreference::Client(&first)).await[1]);
    client_named.mark_unreachable();
    assert_eq!(order(&list, ControllerPreference::Client(&first)).await, ["near", "far", "dc2.corp.example"]);
    assert!(
        list.all().await.iter().any(|one| Arc::ptr_eq(one, &client_named)),
        "the background task tries it again"
    );
}

#[tokio::test]
async fn only_so_many_controllers_that_users_computers_name_are_kept() {
    let targets: Vec<_> =
        (0..MAX_CLIENT_NAMED + 4).map(|number| format!("dc{number}.corp.example.")).collect();
    let records = Records::default();
    records.lock().unwrap().insert(ALL, targets.iter().map(|target| srv(0, 1, target)).collect());
    let resolver = name_server(Arc::clone(&records)).await;
    let list = controller_list(&["client", "ldaps://near"], resolver);
    for target in &targets {
        let name = target.trim_end_matches('.');
        assert_eq!(order(&list, ControllerPreference::Client(&computer(name))).await, [name, "near"]);
    }
    assert_eq!(lock(&list.cache).client_named.len(), MAX_CLIENT_NAMED);
}

#[tokio::test]
async fn an_unknown_controller_name_and_one_without_a_client_entry_are_ignored() {
    let records = Records::default();
    records.lock().unwrap().insert(ALL, vec![srv(0, 9, "dc1.corp.example.")]);
    let resolver = name_server(Arc::clone(&records)).await;
    let with_client = controller_list(&["client", "default"], resolver);
    let without_client =
        controller_list(&["ldaps://dc1.corp.example", "ldaps://dc2"], DnsResolver::from_servers(&[]));
    for name in ["evil.example", "dc1.evil.example", "127.0.0.1", "dc1.corp.example.evil.example", "dc"] {
        assert_eq!(
            order(&with_client, ControllerPreference::Client(&computer(name))).await,
            ["dc1.corp.example"],
            "{name}"
        );
        assert!(lock(&with_client.cache).client_named.is_empty(), "{name}");
    }
    assert_eq!(
        order(&without_client, ControllerPreference::Client(&computer("dc2"))).await,
        ["dc1.corp.example", "dc2"]
    );
}

//! The source address of a request behind proxies.

use http::Request;
use passquorum_sites::extract::source::{PeerAddress, client_ip};
use passquorum_sites_engine::ports::SiteSettings;

fn source(peer: &str, forwarded: &[&str], trusted: &[&str]) -> String {
    let mut request = Request::new(());
    request.extensions_mut().insert(PeerAddress(peer.parse().unwrap()));
    for value in forwarded {
        request.headers_mut().append("x-forwarded-for", value.parse().unwrap());
    }
    let mut settings = SiteSettings::new("n");
    settings.trusted_proxies = trusted.iter().map(|address| address.parse().unwrap()).collect();
    client_ip(&request, &settings).to_string()
}

#[test]
fn only_a_trusted_proxy_may_name_another_source() {
    assert_eq!(source("192.0.2.1", &["203.0.113.9"], &[]), "192.0.2.1");
    assert_eq!(source("192.0.2.1", &["203.0.113.9"], &["192.0.2.1"]), "203.0.113.9");
}

#[test]
fn client_supplied_forwarded_addresses_are_ignored() {
    assert_eq!(source("192.0.2.1", &["10.0.0.1, 203.0.113.9"], &["192.0.2.1"]), "203.0.113.9");
    assert_eq!(source("192.0.2.1", &["10.0.0.1", "203.0.113.9"], &["192.0.2.1"]), "203.0.113.9");
    assert_eq!(source("192.0.2.1", &["garbage"], &["192.0.2.1"]), "::");
    assert_eq!(
        source("192.0.2.1", &["198.51.100.7, 192.0.2.2"], &["192.0.2.1", "192.0.2.2"]),
        "198.51.100.7"
    );
}

#[test]
fn a_clients_port_and_brackets_are_no_part_of_its_address() {
    for (named, address) in [
        ("203.0.113.9:51234", "203.0.113.9"),
        ("[2001:db8::1]:443", "2001:db8::1"),
        ("[2001:db8::1]", "2001:db8::1"),
        ("\"[2001:db8::1]:443\"", "2001:db8::1"),
        ("2001:db8::1", "2001:db8::1"),
        ("[::ffff:203.0.113.9]:80", "203.0.113.9"),
        ("10.0.0.1:1, 203.0.113.9:51234", "203.0.113.9"),
    ] {
        assert_eq!(source("192.0.2.1", &[named], &["192.0.2.1"]), address, "{named}");
    }
    for none in ["unknown", "203.0.113.9:", "203.0.113.9:99999", "[203.0.113.9", "example.com:80", ""] {
        assert_eq!(source("192.0.2.1", &[none], &["192.0.2.1"]), "::", "{none}");
    }
    let hops = ["198.51.100.7:5, 192.0.2.2:6"];
    assert_eq!(source("192.0.2.1", &hops, &["192.0.2.1", "192.0.2.2"]), "198.51.100.7");
}

#[test]
fn an_ipv4_address_in_ipv6_form_is_the_same_source() {
    assert_eq!(source("::ffff:192.0.2.1", &[], &[]), "192.0.2.1");
}

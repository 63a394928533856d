//! The domain controller that a URL names.

use passquorum_sites::extract::computer::ComputerParams;

#[test]
fn only_a_valid_hostname_is_forwarded() {
    let query = |uri: &str| ComputerParams::from_uri(&uri.parse().unwrap()).query_string();
    assert_eq!(query("/?dc=DC1.corp.example"), "?dc=dc1.corp.example");
    assert_eq!(query("/x?a=b&dc=%5C%5cDC1&dc=dc2"), "?dc=dc1");
    for none in ["/", "/?x", "/?dc", "/?dc=", "/?dc=a%0d%0aSet-Cookie", "/?dc=a/b", "/?dc=%22%3E", "/?DC=dc1"]
    {
        assert_eq!(query(none), "", "{none}");
    }
}

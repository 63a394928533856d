//! The task that a URL names.

use passquorum_sites::extract::tab::BrowserTab;

#[test]
fn an_address_names_a_task_and_nothing_else() {
    let onto = |uri: &str| BrowserTab::from_uri(&uri.parse().unwrap()).append_to("/step?dc=dc1".to_owned());
    assert_eq!(onto("/step?lang=de&task=0a1b2c3d"), "/step?dc=dc1&task=0a1b2c3d");
    for none in ["/step", "/step?task=", "/step?task=0a1b2c3", "/step?task=0a1b2c3%", "/step?Task=0a1b2c3d"] {
        assert_eq!(onto(none), "/step?dc=dc1", "{none}");
    }
}

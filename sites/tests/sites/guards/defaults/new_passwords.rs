//! A password that may have been replaced, where Kerberos does not answer. `tests/tests/e2e/replaced_passwords.rs` has one that does.

use crate::browser::{Browser, STEP, start};
use crate::fakes::{SECOND, World};
use crate::identity::{configure, connect};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Span;

#[tokio::test]
async fn a_bind_registers_nothing_for_an_hour_after_a_change_and_the_page_says_when_to_come_back() {
    let world = World::new();
    connect(&world, SECOND, "OTHER", "DC=example,DC=com");
    configure(&world, |config| {
        config.connections[0].endpoint = config.connections.remove(1).endpoint;
        config.policies[0].scope.truncate(1);
    });
    world.directory.edit("alice", |user| user.record.password_set = Some(world.clock.now()));
    let register = async || {
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "register", "alice").await;
        browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await.html
    };
    world.clock.forward(Span::minutes(64));
    let page = register().await;
    assert!(page.contains("Come back after") && !page.contains("answer-0"), "{page}");
    world.clock.forward(Span::minutes(1));
    assert!(register().await.contains("answer-0"));
}

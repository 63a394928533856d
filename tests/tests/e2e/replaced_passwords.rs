//! A password that was replaced is worth nothing, although Samba accepts it in a bind and would take it back in a reset.

use crate::World;
use crate::visitor::Visitor;
use passquorum_tests::rig::password_change::unicode_pwd;
use passquorum_tests::rig::samba::{Options, seeded_password};

const ANSWERS: [&str; 2] = ["Sycamore Street", "Bartholomew"];
const FRESH: &str = "Fresh-Gärden-Lamp-91";

async fn replace_password(world: &World, name: &str, more: &str) {
    let dn = world.domain.attribute(name, "distinguishedName").await.unwrap().remove(0);
    let change = format!(
        "dn: {dn}\nchangetype: modify\nreplace: unicodePwd\nunicodePwd:: {}\n-\n{more}",
        unicode_pwd(FRESH)
    );
    world.domain.modify(&change).await.unwrap();
}

async fn may_register(world: &World, name: &str, password: &str) -> bool {
    let (mut visitor, base) = (Visitor::new(), world.base(1));
    visitor.identify(&base, "register", name).await;
    visitor.step(&base, &[("password", password)]).await;
    visitor.page().contains("answer-0")
}

async fn reset(world: &World, new: &str) -> bool {
    let (mut visitor, base) = (Visitor::new(), world.base(2));
    visitor.identify(&base, "forgot-password", "alice").await;
    visitor.answer(&base, ANSWERS).await;
    visitor.step(&base, &[("new", new), ("confirm", new)]).await.is_success()
}

#[tokio::test]
async fn only_the_current_password_registers_and_no_reset_brings_an_earlier_one_back() {
    let options = Options { settings: vec!["old password allowed period = 60".into()], ..Options::default() };
    let world = World::start_from(None, &options).await;
    replace_password(&world, "alice", "").await;
    assert!(world.domain.bind_works("alice", &seeded_password("alice")).await.unwrap());
    assert!(!may_register(&world, "alice", &seeded_password("alice")).await);
    Visitor::new().register(&world.base(1), "alice", FRESH, ANSWERS).await;
    replace_password(&world, "bob", "replace: pwdLastSet\npwdLastSet: 0\n-\n").await;
    assert!(!may_register(&world, "bob", &seeded_password("bob")).await);
    assert!(may_register(&world, "bob", FRESH).await, "a new employee's password must be changed");

    assert!(reset(&world, "Quiet-River-Stone-11").await && reset(&world, "Maple-Harbour-Tulip-47").await);
    assert!(!reset(&world, "Quiet-River-Stone-11").await);
    assert!(reset(&world, "Moss-Gate-Wren-42").await);
}

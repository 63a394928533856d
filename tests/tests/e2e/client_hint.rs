//! Whether a client reminds its user, based on what that user can read in the domain.

use crate::World;
use crate::journey::ANSWERS;
use crate::legacy_client::Machine;
use crate::mirror::{LONG, mirror};
use crate::visitor::Visitor;
use passquorum_tests::rig::realm::write_secret;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::wait;
use serde_json::Value;

const NO_REMINDER: &str = "no current marker lists the user, so clients show no reminder";

impl World {
    fn machine_of(&self, account: &'static str) -> Machine {
        let password = self.dir.path().join(format!("password-of-{account}"));
        write_secret(&password, &seeded_password(account)).unwrap();
        Machine { server: self.domain.url(), account, password, authorities: self.domain.ca_file() }
    }
}

impl Machine {
    async fn tells(&self) -> String {
        let found = self.diagnose(&[]).await;
        let steps = found.report["steps"].as_array().unwrap();
        let step = steps.iter().find(|step| step["stage"] == "registration");
        step.unwrap()["saw"].as_str().unwrap().to_owned()
    }

    async fn comes_to_tell(&self, what: &str) {
        wait::until(what, 3 * LONG, || async { (self.tells().await == what).then_some(()) }).await.unwrap();
    }
}

#[tokio::test]
async fn only_an_unregistered_user_is_reminded_and_only_while_the_mirror_is_on() {
    let world = World::start().await;
    let [alice, bob, hugo] = ["alice", "bob", "hugo"].map(|account| world.machine_of(account));
    assert_eq!(alice.tells().await, NO_REMINDER);
    Visitor::new().register(&world.base(1), "bob", &seeded_password("bob"), ANSWERS).await;
    world.reconfigure(1, mirror).await;
    alice.comes_to_tell("the user must register").await;
    assert_eq!(bob.tells().await, NO_REMINDER);
    assert_eq!(hugo.tells().await, NO_REMINDER, "no policy serves him");
    world.reconfigure(2, |config| config["general"]["mirror"] = Value::Null).await;
    alice.comes_to_tell(NO_REMINDER).await;
    world.stop().await;
}

//! Two replicating controllers, and the ways to change a password at them.

use std::net::Ipv4Addr;
use std::os::unix::fs::FileTypeExt as _;
use std::time::{Duration, Instant};

use passquorum_tests::rig::controllers::start_two;
use passquorum_tests::rig::password_change::{Changed, Way, unicode_pwd};
use passquorum_tests::rig::process;
use passquorum_tests::rig::samba::{BASE, Options};
use passquorum_tests::wait::until;

/// Those of the end-to-end test, since the join is cached for each pair of addresses.
const ADDRESSES: [Ipv4Addr; 2] = [Ipv4Addr::new(127, 0, 0, 84), Ipv4Addr::new(127, 0, 0, 85)];
const REPLICATION: Duration = Duration::from_secs(60);
const FIRST: &str = " Grüße \"Жук\" & 'Co'! $1;%\\ ";
/// Only the second controller's script refuses this.
const FORBIDDEN: &str = "Forbidden-at-dc2";

#[tokio::test]
async fn each_way_changes_a_password_at_the_chosen_controller_and_the_other_one_learns_it() {
    let dir = tempfile::tempdir().unwrap();
    let script = "check password script = test $(grep --count Forbidden) = 0".to_owned();
    let options = [Options::default(), Options { settings: vec![script], smb: true }];
    let started_at = Instant::now();
    let [first, second] = start_two(dir.path(), ADDRESSES, options).await.unwrap();
    eprintln!("started in {:?}", started_at.elapsed());
    assert!(second.privileged_socket().metadata().unwrap().file_type().is_socket());

    let ldif = format!(
        "dn: {BASE}\nchangetype: modify\nreplace: minPwdAge\nminPwdAge: 0\n-\n\
         replace: pwdHistoryLength\npwdHistoryLength: 0\n\n\
         dn: CN=judy,OU=People,{BASE}\nchangetype: add\nobjectClass: user\nsAMAccountName: judy\n\
         userAccountControl: 512\nunicodePwd:: {}\n",
        unicode_pwd(FIRST)
    );
    first.modify(&ldif).await.unwrap();
    // A bind with a password that has not arrived would count towards the lockout.
    let arrived = || async {
        let [here, there] = [&first, &second].map(|at| at.attribute("judy", "pwdLastSet"));
        (here.await.unwrap() == there.await.unwrap()).then_some(())
    };
    until("dc2 has the user", REPLICATION, arrived).await.unwrap();

    let mut old = FIRST.to_owned();
    for way in Way::ALL {
        let new = format!("{FIRST}{way:?} ");
        assert!(second.change_password(way, "judy", "wrong", FORBIDDEN).await.is_err(), "{way:?}");
        let refused = second.change_password(way, "judy", &old, FORBIDDEN).await.unwrap();
        assert_eq!(refused, Changed::RefusedByRules, "{way:?}");
        let started_at = Instant::now();
        assert_eq!(
            second.change_password(way, "judy", &old, &new).await.unwrap(),
            Changed::Accepted,
            "{way:?}"
        );
        eprintln!("{way:?} took {:?}", started_at.elapsed());
        assert!(second.bind_works("judy", &new).await.unwrap(), "{way:?}");
        old = new;
    }
    let without_history = second.change_password(Way::Ldap, "judy", &old, FIRST).await.unwrap();
    assert_eq!(without_history, Changed::Accepted);

    until("dc1 has the last password", REPLICATION, arrived).await.unwrap();
    assert_eq!(first.change_password(Way::Samr, "judy", FIRST, FORBIDDEN).await.unwrap(), Changed::Accepted);

    second.interrupt().await.unwrap();
    for way in Way::ALL {
        assert!(
            second.change_password(way, "judy", FIRST, FORBIDDEN).await.is_err(),
            "an outage is no refusal"
        );
    }
    first.stop().await.unwrap();
    assert_eq!(process::naming(dir.path()), Vec::<i32>::new());
}

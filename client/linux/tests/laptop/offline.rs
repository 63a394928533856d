//! Offline reset at the PAM prompt, while the controller is away.

use crate::realm::{ORIGIN, Realm};
use crate::shows;
use passquorum_client::Uuid;
use passquorum_tests::rig::laptop::{Laptop, Logon, Screen};
use passquorum_tests::rig::samba::seeded_password;

const NEW: &str = "Sommer am See: 7 Grüße";
/// Alice's password in the domain, and at the end on the laptop.
pub(crate) const LAST_PASSWORD: &str = "Winter im Tal 8";

async fn call(laptop: &Laptop, words: &str, service: &str, user: &str, typed: &str) -> Screen {
    let mut screen = laptop.screen_under(words, service, user).await.unwrap();
    screen.enter(typed).await.unwrap();
    screen
}

#[track_caller]
fn is_accepted(logon: &Logon) {
    assert!(logon.accepted && logon.cached, "{logon:?}");
}

#[track_caller]
fn is_refused(logon: &Logon, why: &str) {
    assert!(!logon.accepted, "{logon:?}");
    shows(&logon.text, why);
}

async fn cached(laptop: &Laptop, user: &str, attribute: &str) -> String {
    let search =
        format!("ldbsearch -H /var/lib/sss/db/cache_corp.example.test.ldb name={user}@corp.example.test");
    laptop.run(&format!("{search} | sed -n 's/^{attribute}: //p'")).await.unwrap().trim().to_owned()
}

pub(crate) async fn a_sync_changes_nothing(laptop: &Laptop) {
    let text =
        laptop.run("passquorum-client sync 2>&1 || echo code $?; passquorum-client url").await.unwrap();
    for part in ["no controller of corp.example.test is reachable", "code 75", ORIGIN] {
        shows(&text, part);
    }
}

pub(crate) async fn only_local_login_screens_offer_a_reset(laptop: &Laptop) {
    let services = "for name in sshd lightdm gdm-password sddm; do
        printf '@include common-auth\\n@include common-account\\n' >/etc/pam.d/$name; done";
    laptop.run(services).await.unwrap();
    let unprivileged = "setpriv --reuid bob --regid nogroup --clear-groups";
    for (words, service) in [("", "sshd"), ("", "-I rhost=elsewhere login"), (unprivileged, "lightdm")] {
        let logon = call(laptop, words, service, "bob", "?").await.end().await.unwrap();
        assert!(
            !logon.accepted && !logon.text.contains("ffline reset") && !logon.text.contains("Challenge"),
            "{logon:?}"
        );
    }
}

pub(crate) async fn a_call_counts_as_no_wrong_password(laptop: &Laptop) {
    let stack = "auth [auth_err=die default=ignore] pam_passquorum.so console=counted ask
        auth [default=die] pam_faillock.so authfail";
    laptop.run(&format!("echo '{stack}' >/etc/pam.d/counted")).await.unwrap();
    for (typed, failures) in [("?", "0\n"), ("?wrong", "1\n")] {
        assert!(!call(laptop, "", "counted", "bob", typed).await.end().await.unwrap().accepted);
        assert_eq!(laptop.run("faillock --user bob | grep -c counted || true").await.unwrap(), failures);
    }
}

pub(crate) async fn a_user_without_a_cached_logon_is_refused(laptop: &Laptop) {
    for user in ["carol", "root", "unknown", "*", "alice)(name=*", "alice\nbob"] {
        is_refused(&laptop.log_on(user, "?").await.unwrap(), "never logged on to this computer");
    }
    assert_eq!(cached(laptop, "carol", "cachedPassword").await, "");
}

pub(crate) async fn a_logon_that_sssd_would_refuse_gets_no_challenge(laptop: &Laptop) {
    let last_online = cached(laptop, "alice", "lastOnlineAuth").await;
    let set_last_online = async |time: String| {
        let dn = "name=alice@corp.example.test,cn=users,cn=corp.example.test,cn=sysdb";
        let change = format!("dn: {dn}\nchangetype: modify\nreplace: lastOnlineAuth\nlastOnlineAuth: {time}");
        laptop
            .run(&format!("echo '{change}' | ldbmodify -H /var/lib/sss/db/cache_corp.example.test.ldb"))
            .await
            .unwrap();
    };
    set_last_online((last_online.parse::<u64>().unwrap() - 2 * 86_400).to_string()).await;
    for (setting, is_usable) in [
        ("[pam]\noffline_credentials_expiration = 1", false),
        ("[pam]\noffline_credentials_expiration = 3", true),
        ("[domain/corp.example.test]\ncache_credentials = false", false),
    ] {
        laptop.run(&format!("umask 077; echo '{setting}' >/etc/sssd/conf.d/limit.conf")).await.unwrap();
        let screen = call(laptop, "", "login", "alice", "?").await;
        assert_eq!(screen.challenge().is_some(), is_usable, "{setting}: {}", screen.text);
        is_refused(&screen.end().await.unwrap(), if is_usable { "Challenge" } else { "company network" });
    }
    laptop.run("rm /etc/sssd/conf.d/limit.conf").await.unwrap();
    set_last_online(last_online).await;
}

pub(crate) async fn the_new_password_replaces_the_old(laptop: &Laptop, realm: &Realm) {
    let old = seeded_password("alice");
    is_accepted(&laptop.log_on("alice", &old).await.unwrap());
    // She tries until SSSD refuses every password.
    for _ in 0..3 {
        assert!(!laptop.log_on("alice", NEW).await.unwrap().accepted);
    }
    let last_online = cached(laptop, "alice", "lastOnlineAuth").await;

    let first = laptop.begin_reset("alice").await.unwrap();
    let link =
        format!("{ORIGIN}/self-service/offline?computer=LAP1&challenge={}", first.challenge.replace('-', ""));
    assert_eq!(first.link, Some(link));
    shows(&first.screen.text, "█▀▀");
    let challenge = first.challenge.clone();
    let response = realm.response(&first.challenge, realm.alice, NEW);
    is_refused(&first.finish(&response, "Another one 1").await.unwrap(), "not the password that you set");

    let mut again = laptop.begin_reset("alice").await.unwrap();
    assert_eq!(again.challenge, challenge);
    shows(again.screen.enter(&challenge).await.unwrap(), "That is the challenge");
    shows(again.screen.enter(&response[1..]).await.unwrap(), "you typed 11");
    is_accepted(&again.finish(&response.to_lowercase(), NEW).await.unwrap());

    assert!(!laptop.log_on("alice", &old).await.unwrap().accepted);
    is_accepted(&laptop.log_on("alice", NEW).await.unwrap());
    assert_eq!(cached(laptop, "alice", "lastOnlineAuth").await, last_online);

    let once_more = laptop.begin_reset("alice").await.unwrap();
    is_refused(&once_more.finish(&response, NEW).await.unwrap(), "already been used");
    assert_eq!(cached(laptop, "alice", "failedLoginAttempts").await, "0");
    let log = laptop.run("cat /var/log/passquorum-client/client.log").await.unwrap();
    shows(&log, "replaced the cached logon");
    assert!(!log.contains(NEW) && !log.to_uppercase().contains(&response), "{log}");
}

pub(crate) async fn every_form_of_the_name_works_in_a_greeter(laptop: &Laptop, realm: &Realm) {
    for (service, user) in
        [("lightdm", "ALICE"), ("gdm-password", "alice@Corp.Example.Test"), ("lightdm", "EXAMPLE\\Alice")]
    {
        let mut screen = call(laptop, "", service, user, "?").await;
        let challenge = screen.challenge().unwrap_or_else(|| panic!("{user}: {}", screen.text));
        shows(screen.prompt().unwrap(), &challenge);
        assert!(!screen.text.contains('█'));
        let password = format!("For {user} 1");
        screen.enter(&realm.response(&challenge, realm.alice, &password)).await.unwrap();
        screen.enter(&password).await.unwrap();
        is_accepted(&screen.end().await.unwrap());
    }
}

pub(crate) async fn an_old_challenge_is_refused(laptop: &Laptop, realm: &Realm) {
    // The uptime runs on while the calendar does not: so it looks after the clock was set back.
    let set_back = "unshare --time --fork --boottime 600";
    let later = "unshare --time --fork --boottime 1800";
    let restarted = "unshare --mount sh -c 'cat /proc/sys/kernel/random/uuid >/run/boot
        mount --bind /run/boot /proc/sys/kernel/random/boot_id; exec \"$@\"' sh";
    for (words, why) in
        [(set_back, "clock was set back"), (later, "has expired"), (restarted, "was restarted")]
    {
        let reset = laptop.begin_reset("alice").await.unwrap();
        let response = realm.response(&reset.challenge, realm.alice, NEW);
        reset.screen.end().await.unwrap();
        if words == later {
            // The machine's calendar cannot move on, so the challenge's date moves back.
            let earlier = r#"sed -i "s/\"calendar\":[0-9]*/\"calendar\":$(($(date +%s) - 1800))/""#;
            laptop.run(&format!("{earlier} /var/lib/passquorum-client/challenges.json")).await.unwrap();
        }
        let screen = call(laptop, words, "login", "alice", &format!("?{response} {NEW}")).await;
        is_refused(&screen.end().await.unwrap(), why);
    }
}

/// As SDDM does it: one input for each logon.
pub(crate) async fn one_field_is_enough(laptop: &Laptop, realm: &Realm) {
    laptop.run("sed -i 's/ hold=[0-9]*//' /etc/pam.d/common-auth").await.unwrap();
    let first = call(laptop, "", "sddm", "alice", "?").await;
    assert_eq!(first.prompt(), None);
    let response = realm.response(&first.challenge().unwrap(), realm.alice, LAST_PASSWORD);
    is_refused(&first.end().await.unwrap(), "Then type as your password");
    let second = call(laptop, "", "sddm", "alice", &format!("?{response} {LAST_PASSWORD}")).await;
    is_accepted(&second.end().await.unwrap());
}

pub(crate) async fn three_wrong_responses_end_the_challenge(laptop: &Laptop, realm: &Realm, earlier: &Realm) {
    // A stopped uptime, so that the pause cannot end on a slow machine.
    laptop.run("cat /proc/uptime >/run/uptime; mount --bind /run/uptime /proc/uptime").await.unwrap();
    let mut reset = laptop.begin_reset("alice").await.unwrap();
    let challenge = reset.challenge.clone();
    for (response, next) in [
        (realm.response_for(Uuid::from_u128(7), &challenge, realm.alice, NEW), "Attempts left: 2"),
        (realm.response(&challenge, realm.bob, NEW), "Attempts left: 1"),
        (earlier.response(&challenge, realm.alice, NEW), "No attempts are left"),
    ] {
        let text = reset.screen.enter(&response).await.unwrap();
        shows(text, "another computer or another user, or was created with an earlier key");
        shows(text, next);
    }
    assert!(!reset.screen.end().await.unwrap().accepted);
    let right = format!("?{} {NEW}", realm.response(&challenge, realm.alice, NEW));
    is_refused(&laptop.log_on("alice", &right).await.unwrap(), "expired after three failed attempts");
    is_refused(&laptop.log_on("alice", "?").await.unwrap(), "Too many failed attempts");
    is_accepted(&laptop.log_on("alice", LAST_PASSWORD).await.unwrap());
    laptop.run("umount /proc/uptime").await.unwrap();
}

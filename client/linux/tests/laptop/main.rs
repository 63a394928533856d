//! The client's package on a laptop with real SSSD, in a real Samba domain. The test plays the realm.
//!
//! A join takes seconds, so one test leads one laptop through its life.
#![cfg(test)]

mod offline;
mod online;
mod realm;

use passquorum_tests::rig::laptop::Laptop;
use passquorum_tests::rig::samba::Samba;
use realm::Realm;
use std::net::Ipv4Addr;

const ADDRESS: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 121);

#[track_caller]
fn shows(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in:\n{text}");
}

#[tokio::test]
async fn a_laptop_enrols_and_takes_a_new_password_offline_only_with_the_right_response() {
    let dir = tempfile::tempdir().unwrap();
    let samba = Samba::start(&dir.path().join("samba"), ADDRESS).await.unwrap();
    let laptop = Laptop::join(&dir.path().join("laptop"), &samba).await.unwrap();

    online::the_package_is_installed(&laptop).await;
    online::users_log_on_as_before(&laptop, &samba).await;
    let earlier = online::the_laptop_enrols(&laptop, &samba).await;
    let realm = online::it_follows_the_realms_key(&laptop, &samba, &earlier).await;
    online::a_server_that_is_no_controller_is_refused(&laptop, &samba).await;
    online::every_user_can_request_the_link(&laptop).await;
    online::users_are_reminded(&laptop, &samba).await;
    Realm::set_password(&samba, "alice", offline::LAST_PASSWORD).await;

    samba.interrupt().await.unwrap();
    offline::a_sync_changes_nothing(&laptop).await;
    offline::only_local_login_screens_offer_a_reset(&laptop).await;
    offline::a_call_counts_as_no_wrong_password(&laptop).await;
    offline::a_user_without_a_cached_logon_is_refused(&laptop).await;
    offline::a_logon_that_sssd_would_refuse_gets_no_challenge(&laptop).await;
    offline::the_new_password_replaces_the_old(&laptop, &realm).await;
    offline::every_form_of_the_name_works_in_a_greeter(&laptop, &realm).await;
    offline::an_old_challenge_is_refused(&laptop, &realm).await;
    offline::one_field_is_enough(&laptop, &realm).await;
    offline::three_wrong_responses_end_the_challenge(&laptop, &realm, &earlier).await;

    samba.resume().await.unwrap();
    laptop.reconnect().await.unwrap();
    let logon = laptop.log_on("alice", offline::LAST_PASSWORD).await.unwrap();
    assert!(logon.accepted && !logon.cached, "{logon:?}");
    online::winbind_is_reported_as_unsupported(&laptop).await;
    online::a_purge_leaves_nothing(&laptop).await;

    laptop.stop().await.unwrap();
    samba.stop().await.unwrap();
}

//! What each meaning of a refused bind does for a user and for staff.

use super::pages;
use crate::browser::{Browser, STEP, start};
use crate::fakes::World;
use crate::sign_in::sign_in;
use passquorum_domain::ports::{
    BarredReason, DirectoryError, DirectoryErrorKind, PasswordCheck, RetrySafety,
};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;

const FORM: [(&str, &str); 1] = [("password", "Any-Harbor-1")];
const PROOFS: [PasswordCheck; 2] = [PasswordCheck::RightButMustChange, PasswordCheck::RightButRestricted];

fn refusals_without_proof() -> [Result<PasswordCheck, DirectoryError>; 6] {
    [
        Ok(PasswordCheck::Wrong),
        Ok(PasswordCheck::Barred(BarredReason::Locked)),
        Ok(PasswordCheck::Barred(BarredReason::Disabled)),
        Ok(PasswordCheck::Barred(BarredReason::Expired)),
        Ok(PasswordCheck::Barred(BarredReason::Restricted)),
        Err(DirectoryError {
            dc: "dc1".to_owned(),
            operation: "check password",
            reason: DirectoryErrorKind::Unreachable,
            ad_code: Some(0x51F),
            retry: RetrySafety::Safe,
        }),
    ]
}

#[tokio::test]
async fn a_refusal_without_proof_counts_and_looks_as_for_an_unknown_name() {
    for answer in refusals_without_proof() {
        let world = World::new();
        world.directory.answer_binds(Some(answer.clone()));
        let known = pages(&world, "register", "alice", &FORM).await;
        assert_eq!(known, pages(&world, "register", "zelda", &FORM).await, "{answer:?}");
    }
}

#[tokio::test]
async fn a_refusal_that_proves_the_password_lets_a_user_register() {
    for answer in PROOFS {
        let world = World::new();
        world.directory.answer_binds(Some(Ok(answer)));
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "register", "alice").await;
        let page = browser.post(STEP, &FORM).await;
        assert!(page.html.contains("answer-0"), "{answer:?}: {}", page.html);
    }
}

#[tokio::test]
async fn no_refusal_lets_staff_in_and_each_counts() {
    for answer in refusals_without_proof().into_iter().chain(PROOFS.map(Ok)) {
        let world = World::new();
        world.directory.answer_binds(Some(answer.clone()));
        let unknown = sign_in(&world, Site::Admin, "zelda", "Rita-0ld-Secret").await.unwrap_err();
        for _ in 0..5 {
            let error = sign_in(&world, Site::Admin, "root", "Rita-0ld-Secret").await.unwrap_err();
            assert_eq!(error, unknown, "{answer:?}");
        }
        let error = sign_in(&world, Site::Admin, "root", "Rita-0ld-Secret").await.unwrap_err();
        assert_eq!(error.code, ErrorCode::Locked, "{answer:?}");
    }
}

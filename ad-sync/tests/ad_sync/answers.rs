//! Tests each row of the table of answers with a controller that gives it.

use crate::connections::settings;
use crate::fake_controller::{
    Act, BIND, FakeController, LdapRequest, PERSON, element, honest, message, text,
};
use crate::hostile::directory;
use crate::ldaps::open;
use crate::people::{one, password};
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::directory_answer::{DIRECTORY_ANSWERS, DirectoryAnswer};
use passquorum_domain::ports::{BarredReason, DirectoryErrorKind, PasswordCheck};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

const GUESS: &str = "Old-Harbor-1";
const RESTRICTED: PasswordCheck = PasswordCheck::Barred(BarredReason::Restricted);
/// `None` is the server's own trouble.
const VERDICTS: [(&[u32], Option<PasswordCheck>); 8] = [
    (&[0x525, 0x52E, 0x2030, 32, 34, 49], Some(PasswordCheck::Wrong)),
    (&[0x532, 0x773], Some(PasswordCheck::RightButMustChange)),
    (&[0x530, 0x531], Some(PasswordCheck::RightButRestricted)),
    (&[0x775, 19], Some(PasswordCheck::Barred(BarredReason::Locked))),
    (&[0x533], Some(PasswordCheck::Barred(BarredReason::Disabled))),
    (&[0x701], Some(PasswordCheck::Barred(BarredReason::Expired))),
    (&[0x52F, 0x568, 0x569, 8, 13, 48, 50, 53], Some(RESTRICTED)),
    (&[0x45B, 0x51F, 0x54B, 0x5AA, 0x700, 0x200E, 0x200F, 51, 52, 80], None),
];

fn rows() -> Vec<(u32, Option<PasswordCheck>)> {
    let codes = DIRECTORY_ANSWERS.iter().flat_map(|answer| answer.codes);
    codes.map(|code| (*code, VERDICTS.iter().find(|(codes, _)| codes.contains(code)).unwrap().1)).collect()
}

/// Answers each bind with the LDAP result code or Win32 error that `code_for` returns.
async fn controller(code_for: impl Fn(&LdapRequest) -> u32 + Send + Sync + 'static) -> FakeController {
    FakeController::start(Vec::new(), move |request| {
        if request.operation != BIND {
            return vec![Act::Send(honest(request))];
        }
        let code = code_for(request);
        let (result, words) = match u8::try_from(code) {
            Ok(result) => (result, String::new()),
            Err(_) => (49, format!("80090308: LdapErr: AcceptSecurityContext error, data {code:x}, v3839")),
        };
        vec![Act::Send(message(request.id, element(BIND + 1, &[vec![10, 1, result], text(""), text(words)])))]
    })
    .await
}

#[tokio::test]
async fn each_answer_to_the_access_account_names_its_cause() {
    let healthy = FakeController::honest().await;
    for (code, verdict) in rows() {
        let refusing = controller(move |_| code).await;
        let error = directory(&[&refusing]).check_connection().await.unwrap_err();
        assert!(error.explanation().ends_with(DirectoryAnswer::find(code).unwrap().cause), "{error:?}");
        assert_eq!(error.reason == DirectoryErrorKind::BindRefused, verdict.is_some(), "{error:?}");
        assert_eq!(error.may_lock_account(), verdict == Some(PasswordCheck::Wrong), "{error:?}");
        if verdict.is_none() {
            assert_eq!(one(directory(&[&refusing, &healthy]).as_ref(), "alice").await.user.dc, healthy.dc());
        }
    }
}

#[tokio::test]
async fn a_guess_goes_to_the_next_controller_only_after_trouble() {
    let healthy = FakeController::honest().await;
    for (code, verdict) in rows().into_iter().chain([(0x999, Some(RESTRICTED))]) {
        let refusing =
            controller(move |bind| match (bind.has(PERSON.as_bytes()), bind.has(GUESS.as_bytes())) {
                (true, true) => code,
                (true, false) => 0x52E,
                (false, _) => 0,
            })
            .await;
        let directory = directory(&[&refusing, &healthy]);
        let alice = one(directory.as_ref(), "alice").await;
        let check = directory.check_password(&alice, &password(GUESS)).await;
        assert_eq!(check, Ok(verdict.unwrap_or(PasswordCheck::Right)), "{code:#x}");
    }
}

#[tokio::test]
async fn a_logon_limit_proves_a_password_only_if_a_wrong_one_is_refused_differently() {
    for (to_wrong, verdict, trials) in [(0x52E, PasswordCheck::RightButRestricted, 1), (0x531, RESTRICTED, 3)]
    {
        let wrong_binds = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&wrong_binds);
        let limiting =
            controller(move |bind| match (bind.has(PERSON.as_bytes()), bind.has(GUESS.as_bytes())) {
                (true, true) => 0x531,
                (true, false) => {
                    counter.fetch_add(1, Ordering::SeqCst);
                    to_wrong
                }
                (false, _) => 0,
            })
            .await;
        let directory = directory(&[&limiting]);
        let alice = one(directory.as_ref(), "alice").await;
        for _ in 0..3 {
            assert_eq!(directory.check_password(&alice, &password(GUESS)).await, Ok(verdict));
        }
        assert_eq!(wrong_binds.load(Ordering::SeqCst), trials);
    }
}

#[tokio::test]
async fn ppolicy_names_the_state_of_the_access_account() {
    const CONTROL: &str = "1.3.6.1.4.1.42.2.27.8.5.1";
    for (result, error, cause) in
        [(0_u8, 2_u8, "must be changed"), (49, 0, "has expired"), (49, 1, ": it is locked")]
    {
        let server = FakeController::start(Vec::new(), move |request| {
            if !request.has(CONTROL.as_bytes()) {
                return vec![Act::Send(honest(request))];
            }
            let response = element(BIND + 1, &[vec![10, 1, result], text(""), text("")]);
            let control = element(0x30, &[text(CONTROL), text([0x30, 3, 0x81, 1, error])]);
            vec![Act::Send(message(request.id, [response, element(0xa0, &[control])].concat()))]
        })
        .await;
        let settings =
            settings(DirectoryKind::Openldap, server.url(), server.ca_pem().to_owned(), "svc".to_owned());
        let refusal = open(&settings, GUESS).check_connection().await.unwrap_err();
        assert!(refusal.explanation().contains(cause) && !refusal.may_lock_account(), "{refusal}");
    }
}

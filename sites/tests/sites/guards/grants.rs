//! Every kind of grant against every event, for each person involved and at each entrance. Only a loss of trust ends a grant.
//!
//! A failure lists all wrong cells of this matrix.

mod erasure;
mod events;
mod rows;
mod scene;
mod sessions;
mod tokens;

use crate::size::sample;
use events::Event;
use passquorum_domain::authentication::grant::GrantKind;
use rows::{Approver, Entrance, Issuer, Row};
use scene::Scene;
use sessions::StaffEntrance::{Admin, Helpdesk, HelpdeskApi};
use tokens::TokenUse;

fn rows_of(kind: GrantKind) -> Vec<Row> {
    match kind {
        GrantKind::Run => vec![
            Row::Run(Entrance::Voter),
            Row::Run(Entrance::Dmz),
            Row::Run(Entrance::Api),
            Row::RunByPasscode,
            Row::ByToken(TokenUse::Run),
        ],
        GrantKind::Session => {
            vec![Row::Session(Admin), Row::Session(Helpdesk), Row::Session(HelpdeskApi), Row::Registration]
        }
        GrantKind::Verification => vec![Row::Verification(Helpdesk), Row::Verification(HelpdeskApi)],
        GrantKind::Call => vec![Row::Call(Helpdesk), Row::Call(HelpdeskApi), Row::CallersBrowser],
        GrantKind::Approval => vec![
            Row::Approval(Approver::Operator, Helpdesk),
            Row::Approval(Approver::Administrator, HelpdeskApi),
            Row::Approval(Approver::Manager, Helpdesk),
        ],
        GrantKind::Passcode => vec![
            Row::Passcode(Issuer::Operator, Entrance::Api),
            Row::Passcode(Issuer::ApprovedOperator, Entrance::Voter),
            Row::Passcode(Issuer::Administrator, Entrance::Dmz),
            Row::PasscodeAtSignIn,
            Row::ByToken(TokenUse::Passcode),
        ],
        GrantKind::Link => vec![Row::Link, Row::ByToken(TokenUse::Link)],
        GrantKind::Token => vec![Row::Token, Row::OlderToken, Row::ByToken(TokenUse::Token)],
    }
}

/// Plays the cells of these events, and reports all wrong ones together.
async fn check(events: &[Event], mut is_sampled: impl FnMut() -> bool) {
    let mut scene = Scene::new().await;
    let before_grant = scene.snapshot();
    let mut total = 0;
    let mut wrong = Vec::new();
    for row in GrantKind::ALL.into_iter().flat_map(rows_of) {
        scene.restore(&before_grant);
        let grant = row.grant(&scene).await;
        let after_grant = scene.snapshot();
        for person in row.people() {
            for event in events.iter().filter(|event| event.applies_to(row, person) && is_sampled()) {
                scene.restore(&after_grant);
                total += 1;
                let works = event.play(&scene, person, grant.clone()).await;
                if works == event.ends(row, person) {
                    let outcome = if works { "still works" } else { "has ended" };
                    wrong.push(format!("{row:?} | {person:?} | {event:?} | {outcome}"));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{} of {total} cells are wrong:\n{}", wrong.len(), wrong.join("\n"));
}

#[tokio::test]
async fn every_grant_works_if_nothing_happens() {
    check(&[Event::Nothing], || true).await;
}

#[tokio::test]
async fn a_loss_of_trust_ends_every_grant_that_rests_on_it() {
    check(&Event::LOSSES_OF_TRUST, sample(5)).await;
}

#[tokio::test]
async fn a_harmless_event_ends_no_grant() {
    check(&Event::HARMLESS, sample(7)).await;
}

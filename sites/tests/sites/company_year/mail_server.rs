//! Takes emails from the outbox in the realm's order, within the limits of Exchange Online.

use super::employee::Employee;
use crate::fakes::World;
use passquorum_domain::email::{EmailClaim, EmailDeliveryError, EmailMessage, EmailResult, QueuedEmail};
use passquorum_domain::ports::{Clock as _, Vault as _};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::RequestId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use uuid::Uuid;

pub(super) const MAX_PER_MINUTE: u32 = 30;
pub(super) const MAX_PER_DAY: u32 = 10_000;
const POLL_INTERVAL: Span = Span::seconds(20);
const CODE_LIFETIME: Span = Span::minutes(10);
const CODE_INTRODUCTION: &str = "Your code is ";

#[derive(Default)]
pub(super) struct MailServer {
    accepted_at: Vec<Timestamp>,
    pub(super) delivered: Vec<EmailMessage>,
    pub(super) received_codes: usize,
    /// The accounts that waited in vain.
    pub(super) expired_codes: Vec<String>,
}

pub(super) fn asks_for_passcode(email: &EmailMessage) -> bool {
    email.text.contains("/start/use-passcode\n")
}

pub(super) fn is_invitation(email: &EmailMessage) -> bool {
    asks_for_passcode(email) || email.text.contains("/start/register\n")
}

fn commit(world: &World, action: Action) {
    let at = world.clock.now();
    let request = RequestId::internal(at, Uuid::new_v4());
    let command = Command { request, at, actor: Actor::Realm, detail: None, action };
    world.consensus.commit(command).unwrap();
}

impl MailServer {
    fn has_room(&self, now: Timestamp) -> bool {
        [(MAX_PER_MINUTE, Span::minutes(1)), (MAX_PER_DAY, Span::days(1))].into_iter().all(
            |(limit, window)| {
                self.accepted_at.iter().rev().take_while(|at| now.since(**at) < window).count()
                    < limit as usize
            },
        )
    }

    fn send_due(&mut self, world: &World) {
        let now = world.clock.now();
        loop {
            let state = world.consensus.state();
            let Some(email) = state.next_email(now) else { return };
            let id = email.id;
            let claim = EmailClaim { term: 1, until: now.plus(email.next_retry_delay()) };
            commit(world, Action::ClaimMail { id, claim });
            if self.has_room(now) {
                let content =
                    world.vault.open(KeyPurpose::Mail, id.0.as_bytes(), email.content().unwrap()).unwrap();
                self.delivered.push(serde_json::from_slice(&content).unwrap());
                self.accepted_at.push(now);
                commit(world, Action::CloseMail { id, result: EmailResult::Sent });
            } else {
                commit(
                    world,
                    Action::PutOffMail { id, error: EmailDeliveryError::Deferred(421), prolonged: None },
                );
            }
        }
    }

    pub(super) fn send_all(&mut self, world: &World) {
        let is_waiting =
            |email: &QueuedEmail| email.content().is_some() && email.not_after > world.clock.now();
        while world.consensus.state().outbox().any(is_waiting) {
            self.send_due(world);
            world.clock.forward(POLL_INTERVAL);
        }
    }

    pub(super) fn wait_for_code(&mut self, world: &World, reader: &Employee) -> Option<String> {
        let expires = world.clock.now().plus(CODE_LIFETIME);
        while world.clock.now() < expires {
            self.send_due(world);
            let has_code =
                |email: &EmailMessage| reader.receives(email) && email.text.contains(CODE_INTRODUCTION);
            if let Some(index) = self.delivered.iter().position(has_code) {
                let email = self.delivered.remove(index);
                let line = email.text.lines().find(|line| line.contains(CODE_INTRODUCTION))?;
                self.received_codes += 1;
                return Some(line.chars().filter(char::is_ascii_digit).collect());
            }
            world.clock.forward(POLL_INTERVAL);
        }
        self.expired_codes.push(reader.account.clone());
        None
    }
}

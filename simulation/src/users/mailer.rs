//! The mail servers of a run. The seed decides whether they accept an email, refuse it for now, or accept it and lose the answer. After
//! the faults they accept every email. Users find their codes in their mailboxes.

use super::realm;
use crate::fact_log::{Fact, FactLog};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::Branding;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::email::{EmailDeliveryError, EmailMessage, EmailSettings, SmtpServer};
use passquorum_node::background::email::{
    DataSentFlag, EmailTransport, SendOutcome, SmtpAccount, TransientError,
};
use rand::RngExt as _;
use rand::rngs::SmallRng;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::sleep;

/// After this time a node gives up waiting for an answer.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) struct SimulatedMailer {
    ledger: Arc<FactLog>,
    /// Plants a bug: a refusal is reported as acceptance.
    loses: bool,
    inner: Mutex<SimulatedMailerState>,
}

struct SimulatedMailerState {
    rng: SmallRng,
    calm: bool,
    /// The delivered codes with their users, the oldest first.
    codes: Vec<(ObjectGuid, String)>,
}

/// The fate of one email at one server.
struct DeliveryFaults {
    after: Duration,
    is_taken: bool,
    is_answered: bool,
}

impl SimulatedMailer {
    #[must_use]
    pub(super) fn new(ledger: Arc<FactLog>, rng: SmallRng, loses: bool) -> Self {
        Self {
            ledger,
            loses,
            inner: Mutex::new(SimulatedMailerState { rng, calm: false, codes: Vec::new() }),
        }
    }

    /// From now on the servers accept every email and no answer is lost.
    pub(super) fn calm(&self) {
        self.inner().calm = true;
    }

    /// The delivered codes with their users, the oldest first.
    #[must_use]
    pub(super) fn codes(&self) -> Vec<(ObjectGuid, String)> {
        self.inner().codes.clone()
    }

    fn take(&self, email: &EmailMessage) {
        self.ledger.note(Fact::EmailDelivered(email.message_id.clone()));
        self.inner().codes.extend(realm::owner(email.to.as_str()).zip(code_in(email)));
    }

    fn draw(&self) -> DeliveryFaults {
        let mut inner = self.inner();
        let after = Duration::from_millis(inner.rng.random_range(1..150));
        let lot = if inner.calm { 9 } else { inner.rng.random_range(0..10) };
        DeliveryFaults { after, is_taken: lot > 1, is_answered: lot != 2 }
    }

    fn inner(&self) -> MutexGuard<'_, SimulatedMailerState> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The code in an email, if there is one. No other number in an email has as many digits.
pub(super) fn code_in(email: &EmailMessage) -> Option<String> {
    let mut numbers = email.text.split(|letter: char| !letter.is_ascii_digit());
    numbers.find(|number| number.len() == usize::from(realm::CODE_DIGITS)).map(str::to_owned)
}

#[async_methods]
impl EmailTransport for SimulatedMailer {
    async fn send(
        &self,
        server: &SmtpServer,
        _: Option<SmtpAccount<'_>>,
        _: &EmailSettings,
        _: &Branding,
        email: &EmailMessage,
        _: &DataSentFlag,
    ) -> SendOutcome {
        self.ledger.note(Fact::DeliveryAttempted(server.host.clone(), email.message_id.clone()));
        let DeliveryFaults { after, is_taken, is_answered } = self.draw();
        sleep(after).await;
        if !is_taken {
            return if self.loses {
                SendOutcome::Accepted
            } else {
                TransientError::new(EmailDeliveryError::Deferred(451), "it answered 451").into()
            };
        }
        self.take(email);
        if !is_answered {
            sleep(RESPONSE_TIMEOUT).await;
            return SendOutcome::NoResponse;
        }
        SendOutcome::Accepted
    }
}

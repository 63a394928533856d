//! The mail servers of a run. The seed decides whether they accept a mail, refuse it for now, or accept it and lose the answer. After
//! the faults they accept every mail. Users find their codes in their mailboxes.

use super::realm;
use crate::ledger::{Fact, Ledger};
use async_trait::async_trait;
use passquorum_domain::config::Looks;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::mail::{Mail, MailServer, MailSettings, MailTrouble};
use passquorum_node::background::mail::{Delivery, SendOutcome, SmtpAccount, TransientError, Transport};
use rand::Rng as _;
use rand::rngs::SmallRng;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::sleep;

/// After this time a node gives up waiting for an answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) struct Post {
    ledger: Arc<Ledger>,
    /// Plants a bug: a refusal is reported as acceptance.
    loses: bool,
    inner: Mutex<Inner>,
}

struct Inner {
    rng: SmallRng,
    calm: bool,
    /// The delivered codes with their users, the oldest first.
    codes: Vec<(ObjectGuid, String)>,
}

/// The fate of one mail at one server.
struct Fate {
    after: Duration,
    is_taken: bool,
    is_answered: bool,
}

impl Post {
    #[must_use]
    pub(super) fn new(ledger: Arc<Ledger>, rng: SmallRng, loses: bool) -> Self {
        Self { ledger, loses, inner: Mutex::new(Inner { rng, calm: false, codes: Vec::new() }) }
    }

    /// From now on the servers accept every mail and no answer is lost.
    pub(super) fn calm(&self) {
        self.inner().calm = true;
    }

    /// The delivered codes with their users, the oldest first.
    #[must_use]
    pub(super) fn codes(&self) -> Vec<(ObjectGuid, String)> {
        self.inner().codes.clone()
    }

    fn take(&self, mail: &Mail) {
        self.ledger.note(Fact::Delivered(mail.message_id.clone()));
        self.inner().codes.extend(realm::owner(mail.to.as_str()).zip(code_in(mail)));
    }

    fn draw(&self) -> Fate {
        let mut inner = self.inner();
        let after = Duration::from_millis(inner.rng.gen_range(1..150));
        let lot = if inner.calm { 9 } else { inner.rng.gen_range(0..10) };
        Fate { after, is_taken: lot > 1, is_answered: lot != 2 }
    }

    fn inner(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The code in a mail, if there is one. No other number in a mail has as many digits.
pub(super) fn code_in(mail: &Mail) -> Option<String> {
    let mut numbers = mail.text.split(|letter: char| !letter.is_ascii_digit());
    numbers.find(|number| number.len() == usize::from(realm::DIGITS)).map(str::to_owned)
}

#[async_trait]
impl Transport for Post {
    async fn send(
        &self,
        server: &MailServer,
        _: Option<SmtpAccount<'_>>,
        _: &MailSettings,
        _: &Looks,
        mail: &Mail,
        _: &Delivery,
    ) -> SendOutcome {
        self.ledger.note(Fact::Offered(server.host.clone(), mail.message_id.clone()));
        let Fate { after, is_taken, is_answered } = self.draw();
        sleep(after).await;
        if !is_taken {
            return if self.loses {
                SendOutcome::Taken
            } else {
                TransientError::new(MailTrouble::PutOff(451), "it answered 451").into()
            };
        }
        self.take(mail);
        if !is_answered {
            sleep(ANSWER_TIMEOUT).await;
            return SendOutcome::Unanswered;
        }
        SendOutcome::Taken
    }
}

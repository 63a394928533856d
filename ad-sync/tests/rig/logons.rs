//! Runs each task on an account in each state, and compares the result that pages report with a bind by OpenLDAP's own client.

use crate::connections::PLAIN;
use crate::people::{one, password};
use passquorum_domain::directory::{AccountStatus, UserRef};
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, ResetOptions};
use std::process::Output;

/// The conformance suite does not change this user.
const ACCOUNT: &str = "grace";
const UNLOCKING: ResetOptions = ResetOptions { unlock: true, must_change: false };

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Logon {
    Accepted,
    MustChange,
    Refused,
}

impl Logon {
    pub(crate) fn from_output(output: &Output) -> Self {
        let errors = String::from_utf8_lossy(&output.stderr);
        if ["data 773", "Password must be changed", "Password expired"]
            .iter()
            .any(|text| errors.contains(text))
        {
            return Self::MustChange;
        }
        match output.status.code() {
            Some(0) => Self::Accepted,
            Some(19 | 49 | 53) => Self::Refused,
            other => panic!("{other:?}: {errors}"),
        }
    }

    fn from_status(status: AccountStatus) -> Self {
        if status.locked || status.disabled || status.expired {
            Self::Refused
        } else if status.must_change_password {
            Self::MustChange
        } else {
            Self::Accepted
        }
    }
}

/// A real server, reached without the product.
pub(crate) trait LogonServer {
    async fn logon(&self, account: &str, password: &str) -> Logon;

    async fn set_attribute(&self, account: &str, attribute: &str, value: &str);

    async fn wait_for_replication(&self, _account: &str) {}
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Situation {
    Ordinary,
    /// An ordinary account on a server that never demands a change.
    NoForcedChange,
    Locked,
    /// Locked at a read-only server, where no unlock arrives.
    LockedAtConsumer,
    Disabled {
        attribute: &'static str,
        value: &'static str,
    },
    ExpiredAccount {
        attribute: &'static str,
        past: &'static str,
        future: &'static str,
    },
    ExpiredPassword {
        attribute: &'static str,
    },
}

impl Situation {
    fn is_shown_by(self, status: AccountStatus) -> bool {
        match self {
            Self::Ordinary | Self::NoForcedChange => true,
            Self::Locked | Self::LockedAtConsumer => status.locked,
            Self::Disabled { .. } => status.disabled,
            Self::ExpiredAccount { .. } => status.expired,
            Self::ExpiredPassword { .. } => status.must_change_password,
        }
    }

    /// The only reason for which a task may be refused.
    fn refusal(self) -> Option<DirectoryErrorKind> {
        match self {
            Self::Ordinary | Self::ExpiredPassword { .. } => None,
            Self::NoForcedChange => Some(DirectoryErrorKind::NeverDemanded),
            Self::Locked | Self::LockedAtConsumer => Some(DirectoryErrorKind::AccountLocked),
            Self::Disabled { .. } => Some(DirectoryErrorKind::AccountDisabled),
            Self::ExpiredAccount { .. } => Some(DirectoryErrorKind::AccountExpired),
        }
    }

    /// Whether a task that the server accepts has its whole effect.
    fn allows(self, task: Task) -> bool {
        match self {
            Self::NoForcedChange => !task.expected_state().must_change,
            Self::LockedAtConsumer => task != Task::Unlock,
            _ => true,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Task {
    Unlock,
    Enable,
    ForceChange,
    Change,
    Reset(ResetOptions),
}

impl Task {
    const ALL: [Self; 7] = [
        Self::Unlock,
        Self::Enable,
        Self::ForceChange,
        Self::Change,
        Self::Reset(PLAIN),
        Self::Reset(UNLOCKING),
        Self::Reset(ResetOptions { unlock: true, must_change: true }),
    ];

    fn expected_state(self) -> ExpectedState {
        let nothing = ExpectedState::default();
        match self {
            Self::Unlock => ExpectedState { unlocked: true, ..nothing },
            Self::Enable => ExpectedState { enabled: true, ..nothing },
            Self::ForceChange => ExpectedState { must_change: true, ..nothing },
            Self::Change => ExpectedState { new_password: true, ..nothing },
            Self::Reset(ResetOptions { unlock, must_change }) => {
                ExpectedState { new_password: true, unlocked: unlock, must_change, ..nothing }
            }
        }
    }
}

struct TestAccount<'a, S> {
    server: &'a S,
    directory: &'a dyn Directory,
    user: UserRef,
    /// How many passwords the directory has reported as set.
    generation: u32,
}

fn nth_password(generation: u32) -> String {
    format!("Qx7-Zulu-Kiwi-{generation}")
}

impl<S: LogonServer> TestAccount<'_, S> {
    async fn run(&mut self, task: Task) -> Result<(), DirectoryError> {
        let old = password(&nth_password(self.generation));
        let new = password(&nth_password(self.generation + 1));
        let outcome = match task {
            Task::Unlock => self.directory.unlock(&self.user).await,
            Task::Enable => self.directory.enable(&self.user).await,
            Task::ForceChange => self.directory.set_must_change(&self.user).await,
            Task::Change => self.directory.change_password(&self.user, &old, &new).await,
            Task::Reset(options) => self.directory.reset_password(&self.user, &new, options).await,
        };
        self.generation += u32::from(outcome.is_ok() && task.expected_state().new_password);
        self.server.wait_for_replication(ACCOUNT).await;
        outcome
    }

    async fn logon(&self) -> Logon {
        self.server.logon(ACCOUNT, &nth_password(self.generation)).await
    }

    async fn is_in(&self, situation: Situation) -> bool {
        situation.is_shown_by(self.directory.read_user(&self.user).await.unwrap().status)
    }

    async fn enter(&self, situation: Situation) {
        if self.is_in(situation).await {
            return;
        }
        match situation {
            Situation::Ordinary | Situation::NoForcedChange => {}
            Situation::Locked | Situation::LockedAtConsumer => {
                for _ in 0..5 {
                    assert_eq!(self.server.logon(ACCOUNT, "Not-It-1").await, Logon::Refused);
                }
            }
            Situation::Disabled { attribute, value }
            | Situation::ExpiredAccount { attribute, past: value, .. } => {
                self.server.set_attribute(ACCOUNT, attribute, value).await;
            }
            Situation::ExpiredPassword { attribute } => {
                self.server.set_attribute(ACCOUNT, attribute, "20200101000000Z").await;
            }
        }
        self.server.wait_for_replication(ACCOUNT).await;
        assert!(self.is_in(situation).await, "the directory does not show {situation:?}");
    }

    async fn compare(&mut self, situation: Situation, task: Task) {
        let outcome = self.run(task).await;
        let expected = task.expected_state();
        let state = self.directory.logon_state(&self.user, expected).await.unwrap();
        let case = format!("{task:?} in {situation:?}: {outcome:?}, {state:?}");
        assert_eq!(self.logon().await, Logon::from_status(state.status), "{case}");
        match outcome {
            Ok(()) => assert_eq!(state.confirms(expected), situation.allows(task), "{case}"),
            Err(error) => assert_eq!(Some(error.reason), situation.refusal(), "{case}"),
        }
        if matches!(situation, Situation::Disabled { .. }) {
            assert_eq!(state.status.disabled, task != Task::Enable, "{case}");
        }
    }

    /// A barred account refuses every password, so only now does a bind show which one it has.
    async fn leave(&mut self, situation: Situation) {
        if let Situation::ExpiredAccount { attribute, future, .. } = situation {
            self.server.set_attribute(ACCOUNT, attribute, future).await;
        }
        self.run(Task::Enable).await.unwrap();
        assert_ne!(self.logon().await, Logon::Refused, "after {situation:?}");
    }
}

pub(crate) async fn results_agree_with_binds(
    server: &impl LogonServer,
    directory: &dyn Directory,
    situations: &[Situation],
) {
    let user = one(directory, ACCOUNT).await.user;
    let mut account = TestAccount { server, directory, user, generation: 0 };
    for &situation in situations {
        account.run(Task::Reset(UNLOCKING)).await.unwrap();
        for task in Task::ALL {
            account.enter(situation).await;
            account.compare(situation, task).await;
        }
        account.leave(situation).await;
    }
}

//! The simulated users, and the secrets that each of them knows. A user may have several browsers.

use super::realm;
use crate::directory::SimulatedController;
use passquorum_domain::directory::{NameError, ObjectGuid, implicit_upn};
use rand::RngExt as _;
use rand::rngs::SmallRng;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Answers by question.
pub(super) type AnswersByQuestion = BTreeMap<String, String>;

/// A user: an object of the directory and its present name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct SimulatedUser {
    pub(super) guid: ObjectGuid,
    pub(super) account: String,
    /// The sets of answers that the user may have registered. The likeliest one is last.
    pub(super) answers: Vec<AnswersByQuestion>,
}

/// All users.
pub(super) struct UserPool {
    controller: Arc<SimulatedController>,
    people: Mutex<Vec<SimulatedUser>>,
    /// All objects that ever existed.
    ever: Mutex<Vec<ObjectGuid>>,
    /// All passcodes that the operator has read out, the oldest first.
    passcodes: Mutex<Vec<(ObjectGuid, String)>>,
}

impl UserPool {
    /// All users of the domain except the operator, whose name and account never change.
    #[must_use]
    pub(super) fn of(controller: Arc<SimulatedController>) -> Self {
        let mut people: Vec<_> = controller.with(|domain| {
            domain
                .users
                .iter()
                .filter(|user| user.record.account != realm::OPERATOR_ACCOUNT)
                .map(|user| SimulatedUser {
                    guid: user.record.user.guid,
                    account: user.record.account.clone(),
                    answers: Vec::new(),
                })
                .collect()
        });
        people.sort_by(|left, right| left.account.cmp(&right.account));
        let ever = people.iter().map(|person| person.guid).collect();
        Self { controller, people: Mutex::new(people), ever: Mutex::new(ever), passcodes: Mutex::default() }
    }

    /// All objects that ever existed.
    pub(super) fn ever(&self) -> Vec<ObjectGuid> {
        self.ever.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn all(&self) -> Vec<SimulatedUser> {
        self.lock().clone()
    }

    /// Any user except the first, whom only attackers use.
    pub(super) fn anybody(&self, rng: &mut SmallRng) -> Option<SimulatedUser> {
        let people = self.lock();
        let number = rng.random_range(1..people.len().max(2));
        people.get(number).cloned()
    }

    /// Takes a user out of the pool, so that nothing else chooses them.
    pub(super) fn reserve(&self) -> Option<SimulatedUser> {
        self.lock().pop()
    }

    /// The victim of an attack: the first user, any other one, or an unknown name.
    pub(super) fn victim(&self, rng: &mut SmallRng) -> Option<SimulatedUser> {
        match rng.random_range(0..4) {
            0 | 1 => self.lock().first().cloned(),
            2 => self.anybody(rng),
            _ => {
                let account = format!("stranger-{}", rng.random_range(0..30));
                Some(SimulatedUser { guid: ObjectGuid([0; 16]), account, answers: Vec::new() })
            }
        }
    }

    /// The present data of a user.
    pub(super) fn again(&self, guid: ObjectGuid) -> Option<SimulatedUser> {
        self.lock().iter().find(|person| person.guid == guid).cloned()
    }

    /// Adds answers that a user tried to register.
    pub(super) fn learns(&self, guid: ObjectGuid, answers: AnswersByQuestion) {
        if let Some(person) = self.lock().iter_mut().find(|person| person.guid == guid) {
            person.answers.push(answers);
        }
    }

    /// Makes the previous set of answers the likeliest one, because the last one was wrong.
    pub(super) fn doubts(&self, guid: ObjectGuid) {
        if let Some(person) = self.lock().iter_mut().find(|person| person.guid == guid) {
            let turn = 1.min(person.answers.len());
            person.answers.rotate_right(turn);
        }
    }

    /// The user's present password, from the directory.
    pub(super) fn password(&self, guid: ObjectGuid) -> Option<String> {
        self.controller.with(|domain| Some(domain.user(guid).ok()?.password.clone()))
    }

    pub(super) fn operators_password(&self) -> Option<String> {
        self.controller.with(|domain| Some(domain.user_named(realm::OPERATOR_ACCOUNT)?.password.clone()))
    }

    /// Adds a passcode that the operator read out to a user.
    pub(super) fn hears(&self, guid: ObjectGuid, passcode: String) {
        self.passcodes.lock().unwrap_or_else(PoisonError::into_inner).push((guid, passcode));
    }

    /// All passcodes that the operator has read out, the oldest first.
    pub(super) fn passcodes(&self) -> Vec<(ObjectGuid, String)> {
        self.passcodes.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Swaps the names of two users.
    pub(super) fn swap_names(&self, rng: &mut SmallRng) {
        let mut people = self.lock();
        let one = rng.random_range(0..people.len());
        let other = rng.random_range(0..people.len());
        let (Some(first), Some(second)) = (people.get(one).cloned(), people.get(other).cloned()) else {
            return;
        };
        self.controller.with(|domain| {
            for (guid, name) in [(first.guid, &second.account), (second.guid, &first.account)] {
                if let Ok((user, _)) = domain.user_mut(guid) {
                    user.record.account.clone_from(name);
                    user.record.display_name.clone_from(name);
                    user.record.upn = implicit_upn(name, &user.record.dn);
                }
            }
        });
        for (guid, name) in [(first.guid, second.account), (second.guid, first.account)] {
            if let Some(person) = people.iter_mut().find(|person| person.guid == guid) {
                person.account = name;
            }
        }
    }

    /// Adds a user who never visits the sites.
    pub(super) fn hire(&self, account: &str, rng: &mut SmallRng) -> Result<ObjectGuid, NameError> {
        let guid = self.controller.with(|domain| realm::add(domain, account, rng))?;
        self.ever.lock().unwrap_or_else(PoisonError::into_inner).push(guid);
        Ok(guid)
    }

    /// Deletes a user and creates another one with the same name.
    pub(super) fn replace(&self, rng: &mut SmallRng) -> Result<(), NameError> {
        let mut people = self.lock();
        let number = rng.random_range(0..people.len());
        let Some(person) = people.get_mut(number) else { return Ok(()) };
        person.answers.clear();
        person.guid = self.controller.with(|domain| {
            domain.remove_user(person.guid);
            realm::add(domain, &person.account, rng)
        })?;
        self.ever.lock().unwrap_or_else(PoisonError::into_inner).push(person.guid);
        Ok(())
    }

    fn lock(&self) -> MutexGuard<'_, Vec<SimulatedUser>> {
        self.people.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

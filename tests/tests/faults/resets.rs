//! A load of real resets. Each is by a new user who has just registered, so no later one hides a lost password.

use crate::servers::TIMEOUT;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::ldap::{BASE, LdapServer};
use passquorum_tests::rig::visitor::Visitor;
use passquorum_tests::wait;
use reqwest::Client;
use reqwest::redirect::Policy;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use tokio::sync::{Mutex, RwLock, RwLockWriteGuard};
use tokio::task::JoinSet;

const CONCURRENT_USERS: usize = 3;
const ANSWERS: [&str; 2] = ["Quince Lane", "Biscuit"];
const FIRST_PASSWORD: &str = "Planted-First-Passw0rd";

/// A reset that a site has acknowledged.
pub(crate) struct Reset {
    user: String,
    password: String,
}

#[derive(Default)]
pub(crate) struct Outcomes {
    pub(crate) resets: Vec<Reset>,
    pub(crate) failures: Vec<String>,
}

struct LoadState {
    directory: Arc<LdapServer>,
    sites: Vec<String>,
    next_user: AtomicUsize,
    /// Each user holds it for reading, from the first request to the last.
    gate: RwLock<()>,
    outcomes: Mutex<Outcomes>,
}

pub(crate) struct ResetLoad {
    state: Arc<LoadState>,
    workers: JoinSet<()>,
}

impl ResetLoad {
    /// Returns once resets succeed. Of several sites, a user takes one that is ready.
    pub(crate) async fn start(directory: &Arc<LdapServer>, sites: Vec<String>) -> Self {
        let state = Arc::new(LoadState {
            directory: Arc::clone(directory),
            sites,
            next_user: AtomicUsize::new(0),
            gate: RwLock::new(()),
            outcomes: Mutex::default(),
        });
        let mut workers = JoinSet::new();
        for _ in 0..CONCURRENT_USERS {
            workers.spawn(Arc::clone(&state).work());
        }
        let load = Self { state, workers };
        load.await_resets().await;
        load
    }

    /// Waits for more resets than can be under way now.
    pub(crate) async fn await_resets(&self) {
        let outcomes = &self.state.outcomes;
        let goal = outcomes.lock().await.resets.len() + CONCURRENT_USERS + 1;
        let probe = || async { (outcomes.lock().await.resets.len() >= goal).then_some(()) };
        let result = wait::until("resets succeed", TIMEOUT, probe).await;
        assert!(
            result.is_ok(),
            "resets have stopped; last failure: {:?}",
            outcomes.lock().await.failures.last()
        );
    }

    /// Lets the present users finish, and returns the failures so far.
    pub(crate) async fn take_failures(&self) -> Vec<String> {
        let _pause = self.pause().await;
        std::mem::take(&mut self.state.outcomes.lock().await.failures)
    }

    /// Lets the present users finish, and holds the next ones back.
    pub(crate) async fn pause(&self) -> RwLockWriteGuard<'_, ()> {
        self.state.gate.write().await
    }

    /// Checks that every acknowledged password works, and that each site still takes the first user's answers.
    pub(crate) async fn finish(mut self) -> Outcomes {
        let _pause = self.state.gate.write().await;
        assert!(self.workers.try_join_next().is_none(), "a worker has panicked");
        self.workers.shutdown().await;
        let outcomes = std::mem::take(&mut *self.state.outcomes.lock().await);
        for reset in &outcomes.resets {
            self.state.check_password(reset).await;
        }
        for site in &self.state.sites {
            let reset = reset_password(site, &outcomes.resets[0].user).await;
            self.state.check_password(&reset).await;
        }
        outcomes
    }
}

impl LoadState {
    async fn work(self: Arc<Self>) {
        loop {
            let number = self.next_user.fetch_add(1, Ordering::Relaxed);
            let user = self.create_user(number).await;
            let _pass = self.gate.read().await;
            let site = self.choose_site(number).await;
            // A visitor panics at a failed request, which ends only this task.
            let visit = tokio::spawn(async move {
                Visitor::with_client(new_client()).register(&site, &user, FIRST_PASSWORD, ANSWERS).await;
                reset_password(&site, &user).await
            });
            match visit.await {
                Ok(reset) => self.outcomes.lock().await.resets.push(reset),
                Err(error) => self.outcomes.lock().await.failures.push(error.to_string()),
            }
        }
    }

    async fn create_user(&self, number: usize) -> String {
        let user = format!("user{number}");
        let ldif = format!(
            "dn: uid={user},ou=People,{BASE}\nchangetype: add\nobjectClass: inetOrgPerson\nuid: {user}\n\
             cn: {user}\nsn: Example\nuserPassword: {FIRST_PASSWORD}\n"
        );
        self.directory.modify(&ldif).await.unwrap();
        user
    }

    async fn choose_site(&self, turn: usize) -> String {
        if let [only] = self.sites.as_slice() {
            return only.clone();
        }
        let client = new_client();
        let probe = || async {
            for offset in 0..self.sites.len() {
                let site = &self.sites[(turn + offset) % self.sites.len()];
                let answer = client.get(format!("{site}/ready")).send().await;
                if answer.is_ok_and(|answer| answer.status().is_success()) {
                    return Some(site.clone());
                }
            }
            None
        };
        wait::until("a site is ready", TIMEOUT, probe).await.unwrap()
    }

    async fn check_password(&self, reset: &Reset) {
        let works = self.directory.bind_works(&reset.user, &reset.password).await.unwrap();
        assert!(works, "the acknowledged password of {} does not work", reset.user);
    }
}

fn new_client() -> Client {
    let builder = https::builder(Trust::Anyone).unwrap().no_proxy();
    builder.cookie_store(true).redirect(Policy::none()).timeout(TIMEOUT).build().unwrap()
}

async fn reset_password(site: &str, user: &str) -> Reset {
    let password = format!("Planted-{}-Kettle", rand::random::<u32>());
    let mut visitor = Visitor::with_client(new_client());
    visitor.identify(site, "forgot-password", user).await;
    assert_shows(&visitor, "answer-0");
    visitor.answer(site, ANSWERS).await;
    assert_shows(&visitor, "Choose a new password");
    visitor.step(site, &[("new", &password), ("confirm", &password)]).await;
    assert_shows(&visitor, "Your password has been changed");
    Reset { user: user.to_owned(), password }
}

fn assert_shows(visitor: &Visitor, words: &str) {
    let page = visitor.page();
    assert!(
        page.contains(words),
        "no {words:?} in {}",
        page.split_once("<main").map_or(page, |(_, main)| main)
    );
}

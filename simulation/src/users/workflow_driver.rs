//! Takes a user through a workflow: fills in each form as this user would, and may repeat a form whose answer was lost. The ledger
//! records the requests and the answers.

mod codes;
mod end_run;

use super::browser::{BrowserResponse, SimulatedBrowser};
use super::form::{ParsedForm, ParsedPage};
use super::user_pool::{AnswersByQuestion, SimulatedUser};
use super::{UserWorkloadContext, realm};
use crate::fact_log::{Fact, RequestedChange, RunNumber, UserOutcome};
use crate::trace::TraceEventKind;
use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use std::collections::BTreeMap;
use std::sync::Arc;

const PROFILE_HEADING: &str = "Choose your security questions";
const QUESTIONS_HEADING: &str = "Answer your security questions";
const PASSWORD_HEADING: &str = "Enter your password";
const NEW_PASSWORD_HEADING: &str = "Choose a new password";
const DONE_HEADINGS: [&str; 3] = [
    "Your password has been changed",
    "Your account has been unlocked",
    "Your security questions have been saved",
];
const UNKNOWN_HEADING: &str = "We do not know the outcome";

/// The behaviour of a user or attacker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum UserBehaviour {
    /// Types the right secrets, nearly always.
    Honest,
    /// Guesses the secrets.
    Guessing,
    /// Requests as many codes by email as possible and types none.
    Flooding,
    /// Types the newest code from the mailbox, but much later.
    Late,
}

/// A sent form with the cookies of that moment, to replay it later.
pub(super) struct RecordedForm {
    form: ParsedForm,
    cookies: BTreeMap<String, String>,
    wish: RequestedChange,
}

pub(super) struct WorkflowDriver {
    people: Arc<UserWorkloadContext>,
    browser: SimulatedBrowser,
    person: SimulatedUser,
    manner: UserBehaviour,
    pub(super) run: RunNumber,
    /// The number of the user's codes that arrived before this run requested one.
    old_codes: usize,
    /// An unlock has no page of its own, so the proof requests it.
    is_unlock: bool,
    /// The last form that requested a change.
    pub(super) kept: Option<RecordedForm>,
}

impl WorkflowDriver {
    #[must_use]
    pub(super) fn new(
        people: &Arc<UserWorkloadContext>,
        mut browser: SimulatedBrowser,
        person: SimulatedUser,
        manner: UserBehaviour,
    ) -> Self {
        let run = people.next_run();
        browser.run = run;
        Self {
            people: Arc::clone(people),
            browser,
            person,
            manner,
            run,
            old_codes: 0,
            is_unlock: false,
            kept: None,
        }
    }

    /// Goes through a task, but sends at most this many forms.
    pub(super) async fn through(&mut self, task: &str, max_steps: u32) {
        self.log(|walk| format!("{task} as {} {:?}", walk.person.account, walk.manner));
        self.is_unlock = task == "unlock-account";
        let start = format!("/self-service/start/{task}");
        let Some(mut page) = self.browser.get(&start).await.map(|reply| reply.page) else { return };
        for _ in 0..max_steps {
            let Some(mut form) = page.form() else { break };
            if self.leaves(&page, &form) {
                self.leave(form).await;
                return;
            }
            let next = match codes::expected_input(&page) {
                Some(prompt) => self.prove(prompt, form).await,
                None => {
                    let wish = self.fill(&page, &mut form);
                    self.submit(&form, wish).await
                }
            };
            match next {
                Some(next) => page = next,
                None => break,
            }
        }
        self.log(|_| format!("ends at {:?} {:?}", page.heading(), page.code()));
    }

    /// Replays a form with its old cookies, but with a different new password.
    pub(super) async fn replay(&mut self, kept: RecordedForm) {
        self.log(|_| "replays a form".to_owned());
        let RecordedForm { mut form, cookies, mut wish } = kept;
        self.browser.cookies = cookies;
        if form.has("new") {
            wish = self.choose_password(&mut form);
        }
        self.submit_action(&form, wish).await;
    }

    fn log(&self, what: impl FnOnce(&Self) -> String) {
        self.people.stage.surroundings.trace.record(TraceEventKind::Client(1000 + self.run, what(self)));
    }

    fn note(&self, fact: Fact) {
        self.people.ledger.note(fact);
    }

    /// Fills in a form. Returns the change that it requests, if any.
    fn fill(&mut self, page: &ParsedPage, form: &mut ParsedForm) -> Option<RequestedChange> {
        if form.has("name") {
            form.fill("name", &self.person.account.clone());
            return None;
        }
        match page.heading() {
            PROFILE_HEADING => Some(self.fill_profile(form)),
            QUESTIONS_HEADING => {
                self.fill_answers(form);
                self.is_unlock.then_some(RequestedChange::Unlock)
            }
            PASSWORD_HEADING => {
                let password = self.present_password();
                form.fill("password", &password);
                None
            }
            NEW_PASSWORD_HEADING => {
                if form.has("current") {
                    let password = self.present_password();
                    form.fill("current", &password);
                }
                Some(self.choose_password(form))
            }
            _ => None,
        }
    }

    fn choose_password(&mut self, form: &mut ParsedForm) -> RequestedChange {
        let people = &self.people;
        let user = self.person.guid;
        let earlier =
            people.sites.keys.subject(user).ok().and_then(|subject| people.ledger.remembered(user, subject));
        let earlier = earlier.filter(|_| self.browser.rng.random());
        self.type_password(form, earlier)
    }

    /// Types this password, or one that nobody has had.
    fn type_password(&mut self, form: &mut ParsedForm, password: Option<String>) -> RequestedChange {
        let new = password.unwrap_or_else(|| realm::password(&mut self.browser.rng));
        form.fill("new", &new);
        form.fill("confirm", &new);
        RequestedChange::Password(new)
    }

    fn knows(&mut self) -> bool {
        self.manner == UserBehaviour::Honest && self.browser.rng.random_bool(0.9)
    }

    fn present_password(&mut self) -> String {
        match self.people.persons.password(self.person.guid).filter(|_| self.knows()) {
            Some(password) => {
                self.note(Fact::Proved(self.run, self.person.guid));
                password
            }
            None => realm::password(&mut self.browser.rng),
        }
    }

    /// Types the user's answers, or wrong ones.
    fn fill_answers(&mut self, form: &mut ParsedForm) {
        let knows = self.knows();
        let sets =
            self.people.persons.again(self.person.guid).map(|person| person.answers).unwrap_or_default();
        let known = sets.last().filter(|_| knows).cloned().unwrap_or_default();
        for field in form.fields.iter_mut().filter(|field| field.name.starts_with("answer-")) {
            let answer = known.get(&field.label).cloned();
            field.value = answer.unwrap_or_else(|| realm::answer(&mut self.browser.rng));
        }
        let typed = form.fields.iter().filter(|field| field.name.starts_with("answer-"));
        let is_all_of =
            |set: &AnswersByQuestion| typed.clone().all(|field| set.get(&field.label) == Some(&field.value));
        if sets.iter().any(is_all_of) {
            self.note(Fact::Proved(self.run, self.person.guid));
        }
    }

    fn fill_profile(&mut self, form: &mut ParsedForm) -> RequestedChange {
        let mut answers = AnswersByQuestion::new();
        let mut question = String::new();
        for field in &mut form.fields {
            if let Some((value, text)) = field.options.choose(&mut self.browser.rng) {
                (field.value, question) = (value.clone(), text.clone());
            } else if field.name.starts_with("question-") {
                question = format!("Where did I hide number {}?", self.browser.rng.random::<u16>());
                field.value.clone_from(&question);
            } else if field.name.starts_with("answer-") {
                let prompt = if field.label == "Your answer" { &question } else { &field.label };
                field.value = realm::answer(&mut self.browser.rng);
                answers.insert(prompt.clone(), field.value.clone());
            }
        }
        self.people.persons.learns(self.person.guid, answers);
        RequestedChange::Profile
    }

    async fn submit(&mut self, form: &ParsedForm, wish: Option<RequestedChange>) -> Option<ParsedPage> {
        let page = match wish {
            Some(wish) => self.submit_action(form, wish).await,
            None => self.browser.post(form).await.map(|reply| reply.page),
        }?;
        if page.heading() == QUESTIONS_HEADING && page.status == 422 {
            self.people.persons.doubts(self.person.guid);
        }
        Some(page)
    }

    /// Sends a form that requests a change. Without an answer it may send the same form once more.
    async fn submit_action(&mut self, form: &ParsedForm, wish: RequestedChange) -> Option<ParsedPage> {
        let form_sent = form.clone();
        let cookies = self.browser.cookies.clone();
        self.kept = Some(RecordedForm { form: form_sent, cookies, wish: wish.clone() });
        let again = self.browser.rng.random_bool(0.7);
        for _ in 0..=u32::from(again) {
            self.note(Fact::ChangeRequested(self.run, wish.clone()));
            let reply = self.browser.post(form).await;
            let outcome = reply.as_ref().map_or(UserOutcome::Nothing, user_outcome);
            self.log(|_| format!("asks for {wish:?} and is told {outcome:?}"));
            self.note(Fact::OutcomeReported(self.run, wish.clone(), outcome));
            if let Some(reply) = reply {
                if let (Some(response), RequestedChange::Password(new)) = (reply.page.response(), wish) {
                    self.note(Fact::Responded(self.run, new, response));
                }
                return Some(reply.page);
            }
        }
        None
    }
}

/// The outcome that a page reports.
fn user_outcome(reply: &BrowserResponse) -> UserOutcome {
    let page = &reply.page;
    let code = page.code().unwrap_or("");
    if DONE_HEADINGS.contains(&page.heading()) || page.response().is_some() {
        UserOutcome::Done
    } else if page.heading() == UNKNOWN_HEADING || code == "UNKNOWN-OUTCOME" {
        UserOutcome::Unknown
    } else if reply.redirected {
        UserOutcome::Nothing
    } else if code.is_empty() {
        UserOutcome::Failed(format!("{} {:?}", page.status, page.heading()))
    } else {
        UserOutcome::Failed(code.to_owned())
    }
}

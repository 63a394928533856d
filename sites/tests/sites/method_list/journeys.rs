//! Whole journeys from the start page to the last, with every recommendation on: how many pages and words they take.
//!
//! Every built-in task runs with each preset, at work, at home and at the logon screen. A page that asks for nothing fails.

use super::from_home::{HOME, recommended_for};
use super::*;
use crate::browser::{ANSWERS, fields_in};
use crate::daily_tasks::send_all;
use crate::factors::{SITE, shown};
use crate::perimeter::Wire;
use crate::size::sample;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::Clock as _;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp::TotpKey;
use passquorum_sites_engine::self_service::tasks::TASK_SLUGS;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Place {
    Work,
    Home,
    LogonScreen,
}

/// What an employee registers, and then prefers.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Habit {
    AppAndCodes,
    AppAndAddress,
    Passkey,
}

/// Gives each page what it asks for, in whatever order the pages come.
struct Employee {
    world: World,
    habit: Habit,
    key: Option<TotpKey>,
    codes: Vec<String>,
    has_passkey: bool,
    has_address: bool,
    passcode: String,
    has_used_app: bool,
}

fn device() -> SoftwareAuthenticator {
    SoftwareAuthenticator { seed: [1; 32], origin: SITE.to_owned(), counter: 0 }
}

/// The words that a browser shows before anything is unfolded.
fn visible_words(page: &Page) -> Vec<&str> {
    let (mut words, mut hiding) = (Vec::new(), Vec::new());
    for piece in between(page, "<main", "</main>").split('<').skip(1) {
        let (tag, text) = piece.split_once('>').unwrap();
        let name = tag.split(' ').next().unwrap();
        let is_hidden = tag.contains(" hidden") && !tag.contains("data-script-only") && name != "input";
        if name.strip_prefix('/') == hiding.last().copied() && name.starts_with('/') {
            hiding.pop();
        } else if is_hidden || name == "noscript" || hiding.last() == Some(&name) {
            hiding.push(name);
        } else if name == "/summary" && hiding.is_empty() {
            hiding.push("details");
        }
        if hiding.is_empty() {
            words.extend(
                text.split_whitespace()
                    .filter(|word| word.contains(char::is_alphanumeric) && !word.starts_with("&#")),
            );
        }
    }
    words
}

fn has_field(page: &Page, name: &str) -> bool {
    page.html.contains(&format!(" name=\"{name}\""))
}

fn is_method_list(page: &Page) -> bool {
    page.heading() == METHODS
}

fn asks_for_something(page: &Page, task: WorkflowKind) -> bool {
    let tags = page.html.split("<input").skip(1).map(|rest| rest.split('>').next().unwrap());
    let (radios, others): (Vec<_>, Vec<_>) = tags.partition(|tag| tag.contains("type=\"radio\""));
    let registers =
        matches!(task, WorkflowKind::Register | WorkflowKind::ManageProfile | WorkflowKind::UsePasscode);
    radios.len() > 1
        || others.iter().any(|tag| !tag.contains("hidden") || tag.contains("data-passkey"))
        || page.html.contains("id=\"codes\"")
        || (registers && is_method_list(page))
}

impl Employee {
    fn new(preset: PolicyPreset, habit: Habit) -> Self {
        let world = recommended_for(preset);
        edit_policy(&world, |policy| policy.workflows.iter_mut().for_each(|task| task.enabled = true));
        let (codes, passcode) = Default::default();
        let [has_passkey, has_address, has_used_app] = [false; 3];
        Self { world, habit, key: None, codes, has_passkey, has_address, passcode, has_used_app }
    }

    /// All pages of a task.
    async fn journey(&mut self, task: &str, place: Place) -> Vec<Page> {
        self.world.clock.forward(Span::hours(25));
        self.world.directory.edit("alice", |user| user.record.status.locked = task == "unlock-account");
        if task == "use-passcode" {
            let (ports, name) = (self.world.ports(), LoginName::parse("alice").unwrap());
            let actor = Actor::Administrator(KeyedHash(Default::default()));
            let issued = assign_passcode(&ports, &actor, &name, Span::hours(1), None).await.unwrap();
            self.passcode = issued.passcode.to_string();
        }
        self.has_used_app = false;
        send_all(&self.world);
        let world = &self.world;
        let node = if place == Place::Home { world.dmz_router(Wire::to(world)) } else { world.node("n1") };
        let mut browser = Browser::new(node);
        let home = if place == Place::LogonScreen { "/logon/" } else { "/self-service/" };
        let mut pages = vec![browser.get(home).await];
        let mut page = browser.get(&format!("{home}start/{task}")).await;
        while page.status == StatusCode::OK && page.html.contains("<form method=\"post\"") {
            assert!(pages.len() < 20, "{task} does not end: {}", page.html);
            let action = between(&page, "<form method=\"post\" action=\"", "\"").to_owned();
            let fields = self.answer(&page);
            let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
            pages.push(std::mem::replace(&mut page, browser.post(&action, &fields).await));
        }
        pages.push(page);
        pages
    }

    fn answer(&mut self, page: &Page) -> Vec<(String, String)> {
        let one = |name: &str, value: &str| vec![(name.to_owned(), value.to_owned())];
        let password = self.world.directory.user("alice").password;
        let new = format!("Tide lamp cork {}", self.world.clock.now().0);
        let has = |name: &str| has_field(page, name);
        if page.html.contains("id=\"codes\"") {
            self.codes = shown(page).lines().map(str::to_owned).collect();
        } else if page.html.contains("id=\"key\"") {
            let key = self.key.insert(TotpKey::parse(shown(page)).unwrap());
            return one("code", &code(&self.world, key, 0));
        } else if page.html.contains("data-creates") {
            self.has_passkey = true;
            return one("passkey", &device().create(&options(page)).unwrap());
        } else if has("name") {
            let mut fields = one("name", "alice");
            fields.extend(has("password").then(|| ("password".to_owned(), password)));
            return fields;
        } else if has("password") {
            return one("password", &password);
        } else if has("new") {
            return [one("current", &password), one("new", &new), one("confirm", &new)].concat();
        } else if has("passcode") {
            return one("passcode", &self.passcode);
        } else if has("answer-0") {
            return answer_questions(page);
        } else if has("passkey") && self.has_passkey {
            return one("passkey", &device().get(&options(page)).unwrap());
        } else if has("send") && has("code") {
            self.has_address = true;
            let email = letters(&self.world).into_iter().find(|email| email.to.as_str() == HOME).unwrap();
            return one("code", &email.text.chars().filter(char::is_ascii_digit).take(6).collect::<String>());
        } else if has("send") {
            return one("send", "on");
        } else if has("method") && self.has_used_app && self.has_address {
            return one("method", "3");
        } else if has("code") && (self.has_used_app || self.key.is_none()) {
            return one("code", &self.codes.pop().unwrap());
        } else if has("code") {
            self.has_used_app = true;
            return one("code", &code(&self.world, self.key.as_ref().unwrap(), 0));
        } else if has("method") {
            let second = if self.has_used_app { RECOVERY } else { APP };
            return one("method", if self.has_passkey { PASSKEY } else { second });
        } else if has("address") && self.habit == Habit::AppAndAddress {
            return one("address", HOME);
        }
        let wanted = match self.habit {
            Habit::Passkey if !self.has_passkey => "add-passkey",
            Habit::AppAndCodes | Habit::AppAndAddress if self.key.is_none() => "add-app",
            Habit::AppAndAddress if !self.has_address => "add-private-address",
            _ => "none",
        };
        let button = [wanted, "confirm-app"].into_iter().find(|button| has(button));
        button.map_or_else(Vec::new, |button| one(button, "on"))
    }
}

fn answer_questions(page: &Page) -> Vec<(String, String)> {
    let mut fields = fields_in(&page.html);
    for (name, value) in &mut fields {
        let question = [
            ("question-2", "00000000-0000-0000-0000-000000000003"),
            ("question-3", "Where was the secret den?"),
        ];
        if let Some((_, typed)) = ANSWERS.iter().chain(&question).find(|(field, _)| field == name) {
            *value = (*typed).to_owned();
        }
    }
    fields
}

fn headings(pages: &[Page]) -> Vec<&str> {
    pages.iter().map(Page::heading).collect()
}

fn has_succeeded(pages: &[Page]) -> bool {
    pages.last().unwrap().html.contains("<span class=\"mark\" ")
}

#[tokio::test]
async fn the_usual_journeys_keep_their_budgets_of_pages_and_words() {
    let mut misses = Vec::new();
    for (habit, task, place, max_pages, max_words) in [
        (Habit::AppAndCodes, "register", Place::Work, 7, 450),
        (Habit::AppAndAddress, "register", Place::Work, 8, 450),
        (Habit::AppAndCodes, "forgot-password", Place::Work, 5, 250),
        (Habit::AppAndCodes, "forgot-password", Place::Home, 6, 320),
        (Habit::AppAndCodes, "change-password", Place::Work, 4, 230),
        (Habit::AppAndCodes, "unlock-account", Place::Work, 4, 180),
    ] {
        let mut employee = Employee::new(PolicyPreset::Standard, habit);
        edit_policy(&employee.world, |policy| {
            policy.workflows.retain(|task| task.kind != WorkflowKind::Notifications);
        });
        let mut pages = employee.journey("register", Place::Work).await;
        if task != "register" {
            pages = employee.journey(task, place).await;
        }
        assert!(has_succeeded(&pages), "{task}: {}", pages.last().unwrap().html);
        let words: Vec<_> = pages.iter().map(visible_words).collect();
        let count = words.iter().map(Vec::len).sum::<usize>();
        let journey = format!("{task}, {place:?}, {habit:?}: {} pages, {count} words", pages.len());
        if pages.len() > max_pages || count > max_words {
            let texts = words.iter().map(|words| format!("{:>4} {}\n", words.len(), words.join(" ")));
            misses.push(format!("{journey}\n{}", texts.collect::<String>()));
        }
    }
    assert!(misses.is_empty(), "{}", misses.concat());
}

#[tokio::test]
async fn every_page_of_every_built_in_task_asks_for_something() {
    let (mut idle, mut is_sampled) = (Vec::new(), sample(4));
    for (preset, habit) in [
        (PolicyPreset::Standard, Habit::AppAndCodes),
        (PolicyPreset::Standard, Habit::AppAndAddress),
        (PolicyPreset::Standard, Habit::Passkey),
        (PolicyPreset::Strict, Habit::AppAndCodes),
        (PolicyPreset::Strict, Habit::Passkey),
        (PolicyPreset::Classic, Habit::AppAndCodes),
    ] {
        for place in [Place::Work, Place::Home, Place::LogonScreen].into_iter().filter(|_| is_sampled()) {
            let mut employee = Employee::new(preset, habit);
            let first = (WorkflowKind::Register, "register", Place::Work);
            let tasks = TASK_SLUGS.map(|(kind, task)| (kind, task, place));
            for (kind, task, place) in [first].into_iter().chain(tasks) {
                let pages = employee.journey(task, place).await;
                let case = format!("{preset}, {habit:?}, {task}, {place:?}: {:?}", headings(&pages));
                let is_refused =
                    place == Place::Home && pages.last().unwrap().status == StatusCode::FORBIDDEN;
                assert!(has_succeeded(&pages) || is_refused, "{case}: {}", pages.last().unwrap().html);
                // Without a passkey, as at the logon screen, its user takes a recovery code and may have lost the phone.
                let must_check_methods = habit == Habit::Passkey && place == Place::LogonScreen;
                let kind = if must_check_methods { WorkflowKind::Register } else { kind };
                let inner = pages.iter().skip(1).take(pages.len() - 2);
                idle.extend(
                    inner
                        .filter(|page| !asks_for_something(page, kind))
                        .map(|page| format!("{} in {case}", page.heading())),
                );
            }
        }
    }
    assert!(idle.is_empty(), "{} pages ask for nothing:\n{}", idle.len(), idle.join("\n"));
}

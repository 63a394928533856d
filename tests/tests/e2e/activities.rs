//! Runs every activity in turn, in English, German and right-to-left Arabic. The test uses HAProxy, a real domain,
//! custom branding, codes from real email and passcodes from the helpdesk. Nodes die between randomly chosen steps.
//! Axe-core checks each page, and no English line may appear in another language. Finally a user resets a forgotten
//! password through the private address that they registered on the way.

use crate::World;
use crate::helpdesk::next_death;
use crate::journey::{balance, save_screenshot, screenshots, start_task};
use passquorum_tests::rig::axe::{self, Rules};
use passquorum_tests::rig::browser::{Browser, Colours, Scripts, Viewport};
use passquorum_tests::rig::layout;
use passquorum_tests::rig::mail::{SmtpServer, header, text};
use passquorum_tests::rig::samba::{DOMAIN, seeded_password};
use passquorum_tests::{ports, wait};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};

const SOON: Duration = Duration::from_secs(60);
/// A user gets at most one code in 30 seconds, counted from the code's creation.
const BETWEEN_CODES: Duration = Duration::from_secs(31);
const WORKFLOW: &str = "6d1c2f0a-3a55-4c5e-9d42-0d8a2b7f4e11";
const ANSWER: &str = "Planted-Sycamore";
/// A keyhole, a PNG picture.
const LOGO: &str = "iVBORw0KGgoAAAANSUhEUgAAADAAAAAwAQMAAABtzGvEAAAABlBMVEX///+MHDx09RBAAAAAeklEQVR42o3QsQ2DYBCD0ZeDgiIKjEA2\
    yAZhpGyQjMYojPCXFIhLA4pEgeLG0mfZOh2nagvB6wZV5ijU9EJDJzy4CgMh9lqWNsUFPhEwbNluNfQH2EB3gH/YDOUAF5gOcIVxO5B35vobG1nRZhZhpgg\
    Lk0p63veHnOkLb08gD7nnKvUAAAAASUVORK5CYII=";
const DONE: &str = "return document.querySelector('section.card[role=status] .outcome') !== null";
/// A script that returns the page's step, or an empty string if it has none.
const STEP: &str = "return document.querySelector('main [name=step]')?.value ?? ''";
const FIELDS: &str = "return [...document.querySelectorAll('main form [name]')]
    .filter((field) => field.type !== 'hidden').map((field) => field.name)";
/// Whether submitting the page sends a code: to a known address, or to a first private address that the user types.
const SENDS_CODE: &str = "return document.querySelector('main [name=send], main [name=address]') !== null && \
    document.querySelector('main [name=code], main [name=remove]') === null";
const CHECKED: &str = "return document.querySelector('[name=work]').value !== ''";
/// The page's lines of text. They exclude the site's name, which is the same in every language.
const LINES: &str = "return [...document.querySelectorAll('main, footer')]
    .flatMap((part) => part.innerText.split('\\n').map((line) => line.trim()))";
const REFUSED: &str = "return document.querySelector('main .card [role=alert]') !== null";
/// The page that asks for answers.
const QUESTIONS: usize = 6;
const DIRECTION: &str = "return [document.documentElement.lang, document.documentElement.dir]";
const LOOKS: [(Viewport, Colours, Rules, &str); 2] = [
    (Viewport::Phone, Colours::Dark, Rules::All, "phone-dark"),
    (Viewport::Desktop, Colours::Light, Rules::Colours, "desktop-light"),
];

struct Language {
    tag: &'static str,
    name: &'static str,
    direction: &'static str,
    /// The user for this language. One user for all languages would exceed the hourly limit of codes.
    person: &'static str,
}

const LANGUAGES: [Language; 3] = [
    Language { tag: "en", name: "English", direction: "ltr", person: "alice" },
    Language { tag: "de", name: "Deutsch", direction: "ltr", person: "bob" },
    Language { tag: "ar", name: "العربية", direction: "rtl", person: "carol" },
];

/// The address that a person registers.
fn private(person: &str) -> String {
    format!("{person}@home.example")
}

/// A custom workflow with the administrator's texts in all three languages.
fn workflow() -> Value {
    let in_two = |german: &str, arabic: &str| json!({ "de": german, "ar": arabic });
    let agreement = json!({ "text": "You may go on if you keep the rules of the house.",
        "texts": in_two("Sie dürfen weiter, wenn Sie die Hausregeln einhalten.", "يمكنك المتابعة إذا التزمت بقواعد المكان.") });
    let choice = json!([{ "Questions": { "ask": "All" } }, { "Password": {} }]);
    json!({
        "id": WORKFLOW, "kind": "custom", "name": "Everything there is to do", "enabled": true,
        "names": in_two("Alles, was es gibt", "كل ما يمكن فعله"),
        "description": "One step after the other", "descriptions": in_two("Schritt für Schritt", "خطوة بعد خطوة"),
        "activities": [
            { "Captcha": { "difficulty": 8, "pause": 0 } },
            { "AcceptAgreement": agreement },
            { "AuthenticationMethods": { "offered": choice } },
            { "AuthenticateWithMailCode": { "digits": 8, "life": 600_000, "to": "private-or-directory" } },
            { "AuthenticateWithPasscode": {} },
            { "AuthenticateWithPassword": {} },
            { "Custom": custom() },
            { "EditProfile": {} },
            { "SubscribeToNotifications": { "offered": ["password", "account", "questions"] } },
            { "RestartOnError": {} },
            { "UnlockAccount": {} },
            { "EnableAccount": {} },
            { "ChangePassword": {} },
            { "ResetPassword": { "unlock": true, "must_change": false } },
            // This comes last, since it sends a second code and the test has to wait for that.
            { "RegisterPrivateAddress": {} },
        ],
    })
}

fn custom() -> Value {
    json!({
        "name": "Your own badge", "names": { "de": "Ihr Ausweis", "ar": "بطاقتك" },
        "instruction": "Look at its back.", "instructions": { "de": "Sehen Sie hinten nach.", "ar": "انظر إلى ظهرها." },
        "controls": [
            {
                "id": "badge", "label": "Number of the badge", "labels": { "de": "Ausweisnummer", "ar": "رقم البطاقة" },
                "required": true, "kind": { "Text": { "least": 4, "most": 8 } },
            },
            {
                "id": "colour", "label": "Its colour", "labels": { "de": "Farbe", "ar": "اللون" },
                "required": false, "kind": { "Choice": ["Dark red", "Light green"] },
                "options": { "de": ["Dunkelrot", "Hellgrün"], "ar": ["أحمر داكن", "أخضر فاتح"] },
            },
        ],
    })
}

async fn configure(world: &World, server: &SmtpServer) {
    let authorities = std::fs::read_to_string(server.ca_file()).unwrap();
    let port: u16 = server.address().rsplit(':').next().unwrap().parse().unwrap();
    let questions = [
        ("Auf welche Schule gingen Sie zuerst?", "ما اسم أول مدرسة التحقت بها؟"),
        ("Wie hieß Ihr erstes Haustier?", "ما اسم أول حيوان أليف لديك؟"),
    ];
    world
        .reconfigure(1, |config| {
            config["general"]["mail"] = json!({
                "servers": [{ "host": "127.0.0.1", "port": port, "authorities": authorities }],
                "sender": "realm@corp.example.test",
                "sender_name": "Realm",
            });
            config["general"]["looks"] = json!({
                "product": "Keychain", "logo": LOGO, "footer": "Hausordnung", "help": "https://help.corp.example.test/",
                "accent": { "light": "#8c1c3c", "dark": "#f2a0b5" },
            });
            let policy = &mut config["policies"][0];
            policy["qa"]["reject_same_answer"] = json!(false);
            for (question, (german, arabic)) in
                policy["qa"]["questions"].as_array_mut().unwrap().iter_mut().zip(questions)
            {
                question["texts"] = json!({ "de": german, "ar": arabic });
            }
            let workflows = policy["workflows"].as_array_mut().unwrap();
            let forgot = workflows.iter_mut().find(|workflow| workflow["kind"] == "forgot-password").unwrap();
            forgot["activities"] = json!([
                { "AuthenticateWithMailCode": { "digits": 8, "life": 600_000, "to": "private" } },
                { "RegisterPrivateAddress": {} },
                { "ResetPassword": { "unlock": true, "must_change": false } },
            ]);
            workflows.push(workflow());
        })
        .await;
}

/// A person at a browser, and an operator at another one.
struct Walk<'w> {
    world: &'w mut World,
    server: &'w SmtpServer,
    site: String,
    browser: Browser,
    operator: Browser,
    language: &'static Language,
    person: &'static str,
    password: String,
    /// Where the person's codes go.
    address: String,
    /// Which step comes next, counted from the first page on.
    number: usize,
    /// The lines of the English pages that have words.
    english: BTreeSet<String>,
    dead: Option<u64>,
    /// When the page for the latest code appeared. The code was created no later than this.
    sent: Option<Instant>,
}

impl Walk<'_> {
    async fn wait_for_the_next_code(&self) {
        let may_ask = || async { self.sent.is_none_or(|sent| sent.elapsed() > BETWEEN_CODES).then_some(()) };
        wait::until("another code may be asked for", SOON, may_ask).await.unwrap();
    }

    async fn look(&mut self) {
        let Language { tag, direction, .. } = self.language;
        let name = format!("all-{tag}-{:02}", self.number);
        self.number += 1;
        assert_eq!(self.browser.execute(DIRECTION).await.unwrap(), json!([tag, direction]), "{name}");
        let lines = self.browser.execute(LINES).await.unwrap();
        let lines = lines.as_array().unwrap().iter().map(|line| line.as_str().unwrap().to_owned());
        let sentences: BTreeSet<String> = lines.filter(|line| line.split(' ').count() > 1).collect();
        if *tag == "en" {
            self.english.extend(sentences);
        } else {
            let left: Vec<&String> = sentences.intersection(&self.english).collect();
            assert!(left.is_empty(), "{name} says in English: {left:?}");
        }
        for (viewport, colours, rules, look) in LOOKS {
            self.browser.resize(viewport).await.unwrap();
            self.browser.prefer(colours).await.unwrap();
            save_screenshot(&self.browser, &format!("{name}-{look}")).await;
            let wrong = axe::violations(&self.browser, rules).await.unwrap();
            assert_eq!(wrong, Vec::<String>::new(), "{name} {look}");
            assert_eq!(layout::faults(&self.browser).await.unwrap(), Vec::<String>::new(), "{name} {look}");
        }
    }

    /// Has the operator assign a passcode, and returns it.
    async fn passcode(&self) -> String {
        self.operator.open(&format!("{}/helpdesk/", self.site)).await.unwrap();
        self.operator.fill("Name, email, phone or department", self.person).await.unwrap();
        self.operator.submit().await.unwrap();
        self.operator.wait_for_text("Assign a temporary access code").await.unwrap();
        self.operator.press("Assign a temporary access code").await.unwrap();
        self.operator.wait_for_text("until").await.unwrap();
        self.operator.texts("code.passcode").await.unwrap().remove(0)
    }

    /// The latest code that was emailed to the user's address in their language.
    async fn code(&self) -> String {
        let digits = |mail: &String| {
            let body = text(mail).unwrap();
            let code =
                body.split(|one: char| !one.is_ascii_digit()).find(|digits| matches!(digits.len(), 6 | 8));
            let own = header(mail, "Content-Language") == Some(self.language.tag)
                && header(mail, "X-Rig-To") == Some(self.address.as_str());
            code.filter(|_| own).map(str::to_owned)
        };
        let came = || async { self.server.emails().unwrap().iter().rev().find_map(digits) };
        let what = format!("a code came to {} in the person's language", self.address);
        wait::until(&what, SOON, came).await.unwrap()
    }

    async fn answer_wrongly(&mut self) {
        for answer in ["answer-0", "answer-1"] {
            self.browser.fill(answer, "no idea").await.unwrap();
        }
        self.browser.submit().await.unwrap();
        let refused =
            || async { (self.browser.execute(REFUSED).await.ok()? == Value::Bool(true)).then_some(()) };
        wait::until("the answers are refused", SOON, refused).await.unwrap();
        self.look().await;
    }

    /// Fills in the page, whatever it asks for, and sends it.
    async fn go_on(&mut self) {
        let step = self.browser.execute(STEP).await.unwrap();
        let fields = self.browser.execute(FIELDS).await.unwrap();
        let fields: Vec<&str> =
            fields.as_array().unwrap().iter().map(|name| name.as_str().unwrap()).collect();
        let new = format!("Planted-{}-{}-Passw0rd", self.language.tag, self.number);
        for name in &fields {
            let value = match *name {
                "password" | "current" => self.password.clone(),
                "new" | "confirm" => new.clone(),
                "passcode" => self.passcode().await,
                "code" => self.code().await,
                "address" => {
                    self.address = private(self.person);
                    self.address.clone()
                }
                "own-badge" => "4711".to_owned(),
                answer if answer.starts_with("answer-") => ANSWER.to_owned(),
                "accept" => {
                    self.browser.click("#accept").await.unwrap();
                    continue;
                }
                "sum" => {
                    let checked = || async {
                        (self.browser.execute(CHECKED).await.ok()? == Value::Bool(true)).then_some(())
                    };
                    wait::until("the browser has done its part", SOON, checked).await.unwrap();
                    continue;
                }
                _ => continue,
            };
            self.browser.fill(name, &value).await.unwrap();
        }
        let sends_code = self.browser.execute(SENDS_CODE).await.unwrap() == Value::Bool(true);
        if sends_code {
            self.wait_for_the_next_code().await;
        }
        if fields.contains(&"remove") {
            // A user who already has a private address keeps it.
            self.browser.click("[name=keep]").await.unwrap();
        } else {
            self.browser.submit().await.unwrap();
        }
        let moved = || async {
            let there = self.browser.execute(STEP).await.ok()?;
            (there != step).then_some(())
        };
        wait::until("the next page is there", SOON, moved).await.unwrap();
        if sends_code {
            self.sent = Some(Instant::now());
        }
        if fields.contains(&"new") {
            self.password = new;
        }
    }

    async fn everything(&mut self, language: &'static Language) {
        (self.language, self.person, self.number, self.sent) = (language, language.person, 1, None);
        (self.password, self.address) = (seeded_password(self.person), format!("{}@{DOMAIN}", self.person));
        self.browser.open(&format!("{}/self-service/", self.site)).await.unwrap();
        if language.tag != "en" {
            self.browser.press(language.name).await.unwrap();
        }
        self.look().await;
        self.go_through(WORKFLOW).await;
        assert_eq!(self.number, 21, "each activity but the unlock had its page, and the private address two");
        self.browser.open(&format!("{}/self-service/nowhere", self.site)).await.unwrap();
        self.look().await;
    }

    /// Runs *Forgot my password* for a user from an earlier run in another language. The code goes only to their
    /// private address.
    async fn forget(&mut self, person: &'static str) {
        (self.person, self.address, self.sent) = (person, private(person), None);
        self.browser.open(&format!("{}/self-service/", self.site)).await.unwrap();
        self.go_through("forgot-password").await;
    }

    /// Takes a task from the start page to its end.
    async fn go_through(&mut self, task: &str) {
        self.browser.click(&format!("a[href='/self-service/start/{task}']")).await.unwrap();
        self.look().await;
        self.browser.fill("name", self.person).await.unwrap();
        self.browser.submit().await.unwrap();
        let first_death = 3 + std::process::id() as usize % 5;
        while self.browser.execute(DONE).await.unwrap() == Value::Bool(false) {
            self.look().await;
            if self.number % 6 == first_death % 6 {
                eprintln!("{}: a node dies before step {}", self.language.tag, self.number);
                next_death(self.world, &mut self.dead).await;
            }
            if self.number == QUESTIONS + 1 {
                self.answer_wrongly().await;
            }
            self.go_on().await;
        }
        self.look().await;
        assert!(self.world.domain.bind_works(self.person, &self.password).await.unwrap());
    }
}

#[tokio::test]
async fn every_activity_is_walked_in_three_languages_while_nodes_die() {
    let mut world = World::start().await;
    let server = SmtpServer::start(&world.dir.path().join("mail"), ports::block(1).unwrap()).await.unwrap();
    configure(&world, &server).await;
    let balancer = balance(&world).await;
    let site = balancer.url();
    let [browser, operator] = [(); 2].map(|()| async {
        Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap()
    });
    let (browser, operator) = tokio::join!(browser, operator);

    for Language { person, .. } in &LANGUAGES {
        start_task(&browser, &site, "register", person).await;
        browser.wait_for_text("Enter your password").await.unwrap();
        browser.fill("password", &seeded_password(person)).await.unwrap();
        browser.submit().await.unwrap();
        browser.wait_for_text("Choose your security questions").await.unwrap();
        for answer in ["answer-0", "answer-1"] {
            browser.fill(answer, ANSWER).await.unwrap();
        }
        browser.submit().await.unwrap();
        browser.wait_for_text("Your security questions have been saved").await.unwrap();
    }
    operator.open(&format!("{site}/helpdesk/")).await.unwrap();
    operator.fill("User name", "hugo").await.unwrap();
    operator.fill("Password", &seeded_password("hugo")).await.unwrap();
    operator.submit().await.unwrap();
    operator.wait_for_text("Find a user").await.unwrap();

    let mut walk = Walk {
        world: &mut world,
        server: &server,
        site,
        browser,
        operator,
        language: &LANGUAGES[0],
        person: LANGUAGES[0].person,
        password: String::new(),
        address: String::new(),
        number: 1,
        english: BTreeSet::new(),
        dead: None,
        sent: None,
    };
    for language in &LANGUAGES {
        walk.everything(language).await;
    }
    walk.forget(LANGUAGES[0].person).await;
    let Walk { browser, operator, .. } = walk;
    for mail in server.emails().unwrap() {
        assert!(
            mail.contains("Content-ID: <logo>") && text(&mail).unwrap().contains("Hausordnung"),
            "{mail}"
        );
    }
    browser.stop().await.unwrap();
    operator.stop().await.unwrap();
    balancer.stop().await.unwrap();
    server.stop().await.unwrap();
    world.stop().await;
}

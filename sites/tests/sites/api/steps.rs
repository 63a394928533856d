//! For each step a program gets what the page shows: the same heading, fields, options and hints, and no other text.

use super::Answer;
use super::runs::Program;
use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::fakes::{FakeExtensions, World};
use crate::notify::enable_email;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::translations::Translations;
use passquorum_rules::rule::{
    ComplexityRule, DictionaryRule, LengthRule, PropertiesRule, RepetitionRule, Rule, SequenceRule,
    SymmetryRule,
};
use serde_json::Value;
use std::collections::BTreeSet;

/// The same user in the same task, once in a browser and once through a program.
struct Pair {
    browser: Browser,
    portal: Program,
    seen: BTreeSet<String>,
}

/// The visible text of a page. Numbers are removed, since the captcha draws new ones for each run.
fn words(html: &str) -> String {
    let text: String =
        html.split('<').filter_map(|part| part.split_once('>')).map(|(_, text)| text).collect();
    without_numbers(&text.replace("&#39;", "'").replace("&#34;", "\"").replace("&#38;", "&"))
}

fn without_numbers(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_ascii_digit()).collect()
}

/// The field names of a page's form, except those that every form has.
fn names(html: &str) -> BTreeSet<String> {
    let (_, form) = html.split_once("<input type=\"hidden\" name=\"step\"").unwrap();
    let (form, _) = form.split_once("</form>").unwrap();
    form.split(" name=\"").skip(1).map(|rest| rest.split_once('"').unwrap().0.to_owned()).collect()
}

/// Every string under one of these keys, at any depth.
fn texts(value: &Value, keys: &[&str]) -> Vec<String> {
    match value {
        Value::Object(fields) => {
            let found = fields.iter().filter(|(key, _)| keys.contains(&key.as_str()));
            let here = found.flat_map(|(_, value)| match value {
                Value::Array(all) => all.iter().filter_map(Value::as_str).map(str::to_owned).collect(),
                one => one.as_str().map(str::to_owned).into_iter().collect::<Vec<_>>(),
            });
            here.chain(fields.values().flat_map(|value| texts(value, keys))).collect()
        }
        Value::Array(all) => all.iter().flat_map(|value| texts(value, keys)).collect(),
        _ => Vec::new(),
    }
}

impl Pair {
    /// Browser and program each get their own realm, since their codes and tickets would otherwise conflict.
    async fn begin(worlds: [World; 2], task: &str) -> Self {
        let [one, other] = worlds;
        let mut browser = Browser::new(one.node("n1"));
        let page = start(&mut browser, task, "alice").await;
        let mut pair = Self { browser, portal: Program::of(other), seen: BTreeSet::new() };
        let answer = pair.portal.begin(task, "alice").await;
        pair.compare(&page, &answer);
        pair
    }

    /// Sends the same fields from the browser and from the program.
    async fn take(&mut self, fields: &[(&str, &str)]) -> Value {
        let page = self.browser.post(STEP, fields).await;
        let answer = self.portal.take(fields).await;
        self.compare(&page, &answer);
        answer.turn()
    }

    /// The program takes one more step, for which the browser gets no page.
    async fn take_with_automatic_step(&mut self, fields: &[(&str, &str)], automatic: &[(&str, &str)]) {
        let page = self.browser.post(STEP, fields).await;
        let turn = self.portal.take(fields).await.turn();
        self.seen.insert(turn["step"]["kind"].as_str().unwrap().to_owned());
        let answer = self.portal.take(automatic).await;
        self.compare(&page, &answer);
    }

    fn compare(&mut self, page: &Page, answer: &Answer) {
        let turn = answer.turn();
        let shown = words(&page.html);
        for text in texts(&turn, &["title", "text", "label", "hints", "message"]) {
            assert!(shown.contains(&without_numbers(&text)), "the page does not say {text:?}: {shown}");
        }
        let at = turn.get("step").or(turn.get("end")).unwrap();
        assert_eq!(words(&format!(">{}<", page.heading())), without_numbers(at["title"].as_str().unwrap()));
        let Some(step) = turn.get("step") else { return };
        let field_names: BTreeSet<String> = texts(&step["fields"], &["name"]).into_iter().collect();
        assert_eq!(field_names, names(&page.html), "{step}");
        let (_, rules) = page.html.split_once("<ul class=\"rules\"").unwrap_or_default();
        let rules = rules.split("</ul>").next().unwrap_or_default().matches("<li").count();
        if rules > 0 {
            // The page's last rule is about the confirmation field.
            assert_eq!(texts(&step["fields"], &["hints"]).len(), rules - 1, "{step}");
        }
        self.seen.insert(step["kind"].as_str().unwrap().to_owned());
    }
}

fn own_form() -> CustomActivity {
    let control = |id: &str, kind| FormControl {
        id: id.parse().unwrap(),
        label: format!("Your {id}"),
        labels: Translations::default(),
        required: false,
        kind,
        options: Translations::default(),
    };
    let called = vec!["Crimson".into(), "Emerald".into()];
    let colour = FormControl {
        options: Translations([("en".parse().unwrap(), called)].into()),
        ..control("colour", ControlKind::Choice(vec!["Red".into(), "Green".into()]))
    };
    CustomActivity {
        name: "Tell us your badge".into(),
        instruction: "Turn it round.\n\nLook at its back.".into(),
        controls: vec![
            control("note", ControlKind::Label),
            control("badge", ControlKind::Text(TextBounds { min_len: 6, max_len: 6 })),
            control("pin", ControlKind::Secret(TextBounds::default())),
            colour,
            control("consent", ControlKind::Checkbox),
        ],
        command: Some(FakeExtensions::COMMAND.parse().unwrap()),
        ..CustomActivity::default()
    }
}

/// A realm that sends codes and has every kind of rule, with these steps in *Forgot my password*.
async fn world(steps: Vec<Activity>) -> World {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    let bound = Some(2);
    let case_sensitive = false;
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    policy.password_rules = vec![
        Rule::Length(LengthRule { min: 8, max: 64 }).into(),
        Rule::Complexity(ComplexityRule { min_kinds: 2, forbid_names: true }).into(),
        Rule::Repetition(RepetitionRule { in_a_row: bound, anywhere: Some(4), case_sensitive }).into(),
        Rule::Sequence(SequenceRule { max_len: 3, case_sensitive }).into(),
        Rule::Symmetry(SymmetryRule { refuse_whole: true, ends: bound, part: Some(5), case_sensitive })
            .into(),
        Rule::Dictionary(DictionaryRule {
            words: ["Quarterly"].into_iter().collect(),
            anywhere: true,
            ..DictionaryRule::default()
        })
        .into(),
        Rule::Properties(PropertiesRule {
            attributes: ["sAMAccountName".to_owned().try_into().unwrap()].into(),
            min_len: 3,
            reversed: false,
            substitutions: false,
        })
        .into(),
    ];
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world.set_steps(steps);
    world
}

#[tokio::test]
async fn each_step_response_matches_its_page() {
    let code = EmailCodeAuthentication::default();
    let questions = QuestionAuthentication::with_selection(QuestionSelection::All);
    let methods = vec![
        AuthenticationMethod::MailCode(code),
        AuthenticationMethod::Questions(questions.clone()),
        AuthenticationMethod::Password(PasswordAuthentication {}),
    ];
    let offered = NotificationEvent::ALL.into_iter().take(2).collect();
    let steps = vec![
        Activity::AcceptAgreement(AcceptAgreement::new("Be kind.\n\nBe brief.")),
        Activity::AuthenticationMethods(AuthenticationMethods::any_of(methods)),
        Activity::AuthenticateWithQuestions(questions),
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::Custom(Box::new(own_form())),
        Activity::SubscribeToNotifications(SubscribeToNotifications { offered, hooks: None }),
        Activity::EditProfile(EditProfile::default()),
        Activity::UnlockAccount(UnlockAccount::default()),
        Activity::EnableAccount(EnableAccount::default()),
        Activity::ResetPassword(ResetPassword {
            unlock: true,
            must_change: false,
            offline: false,
            hooks: None,
        }),
    ];
    let worlds = [world(steps.clone()).await, world(steps).await];
    let mut pair = Pair::begin(worlds, "forgot-password").await;
    let password = [("password", "Alice-0ld-Secret")];
    let profile = ANSWERS.into_iter().chain([
        ("question-2", "00000000-0000-0000-0000-000000000003"),
        ("question-3", "Where was the secret den?"),
    ]);
    let profile: Vec<_> = profile.collect();
    let new = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];
    pair.take(&[]).await;
    pair.take(&[("accept", "on")]).await;
    pair.take_with_automatic_step(&[("method", "0")], &[("send", "on")]).await;
    let taken: [&[(&str, &str)]; 9] = [
        &[("other", "on")],
        &[("method", "2")],
        &password,
        &ANSWERS,
        &password,
        &[("own-badge", "1")],
        &[("own-badge", "123456"), ("own-colour", "Red")],
        &[("tell-password", "on")],
        &[("question-3", "Short?")],
    ];
    for fields in taken {
        pair.take(fields).await;
    }
    pair.take_with_automatic_step(&profile, &[]).await;
    pair.take(&[]).await;
    pair.take(&[("new", "x"), ("confirm", "y")]).await;
    assert_eq!(pair.take(&new).await["end"]["outcome"], "done");

    // Only browsers get a page before this step.
    let change = Program::of(World::new()).begin("change-password", "alice").await.turn();
    assert_eq!(texts(&change["step"]["fields"], &["name"]), ["current", "new", "confirm"]);
    pair.seen.insert(change["step"]["kind"].as_str().unwrap().to_owned());
    let check = [
        Activity::Captcha(Captcha { difficulty: 8, pause: Span(5_000) }),
        Activity::AuthenticateWithPasscode(PasscodeAuthentication {}),
        Activity::UnlockAccount(UnlockAccount::default()),
    ];
    for steps in [&check[..], &check[1..]] {
        let worlds = [World::with_steps(steps.to_vec()), World::with_steps(steps.to_vec())];
        pair.seen.append(&mut Pair::begin(worlds, "forgot-password").await.seen);
    }
    let address = Activity::RegisterPrivateAddress(RegisterPrivateAddress::default());
    let steps = vec![Activity::AuthenticateWithPassword(PasswordAuthentication {}), address];
    let mut own = Pair::begin([world(steps.clone()).await, world(steps).await], "forgot-password").await;
    let typed = [("address", "jane@home.example")];
    let taken: [&[(&str, &str)]; 6] =
        [&password, &[("address", "jane")], &typed, &[("code", "1")], &[("other", "on")], &[("keep", "on")]];
    for fields in taken {
        own.take(fields).await;
    }
    pair.seen.append(&mut own.seen);
    let proof = Activity::AuthenticateWithFactor(FactorAuthentication { factor: Factor::RecoveryCode });
    let methods = Activity::RegisterMethods(RegisterMethods::with_defaults());
    for (proof, typed) in
        [(proof, [("code", "1")]), (Activity::AuthenticateWithPassword(PasswordAuthentication {}), password)]
    {
        let worlds = [(); 2].map(|()| World::with_steps(vec![proof.clone(), methods.clone()]));
        let mut factors = Pair::begin(worlds, "forgot-password").await;
        factors.take(&typed).await;
        pair.seen.append(&mut factors.seen);
    }
    // Every kind of activity in the configuration was seen, except those that have no page of their own.
    let kinds = include_str!("../../../src/api/openapi.yaml").split_once("    Activity:\n").unwrap().1;
    let kinds = kinds.lines().skip_while(|line| !line.ends_with("properties:")).skip(1);
    let kinds = kinds.map_while(|line| line.strip_prefix("        ")?.split_once(':'));
    let kinds = kinds
        .map(|(kind, _)| kind.to_owned())
        .filter(|kind| kind != "RestartOnError" && !kind.ends_with("PolicyMethods"));
    assert_eq!(pair.seen, kinds.collect());
}

//! Every action of the helpdesk and every built-in task, in every state of the user that can matter. A case does what the page offers. Then
//! it holds what the page, the emails and the events claim against the directory and the state.

#![expect(clippy::indexing_slicing, reason = "what a test reads must be there")]

mod operators;
mod users;

use super::*;
use crate::daily_tasks::send_all;
use crate::fakes::FakeUser;
use crate::helpdesk_tasks::by_method::subject;
use crate::size::is_full_size;
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::RealmState;
use passquorum_factors::totp::TotpKey;
use passquorum_sites_engine::reset_ability::explanation::{self, PolicyExplanation};

const HOME: &str = "alice@home.example";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fact {
    Locked,
    /// The site refuses her password after wrong attempts.
    Blocked,
    Disabled,
    Suspended,
    /// Her account is also new.
    Unregistered,
    NoMailbox,
    /// *User cannot change password*.
    Managed,
}

fn situations() -> Vec<Vec<Fact>> {
    use Fact::*;
    if !is_full_size() {
        return vec![vec![Blocked], vec![Suspended, Locked], vec![Unregistered], vec![Managed, NoMailbox]];
    }
    let all = [Locked, Blocked, Disabled, Suspended, Unregistered, NoMailbox, Managed];
    let chosen =
        |bits: u32| (0..).zip(all).filter(move |(bit, _)| bits >> bit & 1 == 1).map(|(_, fact)| fact);
    let mut situations: Vec<Vec<_>> = (0..1 << all.len()).map(|bits| chosen(bits).collect()).collect();
    situations.retain(|facts| !(facts.contains(&Suspended) && facts.contains(&Unregistered)));
    situations
}

/// Alice in one situation, to which each case returns.
struct Scene {
    world: World,
    facts: Vec<Fact>,
    app: Option<TotpKey>,
    codes: Vec<String>,
    state: RealmState,
    account: FakeUser,
    operator: Browser,
    approver: Browser,
    events: usize,
    failures: Vec<String>,
    cases: usize,
}

impl Scene {
    async fn new(facts: Vec<Fact>) -> Self {
        let world = world(PolicyPreset::Standard);
        enable_email(&world, NoticeRecipients { user: true, administrators: false });
        edit_policy(&world, |policy| {
            policy.first_password.enabled = true;
            policy.helpdesk.tasks = HelpdeskTask::ALL.into();
            policy.safeguards.approvers = [ApproverKind::Staff].into();
            policy.safeguards.objection_link = true;
            policy.safeguards.require_notification = true;
        });
        let (mut app, mut codes) = (None, Vec::new());
        if !facts.contains(&Fact::Unregistered) {
            let mut browser = alice(&world).await;
            app = Some(add_app(&world, &mut browser, 0).await);
            codes = add_codes(&mut browser).await;
        }
        if facts.contains(&Fact::Blocked) {
            world.directory.add_lockout(DomainLockout::new(5, Some(Span::minutes(30))).into());
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "register", "alice").await;
            for _ in 0..5 {
                browser.post(STEP, &[("password", "Not her password")]).await;
            }
        }
        if facts.contains(&Fact::Suspended) {
            let emails = letters(&world);
            let mut lines = emails.iter().flat_map(|email| email.text.lines());
            let link = lines.find(|line| line.contains("/not-me")).unwrap();
            let mut browser = Browser::new(world.node("n1"));
            browser.get("/self-service/not-me").await;
            assert_eq!(
                browser.submit("/self-service/not-me", &[("link", link)]).await.status,
                StatusCode::OK
            );
        }
        world.directory.edit("alice", |user| {
            user.record.status.locked = facts.contains(&Fact::Locked);
            user.record.status.disabled = facts.contains(&Fact::Disabled);
            user.record.email.take_if(|_| facts.contains(&Fact::NoMailbox));
            user.may_change_password = !facts.contains(&Fact::Managed);
            user.created = facts.contains(&Fact::Unregistered).then(|| world.clock.now());
        });
        world.clock.forward(Span::minutes(1));
        let (mut operator, approver) = (hilda(&world).await, administrator(&world).await);
        send_all(&world);
        let events = event_rows(&mut operator).await.len();
        let (state, account) = (world.consensus.state(), world.directory.user("alice"));
        Self {
            world,
            facts,
            app,
            codes,
            state,
            account,
            operator,
            approver,
            events,
            failures: Vec::new(),
            cases: 0,
        }
    }

    fn rewind(&self) {
        self.world.consensus.set_state(self.state.clone());
        self.world.directory.edit("alice", |user| *user = self.account.clone());
    }

    fn end_case(&mut self, name: &str, faults: Vec<String>) {
        self.cases += 1;
        if !faults.is_empty() {
            self.failures.push(format!("{:?}, {name}: {}", self.facts, faults.join("; ")));
        }
        self.rewind();
    }

    /// The texts that must appear only if something holds, and whether it does.
    async fn claims(&self) -> Vec<(&'static str, bool)> {
        let (world, before) = (&self.world, &self.account);
        let (after, state, alice) =
            (world.directory.user("alice"), world.consensus.state(), subject(world, "alice"));
        let (was, is) = (before.record.status, after.record.status);
        let name = LoginName::parse("alice").unwrap();
        let explanation = explanation::explain(&world.ports(), &name).await.unwrap();
        let can_reset = matches!(explanation, PolicyExplanation::One { verdict, .. } if verdict.can_reset);
        let is_unlocked = was.locked && !is.locked;
        let has_new_password = after.password != before.password;
        let methods = state.credentials(alice).count();
        let has_fewer = methods < self.state.credentials(alice).count();
        vec![
            ("The account is unlocked", is_unlocked),
            ("account has been unlocked", is_unlocked),
            ("account was unlocked", is_unlocked),
            ("unlocked your account", is_unlocked),
            ("unlocked the account", is_unlocked),
            ("account was not locked", !was.locked),
            ("You can sign in again", !is.locked && !is.disabled),
            ("can try again", can_reset),
            ("The account is enabled", was.disabled && !is.disabled),
            ("enabled your account", was.disabled && !is.disabled),
            ("has to change the password", is.must_change_password),
            ("must change your password", is.must_change_password),
            ("The new password is set", has_new_password),
            ("password has been changed", has_new_password),
            ("password was reset", has_new_password),
            ("password was changed", has_new_password),
            ("set a new password<", has_new_password),
            ("The report is cleared", !state.has_open_objection(alice, world.clock.now())),
            ("The method is removed", has_fewer),
            ("The methods are removed", has_fewer),
            ("removed a method", has_fewer),
            ("is on its way to alice@home", letters(world).iter().any(|email| email.to.as_str() == HOME)),
            ("<dt>Methods</dt><dd>Not registered", methods == 0),
            ("Ask an administrator for the right role", false),
            ("Objection cleared:", false),
        ]
    }

    /// What the page, the new emails and the new events say and is not so, and changes of which they say nothing.
    async fn check(&mut self, page: &Page) -> Vec<String> {
        let rows = event_rows(&mut self.operator).await;
        let events = rows[..rows.len() - self.events].concat();
        let emails: Vec<_> =
            letters(&self.world).iter().map(|email| format!("{} {}", email.subject, email.text)).collect();
        let shown = page.html.split("id=\"events\"").next().unwrap();
        let mut faults = Vec::new();
        for (claim, holds) in self.claims().await {
            for (place, text) in [("the page", shown), ("an email", &emails.concat()), ("an event", &events)]
            {
                faults.extend((!holds && text.contains(claim)).then(|| format!("{place} says {claim:?}")));
            }
        }
        let after = self.world.directory.user("alice");
        let has_changed =
            after.password != self.account.password || after.record.status != self.account.record.status;
        if has_changed && after.record.email.is_some() && emails.iter().all(|email| email.contains("approv"))
        {
            faults.push("no email reports the change".into());
        }
        faults
    }
}

/// The latest first.
async fn event_rows(operator: &mut Browser) -> Vec<String> {
    let page = operator.submit("/helpdesk/find", &[("name", "alice"), ("events", "all")]).await;
    between(&page, "id=\"events\"", "</section>")
        .split("<td class=\"when\">")
        .skip(1)
        .map(str::to_owned)
        .collect()
}

async fn play_all(play: impl AsyncFn(&mut Scene)) {
    let (mut cases, mut failures) = (0, Vec::new());
    for facts in situations() {
        let mut scene = Box::pin(Scene::new(facts)).await;
        Box::pin(play(&mut scene)).await;
        cases += scene.cases;
        failures.append(&mut scene.failures);
    }
    assert!(cases >= 4 * situations().len(), "only {cases} cases");
    assert!(failures.is_empty(), "{} of {cases} cases:\n{}", failures.len(), failures.join("\n"));
}

#[tokio::test]
async fn the_helpdesk_does_exactly_what_was_approved_and_says_what_happened() {
    play_all(operators::play).await;
}

#[tokio::test]
async fn a_task_offers_only_what_helps_and_says_what_happened() {
    play_all(users::play).await;
}

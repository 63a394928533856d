//! An administrator composes a workflow in Chromium, by drag and drop and by keyboard. They preview, try, review and
//! save it, then undo and restore the change. They also share its custom activity with another workflow, and find out
//! why that activity fails for a user. They also edit a policy in its tabs.

use crate::journey::{save_screenshot, screenshots, start_task};
use crate::turn::Turn;
use passquorum_tests::ports;
use passquorum_tests::rig::axe::{self, Rules};
use passquorum_tests::rig::browser::{Browser, Colours, Scripts, Viewport};
use passquorum_tests::rig::cluster::{Account, Cluster};
use passquorum_tests::rig::layout;

/// A script that fires the events of a drag and drop. It drops at the top or the bottom edge of the target.
const DRAG: &str = "
    const drag = (from, to, below) => {
        const dataTransfer = new DataTransfer();
        const { left, top, bottom } = to.getBoundingClientRect();
        const clientY = below ? bottom - 1 : top + 1;
        const send = (target, type) => target.dispatchEvent(
            new DragEvent(type, { bubbles: true, cancelable: true, dataTransfer, clientX: left + 5, clientY }));
        send(from, 'dragstart');
        send(to, 'dragenter');
        if (send(to, 'dragover')) throw new Error('nothing can be dropped there');
        send(to, 'drop');
        send(from, 'dragend');
    };
    const $ = (css) => document.querySelector(css);
";
/// A script that returns whether the browser would ask before it leaves the page. The driver itself never asks.
const WARNS_ON_UNLOAD: &str = "return !dispatchEvent(new Event('beforeunload', { cancelable: true }))";
const DOWN: &str = "\u{e015}";
const ENTER: &str = "\u{e007}";

struct Designer {
    browser: Browser,
    site: String,
}

impl Designer {
    async fn sign_in(&self, account: &Account) {
        self.browser.open(&format!("{}/admin/", self.site)).await.unwrap();
        self.browser.fill("User name", &account.user).await.unwrap();
        self.browser.fill("Password", &account.password).await.unwrap();
        self.browser.submit().await.unwrap();
        self.browser.wait_for_text("Signed in as").await.unwrap();
    }

    /// Opens the workflow list of the only policy, and returns its path.
    async fn list(&self) -> String {
        self.browser.open(&format!("{}/admin/policies", self.site)).await.unwrap();
        let link = "return document.querySelector('th a[href^=\"/admin/policies/\"]').getAttribute('href')";
        let policy = self.browser.execute(link).await.unwrap().as_str().unwrap().to_owned();
        self.browser.open(&format!("{}{policy}", self.site)).await.unwrap();
        self.browser.press("Design the workflows").await.unwrap();
        self.browser.wait_for_text("New workflow").await.unwrap();
        format!("{policy}/workflows")
    }

    async fn drag(&self, what: &str, expected: &str) {
        self.browser.execute(&format!("{DRAG} drag({what});")).await.unwrap();
        self.browser.wait_for_text(expected).await.unwrap();
    }

    /// Presses the Enter key on a button.
    async fn enter(&self, label: &str, expected: &str) {
        self.browser.keys(&format!("button[aria-label='{label}']"), ENTER).await.unwrap();
        self.browser.wait_for_text(expected).await.unwrap();
    }

    async fn items(&self) -> Vec<String> {
        self.browser.texts("[data-item] .grip strong").await.unwrap()
    }

    /// Takes screenshots of the page, and checks it with axe-core.
    async fn look(&self, name: &str) {
        let mut wrong = Vec::new();
        for (viewport, colours, rules, which) in [
            (Viewport::Desktop, Colours::Light, Rules::All, "desktop"),
            (Viewport::Desktop, Colours::Dark, Rules::Colours, "dark"),
            (Viewport::Phone, Colours::Light, Rules::Layout, "phone"),
        ] {
            self.browser.resize(viewport).await.unwrap();
            self.browser.prefer(colours).await.unwrap();
            save_screenshot(&self.browser, &format!("designer-{name}-{which}")).await;
            wrong.extend(axe::violations(&self.browser, rules).await.unwrap());
            wrong.extend(layout::faults(&self.browser).await.unwrap());
        }
        self.browser.resize(Viewport::Desktop).await.unwrap();
        self.browser.prefer(Colours::Light).await.unwrap();
        assert!(wrong.is_empty(), "{name}: {wrong:#?}");
    }

    /// Copies the custom activity of *Careful reset* into *Unlock my account*. Then edits both at once, with a
    /// deliberate mistake.
    async fn share(&self, list: &str) {
        let browser = &self.browser;
        browser.open(&format!("{}{list}", self.site)).await.unwrap();
        browser.press("Unlock my account").await.unwrap();
        browser.wait_for_text("Custom activities of other workflows").await.unwrap();
        self.enter("Add a copy of Your badge, from Careful reset of Everyone", "at position 3 of 3.").await;
        self.enter("Move up: 3. Custom activity", "to position 2 of 3.").await;
        browser.wait_for_text("The same activity is in Careful reset of Everyone.").await.unwrap();
        self.look("9-shared").await;
        browser.choose("When you edit this activity", "Change it everywhere").await.unwrap();
        let script = "fn pre_load(run) { print(\"so far\"); shwo(`Hello ${run.user.displayName}.`); }";
        browser.fill("Script", script).await.unwrap();
        browser.press("Review changes").await.unwrap();
        for changed in ["Workflow “Unlock my account”", "Workflow “Careful reset”"] {
            browser.wait_for_text(changed).await.unwrap();
        }
        browser.press("Save these changes").await.unwrap();
        browser.wait_for_text("Saved as revision").await.unwrap();
    }

    /// Follows a link to a field of the policy, picks a group by keyboard, and corrects an error in another tab.
    async fn edit_policy(&self, list: &str) {
        let browser = &self.browser;
        let policy = list.trim_end_matches("/workflows");
        browser.open(&format!("{}{policy}#f-length-min", self.site)).await.unwrap();
        assert_eq!(browser.execute("return document.activeElement.name").await.unwrap(), "length.min");
        assert_eq!(browser.execute(WARNS_ON_UNLOAD).await.unwrap(), false);
        browser.fill("Lockout duration", "soon").await.unwrap();
        assert_eq!(browser.execute(WARNS_ON_UNLOAD).await.unwrap(), true);
        let search = "[aria-label$='Denied groups'][role=combobox]";
        browser.keys(search, "helpd").await.unwrap();
        browser.wait_for_text("CN=SSPR-Helpdesk").await.unwrap();
        self.look("11-policy").await;
        browser.keys(search, &format!("{DOWN}{ENTER}")).await.unwrap();
        browser.press("Review changes").await.unwrap();
        browser.wait_for_text("Lockout (error)").await.unwrap();
        browser.wait_for_text("Failed attempts are counted").await.unwrap();
        browser.fill("Lockout duration", "2 hours").await.unwrap();
        browser.press("Review changes").await.unwrap();
        browser.wait_for_text("Denied groups not set CN=SSPR-Helpdesk").await.unwrap();
        browser.press("Save these changes").await.unwrap();
        browser.wait_for_text("Saved as revision").await.unwrap();
    }

    /// Lets a user run into the mistake. Their error page shows a request id, under which *Scripts* shows the cause.
    async fn find_the_slip(&self, person: &Account) {
        let browser = &self.browser;
        start_task(browser, &self.site, "unlock-account", &person.user).await;
        browser.wait_for_text("Answer your security questions").await.unwrap();
        for (question, answer) in person.answers.as_object().unwrap() {
            browser.fill(question, answer.as_str().unwrap()).await.unwrap();
        }
        browser.submit().await.unwrap();
        browser.wait_for_text("PQ-SCRIPT-FAILED").await.unwrap();
        let request = browser.texts("dl.facts code").await.unwrap().remove(1);
        browser.open(&format!("{}/admin/scripts", self.site)).await.unwrap();
        browser.fill("Request", &request).await.unwrap();
        browser.press("Show").await.unwrap();
        browser.wait_for_text(&request).await.unwrap();
        let runs = browser.texts("tbody tr").await.unwrap();
        assert_eq!(runs.len(), 1, "{runs:?}");
        for expected in
            ["Your badge", "Unlock my account", "there is no function shwo", "line 1: so far", &request]
        {
            assert!(runs[0].contains(expected), "{expected}: {runs:?}");
        }
        self.look("10-scripts").await;
    }
}

#[tokio::test]
async fn a_workflow_is_composed_by_hand_and_by_keyboard_seen_tried_saved_taken_back_and_brought_again() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-designer-").tempdir().unwrap();
    let cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let accounts = cluster.demo_line().unwrap().accounts.clone();
    let person = |name: &str| accounts.iter().find(|account| account.user == name).unwrap().clone();
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    let designer = Designer { browser, site: cluster.node(2).unwrap().health.clone() };
    let browser = &designer.browser;
    designer.sign_in(&person("ada")).await;
    let list = designer.list().await;
    designer.look("1-list").await;
    browser.press("New workflow").await.unwrap();
    browser.wait_for_text("This workflow is still empty.").await.unwrap();

    // By drag and drop.
    designer.drag("$('[data-offer=reset]'), $('.steps'), true", "at position 1 of 1.").await;
    designer.drag("$('[data-offer=questions]'), $('[data-item=\"0\"]'), false", "at position 1 of 2.").await;
    designer.drag("$('[data-item=\"0\"] .grip'), $('[data-item=\"1\"]'), true", "to position 2 of 2.").await;
    assert_eq!(designer.items().await, ["Reset password", "Authenticate with security questions"]);
    browser.wait_for_text("activity 1 acts before the user is authenticated").await.unwrap();

    // By keyboard.
    designer.enter("Move up: 2. Authenticate with security questions", "to position 1 of 2.").await;
    designer.enter("Add Unlock account", "at position 3 of 3.").await;
    designer.enter("Remove: 3. Unlock account", "Removed").await;
    designer.enter("Add Display user agreement", "at position 3 of 3.").await;
    designer.enter("Move up: 3. Display user agreement", "to position 2 of 3.").await;
    assert_eq!(
        designer.items().await,
        ["Authenticate with security questions", "Display user agreement", "Reset password"]
    );
    let focused = "return document.activeElement.getAttribute('data-item')";
    assert_eq!(browser.execute(focused).await.unwrap(), "1", "the keyboard stays with what was moved");

    assert_eq!(browser.execute(WARNS_ON_UNLOAD).await.unwrap(), true, "the draft is not saved");

    // Its settings.
    browser.fill("Name", "Careful reset").await.unwrap();
    browser.fill("Description", "Only for who agrees.").await.unwrap();
    browser.fill("Text to accept", "Keep it to yourself.").await.unwrap();
    browser.click("[data-item='2'] summary").await.unwrap();
    browser.click("label[for='f-a-2-must-change']").await.unwrap();
    designer.look("2-design").await;

    browser.press("Preview").await.unwrap();
    for (page, words) in
        [(1, "Your user name"), (2, "Answer your security questions"), (3, "Keep it to yourself.")]
    {
        browser.wait_for_text(&format!("Preview of page {page} of 5")).await.unwrap();
        browser.wait_for_text(words).await.unwrap();
        if page == 2 {
            designer.look("3-preview").await;
        }
        browser.press("Next page").await.unwrap();
    }
    browser.wait_for_text("Choose a new password").await.unwrap();
    browser.press("Back to the designer").await.unwrap();

    browser.wait_for_text("The workflow, in order").await.unwrap();
    browser.fill("Test user", "alice").await.unwrap();
    browser.press("Try it (dry run)").await.unwrap();
    browser.wait_for_text("Would set the new password").await.unwrap();
    browser.wait_for_text("require another change at the next logon").await.unwrap();
    designer.look("4-dry-run").await;
    browser.press("Back to the designer").await.unwrap();

    // A custom activity, whose script runs in a separate process.
    browser.wait_for_text("The workflow, in order").await.unwrap();
    designer.enter("Add Custom activity", "at position 4 of 4.").await;
    for (label, value) in [
        ("Heading", "Your badge"),
        ("Field 1: label", "The number on it"),
        ("Field 1: name in scripts", "badge"),
        ("Script", "fn pre_load(run) { show(`Hello ${run.user.displayName}.`); loop {} }"),
        ("User attributes for script and command", "displayName"),
        ("Test user", "alice"),
    ] {
        browser.fill(label, value).await.unwrap();
    }
    browser.press("Try it (dry run)").await.unwrap();
    browser.wait_for_text("the script fails: it runs too long").await.unwrap();
    browser.press("Back to the designer").await.unwrap();
    browser.wait_for_text("The workflow, in order").await.unwrap();
    browser.click("[data-item='3'] summary").await.unwrap();
    let script = "fn pre_load(run) { show(`Hello ${run.user.displayName}.`); }";
    browser.fill("Script", script).await.unwrap();
    designer.look("5-custom").await;
    browser.fill("Test user", "alice").await.unwrap();
    browser.press("Try it (dry run)").await.unwrap();
    browser.wait_for_text("Hello Alice").await.unwrap();
    browser.press("Back to the designer").await.unwrap();

    browser.wait_for_text("The workflow, in order").await.unwrap();
    browser.press("Review changes").await.unwrap();
    browser.wait_for_text("Check your changes").await.unwrap();
    designer.look("6-confirm").await;
    browser.press("Save these changes").await.unwrap();
    browser.wait_for_text("Saved as revision").await.unwrap();
    browser.press("Undo this change").await.unwrap();
    browser.wait_for_text("Changes if you undo it").await.unwrap();
    designer.look("7-undo").await;
    let path = browser.url().await.unwrap();
    let made: u64 = path.trim_end_matches("/undo").rsplit('/').next().unwrap().parse().unwrap();
    browser.press(&format!("Undo revision {made}")).await.unwrap();
    browser.wait_for_text(&format!("Saved as revision {}.", made + 1)).await.unwrap();
    browser.open(&format!("{}{list}", designer.site)).await.unwrap();
    assert!(!browser.text().await.unwrap().contains("Careful reset"), "it is taken back");
    browser.open(&format!("{}/admin/history/{made}", designer.site)).await.unwrap();
    browser.press(&format!("Go back to revision {made}")).await.unwrap();
    browser.wait_for_text(&format!("Saved as revision {}.", made + 2)).await.unwrap();
    browser.open(&format!("{}{list}", designer.site)).await.unwrap();
    browser.wait_for_text("Careful reset").await.unwrap();

    browser.fill("Find a setting", "agreement").await.unwrap();
    browser.press("Find").await.unwrap();
    browser.wait_for_text("“agreement”").await.unwrap();
    browser.wait_for_text("Display user agreement").await.unwrap();
    designer.look("8-search").await;
    designer.share(&list).await;
    // Chromium advises a user name field beside the preview's password field, but the preview submits nothing.
    let advice = |line: &String| line.contains("Password forms should have");
    let expected: Vec<_> =
        browser.console().await.unwrap().into_iter().filter(|line| !advice(line)).collect();
    assert!(expected.is_empty(), "the console tells of {expected:?}");
    designer.find_the_slip(&person("alice")).await;
    designer.edit_policy(&list).await;
    designer.browser.stop().await.unwrap();
    cluster.stop().await.unwrap();
}

//! An operator asks for each action that the page offers, gets the approval, and presses each button that follows.

use super::*;
use crate::browser::fields_in;
use passquorum_domain::types::utc::Date;

type Fields = Vec<(String, String)>;

const TASK_PATHS: [&str; 9] = [
    "unlock",
    "passcode",
    "reset",
    "enforce-update",
    "force-change",
    "unlock-account",
    "enable",
    "first-password",
    "remove-method",
];

/// What the operator wants beside the task.
#[derive(Debug)]
enum Wish {
    Plain,
    LinkInDays(u32),
    Methods(usize),
}

/// The path and the fields of each button that does a task.
fn task_buttons(page: &Page) -> Vec<(String, Fields)> {
    let mut buttons = Vec::new();
    for form in page.html.split("<form method=\"post\" action=\"/helpdesk/").skip(1) {
        let (path, form) = form.split("</form>").next().unwrap().split_once('"').unwrap();
        for button in form.split("<button").skip(1).filter(|_| TASK_PATHS.contains(&path)) {
            let own = fields_in(&format!("<input{}>", button.split('>').next().unwrap()));
            buttons.push((format!("/helpdesk/{path}"), [fields_in(form), own].concat()));
        }
    }
    buttons
}

async fn post(browser: &mut Browser, path: &str, fields: &Fields) -> Page {
    browser
        .submit(path, &Vec::from_iter(fields.iter().map(|(name, value)| (name.as_str(), value.as_str()))))
        .await
}

impl Scene {
    fn methods(&self) -> Vec<String> {
        self.world
            .consensus
            .state()
            .credentials(subject(&self.world, "alice"))
            .map(|method| method.id.to_string())
            .collect()
    }

    fn details(&self, wish: &Wish) -> Fields {
        match wish {
            Wish::Plain => Vec::new(),
            Wish::LinkInDays(days) => {
                let day = Date::from_timestamp(self.world.clock.now().plus(Span::days(*days)));
                vec![("to".into(), HOME.into()), ("valid_from".into(), day.to_string())]
            }
            Wish::Methods(count) => {
                self.methods().into_iter().take(*count).map(|id| ("credential".into(), id)).collect()
            }
        }
    }

    fn is_spent(&self) -> bool {
        self.world
            .consensus
            .state()
            .approvals(self.world.clock.now())
            .any(|approval| !approval.used_tasks.is_empty())
    }

    fn identity(&self, once: &str) -> Fields {
        named(&self.world, "alice", once).into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
    }

    /// Returns what the approver has read, unless the request was refused.
    async fn get_approval(&mut self, task: HelpdeskTask, details: &Fields) -> Option<String> {
        let request = vec![
            ("reason".into(), "Showed her badge".into()),
            (format!("task-{}", task.as_str()), "on".into()),
        ];
        let fields = [self.identity("request"), request, details.clone()].concat();
        post(&mut self.operator, "/helpdesk/verify", &fields).await;
        let page = self.approver.get("/admin/approvals").await;
        self.approver
            .submit("/admin/approvals", &[("id", &page.hidden("id")?), ("decision", "approve")])
            .await;
        Some(page.html)
    }

    /// Tries the approval on an address or a method that it does not name.
    async fn deviate(&mut self, wish: &Wish) -> Option<String> {
        let (path, field) = match wish {
            Wish::LinkInDays(_) => ("/helpdesk/first-password", ("to".into(), "thief@home.example".into())),
            Wish::Methods(1) => ("/helpdesk/remove-method", ("credential".into(), self.methods().pop()?)),
            _ => return None,
        };
        let (approved, fields) =
            (self.world.consensus.state(), [self.identity("other"), vec![field]].concat());
        let is_refused =
            post(&mut self.operator, path, &fields).await.status.is_client_error() && !self.is_spent();
        self.world.consensus.set_state(approved);
        (!is_refused).then(|| "the approval allowed something else".to_owned())
    }

    /// Presses one of the buttons that an approval leads to. Returns false if there is no such button.
    async fn press_approved(&mut self, task: HelpdeskTask, wish: &Wish, index: usize) -> bool {
        let (name, details) = (format!("{task:?} {wish:?}, button {index}"), self.details(wish));
        let Some(read) = self.get_approval(task, &details).await else {
            let is_too_late = matches!(wish, Wish::LinkInDays(55));
            self.end_case(
                &name,
                Vec::from_iter((!is_too_late).then(|| "an offered request was refused".to_owned())),
            );
            return false;
        };
        let named: &[&str] = match wish {
            Wish::LinkInDays(_) => &[HOME],
            Wish::Methods(2) => &["Authenticator app", "Recovery codes"],
            _ => &[],
        };
        let mut faults = Vec::from_iter(
            named
                .iter()
                .filter(|text| !read.contains(**text))
                .map(|text| format!("the approver did not read {text:?}")),
        );
        faults.extend(self.deviate(wish).await);
        let Some((path, mut fields)) =
            task_buttons(&find(&mut self.operator, "alice").await).into_iter().nth(index)
        else {
            if index == 0 {
                self.end_case(&name, vec!["the approved action is not offered".into()]);
            }
            self.rewind();
            return false;
        };
        for (name, value) in fields.iter_mut().filter(|(_, value)| value.is_empty()) {
            value.extend(details.iter().find(|(detail, _)| detail == name).map(|(_, typed)| typed.as_str()));
        }
        let expected = self.methods().len() - if let Wish::Methods(count) = wish { *count } else { 0 };
        let page = post(&mut self.operator, &path, &fields).await;
        if page.status != StatusCode::OK {
            faults.push(format!("{path} was refused with {}, spent: {}", page.status, self.is_spent()));
        } else if self.methods().len() != expected {
            faults.push(format!("{} methods remain, not {expected}", self.methods().len()));
        }
        let is_open = self
            .world
            .consensus
            .state()
            .has_open_objection(subject(&self.world, "alice"), self.world.clock.now());
        faults.extend(
            (task == HelpdeskTask::UnlockProfile && is_open).then(|| "the report stays open".to_owned()),
        );
        faults.extend(self.check(&page).await);
        let reloaded = post(&mut self.operator, &path, &fields).await;
        faults.extend(reloaded.has_message("remedy-forbidden").then(|| "a reload advises a role".to_owned()));
        self.end_case(&name, faults);
        true
    }

    /// The unlock has a button even if the node sees no lock.
    async fn unlock_without_approval(&mut self) {
        edit_policy(&self.world, |policy| policy.helpdesk.verification = None);
        let fields = self.identity("unlock");
        let page = post(&mut self.operator, "/helpdesk/unlock-account", &fields).await;
        let faults = self.check(&page).await;
        self.end_case("the unlock without an approval", faults);
    }
}

pub(super) async fn play(scene: &mut Scene) {
    let page = find(&mut scene.operator, "alice").await;
    for task in HelpdeskTask::ALL
        .into_iter()
        .filter(|task| page.html.contains(&format!("name=\"task-{}\"", task.as_str())))
    {
        let wishes = match task {
            HelpdeskTask::SendFirstPasswordLink => vec![Wish::LinkInDays(2), Wish::LinkInDays(55)],
            HelpdeskTask::RemoveMethod => vec![Wish::Methods(1), Wish::Methods(2)],
            _ => vec![Wish::Plain],
        };
        for wish in &wishes {
            let mut index = 0;
            while Box::pin(scene.press_approved(task, wish, index)).await {
                index += 1;
            }
        }
    }
    scene.unlock_without_approval().await;
}

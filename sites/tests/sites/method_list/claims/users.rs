//! Alice takes each built-in task as far as its pages lead.

use super::*;
use crate::browser::fields_in;

const NEW: &str = "Tide lamp cork 7";

impl Scene {
    /// What she enters on a page, if it has anything for her.
    fn input(&self, page: &Page, has_phone: bool, passcode: &str) -> Option<Vec<(&'static str, String)>> {
        let fields = fields_in(page.html.split_once("action=\"/self-service/step")?.1);
        let asks = |name: &str| fields.iter().any(|(field, _)| field == name);
        let password = || self.account.password.clone();
        if asks("new") {
            Some(
                [("new", NEW.to_owned()), ("confirm", NEW.to_owned())]
                    .into_iter()
                    .chain(asks("current").then(|| ("current", password())))
                    .collect(),
            )
        } else if asks("passcode") {
            Some(vec![("passcode", passcode.to_owned())])
        } else if asks("password") {
            Some(vec![("password", password())])
        } else if asks("code") && page.heading() != METHODS {
            let typed = if has_phone {
                code(&self.world, self.app.as_ref()?, 0)
            } else {
                self.codes.first()?.clone()
            };
            Some(vec![("code", typed)])
        } else {
            Some(Vec::new())
        }
    }

    async fn take_task(&mut self, task: &str, has_phone: bool) {
        let passcode = if task == "use-passcode" {
            edit_policy(&self.world, |policy| policy.helpdesk.verification = None);
            lost_factors::assign_passcode(&self.world).await
        } else {
            String::new()
        };
        let mut browser = Browser::new(self.world.node("n1"));
        let mut page = start(&mut browser, task, "alice").await;
        let mut faults = Vec::new();
        for _ in 0..4 {
            let Some(input) =
                self.input(&page, has_phone, &passcode).filter(|_| page.status == StatusCode::OK)
            else {
                break;
            };
            let is_proof = input.iter().any(|(name, _)| ["code", "password", "passcode"].contains(name));
            if page.heading() == METHODS && task == "unlock-account" {
                let is_told = page.html.contains("account has been unlocked")
                    || page.html.contains("account was not locked");
                let is_locked = self.world.directory.user("alice").record.status.locked;
                faults
                    .extend((is_locked || !is_told).then(|| "the methods come before the unlock".to_owned()));
            }
            let fields: Vec<_> = input.iter().map(|(name, value)| (*name, value.as_str())).collect();
            page = browser.post(STEP, &fields).await;
            if !is_proof && !page.status.is_success() && page.status != StatusCode::UNPROCESSABLE_ENTITY {
                faults.push(format!("an offered step was refused: {}", page.heading()));
            }
            let is_right_code = fields.iter().any(|(name, _)| *name == "code");
            faults.extend(
                (is_right_code && page.html.contains("attempts left"))
                    .then(|| "a right code counts as wrong".to_owned()),
            );
        }
        if page.html.contains(">Try again</a>") && browser.get(STEP).await.status == page.status {
            faults.push(format!("trying again cannot help: {}", page.heading()));
        }
        if task == "unlock-account"
            && self.facts.contains(&Fact::Blocked)
            && page.heading().contains("not locked")
        {
            faults.extend(
                (!page.html.contains("accepts your password again"))
                    .then(|| "the end of the block is not told".to_owned()),
            );
        }
        if page.has_message("password-is-managed") && page.heading() != METHODS {
            let rows = event_rows(&mut self.operator).await;
            faults.extend(
                (!rows.concat().contains("cannot change password"))
                    .then(|| "the refusal left no event".to_owned()),
            );
        }
        faults.extend(self.check(&page).await);
        self.end_case(&format!("{task}, with her phone: {has_phone}"), faults);
    }
}

pub(super) async fn play(scene: &mut Scene) {
    for task in ["forgot-password", "unlock-account"] {
        for has_phone in [true, false] {
            Box::pin(scene.take_task(task, has_phone)).await;
        }
    }
    for task in ["change-password", "register", "manage-profile", "use-passcode", "my-notifications"] {
        Box::pin(scene.take_task(task, true)).await;
    }
}

//! *Change password*: the current password and the new one on one page. The current one proves who the user is. It
//! counts as an attempt and is never carried from page to page.
//!
//! Until the current password is verified, the page shows only the policy's rules: the domain's may differ from user to
//! user.

use super::around::Taken;
use super::check_password::{self, Checked};
use super::new_password;
use super::{ActivityHandler, Sample};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, text};
use crate::ports::breaches;
use crate::run::{Context, StepView, under_ticket};
use crate::visitor::Form;
use async_trait::async_trait;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::password_rules::{PasswordOwner, effective_rules};
use passquorum_domain::policy::workflow::ChangePassword;
use passquorum_domain::state::ticket::TicketKind;

#[async_trait]
impl ActivityHandler for ChangePassword {
    fn label(&self) -> &'static str {
        "Change password"
    }

    fn key(&self) -> &'static str {
        "change"
    }

    fn about(&self) -> &'static str {
        "Changes the password. The user enters the current one on the same page."
    }

    fn part(&self) -> Option<Key> {
        Some(Key("part-new-password"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would change the password.".to_owned())
    }

    async fn show(&self, context: &Context<'_>, _: Option<&Form>) -> Result<StepView, Failure> {
        let rules = effective_rules(&context.policy()?.password_rules, None);
        breaches::can_check(context.app, &rules).await?;
        Ok(new_password::page(true, &rules, &PasswordOwner::default()))
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepView> {
        Some(new_password::example(true, sample))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<Taken, Failure> {
        let mut problems = Problems::default();
        let current = problems.take("current", form.password("current"));
        let new = new_password::chosen(form, &mut problems);
        let (Some(current), Some(new)) = (current, new) else { return Ok(Taken::Wrong(problems)) };
        if current.expose() == new.expose() {
            problems.add("new", text::SAME_AS_CURRENT);
        }
        let rules = effective_rules(&context.policy()?.password_rules, None);
        if !new_password::meets(context.app, &rules, &new, &PasswordOwner::default(), &mut problems).await? {
            return Ok(Taken::Wrong(problems));
        }
        if let Checked::Wrong(counted) = check_password::check(context, &current).await? {
            problems.add(
                "current",
                counted.left_after(text::WRONG_PASSWORD, context.policy()?, &context.app.ports)?,
            );
            return Ok(Taken::Wrong(problems));
        }
        let user = context.known_user()?.clone();
        let (rules, owner) = new_password::rules_for(context, &user).await?;
        if !new_password::meets(context.app, &rules, &new, &owner, &mut problems).await? {
            return Ok(Taken::Wrong(problems));
        }
        let directory = context.directory(&user).await?;
        let work = async move { directory.change_password(&user, &current, &new).await };
        Ok(Taken::right(under_ticket(context, TicketKind::Change, work)?, new_password::verdict))
    }
}

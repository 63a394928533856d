//! *Reset password*: a new password without the old one, under the stricter of the policy's and the domain's rules.
//!
//! An administrator who edits a policy could get into the accounts that it serves. So a policy with administrators of
//! its own never resets the password of a user with a role on the Admin or Helpdesk site. This keeps its administrators
//! from gaining that role.

use super::around::Taken;
use super::new_password;
use super::{ActivityHandler, Sample};
use crate::configuration::settings::{Entry, Setting, setting};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, text};
use crate::people;
use crate::people::sign_in;
use crate::run::{Context, StepView, under_ticket};
use crate::visitor::Form;
use async_trait::async_trait;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::policy::workflow::ResetPassword;
use passquorum_domain::ports::ResetOptions;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;

#[async_trait]
impl ActivityHandler for ResetPassword {
    fn label(&self) -> &'static str {
        "Reset password"
    }

    fn key(&self) -> &'static str {
        "reset"
    }

    fn about(&self) -> &'static str {
        "Sets a new password without the old one."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[
                setting(
                    "unlock",
                    "Unlock the account too",
                    "Otherwise an account that the domain has locked stays locked until the domain unlocks it.",
                    Entry::Check,
                ),
                setting(
                    "must_change",
                    "Require another change at the next logon",
                    "The new password then works for one logon only.",
                    Entry::Check,
                ),
            ]
        }
    }

    fn part(&self) -> Option<Key> {
        Some(Key("part-new-password"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        let unlocks = if self.unlock { ", unlock the account" } else { "" };
        let then = if self.must_change { ", and require another change at the next logon" } else { "" };
        Some(format!("Would set the new password{unlocks}{then}."))
    }

    async fn show(&self, context: &Context<'_>, _: Option<&Form>) -> Result<StepView, Failure> {
        permit(context, context.known_user()?).await?;
        let rules = new_password::rules_for(context, context.known_user()?).await?;
        rules.can_check(context.app).await?;
        new_password::page(context, false, &rules)
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepView> {
        Some(new_password::example(false, sample))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<Taken, Failure> {
        let user = context.known_user()?.clone();
        permit(context, &user).await?;
        let mut problems = Problems::default();
        let Some(new) = new_password::chosen(form, &mut problems) else { return Ok(Taken::Wrong(problems)) };
        let rules = new_password::rules_for(context, &user).await?;
        let Some(accepted) =
            rules.judge(context.app, (&new, None), context.language(), &mut problems).await?
        else {
            return Ok(Taken::Wrong(problems));
        };
        let (ports, directory) = (context.app.ports.clone(), context.directory(&user).await?);
        let options = ResetOptions { unlock: self.unlock, must_change: self.must_change };
        let work = async move {
            accepted.set_by(directory.reset_password(&user, &new, options), &ports, &*directory).await
        };
        Ok(Taken::right(under_ticket(context, TicketKind::Reset, work)?, new_password::verdict))
    }
}

async fn permit(context: &Context<'_>, user: &UserRef) -> Result<(), Failure> {
    let config = context.config();
    if !config.is_delegated(context.policy()?.id) {
        return Ok(());
    }
    match people::matches_of(&context.app.ports, config, user).await? {
        Some(ways) if sign_in::is_staff(config, &ways).await? => {
            Err(Failure::new(ErrorCode::Forbidden).saying(text::RESET_NOT_FOR_STAFF))
        }
        _ => Ok(()),
    }
}

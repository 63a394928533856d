//! *Reset password*: a new password without the old one, under the stricter of the policy's and the domain's rules.

use super::hooks::SubmitOutcome;
use super::{ActivityHandler, Sample, new_password};
use crate::configuration::settings::{Entry, Setting, setting};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::first_password;
use crate::locale::Key;
use crate::offline;
use crate::offline::{Asker, CHALLENGE, COMPUTER, OfflineChallenge, Prepared};
use crate::run::{Context, StepView, Verdict, under_ticket};
use crate::visitor::Form;
use crate::visitor::step_form::{Field, Group, Legend, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::ResetPassword;
use passquorum_domain::ports::ResetOptions;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ticket::TicketKind;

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
                setting(
                    "offline",
                    "Allow users to reset passwords offline",
                    "The user gets a response that a computer away from the network accepts with the new password. Name the groups of computers under General.",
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

    async fn show(&self, context: &Context<'_>, form: Option<&Form>) -> Result<StepView, Failure> {
        permit(context).await?;
        let rules = new_password::rules_for(context).await?;
        rules.can_check(context.app).await?;
        let page = new_password::page(context, false, &rules).await?;
        Ok(match &context.progress.offline {
            Some(asked) => StepView::Drawn(for_computer(self, context, page, asked).filled_from(form)),
            None => page,
        })
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepView> {
        Some(new_password::example(false, sample))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<SubmitOutcome, Failure> {
        let user = context.known_user()?.clone();
        permit(context).await?;
        let mut problems = Problems::default();
        let asked = asked(self, context, form, &mut problems).await?;
        let Some(new) = new_password::chosen(form, &mut problems).filter(|_| problems.is_empty()) else {
            return Ok(SubmitOutcome::Wrong(problems));
        };
        let (ports, directory) = (context.app.ports.clone(), context.directory(&user).await?);
        // This comes before the rules: by the rule on history, a repeated form has a password that was used before.
        let pending = match asked {
            Some(asked) => {
                let (subject, run) = (context.subject(), context.progress.response_name(&ports)?);
                let (actor, note) = (Actor::User(subject), context.note());
                let asker = Asker { actor, user: &context.account().await?, subject, run, note };
                match offline::prepare(context.app, asker, &asked, &new, &mut problems).await? {
                    Some(Prepared::New(pending)) => Some(pending),
                    Some(Prepared::Repeated(_)) => return Ok(Verdict::Acted.into()),
                    None => return Ok(SubmitOutcome::Wrong(problems)),
                }
            }
            None => None,
        };
        let rules = new_password::rules_for(context).await?;
        let Some(accepted) =
            rules.judge(context.app, (&new, None), context.language(), &mut problems).await?
        else {
            return Ok(SubmitOutcome::Wrong(problems));
        };
        if let Some(link) = context.progress.link_use(&ports)? {
            first_password::spend(&ports, (&user, context.subject()), link, &context.note()).await?;
        }
        let options = ResetOptions { unlock: self.unlock, must_change: self.must_change };
        let (reuse, delivery) =
            (accepted.reuse(), context.delivery(&new, context.connected_accounts().await?).await?);
        let work = async move {
            accepted.set_by(directory.reset_password(&user, &new, options), &ports, &*directory).await?;
            Ok(offline::commit(pending, &ports).await)
        };
        let ticketed = delivery.after(under_ticket(context, TicketKind::Reset, work).await?);
        Ok(SubmitOutcome::Right(Box::pin(async move {
            Ok(match ticketed.await?.apart() {
                (_, Some(Err(failure))) => Verdict::Failed(failure),
                (end, _) => new_password::verdict(end, reuse),
            })
        })))
    }

    fn shows_again(&self, field: &str) -> bool {
        [COMPUTER, CHALLENGE].contains(&field)
    }
}

fn is_offline(settings: &ResetPassword, context: &Context<'_>) -> bool {
    settings.offline
        && context.progress.offline.is_some()
        && context.config().general.offline_domain().is_some()
}

/// The computer that is to take the password. A program need not send again what it began the run with.
async fn asked(
    settings: &ResetPassword,
    context: &Context<'_>,
    form: &Form,
    problems: &mut Problems,
) -> Result<Option<OfflineChallenge>, Failure> {
    if !is_offline(settings, context) {
        return Ok(None);
    }
    let asked = if form.text(CHALLENGE).is_some() {
        OfflineChallenge::read(form, problems)
    } else {
        context.progress.offline.clone()
    };
    let ports = &context.app.ports;
    // The last page would show a response for the password before.
    if asked.is_none()
        && problems.is_empty()
        && offline::kept(ports, &*ports.current().await?, context.progress.response_name(ports)?)?.is_some()
    {
        problems.add(CHALLENGE, Key("offline-answered"));
    }
    Ok(asked)
}

/// Adds what the user's computer shows, so that the user can correct it or go on without it.
fn for_computer(
    settings: &ResetPassword,
    context: &Context<'_>,
    page: StepView,
    asked: &OfflineChallenge,
) -> StepForm {
    let texts = context.texts();
    let mut form = super::form(page, &texts);
    if !is_offline(settings, context) {
        return form.saying(texts.text("offline-not-for-you").into());
    }
    let field = |name, Key(label), value| Field {
        value,
        is_required: false,
        is_secret: false,
        ..Field::typed(name, texts.text(label), Typing::Passcode).long(None, 255)
    };
    let computer = field(COMPUTER, Key("offline-computer"), asked.0.to_string());
    let mut challenge = field(CHALLENGE, Key("offline-challenge"), asked.1.to_string());
    challenge.hints.push(texts.text("offline-challenge-optional"));
    let legend = Some(Legend::Heading(texts.text("offline-legend")));
    form.groups.push(Group { legend, fields: vec![computer, challenge] });
    form
}

async fn permit(context: &Context<'_>) -> Result<(), Failure> {
    context.require_notification().await?;
    new_password::may_choose(context).await
}

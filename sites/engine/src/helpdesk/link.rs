//! An operator sends a new employee the link for their first password. The operator never sees it.

use super::person_status::PersonStatus;
use super::tasks::Help;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::first_password::sending::{self, LinkOrder, LinkSender, TO, VALID_FROM};
use crate::locale::{Key, Message};
use crate::visitor::Form;

pub(super) fn read(form: &Form, user: &PersonStatus, problems: &mut Problems) -> Option<LinkOrder> {
    let to = form.text(TO).unwrap_or("");
    LinkOrder::read(&user.config, &user.policy.first_password, to, form.text(VALID_FROM), None, problems)
}

pub(super) async fn send(help: &Help<'_>, order: LinkOrder) -> Result<Message, Failure> {
    let Help { context, user, .. } = help;
    let sender =
        LinkSender { actor: context.staff.actor(), request: help.request()?, note: context.note(user) };
    let sent = sending::send(&context.app, sender, &user.record.user, order).await?;
    Ok(Key("link-sent").with("to", sent.to).with("from", sent.valid_from).with("until", sent.valid_until))
}

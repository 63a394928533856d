//! Turns the content of a step into texts, fields and buttons. Each activity's file builds its own form.

use super::custom::{self, OwnForm};
use super::{
    accept_agreement, answer_questions, captcha, check_passcode, check_password, choose_method, edit_profile,
    enable_account, mail_code, new_password, private_address, subscribe, unlock_account,
};
use crate::locale::Texts;
use crate::run::StepView;
use crate::visitor::step_form::StepForm;

/// The form of a step in one language.
pub fn form(view: StepView, texts: &Texts) -> StepForm {
    match view {
        StepView::Questions { texts: questions } => answer_questions::form(&questions, texts),
        StepView::Password => check_password::form(texts),
        StepView::Profile { slots, min_answer, min_question } => {
            edit_profile::form(slots, min_answer, min_question, texts)
        }
        StepView::NewPassword { ask_current, rules, names } => {
            new_password::form(ask_current, &rules, &names, texts)
        }
        StepView::Drawn(form) => form,
        StepView::Unlock => unlock_account::form(texts),
        StepView::Enable => enable_account::form(texts),
        StepView::Passcode => check_passcode::form(texts),
        StepView::Agreement { paragraphs } => accept_agreement::form(paragraphs, texts),
        StepView::Captcha { challenge, bits, terms, pause } => {
            captcha::form(challenge, bits, terms, pause, texts)
        }
        StepView::Methods { offered } => choose_method::form(&offered, texts),
        StepView::Chosen(view) => choose_method::with_way_back(form(*view, texts), texts),
        StepView::MailCode { to, sent, digits, minutes } => {
            mail_code::form(&to, sent, digits, minutes, texts)
        }
        StepView::Notifications { offered, always } => subscribe::form(&offered, &always, texts),
        StepView::Custom { title, paragraphs, fields } => {
            custom::form(OwnForm { title, paragraphs, fields, called: Vec::new() }, texts)
        }
        StepView::Called(called, view) => match *view {
            StepView::Custom { title, paragraphs, fields } => {
                custom::form(OwnForm { title, paragraphs, fields, called }, texts)
            }
            view => form(view, texts),
        },
        StepView::Said(said, view) => {
            let mut form = form(*view, texts);
            form.text.extend(said.into_iter().map(Into::into));
            form
        }
        StepView::PrivateAddress { typed, sent: true, digits, minutes, .. } => {
            private_address::code_form(typed, digits, minutes, texts)
        }
        StepView::PrivateAddress { present, typed, optional, .. } => {
            private_address::form(present, typed, optional, texts)
        }
    }
}

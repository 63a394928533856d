//! The released format of a step's page between nodes.
//!
//! Below feature level 7 a DMZ node words the pages itself, so it gets the data of a [`StepForm`] instead of the form. The check before
//! a search travels this way at every level.

use super::custom::{self, CustomField, LocalizedCustomForm};
use super::edit_profile::{self, ProfileSlot};
use super::{
    CaptchaCheck, accept_agreement, answer_questions, captcha, change_password, check_passcode,
    check_password, choose_method, confirm, email_code, enable_account, handler, hooks, new_password,
    private_address, reset_password, subscribe, unlock_account,
};
use crate::error::AppError;
use crate::locale::{Message, Texts};
use crate::passwords::UserRules;
use crate::run::RunContext;
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use passquorum_domain::policy::password_rules::{PasswordRule, legacy_page_rules};
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, EmailCodeAuthentication, NotificationEvent, RegisterPrivateAddress,
};
use passquorum_domain::types::feature_level::FeatureLevel;
use serde::{Deserialize, Serialize};

/// The content of a step's page. Its serialized form must not change.
#[derive(Debug, Serialize, Deserialize)]
pub enum StepView {
    /// Answers to these questions.
    Questions { texts: Vec<String> },
    /// The current password.
    Password,
    /// Security questions to register.
    Profile {
        slots: Vec<ProfileSlot>,
        /// The minimum length of an answer.
        min_answer: u32,
        /// The minimum length of a question that the user writes.
        min_question: u32,
    },
    /// A new password.
    NewPassword {
        /// Whether the page also asks for the current password.
        ask_current: bool,
        rules: Vec<PasswordRule>,
        /// Names that it must not contain, if the page may show them.
        names: Vec<String>,
    },
    /// A confirmation to unlock the account.
    Unlock,
    /// A confirmation to enable the account.
    Enable,
    /// A passcode of the helpdesk.
    Passcode,
    /// A text to accept.
    Agreement { paragraphs: Vec<String> },
    /// A computation for the browser, or a sum for the visitor.
    Captcha {
        /// The input of the computation.
        challenge: String,
        /// The number of leading zero bits that the result must have.
        bits: u8,
        /// The two numbers to add.
        terms: (u8, u8),
        /// The minimum time for an answer, in seconds.
        pause: u32,
    },
    /// A choice of methods to prove who the user is.
    Methods {
        /// The methods in order. The first is preselected.
        offered: Vec<AuthenticationMethod>,
    },
    /// The page of the chosen method. The user may choose another one.
    Chosen(Box<Self>),
    /// A code that is sent by email.
    MailCode {
        /// The masked address, or a description of it.
        to: Message,
        /// Whether the code was sent.
        sent: bool,
        /// The number of digits.
        digits: u8,
        /// How long it is valid, in minutes.
        minutes: u64,
    },
    /// The user's choice of email notifications.
    Notifications {
        /// The kinds that the user may turn off, and whether each is on.
        offered: Vec<(NotificationEvent, bool)>,
        /// The kinds that every user gets.
        always: Vec<NotificationEvent>,
    },
    /// A form that an administrator defined.
    Custom {
        title: String,
        /// The administrator's instructions and the texts of the script.
        paragraphs: Vec<String>,
        fields: Vec<CustomField>,
    },
    /// The texts of a script around an activity, and the page of the activity.
    #[serde(rename = "Said")]
    WithScriptText(Vec<String>, Box<Self>),
    /// The labels of an administrator's form in the page's language, one list of options for each field, and the form itself. A list
    /// is empty if the labels equal the submitted values.
    #[serde(rename = "Called")]
    WithLabels(Vec<Vec<String>>, Box<Self>),
    /// A private email address, and then the code that was sent to it.
    PrivateAddress {
        /// The present address, masked.
        present: Option<String>,
        /// The typed address.
        #[serde(rename = "typed")]
        input: String,
        /// Whether a code was sent to the typed address.
        sent: bool,
        /// Whether the user may have none.
        optional: bool,
        /// The number of digits of a code.
        digits: u8,
        /// How long a code is valid, in minutes.
        minutes: u64,
    },
    /// A page that is in words already. Known from feature level 7 on.
    #[serde(rename = "Drawn")]
    Form(StepForm),
}

impl StepView {
    /// An activity's page, in a form that every node of the realm can read.
    pub(crate) async fn for_step(
        context: &RunContext<'_>,
        activity: &Activity,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<Self, AppError> {
        if context.app.ports.has_level(FeatureLevel::SEVENTH) {
            return super::show(context, activity, input, texts).await.map(Self::Form);
        }
        let paragraphs = hooks::pre_load(context, activity.hooks()).await?;
        let view = if let Activity::AuthenticationMethods(methods) = activity
            && let Some((_, method)) = choose_method::selected_method(context, methods)
        {
            Self::Chosen(Box::new(Self::for_activity(context, &method.to_activity(), input, texts).await?))
        } else {
            Self::for_activity(context, activity, input, texts).await?
        };
        Ok(if paragraphs.is_empty() { view } else { Self::WithScriptText(paragraphs, Box::new(view)) })
    }

    async fn for_activity(
        context: &RunContext<'_>,
        activity: &Activity,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<Self, AppError> {
        Ok(match activity {
            Activity::AuthenticateWithPassword(_) => Self::Password,
            Activity::AuthenticateWithPasscode(_) => Self::Passcode,
            Activity::UnlockAccount(_) => Self::Unlock,
            Activity::EnableAccount(_) => Self::Enable,
            Activity::AuthenticationMethods(methods) => Self::Methods { offered: methods.offered.clone() },
            Activity::AuthenticateWithQuestions(settings) => {
                Self::Questions { texts: answer_questions::load_questions(context, settings).await? }
            }
            Activity::AuthenticateWithMailCode(settings) => Self::MailCode {
                to: email_code::describe_address(context, settings.to).await?,
                sent: context.progress.activity_state.code_sent,
                digits: settings.digits,
                minutes: email_code::lifetime_minutes(*settings),
            },
            Activity::AcceptAgreement(settings) => {
                let text = accept_agreement::render_text(context, settings).await?;
                Self::Agreement { paragraphs: accept_agreement::split_paragraphs(&text) }
            }
            Activity::Captcha(settings) => {
                Self::for_captcha(&CaptchaCheck::for_step(context, *settings), input)?
            }
            Activity::SubscribeToNotifications(settings) => Self::Notifications {
                offered: subscribe::load_choices(context, settings).await?,
                always: subscribe::mandatory_events(settings),
            },
            Activity::Custom(settings) => {
                let LocalizedCustomForm { title, paragraphs, fields, option_labels } =
                    custom::load_form(context, settings, input).await?;
                let view = Self::Custom { title, paragraphs, fields };
                if option_labels.iter().all(Vec::is_empty) {
                    view
                } else {
                    Self::WithLabels(option_labels, Box::new(view))
                }
            }
            Activity::EditProfile(_) => Self::for_profile(context, input).await?,
            Activity::RegisterPrivateAddress(settings) => {
                Self::for_private_address(context, settings, input).await?
            }
            Activity::ChangePassword(_) => {
                Self::for_new_password(context, true, &change_password::page_rules(context).await?).await?
            }
            Activity::ResetPassword(_) if context.progress.offline.is_none() => {
                Self::for_new_password(context, false, &reset_password::page_rules(context).await?).await?
            }
            _ => Self::Form(handler(activity).show(context, input, texts).await?),
        })
    }

    pub(crate) fn for_captcha(check: &CaptchaCheck<'_>, input: Option<&FormData>) -> Result<Self, AppError> {
        let challenge = check.page_challenge(input)?;
        Ok(Self::Captcha {
            challenge: challenge.text,
            bits: check.settings.difficulty,
            terms: challenge.terms,
            pause: captcha::pause_seconds(check.settings),
        })
    }

    async fn for_profile(context: &RunContext<'_>, input: Option<&FormData>) -> Result<Self, AppError> {
        if let Some(page) = confirm::show_if_needed(context).await? {
            return Ok(Self::Form(page));
        }
        let qa = &context.policy()?.qa;
        let slots = edit_profile::load_slots(context, qa, input).await?;
        Ok(Self::Profile { slots, min_answer: qa.min_answer_length, min_question: qa.min_question_length })
    }

    async fn for_private_address(
        context: &RunContext<'_>,
        settings: &RegisterPrivateAddress,
        input: Option<&FormData>,
    ) -> Result<Self, AppError> {
        if let Some(page) = private_address::confirmation_page(context, settings).await? {
            return Ok(Self::Form(page));
        }
        let pending = context.progress.activity_state.address.as_ref();
        let code = EmailCodeAuthentication::default();
        let present = if pending.is_some() { None } else { private_address::masked_address(context).await? };
        Ok(Self::PrivateAddress {
            present,
            input: pending.map_or_else(|| private_address::input_address(input), |to| to.as_str().to_owned()),
            sent: pending.is_some(),
            optional: !settings.required,
            digits: code.digits,
            minutes: email_code::lifetime_minutes(code),
        })
    }

    async fn for_new_password(
        context: &RunContext<'_>,
        ask_current: bool,
        rules: &UserRules,
    ) -> Result<Self, AppError> {
        if let Some(page) = new_password::show_detailed(context, ask_current, rules).await? {
            return Ok(Self::Form(page));
        }
        let basic = legacy_page_rules(&context.policy()?.password_rules, rules.domain_rules());
        let names = new_password::forbidden_names(context, &basic, rules);
        Ok(Self::NewPassword { ask_current, rules: basic, names })
    }
}

/// The form of a step in one language.
pub fn build_form(view: StepView, texts: &Texts) -> StepForm {
    match view {
        StepView::Questions { texts: questions } => answer_questions::build_form(&questions, texts),
        StepView::Password => check_password::build_form(texts),
        StepView::Profile { slots, min_answer, min_question } => {
            edit_profile::build_form(slots, min_answer, min_question, texts)
        }
        StepView::NewPassword { ask_current, rules, names } => {
            new_password::build_form(ask_current, &rules, &names, texts)
        }
        StepView::Form(form) => form,
        StepView::Unlock => unlock_account::build_form(texts),
        StepView::Enable => enable_account::build_form(texts),
        StepView::Passcode => check_passcode::build_form(texts),
        StepView::Agreement { paragraphs } => accept_agreement::build_form(paragraphs, texts),
        StepView::Captcha { challenge, bits, terms, pause } => {
            captcha::build_form(challenge, bits, terms, pause, texts)
        }
        StepView::Methods { offered } => choose_method::build_legacy_form(&offered, texts),
        StepView::Chosen(view) => choose_method::with_back_button(build_form(*view, texts), texts),
        StepView::MailCode { to, sent, digits, minutes } => {
            email_code::build_form(&to, sent.then_some(email_code::MAYBE_SENT_TO), digits, minutes, texts)
        }
        StepView::Notifications { offered, always } => subscribe::build_form(&offered, &always, texts),
        StepView::Custom { title, paragraphs, fields } => custom::build_form(
            LocalizedCustomForm { title, paragraphs, fields, option_labels: Vec::new() },
            texts,
        ),
        StepView::WithLabels(option_labels, view) => match *view {
            StepView::Custom { title, paragraphs, fields } => {
                custom::build_form(LocalizedCustomForm { title, paragraphs, fields, option_labels }, texts)
            }
            view => build_form(view, texts),
        },
        StepView::WithScriptText(paragraphs, view) => {
            hooks::with_script_texts(paragraphs, build_form(*view, texts))
        }
        StepView::PrivateAddress { input, sent: true, digits, minutes, .. } => {
            private_address::build_code_form(input, digits, minutes, texts)
        }
        StepView::PrivateAddress { present, input, optional, .. } => {
            private_address::build_form(present, input, optional, texts)
        }
    }
}

//! *Authentication methods*: the user chooses how to prove who they are. Every visitor gets the same choice, so it does
//! not reveal whether the user exists. Attempts count against the user whichever method they use.

use super::around::Taken;
use super::{ActivityHandler, Sample, handler};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Texts, text};
use crate::run::step_form::{Button, Choice, Field, Paragraph, StepForm, Takes};
use crate::run::{Context, StepView, Verdict, Within};
use crate::visitor::Form;
use async_trait::async_trait;
use passquorum_domain::policy::workflow::{AuthenticationMethod, AuthenticationMethods};

/// The field of the button that leads back to the choice.
const OTHER: &str = "other";

#[async_trait]
impl ActivityHandler for AuthenticationMethods {
    fn label(&self) -> &'static str {
        "Authentication methods"
    }

    fn key(&self) -> &'static str {
        "methods"
    }

    fn about(&self) -> &'static str {
        "Lets the user choose a method to prove who they are."
    }

    fn part(&self) -> Option<Key> {
        Some(Key("part-methods"))
    }

    async fn show(&self, context: &Context<'_>, form: Option<&Form>) -> Result<StepView, Failure> {
        let Some(method) = chosen(context, self) else { return Ok(view(self)) };
        let view = handler(&method.activity()).show(context, form).await?;
        Ok(StepView::Chosen(Box::new(view)))
    }

    fn example(&self, _: &Sample<'_>) -> Option<StepView> {
        Some(view(self))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<Taken, Failure> {
        let Some(method) = chosen(context, self) else { return Ok(choose(context, self, form).into()) };
        if form.text(OTHER).is_some() {
            // The run still remembers that a code was sent.
            let within = Within { method: None, ..context.progress.within.clone() };
            return Ok(Verdict::Stays(within).into());
        }
        handler(&method.activity()).submit(context, form).await
    }

    async fn obstacle(&self, context: &Context<'_>) -> Result<Option<&'static str>, Failure> {
        for method in &self.offered {
            if handler(&method.activity()).obstacle(context).await?.is_none() {
                return Ok(None);
            }
        }
        Ok(Some("The user cannot use any of these methods."))
    }
}

fn chosen<'m>(context: &Context<'_>, methods: &'m AuthenticationMethods) -> Option<&'m AuthenticationMethod> {
    context.progress.within.method.and_then(|place| methods.offered.get(usize::from(place)))
}

fn view(methods: &AuthenticationMethods) -> StepView {
    StepView::Methods { offered: methods.offered.clone() }
}

fn choose(context: &Context<'_>, methods: &AuthenticationMethods, form: &Form) -> Verdict {
    let place = form.text("method").and_then(|place| place.parse::<u8>().ok());
    match place.filter(|place| usize::from(*place) < methods.offered.len()) {
        Some(place) => Verdict::Stays(Within { method: Some(place), ..context.progress.within.clone() }),
        None => {
            let mut problems = Problems::default();
            problems.add("method", text::CHOOSE_METHOD);
            Verdict::Again(problems)
        }
    }
}

pub(super) fn form(offered: &[AuthenticationMethod], texts: &Texts) -> StepForm {
    let option = |(place, method): (usize, &AuthenticationMethod)| Choice {
        value: place.to_string(),
        label: texts.text(
            match method {
                AuthenticationMethod::Questions(_) => Key("method-questions"),
                AuthenticationMethod::Password(_) => Key("method-password"),
                AuthenticationMethod::MailCode(_) => Key("method-mail-code"),
            }
            .0,
        ),
    };
    let takes = Takes::Choice { options: offered.iter().enumerate().map(option).collect(), is_open: true };
    let method = Field { value: "0".to_owned(), ..Field::new("method", texts.text("methods"), takes) };
    StepForm::new("AuthenticationMethods", texts.text("methods-title"), texts)
        .saying(Paragraph::soft([texts.text("methods-lead")]))
        .asking([method])
}

/// Adds the button that leads back to the choice of methods.
pub(super) fn with_way_back(mut form: StepForm, texts: &Texts) -> StepForm {
    form.buttons.push(Button::new(OTHER, texts.text("choose-another-way")));
    form
}

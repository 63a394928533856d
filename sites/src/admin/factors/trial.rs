//! The page on which an administrator tests a RADIUS server or a provider with a real user.

use crate::admin::context::AdminContext;
use crate::extract::Checked;
use crate::page_error::PageError;
use crate::view::{Page, render_as, status_with};
use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Factor;
use passquorum_sites_engine::failure::problems::Problems;
use passquorum_sites_engine::locale::{Texts, text};
use passquorum_sites_engine::methods::trial::{FactorTest, Tested, Tester};
use passquorum_sites_engine::visitor::Form;
use passquorum_sites_engine::visitor::session::SealedCookie;
use passquorum_sites_engine::visitor::step_form::{
    Button, Choice, Field, InputKind, Paragraph, StepForm, Typing,
};
use serde::Deserialize;

pub(crate) const PATH: &str = "/admin/factors/try";
const FACTOR: &str = "factor";
const NAME: &str = "name";
/// The field with the sealed test.
const TRIAL: &str = "trial";

#[derive(Template)]
#[template(path = "admin/factor_trial.html")]
struct TrialPage {
    page: Page,
    part: &'static str,
    /// The message after a test that passed.
    passed: Option<String>,
    /// The sealed test, once it has begun.
    trial: Option<String>,
    form: StepForm,
    problems: Problems,
}

#[derive(Deserialize)]
pub(crate) struct Chosen {
    factor: Option<String>,
}

pub(crate) async fn show(context: AdminContext, Query(chosen): Query<Chosen>) -> Result<Response, PageError> {
    let entered = Form::default().with(FACTOR, chosen.factor);
    first_page(&context, &*context.config().await?, &entered, Problems::default(), None)
}

pub(crate) async fn submit(context: AdminContext, Checked(form): Checked) -> Result<Response, PageError> {
    let config = context.config().await?;
    let ports = &context.app.ports;
    let tester = Tester {
        app: &context.app,
        config: &config,
        staff: &context.staff,
        visitor: context.visit.visitor(),
    };
    let Some(sealed) = form.text(TRIAL) else { return begin(&context, &tester, &form).await };
    let Some(mut trial) = SealedCookie::Typed.open::<FactorTest>(ports, tester.visitor.browser(), sealed)
    else {
        let mut problems = Problems::default();
        problems.add("", "This test has expired. Start another one.");
        return first_page(&context, &config, &form, problems, None);
    };
    match trial.take(&tester, &form).await? {
        Tested::Open(problems) => dialogue(&context, &tester, &trial, problems).await,
        Tested::Passed => {
            let passed = format!("The test passed: {} accepted {}.", trial.factor, trial.account);
            first_page(&context, &config, &Form::default(), Problems::default(), Some(passed))
        }
    }
}

async fn begin(context: &AdminContext, tester: &Tester<'_>, form: &Form) -> Result<Response, PageError> {
    let mut offered =
        FactorTest::offered(&tester.config.general.factors).into_iter().map(|(factor, _)| factor);
    let factor = offered.find(|factor| form.text(FACTOR) == Some(&factor.to_string()));
    let mut problems = Problems::default();
    match (factor, LoginName::parse(form.text(NAME).unwrap_or("").trim())) {
        (None, _) => problems.add(FACTOR, "Choose one of the factors."),
        (_, Err(_)) => problems.add(NAME, text::NAME_INVALID),
        (Some(factor), Ok(name)) => match FactorTest::begin(tester, factor, &name).await? {
            Some(trial) => return dialogue(context, tester, &trial, problems).await,
            None => problems.add(NAME, "No user has this name, or more than one. Try the form DOMAIN\\name."),
        },
    }
    first_page(context, tester.config, form, problems, None)
}

async fn dialogue(
    context: &AdminContext,
    tester: &Tester<'_>,
    trial: &FactorTest,
    problems: Problems,
) -> Result<Response, PageError> {
    let sealed =
        SealedCookie::Typed.seal(&context.app.ports, tester.visitor.browser(), trial.expires, trial)?;
    let mut form = trial.form(tester).await?;
    form.text.insert(0, Paragraph::about("In this test the caller is".to_owned(), trial.account.clone()));
    page(context, form, problems, Some(sealed), None)
}

fn first_page(
    context: &AdminContext,
    config: &RealmConfig,
    entered: &Form,
    problems: Problems,
    passed: Option<String>,
) -> Result<Response, PageError> {
    let choice = |(factor, label): (Factor, &str)| Choice {
        value: factor.to_string(),
        label: format!("{label} ({factor})"),
    };
    let options: Vec<_> = FactorTest::offered(&config.general.factors).into_iter().map(choice).collect();
    let form = StepForm::new("", "Choose a factor and a user".to_owned(), &Texts::english());
    let Some(first) = options.first() else {
        let form =
            form.saying("The realm has no RADIUS server and no provider. Add one first.".to_owned().into());
        return page(context, form.ending_with([]), problems, None, passed);
    };
    let value = entered.text(FACTOR).unwrap_or(&first.value).to_owned();
    let factor = Field {
        value,
        ..Field::new(FACTOR, "Factor".to_owned(), InputKind::Choice { options, is_open: true })
    };
    let name = Field::typed(NAME, "User name".to_owned(), Typing::Words).long(None, 256);
    let form = form.asking([factor, name]).ending_with([Button::new("", "Start the test".to_owned())]);
    page(context, form.filled_from(Some(entered)), problems, None, passed)
}

fn page(
    context: &AdminContext,
    form: StepForm,
    problems: Problems,
    trial: Option<String>,
    passed: Option<String>,
) -> Result<Response, PageError> {
    let status = status_with(&problems);
    let page = context.page("Try a factor")?;
    render_as(status, &TrialPage { page, part: "/admin/factors", passed, trial, form, problems })
}

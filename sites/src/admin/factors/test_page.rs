//! The page on which an administrator tests a RADIUS server or a provider with a real user.

use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_as, status_with};
use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Factor;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::{Texts, text};
use passquorum_sites_engine::methods::diagnostics::{FactorTest, FactorTestOutcome, FactorTester};
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::SealedCookie;
use passquorum_sites_engine::visitor::step_form::{
    InputKind, Paragraph, StepButton, StepChoice, StepField, StepForm, TextInputKind,
};
use serde::Deserialize;

pub(crate) const PAGE_PATH: &str = "/admin/factors/try";
const FACTOR_FIELD: &str = "factor";
const NAME_FIELD: &str = "name";
/// The field with the sealed test.
const TEST_STATE_FIELD: &str = "trial";

#[derive(Template)]
#[template(path = "admin/factor_trial.html")]
struct FactorTestPage {
    page: PageLayout,
    part: &'static str,
    /// The message after a test that passed.
    passed: Option<String>,
    /// The sealed test, once it has begun.
    trial: Option<String>,
    form: StepForm,
    problems: FieldErrors,
}

#[derive(Deserialize)]
pub(crate) struct FactorQuery {
    factor: Option<String>,
}

pub(crate) async fn show(
    context: AdminContext,
    Query(chosen): Query<FactorQuery>,
) -> Result<Response, PageError> {
    let entered = FormData::default().with(FACTOR_FIELD, chosen.factor);
    first_page(&context, &*context.config().await?, &entered, FieldErrors::default(), None)
}

pub(crate) async fn submit(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let ports = &context.app.ports;
    let tester = FactorTester {
        app: &context.app,
        config: &config,
        staff: &context.staff,
        visitor: context.visit.visitor(),
    };
    let Some(sealed) = form.text(TEST_STATE_FIELD) else { return begin(&context, &tester, &form).await };
    let Some(mut trial) = SealedCookie::FormInput.open::<FactorTest>(ports, tester.visitor.browser(), sealed)
    else {
        let mut problems = FieldErrors::default();
        problems.add("", "This test has expired. Start another one.");
        return first_page(&context, &config, &form, problems, None);
    };
    match trial.take(&tester, &form).await? {
        FactorTestOutcome::Pending(problems) => dialogue(&context, &tester, &trial, problems).await,
        FactorTestOutcome::Passed => {
            let passed = format!("The test passed: {} accepted {}.", trial.factor, trial.account);
            first_page(&context, &config, &FormData::default(), FieldErrors::default(), Some(passed))
        }
    }
}

async fn begin(
    context: &AdminContext,
    tester: &FactorTester<'_>,
    form: &FormData,
) -> Result<Response, PageError> {
    let mut offered =
        FactorTest::offered(&tester.config.general.factors).into_iter().map(|(factor, _)| factor);
    let factor = offered.find(|factor| form.text(FACTOR_FIELD) == Some(&factor.to_string()));
    let mut problems = FieldErrors::default();
    match (factor, LoginName::parse(form.text(NAME_FIELD).unwrap_or("").trim())) {
        (None, _) => problems.add(FACTOR_FIELD, "Choose one of the factors."),
        (_, Err(_)) => problems.add(NAME_FIELD, text::NAME_INVALID),
        (Some(factor), Ok(name)) => match FactorTest::begin(tester, factor, &name).await? {
            Some(trial) => return dialogue(context, tester, &trial, problems).await,
            None => problems
                .add(NAME_FIELD, "No user has this name, or more than one. Try the form DOMAIN\\name."),
        },
    }
    first_page(context, tester.config, form, problems, None)
}

async fn dialogue(
    context: &AdminContext,
    tester: &FactorTester<'_>,
    trial: &FactorTest,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let sealed =
        SealedCookie::FormInput.seal(&context.app.ports, tester.visitor.browser(), trial.expires, trial)?;
    let mut form = trial.form(tester).await?;
    form.text.insert(0, Paragraph::about("In this test the caller is".to_owned(), trial.account.clone()));
    page(context, form, problems, Some(sealed), None)
}

fn first_page(
    context: &AdminContext,
    config: &RealmConfig,
    entered: &FormData,
    problems: FieldErrors,
    passed: Option<String>,
) -> Result<Response, PageError> {
    let choice = |(factor, label): (Factor, &str)| StepChoice {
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
    let value = entered.text(FACTOR_FIELD).unwrap_or(&first.value).to_owned();
    let factor = StepField {
        value,
        ..StepField::new(FACTOR_FIELD, "Factor".to_owned(), InputKind::Choice { options, is_open: true })
    };
    let name = StepField::typed(NAME_FIELD, "User name".to_owned(), TextInputKind::Words).long(None, 256);
    let form = form.asking([factor, name]).ending_with([StepButton::new("", "Start the test".to_owned())]);
    page(context, form.filled_from(Some(entered)), problems, None, passed)
}

fn page(
    context: &AdminContext,
    form: StepForm,
    problems: FieldErrors,
    trial: Option<String>,
    passed: Option<String>,
) -> Result<Response, PageError> {
    let status = status_with(&problems);
    let page = context.page("Try a factor")?;
    render_as(status, &FactorTestPage { page, part: "/admin/factors", passed, trial, form, problems })
}

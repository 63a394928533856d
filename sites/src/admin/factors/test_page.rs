//! The page on which an administrator tests a RADIUS server or a provider with a real user.

use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, form_status, render_with_status};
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
#[template(path = "admin/factor_test.html")]
struct FactorTestPage {
    page: PageLayout,
    menu_path: &'static str,
    /// The message after a test that passed.
    success_message: Option<String>,
    /// The sealed test, once it has begun.
    sealed_test: Option<String>,
    form: StepForm,
    problems: FieldErrors,
}

#[derive(Deserialize)]
pub(crate) struct FactorQuery {
    factor: Option<String>,
}

pub(crate) async fn show_test(
    context: AdminContext,
    Query(query): Query<FactorQuery>,
) -> Result<Response, PageError> {
    let submitted = FormData::default().with_field(FACTOR_FIELD, query.factor);
    render_start(&context, &*context.config().await?, &submitted, FieldErrors::default(), None)
}

pub(crate) async fn submit_test(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let ports = &context.app.ports;
    let tester = FactorTester {
        app: &context.app,
        config: &config,
        staff: &context.staff,
        visitor: context.request.visitor(),
    };
    let Some(sealed) = form.text(TEST_STATE_FIELD) else { return start_test(&context, &tester, &form).await };
    let Some(mut test) = SealedCookie::FormInput.open::<FactorTest>(ports, tester.visitor.browser(), sealed)
    else {
        let mut problems = FieldErrors::default();
        problems.add("", "This test has expired. Start another one.");
        return render_start(&context, &config, &form, problems, None);
    };
    match test.handle_form(&tester, &form).await? {
        FactorTestOutcome::Pending(problems) => render_dialogue(&context, &tester, &test, problems).await,
        FactorTestOutcome::Passed => {
            let success_message = format!("The test passed: {} accepted {}.", test.factor, test.account);
            render_start(
                &context,
                &config,
                &FormData::default(),
                FieldErrors::default(),
                Some(success_message),
            )
        }
    }
}

async fn start_test(
    context: &AdminContext,
    tester: &FactorTester<'_>,
    form: &FormData,
) -> Result<Response, PageError> {
    let mut offered =
        FactorTest::testable_factors(&tester.config.general.factors).into_iter().map(|(factor, _)| factor);
    let factor = offered.find(|factor| form.text(FACTOR_FIELD) == Some(&factor.to_string()));
    let mut problems = FieldErrors::default();
    match (factor, LoginName::parse(form.text(NAME_FIELD).unwrap_or("").trim())) {
        (None, _) => problems.add(FACTOR_FIELD, "Choose one of the methods."),
        (_, Err(_)) => problems.add(NAME_FIELD, text::NAME_INVALID),
        (Some(factor), Ok(name)) => match FactorTest::begin(tester, factor, &name).await? {
            Some(test) => return render_dialogue(context, tester, &test, problems).await,
            None => problems
                .add(NAME_FIELD, "No user has this name, or more than one. Try the form DOMAIN\\name."),
        },
    }
    render_start(context, tester.config, form, problems, None)
}

async fn render_dialogue(
    context: &AdminContext,
    tester: &FactorTester<'_>,
    test: &FactorTest,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let sealed =
        SealedCookie::FormInput.seal(&context.app.ports, tester.visitor.browser(), test.expires, test)?;
    let mut form = test.build_form(tester).await?;
    form.text
        .insert(0, Paragraph::with_emphasis("In this test the caller is".to_owned(), test.account.clone()));
    render_page(context, form, problems, Some(sealed), None)
}

fn render_start(
    context: &AdminContext,
    config: &RealmConfig,
    submitted: &FormData,
    problems: FieldErrors,
    success_message: Option<String>,
) -> Result<Response, PageError> {
    let choice = |(factor, label): (Factor, &str)| StepChoice {
        value: factor.to_string(),
        label: format!("{label} ({factor})"),
    };
    let options: Vec<_> =
        FactorTest::testable_factors(&config.general.factors).into_iter().map(choice).collect();
    let form = StepForm::new("", "Choose a method and a user".to_owned(), &Texts::english());
    let Some(first) = options.first() else {
        let form = form
            .with_text("The realm has no RADIUS server and no provider. Add one first.".to_owned().into());
        return render_page(context, form.with_buttons([]), problems, None, success_message);
    };
    let value = submitted.text(FACTOR_FIELD).unwrap_or(&first.value).to_owned();
    let factor = StepField {
        value,
        ..StepField::new(
            FACTOR_FIELD,
            "Strong method".to_owned(),
            InputKind::Choice { options, is_open: true },
        )
    };
    let name = StepField::text_input(NAME_FIELD, "User name".to_owned(), TextInputKind::Words)
        .with_length(None, 256);
    let form =
        form.with_fields([factor, name]).with_buttons([StepButton::new("", "Start the test".to_owned())]);
    render_page(context, form.prefill(Some(submitted)), problems, None, success_message)
}

fn render_page(
    context: &AdminContext,
    form: StepForm,
    problems: FieldErrors,
    sealed_test: Option<String>,
    success_message: Option<String>,
) -> Result<Response, PageError> {
    let status = form_status(&problems);
    let page = context.page_layout("Try a method")?;
    render_with_status(
        status,
        &FactorTestPage { page, menu_path: "/admin/factors", success_message, sealed_test, form, problems },
    )
}

//! The large parts that many pages share.
//!
//! askama compiles an included or extended template again for each use, and a template with a type of its own only once.
//! Such a type is `HtmlSafe` because its template escapes every value.

use super::PageLayout;
use super::input_attributes::InputAttributes;
use askama::Template;
use askama::filters::HtmlSafe;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::visitor::step_form::{InputKind, StepForm};

/// The parts of the layout, in order. `layout/base.html` puts a page's blocks between them.
enum ShellPart {
    /// With whether the page reports errors in its form.
    DocumentStart(bool),
    HeaderStart,
    /// With the class of the `main` element.
    MainStart(&'static str),
    DocumentEnd,
}

#[derive(Template)]
#[template(path = "layout/shell.html")]
pub(crate) struct ShellHtml<'a> {
    page: &'a PageLayout,
    part: ShellPart,
}

impl HtmlSafe for ShellHtml<'_> {}

#[derive(Template)]
#[template(path = "admin/navigation.html")]
pub(crate) struct AdminNavigationHtml<'a> {
    page: &'a PageLayout,
    /// The path of the current entry of the menu.
    menu_path: &'a str,
    /// The text in the search box.
    query: &'a str,
}

impl HtmlSafe for AdminNavigationHtml<'_> {}

#[derive(Template)]
#[template(path = "layout/problems.html")]
pub(crate) struct ProblemSummaryHtml<'a> {
    page: &'a PageLayout,
    problems: &'a FieldErrors,
}

impl HtmlSafe for ProblemSummaryHtml<'_> {}

#[derive(Template)]
#[template(path = "layout/step_fields.html")]
pub(crate) struct StepFieldsHtml<'a> {
    page: &'a PageLayout,
    form: &'a StepForm,
    problems: &'a FieldErrors,
}

impl HtmlSafe for StepFieldsHtml<'_> {}

impl PageLayout {
    pub(crate) fn document_start(&self) -> ShellHtml<'_> {
        ShellHtml { page: self, part: ShellPart::DocumentStart(false) }
    }

    /// Screen readers announce the title first, so it says if the form was refused.
    pub(crate) fn form_document_start(&self, problems: &FieldErrors) -> ShellHtml<'_> {
        ShellHtml { page: self, part: ShellPart::DocumentStart(!problems.is_empty()) }
    }

    pub(crate) fn header_start(&self) -> ShellHtml<'_> {
        ShellHtml { page: self, part: ShellPart::HeaderStart }
    }

    pub(crate) fn main_start(&self, class: &'static str) -> ShellHtml<'_> {
        ShellHtml { page: self, part: ShellPart::MainStart(class) }
    }

    pub(crate) fn document_end(&self) -> ShellHtml<'_> {
        ShellHtml { page: self, part: ShellPart::DocumentEnd }
    }

    pub(crate) fn admin_navigation<'a>(
        &'a self,
        menu_path: &'a str,
        query: &'a str,
    ) -> AdminNavigationHtml<'a> {
        AdminNavigationHtml { page: self, menu_path, query }
    }

    pub(crate) fn problem_summary<'a>(&'a self, problems: &'a FieldErrors) -> ProblemSummaryHtml<'a> {
        ProblemSummaryHtml { page: self, problems }
    }

    pub(crate) fn step_fields<'a>(
        &'a self,
        form: &'a StepForm,
        problems: &'a FieldErrors,
    ) -> StepFieldsHtml<'a> {
        StepFieldsHtml { page: self, form, problems }
    }
}

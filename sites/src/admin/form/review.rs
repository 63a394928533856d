//! The differences between two versions of the configuration, with the labels and values that the forms show.

pub mod changes;
pub mod comparison;
pub mod labels;
pub(crate) mod roles;
mod values;

use crate::view::branding::LogoPreview;
use askama::Template;
use askama::filters::HtmlSafe;
use changes::ReviewedObject;
use passquorum_domain::config::{ObjectDifference, RealmConfig, diff_configs};

#[derive(Default)]
pub(crate) struct ChangeReview {
    pub(crate) objects: Vec<ReviewedObject>,
    /// The same by paths, as in the tree of files and the API.
    pub(crate) differences: Vec<ObjectDifference>,
    /// The new logos, if one of them changes.
    pub(crate) logos: Vec<LogoPreview>,
}

#[derive(Template)]
#[template(path = "admin/review.html")]
pub(crate) struct ReviewHtml<'a> {
    review: &'a ChangeReview,
    before: &'a str,
    after: &'a str,
}

impl HtmlSafe for ReviewHtml<'_> {}

impl ChangeReview {
    /// The tables, with these headings above the two versions.
    pub(crate) fn html<'a>(&'a self, before: &'a str, after: &'a str) -> ReviewHtml<'a> {
        ReviewHtml { review: self, before, after }
    }

    /// Whether the review begins with this heading, apart from the quotes around a name.
    pub(crate) fn has_heading(&self, heading: &str) -> bool {
        self.objects.first().is_some_and(|object| object.heading.replace(['“', '”'], "") == heading)
    }

    pub(crate) fn between(current: &RealmConfig, next: &RealmConfig) -> Self {
        let differences = diff_configs(current, next);
        let objects = comparison::compare_configs(current, next);
        let before = &current.general.branding;
        let after = &next.general.branding;
        let is_same = (&before.logo, &before.dark_logo) == (&after.logo, &after.dark_logo);
        Self {
            objects,
            differences,
            logos: if is_same { Vec::new() } else { LogoPreview::for_branding(after) },
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.differences.is_empty()
    }
}

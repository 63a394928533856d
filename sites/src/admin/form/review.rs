//! The differences between two versions of the configuration, with the labels and values that the forms show.
//!
//! Invariant: every value comes from a [`FieldDifference`], which hides secrets, or is the name of something.

pub mod labels;

use crate::view::branding::LogoPreview;
use askama::Template;
use askama::filters::HtmlSafe;
use labels::{FieldLabel, heading};
use passquorum_domain::config::{
    FieldDifference, ObjectChange, ObjectDifference, PathPart, RealmConfig, diff_configs,
};
use passquorum_sites_engine::activity;

const YES: &str = "Yes";
const NO: &str = "No";

#[derive(Default)]
pub(crate) struct ChangeReview {
    pub(crate) objects: Vec<ReviewedObject>,
    /// The same by paths, as in the tree of files and the API.
    pub(crate) differences: Vec<ObjectDifference>,
    /// The new logos, if one of them changes.
    pub(crate) logos: Vec<LogoPreview>,
}

pub(crate) struct ReviewedObject {
    pub(crate) heading: String,
    change: ObjectChange,
    pub(crate) rows: Vec<ReviewRow>,
    /// The less telling settings of an object that is added or removed whole.
    pub(crate) detail_rows: Vec<ReviewRow>,
}

pub(crate) struct ReviewRow {
    pub(crate) label: String,
    pub(crate) before: Option<String>,
    pub(crate) after: Option<String>,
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

    pub(crate) fn between(current: &RealmConfig, next: &RealmConfig) -> Self {
        let differences = diff_configs(current, next);
        let is_covered_by_parent = |object: &ObjectDifference| {
            let mut parents = differences.iter().filter(|parent| parent.change != ObjectChange::Changed);
            parents
                .any(|parent| object.path.len() > parent.path.len() && object.path.starts_with(&parent.path))
        };
        let objects = differences.iter().filter(|object| !is_covered_by_parent(object));
        let objects = objects.map(|object| review_object(object, [current, next])).collect();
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

impl ReviewedObject {
    /// The class and the word for an object that is added or removed.
    pub(crate) fn badge(&self) -> Option<(&'static str, &'static str)> {
        match self.change {
            ObjectChange::Added => Some(("good", "added")),
            ObjectChange::Removed => Some(("bad", "removed")),
            ObjectChange::Changed => None,
        }
    }
}

fn review_object(object: &ObjectDifference, versions: [&RealmConfig; 2]) -> ReviewedObject {
    let is_primary = |field: &&FieldDifference| {
        let primary = ["scope", "methods", "endpoint", "group", "role", "enabled"];
        object.change == ObjectChange::Changed
            || field
                .path
                .iter()
                .take(1)
                .any(|part| matches!(part, PathPart::Member(name) if primary.contains(&name.as_str())))
    };
    let (primary, details): (Vec<_>, Vec<_>) = object.fields.iter().partition(is_primary);
    let contents = contents_row(object, versions).filter(|row| row.before != row.after);
    ReviewedObject {
        heading: heading(&object.path),
        change: object.change,
        rows: contents.into_iter().chain(field_rows(object, &primary, versions)).collect(),
        detail_rows: field_rows(object, &details, versions),
    }
}

/// The steps of a workflow, or the workflows of a policy that is added or removed. The differences have only their places.
fn contents_row(object: &ObjectDifference, versions: [&RealmConfig; 2]) -> Option<ReviewRow> {
    let mut ids = object.path.iter().filter_map(|part| match part {
        PathPart::Item { key, .. } => Some(key),
        PathPart::Member(_) => None,
    });
    let policy = ids.next()?;
    let workflow = ids.next();
    let [before, after] = versions.map(|config| {
        let workflows = &config.policies.iter().find(|item| item.id.to_string() == *policy)?.workflows;
        let names: Vec<&str> = match workflow {
            Some(id) => workflows
                .iter()
                .find(|item| item.id.to_string() == *id)?
                .activities
                .iter()
                .map(activity::label)
                .collect(),
            None if object.change == ObjectChange::Changed => return None,
            None => workflows.iter().filter(|item| item.enabled).map(|item| item.name.as_str()).collect(),
        };
        Some(names.join(", "))
    });
    Some(ReviewRow {
        label: if workflow.is_some() { "Steps" } else { "Workflows" }.to_owned(),
        before,
        after,
    })
}

/// Fields with the same label become one row, so that an item that only moved in its list is no change.
fn field_rows(
    object: &ObjectDifference,
    fields: &[&FieldDifference],
    versions: [&RealmConfig; 2],
) -> Vec<ReviewRow> {
    let mut merged: Vec<(String, [Vec<String>; 2])> = Vec::new();
    for field in fields {
        let Some(label) = FieldLabel::for_field(&object.path, &field.path) else { continue };
        for (side, (value, config)) in [&field.before, &field.after].into_iter().zip(versions).enumerate() {
            let Some((text, value)) = value.as_deref().map(|value| label.format_row(value, config)) else {
                continue;
            };
            if !merged.iter().any(|(existing, _)| *existing == text) {
                merged.push((text.clone(), Default::default()));
            }
            let values = merged
                .iter_mut()
                .rfind(|(existing, _)| *existing == text)
                .and_then(|(_, sides)| sides.get_mut(side));
            values.into_iter().for_each(|values| values.push(value.clone()));
        }
    }
    let row = |(label, sides): (String, [Vec<String>; 2])| {
        let is_switch =
            object.change == ObjectChange::Changed && sides.iter().flatten().all(|value| value == YES);
        let [before, after] = sides.map(|values| match values.is_empty() {
            true => is_switch.then(|| NO.to_owned()),
            false => Some(values.join(", ")),
        });
        ReviewRow { label, before, after }
    };
    merged.into_iter().map(row).filter(|row| row.before != row.after).collect()
}

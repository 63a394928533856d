//! Finds a setting by its name or description. Each search builds the forms and uses them as its index, so it knows
//! exactly their fields. It does not search their values.

use super::edit::{Desk, Editor};
use super::inputs::element_id;
use super::translations::Languages;
use super::{
    connections, designer, factors, general, looks, mail, mail_texts, policies, questions, roles, webhooks,
};
use crate::page_error::PageError;
use crate::view::{Page, render};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_sites_engine::visitor::Form;

/// The most results that the page shows.
const MOST: usize = 50;
/// A query is cut to this many characters.
const LONGEST: usize = 100;

#[derive(Template)]
#[template(path = "admin/search.html")]
struct SearchPage {
    page: Page,
    part: &'static str,
    query: String,
    found: Vec<Setting>,
    /// The number of results that are not shown.
    more: usize,
}

/// One setting of one form.
struct Setting {
    /// The page, and the field on it.
    link: String,
    form: String,
    section: String,
    label: String,
    hint: String,
    name: String,
}

impl Setting {
    /// Returns 0 if label and name contain all words, 1 if the setting's texts together do, and otherwise none.
    fn rank(&self, words: &[String]) -> Option<u8> {
        let called = format!("{} {}", self.label, self.name).to_lowercase();
        let said = format!("{called} {} {} {}", self.hint, self.section, self.form).to_lowercase();
        let has_all = |text: &str| words.iter().all(|word| text.contains(word.as_str()));
        if has_all(&called) {
            return Some(0);
        }
        has_all(&said).then_some(1)
    }
}

/// Every form that edits the configuration. The search shows those that its reader may see.
fn editors(config: &RealmConfig, languages: &Languages) -> Vec<Editor> {
    let mut editors = vec![
        general::editor(config),
        looks::editor(config),
        mail::editor(config),
        mail_texts::editor(),
        webhooks::editor(config),
        roles::editor(config),
        super::reports::settings::editor(config),
    ];
    editors.extend(factors::editors(config));
    editors.extend(super::passwords::editors(config, languages));
    for policy in &config.policies {
        editors.push(policies::editor(policy, config, languages));
        editors.push(questions::editor(policy, languages));
        let workflows = policy.workflows.iter();
        editors.extend(workflows.map(|workflow| designer::editor(policy, workflow, config, languages)));
    }
    editors.extend(config.connections.iter().map(|connection| connections::editor(config, connection.id)));
    editors
}

fn settings(editor: Editor) -> Vec<Setting> {
    let Editor { title, action, sections, .. } = editor;
    let mut settings = Vec::new();
    for section in sections {
        settings.extend(section.inputs.into_iter().map(|input| Setting {
            link: format!("{action}#{}", element_id(&input.name)),
            form: title.clone(),
            section: section.title.clone(),
            label: input.label,
            hint: input.hint,
            name: input.name,
        }));
    }
    settings
}

/// Shows the matching settings, the best first.
pub(super) async fn page(desk: Desk, OriginalUri(uri): OriginalUri) -> Result<Response, PageError> {
    let asked = Form::parse(uri.query().unwrap_or("").as_bytes())?;
    let query: String = asked.text("q").unwrap_or("").trim().chars().take(LONGEST).collect();
    let words: Vec<String> = query.split_whitespace().map(str::to_lowercase).collect();
    let page = desk.page("Find a setting")?;
    let mut found = Vec::new();
    if !words.is_empty() {
        let config = desk.config().await?;
        let editors = editors(&config, &Languages::of(&desk.app));
        let all = editors.into_iter().filter(|editor| page.opens(&editor.action)).flat_map(settings);
        found = all.filter_map(|setting| Some((setting.rank(&words)?, setting))).collect();
        found.sort_by_key(|(rank, _)| *rank);
    }
    let more = found.len().saturating_sub(MOST);
    let found = found.into_iter().take(MOST).map(|(_, setting)| setting).collect();
    render(&SearchPage { page, part: "/admin/search", query, found, more })
}

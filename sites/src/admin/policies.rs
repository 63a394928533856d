//! A form for each management policy.

use super::confirm;
use super::edit::{Desk, Edit, Editor, Notice, Verdict, saved};
use super::fields::Fields;
use super::policy_form::{blank, located, read, sections};
use super::translations::Languages;
use crate::extract::Checked;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::Response;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::PolicyId;
use passquorum_sites_engine::failure::Failure;

pub(super) const PART: &str = "/admin/policies";

pub(super) fn editor(policy: &ManagementPolicy, config: &RealmConfig, languages: &Languages) -> Editor {
    let path = format!("{PART}/{}", policy.id);
    let mut editor = Editor {
        title: "New policy".to_owned(),
        part: PART,
        sections: sections(policy, config, languages),
        related: Vec::new(),
        buttons: Vec::new(),
        action: path.clone(),
    };
    if let Some(present) = config.policy(policy.id) {
        editor.title = format!("Policy {}", present.name);
        editor.related.push((format!("{path}/questions"), "Edit the question list".to_owned()));
        editor.related.push((format!("{path}/workflows"), "Design the workflows".to_owned()));
        editor.buttons.push((format!("{path}/remove"), "Remove this policy", true));
    }
    editor
}

/// The policy with this id, or a new policy with this id and default settings.
fn present_or_blank(desk: &Desk, config: &RealmConfig, id: PolicyId) -> ManagementPolicy {
    let fresh = || fresh_uuid(&*desk.app.ports.entropy);
    config.policy(id).cloned().unwrap_or_else(|| blank(id, fresh))
}

pub(super) fn parse(id: &str) -> Result<PolicyId, Failure> {
    id.parse().map_err(|_| Failure::new(ErrorCode::NotFound))
}

/// Shows the form for a new policy.
pub(super) async fn new(desk: Desk) -> Result<Response, PageError> {
    let config = desk.config().await?;
    let id = PolicyId(fresh_uuid(&*desk.app.ports.entropy));
    editor(&present_or_blank(&desk, &config, id), &config, &Languages::of(&desk.app)).show(
        &desk,
        config.revision,
        Notice::None,
    )
}

pub(super) async fn show(desk: Desk, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = desk.config().await?;
    let policy = config.policy(parse(&id)?).ok_or_else(|| Failure::new(ErrorCode::NotFound))?;
    editor(policy, &config, &Languages::of(&desk.app)).show(&desk, config.revision, Notice::after(desk.saved))
}

/// Saves a new or an existing policy.
pub(super) async fn save(
    desk: Desk,
    Path(id): Path<String>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let id = parse(&id)?;
    let config = desk.config().await?;
    let (present, languages) = (present_or_blank(&desk, &config, id), Languages::of(&desk.app));
    let mut fields = Fields::new(form);
    if !desk.rights.are_full() {
        fields.add_reserved(&sections(&present, &config, &languages));
    }
    let policy = read(&mut fields, &present, &config, || fresh_uuid(&*desk.app.ports.entropy));
    let edit = Edit::new(&mut fields, ConfigChange::PutPolicy(Box::new(policy.clone())))?;
    editor(&present, &config, &languages)
        .save(&desk, &fields, edit, |problems| located(problems, &policy))
        .await
}

pub(super) async fn remove(
    desk: Desk,
    Path(id): Path<String>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let config = desk.config().await?;
    let policy = config.policy(parse(&id)?).ok_or_else(|| Failure::new(ErrorCode::NotFound))?;
    let mut fields = Fields::new(form);
    let edit = Edit::new(&mut fields, ConfigChange::RemovePolicy(policy.id))?;
    let note = format!("Removed policy {}", policy.name);
    match desk.propose(&edit, &note).await? {
        Verdict::Saved(revision) => Ok(saved(PART, revision)),
        Verdict::Back => {
            editor(policy, &config, &Languages::of(&desk.app)).show(&desk, config.revision, Notice::None)
        }
        Verdict::Unconfirmed(outlook) => {
            let action = format!("{PART}/{}/remove", policy.id);
            confirm::page(&desk, (PART, &action), &note, (edit.base, outlook), fields.sent())
        }
        Verdict::Invalid(problems) => {
            let problems: Vec<_> = problems.iter().map(ToString::to_string).collect();
            let why = format!("It is still in use, so it was not removed. {}.", problems.join("; "));
            editor(policy, &config, &Languages::of(&desk.app)).refuse(&desk, config.revision, why)
        }
        Verdict::Stale(_) => {
            let why = "The configuration changed in the meantime, so nothing was removed.".to_owned();
            editor(policy, &config, &Languages::of(&desk.app)).refuse(&desk, config.revision, why)
        }
    }
}

//! Custom activities that several workflows use. Each workflow has its own copy. This module finds identical copies,
//! offers them to other workflows, and applies an edit of one copy to all.
//!
//! Invariants: copies count as identical if they were equal in every field before the edit. An edit changes only what
//! the administrator may edit. Nothing is revealed about policies that they may not see, not even that these hold a
//! copy: a forged digest could otherwise probe for any activity.

use super::DesignerContext;
use super::draft::{self, WorkflowDraft};
use super::draft::{ActivityOrigin, ONLY_HERE};
use crate::admin::form::edit::SubmittedEdit;
use crate::admin::form::inputs::EditInput;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, Workflow};
use passquorum_sites_engine::staff::permission::{AdminRights, Permission};
use std::collections::BTreeSet;
use uuid::Uuid;

const EDIT_SCOPE_OPTIONS: [(&str, &str); 2] =
    [("", "Change it everywhere"), (ONLY_HERE, "Change it only here")];

const CONFLICT_MESSAGE: &str = "another activity in this workflow was identical and is now different; for one of them choose to change it only here";

/// The custom activities of all other workflows that the administrator may see.
pub(super) struct SharedActivityIndex<'s> {
    subject: &'s DesignerContext,
    rights: &'s AdminRights,
    places: Vec<ActivityUse<'s>>,
}

/// One custom activity in another workflow.
struct ActivityUse<'s> {
    policy: &'s ManagementPolicy,
    workflow: &'s Workflow,
    activity: &'s Activity,
    name: &'s str,
    digest: Uuid,
    /// The indices of the policy, the workflow and the activity.
    at: [usize; 3],
}

/// A custom activity that may be added as a copy.
pub(super) struct SharedActivity {
    pub(super) digest: Uuid,
    pub(super) name: String,
    /// The first workflow that has it.
    pub(super) from: String,
    /// The number of further identical copies.
    pub(super) more: usize,
}

/// The effect of an edit on other workflows.
#[derive(Default)]
pub(super) struct PropagationReport {
    /// The paths of the changed copies, as validation reports them.
    changed: Vec<String>,
    /// Warnings about copies that unexpectedly stay unchanged, in whole sentences.
    pub(super) warnings: Vec<String>,
}

impl PropagationReport {
    /// Whether a problem concerns a copy of one of the draft's activities, and so is already reported for the draft.
    pub(super) fn repeats(&self, problem: &ConfigProblem) -> bool {
        self.changed.iter().any(|place| problem.field.starts_with(place))
    }
}

impl<'s> SharedActivityIndex<'s> {
    pub(super) fn of(subject: &'s DesignerContext, rights: &'s AdminRights) -> Self {
        let mut places = Vec::new();
        for (of_policy, policy) in subject.config.policies.iter().enumerate() {
            if !rights.permit(Permission::ViewPolicy, Some(policy.id)) {
                continue;
            }
            for (of_workflow, workflow) in policy.workflows.iter().enumerate() {
                if policy.id == subject.policy.id && workflow.id == subject.workflow.id {
                    continue;
                }
                for (of_activity, activity) in workflow.activities.iter().enumerate() {
                    if let Activity::Custom(custom) = activity {
                        let name = custom.name.as_str();
                        let digest = custom.digest();
                        let at = [of_policy, of_workflow, of_activity];
                        places.push(ActivityUse { policy, workflow, activity, name, digest, at });
                    }
                }
            }
        }
        Self { subject, rights, places }
    }

    /// The activities that the administrator may copy into this workflow.
    fn to_copy(&self) -> impl Iterator<Item = &ActivityUse<'s>> {
        let DesignerContext { policy, workflow, .. } = self.subject;
        self.places.iter().filter(move |place| self.rights.permit_activity(place.activity, policy, workflow))
    }

    /// Lists each activity that may be copied once, however many workflows have it. Skips those already in the draft.
    pub(super) fn offers(&self, origins: &[ActivityOrigin]) -> Vec<SharedActivity> {
        let mut offers: Vec<SharedActivity> = Vec::new();
        let is_new = |digest: Uuid| origins.iter().all(|origin| origin.was != Some(digest));
        for place in self.to_copy().filter(|place| is_new(place.digest)) {
            match offers.iter_mut().find(|offer| offer.digest == place.digest) {
                Some(offer) => offer.more += 1,
                None => offers.push(SharedActivity {
                    digest: place.digest,
                    name: place.name.to_owned(),
                    from: place.called(),
                    more: 0,
                }),
            }
        }
        offers
    }

    /// Copies the activity with this digest, if it still exists.
    pub(super) fn copy_of(&self, digest: Uuid) -> Option<Activity> {
        self.to_copy().find(|place| place.digest == digest).map(|place| place.activity.clone())
    }

    /// The input that chooses whether an edit applies everywhere or only here, if other workflows have the same
    /// activity.
    pub(super) fn input(&self, at: &str, origin: &ActivityOrigin) -> Option<EditInput> {
        if !self.rights.permit(Permission::EditPolicy, Some(self.subject.policy.id)) {
            return None;
        }
        let same = self.places.iter().filter(|place| Some(place.digest) == origin.was);
        let (changed, left): (Vec<_>, Vec<_>) =
            same.partition(|place| self.may_become(place, place.activity));
        let everywhere = named(&changed).map(|names| format!("The same activity is in {names}."));
        let hint: Vec<_> = everywhere.into_iter().chain(told_of(&left)).collect();
        let options: Vec<_> = EDIT_SCOPE_OPTIONS
            .into_iter()
            .filter(|(value, _)| *value == ONLY_HERE || !changed.is_empty())
            .collect();
        let value = if origin.only_here { ONLY_HERE } else { "" };
        let input = EditInput::choice(
            format!("{at}.for"),
            "When you edit this activity",
            &hint.join(" "),
            value,
            &options,
        );
        (!hint.is_empty()).then_some(input)
    }

    /// Extends an edit to the identical activities in other workflows. An edit that cannot be saved is left alone, so
    /// that its problems are not repeated for every copy.
    pub(super) fn spread(&self, draft: &WorkflowDraft, edit: &mut SubmittedEdit) -> PropagationReport {
        let mut spread = PropagationReport::default();
        // The result replaces the whole configuration, so it must be built from the edit's base revision.
        if !edit.problems.is_empty() || self.subject.config.revision != edit.base {
            return spread;
        }
        let edited = edited(draft);
        let (policy, _) = self.subject.with(&draft.workflow);
        let mut next = RealmConfig::clone(&self.subject.config);
        if let Some(present) = next.policies.iter_mut().find(|present| present.id == policy.id) {
            *present = policy;
        }
        let mut left = Vec::new();
        for place in &self.places {
            let mut edits = edited.iter().filter(|(_, was, _)| *was == place.digest);
            let Some((_, _, activity)) = edits.next() else { continue };
            if !self.may_become(place, activity) {
                left.push(place);
            } else if let Some((other, ..)) = edits.find(|(_, _, other)| other != activity) {
                let field = format!("{}.for", draft::prefix(*other));
                let problem = ConfigProblem { field, message: CONFLICT_MESSAGE.to_owned() };
                if !edit.problems.contains(&problem) {
                    edit.problems.push(problem);
                }
            } else {
                place.put(&mut next, activity);
                spread.changed.push(place.path());
            }
        }
        if !spread.changed.is_empty() {
            edit.change = ConfigChange::Replace(Box::new(next));
        }
        spread.warnings = told_of(&left).into_iter().chain(self.overtaken(draft, &edited)).collect();
        spread
    }

    /// Warns if another administrator changed an activity everywhere since the form was shown. This edit then finds no
    /// copy of the old version, and would silently overwrite their change in this workflow alone.
    fn overtaken(&self, draft: &WorkflowDraft, edited: &[(usize, Uuid, &Activity)]) -> Option<String> {
        let here =
            self.subject.workflow.activities.iter().filter_map(|activity| ActivityOrigin::of(activity).was);
        let here: BTreeSet<_> = here.collect();
        let is_there =
            |was: &Uuid| here.contains(was) || self.places.iter().any(|place| place.digest == *was);
        if edited.iter().all(|(_, was, _)| is_there(was)) {
            return None;
        }
        let is_replaced = |digest: Uuid| {
            here.contains(&digest) && draft.origins.iter().all(|origin| origin.was != Some(digest))
        };
        let theirs: Vec<_> = self.places.iter().filter(|place| is_replaced(place.digest)).collect();
        let names = named(&theirs)?;
        Some(format!(
            "Another administrator changed the same activity in the meantime. That version stays in {names}. Yours applies only to this workflow."
        ))
    }

    /// Whether the administrator may replace the activity at `place` with `activity`.
    fn may_become(&self, place: &ActivityUse<'_>, activity: &Activity) -> bool {
        self.rights.permit_activity(activity, place.policy, place.workflow)
    }
}

/// Joins the names of the places. Returns `None` if there are none.
fn named(places: &[&ActivityUse<'_>]) -> Option<String> {
    let names: BTreeSet<_> = places.iter().map(|place| place.called()).collect();
    (!names.is_empty()).then(|| names.into_iter().collect::<Vec<_>>().join(", "))
}

/// The warning about identical copies that the administrator may not edit.
fn told_of(left: &[&ActivityUse<'_>]) -> Option<String> {
    let names = named(left)?;
    Some(format!("The same activity does not change in {names}, because you may not edit it there."))
}

impl ActivityUse<'_> {
    fn called(&self) -> String {
        format!("{} of {}", self.workflow.name, self.policy.name)
    }

    fn path(&self) -> String {
        let [policy, workflow, activity] = self.at;
        format!("policies[{policy}].workflows[{workflow}].activities[{activity}]")
    }

    fn put(&self, config: &mut RealmConfig, edited: &Activity) {
        let [policy, workflow, activity] = self.at;
        let workflow = config.policies.get_mut(policy).and_then(|policy| policy.workflows.get_mut(workflow));
        if let Some(present) = workflow.and_then(|workflow| workflow.activities.get_mut(activity)) {
            present.clone_from(edited);
        }
    }
}

/// The draft's custom activities whose edit applies everywhere, each with its index, old digest and new value.
fn edited(draft: &WorkflowDraft) -> Vec<(usize, Uuid, &Activity)> {
    let steps = draft.workflow.activities.iter().zip(&draft.origins).enumerate();
    let edited = steps.filter_map(|(place, (activity, origin))| {
        let was = origin.was?;
        let is = ActivityOrigin::of(activity).was?;
        (was != is && !origin.only_here).then_some((place, was, activity))
    });
    edited.collect()
}

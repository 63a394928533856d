//! Custom activities that several workflows use. Each workflow has its own copy. This module finds identical copies,
//! offers them to other workflows, and applies an edit of one copy to all.
//!
//! Invariants: copies count as identical if they were equal in every field before the edit. An edit changes only what
//! the administrator may edit. Nothing is revealed about policies that they may not see, not even that these hold a
//! copy: a forged digest could otherwise probe for any activity.
//!
//! A separate list of them would need its own permissions, export and protection from removal.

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
    designer: &'s DesignerContext,
    rights: &'s AdminRights,
    uses: Vec<ActivityUse<'s>>,
}

/// One custom activity in another workflow.
struct ActivityUse<'s> {
    policy: &'s ManagementPolicy,
    workflow: &'s Workflow,
    activity: &'s Activity,
    name: &'s str,
    digest: Uuid,
    /// The indices of the policy, the workflow and the activity.
    indices: [usize; 3],
}

/// A custom activity that may be added as a copy.
pub(super) struct SharedActivity {
    pub(super) digest: Uuid,
    pub(super) name: String,
    /// The first workflow that has it.
    pub(super) first_workflow: String,
    /// The number of further identical copies.
    pub(super) other_copies: usize,
}

/// The effect of an edit on other workflows.
#[derive(Default)]
pub(super) struct PropagationReport {
    /// The paths of the changed copies, as validation reports them.
    changed_paths: Vec<String>,
    /// Warnings about copies that unexpectedly stay unchanged, in whole sentences.
    pub(super) warnings: Vec<String>,
}

impl PropagationReport {
    /// Whether a problem concerns a copy of one of the draft's activities, and so is already reported for the draft.
    pub(super) fn is_duplicate(&self, problem: &ConfigProblem) -> bool {
        self.changed_paths.iter().any(|path| problem.field.starts_with(path))
    }
}

impl<'s> SharedActivityIndex<'s> {
    pub(super) fn new(designer: &'s DesignerContext, rights: &'s AdminRights) -> Self {
        let mut uses = Vec::new();
        for (policy_index, policy) in designer.config.policies.iter().enumerate() {
            if !rights.allows(Permission::ViewPolicy, Some(policy.id)) {
                continue;
            }
            for (workflow_index, workflow) in policy.workflows.iter().enumerate() {
                if policy.id == designer.policy.id && workflow.id == designer.workflow.id {
                    continue;
                }
                for (activity_index, activity) in workflow.activities.iter().enumerate() {
                    if let Activity::Custom(custom) = activity {
                        let name = custom.name.as_str();
                        let digest = custom.digest();
                        let indices = [policy_index, workflow_index, activity_index];
                        uses.push(ActivityUse { policy, workflow, activity, name, digest, indices });
                    }
                }
            }
        }
        Self { designer, rights, uses }
    }

    /// The activities that the administrator may copy into this workflow.
    fn copyable(&self) -> impl Iterator<Item = &ActivityUse<'s>> {
        let DesignerContext { policy, workflow, .. } = self.designer;
        self.uses.iter().filter(move |usage| self.rights.allows_activity(usage.activity, policy, workflow))
    }

    /// Lists each activity that may be copied once, however many workflows have it. Skips those already in the draft.
    pub(super) fn list_copyable(&self, origins: &[ActivityOrigin]) -> Vec<SharedActivity> {
        let mut activities: Vec<SharedActivity> = Vec::new();
        let is_new = |digest: Uuid| origins.iter().all(|origin| origin.digest != Some(digest));
        for usage in self.copyable().filter(|usage| is_new(usage.digest)) {
            match activities.iter_mut().find(|shared| shared.digest == usage.digest) {
                Some(shared) => shared.other_copies += 1,
                None => activities.push(SharedActivity {
                    digest: usage.digest,
                    name: usage.name.to_owned(),
                    first_workflow: usage.display_name(),
                    other_copies: 0,
                }),
            }
        }
        activities
    }

    /// Copies the activity with this digest, if it still exists.
    pub(super) fn copy_of(&self, digest: Uuid) -> Option<Activity> {
        self.copyable().find(|usage| usage.digest == digest).map(|usage| usage.activity.clone())
    }

    /// The input that chooses whether an edit applies everywhere or only here, if other workflows have the same
    /// activity.
    pub(super) fn edit_scope_input(&self, prefix: &str, origin: &ActivityOrigin) -> Option<EditInput> {
        if !self.rights.allows(Permission::EditPolicy, Some(self.designer.policy.id)) {
            return None;
        }
        let same = self.uses.iter().filter(|usage| Some(usage.digest) == origin.digest);
        let (changed, unchanged): (Vec<_>, Vec<_>) =
            same.partition(|usage| self.may_replace(usage, usage.activity));
        let everywhere = join_names(&changed).map(|names| format!("The same activity is in {names}."));
        let hint: Vec<_> = everywhere.into_iter().chain(unchanged_warning(&unchanged)).collect();
        let options: Vec<_> = EDIT_SCOPE_OPTIONS
            .into_iter()
            .filter(|(value, _)| *value == ONLY_HERE || !changed.is_empty())
            .collect();
        let value = if origin.only_here { ONLY_HERE } else { "" };
        let input = EditInput::choice(
            format!("{prefix}.for"),
            "When you edit this activity",
            &hint.join(" "),
            value,
            &options,
        );
        (!hint.is_empty()).then_some(input)
    }

    /// Extends an edit to the identical activities in other workflows. An edit that cannot be saved is left alone, so
    /// that its problems are not repeated for every copy.
    pub(super) fn propagate(&self, draft: &WorkflowDraft, edit: &mut SubmittedEdit) -> PropagationReport {
        let mut report = PropagationReport::default();
        // The result replaces the whole configuration, so it must be built from the edit's base revision.
        if !edit.problems.is_empty() || self.designer.config.revision != edit.base {
            return report;
        }
        let edited = shared_edits(draft);
        let (policy, _) = self.designer.policy_with_draft(&draft.workflow);
        let mut next = RealmConfig::clone(&self.designer.config);
        if let Some(current) = next.policies.iter_mut().find(|current| current.id == policy.id) {
            *current = policy;
        }
        let mut unchanged = Vec::new();
        for usage in &self.uses {
            let mut edits = edited.iter().filter(|(_, old_digest, _)| *old_digest == usage.digest);
            let Some((_, _, activity)) = edits.next() else { continue };
            if !self.may_replace(usage, activity) {
                unchanged.push(usage);
            } else if let Some((other, ..)) = edits.find(|(_, _, other)| other != activity) {
                let field = format!("{}.for", draft::input_prefix(*other));
                let problem = ConfigProblem { field, message: CONFLICT_MESSAGE.to_owned() };
                if !edit.problems.contains(&problem) {
                    edit.problems.push(problem);
                }
            } else {
                usage.replace_in(&mut next, activity);
                report.changed_paths.push(usage.path());
            }
        }
        if !report.changed_paths.is_empty() {
            edit.change = ConfigChange::Replace(Box::new(next));
        }
        report.warnings = unchanged_warning(&unchanged)
            .into_iter()
            .chain(self.concurrent_edit_warning(draft, &edited))
            .collect();
        report
    }

    /// Warns if another administrator changed an activity everywhere since the form was shown. This edit then finds no
    /// copy of the old version, and would silently overwrite their change in this workflow alone.
    fn concurrent_edit_warning(
        &self,
        draft: &WorkflowDraft,
        edited: &[(usize, Uuid, &Activity)],
    ) -> Option<String> {
        let local_digests = self
            .designer
            .workflow
            .activities
            .iter()
            .filter_map(|activity| ActivityOrigin::from_stored(activity).digest);
        let local_digests: BTreeSet<_> = local_digests.collect();
        let exists = |old_digest: &Uuid| {
            local_digests.contains(old_digest) || self.uses.iter().any(|usage| usage.digest == *old_digest)
        };
        if edited.iter().all(|(_, old_digest, _)| exists(old_digest)) {
            return None;
        }
        let is_replaced = |digest: Uuid| {
            local_digests.contains(&digest)
                && draft.origins.iter().all(|origin| origin.digest != Some(digest))
        };
        let conflicting: Vec<_> = self.uses.iter().filter(|usage| is_replaced(usage.digest)).collect();
        let names = join_names(&conflicting)?;
        Some(format!(
            "Another administrator changed the same activity in the meantime. That version stays in {names}. Yours applies only to this workflow."
        ))
    }

    /// Whether the administrator may replace the activity at `usage` with `activity`.
    fn may_replace(&self, usage: &ActivityUse<'_>, activity: &Activity) -> bool {
        self.rights.allows_activity(activity, usage.policy, usage.workflow)
    }
}

/// Joins the names of the places. Returns `None` if there are none.
fn join_names(uses: &[&ActivityUse<'_>]) -> Option<String> {
    let names: BTreeSet<_> = uses.iter().map(|usage| usage.display_name()).collect();
    (!names.is_empty()).then(|| names.into_iter().collect::<Vec<_>>().join(", "))
}

/// The warning about identical copies that the administrator may not edit.
fn unchanged_warning(unchanged: &[&ActivityUse<'_>]) -> Option<String> {
    let names = join_names(unchanged)?;
    Some(format!("The same activity does not change in {names}, because you may not edit it there."))
}

impl ActivityUse<'_> {
    fn display_name(&self) -> String {
        format!("{} of {}", self.workflow.display_name(), self.policy.name)
    }

    fn path(&self) -> String {
        let [policy, workflow, activity] = self.indices;
        format!("policies[{policy}].workflows[{workflow}].activities[{activity}]")
    }

    fn replace_in(&self, config: &mut RealmConfig, edited: &Activity) {
        let [policy, workflow, activity] = self.indices;
        let workflow = config.policies.get_mut(policy).and_then(|policy| policy.workflows.get_mut(workflow));
        if let Some(current) = workflow.and_then(|workflow| workflow.activities.get_mut(activity)) {
            current.clone_from(edited);
        }
    }
}

/// The draft's custom activities whose edit applies everywhere, each with its index, old digest and new value.
fn shared_edits(draft: &WorkflowDraft) -> Vec<(usize, Uuid, &Activity)> {
    let steps = draft.workflow.activities.iter().zip(&draft.origins).enumerate();
    let edited = steps.filter_map(|(index, (activity, origin))| {
        let old_digest = origin.digest?;
        let new_digest = ActivityOrigin::from_stored(activity).digest?;
        (old_digest != new_digest && !origin.only_here).then_some((index, old_digest, activity))
    });
    edited.collect()
}

//! Who may do what: the groups of administrators by their role, and the realm's operators of the helpdesk.

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::form::groups::{group_inputs, read_groups};
use super::form::inputs::FormSection;
use super::form::lookup;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use std::collections::BTreeSet;

const PAGE_PATH: &str = "/admin/roles";
const ADMINISTRATORS_FIELD: &str = "administrators";
const HELPDESK_FIELD: &str = "helpdesk";

/// A role with its place in the form. The policy administrator's role appears once for each policy.
struct RoleSection {
    at: String,
    role: AdminRole,
    title: String,
    note: &'static str,
}

/// The roles that a realm may give.
fn kinds(config: &RealmConfig) -> Vec<RoleSection> {
    let kind = |at: &str, role, title: &str, note| RoleSection {
        at: at.to_owned(),
        role,
        title: title.to_owned(),
        note,
    };
    let mut kinds = vec![kind(
        ADMINISTRATORS_FIELD,
        AdminRole::Full,
        "Administrators",
        "Members of these groups may do everything on this site. Nested members are included. At least one group must remain.",
    )];
    kinds.extend([
        kind(
            "read-only",
            AdminRole::ReadOnly,
            "Read-only",
            "They can view the configuration and the cluster, but change nothing. A member of several groups has the rights of all of them.",
        ),
        kind(
            "auditor",
            AdminRole::Auditor,
            "Auditors",
            "They can view the audit, the history of the configuration and the cluster, but change nothing.",
        ),
        kind(
            "responder",
            AdminRole::Responder,
            "Responders",
            "After a breach they can request actions for many users. An administrator with the full role approves each request.",
        ),
    ]);
    kinds.extend(config.policies.iter().map(|policy: &ManagementPolicy| RoleSection {
        at: format!("policy.{}", policy.id),
        role: AdminRole::PolicyAdministrator([policy.id].into()),
        title: format!("Administrators of the policy {}", policy.name),
        note: "They can edit the policy's questions, workflows, lockout and password rules, and what its helpdesk may do. This lets them take over any account that the policy serves, so keep accounts with more rights out of its scope.",
    }));
    kinds
}

pub fn sections(config: &RealmConfig) -> Vec<FormSection> {
    let of_kind = |kind: RoleSection| {
        let has_role = |group: &&AdministratorGroup| match (&group.role, &kind.role) {
            (AdminRole::PolicyAdministrator(all), AdminRole::PolicyAdministrator(one)) => {
                all.is_superset(one)
            }
            (role, wanted) => role == wanted,
        };
        let groups: Vec<_> =
            config.administrators.iter().filter(has_role).map(AdministratorGroup::members).collect();
        let tab = match kind.role {
            AdminRole::Full | AdminRole::Responder => "Administrators",
            AdminRole::ReadOnly | AdminRole::Auditor => "Readers and auditors",
            AdminRole::PolicyAdministrator(_) => "Policy administrators",
        };
        FormSection::new(kind.title, kind.note, group_inputs(&kind.at, config, &groups)).in_tab(tab)
    };
    let mut sections: Vec<_> = kinds(config).into_iter().map(of_kind).collect();
    let note = "They may help every user whom a policy serves. To let operators help the users of one policy only, name them in that policy.";
    sections.push(
        FormSection::new("Helpdesk operators", note, group_inputs(HELPDESK_FIELD, config, &config.helpdesk))
            .in_tab("Helpdesk operators"),
    );
    sections
}

pub fn read(fields: &mut FormReader, present: &RealmConfig) -> Vec<AdministratorGroup> {
    let mut groups: Vec<AdministratorGroup> = Vec::new();
    for RoleSection { at, role, .. } in kinds(present) {
        for scope in read_groups(fields, &at, present) {
            let group = AdministratorGroup { role: role.clone(), ..scope.into() };
            join(&mut groups, group);
        }
    }
    // If the grants are the same, keep the stored list: an import may order the groups differently or repeat one.
    if grants(&groups) == grants(&present.administrators) { present.administrators.clone() } else { groups }
}

/// Adds a group. If it already administers policies, further policies are merged into that entry.
fn join(groups: &mut Vec<AdministratorGroup>, group: AdministratorGroup) {
    for present in groups.iter_mut().filter(|present| present.members() == group.members()) {
        if let (AdminRole::PolicyAdministrator(all), AdminRole::PolicyAdministrator(more)) =
            (&mut present.role, &group.role)
        {
            all.extend(more);
            return;
        }
    }
    groups.push(group);
}

/// The roles of each group, with a separate entry for each policy.
fn grants(groups: &[AdministratorGroup]) -> BTreeSet<(ConnectionId, &DistinguishedName, AdminRole)> {
    let one = |id: &PolicyId| AdminRole::PolicyAdministrator([*id].into());
    let of_group = |group: &AdministratorGroup| match &group.role {
        AdminRole::PolicyAdministrator(policies) => policies.iter().map(one).collect(),
        role => vec![role.clone()],
    };
    let of_all = groups.iter().flat_map(|group| {
        of_group(group).into_iter().map(|role| (group.connection, &group.group, role)).collect::<Vec<_>>()
    });
    of_all.collect()
}

pub(super) fn editor(config: &RealmConfig) -> EditForm {
    EditForm {
        title: "Roles".to_owned(),
        part: PAGE_PATH,
        action: PAGE_PATH.to_owned(),
        sections: sections(config),
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

pub(super) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&config).show(&context, config.revision, PageNotice::after(context.saved))
}

pub(super) async fn save(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.seen(&form).await?;
    let mut fields = FormReader::new(form);
    lookup::resolve(&context.app.ports, &config, &sections(&config), &mut fields).await;
    let administrators = read(&mut fields, &config);
    let helpdesk = read_groups(&mut fields, HELPDESK_FIELD, &config);
    // Change only one part if possible: the whole configuration of a large realm exceeds the size limit of a change.
    let change = if helpdesk == config.helpdesk {
        ConfigChange::SetAdministrators(administrators)
    } else if administrators == config.administrators {
        ConfigChange::SetHelpdesk(helpdesk)
    } else {
        ConfigChange::Replace(Box::new(RealmConfig { administrators, helpdesk, ..(*config).clone() }))
    };
    let first = config
        .user_connections()
        .next()
        .map(|connection| format!("{ADMINISTRATORS_FIELD}.{}", connection.id));
    let edit = SubmittedEdit::new(&mut fields, change)?.merging();
    let located = |problem: ConfigProblem| {
        let is_of_all = problem.field == ADMINISTRATORS_FIELD;
        ConfigProblem { field: first.clone().filter(|_| is_of_all).unwrap_or(problem.field), ..problem }
    };
    editor(&config)
        .save(&context, &fields, edit, |problems| problems.into_iter().map(located).collect())
        .await
}

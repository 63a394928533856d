//! Builds and reads the form for a bulk task.

use crate::admin::form::duration;
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, LookupKind};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::ports::ObjectKind;
use passquorum_domain::state::bulk_task::{BulkMeasures, BulkTask, LockChange};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::bulk_task::{BulkSelection, parse_reason};

/// What the form asks for.
pub(super) struct BulkTaskForm<'c> {
    pub(super) connection: &'c DomainConnection,
    pub(super) selection: BulkSelection,
    pub(super) measures: BulkMeasures,
    pub(super) reason: String,
}

pub(super) fn sections(config: &RealmConfig) -> Vec<FormSection> {
    let domains: Vec<_> = config.user_connections().map(|domain| (domain.id, &domain.alias)).collect();
    let sole_domain = match domains.as_slice() {
        [(sole_domain, _)] => Some(*sole_domain),
        _ => None,
    };
    let lines = |name, label, hint| EditInput::lines(name, label, hint, [""; 0]);
    let mut user_inputs = vec![
        lines("users", "Users", "One logon name, user principal name or email address per line."),
        lines("groups", "Members of these groups", "Nested members are included.")
            .with_lookup(LookupKind::Objects(ObjectKind::Group, sole_domain)),
        lines("ous", "Users in these OUs and their sub-OUs", "")
            .with_lookup(LookupKind::Objects(ObjectKind::Ou, sole_domain)),
    ];
    if sole_domain.is_none() {
        user_inputs.insert(
            0,
            EditInput::choice("domain", "Domain", "Each domain needs a separate task.", "", &domains),
        );
    }
    let locks = [("", "No change"), ("lock", "Lock"), ("unlock", "Unlock")];
    let measure_inputs = vec![
        EditInput::checkbox(
            "force_change",
            "Force a password change",
            "Windows asks for a new password at the next logon. Until then, anyone who knows the old password can choose the new one.",
            false,
        ),
        EditInput::checkbox(
            "end_methods",
            "Remove all methods",
            "Removes apps, passkeys, phones and recovery codes, and invalidates temporary access codes.",
            false,
        ),
        EditInput::checkbox(
            "unregister",
            "Unregister",
            "Removes all methods, the security questions and the private email address.",
            false,
        ),
        EditInput::choice(
            "lock",
            "Self-service",
            "This does not lock the account in the domain.",
            "",
            &locks,
        ),
        EditInput::line(
            "lock_for",
            "Lock for",
            "At most 30 days. The helpdesk can unlock single users.",
            "1 day",
        ),
        EditInput::line("reason", "Reason", "For the audit log, such as the incident number.", ""),
    ];
    vec![FormSection::new("Who", "", user_inputs), FormSection::new("What", "", measure_inputs)]
}

/// Reads [`sections`] back. Returns `None` if a field has a problem.
pub(super) fn read<'c>(fields: &mut FormReader, config: &'c RealmConfig) -> Option<BulkTaskForm<'c>> {
    let has_one_domain = config.user_connections().count() == 1;
    let connection = config
        .user_connections()
        .find(|connection| has_one_domain || connection.id.to_string() == fields.raw("domain"));
    if connection.is_none() {
        fields.add_problem("domain", "choose one of the realm's domains");
    }
    let selection = read_selection(fields);
    let measures = read_measures(fields);
    let reason =
        parse_reason(fields.raw("reason")).map_err(|problem| fields.add_problem("reason", &problem)).ok()?;
    fields.is_valid().then_some(BulkTaskForm { connection: connection?, selection, measures, reason })
}

fn read_selection(fields: &mut FormReader) -> BulkSelection {
    let names = passquorum_text::split_pasted_list(fields.raw("users"));
    fields.set("users", names.join("\n"));
    if ["users", "groups", "ous"].iter().all(|name| fields.lines(name).is_empty()) {
        fields.add_problem("users", "enter users, a group or an OU");
    }
    let limits = [
        ("users", BulkSelection::MAX_NAMES),
        ("groups", BulkSelection::MAX_OBJECTS),
        ("ous", BulkSelection::MAX_OBJECTS),
    ];
    for (name, max) in limits {
        if fields.lines(name).len() > max {
            fields.add_problem(
                name,
                &format!("enter at most {max} lines, and create another task for the rest"),
            );
        }
    }
    BulkSelection {
        names,
        groups: fields.distinguished_names("groups"),
        ous: fields.distinguished_names("ous"),
    }
}

fn read_measures(fields: &mut FormReader) -> BulkMeasures {
    let lock = match fields.raw("lock") {
        "lock" => {
            let span = duration::parse_seconds(fields.raw("lock_for")).map(Span::seconds).unwrap_or_default();
            if !(Span::minutes(1)..=BulkTask::MAX_LOCK_DURATION).contains(&span) {
                fields.add_problem("lock_for", "use a time from 1 min to 30 days, such as 8 hours");
            }
            Some(LockChange::Lock(span))
        }
        "unlock" => Some(LockChange::Unlock),
        _ => None,
    };
    let [force_change, end_methods, unregister] =
        ["force_change", "end_methods", "unregister"].map(|name| fields.is_checked(name));
    let measures = BulkMeasures { force_change, lock, end_methods, unregister };
    if measures == BulkMeasures::default() {
        fields.add_problem("", "Choose what to do: select an action, or lock or unlock self-service.");
    }
    measures
}

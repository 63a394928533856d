//! Builds and reads the form for a bulk task.

use crate::admin::form::duration;
use crate::admin::form::fields::Fields;
use crate::admin::form::inputs::{Input, Lookup, Section};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::ports::ObjectKind;
use passquorum_domain::state::bulk_task::{BulkTask, LockChange, Measures};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::profiles::bulk_task::BulkSelection;

const LONGEST_REASON: usize = 200;

/// What the form asks for.
pub(super) struct BulkTaskForm<'c> {
    pub(super) connection: &'c DomainConnection,
    pub(super) selection: BulkSelection,
    pub(super) measures: Measures,
    pub(super) reason: String,
}

pub(super) fn sections(config: &RealmConfig) -> Vec<Section> {
    let domains: Vec<_> = config.user_connections().map(|domain| (domain.id, &domain.alias)).collect();
    let only = match domains.as_slice() {
        [(only, _)] => Some(*only),
        _ => None,
    };
    let lines = |name, label, hint| Input::lines(name, label, hint, [""; 0]);
    let mut who = vec![
        lines("users", "Users", "One logon name, user principal name or email address per line."),
        lines("groups", "Members of these groups", "One name per line. Nested members are included.")
            .looking_up(Lookup::Objects(ObjectKind::Group, only)),
        lines("ous", "All users below these OUs", "One name per line.")
            .looking_up(Lookup::Objects(ObjectKind::Ou, only)),
    ];
    if only.is_none() {
        who.insert(0, Input::choice("domain", "Domain", "Each domain needs a separate task.", "", &domains));
    }
    let locks = [("", "No change"), ("lock", "Lock"), ("unlock", "Unlock")];
    let what = vec![
        Input::check(
            "force_change",
            "Force a password change",
            "Windows asks for a new password at the next logon. Until then the old password is enough to set it.",
            false,
        ),
        Input::check(
            "end_methods",
            "Remove all methods",
            "Removes apps, passkeys, phones and recovery codes, and invalidates passcodes.",
            false,
        ),
        Input::check(
            "unregister",
            "Unregister",
            "Removes all methods, the security questions and the private email address.",
            false,
        ),
        Input::choice("lock", "Self-service", "This does not lock the account in the domain.", "", &locks),
        Input::line(
            "lock_for",
            "Lock for",
            "At most 30 days. The helpdesk can unlock single users.",
            "1 day",
        ),
        Input::line("reason", "Reason", "For the audit, such as the number of the incident.", ""),
    ];
    vec![Section::new("Who", "", who), Section::new("What", "", what)]
}

/// Reads [`sections`] back. Returns `None` if a field has a problem.
pub(super) fn read<'c>(fields: &mut Fields, config: &'c RealmConfig) -> Option<BulkTaskForm<'c>> {
    let is_only = config.user_connections().count() == 1;
    let connection =
        config.user_connections().find(|one| is_only || one.id.to_string() == fields.raw("domain"));
    if connection.is_none() {
        fields.refuse("domain", "choose one of the realm's domains");
    }
    let selection = selection(fields);
    let measures = measures(fields);
    let reason = fields.raw("reason").split_whitespace().collect::<Vec<_>>().join(" ");
    if !(1..=LONGEST_REASON).contains(&reason.chars().count()) {
        fields.refuse("reason", &format!("say why, in at most {LONGEST_REASON} characters"));
    }
    fields.is_readable().then_some(BulkTaskForm { connection: connection?, selection, measures, reason })
}

fn selection(fields: &mut Fields) -> BulkSelection {
    if ["users", "groups", "ous"].iter().all(|name| fields.lines(name).is_empty()) {
        fields.refuse("users", "enter users, a group or an OU");
    }
    let most = [
        ("users", BulkSelection::MOST_NAMES),
        ("groups", BulkSelection::MOST_OBJECTS),
        ("ous", BulkSelection::MOST_OBJECTS),
    ];
    for (name, most) in most {
        if fields.lines(name).len() > most {
            fields.refuse(name, &format!("enter at most {most} lines, and create another task for the rest"));
        }
    }
    BulkSelection {
        names: fields.lines("users"),
        groups: fields.distinguished_names("groups"),
        ous: fields.distinguished_names("ous"),
    }
}

fn measures(fields: &mut Fields) -> Measures {
    let lock = match fields.raw("lock") {
        "lock" => {
            let span = duration::seconds(fields.raw("lock_for")).map(Span::seconds).unwrap_or_default();
            if !(Span::minutes(1)..=BulkTask::LONGEST_LOCK).contains(&span) {
                fields.refuse("lock_for", "use a time from 1 min to 30 days, such as 8 hours");
            }
            Some(LockChange::Lock(span))
        }
        "unlock" => Some(LockChange::Unlock),
        _ => None,
    };
    let [force_change, end_methods, unregister] =
        ["force_change", "end_methods", "unregister"].map(|name| fields.is_checked(name));
    let measures = Measures { force_change, lock, end_methods, unregister };
    if measures == Measures::default() {
        fields.refuse("", "Choose what to do: select an action, or lock or unlock self-service.");
    }
    measures
}

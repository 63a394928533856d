//! Finds a person's cells in the state.

use super::{PersonRemoval, Place, Removal};
use crate::authentication::email_code::EmailCode;
use crate::authentication::lockout::AttemptTarget;
use crate::authentication::method_attempt::{AttemptOrigin, GuessableMethod, StreakKey};
use crate::state::recent_events::EventKind;
use crate::state::{CellKey, RealmState};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;

impl RealmState {
    /// Whether this removal would find anything in the state.
    #[must_use]
    pub fn has_personal_data(&self, subject: KeyedHash, removal: Removal) -> bool {
        let person = PersonRemoval::new(subject, removal);
        person
            .places(self.level)
            .any(|place| self.cells_at(place, &person).is_some_and(|cells| !cells.is_empty()))
    }

    /// The cells with data about a person. `None` if the state cannot list that place.
    #[must_use]
    pub fn cells_at(&self, place: Place, person: &PersonRemoval) -> Option<Vec<CellKey>> {
        // No `..` here: a new field must not compile until it has its place.
        let Self {
            counters,
            tickets,
            revisions,
            passcodes,
            outbox,
            email_codes,
            disabled_notifications,
            exchanges,
            password_records,
            bulk_tasks,
            revocations,
            trust,
            objections,
            streaks,
            known_browsers,
            claimed_staff,
            calls,
            objects,
            had_factor,
            invitations,
            absences,
            approvals,
            approver_cooldowns,
            typed_names,
            recent_events,
            user_allowances,
            contacts,
            contact_objections,
            vouchers,
            // Place::Methods, through an accessor.
            credentials: _,
            recovered_codes: _,
            // Place::AuditWindow
            audit: _,
            // Place::Pseudonyms
            join_token_records: _,
            api_token_records: _,
            id_owners: _,
            shared_ids: _,
            tasks: _,
            // Place::Sessions, under keys that lead to no person.
            ended_sessions: _,
            cookies: _,
            offline_responses: _,
            answered_challenges: _,
            successful_attempts: _,
            requests: _,
            // Place::OtherPeople
            bulk_users: _,
            // Place::FreeText
            config: _,
            labels: _,
            api_tokens: _,
            // Indexes, and data that is about no person.
            realm: _,
            totals: _,
            instances: _,
            placements: _,
            wraps: _,
            join_tokens: _,
            replacements: _,
            keys: _,
            cas: _,
            certificates: _,
            level: _,
            statistics: _,
            webhooks: _,
            passkey_domains: _,
            controllers: _,
            directory_checks: _,
            drill_watches: _,
            drill_reports: _,
            failing_open: _,
            naming_roots: _,
            default_owner: _,
            backups: _,
            retention_hold: _,
            rollback_accepted_at: _,
            allowance: _,
            domain_history_since: _,
            offline_keys: _,
            revoked_computers: _,
            streaks_by_length: _,
            credentials_by_generation: _,
            contact_index: _,
            open_tickets: _,
            label_bytes: _,
            client_requests: _,
            erasures: _,
        } = self;
        let subject = person.subject;
        let mut cells = Vec::new();
        let mut add = |is_present: bool, key: CellKey| cells.extend(is_present.then_some(key));
        match place {
            Place::Methods => {
                for credential in self.credentials(subject) {
                    add(true, CellKey::Credential(subject, credential.id));
                }
            }
            Place::Codes => {
                add(passcodes.contains_key(&subject), CellKey::Passcode(subject));
                // Below feature level 10, older programs apply the same bulk tasks and leave the second code.
                let after_proof =
                    (self.level >= FeatureLevel::TENTH).then(|| EmailCode::key_after_proof(subject));
                for key in after_proof.into_iter().chain([subject]) {
                    add(
                        email_codes.get(&key).is_some_and(|code| code.clone().after_use() != *code),
                        CellKey::MailCode(key),
                    );
                }
            }
            Place::Browsers => add(known_browsers.contains_key(&subject), CellKey::KnownBrowsers(subject)),
            Place::PasswordHashes => {
                add(password_records.contains_key(&subject), CellKey::PasswordRecord(subject))
            }
            Place::Notifications => {
                add(disabled_notifications.contains_key(&subject), CellKey::TurnedOff(subject))
            }
            Place::Contact => add(contacts.contains_key(&subject), CellKey::Contact(subject)),
            Place::Invitation => add(invitations.contains_key(&subject), CellKey::Invitation(subject)),
            Place::Absence => add(absences.contains_key(&subject), CellKey::Absence(subject)),
            Place::Emails => {
                for (id, email) in outbox {
                    add(email.subject == Some(subject), CellKey::Mail(*id));
                }
            }
            Place::Requests => {
                for (user, call) in calls {
                    add([*user, call.request.operator].contains(&subject), CellKey::Call(*user));
                }
                for (user, approval) in approvals {
                    let people = [Some(*user), Some(approval.request.operator), approval.request.manager];
                    add(people.contains(&Some(subject)), CellKey::Approval(*user));
                }
            }
            Place::StaffNotes => {
                for (revision, stored) in revisions {
                    let origin = stored.origin.as_ref().filter(|origin| origin.detail.is_some());
                    add(
                        origin.is_some_and(|origin| origin.actor.person() == Some(subject)),
                        CellKey::Revision(*revision),
                    );
                }
                for (id, task) in bulk_tasks {
                    let mut decisions = task.approved.iter().chain(&task.stopped).chain([&task.requested]);
                    let has_note = decisions
                        .any(|decision| decision.note.is_some() && decision.by.person() == Some(subject));
                    add(has_note, CellKey::BulkTask(*id));
                }
            }
            Place::Protection => {
                add(objections.contains_key(&subject), CellKey::Objection(subject));
                add(contact_objections.contains_key(&subject), CellKey::ContactObjection(subject));
                add(vouchers.contains_key(&subject), CellKey::Voucher(subject));
                add(claimed_staff.contains_key(&subject), CellKey::ClaimedStaff(subject));
                add(had_factor.contains_key(&subject), CellKey::HadFactor(subject));
                add(approver_cooldowns.contains_key(&subject), CellKey::ApproverCooldown(subject));
                add(typed_names.contains_key(&subject), CellKey::TypedNames(subject));
                add(user_allowances.contains_key(&subject), CellKey::UserAllowance(subject));
                let events = recent_events.range((Some(subject), EventKind::LinkSent)..);
                for ((user, kind), _) in events.take_while(|((user, _), _)| *user == Some(subject)) {
                    add(true, CellKey::RecentEvents(*user, *kind));
                }
                for key in person.sign_in_keys.iter().copied().chain([subject]) {
                    for target in AttemptTarget::shared_by(key) {
                        add(counters.contains_key(&target), CellKey::Counter(target));
                    }
                    for origin in AttemptOrigin::WITH_STREAKS {
                        for method in GuessableMethod::ALL {
                            let streak = StreakKey { subject: key, origin, method };
                            add(streaks.contains_key(&streak), CellKey::Streak(streak));
                        }
                    }
                }
            }
            Place::Memberships => {
                for (connection, guid) in &person.member_ids {
                    for ((owner, name), object) in objects {
                        let is_member = object.members.as_ref().is_some_and(|members| members.contains(guid));
                        add(owner == connection && is_member, CellKey::KnownObject(*owner, name.clone()));
                    }
                }
            }
            Place::Sessions => {
                add(revocations.contains_key(&subject), CellKey::Revocation(subject));
                add(trust.contains_key(&subject), CellKey::Trust(subject));
                for (id, ticket) in tickets {
                    add(ticket.subject == subject, CellKey::Ticket(*id));
                }
                for (user, id) in exchanges.keys() {
                    add(*user == subject, CellKey::Exchange(*user, *id));
                }
            }
            Place::Profile
            | Place::History
            | Place::Mentions
            | Place::Pseudonyms
            | Place::AuditWindow
            | Place::OtherPeople
            | Place::FreeText
            | Place::Directory
            | Place::Backups
            | Place::Exports => return None,
        }
        Some(cells)
    }
}

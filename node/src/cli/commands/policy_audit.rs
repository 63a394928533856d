//! `policy audit`: shows the ways into the accounts of each policy, and those of their directories.

use super::reports::align_columns;
use super::{CliError, CliExitCode, data_dir, escape_controls, print_line};
use crate::cli::args::PolicyAuditArgs;
use crate::cli::client::LocalClient;
use crate::host::env::SystemClock;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::utc;
use passquorum_sites_engine::app::rights_audit::RightsAudit;
use passquorum_sites_engine::configuration::attack_paths::table::{AttackRow, AttackTable};
use passquorum_sites_engine::configuration::attack_paths::{AttackPath, AttackPathAnalysis, PolicyAudit};
use passquorum_sites_engine::directory_check;
use serde_json::json;

const STAFF_ADVICE: &str = ". For administrators and operators without a strong method, other methods do not help, since the password alone registers one. Under [staff] in \
    factors.toml, list all their roles in second_factor_roles";

pub(super) async fn run(PolicyAuditArgs { output, check, steps }: &PolicyAuditArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let mut analysis = AttackPathAnalysis::new(&config, SystemClock.now());
    let audits: Vec<_> = config.policies.iter().map(|policy| analysis.audit(policy)).collect();
    // A failure changes no exit code, which is about the configuration.
    let rights = client.get("/api/v1/directory-rights").await.unwrap_or_else(|error| RightsAudit {
        checked_at: Some(SystemClock.now()),
        unknown: vec![format!(
            "It is unknown who else can reset users in their directories: {}",
            CliError::from(error).message
        )],
        ..RightsAudit::default()
    });
    if output.json {
        print_line(&json!({ "policies": audits, "directory_rights": rights }).to_string())?;
    } else if audits.is_empty() {
        print_line("the realm has no policy")?;
    } else {
        for policy in &config.policies {
            print_line(&escape_controls(&policy.name))?;
            let reach = rights.operator_reach.get(&policy.id).copied().unwrap_or_default();
            for line in format_table(&analysis.table(policy, reach), *steps) {
                print_line(&format!("  {line}"))?;
            }
        }
        let time = rights.checked_at.map(|at| format!(", as of {}", utc::format(at))).unwrap_or_default();
        print_line(&format!("Who else can take these accounts over in the directory{time}"))?;
        for line in format_rights(&rights) {
            print_line(&format!("  {line}"))?;
        }
    }
    if *check { check_audits(&audits) } else { Ok(()) }
}

fn format_table(table: &AttackTable, shows_steps: bool) -> Vec<String> {
    let cells = |row: &AttackRow| {
        Vec::from([row.who, row.needs.as_str(), row.rating, row.remedy.as_str()].map(escape_controls))
    };
    let mut rows = vec![Vec::from(table.columns.map(str::to_owned))];
    rows.extend(table.rows.iter().map(cells));
    let mut aligned = align_columns(&rows).into_iter();
    let mut lines = vec![escape_controls(&table.verdict())];
    lines.extend(aligned.next());
    for (line, row) in aligned.zip(&table.rows) {
        lines.push(line);
        if shows_steps {
            lines.extend(row.steps.iter().map(|step| format!("  - {}", escape_controls(step))));
        }
    }
    lines.extend(table.notes.iter().map(|note| escape_controls(note)));
    lines
}

fn format_rights(audit: &RightsAudit) -> Vec<String> {
    let mut rows = vec![Vec::from(directory_check::COLUMNS.map(str::to_owned))];
    rows.extend(
        audit
            .holders
            .iter()
            .map(|holder| Vec::from(directory_check::cells(holder).map(|cell| escape_controls(&cell)))),
    );
    let mut aligned = align_columns(&rows).into_iter();
    let mut lines = Vec::from_iter(aligned.next().filter(|_| !audit.holders.is_empty()));
    lines.extend(
        aligned
            .zip(&audit.holders)
            .flat_map(|(line, holder)| [line, format!("  - {}", escape_controls(&holder.remedy))]),
    );
    lines.extend(directory_check::notes(audit).iter().map(|note| escape_controls(note)));
    lines
}

/// Unknown settings are notices, which change no exit code.
fn check_audits(audits: &[PolicyAudit]) -> Result<(), CliError> {
    let fail_if = |exit, predicate: fn(&PolicyAudit) -> bool, reason: &str| {
        let names: Vec<_> = audits
            .iter()
            .filter(|audit| predicate(audit))
            .map(|audit| escape_controls(&audit.name))
            .collect();
        if names.is_empty() {
            Ok(())
        } else {
            Err(CliError { exit, message: format!("{reason}: {}", names.join(", ")) })
        }
    };
    fail_if(
        CliExitCode::Warning,
        PolicyAudit::has_weak_path,
        "these policies have a weak way in; change their methods",
    )
    .map_err(|mut failure| {
        if audits.iter().any(exposes_staff_without_factor) {
            failure.message.push_str(STAFF_ADVICE);
        }
        failure
    })?;
    fail_if(
        CliExitCode::Unknown,
        |audit| !audit.unknown.is_empty(),
        "these policies have scripts or commands; review them by hand",
    )
}

fn exposes_staff_without_factor(audit: &PolicyAudit) -> bool {
    let staff = audit.accounts.iter().filter(|entry| entry.account.staff && !entry.account.has_factor);
    staff.flat_map(|entry| &entry.paths).any(AttackPath::needs_only_password)
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::types::ids::PolicyId;
    use passquorum_sites_engine::configuration::attack_paths::{
        AccountAttackPaths, AccountKind, AttackAsset,
    };

    #[test]
    fn advice_names_the_settings_for_the_first_factor_of_staff() {
        for (staff, asset, is_named) in [
            (true, AttackAsset::Password, true),
            (true, AttackAsset::Answers, false),
            (false, AttackAsset::Password, false),
        ] {
            let path = AttackPath { needs: [asset].into(), steps: Vec::new(), weak: true, through: None };
            let audit = PolicyAudit {
                id: PolicyId(uuid::Uuid::nil()),
                name: "Everyone".into(),
                accounts: vec![AccountAttackPaths {
                    account: AccountKind { staff, has_factor: false },
                    paths: vec![path],
                }],
                unknown: Vec::new(),
                unknown_settings: Vec::new(),
                location_advice: None,
                password_changes_outside: false,
            };
            let failure = check_audits(&[audit]).unwrap_err();
            assert_eq!(failure.exit, CliExitCode::Warning);
            for setting in ["factors.toml", "second_factor_roles"] {
                assert_eq!(failure.message.contains(setting), is_named, "{}", failure.message);
            }
        }
    }

    #[test]
    fn steps_are_printed_only_on_request() {
        let row = AttackRow {
            who: "Users",
            needs: "answers".into(),
            rating: "Weak",
            is_weak: true,
            remedy: "Factors".into(),
            remedy_link: None,
            steps: vec!["reset".into()],
        };
        let table = AttackTable { columns: ["A", "B", "C", "D"], rows: vec![row], notes: Vec::new() };
        let verdict = "Lowest rating: Weak. For users, an attacker needs answers.";
        let lines = [verdict, "A      B        C     D", "Users  answers  Weak  Factors", "  - reset"];
        assert_eq!(format_table(&table, true), lines);
        assert_eq!(format_table(&table, false), lines[..3]);
    }

    #[test]
    fn unknown_settings_change_no_exit_code() {
        let audit = |unknown| PolicyAudit {
            id: PolicyId(uuid::Uuid::nil()),
            name: "Everyone".into(),
            accounts: Vec::new(),
            unknown,
            unknown_settings: vec!["who is staff".into()],
            location_advice: None,
            password_changes_outside: false,
        };
        assert!(check_audits(&[audit(Vec::new())]).is_ok());
        assert_eq!(check_audits(&[audit(vec!["Register".into()])]).unwrap_err().exit, CliExitCode::Unknown);
    }
}

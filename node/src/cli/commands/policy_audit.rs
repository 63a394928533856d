//! `policy audit`: shows the ways into the accounts of each policy.

use super::{Exit, Failure, answer, data_dir, plain};
use crate::cli::args::PolicyAuditArgs;
use crate::cli::client::Client;
use crate::host::env::SystemClock;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{Clock as _, ClusterStatus};
use passquorum_sites_engine::configuration::ways_in::{PolicyAudit, WayAnalysis};
use serde_json::json;

pub(super) async fn run(PolicyAuditArgs { output, check }: &PolicyAuditArgs) -> Result<(), Failure> {
    let client = Client::of(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let ClusterStatus { level, .. } = client.get("/api/v1/status").await?;
    let mut analysis = WayAnalysis::new(&config, level, SystemClock.now());
    let audits: Vec<_> = config.policies.iter().map(|policy| analysis.audit(policy)).collect();
    if output.json {
        answer(&json!({ "policies": audits }).to_string())?;
    } else if audits.is_empty() {
        answer("the realm has no policy")?;
    } else {
        for audit in &audits {
            answer(&plain(&audit.name))?;
            audit.sentences().iter().try_for_each(|sentence| answer(&format!("  {}", plain(sentence))))?;
        }
    }
    if *check { check_audits(&audits) } else { Ok(()) }
}

/// Unknown settings are notices, which change no exit code.
fn check_audits(audits: &[PolicyAudit]) -> Result<(), Failure> {
    let fails = |exit, is_it: fn(&PolicyAudit) -> bool, why: &str| {
        let names: Vec<_> =
            audits.iter().filter(|audit| is_it(audit)).map(|audit| plain(&audit.name)).collect();
        if names.is_empty() {
            Ok(())
        } else {
            Err(Failure { exit, message: format!("{why}: {}", names.join(", ")) })
        }
    };
    fails(Exit::Warns, PolicyAudit::has_weak_way, "these policies have a weak way in; change their methods")?;
    fails(
        Exit::NotKnown,
        |audit| !audit.unknown.is_empty(),
        "these policies have scripts or commands; review them by hand",
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::types::ids::PolicyId;

    #[test]
    fn unknown_settings_change_no_exit_code() {
        let audit = |unknown| PolicyAudit {
            id: PolicyId(uuid::Uuid::nil()),
            name: "Everyone".into(),
            accounts: Vec::new(),
            unknown,
            unknown_settings: vec!["who is staff".into()],
        };
        assert!(check_audits(&[audit(Vec::new())]).is_ok());
        assert_eq!(check_audits(&[audit(vec!["Register".into()])]).unwrap_err().exit, Exit::NotKnown);
    }
}

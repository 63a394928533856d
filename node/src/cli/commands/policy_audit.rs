//! `policy audit`: shows the ways into the accounts of each policy.

use super::{Exit, Failure, answer, data_dir, plain};
use crate::cli::args::PolicyAuditArgs;
use crate::cli::client::Client;
use crate::host::env::SystemClock;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::Clock as _;
use passquorum_sites_engine::configuration::ways_in::PolicyAudit;
use serde_json::json;

pub(super) async fn run(PolicyAuditArgs { output, check }: &PolicyAuditArgs) -> Result<(), Failure> {
    let config: RealmConfig = Client::of(data_dir(&output.local.dir)?).get("/api/v1/config").await?;
    let audits: Vec<_> =
        config.policies.iter().map(|policy| PolicyAudit::of(&config, policy, SystemClock.now())).collect();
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
    let fails = |exit, is_it: fn(&PolicyAudit) -> bool, why: &str| {
        let names: Vec<_> =
            audits.iter().filter(|audit| *check && is_it(audit)).map(|audit| plain(&audit.name)).collect();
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

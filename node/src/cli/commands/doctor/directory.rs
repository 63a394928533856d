//! The check of a domain connection: whether each controller answers this host's node and accepts the access account.

use super::report::{Area, Check, CheckVerdict};
use super::unanswered::{timely, unanswered};
use crate::cli::client::Client;
use crate::realm::controller_check::{PATH, Reply, Tried};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::configuration::unproven_roles::{REMEDY, groups_to_check};
use serde_json::json;

/// Also names the members of a role's group who get no role from it.
pub(super) async fn check(client: &Client, config: &RealmConfig, domain: &DomainConnection) -> Vec<Check> {
    let mut checks = connection(client, domain.id, &domain.alias).await;
    let groups = groups_to_check(config, domain);
    if groups.is_empty() || checks.iter().all(|check| check.verdict != CheckVerdict::Ok) {
        return checks;
    }
    let path = format!("{PATH}/{}/roles", domain.id);
    let note =
        |text: String| Area::Directory.found(CheckVerdict::Note, format!("{}: {text}", domain.alias), REMEDY);
    let response: Result<Vec<String>, _> = timely(client.post(&path, &json!(groups))).await;
    match response {
        Ok(notices) => checks.extend(notices.into_iter().map(note)),
        Err(error) => checks.push(unanswered(Area::Directory, CheckVerdict::Note, &error)),
    }
    checks
}

pub(crate) async fn connection(client: &Client, id: ConnectionId, alias: &str) -> Vec<Check> {
    let tried: Vec<Tried> = match timely(client.post(&format!("{PATH}/{id}"), &json!({}))).await {
        Ok(tried) => tried,
        Err(error) => return vec![unanswered(Area::Directory, CheckVerdict::Unknown, &error)],
    };
    if tried.is_empty() {
        let remedy = "Correct the DNS records, or name the controllers: passquorum connection set --server ldaps://HOST …";
        return vec![Area::Directory.found(
            CheckVerdict::Wrong,
            format!("{alias}: DNS names no controller."),
            remedy,
        )];
    }
    // One controller is enough to serve the users.
    let serves = tried.iter().any(|tried| matches!(tried.reply, Reply::Serves));
    let failure = if serves { CheckVerdict::Warning } else { CheckVerdict::Wrong };
    let check = |Tried { controller, reply }| {
        match reply {
        Reply::Serves => Area::Directory.ok(format!("{alias}: {controller} is reachable and accepts the access account.")),
        Reply::Fails { why, remedy } => {
            let remedy = remedy.replace("--alias ALIAS", &format!("--alias {alias}"));
            Area::Directory.found(failure, format!("{alias}: {controller}: {why}."), remedy)
        }
        Reply::NotAsked => Area::Directory.found(
            CheckVerdict::Unknown,
            format!("{alias}: {controller} was not asked, because another one refused the account or took all the time."),
            "Fix that one, then run: passquorum doctor --check",
        ),
    }
    };
    tried.into_iter().map(check).collect()
}

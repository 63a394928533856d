//! The check of a domain connection: whether each controller answers this host's node and accepts the access account.

use super::report::{Area, Check, CheckVerdict};
use super::unanswered::{timely, unanswered};
use crate::cli::client::Client;
use crate::realm::controller_check::{PATH, Reply, Tried};
use passquorum_domain::types::ids::ConnectionId;
use serde_json::json;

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

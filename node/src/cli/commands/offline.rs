//! `computer` and `key offline`: the computers that are enrolled for offline reset, and the realm's keys for it.

use super::{CliError, CliExitCode, data_dir, format_date, print_response};
use crate::cli::args::{ComputerArgs, ComputersCommand, OfflineCommand, OutputArgs, RetireOfflineKeyArgs};
use crate::cli::client::LocalClient;
use http::Method;
use passquorum_domain::types::utc;
use passquorum_sites::api::types::{ComputersResponse, OfflineKeyResponse};
use passquorum_sites_engine::offline::management::{ComputerReadiness, OfflineStatus};
use serde_json::{Value, json};

const COMPUTERS_PATH: &str = "/api/v1/computers";
const OFFLINE_PATH: &str = "/api/v1/offline";

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&output.local.dir)?))
}

pub(super) async fn run_computers(command: ComputersCommand) -> Result<CliExitCode, CliError> {
    match command {
        ComputersCommand::List(output) => {
            print_response(&output, client(&output)?.get(COMPUTERS_PATH).await?, format_computers)
        }
        ComputersCommand::Show(args) => super::show::run(&args, "computer", &["computers"]).await,
        ComputersCommand::Revoke(args) => set_revoked(&args, true).await,
        ComputersCommand::Reinstate(args) => set_revoked(&args, false).await,
        ComputersCommand::Diagnose(args) => return super::spe::diagnose(*args).await,
    }
    .map(|()| CliExitCode::Success)
}

fn format_computers(ComputersResponse { computers }: ComputersResponse) -> Result<Vec<String>, CliError> {
    if computers.is_empty() {
        return Ok(vec!["No computer is enrolled; see docs/offline-reset.md.".to_owned()]);
    }
    let row = |[name, client, last_seen, key_created, key, readiness]: [&str; 6]| {
        format!("{name:<16} {client:<15} {last_seen:<11} {key_created:<11} {key:<10} {readiness}")
    };
    let rows = computers.iter().map(|computer| {
        let readiness = match computer.readiness {
            ComputerReadiness::Ready => "ready",
            ComputerReadiness::OlderKey => "ready, with an older key of the realm",
            ComputerReadiness::UnknownKey => "no: the realm does not have this key",
            ComputerReadiness::NotInGroups => "no: in none of the groups of computers",
            ComputerReadiness::Disabled => "no: its account is disabled",
            ComputerReadiness::Revoked => "no: revoked",
        };
        row([
            computer.name.as_str(),
            &computer.client,
            &format_date(computer.seen),
            &format_date(computer.key_made),
            &computer.realm_key,
            readiness,
        ])
    });
    let head = row(["computer", "client", "last seen", "key made", "realm key", "offline reset"]);
    Ok(std::iter::once(head).chain(rows).collect())
}

async fn set_revoked(ComputerArgs { output, name }: &ComputerArgs, revoked: bool) -> Result<(), CliError> {
    let change = json!({ "name": name, "revoked": revoked });
    let path = format!("{COMPUTERS_PATH}/revocation");
    client(output)?.send(Method::POST, &path, &[], change.to_string().into_bytes()).await?;
    let effect = if revoked { "is revoked: offline reset is blocked for it" } else { "is not revoked" };
    print_response(output, change, |_: Value| Ok(vec![format!("{name} {effect}.")]))
}

pub(super) async fn run(command: OfflineCommand) -> Result<(), CliError> {
    match command {
        OfflineCommand::Status(output) => {
            print_response(&output, client(&output)?.get(OFFLINE_PATH).await?, format_status)
        }
        OfflineCommand::Rotate(output) => {
            super::backup_warning::warn_before_offline_rotation(&output).await;
            let response = client(&output)?.post(&format!("{OFFLINE_PATH}/keys"), &json!({})).await?;
            print_response(&output, response, |OfflineKeyResponse { fingerprint }| {
                Ok(vec![format!(
                    "The new key is {fingerprint}. passquorum computer list shows which computers have taken it."
                )])
            })
        }
        OfflineCommand::Retire(args) => retire_key(&args).await,
    }
}

fn format_status(
    OfflineStatus { is_on, keys, closed_until, answered }: OfflineStatus,
) -> Result<Vec<String>, CliError> {
    let mut lines = vec![if is_on {
        format!("Offline reset is on. Challenges answered with these keys: {answered}.")
    } else {
        "Offline reset is off. To turn it on, name groups of computers on the General page of the Admin site."
            .to_owned()
    }];
    lines.extend(closed_until.map(|until| {
        format!("The realm was restored, so offline reset is paused until {}.", utc::format(until))
    }));
    lines.extend(keys.iter().zip((0..keys.len()).rev()).map(|(key, newer)| {
        let role = if newer == 0 { "newest" } else { "for computers that have not taken the newest yet" };
        format!("key {}  made {}  {role}", key.fingerprint, format_date(key.made))
    }));
    Ok(lines)
}

async fn retire_key(args: &RetireOfflineKeyArgs) -> Result<(), CliError> {
    let client = client(&args.output)?;
    let fingerprint = args.fingerprint.trim().to_ascii_lowercase();
    if fingerprint.is_empty() || !fingerprint.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return Err(CliError::usage(
            "name the key by its fingerprint, as passquorum key offline status shows it",
        ));
    }
    if !args.lose_computers {
        let ComputersResponse { computers } = client.get(COMPUTERS_PATH).await?;
        let dependents = computers.iter().filter(|computer| {
            computer.realm_key == fingerprint && computer.readiness == ComputerReadiness::OlderKey
        });
        if let count @ 1.. = dependents.count() {
            return Err(CliError::failed(format!(
                "nothing was changed; computers that still use this key: {count}. passquorum computer list names them. \
                 Wait until they have reached the domain, or add --lose-computers"
            )));
        }
    }
    client.send(Method::DELETE, &format!("{OFFLINE_PATH}/keys/{fingerprint}"), &[], Vec::new()).await?;
    let result = json!({ "fingerprint": fingerprint, "done": "retired" });
    print_response(&args.output, result, |_: Value| Ok(vec![format!("The key {fingerprint} was deleted.")]))
}

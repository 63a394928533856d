//! `computers` and `offline`: the computers that are enrolled for offline reset, and the realm's keys for it.

use super::{Failure, data_dir, day, print};
use crate::cli::args::{ComputerArgs, ComputersCommand, OfflineCommand, Output, RetireOfflineKeyArgs};
use crate::cli::client::Client;
use http::Method;
use passquorum_domain::types::utc;
use passquorum_sites_engine::offline::fleet::{ListedComputer, OfflineStatus, Readiness};
use serde::Deserialize;
use serde_json::{Value, json};

const COMPUTERS: &str = "/api/v1/computers";
const OFFLINE: &str = "/api/v1/offline";

#[derive(Deserialize)]
struct Computers {
    computers: Vec<ListedComputer>,
}

#[derive(Deserialize)]
struct Made {
    fingerprint: String,
}

fn client(output: &Output) -> Result<Client, Failure> {
    Ok(Client::of(data_dir(&output.local.dir)?))
}

pub(super) async fn computers(command: ComputersCommand) -> Result<(), Failure> {
    match command {
        ComputersCommand::List(output) => print(&output, client(&output)?.get(COMPUTERS).await?, table),
        ComputersCommand::Revoke(args) => set_revoked(&args, true).await,
        ComputersCommand::Reinstate(args) => set_revoked(&args, false).await,
    }
}

fn table(Computers { computers }: Computers) -> Result<Vec<String>, Failure> {
    if computers.is_empty() {
        return Ok(vec!["No computer is enrolled; see docs/offline-reset.md.".to_owned()]);
    }
    let row = |[name, client, seen, made, key, readiness]: [&str; 6]| {
        format!("{name:<16} {client:<15} {seen:<11} {made:<11} {key:<10} {readiness}")
    };
    let rows = computers.iter().map(|one| {
        let readiness = match one.readiness {
            Readiness::Ready => "ready",
            Readiness::OlderKey => "ready, with an older key of the realm",
            Readiness::UnknownKey => "no: the realm does not have this key",
            Readiness::NotInGroups => "no: in none of the groups of computers",
            Readiness::Disabled => "no: its account is disabled",
            Readiness::Revoked => "no: revoked",
        };
        row([one.name.as_str(), &one.client, &day(one.seen), &day(one.key_made), &one.realm_key, readiness])
    });
    let head = row(["computer", "client", "last seen", "key made", "realm key", "offline reset"]);
    Ok(std::iter::once(head).chain(rows).collect())
}

async fn set_revoked(ComputerArgs { output, name }: &ComputerArgs, revoked: bool) -> Result<(), Failure> {
    let change = json!({ "name": name, "revoked": revoked });
    let path = format!("{COMPUTERS}/revocation");
    client(output)?.send(Method::POST, &path, &[], change.to_string().into_bytes()).await?;
    let effect = if revoked { "is revoked: the realm gives no response for it" } else { "is not revoked" };
    print(output, change, |_: Value| Ok(vec![format!("{name} {effect}.")]))
}

pub(super) async fn run(command: OfflineCommand) -> Result<(), Failure> {
    match command {
        OfflineCommand::Status(output) => print(&output, client(&output)?.get(OFFLINE).await?, status),
        OfflineCommand::Rotate(output) => {
            let made = client(&output)?.post(&format!("{OFFLINE}/keys"), &json!({})).await?;
            print(&output, made, |Made { fingerprint }| {
                Ok(vec![format!(
                    "The new key is {fingerprint}. passquorum computers list shows which computers have taken it."
                )])
            })
        }
        OfflineCommand::Retire(args) => retire(&args).await,
    }
}

fn status(
    OfflineStatus { is_on, keys, closed_until, answered }: OfflineStatus,
) -> Result<Vec<String>, Failure> {
    let mut lines = vec![if is_on {
        format!("Offline reset is on. Challenges answered with these keys: {answered}.")
    } else {
        "Offline reset is off. To turn it on, name groups of computers on the General page of the Admin site."
            .to_owned()
    }];
    lines.extend(closed_until.map(|until| {
        format!("The realm was restored, and answers no challenge until {}.", utc::format(until))
    }));
    lines.extend(keys.iter().zip((0..keys.len()).rev()).map(|(key, newer)| {
        let role = if newer == 0 { "newest" } else { "for computers that have not taken the newest yet" };
        format!("key {}  made {}  {role}", key.fingerprint, day(key.made))
    }));
    Ok(lines)
}

async fn retire(args: &RetireOfflineKeyArgs) -> Result<(), Failure> {
    let client = client(&args.output)?;
    let fingerprint = args.fingerprint.trim().to_ascii_lowercase();
    if fingerprint.is_empty() || !fingerprint.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return Err(Failure::usage("name the key by its fingerprint, as passquorum offline status shows it"));
    }
    if !args.lose_computers {
        let Computers { computers } = client.get(COMPUTERS).await?;
        let using = computers
            .iter()
            .filter(|one| one.realm_key == fingerprint && one.readiness == Readiness::OlderKey);
        if let count @ 1.. = using.count() {
            return Err(Failure::failed(format!(
                "nothing was changed; computers that still use this key: {count}. passquorum computers list names them. \
                 Wait until they have reached the domain, or add --lose-computers"
            )));
        }
    }
    client.send(Method::DELETE, &format!("{OFFLINE}/keys/{fingerprint}"), &[], Vec::new()).await?;
    let done = json!({ "fingerprint": fingerprint, "done": "retired" });
    print(&args.output, done, |_: Value| Ok(vec![format!("The key {fingerprint} was deleted.")]))
}

//! `history`: the stores that keep audit records beyond the window.

use super::{
    CliError, confirm, data_dir, eprint_line, format_date, input_file, print_response, secret_input,
};
use crate::cli::args::{HistoryCommand, MoveHistoryArgs, OutputArgs};
use crate::cli::client::LocalClient;
use crate::config::HostPort;
use passquorum_domain::config::{HistoryDatabase, RealmConfig};
use passquorum_domain::ports::history_admin::{
    ChainFinding, ChainFindingKind, HistoryStatus, MoveStep, StoreExtent, StoreStatus, StoreVerification,
};
use passquorum_sites::api::types::VerifyHistoryResponse;
use secrecy::ExposeSecret as _;
use serde::Serialize;
use serde_json::{Value, json};

const HISTORY_PATH: &str = "/api/v1/history";

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&output.local.dir)?))
}

pub(super) async fn run(command: HistoryCommand) -> Result<(), CliError> {
    match command {
        HistoryCommand::Status(output) => {
            print_response(&output, client(&output)?.get(HISTORY_PATH).await?, format_status)
        }
        HistoryCommand::Expire { output, yes, .. } => {
            if !yes {
                eprint_line("This permanently deletes all entries that are older than the retention period.");
                confirm::require_name("the command's name", "expire", "--yes")?;
            }
            let status = client(&output)?.post(&format!("{HISTORY_PATH}/expire"), &json!({})).await?;
            print_response(&output, status, |HistoryStatus { retention_days, .. }| {
                Ok(vec![format!("Each store now deletes entries older than {retention_days} days.")])
            })
        }
        HistoryCommand::Verify(output) => verify(&output).await,
        HistoryCommand::Move(args) => move_history(&args).await,
    }
}

fn format_status(status: HistoryStatus) -> Result<Vec<String>, CliError> {
    let HistoryStatus { retention_days, hold, last_record, copied, embedded, database } = status;
    let days = hold.as_ref().map_or(retention_days, |hold| hold.days);
    let mut lines =
        vec![format!("The history keeps entries for {days} days. The last record is {last_record}.")];
    lines.extend(hold.map(|hold| {
        format!(
            "On {} UTC this drops to {retention_days} days. To delete at once: passquorum history expire --now",
            format_date(hold.until)
        )
    }));
    lines.extend(format_store("embedded store", embedded));
    lines.extend(
        (copied > 0).then(|| format!("  {copied} entries were copied from voters since the node started")),
    );
    match database {
        Some(database) => lines.extend(format_store("PostgreSQL", database)),
        None => lines.push(
            "No PostgreSQL database is used. To begin with one: passquorum history move --to HOST:PORT"
                .to_owned(),
        ),
    }
    Ok(lines)
}

fn format_store(
    kind: &str,
    StoreStatus { location, extent, problem }: StoreStatus,
) -> impl Iterator<Item = String> {
    let extent_line = extent.map(|StoreExtent { entries, users, first, last }| match first.zip(last) {
        Some((first, last)) => format!(
            "  {entries} entries, from record {} of {} UTC to record {} of {} UTC; {users} users",
            first.seq,
            format_date(first.at),
            last.seq,
            format_date(last.at)
        ),
        None => format!("  no entries; {users} users"),
    });
    [format!("{kind}: {location}")]
        .into_iter()
        .chain(extent_line)
        .chain(problem.map(|reason| format!("  ERROR: {reason}")))
}

fn format_finding(&ChainFinding { kind, seq }: &ChainFinding) -> String {
    match kind {
        ChainFindingKind::Started => format!("  the store began with record {seq}"),
        ChainFindingKind::Expired => format!("  the entries before record {seq} have expired"),
        ChainFindingKind::Fork => {
            format!("  the realm was restored or recovered, and went on with record {seq}")
        }
        ChainFindingKind::Gap => format!("  ERROR: entries are missing before record {seq}"),
        ChainFindingKind::Changed => format!("  ERROR: record {seq} was changed or added"),
    }
}

async fn verify(output: &OutputArgs) -> Result<(), CliError> {
    let response: Value = client(output)?.post(&format!("{HISTORY_PATH}/verify"), &json!({})).await?;
    let VerifyHistoryResponse { stores } = serde_json::from_value(response.clone())?;
    let is_intact = stores.iter().all(|store| store.faults == 0);
    print_response(output, response, |VerifyHistoryResponse { stores }| {
        let lines = stores.iter().flat_map(|StoreVerification { location, entries, faults, findings }| {
            let verdict = match faults {
                0 => "none was changed, added or removed".to_owned(),
                _ => format!("faults: {faults}"),
            };
            [format!("{location}: {entries} entries; {verdict}")]
                .into_iter()
                .chain(findings.iter().map(format_finding))
        });
        Ok(lines.collect())
    })?;
    let faulty = || CliError::failed("the history has faults; docs/history.md says how to rebuild a store");
    is_intact.ok_or_else(faulty)
}

#[derive(Serialize)]
struct DatabaseSettings<'a> {
    address: &'a HostPort,
    name: &'a str,
    user: &'a str,
    password: &'a str,
    authorities: String,
    clear_text: bool,
}

impl<'a> DatabaseSettings<'a> {
    /// Takes the stored settings for those that are not given. The password is left empty.
    fn complete(
        args: &'a MoveHistoryArgs,
        address: &'a HostPort,
        stored: Option<&'a HistoryDatabase>,
    ) -> Result<Self, CliError> {
        let name = args.database.as_ref().or(stored.map(|stored| &stored.name));
        let user = args.user.as_ref().or(stored.map(|stored| &stored.user));
        let [name, user] = [name, user].map(|text| text.map_or("passquorum", String::as_str));
        let ca_pem = input_file::read_ca_option(args.authorities.as_ref())?;
        let stays_clear = stored.is_some_and(|stored| stored.clear_text && stored.address == *address);
        let clear_text = args.clear_text || (stays_clear && ca_pem.is_none());
        let stored_pem = stored.filter(|_| !clear_text).map(|stored| stored.authorities.clone());
        let authorities = ca_pem.or(stored_pem).unwrap_or_default();
        Ok(Self { address, name, user, password: "", authorities, clear_text })
    }
}

async fn move_history(args: &MoveHistoryArgs) -> Result<(), CliError> {
    let client = client(&args.output)?;
    let mut database = Value::Null;
    let mut outcome = None;
    if let Some(address) = &args.to {
        let config: RealmConfig = client.get("/api/v1/config").await?;
        let mut settings =
            DatabaseSettings::complete(args, address, config.general.history.database.as_ref())?;
        let prompt = "The password of the database user, then Enter (it is not shown):";
        let password = secret_input::read_from(&args.password_file, prompt)?;
        settings.password = password.expose_secret();
        outcome = Some(format!("The realm uses {address}/{} now.", settings.name));
        database = json!(settings);
    }
    let request = json!({ "database": database, "abandon": args.abandon });
    let mut copied = 0;
    loop {
        let step: MoveStep = client.post(&format!("{HISTORY_PATH}/move"), &request).await?;
        copied += step.copied;
        if step.done {
            break;
        }
        eprint_line(&format!("{copied} entries are copied so far"));
    }
    print_response(&args.output, json!({ "copied": copied, "done": true }), |_: Value| {
        Ok(vec![
            match outcome {
                Some(outcome) => format!("{copied} entries were copied. {outcome}"),
                None => "The realm uses only the embedded stores now.".to_owned(),
            },
            "A database that it used before is left as it is, and gets no more erasures.".to_owned(),
        ])
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::args::{Cli, CliCommand};

    #[test]
    fn a_move_keeps_what_it_is_not_given_but_no_clear_text_for_another_server() {
        let stored = json!({ "address": "localhost:1", "name": "audit", "user": "pq", "password": "", "clear_text": true });
        let stored: HistoryDatabase = serde_json::from_value(stored).unwrap();
        for (options, expected) in [
            ("--to localhost:1", ("audit", "pq", true)),
            ("--to localhost:2 --user other", ("audit", "other", false)),
            ("--to localhost:1 --authorities=", ("audit", "pq", false)),
        ] {
            let cli = Cli::from_arguments(format!("passquorum history move {options}").split(' ')).unwrap();
            let CliCommand::History(HistoryCommand::Move(args)) = cli.command else { panic!() };
            let settings =
                DatabaseSettings::complete(&args, args.to.as_ref().unwrap(), Some(&stored)).unwrap();
            assert_eq!((settings.name, settings.user, settings.clear_text), expected, "{options}");
        }
    }

    #[test]
    fn the_status_opens_with_the_retention_that_applies() {
        let status = json!({
            "retention_days": 30, "hold": { "days": 400, "until": 0 },
            "last_record": 1, "copied": 0, "embedded": { "location": "file" },
        });
        let text = format_status(serde_json::from_value(status).unwrap()).unwrap().join(" ");
        assert!(text.starts_with("The history keeps entries for 400 days."), "{text}");
        assert!(text.contains("On 1970-01-01 UTC this drops to 30 days."), "{text}");
    }
}

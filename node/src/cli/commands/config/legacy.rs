//! `config legacy`: shows what the files of the replaced product contain, what can be taken over, and what has to be
//! entered by hand. It contacts no node and writes nothing.

use crate::cli::args::LegacyArgs;
use crate::cli::commands::{CliError, answer, plain};
use crate::cli::legacy_config::{ImportPlan, LegacyConnection, LegacySetting};
use std::fs::File;
use std::io::Read as _;
use std::path::Path;

/// What no file can provide.
const MANUAL_STEPS_HINT: &str = "Enter the following by hand, whatever the files contain: the passwords of access accounts (`connection set` asks for them); \
questions, workflows and password rules (`passquorum policy add`, then the Admin site); the groups of the Admin and Helpdesk \
sites (`passquorum access set`). Users register again, or you import their answers with `passquorum profiles \
import`: passquorum cannot read the old profiles.";

pub(super) fn run(args: &LegacyArgs) -> Result<(), CliError> {
    let mut files = Vec::with_capacity(args.files.len());
    for file in &args.files {
        files.push((plain(&file.display().to_string()), read(file)?));
    }
    let plan =
        ImportPlan::of(&files).map_err(|(file, error)| CliError::failed(format!("{file}: {error}")))?;
    if args.json {
        return answer(&serde_json::to_string(&plan)?);
    }
    answer(&readable(&plan))
}

/// Reads one byte more than the limit, so that a file that is too large is noticed.
fn read(file: &Path) -> Result<Vec<u8>, CliError> {
    let limit = crate::cli::legacy_config::reader::MAX_FILE_BYTES as u64 + 1;
    let mut bytes = Vec::new();
    let read = File::open(file).and_then(|open| open.take(limit).read_to_end(&mut bytes));
    read.map_err(|error| CliError::usage(format!("{}: {error}", file.display())))?;
    Ok(bytes)
}

fn readable(plan: &ImportPlan) -> String {
    let mut text = String::new();
    let lists = [
        (
            "Taken over as the old product's guide describes these settings; check each one",
            &plan.inventory.taken,
        ),
        ("Known, but not part of the configuration", &plan.inventory.by_hand),
        ("Not known: not taken over", &plan.inventory.unknown),
    ];
    for (title, items) in lists {
        text.push_str(&format!("{title} ({}):\n", items.len()));
        items.iter().for_each(|item| text.push_str(&line(item)));
    }
    if !plan.connections.is_empty() {
        text.push_str("Enter each domain, with its password:\n");
    }
    for connection in &plan.connections {
        text.push_str(&format!("  {}\n", command(connection)));
    }
    text.push_str(MANUAL_STEPS_HINT);
    text
}

fn line(item: &LegacySetting) -> String {
    let value = item.value.as_ref().map_or_else(String::new, |value| format!(" = \"{}\"", plain(value)));
    format!("  {}: {} {}{value}: {}\n", item.file, plain(&item.path), plain(&item.name), plain(&item.note))
}

/// The command that enters a connection, quoted for a shell.
fn command(connection: &LegacyConnection) -> String {
    let quoted = |text: &str| format!("'{}'", plain(text).replace('\'', "'\\''"));
    let servers = connection.servers.iter().map(|server| format!(" --server {server}")).collect::<String>();
    let account = connection.account.as_deref().map_or_else(|| "ACCESS-ACCOUNT".to_owned(), quoted);
    format!(
        "passquorum connection set --id {} --alias {}{servers} --base {} --authorities AUTHORITIES.pem --bind-name {account} \
         --profile-attribute {}",
        connection.id,
        quoted(&connection.alias),
        quoted(connection.base.as_str()),
        quoted(&connection.profile_attribute)
    )
}

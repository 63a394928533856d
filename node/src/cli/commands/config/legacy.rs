//! `config legacy`: shows what the files of the replaced product contain, what can be taken over, and what has to be
//! entered by hand. It contacts no node and writes nothing.

use crate::cli::args::LegacyArgs;
use crate::cli::commands::{CliError, escape_controls, print_line};
use crate::cli::legacy_config::{ImportPlan, LegacyConnection, LegacySetting};
use std::fs::File;
use std::io::Read as _;
use std::path::Path;

/// What no file can provide.
const MANUAL_STEPS_HINT: &str = "Enter the following by hand, whatever the files contain: the passwords of service accounts; \
questions, workflows and password rules (`passquorum policy add`, then the Admin site); the groups of the Admin and Helpdesk \
sites (`passquorum access set`). Users register again, or you import their answers with `passquorum user \
import-profiles`: passquorum cannot read the old profiles.";

pub(super) fn run(args: &LegacyArgs) -> Result<(), CliError> {
    let mut files = Vec::with_capacity(args.files.len());
    for file in &args.files {
        files.push((escape_controls(&file.display().to_string()), read_file(file)?));
    }
    let plan = ImportPlan::from_files(&files, args.text.encoding)
        .map_err(|(file, error)| CliError::failed(format!("{file}: {error}")))?;
    if args.json {
        return print_line(&serde_json::to_string(&plan)?);
    }
    print_line(&format_plan(&plan))
}

/// Reads one byte more than the limit, so that a file that is too large is noticed.
fn read_file(file: &Path) -> Result<Vec<u8>, CliError> {
    let limit = crate::cli::legacy_config::reader::MAX_FILE_BYTES as u64 + 1;
    let mut bytes = Vec::new();
    let result = File::open(file).and_then(|handle| handle.take(limit).read_to_end(&mut bytes));
    result.map_err(|error| CliError::usage(format!("{}: {error}", file.display())))?;
    Ok(bytes)
}

fn format_plan(plan: &ImportPlan) -> String {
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
        items.iter().for_each(|item| text.push_str(&format_setting(item)));
    }
    for LegacyConnection { domain, profile_attribute, .. } in &plan.connections {
        text.push_str(&format!(
            "Connect {domain} in the set-up, with a service account of its own. The old product uses the attribute {}, so choose \
             another one for profiles.\n",
            escape_controls(profile_attribute)
        ));
    }
    text.push_str(MANUAL_STEPS_HINT);
    text
}

fn format_setting(item: &LegacySetting) -> String {
    let value =
        item.value.as_ref().map_or_else(String::new, |value| format!(" = \"{}\"", escape_controls(value)));
    format!(
        "  {}: {} {}{value}: {}\n",
        item.file,
        escape_controls(&item.path),
        escape_controls(&item.name),
        escape_controls(&item.note)
    )
}

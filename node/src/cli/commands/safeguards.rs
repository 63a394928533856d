//! `config safeguards`: lists the recommended safeguards, and turns them on after a review.

use super::{CliError, confirm, data_dir, eprint_line, escape_controls, print_response};
use crate::cli::args::SafeguardsArgs;
use crate::cli::client::LocalClient;

use passquorum_domain::types::utc;
use passquorum_sites::api::types::SafeguardsResponse;
use passquorum_sites_engine::configuration::lost_resets::LostResets;
use passquorum_sites_engine::configuration::safeguards::SafeguardStatus;
use passquorum_sites_engine::user_methods::UserPasscode;
use serde_json::{Value, json};

const API_PATH: &str = "/api/v1/safeguards";

pub(super) async fn run(args: &SafeguardsArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let print = |response: Value, render: fn(&SafeguardsResponse) -> Vec<String>| {
        print_response(&args.output, response, |response: SafeguardsResponse| {
            Ok(render(&keep_chosen(response, args)))
        })
    };
    let list: Value = client.get(API_PATH).await?;
    if !args.apply {
        return print(list, render_list);
    }
    let request = |dry_run: bool| json!({ "base": list.get("revision"), "only": args.only, "administrator": args.administrator, "dry_run": dry_run });
    let response: Value = client.post(API_PATH, &request(true)).await?;
    let review = keep_chosen(serde_json::from_value(response.clone())?, args);
    let blocked = review.safeguards.iter().find(|status| !status.on && !status.planned);
    if let Some(status) = blocked.filter(|_| args.only.is_some()) {
        print(response, render_review)?;
        return Err(CliError::failed(format!(
            "nothing was changed, because {} cannot be turned on. {}",
            status.name,
            status.needs.join(" ")
        )));
    }
    if args.dry_run || !has_plan(&review) {
        return print(response, render_review);
    }
    for line in render_review(&review) {
        eprint_line(&escape_controls(&line));
    }
    if !args.yes {
        confirm::require_name("your answer", "yes", "--yes")?;
    }
    let result: Value = client.post(API_PATH, &request(false)).await?;
    print(result, render_result)
}

fn keep_chosen(mut response: SafeguardsResponse, args: &SafeguardsArgs) -> SafeguardsResponse {
    if let Some(names) = &args.only {
        response.safeguards.retain(|status| names.contains(&status.name));
    }
    response
}

fn has_plan(response: &SafeguardsResponse) -> bool {
    response.safeguards.iter().any(|status| status.planned)
}

fn warning_lines(response: &SafeguardsResponse) -> impl Iterator<Item = String> {
    let lost = response.lost_resets.iter().flat_map(LostResets::describe);
    response.warnings.iter().cloned().chain(lost).map(|warning| format!("warning: {warning}"))
}

fn choice_line(response: &SafeguardsResponse) -> Option<String> {
    let left = response.safeguards.iter().filter(|status| status.optional && !status.on && !status.planned);
    let names: Vec<_> = left.map(|status| status.name.as_str()).collect();
    (!names.is_empty()).then(|| format!("left to your choice, with --only NAME: {}", names.join(", ")))
}

fn render_entry(state: &str, status: &SafeguardStatus) -> Vec<String> {
    let mut lines = vec![format!("{state:<10}{}: {}", status.name, status.title)];
    lines.extend((!status.on).then(|| format!("          {}", status.effect)));
    lines.extend(status.needs.iter().map(|need| format!("          To do: {need}")));
    lines
}

fn render_list(list: &SafeguardsResponse) -> Vec<String> {
    let entries = list.safeguards.iter().flat_map(|status| match (status.on, status.optional) {
        (true, _) => render_entry("on", status),
        (false, true) => render_entry("optional", status),
        (false, false) => render_entry("off", status),
    });
    let advice = "to review them and turn them on, run: passquorum config safeguards --apply";
    let ending = ["a safeguard counts as on only if every policy has it", advice];
    entries.chain(ending.into_iter().filter(|_| has_plan(list)).map(str::to_owned)).collect()
}

fn render_review(review: &SafeguardsResponse) -> Vec<String> {
    let off = review.safeguards.iter().filter(|status| !status.on);
    let entries =
        off.flat_map(|status| render_entry(if status.planned { "turn on" } else { "stays off" }, status));
    let ending = (!has_plan(review)).then(|| "there is nothing to turn on".to_owned());
    entries.chain(choice_line(review)).chain(warning_lines(review)).chain(ending).collect()
}

fn render_result(result: &SafeguardsResponse) -> Vec<String> {
    let mut lines = vec![format!("saved as revision {}", result.revision)];
    if let Some(UserPasscode { user, passcode, until, .. }) = &result.passcode {
        lines.push(format!("passcode of {user}: {passcode}"));
        lines.push(format!(
            "sign in to the Admin site before {}, enter it, and register a strong method",
            utc::format(*until)
        ));
    }
    lines.extend(choice_line(result).into_iter().chain(warning_lines(result)));
    lines
}

//! `directory point` and `directory mirror`: the objects in the directory that legacy clients read.

use super::super::{CliError, confirm, data_dir, eprint_line, escape_controls, print_line, print_result};
use crate::cli::args::{DataDirArgs, MirrorCommand, PointsCommand, RemovePointArgs};
use crate::cli::client::LocalClient;
use http::Method;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::projections::mirror::SectionSize;
use passquorum_sites_engine::configuration::legacy::{DomainReadFailure, MirrorReport, PointListing};
use serde_json::{Value, json};
use std::fmt::Write as _;

const POINTS_PATH: &str = "/api/v1/directory/points";
const MIRROR_PATH: &str = "/api/v1/directory/mirror";

fn local_client(local: &DataDirArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&local.dir)?))
}

pub(super) async fn run_points(command: PointsCommand) -> Result<(), CliError> {
    match command {
        PointsCommand::List(output) => {
            let response: Value = local_client(&output.local)?.get(POINTS_PATH).await?;
            if output.json {
                return print_line(&response.to_string());
            }
            print_line(&render_points(&serde_json::from_value(response)?))
        }
        PointsCommand::Remove(args) => remove_point(&args).await,
    }
}

fn render_points(listing: &PointListing) -> String {
    let mut out = String::new();
    for point in &listing.points {
        let age = point.age.map_or_else(|| "of unknown age".to_owned(), |age| format!("{age} s old"));
        let urls: Vec<_> = point.urls.iter().map(|url| escape_controls(url)).collect();
        let dn = escape_controls(point.dn.as_str());
        let verdict = point.verdict.description();
        let _ = writeln!(out, "{dn}\n    {} ({age})\n    {verdict}", urls.join(" "));
    }
    if listing.points.is_empty() && listing.unread.is_empty() {
        out.push_str("there are no service connection points\n");
    }
    for DomainReadFailure { domain, error } in &listing.unread {
        let _ = writeln!(out, "{}: NOT READ: {}", escape_controls(domain), escape_controls(error));
    }
    out.trim_end().to_owned()
}

async fn remove_point(args: &RemovePointArgs) -> Result<(), CliError> {
    let client = local_client(&args.output.local)?;
    if !args.yes {
        eprint_line(&format!("This removes {}. Clients can no longer find it.", escape_controls(&args.dn)));
        let config: RealmConfig = client.get("/api/v1/config").await?;
        confirm::require_name("the organisation's name", &config.general.organisation, "--yes")?;
    }
    let body = json!({ "dn": args.dn }).to_string().into_bytes();
    client.send(Method::POST, &format!("{POINTS_PATH}/remove"), &[], body).await?;
    print_result(
        args.output.json,
        &json!({ "dn": args.dn }),
        &format!("{} was removed", escape_controls(&args.dn)),
    )
}

pub(super) async fn run_mirror(command: MirrorCommand) -> Result<(), CliError> {
    match command {
        MirrorCommand::Show(output) => {
            let response: Value = local_client(&output.local)?.get(MIRROR_PATH).await?;
            if output.json {
                return print_line(&response.to_string());
            }
            print_line(&render_mirror(&serde_json::from_value(response)?))
        }
        MirrorCommand::Rebuild(output) => {
            local_client(&output.local)?
                .send(Method::POST, &format!("{MIRROR_PATH}/rebuild"), &[], Vec::new())
                .await?;
            print_result(
                output.json,
                &json!({ "removed": true }),
                "the container was removed; the leader writes it again within seconds",
            )
        }
    }
}

fn render_mirror(report: &MirrorReport) -> String {
    let Some(container) = &report.container else {
        return "the realm is not mirrored, and publishes no service connection points".to_owned();
    };
    let status = match &report.error {
        Some(error) => format!("NOT READ: {}", escape_controls(error)),
        None if report.is_current => "it is up to date".to_owned(),
        None => "it is NOT up to date; if it stays so, `passquorum status` says why".to_owned(),
    };
    let domain = report.domain.as_deref().unwrap_or_default();
    let mut out = format!("{} in {}\n{status}", escape_controls(container.as_str()), escape_controls(domain));
    for SectionSize { section, bytes } in &report.sections {
        let _ = write!(out, "\n{bytes:>10} bytes  {}", escape_controls(section));
    }
    if let Some(advice) = &report.advice {
        let _ = write!(out, "\n{}", escape_controls(advice));
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn output_lists_connection_points_and_unreachable_domains() {
        let response = json!({
            "points": [{
                "domain": "CORP", "dn": "CN=Old,CN=One Identity,CN=System,DC=x", "owner": { "kind": "foreign" },
                "urls": ["https://old\u{1b}.example/"], "stamp": null, "age": null, "version": null, "verdict": "foreign-stale",
            }],
            "unread": [{ "domain": "OTHER", "error": "does not answer" }],
        });
        let response = render_points(&serde_json::from_value(response).unwrap());
        for part in [
            "CN=Old,",
            "https://old\\u{1b}.example/ (of unknown age)",
            "remove it if",
            "OTHER: NOT READ: does not",
        ] {
            assert!(response.contains(part), "{part}: {response}");
        }
    }

    #[test]
    fn mirror_output_shows_sizes_and_errors() {
        let mut response = json!({
            "domain": "CORP", "container": "CN=x", "fence": null, "true": false, "error": null,
            "sections": [{ "section": "nodes", "bytes": 17 }], "advice": "name fewer groups",
        });
        let shown = |response: &Value| render_mirror(&serde_json::from_value(response.clone()).unwrap());
        for part in ["is NOT up to date", "17 bytes  nodes", "name fewer groups"] {
            assert!(shown(&response).contains(part), "{}", shown(&response));
        }
        response["error"] = json!("away");
        assert!(shown(&response).contains("NOT READ: away"));
        response["container"] = Value::Null;
        assert!(shown(&response).contains("not mirrored"));
    }
}

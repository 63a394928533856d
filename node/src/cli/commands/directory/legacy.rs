//! `directory points` and `directory mirror`: the objects in the directory that legacy clients read.

use super::super::{CliError, answer, confirm, data_dir, log, plain};
use crate::cli::args::{DataDirArgs, MirrorCommand, PointsCommand, RemovePointArgs};
use crate::cli::client::LocalClient;
use http::Method;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::projections::mirror::SectionSize;
use passquorum_domain::projections::points::ListedPoint;
use serde::Deserialize;
use serde_json::{Value, json};
use std::fmt::Write as _;

const POINTS_PATH: &str = "/api/v1/directory/points";
const MIRROR_PATH: &str = "/api/v1/directory/mirror";

#[derive(Deserialize)]
struct ConnectionPointList {
    points: Vec<ListedPoint>,
    unread: Vec<UnlistedDomain>,
}

#[derive(Deserialize)]
struct UnlistedDomain {
    domain: String,
    error: String,
}

#[derive(Deserialize)]
struct MirrorSummary {
    domain: Option<String>,
    container: Option<String>,
    #[serde(rename = "true")]
    is_true: bool,
    error: Option<String>,
    sections: Vec<SectionSize>,
    advice: Option<String>,
}

fn client(local: &DataDirArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::of(data_dir(&local.dir)?))
}

pub(super) async fn points(command: PointsCommand) -> Result<(), CliError> {
    match command {
        PointsCommand::List(output) => {
            let told: Value = client(&output.local)?.get(POINTS_PATH).await?;
            if output.json {
                return answer(&told.to_string());
            }
            answer(&render(&serde_json::from_value(told)?))
        }
        PointsCommand::Remove(args) => remove(&args).await,
    }
}

fn render(listing: &ConnectionPointList) -> String {
    let mut out = String::new();
    for point in &listing.points {
        let age = point.age.map_or_else(|| "of unknown age".to_owned(), |age| format!("{age} s old"));
        let urls: Vec<_> = point.urls.iter().map(|url| plain(url)).collect();
        let dn = plain(point.dn.as_str());
        let verdict = point.verdict.words();
        let _ = writeln!(out, "{dn}\n    {} ({age})\n    {verdict}", urls.join(" "));
    }
    if listing.points.is_empty() && listing.unread.is_empty() {
        out.push_str("there are no service connection points\n");
    }
    for UnlistedDomain { domain, error } in &listing.unread {
        let _ = writeln!(out, "{}: NOT READ: {}", plain(domain), plain(error));
    }
    out.trim_end().to_owned()
}

async fn remove(args: &RemovePointArgs) -> Result<(), CliError> {
    let client = client(&args.local)?;
    if !args.yes {
        log(&format!("This removes {}. Clients can no longer find it.", plain(&args.dn)));
        let config: RealmConfig = client.get("/api/v1/config").await?;
        confirm::by_name("the organisation's name", &config.general.organisation, "--yes")?;
    }
    let body = json!({ "dn": args.dn }).to_string().into_bytes();
    client.send(Method::POST, &format!("{POINTS_PATH}/remove"), &[], body).await?;
    answer(&format!("{} was removed", plain(&args.dn)))
}

pub(super) async fn mirror(command: MirrorCommand) -> Result<(), CliError> {
    match command {
        MirrorCommand::Show(output) => {
            let told: Value = client(&output.local)?.get(MIRROR_PATH).await?;
            if output.json {
                return answer(&told.to_string());
            }
            answer(&report(&serde_json::from_value(told)?))
        }
        MirrorCommand::Rebuild(local) => {
            client(&local)?.send(Method::POST, &format!("{MIRROR_PATH}/rebuild"), &[], Vec::new()).await?;
            answer("the container was removed; the leader writes it again within seconds")
        }
    }
}

fn report(report: &MirrorSummary) -> String {
    let Some(container) = &report.container else {
        return "the realm is not mirrored, and publishes no service connection points".to_owned();
    };
    let standing = match &report.error {
        Some(error) => format!("NOT READ: {}", plain(error)),
        None if report.is_true => "it is up to date".to_owned(),
        None => "it is NOT up to date; the leader corrects it within seconds".to_owned(),
    };
    let domain = report.domain.as_deref().unwrap_or_default();
    let mut out = format!("{} in {}\n{standing}", plain(container), plain(domain));
    for SectionSize { section, bytes } in &report.sections {
        let _ = write!(out, "\n{bytes:>10} bytes  {}", plain(section));
    }
    if let Some(advice) = &report.advice {
        let _ = write!(out, "\n{}", plain(advice));
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_point_is_told_with_its_sites_age_and_verdict_and_each_silent_domain() {
        let told = json!({
            "points": [{
                "domain": "CORP", "dn": "CN=Old,CN=One Identity,CN=System,DC=x", "owner": { "kind": "foreign" },
                "urls": ["https://old\u{1b}.example/"], "stamp": null, "age": null, "version": null, "verdict": "foreign-stale",
            }],
            "unread": [{ "domain": "OTHER", "error": "does not answer" }],
        });
        let told = render(&serde_json::from_value(told).unwrap());
        for part in [
            "CN=Old,",
            "https://old\\u{1b}.example/ (of unknown age)",
            "remove it if",
            "OTHER: NOT READ: does not",
        ] {
            assert!(told.contains(part), "{part}: {told}");
        }
    }

    #[test]
    fn the_mirror_is_told_with_its_sizes_and_what_is_wrong() {
        let mut told = json!({
            "domain": "CORP", "container": "CN=x", "fence": null, "true": false, "error": null,
            "sections": [{ "section": "nodes", "bytes": 17 }], "advice": "name fewer groups",
        });
        let shown = |told: &Value| report(&serde_json::from_value(told.clone()).unwrap());
        for part in ["is NOT up to date", "17 bytes  nodes", "name fewer groups"] {
            assert!(shown(&told).contains(part), "{}", shown(&told));
        }
        told["error"] = json!("away");
        assert!(shown(&told).contains("NOT READ: away"));
        told["container"] = Value::Null;
        assert!(shown(&told).contains("not mirrored"));
    }
}

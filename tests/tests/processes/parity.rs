//! A job has the same result on the sites, on the command line and through the API. The jobs are in `parity/jobs.txt`.

mod coverage;
mod driver;
mod facts;
mod html;
mod table;

use driver::{Driver, StepError};
use passquorum_tests::ports;
use passquorum_tests::rig::cluster::{Cluster, binary};
use std::process::Command;
use table::{Case, Job};

/// What one interface made of a case.
struct Outcome {
    interface: &'static str,
    verdict: &'static str,
    /// The refusal or the warnings.
    message: String,
    facts: Vec<String>,
}

#[tokio::test]
async fn each_job_has_the_same_result_through_every_interface() {
    let dir = tempfile::tempdir().unwrap();
    // The peer port is 100 above the site's.
    let port = ports::block(101).unwrap();
    let program = Command::new(binary().unwrap());
    let cluster = Cluster::demo_with(program, dir.path(), port, &["--nodes", "1"]).await.unwrap();
    let mut driver = Driver::sign_in(cluster.demo_line().unwrap(), dir.path(), port + 1).await.unwrap();

    let (mut rows, mut different, mut unexpected, mut broken) = (0, 0, 0, 0);
    let mut report = Vec::new();
    for job in table::jobs() {
        for case in job.cases() {
            rows += 1;
            let (count, detail) = match run_row(&mut driver, &job, case).await {
                Err(error) => (&mut broken, error),
                Ok(all) if all.iter().any(|one| one.facts != all[0].facts) => {
                    (&mut different, describe(&all))
                }
                Ok(all) if all[0].verdict != case.verdict => (&mut unexpected, describe(&all)),
                Ok(_) => continue,
            };
            *count += 1;
            report.push(format!("{}: {} {}\n{detail}", job.name, case.verdict, case.values));
        }
    }
    drop(driver);
    assert!(
        report.is_empty(),
        "{}\n\n{different} of {rows} rows differ, {unexpected} agree on a wrong result, {broken} could not run",
        report.join("\n\n")
    );
    cluster.stop().await.unwrap();
}

async fn run_row(driver: &mut Driver, job: &Job, case: Case) -> Result<Vec<Outcome>, String> {
    let mut outcomes = Vec::new();
    for interface in job.interfaces() {
        let outcome = run_case(driver, job, case, interface).await;
        outcomes.push(outcome.map_err(|error| format!("  {interface}: {error}"))?);
    }
    Ok(outcomes)
}

async fn run_case(
    driver: &mut Driver,
    job: &Job,
    case: Case,
    interface: &'static str,
) -> Result<Outcome, StepError> {
    driver.reset(case.values).await?;
    for step in job.steps("given") {
        driver.run_steps(&[step]).await?;
        driver.read_config().await?;
    }
    let before = driver.get("audit?limit=1").await?;
    let (verdict, mut warnings, refusal) = match driver.run_steps(&job.steps(interface)).await {
        Ok(warnings) if warnings.iter().all(|warning| job.ignores(warning)) => ("done", Vec::new(), None),
        Ok(warnings) => ("warns", warnings, None),
        Err(StepError::Refused(message)) => ("refused", Vec::new(), Some(message)),
        Err(error) => return Err(error),
    };
    // An interface may show a warning both before and after it saves.
    warnings.sort();
    warnings.dedup();

    let mut facts = vec![verdict.to_owned()];
    facts.extend(warnings.iter().map(|warning| format!("warning: {warning}")));
    facts.extend(facts::from_audit(&driver.get(&format!("audit?after={}", before["last"])).await?));
    facts.extend(facts::from_json("config", &driver.read_config().await?));
    for step in job.steps("state") {
        driver.run_steps(&[step]).await?;
        facts.extend(facts::from_json("state", &driver.output_json()?));
    }
    facts.retain(|fact| !job.ignores(fact));
    Ok(Outcome { interface, verdict, message: refusal.unwrap_or_else(|| warnings.join(" ")), facts })
}

/// Lists each interface's audit records, whose order matters, and the other facts that not all interfaces share.
fn describe(outcomes: &[Outcome]) -> String {
    let mut lines = Vec::new();
    for Outcome { interface, verdict, message, facts } in outcomes {
        lines.push(format!("  {interface}: {verdict} {message:.400}"));
        for fact in facts.iter().skip(1) {
            if fact.starts_with("audit") || outcomes.iter().any(|other| !other.facts.contains(fact)) {
                lines.push(format!("    {fact:.200}"));
            }
        }
    }
    lines.join("\n")
}

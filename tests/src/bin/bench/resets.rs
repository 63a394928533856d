//! Measures complete resets through *Forgot my password* with the right answers. They alternate with raw LDAPS resets
//! of the same users by the same service account.

use crate::crowd::{dn, name};
use crate::ldaps::{Controller, Ldaps};
use crate::visitor::{Site, factors};
use crate::{Failure, cpu};
use rand::Rng as _;
use serde_json::json;
use std::ops::RangeInclusive;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;

/// The durations of the resets and of their parts.
#[derive(Default)]
struct Times {
    /// From the first page to the last.
    whole: Vec<Duration>,
    /// From submitting the new password until the site confirms the reset.
    step: Vec<Duration>,
    raw: Vec<Duration>,
}

/// Resets the passwords of `at_once` users in parallel until `length` has passed. With a controller, resets through the
/// site alternate with raw ones. With the key of the users' app, each reset is of another user, since a code works once.
pub(crate) async fn run(
    site: Site,
    (controller, app_key): (Option<Controller>, Option<String>),
    people: RangeInclusive<usize>,
    at_once: usize,
    length: Duration,
    servers: &[u32],
) -> Result<(), Failure> {
    let begin = Instant::now();
    let before = cpu::of(servers)?;
    let mut workers = JoinSet::new();
    for first in people.clone().take(at_once) {
        let site = site.clone();
        let controller = controller.clone();
        let app_key = app_key.clone();
        let last = *people.end();
        let step = if app_key.is_some() { at_once } else { 0 };
        workers.spawn(async move {
            let mut raw = match controller {
                Some(controller) => Some(controller.connect().await?),
                None => None,
            };
            let mut times = Times::default();
            for number in
                (0..).map(|turn| first + turn * step).take_while(|n| *n <= last && begin.elapsed() < length)
            {
                reset(&site, &name(number), app_key.as_deref(), &mut times).await?;
                if let Some(raw) = &mut raw {
                    reset_raw(raw, &dn(number), &mut times).await?;
                }
            }
            Ok::<_, Failure>(times)
        });
    }
    let mut all = Times::default();
    while let Some(worker) = workers.join_next().await {
        let Times { whole, step, raw } = worker??;
        all.whole.extend(whole);
        all.step.extend(step);
        all.raw.extend(raw);
    }
    let elapsed = begin.elapsed().as_secs_f64();
    let used = cpu::of(servers)?.saturating_sub(before).as_secs_f64();
    let resets = all.whole.len();
    let [whole, step, raw] = [all.whole, all.step, all.raw].map(Spread::of);
    println!(
        "{}",
        json!({
            "at_once": at_once, "resets": resets, "per_second": round(resets as f64 / elapsed),
            "whole_p50_ms": whole.p50, "whole_p99_ms": whole.p99, "step_p50_ms": step.p50, "step_p99_ms": step.p99,
            "raw_p50_ms": raw.p50, "raw_p99_ms": raw.p99, "more_p50_ms": round(step.p50 - raw.p50),
            "more_p99_ms": round(step.p99 - raw.p99), "cpu_ms": round(used * 1000.0 / resets as f64),
        })
    );
    Ok(())
}

async fn reset(site: &Site, name: &str, app_key: Option<&str>, times: &mut Times) -> Result<(), Failure> {
    let began = Instant::now();
    let mut visitor = site.visitor()?;
    visitor.begin("forgot-password", name).await?;
    let answers = match app_key {
        Some(key) => vec![("code".to_owned(), factors::app_code(key)?)],
        None => visitor.answers(),
    };
    visitor.step(["answers", "new password"], answers).await?;
    visitor.expect("Choose a new password")?;
    let new = fresh_password();
    let fields = ["new", "confirm"].map(|field| (field.to_owned(), new.clone()));
    visitor.step(["reset", "end"], fields.into()).await?;
    visitor.expect("Your password has been changed")?;
    times.whole.push(began.elapsed());
    let step =
        visitor.exchanges().iter().find(|exchange| exchange.step == "reset").map(|exchange| exchange.took);
    times.step.extend(step);
    Ok(())
}

async fn reset_raw(ldaps: &mut Ldaps, dn: &str, times: &mut Times) -> Result<(), Failure> {
    let began = Instant::now();
    ldaps.reset(dn, &fresh_password()).await?;
    times.raw.push(began.elapsed());
    Ok(())
}

/// A password that meets the rules, contains no user's name and is in no password history.
fn fresh_password() -> String {
    format!("Zq-{:016x}-7K", rand::rng().next_u64())
}

struct Spread {
    p50: f64,
    p99: f64,
}

impl Spread {
    /// The percentiles in milliseconds. Without samples they are NaN, which JSON shows as null.
    fn of(mut times: Vec<Duration>) -> Self {
        times.sort_unstable();
        let at = |share: f64| {
            let index = ((times.len() as f64 - 1.0) * share).max(0.0) as usize;
            times.get(index).map_or(f64::NAN, |time| round(time.as_secs_f64() * 1000.0))
        };
        Self { p50: at(0.5), p99: at(0.99) }
    }
}

/// Rounds to two decimal places.
fn round(number: f64) -> f64 {
    (number * 100.0).round() / 100.0
}

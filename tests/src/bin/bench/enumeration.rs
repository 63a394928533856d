//! Records what an anonymous visitor sees of *Forgot my password*, or of the page for callers, for several kinds of names. Every name gets the same
//! requests with wrong answers, in random order. Each exchange is printed as a JSON line for `ops/bench/told_apart.py`.

use crate::Failure;
use crate::visitor::{Exchange, Site, Visitor};
use rand::seq::SliceRandom as _;
use serde_json::json;
use std::sync::{Arc, Mutex, PoisonError};
use tokio::task::JoinSet;

/// A name gets one message a minute.
const MESSAGE_PAUSE: std::time::Duration = std::time::Duration::from_secs(61);

/// Names that are tried, and what they have in common.
struct Kind {
    label: String,
    names: Vec<String>,
}

#[derive(Clone)]
struct Attempt {
    kind: String,
    name: String,
    /// The number of the attempt with this name, counted from 1.
    number: usize,
    /// The place and label of the method that the visitor chooses, if there is a choice.
    method: Option<(usize, String)>,
    is_call: bool,
}

pub(crate) enum Rounds {
    /// This many with wrong answers.
    Questions(usize),
    /// One for each offered method, with these labels.
    Methods(Vec<String>),
    /// This many with a wrong number on the page for callers.
    Numbers(usize),
}

/// Parses a comma-separated list of `LABEL=PREFIX:FIRST-LAST`.
fn kinds(text: &str) -> Result<Vec<Kind>, Failure> {
    let kind = |text: &str| {
        let (label, names) = text.split_once('=').ok_or("a kind is LABEL=PREFIX:FIRST-LAST")?;
        let (prefix, numbers) = names.split_once(':').ok_or("names are PREFIX:FIRST-LAST")?;
        let names = crate::crowd::range(numbers)?.map(|number| format!("{prefix}{number}")).collect();
        Ok(Kind { label: label.to_owned(), names })
    };
    text.split(',').map(kind).collect()
}

/// Tries every name once in each round, `at_once` names at a time.
pub(crate) async fn run(site: Site, list: &str, rounds: Rounds, at_once: usize) -> Result<(), Failure> {
    let kinds = kinds(list)?;
    let is_call = matches!(rounds, Rounds::Numbers(_));
    let rounds: Vec<_> = match rounds {
        Rounds::Questions(tries) | Rounds::Numbers(tries) => {
            (1..=tries).map(|number| (number, None)).collect()
        }
        Rounds::Methods(labels) => labels.into_iter().enumerate().map(|method| (1, Some(method))).collect(),
    };
    let mut has_sent = false;
    for (number, method) in rounds {
        if has_sent {
            passquorum_tests::wait::last(MESSAGE_PAUSE).await;
        }
        let mut attempts: Vec<Attempt> = kinds
            .iter()
            .flat_map(|kind| kind.names.iter().map(|name| (kind.label.clone(), name.clone())))
            .map(|(kind, name)| Attempt { kind, name, number, method: method.clone(), is_call })
            .collect();
        attempts.shuffle(&mut rand::rng());
        has_sent = round(&site, attempts, at_once).await?;
    }
    Ok(())
}

/// Returns whether a message was asked for.
async fn round(site: &Site, attempts: Vec<Attempt>, at_once: usize) -> Result<bool, Failure> {
    let attempts = Arc::new(Mutex::new(attempts));
    let mut workers = JoinSet::new();
    for _ in 0..at_once {
        let site = site.clone();
        let attempts = Arc::clone(&attempts);
        workers.spawn(async move {
            let next = || attempts.lock().unwrap_or_else(PoisonError::into_inner).pop();
            let mut has_sent = false;
            while let Some(attempt) = next() {
                let mut visitor = site.visitor()?;
                walk(&mut visitor, &attempt).await?;
                for exchange in visitor.exchanges() {
                    has_sent |= exchange.step == "send";
                    println!("{}", line(&attempt, exchange));
                }
            }
            Ok::<_, Failure>(has_sent)
        });
    }
    let mut has_sent = false;
    while let Some(worker) = workers.join_next().await {
        has_sent |= worker??;
    }
    Ok(has_sent)
}

/// Goes as far through the workflow as a visitor can without knowing the answers.
async fn walk(visitor: &mut Visitor, attempt: &Attempt) -> Result<(), Failure> {
    if attempt.is_call {
        return visitor.guess_number(&attempt.name).await;
    }
    visitor.begin("forgot-password", &attempt.name).await?;
    if let Some((index, _)) = attempt.method {
        return crate::visitor::factors::guess(visitor, index).await;
    }
    let wrong: Vec<_> =
        visitor.answers().into_iter().map(|(field, _)| (field, "a guess".to_owned())).collect();
    if wrong.is_empty() { Ok(()) } else { visitor.step(["answers", "verdict"], wrong).await }
}

fn line(attempt: &Attempt, exchange: &Exchange) -> serde_json::Value {
    let step = match &attempt.method {
        Some((_, label)) if !["start", "name", "first step"].contains(&exchange.step) => {
            format!("{label}, {}", exchange.step)
        }
        _ => exchange.step.to_owned(),
    };
    json!({
        "kind": attempt.kind, "name": attempt.name, "try": attempt.number, "step": step,
        "status": exchange.status.as_u16(), "headers": exchange.headers, "body": exchange.body,
        "micros": exchange.took.as_micros() as u64,
    })
}

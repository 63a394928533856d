//! Load client for the scripts in `ops/bench`.
//!
//! `bench writes|reads …` runs the same closed loop of HTTPS requests against passquorum's label API or etcd's JSON
//! gateway. Each client keeps one connection, and the clients are spread evenly over the endpoints. It prints one JSON
//! line with the rate, the latencies, and the processor time of the servers and of itself. `bench failover …` kills a
//! process and prints the time until the next acknowledged write. These commands must know nothing of either system but
//! the few requests in `target.rs`.
//!
//! `bench register|resets|visits …` simulates users who go through the Self-Service site's workflows as a browser does.
//! `bench directory …` stands in for the controller of a large domain.
#![allow(clippy::print_stdout, reason = "its output is its purpose")]

mod ber;
mod connection;
mod cpu;
mod crowd;
mod directory;
mod enumeration;
mod failover;
mod ldaps;
mod load;
mod options;
mod resets;
mod rush;
mod target;
mod visitor;

use crowd::Fate;
use load::{Kind, Length};
use options::Options;
use std::time::Duration;

type Failure = Box<dyn std::error::Error + Send + Sync>;

const USAGE: &str =
    "use: bench writes|reads|failover|rush --system passquorum|etcd --endpoints URL,… --ca FILE
  writes|reads: --clients N (--seconds S | --requests N) [--every-ms N] [--pids PID,…]
  rush:         --clients N --path PATH [--pids PID,…]
  failover:     --kill PID
  passquorum:   --token TOKEN
or: bench register|resets|visits --site URL --ca FILE
  register:     --people FIRST-LAST --fate registered|locked|disabled, and a controller
  resets:       --people FIRST-LAST --at-once N --seconds S [--pids PID,…], and perhaps a controller
                with --app-key KEY each user resets once, by the code of an app
  visits:       --kinds LABEL=PREFIX:FIRST-LAST,… (--tries N | --methods LABEL,… | --numbers N) --at-once N
  controller:   --controller HOST --controller-ca FILE --bind-name NAME --bind-password PASSWORD
or: bench directory --listen HOST:PORT --tls FILE --users N";

fn main() -> Result<(), Failure> {
    let options = Options::of_this_process();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let verb = options.verb();
    match verb {
        "writes" | "reads" => {
            let length = match options.get("--requests") {
                Some(requests) => Length::Requests(requests.parse()?),
                None => Length::Time(options.seconds()?),
            };
            let kind = if verb == "reads" { Kind::Reads } else { Kind::Writes };
            let clients = options.number("--clients")?;
            let pace =
                options.get("--every-ms").map(|ms| ms.parse().map(Duration::from_millis)).transpose()?;
            runtime.block_on(load::run(options.target()?, kind, clients, (length, pace), &options.pids()?))
        }
        "rush" => {
            let path = options.required("--path")?;
            let visitors = options.number("--clients")?;
            runtime.block_on(rush::run(options.target()?, &path, visitors, &options.pids()?))
        }
        "failover" => {
            runtime.block_on(failover::run(options.target()?, options.required("--kill")?.parse()?))
        }
        "register" => {
            let fate = match options.required("--fate")?.as_str() {
                "registered" => Fate::Registered,
                "locked" => Fate::Locked,
                "disabled" => Fate::Disabled,
                other => return Err(format!("--fate {other}: {USAGE}").into()),
            };
            let controller = options.controller()?.ok_or("--controller is missing")?;
            runtime.block_on(crowd::prepare(options.site()?, controller, options.people()?, fate))
        }
        "resets" => runtime.block_on(resets::run(
            options.site()?,
            (options.controller()?, options.get("--app-key")),
            options.people()?,
            options.number("--at-once")?,
            options.seconds()?,
            &options.pids()?,
        )),
        "visits" => runtime.block_on(enumeration::run(
            options.site()?,
            &options.required("--kinds")?,
            match options.get("--methods") {
                Some(labels) => enumeration::Rounds::Methods(labels.split(',').map(str::to_owned).collect()),
                None if options.get("--numbers").is_some() => {
                    enumeration::Rounds::Numbers(options.number("--numbers")?)
                }
                None => enumeration::Rounds::Questions(options.number("--tries")?),
            },
            options.number("--at-once")?,
        )),
        "directory" => {
            let address = options.required("--listen")?;
            let tls = options.required("--tls")?;
            runtime.block_on(directory::serve(&address, &tls, options.number("--users")?))
        }
        _ => Err(USAGE.into()),
    }
}

//! Measures the time from killing one server until another one acknowledges a write.

use crate::Failure;
use crate::target::Target;
use rustix::process::{Pid, Signal, kill_process};
use std::time::{Duration, Instant};

/// After this time the client abandons a write and tries the next endpoint.
const ATTEMPT: Duration = Duration::from_millis(100);
const FAILOVER_TIMEOUT: Duration = Duration::from_secs(30);

/// Kills the process and writes to the endpoints in turn until one acknowledges.
pub(crate) async fn run(target: Target, victim: i32) -> Result<(), Failure> {
    let mut connections = Vec::new();
    for endpoint in 0..target.endpoints() {
        connections.push(Some(target.connect(endpoint).await?));
    }
    let victim = Pid::from_raw(victim).ok_or("--kill takes the id of a process")?;
    let killed = Instant::now();
    kill_process(victim, Signal::KILL)?;
    let mut number = 0;
    while killed.elapsed() < FAILOVER_TIMEOUT {
        for (endpoint, slot) in connections.iter_mut().enumerate() {
            number += 1;
            let mut connection = match slot.take() {
                Some(connection) => connection,
                None => target.connect(endpoint).await?,
            };
            let request = target.write(1000 + endpoint, number);
            let attempt = tokio::time::timeout(ATTEMPT, connection.exchange(&request)).await;
            if let Ok(Ok(())) = attempt {
                println!(r#"{{"failover_ms":{:.1}}}"#, killed.elapsed().as_secs_f64() * 1000.0);
                return Ok(());
            }
        }
    }
    Err(format!("no write was acknowledged within {FAILOVER_TIMEOUT:?}").into())
}

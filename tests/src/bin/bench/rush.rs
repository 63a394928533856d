//! Many visitors at the same moment: each opens a new TLS connection and asks for one page.

use crate::target::Target;
use crate::{Failure, cpu};
use std::time::Instant;

/// Prints one line with the time until the last visitor was served. All handshakes are full ones: no visitor has a ticket yet.
pub(crate) async fn run(target: Target, path: &str, visitors: usize, servers: &[u32]) -> Result<(), Failure> {
    let target = target.without_resumption();
    let own = [std::process::id()];
    let request = target.page(path);
    let servers_before = cpu::of(servers)?;
    let own_before = cpu::of(&own)?;
    let begin = Instant::now();
    let visit = |visitor| {
        let target = target.clone();
        let request = request.clone();
        tokio::spawn(async move {
            let mut connection = target.connect(visitor).await?;
            connection.exchange(&request).await?;
            Ok::<_, Failure>((begin.elapsed(), connection))
        })
    };
    let mut served = Vec::new();
    for visit in (0..visitors).map(visit).collect::<Vec<_>>() {
        served.extend(visit.await?.ok());
    }
    println!(
        r#"{{"visitors":{visitors},"failed":{},"last_ms":{},"server_cpu_ms":{},"client_cpu_ms":{}}}"#,
        visitors - served.len(),
        served.iter().map(|(after, _)| after.as_millis()).max().unwrap_or_default(),
        cpu::of(servers)?.saturating_sub(servers_before).as_millis(),
        cpu::of(&own)?.saturating_sub(own_before).as_millis(),
    );
    Ok(())
}

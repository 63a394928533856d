//! `key rotate-ca`: asks for a step of the CA's replacement, and waits for the nodes. The realm keeps the progress, so the
//! command can be interrupted and repeated.

use crate::cli::args::RotateCaArgs;
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::{
    CliError, confirm, data_dir, eprint_line, escape_controls, format_date, input_file, print_line,
};
use crate::host::secret_file;
use crate::keys::ca::{signer_of_pem, validity_of_pem};
use http::Method;
use passquorum_domain::state::ca_rotation::{CaProgress, CaStatus};
use passquorum_sites::api::types::KeysResponse;
use serde_json::{Value, json};
use std::io::IsTerminal as _;
use std::path::Path;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const POLL_INTERVAL: Duration = Duration::from_millis(250);
const THEFT_WARNING: &str = "warning: until the replacement ends, the thief can pose as any node, and every voter and site \
    learner gets the new keys. First remove each node that was taken over, and let only the realm's hosts reach the cluster ports.\n\
    This leads to a new data key. Earlier backups cannot decrypt the security questions that are saved with it.\n\
    It also turns scheduled backups off. Set them again with a new key: passquorum backup schedule set";
const CANCELLED_THEFT_WARNING: &str = "warning: the stolen CA stays in use, so the thief can still pose as any node. \
    Replace it: passquorum key rotate-ca --stolen";
const BACKUP_REMINDER: &str = "--stolen turned scheduled backups off. Unless you have done so, set them again with a new key: \
    passquorum backup schedule set";

pub(super) async fn run(args: &RotateCaArgs) -> Result<(), CliError> {
    let data = data_dir(&args.output.local.dir)?;
    let bundle = data.keys_dir().join("authority.crt");
    let request = build_request(args)?;
    if args.stolen {
        eprint_line(THEFT_WARNING);
        if std::io::stdin().is_terminal() {
            confirm::require_name("this word", "stolen", "< /dev/null")?;
        }
    }
    let client = LocalClient::new(data);
    let before = if args.proceed || args.cancel {
        Some(client.get::<KeysResponse>("/api/v1/keys").await?.ca)
    } else {
        None
    };
    let status = request_and_wait(&client, &request, Duration::from_secs(args.wait)).await?;
    if args.output.json {
        print_line(&json!({ "ca": status, "bundle": bundle.display().to_string() }).to_string())?;
    } else {
        print_line(&render_cas(&status))?;
        if status.phase == CaProgress::Operator {
            print_line(&instructions(&status, &bundle))?;
        } else if status.phase == CaProgress::Idle {
            let outcome = match before.as_ref().map(|before| before.phase) {
                None | Some(CaProgress::Idle) => "No replacement is under way, so nothing was changed.",
                Some(_) if args.cancel => "The replacement was cancelled.",
                Some(_) => "The CA was replaced.",
            };
            print_line(&format!(
                "{outcome}\nThe realm trusts only this CA. Remove any other from load balancers and \
                 clients: give them {} again.",
                bundle.display()
            ))?;
        }
    }
    if before.is_some_and(|before| before.stolen) {
        if args.cancel {
            eprint_line(CANCELLED_THEFT_WARNING);
        }
        eprint_line(BACKUP_REMINDER);
    }
    match status.explain().filter(|_| status.phase != CaProgress::Operator) {
        Some((what, remedy)) => Err(CliError::unavailable(format!("{what}\n{remedy}"))),
        None => Ok(()),
    }
}

fn build_request(args: &RotateCaArgs) -> Result<Value, CliError> {
    if args.proceed || args.cancel {
        let action = if args.cancel { "cancel" } else { "continue" };
        return Ok(json!({ "action": action }));
    }
    let Some((certificate, key)) = args.authority_cert.as_deref().zip(args.authority_key.as_deref()) else {
        return Ok(json!({ "action": "begin", "stolen": args.stolen }));
    };
    let certificate = input_file::read_ca_certificates(certificate)?;
    let key = passquorum_domain::types::certificates::normalize_pem(&secret_file::read(key)?)
        .map_err(|error| CliError::usage(format!("--authority-key: {error}")))?;
    Ok(
        json!({ "action": "begin", "stolen": args.stolen, "authority": { "certificate": certificate, "key": key } }),
    )
}

async fn request_and_wait(
    client: &LocalClient,
    request: &Value,
    wait: Duration,
) -> Result<CaStatus, ClientError> {
    let started_at = Instant::now();
    let send = || client.send(Method::POST, "/api/v1/keys/ca", &[], request.to_string().into_bytes());
    send().await?;
    let mut last_progress = String::new();
    loop {
        sleep(POLL_INTERVAL).await;
        let is_late = started_at.elapsed() >= wait;
        let status = match client.get::<KeysResponse>("/api/v1/keys").await {
            Err(ClientError::Refused(problem)) if problem.is_temporary() && !is_late => continue,
            result => result?.ca,
        };
        let Some((progress, _)) =
            status.explain().filter(|_| !is_late && status.phase != CaProgress::Operator)
        else {
            return Ok(status);
        };
        if progress != last_progress {
            eprint_line(&progress);
            last_progress = progress;
        }
        if status.phase == CaProgress::DataKey {
            // The node takes the new CA only once it can encrypt its key safely.
            send().await?;
        }
    }
}

/// A line for each trusted CA.
pub(super) fn render_cas(status: &CaStatus) -> String {
    let labels = ["CA in use", if status.phase == CaProgress::Renewal { "old CA" } else { "next CA" }];
    let lines = labels.iter().zip(&status.certificates).map(|(label, certificate)| {
        match signer_of_pem(certificate).ok().zip(validity_of_pem(certificate)) {
            Some((signer, validity)) => format!(
                "{label}: {}, valid until {}, fingerprint {}",
                escape_controls(&signer.name),
                format_date(validity.until),
                signer.fingerprint
            ),
            None => format!("{label}: its certificate cannot be read"),
        }
    });
    lines.collect::<Vec<_>>().join("\n")
}

fn instructions(status: &CaStatus, bundle: &Path) -> String {
    let agents = if status.stolen {
        "Afterwards, agents on domain controllers take no new rules until they have new settings: passquorum password agent-settings\n\
         Export workflow files again, and take a new backup: older ones hold the stolen CA."
    } else {
        "Agents on domain controllers, workflow files and older backups keep working."
    };
    format!(
        "All nodes trust both CAs, and still show certificates of the old one. Both are in {}\n\
         Give that file to everything that checks the nodes' own certificates:\n  \
         - load balancers and proxies, also in the DMZ; reload them\n  \
         - monitoring, and programs that use the API\n  \
         - browsers and clients on users' computers, unless they see another site certificate or trust the new CA's root\n\
         If a recovery has left nodes behind, rejoin or wipe them now: under a new CA they no longer stop by themselves.\n\
         Then run: passquorum key rotate-ca --continue\n\
         That cannot be undone, and it revokes unused join tokens.\n{agents}",
        bundle.display()
    )
}

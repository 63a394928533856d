//! Reads the CAs and the token for `--api-url`.

use super::{CliError, input_file, secret_input};
use crate::cli::args::RemoteArgs;
use crate::cli::client::RemoteNode;
use crate::http::client::{HttpEndpoint, parse_roots, system_roots};
use http::HeaderValue;
use passquorum_sites::api::auth::parse_bearer;
use secrecy::{ExposeSecret as _, SecretString};
use zeroize::Zeroizing;

const TOKEN_VARIABLE: &str = "PASSQUORUM_API_TOKEN";

pub(super) fn select_node(args: &RemoteArgs) -> Result<(), CliError> {
    let Some(url) = args.api_url.clone() else { return Ok(()) };
    let authorization = read_authorization(args)?;
    let roots = match &args.api_ca_file {
        Some(file) => parse_roots(input_file::read_ca_certificates(file)?.as_bytes()),
        None => system_roots(),
    };
    let roots = roots.map_err(|error| CliError::usage(format!("--api-ca-file: {error}")))?;
    let port = url.authority().rsplit(':').next().unwrap_or_default().parse::<u16>()?;
    let endpoint = HttpEndpoint::new(&url.host(), port, Some(roots))?;
    RemoteNode { url, endpoint, authorization }.select();
    Ok(())
}

/// Checks the token's form, so that another secret is not sent by mistake.
fn read_authorization(args: &RemoteArgs) -> Result<HeaderValue, CliError> {
    let (token, source) = match &args.api_token_file {
        // The error for a missing file would print it.
        Some(file) if file.to_string_lossy().starts_with("pqa1.") => {
            return Err(CliError::usage("--api-token-file: name a file, not the token itself"));
        }
        Some(file) => {
            (secret_input::read_from(file, "The API token, then Enter (it is not shown):")?, "the file")
        }
        None => (SecretString::from(std::env::var(TOKEN_VARIABLE).unwrap_or_default()), TOKEN_VARIABLE),
    };
    let text = Zeroizing::new(format!("Bearer {}", token.expose_secret().trim()));
    let Some(mut value) = HeaderValue::from_str(&text).ok().filter(|_| parse_bearer(&text).is_some()) else {
        return Err(CliError::usage(format!(
            "{source} contains no API token (pqa1.…); create one with passquorum token create --api, and pass it \
             with --api-token-file or in {TOKEN_VARIABLE}"
        )));
    };
    value.set_sensitive(true);
    Ok(value)
}

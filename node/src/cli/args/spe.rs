//! The grammar of `computer diagnose`.

use clap::Args;
use passquorum_domain::types::time::Span;
use std::net::SocketAddr;
use std::path::PathBuf;

/// `computer diagnose`. The account's password is read from a file or standard input, never from the command line.
#[derive(Debug, Clone, Args)]
#[command(group(clap::ArgGroup::new("from").required(true).multiple(true)
    .args(["servers", "settings", "url", "override_url"])))]
pub struct DiagnoseArgs {
    /// Where to read service connection points: a domain controller, `ldaps://HOST[:PORT]`, or all that DNS lists,
    /// `dns://DOMAIN[/SITE]`; can be repeated.
    #[arg(long = "server", value_parser = parse_server, requires = "bind_name")]
    pub servers: Vec<String>,
    /// With --server dns://: use these name servers instead of this host's own.
    #[arg(long = "name-server", value_name = "IP:PORT", requires = "servers")]
    pub name_servers: Vec<SocketAddr>,
    /// The account to sign in with: DN, UPN or DOMAIN\name. Any account of the domain may read.
    #[arg(long = "account", requires = "servers")]
    pub bind_name: Option<String>,
    /// A file of mode 0600 whose first line is its password; `-` asks for it.
    #[arg(long, value_name = "FILE", default_value = "-")]
    pub password_file: PathBuf,
    /// A PEM file with the CA certificates that the client's machine trusts, for domain controllers and the site.
    #[arg(long, value_name = "FILE", default_value = "/etc/ssl/certs/ca-certificates.crt")]
    pub authorities: PathBuf,
    /// A TOML file with the client's group policy settings, named as in ops/admx/prm_gina.admx. The options below override it.
    #[arg(long, value_name = "FILE")]
    pub settings: Option<PathBuf>,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// The Self-Service URL from group policy, which the client uses when it can read no service connection point.
    #[arg(long)]
    pub url: Option<String>,
    /// The override URL from group policy, which the client prefers to every service connection point.
    #[arg(long)]
    pub override_url: Option<String>,
    /// Use service connection points only of the realm with this id (realm affinity).
    #[arg(long, value_name = "REALM")]
    pub affinity: Option<String>,
    /// How many URLs the client tries [default: 5]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=100))]
    pub attempts: Option<u32>,
    /// The proxy server, such as http://proxy.example:8080.
    #[arg(long, value_name = "URL", conflicts_with = "proxy_script")]
    pub proxy: Option<String>,
    /// The proxy server configuration script (PAC): a URL or a file. It is read, not run.
    #[arg(long, value_name = "URL")]
    pub proxy_script: Option<String>,
    /// Ignore service connection points that were not refreshed for this long, such as 48h [default: 24h]
    #[arg(long)]
    pub max_age: Option<Span>,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
}

fn parse_server(text: &str) -> Result<String, String> {
    match passquorum_ad_sync::client_view::check_server(text) {
        Ok(()) => Ok(text.to_owned()),
        Err(error) => Err(error.to_string()),
    }
}

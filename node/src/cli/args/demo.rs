//! The grammar of `demo`.

use clap::Args;
use std::path::PathBuf;

/// `demo`.
#[derive(Debug, Clone, Args)]
pub struct DemoArgs {
    /// The folder for the nodes' data; if it holds a demo, that one is started again [default: a new temporary folder]
    #[arg(long)]
    pub dir: Option<PathBuf>,
    /// The first port. The sites use this port and the next ones; the connections between nodes use ports a hundred higher.
    #[arg(long, default_value_t = 8443, value_parser = clap::value_parser!(u16).range(1..=65_400))]
    pub base_port: u16,
    /// How many nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=7))]
    pub nodes: u16,
    /// Take a guided tour in the browser, with sample users and a month of history. Its port is ten above the first.
    #[arg(long)]
    pub tour: bool,
    /// For a container: open the tour's port, and no other, on all IPv4 addresses. Publish it as 127.0.0.1:8453:8453.
    #[arg(long, requires = "tour")]
    pub listen_all: bool,
    /// Print one line of JSON once all is ready, and nothing else.
    #[arg(long)]
    pub json: bool,
}

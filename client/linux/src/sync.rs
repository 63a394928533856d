//! `sync`: what the timer runs, as the computer's account.

use crate::computer::LinuxComputer;
use crate::ldap::KerberosTickets;
use crate::sssd::SssdConfig;
use crate::{ClientCommandError, print};

const CLIENT_VERSION: &str = concat!("linux ", env!("CARGO_PKG_VERSION"));

pub(crate) fn run() -> Result<(), ClientCommandError> {
    let computer = LinuxComputer::load()?;
    let sssd = SssdConfig::load();
    let log = |failure: &ClientCommandError| match failure {
        ClientCommandError::Offline(message) => computer.log.detail(message),
        other => computer.log.error(other.message()),
    };
    let tickets = KerberosTickets::for_computer(sssd.keytab(), sssd.joined_domain())
        .map_err(ClientCommandError::from)
        .inspect_err(log)?;
    let mut directory = tickets.connect(&sssd.servers()).inspect_err(log)?;
    let report = computer.client().sync(&mut directory, &tickets.account, CLIENT_VERSION)?;
    match crate::status::unsupported_reason(computer.logon_service) {
        Some(reason) => print(reason),
        None => print(report.outcome),
    }
}

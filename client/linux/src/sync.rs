//! `sync`: what the timer runs, as the computer's account.

use crate::computer::LinuxComputer;
use crate::ldap::KerberosTickets;
use crate::sssd::SssdConfig;
use crate::{ClientCommandError, print};

const CLIENT_VERSION: &str = concat!("linux ", env!("CARGO_PKG_VERSION"));

pub(crate) fn run() -> Result<(), ClientCommandError> {
    let computer = LinuxComputer::read()?;
    let sssd = SssdConfig::read();
    let log = |failure: &ClientCommandError| match failure {
        ClientCommandError::Offline(why) => computer.log.detail(why),
        other => computer.log.error(other.text()),
    };
    let tickets = KerberosTickets::of_computer(sssd.keytab(), sssd.joined_domain())
        .map_err(ClientCommandError::from)
        .inspect_err(log)?;
    let mut directory = tickets.connect(&sssd.servers()).inspect_err(log)?;
    let synced = computer.client().sync(&mut directory, &tickets.account, CLIENT_VERSION)?;
    match crate::status::obstacle(computer.logons) {
        Some(obstacle) => print(obstacle),
        None => print(synced.outcome),
    }
}

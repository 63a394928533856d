//! `sync`: what the timer runs, as the computer's account.

use crate::computer::Computer;
use crate::ldap::Tickets;
use crate::sssd::Config;
use crate::{Failure, print};

const PROGRAM: &str = concat!("linux ", env!("CARGO_PKG_VERSION"));

pub(crate) fn run() -> Result<(), Failure> {
    let computer = Computer::read()?;
    let sssd = Config::read();
    let log = |failure: &Failure| match failure {
        Failure::Offline(why) => computer.log.detail(why),
        other => computer.log.error(other.text()),
    };
    let tickets =
        Tickets::of_computer(sssd.keytab(), sssd.joined_domain()).map_err(Failure::from).inspect_err(log)?;
    let mut directory = tickets.connect(&sssd.servers()).inspect_err(log)?;
    let synced = computer.client().sync(&mut directory, &tickets.account, PROGRAM)?;
    match crate::status::obstacle(computer.logons) {
        Some(obstacle) => print(obstacle),
        None => print(synced.outcome),
    }
}

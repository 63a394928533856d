//! Draws a fault: a relay that breaks some requests of one connection, or a change of an attribute.
//!
//! Not drawn, as `docs/verdict.md` says: limits, answers that an account or a mailbox does not exist, and faults at the site URL that
//! depend on the user or on the position in the connection.

use super::USERS;
use crate::fakes::FakeUser;
use passquorum_domain::email::{EmailDeliveryError, SmtpRefusal, SmtpStage};
use passquorum_domain::ports::directory_answer::DIRECTORY_ANSWERS;
use passquorum_domain::ports::{AccessRight, DirectoryErrorKind};
use rand::RngExt as _;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use std::time::Duration;

/// The requests to a controller that concern one user.
pub(super) const USER_OPERATIONS: [&str; 7] = [
    "find user",
    "read user",
    "read groups",
    "read profile",
    "read attributes",
    "read password rules",
    "reset password",
];
const OTHER_OPERATIONS: [&str; 3] = ["list users", "look for objects", "read rights"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Link {
    Controller,
    MailServer,
    SiteUrl,
}

#[derive(Debug, Clone)]
pub(super) enum Selector {
    Kinds(Vec<&'static str>),
    LargerThan(usize),
    /// The request at this position breaks its connection, and the next one opens another.
    Position(usize),
    Users(Vec<&'static str>, Vec<u8>),
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Harm {
    Delay(Duration),
    Directory(Duration, DirectoryErrorKind),
    Mail(EmailDeliveryError),
    /// A status and a page that are not the realm's.
    Site(Duration, u16),
}

#[derive(Debug, Clone)]
pub(super) enum Fault {
    Relay { link: Link, selector: Selector, harm: Harm },
    Attribute { name: &'static str, users: Vec<u8> },
}

type Change = fn(&mut FakeUser);

/// All that a reset reads, but the states of an account that are the user's own: locked, disabled and expired.
pub(super) const ATTRIBUTES: [(&str, Change); 10] = [
    ("mail", |user| user.record.email = None),
    ("memberOf", |user| user.groups.clear()),
    ("comment", |user| user.profile = None),
    ("adminCount", |user| user.is_protected = true),
    ("userAccountControl", |user| user.record.status.smart_card_required = true),
    ("a hidden userAccountControl", |user| user.record.status.is_hidden = true),
    ("pwdLastSet", |user| user.record.status.must_change_password = true),
    ("nTSecurityDescriptor", |user| user.missing_rights = vec![AccessRight::ResetPassword]),
    ("a read-only nTSecurityDescriptor", |user| user.is_read_only = true),
    ("the right to change the password", |user| user.may_change_password = false),
];

fn draw_users(random: &mut StdRng) -> Vec<u8> {
    let share = *[0.4, 0.7, 1.0].choose(random).unwrap();
    (0..USERS).filter(|_| random.random_bool(share)).collect()
}

fn draw_kinds(all: &[&'static str], random: &mut StdRng) -> Vec<&'static str> {
    let (first, share) = (*all.choose(random).unwrap(), *[0.0, 0.4, 1.0].choose(random).unwrap());
    all.iter().copied().filter(|kind| *kind == first || random.random_bool(share)).collect()
}

fn draw_directory_refusal(random: &mut StdRng) -> DirectoryErrorKind {
    let known = DIRECTORY_ANSWERS.iter().flat_map(|answer| answer.codes).copied();
    let texts = Vec::from_iter(known.chain([0x52D]).map(Some).chain([None]));
    let mut kinds = Vec::new();
    for (code, text) in (1..=127).flat_map(|code| texts.iter().map(move |text| (code, *text))) {
        let kind = passquorum_ad_sync::classify_refusal(code, text);
        if kind != DirectoryErrorKind::NotFound && !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }
    *kinds.choose(random).unwrap()
}

fn draw_mail_refusal(random: &mut StdRng) -> EmailDeliveryError {
    let stage = *[SmtpStage::Sender, SmtpStage::Recipient, SmtpStage::Content].choose(random).unwrap();
    let code = *[421, 451, 452, 530, 535, 550, 552, 554].choose(random).unwrap();
    match SmtpRefusal::of(stage, code, "5.7.1") {
        SmtpRefusal::Account => EmailDeliveryError::Account,
        SmtpRefusal::Temporary => EmailDeliveryError::Deferred(code),
        SmtpRefusal::Other | SmtpRefusal::NoSuchMailbox => EmailDeliveryError::Relay(code),
    }
}

impl Fault {
    /// Consecutive seeds take turns, so that a few of them reach each connection.
    pub(super) fn draw(seed: u64, random: &mut StdRng) -> Self {
        let link = match seed % 5 {
            0 | 1 => Link::Controller,
            2 => Link::MailServer,
            3 => Link::SiteUrl,
            _ => {
                return Self::Attribute {
                    name: ATTRIBUTES.choose(random).unwrap().0,
                    users: draw_users(random),
                };
            }
        };
        let selector = match (link, random.random_range(0..4)) {
            (Link::Controller, 0) => Selector::Position(random.random_range(1..30)),
            (Link::Controller, 1) => {
                Selector::Users(draw_kinds(&USER_OPERATIONS, random), draw_users(random))
            }
            (Link::Controller, _) => {
                Selector::Kinds(draw_kinds(&[&USER_OPERATIONS[..], &OTHER_OPERATIONS].concat(), random))
            }
            (Link::MailServer, 0) => Selector::Position(random.random_range(1..4)),
            (Link::MailServer, 1) => Selector::LargerThan(random.random_range(0..600)),
            (Link::MailServer, _) => Selector::Users(vec!["email"], draw_users(random)),
            (Link::SiteUrl, 0) => Selector::LargerThan(1 << random.random_range(6..15)),
            (Link::SiteUrl, _) => Selector::Kinds(draw_kinds(&["GET", "POST", "not of a browser"], random)),
        };
        let (at_once, never) = (Duration::ZERO, Duration::from_secs(10));
        let harm = match (link, random.random_range(0..5)) {
            (_, 0) => Harm::Delay(Duration::from_millis(random.random_range(200..8_000))),
            (Link::Controller, 1) => Harm::Directory(never, DirectoryErrorKind::NoResponse),
            (Link::Controller, 2) => Harm::Directory(at_once, DirectoryErrorKind::Unreachable),
            (Link::Controller, _) => Harm::Directory(at_once, draw_directory_refusal(random)),
            (Link::MailServer, 1) => Harm::Mail(
                *[EmailDeliveryError::Timeout, EmailDeliveryError::Unanswered].choose(random).unwrap(),
            ),
            (Link::MailServer, 2) => Harm::Mail(EmailDeliveryError::Broken),
            (Link::MailServer, _) => Harm::Mail(draw_mail_refusal(random)),
            (Link::SiteUrl, 1) => Harm::Site(never, 504),
            (Link::SiteUrl, 2) => Harm::Site(at_once, 200),
            (Link::SiteUrl, _) => {
                Harm::Site(at_once, *[400, 401, 403, 404, 405, 413, 500, 502, 503].choose(random).unwrap())
            }
        };
        Self::Relay { link, selector, harm }
    }

    pub(super) fn is_on(&self, other: Link) -> bool {
        matches!(self, Self::Relay { link, .. } if *link == other)
    }
}

/// One connection's relay.
#[derive(Default)]
pub(super) struct Relay {
    pub(super) fault: Option<(Selector, Harm)>,
    position: usize,
}

impl Relay {
    /// What happens to a request, and whose it must be for that.
    pub(super) fn judge(&mut self, kinds: &[&str], size: usize) -> Option<(Harm, Option<Vec<u8>>)> {
        let (selector, harm) = self.fault.as_ref()?;
        self.position += 1;
        let has_kind = |broken: &[&str]| kinds.iter().any(|kind| broken.contains(kind));
        match selector {
            Selector::Kinds(broken) => has_kind(broken).then_some((*harm, None)),
            Selector::LargerThan(limit) => (size > *limit).then_some((*harm, None)),
            Selector::Position(position) => self.position.is_multiple_of(*position).then_some((*harm, None)),
            Selector::Users(broken, users) => has_kind(broken).then(|| (*harm, Some(users.clone()))),
        }
    }
}

//! The notes that name people. Their wording is released: SIEM rules match it, and the history keeps it for years.

use crate::visitor::origin::{Intermediary, VisitorOrigin};
use passquorum_domain::types::ids::ApiTokenId;
use std::fmt::Display;
use std::net::IpAddr;

const FROM: &str = " from ";
const BY: &str = ", by ";
const VIA: &str = " by way of ";
const COMPUTER: &str = ", for the computer ";
const REQUESTER: &str = ": requested by ";
const ALL_USERS: &str = "users ";
const FIRST_USERS: &str = " users, the first of them ";
/// The audit keeps its records for long, so a longer list is shortened.
const MAX_LISTED: usize = 20;

/// Writes these notes and reads the names back. A writer may add details after `": "`. A name without quotes can imitate another form,
/// so the record's actor and event say which form to read.
#[derive(Clone, Copy)]
pub struct AuditNote<'a>(pub &'a str);

impl<'a> AuditNote<'a> {
    /// `"jdoe" from 192.0.2.1`, on the Self-Service site.
    pub fn visit(name: &str, origin: VisitorOrigin) -> String {
        format!("{name:?}{FROM}{origin}")
    }

    pub fn search(text: &str, operator: &str) -> String {
        format!("{text:?}{BY}{operator}")
    }

    /// The name of a visit, or the text of a search.
    pub fn quoted_name(self) -> Option<String> {
        let mut characters = self.0.strip_prefix('"')?.chars();
        let mut name = String::new();
        loop {
            name.push(match characters.next()? {
                '"' => return Some(name),
                '\\' => unescape(&mut characters)?,
                other => other,
            });
        }
    }

    /// `jdoe from 192.0.2.1`
    pub fn sign_in(name: &impl Display, origin: VisitorOrigin) -> String {
        format!("{name}{FROM}{origin}")
    }

    /// The last address in it, and the API token that reported it. None if a node did.
    pub fn address(self) -> Option<(IpAddr, Option<ApiTokenId>)> {
        self.0.rmatch_indices(FROM).find_map(|(at, _)| {
            let (word, rest) = self
                .0
                .get(at..)?
                .strip_prefix(FROM)
                .map(|rest| rest.split_once([' ', ',']).unwrap_or((rest, "")))?;
            let address = word.parse().ok().or_else(|| word.strip_suffix(':')?.parse().ok())?;
            let Some(via) = rest.strip_prefix("by way of ") else { return Some(Some((address, None))) };
            let token = via.strip_prefix("API token ").and_then(|id| id.get(..36)?.parse().ok());
            Some(token.map(|id| (address, Some(ApiTokenId(id)))))
        })?
    }

    /// What stands before the last address, since a name may contain "from" too.
    pub fn sign_in_name(self) -> Option<&'a str> {
        self.0.rmatch_indices(FROM).find_map(|(at, _)| {
            let (name, rest) = self.0.split_at_checked(at)?;
            let word = rest.strip_prefix(FROM)?.split([' ', ',']).next()?;
            let is_address = |word: &str| word.parse::<IpAddr>().is_ok();
            (is_address(word) || word.strip_suffix(':').is_some_and(is_address)).then_some(name)
        })
    }

    /// `CORP\jdoe, by Olga Berg`. The subject is a user's logon name, or what an administrator did.
    pub fn task(subject: &str, operator: &str, via: Option<Intermediary>) -> String {
        let via = via.map(|via| format!("{VIA}{via}")).unwrap_or_default();
        format!("{subject}{BY}{operator}{via}")
    }

    pub fn for_computer(self, computer: &impl Display) -> String {
        format!("{}{COMPUTER}{computer}", self.0)
    }

    pub fn task_subject(self) -> Option<&'a str> {
        Some(self.0.split_once(BY)?.0)
    }

    /// The display name in a task about a user. A logon name has no comma, so nothing that somebody typed stands before it.
    pub fn operator(self) -> Option<&'a str> {
        [": ", VIA, COMPUTER]
            .into_iter()
            .try_fold(self.0.split_once(BY)?.1, |name, end| name.split(end).next())
    }

    /// The display name in a task without details, whose subject may be any text.
    pub fn author(self) -> Option<&'a str> {
        Some(self.split_author()?.1)
    }

    /// The subject and the author of such a task.
    pub fn split_author(self) -> Option<(&'a str, &'a str)> {
        self.0.rsplit_once(BY)
    }

    pub fn requester(display_name: &str, logon_name: &str) -> String {
        format!("{display_name} ({logon_name})")
    }

    /// `CORP\jdoe, by Ann Lee: requested by Olga Berg (CORP\oberg)`
    pub fn decision(user: &str, approver: &str, requester: &str) -> String {
        format!("{user}{BY}{approver}{REQUESTER}{requester}")
    }

    /// Either name may contain brackets, so the caller gives the display name.
    pub fn requester_logon_name(self, display_name: &str) -> Option<&'a str> {
        self.0.split_once(&format!("{REQUESTER}{display_name} ("))?.1.strip_suffix(')')
    }

    /// The details of `profiles unregister`.
    pub fn user_list(names: &[String]) -> String {
        match names.get(..MAX_LISTED).filter(|_| names.len() > MAX_LISTED) {
            Some(first) => format!("{}{FIRST_USERS}{}", names.len(), first.join(", ")),
            None => format!("{ALL_USERS}{}", names.join(", ")),
        }
    }

    /// The note without its details.
    pub fn head(self) -> &'a str {
        self.0.split_once(": ").map_or(self.0, |(head, _)| head)
    }

    /// What may be a logon name in a note of any form: its start, and a list of users. Other words do not count, since an account may be
    /// called `ticket` or `admin`.
    pub fn logon_names(self) -> Vec<String> {
        if let Some(name) = self.quoted_name() {
            return vec![name];
        }
        let start = self.sign_in_name().unwrap_or(self.0).split([',', ':']).next();
        let list = self.0.split_once(&format!(": {ALL_USERS}")).or_else(|| self.0.split_once(FIRST_USERS));
        let listed = list.into_iter().flat_map(|(_, names)| names.split(", "));
        start.into_iter().chain(listed).map(str::to_owned).collect()
    }
}

/// Reads what `{:?}` has written after a backslash. That includes the combining marks of ordinary names.
fn unescape(characters: &mut std::str::Chars<'_>) -> Option<char> {
    Some(match characters.next()? {
        '0' => '\0',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'u' => {
            let digits: String = characters.skip(1).take_while(|digit| *digit != '}').collect();
            char::from_u32(u32::from_str_radix(&digits, 16).ok()?)?
        }
        other => other,
    })
}

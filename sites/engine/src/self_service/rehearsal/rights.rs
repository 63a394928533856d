//! Reads whether the service account has the rights of a reset in each OU, and estimates how many users it fails.

use super::sample::{Fitness, UserSample};
use crate::outcomes::DIRECTORY_IMPACT;
use crate::ports::Ports;
use crate::reset_ability::rules::reset_options;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{AccessRight, DirectoryError, ResetOptions};
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode, Severity};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Of a directory, unless it has more OUs. An access control list is much work for a controller.
const MAX_USERS: usize = 200;

#[derive(Default)]
pub(super) struct RightsResult {
    pub(super) finding: Option<Finding>,
    pub(super) users_read: usize,
}

/// What is missing in one OU.
struct Gap<'s> {
    /// An estimate.
    users: usize,
    right: AccessRight,
    example: &'s str,
}

type Gaps<'s> = BTreeMap<&'s DistinguishedName, Gap<'s>>;

pub(super) async fn check(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
    sample: &UserSample,
) -> Result<RightsResult, DirectoryError> {
    let Some(((_, fitness), units)) = sample.by_unit.iter().find(|((id, _), _)| *id == connection.id) else {
        return Ok(RightsResult::default());
    };
    let per_unit = (MAX_USERS / units.len().max(1)).max(1);
    let read = units.values().flat_map(|unit| unit.users.values().take(per_unit));
    let users: Vec<_> = read.map(|sampled| sampled.user.clone()).collect();
    let missing = ports.directories.open(connection.id).await?.missing_rights(&users).await?;
    let (mut always, mut while_locked, mut total) = (Gaps::new(), Gaps::new(), 0);
    for ((name, policy), unit) in units {
        let Some(options) = config.policy(*policy).and_then(|policy| reset_options(config, policy)) else {
            continue;
        };
        let read = unit.users.values().take(per_unit);
        let read: Vec<_> =
            read.filter_map(|sampled| Some((&sampled.name, missing.get(&sampled.user.guid)?))).collect();
        total += unit.size;
        for (gaps, options) in
            [(&mut always, ResetOptions { unlock: false, ..options }), (&mut while_locked, options)]
        {
            let lacking: Vec<_> = read
                .iter()
                .filter_map(|(name, missing)| Some((*name, options.first_used(missing)?)))
                .collect();
            if let Some((example, right)) = lacking.first().cloned() {
                let gap = gaps.entry(name).or_insert(Gap { users: 0, right, example });
                gap.users += unit.size * lacking.len() / read.len();
            }
        }
    }
    let is_for_locked = always.is_empty();
    let gaps = if is_for_locked { while_locked } else { always };
    let affected: usize = gaps.values().map(|gap| gap.users).sum();
    // Until somebody has registered, an OU without the rights may be one that is not meant to.
    let finding = describe(&connection.alias, &gaps, (affected, total), is_for_locked)
        .filter(|_| *fitness != Fitness::Unregistered || affected == total);
    Ok(RightsResult { finding, users_read: users.len() })
}

fn describe(
    alias: &str,
    gaps: &Gaps<'_>,
    (affected, total): (usize, usize),
    is_for_locked: bool,
) -> Option<Finding> {
    let (unit, Gap { right, example, .. }) = gaps.iter().min_by_key(|(_, gap)| Reverse(gap.users))?;
    let others = match gaps.len() - 1 {
        0 => String::new(),
        1 => " and one other OU".to_owned(),
        count => format!(" and {count} other OUs"),
    };
    let condition = if is_for_locked { " while their account is locked" } else { "" };
    let what = format!(
        "In {alias}, about {affected} of the {total} users who could otherwise reset cannot do so{condition}: the service account \
         may not {right} in {unit}{others}."
    );
    let remedy = format!("See what to grant with: passquorum directory check --domain {alias} --user NAME");
    let severity = if is_for_locked { Severity::Warning } else { Severity::Bad };
    let finding = Finding::new(FindingCode::ResetsRefused, what, remedy).about(alias).with_severity(severity);
    // DMZ nodes do not read a diagnostic.
    let finding = finding.with_diagnostic(&format!("for example for the user {example}"));
    Some(if affected == total && !is_for_locked {
        Finding { impact: DIRECTORY_IMPACT.to_owned(), ..finding }
    } else {
        finding.with_effect(Effect::StopsSome)
    })
}

//! Explains the password rules of one user: where each comes from, where it holds, and which of two is stricter.

use super::UserRules;
use super::rule_texts::{self, RulesAudience};
use crate::connected_systems;
use crate::error::AppError;
use crate::locale::Texts;
use crate::ports::Ports;
use crate::users;
use crate::users::{DirectoryMatch, UserMatch};
use passquorum_domain::directory::{DomainPasswordAges, LoginName, RulesSource};
use passquorum_domain::policy::password_policy::{EffectiveRequirement, PasswordPolicy};
use passquorum_domain::types::time::Span;
use serde::{Deserialize, Serialize};

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "found", rename_all = "snake_case")]
pub enum RulesExplanation {
    #[serde(rename = "nobody")]
    NotFound,
    /// More than one user has this name.
    Several,
    One {
        dn: String,
        rules: Vec<ExplainedRule>,
        /// The policy in shadow mode that would take over.
        shadow: Option<String>,
        /// What the list cannot show, in whole sentences.
        remarks: Vec<String>,
    },
}

#[derive(Debug, Serialize, Deserialize)]
pub struct ExplainedRule {
    pub text: String,
    pub source: RuleSource,
    /// The source in words, with its name.
    pub from: String,
    /// Whether it holds on the domain controllers too, and not at the sites only.
    pub everywhere: bool,
    /// False if another rule is stricter, or says the same.
    pub decides: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RuleSource {
    Domain,
    Pso,
    PasswordPolicy,
    ManagementPolicy,
}

pub async fn explain(ports: &Ports, name: &LoginName) -> Result<RulesExplanation, AppError> {
    let config = ports.current_config().await?;
    let matches = match users::find(ports, &config, name).await? {
        UserMatch::One(matches) => matches,
        UserMatch::NotFound => return Ok(RulesExplanation::NotFound),
        UserMatch::Ambiguous => return Ok(RulesExplanation::Several),
    };
    let serving = users::serving(&config, &matches).await?;
    let DirectoryMatch { record, directory } = serving.map_or(&matches.first, |(_, matched)| matched);
    let (domain, ages) =
        tokio::try_join!(directory.password_rules(&record.user), directory.password_ages(&record.user))?;
    let serving_policy = serving.map(|(policy, _)| policy);
    let rules =
        UserRules::of(&config, serving_policy, &**directory, (**record).clone(), domain.clone()).await?;

    let mut remarks = Vec::new();
    let is_windows =
        config.connection(record.user.connection).is_none_or(|own| own.kind().is_windows_domain());
    let special = if is_windows { "PSO" } else { "directory's password policy" };
    let theirs = match &domain.source {
        RulesSource::Pso(pso) => (RuleSource::Pso, format!("the {special} {pso}")),
        RulesSource::Domain => (RuleSource::Domain, "the domain".to_owned()),
        RulesSource::Unreadable => {
            remarks.push("The server does not show its own rules to the access account. It checks them when a password is set.".to_owned());
            (RuleSource::Domain, "the domain".to_owned())
        }
        RulesSource::UnreadablePso(pso) => {
            remarks.push(format!(
                "The {special} {pso} replaces the domain's rules, but the access account may not read it."
            ));
            (RuleSource::Domain, "the domain".to_owned())
        }
    };
    let policy = &rules.enforced;
    let ours = match config.policy(policy.id) {
        Some(_) => (RuleSource::ManagementPolicy, format!("the management policy {}", policy.name)),
        None => (RuleSource::PasswordPolicy, format!("the password policy {}", policy.name)),
    };
    let mut controllers = config.general.passwords.controllers.iter();
    let is_sent = controllers.any(|domain| config.is_one_domain(domain.connection, record.user.connection));
    if !is_sent && !policy.rules.is_empty() {
        remarks.push(
            "The controllers of this domain do not get the realm's rules, so these apply at the sites only."
                .to_owned(),
        );
    }
    let rule = |(source, from): &(RuleSource, String), text, everywhere, decides| ExplainedRule {
        text,
        source: *source,
        from: from.clone(),
        everywhere,
        decides,
    };
    let texts = Texts::english();
    if let Some((serving, _)) = serving {
        for account in connected_systems::accounts(ports, &config, serving, &record.user).await {
            let none = PasswordPolicy::none();
            let lines = none
                .with_domain(account.rules())
                .into_iter()
                .map(|one| texts.say(&rule_texts::line(&one.requirement, RulesAudience::Operator)));
            let lines = lines.collect::<Vec<_>>().join("; ");
            remarks.extend(
                (!lines.is_empty())
                    .then(|| format!("The connected system {} adds: {lines}.", account.system.label)),
            );
        }
    }
    let in_force = |EffectiveRequirement { requirement, rule: own, decides }| {
        let text = texts.say(&rule_texts::line(&requirement, RulesAudience::Operator));
        match own {
            Some(own) => rule(&ours, text, is_sent && own.holds_everywhere(), decides),
            None => rule(&theirs, text, true, decides),
        }
    };
    let mut listed: Vec<_> = policy.with_domain(Some(&domain)).into_iter().map(in_force).collect();
    let own_most = policy.age().and_then(|age| age.days_for(Some(u32::MAX))).map(Span::days);
    let own_shortest = policy.age().and_then(|age| age.most_days).map(Span::days);
    let DomainPasswordAges { least, most, resets_obey_history } = ages;
    let ends_sooner = own_shortest.is_some_and(|own| most.is_none_or(|most| own < most));
    listed.extend(rule_texts::greatest_age(policy).map(|text| rule(&ours, text, true, ends_sooner)));
    let history = (domain.history > 0).then(|| {
        let except = match (resets_obey_history, least) {
            (false, _) => ", except on a reset",
            (true, Some(_)) => ", except on a reset to a temporary password or before the minimum age",
            (true, None) => ", except on a reset to a temporary password",
        };
        (format!("None of the last {} passwords{except}", domain.history), true)
    });
    let least = least.map(|least| (format!("Can be changed after {}", in_days(least)), true));
    let most = most.map(|most| {
        (format!("Must be changed after {}", in_days(most)), own_most.is_none_or(|own| most <= own))
    });
    listed.extend(
        [history, least, most]
            .into_iter()
            .flatten()
            .map(|(text, decides)| rule(&theirs, text, true, decides)),
    );
    let shadow = rules.shadow.as_ref().map(|shadow| shadow.name.clone());
    Ok(RulesExplanation::One { dn: record.dn.to_string(), rules: listed, shadow, remarks })
}

fn in_days(age: Span) -> String {
    match (age.0 / Span::days(1).0, age.0.is_multiple_of(Span::days(1).0)) {
        (1, true) => "1 day".to_owned(),
        (days, true) => format!("{days} days"),
        (_, false) => age.to_string(),
    }
}

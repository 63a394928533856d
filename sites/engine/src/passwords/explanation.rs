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
    let serving = users::find_serving_policy(&config, &matches).await?;
    let DirectoryMatch { record, directory } = serving.map_or(&matches.first, |(_, matched)| matched);
    let (domain, ages) =
        tokio::try_join!(directory.password_rules(&record.user), directory.password_ages(&record.user))?;
    let serving_policy = serving.map(|(policy, _)| policy);
    let rules =
        UserRules::for_user(ports, &config, serving_policy, &**directory, (**record).clone(), domain.clone())
            .await?;

    let mut remarks = Vec::new();
    let is_windows = config
        .connection(record.user.connection)
        .is_none_or(|connection| connection.kind().is_windows_domain());
    let pso_label = if is_windows { "PSO" } else { "directory's password policy" };
    let domain_source = match &domain.source {
        RulesSource::Pso(pso) => (RuleSource::Pso, format!("the {pso_label} {pso}")),
        RulesSource::Domain => (RuleSource::Domain, "the domain".to_owned()),
        RulesSource::Unreadable => {
            remarks.push("The server does not show its own rules to the service account. It checks them when a password is set.".to_owned());
            (RuleSource::Domain, "the domain".to_owned())
        }
        RulesSource::UnreadablePso(pso) => {
            remarks.push(format!(
                "The {pso_label} {pso} replaces the domain's rules, but the service account may not read it."
            ));
            (RuleSource::Domain, "the domain".to_owned())
        }
    };
    let policy = &rules.enforced;
    let policy_source = match config.policy(policy.id) {
        Some(_) => (RuleSource::ManagementPolicy, format!("the management policy {}", policy.name)),
        None => (RuleSource::PasswordPolicy, format!("the password policy {}", policy.name)),
    };
    let mut controllers = config.general.passwords.controllers.iter();
    let is_on_controllers =
        controllers.any(|domain| config.is_same_domain(domain.connection, record.user.connection));
    if !is_on_controllers && !policy.rules.is_empty() {
        remarks.push(
            "The domain controllers do not get passquorum's password rules, so those rules apply only to passwords set through passquorum."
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
        for account in connected_systems::find_accounts(ports, &config, serving, &record.user).await {
            let empty_policy = PasswordPolicy::empty();
            let lines = empty_policy.effective_requirements(account.rules()).into_iter().map(|effective| {
                texts.format(&rule_texts::describe_requirement(
                    &effective.requirement,
                    RulesAudience::Operator,
                ))
            });
            let lines = lines.collect::<Vec<_>>().join("; ");
            remarks.extend(
                (!lines.is_empty())
                    .then(|| format!("The connected system {} adds: {lines}.", account.system.label)),
            );
        }
    }
    let explain_requirement = |EffectiveRequirement { requirement, rule: policy_rule, is_strictest }| {
        let text = texts.format(&rule_texts::describe_requirement(&requirement, RulesAudience::Operator));
        match policy_rule {
            Some(policy_rule) => rule(
                &policy_source,
                text,
                is_on_controllers && policy_rule.applies_on_controllers(),
                is_strictest,
            ),
            None => rule(&domain_source, text, true, is_strictest),
        }
    };
    let mut explained: Vec<_> =
        policy.effective_requirements(Some(&domain)).into_iter().map(explain_requirement).collect();
    let policy_upper_age = policy.age_rule().and_then(|age| age.max_days_for(Some(u32::MAX))).map(Span::days);
    let policy_base_age = policy.age_rule().and_then(|age| age.max_days).map(Span::days);
    let DomainPasswordAges { min_age, max_age, resets_obey_history } = ages;
    let ends_sooner =
        policy_base_age.is_some_and(|policy_age| max_age.is_none_or(|max_age| policy_age < max_age));
    explained.extend(
        rule_texts::describe_max_age(policy).map(|text| rule(&policy_source, text, true, ends_sooner)),
    );
    let history = (domain.history > 0).then(|| {
        let except = match (resets_obey_history, min_age) {
            (false, _) => ", except on a reset",
            (true, Some(_)) => ", except on a reset to a temporary password or before the minimum age",
            (true, None) => ", except on a reset to a temporary password",
        };
        (format!("None of the last {} passwords{except}", domain.history), true)
    });
    let min_age = min_age.map(|min_age| (format!("Can be changed after {}", format_days(min_age)), true));
    let max_age = max_age.map(|max_age| {
        (
            format!("Must be changed after {}", format_days(max_age)),
            policy_upper_age.is_none_or(|policy_age| max_age <= policy_age),
        )
    });
    explained.extend(
        [history, min_age, max_age]
            .into_iter()
            .flatten()
            .map(|(text, decides)| rule(&domain_source, text, true, decides)),
    );
    let shadow = rules.shadow.as_ref().map(|shadow| shadow.name.clone());
    Ok(RulesExplanation::One { dn: record.dn.to_string(), rules: explained, shadow, remarks })
}

fn format_days(age: Span) -> String {
    match (age.0 / Span::days(1).0, age.0.is_multiple_of(Span::days(1).0)) {
        (1, true) => "1 day".to_owned(),
        (days, true) => format!("{days} days"),
        (_, false) => age.to_string(),
    }
}

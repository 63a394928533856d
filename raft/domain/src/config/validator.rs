//! Validates each part of a configuration. Each problem names its field. The messages are a replicated format.

use super::connection::{DNS_SCHEME, is_of_own_domain};
use super::{
    ConfigObjectKind, ConfigValidator, DirectoryEndpoint, DomainConnection, InvalidField, LdapsSettings,
    LimitUnit, ValidationError, between,
};
use crate::authentication::lockout::LockoutSettings;
use crate::authentication::passcode::Passcode;
use crate::directory::{CLIENT_CONTROLLER, DistinguishedName, START_TLS_SCHEME};
use crate::policy::ManagementPolicy;
use crate::policy::helpdesk::{CallerCheck, CallerVerification, HelpdeskWorkflow};
use crate::policy::password_rules::{LegacyDictionaryRule, PasswordRule};
use crate::policy::qa::{QaPolicy, QuestionKind};
use crate::policy::scope::UserScope;
use crate::policy::workflow::{Activity, QuestionAuthentication, QuestionSelection, WorkflowKind};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::ConnectionId;
use crate::types::time::Span;
use crate::types::translations::Translations;
use passquorum_rules::words::WordLists;
use std::collections::BTreeSet;

/// Every change is pushed to up to a dozen controllers per site.
const MAX_PUSH_SITES: usize = 16;

impl ConfigValidator {
    pub(super) fn add(&mut self, field: String, fault: ValidationError) {
        self.problems.push(InvalidField { field, fault });
    }

    pub(super) fn text(&mut self, field: &str, text: &str, lengths: std::ops::RangeInclusive<usize>) {
        if !lengths.contains(&text.trim().chars().count()) || text.chars().any(char::is_control) {
            let least = *lengths.start();
            let most = *lengths.end();
            self.add(field.to_owned(), ValidationError::Line { least, most });
        }
    }

    pub(super) fn languages<T>(&mut self, field: &str, texts: &Translations<T>) {
        if texts.0.len() > Translations::MAX_LANGUAGES {
            self.add(field.to_owned(), ValidationError::OverLimit { most: 50, of: LimitUnit::Languages });
        }
    }

    /// The same as [`ConfigValidator::text`] for a text in other languages.
    pub(super) fn translations(
        &mut self,
        field: &str,
        texts: &Translations,
        lengths: std::ops::RangeInclusive<usize>,
    ) {
        self.languages(field, texts);
        for (language, text) in &texts.0 {
            self.text(&format!("{field}.{language}"), text, lengths.clone());
        }
    }

    pub(super) fn span(&mut self, field: &str, span: Span, min: Span, max: Span) {
        if !(min..=max).contains(&span) {
            self.add(field.to_owned(), between(min.0 / 1000, max.0 / 1000, LimitUnit::Seconds));
        }
    }

    pub(super) fn at_most_100(&mut self, field: &str, count: usize) {
        if count > 100 {
            self.add(field.to_owned(), ValidationError::OverLimit { most: 100, of: LimitUnit::Entries });
        }
    }

    pub(super) fn lockout(&mut self, field: &str, settings: &LockoutSettings) {
        if !(1..=1000).contains(&settings.threshold) {
            self.add(format!("{field}.threshold"), between(1, 1000, LimitUnit::Attempts));
        }
        self.span(&format!("{field}.duration"), settings.duration, Span::seconds(1), Span::hours(24 * 30));
        self.span(
            &format!("{field}.reset_after"),
            settings.reset_after,
            Span::seconds(1),
            Span::hours(24 * 30),
        );
    }

    pub(super) fn max_failures(&mut self, field: &str, max: Option<u32>) {
        if max.is_some_and(|max| !(10..=1000).contains(&max)) {
            self.add(field.to_owned(), between(10, 1000, LimitUnit::Attempts));
        }
    }

    pub(super) fn connection_id(&mut self, field: String, id: ConnectionId) {
        match self.known.get(&id) {
            None => self.add(field, ValidationError::UnknownConnection),
            Some(false) => self.add(field, ValidationError::ConnectionWithoutUsers),
            Some(true) => {}
        }
    }

    pub(super) fn connection(&mut self, at: &str, connection: &DomainConnection) {
        self.text(&format!("{at}.alias"), &connection.alias, 1..=100);
        self.attribute(&format!("{at}.profile_attribute"), &connection.profile_attribute);
        if let Some(former) = &connection.former_profile_attribute {
            let at = format!("{at}.former_profile_attribute");
            self.attribute(&at, former);
            if former.eq_ignore_ascii_case(&connection.profile_attribute) {
                self.add(at, ValidationError::FormerAttribute);
            }
        }
        let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint else { return };
        self.servers(at, ldaps);
        self.push_sites(&format!("{at}.push_sites"), ldaps);
        self.text(&format!("{at}.bind_name"), &ldaps.bind_name, 1..=512);
        if !ldaps.authorities.contains("-----BEGIN CERTIFICATE-----") {
            self.add(format!("{at}.authorities"), ValidationError::NoAuthority);
        }
    }

    fn servers(&mut self, at: &str, ldaps: &LdapsSettings) {
        if ldaps.servers.is_empty() {
            self.add(format!("{at}.servers"), ValidationError::NoController);
        } else if ldaps.servers.iter().all(|server| server == CLIENT_CONTROLLER) {
            self.add(format!("{at}.servers"), ValidationError::OnlyClientController);
        }
        for (index, server) in ldaps.servers.iter().enumerate() {
            let at = format!("{at}.servers[{index}]");
            if is_of_own_domain(server) {
                if ldaps.base.dns_domain().is_none() {
                    self.add(at, ValidationError::BaseWithoutDomain);
                }
                continue;
            }
            let starts_tls = self.level >= FeatureLevel::EIGHTH && server.starts_with(START_TLS_SCHEME);
            let is_named = starts_tls || server.starts_with("ldaps://") || server.starts_with(DNS_SCHEME);
            if !is_named || server.len() > 300 {
                self.add(at, ValidationError::ControllerAddress);
            }
        }
    }

    fn push_sites(&mut self, at: &str, ldaps: &LdapsSettings) {
        let sites = &ldaps.push_sites;
        if !sites.is_empty() && ldaps.base.dns_domain().is_none() {
            self.add(at.to_owned(), ValidationError::PushWithoutDomain);
        }
        if sites.len() > MAX_PUSH_SITES {
            self.add(at.to_owned(), ValidationError::TooManySites);
        }
        for (index, site) in sites.iter().enumerate() {
            let mut before = sites.iter().take(index);
            if before.any(|other| other.as_str().eq_ignore_ascii_case(site.as_str())) {
                self.add(format!("{at}[{index}]"), ValidationError::RepeatedSite);
            }
        }
    }

    pub(super) fn attribute(&mut self, at: &str, attribute: &str) {
        let is_name = attribute.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
            && attribute.chars().next().is_some_and(|c| c.is_ascii_alphabetic());
        if !is_name || attribute.len() > 64 {
            self.add(at.to_owned(), ValidationError::AttributeName);
        }
    }

    pub(super) fn policy(&mut self, at: &str, policy: &ManagementPolicy) {
        self.text(&format!("{at}.name"), &policy.name, 1..=100);
        for (index, scope) in policy.scope.iter().enumerate() {
            self.scope(&format!("{at}.scope[{index}]"), scope);
        }
        self.lockout(&format!("{at}.lockout"), &policy.lockout);
        self.max_failures(&format!("{at}.safeguards.max_failures"), policy.safeguards.max_failures);
        self.qa(&format!("{at}.qa"), &policy.qa);
        self.rules(&format!("{at}.password_rules"), &policy.password_rules);
        self.helpdesk(&format!("{at}.helpdesk"), policy);
        self.method_list(at, policy);
        self.enforcement(&format!("{at}.enforcement"), &policy.enforcement);
        let mut kinds = BTreeSet::new();
        let mut ids = BTreeSet::new();
        for (index, workflow) in policy.workflows.iter().enumerate() {
            let at = format!("{at}.workflows[{index}]");
            self.text(&format!("{at}.name"), &workflow.name, 1..=100);
            self.translations(&format!("{at}.names"), &workflow.names, 1..=100);
            self.text(&format!("{at}.description"), &workflow.description, 0..=500);
            self.translations(&format!("{at}.descriptions"), &workflow.descriptions, 0..=500);
            for problem in workflow.problems() {
                self.add(format!("{at}.activities"), ValidationError::Workflow(problem));
            }
            for (index, activity) in workflow.activities.iter().enumerate() {
                let at = format!("{at}.activities[{index}]");
                if let Some(settings) = activity.asked_questions() {
                    self.asked_questions(&at, settings, &policy.qa);
                }
                if let Activity::Custom(settings) = activity {
                    self.custom_activity(&at, settings);
                }
                if let Activity::AuthenticationMethods(methods) = activity {
                    let groups = methods.privileged.as_ref().map_or(&[][..], |privileged| &privileged.groups);
                    self.groups(&format!("{at}.privileged.groups"), groups);
                }
                if workflow.enabled {
                    self.factors_of(&at, activity);
                }
                if workflow.enabled && activity.traits().needs_mail && !self.sends_mail {
                    self.add(at, ValidationError::NoMailServer);
                }
            }
            if workflow.kind != WorkflowKind::Custom && !kinds.insert(workflow.kind) {
                self.add(format!("{at}.kind"), ValidationError::RepeatedWorkflow);
            }
            if !ids.insert(workflow.id) {
                self.add(format!("{at}.id"), ValidationError::RepeatedId(ConfigObjectKind::Workflow));
            }
        }
    }

    pub(super) fn scope(&mut self, at: &str, scope: &UserScope) {
        self.connection_id(format!("{at}.connection"), scope.connection);
        self.names(&format!("{at}.allowed_groups"), &scope.allowed_groups);
        self.names(&format!("{at}.allowed_ous"), &scope.allowed_ous);
        self.names(&format!("{at}.denied_groups"), &scope.denied_groups);
        self.names(&format!("{at}.denied_ous"), &scope.denied_ous);
    }

    /// Refuses DNs with an unclosed quote. They match no object, so a denial would admit the users it should exclude.
    pub(super) fn names(&mut self, at: &str, names: &[DistinguishedName]) {
        for (index, name) in names.iter().enumerate() {
            if name.has_open_quote() {
                self.add(format!("{at}[{index}]"), ValidationError::OpenQuote);
            }
        }
    }

    fn helpdesk(&mut self, at: &str, policy: &ManagementPolicy) {
        let ManagementPolicy { helpdesk, qa, .. } = policy;
        self.groups(&format!("{at}.groups"), &helpdesk.groups);
        self.groups(&format!("{at}.denied"), &helpdesk.denied);
        if helpdesk
            .passcode_hours
            .is_some_and(|hours| hours == 0 || Span::hours(hours.into()) > Passcode::MAX_LIFETIME)
        {
            self.add(format!("{at}.passcode_hours"), ValidationError::PasscodeHours);
        }
        self.caller_factors(&format!("{at}.caller_factors"), &helpdesk.caller_factors);
        self.helpdesk_workflows(&format!("{at}.workflows"), &helpdesk.workflows);
        let Some(CallerVerification { questions, valid_for, from, how }) = helpdesk.verification else {
            return;
        };
        let there = qa.questions.iter().filter(|question| from.include(question.kind)).count();
        let has_other_way = helpdesk.another_way || policy.caller_factors().next().is_some();
        if (questions == 0 && !has_other_way) || questions as usize > there {
            self.add(
                format!("{at}.verification.questions"),
                ValidationError::CallerQuestions { there, of: from },
            );
        }
        if how.needs_kept_answers() && from.include(QuestionKind::Mandatory) && !qa.keep_mandatory_answers {
            self.add(format!("{at}.verification.how"), ValidationError::AnswersNotKept);
        }
        if let CallerCheck::Characters(count) = how
            && !(1..=CallerCheck::MAX_CHARACTERS).contains(&count)
        {
            let most = CallerCheck::MAX_CHARACTERS.into();
            self.add(format!("{at}.verification.how"), between(1, most, LimitUnit::Characters));
        }
        let least = CallerVerification::MIN_VALIDITY;
        let most = CallerVerification::MAX_VALIDITY;
        self.span(&format!("{at}.verification.valid_for"), valid_for, least, most);
    }

    fn helpdesk_workflows(&mut self, at: &str, workflows: &[HelpdeskWorkflow]) {
        if workflows.len() > HelpdeskWorkflow::MAX_PER_POLICY {
            self.add(at.to_owned(), ValidationError::OverLimit { most: 20, of: LimitUnit::Workflows });
        }
        let mut ids = BTreeSet::new();
        for (index, workflow) in workflows.iter().enumerate() {
            let at = format!("{at}[{index}]");
            self.text(&format!("{at}.name"), &workflow.name, 1..=100);
            self.translations(&format!("{at}.names"), &workflow.names, 1..=100);
            self.text(&format!("{at}.description"), &workflow.description, 0..=500);
            self.translations(&format!("{at}.descriptions"), &workflow.descriptions, 0..=500);
            if let Some(first) = &workflow.first {
                let at = format!("{at}.first");
                if let Some(problem) = first.problem() {
                    self.add(format!("{at}{}", problem.field()), ValidationError::CustomActivity(problem));
                }
                self.custom_activity(&at, first);
            }
            if !ids.insert(workflow.id) {
                self.add(format!("{at}.id"), ValidationError::RepeatedId(ConfigObjectKind::Workflow));
            }
        }
    }

    /// Questions that an activity names must be in the policy's list.
    fn asked_questions(&mut self, at: &str, settings: &QuestionAuthentication, qa: &QaPolicy) {
        if let QuestionSelection::These(list) = &settings.ask {
            if list.iter().any(|id| qa.listed(*id).is_none()) {
                self.add(format!("{at}.ask"), ValidationError::QuestionNotListed);
            }
            let is_for_helpdesk =
                |id| qa.listed(id).is_some_and(|listed| listed.kind == QuestionKind::Helpdesk);
            if list.iter().any(|id| is_for_helpdesk(*id)) {
                self.add(format!("{at}.ask"), ValidationError::QuestionForHelpdesk);
            }
            if list.iter().collect::<BTreeSet<_>>().len() < list.len() {
                self.add(format!("{at}.ask"), ValidationError::RepeatedQuestion);
            }
        }
        let registered = settings.from.iter().map(|sort| qa.registered(*sort));
        if !settings.from.is_empty() && registered.sum::<usize>() == 0 {
            self.add(format!("{at}.from"), ValidationError::QuestionsNeverRegistered);
        }
    }

    pub(super) fn qa(&mut self, at: &str, qa: &QaPolicy) {
        if qa.questions.len() > 500 {
            self.add(
                format!("{at}.questions"),
                ValidationError::OverLimit { most: 500, of: LimitUnit::Questions },
            );
        }
        let mut ids = BTreeSet::new();
        for (index, question) in qa.questions.iter().enumerate() {
            self.text(&format!("{at}.questions[{index}].text"), &question.text, 1..=300);
            self.translations(&format!("{at}.questions[{index}].texts"), &question.texts, 1..=300);
            if !ids.insert(question.id) {
                self.add(format!("{at}.questions[{index}].id"), ValidationError::RepeatedQuestionId);
            }
        }
        if qa.optional_to_register as usize > qa.of_kind(QuestionKind::Optional).count() {
            self.add(format!("{at}.optional_to_register"), ValidationError::TooFewOptional);
        }
        if qa.user_defined_to_register > 20 {
            self.add(format!("{at}.user_defined_to_register"), ValidationError::TooHigh(20));
        }
        if qa.answers_to_register() == 0 {
            self.add(format!("{at}.questions"), ValidationError::NoQuestion);
        }
        if !(1..=100).contains(&qa.min_answer_length) {
            self.add(format!("{at}.min_answer_length"), between(1, 100, LimitUnit::Characters));
        }
        if !(1..=200).contains(&qa.min_question_length) {
            self.add(format!("{at}.min_question_length"), between(1, 200, LimitUnit::Characters));
        }
    }

    pub(super) fn rules(&mut self, at: &str, rules: &[PasswordRule]) {
        for (index, rule) in rules.iter().enumerate() {
            let at = format!("{at}[{index}]");
            match rule {
                PasswordRule::Dictionary(rule) => self.dictionary(&format!("{at}.words"), rule),
                PasswordRule::Properties(rule) => {
                    if rule.properties.is_empty() {
                        self.add(format!("{at}.properties"), ValidationError::NoProperty);
                    }
                    if !(1..=50).contains(&rule.shortest) {
                        self.add(format!("{at}.shortest"), between(1, 50, LimitUnit::Characters));
                    }
                }
                rule => self.password_rule(&at, &rule.into(), &WordLists::new()),
            }
        }
    }

    fn dictionary(&mut self, at: &str, rule: &LegacyDictionaryRule) {
        if rule.words.is_empty() || rule.words.len() > LegacyDictionaryRule::MAX_WORDS {
            self.add(at.to_owned(), ValidationError::Words);
        }
        for (index, word) in rule.words.iter().enumerate() {
            self.text(&format!("{at}[{index}]"), word, 3..=50);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scopes_name_with_an_open_quote_is_refused() {
        let connection = ConnectionId(uuid::Uuid::nil());
        let dns = |texts: &[&str]| {
            texts.iter().map(|text| DistinguishedName::parse(text).unwrap()).collect::<Vec<_>>()
        };
        let scope = UserScope {
            connection,
            allowed_groups: dns(&["CN=\"Staff,DC=x"]),
            allowed_ous: dns(&["OU=\"People, all\",DC=x", "OU=People\",DC=x"]),
            denied_groups: dns(&["CN=\"Protected,DC=x"]),
            denied_ous: dns(&["OU=5\\\" tools,DC=x", "OU=\"Admins,DC=x"]),
        };
        let mut check = ConfigValidator {
            level: FeatureLevel::CURRENT,
            known: [(connection, true)].into(),
            sends_mail: false,
            factors: Box::default(),
            problems: Vec::new(),
        };
        check.scope("scope[0]", &scope);
        let fields: Vec<_> = check.problems.into_iter().map(|problem| problem.field).collect();
        let expected = ["allowed_groups[0]", "allowed_ous[1]", "denied_groups[0]", "denied_ous[1]"];
        assert_eq!(fields, expected.map(|field| format!("scope[0].{field}")));
    }
}

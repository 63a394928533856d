//! Validates each part of a configuration. Each problem names its field. The messages are a replicated format.

use super::connection::{DNS_SCHEME, is_controller_keyword};
use super::{
    ConfigObjectKind, ConfigValidator, DirectoryEndpoint, DomainConnection, InvalidField, LdapsSettings,
    LimitUnit, ValidationError, ValidationRules, range_error,
};
use crate::authentication::lockout::LockoutSettings;
use crate::authentication::passcode::Passcode;
use crate::directory::{CLIENT_CONTROLLER, DistinguishedName, START_TLS_SCHEME};
use crate::policy::ManagementPolicy;
use crate::policy::helpdesk::{CallerCheck, CallerVerification, HelpdeskWorkflow};
use crate::policy::qa::{QaPolicy, QuestionKind};
use crate::policy::scope::UserScope;
use crate::policy::workflow::{Activity, QuestionAuthentication, QuestionSelection, WorkflowKind};
use crate::types::ids::ConnectionId;
use crate::types::time::Span;
use crate::types::translations::Translations;
use passquorum_rules::words::WordLists;
use std::collections::BTreeSet;

/// Every change is pushed to up to a dozen controllers per site.
const MAX_PUSH_SITES: usize = 16;

impl ConfigValidator {
    pub(super) fn add_error(&mut self, field: String, error: ValidationError) {
        self.problems.push(InvalidField { field, error });
    }

    pub(super) fn check_text(&mut self, field: &str, text: &str, lengths: std::ops::RangeInclusive<usize>) {
        if !lengths.contains(&text.trim().chars().count()) || text.chars().any(char::is_control) {
            let min = *lengths.start();
            let max = *lengths.end();
            self.add_error(field.to_owned(), ValidationError::Line { min, max });
        }
    }

    pub(super) fn check_language_count<T>(&mut self, field: &str, texts: &Translations<T>) {
        if texts.0.len() > Translations::MAX_LANGUAGES {
            self.add_error(
                field.to_owned(),
                ValidationError::OverLimit { max: 50, unit: LimitUnit::Languages },
            );
        }
    }

    /// The same as [`ConfigValidator::check_text`] for a text in other languages.
    pub(super) fn check_translations(
        &mut self,
        field: &str,
        texts: &Translations,
        lengths: std::ops::RangeInclusive<usize>,
    ) {
        self.check_language_count(field, texts);
        for (language, text) in &texts.0 {
            self.check_text(&format!("{field}.{language}"), text, lengths.clone());
        }
    }

    pub(super) fn check_span(&mut self, field: &str, span: Span, min: Span, max: Span) {
        if !(min..=max).contains(&span) {
            self.add_error(field.to_owned(), range_error(min.0 / 1000, max.0 / 1000, LimitUnit::Seconds));
        }
    }

    pub(super) fn check_list_len(&mut self, field: &str, count: usize) {
        if count > 100 {
            self.add_error(
                field.to_owned(),
                ValidationError::OverLimit { max: 100, unit: LimitUnit::Entries },
            );
        }
    }

    pub(super) fn check_lockout(&mut self, field: &str, settings: &LockoutSettings) {
        if !(1..=1000).contains(&settings.threshold) {
            self.add_error(format!("{field}.threshold"), range_error(1, 1000, LimitUnit::Attempts));
        }
        self.check_span(
            &format!("{field}.duration"),
            settings.duration,
            Span::seconds(1),
            Span::hours(24 * 30),
        );
        self.check_span(
            &format!("{field}.reset_after"),
            settings.reset_after,
            Span::seconds(1),
            Span::hours(24 * 30),
        );
    }

    pub(super) fn check_max_failures(&mut self, field: &str, max: Option<u32>) {
        if max.is_some_and(|max| !(10..=1000).contains(&max)) {
            self.add_error(field.to_owned(), range_error(10, 1000, LimitUnit::Attempts));
        }
    }

    pub(super) fn check_connection_id(&mut self, field: String, id: ConnectionId) {
        match self.connections.get(&id) {
            None => self.add_error(field, ValidationError::UnknownConnection),
            Some(false) => self.add_error(field, ValidationError::ConnectionWithoutUsers),
            Some(true) => {}
        }
    }

    pub(super) fn check_connection(&mut self, path: &str, connection: &DomainConnection) {
        self.check_text(&format!("{path}.alias"), &connection.alias, 1..=100);
        self.check_attribute(&format!("{path}.profile_attribute"), &connection.profile_attribute);
        if let Some(former) = &connection.former_profile_attribute {
            let path = format!("{path}.former_profile_attribute");
            self.check_attribute(&path, former);
            if former.eq_ignore_ascii_case(&connection.profile_attribute) {
                self.add_error(path, ValidationError::FormerAttribute);
            }
        }
        let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint else { return };
        self.check_servers(path, ldaps);
        self.check_push_sites(&format!("{path}.push_sites"), ldaps);
        self.check_text(&format!("{path}.bind_name"), &ldaps.bind_name, 1..=512);
        if !ldaps.authorities.contains("-----BEGIN CERTIFICATE-----") {
            self.add_error(format!("{path}.authorities"), ValidationError::NoAuthority);
        }
    }

    fn check_servers(&mut self, path: &str, ldaps: &LdapsSettings) {
        if ldaps.servers.is_empty() {
            self.add_error(format!("{path}.servers"), ValidationError::NoController);
        } else if ldaps.servers.iter().all(|server| server == CLIENT_CONTROLLER) {
            self.add_error(format!("{path}.servers"), ValidationError::OnlyClientController);
        }
        for (index, server) in ldaps.servers.iter().enumerate() {
            let path = format!("{path}.servers[{index}]");
            if is_controller_keyword(server) {
                if ldaps.base.dns_domain().is_none() {
                    self.add_error(path, ValidationError::BaseWithoutDomain);
                }
                continue;
            }
            let starts_tls = self.rules == ValidationRules::Current && server.starts_with(START_TLS_SCHEME);
            let has_known_scheme =
                starts_tls || server.starts_with("ldaps://") || server.starts_with(DNS_SCHEME);
            if !has_known_scheme || server.len() > 300 {
                self.add_error(path, ValidationError::ControllerAddress);
            }
        }
    }

    fn check_push_sites(&mut self, path: &str, ldaps: &LdapsSettings) {
        let sites = &ldaps.push_sites;
        if !sites.is_empty() && ldaps.base.dns_domain().is_none() {
            self.add_error(path.to_owned(), ValidationError::PushWithoutDomain);
        }
        if sites.len() > MAX_PUSH_SITES {
            self.add_error(path.to_owned(), ValidationError::TooManySites);
        }
        for (index, site) in sites.iter().enumerate() {
            let mut before = sites.iter().take(index);
            if before.any(|other| other.as_str().eq_ignore_ascii_case(site.as_str())) {
                self.add_error(format!("{path}[{index}]"), ValidationError::RepeatedSite);
            }
        }
    }

    pub(super) fn check_attribute(&mut self, path: &str, attribute: &str) {
        let is_name = attribute.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
            && attribute.chars().next().is_some_and(|c| c.is_ascii_alphabetic());
        if !is_name || attribute.len() > 64 {
            self.add_error(path.to_owned(), ValidationError::AttributeName);
        }
    }

    pub(super) fn check_policy(&mut self, path: &str, policy: &ManagementPolicy, lists: &WordLists) {
        self.check_text(&format!("{path}.name"), &policy.name, 1..=100);
        for (index, scope) in policy.scope.iter().enumerate() {
            self.check_scope(&format!("{path}.scope[{index}]"), scope);
        }
        self.check_lockout(&format!("{path}.lockout"), &policy.lockout);
        self.check_max_failures(&format!("{path}.safeguards.max_failures"), policy.safeguards.max_failures);
        if policy.safeguards.registration_days.is_some_and(|days| !(1..=365).contains(&days)) {
            self.add_error(
                format!("{path}.safeguards.registration_days"),
                range_error(1, 365, LimitUnit::Days),
            );
        }
        self.check_qa_policy(&format!("{path}.qa"), &policy.qa);
        self.check_own_rules(&format!("{path}.password_rules"), &policy.password_rules, lists);
        self.check_helpdesk(&format!("{path}.helpdesk"), policy);
        self.check_method_list(path, policy);
        self.check_enforcement(&format!("{path}.enforcement"), &policy.enforcement);
        let mut kinds = BTreeSet::new();
        let mut ids = BTreeSet::new();
        for (index, workflow) in policy.workflows.iter().enumerate() {
            let path = format!("{path}.workflows[{index}]");
            self.check_text(&format!("{path}.name"), &workflow.name, 1..=100);
            self.check_translations(&format!("{path}.names"), &workflow.names, 1..=100);
            self.check_text(&format!("{path}.description"), &workflow.description, 0..=500);
            self.check_translations(&format!("{path}.descriptions"), &workflow.descriptions, 0..=500);
            for problem in workflow.problems() {
                self.add_error(format!("{path}.activities"), ValidationError::Workflow(problem));
            }
            for (index, activity) in workflow.activities.iter().enumerate() {
                let path = format!("{path}.activities[{index}]");
                if let Some(settings) = activity.question_settings() {
                    self.check_question_settings(&path, settings, &policy.qa);
                }
                if let Activity::Custom(settings) = activity {
                    self.check_custom_activity(&path, settings);
                }
                if let Activity::AuthenticationMethods(methods) = activity {
                    let groups = methods.privileged.as_ref().map_or(&[][..], |privileged| &privileged.groups);
                    self.check_groups(&format!("{path}.privileged.groups"), groups);
                }
                if workflow.enabled {
                    self.check_activity_factors(&path, activity);
                }
                if workflow.enabled && activity.traits().needs_email && !self.sends_email {
                    self.add_error(path, ValidationError::NoMailServer);
                }
            }
            if workflow.kind != WorkflowKind::Custom && !kinds.insert(workflow.kind) {
                self.add_error(format!("{path}.kind"), ValidationError::RepeatedWorkflow);
            }
            if !ids.insert(workflow.id) {
                self.add_error(format!("{path}.id"), ValidationError::RepeatedId(ConfigObjectKind::Workflow));
            }
        }
    }

    pub(super) fn check_scope(&mut self, path: &str, scope: &UserScope) {
        self.check_connection_id(format!("{path}.connection"), scope.connection);
        self.check_dn_quotes(&format!("{path}.allowed_groups"), &scope.allowed_groups);
        self.check_dn_quotes(&format!("{path}.allowed_ous"), &scope.allowed_ous);
        self.check_dn_quotes(&format!("{path}.denied_groups"), &scope.denied_groups);
        self.check_dn_quotes(&format!("{path}.denied_ous"), &scope.denied_ous);
    }

    /// Refuses DNs with an unclosed quote. They match no object, so a denial would admit the users it should exclude.
    pub(super) fn check_dn_quotes(&mut self, path: &str, names: &[DistinguishedName]) {
        for (index, name) in names.iter().enumerate() {
            if name.has_open_quote() {
                self.add_error(format!("{path}[{index}]"), ValidationError::OpenQuote);
            }
        }
    }

    fn check_helpdesk(&mut self, path: &str, policy: &ManagementPolicy) {
        let ManagementPolicy { helpdesk, qa, .. } = policy;
        self.check_groups(&format!("{path}.groups"), &helpdesk.groups);
        self.check_groups(&format!("{path}.denied"), &helpdesk.denied);
        if helpdesk
            .passcode_hours
            .is_some_and(|hours| hours == 0 || Span::hours(hours.into()) > Passcode::MAX_LIFETIME)
        {
            self.add_error(format!("{path}.passcode_hours"), ValidationError::PasscodeHours);
        }
        self.check_caller_factors(&format!("{path}.caller_factors"), &helpdesk.caller_factors);
        self.check_helpdesk_workflows(&format!("{path}.workflows"), &helpdesk.workflows);
        let Some(CallerVerification { questions, valid_for, from, check }) = helpdesk.verification else {
            return;
        };
        let available = qa.questions.iter().filter(|question| from.includes(question.kind)).count();
        let has_other_way = helpdesk.another_way || policy.caller_factors().next().is_some();
        if (questions == 0 && !has_other_way) || questions as usize > available {
            self.add_error(
                format!("{path}.verification.questions"),
                ValidationError::CallerQuestions { available, kind: from },
            );
        }
        if check.needs_stored_answers()
            && from.includes(QuestionKind::Mandatory)
            && !qa.keep_mandatory_answers
        {
            self.add_error(format!("{path}.verification.how"), ValidationError::AnswersNotKept);
        }
        if let CallerCheck::Characters(count) = check
            && !(1..=CallerCheck::MAX_CHARACTERS).contains(&count)
        {
            let max = CallerCheck::MAX_CHARACTERS.into();
            self.add_error(format!("{path}.verification.how"), range_error(1, max, LimitUnit::Characters));
        }
        let min = CallerVerification::MIN_VALIDITY;
        let max = CallerVerification::MAX_VALIDITY;
        self.check_span(&format!("{path}.verification.valid_for"), valid_for, min, max);
    }

    fn check_helpdesk_workflows(&mut self, path: &str, workflows: &[HelpdeskWorkflow]) {
        if workflows.len() > HelpdeskWorkflow::MAX_PER_POLICY {
            self.add_error(
                path.to_owned(),
                ValidationError::OverLimit { max: 20, unit: LimitUnit::Workflows },
            );
        }
        let mut ids = BTreeSet::new();
        for (index, workflow) in workflows.iter().enumerate() {
            let path = format!("{path}[{index}]");
            self.check_text(&format!("{path}.name"), &workflow.name, 1..=100);
            self.check_translations(&format!("{path}.names"), &workflow.names, 1..=100);
            self.check_text(&format!("{path}.description"), &workflow.description, 0..=500);
            self.check_translations(&format!("{path}.descriptions"), &workflow.descriptions, 0..=500);
            if let Some(first) = &workflow.first {
                let path = format!("{path}.first");
                if let Some(problem) = first.config_error() {
                    self.add_error(
                        format!("{path}{}", problem.field_path()),
                        ValidationError::CustomActivity(problem),
                    );
                }
                self.check_custom_activity(&path, first);
            }
            if !ids.insert(workflow.id) {
                self.add_error(format!("{path}.id"), ValidationError::RepeatedId(ConfigObjectKind::Workflow));
            }
        }
    }

    /// Questions that an activity names must be in the policy's list.
    fn check_question_settings(&mut self, path: &str, settings: &QuestionAuthentication, qa: &QaPolicy) {
        if let QuestionSelection::These(list) = &settings.selection {
            if list.iter().any(|id| qa.question(*id).is_none()) {
                self.add_error(format!("{path}.ask"), ValidationError::QuestionNotListed);
            }
            let is_for_helpdesk =
                |id| qa.question(id).is_some_and(|listed| listed.kind == QuestionKind::Helpdesk);
            if list.iter().any(|id| is_for_helpdesk(*id)) {
                self.add_error(format!("{path}.ask"), ValidationError::QuestionForHelpdesk);
            }
            if list.iter().collect::<BTreeSet<_>>().len() < list.len() {
                self.add_error(format!("{path}.ask"), ValidationError::RepeatedQuestion);
            }
        }
        let registered = settings.from.iter().map(|category| qa.required_count(*category));
        if !settings.from.is_empty() && registered.sum::<usize>() == 0 {
            self.add_error(format!("{path}.from"), ValidationError::QuestionsNeverRegistered);
        }
    }

    pub(super) fn check_qa_policy(&mut self, path: &str, qa: &QaPolicy) {
        if qa.questions.len() > 500 {
            self.add_error(
                format!("{path}.questions"),
                ValidationError::OverLimit { max: 500, unit: LimitUnit::Questions },
            );
        }
        let mut ids = BTreeSet::new();
        for (index, question) in qa.questions.iter().enumerate() {
            self.check_text(&format!("{path}.questions[{index}].text"), &question.text, 1..=300);
            self.check_translations(&format!("{path}.questions[{index}].texts"), &question.texts, 1..=300);
            if !ids.insert(question.id) {
                self.add_error(format!("{path}.questions[{index}].id"), ValidationError::RepeatedQuestionId);
            }
        }
        if qa.optional_to_register as usize > qa.questions_of_kind(QuestionKind::Optional).count() {
            self.add_error(format!("{path}.optional_to_register"), ValidationError::TooFewOptional);
        }
        if qa.user_defined_to_register > 20 {
            self.add_error(format!("{path}.user_defined_to_register"), ValidationError::TooHigh(20));
        }
        if qa.answers_to_register() == 0 {
            self.add_error(format!("{path}.questions"), ValidationError::NoQuestion);
        }
        if !(1..=100).contains(&qa.min_answer_length) {
            self.add_error(format!("{path}.min_answer_length"), range_error(1, 100, LimitUnit::Characters));
        }
        if !(1..=200).contains(&qa.min_question_length) {
            self.add_error(format!("{path}.min_question_length"), range_error(1, 200, LimitUnit::Characters));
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
        let mut validator = ConfigValidator {
            rules: ValidationRules::Current,
            connections: [(connection, true)].into(),
            sends_email: false,
            factors: Box::default(),
            problems: Vec::new(),
        };
        validator.check_scope("scope[0]", &scope);
        let fields: Vec<_> = validator.problems.into_iter().map(|problem| problem.field).collect();
        let expected = ["allowed_groups[0]", "allowed_ous[1]", "denied_groups[0]", "denied_ous[1]"];
        assert_eq!(fields, expected.map(|field| format!("scope[0].{field}")));
    }
}

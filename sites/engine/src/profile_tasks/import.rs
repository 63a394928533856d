//! Imports profiles: an administrator supplies users' answers, and they count as if the users had registered them.

use super::{
    ProfileAction, ProfileOutcome, ProfileTaskError, ProfileWrite, ProgressListener, TaskContext,
    UserProblem, batches, to_user_failure,
};
use crate::error::AppError;
use crate::hashing::HashingPool;
use crate::profiles::answer_damage::{AnswerStatistics, find_damage};
use crate::profiles::profile_store::{self, RegisteredProfile};
use crate::profiles::stored_answers;
use crate::users;
use crate::users::UserMatch;
use passquorum_domain::authentication::secret::{SecretError, SecurityAnswer};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::qa::{
    HashCost, NewAnswer, ProfileQuestion, QaPolicy, QaProfile, QuestionOrigin, SecurityQuestion,
};
use passquorum_domain::state::audit::ProfileTask;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::Timestamp;
use passquorum_text::eq_folded;
use serde::Deserialize;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

/// The start of the one warning that only a node can give.
pub const UNUSED_ANSWERS_WARNING: &str = "the answers do not work under the policy";

/// The answers of one user.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportedProfile {
    /// A logon name, UPN or email address.
    user: String,
    answers: Vec<ImportedAnswer>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ImportedAnswer {
    /// The text of one of the policy's questions, or of a question of the user's own.
    question: String,
    answer: ParsedAnswer,
}

impl ImportedAnswer {
    fn damage(&self) -> Option<&'static str> {
        find_damage(self.question.trim(), self.answer.0.as_ref().ok()?.expose())
    }
}

/// Parsed while the request is read, so that no plain copy remains in memory. An invalid answer is a problem of its user, not of the whole
/// request.
#[derive(Deserialize)]
#[serde(from = "String")]
struct ParsedAnswer(Result<SecurityAnswer, SecretError>);

impl From<String> for ParsedAnswer {
    fn from(text: String) -> Self {
        Self(SecurityAnswer::parse(text))
    }
}

#[derive(Clone)]
pub struct AnswerHashing {
    pub hasher: HashingPool,
    pub cost: HashCost,
}

/// Imports profiles. Users who have one keep it, unless `replace` is set.
pub async fn import(
    context: &TaskContext,
    hashing: &AnswerHashing,
    config: &RealmConfig,
    profiles: Vec<ImportedProfile>,
    replace: bool,
    mut listener: ProgressListener,
) -> Result<(), ProfileTaskError> {
    listener.progress.total = Some(profiles.len() as u64);
    listener.progress.warnings = find_warnings(&profiles);
    let served_by = Mutex::default();
    for profiles in batches(profiles) {
        let plan = |imported| plan_import(context, hashing, config, imported, replace, &served_by);
        context.run_batch(ProfileTask::Import, profiles, &mut listener, plan).await?;
    }
    let served_by = served_by.into_inner().unwrap_or_else(PoisonError::into_inner);
    let policies = config.policies.iter().filter(|policy| served_by.contains(&policy.id));
    listener
        .progress
        .warnings
        .extend(policies.filter_map(|policy| warn_of_unused_answers(policy, context.ports.now())));
    listener.finish().await
}

fn warn_of_unused_answers(policy: &ManagementPolicy, now: Timestamp) -> Option<String> {
    let list = policy.method_list();
    let asks_questions = list.offers_questions()
        || list.questions_until.is_some_and(|last| !last.is_past(now))
        || policy.enabled_activities().any(|step| step.question_settings().is_some());
    (!asks_questions).then(|| {
        format!(
            "{UNUSED_ANSWERS_WARNING} {}, which asks no security questions. To accept them while users register other methods, set a \
             last day in its setting methods.questions_until",
            policy.name
        )
    })
}

fn find_warnings(profiles: &[ImportedProfile]) -> Vec<String> {
    let mut statistics = AnswerStatistics::default();
    for (person, profile) in profiles.iter().enumerate() {
        for (index, input) in profile.answers.iter().enumerate() {
            if let Ok(answer) = &input.answer.0
                && input.damage().is_none()
            {
                statistics.add(format!("people[{person}].answers[{index}]"), answer.expose());
            }
        }
    }
    statistics.into_warnings(profiles.len(), "entries")
}

async fn plan_import(
    context: &TaskContext,
    hashing: &AnswerHashing,
    config: &RealmConfig,
    imported: ImportedProfile,
    replace: bool,
    served_by: &Mutex<BTreeSet<PolicyId>>,
) -> Result<ProfileAction, ProfileTaskError> {
    let ImportedProfile { user: login, answers } = imported;
    let failed = |code, reason: String| {
        Ok(ProfileAction::Done(ProfileOutcome::Failed(UserProblem::new(&login, code, reason))))
    };
    let Ok(name) = LoginName::parse(&login) else {
        return failed(ErrorCode::BadInput, "this is not a logon name, UPN or email address".to_owned());
    };
    let matches = match users::find(&context.ports, config, &name).await? {
        UserMatch::One(matches) => matches,
        UserMatch::NotFound => return failed(ErrorCode::NotFound, "no user has this name".to_owned()),
        UserMatch::Ambiguous => {
            return failed(ErrorCode::NotFound, "several users have this name".to_owned());
        }
    };
    let Some((policy, matched)) = users::find_serving_policy(config, &matches).await? else {
        return failed(ErrorCode::NotFound, "no policy serves this user".to_owned());
    };
    served_by.lock().unwrap_or_else(PoisonError::into_inner).insert(policy.id);
    for (index, input) in answers.iter().enumerate() {
        if let Some(reason) = input.damage() {
            return failed(ErrorCode::BadInput, format!("answers[{index}]: {reason}"));
        }
    }
    let user = matched.record.user.clone();
    let directory = Arc::clone(&matched.directory);
    let answers = match answers
        .into_iter()
        .map(|input| to_new_answer(&policy.qa, input))
        .collect::<Result<Vec<_>, _>>()
    {
        Ok(answers) => answers,
        Err(reason) => return failed(ErrorCode::BadInput, reason),
    };
    let problems = policy.qa.validate_answers(&answers);
    if !problems.is_empty() {
        let reason: Vec<_> =
            problems.iter().map(ToString::to_string).chain(describe_unlisted(&policy.qa, &answers)).collect();
        return failed(ErrorCode::BadInput, reason.join(" "));
    }
    let current = match directory.read_profile(&user).await {
        Ok(current) => current,
        Err(error) => return to_user_failure(&login, error).map(ProfileAction::Done),
    };
    let before = profile_store::open(&context.ports, &user, &current).into_profile();
    // A profile with only a private address does not count as a registration.
    let has_answers =
        current.value.is_some() && before.as_ref().is_none_or(|before| !before.entries.is_empty());
    if has_answers && !replace {
        return Ok(ProfileAction::Done(ProfileOutcome::Unchanged));
    }
    if context.dry_run {
        return Ok(ProfileAction::Done(ProfileOutcome::Changed));
    }
    let requirements = RequirementsDigest::from_policy(&policy.qa);
    let sealed_answers = stored_answers::seal_all(&*context.ports.vault, user.guid, &policy.qa, &answers)
        .map_err(AppError::from)?;
    let profile = stored_answers::attach(hash_answers(context, hashing, answers).await?, sealed_answers);
    let profile = QaProfile { entries: profile.entries, ..before.unwrap_or_default() };
    let registered = RegisteredProfile { profile, requirements };
    let next = Some(profile_store::seal_for(&context.ports, &user, registered, &current)?);
    Ok(ProfileAction::Write(ProfileWrite { directory, user, name: login, current, next }))
}

/// Names the questions that the policy does not list, if there are more than a user may write. A misspelt question looks
/// like that. Their texts are left out, since they may be answers in the wrong column.
fn describe_unlisted(qa: &QaPolicy, answers: &[NewAnswer]) -> Option<String> {
    let user_defined =
        answers.iter().zip(1..).filter(|(input, _)| input.question.origin == QuestionOrigin::UserDefined);
    let numbers: Vec<_> = user_defined.map(|(_, number): (_, usize)| number.to_string()).collect();
    (numbers.len() > qa.user_defined_to_register as usize).then(|| {
        format!(
            "The policy does not list question {} of this user: compare the wording.",
            numbers.join(" or ")
        )
    })
}

/// Assigns an answer to the policy's question with this text, or else to a question of the user's own.
fn to_new_answer(qa: &QaPolicy, input: ImportedAnswer) -> Result<NewAnswer, String> {
    let text = input.question.trim();
    let question = match find_question(qa, text) {
        Some(listed) => {
            ProfileQuestion { origin: QuestionOrigin::Listed(listed.id), text: listed.text.clone() }
        }
        None if text.chars().any(char::is_control) => {
            return Err("a question contains control characters".to_owned());
        }
        None => ProfileQuestion { origin: QuestionOrigin::UserDefined, text: text.to_owned() },
    };
    let answer = input
        .answer
        .0
        .map_err(|error| format!("the answer to \u{201c}{}\u{201d}: {error}", question.text))?;
    Ok(NewAnswer { question, answer })
}

/// Finds the policy's question with this text, in any of its languages. An exact match wins over one that differs in case or spaces.
fn find_question<'a>(qa: &'a QaPolicy, text: &str) -> Option<&'a SecurityQuestion> {
    let find = |is_same: fn(&str, &str) -> bool| {
        let matches_text = |listed: &String| is_same(listed, text);
        qa.questions
            .iter()
            .find(|question| matches_text(&question.text) || question.texts.0.values().any(matches_text))
    };
    find(|listed, text| listed.trim() == text).or_else(|| find(eq_folded))
}

async fn hash_answers(
    context: &TaskContext,
    AnswerHashing { hasher, cost }: &AnswerHashing,
    answers: Vec<NewAnswer>,
) -> Result<QaProfile, AppError> {
    let mut salts = vec![[0; 16]; answers.len()];
    salts.iter_mut().for_each(|salt| context.ports.entropy.fill(salt));
    let mut salts = salts.into_iter();
    let cost = *cost;
    let register = move || QaProfile::from_answers(answers, cost, || salts.next().unwrap_or_default());
    Ok(hasher.run(register).await??)
}

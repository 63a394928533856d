//! *Authenticate with Q&A profile*. The attempt is committed as counted before the profile is read. Then every answer
//! is checked, even after a wrong one. Users without a profile and unknown names get decoy questions that fit the
//! policy. Their answers cost the same hashing and always fail.

use super::{ActivityHandler, PreviewContext};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::profiles::profile_store::{self, StoredProfile};
use crate::run::{RunContext, StepResult, count_typed, task_changed};
use crate::users::decoy;
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepField, StepForm, TextInputKind};
use async_trait::async_trait;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::secret::SecurityAnswer;
use passquorum_domain::policy::qa::{AnswerHash, HashCost, HashError, ProfileEntry, QaPolicy, QaProfile};
use passquorum_domain::policy::workflow::{
    QuestionAuthentication, QuestionCategory, QuestionSelection, TooFewQuestions,
};
use passquorum_domain::ports::{DirectoryError, RetrySafety};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;

/// The most answers that are read from a form. No page asks for more.
const MAX_ANSWERS: usize = 100;

#[async_trait]
impl ActivityHandler for QuestionAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with Q&A profile"
    }

    fn key(&self) -> &'static str {
        "questions"
    }

    fn about(&self) -> &'static str {
        "Asks security questions; wrong answers count towards the lockout."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-questions"))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(form(&load_questions(context, self).await?, texts))
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        Some(form(&example(self, &sample.policy.qa, sample.language), sample.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let mut problems = FieldErrors::default();
        let answers = answers_of(form, &mut problems);
        if !problems.is_empty() {
            return Ok(StepResult::retry(problems));
        }
        let app = context.app;
        let counted = count_typed(
            context,
            Some(GuessableMethod::Questions),
            answers.iter().map(SecurityAnswer::expose),
        )
        .await?;
        let stored = stored(context).await?;
        if matches!(stored, StoredProfile::Rewritten(_)) {
            tell_rewritten(context).await;
        }
        let profile = stored.profile();
        let sheet = sheet(context, self, profile.as_ref())?;
        let given = answers.len();
        let mut answers = answers;
        // Hash at most one answer per question, so that the cost is the same with and without a profile.
        answers.truncate(sheet.texts.len());
        let right = match (profile, sheet.places) {
            (Some(profile), Some(places)) => {
                app.hasher.run(move || profile.verify(&places, &answers)).await??
            }
            _ => {
                let cost = app.settings.answer_cost;
                app.hasher.run(move || spend(&answers, cost)).await??
            }
        };
        // A step that asked no question proves nothing.
        let asked = sheet.texts.len();
        let all_right =
            asked > 0 && given == asked && right.len() == asked && right.iter().all(|right| *right);
        counted.decide(&app.ports, all_right).await?;
        if all_right {
            return Ok(StepResult::passed());
        }
        if self.name_wrong {
            for (place, _) in right.iter().enumerate().filter(|(_, right)| !**right) {
                problems.add(format!("answer-{place}"), text::WRONG_ANSWER);
            }
        }
        problems.add("", counted.left_after(text::WRONG_ANSWERS, context.policy()?, &app.ports)?);
        Ok(StepResult::retry(problems))
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        const NOT_REGISTERED: &str =
            "The user cannot pass: they have not registered, or have registered too few of these questions.";
        let profile = stored(context).await?.profile();
        let passes = sheet(context, self, profile.as_ref())?.places.is_some_and(|places| !places.is_empty());
        Ok((!passes).then_some(NOT_REGISTERED))
    }
}

pub(super) async fn load_questions(
    context: &RunContext<'_>,
    settings: &QuestionAuthentication,
) -> Result<Vec<String>, AppError> {
    let profile = stored(context).await?.profile();
    Ok(sheet(context, settings, profile.as_ref())?.texts)
}

pub(super) fn form(questions: &[String], texts: &Texts) -> StepForm {
    let field = |(index, text): (usize, &String)| {
        StepField::typed(format!("answer-{index}"), texts.written(text), TextInputKind::Secret)
    };
    StepForm::new("AuthenticateWithQuestions", texts.text("questions-title"), texts)
        .saying(Paragraph::soft([texts.text("answers-hint")]))
        .asking(questions.iter().enumerate().map(field))
}

/// Questions for a preview, as for a user whose profile meets the policy.
fn example(settings: &QuestionAuthentication, qa: &QaPolicy, language: Option<&Language>) -> Vec<String> {
    let wanted = match &settings.ask {
        QuestionSelection::These(ids) => {
            return ids
                .iter()
                .filter_map(|id| qa.listed(*id))
                .map(|question| question.said_in(language).to_owned())
                .collect();
        }
        QuestionSelection::All => usize::MAX,
        QuestionSelection::Random(count) => *count as usize,
    };
    let questions = decoy::example(qa, language).into_iter();
    let may_ask = |sort: &QuestionCategory| settings.from.is_empty() || settings.from.contains(sort);
    questions.filter(|(sort, _)| may_ask(sort)).map(|(_, text)| text).take(wanted).collect()
}

/// The questions for one user in one run.
struct SelectedQuestions {
    texts: Vec<String>,
    /// The position of each question in the profile. None if no answers can pass.
    places: Option<Vec<usize>>,
}

/// Chooses the questions. They do not reveal whether the user has a profile that can pass.
fn sheet(
    context: &RunContext<'_>,
    settings: &QuestionAuthentication,
    profile: Option<&QaProfile>,
) -> Result<SelectedQuestions, AppError> {
    let qa = &context.policy()?.qa;
    let language = context.language();
    let wanted = match &settings.ask {
        QuestionSelection::These(ids) => {
            let texts = ids.iter().map(|id| Some(qa.listed(*id)?.said_in(language).to_owned()));
            let texts = texts.collect::<Option<Vec<_>>>().ok_or_else(task_changed)?;
            // As below: at least one of the answers must be hidden from operators.
            let places = |profile: &QaProfile| {
                let places = ids.iter().map(|id| profile.place_of(*id)).collect::<Option<Vec<_>>>();
                places.filter(|all| all.iter().any(|place| may_prove(qa, profile, *place)))
            };
            return Ok(SelectedQuestions { texts, places: profile.and_then(places) });
        }
        QuestionSelection::All => None,
        QuestionSelection::Random(count) => Some(*count as usize),
    };
    let may_ask = |sort: Option<QuestionCategory>| {
        settings.from.is_empty() || sort.is_some_and(|sort| settings.from.contains(&sort))
    };
    let (proving, seen): (Vec<_>, Vec<_>) = profile
        .into_iter()
        .flat_map(|profile| profile.entries.iter().enumerate())
        .filter(|(_, entry)| may_ask(qa.sort_of(&entry.question.origin)))
        .partition(|(_, entry)| qa.is_for_visitors(entry));
    let is_enough = wanted.is_none_or(|wanted| proving.len() >= wanted);
    if !proving.is_empty() && (is_enough || settings.too_few == TooFewQuestions::AskAll) {
        let wanted = wanted.filter(|_| is_enough);
        // Answers that operators could see prove nothing alone. A step that asks all questions still includes them:
        // otherwise a few answers would be enough. It leaves out those that the policy no longer lists, since they may
        // have been for the helpdesk only.
        let is_listed = |entry: &ProfileEntry| qa.sort_of(&entry.question.origin).is_some();
        let more = seen.into_iter().filter(|(_, entry)| wanted.is_none() && is_listed(entry));
        let text = |entry: &ProfileEntry| qa.text_of(&entry.question, language).to_owned();
        let asked = proving.into_iter().chain(more).map(|(place, entry)| (place, text(entry)));
        let mut asked: Vec<_> = asked.collect();
        asked.sort_unstable_by_key(|(place, _)| *place);
        let drawn = drawn(context, wanted, asked)?;
        let (places, texts) = drawn.into_iter().unzip();
        return Ok(SelectedQuestions { texts, places: Some(places) });
    }
    let decoys = decoy::questions(&context.app.ports, qa, context.subject(), language)?;
    let decoys = decoys.into_iter().filter(|(sort, _)| may_ask(Some(*sort))).map(|(_, text)| text);
    let drawn = drawn(context, wanted, decoys.enumerate().collect())?;
    Ok(SelectedQuestions { texts: drawn.into_iter().map(|(_, text)| text).collect(), places: None })
}

fn may_prove(qa: &QaPolicy, profile: &QaProfile, place: usize) -> bool {
    profile.entries.get(place).is_some_and(|entry| qa.is_for_visitors(entry))
}

fn answers_of(form: &FormData, problems: &mut FieldErrors) -> Vec<SecurityAnswer> {
    let fields = (0..MAX_ANSWERS).map(|index| format!("answer-{index}"));
    let given = fields.take_while(|field| field == "answer-0" || form.text(field).is_some());
    given.filter_map(|field| problems.take(&field, form.answer(&field))).collect()
}

fn spend(answers: &[SecurityAnswer], cost: HashCost) -> Result<Vec<bool>, HashError> {
    answers.iter().map(|answer| AnswerHash::spend(answer, cost).map(|()| false)).collect()
}

/// Draws `wanted` questions, each with its position. The draw is fixed for the user, the step and the day on which the
/// run expires. So an attacker cannot restart the task until easier questions come up.
fn drawn(
    context: &RunContext<'_>,
    wanted: Option<usize>,
    questions: Vec<(usize, String)>,
) -> Result<Vec<(usize, String)>, AppError> {
    let Some(wanted) = wanted else { return Ok(questions) };
    // Each later step has its own draw. The first keeps its original purpose string, so its draw does not change.
    let purpose = match context.earlier_questions() {
        0 => "question".to_owned(),
        earlier => format!("question of step {earlier}"),
    };
    let ports = &context.app.ports;
    let rank = |place: usize| -> Result<[u8; 32], AppError> {
        let subject = context.subject();
        let day = context.progress.expires.0 / Span::hours(24).0;
        let data = format!("passquorum draw for {subject} on {day}: {purpose} {place}");
        Ok(ports.vault.keyed_hash(KeyPurpose::Session, data.as_bytes())?.0)
    };
    let ranked = questions.into_iter().map(|(place, text)| Ok((rank(place)?, (place, text))));
    let mut ranked = ranked.collect::<Result<Vec<_>, AppError>>()?;
    ranked.sort_unstable_by_key(|(rank, _)| *rank);
    let mut drawn: Vec<_> = ranked.into_iter().map(|(_, question)| question).take(wanted).collect();
    drawn.sort_unstable();
    Ok(drawn)
}

/// Reads the user's profile, if there is a user. A foreign or unreadable value counts as no profile: an error would
/// reveal that the user exists.
pub(super) async fn stored(context: &RunContext<'_>) -> Result<StoredProfile, AppError> {
    let Some(user) = context.user() else { return Ok(StoredProfile::Empty) };
    let directory = context.directory(user).await?;
    match directory.read_profile(user).await {
        Ok(held) => Ok(profile_store::open(&context.app.ports, user, &held)),
        Err(error) if says_nothing_is_there(&error) => {
            tracing::warn!(subject = %context.subject(), %error, "cannot read a user's Q&A profile");
            Ok(StoredProfile::Foreign)
        }
        Err(error) => Err(error.into()),
    }
}

/// Records in the audit that the user's profile was written outside passquorum. The page and the result of the step
/// must not depend on this record.
pub(super) async fn tell_rewritten(context: &RunContext<'_>) {
    let event = AuditEvent::ProfileRewritten;
    let subject = Some(context.subject());
    let record = Action::Record { event, subject };
    if let Err(failure) = context.app.ports.commit(Actor::Anonymous, record).await {
        tracing::warn!(%failure, "could not add a Q&A profile that was changed outside passquorum to the audit");
    }
}

fn says_nothing_is_there(error: &DirectoryError) -> bool {
    error.retry == RetrySafety::Pointless
        && matches!(
            error.reason.code(),
            ErrorCode::DirectoryRefused | ErrorCode::ForeignValue | ErrorCode::NotFound
        )
}

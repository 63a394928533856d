//! *Authenticate with security questions*. The attempt is committed as counted before the profile is read. Then every answer
//! is checked, even after a wrong one. Users without a profile and unknown names get decoy questions that fit the
//! policy. Their answers cost the same hashing and always fail.

use super::{ActivityHandler, PreviewContext};
use crate::attempt::failure;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::outcomes;
use crate::profiles::profile_store::{self, StoredProfile};
use crate::profiles::question_pool::{QuestionPool, asks_category};
use crate::run::{RunContext, StepResult, count_attempt, task_changed_error};
use crate::users::decoy;
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::secret::SecurityAnswer;
use passquorum_domain::policy::qa::{AnswerHash, HashCost, HashError, QaPolicy, QaProfile};
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::policy::workflow::{QuestionAuthentication, QuestionCategory, QuestionSelection};
use passquorum_domain::ports::{DirectoryError, RetrySafety};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::outcome_streak::UserFailure;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;

/// The most answers that are read from a form. No page asks for more.
const MAX_ANSWERS: usize = 100;

#[async_methods]
impl ActivityHandler for QuestionAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with security questions"
    }

    fn key(&self) -> &'static str {
        "questions"
    }

    fn description(&self) -> &'static str {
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
        Ok(build_form(&load_questions(context, self).await?, texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(build_form(&preview_questions(self, &context.policy.qa, context.language), context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let mut problems = FieldErrors::default();
        let answers = parse_answers(form, &mut problems);
        if !problems.is_empty() {
            return Ok(StepResult::retry(problems));
        }
        let app = context.app;
        let attempt = count_attempt(
            context,
            Some(GuessableMethod::Questions),
            answers.iter().map(SecurityAnswer::expose),
        )
        .await?;
        let (stored, refusal) = read_profile(context).await?;
        // The visitor learns nothing of it, and their input cannot have caused it.
        if let Some(refusal) = refusal.filter(|_| context.progress.kind == WorkflowKind::ForgotPassword) {
            let step = context.activity().map_or(self.label(), super::label);
            let finding = outcomes::step_finding(&app.ports, step, context.user(), &refusal);
            let now = app.ports.now();
            app.ports
                .consensus
                .board()
                .record_failed_step(UserFailure::new(context.subject(), finding, now), now);
        }
        if matches!(stored, StoredProfile::Rewritten(_)) {
            audit_rewritten_profile(context).await;
        }
        let profile = stored.into_profile();
        let selected = select_questions(context, self, profile.as_ref())?;
        let answer_count = answers.len();
        let mut answers = answers;
        // Hash at most one answer per question, so that the cost is the same with and without a profile.
        answers.truncate(selected.texts.len());
        let results = match (attempt.admit(profile), selected.indices) {
            (Some(profile), Some(indices)) => {
                app.hasher.run(move || profile.verify(&indices, &answers)).await??
            }
            _ => {
                let cost = app.settings.answer_cost;
                app.hasher.run(move || verify_dummy(&answers, cost)).await??
            }
        };
        // A step that asked no question proves nothing.
        let question_count = selected.texts.len();
        let all_correct = question_count > 0
            && answer_count == question_count
            && results.len() == question_count
            && results.iter().all(|is_correct| *is_correct);
        let detail = failure::detail(&context.audit_note(), &[failure::QUESTIONS, failure::WRONG]);
        attempt.commit_result(&app.ports, (!all_correct).then_some(detail)).await?;
        if all_correct {
            return Ok(StepResult::passed().by_method(MethodId::Answers));
        }
        if self.name_wrong {
            for (index, _) in results.iter().enumerate().filter(|(_, is_correct)| !**is_correct) {
                problems.add(format!("answer-{index}"), text::WRONG_ANSWER);
            }
        }
        problems.add("", attempt.attempts_left_message(text::WRONG_ANSWERS, context.policy()?, &app.ports)?);
        Ok(StepResult::retry(problems))
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        const NOT_REGISTERED: &str =
            "The user cannot pass: they have not registered, or have registered too few of these questions.";
        let profile = load_profile(context).await?.into_profile();
        let passes = select_questions(context, self, profile.as_ref())?
            .indices
            .is_some_and(|indices| !indices.is_empty());
        Ok((!passes || context.is_suspended(&MethodId::Answers)).then_some(NOT_REGISTERED))
    }
}

async fn load_questions(
    context: &RunContext<'_>,
    settings: &QuestionAuthentication,
) -> Result<Vec<String>, AppError> {
    let profile = load_profile(context).await?.into_profile();
    Ok(select_questions(context, settings, profile.as_ref())?.texts)
}

fn build_form(questions: &[String], texts: &Texts) -> StepForm {
    let field = |(index, text): (usize, &String)| {
        StepField::text_input(format!("answer-{index}"), texts.translate_default(text), TextInputKind::Secret)
    };
    StepForm::new("AuthenticateWithQuestions", texts.text("questions-title"), texts)
        .with_text(Paragraph::muted([texts.text("answers-hint")]))
        .with_fields(questions.iter().enumerate().map(field))
}

/// Questions for a preview, as for a user whose profile meets the policy.
fn preview_questions(
    settings: &QuestionAuthentication,
    qa: &QaPolicy,
    language: Option<&Language>,
) -> Vec<String> {
    let limit = match &settings.selection {
        QuestionSelection::These(ids) => {
            return ids
                .iter()
                .filter_map(|id| qa.question(*id))
                .map(|question| question.localize(language).to_owned())
                .collect();
        }
        QuestionSelection::All => usize::MAX,
        QuestionSelection::Random(count) => *count as usize,
    };
    let questions = decoy::example_questions(qa, language).into_iter();
    let is_allowed =
        |category: &QuestionCategory| settings.from.is_empty() || settings.from.contains(category);
    questions.filter(|(category, _)| is_allowed(category)).map(|(_, text)| text).take(limit).collect()
}

/// The questions for one user in one run.
struct SelectedQuestions {
    texts: Vec<String>,
    /// The position of each question in the profile. None if no answers can pass.
    indices: Option<Vec<usize>>,
}

/// Chooses the questions. They do not reveal whether the user has a profile that can pass.
fn select_questions(
    context: &RunContext<'_>,
    settings: &QuestionAuthentication,
    profile: Option<&QaProfile>,
) -> Result<SelectedQuestions, AppError> {
    let qa = &context.policy()?.qa;
    let language = context.language();
    let pool = profile.and_then(|profile| QuestionPool::find(qa, settings, profile));
    let limit = match &settings.selection {
        QuestionSelection::These(ids) => {
            let texts = ids.iter().map(|id| Some(qa.question(*id)?.localize(language).to_owned()));
            let texts = texts.collect::<Option<Vec<_>>>().ok_or_else(task_changed_error)?;
            return Ok(SelectedQuestions { texts, indices: pool.map(|pool| pool.indices) });
        }
        QuestionSelection::All => None,
        QuestionSelection::Random(count) => Some(*count as usize),
    };
    if let Some((profile, pool)) = profile.zip(pool) {
        let candidates = pool.indices.into_iter().filter_map(|index| {
            let entry = profile.entries.get(index)?;
            Some((index, qa.question_text(&entry.question, language).to_owned()))
        });
        let drawn = draw_questions(context, pool.limit, candidates.collect())?;
        let (indices, texts) = drawn.into_iter().unzip();
        return Ok(SelectedQuestions { texts, indices: Some(indices) });
    }
    let decoys = decoy::questions(&context.app.ports, qa, context.subject(), language)?;
    let decoys = decoys
        .into_iter()
        .filter(|(category, _)| asks_category(settings, Some(*category)))
        .map(|(_, text)| text);
    let drawn = draw_questions(context, limit, decoys.enumerate().collect())?;
    Ok(SelectedQuestions { texts: drawn.into_iter().map(|(_, text)| text).collect(), indices: None })
}

fn parse_answers(form: &FormData, problems: &mut FieldErrors) -> Vec<SecurityAnswer> {
    let fields = (0..MAX_ANSWERS).map(|index| format!("answer-{index}"));
    let submitted = fields.take_while(|field| field == "answer-0" || form.text(field).is_some());
    submitted.filter_map(|field| problems.check(&field, form.answer(&field))).collect()
}

fn verify_dummy(answers: &[SecurityAnswer], cost: HashCost) -> Result<Vec<bool>, HashError> {
    answers.iter().map(|answer| AnswerHash::verify_dummy(answer, cost).map(|()| false)).collect()
}

/// Draws `limit` questions, each with its position. The draw is fixed for the user, the step and the day on which the
/// run expires. So an attacker cannot restart the task until easier questions come up.
fn draw_questions(
    context: &RunContext<'_>,
    limit: Option<usize>,
    questions: Vec<(usize, String)>,
) -> Result<Vec<(usize, String)>, AppError> {
    let Some(limit) = limit else { return Ok(questions) };
    // Each later step has its own draw. The first keeps its original purpose string, so its draw does not change.
    let purpose = match context.earlier_question_steps() {
        0 => "question".to_owned(),
        earlier => format!("question of step {earlier}"),
    };
    let ports = &context.app.ports;
    let rank = |index: usize| -> Result<[u8; 32], AppError> {
        let subject = context.subject();
        let day = context.progress.expires.0 / Span::hours(24).0;
        let data = format!("passquorum draw for {subject} on {day}: {purpose} {index}");
        Ok(ports.vault.keyed_hash(KeyPurpose::Session, data.as_bytes())?.0)
    };
    let ranked = questions.into_iter().map(|(index, text)| Ok((rank(index)?, (index, text))));
    let mut ranked = ranked.collect::<Result<Vec<_>, AppError>>()?;
    ranked.sort_unstable_by_key(|(rank, _)| *rank);
    let mut drawn: Vec<_> = ranked.into_iter().map(|(_, question)| question).take(limit).collect();
    drawn.sort_unstable();
    Ok(drawn)
}

/// Reads the user's profile, if there is a user. A foreign or unreadable value counts as no profile: an error would
/// reveal that the user exists.
pub(super) async fn load_profile(context: &RunContext<'_>) -> Result<StoredProfile, AppError> {
    Ok(read_profile(context).await?.0)
}

/// Also returns the directory's refusal that the result hides.
async fn read_profile(context: &RunContext<'_>) -> Result<(StoredProfile, Option<AppError>), AppError> {
    let Some(user) = context.user() else { return Ok((StoredProfile::Empty, None)) };
    let directory = context.open_directory(user).await?;
    match directory.read_profile(user).await {
        Ok(value) => Ok((profile_store::open(&context.app.ports, user, &value), None)),
        Err(error) if means_no_profile(&error) => {
            tracing::warn!(subject = %context.subject(), %error, "cannot read a user's profile");
            Ok((
                StoredProfile::Foreign,
                (error.reason.code() == ErrorCode::DirectoryRefused).then(|| error.into()),
            ))
        }
        Err(error) => Err(error.into()),
    }
}

/// Records in the audit that the user's profile was written outside passquorum. The page and the result of the step
/// must not depend on this record.
pub(super) async fn audit_rewritten_profile(context: &RunContext<'_>) {
    let event = AuditEvent::ProfileRewritten;
    let subject = Some(context.subject());
    let record = Action::Record { event, subject };
    if let Err(error) = context.app.ports.commit(Actor::Anonymous, record).await {
        tracing::warn!(failure = %error, "could not add a profile that was changed outside passquorum to the audit");
    }
}

fn means_no_profile(error: &DirectoryError) -> bool {
    error.retry == RetrySafety::Pointless
        && matches!(
            error.reason.code(),
            ErrorCode::DirectoryRefused | ErrorCode::ForeignValue | ErrorCode::NotFound
        )
}

//! *Authenticate with Q&A* by an operator: they read questions out and check the caller's answers against the profile. The operator types
//! whole answers or some characters of them, or sees the answers and decides whether the caller knows them. Where answers are typed, the
//! operator sees none of them and does not learn which of several was wrong.
//!
//! Invariants: an attempt is committed as counted before an answer is checked or shown, on the same counter as the user's own attempts;
//! the audit records that answers are shown before they are; it records a verification before that is used. A verification is valid for
//! one operator, one user and one browser or program, and no longer than the policy says. The browser or program carries it, sealed, so
//! that every node accepts it.

use super::approval_request;
use super::caller::{
    CallerChallenge, CallerStatus, OperatorCallerPair, QUESTION_ROTATION_INTERVAL, VerificationMethod,
    answer_characters,
};
use super::number_verification;
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::{PersonStatus, caller_pair};
use super::verification::{mark_verified, nothing_to_verify};
use super::{caller, factor_verification, manual_verification};
use crate::attempt::{AttemptIds, Claimant, CountedAttempt, UncountedAttempt, failure};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::text;
use crate::methods::calls::NUMBER_FIELD;
use crate::visitor::FormData;
use crate::visitor::session::SealedCookie;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::secret::SecurityAnswer;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerVerification};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use subtle::ConstantTimeEq as _;
use zeroize::Zeroizing;

/// How long after midnight answers to the questions of the day before are still accepted.
const MIDNIGHT_GRACE_PERIOD: Span = Span::minutes(15);
/// How long an operator may take to compare the shown answers with what the caller says.
const COMPARISON_TIMEOUT: Span = Span::minutes(10);

/// Takes a form that verifies a caller, in the way that its fields show.
pub async fn verify(context: &OperatorContext, form: &FormData) -> HelpdeskOutcome {
    let user = context.resolve_user(form).await?;
    user.ensure_not_own_account()?;
    if let Some(sealed) = form.text(factor_verification::RUN_FIELD) {
        factor_verification::submit_step(context, form, user, sealed).await
    } else if let Some(method) = form.text(factor_verification::METHOD_FIELD) {
        factor_verification::begin(context, user, method).await
    } else if form.text(NUMBER_FIELD).is_some() {
        number_verification::begin(context, form, user).await
    } else if let Some(reason) = form.text(manual_verification::REASON_FIELD) {
        manual_verification::verify(context, form, user, reason).await
    } else if let Some(id) = form.text(approval_request::WITHDRAW_FIELD) {
        approval_request::withdraw(context, form, user, id).await
    } else {
        verify_answers(context, form, user).await
    }
}

/// Checks the answers that the caller said.
async fn verify_answers(context: &OperatorContext, form: &FormData, user: PersonStatus) -> HelpdeskOutcome {
    let CallerStatus::Unverified(challenge) = &user.caller else { return Err(nothing_to_verify()) };
    let settings = challenge.settings;
    if settings.check == CallerCheck::OperatorSees {
        return submit_comparison(context, form, user, settings).await;
    }
    let ports = &context.app.ports;
    let CallerChallenge { questions, person, day, .. } = challenge_for_form(context, &user, challenge, form)?;
    let mut problems = FieldErrors::default();
    let fields = (0..questions.len()).map(|index| format!("answer-{index}"));
    let answers: Vec<_> = fields.filter_map(|field| problems.check(&field, form.answer(&field))).collect();
    if !problems.is_empty() {
        return Ok((user, TaskReport::rejected(ErrorCode::BadInput, problems)));
    }
    let attempt = count_attempt(context, &user, form, day).await?;
    let correct = match settings.check {
        CallerCheck::Characters(_) => {
            let expected: Vec<_> =
                questions.iter().map(caller::CallerQuestion::expected_characters).collect();
            expected
                .iter()
                .zip(&answers)
                .map(|(expected, answer)| characters_match(expected.as_ref(), answer))
                .collect()
        }
        CallerCheck::OperatorTypes | CallerCheck::OperatorSees => {
            let indices: Vec<_> = questions.iter().map(|question| question.index).collect();
            context.app.hasher.run(move || person.profile.verify(&indices, &answers)).await??
        }
    };
    let correct = !correct.is_empty() && correct.iter().all(|correct| *correct);
    let detail = failure::detail(&context.audit_note(&user), &[failure::QUESTIONS, failure::WRONG]);
    attempt.commit_result(ports, (!correct).then_some(detail)).await?;
    if correct {
        mark_verified(context, form, user, VerificationMethod::Questions, None).await
    } else {
        reject_caller(context, form, user, &attempt).await
    }
}

fn characters_match(expected: Option<&Zeroizing<String>>, answer: &SecurityAnswer) -> bool {
    expected
        .is_some_and(|expected| bool::from(expected.as_bytes().ct_eq(answer_characters(answer).as_bytes())))
}

/// Shows the operator the answers that the caller should know.
pub async fn show_answers(context: &OperatorContext, form: &FormData) -> HelpdeskOutcome {
    let mut user = context.resolve_user(form).await?;
    let CallerStatus::Unverified(challenge) = &user.caller else { return Err(nothing_to_verify()) };
    if !challenge.reveals_answers() {
        return Err(nothing_to_verify());
    }
    let settings = challenge.settings;
    let CallerChallenge { questions, day, .. } = challenge_for_form(context, &user, challenge, form)?;
    let ports = &context.app.ports;
    let attempt = count_attempt(context, &user, form, day).await?;
    let answers = u32::try_from(questions.len()).unwrap_or(u32::MAX);
    let event = AuditEvent::AnswersShown { answers };
    ports.record_audit(context.staff.actor(), event, Some(user.subject), &context.audit_note(&user)).await?;
    let until = ports.now().plus(COMPARISON_TIMEOUT);
    let payload = (caller_pair(context, &user), settings, attempt);
    let proof = SealedCookie::RevealedAnswers.seal(ports, context.visitor.browser(), until, &payload)?;
    let revealed = questions.into_iter().filter_map(|question| {
        let answer = question.stored_answer?.expose().to_owned();
        Some((question.text, Zeroizing::new(answer)))
    });
    user.caller = CallerStatus::AnswersRevealed(revealed.collect());
    Ok((user, TaskReport { proof: Some((SealedCookie::RevealedAnswers, proof)), ..TaskReport::default() }))
}

/// Takes the decision of an operator who saw the answers.
async fn submit_comparison(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    settings: CallerVerification,
) -> HelpdeskOutcome {
    let payload: Option<(OperatorCallerPair, CallerVerification, CountedAttempt)> =
        context.open_proof(SealedCookie::RevealedAnswers);
    let is_same =
        |(stored_pair, stored_settings, _): &(OperatorCallerPair, CallerVerification, CountedAttempt)| {
            *stored_pair == caller_pair(context, &user) && *stored_settings == settings
        };
    let Some((.., attempt)) = payload.filter(is_same) else {
        return Err(nothing_to_verify());
    };
    let knows = match form.text("knows") {
        Some("yes") => true,
        Some("no") => false,
        _ => return Err(nothing_to_verify()),
    };
    let detail = failure::detail(&context.audit_note(&user), &[failure::QUESTIONS, failure::WRONG]);
    match attempt.commit_result_once(&context.app.ports, (!knows).then_some(detail)).await {
        // The operator decided before: going back in the browser does not verify a refused caller.
        Err(error) if error.code == ErrorCode::NotFound => Err(nothing_to_verify()),
        Err(error) => Err(error),
        Ok(()) if knows => mark_verified(context, form, user, VerificationMethod::Questions, None).await,
        Ok(()) => reject_caller(context, form, user, &attempt).await,
    }
}

/// The questions that the form is about. A form from before midnight is checked against the questions of that day.
fn challenge_for_form(
    context: &OperatorContext,
    user: &PersonStatus,
    challenge: &CallerChallenge,
    form: &FormData,
) -> Result<CallerChallenge, AppError> {
    let ports = &context.app.ports;
    let day = form.text("day").and_then(|day| day.parse().ok()).unwrap_or(challenge.day);
    let is_in_grace_period = ports.now().0 % QUESTION_ROTATION_INTERVAL.0 < MIDNIGHT_GRACE_PERIOD.0;
    let earliest_day = challenge.day.saturating_sub(u64::from(is_in_grace_period));
    let day = day.clamp(earliest_day, challenge.day);
    let rebuilt =
        caller::build_challenge(context, &user.policy, challenge.settings, day, challenge.person.clone())?;
    rebuilt.ok_or_else(|| AppError::internal("the questions for the caller could not be chosen again"))
}

/// Counts an attempt. A form that the browser sends again when it reloads the page is not counted again.
async fn count_attempt(
    context: &OperatorContext,
    user: &PersonStatus,
    form: &FormData,
    day: u64,
) -> Result<CountedAttempt, AppError> {
    let ports = &context.app.ports;
    let attempt_hash = form.text("once").map(|idempotency_key| {
        let answers = form.iter().filter(|(name, _)| name.starts_with("answer-")).map(|(_, answer)| answer);
        let input = Zeroizing::new(answers.collect::<Vec<_>>().join("\n"));
        let caller = user.subject;
        let operator = context.staff.subject;
        let state = format!("passquorum caller {caller} of {operator} on {day} by {idempotency_key}\n");
        let data = Zeroizing::new([state.as_bytes(), input.as_bytes()].concat());
        ports.vault.keyed_hash(KeyPurpose::Session, &data)
    });
    let ids = attempt_hash
        .transpose()?
        .map_or_else(|| Ok(AttemptIds::random(ports)), AttemptIds::from_hash_for_day)?;
    let attempt = UncountedAttempt {
        app: &context.app,
        config: &user.config,
        claimant: Claimant::for_caller(ports, user.subject, Some(user.policy.id)),
        method: Some(GuessableMethod::Questions),
        operator: Some(context.staff.actor()),
        note: &context.audit_note(user),
    };
    attempt.count(ids, None).await
}

async fn reject_caller(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    attempt: &CountedAttempt,
) -> HelpdeskOutcome {
    let mut problems = FieldErrors::default();
    problems
        .add("", attempt.attempts_left_message(text::CALLER_NOT_VERIFIED, &user.policy, &context.app.ports)?);
    Ok((context.refresh_user(form, user).await, TaskReport::rejected(ErrorCode::WrongCredentials, problems)))
}

//! *Authenticate with Q&A* by an operator: they read questions out and check the caller's answers against the profile. The operator types
//! whole answers or some characters of them, or sees the answers and decides whether the caller knows them. Where answers are typed, the
//! operator sees none of them and does not learn which of several was wrong.
//!
//! Invariants: an attempt is committed as counted before an answer is checked or shown, on the same counter as the user's own attempts;
//! the audit records that answers are shown before they are; it records a verification before that is used. A verification is valid for
//! one operator, one user and one browser or program, and no longer than the policy says. The browser or program carries it, sealed, so
//! that every node accepts it.

use super::caller::{
    CallerChallenge, CallerStatus, OperatorCallerPair, QUESTION_ROTATION_INTERVAL, VerificationMethod,
    letters,
};
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::{PersonStatus, pair};
use super::verification::{nothing_to_verify, verified};
use super::{caller, factor_verification, manual_verification};
use crate::attempt::{AttemptIds, Claimant, CountedAttempt, UncountedAttempt};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::text;
use crate::visitor::FormData;
use crate::visitor::session::SealedCookie;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::secret::SecurityAnswer;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerVerification};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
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
    let user = context.seen(form).await?;
    user.refuse_own_account()?;
    if let Some(sealed) = form.text(factor_verification::RUN_FIELD) {
        factor_verification::step(context, form, user, sealed).await
    } else if let Some(method) = form.text(factor_verification::METHOD_FIELD) {
        factor_verification::begin(context, user, method).await
    } else if let Some(reason) = form.text(manual_verification::REASON_FIELD) {
        manual_verification::verify(context, form, user, reason).await
    } else {
        by_questions(context, form, user).await
    }
}

/// Checks the answers that the caller said.
async fn by_questions(context: &OperatorContext, form: &FormData, user: PersonStatus) -> HelpdeskOutcome {
    let CallerStatus::Unverified(present) = &user.caller else { return Err(nothing_to_verify()) };
    let settings = present.settings;
    if settings.how == CallerCheck::OperatorSees {
        return judge(context, form, user, settings).await;
    }
    let ports = &context.app.ports;
    let CallerChallenge { asked, person, day, .. } = begun(context, &user, present, form)?;
    let mut problems = FieldErrors::default();
    let fields = (0..asked.len()).map(|place| format!("answer-{place}"));
    let answers: Vec<_> = fields.filter_map(|field| problems.take(&field, form.answer(&field))).collect();
    if !problems.is_empty() {
        return Ok((user, TaskReport::wrong(ErrorCode::BadInput, problems)));
    }
    let counted = count(context, &user, form, day).await?;
    let right = match settings.how {
        CallerCheck::Characters(_) => {
            let expected: Vec<_> = asked.iter().map(caller::CallerQuestion::expected).collect();
            expected
                .iter()
                .zip(&answers)
                .map(|(expected, given)| is_right(expected.as_ref(), given))
                .collect()
        }
        CallerCheck::OperatorTypes | CallerCheck::OperatorSees => {
            let places: Vec<_> = asked.iter().map(|asked| asked.place).collect();
            context.app.hasher.run(move || person.profile.verify(&places, &answers)).await??
        }
    };
    let right = !right.is_empty() && right.iter().all(|right| *right);
    counted.decide(ports, right).await?;
    if right {
        verified(context, form, user, VerificationMethod::Questions, None).await
    } else {
        refused(context, form, user, &counted).await
    }
}

fn is_right(expected: Option<&Zeroizing<String>>, given: &SecurityAnswer) -> bool {
    expected.is_some_and(|expected| bool::from(expected.as_bytes().ct_eq(letters(given).as_bytes())))
}

/// Shows the operator the answers that the caller should know.
pub async fn show_answers(context: &OperatorContext, form: &FormData) -> HelpdeskOutcome {
    let mut user = context.seen(form).await?;
    let CallerStatus::Unverified(present) = &user.caller else { return Err(nothing_to_verify()) };
    if !present.shows() {
        return Err(nothing_to_verify());
    }
    let present_settings = present.settings;
    let CallerChallenge { asked, day, .. } = begun(context, &user, present, form)?;
    let ports = &context.app.ports;
    let counted = count(context, &user, form, day).await?;
    let answers = u32::try_from(asked.len()).unwrap_or(u32::MAX);
    let event = AuditEvent::AnswersShown { answers };
    ports.record(context.staff.actor(), event, Some(user.subject), &context.note(&user)).await?;
    let until = ports.now().plus(COMPARISON_TIMEOUT);
    let held = (pair(context, &user), present_settings, counted);
    let proof = SealedCookie::RevealedAnswers.seal(ports, context.visitor.browser(), until, &held)?;
    let shown = asked.into_iter().filter_map(|asked| {
        let answer = asked.kept?.expose().to_owned();
        Some((asked.text, Zeroizing::new(answer)))
    });
    user.caller = CallerStatus::AnswersRevealed(shown.collect());
    Ok((user, TaskReport { proof: Some((SealedCookie::RevealedAnswers, proof)), ..TaskReport::default() }))
}

/// Takes the decision of an operator who saw the answers.
async fn judge(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    settings: CallerVerification,
) -> HelpdeskOutcome {
    let held: Option<(OperatorCallerPair, CallerVerification, CountedAttempt)> =
        context.brought(SealedCookie::RevealedAnswers);
    let same = |(of, by, _): &(OperatorCallerPair, CallerVerification, CountedAttempt)| {
        *of == pair(context, &user) && *by == settings
    };
    let Some((.., counted)) = held.filter(same) else {
        return Err(nothing_to_verify());
    };
    let knows = match form.text("knows") {
        Some("yes") => true,
        Some("no") => false,
        _ => return Err(nothing_to_verify()),
    };
    match counted.settle(&context.app.ports, knows).await {
        // The operator decided before: going back in the browser does not verify a refused caller.
        Err(failure) if failure.code == ErrorCode::NotFound => Err(nothing_to_verify()),
        Err(failure) => Err(failure),
        Ok(()) if knows => verified(context, form, user, VerificationMethod::Questions, None).await,
        Ok(()) => refused(context, form, user, &counted).await,
    }
}

/// The questions that the form is about. A form from before midnight is checked against the questions of that day.
fn begun(
    context: &OperatorContext,
    user: &PersonStatus,
    present: &CallerChallenge,
    form: &FormData,
) -> Result<CallerChallenge, AppError> {
    let ports = &context.app.ports;
    let day = form.text("day").and_then(|day| day.parse().ok()).unwrap_or(present.day);
    let is_just_over = ports.now().0 % QUESTION_ROTATION_INTERVAL.0 < MIDNIGHT_GRACE_PERIOD.0;
    let before = present.day.saturating_sub(u64::from(is_just_over));
    let day = day.clamp(before, present.day);
    let sheet = caller::sheet(context, &user.policy, present.settings, day, present.person.clone())?;
    sheet.ok_or_else(|| AppError::internal("the questions for the caller could not be chosen again"))
}

/// Counts an attempt. A form that the browser sends again when it reloads the page is not counted again.
async fn count(
    context: &OperatorContext,
    user: &PersonStatus,
    form: &FormData,
    day: u64,
) -> Result<CountedAttempt, AppError> {
    let ports = &context.app.ports;
    let once = form.text("once").filter(|_| ports.consensus.local().level() >= FeatureLevel::SEVENTH);
    let named = once.map(|once| {
        let answers = form.iter().filter(|(name, _)| name.starts_with("answer-")).map(|(_, answer)| answer);
        let said = Zeroizing::new(answers.collect::<Vec<_>>().join("\n"));
        let caller = user.subject;
        let operator = context.staff.subject;
        let state = format!("passquorum caller {caller} of {operator} on {day} by {once}\n");
        let data = Zeroizing::new([state.as_bytes(), said.as_bytes()].concat());
        ports.vault.keyed_hash(KeyPurpose::Session, &data)
    });
    let names = named.transpose()?.map_or_else(|| Ok(AttemptIds::fresh(ports)), AttemptIds::for_a_day)?;
    let attempt = UncountedAttempt {
        app: &context.app,
        config: &user.config,
        claimant: Claimant::caller(ports, user.subject, Some(user.policy.id)),
        method: Some(GuessableMethod::Questions),
        operator: Some(context.staff.actor()),
        note: &context.note(user),
    };
    attempt.count(names, None).await
}

async fn refused(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    counted: &CountedAttempt,
) -> HelpdeskOutcome {
    let mut problems = FieldErrors::default();
    problems.add("", counted.left_after(text::CALLER_NOT_VERIFIED, &user.policy, &context.app.ports)?);
    Ok((context.seen_again(form, user).await, TaskReport::wrong(ErrorCode::WrongCredentials, problems)))
}

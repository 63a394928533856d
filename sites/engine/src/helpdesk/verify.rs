//! *Authenticate with Q&A* by an operator: they read questions out and check the caller's answers against the profile. The operator types
//! whole answers or some characters of them, or sees the answers and decides whether the caller knows them. Where answers are typed, the
//! operator sees none of them and does not learn which of several was wrong.
//!
//! Invariants: an attempt is committed as counted before an answer is checked or shown, on the same counter as the user's own attempts;
//! the audit records that answers are shown before they are; it records a verification before that is used. A verification is valid for
//! one operator, one user and one browser or program, and no longer than the policy says. The browser or program carries it, sealed, so
//! that every node accepts it.

use super::caller::{self, Caller, DRAW, Pair, Sheet, Verified, Way, letters};
use super::desk::{Desk, Outcome, Said};
use super::person_status::PersonStatus;
use super::{another_way, by_method};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::Key;
use crate::locale::text;
use crate::ports::attempt::{self, Counted};
use crate::visitor::Form;
use crate::visitor::session::SealedCookie;
use passquorum_domain::authentication::secret::Answer;
use passquorum_domain::policy::helpdesk::{CallerCheck, Verification};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::sealed::Purpose;
use passquorum_domain::types::time::{Span, Timestamp};
use subtle::ConstantTimeEq as _;
use zeroize::Zeroizing;

/// How long after midnight answers to the questions of the day before are still accepted.
const ROUND_MIDNIGHT: Span = Span::minutes(15);
/// How long an operator may take to compare the shown answers with what the caller says.
const COMPARING: Span = Span::minutes(10);

/// Takes a form that verifies a caller, in the way that its fields show.
pub async fn verify(desk: &Desk, form: &Form) -> Outcome {
    let user = desk.seen(form).await?;
    user.refuse_own_account()?;
    if let Some(sealed) = form.text(by_method::RUN) {
        by_method::step(desk, form, user, sealed).await
    } else if let Some(method) = form.text(by_method::METHOD) {
        by_method::begin(desk, user, method).await
    } else if let Some(reason) = form.text(another_way::REASON) {
        another_way::verify(desk, form, user, reason).await
    } else {
        by_questions(desk, form, user).await
    }
}

/// Checks the answers that the caller said.
async fn by_questions(desk: &Desk, form: &Form, user: PersonStatus) -> Outcome {
    let Caller::ToVerify(present) = &user.caller else { return Err(nothing_to_verify()) };
    let settings = present.settings;
    if settings.how == CallerCheck::OperatorSees {
        return judge(desk, form, user, settings).await;
    }
    let ports = &desk.app.ports;
    let Sheet { asked, person, day, .. } = begun(desk, &user, present, form)?;
    let mut problems = Problems::default();
    let fields = (0..asked.len()).map(|place| format!("answer-{place}"));
    let answers: Vec<_> = fields.filter_map(|field| problems.take(&field, form.answer(&field))).collect();
    if !problems.is_empty() {
        return Ok((user, Said::wrong(ErrorCode::BadInput, problems)));
    }
    let counted = count(desk, &user, form, day).await?;
    let right = match settings.how {
        CallerCheck::Characters(_) => {
            let expected: Vec<_> = asked.iter().map(caller::Asked::expected).collect();
            expected
                .iter()
                .zip(&answers)
                .map(|(expected, given)| is_right(expected.as_ref(), given))
                .collect()
        }
        CallerCheck::OperatorTypes | CallerCheck::OperatorSees => {
            let places: Vec<_> = asked.iter().map(|asked| asked.place).collect();
            desk.app.hasher.run(move || person.profile.verify(&places, &answers)).await??
        }
    };
    let right = !right.is_empty() && right.iter().all(|right| *right);
    counted.decide(ports, right).await?;
    if right {
        verified(desk, form, user, Way::Questions, None).await
    } else {
        refused(desk, form, user, &counted).await
    }
}

fn is_right(expected: Option<&Zeroizing<String>>, given: &Answer) -> bool {
    expected.is_some_and(|expected| bool::from(expected.as_bytes().ct_eq(letters(given).as_bytes())))
}

/// Shows the operator the answers that the caller should know.
pub async fn show_answers(desk: &Desk, form: &Form) -> Outcome {
    let mut user = desk.seen(form).await?;
    let Caller::ToVerify(present) = &user.caller else { return Err(nothing_to_verify()) };
    if !present.shows() {
        return Err(nothing_to_verify());
    }
    let present_settings = present.settings;
    let Sheet { asked, day, .. } = begun(desk, &user, present, form)?;
    let ports = &desk.app.ports;
    let counted = count(desk, &user, form, day).await?;
    let answers = u32::try_from(asked.len()).unwrap_or(u32::MAX);
    let event = AuditEvent::AnswersShown { answers };
    ports.record(desk.staff.actor(), event, Some(user.subject), &desk.note(&user)).await?;
    let until = ports.now().plus(COMPARING);
    let held = (pair(desk, &user), present_settings, counted);
    let proof = SealedCookie::Shown.seal(ports, desk.visitor.browser(), until, &held)?;
    let shown = asked.into_iter().filter_map(|asked| {
        let answer = asked.kept?.expose().to_owned();
        Some((asked.text, Zeroizing::new(answer)))
    });
    user.caller = Caller::Shown(shown.collect());
    Ok((user, Said { proof: Some((SealedCookie::Shown, proof)), ..Said::default() }))
}

/// Takes the decision of an operator who saw the answers.
async fn judge(desk: &Desk, form: &Form, user: PersonStatus, settings: Verification) -> Outcome {
    let held: Option<(Pair, Verification, Counted)> = desk.brought(SealedCookie::Shown);
    let same = |(of, by, _): &(Pair, Verification, Counted)| *of == pair(desk, &user) && *by == settings;
    let Some((.., counted)) = held.filter(same) else {
        return Err(nothing_to_verify());
    };
    let knows = match form.text("knows") {
        Some("yes") => true,
        Some("no") => false,
        _ => return Err(nothing_to_verify()),
    };
    match counted.settle(&desk.app.ports, knows).await {
        // The operator decided before: going back in the browser does not verify a refused caller.
        Err(failure) if failure.code == ErrorCode::NotFound => Err(nothing_to_verify()),
        Err(failure) => Err(failure),
        Ok(()) if knows => verified(desk, form, user, Way::Questions, None).await,
        Ok(()) => refused(desk, form, user, &counted).await,
    }
}

pub(super) fn nothing_to_verify() -> Failure {
    Failure::bad_input(Key("verify-nothing"))
}

pub(super) fn pair(desk: &Desk, user: &PersonStatus) -> Pair {
    Pair { operator: desk.staff.subject, person: user.subject, policy: user.policy.id }
}

/// The questions that the form is about. A form from before midnight is checked against the questions of that day.
fn begun(desk: &Desk, user: &PersonStatus, present: &Sheet, form: &Form) -> Result<Sheet, Failure> {
    let ports = &desk.app.ports;
    let day = form.text("day").and_then(|day| day.parse().ok()).unwrap_or(present.day);
    let is_just_over = ports.now().0 % DRAW.0 < ROUND_MIDNIGHT.0;
    let before = present.day.saturating_sub(u64::from(is_just_over));
    let day = day.clamp(before, present.day);
    let sheet = caller::sheet(desk, &user.policy, present.settings, day, present.person.clone())?;
    sheet.ok_or_else(|| Failure::internal("the questions for the caller could not be chosen again"))
}

/// Counts an attempt. A form that the browser sends again when it reloads the page is not counted again.
async fn count(desk: &Desk, user: &PersonStatus, form: &Form, day: u64) -> Result<Counted, Failure> {
    let ports = &desk.app.ports;
    let once = form.text("once").filter(|_| ports.consensus.local().level() >= FeatureLevel::SEVENTH);
    let named = once.map(|once| {
        let answers = form.iter().filter(|(name, _)| name.starts_with("answer-")).map(|(_, answer)| answer);
        let said = Zeroizing::new(answers.collect::<Vec<_>>().join("\n"));
        let (caller, operator) = (user.subject, desk.staff.subject);
        let state = format!("passquorum caller {caller} of {operator} on {day} by {once}\n");
        let data = Zeroizing::new([state.as_bytes(), said.as_bytes()].concat());
        ports.vault.keyed_hash(Purpose::Session, &data)
    });
    let of = (user.subject, Some(user.policy.id));
    attempt::count_for(ports, named.transpose()?, desk.staff.actor(), of, &desk.note(user)).await
}

async fn refused(desk: &Desk, form: &Form, user: PersonStatus, counted: &Counted) -> Outcome {
    let mut problems = Problems::default();
    problems.add("", counted.left_after(text::CALLER_NOT_VERIFIED, &user.policy, &desk.app.ports)?);
    Ok((desk.seen_again(form, user).await, Said::wrong(ErrorCode::WrongCredentials, problems)))
}

/// Records a verification and gives the operator its proof. `how` is added to the note for the audit.
pub(super) async fn verified(
    desk: &Desk,
    form: &Form,
    user: PersonStatus,
    way: Way,
    how: Option<&str>,
) -> Outcome {
    let ports = &desk.app.ports;
    let by = caller::settings(&user.policy, user.is_staff).ok_or_else(nothing_to_verify)?;
    let at = ports.now();
    let until = at.plus(by.valid_for);
    let event = match way {
        Way::Questions | Way::Method(_) => AuditEvent::CallerVerified { until },
        Way::Another => AuditEvent::CallerVerifiedAnotherWay { until },
    };
    let note = how.map_or_else(|| desk.note(&user), |how| format!("{}: {how}", desk.note(&user)));
    ports.record(desk.staff.actor(), event, Some(user.subject), &note).await?;
    let held: (Timestamp, Verified) = (until, Verified { pair: pair(desk, &user), by, at, way });
    let proof = SealedCookie::Verified.seal(ports, desk.visitor.browser(), until, &held)?;
    let mut user = desk.seen_again(form, user).await;
    user.caller = Caller::Verified(until);
    user.caller_methods.clear();
    Ok((user, Said { proof: Some((SealedCookie::Verified, proof)), ..Said::good(Key("caller-verified")) }))
}

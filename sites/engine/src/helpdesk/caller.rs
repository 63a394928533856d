//! Whether an operator has verified a caller, and else which questions the caller has to answer.
//!
//! Invariants: the choice of questions and characters changes once a day and is the same for all operators, so asking again gives no
//! others; no operator sees the answers of users who may use the Admin or the Helpdesk site.

use super::objection::ObjectionStatus;
use super::operator::OperatorContext;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::profiles::stored_answers;
use crate::visitor::session::SealedCookie;
use passquorum_domain::authentication::grant::Basis;
use passquorum_domain::authentication::secret::SecurityAnswer;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerVerification, HelpdeskPolicy};
use passquorum_domain::policy::qa::{QaProfile, QuestionOrigin};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

/// How long the same questions are asked.
pub const QUESTION_ROTATION_INTERVAL: Span = Span::hours(24);

/// Whether the caller has to be verified.
pub enum CallerStatus {
    /// The policy leaves that to the operator.
    VerificationNotRequired,
    /// Verified by this operator, until this time.
    Verified(Timestamp),
    /// To be verified with these questions.
    Unverified(CallerChallenge),
    /// The operator sees these questions with their answers, and says whether the caller knows them.
    AnswersRevealed(Vec<(String, Zeroizing<String>)>),
    /// The policy demands a verification, but it asks no questions, or the profile has too few.
    NoQuestions,
}

impl CallerStatus {
    /// Whether the operator may do tasks.
    pub fn allows_tasks(&self) -> bool {
        match self {
            Self::VerificationNotRequired | Self::Verified(_) => true,
            Self::Unverified(_) | Self::AnswersRevealed(_) | Self::NoQuestions => false,
        }
    }
}

/// How an operator has verified a caller.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum VerificationMethod {
    #[default]
    Questions,
    Method(Factor),
    Another,
}

/// An operator and the user whom they help, under one policy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorCallerPair {
    pub operator: KeyedHash,
    pub person: KeyedHash,
    pub policy: PolicyId,
}

/// Proof that an operator has verified a caller.
#[derive(Serialize, Deserialize)]
pub struct VerificationProof {
    pub pair: OperatorCallerPair,
    #[serde(rename = "by")]
    pub settings: CallerVerification,
    pub at: Timestamp,
    #[serde(rename = "way", default)]
    pub method: VerificationMethod,
    /// None if a program of feature level 9 wrote it.
    #[serde(default)]
    pub basis: Option<Basis>,
}

impl VerificationProof {
    /// Whether it still meets the present settings of the policy.
    fn is_sufficient(
        &self,
        policy: &ManagementPolicy,
        settings: CallerVerification,
        is_privileged: bool,
        now: Timestamp,
    ) -> bool {
        let is_allowed = match &self.method {
            VerificationMethod::Questions => {
                let proof_settings = CallerVerification {
                    questions: settings.questions,
                    valid_for: settings.valid_for,
                    ..self.settings
                };
                proof_settings == settings && (1..=self.settings.questions).contains(&settings.questions)
            }
            VerificationMethod::Method(factor) => policy.caller_factors().any(|allowed| allowed == factor),
            VerificationMethod::Another => {
                policy.safeguards.approvers.is_empty()
                    && allows_manual_verification(&policy.helpdesk, is_privileged)
            }
        };
        is_allowed && now < self.at.plus(settings.valid_for)
    }
}

/// Whether the operator's word is enough. It never is for staff.
pub fn allows_manual_verification(helpdesk: &HelpdeskPolicy, is_privileged: bool) -> bool {
    helpdesk.another_way && !is_privileged
}

/// The questions for one caller on one day.
pub struct CallerChallenge {
    /// The day on which these questions were chosen. The form sends it back.
    pub day: u64,
    pub settings: CallerVerification,
    pub questions: Vec<CallerQuestion>,
    pub person: CallerProfile,
}

pub struct CallerQuestion {
    pub text: String,
    /// Its position in the profile.
    pub index: usize,
    /// The requested characters of the answer, counted from 1. Empty for the whole answer.
    pub char_positions: Vec<usize>,
    /// The answer in clear, if characters of it are compared or the operator sees it.
    pub stored_answer: Option<SecurityAnswer>,
}

#[derive(Clone)]
pub struct CallerProfile {
    pub subject: KeyedHash,
    pub guid: ObjectGuid,
    pub profile: QaProfile,
}

impl CallerChallenge {
    /// Whether the operator is shown the answers.
    pub fn reveals_answers(&self) -> bool {
        self.settings.check == CallerCheck::OperatorSees
    }

    pub fn checks_characters(&self) -> bool {
        matches!(self.settings.check, CallerCheck::Characters(_))
    }
}

impl CallerQuestion {
    /// The label of the form field: the question, or the question and the requested characters.
    pub fn label(&self, texts: &Texts) -> String {
        let question = texts.translate_default(&self.text);
        let numbers: Vec<_> = self.char_positions.iter().map(ToString::to_string).collect();
        match numbers.split_last() {
            None => question,
            Some((only, [])) => texts
                .format(&MessageKey("verify-one-character").with("number", only).with("question", question)),
            Some((last, rest)) => {
                let message = MessageKey("verify-these-characters").with("numbers", rest.join(", "));
                texts.format(&message.with("last", last).with("question", question))
            }
        }
    }

    /// The requested characters of the kept answer.
    pub fn expected_characters(&self) -> Option<Zeroizing<String>> {
        let characters = answer_characters(self.stored_answer.as_ref()?);
        let char_at =
            |position: &usize| position.checked_sub(1).and_then(|position| characters.chars().nth(position));
        Some(self.char_positions.iter().filter_map(char_at).collect::<String>().into())
    }
}

/// The letters of an answer as a caller counts them: normalized, without spaces.
pub fn answer_characters(answer: &SecurityAnswer) -> Zeroizing<String> {
    Zeroizing::new(answer.lowercased().chars().filter(|character| *character != ' ').collect())
}

/// How a policy verifies a caller. For staff the caller always says whole answers and the operator never sees them: with these answers an
/// operator could become an administrator.
pub fn verification_settings(policy: &ManagementPolicy, is_privileged: bool) -> Option<CallerVerification> {
    let settings = policy.helpdesk.verification?;
    let settings =
        if policy.uses_questions() { settings } else { CallerVerification { questions: 0, ..settings } };
    let is_hidden = is_privileged && settings.check == CallerCheck::OperatorSees;
    Some(if is_hidden {
        CallerVerification { check: CallerCheck::OperatorTypes, ..settings }
    } else {
        settings
    })
}

/// The operator's verification of this caller and its end, if it still meets the policy.
pub(super) fn find_proof(
    context: &OperatorContext,
    policy: &ManagementPolicy,
    subject: KeyedHash,
    is_privileged: bool,
) -> Option<(Timestamp, VerificationProof)> {
    let settings = verification_settings(policy, is_privileged)?;
    let (until, proof): (Timestamp, VerificationProof) = context.open_proof(SealedCookie::VerifiedCaller)?;
    let pair = OperatorCallerPair { operator: context.staff.subject, person: subject, policy: policy.id };
    (proof.pair == pair && proof.is_sufficient(policy, settings, is_privileged, context.app.ports.now()))
        .then_some((until, proof))
}

/// How to verify a caller who is not verified yet. `person` is none if the user has no valid profile.
pub fn status(
    context: &OperatorContext,
    policy: &ManagementPolicy,
    is_privileged: bool,
    person: Option<CallerProfile>,
    objection: Option<&ObjectionStatus>,
) -> Result<CallerStatus, AppError> {
    let ports = &context.app.ports;
    let Some(settings) = verification_settings(policy, is_privileged) else {
        return Ok(CallerStatus::VerificationNotRequired);
    };

    let day = ports.now().0 / QUESTION_ROTATION_INTERVAL.0;
    let challenge = match person.filter(|_| !objection.is_some_and(|objection| objection.profile.has_answers))
    {
        Some(person) => build_challenge(context, policy, settings, day, person)?,
        None => None,
    };
    Ok(challenge.map_or(CallerStatus::NoQuestions, CallerStatus::Unverified))
}

/// Chooses the questions of one day. Returns none if the profile has too few.
pub fn build_challenge(
    context: &OperatorContext,
    policy: &ManagementPolicy,
    settings: CallerVerification,
    day: u64,
    person: CallerProfile,
) -> Result<Option<CallerChallenge>, AppError> {
    let ports = &context.app.ports;
    let language = context.texts.language();
    let rank_for = |label: String| {
        let data = format!("passquorum verification {} {day} {label}", person.subject);
        ports.vault.keyed_hash(KeyPurpose::Session, data.as_bytes())
    };
    let mut ranked = Vec::new();
    for (index, entry) in person.profile.entries.iter().enumerate() {
        let QuestionOrigin::Listed(id) = entry.question.origin else { continue };
        let is_eligible =
            policy.qa.kind_of(&entry.question.origin).is_some_and(|kind| settings.from.includes(kind));
        let stored_answer = settings
            .check
            .needs_stored_answers()
            .then(|| stored_answers::open(&*ports.vault, person.guid, entry));
        if !is_eligible || matches!(stored_answer, Some(None)) {
            continue;
        }
        let stored_answer = stored_answer.flatten();
        let mut char_positions = Vec::new();
        if let (CallerCheck::Characters(char_count), Some(stored_answer)) = (settings.check, &stored_answer) {
            let count = answer_characters(stored_answer).chars().count();
            let positions = (1..=count).map(|position| Ok((rank_for(format!("{id} {position}"))?, position)));
            let mut positions = positions.collect::<Result<Vec<_>, AppError>>()?;
            positions.sort_unstable();
            // Never ask for all characters, unless there is only one.
            let max_chars = (char_count as usize).min(count.saturating_sub(1).max(1));
            char_positions = positions.into_iter().map(|(_, position)| position).take(max_chars).collect();
            char_positions.sort_unstable();
        }
        let text = policy.qa.question_text(&entry.question, Some(language)).to_owned();
        ranked
            .push((rank_for(id.to_string())?, CallerQuestion { text, index, char_positions, stored_answer }));
    }
    let question_count = settings.questions as usize;
    if question_count == 0 || ranked.len() < question_count {
        return Ok(None);
    }
    ranked.sort_unstable_by_key(|(rank, _)| *rank);
    let mut questions: Vec<CallerQuestion> =
        ranked.into_iter().map(|(_, question)| question).take(question_count).collect();
    questions.sort_unstable_by_key(|question| question.index);
    Ok(Some(CallerChallenge { day, settings, questions, person }))
}

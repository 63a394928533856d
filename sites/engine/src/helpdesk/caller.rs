//! Whether an operator has verified a caller, and else which questions the caller has to answer.
//!
//! Invariants: the choice of questions and characters changes once a day and is the same for all operators, so asking again gives no
//! others; no operator sees the answers of users who may use the Admin or the Helpdesk site.

use super::operator::OperatorContext;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::profiles::stored_answers;
use crate::visitor::session::SealedCookie;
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
    pub fn may_be_helped(&self) -> bool {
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
    pub by: CallerVerification,
    pub at: Timestamp,
    #[serde(default)]
    pub way: VerificationMethod,
}

impl VerificationProof {
    /// Whether it still meets the present settings of the policy.
    fn suffices(
        &self,
        policy: &ManagementPolicy,
        settings: CallerVerification,
        is_privileged: bool,
        now: Timestamp,
    ) -> bool {
        let is_allowed = match &self.way {
            VerificationMethod::Questions => {
                let by = CallerVerification {
                    questions: settings.questions,
                    valid_for: settings.valid_for,
                    ..self.by
                };
                by == settings && (1..=self.by.questions).contains(&settings.questions)
            }
            VerificationMethod::Method(factor) => policy.caller_factors().any(|one| one == factor),
            VerificationMethod::Another => allows_another_way(&policy.helpdesk, is_privileged),
        };
        is_allowed && now < self.at.plus(settings.valid_for)
    }
}

/// Whether the operator's word is enough. It never is for staff.
pub fn allows_another_way(helpdesk: &HelpdeskPolicy, is_privileged: bool) -> bool {
    helpdesk.another_way && !is_privileged
}

/// The questions for one caller on one day.
pub struct CallerChallenge {
    /// The day on which these questions were chosen. The form sends it back.
    pub day: u64,
    pub settings: CallerVerification,
    pub asked: Vec<CallerQuestion>,
    pub person: CallerProfile,
}

pub struct CallerQuestion {
    pub text: String,
    /// Its position in the profile.
    pub place: usize,
    /// The requested characters of the answer, counted from 1. Empty for the whole answer.
    pub characters: Vec<usize>,
    /// The answer in clear, if characters of it are compared or the operator sees it.
    pub kept: Option<SecurityAnswer>,
}

#[derive(Clone)]
pub struct CallerProfile {
    pub subject: KeyedHash,
    pub guid: ObjectGuid,
    pub profile: QaProfile,
}

impl CallerChallenge {
    /// Whether the operator is shown the answers.
    pub fn shows(&self) -> bool {
        self.settings.how == CallerCheck::OperatorSees
    }

    pub fn asks_characters(&self) -> bool {
        matches!(self.settings.how, CallerCheck::Characters(_))
    }
}

impl CallerQuestion {
    /// The label of the form field: the question, or the question and the requested characters.
    pub fn label(&self, texts: &Texts) -> String {
        let question = texts.written(&self.text);
        let numbers: Vec<_> = self.characters.iter().map(ToString::to_string).collect();
        match numbers.split_last() {
            None => question,
            Some((only, [])) => {
                texts.say(&MessageKey("verify-one-character").with("number", only).with("question", question))
            }
            Some((last, rest)) => {
                let message = MessageKey("verify-these-characters").with("numbers", rest.join(", "));
                texts.say(&message.with("last", last).with("question", question))
            }
        }
    }

    /// The requested characters of the kept answer.
    pub fn expected(&self) -> Option<Zeroizing<String>> {
        let letters = letters(self.kept.as_ref()?);
        let wanted = |place: &usize| place.checked_sub(1).and_then(|place| letters.chars().nth(place));
        Some(self.characters.iter().filter_map(wanted).collect::<String>().into())
    }
}

/// The letters of an answer as a caller counts them: normalized, without spaces.
pub fn letters(answer: &SecurityAnswer) -> Zeroizing<String> {
    Zeroizing::new(answer.lowercased().chars().filter(|letter| *letter != ' ').collect())
}

/// How a policy verifies a caller. For staff the caller always says whole answers and the operator never sees them: with these answers an
/// operator could become an administrator.
pub fn settings(policy: &ManagementPolicy, is_privileged: bool) -> Option<CallerVerification> {
    let settings = policy.helpdesk.verification?;
    let settings =
        if policy.uses_questions() { settings } else { CallerVerification { questions: 0, ..settings } };
    let is_hidden = is_privileged && settings.how == CallerCheck::OperatorSees;
    Some(if is_hidden {
        CallerVerification { how: CallerCheck::OperatorTypes, ..settings }
    } else {
        settings
    })
}

/// Returns whether the caller is verified or how to do it. `person` is none if the user has no valid profile.
pub fn caller(
    context: &OperatorContext,
    policy: &ManagementPolicy,
    subject: KeyedHash,
    is_privileged: bool,
    person: Option<CallerProfile>,
) -> Result<CallerStatus, AppError> {
    let ports = &context.app.ports;
    let Some(settings) = settings(policy, is_privileged) else {
        return Ok(CallerStatus::VerificationNotRequired);
    };
    let held: Option<(Timestamp, VerificationProof)> = context.brought(SealedCookie::VerifiedCaller);
    let pair = OperatorCallerPair { operator: context.staff.subject, person: subject, policy: policy.id };
    let same = |(_, held): &(Timestamp, VerificationProof)| {
        held.pair == pair && held.suffices(policy, settings, is_privileged, ports.now())
    };
    if let Some((until, _)) = held.filter(same) {
        return Ok(CallerStatus::Verified(until));
    }
    let day = ports.now().0 / QUESTION_ROTATION_INTERVAL.0;
    let sheet = match person {
        Some(person) => sheet(context, policy, settings, day, person)?,
        None => None,
    };
    Ok(sheet.map_or(CallerStatus::NoQuestions, CallerStatus::Unverified))
}

/// Chooses the questions of one day. Returns none if the profile has too few.
pub fn sheet(
    context: &OperatorContext,
    policy: &ManagementPolicy,
    settings: CallerVerification,
    day: u64,
    person: CallerProfile,
) -> Result<Option<CallerChallenge>, AppError> {
    let ports = &context.app.ports;
    let language = context.texts.language();
    let draw = |what: String| {
        let data = format!("passquorum verification {} {day} {what}", person.subject);
        ports.vault.keyed_hash(KeyPurpose::Session, data.as_bytes())
    };
    let mut ranked = Vec::new();
    for (place, entry) in person.profile.entries.iter().enumerate() {
        let QuestionOrigin::Listed(id) = entry.question.origin else { continue };
        let is_asked =
            policy.qa.kind_of(&entry.question.origin).is_some_and(|kind| settings.from.include(kind));
        let kept = settings
            .how
            .needs_kept_answers()
            .then(|| stored_answers::open(&*ports.vault, person.guid, entry));
        if !is_asked || matches!(kept, Some(None)) {
            continue;
        }
        let kept = kept.flatten();
        let mut characters = Vec::new();
        if let (CallerCheck::Characters(wanted), Some(kept)) = (settings.how, &kept) {
            let count = letters(kept).chars().count();
            let places = (1..=count).map(|place| Ok((draw(format!("{id} {place}"))?, place)));
            let mut places = places.collect::<Result<Vec<_>, AppError>>()?;
            places.sort_unstable();
            // Never ask for all characters, unless there is only one.
            let most = (wanted as usize).min(count.saturating_sub(1).max(1));
            characters = places.into_iter().map(|(_, place)| place).take(most).collect();
            characters.sort_unstable();
        }
        let text = policy.qa.text_of(&entry.question, Some(language)).to_owned();
        ranked.push((draw(id.to_string())?, CallerQuestion { text, place, characters, kept }));
    }
    let wanted = settings.questions as usize;
    if wanted == 0 || ranked.len() < wanted {
        return Ok(None);
    }
    ranked.sort_unstable_by_key(|(rank, _)| *rank);
    let mut asked: Vec<CallerQuestion> = ranked.into_iter().map(|(_, asked)| asked).take(wanted).collect();
    asked.sort_unstable_by_key(|asked| asked.place);
    Ok(Some(CallerChallenge { day, settings, asked, person }))
}

//! *Display CAPTCHA*, without a third-party service. Either the browser computes a proof of work, or the user answers a
//! question after a minimum delay.
//!
//! A challenge is a timestamp and a keyed hash of that timestamp and a scope: one step of a run, or one search. So
//! nodes store nothing, and any node can verify it. It is valid only in its scope, where passing a second time gains
//! nothing.

use super::{ActivityHandler, Sample};
use crate::attempt::limits;
use crate::configuration::settings::{Entry, Setting, setting};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Texts, text};
use crate::ports::Ports;
use crate::run::{Context, StepResult};
use crate::visitor::Form;
use crate::visitor::origin::Origin;
use crate::visitor::step_form::{Field, InputKind, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use passquorum_domain::policy::workflow::Captcha;
use passquorum_domain::types::time::{Span, Timestamp};
use subtle::ConstantTimeEq as _;

/// The form field that sends the challenge back.
const CHALLENGE: &str = "challenge";

#[async_trait]
impl ActivityHandler for Captcha {
    fn label(&self) -> &'static str {
        "Display CAPTCHA"
    }

    fn key(&self) -> &'static str {
        "captcha"
    }

    fn about(&self) -> &'static str {
        "Blocks bots, without a third-party service."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[
                setting(
                    "difficulty",
                    "Difficulty (bits)",
                    "8 to 22. Each additional bit doubles the work of the browser. Users do not notice 16 bits. 22 bits take a slow phone half a minute.",
                    Entry::Number,
                ),
                setting(
                    "pause",
                    "Wait time without JavaScript",
                    "How long a user has to wait before they can answer a question instead. At most a minute.",
                    Entry::Seconds,
                ),
            ]
        }
    }

    fn part(&self) -> Option<Key> {
        Some(Key("part-captcha"))
    }

    async fn show(
        &self,
        context: &Context<'_>,
        input: Option<&Form>,
        texts: &Texts,
    ) -> Result<StepForm, Failure> {
        let challenge = Check::of_step(context, *self).page_challenge(input)?;
        Ok(form(challenge.text, self.difficulty, challenge.terms, pause_seconds(*self), texts))
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepForm> {
        Some(form("example".to_owned(), self.difficulty, (3, 4), pause_seconds(*self), sample.texts))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<StepResult, Failure> {
        let problems = Check::of_step(context, *self).judge(form).await?;
        Ok(if problems.is_empty() { StepResult::passed() } else { StepResult::retry(problems) })
    }

    fn shows_again(&self, field: &str) -> bool {
        field == CHALLENGE
    }
}

/// Derives bytes from the scope of the check and a purpose. Without the realm key they are unpredictable.
type Draw<'a> = dyn Fn(&str) -> Result<[u8; 32], Failure> + Send + Sync + 'a;

/// A CAPTCHA that a visitor must pass to continue.
pub struct Check<'a> {
    pub ports: &'a Ports,
    pub origin: Origin,
    pub settings: Captcha,
    pub draw: Box<Draw<'a>>,
}

pub(super) struct Challenge {
    made_at: Timestamp,
    pub(super) text: String,
    pub(super) terms: (u8, u8),
}

impl<'a> Check<'a> {
    pub(super) fn of_step(context: &'a Context<'_>, settings: Captcha) -> Self {
        let place = u32::try_from(context.progress.position).unwrap_or(u32::MAX);
        let ports = &context.app.ports;
        let draw = move |purpose: &str| context.progress.draw(ports, purpose, place);
        Self { ports, origin: context.origin, settings, draw: Box::new(draw) }
    }

    fn made_at(&self, made_at: Timestamp) -> Result<Challenge, Failure> {
        let drawn = (self.draw)(&format!("captcha {}", made_at.0))?;
        let [first, second, proof @ ..] = drawn;
        let text = format!("{}.{}", made_at.0, HEXLOWER.encode(&proof[..12]));
        Ok(Challenge { made_at, text, terms: (2 + first % 18, 2 + second % 18) })
    }

    /// The challenge in a form, if the realm issued it for this scope.
    fn given(&self, form: &Form) -> Result<Option<Challenge>, Failure> {
        let given = form.text(CHALLENGE).unwrap_or("");
        let Some(made_at) = given.split('.').next().and_then(|at| at.parse().ok()) else { return Ok(None) };
        let ours = self.made_at(Timestamp(made_at))?;
        let same: bool = ours.text.as_bytes().ct_eq(given.as_bytes()).into();
        Ok(same.then_some(ours))
    }

    /// How much longer the visitor must wait before answering.
    fn left(&self, challenge: &Challenge) -> Option<Span> {
        let waited = self.ports.now().since(challenge.made_at);
        self.settings.pause.0.checked_sub(waited.0).filter(|left| *left > 0).map(Span)
    }

    /// The form's challenge until the delay is over, and otherwise a new one.
    pub(super) fn page_challenge(&self, form: Option<&Form>) -> Result<Challenge, Failure> {
        let kept = match form {
            Some(form) => self.given(form)?.filter(|kept| self.left(kept).is_some()),
            None => None,
        };
        kept.map_or_else(|| self.made_at(self.ports.now()), Ok)
    }

    /// Returns the errors in the answer. Empty if the visitor passes.
    pub async fn judge(&self, form: &Form) -> Result<Problems, Failure> {
        let mut problems = Problems::default();
        let Some(challenge) = self.given(form)? else {
            problems.add("", text::CHECK_OVER);
            return Ok(problems);
        };
        let given = |field| form.text(field).map(str::trim).filter(|given| !given.is_empty());
        let work = given("work").and_then(|number| number.parse().ok());
        if work.is_some_and(|number| self.settings.is_solved(&challenge.text, number)) {
            return Ok(problems);
        }
        let Some(sum) = given("sum") else {
            problems.add("sum", text::CHECK_NOT_DONE);
            return Ok(problems);
        };
        if let Some(left) = self.left(&challenge) {
            problems.add("sum", text::too_early(left));
            return Ok(problems);
        }
        if !challenge.is_answered(sum) {
            limits::count_source(self.ports, self.origin).await?;
            problems.add("sum", text::CHECK_WRONG);
        }
        Ok(problems)
    }
}

impl Challenge {
    fn is_answered(&self, typed: &str) -> bool {
        let (one, other) = self.terms;
        passquorum_text::folded(typed).parse() == Ok(u16::from(one) + u16::from(other))
    }
}

pub(super) fn pause_seconds(settings: Captcha) -> u32 {
    u32::try_from(settings.pause.0.div_ceil(1000)).unwrap_or(u32::MAX)
}

/// The form takes a proof of work or the answer to a question. Either is enough.
pub(super) fn form(challenge: String, bits: u8, terms: (u8, u8), pause: u32, texts: &Texts) -> StepForm {
    const SUM: &str = "sum";
    let question = texts.say(&Key("captcha-sum").with("one", terms.0).with("other", terms.1));
    let wait = (pause > 0).then(|| texts.say(&Key("captcha-pause").with("count", pause)));
    let hints = std::iter::once(texts.text("captcha-type")).chain(wait).collect();
    let work = InputKind::Work { challenge: challenge.clone(), bits, instead: SUM.to_owned() };
    StepForm::new("Captcha", texts.text("captcha-title"), texts)
        .saying(Paragraph::soft([texts.text("captcha-lead")]))
        .asking([
            Field { value: challenge, ..Field::new(CHALLENGE, String::new(), InputKind::Fixed) },
            Field { is_required: false, ..Field::new("work", String::new(), work) },
            Field { is_required: false, hints, ..Field::typed(SUM, question, Typing::Number).long(None, 9) },
        ])
}

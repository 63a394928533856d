//! *Display CAPTCHA*, without a third-party service. Either the browser computes a proof of work, or the user answers a
//! question after a minimum delay.
//!
//! A challenge is a timestamp and a keyed hash of that timestamp and a scope: one step of a run, or one search. So
//! nodes store nothing, and any node can verify it. It is valid only in its scope, where passing a second time gains
//! nothing.
//!
//! A service would learn of each visitor, and pictures exclude people.

use super::{ActivityHandler, PreviewContext};
use crate::attempt::limits;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::ports::Ports;
use crate::run::{RunContext, StepResult};
use crate::settings::{Setting, SettingInput, setting};
use crate::visitor::FormData;
use crate::visitor::origin::VisitorOrigin;
use crate::visitor::step_form::{InputKind, Paragraph, StepField, StepForm, TextInputKind};
use crate::visitor::variant_index::VariantIndex;
use data_encoding::HEXLOWER;
use passquorum_async_methods::async_methods;
use passquorum_domain::policy::workflow::Captcha;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq as _;

/// The form field that sends the challenge back.
const CHALLENGE_FIELD: &str = "challenge";

#[async_methods]
impl ActivityHandler for Captcha {
    fn label(&self) -> &'static str {
        "Display CAPTCHA"
    }

    fn key(&self) -> &'static str {
        "captcha"
    }

    fn description(&self) -> &'static str {
        "Blocks bots, without a third-party service."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[
                setting(
                    "difficulty",
                    "Difficulty (bits)",
                    "8 to 22. Each additional bit doubles the work of the browser. Users do not notice 16 bits. 22 bits take a slow phone half a minute.",
                    SettingInput::Number,
                ),
                setting(
                    "pause",
                    "Wait time without JavaScript",
                    "A browser without JavaScript shows a question instead of the automatic check. The user must wait this long before answering. At most a minute.",
                    SettingInput::Seconds,
                ),
            ]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-captcha"))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(CaptchaCheck::for_step(context, *self).view(input)?.into_form(texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(CaptchaView::new("example".to_owned(), (3, 4), *self).into_form(context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let problems = CaptchaCheck::for_step(context, *self).verify(form).await?;
        Ok(if problems.is_empty() { StepResult::passed() } else { StepResult::retry(problems) })
    }

    fn retains_input(&self, field: &str) -> bool {
        field == CHALLENGE_FIELD
    }
}

/// Derives bytes from the scope of the check and a purpose. Without the realm key they are unpredictable.
type DeriveBytesFn<'a> = dyn Fn(&str) -> Result<[u8; 32], AppError> + Send + Sync + 'a;

/// A CAPTCHA that a visitor must pass to continue.
pub struct CaptchaCheck<'a> {
    pub ports: &'a Ports,
    pub origin: VisitorOrigin,
    pub settings: Captcha,
    pub derive_bytes: Box<DeriveBytesFn<'a>>,
}

struct CaptchaChallenge {
    issued_at: Timestamp,
    text: String,
    terms: (u8, u8),
}

impl<'a> CaptchaCheck<'a> {
    fn for_step(context: &'a RunContext<'_>, settings: Captcha) -> Self {
        let position = u32::try_from(context.progress.position).unwrap_or(u32::MAX);
        let ports = &context.app.ports;
        let derive_bytes = move |purpose: &str| context.progress.derive_bytes(ports, purpose, position);
        Self { ports, origin: context.origin, settings, derive_bytes: Box::new(derive_bytes) }
    }

    fn challenge_at(&self, issued_at: Timestamp) -> Result<CaptchaChallenge, AppError> {
        let bytes = (self.derive_bytes)(&format!("captcha {}", issued_at.0))?;
        let [first, second, proof @ ..] = bytes;
        let text = format!("{}.{}", issued_at.0, HEXLOWER.encode(&proof[..12]));
        Ok(CaptchaChallenge { issued_at, text, terms: (2 + first % 18, 2 + second % 18) })
    }

    /// The challenge in a form, if the realm issued it for this scope.
    fn submitted_challenge(&self, form: &FormData) -> Result<Option<CaptchaChallenge>, AppError> {
        let input = form.text(CHALLENGE_FIELD).unwrap_or("");
        let Some(issued_at) = input.split('.').next().and_then(|at| at.parse().ok()) else { return Ok(None) };
        let expected = self.challenge_at(Timestamp(issued_at))?;
        let is_match: bool = expected.text.as_bytes().ct_eq(input.as_bytes()).into();
        Ok(is_match.then_some(expected))
    }

    /// How much longer the visitor must wait before answering.
    fn remaining_delay(&self, challenge: &CaptchaChallenge) -> Option<Span> {
        let waited = self.ports.now().since(challenge.issued_at);
        self.settings.pause.0.checked_sub(waited.0).filter(|remaining| *remaining > 0).map(Span)
    }

    /// Has the form's challenge until the delay is over, and otherwise a new one.
    pub(crate) fn view(&self, form: Option<&FormData>) -> Result<CaptchaView, AppError> {
        let previous = match form {
            Some(form) => {
                self.submitted_challenge(form)?.filter(|previous| self.remaining_delay(previous).is_some())
            }
            None => None,
        };
        let challenge = previous.map_or_else(|| self.challenge_at(self.ports.now()), Ok)?;
        Ok(CaptchaView::new(challenge.text, challenge.terms, self.settings))
    }

    /// Returns the errors in the answer. Empty if the visitor passes.
    pub async fn verify(&self, form: &FormData) -> Result<FieldErrors, AppError> {
        let mut problems = FieldErrors::default();
        let Some(challenge) = self.submitted_challenge(form)? else {
            problems.add("", text::CAPTCHA_EXPIRED);
            return Ok(problems);
        };
        let value_of = |field| form.text(field).map(str::trim).filter(|input| !input.is_empty());
        let work = value_of("work").and_then(|number| number.parse().ok());
        if work.is_some_and(|number| self.settings.is_solved(&challenge.text, number)) {
            return Ok(problems);
        }
        let Some(sum) = value_of("sum") else {
            problems.add("sum", text::CAPTCHA_NOT_DONE);
            return Ok(problems);
        };
        if let Some(remaining) = self.remaining_delay(&challenge) {
            problems.add("sum", text::too_early(remaining));
            return Ok(problems);
        }
        if !challenge.is_correct_sum(sum) {
            limits::count_source(self.ports, self.origin).await?;
            problems.add("sum", text::CAPTCHA_WRONG);
        }
        Ok(problems)
    }
}

impl CaptchaChallenge {
    fn is_correct_sum(&self, input: &str) -> bool {
        let (first, second) = self.terms;
        passquorum_text::fold_case(input).parse() == Ok(u16::from(first) + u16::from(second))
    }
}

/// What the page of a CAPTCHA shows. DMZ nodes get it before a search, so its serialized form must not change.
#[derive(Serialize, Deserialize)]
pub struct CaptchaView {
    variant: VariantIndex<8>,
    /// The input of the browser's computation.
    challenge: String,
    /// The number of leading zero bits that the result must have.
    bits: u8,
    /// The two numbers to add.
    terms: (u8, u8),
    /// The minimum time for an answer, in seconds.
    pause: u32,
}

impl CaptchaView {
    fn new(challenge: String, terms: (u8, u8), settings: Captcha) -> Self {
        let pause = u32::try_from(settings.pause.0.div_ceil(1000)).unwrap_or(u32::MAX);
        Self { variant: VariantIndex, challenge, bits: settings.difficulty, terms, pause }
    }

    /// The form takes a proof of work or the answer to a question. Either is enough.
    pub fn into_form(self, texts: &Texts) -> StepForm {
        const SUM_FIELD: &str = "sum";
        let Self { challenge, bits, terms, pause, .. } = self;
        let question = texts.format(&MessageKey("captcha-sum").with("one", terms.0).with("other", terms.1));
        let wait = (pause > 0).then(|| texts.format(&MessageKey("captcha-pause").with("count", pause)));
        let hints = std::iter::once(texts.text("captcha-type")).chain(wait).collect();
        let work =
            InputKind::Work { challenge: challenge.clone(), bits, fallback_field: SUM_FIELD.to_owned() };
        StepForm::new("Captcha", texts.text("captcha-title"), texts)
            .with_text(Paragraph::muted([texts.text("captcha-lead")]))
            .with_fields([
                StepField {
                    value: challenge,
                    ..StepField::new(CHALLENGE_FIELD, String::new(), InputKind::Fixed)
                },
                StepField { is_required: false, ..StepField::new("work", String::new(), work) },
                StepField {
                    is_required: false,
                    hints,
                    ..StepField::text_input(SUM_FIELD, question, TextInputKind::Number).with_length(None, 9)
                },
            ])
    }
}

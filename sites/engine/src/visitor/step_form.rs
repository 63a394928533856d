//! The page of a step as texts, fields and buttons in one language. Sites draw it and programs read it without knowing the activity.

use crate::locale::Texts;
use crate::visitor::FormData;
use passquorum_rules::requirement::PasswordRequirement;
use serde::{Deserialize, Serialize};

/// The fixed field from which the page tells the browser which passkeys the user still has.
pub const ACCEPTED_PASSKEYS_FIELD: &str = "accepted-passkeys";

/// On a page that also takes a code, the script asks the browser for a passkey when this button is pressed.
pub(crate) const PASSKEY_BUTTON: &str = "use-passkey";

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct StepForm {
    /// The activity's name in the configuration.
    pub kind: String,
    pub title: String,
    pub text: Vec<Paragraph>,
    pub groups: Vec<StepFieldGroup>,
    /// Further paragraphs below the fields.
    pub notes: Vec<Paragraph>,
    /// The first one submits the fields.
    pub buttons: Vec<StepButton>,
}

impl StepForm {
    /// The name of a note which says that only a passcode helps. A page adds the link, since that depends on its entry point.
    pub const NEEDS_PASSCODE: &'static str = "needs-passcode";
    /// The name of a note which says that the last form has succeeded.
    pub const SUCCESS_NOTE: &'static str = "success";
    /// The name of a note for users who cannot pass the page.
    pub const HELP_NOTE: &'static str = "help";
    /// The name of a note which explains a method that the user does not have.
    pub const UNUSED_METHOD: &'static str = "unused";
    /// The choice of a method. If it is not required, a page shows its options as buttons.
    pub const METHOD_FIELD: &'static str = "method";

    /// Whether it only shows the task's result.
    #[must_use]
    pub fn is_last(&self) -> bool {
        self.buttons.is_empty()
            && self
                .groups
                .iter()
                .flat_map(|group| &group.fields)
                .any(|field| matches!(field.input, InputKind::Shown))
    }

    /// A form with this heading and the button *Continue*.
    pub fn new(kind: &str, title: String, texts: &Texts) -> Self {
        let buttons = vec![StepButton::new("", texts.text("continue"))];
        let text = Vec::new();
        let groups = Vec::new();
        let notes = Vec::new();
        Self { kind: kind.to_owned(), title, text, groups, notes, buttons }
    }

    pub fn with_text(mut self, paragraph: Paragraph) -> Self {
        self.text.push(paragraph);
        self
    }

    pub fn with_note(mut self, paragraph: Paragraph) -> Self {
        self.notes.push(paragraph);
        self
    }

    /// Adds fields without a heading.
    pub fn with_fields(mut self, fields: impl IntoIterator<Item = StepField>) -> Self {
        self.groups.push(StepFieldGroup { legend: None, fields: fields.into_iter().collect() });
        self
    }

    /// Replaces the button *Continue*.
    pub fn with_buttons(self, buttons: impl IntoIterator<Item = StepButton>) -> Self {
        Self { buttons: buttons.into_iter().collect(), ..self }
    }

    pub fn fields(&self) -> impl Iterator<Item = &StepField> {
        self.groups.iter().flat_map(|group| &group.fields)
    }

    /// Puts what the user entered before into the fields that hold no secret.
    pub fn prefill(mut self, submitted: Option<&FormData>) -> Self {
        let fields = self.groups.iter_mut().flat_map(|group| &mut group.fields);
        for field in fields.filter(|field| matches!(field.input, InputKind::Text { .. }) && !field.is_secret)
        {
            if let Some(value) = submitted.and_then(|form| form.text(&field.name)) {
                field.value = value.to_owned();
            }
        }
        self
    }

    /// Whether the page needs the script for factors.
    pub fn needs_factor_script(&self) -> bool {
        self.fields().any(|field| {
            matches!(field.input, InputKind::Passkey { .. } | InputKind::Wait { .. })
                || field.name == ACCEPTED_PASSKEYS_FIELD
        })
    }

    /// Whether the main button is among the fields.
    pub fn has_recommendation(&self) -> bool {
        self.fields().any(StepField::is_recommended)
    }

    /// For a window without passkeys: offers none beside a code, and recommends an app in place of one.
    pub fn avoid_passkeys(&mut self) {
        if self.buttons.extract_if(.., |button| button.name == PASSKEY_BUTTON).count() > 0 {
            self.take_field(|field| matches!(field.input, InputKind::Passkey { .. }));
        }
        if !self.fields().any(|field| field.name == "add-passkey" && field.is_recommended()) {
            return;
        }
        for field in self.groups.iter_mut().flat_map(|group| &mut group.fields) {
            match field.name.as_str() {
                "add-passkey" => field.value.clear(),
                "add-app" => ButtonRole::Recommended.as_str().clone_into(&mut field.value),
                _ => {}
            }
        }
    }

    /// Moves the recommended method to the top, and takes out the others that the user could add. A page folds those away.
    pub fn split_off_alternatives(&mut self) -> Option<Self> {
        let is_recommended = |group: &StepFieldGroup| group.fields.iter().any(StepField::is_recommended);
        let is_alternative = |group: &mut StepFieldGroup| group.is_unused_method() && !is_recommended(group);
        if !self.has_recommendation()
            && self.groups.iter().all(|group| group.legend.is_none() || group.is_unused_method())
        {
            return None;
        }
        let groups: Vec<_> = self.groups.extract_if(.., is_alternative).collect();
        self.groups.sort_by_key(|group| !is_recommended(group));
        (!groups.is_empty()).then(|| Self { groups, ..Self::default() })
    }

    /// Takes out a field that a page shows apart from the others.
    pub fn take_field(&mut self, is_wanted: impl Fn(&StepField) -> bool) -> Option<StepField> {
        self.groups.iter_mut().find_map(|group| group.fields.extract_if(.., |field| is_wanted(field)).next())
    }

    pub fn is_method_choice(&self) -> bool {
        self.kind == "AuthenticationMethods"
    }

    pub fn has_password(&self) -> bool {
        self.fields().any(|field| {
            matches!(
                field.input,
                InputKind::Text { kind: TextInputKind::Password | TextInputKind::NewPassword, .. }
            )
        })
    }

    /// Whether a link leads on, so that no button submits the fields.
    pub fn has_link(&self) -> bool {
        self.fields().any(|field| matches!(field.input, InputKind::Link))
    }

    /// Whether the browser has to compute a number while the user waits.
    pub fn has_proof_of_work(&self) -> bool {
        self.fields().any(|field| matches!(field.input, InputKind::Work { .. }))
    }
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Paragraph {
    pub sentences: Vec<String>,
    /// A name or address at its end, which the page emphasises.
    #[serde(rename = "about")]
    pub emphasis: String,
    #[serde(rename = "is_soft")]
    pub is_muted: bool,
    /// A list below it.
    pub items: Vec<String>,
}

impl Paragraph {
    pub fn muted(sentences: impl IntoIterator<Item = String>) -> Self {
        Self { sentences: sentences.into_iter().collect(), is_muted: true, ..Self::default() }
    }

    pub fn with_emphasis(text: String, emphasis: String) -> Self {
        Self { emphasis, ..text.into() }
    }
}

impl Paragraph {
    /// The whole paragraph as plain lines.
    pub fn into_lines(self) -> Vec<String> {
        let Self { mut sentences, emphasis, items, is_muted: _ } = self;
        if let Some(last) = sentences.last_mut().filter(|_| !emphasis.is_empty()) {
            last.push(' ');
            last.push_str(&emphasis);
        }
        sentences.extend(items);
        sentences
    }
}

impl From<String> for Paragraph {
    fn from(text: String) -> Self {
        Self { sentences: vec![text], ..Self::default() }
    }
}

/// Fields that belong together.
#[derive(Debug, Serialize, Deserialize)]
pub struct StepFieldGroup {
    pub legend: Option<Legend>,
    pub fields: Vec<StepField>,
}

impl StepFieldGroup {
    pub fn has_heading(&self, text: &str) -> bool {
        self.legend.as_ref().is_some_and(|legend| legend.text() == text)
    }

    pub(crate) fn is_unused_method(&self) -> bool {
        self.fields.iter().any(|field| field.name == StepForm::UNUSED_METHOD)
    }
}

/// The heading of a group.
#[derive(Debug, Serialize, Deserialize)]
pub enum Legend {
    /// Only distinguishes the group from others on the page.
    Number(String),
    /// Says what the fields are about.
    Heading(String),
}

impl Legend {
    pub fn text(&self) -> &str {
        match self {
            Self::Number(text) | Self::Heading(text) => text,
        }
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct StepField {
    pub name: String,
    pub label: String,
    #[serde(rename = "takes")]
    pub input: InputKind,
    /// Whether only the user may see the value.
    pub is_secret: bool,
    pub is_required: bool,
    /// The initial value.
    pub value: String,
    pub hints: Vec<String>,
    /// The rules for a new password.
    pub rules: Vec<RuleText>,
}

/// The kind of input of a field.
#[derive(Debug, Serialize, Deserialize)]
pub enum InputKind {
    Text {
        #[serde(rename = "typing")]
        kind: TextInputKind,
        min_length: Option<u32>,
        max_length: Option<u32>,
    },
    Choice {
        options: Vec<StepChoice>,
        /// Whether the page shows all options at once.
        is_open: bool,
    },
    Checkbox,
    /// No input: the label is a text to read.
    Note,
    /// A fixed value, which the form sends back.
    Fixed,
    /// A number such that the SHA-256 of the challenge, a colon and the number begins with this many zero bits.
    Work {
        challenge: String,
        bits: u8,
        /// The field that the visitor may fill in instead.
        #[serde(rename = "instead")]
        fallback_field: String,
    },
    /// No input: the user reads or copies the value, which may have several lines.
    Shown,
    /// No input: the user scans the value with another device.
    QrCode,
    /// No input: the user goes to the address in the value.
    Link,
    /// A button among the fields, which sends the form with its name.
    Button {
        /// What the button applies to. May be empty.
        #[serde(rename = "about")]
        target: String,
    },
    /// A browser's response to these options of Web Authentication, as JSON.
    Passkey {
        options: String,
        /// Whether they create a passkey.
        creates: bool,
    },
    /// No input: the user approves on another device, and the form is sent again after this time.
    Wait {
        seconds: u8,
    },
}

/// The kind of text, so that a browser offers the right keyboard and completion.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TextInputKind {
    Words,
    /// Text that the page hides.
    Secret,
    /// Text that the user may hide.
    Answer,
    Password,
    NewPassword,
    MailAddress,
    /// Digits from an email.
    Code,
    /// Letters and digits from the helpdesk.
    Passcode,
    Number,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct StepChoice {
    pub value: String,
    pub label: String,
}

/// A rule for a new password in words, and how a browser can check it.
#[derive(Debug, Serialize, Deserialize)]
pub struct RuleText {
    pub text: String,
    /// What a browser must find met to tick the line. None if only the node can tell.
    pub check: Option<Vec<PasswordRequirement>>,
}

impl RuleText {
    /// The check as the browser's copy of the rules reads it.
    #[must_use]
    pub fn check_as_json(&self) -> Option<String> {
        serde_json::to_string(self.check.as_ref()?).ok()
    }
}

/// How a page presents a button among the fields. It travels as the button's value.
#[derive(Clone, Copy)]
pub(crate) enum ButtonRole {
    Recommended,
    RemovesCredential,
    ReplacesCodes,
}

impl ButtonRole {
    const ALL: [Self; 3] = [Self::Recommended, Self::RemovesCredential, Self::ReplacesCodes];

    fn as_str(self) -> &'static str {
        match self {
            Self::Recommended => "any",
            Self::RemovesCredential => "removes",
            Self::ReplacesCodes => "replaces",
        }
    }
}

impl StepField {
    pub fn new(name: impl Into<String>, label: String, input: InputKind) -> Self {
        Self {
            name: name.into(),
            label,
            input,
            is_secret: false,
            is_required: true,
            value: String::new(),
            hints: Vec::new(),
            rules: Vec::new(),
        }
    }

    pub fn text_input(name: impl Into<String>, label: String, kind: TextInputKind) -> Self {
        use TextInputKind::{
            Answer, Code, MailAddress, NewPassword, Number, Passcode, Password, Secret, Words,
        };
        let is_secret = match kind {
            Secret | Answer | Password | NewPassword | Code | Passcode => true,
            Words | MailAddress | Number => false,
        };
        let input = InputKind::Text { kind, min_length: None, max_length: None };
        Self { is_secret, ..Self::new(name, label, input) }
    }

    /// A secret that the page shows to its user.
    pub fn displayed_secret(name: &str, label: String, input: InputKind, value: &str) -> Self {
        Self { is_secret: true, is_required: false, value: value.to_owned(), ..Self::new(name, label, input) }
    }

    pub fn button(name: String, label: String, target: String) -> Self {
        Self { is_required: false, ..Self::new(name, label, InputKind::Button { target }) }
    }

    pub(crate) fn with_role(self, role: Option<ButtonRole>) -> Self {
        Self { value: role.map_or("", ButtonRole::as_str).to_owned(), ..self }
    }

    fn role(&self) -> Option<ButtonRole> {
        let is_button = matches!(self.input, InputKind::Button { .. });
        ButtonRole::ALL.into_iter().find(|role| is_button && role.as_str() == self.value)
    }

    /// Whether this button adds the best next method.
    pub fn is_recommended(&self) -> bool {
        matches!(self.role(), Some(ButtonRole::Recommended))
    }

    /// What the user confirms before this button destroys a credential.
    pub fn question(&self, texts: &Texts) -> Option<String> {
        match self.role()? {
            ButtonRole::RemovesCredential => Some(texts.text("methods-remove-ask")),
            ButtonRole::ReplacesCodes => Some(texts.text("new-codes-ask")),
            ButtonRole::Recommended => None,
        }
    }

    /// Sets the minimum and maximum length of the text.
    pub fn with_length(mut self, min: impl Into<Option<u32>>, max: u32) -> Self {
        if let InputKind::Text { min_length, max_length, .. } = &mut self.input {
            (*min_length, *max_length) = (min.into(), Some(max));
        }
        self
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct StepButton {
    /// The field that the button sends with the form. Empty for none.
    pub name: String,
    pub label: String,
    /// What it sends in place of `on`. Only a site sets it.
    #[serde(skip)]
    pub value: Option<String>,
}

impl StepButton {
    pub fn new(name: &str, label: String) -> Self {
        Self { name: name.to_owned(), label, value: None }
    }
}

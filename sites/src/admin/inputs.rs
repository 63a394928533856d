//! An edit form as data: sections of inputs, each with its value and what is wrong with it. One template shows them all.

use super::fields::Fields;
use super::lookup::Lookup;
use passquorum_domain::config::Problem;

/// A group of inputs under one heading.
pub(super) struct Section {
    pub(super) title: String,
    pub(super) note: String,
    pub(super) inputs: Vec<Input>,
    /// Whether only administrators with the full role may change it, on any page.
    pub(super) is_reserved: bool,
    /// Whether it is read-only for this administrator.
    pub(super) is_locked: bool,
    /// Whether it shows only its title until the administrator opens it.
    is_folded: bool,
    /// The tab that shows it. Empty if it is always shown.
    pub(super) tab: &'static str,
}

pub(super) struct Input {
    pub(super) name: String,
    pub(super) label: String,
    pub(super) hint: String,
    pub(super) control: Control,
    pub(super) problem: Option<String>,
    /// What the directory offers for it while the administrator types.
    pub(super) lookup: Option<Lookup>,
    /// Whether it is folded away at the end of its section.
    pub(super) is_rare: bool,
}

/// The kind of an input, with its value.
pub(super) enum Control {
    /// One line.
    Line(String),
    /// A whole number.
    Number(String),
    /// One entry per line.
    Lines(String),
    /// Paragraphs.
    Text(String),
    /// A box to tick.
    Check(bool),
    /// One of a list.
    Choice {
        /// The selected value.
        value: String,
        /// The value and label of each option.
        options: Vec<(String, String)>,
    },
    /// A file.
    File {
        /// The content of the chosen file, in base64.
        value: String,
        /// The file types that the browser offers.
        kinds: &'static str,
    },
    /// A secret, which is never shown. If one was just typed, this holds it sealed for this browser.
    Secret(Option<String>),
}

impl Section {
    pub(super) fn new(title: impl Into<String>, note: impl Into<String>, inputs: Vec<Input>) -> Self {
        let (title, note) = (title.into(), note.into());
        Self { title, note, inputs, is_reserved: false, is_locked: false, is_folded: false, tab: "" }
    }

    pub(super) fn in_tab(self, tab: &'static str) -> Self {
        Self { tab, ..self }
    }

    /// Folds away the inputs that few realms need.
    pub(super) fn with_rare(mut self, is_rare: impl Fn(&Input) -> bool) -> Self {
        for input in &mut self.inputs {
            input.is_rare = is_rare(input);
        }
        self
    }

    pub(super) fn rare(&self) -> Vec<&Input> {
        self.inputs.iter().filter(|input| input.is_rare).collect()
    }

    /// The rare inputs are shown if one of them has a problem.
    pub(super) fn shows_rare(&self) -> bool {
        self.rare().iter().any(|input| input.problem.is_some())
    }

    /// Folds a section that has no effect while its first input is empty.
    pub(super) fn folded(self) -> Self {
        Self { is_folded: true, ..self }
    }

    /// A folded section opens once it is turned on or has a problem.
    pub(super) fn is_closed(&self) -> bool {
        let is_on = self.inputs.first().and_then(Input::untouched).is_some_and(|value| !value.is_empty());
        self.is_folded && !is_on && self.inputs.iter().all(|input| input.problem.is_none())
    }

    /// Reserves the section for administrators with the full role.
    pub(super) fn reserved(self) -> Self {
        Self { is_reserved: true, ..self }
    }
}

impl Input {
    pub(super) fn new(name: impl Into<String>, label: &str, hint: &str, control: Control) -> Self {
        let (label, hint) = (label.to_owned(), hint.to_owned());
        Self { name: name.into(), label, hint, control, problem: None, lookup: None, is_rare: false }
    }

    pub(super) fn looking_up(self, lookup: Lookup) -> Self {
        Self { lookup: Some(lookup), ..self }
    }

    /// Whether it holds the text of another input in another language.
    pub(super) fn is_translation(&self) -> bool {
        self.name.rsplit('.').nth(1).is_some_and(|of| ["names", "descriptions"].contains(&of))
    }

    /// Adds a sentence to the hint.
    pub(super) fn saying(mut self, sentence: &str) -> Self {
        if !self.hint.is_empty() && !sentence.is_empty() {
            self.hint.push(' ');
        }
        self.hint.push_str(sentence);
        self
    }

    /// One line.
    pub(super) fn line(name: impl Into<String>, label: &str, hint: &str, value: &str) -> Self {
        Self::new(name, label, hint, Control::Line(value.to_owned()))
    }

    /// A whole number.
    pub(super) fn number(name: impl Into<String>, label: &str, hint: &str, value: impl ToString) -> Self {
        Self::new(name, label, hint, Control::Number(value.to_string()))
    }

    /// One entry per line.
    pub(super) fn lines(
        name: impl Into<String>,
        label: &str,
        hint: &str,
        values: impl IntoIterator<Item = impl ToString>,
    ) -> Self {
        let values: Vec<String> = values.into_iter().map(|value| value.to_string()).collect();
        Self::new(name, label, hint, Control::Lines(values.join("\n")))
    }

    /// Paragraphs.
    pub(super) fn text(name: impl Into<String>, label: &str, hint: &str, value: &str) -> Self {
        Self::new(name, label, hint, Control::Text(value.to_owned()))
    }

    /// A list to choose from.
    pub(super) fn choice(
        name: impl Into<String>,
        label: &str,
        hint: &str,
        value: &str,
        options: &[(impl ToString, impl ToString)],
    ) -> Self {
        let options = options.iter().map(|(key, label)| (key.to_string(), label.to_string())).collect();
        let control = Control::Choice { value: value.to_owned(), options };
        Self::new(name, label, hint, control)
    }

    /// A checkbox.
    pub(super) fn check(name: impl Into<String>, label: &str, hint: &str, checked: bool) -> Self {
        Self::new(name, label, hint, Control::Check(checked))
    }

    /// A file of one of these kinds.
    pub(super) fn file(name: impl Into<String>, label: &str, hint: &str, kinds: &'static str) -> Self {
        Self::new(name, label, hint, Control::File { value: String::new(), kinds })
    }

    /// An id for the markup, without the dots and brackets of a name.
    pub(super) fn id(&self) -> String {
        element_id(&self.name)
    }

    /// The value that a browser sends if the input is left unchanged.
    pub(super) fn untouched(&self) -> Option<String> {
        match &self.control {
            Control::Line(value)
            | Control::Number(value)
            | Control::Lines(value)
            | Control::Text(value)
            | Control::File { value, .. }
            | Control::Choice { value, .. } => Some(value.clone()),
            Control::Check(checked) => checked.then(|| "on".to_owned()),
            Control::Secret(_) => None,
        }
    }

    fn fill(&mut self, fields: &Fields) {
        match &mut self.control {
            Control::Line(value)
            | Control::Number(value)
            | Control::Lines(value)
            | Control::Text(value)
            | Control::File { value, .. }
            | Control::Choice { value, .. } => fields.raw(&self.name).clone_into(value),
            Control::Check(checked) => *checked = fields.is_checked(&self.name),
            Control::Secret(_) => {}
        }
    }
}

/// The markup id of a field.
pub(super) fn element_id(name: &str) -> String {
    let plain = name.chars().map(|c| if c.is_ascii_alphanumeric() { c } else { '-' });
    std::iter::once('f').chain(std::iter::once('-')).chain(plain).collect()
}

/// Fills the inputs with the posted values, except secrets.
pub(super) fn refill(sections: &mut [Section], fields: &Fields) {
    sections.iter_mut().flat_map(|section| &mut section.inputs).for_each(|input| input.fill(fields));
}

/// Puts each problem beside its input.
pub(super) fn mark(sections: &mut [Section], problems: &[Problem]) {
    for input in sections.iter_mut().flat_map(|section| &mut section.inputs) {
        input.problem = problems
            .iter()
            .find(|problem| problem.field == input.name)
            .map(|problem| problem.message.clone());
    }
}

/// The fields that a browser sends if the form is left unchanged.
#[cfg(test)]
pub(super) fn posted(sections: &[Section]) -> Fields {
    let inputs = sections.iter().flat_map(|section| &section.inputs);
    let pairs: Vec<_> = inputs.filter_map(|input| Some((input.name.clone(), input.untouched()?))).collect();
    Fields::new(passquorum_sites_engine::visitor::Form::from(pairs))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_typed_comes_back_but_a_secret_does_not() {
        let inputs = vec![
            Input::line("name", "Name", "", "old"),
            Input::check("on", "On", "", true),
            Input::new("password", "Password", "", Control::Secret(None)),
        ];
        let mut sections = [Section::new("S", "", inputs)];
        let form = passquorum_sites_engine::visitor::Form::parse(b"name=new&password=planted").unwrap();
        refill(&mut sections, &Fields::new(form));
        let problem = Problem { field: "name".into(), message: "too short".into() };
        mark(&mut sections, &[problem]);
        let [section] = &sections;
        assert!(matches!(&section.inputs[0].control, Control::Line(value) if value == "new"));
        assert_eq!(section.inputs[0].problem.as_deref(), Some("too short"));
        assert!(matches!(section.inputs[1].control, Control::Check(false)));
        assert!(matches!(section.inputs[2].control, Control::Secret(None)));
    }
}

//! Parses the values of a posted form. Each invalid value is recorded as a problem of its field, so that the page can
//! show all problems at once.

use super::confirm::Step;
use super::duration;
use super::inputs::{Input, Section};
use passquorum_domain::config::Problem;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::visitor::Form;
use passquorum_sites_engine::visitor::csrf;
use std::fmt::Display;
use std::str::FromStr;

/// The fields of one form. Not `Debug`: one of them may be a password.
pub(super) struct Fields {
    form: Form,
    problems: Vec<Problem>,
}

impl Fields {
    pub(super) fn new(form: Form) -> Self {
        Self { form, problems: Vec::new() }
    }

    /// What was typed; empty when the field is not there.
    pub(super) fn raw(&self, name: &str) -> &str {
        self.form.text(name).unwrap_or("")
    }

    /// What was typed, without the space around it.
    pub(super) fn text(&self, name: &str) -> String {
        self.raw(name).trim().to_owned()
    }

    /// A text of several lines, or an empty string if it is only whitespace. The final newline stays: texts from files
    /// have one, and an untouched text must not count as an edit.
    pub(super) fn paragraphs(&self, name: &str) -> String {
        let typed = self.raw(name).replace("\r\n", "\n");
        if typed.trim().is_empty() { String::new() } else { typed }
    }

    /// Adds the present values of reserved sections, which the browser does not send when they are read-only. A value
    /// that was sent anyway stays, so that its change is refused.
    pub(super) fn add_reserved(&mut self, sections: &[Section]) {
        for input in sections.iter().filter(|section| section.is_reserved).flat_map(|section| &section.inputs)
        {
            if self.form.text(&input.name).is_none() {
                self.add(input);
            }
        }
    }

    /// Adds the present values of sections that are missing from the post. Another administrator has added these
    /// sections since the form was shown.
    pub(super) fn add_unseen(&mut self, sections: &[Section]) {
        for section in sections {
            if section.inputs.iter().all(|input| self.form.text(&input.name).is_none()) {
                section.inputs.iter().for_each(|input| self.add(input));
            }
        }
    }

    fn add(&mut self, input: &Input) {
        self.form = std::mem::take(&mut self.form).with(&input.name, input.untouched());
    }

    /// Whether a box is ticked.
    pub(super) fn is_checked(&self, name: &str) -> bool {
        self.raw(name) == "on"
    }

    /// All posted fields except the CSRF token and the step, for a form that sends them again.
    pub(super) fn sent(&self) -> Vec<(String, String)> {
        let sent = self.form.iter().filter(|(name, _)| ![csrf::FIELD, Step::FIELD].contains(name));
        sent.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
    }

    /// The names of the ticked boxes with this prefix, in the form's order. The prefix is stripped.
    pub(super) fn ticked(&self, beginning: &str) -> Vec<String> {
        let ticked = self.form.iter().filter(|(_, value)| *value == "on");
        ticked.filter_map(|(name, _)| name.strip_prefix(beginning)).map(str::to_owned).collect()
    }

    /// The names and values of the fields with this prefix. The prefix is stripped.
    pub(super) fn beginning(&self, beginning: &str) -> Vec<(String, String)> {
        let fields = self.form.iter();
        let named = fields.filter_map(|(name, value)| Some((name.strip_prefix(beginning)?, value)));
        named.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
    }

    /// Parses a whole number. If it is invalid, records a problem and returns `fallback`.
    pub(super) fn number<T: FromStr>(&mut self, name: &str, fallback: T) -> T {
        self.raw(name).trim().parse().unwrap_or_else(|_| {
            self.refuse(name, "use a whole number");
            fallback
        })
    }

    /// Parses a whole number. An empty field gives `None`.
    pub(super) fn optional_number<T: FromStr>(&mut self, name: &str) -> Option<T> {
        let typed = self.raw(name).trim();
        let number = typed.parse().ok();
        if number.is_none() && !typed.is_empty() {
            self.refuse(name, "use a whole number, or leave it empty");
        }
        number
    }

    /// Parses a length of time. An unchanged one keeps its milliseconds.
    pub(super) fn seconds(&mut self, name: &str, present: Span) -> Span {
        match duration::seconds(self.raw(name)) {
            Some(typed) if typed == present.0 / 1000 => present,
            Some(typed) => Span::seconds(typed),
            None => {
                self.refuse(name, "use a whole number and a unit, such as 30 s, 15 min, 8 hours or 90 days");
                present
            }
        }
    }

    /// The lines that are not empty.
    pub(super) fn lines(&self, name: &str) -> Vec<String> {
        self.raw(name).lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect()
    }

    /// Parses one DN per line.
    pub(super) fn distinguished_names(&mut self, name: &str) -> Vec<DistinguishedName> {
        // The search for a short name has already said what is wrong.
        if self.problems.iter().any(|problem| problem.field == name) {
            return self.lines(name).iter().filter_map(|line| DistinguishedName::parse(line).ok()).collect();
        }
        self.read_lines(name, |line| {
            DistinguishedName::parse(line).map_err(|error| format!("is not a distinguished name: {error}"))
        })
    }

    /// Replaces what was typed.
    pub(super) fn set(&mut self, name: &str, value: String) {
        self.form = std::mem::take(&mut self.form).with(name, Some(value));
    }

    /// Parses one value per line.
    pub(super) fn parsed_lines<T: FromStr<Err: Display>>(&mut self, name: &str) -> Vec<T> {
        self.read_lines(name, |line| line.parse().map_err(|error: T::Err| format!("cannot be read: {error}")))
    }

    /// Parses one value per line with `read`.
    pub(super) fn read_lines<T>(&mut self, name: &str, read: impl Fn(&str) -> Result<T, String>) -> Vec<T> {
        let mut things = Vec::new();
        for (number, line) in (1..).zip(self.lines(name)) {
            match read(&line) {
                Ok(thing) => things.push(thing),
                Err(problem) => self.refuse(name, &format!("entry {number} {problem}")),
            }
        }
        things
    }

    /// Records a problem with a field.
    pub(super) fn refuse(&mut self, name: &str, message: &str) {
        self.problems.push(Problem { field: name.to_owned(), message: message.to_owned() });
    }

    /// Whether everything could be read so far.
    pub(super) fn is_readable(&self) -> bool {
        self.problems.is_empty()
    }

    /// Every problem so far.
    pub(super) fn take_problems(&mut self) -> Vec<Problem> {
        std::mem::take(&mut self.problems)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_unreadable_field_is_named_and_the_rest_is_kept() {
        let posted = b"threshold=five&duration=+60+&groups=CN%3Da,DC%3Dx%0D%0A%0D%0Anonsense%0D%0A&on=on";
        let mut fields = Fields::new(Form::parse(posted).unwrap());
        assert_eq!(fields.number("threshold", 3u32), 3);
        assert_eq!(fields.seconds("duration", Span(0)), Span::seconds(60));
        assert_eq!(fields.distinguished_names("groups").len(), 1);
        assert!(fields.is_checked("on") && !fields.is_checked("off"));
        let named: Vec<_> = fields.take_problems().into_iter().map(|problem| problem.field).collect();
        assert_eq!(named, ["threshold", "groups"]);
    }
}

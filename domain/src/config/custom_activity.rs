//! Checks the translated texts of a custom activity: the rules are those of the original texts.

use super::{ConfigValidator, LimitUnit, ValidationError};
use crate::policy::workflow::{ControlKind, CustomActivity, FormControl, are_valid_options};

impl ConfigValidator {
    pub(super) fn check_custom_activity(&mut self, path: &str, activity: &CustomActivity) {
        self.check_translations(&format!("{path}.names"), &activity.names, 1..=100);
        self.check_language_count(&format!("{path}.instructions"), &activity.instructions);
        for (language, text) in &activity.instructions.0 {
            if text.chars().nth(CustomActivity::MAX_INSTRUCTION_LEN).is_some() {
                let max = CustomActivity::MAX_INSTRUCTION_LEN;
                self.add_error(
                    format!("{path}.instructions.{language}"),
                    ValidationError::OverLimit { max, unit: LimitUnit::Characters },
                );
            }
        }
        for (index, control) in activity.controls.iter().enumerate() {
            let path = format!("{path}.controls[{index}]");
            self.check_translations(&format!("{path}.labels"), &control.labels, 1..=300);
            self.check_options(&format!("{path}.options"), control);
        }
    }

    fn check_options(&mut self, path: &str, control: &FormControl) {
        self.check_language_count(path, &control.options);
        let option_count = match &control.kind {
            ControlKind::Choice(options) => options.len(),
            _ if control.options.is_empty() => return,
            _ => return self.add_error(path.to_owned(), ValidationError::NothingToChoose),
        };
        for (language, options) in &control.options.0 {
            if options.len() != option_count || !are_valid_options(options) {
                self.add_error(format!("{path}.{language}"), ValidationError::OtherChoice(option_count));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::language::Language;
    use crate::types::translations::Translations;

    fn problems(activity: &CustomActivity) -> Vec<String> {
        let mut validator = ConfigValidator {
            rules: crate::config::ValidationRules::Current,
            connections: Default::default(),
            sends_email: false,
            factors: Box::default(),
            problems: Vec::new(),
        };
        validator.check_custom_activity("a", activity);
        validator.problems.into_iter().map(|problem| problem.field).collect()
    }

    fn german<T>(text: T) -> Translations<T> {
        Translations([(Language::german(), text)].into())
    }

    #[test]
    fn a_translation_is_bounded_as_what_was_written_first() {
        let control = |kind, label: &str, options: &[&str]| FormControl {
            id: "colour".parse().unwrap(),
            label: "Colour".into(),
            labels: german(label.to_owned()),
            required: true,
            kind,
            options: german(options.iter().map(ToString::to_string).collect()),
        };
        let choice = || ControlKind::Choice(vec!["Red".into(), "Green".into()]);
        let activity = |name: &str, instruction: &str, control| CustomActivity {
            names: german(name.to_owned()),
            instructions: german(instruction.to_owned()),
            controls: vec![control],
            ..CustomActivity::default()
        };
        let fits = control(choice(), &"x".repeat(300), &["Rot", "Grün"]);
        assert_eq!(problems(&activity(&"x".repeat(100), &"x\n".repeat(2_500), fits)), [""; 0]);
        let wrong = control(choice(), &"x".repeat(301), &["Rot"]);
        assert_eq!(
            problems(&activity("a\nb", &"x".repeat(5_001), wrong)),
            ["a.names.de", "a.instructions.de", "a.controls[0].labels.de", "a.controls[0].options.de"]
        );
        for options in [&["Rot", "Rot"][..], &["Rot", ""], &["Rot", "Grün", "Blau"]] {
            let found = problems(&activity("Farbe", "", control(choice(), "Farbe", options)));
            assert_eq!(found, ["a.controls[0].options.de"], "{options:?}");
        }
        let ticked = control(ControlKind::Checkbox, "Farbe", &["Rot", "Grün"]);
        assert_eq!(problems(&activity("Farbe", "", ticked)), ["a.controls[0].options"]);
    }
}

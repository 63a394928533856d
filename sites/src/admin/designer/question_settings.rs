//! Builds and reads the inputs of the activities that ask security questions.

use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::EditInput;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::workflow::{
    QuestionAuthentication, QuestionCategory, QuestionSelection, TooFewQuestions,
};
use passquorum_domain::types::ids::QuestionId;

/// The default number of questions to draw at random.
const DEFAULT_QUESTION_COUNT: u32 = 2;

const QUESTION_KIND_OPTIONS: [(QuestionCategory, &str, &str); 3] = [
    (QuestionCategory::Mandatory, "mandatory", "Draw from mandatory questions"),
    (QuestionCategory::Optional, "optional", "Draw from optional questions"),
    (QuestionCategory::Own, "own", "Draw from the user's own questions"),
];

const SELECTION_OPTIONS: [(&str, &str); 3] =
    [("all", "All registered questions"), ("random", "Random questions"), ("these", "Selected questions")];

pub(super) fn question_inputs(
    prefix: &str,
    settings: &QuestionAuthentication,
    qa: &QaPolicy,
) -> Vec<EditInput> {
    let (selection, count, selected_ids) = match &settings.selection {
        QuestionSelection::All => ("all", DEFAULT_QUESTION_COUNT, [].as_slice()),
        QuestionSelection::Random(count) => ("random", *count, [].as_slice()),
        QuestionSelection::These(list) => ("these", DEFAULT_QUESTION_COUNT, list.as_slice()),
    };
    let mut inputs = vec![
        EditInput::choice(
            format!("{prefix}.ask"),
            "Which questions are asked",
            "Every user must answer the selected questions. A user who has not registered one of them cannot continue.",
            selection,
            &SELECTION_OPTIONS,
        ),
        EditInput::number(
            format!("{prefix}.count"),
            "Number of random questions",
            "Applies only if questions are drawn at random.",
            count,
        ),
    ];
    inputs.extend(QUESTION_KIND_OPTIONS.iter().map(|(category, key, label)| {
        let hint = "Applies only if questions are drawn at random. If you select no kind of question, all three kinds are used.";
        EditInput::checkbox(format!("{prefix}.from.{key}"), label, hint, settings.from.contains(category))
    }));
    inputs.extend([
        EditInput::checkbox(
            format!("{prefix}.refuse_few"),
            "Refuse users who have registered too few of these questions",
            "Otherwise they are asked all the questions that they have.",
            settings.too_few == TooFewQuestions::Refuse,
        ),
        EditInput::checkbox(
            format!("{prefix}.name_wrong"),
            "Show which answers were wrong",
            "An attacker can then guess the answers one by one.",
            settings.name_wrong,
        ),
    ]);
    // The selected questions come first, in the order in which they are asked.
    let selected = selected_ids.iter().filter_map(|id| qa.question(*id));
    let others = qa.questions.iter().filter(|question| !selected_ids.contains(&question.id));
    inputs.extend(selected.chain(others).map(|question| {
        let label = format!("Ask: {}", question.text);
        let hint = "Used for selected questions.";
        EditInput::checkbox(
            format!("{prefix}.question.{}", question.id),
            &label,
            hint,
            selected_ids.contains(&question.id),
        )
    }));
    inputs
}

pub(super) fn read_questions(fields: &mut FormReader, prefix: &str) -> QuestionAuthentication {
    let selection = match fields.raw(&format!("{prefix}.ask")) {
        "random" => {
            QuestionSelection::Random(fields.number(&format!("{prefix}.count"), DEFAULT_QUESTION_COUNT))
        }
        "these" => {
            let checked = fields.checked_with_prefix(&format!("{prefix}.question."));
            QuestionSelection::These(checked.iter().filter_map(|id| id.parse::<QuestionId>().ok()).collect())
        }
        _ => QuestionSelection::All,
    };
    let categories =
        QUESTION_KIND_OPTIONS.iter().filter(|(_, key, _)| fields.is_checked(&format!("{prefix}.from.{key}")));
    QuestionAuthentication {
        selection,
        from: categories.map(|(category, ..)| *category).collect(),
        too_few: if fields.is_checked(&format!("{prefix}.refuse_few")) {
            TooFewQuestions::Refuse
        } else {
            TooFewQuestions::AskAll
        },
        name_wrong: fields.is_checked(&format!("{prefix}.name_wrong")),
    }
}

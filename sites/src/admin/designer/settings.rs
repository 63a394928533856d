//! Builds and reads the inputs of the activities that ask security questions.

use crate::admin::form::fields::Fields;
use crate::admin::form::inputs::Input;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::workflow::{AskedQuestions, QuestionAuthentication, QuestionSort, TooFew};
use passquorum_domain::types::ids::QuestionId;

/// The default number of questions to draw at random.
const USUAL_DRAW: u32 = 2;

const SORTS: [(QuestionSort, &str, &str); 3] = [
    (QuestionSort::Mandatory, "mandatory", "Draw from mandatory questions"),
    (QuestionSort::Optional, "optional", "Draw from optional questions"),
    (QuestionSort::Own, "own", "Draw from the user's own questions"),
];

const WAYS: [(&str, &str); 3] =
    [("all", "All registered questions"), ("random", "Random questions"), ("these", "Selected questions")];

pub(super) fn question_inputs(at: &str, settings: &QuestionAuthentication, qa: &QaPolicy) -> Vec<Input> {
    let (ask, count, these) = match &settings.ask {
        AskedQuestions::All => ("all", USUAL_DRAW, [].as_slice()),
        AskedQuestions::Random(count) => ("random", *count, [].as_slice()),
        AskedQuestions::These(list) => ("these", USUAL_DRAW, list.as_slice()),
    };
    let mut inputs = vec![
        Input::choice(
            format!("{at}.ask"),
            "Which questions are asked",
            "Every user must answer the selected questions. A user who has not registered one of them cannot continue.",
            ask,
            &WAYS,
        ),
        Input::number(
            format!("{at}.count"),
            "Number of random questions",
            "Used for random questions.",
            count,
        ),
    ];
    inputs.extend(SORTS.iter().map(|(sort, key, label)| {
        let hint = "Used for random questions. If you select none of the three, all kinds are used.";
        Input::check(format!("{at}.from.{key}"), label, hint, settings.from.contains(sort))
    }));
    inputs.extend([
        Input::check(
            format!("{at}.refuse_few"),
            "Refuse users who have registered too few of these questions",
            "Otherwise they are asked all the questions that they have.",
            settings.too_few == TooFew::Refuse,
        ),
        Input::check(
            format!("{at}.name_wrong"),
            "Show which answers were wrong",
            "An attacker can then guess the answers one by one.",
            settings.name_wrong,
        ),
    ]);
    // The selected questions come first, in the order in which they are asked.
    let chosen = these.iter().filter_map(|id| qa.listed(*id));
    let others = qa.questions.iter().filter(|question| !these.contains(&question.id));
    inputs.extend(chosen.chain(others).map(|question| {
        let label = format!("Ask: {}", question.text);
        let hint = "Used for selected questions.";
        Input::check(format!("{at}.question.{}", question.id), &label, hint, these.contains(&question.id))
    }));
    inputs
}

pub(super) fn read_questions(fields: &mut Fields, at: &str) -> QuestionAuthentication {
    let ask = match fields.raw(&format!("{at}.ask")) {
        "random" => AskedQuestions::Random(fields.number(&format!("{at}.count"), USUAL_DRAW)),
        "these" => {
            let ticked = fields.ticked(&format!("{at}.question."));
            AskedQuestions::These(ticked.iter().filter_map(|id| id.parse::<QuestionId>().ok()).collect())
        }
        _ => AskedQuestions::All,
    };
    let from = SORTS.iter().filter(|(_, key, _)| fields.is_checked(&format!("{at}.from.{key}")));
    QuestionAuthentication {
        ask,
        from: from.map(|(sort, ..)| *sort).collect(),
        too_few: if fields.is_checked(&format!("{at}.refuse_few")) { TooFew::Refuse } else { TooFew::AskAll },
        name_wrong: fields.is_checked(&format!("{at}.name_wrong")),
    }
}

//! Registrations, and what operators may see of them.

use super::*;
use crate::policy::profile::RequirementsDigest;
use uuid::Uuid;

fn id(n: u128) -> QuestionId {
    QuestionId(Uuid::from_u128(n))
}

fn policy() -> QaPolicy {
    let question = |n, kind, text: &str| SecurityQuestion::new(id(n), kind, text);
    QaPolicy {
        questions: vec![
            question(1, QuestionKind::Mandatory, "First school?"),
            question(2, QuestionKind::Optional, "First pet?"),
            question(3, QuestionKind::Optional, "Favourite film?"),
        ],
        optional_to_register: 1,
        user_defined_to_register: 0,
        min_question_length: 10,
        min_answer_length: 3,
        reject_same_answer: true,
        reject_answer_in_question: true,
        keep_mandatory_answers: false,
    }
}

fn given(n: u128, text: &str, answer: &str) -> NewAnswer {
    NewAnswer {
        question: ProfileQuestion { origin: QuestionOrigin::Listed(id(n)), text: text.to_owned() },
        answer: SecurityAnswer::parse(answer.to_owned()).unwrap(),
    }
}

#[test]
fn a_complete_registration_verifies_and_a_wrong_answer_does_not() {
    let answers = vec![given(1, "First school?", "Northside"), given(2, "First pet?", "Rex the dog")];
    assert_eq!(policy().validate_answers(&answers), Vec::new());
    let profile = QaProfile::from_answers(answers, HashCost::STANDARD, || [7; 16]).unwrap();
    let answer = |text: &str| SecurityAnswer::parse(text.to_owned()).unwrap();
    let verify = |selected: &[usize], answers: &[&str]| {
        profile.verify(selected, &answers.iter().map(|text| answer(text)).collect::<Vec<_>>()).unwrap()
    };
    assert_eq!(verify(&[0, 1], &[" NORTHSIDE", "rex  the dog"]), [true, true]);
    assert_eq!(verify(&[0, 1], &["Northside", "Max"]), [true, false]);
    assert_eq!(verify(&[1, 0], &["Northside", "Rex the dog"]), [false, false], "each to its own question");
    assert_eq!(verify(&[5], &["x"]), [false]);
    assert_eq!((profile.index_of(id(2)), profile.index_of(id(3))), (Some(1), None));
    assert!(policy().is_met_by(&profile));
    let written = serde_json::to_value(&profile).unwrap();
    assert_eq!(written.as_object().unwrap().len(), 1, "what has no private address is written as before");
}

#[test]
fn every_problem_is_named_at_once() {
    let answers =
        vec![given(2, "First pet?", "pet"), given(3, "Favourite film?", "PET"), given(9, "Gone?", "ab")];
    let problems = policy().validate_answers(&answers);
    assert!(problems.contains(&QaProfileError::MissingMandatory { text: "First school?".into() }));
    assert!(problems.contains(&QaProfileError::OptionalCount { expected: 1 }));
    assert!(problems.contains(&QaProfileError::AnswerInQuestion { index: 0 }));
    assert!(problems.contains(&QaProfileError::SameAnswer { index: 1 }));
    assert!(problems.contains(&QaProfileError::UnknownQuestion { index: 2 }));
    assert!(problems.contains(&QaProfileError::AnswerTooShort { index: 2, min: 3 }));
}

#[test]
fn operator_visible_answers_count_only_if_policy_allows() {
    let mut policy = policy();
    policy.questions.push(SecurityQuestion::new(id(4), QuestionKind::Helpdesk, "Staff id?"));
    assert_eq!(policy.answers_to_register(), 3);
    let answers =
        [given(1, "First school?", "Northside"), given(2, "First pet?", "Rex"), given(4, "Id?", "Q77")];
    assert_eq!(
        policy.validate_answers(&answers[..2]),
        [QaProfileError::MissingMandatory { text: "Staff id?".into() }]
    );
    let mut profile = QaProfile::from_answers(answers.to_vec(), HashCost::MIN, || [7; 16]).unwrap();
    assert!(!policy.is_met_by(&profile), "the helpdesk's answer is not kept");
    let kept = || Some(Sealed(crate::types::blob::Blob::from(&b"sealed"[..])));
    profile.entries[2].sealed_answer = kept();
    assert!(policy.is_met_by(&profile));
    let visitors = |policy: &QaPolicy, profile: &QaProfile| {
        profile.entries.iter().map(|entry| policy.is_for_self_service(entry)).collect::<Vec<_>>()
    };
    assert_eq!(visitors(&policy, &profile), [true, true, false]);
    // Operators may have seen the answer to a helpdesk question, even if it was later reclassified or removed.
    for kind in [Some(QuestionKind::Mandatory), Some(QuestionKind::Optional), None] {
        let mut later = policy.clone();
        match kind {
            Some(kind) => later.questions[3].kind = kind,
            None => drop(later.questions.pop()),
        }
        assert_eq!(visitors(&later, &profile), [true, true, false], "{kind:?}");
    }
    profile.entries[0].sealed_answer = kept();
    assert_eq!(visitors(&policy, &profile), [false, true, false], "kept under a policy that kept answers");
    policy.keep_mandatory_answers = true;
    assert_eq!(visitors(&policy, &profile), [true, true, false]);
    assert!(policy.is_met_by(&profile));
    profile.entries[0].sealed_answer = None;
    assert!(!policy.is_met_by(&profile));
}

#[test]
fn a_question_in_several_languages_is_one() {
    let mut policy = policy();
    let before = RequirementsDigest::from_policy(&policy);
    let plain = serde_json::to_string(&policy).unwrap();
    assert!(!plain.contains("texts"), "a stored policy keeps its bytes: {plain}");
    policy.questions[0].texts = [(Language::german(), "Erste Schule?")].into();
    assert_eq!(RequirementsDigest::from_policy(&policy), before, "nobody has to register anew");
    let selected = given(1, "First school?", "Northside").question;
    let german = Language::german();
    assert_eq!(policy.question_text(&selected, Some(&german)), "Erste Schule?");
    assert_eq!(policy.question_text(&selected, None), "First school?");
}

#[test]
fn a_question_is_the_same_however_it_is_written_and_each_is_answered_once() {
    let mut policy = policy();
    policy.questions[0].texts = [(Language::german(), "Erste Schule?")].into();
    for words in ["First  school?", "first school?", "\u{feff}First\u{a0}school?", " ERSTE Schule? "] {
        assert!(policy.questions[0].matches_text(words), "{words:?}");
    }
    assert!(!policy.questions[0].matches_text("First school"));
    policy.user_defined_to_register = 2;
    let own = |text: &str, answer: &str| NewAnswer {
        question: ProfileQuestion::user_defined(text),
        ..given(1, "", answer)
    };
    let answers = [own("Who is Sam\u{2019}s aunt?", "Northside"), own("Who is  sam's aunt?", "Southside")];
    assert!(policy.validate_answers(&answers).contains(&QaProfileError::RepeatedQuestion { index: 1 }));
}

#[test]
fn a_cjk_character_counts_as_two_letters() {
    for (answer, is_valid) in [("東京", true), ("서울", true), ("タマ", true), ("京", false), ("Яя", false)]
    {
        let answers = [given(1, "First school?", answer), given(2, "First pet?", "Rex")];
        assert_eq!(policy().validate_answers(&answers).is_empty(), is_valid, "{answer}");
    }
}

//! Every form of a table gives the same answers, and an unreadable line leaves out only its own user.

use super::*;
use serde_json::Value;

const TABLE: &str = "user,question,answer\nbob,First school?,Köln\nbob,First pet?,\"Rex, the dog\"\ncarol,First school?,\"O\"\"Hara\"\n";

fn people_of(saved: &[u8]) -> Vec<Value> {
    let AnswersFile { users, errors, skipped_users, .. } =
        parse(saved, "f", TextEncoding::default()).unwrap();
    assert!(errors.is_empty() && skipped_users == 0, "{errors:?}");
    users.iter().map(|user| json!(user)).collect()
}

fn parse_summary(text: &str) -> (Vec<String>, Vec<String>, usize) {
    let AnswersFile { users, errors, skipped_users, .. } =
        parse(text.as_bytes(), "f", TextEncoding::default()).unwrap();
    let users = users.into_iter().map(|person| person.user).collect();
    (users, errors, skipped_users)
}

fn expected() -> Vec<Value> {
    vec![
        json!({ "user": "bob", "answers": [
            { "question": "First school?", "answer": "Köln" },
            { "question": "First pet?", "answer": "Rex, the dog" },
        ] }),
        json!({ "user": "carol", "answers": [{ "question": "First school?", "answer": "O\"Hara" }] }),
    ]
}

#[test]
fn the_same_answers_come_out_of_every_form_of_a_text() {
    let semicolons = TABLE.replace("user,question,answer", "user;question;answer").replace("bob,", "bob;");
    let semicolons = semicolons.replace("carol,", "carol;").replace("?,", "?;");
    let windows = |text: &str| text.replace('\n', "\r\n");
    let utf16 = format!("\u{feff}{}", windows(&semicolons.replace(';', "\t")));
    let all_quoted = "\"user\",\"question\",\"answer\"\n\"bob\",\"First school?\",\"Köln\"\n\"bob\",\"First pet?\",\
                      \"Rex, the dog\"\n\"carol\",\"First school?\",\"O\"\"Hara\"\n";
    let other_order = "No.;ANSWER;;Question; User \n1;Köln;;First school?;bob\n2;Rex, the dog;x;First pet?;bob\n\
                       3;\"O\"\"Hara\";;First school?;carol\n";
    for (form, saved) in [
        ("as it is", TABLE.as_bytes().to_vec()),
        ("Excel's CSV UTF-8", format!("\u{feff}{}", windows(&semicolons)).into_bytes()),
        ("Excel's Unicode text", utf16.encode_utf16().flat_map(u16::to_le_bytes).collect()),
        ("with its separator named", format!("sep=;\r\n{}", windows(&semicolons)).into_bytes()),
        ("PowerShell's", format!("#TYPE System.Object\n{all_quoted}").into_bytes()),
        ("with a title and empty rows", format!("Answers of 2024,,\n,,\n{TABLE},,\n\n , , \n").into_bytes()),
        ("with a comma at the end of each line", TABLE.replace('\n', ",\n").into_bytes()),
        ("with blanks before quotation marks", all_quoted.replace(",\"", ", \"").into_bytes()),
        ("in another order, among other columns", other_order.as_bytes().to_vec()),
        ("with carriage returns", TABLE.replace('\n', "\r").into_bytes()),
    ] {
        assert_eq!(people_of(&saved), expected(), "{form}");
    }
}

#[test]
fn unclosed_quote_affects_only_its_line() {
    let head = "user,question,answer\n";
    let others = "carol,First pet?,Rex\ndave,First pet?,\"Tom\"\n";
    for (open, line) in [
        (format!("{head}bob,First school?,\"The Hill School\n{others}"), 2),
        (format!("{head}bob,First school?,\"The Hill School\nbob,First pet?,\"\n{others}"), 2),
        (format!("{head}{others}bob,First school?,\"The Hill School"), 4),
        (format!("{head}bob,\"First school?,Hill\n{others}"), 2),
    ] {
        let (users, faults, left_out) = parse_summary(&open);
        assert_eq!(users, ["carol", "dave"], "{open}");
        assert_eq!(faults[0], format!("line {line}: a closing quotation mark is missing; bob was skipped"));
        assert_eq!(left_out, 1);
    }
    let whole = parse_summary(&format!("{head}bob,\"First\nschool?\",\"The Hill\n School\"\n{others}"));
    assert_eq!(whole.0, ["bob", "carol", "dave"], "a line break within quotation marks belongs to its cell");
    assert!(whole.1.is_empty(), "{whole:?}");
}

#[test]
fn a_line_that_cannot_be_read_is_named_without_its_answer_and_stops_no_other() {
    let text = "user,question,answer\nalice,q,secret,more\nbob,,secret\n,q,secret\ncarol,q,1.23457E+11\ndave,q,####\neve,q,E+ #1\neve,r,\n\
                frank,q,a\n";
    let (users, faults, left_out) = parse_summary(text);
    assert_eq!((users, left_out), (vec!["frank".to_owned()], 6));
    let expected = [
        "line 2: there are more cells than columns",
        "line 3: the question is empty; bob was skipped",
        "line 4: the user is empty",
        "line 5: the spreadsheet saved this answer in a shortened form",
        "line 6: the spreadsheet saved this answer in a shortened form",
        "line 8: the answer is empty; eve was skipped",
    ];
    assert_eq!(faults.len(), expected.len(), "{faults:?}");
    for (fault, expected) in faults.iter().zip(expected) {
        assert!(fault.starts_with(expected) && !fault.contains("secret"), "{fault}");
    }
}

#[test]
fn a_workbook_is_read_as_it_looks_and_what_looks_otherwise_is_named() {
    let AnswersFile { users, errors, skipped_users, .. } =
        parse(include_bytes!("answers.xlsx"), "f", TextEncoding::default()).unwrap();
    let answer = |question: &str, answer: &str| json!({ "question": question, "answer": answer });
    assert_eq!(
        json!(users),
        json!([
            json!({ "user": "bob", "answers": [
                answer("In which town did your parents meet?", "Köln"),
                answer("What was the name of your first pet?", "Rex, the dog"),
            ] }),
            json!({ "user": "1001", "answers": [answer("Which year?", "1984")] }),
        ])
    );
    assert_eq!((errors.len(), skipped_users), (1, 1));
    assert!(errors[0].starts_with("line 8: the spreadsheet stores this as a date"), "{errors:?}");
    let error = parse(b"PK\x03\x04 and no more", "f.zip", TextEncoding::default()).unwrap_err();
    assert!(error.message.starts_with("f.zip: this workbook cannot be read"), "{error:?}");
}

#[test]
fn a_file_without_the_columns_is_refused() {
    for text in ["", "user,answer\nbob,x\n", "bob,First pet?,Rex\n"] {
        let failure = parse(text.as_bytes(), "file.csv", TextEncoding::default()).unwrap_err();
        assert_eq!(failure.message, "file.csv: the first line must name the columns user, question, answer");
    }
}

#[test]
fn many_people_come_in_batches() {
    let many: String = (0..250).map(|number| format!("q,u{number},a\n")).collect();
    let answers =
        parse(format!("question,user,answer\n{many}").as_bytes(), "f", TextEncoding::default()).unwrap();
    assert_eq!(answers.batches().iter().map(Vec::len).collect::<Vec<_>>(), [100, 100, 50]);
    assert_eq!(answers.user_count(), 250);
}

#[test]
fn error_values_long_cells_and_too_many_lines_cost_only_their_user() {
    let failed = ["#N/A", "#BEZUG!", "#Н/Д", "#NV", "Err:502", &"x".repeat(1001)]
        .map(|answer| format!("bob,Town?,{answer}\n"));
    for lines in failed.into_iter().chain(["bob,Town?,Lakeford\n".repeat(30_000)]) {
        let (users, faults, left_out) =
            parse_summary(&format!("user,question,answer\n{lines}eve,Team?,#1 FAN\neve\u{200b},Pet?,Rex\n"));
        assert_eq!((users, faults.len(), left_out), (vec!["eve".to_owned()], 1, 1), "{faults:?}");
        assert!(faults[0].ends_with("bob was skipped"), "{faults:?}");
    }
}

#[test]
fn numbers_are_read_as_they_are_shown_and_what_is_left_out_of_a_workbook_is_named() {
    use rust_xlsxwriter::{Format, Workbook};
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    sheet.write_row(0, 0, ["user", "question", "answer", "Answer"]).unwrap();
    for (row, format) in (1..).zip(["00000", "0%", "$#,##0.00"]) {
        sheet.write_number_with_format(row, 0, row, &Format::new().set_num_format("000")).unwrap();
        sheet.write(row, 1, "Postcode?").unwrap();
        sheet.write_number_with_format(row, 2, 1067, &Format::new().set_num_format(format)).unwrap();
    }
    sheet.write(1, 9, "a note").unwrap().write(1_048_575, 16_383, " ").unwrap();
    book.add_worksheet().set_name("Sales").unwrap().write(0, 0, "user").unwrap();
    let AnswersFile { users, errors, warnings, .. } =
        parse(&book.save_to_buffer().unwrap(), "f", TextEncoding::default()).unwrap();
    assert_eq!(
        json!(users),
        json!([json!({ "user": "001", "answers": [{ "question": "Postcode?", "answer": "01067" }] })])
    );
    assert!(
        errors.len() == 2 && errors.iter().all(|fault| fault.contains("displays it differently")),
        "{errors:?}"
    );
    assert!(
        warnings[0].contains("several columns are named answer")
            && warnings[1].contains("if Sales has answers")
    );
}

#[test]
fn a_table_without_answers_is_no_success() {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, "user,question,answer\n,,\n").unwrap();
    assert!(read(file.path(), TextEncoding::default()).unwrap_err().message.contains("there are no answers"));
}

#[test]
fn maximum_answer_count_fits_mebibyte_requests() {
    let lines = |user| format!("{user},{},{}\n", "q".repeat(300), "a".repeat(256)).repeat(520);
    let table = format!("user,question,answer\n{}", ["a", "b", "c", "d"].map(lines).concat());
    let answers = parse(table.as_bytes(), "f", TextEncoding::default()).unwrap();
    assert_eq!((answers.user_count(), answers.skipped_users), (4, 0));
    assert!(answers.batches().iter().all(|batch| json!(batch).to_string().len() < 1 << 20));
}

#[test]
fn a_damaged_answer_skips_its_user() {
    let errors = |answer: &str| parse_summary(&format!("user,question,answer\nbob,Ville ?,{answer}\n")).1;
    for answer in [
        "??????",
        "?? 12",
        "M?nchen",
        "MÃ¼nchen",
        "РњРѕСЃРєРІР°",
        "K\u{fffd}ln",
        "NULL",
        "inf",
        "\\N",
        "System.Object[]",
        "********",
        "-----",
        "••••",
        "XXX-XX",
        "#NEDOSTUPNÝ",
        "\"=\"\"01067\"\"\"",
        "'01067",
        "O&#39;Fallon",
        "K&ouml;ln",
    ] {
        assert!(errors(answer).concat().ends_with("bob was skipped"), "{answer}");
    }
    for answer in ["Nan", "Why not?", "SÃO PAULO", "Ні", "PÓŁ", "東京", "AT&T", "'s-Hertogenbosch"] {
        assert!(errors(answer).is_empty(), "{answer}");
    }
    assert_eq!(parse_summary("user,question,answer\nbob,??? ??????,Rex\n").2, 1);
}

#[test]
fn doubtful_answers_get_a_warning() {
    let warnings = |lines: &str, label: &str| {
        parse(format!("user,question,answer\n{lines}").as_bytes(), "f", label.parse().unwrap())
            .unwrap()
            .warnings
            .concat()
    };
    let four = "a,q,leer\nb,q,Leer\nc,q,LEER\nd,q,leer\n";
    assert_eq!(warnings(four, "utf-8"), "");
    assert!(warnings(&format!("{four}e,q,leer\n"), "utf-8").contains("5 lines have the answer of line 2"));
    for number in ["1987.0", "\"19,870\"", "1 234 567"] {
        assert!(warnings(&format!("a,q,{number}\n"), "utf-8").contains("is a number with"), "{number}");
    }
    assert_eq!(warnings("a,q,1987\nb,q,1.2.1987\nc,q,Route 100\n", "utf-8"), "");
    assert!(warnings("a,q,Jos?\n", "utf-8").contains("line 2: the answer has a question mark"));
    assert_eq!(warnings("a,q,Köln\n", "utf-8"), "");
}

#[test]
fn a_web_page_named_xls_is_refused_as_html() {
    assert!(
        parse(b"\r\n<table><tr><td>user", "f.xls", TextEncoding::default())
            .unwrap_err()
            .message
            .contains("HTML or XML")
    );
}

#[test]
fn a_workbook_is_measured_unpacked() {
    let bytes = include_bytes!("answers.xlsx");
    assert!(workbook::exceeds_unpacked_size(bytes, bytes.len() as u64));
    assert!(!workbook::exceeds_unpacked_size(bytes, 1 << 20));
}

#[test]
fn what_is_small_in_a_file_but_large_in_memory_is_refused() {
    let positions = ColumnPositions { columns: [0, 1, 2], duplicate_name: None };
    let endless = (1..).map(|line| InputRow { line, cells: vec![Err("unreadable")] });
    let error = group_by_user(Table { header: positions, width: None, rows: Box::new(endless) }).err();
    assert!(error.unwrap().starts_with("there are more than 1000000 rows"));

    let wide = format!("user,question,answer\nbob,q,a{}\neve,q,a\n", ",".repeat(20_000));
    let (users, errors, _) = parse_summary(&wide);
    assert_eq!(users, ["eve"]);
    assert!(errors[0].starts_with("line 2: there are more cells than columns"), "{errors:?}");

    // A workbook stores a repeated text once.
    let mut book = rust_xlsxwriter::Workbook::new();
    book.add_worksheet().write_column(0, 0, vec!["x".repeat(30_000); 40]).unwrap();
    let bytes = book.save_to_buffer().unwrap();
    assert!(!workbook::exceeds_unpacked_size(&bytes, 1 << 20));
    assert!(workbook::read_sheets(&bytes, 1).err().unwrap().contains("more than 1 MiB"));
}

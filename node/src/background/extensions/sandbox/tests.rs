//! What scripts can do, and how hostile ones are stopped.

use super::*;
use std::collections::BTreeMap;

fn script_input(phase: ScriptPhase) -> ScriptInput {
    let named =
        |name: &str, value: &str| BTreeMap::from([(name.parse::<Identifier>().unwrap(), value.to_owned())]);
    let user = BTreeMap::from([
        ("displayName".to_owned(), "Alice Ames".to_owned()),
        ("title".into(), String::new()),
    ]);
    let time = passquorum_domain::types::utc::parse("2026-11-30T07:05:00Z").unwrap().into();
    ScriptInput {
        phase,
        time: Some(time),
        person: None,
        user,
        form: named("badge", "1234"),
        values: named("seen", "yes"),
    }
}

fn run(phase: ScriptPhase, script: &str) -> Result<ScriptOutput, ScriptError> {
    run_script(script, Some(&script_input(phase))).0
}

/// The error of a script with this function body.
fn fails(body: &str) -> String {
    let script = format!("fn post_load(run) {{ {body} }}");
    run(ScriptPhase::PostLoad, &script).expect_err(body).message
}

#[test]
fn script_output_depends_on_phase_and_input() {
    let script = "
        fn pre_load(run) {
            show(`Hello ${run.user.displayName}.`);
            if run.user.title == \"\" { show(\"You have no title.\"); }
        }
        fn post_load(run) {
            if run.form.badge.len() != 6 { refuse(\"A badge has six digits.\"); }
        }
        fn pre_executing(run) {
            if run.values.seen == \"yes\" && run.values.other == () { set(\"badge\", run.form.badge + 1); }
        }";
    let shown = run(ScriptPhase::PreLoad, script).unwrap();
    assert_eq!(shown.show, ["Hello Alice Ames.", "You have no title."]);
    let refused = run(ScriptPhase::PostLoad, script).unwrap();
    assert_eq!((refused.refuse.as_deref(), refused.show.len()), (Some("A badge has six digits."), 0));
    let kept = run(ScriptPhase::PreExecuting, script).unwrap();
    assert_eq!(kept.set, BTreeMap::from([("badge".parse().unwrap(), "12341".to_owned())]));
    assert_eq!(
        run(ScriptPhase::PreLoad, "fn post_load(run) { refuse(\"No.\") }"),
        Ok(ScriptOutput::default())
    );
}

#[test]
fn script_calculates_with_the_supplied_time() {
    let script = |from: u8| {
        format!(
            "fn pre_load(run) {{
                let at = run.time;
                if at.weekday > 5 || at.hour < {from} {{ refuse(`Not at ${{at.hour}}:${{at.minute}} on ${{at.date}}.`); }}
            }}"
        )
    };
    assert_eq!(run(ScriptPhase::PreLoad, &script(7)), Ok(ScriptOutput::default()));
    assert_eq!(run(ScriptPhase::PreLoad, &script(8)).unwrap().refuse.unwrap(), "Not at 7:5 on 2026-11-30.");
}

#[test]
fn a_refusal_stands_though_the_script_would_catch_it() {
    let script = "fn post_load(run) { try { refuse(\"No.\"); } catch { } }";
    assert_eq!(run(ScriptPhase::PostLoad, script).unwrap().refuse.as_deref(), Some("No."));
}

#[test]
fn script_errors_are_located_at_compile_time() {
    let error_position =
        |script: &str| run_script(script, None).0.map_err(|fault| (fault.line, fault.column));
    assert_eq!(error_position("fn post_load(run) {}"), Ok(ScriptOutput::default()));
    assert_eq!(error_position("fn post_load(run) {\n  let x = ;\n}"), Err((2, 11)));
    assert_eq!(error_position("fn post_load(run) {\n  show(nobody);\n}"), Err((2, 8)));
    assert_eq!(error_position("fn postload(run) {}"), Err((0, 0)));
    let loops = "loop {} fn post_load(run) {}";
    assert_eq!(error_position(loops), Ok(ScriptOutput::default()), "it is parsed, not run");
}

#[test]
fn endless_loops_and_growth_hit_a_limit() {
    assert_eq!(fails("loop {}"), "it runs too long");
    assert_eq!(fails("let x = 0; while true { x += 1; }"), "it runs too long");
    let large = "a text, a list or a map grows too large";
    assert_eq!(fails("let x = \"x\"; loop { x += x; }"), large);
    assert_eq!(fails("let x = []; loop { x.push(1); }"), large);
    assert_eq!(fails("let x = []; x.pad(1000000000, 1);"), large);
    assert_eq!(fails("let x = \"x\"; x.pad(1000000000, \"y\");"), large);
    assert_eq!(fails("let x = [1]; loop { x = [x, x]; }"), large);
    let deep = "fn post_load(run) { post_load(run) }";
    assert_eq!(
        run(ScriptPhase::PostLoad, deep).unwrap_err().message,
        "its function calls are nested too deeply"
    );
    let nested = format!("fn post_load(run) {{ {}1{} }}", "(".repeat(9_000), ")".repeat(9_000));
    assert!(run_script(&nested, None).0.is_err());
    let talks = run(ScriptPhase::PreLoad, "fn pre_load(run) { loop { show(\"Hello.\"); } }");
    assert_eq!(talks.unwrap_err().message, "it prints too much");
}

#[test]
fn script_cannot_escape_the_sandbox() {
    for body in [
        "eval(\"1\")",
        "import \"/etc/passwd\" as x;",
        "open_file(\"/etc/passwd\")",
        "Fn(\"show\").call(\"x\")",
        "sleep(600)",
        "timestamp()",
    ] {
        let script = format!("fn post_load(run) {{ {body} }}");
        assert!(run(ScriptPhase::PostLoad, &script).is_err(), "{body}");
    }
}

#[test]
fn script_error_does_not_leak_its_input() {
    for body in [
        "throw run.user.displayName",
        "run.form[run.user.displayName].x()",
        "parse_int(run.user.displayName)",
    ] {
        let message = fails(body);
        assert!(!message.contains("Alice"), "{message}");
    }
    assert!(fails("no_such(1)").starts_with("there is no function no_such"));
    let early = run(ScriptPhase::PreLoad, "fn pre_load(run) { set(\"a\", 1) }").unwrap_err();
    assert_eq!((early.line, early.message.starts_with("no value can be set before")), (1, true));
}

#[test]
fn printed_output_carries_its_line_number() {
    let script = "fn pre_load(run) {
        show(\"Hello.\");
        print(`for ${run.user.title.len()}`);
        for value in [7, 1.5, true, 'c', [1, \"a\"], #{b: 2}] { print(value); }
        debug(\"quoted\");
        print(());
        run.user.title.nothing();
    }";
    let (result, log) = run_script(script, Some(&script_input(ScriptPhase::PreLoad)));
    assert_eq!(result.unwrap_err().line, 7);
    let lines: Vec<_> = log.lines().map(|line| (line.line, line.text.as_str())).collect();
    let values = ["7", "1.5", "true", "c", "[1, \"a\"]", "#{\"b\": 2}"].map(|text| (4, text));
    assert_eq!(lines, [&[(3, "for 0")][..], &values, &[(5, "\"quoted\"")]].concat());
    let (result, _) = run_script(
        "fn pre_load(run) { print(run); show(\"Hello.\"); }",
        Some(&script_input(ScriptPhase::PreLoad)),
    );
    assert_eq!(result.unwrap().show, ["Hello."], "printing does not change what is shown");
}

#[test]
fn script_output_is_truncated() {
    let script =
        "fn post_load(run) { let x = \"\"; x.pad(5000, \"x\"); for n in 0..1000 { print(`${n}${x}`); } }";
    let (result, log) = run_script(script, Some(&script_input(ScriptPhase::PostLoad)));
    assert_eq!(result, Ok(ScriptOutput::default()));
    let lines: Vec<_> = log.lines().collect();
    assert_eq!((lines.len(), lines[0].text.len()), (ScriptLog::MAX_LINES, ScriptLog::MAX_LINE_LEN));
    assert!(lines[ScriptLog::MAX_LINES - 1].text.starts_with("999x"), "the last ones are kept");
}

#[test]
fn the_scripts_of_the_documents_can_be_read() {
    for script in crate::cli::doc_examples::examples("rhai") {
        assert_eq!(run_script(&script, None).0, Ok(ScriptOutput::default()), "{script}");
    }
}

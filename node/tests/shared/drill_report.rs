//! Runs a drill and checks its report.

use crate::golden::hold_drill;
use crate::program::command;
use serde_json::Value;
use std::path::Path;

/// Runs a drill to its end and returns its report.
pub(crate) fn drill(name: &str, more: &[&str]) -> Value {
    let folder = tempfile::tempdir().unwrap();
    let output = command()
        .args(["realm", "drill", name, "--json"])
        .args(more)
        .env("TMPDIR", folder.path())
        .output()
        .unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert!(output.status.success(), "{name}: {stderr}{}", String::from_utf8_lossy(&output.stdout));
    let list =
        |dir: &Path| Vec::from_iter(std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path()));
    let [kept] = &list(folder.path())[..] else { panic!("{name} leaves no single folder") };
    assert_eq!(list(kept).len(), 2, "{name} leaves more than its report");
    let page = std::fs::read_to_string(kept.join("report.html")).unwrap();
    assert!(page.contains("<rect class=\"leader\" x=") && page.contains("node-3"), "{page}");
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!((&report["drill"], &report["ok"]), (&Value::from(name), &Value::from(true)), "{report}");
    assert_eq!((&report["nodes"], &report["live"]), (&Value::from(3), &Value::from(false)), "{report}");
    assert!(report["rto_ms"].as_u64().unwrap() > 0, "{report}");
    assert!(report["requests"].as_u64() > report["requests_failed"].as_u64(), "{report}");
    assert!(report["timeline"].as_array().unwrap().len() > 1, "{report}");
    hold_drill(name, &report);
    report
}

/// The notes of a timeline in one line.
pub(crate) fn timeline(report: &Value) -> String {
    let notes = report["timeline"].as_array().unwrap().iter().map(|note| note["what"].as_str().unwrap());
    notes.collect::<Vec<_>>().join("; ")
}

//! The OpenAPI document, which also describes the bodies that webhooks get.

use crate::golden::{golden, releases, report};
use std::path::Path;
use std::process::Command;

#[test]
fn the_api_keeps_what_each_released_document_promised() {
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    for release in releases() {
        let compared = Command::new(project.join("ops/rig/openapi_lacks.py"))
            .arg(golden().join(&release).join("openapi.yaml"))
            .arg(project.join("sites/src/api/openapi.yaml"))
            .output()
            .unwrap();
        assert!(compared.status.success(), "{}", String::from_utf8_lossy(&compared.stderr));
        let lacking = String::from_utf8(compared.stdout).unwrap();
        report(&release, "openapi.yaml", lacking.lines().map(str::to_owned).collect());
    }
}

//! Runs axe-core on the open page: automated checks against WCAG 2.2, levels A and AA.

use serde_json::{Value, json};

use super::RigError;
use super::browser::Browser;
use super::webdriver::field;

/// The unmodified release; see the licence beside it.
const AXE: &str = include_str!("../../vendor/axe-core/axe.min.js");

const RUN: &str = "
const [which, done] = arguments;
const only = {
  All: { type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] },
  Colours: { type: 'rule', values: ['color-contrast'] },
  Layout: { type: 'rule', values: ['target-size', 'scrollable-region-focusable', 'meta-viewport'] },
};
axe.run(document, { runOnly: only[which], resultTypes: ['violations'], preload: false }).then(
  (found) => done({ passes: found.passes.length, violations: found.violations.map((violation) => ({
    rule: violation.id,
    impact: String(violation.impact),
    help: violation.help,
    where: violation.nodes.map((node) => node.target.join(' ') + ': ' + node.html.slice(0, 160)).join(' | '),
  })) }),
  (error) => done({ passes: 0, violations: [{ rule: 'axe', impact: 'failed', help: String(error), where: '' }] }));
";

/// Which rules to check. After one full check of a page, another colour scheme or window size needs only a few rules.
#[derive(Debug, Clone, Copy)]
pub enum Rules {
    /// Everything.
    All,
    /// What depends on the colours.
    Colours,
    /// What depends on the size of the window.
    Layout,
}

/// Checks the page. Returns each violated rule with its impact and the affected elements.
///
/// # Errors
/// [`RigError::Browser`] when the script does not run, [`RigError::Contract`] when no rule was applied at all.
pub async fn violations(browser: &Browser, rules: Rules) -> Result<Vec<String>, RigError> {
    if browser.execute("return typeof axe").await? == "undefined" {
        browser.load_library(AXE).await?;
    }
    let found = browser.execute_async(RUN, json!([format!("{rules:?}")])).await?;
    let violations = found.get("violations").and_then(Value::as_array);
    let passes = found.get("passes").and_then(Value::as_u64);
    let Some(violations) = violations.filter(|violations| passes > Some(0) || !violations.is_empty()) else {
        return Err(RigError::Contract { who: "axe", answer: "it looked at nothing".to_owned() });
    };
    let describe = |violation: &Value| {
        let [impact, rule, help, target] =
            ["impact", "rule", "help", "where"].map(|name| field(violation, name));
        Ok(format!("{} ({}): {}; {}", rule?, impact?, help?, target?))
    };
    violations.iter().map(describe).collect()
}

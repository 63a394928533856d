//! Measures the layout of the open page.

use super::RigError;
use super::browser::Browser;

const SCRIPT: &str = concat!(include_str!("layout.js"), "return findLayoutFaults();");

/// Reports a page that is wider than the window, each action that is off the screen sideways, and each column that is
/// narrower than one of its words.
///
/// # Errors
/// [`RigError::Browser`] when the script does not run, [`RigError::Contract`] when it returns no list.
pub async fn faults(browser: &Browser) -> Result<Vec<String>, RigError> {
    serde_json::from_value(browser.execute(SCRIPT).await?)
        .map_err(|error| RigError::Contract { who: "the layout script", answer: error.to_string() })
}

//! Headless Chromium, used as a person uses it: open, fill in by label, press, read what the page says.

use std::path::{Path, PathBuf};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::RigError;
use super::chromium::{Chromium, ChromiumBuild, IDLE_BROWSERS};
use super::pool::PoolHandle;
use super::webdriver::{By, Element, field, text};
use crate::wait;

/// How long a page may take to show what is waited for.
const PAGE: Duration = Duration::from_secs(30);

const REACH: &str = "const [one] = arguments;
    const panel = one.closest('[role=tabpanel][hidden]');
    if (panel) document.getElementById(panel.getAttribute('aria-labelledby')).click();
    const around = (inner) => inner.parentElement?.closest('details');
    for (let fold = around(one.closest('summary')?.parentElement ?? one); fold; fold = around(fold)) {
        if (!fold.open) fold.querySelector('summary').click();
    }
    if (one.closest('.menu') && !one.checkVisibility()) document.querySelector('.menu-button').click();
    if (document.querySelector('.saving')) one.scrollIntoView({ block: 'center' });";

const SELECT_TEXT: &str = "const [field] = arguments;
    field.focus();
    const isVisible = field.checkVisibility({ opacityProperty: true }) && field.offsetWidth && field.offsetHeight;
    if (!isVisible || field !== document.activeElement || !field.matches(':read-write')) {
        throw new Error(`a user cannot type into ${field.outerHTML}`);
    }
    // A list of groups or OUs: the text replaces its entries, and no suggestions may cover the next button.
    const chosen = field.closest('.field')?.querySelector('.chosen');
    while (chosen?.firstChild) chosen.querySelector('button').click();
    if (chosen) field.addEventListener('input', () => field.blur(), { once: true });
    field.select();";

/// The size of the window, in CSS pixels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Viewport {
    /// 1280 by 900.
    Desktop,
    /// 1280 by 800.
    Laptop,
    /// 390 by 844.
    Phone,
    /// 390 by 660: what the bars of a browser leave of that.
    PhoneWithBars,
    /// 320 by 640.
    SmallPhone,
    /// 640 by 480: the window of a client at a logon screen.
    LogonScreen,
}

/// Whether pages may run scripts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scripts {
    /// As browsers come.
    Allowed,
    /// Turned off. The test's own scripts still run.
    Blocked,
}

/// What the person's system asks of pages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Colours {
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
}

/// A browser without cookies, history or passkeys, for one test at a time; it stops when dropped. It accepts any certificate.
#[derive(Debug)]
pub struct Browser {
    chromium: Chromium,
    pool: Option<PoolHandle<Chromium>>,
    scripts: Scripts,
    screenshots: PathBuf,
}

impl Browser {
    /// Takes one of [`IDLE_BROWSERS`] or starts one; screenshots go to the directory `screenshots`.
    ///
    /// # Errors
    /// [`RigError::Io`] when ChromeDriver is not installed, [`RigError::Browser`] when the browser does not
    /// start.
    pub async fn start(screenshots: &Path, viewport: Viewport, scripts: Scripts) -> Result<Self, RigError> {
        let pool = IDLE_BROWSERS.open();
        let chromium = match pool.take() {
            Some(idle) => idle,
            None => Chromium::start(ChromiumBuild::HeadlessShell).await?,
        };
        let browser = Self { chromium, pool: Some(pool), scripts, screenshots: screenshots.to_owned() };
        browser.configure_scripts().await?;
        browser.resize(viewport).await?;
        Ok(browser)
    }

    /// Starts a browser that asks before it sends a form again, as [`Browser::reload`] needs.
    ///
    /// # Errors
    /// As for [`Browser::start`].
    pub async fn start_with_dialogs(screenshots: &Path) -> Result<Self, RigError> {
        let chromium = Chromium::start(ChromiumBuild::Full).await?;
        let browser =
            Self { chromium, pool: None, scripts: Scripts::Allowed, screenshots: screenshots.to_owned() };
        browser.resize(Viewport::Desktop).await?;
        Ok(browser)
    }

    async fn configure_scripts(&self) -> Result<(), RigError> {
        let disabled = json!({ "value": self.scripts == Scripts::Blocked });
        self.chromium.session.post_devtools("Emulation.setScriptExecutionDisabled", disabled).await.map(drop)
    }

    /// Opens a page and waits until it is loaded.
    ///
    /// # Errors
    /// [`RigError::Browser`] when it cannot be reached.
    pub async fn open(&self, url: &str) -> Result<(), RigError> {
        self.chromium.session.post("url", json!({ "url": url })).await.map(drop)
    }

    /// Loads the page that is open again, as F5 does. The driver accepts no question that the browser asks before it;
    /// see [`Browser::start_with_dialogs`].
    ///
    /// # Errors
    /// [`RigError::Browser`] when the browser asks whether a form is to be sent again.
    pub async fn reload(&self) -> Result<(), RigError> {
        self.chromium.session.post("refresh", json!({})).await.map(drop)
    }

    /// Goes back to the page before.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn back(&self) -> Result<(), RigError> {
        self.chromium.session.post("back", json!({})).await.map(drop)
    }

    /// Opens another tab, and goes on in it; the name of the one that stood in front is returned.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn open_tab(&self) -> Result<String, RigError> {
        let before = text(&self.chromium.session.get("window").await?)?;
        let opened = self.chromium.session.post("window/new", json!({ "type": "tab" })).await?;
        self.turn_to(&field(&opened, "handle")?).await?;
        self.configure_scripts().await?;
        Ok(before)
    }

    /// Goes on in a tab.
    ///
    /// # Errors
    /// [`RigError::Browser`] when there is none of this name.
    pub async fn turn_to(&self, tab: &str) -> Result<(), RigError> {
        self.chromium.session.post("window", json!({ "handle": tab })).await.map(drop)
    }

    /// The URL of the page that is open.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn url(&self) -> Result<String, RigError> {
        text(&self.chromium.session.get("url").await?)
    }

    /// The page's title.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn title(&self) -> Result<String, RigError> {
        text(&self.chromium.session.get("title").await?)
    }

    /// The text that a person sees.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn text(&self) -> Result<String, RigError> {
        let body = self.chromium.session.find(By::Css("body")).await?;
        text(&self.chromium.session.get_of(&body, "text").await?)
    }

    /// The page's HTML.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn source(&self) -> Result<String, RigError> {
        text(&self.chromium.session.get("source").await?)
    }

    /// The text of every element that a CSS selector finds.
    ///
    /// # Errors
    /// [`RigError::Browser`] when the selector is not valid.
    pub async fn texts(&self, css: &str) -> Result<Vec<String>, RigError> {
        let mut texts = Vec::new();
        for element in self.chromium.session.find_all(By::Css(css)).await? {
            texts.push(text(&self.chromium.session.get_of(&element, "text").await?)?);
        }
        Ok(texts)
    }

    /// Replaces the text of the field with this label, or with this `name` when no label says so. The text arrives at
    /// once, as from the keyboard of a phone; [`Browser::keys`] presses each key, which costs much more.
    ///
    /// # Errors
    /// [`RigError::Browser`] when there is no such field, or it is hidden, disabled or read-only.
    pub async fn fill(&self, label: &str, value: &str) -> Result<(), RigError> {
        let field = self.field(label).await?;
        self.chromium
            .session
            .post("execute/sync", json!({ "script": SELECT_TEXT, "args": [field.as_argument()] }))
            .await?;
        self.chromium.session.post_devtools("Input.insertText", json!({ "text": value })).await.map(drop)
    }

    /// Chooses in the list with this label or `name` the option that shows `option`.
    ///
    /// # Errors
    /// [`RigError::Browser`] when there is no such list or option.
    pub async fn choose(&self, label: &str, option: &str) -> Result<(), RigError> {
        let list = self.field(label).await?;
        let id = text(&self.chromium.session.get_of(&list, "attribute/id").await?)?;
        let option = format!("//select[@id={}]/option[normalize-space()={}]", quoted(&id), quoted(option));
        let option = self.chromium.session.find(By::XPath(&option)).await?;
        self.chromium.session.post_to(&option, "click", json!({})).await.map(drop)
    }

    /// Presses the button or follows the link that says `words`.
    ///
    /// # Errors
    /// [`RigError::Browser`] when there is none.
    pub async fn press(&self, words: &str) -> Result<(), RigError> {
        let says = quoted(words);
        let path = format!("//button[normalize-space()={says}] | //a[normalize-space()={says}]");
        let element = self.reach(By::XPath(&path)).await?;
        self.chromium.session.post_to(&element, "click", json!({})).await.map(drop)
    }

    /// Presses the first element that a CSS selector finds.
    ///
    /// # Errors
    /// [`RigError::Browser`] when there is none.
    pub async fn click(&self, css: &str) -> Result<(), RigError> {
        let element = self.reach(By::Css(css)).await?;
        self.chromium.session.post_to(&element, "click", json!({})).await.map(drop)
    }

    /// Sends keys to the first element that a CSS selector finds, which gets the focus.
    ///
    /// # Errors
    /// [`RigError::Browser`] when there is none.
    pub async fn keys(&self, css: &str, keys: &str) -> Result<(), RigError> {
        let element = self.reach(By::Css(css)).await?;
        self.chromium.session.post_to(&element, "value", json!({ "text": keys })).await.map(drop)
    }

    /// Sends the page's main form with its first submit button, and waits until the answer is loaded.
    ///
    /// # Errors
    /// [`RigError::Browser`] when the page has no form with such a button.
    pub async fn submit(&self) -> Result<(), RigError> {
        let path = "(//main//form | //form[not(//main//form)])//*[self::button or self::input]\
                    [@type='submit' or (self::button and not(@type))]";
        let button = self.chromium.session.find(By::XPath(path)).await?;
        self.chromium.session.post_to(&button, "click", json!({})).await.map(drop)
    }

    /// Waits until the page shows `words`.
    ///
    /// # Errors
    /// [`RigError::Contract`] with what it shows instead.
    pub async fn wait_for_text(&self, words: &str) -> Result<(), RigError> {
        let what = format!("the page shows {words:?}");
        let shown = wait::until(&what, PAGE, || async {
            // Between two pages there is no body: ask again.
            self.text().await.ok()?.contains(words).then_some(())
        });
        match shown.await {
            Ok(()) => Ok(()),
            Err(elapsed) => {
                let answer = format!("{elapsed}; it shows: {}", self.text().await.unwrap_or_default());
                Err(RigError::Contract { who: "the page", answer })
            }
        }
    }

    /// Plugs in a virtual authenticator that stores passkeys and verifies its user. Returns its id.
    ///
    /// # Errors
    /// [`RigError::Browser`] when the browser has none.
    pub async fn add_authenticator(&self) -> Result<String, RigError> {
        let kind = json!({
            "protocol": "ctap2", "transport": "usb", "hasResidentKey": true,
            "hasUserVerification": true, "isUserVerified": true,
        });
        let id = self.chromium.session.post("webauthn/authenticator", kind).await?;
        Ok(id.as_str().unwrap_or_default().to_owned())
    }

    /// Sets whether an authenticator recognises its user.
    ///
    /// # Errors
    /// [`RigError::Browser`] when there is no such authenticator.
    pub async fn verify_user(&self, authenticator: &str, succeeds: bool) -> Result<(), RigError> {
        let path = format!("webauthn/authenticator/{authenticator}/uv");
        self.chromium.session.post(&path, json!({ "isUserVerified": succeeds })).await.map(drop)
    }

    /// The cookies of the page that is open, as WebDriver gives them (`name`, `value`, `secure`, `httpOnly`, ...).
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn cookies(&self) -> Result<Vec<Value>, RigError> {
        let cookies = self.chromium.session.get("cookie").await?;
        Ok(cookies.as_array().cloned().unwrap_or_default())
    }

    /// Forgets the cookies of the page that is open.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn forget_cookies(&self) -> Result<(), RigError> {
        self.chromium.session.remove("cookie").await
    }

    /// Runs a script in the page and gives what it returns.
    ///
    /// # Errors
    /// [`RigError::Browser`] when the script throws.
    pub async fn execute(&self, script: &str) -> Result<Value, RigError> {
        self.chromium.session.post("execute/sync", json!({ "script": script, "args": [] })).await
    }

    /// The same for a script that ends later: after the arguments that it is given it has another, which it calls with what it returns.
    ///
    /// # Errors
    /// [`RigError::Browser`] when the script throws or does not end.
    pub async fn execute_async(&self, script: &str, arguments: Value) -> Result<Value, RigError> {
        self.chromium.session.post("execute/async", json!({ "script": script, "args": arguments })).await
    }

    /// Adds a library to the page. For a long script this is cheaper than [`Browser::execute`].
    pub(super) async fn load_library(&self, source: &str) -> Result<(), RigError> {
        self.chromium
            .session
            .post_devtools("Runtime.evaluate", json!({ "expression": source }))
            .await
            .map(drop)
    }

    /// What the browser's console told of since the last call: errors of scripts, and what could not be loaded, each
    /// beginning with its address.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn console(&self) -> Result<Vec<String>, RigError> {
        let log = self.chromium.session.post("se/log", json!({ "type": "browser" })).await?;
        log.as_array().into_iter().flatten().map(|entry| field(entry, "message")).collect()
    }

    /// Changes the size of the window.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn resize(&self, viewport: Viewport) -> Result<(), RigError> {
        let (width, height, mobile) = match viewport {
            Viewport::Desktop => (1280, 900, false),
            Viewport::Laptop => (1280, 800, false),
            Viewport::Phone => (390, 844, true),
            Viewport::PhoneWithBars => (390, 660, true),
            Viewport::SmallPhone => (320, 640, true),
            Viewport::LogonScreen => (640, 480, false),
        };
        // A window cannot be as narrow as a phone; Chromium's device emulation can.
        let device = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": mobile });
        self.chromium.session.post_devtools("Emulation.setDeviceMetricsOverride", device).await.map(drop)
    }

    /// Shows pages as for people who want them light or dark.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason.
    pub async fn prefer(&self, colours: Colours) -> Result<(), RigError> {
        let value = match colours {
            Colours::Light => "light",
            Colours::Dark => "dark",
        };
        // A picture, or a look at contrasts, in the middle of a change of colours shows what nobody sees.
        let features = [("prefers-color-scheme", value), ("prefers-reduced-motion", "reduce")]
            .map(|(name, value)| json!({ "name": name, "value": value }));
        let media = json!({ "features": features });
        self.chromium.session.post_devtools("Emulation.setEmulatedMedia", media).await.map(drop)
    }

    /// Keeps a picture of the whole page as `name`.png, and returns the file.
    ///
    /// # Errors
    /// [`RigError::Browser`] with the driver's reason, [`RigError::Io`] when it cannot be written.
    pub async fn screenshot(&self, name: &str) -> Result<PathBuf, RigError> {
        let options = json!({ "format": "png", "captureBeyondViewport": true });
        let answer = self.chromium.session.post_devtools("Page.captureScreenshot", options).await?;
        let bytes = STANDARD
            .decode(field(&answer, "data")?)
            .map_err(|error| RigError::Contract { who: "ChromeDriver", answer: error.to_string() })?;
        std::fs::create_dir_all(&self.screenshots)
            .map_err(RigError::io(self.screenshots.display().to_string()))?;
        let file = self.screenshots.join(format!("{name}.png"));
        std::fs::write(&file, bytes).map_err(RigError::io(file.display().to_string()))?;
        Ok(file)
    }

    /// Leaves the browser for the next test if [`IDLE_BROWSERS`] is open elsewhere. Otherwise closes it and proves that
    /// none of its processes is left.
    ///
    /// # Errors
    /// [`RigError::Leftovers`] when one is.
    pub async fn stop(mut self) -> Result<(), RigError> {
        let Some(pool) = self.pool.filter(PoolHandle::is_shared) else { return self.chromium.stop().await };
        self.chromium.clear().await?;
        pool.put(self.chromium);
        Ok(())
    }

    async fn field(&self, label: &str) -> Result<Element, RigError> {
        let says = quoted(label);
        let path = format!(
            "//*[@id=//label[normalize-space()={says}]/@for] \
             | //label[normalize-space(text())={says}]//*[self::input or self::select or self::textarea] \
             | //*[@name={says}][not(//label[normalize-space()={says}])]"
        );
        self.reach(By::XPath(&path)).await
    }

    /// Finds an element, and presses what hides it on the Admin site: its tab, its folds or the menu of a phone.
    async fn reach(&self, by: By<'_>) -> Result<Element, RigError> {
        let element = self.chromium.session.find(by).await?;
        self.chromium
            .session
            .post("execute/sync", json!({ "script": REACH, "args": [element.as_argument()] }))
            .await?;
        Ok(element)
    }
}

/// A string as XPath 1.0 writes it: it has no escapes, so a text with both kinds of quotes is concatenated.
fn quoted(text: &str) -> String {
    if text.contains('"') {
        format!("concat(\"{}\", '')", text.replace('"', "\", '\"', \""))
    } else {
        format!("\"{text}\"")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_with_quotes_is_one_xpath_string() {
        assert_eq!(quoted("Your pet's name"), "\"Your pet's name\"");
        assert_eq!(quoted("say \"hi\""), "concat(\"say \", '\"', \"hi\", '\"', \"\", '')");
    }
}

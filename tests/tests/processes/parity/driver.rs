//! Runs the steps of the table against a demo node.

use super::html;
use super::table::{split_word, words};
use passquorum_tests::rig::cluster::{Demo, binary};
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::wait;
use reqwest::{Client, Method, RequestBuilder};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tokio::process::Command;
use uuid::Uuid;

const STEP_TIMEOUT: Duration = Duration::from_secs(60);
/// The exit code of `config plan` if there are changes.
const PLAN_DIFFERS: i32 = 2;

const SIGN_IN_STEPS: [&str; 14] = [
    "open /admin/sign-in",
    "send sign-in name=ada password=$password_ada",
    "open /helpdesk/sign-in",
    "send sign-in name=hugo password=$password_hugo",
    r#"POST helpdesk/sign-in {"name":"hugo","password":"$password_hugo"}"#,
    "keep session /session",
    r#"POST helpdesk/person {"session":"$session","name":"bob"}"#,
    "keep bob /guid",
    "GET config",
    "keep connection /connections/0/id",
    "keep policy /policies/0/id",
    "keep school /policies/0/qa/questions/0/text",
    "keep town /policies/0/qa/questions/1/text",
    "keep pet /policies/0/qa/questions/2/text",
];

#[derive(Debug, thiserror::Error)]
pub(super) enum StepError {
    /// The product refused the input.
    #[error("refused: {0}")]
    Refused(String),
    /// The step does not fit the product, or the product failed.
    #[error("{0}")]
    Broken(String),
    #[error(transparent)]
    Http(#[from] reqwest::Error),
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Timeout(#[from] wait::Elapsed),
}

pub(super) struct Driver {
    client: Client,
    dir: PathBuf,
    initial_config: Value,
    variables: BTreeMap<String, String>,
    page_url: String,
    /// The last page, response or standard output.
    output: String,
    warnings: Vec<String>,
}

impl Driver {
    /// `spare_port` stands for mail servers and webhooks. It is reserved, and nothing listens on it.
    pub(super) async fn sign_in(demo: &Demo, dir: &Path, spare_port: u16) -> Result<Self, StepError> {
        let ca_file = demo.json["authority"].as_str().unwrap();
        let variables = [
            ("origin", demo.nodes[0].health.clone()),
            ("token", demo.api_token.clone()),
            ("ca_file", ca_file.to_owned()),
            ("port", spare_port.to_string()),
            ("backups", dir.join("backups").display().to_string()),
            ("secret", format!("whsec_{}", Uuid::new_v4().simple())),
        ];
        let mut variables = BTreeMap::from(variables.map(|(name, value)| (name.to_owned(), value)));
        for account in &demo.accounts {
            variables.insert(format!("password_{}", account.user), account.password.clone());
        }
        let mut driver = Self {
            client: https::builder(Trust::Anyone).unwrap().cookie_store(true).build()?,
            dir: dir.to_owned(),
            initial_config: Value::Null,
            variables,
            page_url: String::new(),
            output: String::new(),
            warnings: Vec::new(),
        };
        driver.initial_config = driver.read_config().await?;
        driver.run_steps(&SIGN_IN_STEPS).await?;
        Ok(driver)
    }

    /// Restores the configuration, changes to an empty folder and sets the variables of a case.
    pub(super) async fn reset(&mut self, values: &str) -> Result<(), StepError> {
        let config = self.read_config().await?;
        self.initial_config["revision"] = config["revision"].clone();
        if config != self.initial_config {
            let body = self.initial_config.to_string();
            self.call_api("PUT", "config", &body).await?;
            self.read_config().await?;
        }
        self.set("unique", Uuid::new_v4().to_string());
        fs::create_dir(self.folder())?;
        for pair in words(values) {
            let (name, value) = pair.split_once('=').unwrap();
            self.set(name, self.expand(value));
        }
        Ok(())
    }

    pub(super) async fn get(&self, path: &str) -> Result<Value, StepError> {
        Ok(self.api_request(Method::GET, path).send().await?.error_for_status()?.json().await?)
    }

    /// Also updates `$revision`.
    pub(super) async fn read_config(&mut self) -> Result<Value, StepError> {
        let config = self.get("config").await?;
        self.set("revision", config["revision"].to_string());
        Ok(config)
    }

    pub(super) fn output_json(&self) -> Result<Value, StepError> {
        Ok(serde_json::from_str(&self.output)?)
    }

    /// Returns the warnings that the steps showed.
    pub(super) async fn run_steps(&mut self, steps: &[&str]) -> Result<Vec<String>, StepError> {
        self.warnings.clear();
        for step in steps {
            wait::within(step, STEP_TIMEOUT, self.run_step(step)).await??;
        }
        Ok(self.warnings.clone())
    }

    async fn run_step(&mut self, step: &str) -> Result<(), StepError> {
        let (verb, rest) = split_word(step);
        let args: Vec<String> = words(rest).into_iter().map(|word| self.expand(word)).collect();
        let rest = self.expand(rest);
        let (target, value) = split_word(&rest);
        let no_match = || StepError::Broken(format!("nothing matches: {step}"));
        match verb {
            "GET" | "POST" | "PUT" | "PATCH" | "DELETE" => self.call_api(verb, target, value).await?,
            "run" => self.run_command(&args).await?,
            "open" => self.load_page(self.client.get(self.url(target))).await?,
            "send" => {
                let request = self.fill_form(target, &args[1..]).ok_or_else(no_match)?;
                self.load_page(request).await?;
            }
            "until" => wait::until(step, STEP_TIMEOUT, || self.find_on_page(&args[0])).await?,
            "expect" if self.output.contains(&args[0]) => {}
            "expect" => return Err(StepError::Refused(format!("the output lacks {rest}"))),
            "set" => {
                let (parent, field) = target.rsplit_once('/').unwrap();
                let mut json = self.output_json()?;
                json.pointer_mut(parent).ok_or_else(no_match)?[field] = serde_json::from_str::<Value>(value)?;
                self.output = json.to_string();
            }
            "keep" if value.is_empty() => self.set(target, self.output.trim().to_owned()),
            "keep" => {
                let json = self.output_json()?;
                let part = json.pointer(value).ok_or_else(no_match)?;
                self.set(target, part.as_str().map_or_else(|| part.to_string(), str::to_owned));
            }
            "keep-token-id" => {
                let id = self.output.split('.').find_map(|part| Uuid::parse_str(part).ok());
                self.set(target, id.ok_or_else(no_match)?.to_string());
            }
            "write" => {
                let file = self.folder().join(target);
                fs::write(&file, args[1..].join("\n"))?;
                fs::set_permissions(file, Permissions::from_mode(0o600))?;
            }
            "edit" => {
                let file = self.folder().join(target);
                let text = fs::read_to_string(&file)?;
                let (before, after) = text.split_once(args[1].as_str()).ok_or_else(no_match)?;
                fs::write(file, format!("{before}{}{after}", args[2]))?;
            }
            _ => panic!("jobs.txt has an unknown step: {step}"),
        }
        Ok(())
    }

    async fn call_api(&mut self, method: &str, path: &str, body: &str) -> Result<(), StepError> {
        let mut request = self
            .api_request(method.parse().unwrap(), path)
            .header("content-type", "application/json")
            .header("idempotency-key", Uuid::new_v4().to_string());
        if !matches!(method, "GET" | "POST") {
            request = request.header("if-match", self.expand("\"$revision\""));
        }
        let response = request.body(body.to_owned()).send().await?;
        let status = response.status();
        for value in response.headers().get_all("passquorum-warning") {
            self.warnings.push(value.to_str().unwrap().to_owned());
        }
        self.output = response.text().await?;
        if status.is_server_error() || status.as_u16() == 405 {
            return Err(StepError::Broken(format!("{method} {path}: {status} {}", self.output)));
        }
        // A route that answers in JSON lines has its result in the last one.
        let result: Value =
            serde_json::from_str(self.output.lines().next_back().unwrap_or_default()).unwrap_or_default();
        if !status.is_success() || result["failed"].as_u64() > Some(0) || result.get("problem").is_some() {
            return Err(StepError::Refused(self.output.clone()));
        }
        let warnings = result["warnings"].as_array().into_iter().flatten();
        self.warnings.extend(warnings.filter_map(Value::as_str).map(str::to_owned));
        Ok(())
    }

    async fn run_command(&mut self, args: &[String]) -> Result<(), StepError> {
        let mut command = Command::new(binary().unwrap());
        command.args(args).current_dir(self.folder()).kill_on_drop(true);
        // The developer's environment may name another realm.
        command.env_clear().env("PASSQUORUM_DIR", self.dir.join("demo/node-1"));
        let output = command.stdin(Stdio::null()).output().await?;
        self.output = String::from_utf8_lossy(&output.stdout).into_owned();
        let errors = String::from_utf8_lossy(&output.stderr).into_owned();
        self.warnings
            .extend(errors.lines().filter_map(|line| line.strip_prefix("warning: ")).map(str::to_owned));
        match output.status.code() {
            Some(0) => Ok(()),
            Some(PLAN_DIFFERS) if args.join(" ").starts_with("config plan") => Ok(()),
            Some(_) if !errors.contains("unexpected argument") => Err(StepError::Refused(errors)),
            _ => Err(StepError::Broken(errors)),
        }
    }

    async fn load_page(&mut self, request: RequestBuilder) -> Result<(), StepError> {
        let response = request.send().await?;
        let status = response.status();
        self.page_url = response.url().to_string();
        self.output = html::sections(&response.text().await?, "<main", "</main>").concat();
        self.warnings.extend(html::warnings(&self.output));
        match status.as_u16() {
            200..300 => Ok(()),
            400..500 => Err(StepError::Refused(html::text(&self.output))),
            _ => Err(StepError::Broken(html::text(&self.output))),
        }
    }

    async fn find_on_page(&self, text: &str) -> Option<()> {
        let page = self.client.get(&self.page_url).send().await.ok()?.text().await.ok()?;
        page.contains(text).then_some(())
    }

    /// An empty value leaves its field out, which clears a checkbox.
    fn fill_form(&self, action: &str, pairs: &[String]) -> Option<RequestBuilder> {
        let changes: Vec<_> = pairs.iter().map(|pair| pair.split_once('=').unwrap()).collect();
        let form = html::sections(&self.output, "<form", "</form>").into_iter().find(|form| {
            html::attribute(form, "action").is_some_and(|path| path.contains(action))
                && changes.iter().all(|(name, _)| form.contains(&format!("name=\"{name}\"")))
        })?;
        let mut values = html::form_values(form);
        for (name, value) in changes {
            if value.is_empty() {
                values.remove(name);
            } else {
                values.insert(name.to_owned(), value.to_owned());
            }
        }
        Some(self.client.post(self.url(&html::attribute(form, "action")?)).form(&values))
    }

    fn api_request(&self, method: Method, path: &str) -> RequestBuilder {
        let request = self.client.request(method, self.url(&format!("/api/v1/{path}")));
        request.bearer_auth(&self.variables["token"]).timeout(STEP_TIMEOUT)
    }

    fn url(&self, path: &str) -> String {
        format!("{}{path}", self.variables["origin"])
    }

    fn folder(&self) -> PathBuf {
        self.dir.join(&self.variables["unique"])
    }

    fn set(&mut self, name: &str, value: String) {
        self.variables.insert(name.to_owned(), value);
    }

    /// In reverse order, a name comes before its prefixes.
    fn expand(&self, text: &str) -> String {
        self.variables
            .iter()
            .rev()
            .fold(text.to_owned(), |text, (name, value)| text.replace(&format!("${name}"), value))
    }
}

//! A simulated user without a browser: fills in the form of the current page, keeps cookies and follows redirects.

use crate::joined::Joined;
use reqwest::redirect::Policy;
use reqwest::{Certificate, Client, Response};
use std::path::Path;
use std::time::{Duration, Instant};

const STEP: &str = "/self-service/step";
const DEADLINE: Duration = Duration::from_secs(60);

pub(crate) struct Visitor {
    client: Client,
    pub(crate) site: String,
    pub(crate) page: String,
}

impl Visitor {
    pub(crate) fn of(node: &Joined) -> Self {
        Self::new(&node.url, &node.dir)
    }

    /// Visits a site, and trusts the CA of the node with this data directory.
    pub(crate) fn new(site: &str, data_dir: &Path) -> Self {
        let authority = std::fs::read(data_dir.join("keys/authority.crt")).unwrap();
        let client = Client::builder()
            .add_root_certificate(Certificate::from_pem(&authority).unwrap())
            .cookie_store(true)
            .redirect(Policy::none())
            .timeout(Duration::from_secs(30))
            .build()
            .unwrap();
        Self { client, site: site.to_owned(), page: String::new() }
    }

    pub(crate) async fn open(&mut self, path: &str) -> u16 {
        let answer = self.client.get(format!("{}{path}", self.site)).send().await.unwrap();
        self.take(answer).await
    }

    /// Starts a task and enters the user name.
    pub(crate) async fn start(&mut self, task: &str, name: &str) -> u16 {
        let path = format!("/self-service/start/{task}");
        self.open(&path).await;
        self.send(&path, &[("name".to_owned(), name.to_owned())]).await
    }

    /// Submits the current step. Without a quorum nothing was done, so it submits the step again, as the page asks. A
    /// step that was carried out is not repeated.
    pub(crate) async fn step(&mut self, fields: &[(&str, &str)]) -> u16 {
        let fields: Vec<_> =
            fields.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
        let form = self.fill_in(&fields);
        let end = Instant::now() + DEADLINE;
        let mut pace = tokio::time::interval(Duration::from_millis(50));
        loop {
            pace.tick().await;
            let status = self.post(STEP, &form).await;
            if !self.page.contains("PQ-NO-QUORUM") || Instant::now() > end {
                return status;
            }
        }
    }

    /// Submits the answers of an account of the demo.
    pub(crate) async fn answer_questions(&mut self, account: &serde_json::Value) -> u16 {
        let answers = account["answers"].as_object().unwrap().iter();
        let answers: Vec<_> = answers
            .map(|(question, answer)| (question.clone(), answer.as_str().unwrap().to_owned()))
            .collect();
        let fields = self.in_order(&answers);
        self.step(&fields.iter().map(|(name, answer)| (name.as_str(), *answer)).collect::<Vec<_>>()).await
    }

    /// Loads the current step again.
    pub(crate) async fn reload(&mut self) -> u16 {
        self.open(STEP).await
    }

    async fn send(&mut self, path: &str, fields: &[(String, String)]) -> u16 {
        let form = self.fill_in(fields);
        self.post(path, &form).await
    }

    /// Adds the hidden fields of the current page.
    fn fill_in(&self, fields: &[(String, String)]) -> Vec<(String, String)> {
        let mut form = fields.to_vec();
        for name in ["csrf", "step"] {
            let start = format!("name=\"{name}\" value=\"");
            let value = self.page.split_once(&start).and_then(|(_, rest)| rest.split_once('"'));
            form.extend(value.map(|(value, _)| (name.to_owned(), value.to_owned())));
        }
        form
    }

    async fn post(&mut self, path: &str, form: &[(String, String)]) -> u16 {
        let answer = self.client.post(format!("{}{path}", self.site)).form(form).send().await.unwrap();
        self.take(answer).await
    }

    async fn take(&mut self, mut answer: Response) -> u16 {
        while answer.status().is_redirection() {
            let target = answer.headers()["location"].to_str().unwrap().to_owned();
            answer = self.client.get(format!("{}{target}", self.site)).send().await.unwrap();
        }
        let status = answer.status().as_u16();
        self.page = answer.text().await.unwrap();
        status
    }

    /// The first question that can be chosen at this position.
    pub(crate) fn choice(&self, place: usize) -> String {
        let select = format!("name=\"question-{place}\"");
        let (_, options) = self.page.split_once(&select).unwrap();
        let (_, option) = options.split_once("<option value=\"\">").unwrap();
        let (_, id) = option.split_once("<option value=\"").unwrap();
        id.split_once('"').unwrap().0.to_owned()
    }

    /// The answers to the questions of the page, in the order of the page.
    pub(crate) fn in_order<'a>(&self, answers: &'a [(String, String)]) -> Vec<(String, &'a str)> {
        let mut asked: Vec<_> = answers
            .iter()
            .filter_map(|(question, answer)| Some((self.page.find(question)?, answer.as_str())))
            .collect();
        asked.sort_unstable();
        asked
            .into_iter()
            .enumerate()
            .map(|(place, (_, answer))| (format!("answer-{place}"), answer))
            .collect()
    }
}

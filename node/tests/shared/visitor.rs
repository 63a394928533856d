//! The rig's visitor at one node of a demo, with the demo's questions.

use crate::joined::Joined;
use crate::realm::until;
use passquorum_tests::rig;
use passquorum_tests::rig::https::{self, Trust};
use reqwest::redirect::Policy;
use std::path::Path;
use std::time::Duration;

const STEP: &str = "/self-service/step";

pub(crate) struct Visitor {
    inner: rig::visitor::Visitor,
    pub(crate) site: String,
}

impl Visitor {
    pub(crate) fn of(node: &Joined) -> Self {
        Self::new(&node.url, &node.dir)
    }

    /// Visits a site, and trusts the CA of the node with this data directory.
    pub(crate) fn new(site: &str, data_dir: &Path) -> Self {
        let authority = std::fs::read(data_dir.join("keys/authority.crt")).unwrap();
        let client = https::builder(Trust::Ca(&authority))
            .unwrap()
            .cookie_store(true)
            .redirect(Policy::none())
            .timeout(Duration::from_secs(30))
            .build()
            .unwrap();
        Self { inner: rig::visitor::Visitor::with_client(client), site: site.to_owned() }
    }

    pub(crate) fn page(&self) -> &str {
        self.inner.page()
    }

    pub(crate) async fn open(&mut self, path: &str) -> u16 {
        self.inner.open(&self.site, path).await.as_u16()
    }

    /// Starts a task and enters the user name.
    /// Submits a form with the hidden fields of the current page.
    pub(crate) async fn send(&mut self, path: &str, fields: &[(&str, &str)]) -> u16 {
        self.inner.send(&self.site, path, fields).await.as_u16()
    }

    pub(crate) async fn start(&mut self, task: &str, name: &str) -> u16 {
        self.inner.identify(&self.site, task, name).await.as_u16()
    }

    /// Submits the current step. Without a quorum nothing was done, so it submits the step again, as the page asks. A
    /// step that was carried out is not repeated.
    pub(crate) async fn step(&mut self, fields: &[(&str, &str)]) -> u16 {
        let (inner, status) = until("the step finds a quorum", || async {
            // The original keeps the form for the next attempt.
            let mut attempt = self.inner.clone();
            let status = attempt.step(&self.site, fields).await;
            (!attempt.page().contains("PQ-NO-QUORUM")).then_some((attempt, status))
        })
        .await;
        self.inner = inner;
        status.as_u16()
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

    /// The first question that can be chosen at this position.
    pub(crate) fn choice(&self, index: usize) -> String {
        let select = format!("name=\"question-{index}\"");
        let (_, options) = self.page().split_once(&select).unwrap();
        let (_, option) = options.split_once("<option value=\"\">").unwrap();
        let (_, id) = option.split_once("<option value=\"").unwrap();
        id.split_once('"').unwrap().0.to_owned()
    }

    /// The answers to the questions of the page, in the order of the page.
    pub(crate) fn in_order<'a>(&self, answers: &'a [(String, String)]) -> Vec<(String, &'a str)> {
        let mut questions: Vec<_> = answers
            .iter()
            .filter_map(|(question, answer)| Some((self.page().find(question)?, answer.as_str())))
            .collect();
        questions.sort_unstable();
        questions
            .into_iter()
            .enumerate()
            .map(|(index, (_, answer))| (format!("answer-{index}"), answer))
            .collect()
    }
}

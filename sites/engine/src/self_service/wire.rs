//! [`SelfService`] between a DMZ node and a voter: turns calls into peer messages, and back.

use super::tasks::RequestedTask;
use super::{Ask, SearchOutcome, Searched, SelfService, SelfServiceAnswer, ShownStep, SubmitResponse};
use crate::failure::Failure;
use crate::visitor::session::KeptRun;
use crate::visitor::{Form, Visitor};
use async_trait::async_trait;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;

/// Sends a request to a voter, which passes it to [`dispatch`].
#[async_trait]
pub trait VoterTransport: Send + Sync {
    async fn send(&self, visitor: &Visitor, request: Ask) -> Result<SelfServiceAnswer, Failure>;
}

#[async_trait]
impl<T: VoterTransport> SelfService for T {
    async fn csrf_token(&self, visitor: &Visitor) -> Result<String, Failure> {
        match self.send(visitor, Ask::Enter).await? {
            SelfServiceAnswer::Entered { csrf } => Ok(csrf),
            _ => Err(unexpected_response()),
        }
    }

    async fn start_run(
        &self,
        visitor: &Visitor,
        task: RequestedTask,
        form: Form,
    ) -> Result<KeptRun, Failure> {
        let request = match task {
            RequestedTask::Kind(task) => Ask::Begin { task, form },
            RequestedTask::Custom(workflow) => Ask::BeginCustom { workflow, form },
        };
        match self.send(visitor, request).await? {
            SelfServiceAnswer::Begun(run) => Ok(run),
            _ => Err(unexpected_response()),
        }
    }

    async fn search(&self, visitor: &Visitor, form: Form) -> Result<SearchOutcome, Failure> {
        match self.send(visitor, Ask::Search { form }).await? {
            SelfServiceAnswer::Searched(Searched(outcome)) => Ok(outcome),
            _ => Err(unexpected_response()),
        }
    }

    async fn show_step(
        &self,
        visitor: &Visitor,
        language: Language,
        run: KeptRun,
    ) -> Result<Box<ShownStep>, Failure> {
        match self.send(visitor, Ask::ShowIn { language, run }).await? {
            SelfServiceAnswer::Shown(step) => Ok(step),
            _ => Err(unexpected_response()),
        }
    }

    async fn submit_step(
        &self,
        visitor: &Visitor,
        only: Option<WorkflowKind>,
        run: KeptRun,
        form: Form,
    ) -> Result<SubmitResponse, Failure> {
        let request = match only {
            Some(task) => Ask::SubmitOnly { task, run, form },
            None => Ask::Submit { run, form },
        };
        match self.send(visitor, request).await? {
            SelfServiceAnswer::Elsewhere => Ok(SubmitResponse::Stale),
            SelfServiceAnswer::Moved(run) => Ok(SubmitResponse::Continue(run)),
            SelfServiceAnswer::Again { run, problems, shown } => {
                Ok(SubmitResponse::Retry { run, problems, shown })
            }
            SelfServiceAnswer::Failed { run, failure } => Ok(SubmitResponse::Failed { run, failure }),
            _ => Err(unexpected_response()),
        }
    }

    async fn end_run(&self, visitor: &Visitor, run: KeptRun) -> Result<(), Failure> {
        self.send(visitor, Ask::End { run }).await.map(drop)
    }
}

fn unexpected_response() -> Failure {
    Failure::internal("a page's request got the wrong kind of answer")
}

/// Executes a DMZ node's request on a voter.
pub async fn dispatch(
    service: &dyn SelfService,
    visitor: &Visitor,
    request: Ask,
) -> Result<SelfServiceAnswer, Failure> {
    Ok(match request {
        Ask::Enter => SelfServiceAnswer::Entered { csrf: service.csrf_token(visitor).await? },
        Ask::Begin { task, form } => {
            SelfServiceAnswer::Begun(service.start_run(visitor, RequestedTask::Kind(task), form).await?)
        }
        Ask::BeginCustom { workflow, form } => {
            SelfServiceAnswer::Begun(service.start_run(visitor, RequestedTask::Custom(workflow), form).await?)
        }
        Ask::Search { form } => SelfServiceAnswer::Searched(Searched(service.search(visitor, form).await?)),
        Ask::ShowIn { language, run } => {
            SelfServiceAnswer::Shown(service.show_step(visitor, language, run).await?)
        }
        Ask::Submit { run, form } => service.submit_step(visitor, None, run, form).await?.into(),
        Ask::SubmitOnly { task, run, form } => {
            service.submit_step(visitor, Some(task), run, form).await?.into()
        }
        Ask::End { run } => {
            service.end_run(visitor, run).await?;
            SelfServiceAnswer::Ended
        }
        Ask::Former => return Err(Failure::new(ErrorCode::BadInput)),
    })
}

impl From<SubmitResponse> for SelfServiceAnswer {
    fn from(response: SubmitResponse) -> Self {
        match response {
            SubmitResponse::Stale => Self::Elsewhere,
            SubmitResponse::Continue(run) => Self::Moved(run),
            SubmitResponse::Retry { run, problems, shown } => Self::Again { run, problems, shown },
            SubmitResponse::Failed { run, failure } => Self::Failed { run, failure },
        }
    }
}

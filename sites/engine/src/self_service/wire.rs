//! [`SelfService`] between a DMZ node and a voter: turns calls into peer messages, and back.

use super::drill::DrillAnswer;
use super::tasks::RequestedTask;
use super::{
    CurrentStep, ObjectionOutcome, SearchOutcome, SearchResponse, SelfService, SelfServiceRequest,
    SelfServiceResponse, SubmitResponse,
};
use crate::error::AppError;
use crate::first_password::CODE_FIELD;
use crate::visitor::session::SealedRun;
use crate::visitor::{FormData, Visitor};
use passquorum_async_methods::async_methods;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;

/// Sends a request to a voter, which passes it to [`dispatch`].
#[async_methods]
pub trait VoterTransport: Send + Sync {
    async fn send(
        &self,
        visitor: &Visitor,
        request: SelfServiceRequest,
    ) -> Result<SelfServiceResponse, AppError>;
}

#[async_methods]
impl<T: VoterTransport> SelfService for T {
    async fn csrf_token(&self, visitor: &Visitor) -> Result<String, AppError> {
        match self.send(visitor, SelfServiceRequest::Enter).await? {
            SelfServiceResponse::Entered { csrf } => Ok(csrf),
            _ => Err(unexpected_response()),
        }
    }

    async fn start_run(
        &self,
        visitor: &Visitor,
        task: RequestedTask,
        form: FormData,
    ) -> Result<SealedRun, AppError> {
        let request = match task {
            RequestedTask::Kind(task) => SelfServiceRequest::Begin { task, form },
            RequestedTask::Custom(workflow) => SelfServiceRequest::BeginCustom { workflow, form },
        };
        match self.send(visitor, request).await? {
            SelfServiceResponse::Started(run) => Ok(run),
            _ => Err(unexpected_response()),
        }
    }

    async fn search(&self, visitor: &Visitor, form: FormData) -> Result<SearchOutcome, AppError> {
        match self.send(visitor, SelfServiceRequest::Search { form }).await? {
            SelfServiceResponse::Searched(SearchResponse(outcome)) => Ok(outcome),
            _ => Err(unexpected_response()),
        }
    }

    async fn show_step(
        &self,
        visitor: &Visitor,
        language: Language,
        run: SealedRun,
    ) -> Result<Box<CurrentStep>, AppError> {
        match self.send(visitor, SelfServiceRequest::ShowIn { language, run }).await? {
            SelfServiceResponse::Step(step) => Ok(step),
            _ => Err(unexpected_response()),
        }
    }

    async fn submit_step(
        &self,
        visitor: &Visitor,
        run: SealedRun,
        form: FormData,
    ) -> Result<SubmitResponse, AppError> {
        let request = SelfServiceRequest::Submit { run, form };
        match self.send(visitor, request).await? {
            SelfServiceResponse::Elsewhere => Ok(SubmitResponse::Stale),
            SelfServiceResponse::Advanced(run) => Ok(SubmitResponse::Continue(run)),
            SelfServiceResponse::Retry { run, problems, step } => {
                Ok(SubmitResponse::Retry { run, problems, step })
            }
            SelfServiceResponse::Failed { run, error } => Ok(SubmitResponse::Failed { run, error }),
            _ => Err(unexpected_response()),
        }
    }

    async fn submit_objection(
        &self,
        visitor: &Visitor,
        form: FormData,
    ) -> Result<ObjectionOutcome, AppError> {
        match self.send(visitor, SelfServiceRequest::Object { form }).await? {
            SelfServiceResponse::Objected { .. } => Ok(ObjectionOutcome::Locked),
            SelfServiceResponse::OnlyAlerted => Ok(ObjectionOutcome::OnlyAlerted),
            SelfServiceResponse::ContactSuspended => Ok(ObjectionOutcome::ContactSuspended),
            _ => Err(unexpected_response()),
        }
    }

    async fn end_run(&self, visitor: &Visitor, run: SealedRun) -> Result<(), AppError> {
        self.send(visitor, SelfServiceRequest::End { run }).await.map(drop)
    }

    async fn probe(&self, visitor: &Visitor, form: FormData) -> Result<DrillAnswer, AppError> {
        match self.send(visitor, SelfServiceRequest::Probe { form }).await? {
            SelfServiceResponse::Probed(answer) => Ok(answer),
            _ => Err(unexpected_response()),
        }
    }
}

fn unexpected_response() -> AppError {
    AppError::internal("a page's request got the wrong kind of answer")
}

/// Executes a DMZ node's request on a voter.
pub async fn dispatch(
    service: &dyn SelfService,
    visitor: &Visitor,
    request: SelfServiceRequest,
) -> Result<SelfServiceResponse, AppError> {
    Ok(match request {
        SelfServiceRequest::Enter => {
            SelfServiceResponse::Entered { csrf: service.csrf_token(visitor).await? }
        }
        SelfServiceRequest::Begin { task, form } => {
            SelfServiceResponse::Started(service.start_run(visitor, RequestedTask::Kind(task), form).await?)
        }
        SelfServiceRequest::BeginCustom { workflow, form } => SelfServiceResponse::Started(
            service.start_run(visitor, RequestedTask::Custom(workflow), form).await?,
        ),
        SelfServiceRequest::Search { form } => {
            SelfServiceResponse::Searched(SearchResponse(service.search(visitor, form).await?))
        }
        SelfServiceRequest::ShowIn { language, run } => {
            SelfServiceResponse::Step(service.show_step(visitor, language, run).await?)
        }
        SelfServiceRequest::Submit { run, form } => service.submit_step(visitor, run, form).await?.into(),
        SelfServiceRequest::End { run } => {
            service.end_run(visitor, run).await?;
            SelfServiceResponse::Ended
        }
        SelfServiceRequest::Object { form } => match service.submit_objection(visitor, form).await? {
            ObjectionOutcome::Locked => SelfServiceResponse::Objected { has_spared_passcode: false },
            ObjectionOutcome::OnlyAlerted => SelfServiceResponse::OnlyAlerted,
            ObjectionOutcome::ContactSuspended => SelfServiceResponse::ContactSuspended,
        },
        SelfServiceRequest::Probe { form } => {
            SelfServiceResponse::Probed(service.probe(visitor, form).await?)
        }
        SelfServiceRequest::Former | SelfServiceRequest::FormerSubmit => {
            return Err(AppError::new(ErrorCode::BadInput));
        }
    })
}

impl From<SubmitResponse> for SelfServiceResponse {
    fn from(response: SubmitResponse) -> Self {
        match response {
            SubmitResponse::Stale => Self::Elsewhere,
            SubmitResponse::Continue(run) => Self::Advanced(run),
            SubmitResponse::Retry { run, problems, step } => Self::Retry { run, problems, step },
            SubmitResponse::Failed { run, error } => Self::Failed { run, error },
        }
    }
}

impl SelfServiceRequest {
    /// Whether the realm has counted and changed nothing when this request fails for want of a directory.
    #[must_use]
    pub fn fails_without_effect(&self) -> bool {
        match self {
            Self::Begin { form, .. } | Self::BeginCustom { form, .. } => form.text(CODE_FIELD).is_none(),
            // It fares as the start of a reset does.
            Self::Probe { .. } => true,
            _ => self.is_idempotent(),
        }
    }
}

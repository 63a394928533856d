//! The helpdesk: an operator looks a user up, verifies the caller where the policy demands it, and does for them what the policy allows.
//!
//! Reading order: `person_status` holds what an operator may see and do; `lookup` finds the user again before every task;
//! `caller` says whether a caller is verified, which that check demands; `question_verification` does that by questions, `factor_verification` by a factor and
//! `manual_verification` on the operator's word; `prepared_task` is one task, run alone or within a `workflow`, which may begin with an
//! `intake_form`; `api` serves API clients. `search` lists the users who match a search, `user_path` identifies a user's page, and
//! `history` says what happened to them, `code_destination` where their codes go, and `own_actions` what one operator did.
//! The other modules do the tasks.
//!
//! Invariants: an operator sees and helps only users whom a policy serves and whom this operator may help; a task is bound to the
//! `objectGUID` that the operator saw, never to a name alone; no task skips the check; the audit names the operator of each task.

pub mod api;
pub mod approval_request;
pub mod approval_review;
pub mod approval_status;
mod call_cause;
mod call_status;
pub mod caller;
pub mod caller_dialogue;
mod code_destination;
pub mod factor_verification;
pub mod history;
pub mod intake_form;
mod link;
pub mod lookup;
pub mod manual_verification;
mod number_verification;
pub mod objection;
pub mod operator;
pub mod outcome;
pub mod own_actions;
pub mod passcode;
mod person_json;
pub mod person_status;
pub mod prepared_task;
pub mod question_verification;
mod remove_method;
pub mod reset;
pub mod search;
mod staff_approvers;
mod task_advice;
mod tasks;
mod ticket_number;
pub mod unattended_unlock;
pub mod user_path;
mod verification;
pub mod workflow;

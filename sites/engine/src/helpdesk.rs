//! The helpdesk: an operator looks a user up, verifies the caller where the policy demands it, and does for them what the policy allows.
//!
//! Reading order: `person_status` holds what an operator may see and do; `desk` has the search and the one check before every task;
//! `caller` says whether a caller is verified, which that check demands; `verify` does that by questions, `by_method` by a factor and
//! `another_way` on the operator's word; `errand` is one task, run alone or within a `workflow`; `first` is the form that a workflow may
//! begin with; `program` serves operators' programs. `results` lists the users who match a search, `address` identifies a user's page, and
//! `history` says what happened to them. The other modules do the tasks.
//!
//! Invariants: an operator sees and helps only users whom a policy serves and whom this operator may help; a task is bound to the
//! `objectGUID` that the operator saw, never to a name alone; no task skips the check; the audit names the operator of each task.

pub mod address;
pub mod another_way;
pub mod by_method;
pub mod caller;
pub mod desk;
pub mod errand;
pub mod first;
pub mod history;
mod lost_method;
pub mod passcode;
mod person_json;
pub mod person_status;
pub mod program;
pub mod reset;
pub mod results;
mod tasks;
pub mod verify;
pub mod workflow;

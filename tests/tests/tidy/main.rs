//! The house rules that the compiler does not enforce: which crate may depend on which, what a file must and must not
//! contain, and which documents exist. A failure names each offender and the rule.

mod claims;
mod dependencies;
mod documents;
mod files;
mod guard;
mod labels;
mod levels;
mod links;
mod modules;
mod named_objects;
mod names;
mod runbooks;
mod suites;
mod words;
mod workspace;

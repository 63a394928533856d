//! Invariant: no task panics. Tokio catches a panic, and then a failed assertion looks like a lost answer or a dead process.

use super::InvariantError;
use std::sync::OnceLock;

static FIRST_PANIC: OnceLock<String> = OnceLock::new();

/// Notes the first panic of this process from now on.
pub fn watch() {
    let print = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        FIRST_PANIC.get_or_init(|| panic.to_string().replace('\n', " "));
        print(panic);
    }));
}

pub fn check() -> Result<(), InvariantError> {
    FIRST_PANIC.get().map_or(Ok(()), |panic| Err(InvariantError::new("no-panic", panic.clone())))
}

//! Decides which panics end the process.
//!
//! A panic reveals a bug in the program, so it ends the whole process, and no half-finished work continues. The
//! exception is a library that parses answers of foreign servers. Otherwise the author of an answer could end each node
//! that reads it. Such code is called through [`contain`] or [`contain_async`], and its panic is only an error of that
//! call. The code must not hold data that is used after a panic.
//!
//! A stack overflow and exhausted memory cannot be contained. So the input must be limited as well.

use std::cell::{Cell, RefCell};
use std::fmt;
use std::mem;
use std::panic::{self, AssertUnwindSafe};
use std::pin::Pin;
use std::process;
use std::task::{Context, Poll};

thread_local! {
    static IS_CONTAINED: Cell<bool> = const { Cell::new(false) };
    /// The place in the source code of this thread's last contained panic.
    static PANIC_LOCATION: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Contained code has panicked. The error does not include the panic's message, which may quote the input.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("a library panicked on its input{}", PanicLocation(.location.as_deref()))]
pub struct PanicError {
    location: Option<String>,
}

struct PanicLocation<'a>(Option<&'a str>);

impl fmt::Display for PanicLocation<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.map_or(Ok(()), |location| write!(f, " at {location}"))
    }
}

/// From now on, every panic outside contained code ends the process. A program calls this first.
pub fn abort_on_panic() {
    let default_hook = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        if IS_CONTAINED.get() {
            PANIC_LOCATION.set(info.location().map(ToString::to_string));
        } else {
            default_hook(info);
            process::abort();
        }
    }));
}

/// Marks the thread as running contained code until it is dropped.
struct ContainmentGuard {
    was_contained: bool,
}

impl ContainmentGuard {
    fn enter() -> Self {
        Self { was_contained: IS_CONTAINED.replace(true) }
    }
}

impl Drop for ContainmentGuard {
    fn drop(&mut self) {
        IS_CONTAINED.set(self.was_contained);
    }
}

/// Calls code and returns its panic as an error.
///
/// # Errors
/// When the code panics.
pub fn contain<T>(code: impl FnOnce() -> T) -> Result<T, PanicError> {
    let guard = ContainmentGuard::enter();
    let result = panic::catch_unwind(AssertUnwindSafe(code));
    // The panic's payload may be a type of the library, whose destructor may panic too.
    let result = result.map_err(|payload| drop(panic::catch_unwind(AssertUnwindSafe(|| drop(payload)))));
    drop(guard);
    result.map_err(|()| PanicError { location: PANIC_LOCATION.take() })
}

/// A future that returns its panic as an error; see [`contain_async`].
#[must_use = "futures do nothing unless polled"]
pub struct ContainedFuture<'a, T: 'a>(Pin<Box<dyn Future<Output = T> + Send + 'a>>);

/// As [`contain`], for a future. It does not contain the tasks that the future spawns.
pub fn contain_async<'a, T>(future: impl Future<Output = T> + Send + 'a) -> ContainedFuture<'a, T> {
    ContainedFuture(Box::pin(future))
}

impl<T> fmt::Debug for ContainedFuture<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Contained")
    }
}

impl<T> Future for ContainedFuture<'_, T> {
    type Output = Result<T, PanicError>;

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Self::Output> {
        match contain(|| self.0.as_mut().poll(cx)) {
            Ok(polled) => polled.map(Ok),
            Err(error) => Poll::Ready(Err(error)),
        }
    }
}

impl<'a, T: 'a> Drop for ContainedFuture<'a, T> {
    fn drop(&mut self) {
        let future = mem::replace(&mut self.0, Box::pin(std::future::pending()));
        // The code that drops the future cannot use an error.
        let _ = contain(|| drop(future));
    }
}

#[cfg(test)]
mod tests;

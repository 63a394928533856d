//! The functions of `axum::routing`, with each handler behind one type.
//!
//! axum wraps a handler in several generic services. For each of them the compiler would prove again that the handler's whole future is
//! `Send`, and generate the code again.

use axum::extract::Request;
use axum::handler::Handler;
use axum::response::Response;
use axum::routing::{MethodFilter, MethodRouter, on};
use std::pin::Pin;
use std::sync::Arc;

type ResponseFuture = Pin<Box<dyn Future<Output = Response> + Send>>;

#[derive(Clone)]
struct BoxedHandler<S>(Arc<dyn Fn(Request, S) -> ResponseFuture + Send + Sync>);

impl<S: Clone + 'static> Handler<(), S> for BoxedHandler<S> {
    type Future = ResponseFuture;

    fn call(self, request: Request, state: S) -> ResponseFuture {
        (self.0)(request, state)
    }
}

macro_rules! methods {
    ($($name:ident: $method:ident),*) => {$(
        pub(crate) fn $name<T, S: Clone + Send + Sync + 'static>(handler: impl Handler<T, S>) -> MethodRouter<S> {
            let call = move |request, state| -> ResponseFuture { Box::pin(handler.clone().call(request, state)) };
            on(MethodFilter::$method, BoxedHandler(Arc::new(call)))
        }
    )*};
}

methods!(get: GET, post: POST, put: PUT, patch: PATCH, delete: DELETE);

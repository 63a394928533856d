//! Prints how far a listing has come that a request waits for.

use super::{ClientError, with_timeout};
use crate::http::connection::StreamingResponse;
use passquorum_sites::api::progress::{MEDIA_TYPE, ProgressLine};
use std::io::Write as _;

const MAX_LINE_BYTES: usize = 64 * 1024;

/// Returns the real answer. The time limit starts again with each line.
pub(super) async fn print_until_answer(
    mut response: StreamingResponse,
) -> Result<StreamingResponse, ClientError> {
    if response.header("content-type") != Some(MEDIA_TYPE) {
        return Ok(response);
    }
    let mismatch = |error: &dyn std::fmt::Display| ClientError::Mismatch(error.to_string());
    loop {
        let line = with_timeout(async { Ok(response.next_line(MAX_LINE_BYTES).await?) }).await?;
        match serde_json::from_slice(&line).map_err(|error| mismatch(&error))? {
            ProgressLine::Progress(text) => {
                drop(writeln!(std::io::stderr(), "{}", text.replace(char::is_control, " ")))
            }
            ProgressLine::Head { status, headers } => {
                let head = headers
                    .into_iter()
                    .fold(http::Response::builder().status(status), |head, (name, value)| {
                        head.header(name, value)
                    });
                return Ok(response.with_head(head.body(()).map_err(|error| mismatch(&error))?));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::shutdown;
    use crate::http::connection::{send_streaming, serve};

    #[tokio::test]
    async fn the_real_answer_follows_the_progress() {
        let lines =
            "{\"progress\":\"1\"}\n{\"head\":{\"status\":409,\"headers\":[[\"etag\",\"7\"]]}}\nthe\nbody";
        let router = axum::Router::new().fallback(([("content-type", MEDIA_TYPE)], lines));
        let ((client, server), (_stopper, stop)) = (tokio::io::duplex(16), shutdown::channel());
        tokio::spawn(serve(server, router, (), stop));
        let response = send_streaming(client, http::Request::default()).await.unwrap();
        let answer = print_until_answer(response).await.unwrap().read_to_end().await.unwrap();
        assert_eq!((answer.status().as_u16(), answer.headers()["etag"].as_bytes()), (409, &b"7"[..]));
        assert_eq!(answer.body(), "the\nbody");
    }
}

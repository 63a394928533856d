//! What is sent, sent again and dropped, and that the two kinds of records do not wait for each other.

use super::super::queue::{self, QueueSenders};
use super::*;
use crate::config::{OtlpSettings, OtlpSignals};
use http::StatusCode;
use opentelemetry_proto::tonic::logs::v1::LogRecord;
use opentelemetry_proto::tonic::trace::v1::Span;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;

/// One sender for each kind of record.
fn senders(endpoint: &str) -> (QueueSenders, [BatchSender; 2]) {
    let endpoint = endpoint.parse().unwrap();
    let settings = OtlpSettings { endpoint, ca: None, headers: None, signals: OtlpSignals::default() };
    let counts = Arc::new(ExportCounters::default());
    let (outbox, inboxes) = queue::channel(Arc::clone(&counts));
    let collector = Arc::new(CollectorClient::new(&settings).ok().unwrap());
    let outage_log = Arc::new(OutageLog::new(Arc::clone(&counts)));
    let sender = |signal, inbox| {
        let collector = Arc::clone(&collector);
        let counts = Arc::clone(&counts);
        BatchSender::new(signal, inbox, collector, Resource::default(), counts, Arc::clone(&outage_log))
    };
    (outbox, [sender(OtlpSignal::Logs, inboxes.logs), sender(OtlpSignal::Traces, inboxes.traces)])
}

fn sender() -> (QueueSenders, BatchSender) {
    let (outbox, [logs, _]) = senders("http://127.0.0.1:1");
    (outbox, logs)
}

fn log() -> OtlpRecord {
    OtlpRecord::Log(LogRecord::default())
}

/// How many of three records are sent, dropped and still waiting after an answer.
fn after(answer: Result<Option<i64>, PostError>) -> (u64, u64, usize) {
    let (_outbox, mut sender) = sender();
    sender.batch = vec![log(), log(), log()];
    let failed = answer.is_err();
    assert_eq!(sender.record_outcome(answer).is_err(), failed);
    let read = |outcome| sender.counts.get(OtlpSignal::Logs, outcome);
    (read(ExportOutcome::Sent), read(ExportOutcome::Dropped), sender.batch.len())
}

#[test]
fn each_record_is_sent_dropped_or_sent_again() {
    assert_eq!(after(Ok(None)), (3, 0, 0));
    assert_eq!(after(Ok(Some(2))), (1, 2, 0), "the collector refused two");
    assert_eq!(after(Ok(Some(-1))), (3, 0, 0));
    assert_eq!(after(Ok(Some(i64::MAX))), (0, 3, 0));
    assert_eq!(after(Err(PostError::Timeout)), (0, 0, 3));
    assert_eq!(after(Err(PostError::Busy(StatusCode::SERVICE_UNAVAILABLE, None))), (0, 0, 3));
    assert_eq!(after(Err(PostError::Refused(StatusCode::FORBIDDEN))), (0, 3, 0));
}

#[tokio::test(start_paused = true)]
async fn a_batch_is_what_came_within_a_moment_and_never_too_much() {
    let (outbox, mut sender) = sender();
    outbox.enqueue(log());
    outbox.enqueue(OtlpRecord::Span(Span::default()));
    let began = Instant::now();
    assert!(sender.fill_batch().await);
    assert_eq!(sender.batch.len(), 1, "of its own kind");
    assert_eq!(began.elapsed().as_secs(), BATCH_DELAY.as_secs());
    (0..2 * MAX_BATCH_SIZE).for_each(|_| outbox.enqueue(log()));
    assert!(sender.fill_batch().await);
    assert_eq!(sender.batch.len(), MAX_BATCH_SIZE);
    drop(outbox);
    sender.batch.clear();
    assert!(sender.fill_batch().await, "what was left");
    sender.batch.clear();
    sender.inbox.close();
    while sender.inbox.try_recv().is_ok() {}
    assert!(!sender.fill_batch().await, "nothing is left");
}

/// A collector that never accepts the log, and accepts traces at once.
async fn half_a_collector() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            let mut request = Vec::new();
            let mut buffer = [0; 4096];
            let whole = |request: &[u8]| {
                let text = String::from_utf8_lossy(request).to_lowercase();
                let (head, _) = text.split_once("\r\n\r\n")?;
                let length = head.lines().find_map(|line| line.strip_prefix("content-length: "))?;
                (request.len() >= head.len() + 4 + length.parse::<usize>().ok()?).then_some(())
            };
            while whole(&request).is_none() {
                let read = stream.read(&mut buffer).await.unwrap();
                request.extend_from_slice(&buffer[..read]);
            }
            let status = if request.starts_with(b"POST /v1/logs") { "503 Busy" } else { "200 OK" };
            let answer = format!("HTTP/1.1 {status}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
            stream.write_all(answer.as_bytes()).await.unwrap();
        }
    });
    url
}

#[tokio::test]
async fn a_collector_that_does_not_take_the_log_gets_the_traces_all_the_same() {
    let (outbox, [logs, traces]) = senders(&half_a_collector().await);
    let counts = Arc::clone(&logs.counts);
    (0..2 * MAX_BATCH_SIZE).for_each(|_| outbox.enqueue(log()));
    (0..3).for_each(|_| outbox.enqueue(OtlpRecord::Span(Span::default())));
    let (_go_on, stop_logs) = oneshot::channel();
    let (end, stop_traces) = oneshot::channel();
    tokio::spawn(logs.run(stop_logs, Duration::from_secs(1)));
    end.send(()).unwrap();
    traces.run(stop_traces, Duration::from_secs(30)).await;
    assert_eq!(counts.get(OtlpSignal::Traces, ExportOutcome::Sent), 3);
    assert_eq!(OtlpSignal::ALL.map(|signal| counts.get(signal, ExportOutcome::Dropped)), [0, 0]);
    assert_eq!(counts.get(OtlpSignal::Logs, ExportOutcome::Sent), 0);
}

//! A real server that follows instructions, and checks the signature of each message.

use super::*;

/// How a server treats a message.
#[derive(Clone, Copy)]
pub(super) enum Does {
    Answer(u16),
    /// Accepts the message, and answers when the test allows it.
    Wait,
    Hang,
}

#[derive(Debug, PartialEq)]
pub(super) struct Received {
    pub(super) id: String,
    pub(super) authorization: String,
    pub(super) body: Bytes,
}

#[derive(Deserialize)]
pub(super) struct Batch {
    pub(super) missed: u64,
    pub(super) records: Vec<AuditRecord>,
}

impl Received {
    pub(super) fn batch(&self) -> Batch {
        serde_json::from_slice(&self.body).unwrap()
    }
}

/// Notifies the test when the sender no longer waits for an answer.
struct Waiting(UnboundedSender<()>);

impl Drop for Waiting {
    fn drop(&mut self) {
        let _ = self.0.send(());
    }
}

pub(super) struct Siem {
    pub(super) webhook: WebhookId,
    pub(super) url: String,
    /// The header `Authorization`, or `key` for the secret of a client that gets tokens.
    pub(super) credential: Option<&'static str>,
    pub(super) format: RecordFormat,
    pub(super) events: EventGroup,
    pub(super) received: UnboundedReceiver<Received>,
    pub(super) left: UnboundedReceiver<()>,
    /// Ends a [`Does::Wait`].
    pub(super) may: Arc<Notify>,
    pub(super) _stopper: ShutdownTrigger,
}

impl Siem {
    /// A server that first treats messages in these ways, and then accepts everything.
    pub(super) async fn start(number: u128, does: &[Does]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/in?from=realm", listener.local_addr().unwrap());
        let (receives, received) = mpsc::unbounded_channel();
        let (leaves, left) = mpsc::unbounded_channel();
        let next = Arc::new(Mutex::new(VecDeque::from(does.to_vec())));
        let may = Arc::new(Notify::new());
        let allowed = Arc::clone(&may);
        let take = move |headers: HeaderMap, body: Bytes| async move {
            let waiting = Waiting(leaves);
            let authorization =
                headers.get(header::AUTHORIZATION).map_or("", |value| value.to_str().unwrap()).to_owned();
            receives.send(Received { id: checked(&headers, &body), authorization, body }).unwrap();
            let next = next.lock().unwrap().pop_front();
            match next.unwrap_or(Does::Answer(204)) {
                Does::Answer(status) => {
                    let status = StatusCode::from_u16(status).unwrap();
                    (status, [(header::LOCATION, "/elsewhere")]).into_response()
                }
                Does::Wait => {
                    allowed.notified().await;
                    StatusCode::NO_CONTENT.into_response()
                }
                Does::Hang => {
                    let _waiting = waiting;
                    pending().await
                }
            }
        };
        let tokens = Arc::new(AtomicU32::new(0));
        let token = move |form: String| async move {
            assert!(form.ends_with("&client_id=pq&client_secret=key"), "{form}");
            format!(r#"{{"access_token":"t{}"}}"#, tokens.fetch_add(1, Ordering::Relaxed))
        };
        let router = Router::new().route("/in", post(take)).route("/token", post(token));
        let (stopper, stop) = shutdown::channel();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(connection::serve(stream, router.clone(), (), stop.clone()));
            }
        });
        let webhook = WebhookId(uuid::Uuid::from_u128(number));
        Self {
            webhook,
            url,
            credential: None,
            format: RecordFormat::Native,
            events: EventGroup::Everything,
            received,
            left,
            may,
            _stopper: stopper,
        }
    }

    pub(super) async fn next(&mut self) -> Received {
        soon(self.received.recv()).await.unwrap()
    }

    /// The records of the next messages, up to this one.
    pub(super) async fn records(&mut self, last: u64) -> Vec<AuditRecord> {
        let mut records: Vec<AuditRecord> = Vec::new();
        while records.last().is_none_or(|record| record.seq < last) {
            let batch = self.next().await.batch();
            assert!(batch.missed == 0 && batch.records.len() <= 100);
            records.extend(batch.records);
        }
        records
    }
}

/// Checks the signature of a message as the standard describes, and returns its id.
fn checked(headers: &HeaderMap, body: &[u8]) -> String {
    let header = |name: &str| headers[name].to_str().unwrap().to_owned();
    let id = header("webhook-id");
    let time = header("webhook-timestamp");
    let mut mac =
        Hmac::<sha2::Sha256>::new_from_slice(SigningKey::parse(SECRET).unwrap().as_bytes()).unwrap();
    mac.update(&[id.as_bytes(), b".", time.as_bytes(), b".", body].concat());
    let signature = header("webhook-signature");
    let signature = STANDARD.decode(signature.strip_prefix("v1,").unwrap()).unwrap();
    mac.verify_slice(&signature).expect("the signature is right");
    assert_eq!(header("content-type"), "application/json");
    id
}

//! Failures of mail servers, providers, connected systems and webhooks.

use crate::harness::{Rig, Row, World};
use passquorum_tests::rig::https::{self, Trust};
use serde_json::{Value, json};
use std::io;
use std::net::SocketAddr;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};

pub(crate) const ROWS: &[Row] = &[
    Row {
        name: "the mail server offers no STARTTLS",
        rig: Rig::Demo,
        // The emails of its resets keep the finding until their next attempt, a minute later.
        quick: false,
        code: "mail-failing",
        remedy: "passquorum mail set",
        ask: &[1, 2],
        resets_work: true,
        cause: |world| Box::pin(set_mail_server(world, "starttls")),
        fix: |world| Box::pin(set_mail_server(world, "none")),
    },
    Row {
        name: "a provider speaks no TLS",
        rig: Rig::Demo,
        quick: false,
        code: "provider-failing",
        remedy: "page Strong methods",
        ask: &[1, 2],
        resets_work: true,
        cause: |world| Box::pin(set_provider(world, "https")),
        fix: |world| Box::pin(set_provider(world, "http")),
    },
    Row {
        name: "a connected system refuses its token",
        rig: Rig::Demo,
        quick: false,
        code: "connected-system-failing",
        remedy: "passquorum password connected-system set",
        ask: &[1, 2],
        resets_work: true,
        cause: |world| Box::pin(set_system(world, 401)),
        fix: |world| Box::pin(set_system(world, 200)),
    },
    Row {
        name: "a webhook has a wrong address",
        rig: Rig::Demo,
        quick: true,
        code: "webhook-failing",
        remedy: "page Webhooks",
        ask: &[1, 2],
        resets_work: true,
        cause: |world| Box::pin(set_webhook(world, 404)),
        fix: |world| Box::pin(set_webhook(world, 200)),
    },
];

/// The server outlives its row, since later rows may share the realm.
async fn serve<F: Future<Output = io::Result<()>> + Send + 'static>(
    answer: impl Fn(TcpStream) -> F + Send + 'static,
) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(answer(stream));
        }
    });
    address
}

async fn answer_smtp(stream: TcpStream) -> io::Result<()> {
    let (reader, mut writer) = stream.into_split();
    let mut lines = BufReader::new(reader).lines();
    writer.write_all(b"220 mail\r\n").await?;
    while let Some(command) = lines.next_line().await? {
        if command == "DATA" {
            writer.write_all(b"354 go on\r\n").await?;
            while lines.next_line().await?.is_some_and(|line| line != ".") {}
        }
        writer.write_all(b"250 mail\r\n").await?;
    }
    Ok(())
}

/// Answers anything with an empty SCIM list.
async fn answer_http(mut stream: TcpStream, status: u16) -> io::Result<()> {
    const BODY: &str = r#"{"totalResults":0}"#;
    stream.read_u8().await?;
    let answer = format!("HTTP/1.1 {status} -\r\nContent-Length: {}\r\n\r\n{BODY}", BODY.len());
    stream.write_all(answer.as_bytes()).await?;
    stream.read_to_end(&mut Vec::new()).await.map(drop)
}

async fn set_mail_server(world: &World, security: &str) {
    let server = serve(answer_smtp).await;
    let line = format!("mail set --sender it@demo.example --server {server} --security {security} --force");
    world.run(1, &line.split(' ').collect::<Vec<_>>(), "").await;
}

async fn set_system(world: &World, status: u16) {
    let server = serve(move |stream| answer_http(stream, status)).await;
    let line = format!("password connected-system set wiki --label Wiki --scim-url http://{server}/v2");
    world.run(1, &line.split(' ').collect::<Vec<_>>(), "a-token\n").await;
}

async fn set_provider(world: &World, scheme: &str) {
    let server = serve(|stream| answer_http(stream, 200)).await;
    let (_, mut factors) = get(world, "factors").await;
    let providers = json!([{
        "name": "token", "label": "Token", "channel": "push", "start": {}, "timeout": 3000, "digits": 7, "life": 600_000,
        "user_attribute": "sAMAccountName",
        "check": { "method": "GET", "url": format!("{scheme}://{server}/?user=%ACCOUNT%&code=%CODE%"), "accepted": "accepted" },
    }]);
    factors.as_object_mut().unwrap().insert("providers".to_owned(), providers);
    put(world, "factors", &factors).await;
}

async fn set_webhook(world: &World, status: u16) {
    let server = serve(move |stream| answer_http(stream, status)).await;
    let secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    let webhook = json!({ "name": "SIEM", "url": format!("http://{server}/in"), "secret": secret, "events": ["everything"] });
    put(world, "webhooks/00000000-0000-4000-8000-000000000000", &webhook).await;
}

/// The revision, and the resource.
async fn get(world: &World, resource: &str) -> (String, Value) {
    let answer = request(world, reqwest::Method::GET, resource).send().await.unwrap();
    let revision = answer.headers().get("etag").unwrap().to_str().unwrap().to_owned();
    (revision, answer.json().await.unwrap())
}

async fn put(world: &World, resource: &str, value: &Value) {
    let (revision, _) = get(world, "config").await;
    let answer = request(world, reqwest::Method::PUT, resource)
        .header("if-match", revision)
        .json(value)
        .send()
        .await
        .unwrap();
    assert!(answer.status().is_success(), "{}", answer.text().await.unwrap());
}

fn request(world: &World, method: reqwest::Method, resource: &str) -> reqwest::RequestBuilder {
    let url = format!("{}/{resource}", world.cluster.node(1).unwrap().api);
    https::client(Trust::Anyone)
        .unwrap()
        .request(method, url)
        .bearer_auth(&world.cluster.demo_line().unwrap().api_token)
}

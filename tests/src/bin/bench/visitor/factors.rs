//! Registers factors for a user of the crowd, and tries any method as a stranger does.

use crate::Failure;
use crate::visitor::Visitor;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use std::process::Command;

/// The site that `ops/bench/factors.sh` names for passkeys.
const ORIGIN: &str = "https://localhost:24443";
/// The SHA-256 of its host.
const HOST_HASH: &str = "SZYN5YgOjGh0NBcPZHZgW4_krrmihjLHmVzzuoMdl2M";

async fn send(visitor: &mut Visitor, name: &str, value: &str) -> Result<(), Failure> {
    visitor.step(["registration", "registered"], vec![(name.to_owned(), value.to_owned())]).await
}

/// The present code of an app with this key.
pub(crate) fn app_code(key: &str) -> Result<String, Failure> {
    let code = Command::new("oathtool").args(["--totp", "--base32", key]).output()?.stdout;
    Ok(String::from_utf8(code)?.trim().to_owned())
}

/// Adds an app, recovery codes and a passkey on the page of *Register methods*.
pub(crate) async fn register(visitor: &mut Visitor) -> Result<(), Failure> {
    send(visitor, "add-app", "on").await?;
    let key = visitor.between("id=\"key\" dir=\"ltr\">", "<").ok_or("the page shows no key")?;
    let code = app_code(key)?;
    send(visitor, "code", &code).await?;
    if visitor.between("id=\"codes\"", ">").is_none() {
        send(visitor, "add-recovery-codes", "on").await?;
    }
    send(visitor, "kept", "on").await?;
    send(visitor, "add-passkey", "on").await?;
    let options = visitor.between("data-passkey=\"", "\"").ok_or("the page asks for no passkey")?;
    let response = new_passkey(&serde_json::from_str(&options.replace("&#34;", "\""))?)?;
    let fields = [("passkey", response.as_str()), ("name", "Key of the crowd")];
    visitor
        .step(["registration", "registered"], fields.map(|(name, value)| (name.into(), value.into())).into())
        .await?;
    visitor.expect("10 left")?;
    visitor.expect("Key of the crowd")
}

/// A response with an Ed25519 key that never signs, since a registration needs no signature.
fn new_passkey(options: &Value) -> Result<String, Failure> {
    let client =
        json!({ "type": "webauthn.create", "challenge": options.get("challenge"), "origin": ORIGIN });
    // Flags and counter; the model; the id "id"; the key in COSE.
    let parts: [&[u8]; 6] = [
        &URL_SAFE_NO_PAD.decode(HOST_HASH)?,
        b"\x45\0\0\0\0",
        &[0; 16],
        b"\0\x02id",
        b"\xa4\x01\x01\x03\x27\x20\x06\x21\x58\x20",
        &[7; 32],
    ];
    let data = parts.concat();
    let object = [b"\xa1\x68authData\x58".as_slice(), &[u8::try_from(data.len())?], &data].concat();
    let encoded = |bytes: &[u8]| URL_SAFE_NO_PAD.encode(bytes);
    let response = json!({ "clientDataJSON": encoded(client.to_string().as_bytes()), "attestationObject": encoded(&object) });
    Ok(json!({ "id": encoded(b"id"), "response": response }).to_string())
}

/// Chooses the method at this place and goes as far as a visitor can who has nothing of the user's.
pub(crate) async fn guess(visitor: &mut Visitor, index: usize) -> Result<(), Failure> {
    let field = |name: &str, value: &str| vec![(name.to_owned(), value.to_owned())];
    visitor.step(["choice", "page"], field("method", &index.to_string())).await?;
    let asks = |visitor: &Visitor, name: &str| visitor.expect(&format!(" name=\"{name}\"")).is_ok();
    if asks(visitor, "send") {
        visitor.step(["send", "sent"], field("send", "on")).await?;
    }
    let wrong: Vec<_> =
        visitor.answers().into_iter().map(|(field, _)| (field, "a guess".to_owned())).collect();
    if !wrong.is_empty() {
        return visitor.step(["guess", "verdict"], wrong).await;
    }
    let code = if visitor.expect("Recovery code").is_ok() { "00000-00000-00000" } else { "000000" };
    let guesses = [
        ("password", "A-Guess-1"),
        ("passcode", "a guess"),
        ("passkey", "{}"),
        ("wait", "on"),
        ("code", code),
    ];
    let fields = match guesses.into_iter().find(|(name, _)| asks(visitor, name)) {
        Some((name, value)) => field(name, value),
        None => {
            visitor.expect("state=")?;
            let state = visitor.between("state=", "\"").unwrap_or_default();
            [field("state", state), field("code", "a-guess")].concat()
        }
    };
    visitor.step(["guess", "verdict"], fields).await
}

//! `methods`: lists and removes the credentials of a user, assigns passcodes, and prints the report of users who have only security questions.

use super::progress::LineBuffer;
use crate::cli::args::{
    FirstPasswordArgs, ListMethodsArgs, MethodsCommand, OutputArgs, PasscodeArgs, RemoveMethodsArgs,
};
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, answer, data_dir, day, log, plain};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

pub(in crate::cli::commands) async fn run(command: MethodsCommand) -> Result<(), CliError> {
    match command {
        MethodsCommand::List(ListMethodsArgs { output, user }) => {
            of_user(&output, "/api/v1/methods/list", &json!({ "name": user }), "registered").await
        }
        MethodsCommand::Remove(RemoveMethodsArgs { output, user, id, all }) => {
            let body = json!({ "name": user, "id": id, "all": all });
            of_user(&output, "/api/v1/methods/remove", &body, "removed").await?;
            if !output.json {
                log(
                    "A user who has lost their last factor needs a passcode: passquorum methods passcode USER",
                );
            }
            Ok(())
        }
        MethodsCommand::Passcode(args) => passcode(&args).await,
        MethodsCommand::FirstPassword(args) => first_password(&args).await,
        MethodsCommand::WithdrawPasscode(ListMethodsArgs { output, user }) => {
            let body = json!({ "name": user });
            let what = "registered; the passcode is withdrawn";
            of_user(&output, "/api/v1/methods/withdraw-passcode", &body, what).await
        }
        MethodsCommand::Report(output) => report(&output).await,
    }
}

async fn passcode(PasscodeArgs { output, user, hours }: &PasscodeArgs) -> Result<(), CliError> {
    #[derive(Deserialize)]
    struct PasscodeResponse {
        user: String,
        passcode: String,
    }
    let body = json!({ "name": user, "hours": hours });
    let told: Value =
        LocalClient::of(data_dir(&output.local.dir)?).post("/api/v1/methods/passcode", &body).await?;
    if output.json {
        return answer(&told.to_string());
    }
    let PasscodeResponse { user, passcode } = serde_json::from_value(told)?;
    log(&format!("{} can use this once within {hours} h, under I Have a Passcode:", plain(&user)));
    answer(&plain(&passcode))
}

async fn first_password(args: &FirstPasswordArgs) -> Result<(), CliError> {
    #[derive(Deserialize)]
    struct SentLink {
        to: String,
        valid_from: Timestamp,
        valid_until: Timestamp,
    }
    let FirstPasswordArgs { output, user, to, valid_from, language } = args;
    let body = json!({ "name": user, "to": to, "valid_from": valid_from, "language": language });
    let told: Value =
        LocalClient::of(data_dir(&output.local.dir)?).post("/api/v1/first-password", &body).await?;
    if output.json {
        return answer(&told.to_string());
    }
    let SentLink { to, valid_from, valid_until } = serde_json::from_value(told)?;
    let [from, until] = [valid_from, valid_until].map(utc::format);
    answer(&format!("the link is on its way to {}; it works once, from {from} until {until}", plain(&to)))
}

#[derive(Deserialize)]
struct UserMethods {
    user: String,
    credentials: Vec<CredentialListEntry>,
}

#[derive(Deserialize)]
struct CredentialListEntry {
    id: String,
    kind: CredentialKind,
    name: String,
    added: Timestamp,
    last_used: Option<Timestamp>,
    codes_left: Option<u64>,
}

/// Prints the credentials that the node answers with. `what` says what is true of them.
async fn of_user(output: &OutputArgs, path: &str, body: &Value, what: &str) -> Result<(), CliError> {
    let told: Value = LocalClient::of(data_dir(&output.local.dir)?).post(path, body).await?;
    if output.json {
        return answer(&told.to_string());
    }
    let UserMethods { user, credentials } = serde_json::from_value(told)?;
    answer(&format!("{}: {} {what}", plain(&user), credentials.len()))?;
    for CredentialListEntry { id, kind, name, added, last_used, codes_left } in credentials {
        let about = match codes_left {
            Some(left) => format!(", {left} left"),
            None if name.is_empty() => String::new(),
            None => format!(" \"{}\"", plain(&name)),
        };
        let used = last_used.map_or_else(|| "not used yet".to_owned(), |at| format!("last used {}", day(at)));
        answer(&format!("{}  {kind}{about}, added {}, {used}", plain(&id), day(added)))?;
    }
    Ok(())
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct MethodsReportLine {
    seen: u64,
    found: u64,
    failed: u64,
    users: Vec<FoundUser>,
    problems: Vec<MethodsReportProblem>,
    done: bool,
}

#[derive(Deserialize, Serialize)]
struct FoundUser {
    user: String,
    dn: String,
}

#[derive(Deserialize)]
struct MethodsReportProblem {
    user: String,
    code: String,
    why: String,
}

async fn report(output: &OutputArgs) -> Result<(), CliError> {
    let mut download =
        LocalClient::of(data_dir(&output.local.dir)?).stream_get("/api/v1/methods/report").await?;
    let mut lines = LineBuffer::default();
    let mut last = MethodsReportLine::default();
    let mut users = Vec::new();
    if !output.json {
        answer("user,dn")?;
    }
    while let Some(piece) = download.piece().await? {
        for mut line in lines.take::<MethodsReportLine>(&piece)? {
            for MethodsReportProblem { user, code, why } in &line.problems {
                log(&format!("{}: {}: {}", plain(user), plain(code), plain(why)));
            }
            if output.json {
                users.append(&mut line.users);
            }
            for FoundUser { user, dn } in &line.users {
                answer(&format!("{},{}", cell(user), cell(dn)))?;
            }
            last = line;
        }
    }
    let MethodsReportLine { seen, found, failed, done: true, .. } = last else {
        return Err(CliError::not_now("the connection to the node ended early; run the command again"));
    };
    if output.json {
        answer(&json!({ "seen": seen, "found": found, "failed": failed, "users": users }).to_string())?;
    } else {
        log(&format!("{found} of {seen} users with a profile have security questions and nothing else"));
    }
    match failed {
        0 => Ok(()),
        _ => Err(CliError::failed(format!(
            "the report is incomplete: {failed} users or domains could not be read"
        ))),
    }
}

/// A cell of CSV in which no spreadsheet finds a formula. One that splits at semicolons ignores these quotation marks, so the text
/// after a semicolon is guarded like the beginning.
fn cell(text: &str) -> String {
    let guarded = |part: &str| {
        let is_formula = part.trim_start_matches([' ', '"']).starts_with(['=', '+', '-', '@']);
        if is_formula { format!("'{part}") } else { part.to_owned() }
    };
    let parts: Vec<_> = plain(text).split(';').map(guarded).collect();
    format!("\"{}\"", parts.join(";").replace('"', "\"\""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_is_one_line_of_text_and_never_a_formula() {
        assert_eq!(cell("CORP\\alice"), r#""CORP\alice""#);
        assert_eq!(cell("CN=\"A\",DC=x"), r#""CN=""A"",DC=x""#);
        assert_eq!(cell("=1+1\n@x"), r#""'=1+1\n@x""#);
        assert_eq!(cell("CN=a; -2+3"), r#""CN=a;' -2+3""#);
    }
}

//! Lists and removes the credentials of a user, assigns passcodes, and prints the reports of users who lack a method.

use super::progress::LineBuffer;
use crate::cli::args::{
    FirstPasswordArgs, ListMethodsArgs, MethodsCommand, OutputArgs, PasscodeArgs, RemoveMethodsArgs,
};
use crate::cli::client::LocalClient;
use crate::cli::commands::show::find_one;
use crate::cli::commands::{CliError, data_dir, eprint_line, escape_controls, format_date, print_line};
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_sites_engine::first_password::sending::SentLink;
use passquorum_sites_engine::profile_tasks::{MethodsReportProgress, ReportedUser, UserProblem};
use passquorum_sites_engine::user_methods::{CredentialJson, UserMethods, UserPasscode};
use serde_json::{Value, json};
use uuid::Uuid;

pub(in crate::cli::commands) async fn run(command: MethodsCommand) -> Result<(), CliError> {
    match command {
        MethodsCommand::List(ListMethodsArgs { output, user }) => {
            post_and_print_credentials(
                &output,
                "/api/v1/methods/list",
                &json!({ "name": user }),
                "registered",
            )
            .await
        }
        MethodsCommand::Remove(RemoveMethodsArgs { output, user, id, all }) => {
            let id = match id {
                Some(input) => Some(find_method(&output, &user, &input).await?),
                None => None,
            };
            let body = json!({ "name": user, "id": id, "all": all });
            post_and_print_credentials(&output, "/api/v1/methods/remove", &body, "removed").await?;
            if !output.json {
                eprint_line(
                    "A user who has lost their last strong method needs a temporary access code: passquorum user passcode USER",
                );
            }
            Ok(())
        }
        MethodsCommand::Clear(ListMethodsArgs { output, user }) => {
            let body = json!({ "name": user });
            let outcome = "registered; the objection is cleared";
            post_and_print_credentials(&output, "/api/v1/methods/clear", &body, outcome).await
        }
        MethodsCommand::Passcode(args) => assign_passcode(&args).await,
        MethodsCommand::FirstPassword(args) => send_first_password_link(&args).await,
        MethodsCommand::WithdrawPasscode { of: ListMethodsArgs { output, user }, ticket } => {
            let body = json!({ "name": user, "ticket": ticket });
            let outcome = "registered; the temporary access code is withdrawn";
            post_and_print_credentials(&output, "/api/v1/methods/withdraw-passcode", &body, outcome).await
        }
    }
}

async fn find_method(output: &OutputArgs, user: &str, input: &str) -> Result<Uuid, CliError> {
    if let Ok(id) = input.parse() {
        return Ok(id);
    }
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let methods: UserMethods = client.post("/api/v1/methods/list", &json!({ "name": user })).await?;
    let id_and_name = |CredentialJson { id, kind, name, .. }: &CredentialJson| {
        [id.to_string(), if name.is_empty() { kind.to_string() } else { name.clone() }]
    };
    Ok(find_one(&methods.credentials, id_and_name, input, "user methods USER")?.id.0)
}

async fn assign_passcode(
    PasscodeArgs { output, user, hours, ticket }: &PasscodeArgs,
) -> Result<(), CliError> {
    let body = json!({ "name": user, "hours": hours, "ticket": ticket });
    let response: Value =
        LocalClient::new(data_dir(&output.local.dir)?).post("/api/v1/methods/passcode", &body).await?;
    if output.json {
        return print_line(&response.to_string());
    }
    let UserPasscode { user, passcode, is_account_disabled, until, works_at_sign_in, needs_password } =
        serde_json::from_value(response)?;
    if is_account_disabled {
        eprint_line("warning: the account is disabled; the user cannot log on until it is enabled");
    }
    let place = if needs_password {
        eprint_line(
            "If the password is forgotten too, set it in the directory first and then create a new temporary access code.",
        );
        "only at the Admin or Helpdesk sign-in, after their password"
    } else if works_at_sign_in {
        "at the Admin or Helpdesk sign-in after their password, or under I have a temporary access code"
    } else {
        "under I have a temporary access code"
    };
    eprint_line(&format!(
        "{} can use this once until {}, {place}:",
        escape_controls(&user),
        utc::format(until)
    ));
    print_line(&escape_controls(&passcode))
}

async fn send_first_password_link(args: &FirstPasswordArgs) -> Result<(), CliError> {
    let FirstPasswordArgs { output, user, to, valid_from, language, ticket } = args;
    let body =
        json!({ "name": user, "to": to, "valid_from": valid_from, "language": language, "ticket": ticket });
    let response: Value =
        LocalClient::new(data_dir(&output.local.dir)?).post("/api/v1/first-password", &body).await?;
    if output.json {
        return print_line(&response.to_string());
    }
    let SentLink { to, valid_from, valid_until, .. } = serde_json::from_value(response)?;
    let [from, until] = [valid_from, valid_until].map(utc::format);
    print_line(&format!(
        "the link is on its way to {}; it works once, from {from} until {until}",
        escape_controls(&to)
    ))
}

/// Prints the credentials that the node answers with. `outcome` says what is true of them.
async fn post_and_print_credentials(
    output: &OutputArgs,
    path: &str,
    body: &Value,
    outcome: &str,
) -> Result<(), CliError> {
    let response: Value = LocalClient::new(data_dir(&output.local.dir)?).post(path, body).await?;
    if output.json {
        return print_line(&response.to_string());
    }
    print_credentials(response, outcome)
}

pub(in crate::cli::commands) fn print_credentials(response: Value, outcome: &str) -> Result<(), CliError> {
    let UserMethods { user, credentials, disputed_methods, has_open_objection, recorded_contact } =
        serde_json::from_value(response)?;
    print_line(&format!("{}: {} {outcome}", escape_controls(&user), credentials.len()))?;
    for CredentialJson { id, kind, name, added, last_used, codes_left, is_suspended } in credentials {
        let suspension = if is_suspended { ", suspended" } else { "" };
        let detail = match codes_left {
            Some(left) => format!(", {left} left"),
            None if name.is_empty() => String::new(),
            None => format!(" \"{}\"", escape_controls(&name)),
        };
        let used = last_used
            .map_or_else(|| "not used since".to_owned(), |at| format!("last used {}", format_date(at)));
        print_line(&format!("{id}  {kind}{detail}, added {}, {used}{suspension}", format_date(added)))?;
    }
    if let Some(contact) = recorded_contact {
        print_line(&format!("recorded contact: {}", escape_controls(&contact.to_string())))?;
    }
    for method in disputed_methods {
        let status = if has_open_objection { "suspended" } else { outcome };
        print_line(&format!("{}: {status}", escape_controls(&method)))?;
    }
    if has_open_objection {
        print_line(
            "the user reported \"This was not me\": remove stolen methods and set a new password before `passquorum user clear-objection`; \
             for an administrator, also check the roles and `passquorum token list`",
        )?;
    }
    Ok(())
}

pub(in crate::cli::commands) async fn print_report(
    output: &OutputArgs,
    no_recovery_codes: bool,
) -> Result<(), CliError> {
    let path = if no_recovery_codes {
        "/api/v1/methods/report?users=no-recovery-codes"
    } else {
        "/api/v1/methods/report"
    };
    let mut download = LocalClient::new(data_dir(&output.local.dir)?).stream_get(path).await?;
    let mut lines = LineBuffer::default();
    let mut last = MethodsReportProgress::default();
    let mut users = Vec::new();
    if !output.json {
        print_line(if no_recovery_codes { "user,dn,email,other_methods" } else { "user,dn" })?;
    }
    while let Some(chunk) = download.next_chunk().await? {
        for mut line in lines.push_chunk::<MethodsReportProgress>(&chunk)? {
            for UserProblem { user, code, why } in &line.problems {
                eprint_line(&format!(
                    "{}: {}: {}",
                    escape_controls(user),
                    escape_controls(code),
                    escape_controls(why)
                ));
            }
            if output.json {
                users.append(&mut line.users);
            }
            for ReportedUser { user, dn, email, other_methods } in &line.users {
                let email = csv_cell(email.as_deref().unwrap_or_default());
                let more = other_methods.map(|has_other| format!(",{email},{has_other}")).unwrap_or_default();
                print_line(&format!("{},{}{more}", csv_cell(user), csv_cell(dn)))?;
            }
            last = line;
        }
    }
    let MethodsReportProgress { seen, found, failed, listed_at, done: true, .. } = last else {
        return Err(CliError::unavailable("the connection to the node ended early; run the command again"));
    };
    let verdict = match failed {
        0 => Ok(()),
        _ => Err(CliError::failed(format!(
            "the report is incomplete: {failed} users or domains could not be read"
        ))),
    };
    if output.json {
        return print_line(&json!({ "seen": seen, "found": found, "failed": failed, "users": users, "listed_at": listed_at }).to_string()).and(verdict);
    }
    print_age(listed_at);
    if no_recovery_codes {
        eprint_line(&format!("{found} of {seen} users had recovery codes and have none left"));
    } else {
        eprint_line(&format!(
            "{found} of {seen} users with a profile have security questions and nothing else"
        ));
    }
    verdict
}

pub(in crate::cli::commands) fn print_age(listed_at: Option<Timestamp>) {
    if let Some(at) = listed_at {
        eprint_line(&format!("note: the users were read from the directory at {}", utc::format(at)));
    }
}

/// A cell of CSV in which no spreadsheet finds a formula. One that splits at semicolons ignores these quotation marks, so the text
/// after a semicolon is guarded like the beginning.
fn csv_cell(text: &str) -> String {
    let escape = |part: &str| {
        let is_formula = part.trim_start_matches([' ', '"']).starts_with(['=', '+', '-', '@']);
        if is_formula { format!("'{part}") } else { part.to_owned() }
    };
    let parts: Vec<_> = escape_controls(text).split(';').map(escape).collect();
    format!("\"{}\"", parts.join(";").replace('"', "\"\""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_is_one_line_of_text_and_never_a_formula() {
        assert_eq!(csv_cell("CORP\\alice"), r#""CORP\alice""#);
        assert_eq!(csv_cell("CN=\"A\",DC=x"), r#""CN=""A"",DC=x""#);
        assert_eq!(csv_cell("=1+1\n@x"), r#""'=1+1\n@x""#);
        assert_eq!(csv_cell("CN=a; -2+3"), r#""CN=a;' -2+3""#);
    }
}

//! `mail set`: changes the settings that it is given, and keeps the others. The node encrypts a password before it
//! proposes the change.

use crate::cli::args::{Clearable, SetMailArgs};
use crate::cli::commands::{CliError, input_file, missing_option, print_line, print_warnings, secret_input};
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::{EmailSettings, OauthClient, SmtpLogin, SmtpSecurity, SmtpServer};
use passquorum_sites_engine::configuration::service_secrets::placeholder;
use secrecy::ExposeSecret as _;
use serde_json::{Value, json};
use zeroize::Zeroizing;

pub(super) async fn run(args: &SetMailArgs) -> Result<(), CliError> {
    let client = super::client(&args.output)?;
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let stored = config.general.email.as_deref();
    let settings = merge(args, stored)?;
    let password = if settings.servers.iter().any(|server| server.login.is_some()) {
        let prompt = "The account's password (it is not shown), or only Enter to keep it:";
        secret_input::read_optional_line(prompt)?
    } else {
        None
    };
    let password = password.as_ref().map(|password| password.expose_secret());
    let body = Zeroizing::new(request_body(&settings, stored, password)?.to_string());
    let path = format!("/api/v1/mail{}", args.force.query());
    let revision = format!("\"{}\"", config.revision);
    let headers = [(header::IF_MATCH, revision.as_str())];
    let response = client.send(Method::PUT, &path, &headers, body.as_bytes().to_vec()).await?;
    let response: Value = serde_json::from_slice(response.body())?;
    if args.output.json {
        return print_line(&response.to_string());
    }
    print_warnings(&response);
    let revision = response.get("revision").unwrap_or(&Value::Null);
    print_line(&format!("the mail servers are set; the configuration is at revision {revision} now"))
}

fn or_stored<T: Clone>(given: Option<&Clearable<T>>, stored: Option<T>) -> Option<T> {
    given.map_or(stored, |Clearable(value)| value.clone())
}

/// The passwords in the result are not sent.
fn merge(args: &SetMailArgs, stored: Option<&EmailSettings>) -> Result<EmailSettings, CliError> {
    let stored_servers = stored.map_or(&[][..], |stored| &stored.servers);
    let mut servers = if args.servers.is_empty() {
        stored.ok_or_else(|| missing_option("--server"))?.servers.clone()
    } else {
        let given = args.servers.iter().map(|text| find_server(text, stored_servers));
        given.collect::<Result<_, _>>()?
    };
    let ca_pem = input_file::read_ca_option(args.authorities.as_ref())?;
    for server in &mut servers {
        server.security = args.security.map_or(server.security, SmtpSecurity::from);
        if let Some(ca_pem) = &ca_pem {
            server.authorities.clone_from(ca_pem);
        }
        server.login = merge_login(args, server.login.take())?;
    }
    let sender = args.sender.as_ref().or(stored.map(|stored| &stored.sender));
    let sender_name = args.sender_name.as_ref().or(stored.map(|stored| &stored.sender_name));
    Ok(EmailSettings {
        servers,
        sender: sender.ok_or_else(|| missing_option("--sender"))?.clone(),
        sender_name: sender_name.map_or("passquorum", String::as_str).to_owned(),
        administrators: match stored {
            Some(stored) if args.administrators.is_empty() => stored.administrators.clone(),
            _ => args.administrators.iter().filter_map(|Clearable(address)| address.clone()).collect(),
        },
        language: args
            .language
            .as_ref()
            .or(stored.map(|stored| &stored.language))
            .cloned()
            .unwrap_or_default(),
        texts: Vec::new(),
        max_per_minute: or_stored(
            args.max_per_minute.as_ref(),
            stored.and_then(|stored| stored.max_per_minute),
        ),
        max_per_day: or_stored(args.max_per_day.as_ref(), stored.and_then(|stored| stored.max_per_day)),
    })
}

/// The stored server at this address. Another one gets the settings of the first, but is always encrypted.
fn find_server(text: &str, stored: &[SmtpServer]) -> Result<SmtpServer, CliError> {
    let (host, port) = parse_host_port(text)?;
    if let Some(server) = stored.iter().find(|server| is_at(server, &host, port)) {
        return Ok(server.clone());
    }
    let first = stored.first();
    let security = first.map(|first| first.security).filter(|security| *security != SmtpSecurity::None);
    Ok(SmtpServer {
        host,
        port,
        security: security.unwrap_or_default(),
        authorities: first.map(|first| first.authorities.clone()).unwrap_or_default(),
        login: first.and_then(|first| first.login.clone()),
    })
}

fn is_at(server: &SmtpServer, host: &str, port: u16) -> bool {
    server.host.eq_ignore_ascii_case(host) && server.port == port
}

/// Splits a server into host and port. An IPv6 address with a port has brackets.
fn parse_host_port(text: &str) -> Result<(String, u16), CliError> {
    let invalid = || CliError::usage(format!("{text}: use HOST or HOST:PORT"));
    let inner = text.strip_prefix('[').and_then(|rest| rest.split_once(']'));
    let (host, port) = match inner {
        Some((host, rest)) => (host, rest.strip_prefix(':')),
        None if text.matches(':').count() > 1 => (text, None),
        None => text.split_once(':').map_or((text, None), |(host, port)| (host, Some(port))),
    };
    let port = port.map_or(Ok(SmtpServer::default_port()), |port| port.parse().map_err(|_| invalid()))?;
    Ok((host.to_owned(), port))
}

fn merge_login(args: &SetMailArgs, stored: Option<SmtpLogin>) -> Result<Option<SmtpLogin>, CliError> {
    let (stored_user, stored) = stored.map_or((None, None), |login| (Some(login.user), login.oauth));
    let stored = stored.as_ref();
    let has_client = args.oauth_client.is_some() || args.oauth_scope.is_some();
    let Some(user) = or_stored(args.user.as_ref(), stored_user) else {
        let has_oauth = has_client || matches!(args.oauth_token_url, Some(Clearable(Some(_))));
        return if has_oauth { Err(missing_option("--user")) } else { Ok(None) };
    };
    let oauth = match or_stored(args.oauth_token_url.as_ref(), stored.map(|oauth| oauth.token_url.clone())) {
        Some(token_url) => {
            let client = args.oauth_client.as_ref().or(stored.map(|oauth| &oauth.client));
            let scope = args.oauth_scope.as_ref().or(stored.map(|oauth| &oauth.scope));
            Some(OauthClient {
                token_url,
                client: client.ok_or_else(|| missing_option("--oauth-client"))?.clone(),
                scope: scope.cloned().unwrap_or_else(OauthClient::exchange_online_scope),
            })
        }
        None if has_client => return Err(missing_option("--oauth-token-url")),
        None => None,
    };
    Ok(Some(SmtpLogin { user, password: placeholder(), oauth }))
}

fn request_body(
    settings: &EmailSettings,
    stored: Option<&EmailSettings>,
    password: Option<&str>,
) -> Result<Value, CliError> {
    let mut servers = Vec::new();
    let first_login = settings.servers.iter().find_map(|server| server.login.as_ref());
    for server @ SmtpServer { host, port, security, authorities, login } in &settings.servers {
        if let Some(login) = login {
            let mut same: Vec<_> = stored.iter().flat_map(|stored| stored.servers.clone()).collect();
            same.retain(|other| is_at(other, host, *port));
            let kept = SmtpServer::stored_password(&same, host, &login.user, login.oauth.as_ref());
            if password.is_none() && kept.is_none() {
                return Err(CliError::usage(format!(
                    "enter the password of {} for {} on standard input, or remove the account with --user ''",
                    login.user,
                    server.address()
                )));
            }
            if password.is_some() && first_login != Some(login) {
                return Err(CliError::usage(
                    "the servers have different accounts; give all the same with --user, or change one on the Admin site",
                ));
            }
        }
        let login = login
            .as_ref()
            .map(|login| json!({ "user": login.user, "password": password, "oauth": login.oauth }));
        servers.push(json!({ "host": host, "port": port, "security": security, "authorities": authorities, "login": login }));
    }
    let EmailSettings { sender, sender_name, administrators, language, max_per_minute, max_per_day, .. } =
        settings;
    Ok(json!({ "servers": servers, "sender": sender, "sender_name": sender_name,
        "administrators": administrators, "language": language,
        "max_per_minute": max_per_minute, "max_per_day": max_per_day }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::args::{Cli, CliCommand, MailCommand};

    fn stored() -> EmailSettings {
        let login = json!({ "user": "pq", "password": "", "oauth": { "token_url": "https://id/token", "client": "c" } });
        let server = json!({ "host": "old", "security": "none", "authorities": "PEM", "login": login });
        let settings = json!({ "servers": [server], "sender": "it@corp.example", "sender_name": "IT",
            "administrators": ["a@corp.example"], "language": "de", "max_per_minute": 30, "max_per_day": 100 });
        serde_json::from_value(settings).unwrap()
    }

    fn request(options: &str, password: Option<&str>) -> Result<Value, CliError> {
        let cli = Cli::from_arguments(format!("passquorum mail set {options}").split_whitespace()).unwrap();
        let CliCommand::Mail(MailCommand::Set(args)) = cli.command else { panic!() };
        request_body(&merge(&args, Some(&stored()))?, Some(&stored()), password)
    }

    #[test]
    fn an_option_changes_or_clears_only_its_own_setting() {
        let unchanged = request_body(&stored(), Some(&stored()), None).unwrap();
        for (options, pointer, value) in [
            ("--server OLD:25", "/sender_name", json!("IT")),
            ("--administrator b@corp.example", "/administrators", json!(["b@corp.example"])),
            ("--administrator=", "/administrators", json!([])),
            ("--max-per-minute=", "/max_per_minute", Value::Null),
            ("--max-per-day 5", "/max_per_day", json!(5)),
            ("--authorities=", "/servers/0/authorities", json!("")),
            ("--user=", "/servers/0/login", Value::Null),
            ("--oauth-scope mail", "/servers/0/login/oauth/scope", json!("mail")),
            ("--security tls", "/servers/0/security", json!("tls")),
        ] {
            let mut expected = unchanged.clone();
            *expected.pointer_mut(pointer).unwrap() = value;
            assert_eq!(request(options, None).unwrap(), expected, "{options}");
        }
    }

    #[test]
    fn another_server_gets_neither_the_stored_password_nor_clear_text() {
        for options in ["--server new", "--server old:587", "--user other", "--oauth-token-url="] {
            assert!(
                request(options, None).unwrap_err().message.starts_with("enter the password"),
                "{options}"
            );
        }
        let servers = &request("--server new --server old", Some("typed")).unwrap()["servers"];
        assert_eq!([&servers[0]["security"], &servers[1]["security"]], ["starttls", "none"]);
    }

    #[test]
    fn servers_are_given_with_or_without_a_port() {
        let read = |text| parse_host_port(text).ok();
        assert_eq!(read("mail.corp"), Some(("mail.corp".to_owned(), 25)));
        assert_eq!(read("mail.corp:587"), Some(("mail.corp".to_owned(), 587)));
        assert_eq!(read("fd00::1"), Some(("fd00::1".to_owned(), 25)));
        assert_eq!(read("[fd00::1]:465"), Some(("fd00::1".to_owned(), 465)));
        assert_eq!(read("mail.corp:x"), None);
        assert_eq!(read("mail.corp:70000"), None);
    }
}

//! `token`: creates, lists and revokes tokens. `node replace` also creates one.

use super::first_steps::LOCAL_CONFIG_PATH;
use super::table::format_table;
use super::{CliError, data_dir, eprint_line, escape_controls, print_line, print_note, print_result};
use crate::cli::args::{OutputArgs, RevokeTokenArgs, TokenArgs, TokenCommand};
use crate::cli::client::{ClientError, LocalClient};
use crate::config::{NodeConfig, file};
use http::Method;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use passquorum_sites::api::types::{CreateTokenResponse, RevokeTokenResponse};
use passquorum_sites_engine::tokens::list::{ApiTokenView, JoinTokenView, TokenOrigin};
use passquorum_sites_engine::tokens::revocation::DescendantToken;
use serde_json::{Value, json};
use std::io::IsTerminal as _;
use uuid::Uuid;

const JOIN_TOKEN_TTL: Span = Span::hours(24);

pub(super) async fn run(command: TokenCommand) -> Result<(), CliError> {
    match command {
        TokenCommand::Create(args) => create(&args).await,
        TokenCommand::List(output) => list(&output).await,
        TokenCommand::Show(args) => super::show::run(&args, "token", &["api-tokens", "join-tokens"]).await,
        TokenCommand::Revoke(args) => revoke(&args).await,
    }
}

async fn create(args: &TokenArgs) -> Result<(), CliError> {
    let (path, body) = creation_request(args);
    create_and_print(&args.output, path, &body).await?;
    if !args.api {
        print_join_hint(&args.output, args.role);
    }
    if args.api && args.life.is_none() {
        let client = LocalClient::new(data_dir(&args.output.local.dir)?);
        // A caller without the scope to read cannot learn the limit.
        let Ok(config) = client.get::<RealmConfig>(LOCAL_CONFIG_PATH).await else { return Ok(()) };
        match config.general.factors.staff.max_token_days {
            Some(days) => eprint_line(&format!("This token expires in {days} days, the realm's limit.")),
            None => eprint_line(
                "This token never expires. Use --life 90d for one that does; revoke a token with passquorum token revoke.",
            ),
        }
    }
    Ok(())
}

async fn list(output: &OutputArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let api: Value = client.get("/api/v1/api-tokens").await?;
    let join: Value = client.get("/api/v1/join-tokens").await?;
    if output.json {
        return print_line(&json!({ "api_tokens": api, "join_tokens": join }).to_string());
    }
    let api: Vec<ApiTokenView> = serde_json::from_value(api)?;
    let join: Vec<JoinTokenView> = serde_json::from_value(join)?;
    let mut rows =
        vec![["ID", "NAME OR ROLE", "MAY", "MADE BY", "MADE", "ENDS", "LAST USED"].map(str::to_owned)];
    rows.extend(api.into_iter().map(api_token_row));
    rows.extend(join.into_iter().map(join_token_row));
    if rows.len() == 1 {
        return print_line("there is no token");
    }
    print_line(&format_table(&rows))
}

type TokenTableRow = [String; 7];

fn format_time(at: Option<Timestamp>, fallback: &str) -> String {
    at.map_or_else(|| fallback.to_owned(), utc::format)
}

fn api_token_row(token: ApiTokenView) -> TokenTableRow {
    let ApiTokenView { id, name, scopes, origin, expires_at, last_used_at, creator_left } = token;
    let [creator, created] = origin_columns(origin);
    let creator = if creator_left { format!("{creator} (has left)") } else { creator };
    let scopes: Vec<_> = scopes.iter().map(|scope| scope.name()).collect();
    let expiry = format_time(expires_at, "never");
    let used = format_time(last_used_at, "-");
    [id.to_string(), escape_controls(&name), scopes.join(","), creator, created, expiry, used]
}

fn join_token_row(token: JoinTokenView) -> TokenTableRow {
    let JoinTokenView { id, role, origin, expires_at, used_by, .. } = token;
    let [creator, created] = origin_columns(origin);
    let used = used_by.map_or_else(|| "-".to_owned(), |node| format!("by node {node}"));
    let role = role.as_str().to_owned();
    [id.to_string(), role, "join".to_owned(), creator, created, utc::format(expires_at), used]
}

fn origin_columns(TokenOrigin { made_by, made_at }: TokenOrigin) -> [String; 2] {
    [escape_controls(made_by.as_deref().unwrap_or("-")), format_time(made_at, "-")]
}

async fn revoke(args: &RevokeTokenArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let id = find_token(&client, &args.id).await?;
    let descendants = send_revocation(&client, id, args.with_descendants).await?;
    let result = json!({ "id": id, "descendants": descendants, "with_descendants": args.with_descendants });
    print_result(args.output.json, &result, &format!("token {id} is revoked"))?;
    for DescendantToken { id, name } in &descendants {
        let name = escape_controls(name);
        if args.with_descendants {
            print_note(args.output.json, &format!("token {id} is revoked ({name})"))?;
        } else {
            eprint_line(&format!("It made the token {id} ({name}), which is not revoked."));
        }
    }
    if !args.with_descendants && !descendants.is_empty() {
        eprint_line(&format!("To revoke these too, run: passquorum token revoke {id} --with-descendants"));
    }
    Ok(())
}

async fn find_token(client: &LocalClient, input: &str) -> Result<Uuid, CliError> {
    if let Ok(id) = input.parse() {
        return Ok(id);
    }
    let tokens: Vec<ApiTokenView> = client.get("/api/v1/api-tokens").await?;
    Ok(super::show::find_one(
        &tokens,
        |token| [token.id.to_string(), token.name.clone()],
        input,
        "token list",
    )?
    .id
    .0)
}

/// Returns the tokens that this one has made.
async fn send_revocation(
    client: &LocalClient,
    id: Uuid,
    with_descendants: bool,
) -> Result<Vec<DescendantToken>, ClientError> {
    let delete_join_token = async || {
        let response =
            client.send(Method::DELETE, &format!("/api/v1/join-tokens/{id}"), &[], Vec::new()).await;
        response.map(|_| Vec::new())
    };
    // Trying a join token as an API token would leave a refusal in the audit log.
    let join_tokens: Vec<Value> = client.get("/api/v1/join-tokens").await.unwrap_or_default();
    if !with_descendants && join_tokens.iter().any(|token| token.get("id") == Some(&json!(id))) {
        return delete_join_token().await;
    }
    let body = json!({ "with_descendants": with_descendants });
    match client.post::<RevokeTokenResponse>(&format!("/api/v1/api-tokens/{id}/revoke"), &body).await {
        // It may be a join token that is not listed.
        Err(ClientError::Refused(problem))
            if problem.code == ErrorCode::NotFound.as_str() && !with_descendants =>
        {
            delete_join_token().await
        }
        result => Ok(result?.descendants),
    }
}

/// Creates the token for a node that replaces another one.
pub(super) async fn create_replacement_token(
    output: &OutputArgs,
    node: NodeId,
    lifetime: Span,
) -> Result<(), CliError> {
    let body = json!({ "replaces": node, "life_seconds": lifetime.0 / 1000 });
    let request = create_and_print(output, "/api/v1/join-tokens", &body);
    super::backup_warning::warn_after_removal(output, node, request).await?;
    if !output.json {
        eprint_line(&format!(
            "Give this token to `passquorum join` on the new host. Node {node} is removed once the new node has taken over."
        ));
    }
    print_join_hint(output, None);
    Ok(())
}

/// Prints only at a terminal, since a script may read both output streams as the token.
fn print_join_hint(output: &OutputArgs, role: Option<NodeRole>) {
    if !output.json
        && std::io::stdout().is_terminal()
        && let Some(data) = super::local_data_dir(&output.local.dir)
        && let Ok(node) = file::load(&data)
    {
        eprint_line(&join_hint(node));
        if role == Some(NodeRole::DmzLearner) {
            eprint_line("From the DMZ, --server needs a tunnel to this node; see step 8 of docs/install.md.");
        }
    }
}

fn join_hint(node: NodeConfig) -> String {
    // The configured URL may be a load balancer's, and `join` must reach the node itself.
    let server =
        NodeConfig::new(node.data, node.name, node.cluster_address, node.site_address, None).site_url;
    format!(
        "\nRun this on the new host, with its NAME and HOST and the URL that browsers use. It asks for the token.\n    \
         sudo -u passquorum passquorum join --token - --server {server} \
         --name NAME --cluster-address HOST:7400 --site-address 0.0.0.0:8443 --site-url URL"
    )
}

/// Requests a token and prints it.
async fn create_and_print(output: &OutputArgs, path: &str, body: &Value) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let created: Value = client.post(path, body).await?;
    if output.json {
        return print_line(&created.to_string());
    }
    let CreateTokenResponse { token } = serde_json::from_value(created)?;
    print_line(&token)
}

fn creation_request(args: &TokenArgs) -> (&'static str, Value) {
    let seconds = |lifetime: Span| lifetime.0 / 1000;
    match args.role {
        Some(role) => {
            let lifetime = args.life.unwrap_or(JOIN_TOKEN_TTL);
            ("/api/v1/join-tokens", json!({ "role": role, "life_seconds": seconds(lifetime) }))
        }
        None => {
            let lifetime = args.life.map(seconds);
            (
                "/api/v1/api-tokens",
                json!({ "name": args.name, "scopes": args.scope, "life_seconds": lifetime }),
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::args::Cli;
    use crate::host::data_dir::DataDir;
    use clap::Parser as _;
    use passquorum_domain::state::token::ApiScope;
    use std::path::Path;

    #[test]
    fn the_join_line_names_the_node_behind_a_load_balancer() {
        let hint = join_hint(NodeConfig::new(
            DataDir::new(Path::new("data")),
            "n1".to_owned(),
            "n1.corp.example:7400".parse().unwrap(),
            "0.0.0.0:9443".parse().unwrap(),
            Some("https://pw.corp.example".parse().unwrap()),
        ));
        assert!(hint.contains("--server https://n1.corp.example:9443 "), "{hint}");
        let line = hint.split_once("sudo -u passquorum ").unwrap().1;
        let line = line.replace("HOST", "n2.corp.example").replace("URL", "https://pw.corp.example");
        Cli::try_parse_from(line.split(' ')).unwrap();
    }

    #[test]
    fn a_list_has_its_columns_below_each_other_and_moves_no_cursor() {
        let id = Uuid::nil().to_string();
        let origin = || TokenOrigin { made_by: Some("CORP\\rita".to_owned()), made_at: Some(Timestamp(0)) };
        let api = ApiTokenView {
            id: id.parse().unwrap(),
            name: "ci\u{1b}[2J".to_owned(),
            scopes: [ApiScope::Read, ApiScope::Config].into(),
            origin: origin(),
            expires_at: None,
            last_used_at: None,
            creator_left: false,
        };
        let join = JoinTokenView {
            id: id.parse().unwrap(),
            role: NodeRole::Voter,
            replaces: None,
            origin: origin(),
            expires_at: Timestamp(1_000),
            used_by: Some(NodeId(3)),
        };
        let expected = "ID  ci\\u{1b}[2J  read,config  CORP\\rita  1970-01-01T00:00:00Z  never                 -\n\
                        ID  voter        join         CORP\\rita  1970-01-01T00:00:00Z  1970-01-01T00:00:01Z  by node 3";
        assert_eq!(format_table(&[api_token_row(api), join_token_row(join)]), expected.replace("ID", &id));
    }
}

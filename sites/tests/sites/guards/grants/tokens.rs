//! An administrator's API tokens, and what they make.

use super::events::Event;
use super::rows::{Row, emailed_link_code};
use super::scene::{Person, Scene, assert_ok, json_of};
use super::sessions::{Session, StaffEntrance};
use crate::helpdesk_tasks::by_method::subject;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::types::ids::ApiTokenId;
use passquorum_domain::types::sealed::KeyPurpose;
use serde_json::json;
use uuid::Uuid;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TokenUse {
    Token,
    Passcode,
    /// A task that has begun with its passcode.
    Run,
    Link,
}

impl TokenUse {
    /// Returns the secret of what a new token has made.
    pub(super) async fn make(self, scene: &Scene) -> String {
        let token = create_as_administrator(scene).await;
        let secret = match self {
            Self::Token => create(scene, Actor::ApiToken(id_of(&token))).await,
            Self::Passcode | Self::Run => {
                let body = json!({ "name": Person::User.account() });
                let response = json_of(&assert_ok(scene.api_with(&token, "methods/passcode", body).await));
                response["passcode"].as_str().unwrap().to_owned()
            }
            Self::Link => {
                let body = json!({ "name": Person::NewEmployee.account(), "to": "nina@home.example" });
                assert_ok(scene.api_with(&token, "first-password", body).await);
                emailed_link_code(scene).await
            }
        };
        scene.world.consensus.apply(Action::RevokeApiToken(id_of(&token))).unwrap();
        secret
    }
}

fn id_of(token: &str) -> ApiTokenId {
    token.split('.').nth(1).unwrap().parse().unwrap()
}

pub(super) async fn create_as_administrator(scene: &Scene) -> String {
    create(scene, Actor::Administrator(subject(&scene.world, Person::Administrator.account()))).await
}

async fn create(scene: &Scene, actor: Actor) -> String {
    let id = ApiTokenId(Uuid::new_v4());
    let token = ApiToken {
        id,
        secret: scene.world.vault.keyed_hash(KeyPurpose::Token, b"secret").unwrap(),
        name: format!("script {id}"),
        scopes: ApiScope::ALL.into(),
        expires_at: None,
    };
    scene.world.ports().commit(actor, Action::CreateApiToken(token)).await.unwrap();
    format!("pqa1.{id}.secret")
}

pub(super) async fn works(scene: &Scene, token: &str) -> bool {
    let body = json!({ "name": Person::Manager.account() });
    scene.api_with(token, "methods/passcode", body).await.status.is_success()
}

#[tokio::test]
async fn after_an_objection_the_users_page_names_revoked_and_remaining_tokens() {
    let scene = Scene::new().await;
    let disputed = id_of(&create_as_administrator(&scene).await);
    let grant = Row::OlderToken.grant(&scene).await;
    assert!(Event::Objection.play(&scene, Person::Administrator, grant).await);
    let mut admin = Session::open(&scene, Person::SecondAdministrator, StaffEntrance::Admin).await.browser;
    let page = admin.submit("/admin/users", &[("name", Person::Administrator.account())]).await.html;
    let section =
        |id: &str| page.split_once(&format!("id=\"{id}\"")).unwrap().1.split_once("</section>").unwrap().0;
    let names =
        |text: &str| [disputed, id_of(&scene.older_token)].map(|id| text.contains(&format!("script {id}")));
    assert_eq!([names(section("objection")), names(section("tokens"))], [[true, false], [false, true]]);
    assert!(section("objection").contains("/admin/roles") && page.contains("<dd>administrator</dd>"));
}

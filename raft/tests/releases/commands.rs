//! A fixed sequence with every command and audit event of the first release. Some commands are refused. As in that
//! release, the realm is created and rises to feature level 6 at once.

use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig,
};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::state::audit::{Actor, AuditEvent, ProfileTask, Site};
use passquorum_domain::state::command::{Action, AdmitNode, Command, CreateRealm, NewNode, NewWraps};
use passquorum_domain::state::drill::DrillName;
use passquorum_domain::state::instance::{KeyWrap, NodeRole};
use passquorum_domain::state::label::{LabelCondition, LabelKey};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::state::token::{ApiScope, ApiToken, JoinToken};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::ids::{
    ApiTokenId, AttemptId, ConnectionId, JoinTokenId, KeyedHash, NodeId, PolicyId, RealmId, RequestId,
    Revision, TicketId,
};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeSet;
use uuid::Uuid;

pub(crate) const START: u64 = 1_800_000_000_000;
pub(crate) const SECRET: KeyedHash = KeyedHash([9; 32]);

fn node(name: &str) -> NewNode {
    NewNode {
        name: name.into(),
        cluster_address: format!("{name}:1"),
        site_url: format!("https://{name}"),
        wrap_key: [1; 32],
    }
}

fn wrap(generation: u32) -> KeyWrap {
    KeyWrap { generation, wrapped: Blob::from(&b"wrapped"[..]) }
}

fn wraps(seen: u32, generation: u32, nodes: &[u64]) -> NewWraps {
    NewWraps { seen, wraps: nodes.iter().map(|node| (NodeId(*node), wrap(generation))).collect() }
}

pub(crate) fn sealed(generation: u32) -> Sealed {
    Sealed(Blob::from([&Sealed::header(generation)[..], b"sealed"].concat()))
}

fn token(number: u128, role: NodeRole) -> JoinToken {
    let id = JoinTokenId(Uuid::from_u128(number));
    JoinToken { id, secret: SECRET, role, expires_at: Timestamp(START + 100_000), used_by: None }
}

fn admit(number: u128, name: &str, wrap: Option<KeyWrap>) -> Action {
    let token = JoinTokenId(Uuid::from_u128(number));
    Action::AdmitNode(Box::new(AdmitNode { token, secret: SECRET, node: node(name), wrap }))
}

fn label(name: &str) -> LabelKey {
    LabelKey::parse(name).unwrap()
}

pub(crate) fn put(name: &str, condition: LabelCondition) -> Action {
    Action::PutLabel { key: label(name), value: Blob::from(name.as_bytes()), condition }
}

/// Includes the events that commands write themselves, since any event can also be recorded directly.
fn events() -> Vec<AuditEvent> {
    let ticket = TicketId(Uuid::from_u128(40));
    let api = ApiTokenId(Uuid::from_u128(50));
    let mut events = vec![
        AuditEvent::RealmCreated,
        AuditEvent::JoinTokenCreated(JoinTokenId(Uuid::from_u128(1)), NodeRole::Voter),
        AuditEvent::NodeAdmitted(NodeId(2), NodeRole::SiteLearner),
        AuditEvent::NodeRoleChanged(NodeId(2), NodeRole::DmzLearner),
        AuditEvent::NodeRemoved(NodeId(2)),
        AuditEvent::ApiTokenCreated(api),
        AuditEvent::ApiTokenRevoked(api),
        AuditEvent::ConfigChanged(Revision(3)),
        AuditEvent::LabelWritten(label("a"), 4),
        AuditEvent::LabelRemoved(label("a")),
        AuditEvent::AttemptCounted { remaining: 5 },
        AuditEvent::AttemptSucceeded,
        AuditEvent::AttemptFailed,
        AuditEvent::LockLifted,
        AuditEvent::ConfigRefused(Some(PolicyId(Uuid::nil())), Some(ConnectionId(Uuid::nil()))),
        AuditEvent::LeadershipTransferred(NodeId(1)),
        AuditEvent::NodeLeaving(NodeId(2)),
        AuditEvent::ReplacementTokenCreated(JoinTokenId(Uuid::nil()), NodeId(2)),
        AuditEvent::NodeMoved(NodeId(2)),
        AuditEvent::SiteUrlChanged(NodeId(2)),
        AuditEvent::BackupBegun,
        AuditEvent::ConfigExported,
        AuditEvent::RealmRestored { epoch: 6, index: 7 },
        AuditEvent::RealmRecovered { epoch: 8, index: 9 },
        AuditEvent::NodeCertified(NodeId(1), Timestamp(START)),
        AuditEvent::KeyRotationBegun(2),
        AuditEvent::KeyInUse(2),
        AuditEvent::KeyRetired(1),
    ];
    for site in [Site::SelfService, Site::Helpdesk, Site::Admin] {
        events.extend([
            AuditEvent::SignedIn(site),
            AuditEvent::SignInRefused(site),
            AuditEvent::NotServed(site),
        ]);
    }
    for kind in [TicketKind::Reset, TicketKind::Change, TicketKind::Unlock, TicketKind::WriteProfile] {
        events.push(AuditEvent::TicketOpened(ticket, kind));
    }
    for result in
        [TicketResult::Done, TicketResult::Failed { code: "PQ-INTERNAL".into() }, TicketResult::Unknown]
    {
        events.push(AuditEvent::TicketClosed(ticket, result));
    }
    let rejections = [
        Rejection::NoRealm,
        Rejection::RealmExists,
        Rejection::StaleRevision { current: Revision(1) },
        Rejection::InvalidConfig(Vec::new()),
        Rejection::TokenInvalid,
        Rejection::Locked { until: Timestamp(START) },
        Rejection::TicketUsed,
        Rejection::ConditionFailed { current: Some(1) },
        Rejection::NotFound,
        Rejection::TooLarge,
        Rejection::TooOld,
        Rejection::KeysChanged,
        Rejection::KeyInUse { values: 1 },
    ];
    events.extend(rejections.map(AuditEvent::Refused));
    events
}

/// Nodes, keys, tokens, attempts, tickets and labels, ordered so that most of the actions are accepted.
fn actions() -> Vec<Action> {
    let subject = KeyedHash([3; 32]);
    let attempt = |number| AttemptId(Uuid::from_u128(number));
    let ticket = |number| TicketId(Uuid::from_u128(number));
    let api = ApiToken {
        id: ApiTokenId(Uuid::from_u128(50)),
        secret: SECRET,
        name: "api".into(),
        scopes: BTreeSet::from([
            ApiScope::Read,
            ApiScope::Labels,
            ApiScope::Config,
            ApiScope::Nodes,
            ApiScope::Backup,
        ]),
        expires_at: Some(Timestamp(START + 5)),
    };
    let api_id = api.id;
    let kept_id = ApiTokenId(Uuid::from_u128(51));
    let open = |number| Action::OpenTicket {
        ticket: ticket(number),
        subject,
        kind: TicketKind::Reset,
        node: NodeId(1),
        life: Span::minutes(1),
    };
    let general = ConfigChange::SetGeneral(RealmConfig::empty().general);
    let mut actions = vec![Action::CreateRealm(Box::new(CreateRealm {
        realm: RealmId(Uuid::from_u128(1)),
        authority: "PEM".into(),
        authority_key: sealed(1),
        first: node("one"),
        wrap: wrap(1),
        config: RealmConfig::empty(),
    }))];
    actions.extend((1..6).map(|from| Action::RaiseLevel {
        from: from.into(),
        to: (from + 1).into(),
        confirmed_nodes: vec![NodeId(1)],
    }));
    actions.extend([
        Action::CreateJoinToken(token(1, NodeRole::Voter)),
        Action::CreateJoinToken(token(2, NodeRole::SiteLearner)),
        Action::CreateJoinToken(token(3, NodeRole::DmzLearner)),
        admit(1, "two", Some(wrap(1))),
        admit(2, "three", Some(wrap(1))),
        admit(3, "four", None),
        admit(3, "five", None),
        Action::SetNodeRole(NodeId(2), NodeRole::Voter),
        Action::CreateReplacement { token: token(8, NodeRole::SiteLearner), replaces: NodeId(3) },
        Action::MoveNode(NodeId(2), "host:7400".parse().unwrap()),
        Action::SetSiteUrl {
            node: NodeId(2),
            seen: "https://two".into(),
            url: "https://other.example".parse().unwrap(),
        },
        Action::CertifyNode { node: NodeId(2), until: Timestamp(START + 90_000_000) },
        Action::BeginRotation(wraps(1, 2, &[1, 2, 3])),
        Action::ConfirmKey { node: NodeId(1), generation: 2 },
        Action::ConfirmKey { node: NodeId(2), generation: 2 },
        Action::BeginRemoval(NodeId(3)),
        Action::RemoveNode(NodeId(3)),
        Action::Reseal { old: sealed(1), new: sealed(2) },
        Action::RetireKey { generation: 1, wraps: wraps(2, 2, &[1, 2]) },
        Action::CreateApiToken(api.clone()),
        Action::CreateApiToken(ApiToken { id: kept_id, expires_at: None, ..api }),
        Action::RevokeApiToken(api_id),
        Action::ChangeConfig { base: Revision(0), change: general.clone() },
        Action::ChangeConfig { base: Revision(0), change: general },
        Action::CountAttempt { attempt: attempt(1), target: AttemptTarget::Source(subject), policy: None },
        Action::CountAttempt { attempt: attempt(2), target: AttemptTarget::User(subject), policy: None },
        Action::DecideAttempt { attempt: attempt(2), target: AttemptTarget::User(subject), right: false },
        Action::LiftLock(subject),
        open(40),
        open(41),
        Action::CloseTicket {
            ticket: ticket(40),
            result: TicketResult::Failed { code: "PQ-INTERNAL".into() },
        },
        open(42),
        Action::CloseTicket { ticket: ticket(42), result: TicketResult::Done },
        open(43),
        Action::CloseTicket { ticket: ticket(43), result: TicketResult::Unknown },
        open(44),
        put("kept", LabelCondition::Absent),
        put("kept", LabelCondition::Absent),
        put("kept", LabelCondition::Revision(1)),
        put("removed", LabelCondition::Always),
        Action::RemoveLabel { key: label("removed"), condition: LabelCondition::Always },
        Action::RemoveLabel { key: label("removed"), condition: LabelCondition::Always },
        Action::Sweep,
    ]);
    actions.extend(events().into_iter().map(|event| Action::Record { event, subject: Some(subject) }));
    actions
}

/// Drills, tasks over many profiles, and a connection that is refused.
fn more() -> Vec<Action> {
    let drill = || DrillName::try_from("kill-leader".to_owned()).unwrap();
    let events = [
        AuditEvent::DrillBegun { drill: drill() },
        AuditEvent::DrillEnded { drill: drill(), ok: true },
        AuditEvent::ProfilesBegun(ProfileTask::Migrate),
        AuditEvent::ProfilesEnded { task: ProfileTask::Unregister, changed: 7, failed: 300 },
        AuditEvent::ProfileTaken(ProfileTask::Import),
        AuditEvent::PointRemoved,
        AuditEvent::MirrorRebuilt,
    ];
    let connection = DomainConnection {
        id: ConnectionId(Uuid::from_u128(60)),
        alias: "CORP".into(),
        endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
            servers: vec!["ldaps://dc1.corp.example".into(), "dns://corp.example/Berlin".into()],
            base: DistinguishedName::parse("DC=corp,DC=example").unwrap(),
            authorities: "PEM".into(),
            bind_name: "svc".into(),
            bind_password: sealed(2),
            push_sites: Vec::new(),
            kind: Default::default(),
            passwords_only: false,
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
        }),
        profile_attribute: "comment".into(),
        former_profile_attribute: Some("info".into()),
    };
    let change = ConfigChange::PutConnection(Box::new(connection));
    let scopes = BTreeSet::from([
        ApiScope::Read,
        ApiScope::Labels,
        ApiScope::Config,
        ApiScope::Nodes,
        ApiScope::Backup,
        ApiScope::Profiles,
    ]);
    let id = ApiTokenId(Uuid::from_u128(52));
    let mut actions = vec![
        Action::EditConfig { base: Revision(1), change: JsonDocument(change.clone()) },
        Action::EditConfig { base: Revision(0), change: JsonDocument(change) },
        Action::CreateApiToken(ApiToken { id, secret: SECRET, name: "all".into(), scopes, expires_at: None }),
        Action::SetSiteUrl {
            node: NodeId(1),
            seen: "https://one".into(),
            url: "https://first.example".parse().unwrap(),
        },
        put("kept", LabelCondition::Always),
    ];
    let subject = Some(KeyedHash([3; 32]));
    actions.extend(events.map(|event| Action::Record { event, subject }));
    actions
}

/// All commands. They come from nodes and clients, with actors of every kind, and some have a note.
pub(crate) fn all() -> Vec<Command> {
    let hash = KeyedHash([5; 32]);
    let actors = [
        Actor::Realm,
        Actor::LocalOperator(NodeId(1)),
        Actor::ApiToken(ApiTokenId(Uuid::from_u128(50))),
        Actor::JoinToken(JoinTokenId(Uuid::from_u128(1))),
        Actor::Anonymous,
        Actor::User(hash),
        Actor::Helpdesk(hash),
        Actor::Administrator(hash),
    ];
    let command = |((number, action), actor): ((u64, Action), &Actor)| {
        let id = Uuid::from_u128(number.into());
        Command {
            request: if number % 3 == 2 { RequestId::Client(id) } else { RequestId::Internal(id) },
            at: Timestamp(START + number * 10),
            actor: actor.clone(),
            detail: (number % 4 == 1).then(|| sealed(1)),
            action,
        }
    };
    let mut actions = actions();
    actions.extend(more());
    actions.extend(crate::mails::actions());
    actions.extend(crate::mail_codes::actions());
    actions.extend(crate::daily_tasks::actions());
    actions.extend(crate::webhooks::actions());
    actions.extend(crate::refused::actions(12));
    (0..).zip(actions).zip(actors.iter().cycle()).map(command).collect()
}

//! Tests which changes are pushed to which controllers. The fake controllers follow a script: some refuse, some never
//! answer.

use super::*;
use crate::connection::dns::DnsResolver;
use crate::connection::tls;
use crate::kinds;
use crate::pool::{BindAccount, ReadOnlyControllers};
use fake_controller::{Act, FakeController, LdapRequest, MODIFY, SEARCH, entry, honest, result};
use passquorum_domain::directory::{ObjectGuid, ServerEntry};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::types::blob::Blob;
use std::sync::Mutex;
use std::time::Duration;
use tokio::time::{Instant, interval, timeout};

#[path = "../../tests/ad_sync/fake_controller.rs"]
#[allow(dead_code, reason = "the tests of the directory need more of it")]
mod fake_controller;

const CONNECTION: ConnectionId = ConnectionId(uuid::Uuid::nil());
const READ_ONLY: &str = "1.2.840.113556.1.4.1920";
const ALICE: &str = "<GUID=07070707-0707-0707-0707-070707070707>";
const LIMIT: Duration = Duration::from_secs(60);

/// The values by which a controller was asked to fetch a change.
type Fetched = Arc<Mutex<Vec<String>>>;

/// The value in a modification of `replicateSingleObject`, up to the first byte that is not text.
fn fetched(request: &LdapRequest) -> Option<String> {
    let text = String::from_utf8_lossy(&request.raw).into_owned();
    let (_, value) = text.split_once("replicateSingleObject")?;
    let value = value.get(value.find("CN=NTDS Settings")?..)?;
    value.split(|c: char| !(' '..='~').contains(&c)).next().map(str::to_owned)
}

fn settings_of(name: &str) -> String {
    format!("CN=NTDS Settings,CN={name},CN=Servers,CN=Bonn,CN=Sites,CN=Configuration,DC=corp")
}

/// Starts a controller with this name. It answers correctly, but handles a request to fetch a change with `act`.
async fn controller(
    name: &'static str,
    capability: &'static str,
    act: impl Fn(&LdapRequest) -> Act + Send + Sync + 'static,
) -> (FakeController, Fetched) {
    let requests = Fetched::default();
    let kept = Arc::clone(&requests);
    let script = move |request: &LdapRequest| {
        let root = || {
            let settings = settings_of(name);
            let attributes: [(&str, &[u8]); 3] = [
                ("defaultNamingContext", b"DC=corp,DC=example,DC=test"),
                ("dsServiceName", settings.as_bytes()),
                ("supportedCapabilities", capability.as_bytes()),
            ];
            [entry(request.id, "", &attributes), result(request.id, 0x65, 0, None)].concat()
        };
        match (request.operation, fetched(request)) {
            (SEARCH, _) if request.base.is_empty() => vec![Act::Send(root())],
            (MODIFY, Some(value)) => {
                kept.lock().unwrap().push(value);
                vec![act(request)]
            }
            _ => vec![Act::Send(honest(request))],
        }
    };
    (FakeController::start(Vec::new(), script).await, requests)
}

fn fetches(request: &LdapRequest) -> Act {
    Act::Send(result(request.id, 0x67, 0, None))
}

fn directory(source: &FakeController, targets: &[&FakeController]) -> LdapsDirectory {
    let all = std::iter::once(&source).chain(targets);
    let tls = tls::client_config(&all.map(|controller| controller.ca_pem()).collect::<String>()).unwrap();
    let pool = |controllers: &[&FakeController], read_only| {
        let servers = controllers.iter().map(|controller| ServerEntry::parse(&controller.url()).unwrap());
        let account = BindAccount {
            name: "svc".to_owned(),
            password: "Svc-Passw0rd-1".into(),
            user_scope: (
                crate::connection::schema::LdapSchema::ACTIVE_DIRECTORY.into(),
                "DC=corp,DC=example,DC=test".to_owned().try_into().unwrap(),
            ),
        };
        LdapPool::new(
            servers.collect(),
            read_only,
            Arc::new(DnsResolver::from_system()),
            Arc::clone(&tls),
            account,
            true,
        )
    };
    let own = pool(&[source], ReadOnlyControllers::Skip);
    LdapsDirectory {
        dialect: kinds::dialect_for(Default::default()),
        connection: CONNECTION,
        base: DistinguishedName::parse("DC=corp,DC=example,DC=test").unwrap(),
        attributes: ProfileAttributes::new("comment", None),
        pool: Arc::clone(&own),
        push_sites: Vec::new(),
        shared_reads: SharedReads::new(Vec::new()),
        was_probed: Default::default(),
        pusher: Some(ChangePusher::new(own, pool(targets, ReadOnlyControllers::Include))),
    }
}

fn alice(source: &FakeController) -> UserRef {
    UserRef { connection: CONNECTION, guid: ObjectGuid([7; 16]), dc: source.dc() }
}

async fn until(what: &str, holds: impl Fn() -> bool) {
    let look = async {
        let mut ticks = interval(Duration::from_millis(10));
        while !holds() {
            ticks.tick().await;
        }
    };
    timeout(LIMIT, look).await.unwrap_or_else(|_| panic!("{what}: not within {LIMIT:?}"));
}

fn outcome_at(directory: &LdapsDirectory, target: &FakeController) -> Option<Result<(), DirectoryErrorKind>> {
    let last = directory.push_report().unwrap().last_results;
    let (_, outcome) = last.into_iter().find(|(dc, _)| *dc == target.dc())?;
    Some(outcome.map_err(|error| error.reason))
}

#[tokio::test(start_paused = true)]
async fn each_change_is_fetched_by_each_controller_from_the_one_that_took_it() {
    let (source, from_itself) = controller("DC1", "", fetches).await;
    let (far, far_requests) = controller("DC2", "", fetches).await;
    let (read_only, read_only_requests) = controller("DC3", READ_ONLY, fetches).await;
    let directory = directory(&source, &[&source, &far, &read_only]);
    let user = alice(&source);
    let object = format!("{}:{ALICE}", settings_of("DC1"));
    let [old, new] = ["Old-Harbor-1", "New-Harbor-1"].map(|text| Password::parse(text.to_owned()).unwrap());
    let options = ResetOptions { unlock: true, must_change: false };

    directory.reset_password(&user, &new, options).await.unwrap();
    directory.change_password(&user, &old, &new).await.unwrap();
    until("both passwords are fetched with their secrets", || read_only_requests.lock().unwrap().len() == 4)
        .await;
    until("the writable controller has both", || far_requests.lock().unwrap().len() == 2).await;
    assert!(far_requests.lock().unwrap().iter().all(|value| *value == object), "{far_requests:?}");
    let secrets = format!("{object}:SECRETS_ONLY");
    for value in [&object, &secrets] {
        let count = read_only_requests.lock().unwrap().iter().filter(|request| *request == value).count();
        assert_eq!(count, 2, "{value}: {read_only_requests:?}");
    }

    directory.unlock(&user).await.unwrap();
    directory.enable(&user).await.unwrap();
    directory.set_must_change(&user).await.unwrap();
    let held = directory.read_profile(&user).await.unwrap();
    let profile = ProfileValue::from(Blob::from(b"sealed".to_vec()));
    directory.write_profile(&user, &held, Some(&profile)).await.unwrap();
    until("the rest is fetched", || read_only_requests.lock().unwrap().len() == 8).await;
    until("and by the other one", || far_requests.lock().unwrap().len() == 6).await;
    assert_eq!(
        read_only_requests.lock().unwrap()[4..],
        [(); 4].map(|()| object.clone()),
        "no secret has changed"
    );
    assert_eq!(
        from_itself.lock().unwrap()[..],
        [""; 0],
        "the controller that made the change need not fetch it"
    );
    assert_eq!(outcome_at(&directory, &source), None);
    until("the push is reported", || outcome_at(&directory, &far) == Some(Ok(()))).await;
    until("the push is reported", || outcome_at(&directory, &read_only) == Some(Ok(()))).await;
    assert_eq!(directory.push_report().unwrap().skipped, 0);
}

#[tokio::test(start_paused = true)]
async fn a_controller_that_refuses_and_one_that_never_answers_do_not_delay_the_user() {
    let (source, _) = controller("DC1", "", fetches).await;
    // insufficientAccessRights
    let (refuses, _) = controller("DC2", "", |request| Act::Send(result(request.id, 0x67, 50, None))).await;
    let (hangs, requests) = controller("DC3", "", |_| Act::Silence).await;
    let (serves, _) = controller("DC4", "", fetches).await;
    let directory = directory(&source, &[&refuses, &hangs, &serves]);
    let started_at = Instant::now();
    directory.unlock(&alice(&source)).await.unwrap();
    assert!(started_at.elapsed() < Duration::from_secs(1), "the user waited {:?}", started_at.elapsed());
    until("one has it", || outcome_at(&directory, &serves) == Some(Ok(()))).await;
    until("one refuses", || outcome_at(&directory, &refuses) == Some(Err(DirectoryErrorKind::AccessDenied)))
        .await;
    until("one is given up", || outcome_at(&directory, &hangs) == Some(Err(DirectoryErrorKind::NoResponse)))
        .await;
    assert_eq!(requests.lock().unwrap().len(), 1, "a push that may have happened is not repeated");
    assert!(started_at.elapsed() < Duration::from_secs(21), "{:?}", started_at.elapsed());
}

#[tokio::test(start_paused = true)]
async fn a_controller_that_gave_no_answer_gets_no_push_for_half_a_minute() {
    let (source, _) = controller("DC1", "", fetches).await;
    let (hangs, requests) = controller("DC2", "", |_| Act::Silence).await;
    let (serves, served) = controller("DC3", "", fetches).await;
    let directory = directory(&source, &[&hangs, &serves]);
    directory.unlock(&alice(&source)).await.unwrap();
    until("one is given up", || outcome_at(&directory, &hangs) == Some(Err(DirectoryErrorKind::NoResponse)))
        .await;
    let given_up = Instant::now();
    directory.unlock(&alice(&source)).await.unwrap();
    until("the writable controller has both", || served.lock().unwrap().len() == 2).await;
    until("half a minute is over", || given_up.elapsed() >= Duration::from_secs(30)).await;
    assert_eq!(requests.lock().unwrap().len(), 1, "it was left alone");
    directory.unlock(&alice(&source)).await.unwrap();
    until("it is asked again", || requests.lock().unwrap().len() == 2).await;
}

#[tokio::test(start_paused = true)]
async fn a_refused_change_is_not_pushed_and_too_many_at_a_time_are_left_out() {
    let refuses = FakeController::start(Vec::new(), |request| match request.operation {
        MODIFY => vec![Act::Send(result(request.id, 0x67, 50, None))],
        _ => vec![Act::Send(honest(request))],
    });
    let refuses = refuses.await;
    let (hangs, requests) = controller("DC3", "", |_| Act::Silence).await;
    let refused = directory(&refuses, &[&hangs]);
    refused.unlock(&alice(&refuses)).await.unwrap_err();

    let (source, _) = controller("DC1", "", fetches).await;
    let directory = directory(&source, &[&hangs]);
    for _ in 0..19 {
        directory.unlock(&alice(&source)).await.unwrap();
    }
    assert_eq!(directory.push_report().unwrap().skipped, 11, "half of the places are for passwords");
    let new = Password::parse("New-Harbor-1".to_owned()).unwrap();
    let options = ResetOptions { unlock: true, must_change: false };
    for _ in 0..8 {
        directory.reset_password(&alice(&source), &new, options).await.unwrap();
    }
    assert_eq!(directory.push_report().unwrap().skipped, 11, "no password is left out");
    directory.reset_password(&alice(&source), &new, options).await.unwrap();
    assert_eq!(directory.push_report().unwrap().skipped, 12);
    until("the pushes end", || outcome_at(&directory, &hangs).is_some()).await;
    assert!(
        requests.lock().unwrap().iter().all(|value| value.starts_with(&settings_of("DC1"))),
        "{requests:?}"
    );
    assert_eq!(refused.push_report().unwrap().last_results, []);
}

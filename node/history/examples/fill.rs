//! Fills an empty embedded store with plausible entries of 390 days, copies it to PostgreSQL, and times reading both, and
//! reports from both. Each line ends with the most memory that the process held meanwhile.
//!
//! `fill FILE ENTRIES [HOST:PORT DATABASE USER [AUTHORITY.pem]]`, with the password in `PGPASSWORD`. Without a CA
//! it connects without TLS, which only a loopback address allows. The stores have a key of their own: no realm reads them.
#![expect(
    clippy::print_stdout,
    clippy::unwrap_used,
    reason = "it prints its measurements, and its samples are fixed"
)]

#[path = "../tests/shared/samples.rs"]
mod samples;

use passquorum_async_methods::async_methods;
use passquorum_domain::config::{HistoryDatabase, PersonalData, RealmConfig, ReportKind};
use passquorum_domain::ports::history::{
    CensusUser, History, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_history::{
    EmbeddedStore, GapPolicy, HistoryKeys, HistoryStore, PostgresConnector, PostgresStore, copy_entries,
    copy_users, verify,
};
use passquorum_reports::{Calendar, ReportData, ReportQuery, ReportSources, RowRange};
use rustls::RootCertStore;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use samples::{FixedVault, entry, subject, user};
use std::sync::Arc;
use std::time::Instant;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const END: Timestamp = Timestamp(1_800_000_000_000);
const PERIOD: Span = Span::days(390);
const BATCH: u64 = 1_000;

async fn timed(what: &str, work: impl Future<Output = Result<u64>>) -> Result<()> {
    // Resets the peak of the resident memory: proc_pid_clear_refs(5).
    std::fs::write("/proc/self/clear_refs", "5")?;
    let started_at = Instant::now();
    let count = work.await?;
    let seconds = started_at.elapsed().as_secs_f64();
    let status = std::fs::read_to_string("/proc/self/status")?;
    let peak = status.lines().find_map(|line| line.strip_circumfix("VmHWM:", "kB"));
    let megabytes = peak.unwrap_or_default().trim().parse::<u64>()? / 1024;
    println!("  {what:<44} {count:>9} in {seconds:>8.3} s, {megabytes:>4} MB");
    Ok(())
}

/// A store as the reports read it.
struct Reader<'s>(&'s dyn HistoryStore);

type Read<T> = std::result::Result<T, HistoryError>;

fn readable<T>(result: std::result::Result<T, impl ToString>) -> Read<T> {
    result.map_err(|error| HistoryError(error.to_string()))
}

#[async_methods]
impl History for Reader<'_> {
    async fn read_entries(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Read<Vec<(HistoryOffset, HistoryEntry)>> {
        readable(self.0.read(filter, before, limit).await)
    }

    async fn store_users(&self, users: Vec<CensusUser>) -> Read<()> {
        readable(self.0.upsert_users(users).await)
    }

    async fn users(&self) -> Read<Vec<CensusUser>> {
        readable(self.0.users_after(None, usize::MAX).await)
    }

    async fn user(&self, subject: KeyedHash) -> Read<Option<CensusUser>> {
        readable(self.0.find_user(subject).await)
    }

    async fn first_record_at(&self) -> Read<Option<Timestamp>> {
        Ok(readable(self.0.rows_after(0, 1).await)?.first().map(|row| row.mark().at))
    }

    async fn count_before(&self, until: Timestamp) -> Read<u64> {
        readable(self.0.count_before(until).await)
    }

    async fn last_census_at(&self) -> Read<Option<Timestamp>> {
        readable(self.0.last_census_at().await)
    }
}

async fn make(store: &dyn HistoryStore, kind: ReportKind, days: u16, rows: RowRange) -> Result<ReportData> {
    let config = RealmConfig::empty();
    let query = ReportQuery::for_days(kind, Calendar::from_config(&config).day(END), days);
    let sources = ReportSources {
        census_times: &Default::default(),
        history: &Reader(store),
        sign_in_keys: &|_| Vec::new(),
        state: &RealmState::default(),
        listed: None,
        role_holders: Vec::new(),
    };
    Ok(passquorum_reports::build_report(sources, &config, &query, rows).await?)
}

async fn reports(store: &dyn HistoryStore) -> Result<()> {
    const PAGE: RowRange = RowRange { skip: 0, limit: 200 };
    for (kind, days) in [
        (ReportKind::UserActions, 391),
        (ReportKind::TopHelped, 30),
        (ReportKind::TopHelped, 391),
        (ReportKind::Operators, 391),
    ] {
        let rows = async { Ok(make(store, kind, days, PAGE).await?.rows.len() as u64) };
        timed(&format!("{}, {days} days", kind.name()), rows).await?;
    }
    Ok(())
}

/// Files come last, since the process keeps their memory.
async fn files(stores: &[&dyn HistoryStore]) -> Result<()> {
    for form in ["CSV", "XLSX"] {
        for store in stores {
            let file = async {
                let table = make(*store, ReportKind::UserActions, 391, RowRange::FILE).await?;
                drop(if form == "CSV" { table.to_csv() } else { table.to_xlsx()? });
                Ok(table.rows.len() as u64)
            };
            timed(&format!("{form} from {}", store.location()), file).await?;
        }
    }
    Ok(())
}

async fn fill(store: &dyn HistoryStore, keys: &HistoryKeys, count: u64) -> Result<u64> {
    let users = count / 10 + 1;
    let mut taken = 0;
    let at = |seq| END.minus(PERIOD).plus(Span(PERIOD.0 / count * seq));
    for batch in 0..count.div_ceil(BATCH) {
        let numbers = batch * BATCH + 1..=count.min((batch + 1) * BATCH);
        let rows = numbers.map(|seq| keys.seal_entry(entry(seq, at(seq), 1 + seq * 7919 % users)));
        taken += store.append(store.head().await?, rows.collect::<std::result::Result<_, _>>()?).await?;
    }
    store.upsert_users((0..=users).map(|number| user(number, END)).collect()).await?;
    Ok(taken)
}

async fn copy(source: &dyn HistoryStore, target: &dyn HistoryStore) -> Result<u64> {
    let mut copied = 0;
    while let Some(taken) = copy_entries(source, target, GapPolicy::Skip).await? {
        copied += taken;
    }
    copy_users(source, target).await?;
    Ok(copied)
}

async fn read(store: &dyn HistoryStore, filter: HistoryFilter) -> Result<u64> {
    let mut count = 0;
    let mut before = None;
    loop {
        let page = store.read(&filter, before, 10_000).await?;
        let Some((offset, _)) = page.last() else { return Ok(count) };
        (count, before) = (count + page.len() as u64, Some(*offset));
    }
}

async fn measure(store: &dyn HistoryStore, keys: &HistoryKeys) -> Result<()> {
    let all = || HistoryFilter {
        from: Timestamp(0),
        until: Timestamp(u64::MAX),
        after: None,
        events: Vec::new(),
        person: None,
    };
    timed("read all", read(store, all())).await?;
    timed("read the last 30 days", read(store, HistoryFilter { from: END.minus(Span::days(30)), ..all() }))
        .await?;
    timed("read all resets", read(store, HistoryFilter { events: vec!["password.reset"], ..all() })).await?;
    timed("read one user", read(store, HistoryFilter { person: Some(subject(1)), ..all() })).await?;
    timed("read the operator", read(store, HistoryFilter { person: Some(subject(0)), ..all() })).await?;
    timed("list the users", async { Ok(store.users_after(None, usize::MAX).await?.len() as u64) }).await?;
    timed("verify", async { Ok(verify(store, keys).await?.entries) }).await?;
    reports(store).await
}

/// The store's part of an erasure. Before it, the node reads all entries once.
async fn erase(store: &dyn HistoryStore, keys: &HistoryKeys) -> Result<()> {
    for (who, number) in [("one user", 1), ("the operator", 0)] {
        let head = store.head().await?;
        let seq = head.as_ref().map_or(1, |head| head.seq + 1);
        let row = keys.seal_entry(HistoryEntry {
            event: "history.erase".to_owned(),
            note: None,
            ..entry(seq, END, number)
        })?;
        timed(&format!("erase {who} in {}", store.location()), async {
            Ok(store.append(head, vec![row]).await?)
        })
        .await?;
    }
    Ok(())
}

#[tokio::main]
async fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [file, count, rest @ ..] = arguments.as_slice() else {
        return Err("use: fill FILE ENTRIES [HOST:PORT DATABASE USER [AUTHORITY.pem]]".into());
    };
    let vault = Arc::new(FixedVault(1));
    let keys = HistoryKeys::new(Arc::clone(&vault) as _);
    let embedded = EmbeddedStore::new(file.into(), keys.clone());
    println!("{file}");
    timed("fill", fill(&embedded, &keys, count.parse()?)).await?;
    measure(&embedded, &keys).await?;

    let [address, name, user, authorities @ ..] = rest else {
        files(&[&embedded]).await?;
        return erase(&embedded, &keys).await;
    };
    let mut roots = RootCertStore::empty();
    for authority in authorities {
        roots.add(CertificateDer::from_pem_file(authority)?)?;
    }
    let database = HistoryDatabase {
        address: address.parse()?,
        name: name.clone(),
        user: user.clone(),
        password: Sealed(std::env::var("PGPASSWORD")?.into_bytes().into()),
        authorities: String::new(),
        clear_text: authorities.is_empty(),
    };
    let postgres = PostgresStore::new(PostgresConnector { database, roots, vault }, PersonalData::Shown);
    println!("{}", postgres.location());
    timed("copy", copy(&embedded, &postgres)).await?;
    measure(&postgres, &keys).await?;
    files(&[&embedded, &postgres]).await?;
    erase(&embedded, &keys).await?;
    erase(&postgres, &keys).await
}

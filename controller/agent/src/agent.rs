//! One round of the agent. A step that fails becomes a problem in the report, and leaves the installed rules in force.

use crate::accounts;
use crate::breaches::Breaches;
use crate::config::Config;
use crate::directory::{Depth, Directory, DirectoryError, Kind, Search};
use crate::document::{Document, Documents};
use crate::problem::Problem;
use passquorum_local::event::Event;
use passquorum_local::file::{LocalRules, encode};
use passquorum_local::folder::{Folder, Item};
use passquorum_rules::controller::published::{Published, Version};
use passquorum_rules::controller::report::{self, AgentReport};
use std::time::{Duration, Instant, SystemTime};

/// After listing the users, the agent pauses this many times as long. So a small domain is followed at once, and a
/// large one spends little of its time on the agent.
const PAUSE_FACTOR: u32 = 15;
const LONGEST_PAUSE: Duration = Duration::from_mins(10);

/// What the agent needs from the machine, beside the directory.
pub(crate) trait Host {
    /// Whether the controller calls the filter, if the agent can see that.
    fn filter_is_active(&mut self) -> Result<Option<bool>, Problem>;

    fn log(&mut self, event: Event) {
        event.log();
    }

    fn now(&mut self) -> Instant {
        Instant::now()
    }
}

pub(crate) struct Agent<D, H> {
    config: Config,
    directory: D,
    host: H,
    documents: Documents,
    breaches: Breaches,
    listed: Option<Listed>,
    filter_is_active: Option<bool>,
    problems: Vec<Problem>,
    /// The problems that are in the log already.
    logged: Vec<Problem>,
    /// The report in the directory, and when it was written.
    reported: Option<(AgentReport, Instant)>,
}

/// The last attempt to list the users and write the local file.
struct Listed {
    version: Version,
    /// The directory's highest update sequence number before it.
    usn: String,
    not_before: Instant,
    result: Result<Vec<Problem>, Problem>,
}

/// What a controller says about itself.
struct RootDse {
    domain: String,
    usn: String,
    is_samba: bool,
}

impl RootDse {
    fn read(directory: &mut dyn Directory) -> Result<Self, DirectoryError> {
        let root =
            directory.read("", Kind::Any, &["defaultNamingContext", "highestCommittedUSN", "vendorName"])?;
        let described = root.and_then(|root| {
            Some(Self {
                domain: root.text("defaultNamingContext")?.to_owned(),
                usn: root.text("highestCommittedUSN")?.to_owned(),
                is_samba: root.text("vendorName").is_some_and(|vendor| vendor.contains("Samba")),
            })
        });
        described.ok_or_else(|| DirectoryError("the server is no domain controller".into()))
    }
}

impl<D: Directory, H: Host> Agent<D, H> {
    pub(crate) fn new(config: Config, directory: D, host: H) -> Self {
        Self {
            documents: Documents::resume(&config),
            config,
            directory,
            host,
            breaches: Breaches::default(),
            listed: None,
            filter_is_active: None,
            problems: Vec::new(),
            logged: Vec::new(),
            reported: None,
        }
    }

    pub(crate) fn round(&mut self) {
        let filter = self.host.filter_is_active();
        self.filter_is_active = filter.clone().unwrap_or(Some(false));
        self.problems = filter.err().into_iter().collect();
        match RootDse::read(&mut self.directory) {
            Ok(root) => self.follow(&root),
            Err(error) => self.problems.push(error.into()),
        }
        self.problems.dedup();
    }

    fn follow(&mut self, root: &RootDse) {
        let Self { config, directory, host, documents, breaches, listed, problems, .. } = self;
        let folder = &config.folder;
        if root.is_samba {
            problems.extend(
                without_complexity(directory, &root.domain).unwrap_or_else(|error| vec![error.into()]),
            );
        }
        problems.extend(documents.refresh(directory, config).err());
        let Some(Document { bytes, published }) = &documents.held else { return };
        problems
            .extend(folder.put(Item::Document, bytes).map_err(Problem::disk(folder, Item::Document)).err());
        // The list comes first, so that a new rule does not fail for the lack of it.
        problems.extend(breaches.install(directory, config, &published.rules).err());

        let is_installed =
            || LocalRules::load(folder).is_ok_and(|rules| rules.head.version == published.version);
        let was_installed = is_installed();
        let start = host.now();
        let is_due = listed.as_ref().is_none_or(|last| {
            let is_urgent = last.version != published.version || last.result.is_ok() && !was_installed;
            is_urgent || start >= last.not_before && (last.usn != root.usn || last.result.is_err())
        });
        if is_due {
            let result = install(directory, &root.domain, published, folder);
            if result.is_ok() && !was_installed {
                host.log(Event::RulesInstalled(published.version.clone()));
            }
            let end = host.now();
            let not_before = end + ((end - start) * PAUSE_FACTOR).min(LONGEST_PAUSE);
            *listed = Some(Listed {
                version: published.version.clone(),
                usn: root.usn.clone(),
                not_before,
                result,
            });
        }
        match listed.as_ref().map(|last| last.result.clone()) {
            Some(Err(problem)) => problems.push(problem),
            found => {
                problems.extend(found.into_iter().flatten().flatten());
                // Only now: a new controller must not fail closed while its first rules are still being written.
                let marked = folder.set_on_failure(published.rules.on_failure);
                problems.extend(marked.map_err(Problem::disk(folder, Item::FailClosed)).err());
            }
        }
    }

    /// Writes the result of the last round to the directory, the local folder and the log, as far as it is news.
    pub(crate) fn report(&mut self, runs: bool) {
        let folder = &self.config.folder;
        let mut problems = self.problems.clone();
        let mut report = AgentReport {
            release: env!("CARGO_PKG_VERSION").into(),
            written: self.reported.as_ref().map_or(0, |(last, _)| last.written),
            runs,
            is_samba: cfg!(unix),
            version: LocalRules::load(folder).ok().map(|rules| rules.head.version),
            filter_is_active: self.filter_is_active,
            problems: problems.iter().map(Problem::to_string).collect(),
        };
        // One round early, so that the report is never older than promised.
        let now = self.host.now();
        let lasts = report::EVERY.saturating_sub(self.config.interval);
        if self.reported.as_ref().is_none_or(|(last, at)| *last != report || now - *at >= lasts) {
            let written = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
            let fresh = AgentReport { written, ..report.clone() };
            match write_report(&mut self.directory, &fresh) {
                Ok(()) => self.reported = Some((fresh, now)),
                Err(_) if problems.iter().any(|problem| matches!(problem, Problem::Directory(_))) => {}
                Err(error) => problems.push(Problem::Report(error)),
            }
        }
        report.written = self.reported.as_ref().map_or(0, |(last, _)| last.written);
        report.problems = problems.iter().map(Problem::to_string).collect();
        let kept = folder.put(Item::Report, json(&report).as_bytes());
        problems.extend(kept.map_err(Problem::disk(folder, Item::Report)).err());

        for problem in problems.iter().filter(|problem| !self.logged.contains(problem)) {
            self.host.log(problem.event());
        }
        if problems.is_empty() && !self.logged.is_empty() {
            self.host.log(Event::ProblemsSolved);
        }
        self.logged = problems;
    }
}

/// Lists the users and writes the local file. Returns what is wrong with the scopes.
fn install(
    directory: &mut dyn Directory,
    domain: &str,
    published: &Published,
    folder: &Folder,
) -> Result<Vec<Problem>, Problem> {
    let listing = accounts::list(directory, domain, &published.rules.policies)?;
    let written = encode(published, &listing.accounts).and_then(|bytes| folder.put(Item::Rules, &bytes));
    written.map_err(Problem::disk(folder, Item::Rules))?;
    Ok(listing.problems)
}

/// The domain and the password settings objects for whose users Samba calls no check.
fn without_complexity(directory: &mut dyn Directory, domain: &str) -> Result<Vec<Problem>, DirectoryError> {
    const COMPLEX: u32 = 1;
    const ENABLED: &str = "msDS-PasswordComplexityEnabled";
    let mut problems = Vec::new();
    if directory.required(domain, "pwdProperties")?.parse().is_ok_and(|flags: u32| flags & COMPLEX == 0) {
        problems.push(Problem::ComplexityOff(domain.into()));
    }
    let base = &format!("CN=Password Settings Container,CN=System,{domain}");
    let search = Search { base, depth: Depth::Subtree, kind: Kind::PasswordSettings, attributes: &[ENABLED] };
    directory.search(search, &mut |settings| {
        if settings.text(ENABLED) == Some("FALSE") {
            problems.push(Problem::ComplexityOff(settings.dn));
        }
    })?;
    Ok(problems)
}

fn write_report(directory: &mut dyn Directory, report: &AgentReport) -> Result<(), DirectoryError> {
    let server = directory.required("", "serverName")?;
    let computer = directory.required(&server, "serverReference")?;
    directory.write(&format!("{},{computer}", report::RDN), report::ATTRIBUTE, &json(report))
}

fn json(report: &AgentReport) -> String {
    // Serialisation cannot fail: the report has no maps.
    serde_json::to_string(report).unwrap_or_default()
}

#[cfg(test)]
mod tests;

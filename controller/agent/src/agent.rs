//! One round of the agent. A step that fails becomes a problem in the report, and leaves the installed rules in force.

use crate::accounts;
use crate::breaches::BreachListInstaller;
use crate::config::AgentConfig;
use crate::directory::{AgentDirectory, AgentDirectoryError, AgentSearch, AgentSearchScope, ObjectFilter};
use crate::document::{DocumentTracker, VerifiedDocument};
use crate::error::AgentError;
use passquorum_local::event::ControllerEvent;
use passquorum_local::file::{LocalRules, encode};
use passquorum_local::folder::{LocalFile, LocalFolder};
use passquorum_rules::controller::published::{PublishedRules, RulesVersion};
use passquorum_rules::controller::report::{self, AgentReport};
use std::time::{Duration, Instant, SystemTime};

/// After listing the users, the agent pauses this many times as long. So a small domain is followed at once, and a
/// large one spends little of its time on the agent.
const PAUSE_FACTOR: u32 = 15;
const MAX_PAUSE: Duration = Duration::from_mins(10);

/// What the agent needs from the machine, beside the directory.
pub(crate) trait AgentHost {
    /// Whether the controller calls the filter, if the agent can see that.
    fn filter_is_active(&mut self) -> Result<Option<bool>, AgentError>;

    fn log(&mut self, event: ControllerEvent) {
        event.log();
    }

    fn now(&mut self) -> Instant {
        Instant::now()
    }
}

pub(crate) struct Agent<D, H> {
    config: AgentConfig,
    directory: D,
    host: H,
    documents: DocumentTracker,
    breaches: BreachListInstaller,
    last_listing: Option<ListingAttempt>,
    filter_is_active: Option<bool>,
    problems: Vec<AgentError>,
    /// The problems that are in the log already.
    logged_problems: Vec<AgentError>,
    /// The report in the directory, and when it was written.
    last_report: Option<(AgentReport, Instant)>,
}

/// The last attempt to list the users and write the local file.
struct ListingAttempt {
    version: RulesVersion,
    /// The directory's highest update sequence number before it.
    usn: String,
    not_before: Instant,
    result: Result<Vec<AgentError>, AgentError>,
}

/// What a controller says about itself.
struct RootDse {
    domain: String,
    usn: String,
    is_samba: bool,
}

impl RootDse {
    fn read(directory: &mut dyn AgentDirectory) -> Result<Self, AgentDirectoryError> {
        let root = directory.read(
            "",
            ObjectFilter::Any,
            &["defaultNamingContext", "highestCommittedUSN", "vendorName"],
        )?;
        let root_dse = root.and_then(|root| {
            Some(Self {
                domain: root.text("defaultNamingContext")?.to_owned(),
                usn: root.text("highestCommittedUSN")?.to_owned(),
                is_samba: root.text("vendorName").is_some_and(|vendor| vendor.contains("Samba")),
            })
        });
        root_dse.ok_or_else(|| AgentDirectoryError("the server is no domain controller".into()))
    }
}

impl<D: AgentDirectory, H: AgentHost> Agent<D, H> {
    pub(crate) fn new(config: AgentConfig, directory: D, host: H) -> Self {
        Self {
            documents: DocumentTracker::load(&config),
            config,
            directory,
            host,
            breaches: BreachListInstaller::default(),
            last_listing: None,
            filter_is_active: None,
            problems: Vec::new(),
            logged_problems: Vec::new(),
            last_report: None,
        }
    }

    pub(crate) fn run_round(&mut self) {
        let filter = self.host.filter_is_active();
        self.filter_is_active = filter.clone().unwrap_or(Some(false));
        self.problems = filter.err().into_iter().collect();
        match RootDse::read(&mut self.directory) {
            Ok(root) => self.sync_rules(&root),
            Err(error) => self.problems.push(error.into()),
        }
        self.problems.dedup();
    }

    fn sync_rules(&mut self, root: &RootDse) {
        let Self { config, directory, host, documents, breaches, last_listing, problems, .. } = self;
        let folder = &config.folder;
        if root.is_samba {
            problems.extend(
                find_complexity_problems(directory, &root.domain).unwrap_or_else(|error| vec![error.into()]),
            );
        }
        problems.extend(documents.refresh(directory, config).err());
        let Some(VerifiedDocument { bytes, published }) = &documents.current else { return };
        problems.extend(
            folder
                .write_if_changed(LocalFile::Document, bytes)
                .map_err(AgentError::disk(folder, LocalFile::Document))
                .err(),
        );
        // The list comes first, so that a new rule does not fail for the lack of it.
        problems.extend(breaches.install(directory, config, &published.rules).err());

        let is_installed =
            || LocalRules::load(folder).is_ok_and(|rules| rules.head.version == published.version);
        let was_installed = is_installed();
        let start = host.now();
        let is_due = last_listing.as_ref().is_none_or(|last| {
            let is_urgent = last.version != published.version || last.result.is_ok() && !was_installed;
            is_urgent || start >= last.not_before && (last.usn != root.usn || last.result.is_err())
        });
        if is_due {
            let result = install_rules(directory, &root.domain, published, folder);
            if result.is_ok() && !was_installed {
                host.log(ControllerEvent::RulesInstalled(published.version.clone()));
            }
            let deadline = host.now();
            let not_before = deadline + ((deadline - start) * PAUSE_FACTOR).min(MAX_PAUSE);
            *last_listing = Some(ListingAttempt {
                version: published.version.clone(),
                usn: root.usn.clone(),
                not_before,
                result,
            });
        }
        match last_listing.as_ref().map(|last| last.result.clone()) {
            Some(Err(problem)) => problems.push(problem),
            found => {
                problems.extend(found.into_iter().flatten().flatten());
                // Only now: a new controller must not fail closed while its first rules are still being written.
                let marked = folder.set_failure_mode(published.rules.on_failure);
                problems.extend(marked.map_err(AgentError::disk(folder, LocalFile::FailClosed)).err());
            }
        }
    }

    /// Writes the result of the last round to the directory, the local folder and the log, as far as it is news.
    pub(crate) fn publish_report(&mut self, is_running: bool) {
        let folder = &self.config.folder;
        let mut problems = self.problems.clone();
        let mut report = AgentReport {
            release: env!("CARGO_PKG_VERSION").into(),
            written: self.last_report.as_ref().map_or(0, |(last, _)| last.written),
            runs: is_running,
            is_samba: cfg!(unix),
            version: LocalRules::load(folder).ok().map(|rules| rules.head.version),
            filter_is_active: self.filter_is_active,
            problems: problems.iter().map(AgentError::to_string).collect(),
        };
        // One round early, so that the report is never older than promised.
        let now = self.host.now();
        let max_age = report::REPORT_INTERVAL.saturating_sub(self.config.interval);
        if self.last_report.as_ref().is_none_or(|(last, at)| *last != report || now - *at >= max_age) {
            let written = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
            let fresh = AgentReport { written, ..report.clone() };
            match write_report(&mut self.directory, &fresh) {
                Ok(()) => self.last_report = Some((fresh, now)),
                Err(_) if problems.iter().any(|problem| matches!(problem, AgentError::Directory(_))) => {}
                Err(error) => problems.push(AgentError::Report(error)),
            }
        }
        report.written = self.last_report.as_ref().map_or(0, |(last, _)| last.written);
        report.problems = problems.iter().map(AgentError::to_string).collect();
        let saved = folder.write_if_changed(LocalFile::Report, to_json(&report).as_bytes());
        problems.extend(saved.map_err(AgentError::disk(folder, LocalFile::Report)).err());

        for problem in problems.iter().filter(|problem| !self.logged_problems.contains(problem)) {
            self.host.log(problem.to_event());
        }
        if problems.is_empty() && !self.logged_problems.is_empty() {
            self.host.log(ControllerEvent::ProblemsSolved);
        }
        self.logged_problems = problems;
    }
}

/// Lists the users and writes the local file. Returns what is wrong with the scopes.
fn install_rules(
    directory: &mut dyn AgentDirectory,
    domain: &str,
    published: &PublishedRules,
    folder: &LocalFolder,
) -> Result<Vec<AgentError>, AgentError> {
    let listing = accounts::list_accounts(directory, domain, &published.rules.policies)?;
    let written = encode(published, &listing.accounts)
        .and_then(|bytes| folder.write_if_changed(LocalFile::Rules, &bytes));
    written.map_err(AgentError::disk(folder, LocalFile::Rules))?;
    Ok(listing.problems)
}

/// The domain and the password settings objects for whose users Samba calls no check.
fn find_complexity_problems(
    directory: &mut dyn AgentDirectory,
    domain: &str,
) -> Result<Vec<AgentError>, AgentDirectoryError> {
    const DOMAIN_PASSWORD_COMPLEX: u32 = 1;
    const COMPLEXITY_ATTRIBUTE: &str = "msDS-PasswordComplexityEnabled";
    let mut problems = Vec::new();
    if directory
        .read_required(domain, "pwdProperties")?
        .parse()
        .is_ok_and(|flags: u32| flags & DOMAIN_PASSWORD_COMPLEX == 0)
    {
        problems.push(AgentError::ComplexityOff(domain.into()));
    }
    let base = &format!("CN=Password Settings Container,CN=System,{domain}");
    let search = AgentSearch {
        base,
        depth: AgentSearchScope::Subtree,
        kind: ObjectFilter::PasswordSettings,
        attributes: &[COMPLEXITY_ATTRIBUTE],
    };
    directory.search(search, &mut |settings| {
        if settings.text(COMPLEXITY_ATTRIBUTE) == Some("FALSE") {
            problems.push(AgentError::ComplexityOff(settings.dn));
        }
    })?;
    Ok(problems)
}

fn write_report(directory: &mut dyn AgentDirectory, report: &AgentReport) -> Result<(), AgentDirectoryError> {
    let server = directory.read_required("", "serverName")?;
    let computer = directory.read_required(&server, "serverReference")?;
    directory.write(&format!("{},{computer}", report::REPORT_RDN), report::REPORT_ATTRIBUTE, &to_json(report))
}

fn to_json(report: &AgentReport) -> String {
    // Serialisation cannot fail: the report has no maps.
    serde_json::to_string(report).unwrap_or_default()
}

#[cfg(test)]
mod tests;

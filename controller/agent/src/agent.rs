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
    listed: Option<ListingAttempt>,
    filter_is_active: Option<bool>,
    problems: Vec<AgentError>,
    /// The problems that are in the log already.
    logged: Vec<AgentError>,
    /// The report in the directory, and when it was written.
    reported: Option<(AgentReport, Instant)>,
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
        let described = root.and_then(|root| {
            Some(Self {
                domain: root.text("defaultNamingContext")?.to_owned(),
                usn: root.text("highestCommittedUSN")?.to_owned(),
                is_samba: root.text("vendorName").is_some_and(|vendor| vendor.contains("Samba")),
            })
        });
        described.ok_or_else(|| AgentDirectoryError("the server is no domain controller".into()))
    }
}

impl<D: AgentDirectory, H: AgentHost> Agent<D, H> {
    pub(crate) fn new(config: AgentConfig, directory: D, host: H) -> Self {
        Self {
            documents: DocumentTracker::resume(&config),
            config,
            directory,
            host,
            breaches: BreachListInstaller::default(),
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
        let Some(VerifiedDocument { bytes, published }) = &documents.held else { return };
        problems.extend(
            folder
                .put(LocalFile::Document, bytes)
                .map_err(AgentError::disk(folder, LocalFile::Document))
                .err(),
        );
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
                host.log(ControllerEvent::RulesInstalled(published.version.clone()));
            }
            let end = host.now();
            let not_before = end + ((end - start) * PAUSE_FACTOR).min(MAX_PAUSE);
            *listed = Some(ListingAttempt {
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
                problems.extend(marked.map_err(AgentError::disk(folder, LocalFile::FailClosed)).err());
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
            problems: problems.iter().map(AgentError::to_string).collect(),
        };
        // One round early, so that the report is never older than promised.
        let now = self.host.now();
        let lasts = report::REPORT_INTERVAL.saturating_sub(self.config.interval);
        if self.reported.as_ref().is_none_or(|(last, at)| *last != report || now - *at >= lasts) {
            let written = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
            let fresh = AgentReport { written, ..report.clone() };
            match write_report(&mut self.directory, &fresh) {
                Ok(()) => self.reported = Some((fresh, now)),
                Err(_) if problems.iter().any(|problem| matches!(problem, AgentError::Directory(_))) => {}
                Err(error) => problems.push(AgentError::Report(error)),
            }
        }
        report.written = self.reported.as_ref().map_or(0, |(last, _)| last.written);
        report.problems = problems.iter().map(AgentError::to_string).collect();
        let kept = folder.put(LocalFile::Report, json(&report).as_bytes());
        problems.extend(kept.map_err(AgentError::disk(folder, LocalFile::Report)).err());

        for problem in problems.iter().filter(|problem| !self.logged.contains(problem)) {
            self.host.log(problem.event());
        }
        if problems.is_empty() && !self.logged.is_empty() {
            self.host.log(ControllerEvent::ProblemsSolved);
        }
        self.logged = problems;
    }
}

/// Lists the users and writes the local file. Returns what is wrong with the scopes.
fn install(
    directory: &mut dyn AgentDirectory,
    domain: &str,
    published: &PublishedRules,
    folder: &LocalFolder,
) -> Result<Vec<AgentError>, AgentError> {
    let listing = accounts::list(directory, domain, &published.rules.policies)?;
    let written = encode(published, &listing.accounts).and_then(|bytes| folder.put(LocalFile::Rules, &bytes));
    written.map_err(AgentError::disk(folder, LocalFile::Rules))?;
    Ok(listing.problems)
}

/// The domain and the password settings objects for whose users Samba calls no check.
fn without_complexity(
    directory: &mut dyn AgentDirectory,
    domain: &str,
) -> Result<Vec<AgentError>, AgentDirectoryError> {
    const DOMAIN_PASSWORD_COMPLEX: u32 = 1;
    const COMPLEXITY_ATTRIBUTE: &str = "msDS-PasswordComplexityEnabled";
    let mut problems = Vec::new();
    if directory
        .required(domain, "pwdProperties")?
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
    let server = directory.required("", "serverName")?;
    let computer = directory.required(&server, "serverReference")?;
    directory.write(&format!("{},{computer}", report::REPORT_RDN), report::REPORT_ATTRIBUTE, &json(report))
}

fn json(report: &AgentReport) -> String {
    // Serialisation cannot fail: the report has no maps.
    serde_json::to_string(report).unwrap_or_default()
}

#[cfg(test)]
mod tests;

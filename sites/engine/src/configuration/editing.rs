//! The only way to change the configuration: an edit on top of the revision that its author saw. The whole edit is
//! validated first, so that the author sees all problems at once. Then it is committed with a note for the audit.

use super::judgement::Judgement;
use super::plan::{ChangePlan, PLAN_FRESHNESS, ProblemFormatter};
use super::{directory_names, history, scripts, sealed_passwords, tracking, webhook_paths};
use crate::audit::note::{AuditNote, seal_with_facts};
use crate::error::AppError;
use crate::locale::realm_texts;
use crate::notify::{alerts, promise};
use crate::passwords::breaches;
use crate::ports::Ports;
use crate::profiles::former_profiles;
use crate::users::listing::Freshness;
use futures::FutureExt as _;
use passquorum_domain::config::{ConfigChange, ConfigProblem, DomainConnection, RealmConfig, undo_change};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, PromisedEmails};
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{ConnectionId, Revision};
use passquorum_domain::types::time::Span;
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::sync::OnceCell;

/// A confirmed change may use the listing of its review.
const COMMIT_FRESHNESS: Freshness = Freshness::YoungerThan(Span::minutes(1));
const PRIVATE_KEY_WARNING: &str = "The CA certificates contain a private key. Only the certificates are saved; keep the key where it is used.";
const UNTESTED_NOTE: &str = "No server was tested, because the change trusts other CAs with stored secrets.";

/// A requested change, not yet validated.
#[derive(Clone)]
pub struct ConfigEdit {
    /// The revision that the author saw.
    pub base: Revision,
    pub change: ConfigChange,
    /// The errors from parsing the input.
    pub problems: Vec<ConfigProblem>,
    /// The warnings from reading the input.
    pub warnings: Vec<String>,
    pub passwords: PasswordOrigin,
    /// Whether profiles that are still in a former attribute are given up.
    pub abandon_profiles: bool,
    pub source: EditSource,
}

/// Where the contents of a change come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EditSource {
    /// The author wrote them.
    New,
    /// An earlier configuration. Parts that were already unusable then are not refused now.
    Earlier,
    /// A whole revision that a program restores unchanged, even if a newer rule would refuse it.
    Revision,
}

/// Where the sealed passwords in a change come from.
#[derive(Clone)]
pub enum PasswordOrigin {
    /// This node sealed or kept them itself.
    SealedHere,
    /// The author sent them. The passwords of these connections were entered with this change.
    Submitted(BTreeSet<ConnectionId>),
}

impl ConfigEdit {
    pub fn new(base: Revision, change: ConfigChange, passwords: PasswordOrigin) -> Self {
        Self {
            base,
            change,
            problems: Vec::new(),
            warnings: Vec::new(),
            passwords,
            abandon_profiles: false,
            source: EditSource::New,
        }
    }
}

/// Moves an edit of an older revision onto the present one. Returns it unchanged if a later revision changed the same
/// field, or if its revision is no longer kept. [`DraftEdit::prepare`] then refuses it as stale.
pub async fn rebase(ports: &Ports, edit: ConfigEdit) -> Result<ConfigEdit, EditError> {
    let state = ports.current_state().await?;
    let current = state.config().ok_or(EditError::NoRealm)?;
    let Some(base_revision) = state.revision(edit.base).filter(|_| edit.base != current.revision) else {
        return Ok(edit);
    };
    let edited = match base_revision.config.with_change(edit.change.clone()) {
        Ok(edited) => edited,
        Err(_) if current.with_change(edit.change.clone()).is_ok() => return Ok(edit),
        Err(problems) => return Err(EditError::Invalid([edit.problems, problems].concat())),
    };
    // A mix of two versions could send the password of one to the servers of the other.
    let is_changed_by_both = |connection: &DomainConnection| {
        let differs = |config: &RealmConfig| {
            config.connection(connection.id).is_none_or(|other| other.endpoint != connection.endpoint)
        };
        differs(&edited) && differs(current)
    };
    if base_revision.config.connections.iter().any(is_changed_by_both) {
        return Ok(edit);
    }
    // To undo the way from the author's version to the one that they saw is to make their change.
    let Ok(combined) = undo_change(&edited, &base_revision.config, current) else { return Ok(edit) };
    // The change keeps its kind: the whole configuration of a large realm exceeds the size limit of a change.
    let change = match &edit.change {
        ConfigChange::PutPolicy(policy) => {
            combined.policy(policy.id).cloned().map(Box::new).map(ConfigChange::PutPolicy)
        }
        ConfigChange::PutConnection(connection) => {
            combined.connection(connection.id).cloned().map(Box::new).map(ConfigChange::PutConnection)
        }
        ConfigChange::SetAdministrators(_) => Some(ConfigChange::SetAdministrators(combined.administrators)),
        ConfigChange::SetHelpdesk(_) => Some(ConfigChange::SetHelpdesk(combined.helpdesk)),
        ConfigChange::SetGeneral(_) => Some(ConfigChange::SetGeneral(combined.general)),
        ConfigChange::Replace(_) => Some(ConfigChange::Replace(Box::new(combined))),
        ConfigChange::RemoveConnection(_) | ConfigChange::RemovePolicy(_) => None,
    };
    Ok(match change {
        Some(change) => ConfigEdit { base: current.revision, change, ..edit },
        None => edit,
    })
}

/// Why nothing was changed.
pub enum EditError {
    /// The edit is based on an outdated revision. This is the present configuration.
    Stale(Arc<RealmConfig>),
    /// The change has these problems.
    Invalid(Vec<ConfigProblem>),
    /// The change needs a higher feature level: some node may not understand it yet.
    LevelTooLow {
        required: FeatureLevel,
        level: FeatureLevel,
    },
    NoRealm,
    Failed(AppError),
}

impl From<AppError> for EditError {
    fn from(error: AppError) -> Self {
        Self::Failed(error)
    }
}

/// A change together with the configuration that it applies to.
pub struct DraftEdit {
    pub current: Arc<RealmConfig>,
    /// The resulting configuration, if it is valid.
    pub next: Option<RealmConfig>,
    state: Arc<RealmState>,
    edit: ConfigEdit,
}

impl DraftEdit {
    /// Reads the configuration, linearizable.
    pub async fn prepare(ports: &Ports, mut edit: ConfigEdit) -> Result<Self, EditError> {
        let state = ports.current_state().await?;
        let current = Arc::clone(state.config().ok_or(EditError::NoRealm)?);
        if current.revision != edit.base {
            return Err(EditError::Stale(current));
        }
        webhook_paths::seal_entered(ports, &state, &mut edit.change)?;
        if let PasswordOrigin::Submitted(_) = edit.passwords {
            edit.problems.extend(sealed_passwords::find_undecryptable(ports, &edit.change));
        }
        if edit.source != EditSource::Revision {
            match &mut edit.change {
                ConfigChange::SetGeneral(general) => general.branding.normalize_help(),
                ConfigChange::Replace(config) => config.general.branding.normalize_help(),
                _ => {}
            }
            let change = current.restore_webhook_paths(edit.change.clone());
            match change.and_then(|change| current.normalize_change_cas(change)) {
                Ok((change, had_key)) => {
                    edit.change = change;
                    edit.warnings.extend(had_key.then(|| PRIVATE_KEY_WARNING.to_owned()));
                }
                Err(problems) => edit.problems.extend(problems),
            }
        }
        if state.level().has_safe_defaults() {
            edit.warnings.extend(edit.change.turn_protections_on());
        }
        let next = current.with_change(edit.change.clone());
        let next = next.map_err(|problems| edit.problems.extend(problems)).ok();
        Ok(Self { current, next, state, edit })
    }

    /// Finds all problems of the change. Checks that need an outside lookup run only if the others pass.
    pub async fn validate(self, ports: &Ports) -> Result<ValidatedEdit, EditError> {
        let Self { current, next, state, edit } = self;
        let ConfigEdit { base, change, mut problems, warnings, passwords, abandon_profiles, source } = edit;
        problems.extend(input_problems(&current, &change, source));
        if let PasswordOrigin::Submitted(entered) = passwords {
            problems.extend(sealed_passwords::find_misdirected(&state, &change, &entered));
        }
        let required = Action::change_config(base, change.clone()).required_level();
        if problems.is_empty() && required > state.level() {
            return Err(EditError::LevelTooLow { required, level: state.level() });
        }
        if problems.is_empty() {
            problems = breaches::validate_change(ports, &current, &change);
            if !abandon_profiles {
                problems.extend(former_profiles::check_orphaned(ports, &current, &change).await);
            }
            problems.extend(scripts::check_syntax(ports, &current, &change).await);
            if let Some(next) = next.as_ref().filter(|_| source == EditSource::New) {
                problems.extend(directory_names::check_namesakes(ports, &current, next).boxed().await);
            }
        }
        match next.filter(|_| problems.is_empty()) {
            Some(next) => Ok(ValidatedEdit { current, next, change, warnings, judgement: OnceCell::new() }),
            None => Err(EditError::Invalid(problems)),
        }
    }
}

/// What is refused when it is entered, although the realm could store it.
fn input_problems(current: &RealmConfig, change: &ConfigChange, source: EditSource) -> Vec<ConfigProblem> {
    let mut problems = Vec::new();
    if source != EditSource::Revision {
        problems.extend(current.duplicate_connection_problems(change));
        problems.extend(
            current
                .with_change(change.clone())
                .iter()
                .flat_map(|next| realm_texts::validate_changes(current, next)),
        );
    }
    if source == EditSource::New {
        problems.extend(current.new_unusable_problems(change));
    }
    problems
}

/// A change that has passed all checks.
pub struct ValidatedEdit {
    pub current: Arc<RealmConfig>,
    pub next: RealmConfig,
    pub change: ConfigChange,
    warnings: Vec<String>,
    judgement: OnceCell<Judgement>,
}

impl ValidatedEdit {
    pub(super) async fn judge(&self, ports: &Ports, freshness: Freshness) -> Judgement {
        let judge = || Judgement::between(ports, &self.current, &self.next, freshness).boxed();
        self.judgement.get_or_init(judge).await.clone()
    }

    pub async fn plan(&self, ports: &Ports) -> ChangePlan {
        self.plan_with(ports, |problem, _| problem.to_string()).await
    }

    pub async fn plan_with(&self, ports: &Ports, describe: ProblemFormatter) -> ChangePlan {
        let judgement = self.judge(ports, PLAN_FRESHNESS).await;
        let mut plan =
            ChangePlan::with_judgement(ports, &self.current, &self.next, judgement, describe).await;
        plan.warnings.extend_from_slice(&self.warnings);
        plan
    }

    /// The plan with the tests of servers, for a program that does not save yet.
    pub async fn dry_run(&self, ports: &Ports) -> Result<ChangePlan, EditError> {
        let [before, after] = [&*self.current, &self.next]
            .map(|config| serde_json::to_vec(config).map_or(0, |json| json.len()));
        if after > before.max(RealmConfig::MAX_BYTES) {
            return Err(too_large());
        }
        let mut plan = self.plan(ports).await;
        // A dry run leaves no audit record, so it must not offer a way to read a stored secret.
        if plan.changes_service_cas() {
            plan.notes.push(UNTESTED_NOTE.to_owned());
        } else {
            plan.test_servers(ports, &self.current, &self.next).await;
        }
        Ok(plan)
    }

    /// Commits the change. The audit records the note and a summary of the change.
    pub async fn commit(self, ports: &Ports, actor: Actor, note: &str) -> Result<Revision, EditError> {
        let effect = history::summarize_change(&self.current, &self.change);
        let summary = if note.is_empty() { effect } else { format!("{note}; {effect}") };
        let roles = history::describe_role_changes(&self.current, &self.next);
        let detail = Some(seal_with_facts(ports, &summary, roles.as_deref()).map_err(AppError::from)?);
        let sender = [&self.next, &*self.current].into_iter().find(|config| config.general.email.is_some());
        let harms =
            if sender.is_some() { self.judge(ports, COMMIT_FRESHNESS).await.warnings } else { Vec::new() };
        let mut emails = PromisedEmails::default();
        if let Some(sender) = sender.filter(|_| !harms.is_empty()) {
            let recipients = alerts::recipients(ports, &self.current, &self.next).await;
            let (author, comment) = match actor.person().and(AuditNote(note).split_author()) {
                Some((comment, name)) => (alerts::Author::Named(name), comment),
                None => (alerts::Author::Other(&actor), note),
            };
            let revision = self.current.revision.0.saturating_add(1);
            let place =
                format!("{comment}\nThe configuration's history shows each setting of revision {revision}.");
            emails =
                alerts::compose(ports, sender, &recipients, author, &harms.join("\n\n"), place.trim_start());
        }
        let action = Action::change_config(self.current.revision, self.change);
        match promise::commit(ports, &actor, action, detail, emails).await {
            Ok(CommandEffect::Config(revision)) => {
                tracking::learn_added(ports, &self.current, &self.next).boxed().await;
                Ok(revision)
            }
            Ok(effect) => Err(AppError::internal(format!("an edit was answered with {effect:?}")).into()),
            Err(error) if error.code == ErrorCode::StaleRevision => {
                Err(EditError::Stale(ports.current_config().await?))
            }
            Err(error) if error.code == ErrorCode::TooLarge => Err(too_large()),
            Err(error) => Err(error.into()),
        }
    }
}

fn too_large() -> EditError {
    let message = format!(
        "the configuration would exceed its maximum of {} KiB; remove policies, long texts, word lists or logos",
        RealmConfig::MAX_BYTES / 1024
    );
    AppError::new(ErrorCode::TooLarge).with_message(message).into()
}

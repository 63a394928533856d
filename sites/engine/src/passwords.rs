//! The password rules of one user: which policy is for them, and whether a new password meets it and the domain's rules.

pub mod age;
pub mod breaches;
pub mod common_passwords;
pub mod explanation;
mod history;
pub(crate) mod reset_write;
pub mod rule_texts;
pub mod what_if;

pub use history::AcceptedPassword;

use crate::app::App;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::Message;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::authentication::password_record::PasswordRecord;

use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DomainPasswordRules, UserRecord};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::generated_password::{self, RANDOM_BYTES};
use passquorum_domain::policy::password_policy::{EffectiveRequirement, PasswordPolicy};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::types::language::Language;
use passquorum_rules::context::{AccountDetails, AttributeName, RuleContext};
use passquorum_rules::requirement::PasswordRequirement;
use passquorum_rules::rule::{self, Rule};
use passquorum_rules::scope::SelectedPolicies;
use passquorum_rules::words::WordLists;
use std::time::Duration;
use zeroize::Zeroizing;

/// How often a password is generated at most. One that happens to contain the user's name is rejected.
const MAX_GENERATION_TRIES: usize = 20;

pub(crate) const CONTRADICTORY_RULES: &str = "No password can meet the rules: the policy and the directory together need more characters than they allow.";

pub struct UserRules {
    enforced: PasswordPolicy,
    shadow: Option<PasswordPolicy>,
    word_lists: WordLists,
    local_names: Vec<String>,
    owner: AccountDetails,
    /// `None` while the visitor has proved nothing.
    account: Option<(UserRecord, DomainPasswordRules)>,
}

/// Asks the directory only if a password policy names a group or an OU.
async fn read_memberships(
    ports: &Ports,
    config: &RealmConfig,
    directory: &dyn Directory,
    record: &UserRecord,
) -> Result<ScopeMemberships, DirectoryError> {
    let connection = record.user.connection;
    let scopes = || config.password_scopes(connection).map(|(_, scope)| scope);
    let groups = users::unique_names(scopes().flat_map(|scope| &scope.groups));
    let ous = users::unique_names(scopes().flat_map(|scope| &scope.ous));
    if groups.is_empty() && ous.is_empty() {
        return Ok(ScopeMemberships::default());
    }
    let state = ports.consensus.local_state();
    let membership = users::objects::read_memberships(&state, directory, record, &groups, &ous).await?;
    for name in &membership.not_found {
        tracing::warn!(%name, "a password policy names a group or OU that does not exist; correct its scope");
    }
    Ok(membership)
}

impl UserRules {
    /// The rules of a user whom this management policy serves.
    pub async fn for_user(
        ports: &Ports,
        config: &RealmConfig,
        serving: Option<&ManagementPolicy>,
        directory: &dyn Directory,
        record: UserRecord,
        mut domain: DomainPasswordRules,
    ) -> Result<Self, DirectoryError> {
        if domain.resets_skip_history && domain.history > 0 && ports.has_safe_defaults() {
            let remembered = std::mem::take(&mut domain.history).min(PasswordRecord::MAX_PASSWORDS);
            domain.further.push(Rule::History(rule::HistoryRule { remembered }));
        }
        let memberships = read_memberships(ports, config, directory, &record).await?;
        let connection = record.user.connection;
        let selected = config.password_policies_of(connection, &memberships.restricting());
        let own = config.password_policies_of(
            connection,
            &[memberships.member_of.clone(), memberships.former_member_of.clone()].concat(),
        );
        let possible =
            config.password_policies_of(connection, &[memberships.restricting(), memberships.lost].concat());
        // Either of the two policies may be the weaker one.
        if possible.enforced != selected.enforced {
            return Err(DirectoryError {
                dc: record.user.dc.clone(),
                operation: "read scope",
                reason: DirectoryErrorKind::NotFound,
                ad_code: None,
                retry: RetrySafety::Pointless,
            });
        }
        // The policy of a namesake only adds to a user's own.
        let own =
            (own.enforced != selected.enforced).then(|| Self::from_selection(config, serving, own).enforced);
        let mut rules = Self::from_selection(config, serving, selected);
        rules.enforced.rules.extend(own.into_iter().flat_map(|policy| policy.rules));
        let [_, _, principal_name, email] = AttributeName::name_attributes();
        let addresses = [(principal_name, &record.upn), (email, &record.email)];
        let attributes = addresses.map(|(name, value)| (name, Vec::from_iter(value.clone()))).into();
        rules.owner = AccountDetails {
            account: record.account.clone(),
            display_name: record.display_name.clone(),
            attributes,
        };
        let mut others = rule::required_attributes(rules.policies().flat_map(PasswordPolicy::iter_rules));
        others.retain(|attribute| !AttributeName::name_attributes().contains(attribute));
        if !others.is_empty() {
            rules.owner.attributes.extend(directory.read_attribute_values(&record.user, &others).await?);
        }
        Ok(Self { account: Some((record, domain)), ..rules })
    }

    /// The rules that a visitor may see before any proof: those of a user who belongs to no group and no OU. They are
    /// the same for every name.
    #[must_use]
    pub fn for_anonymous(config: &RealmConfig, serving: &ManagementPolicy) -> Self {
        let general = serving
            .scope
            .first()
            .and_then(|scope| config.password_policies_of(scope.connection, &[]).enforced);
        Self::from_selection(config, Some(serving), SelectedPolicies { enforced: general, shadow: None })
    }

    fn from_selection(
        config: &RealmConfig,
        serving: Option<&ManagementPolicy>,
        selected: SelectedPolicies<&PasswordPolicy>,
    ) -> Self {
        let embedded_policy = || serving.map(ManagementPolicy::password_policy);
        Self {
            enforced: selected
                .enforced
                .cloned()
                .or_else(embedded_policy)
                .unwrap_or_else(PasswordPolicy::empty),
            shadow: selected.shadow.cloned(),
            word_lists: config.general.passwords.word_lists.clone(),
            local_names: common_passwords::local_names(config),
            owner: AccountDetails::default(),
            account: None,
        }
    }

    fn policies(&self) -> impl Iterator<Item = &PasswordPolicy> {
        std::iter::once(&self.enforced).chain(&self.shadow)
    }

    #[must_use]
    /// How many passwords the realm has to remember.
    fn history_len(&self) -> u32 {
        let of_domain = self.domain_rules().into_iter().flat_map(|domain| &domain.further);
        let of_domain =
            of_domain.map(|rule| if let Rule::History(rule) = rule { rule.remembered } else { 0 });
        self.policies().map(PasswordPolicy::history_len).chain(of_domain).max().unwrap_or_default()
    }

    pub fn owner(&self) -> &AccountDetails {
        &self.owner
    }

    #[must_use]
    pub fn domain_rules(&self) -> Option<&DomainPasswordRules> {
        self.account.as_ref().map(|(_, domain)| domain)
    }

    /// Why the domain would refuse any change by the user now.
    pub async fn min_age_refusal(&self, ports: &Ports, directory: &dyn Directory) -> Option<Message> {
        age::min_age_refusal(ports, directory, &self.account.as_ref()?.0, &self.enforced).await
    }

    /// The requirements that no other one makes needless.
    fn strictest_requirements(&self) -> impl Iterator<Item = EffectiveRequirement<'_>> {
        self.enforced
            .effective_requirements(self.domain_rules())
            .into_iter()
            .filter(|effective| effective.is_strictest)
    }

    /// Whether a requirement needs more characters than the maximum length allows.
    pub(crate) fn is_contradictory(&self) -> bool {
        let mut needed = 0;
        let mut allowed = rule::MAX_PASSWORD_LEN;
        for effective in self.strictest_requirements() {
            match effective.requirement {
                PasswordRequirement::MaxLength(max) => allowed = allowed.min(max),
                PasswordRequirement::MinLength(min)
                | PasswordRequirement::MinOfKind { min, .. }
                | PasswordRequirement::Different(min) => needed = min.max(needed),
                PasswordRequirement::Kinds(min) => needed = u32::from(min).max(needed),
                _ => {}
            }
        }
        needed > allowed
    }

    /// Fails if the rules need a list that this node cannot read. Called before a user types a password.
    pub async fn ensure_breach_list(&self, app: &App) -> Result<(), AppError> {
        if self.enforced.refuses_breached() { breaches::ensure_readable(app).await } else { Ok(()) }
    }

    async fn is_breached(&self, app: &App, new_password: &Password) -> Result<bool, AppError> {
        if !self.policies().any(PasswordPolicy::refuses_breached) {
            return Ok(false);
        }
        // A policy in shadow mode must not stop a change, even on a node without a list.
        breaches::is_breached(app, new_password)
            .await
            .or_else(|error| if self.enforced.refuses_breached() { Err(error) } else { Ok(false) })
    }

    /// Adds a problem for each rule that the password breaks. Returns nothing unless the whole form is free of
    /// problems. `current_password` is the password that the user has proved to know. The rule on history is left to
    /// [`AcceptedPassword::set_with`].
    pub async fn validate(
        &self,
        app: &App,
        new_password: &Password,
        current_password: Option<&Password>,
        language: Option<&Language>,
        problems: &mut FieldErrors,
    ) -> Result<Option<AcceptedPassword>, AppError> {
        let record = self.account.as_ref().map(|(record, _)| record);
        let mut accepted = AcceptedPassword::new(app, self, record, new_password, current_password).await?;
        let voluntary =
            record.filter(|record| current_password.is_some() && !record.status.must_change_password);
        let age =
            voluntary.and_then(|record| record.password_set).map(|set_at| app.ports.now().since(set_at));
        let context = RuleContext {
            is_breached: self.is_breached(app, new_password).await?,
            is_common: self.policies().any(PasswordPolicy::refuses_common)
                && common_passwords::contains(new_password, &self.local_names),
            current_password: current_password.map(Password::expose),
            age: age.map(|age| Duration::from_millis(age.0)),
            used_before: accepted.history_position(&app.ports).await?,
            ..RuleContext::new(&self.owner, &self.word_lists)
        };
        let violated = self
            .strictest_requirements()
            .filter(|effective| !effective.requirement.is_met(new_password.expose(), &context));
        let (history, others): (Vec<_>, Vec<_>) = violated
            .partition(|effective| matches!(effective.requirement, PasswordRequirement::NotUsedBefore(_)));
        for message in rule_texts::violation_messages(&self.enforced, others.into_iter(), language) {
            problems.add("new", message);
        }
        accepted.reuse =
            rule_texts::violation_messages(&self.enforced, history.into_iter(), language).into_iter().next();
        if let Some(shadow) = &self.shadow {
            let violated = shadow.iter_rules().filter(|rule| !rule.accepts(new_password.expose(), &context));
            accepted.note_shadow_violations(shadow, &violated.map(Rule::name).collect::<Vec<_>>());
        }
        Ok(problems.is_empty().then_some(accepted))
    }

    /// Generates a password. It needs no check against breached or earlier passwords, since it is random.
    #[must_use]
    pub fn generate(&self, ports: &Ports) -> Option<Password> {
        let requirements: Vec<_> =
            self.strictest_requirements().map(|effective| effective.requirement).collect();
        let mut random = Zeroizing::new([0; RANDOM_BYTES]);
        (0..MAX_GENERATION_TRIES).find_map(|_| {
            ports.entropy.fill(&mut *random);
            generated_password::generate(
                &random,
                &requirements,
                &RuleContext::new(&self.owner, &self.word_lists),
            )
        })
    }
}

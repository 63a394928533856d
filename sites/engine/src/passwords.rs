//! The password rules of one user: which policy is for them, and whether a new password meets it and the domain's rules.

pub mod age;
pub mod breaches;
pub mod common_passwords;
pub mod explanation;
mod history;
pub mod rule_texts;
pub mod what_if;

pub use history::AcceptedPassword;

use crate::app::App;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::Message;
use crate::ports::Ports;
use crate::users;

use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DomainPasswordRules, UserRecord};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::generated_password::{self, RANDOM_BYTES};
use passquorum_domain::policy::password_policy::{EffectiveRequirement, PasswordPolicy};
use passquorum_domain::ports::{Directory, DirectoryError};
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

pub struct UserRules {
    enforced: PasswordPolicy,
    shadow: Option<PasswordPolicy>,
    lists: WordLists,
    owner: AccountDetails,
    /// `None` while the visitor has proved nothing.
    known: Option<(UserRecord, DomainPasswordRules)>,
}

/// Chooses among the password policies. Asks the directory only if one of them names a group or an OU.
pub async fn choice<'c>(
    config: &'c RealmConfig,
    directory: &dyn Directory,
    record: &UserRecord,
) -> Result<SelectedPolicies<&'c PasswordPolicy>, DirectoryError> {
    let connection = record.user.connection;
    let scopes = || config.password_scopes(connection).map(|(_, scope)| scope);
    let groups = users::once_each(scopes().flat_map(|scope| &scope.groups));
    let ous = users::once_each(scopes().flat_map(|scope| &scope.ous));
    if groups.is_empty() && ous.is_empty() {
        return Ok(config.password_policies_of(connection, &[]));
    }
    let belonging = directory.belonging(record, &groups, &ous).await?;
    for name in &belonging.gone {
        tracing::warn!(%name, "a password policy names a group or OU that does not exist; correct its scope");
    }
    Ok(config.password_policies_of(connection, &belonging.to))
}

impl UserRules {
    /// The rules of a user whom this management policy serves.
    pub async fn of(
        config: &RealmConfig,
        serving: Option<&ManagementPolicy>,
        directory: &dyn Directory,
        record: UserRecord,
        domain: DomainPasswordRules,
    ) -> Result<Self, DirectoryError> {
        let choice = choice(config, directory, &record).await?;
        let mut rules = Self::chosen(config, serving, choice);
        let [_, _, principal_name, mail] = AttributeName::names();
        let addresses = [(principal_name, &record.upn), (mail, &record.mail)];
        let attributes = addresses.map(|(name, value)| (name, Vec::from_iter(value.clone()))).into();
        rules.owner = AccountDetails {
            account: record.account.clone(),
            display_name: record.display_name.clone(),
            attributes,
        };
        let mut others = rule::attributes(rules.policies().flat_map(PasswordPolicy::bare_rules));
        others.retain(|attribute| !AttributeName::names().contains(attribute));
        if !others.is_empty() {
            rules.owner.attributes.extend(directory.values(&record.user, &others).await?);
        }
        Ok(Self { known: Some((record, domain)), ..rules })
    }

    /// The rules that a visitor may see before any proof: those of a user who belongs to no group and no OU. They are
    /// the same for every name.
    #[must_use]
    pub fn before_proof(config: &RealmConfig, serving: &ManagementPolicy) -> Self {
        let general = serving
            .scope
            .first()
            .and_then(|scope| config.password_policies_of(scope.connection, &[]).enforced);
        Self::chosen(config, Some(serving), SelectedPolicies { enforced: general, shadow: None })
    }

    fn chosen(
        config: &RealmConfig,
        serving: Option<&ManagementPolicy>,
        choice: SelectedPolicies<&PasswordPolicy>,
    ) -> Self {
        let carried = || serving.map(ManagementPolicy::password_policy);
        Self {
            enforced: choice.enforced.cloned().or_else(carried).unwrap_or_else(PasswordPolicy::none),
            shadow: choice.shadow.cloned(),
            lists: config.general.passwords.word_lists.clone(),
            owner: AccountDetails::default(),
            known: None,
        }
    }

    fn policies(&self) -> impl Iterator<Item = &PasswordPolicy> {
        std::iter::once(&self.enforced).chain(&self.shadow)
    }

    #[must_use]
    pub fn owner(&self) -> &AccountDetails {
        &self.owner
    }

    #[must_use]
    pub fn domain(&self) -> Option<&DomainPasswordRules> {
        self.known.as_ref().map(|(_, domain)| domain)
    }

    /// Why the domain would refuse any change by the user now.
    pub async fn too_young(&self, ports: &Ports, directory: &dyn Directory) -> Option<Message> {
        age::too_young(ports, directory, &self.known.as_ref()?.0).await
    }

    /// The requirements that no other one makes needless.
    fn deciding(&self) -> impl Iterator<Item = EffectiveRequirement<'_>> {
        self.enforced.with_domain(self.domain()).into_iter().filter(|one| one.decides)
    }

    /// Fails if the rules need a list that this node cannot read. Called before a user types a password.
    pub async fn can_check(&self, app: &App) -> Result<(), AppError> {
        if self.enforced.refuses_breached() { breaches::can_check(app).await } else { Ok(()) }
    }

    async fn is_breached(&self, app: &App, new: &Password) -> Result<bool, AppError> {
        if !self.policies().any(PasswordPolicy::refuses_breached) {
            return Ok(false);
        }
        // A policy in shadow mode must not stop a change, even on a node without a list.
        breaches::holds(app, new)
            .await
            .or_else(|failure| if self.enforced.refuses_breached() { Err(failure) } else { Ok(false) })
    }

    /// Adds a problem for each rule that the password breaks. Returns nothing unless the whole form is free of
    /// problems. `present` is the password that the user has proved to know. The rule on history is left to
    /// [`AcceptedPassword::set_by`].
    pub async fn judge(
        &self,
        app: &App,
        new: &Password,
        present: Option<&Password>,
        language: Option<&Language>,
        problems: &mut FieldErrors,
    ) -> Result<Option<AcceptedPassword>, AppError> {
        let record = self.known.as_ref().map(|(record, _)| record);
        let mut accepted = AcceptedPassword::of(app, self, record, new, present).await?;
        let by_choice = record.filter(|record| present.is_some() && !record.status.must_change_password);
        let age = by_choice.and_then(|record| record.password_set).map(|set| app.ports.now().since(set));
        let facts = RuleContext {
            is_breached: self.is_breached(app, new).await?,
            is_common: self.policies().any(PasswordPolicy::refuses_common) && common_passwords::contains(new),
            present: present.map(Password::expose),
            age: age.map(|age| Duration::from_millis(age.0)),
            used_before: accepted.used_before(&app.ports).await?,
            ..RuleContext::of(&self.owner, &self.lists)
        };
        let broken = self.deciding().filter(|one| !one.requirement.is_met(new.expose(), &facts));
        let (history, others): (Vec<_>, Vec<_>) =
            broken.partition(|one| matches!(one.requirement, PasswordRequirement::NotUsedBefore(_)));
        for message in rule_texts::refusals(&self.enforced, others.into_iter(), language) {
            problems.add("new", message);
        }
        accepted.reuse =
            rule_texts::refusals(&self.enforced, history.into_iter(), language).into_iter().next();
        if let Some(shadow) = &self.shadow {
            let broken = shadow.bare_rules().filter(|rule| !rule.accepts(new.expose(), &facts));
            accepted.would_break(shadow, &broken.map(Rule::name).collect::<Vec<_>>());
        }
        Ok(problems.is_empty().then_some(accepted))
    }

    /// Generates a password. It needs no check against breached or earlier passwords, since it is random.
    #[must_use]
    pub fn generated(&self, ports: &Ports) -> Option<Password> {
        let requirements: Vec<_> = self.deciding().map(|one| one.requirement).collect();
        let mut random = Zeroizing::new([0; RANDOM_BYTES]);
        (0..MAX_GENERATION_TRIES).find_map(|_| {
            ports.entropy.fill(&mut *random);
            generated_password::made_of(&random, &requirements, &RuleContext::of(&self.owner, &self.lists))
        })
    }
}

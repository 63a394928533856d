//! Whether a controller accepts a new password.

use crate::event::{ControllerEvent, FilterRefusal};
use crate::file::{AccountRecord, LocalRules, RulesFileError};
use crate::folder::{LocalFile, LocalFolder};
use passquorum_rules::breaches::BreachedPasswords;
use passquorum_rules::context::{AccountDetails, RuleContext};
use passquorum_rules::controller::probe;
use passquorum_rules::controller::published::{FailureMode, PublishedPolicy};
use passquorum_rules::rule::{MAX_PASSWORD_LEN, Rule};
use passquorum_rules::words::WordLists;
use std::borrow::Borrow;
use std::fs::File;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::SystemTime;

/// What the controller passes to its filter. It has no `Debug`, since it holds a password.
#[derive(Clone, Copy)]
pub struct FilterRequest<'a> {
    pub account: &'a str,
    /// Empty if the user has none.
    pub full_name: &'a str,
    pub password: &'a str,
}

impl FilterRequest<'_> {
    /// The user, as far as the controller describes them.
    #[must_use]
    pub fn account_details(&self) -> AccountDetails {
        let display_name = if self.full_name.is_empty() { self.account } else { self.full_name };
        AccountDetails {
            account: self.account.into(),
            display_name: display_name.into(),
            ..AccountDetails::default()
        }
    }

    fn is_probe(&self) -> bool {
        probe::is_probe(self.account, self.password)
    }

    /// Whether the account holds keys of Kerberos, or has no name and is not the leader's question.
    fn is_always_exempt(&self) -> bool {
        let name = self.account.to_ascii_lowercase();
        name.is_empty() && !self.is_probe() || name == "krbtgt" || name.starts_with("krbtgt_")
    }

    /// Whether it is named like a computer, a trust or a managed service account.
    fn has_machine_name(&self) -> bool {
        self.account.ends_with('$')
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FilterVerdict {
    /// No person chose this password, and no rule may refuse it.
    Exempt,
    Accepted,
    Refused,
}

impl FilterVerdict {
    fn accepted_if(is_accepted: bool) -> Self {
        if is_accepted { Self::Accepted } else { Self::Refused }
    }
}

/// Judges a password by the rules that `load` returns. If they are unusable, or the code panics, the folder says
/// whether the password is accepted.
pub fn check_password<R: Borrow<LocalRules>>(
    request: FilterRequest<'_>,
    folder: &LocalFolder,
    load: impl FnOnce() -> Result<R, RulesFileError>,
    log: &mut dyn FnMut(ControllerEvent),
) -> FilterVerdict {
    if request.is_always_exempt() {
        return FilterVerdict::Exempt;
    }
    let reason = match catch_unwind(AssertUnwindSafe(|| apply_rules(request, folder, load()?.borrow(), log)))
    {
        Ok(Ok(verdict)) => return verdict,
        _ if request.has_machine_name() => return FilterVerdict::Exempt,
        Ok(Err(error)) => Some(error.to_string()),
        Err(_) => None,
    };
    let account = request.account.to_owned();
    let on_failure = folder.failure_mode();
    log(match reason {
        Some(reason) => ControllerEvent::RulesUnusable { account, reason, on_failure },
        None => ControllerEvent::Panic { account, on_failure },
    });
    FilterVerdict::accepted_if(on_failure == FailureMode::Open)
}

fn apply_rules(
    request: FilterRequest<'_>,
    folder: &LocalFolder,
    rules: &LocalRules,
    log: &mut dyn FnMut(ControllerEvent),
) -> Result<FilterVerdict, RulesFileError> {
    let FilterRequest { account, password, .. } = request;
    if request.is_probe() {
        let is_agent_running = || folder.is_agent_running(SystemTime::now());
        return Ok(FilterVerdict::accepted_if(probe::accepts(
            password,
            &rules.head.version,
            is_agent_running,
        )));
    }
    let policies = &rules.head.policies;
    let AccountRecord { choice, attributes } = match rules.account(account)? {
        Some(listed) => listed,
        None if request.has_machine_name() => return Ok(FilterVerdict::Exempt),
        None => AccountRecord::unlisted(policies),
    };
    let policy = |index: Option<usize>| {
        index.map(|index| policies.get(index).ok_or(RulesFileError::Damaged)).transpose()
    };
    let enforced = policy(choice.enforced)?;
    let shadow = policy(choice.shadow)?;

    let has_rule = |predicate: fn(&Rule) -> bool| {
        enforced.iter().chain(&shadow).flat_map(|policy| &policy.rules).any(predicate)
    };
    let needs_lists = has_rule(|rule| matches!(rule, Rule::Dictionary(rule) if !rule.lists.is_empty()));
    let owner = AccountDetails { attributes, ..request.account_details() };
    let no_lists = WordLists::new();
    let context = RuleContext {
        is_breached: has_rule(|rule| matches!(rule, Rule::Breached(_))) && is_breached(request, folder, log),
        ..RuleContext::new(&owner, if needs_lists { rules.lists()? } else { &no_lists })
    };

    if let Some(refusal) = shadow.and_then(|policy| check_policy(policy, password, &context)) {
        log(ControllerEvent::WouldRefuse(refusal));
    }
    let Some(refusal) = enforced.and_then(|policy| check_policy(policy, password, &context)) else {
        return Ok(FilterVerdict::Accepted);
    };
    log(ControllerEvent::Refused(refusal));
    Ok(FilterVerdict::Refused)
}

fn check_policy(
    policy: &PublishedPolicy,
    password: &str,
    context: &RuleContext<'_>,
) -> Option<FilterRefusal> {
    // Some rules take time by the square of the length, so they never see more than a domain allows.
    let rules: Vec<_> = if password.chars().nth(MAX_PASSWORD_LEN as usize).is_some() {
        vec!["length"]
    } else {
        policy.rules.iter().filter(|rule| !rule.accepts(password, context)).map(Rule::name).collect()
    };
    (!rules.is_empty()).then(|| FilterRefusal {
        account: context.owner.account.clone(),
        policy: policy.name.clone(),
        rules,
    })
}

/// Without a usable list, a controller that fails closed counts every password as breached.
fn is_breached(
    request: FilterRequest<'_>,
    folder: &LocalFolder,
    log: &mut dyn FnMut(ControllerEvent),
) -> bool {
    let list = File::open(folder.path(LocalFile::Breaches)).and_then(BreachedPasswords::open);
    list.and_then(|mut list| list.contains(request.password)).unwrap_or_else(|error| {
        let on_failure = folder.failure_mode();
        log(ControllerEvent::BreachesUnusable {
            account: request.account.into(),
            reason: error.to_string(),
            on_failure,
        });
        on_failure == FailureMode::Closed
    })
}

#[cfg(test)]
mod tests {
    use super::FilterVerdict::{Accepted, Exempt, Refused};
    use super::*;
    use crate::file::encode;
    use crate::fixtures::{policy, published_rules};
    use passquorum_rules::controller::probe::ProbeKind;
    use passquorum_rules::rule::{BreachedRule, LengthRule};

    struct Controller {
        folder: LocalFolder,
        _temporary: tempfile::TempDir,
    }

    impl Controller {
        /// Each user is in the group of the same name.
        fn with(policies: Vec<PublishedPolicy>, users: &[&str]) -> Self {
            let temporary = tempfile::tempdir().unwrap();
            let folder = LocalFolder::new(temporary.path());
            let account = |user: &&str| {
                ((*user).to_owned(), AccountRecord::from_membership(&policies, |group| group == user))
            };
            let accounts: Vec<_> = users.iter().map(account).collect();
            folder
                .write_if_changed(LocalFile::Rules, &encode(&published_rules(policies), &accounts).unwrap())
                .unwrap();
            Self { folder, _temporary: temporary }
        }

        /// The verdict, and the numbers of the events.
        fn check(&self, account: &str, password: &str) -> (FilterVerdict, Vec<u16>) {
            let request = FilterRequest { account, full_name: "", password };
            let mut events = Vec::new();
            let load = || LocalRules::load(&self.folder);
            (check_password(request, &self.folder, load, &mut |event| events.push(event.id())), events)
        }
    }

    fn at_least(min: u32) -> Vec<Rule> {
        vec![Rule::Length(LengthRule { min, max: MAX_PASSWORD_LEN })]
    }

    #[test]
    fn accounts_of_machines_pass_even_while_the_controller_fails_closed() {
        let controller = Controller::with(vec![policy("all", &[], at_least(9))], &["cash$", "krbtgt"]);
        let all_pass = || {
            for account in ["", "krbtgt", "KrbTgt_31337", "PC1$"] {
                assert_eq!(controller.check(account, "x"), (Exempt, vec![]), "{account}");
            }
        };
        all_pass();
        assert_eq!(controller.check("Cash$", "x"), (Refused, vec![100]));
        assert_eq!(controller.check("krbtgt2", "x"), (Refused, vec![100]));
        controller.folder.write_if_changed(LocalFile::Rules, b"damaged").unwrap();
        assert_eq!(controller.check("bob", "x"), (Accepted, vec![110]));
        controller.folder.set_failure_mode(FailureMode::Closed).unwrap();
        assert_eq!(controller.check("bob", "long enough"), (Refused, vec![110]));
        all_pass();
    }

    #[test]
    fn a_new_account_gets_the_policy_of_everybody_and_a_shadow_policy_only_logs() {
        let shadow = PublishedPolicy { shadow: true, ..policy("next", &["ada"], at_least(6)) };
        let policies = vec![shadow, policy("admins", &["ada"], at_least(4)), policy("all", &[], at_least(2))];
        let controller = Controller::with(policies, &["ada"]);
        assert_eq!(controller.check("new", "1"), (Refused, vec![100]));
        assert_eq!(controller.check("new", "12"), (Accepted, vec![]));
        assert_eq!(controller.check("ada", "123"), (Refused, vec![101, 100]));
        assert_eq!(controller.check("ada", "1234"), (Accepted, vec![101]));
        assert_eq!(controller.check("ada", "123456"), (Accepted, vec![]));
    }

    #[test]
    fn a_policy_refuses_more_than_256_characters() {
        let controller = Controller::with(vec![policy("one", &["ada"], at_least(1))], &["ada"]);
        let verdict = |account, length| controller.check(account, &"ä".repeat(length)).0;
        assert_eq!(
            [verdict("ada", 256), verdict("ada", 257), verdict("bob", 257)],
            [Accepted, Refused, Accepted]
        );
    }

    #[test]
    fn without_its_list_only_the_rule_on_breaches_fails_open_or_closed() {
        let rules = [at_least(2), vec![Rule::Breached(BreachedRule {})]].concat();
        let controller = Controller::with(vec![policy("one", &["ada"], rules)], &["ada"]);
        assert_eq!(controller.check("ada", "1"), (Refused, vec![111, 100]));
        assert_eq!(controller.check("ada", "12"), (Accepted, vec![111]));
        controller.folder.set_failure_mode(FailureMode::Closed).unwrap();
        assert_eq!(controller.check("ada", "12"), (Refused, vec![111, 100]));
        assert_eq!(controller.check("bob", "12"), (Accepted, vec![]));
    }

    #[test]
    fn the_probe_is_answered_only_with_usable_rules() {
        let controller = Controller::with(Vec::new(), &[]);
        let version = ProbeKind::HasVersion(published_rules(Vec::new()).version);
        let questions = [ProbeKind::Acceptable, ProbeKind::Unacceptable, version, ProbeKind::AgentRuns];
        let answers = || {
            let [named, on_windows] = [probe::PROBE_ACCOUNT, ""].map(|account| {
                questions.each_ref().map(|question| controller.check(account, &question.password()).0)
            });
            assert_eq!(named, on_windows);
            named
        };
        assert_eq!(answers(), [Accepted, Refused, Accepted, Refused]);
        controller.folder.write_heartbeat(SystemTime::now()).unwrap();
        assert_eq!(answers(), [Accepted, Refused, Accepted, Accepted]);
        controller.folder.remove(LocalFile::Rules).unwrap();
        assert_eq!(answers(), [Accepted; 4]);
        controller.folder.set_failure_mode(FailureMode::Closed).unwrap();
        assert_eq!(answers(), [Refused; 4]);
    }

    #[test]
    fn a_user_who_chooses_a_password_of_the_probe_gets_the_ordinary_rules() {
        let policies = vec![policy("long", &["ada"], at_least(200)), policy("all", &[], at_least(2))];
        let controller = Controller::with(policies, &["ada"]);
        assert_eq!(controller.check("ada", &ProbeKind::Acceptable.password()).0, Refused);
        assert_eq!(controller.check("bob", &ProbeKind::Unacceptable.password()).0, Accepted);
    }

    #[test]
    fn a_panic_fails_open_or_closed() {
        let controller = Controller::with(Vec::new(), &[]);
        for (on_failure, verdict) in [(FailureMode::Open, Accepted), (FailureMode::Closed, Refused)] {
            controller.folder.set_failure_mode(on_failure).unwrap();
            let request = FilterRequest { account: "ada", full_name: "", password: "x" };
            let mut events = Vec::new();
            let judged =
                check_password::<LocalRules>(request, &controller.folder, || panic!(), &mut |event| {
                    events.push(event)
                });
            assert_eq!(
                (judged, events),
                (verdict, vec![ControllerEvent::Panic { account: "ada".into(), on_failure }])
            );
        }
    }
}

//! The ways into the accounts of a policy as a table, for the Admin site and the command line.

use super::TWO_PEOPLE_NOTE;
use super::remedies::Remedy;
use super::user_class::ClassTraits;
use super::{AccountAttackPaths, AttackAsset, AttackPath, AttackPathAnalysis};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::Span;

pub const RIGHTS_PAGE: &str = "/admin/directory-rights";
/// A remedy is judged this far ahead, when its grace period is over.
const REMEDY_HORIZON: Span = Span::days(3650);
const ADMINISTRATORS_NOTE: &str = "Administrators with the full role are left out. They can change any setting, and create temporary access codes for administrators and operators. API tokens, the Admin and Helpdesk sign-in and offline reset are left out too.";
const RECOVERY_CODES_NOTE: &str = "This policy offers no recovery codes. Codes that a user has from earlier or for the Admin and Helpdesk sign-in still confirm a change of that user's answers or methods.";
const EXISTING_CODES_NOTE: &str = "If you stop offering recovery codes, those that users already have still confirm a change of their methods.";

pub struct AttackTable {
    pub columns: [&'static str; 4],
    pub rows: Vec<AttackRow>,
    pub notes: Vec<String>,
}

impl AttackTable {
    /// The lowest rating, with the first way that has it.
    #[must_use]
    pub fn verdict(&self) -> String {
        let rank = |row: &&AttackRow| {
            let ratings = ["Weak", "Fair", "Unknown", "Good"];
            (ratings.iter().position(|rating| *rating == row.rating), row.steps.is_empty())
        };
        match self.rows.iter().min_by_key(rank) {
            Some(row) if !row.steps.is_empty() => format!(
                "Lowest rating: {}. For {}, an attacker needs {}.",
                row.rating,
                row.who.to_lowercase(),
                row.needs
            ),
            row => format!("Lowest rating: {}.", row.map_or("Unknown", |row| row.rating)),
        }
    }
}

#[derive(Debug)]
pub struct AttackRow {
    pub who: &'static str,
    pub needs: String,
    pub rating: &'static str,
    pub is_weak: bool,
    /// Empty if there is no way.
    pub remedy: String,
    pub remedy_link: Option<&'static str>,
    pub steps: Vec<String>,
}

impl AttackRow {
    fn new(who: &'static str, path: &AttackPath, remedy: Option<Remedy>) -> Self {
        let count = path.needs.iter().filter(|asset| **asset != AttackAsset::InsideAccess).count();
        let rating = match count {
            _ if path.weak => "Weak",
            0 | 1 => "Fair",
            _ => "Good",
        };
        let needs_role = path.needs.contains(&AttackAsset::PolicyAdministrator);
        let remedy_link = if needs_role { Some("/admin/roles") } else { remedy.and_then(Remedy::link) };
        let remedy = if needs_role {
            "Roles: no policy administrators".to_owned()
        } else {
            remedy.map_or_else(
                || "None of the usual settings closes this attack path".to_owned(),
                Remedy::label,
            )
        };
        Self {
            who,
            needs: path.describe_needs(),
            rating,
            is_weak: path.weak,
            remedy,
            remedy_link,
            steps: path.steps.clone(),
        }
    }

    fn through_directory(users: u64) -> Self {
        Self {
            who: "Users on whom operators have rights in the directory",
            needs: "one operator".to_owned(),
            rating: "Fair",
            is_weak: false,
            remedy: "Remove the operators' rights in the directory".to_owned(),
            remedy_link: Some(RIGHTS_PAGE),
            steps: vec![format!("reset in the directory, without a check of the caller (users: {users})")],
        }
    }

    fn without_path(who: &'static str, has_unknown: bool) -> Self {
        let rating = if has_unknown { "Unknown" } else { "Good" };
        let needs = "no way found".to_owned();
        Self {
            who,
            needs,
            rating,
            is_weak: false,
            remedy: String::new(),
            remedy_link: None,
            steps: Vec::new(),
        }
    }
}

impl AttackPathAnalysis<'_> {
    /// One row for each way, and for each kind of account that has none. `operator_reach` counts the users whom an operator can take over in
    /// their directory.
    pub fn table(&mut self, policy: &ManagementPolicy, operator_reach: u64) -> AttackTable {
        let audit = self.audit(policy);
        let mut remedies = self.find_remedies(policy.id, &audit.accounts).into_iter();
        let mut rows =
            Vec::from_iter((operator_reach > 0).then(|| AttackRow::through_directory(operator_reach)));
        for AccountAttackPaths { account, paths } in &audit.accounts {
            if paths.is_empty() {
                rows.push(AttackRow::without_path(account.label(), audit.has_unknown()));
            }
            rows.extend(
                paths.iter().map(|path| AttackRow::new(account.label(), path, remedies.next().flatten())),
            );
        }
        let mut notes = audit.notes();
        notes.retain(|note| operator_reach == 0 || note != TWO_PEOPLE_NOTE);
        let mut paths = audit.accounts.iter().flat_map(|entry| &entry.paths);
        if paths.any(|path| path.through.is_none() && path.needs.contains(&AttackAsset::RecoveryCodes)) {
            let is_offered = policy.factors().any(|factor| *factor == Factor::RecoveryCode);
            notes.push(if is_offered { EXISTING_CODES_NOTE } else { RECOVERY_CODES_NOTE }.to_owned());
        }
        notes.push(ADMINISTRATORS_NOTE.to_owned());
        AttackTable { columns: ["Who", "The attacker needs", "Rating", "What closes it"], rows, notes }
    }

    /// For each way in order, the first remedy after which its assets are no longer enough.
    fn find_remedies(&self, id: PolicyId, accounts: &[AccountAttackPaths]) -> Vec<Option<Remedy>> {
        let paths: Vec<_> = accounts
            .iter()
            .flat_map(|entry| entry.paths.iter().map(move |path| (entry.account, path)))
            .collect();
        let mut found: Vec<Option<Remedy>> = vec![None; paths.len()];
        let users = [ClassTraits::default()];
        for remedy in Remedy::all() {
            let config = remedy.apply(self.config, self.now);
            let Some(policy) = config.policy(id) else { break };
            let mut trial = AttackPathAnalysis::new(&config, self.now.plus(REMEDY_HORIZON));
            let staff = trial.served_staff(policy);
            for ((account, path), slot) in paths.iter().zip(&mut found).filter(|(_, slot)| slot.is_none()) {
                trial.limit_assets(path.needs.iter().copied().collect());
                let classes = if account.staff { staff.as_slice() } else { users.as_slice() };
                let is_closed = classes
                    .iter()
                    .flat_map(|traits| trial.class_paths(policy, *traits, account.has_factor))
                    .all(|other| other.through != path.through);
                *slot = is_closed.then_some(remedy);
            }
        }
        found
    }

    fn limit_assets(&mut self, assets: Vec<AttackAsset>) {
        self.assets = Some(assets);
        self.cache.clear();
    }
}

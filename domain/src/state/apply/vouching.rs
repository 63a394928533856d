//! Limits the codes that vouchers give, and bars a voucher after an objection.

use super::ApplyContext;
use crate::authentication::passcode::HelpdeskPasscode;
use crate::authentication::revocation::PasswordDate;
use crate::state::RealmState;
use crate::state::audit::Actor;
use crate::state::outcome::Rejection;
use crate::state::vouching::{VoucherBar, VoucherRecord};
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;

impl RealmState {
    #[must_use]
    pub fn voucher_bar(&self, voucher: KeyedHash, now: Timestamp) -> Option<VoucherBar> {
        if self.is_voucher_disputed(voucher) {
            return Some(VoucherBar::Disputed);
        }
        if self.is_barred_from_approving(voucher, now) {
            return Some(VoucherBar::Helped);
        }
        let (_, oldest) = self.vouchers.get(&voucher)?.codes.iter().nth_back(VoucherRecord::MAX_CODES - 1)?;
        Some(oldest.plus(VoucherRecord::LIMIT_PERIOD)).filter(|end| now < *end).map(VoucherBar::Limit)
    }

    pub(super) fn is_voucher_disputed(&self, voucher: KeyedHash) -> bool {
        let mut objectors = self.vouchers.get(&voucher).into_iter().flat_map(|record| &record.objectors);
        // An objection also ends with the removal of a deleted account.
        objectors.any(|user| self.objections.contains_key(user))
    }

    /// Whether the user, whose password has this date, has neither an open objection nor an unused code or link.
    #[must_use]
    pub fn may_be_vouched_for(&self, user: KeyedHash, password: PasswordDate, now: Timestamp) -> bool {
        !self.has_open_objection(user, now)
            && !self.passcode(user, now).is_some_and(|passcode| passcode.is_valid_for(password))
    }
}

impl ApplyContext<'_> {
    pub(super) fn check_vouching(
        &self,
        voucher: KeyedHash,
        code: &HelpdeskPasscode,
    ) -> Result<(), Rejection> {
        let is_allowed = self.actor == Actor::User(voucher)
            && voucher != code.subject
            && !code.is_approved
            && self.state.voucher_bar(voucher, self.at).is_none()
            && self.state.may_be_vouched_for(code.subject, code.password, self.at);
        if is_allowed { Ok(()) } else { Err(Rejection::ApproverBarred) }
    }

    pub(super) fn record_vouching(&mut self, voucher: KeyedHash, user: KeyedHash) {
        let now = self.at;
        let record = self.state.edit().vouchers().get_or_default(voucher);
        record.codes.retain(|(_, at)| now < at.plus(VoucherRecord::RETENTION));
        record.codes.push((user, now));
    }

    /// Any later notice may be the work of the code, so an objection bars all who have recently vouched for its user.
    pub(super) fn bar_vouchers(&mut self, user: KeyedHash) {
        let now = self.at;
        let is_recent = |(vouched, at): &(KeyedHash, Timestamp)| {
            *vouched == user && now < at.plus(VoucherRecord::RETENTION)
        };
        for (voucher, record) in &self.state.vouchers.clone() {
            if record.codes.iter().any(is_recent) {
                self.state.edit().vouchers().get_or_default(*voucher).objectors.insert(user);
            }
        }
    }

    pub(super) fn release_vouchers(&mut self, user: KeyedHash) {
        for (voucher, record) in &self.state.vouchers.clone() {
            if record.objectors.contains(&user) {
                self.state.edit().vouchers().get_or_default(*voucher).objectors.remove(&user);
            }
        }
    }
}

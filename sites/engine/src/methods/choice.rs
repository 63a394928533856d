//! What a choice of methods demands of one user. Runs enforce these rules, and verdicts and counts predict with them.

use passquorum_domain::config::factors::{FactorSettings, MessageChannel};
use passquorum_domain::policy::workflow::{
    AuthenticationMethod, AuthenticationMethods, CodeAddress, Factor, MethodStrength,
};

pub(crate) struct ChoiceRules<'a> {
    pub(crate) choice: &'a AuthenticationMethods,
    pub(crate) settings: &'a FactorSettings,
    pub(crate) is_privileged: bool,
    pub(crate) ever_had_factor: bool,
    /// Whether the user's recorded contact is a number, which may reach the same telephone as a provider.
    pub(crate) is_contact_a_number: bool,
}

pub(crate) fn is_contact(method: &AuthenticationMethod) -> bool {
    matches!(method, AuthenticationMethod::MailCode(code) if code.to == CodeAddress::RecordedContact)
}

impl ChoiceRules<'_> {
    pub(crate) fn accepts(&self, method: &AuthenticationMethod) -> bool {
        match method {
            AuthenticationMethod::Questions(_) => !(self.choice.questions_fade && self.ever_had_factor),
            _ => !(self.is_privileged && self.choice.is_supplement(method)),
        }
    }

    /// How many more methods the user needs after these accepted ones.
    pub(crate) fn missing_count<'m>(&self, passed: impl Iterator<Item = &'m AuthenticationMethod>) -> usize {
        let privileged = self.choice.privileged.as_ref().filter(|_| self.is_privileged);
        let questions_suffice = self.choice.questions_suffice && privileged.is_none();
        let mut strengths = Vec::new();
        let (mut has_used_phone, mut has_supplement, mut has_number) = (false, false, false);
        for method in passed {
            if questions_suffice && matches!(method, AuthenticationMethod::Questions(_)) {
                return 0;
            }
            if self.choice.is_supplement(method) {
                let is_number = self.is_contact_a_number && is_contact(method);
                has_number |= is_number;
                has_supplement |= !is_number;
                continue;
            }
            // Text messages and calls count once, since they reach the same telephone.
            let uses_phone = self.uses_phone(method);
            if !(uses_phone && has_used_phone) {
                strengths.push(method.strength());
            }
            has_used_phone |= uses_phone;
        }
        if (has_supplement || (has_number && !has_used_phone))
            && self.choice.before_private_address.is_some_and(|own| own.missing_count(&strengths) == 0)
        {
            strengths.push(MethodStrength::Basic);
        }
        let needs = self.choice.needs;
        privileged.map_or(needs, |privileged| needs.combine(privileged.needs)).missing_count(&strengths)
    }

    fn uses_phone(&self, method: &AuthenticationMethod) -> bool {
        let Some(Factor::Provider(name)) = method.factor() else { return false };
        self.settings.provider(name).is_none_or(|provider| provider.channel != MessageChannel::Push)
    }
}

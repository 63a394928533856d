//! Carries out an operator's requests for the replacement of the CA. A request whose step is already taken does nothing.

use super::{KeyRotation, RotationStepError};
use crate::keys::ca::{
    CaError, CertificateAuthority, NewCa, generate_key, pin_of_pem, signing_request, verify,
};
use crate::keys::certifier::{CertificateSubject, ca_key_context};
use passquorum_domain::ports::{CaRequest, CompanyCa, Consistency, KeyAdminError, Vault as _};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ca_rotation::{CaChange, CaProgress, SealedCa};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::{Realm, RealmState};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_raft::PeerIdentity;

const ALREADY_SWITCHED: &str =
    "a new CA already signs; finish that replacement first: passquorum key rotate-ca --continue";
const OTHER_REPLACEMENT: &str =
    "a replacement with other options is under way; end it first: passquorum key rotate-ca --cancel";

impl KeyRotation {
    pub async fn rotate_ca(&self, request: CaRequest, actor: Actor) -> Result<(), KeyAdminError> {
        let state = self.consensus.read(Consistency::Linearizable).await.map_err(RotationStepError::from)?;
        let status = state.ca_status();
        let change = match (request, status.phase) {
            (CaRequest::Begin { ca, is_stolen }, _) => {
                self.first_ca_change(&state, ca.as_ref(), is_stolen)?
            }
            (_, CaProgress::Idle) | (CaRequest::Continue, CaProgress::Renewal) => None,
            (CaRequest::Continue, CaProgress::Operator) => {
                Some(CaChange::Switch { version: state.ca_trust().version })
            }
            (CaRequest::Continue, _) => {
                let (what, remedy) = status.explain().unwrap_or_default();
                return Err(KeyAdminError::WrongCaPhase(format!("{what} {remedy}")));
            }
            (CaRequest::Cancel, CaProgress::Renewal) => {
                return Err(KeyAdminError::WrongCaPhase(ALREADY_SWITCHED.to_owned()));
            }
            (CaRequest::Cancel, _) => Some(CaChange::Cancel),
        };
        let Some(change) = change else { return Ok(()) };
        Ok(self.commit(actor, Action::RotateCa(change)).await?)
    }

    fn first_ca_change(
        &self,
        state: &RealmState,
        company: Option<&CompanyCa>,
        is_stolen: bool,
    ) -> Result<Option<CaChange>, KeyAdminError> {
        let realm = state.realm().ok_or(Rejection::NoRealm)?;
        let now = self.clock.now();
        let unsuitable = |error: CaError| KeyAdminError::UnsuitableCa(error.to_string());
        let ca = match company {
            Some(company) => NewCa::import(&company.certificate, &company.key, now),
            None => NewCa::create(realm.id, now),
        };
        let ca = ca.map_err(unsuitable)?;
        let status = state.ca_status();
        let newest = state.next_ca().map_or(&realm.authority, |next| &next.certificate);
        let is_newest = ca.certificate == *newest;
        let is_repeated = (company.is_none() || is_newest) && (status.stolen || !is_stolen);
        match status.phase {
            CaProgress::Idle if is_newest && !is_stolen => return Ok(None),
            CaProgress::Idle | CaProgress::DataKey => {}
            _ if is_repeated => return Ok(None),
            CaProgress::Renewal => return Err(KeyAdminError::WrongCaPhase(ALREADY_SWITCHED.to_owned())),
            _ => return Err(KeyAdminError::WrongCaPhase(OTHER_REPLACEMENT.to_owned())),
        }
        check_next_ca(&ca, state, realm, now).map_err(unsuitable)?;
        if is_stolen && !status.stolen {
            if state.keys().is_some_and(|keys| !keys.has_room()) {
                return Err(KeyAdminError::TooManyKeys);
            }
            return Ok(Some(CaChange::ReportTheft));
        }
        let key = self.keyring.seal(KeyPurpose::AuthorityKey, &ca_key_context(realm.id), &ca.key)?;
        let ca = SealedCa { certificate: ca.certificate, key };
        Ok((!status.stolen || state.accepts_next_ca(&ca)).then_some(CaChange::Begin(ca)))
    }
}

/// Tries the CA for every node, since there is no way back once it signs. A company's CA may forbid some names.
fn check_next_ca(ca: &NewCa, state: &RealmState, realm: &Realm, now: Timestamp) -> Result<(), CaError> {
    ca.check_usage()?;
    let pin = pin_of_pem(&ca.certificate)?;
    let mut known = state.former_cas().iter().map(|former| &former.certificate).chain([&realm.authority]);
    if known.any(|certificate| pin_of_pem(certificate).is_ok_and(|known| known == pin)) {
        return Err(CaError::Unsuitable(
            "the realm has used its key before; request a CA certificate with a new key pair".to_owned(),
        ));
    }
    let signer = CertificateAuthority::open(&ca.certificate, &ca.key)?;
    let csr = signing_request(&generate_key()?)?;
    let validity = signer.validity(now, Span::hours(1));
    for node in state.instances().filter(|node| node.is_active()) {
        let identity = PeerIdentity { realm: realm.id, epoch: realm.epoch, node: node.id, role: node.role };
        let hosts = CertificateSubject::from(node).hosts();
        verify(&signer.sign(&csr, &identity, &hosts, [1; 16], validity)?, &ca.certificate, now)?;
    }
    Ok(())
}

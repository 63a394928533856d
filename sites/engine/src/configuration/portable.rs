//! Fits the configuration of another realm to this one. Its file lacks the secrets of mail servers, webhooks, strong methods and
//! connected systems.

use super::service_secrets;
use crate::ports::Ports;
use passquorum_domain::config::GeneralSettings;
use passquorum_domain::email::SmtpServer;
use passquorum_domain::ports::VaultError;

/// Fills in the secrets that this realm has. Returns a warning for each that must be entered again.
pub fn adopt_secrets(
    ports: &Ports,
    imported: &mut GeneralSettings,
    current: &GeneralSettings,
) -> Result<Vec<String>, VaultError> {
    let mut warnings = Vec::new();
    let stored = current.email.as_ref().map(|email| email.servers.as_slice()).unwrap_or_default();
    for server in imported.email.iter_mut().flat_map(|email| &mut email.servers) {
        let Some(mut login) = server.login.take() else { continue };
        match SmtpServer::stored_password(stored, &server.host, &login.user, login.oauth.as_ref()).cloned() {
            Some(password) => {
                login.password = password;
                server.login = Some(login);
            }
            None => warnings.push(format!(
                "For the mail server {}, enter the account {} and its password again: passquorum mail set.",
                server.address(),
                login.user
            )),
        }
    }
    imported.webhooks.retain_mut(|webhook| {
        let is_known = webhook.adopt_secrets(&current.webhooks);
        if !is_known {
            warnings
                .push(format!("The webhook {} is left out. Add it again on the Admin site.", webhook.name));
        }
        is_known
    });
    for (_, owner) in service_secrets::owners(&mut imported.factors) {
        if owner.secret().is_some() && owner.stored_secret(&current.factors).is_none() {
            let name = owner.name();
            warnings.push(format!(
                "{name} does not work until you enter its secret: passquorum factor set-secret {name}"
            ));
        }
    }
    for system in &imported.passwords.connected_systems {
        if system.scim().is_some_and(|scim| scim.stored_token(&current.passwords.connected_systems).is_none())
        {
            warnings.push(format!(
                "The connected system {} needs its token: passquorum password connected-system set --token-file.",
                system.name
            ));
        }
    }
    service_secrets::adopt_secrets(ports, &mut imported.factors, &current.factors)?;
    service_secrets::adopt_tokens(ports, &mut imported.passwords.connected_systems, Some(current))?;
    // A database holds the history of one realm, so this realm keeps its own.
    imported.history.database.clone_from(&current.history.database);
    Ok(warnings)
}

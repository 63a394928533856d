//! Keys and certificates: the first keys of a realm, its key ring, key rotation and CA; the node's own keys
//! and the renewal of its certificates; tokens; and files that are sealed for a recipient.

pub(crate) mod backup_key;
pub mod bootstrap;
pub mod ca;
pub mod certifier;
pub mod key_admin;
pub mod keyring;
pub mod node_keys;
mod pkcs12;
pub mod renewal;
pub mod rotation;
pub mod sealed_file;
pub mod site_tls;
pub mod token;

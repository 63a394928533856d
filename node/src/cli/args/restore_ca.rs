//! The options with which `backup restore` replaces the realm's CA.

use clap::{ArgGroup, Args};
use std::path::PathBuf;

/// Without an option, the realm keeps the CA of the backup.
#[derive(Debug, Clone, Args)]
#[command(group(ArgGroup::new("next_ca").args(["new_ca", "authority_cert"])))]
pub struct RestoreCaArgs {
    /// Replace the backup's CA with one that the realm creates.
    #[arg(long)]
    pub new_ca: bool,
    /// As --new-ca, with the certificate (PEM) of your own CA, such as an intermediate CA of your company.
    #[arg(long, value_name = "FILE", requires = "authority_key")]
    pub authority_cert: Option<PathBuf>,
    /// Its private key: EC P-256, PKCS#8 PEM, mode 0600. The realm stores it encrypted; remove the file afterwards.
    #[arg(long, value_name = "FILE", requires = "authority_cert", conflicts_with = "new_ca")]
    pub authority_key: Option<PathBuf>,
    /// The backup's CA was stolen: replace the data key at once, turn scheduled backups off, void all recovery codes, refuse the
    /// workflow files that the CA signed, and sign the password rules with the new CA, so that agents need new settings.
    #[arg(long, requires = "next_ca")]
    pub stolen: bool,
}

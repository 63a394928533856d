//! The agent on Samba. It reads the directory through the privileged socket, which only root can open and which needs
//! no credentials.

use crate::agent::AgentHost;
use crate::config::AgentConfig;
use crate::directory::{
    AgentDirectory, AgentDirectoryError, AgentEntry, AgentSearch, AgentSearchScope, LDAP_TIMEOUT,
    NOT_FOUND_CODES, PAGE_SIZE,
};
use crate::error::AgentError;
use ldap3::adapters::{Adapter, EntriesOnly, PagedResults};
use ldap3::{LdapConn, LdapError, Mod, Scope, SearchEntry};
use std::collections::HashSet;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant};
use tokio::signal::unix::{SignalKind, signal};

const DEFAULT_SOCKET_PATH: &str = "/var/lib/samba/private/ldap_priv/ldapi";
const SMB_CONF_POLL_INTERVAL: Duration = Duration::from_secs(20);

pub(crate) const ACTIVATION_HINT: &str =
    "add `check password script = /usr/bin/passquorum-check` to smb.conf";

pub(crate) fn default_config_path() -> PathBuf {
    "/etc/passquorum-controller/agent.toml".into()
}

/// Calls `run` with a channel that receives SIGTERM and SIGINT.
pub(crate) fn serve(config: &Path, run: fn(&Path, &Receiver<()>) -> io::Result<()>) -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    let (stop, stopped) = mpsc::channel();
    for kind in [SignalKind::terminate(), SignalKind::interrupt()] {
        let mut signals = runtime.block_on(async { signal(kind) })?;
        let stop = stop.clone();
        runtime.spawn(async move { signals.recv().await.map(|()| stop.send(())) });
    }
    std::thread::spawn(move || runtime.block_on(std::future::pending::<()>()));
    run(config, &stopped)
}

pub(crate) struct SambaLdap {
    socket: String,
    connection: Option<LdapConn>,
}

impl SambaLdap {
    pub(crate) fn new(config: &AgentConfig) -> Self {
        Self { socket: config.socket.clone().unwrap_or_else(|| DEFAULT_SOCKET_PATH.into()), connection: None }
    }

    fn with_connection(
        &mut self,
        work: impl FnOnce(&mut LdapConn) -> Result<(), LdapError>,
    ) -> Result<(), AgentDirectoryError> {
        let connect = || {
            let escaped: String = self.socket.bytes().map(|byte| format!("%{byte:02x}")).collect();
            LdapConn::new(&format!("ldapi://{escaped}"))
        };
        let result = self.connection.take().map_or_else(connect, Ok).and_then(|mut connection| {
            work(&mut connection)?;
            Ok(connection)
        });
        self.connection =
            Some(result.map_err(|error| AgentDirectoryError(format!("{}: {error}", self.socket)))?);
        Ok(())
    }
}

impl AgentDirectory for SambaLdap {
    fn search(
        &mut self,
        search: AgentSearch<'_>,
        on_entry: &mut dyn FnMut(AgentEntry),
    ) -> Result<(), AgentDirectoryError> {
        let AgentSearch { base, depth, kind, attributes } = search;
        self.with_connection(|connection| {
            let mut adapters: Vec<Box<dyn Adapter<'_, _, _>>> = vec![Box::new(EntriesOnly::new())];
            let scope = match depth {
                AgentSearchScope::Object => Scope::Base,
                AgentSearchScope::Subtree => {
                    adapters.push(Box::new(PagedResults::new(PAGE_SIZE.into())));
                    Scope::Subtree
                }
            };
            let mut entries = connection.with_timeout(LDAP_TIMEOUT).streaming_search_with(
                adapters,
                base,
                scope,
                kind.filter(),
                attributes,
            )?;
            while let Some(entry) = entries.next()? {
                let SearchEntry { dn, attrs, bin_attrs } = SearchEntry::construct(entry);
                let texts =
                    attrs.into_iter().map(|(name, texts)| (name, texts.into_iter().map(Vec::from).collect()));
                on_entry(AgentEntry::new(dn, texts.chain(bin_attrs)));
            }
            let result = entries.result();
            if NOT_FOUND_CODES.contains(&result.rc) { Ok(()) } else { result.success().map(drop) }
        })
    }

    fn write(&mut self, dn: &str, attribute: &str, value: &str) -> Result<(), AgentDirectoryError> {
        self.with_connection(|connection| {
            let change = Mod::Replace(attribute, HashSet::from([value]));
            let mut result = connection.with_timeout(LDAP_TIMEOUT).modify(dn, vec![change])?;
            if NOT_FOUND_CODES.contains(&result.rc) {
                let attributes =
                    vec![("objectClass", ["serviceConnectionPoint"].into()), (attribute, [value].into())];
                result = connection.with_timeout(LDAP_TIMEOUT).add(dn, attributes)?;
            }
            result.success().map(drop)
        })
    }
}

pub(crate) struct SambaHost {
    /// False if `testparm` may read the settings of another Samba than ours.
    can_find_smb_conf: bool,
    /// The value of `check password script`, and when it was read.
    script: Option<(Option<String>, Instant)>,
}

impl SambaHost {
    pub(crate) fn new(config: &AgentConfig) -> Self {
        let is_default = config.socket.as_ref().is_none_or(|socket| socket == DEFAULT_SOCKET_PATH);
        Self { can_find_smb_conf: is_default || std::env::var_os("SMB_CONF_PATH").is_some(), script: None }
    }
}

impl AgentHost for SambaHost {
    fn filter_is_active(&mut self) -> Result<Option<bool>, AgentError> {
        if self.can_find_smb_conf
            && self.script.as_ref().is_none_or(|(_, at)| at.elapsed() > SMB_CONF_POLL_INTERVAL)
        {
            self.script = Some((read_script_setting(), Instant::now()));
        }
        let Some((Some(script), _)) = &self.script else { return Ok(None) };
        match script.split([' ', '"', '\'']).find(|word| word.ends_with("passquorum-check")) {
            Some(path) if path.starts_with('/') && !Path::new(path).exists() => {
                Err(AgentError::CheckMissing(path.into()))
            }
            program => Ok(Some(program.is_some())),
        }
    }
}

fn read_script_setting() -> Option<String> {
    let output = Command::new("testparm")
        .args(["--suppress-prompt", "--skip-logic-checks", "--parameter-name=check password script"])
        .args(std::env::var_os("SMB_CONF_PATH"))
        .output()
        .ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

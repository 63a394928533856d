//! The rules of the replicated state, as properties over sequences of commands.

#[cfg(test)]
mod audit_window;
#[cfg(test)]
mod clocks;
#[cfg(test)]
mod commands;
#[cfg(test)]
mod credentials;
#[cfg(test)]
mod daily_tasks;
#[cfg(test)]
mod helpdesk;
#[cfg(test)]
mod history;
#[cfg(test)]
mod keys;
#[cfg(test)]
mod level;
#[cfg(test)]
mod names;
#[cfg(test)]
mod ninth_level;
#[cfg(test)]
mod objections;
#[cfg(test)]
mod outbox;
#[cfg(test)]
mod projection;
#[cfg(test)]
mod promised_emails;
#[cfg(test)]
mod properties;
#[cfg(test)]
mod recovered_codes;
#[cfg(test)]
mod restore;
mod revocation;
#[cfg(test)]
mod safeguard_formats;
#[cfg(test)]
mod standing;
#[cfg(test)]
mod tenth_level;
#[cfg(test)]
mod tokens;
#[cfg(test)]
mod touched_cells;
#[cfg(test)]
mod webhooks;

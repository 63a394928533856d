//! Reads and writes `[commands]` of `node.toml`: the programs that custom activities may run on this host, each with
//! a name and its arguments.

use super::{ConfigReader, parse_absolute_path};
use crate::config::AllowedCommand;
use passquorum_domain::policy::workflow::Identifier;
use std::collections::BTreeMap;
use toml::Value;

const KEY_PREFIX: &str = "commands.";

impl ConfigReader {
    pub(super) fn read_commands(&mut self) -> BTreeMap<Identifier, AllowedCommand> {
        let keys: Vec<_> = self.values.keys().filter(|key| key.starts_with(KEY_PREFIX)).cloned().collect();
        let mut commands = BTreeMap::new();
        for key in keys {
            let name = key.trim_start_matches(KEY_PREFIX).parse::<Identifier>();
            if let Err(problem) = &name {
                self.add_problem(&key, problem.to_string());
            }
            let argv = self.read_list(&key, |word| Ok(word.to_owned()));
            let command = match argv.split_first() {
                Some((program, arguments)) => parse_absolute_path(program)
                    .map(|program| AllowedCommand { program, arguments: arguments.to_vec() })
                    .map_err(|problem| format!("{problem} for the program")),
                None => Err("name the program by its absolute path, then its arguments".to_owned()),
            };
            match (name, command) {
                (Ok(name), Ok(command)) => drop(commands.insert(name, command)),
                (_, Err(problem)) => self.add_problem(&key, problem),
                (Err(_), Ok(_)) => {}
            }
        }
        commands
    }
}

pub(super) fn render(
    commands: &BTreeMap<Identifier, AllowedCommand>,
    write_line: &mut impl FnMut(&str, String),
) {
    if commands.is_empty() {
        return;
    }
    write_line("commands", String::new());
    for (name, AllowedCommand { program, arguments }) in commands {
        let program = program.to_string_lossy();
        let argv = std::iter::once(&*program).chain(arguments.iter().map(String::as_str));
        let argv: Vec<_> = argv.map(|word| Value::String(word.to_owned()).to_string()).collect();
        write_line(name.as_str(), format!("[{}]", argv.join(", ")));
    }
}

#[cfg(test)]
pub(super) fn sample() -> BTreeMap<Identifier, AllowedCommand> {
    let arguments = vec!["-File".to_owned(), "/etc/a \"quoted\" one.ps1".to_owned()];
    BTreeMap::from([
        ("badge".parse().unwrap(), AllowedCommand { program: "/usr/bin/pwsh".into(), arguments }),
        ("tell".parse().unwrap(), AllowedCommand { program: "/bin/tell".into(), arguments: Vec::new() }),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_has_a_name_and_a_whole_path() {
        let problems = |text: &str| {
            let mut reader = ConfigReader::new(format!("[commands]\n{text}").parse().unwrap());
            let commands = reader.read_commands();
            (commands.len(), reader.finish().len())
        };
        assert_eq!(problems("badge = ['/bin/badge', 'one']"), (1, 0));
        for wrong in [
            "badge = ['badge']",
            "badge = []",
            "badge = '/bin/badge'",
            "Badge = ['/bin/badge']",
            "a-b = ['/b']",
        ] {
            let (commands, problems) = problems(wrong);
            assert!(commands == 0 && problems > 0, "{wrong}");
        }
    }
}

//! What `--help` adds to the commands' own descriptions: groups by role, and examples.

#[cfg(test)]
mod reference;

use std::fmt::Write;

use clap::{Command, CommandFactory};

use crate::Arguments;

/// Each heading with its commands, in the order in which a user first needs them.
const GROUPS: [(&str, &[&str]); 9] = [
    ("Getting started", &["demo", "simulate", "init"]),
    ("Engineers: load records", &["mapping", "ingest", "days", "quarantine", "vault", "sites"]),
    (
        "Engineers: publish and serve",
        &["release", "run", "serve", "mirror", "partner", "user", "token"],
    ),
    (
        "Engineers: look after the instance",
        &["status", "config", "doctor", "backup", "restore", "upgrade", "keys", "purge"],
    ),
    ("Engineers: use several machines", &["cluster", "scheduler", "worker"]),
    ("Analysts", &["estimate", "query", "event", "zones", "counts"]),
    (
        "Data protection officers",
        &[
            "policy",
            "agreement",
            "officer",
            "sensitive",
            "subject",
            "exclusions",
            "check",
            "text",
            "lab",
            "freeze",
            "thaw",
        ],
    ),
    ("Auditors", &["ledger", "trail", "register", "witness"]),
    ("Documentation", &["man", "completion"]),
];

/// One command a line. `quorate release run …` is shown in the help of `release` and of `release run`.
const EXAMPLES: &str = include_str!("help/examples.txt");

/// The command line, with examples at the end of each command's help.
pub fn with_examples() -> Command {
    Arguments::command().mut_subcommands(|command| add_examples(command, "quorate"))
}

fn add_examples(command: Command, parent: &str) -> Command {
    let path = format!("{parent} {}", command.get_name());
    let is_own = |line: &&str| {
        line.strip_prefix(&path).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    };
    let examples: Vec<&str> = EXAMPLES.lines().filter(is_own).collect();
    if examples.is_empty() {
        return command;
    }
    let before = command.get_after_help().map_or_default(|text| format!("{text}\n\n"));
    command
        .after_help(format!("{before}Examples:\n  {}", examples.join("\n  ")))
        .mut_subcommands(|inner| add_examples(inner, &path))
}

/// Lists the commands by role. clap has one heading for all commands, so the list is part of the template.
pub fn with_groups(program: Command) -> Command {
    let (header, literal) = (program.get_styles().get_header(), program.get_styles().get_literal());
    let mut template = "{about}\n\n{usage-heading} {usage}\n".to_owned();
    for (heading, commands) in groups(&program) {
        let _ = writeln!(template, "\n{header}{heading}:{header:#}");
        for command in commands {
            let (name, about) = (command.get_name(), command.get_about().unwrap_or_default());
            let _ = writeln!(template, "  {literal}{name:<11}{literal:#} {about}");
        }
    }
    let _ = writeln!(
        template,
        "\n{header}Options:{header:#}\n{{options}}\n\n\
         Start with `quorate demo`. `quorate help COMMAND` shows a command's options and examples."
    );
    program.help_template(template)
}

/// The groups of this build, which may lack the cluster.
fn groups(program: &Command) -> impl Iterator<Item = (&'static str, Vec<&Command>)> {
    GROUPS.into_iter().filter_map(|(heading, names)| {
        let commands: Vec<_> = names.iter().filter_map(|it| program.find_subcommand(it)).collect();
        (!commands.is_empty()).then_some((heading, commands))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_help_lists_every_command_once() {
        let help = with_groups(with_examples()).render_help().to_string();
        for command in Arguments::command().get_subcommands() {
            let start = format!("\n  {} ", command.get_name());
            assert_eq!(
                help.matches(&start).count(),
                usize::from(!command.is_hide_set()),
                "{start}"
            );
        }
        assert!(help.lines().all(|line| line.chars().count() <= 100), "{help}");
    }

    #[test]
    fn every_example_is_accepted_and_shown_in_one_line() {
        for example in EXAMPLES.lines() {
            let without_input = example.split(" < ").next().unwrap();
            let mut words = Vec::new();
            for (part, is_quoted) in without_input.split('"').zip([false, true].into_iter().cycle())
            {
                if is_quoted {
                    words.push(part);
                } else {
                    words.extend(part.split_whitespace());
                }
            }
            let mut program = with_examples();
            program.try_get_matches_from_mut(&words).unwrap();
            let mut command = program.find_subcommand(words[1]).unwrap().clone().term_width(100);
            assert!(command.render_help().to_string().contains(example), "{example}");
        }
    }
}

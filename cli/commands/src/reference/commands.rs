//! The command reference, generated from the clap definitions.

use clap::{Arg, Command, CommandFactory};

use super::markdown::cell;
use crate::arguments::Arguments;

const INTRODUCTION: &str = "\
# Command line

<!-- Generated from the clap definitions in cli/commands/src by ./prost generate. Do not edit. -->

In the repository, run each command as `./prost COMMAND`. Every command accepts `--help`. Data goes to stdout and
progress to stderr. The exit code is 0 for success, 1 for failure and 2 for wrong usage.

The `./prost` script adds the development commands `test`, `generate`, `chaos`, `proof` and `package`; see their `--help` and
`CONTRIBUTING.md`. Settings are [environment variables](configuration.md).
";

/// Arguments that the top of the page describes once for all commands.
const EVERYWHERE: [&str; 2] = ["data_dir", "help"];

/// Returns the page.
pub fn page() -> String {
    let mut root = Arguments::command();
    root.build();
    let global = arguments(root.get_arguments().filter(|argument| argument.is_global_set()));
    let mut page = format!("{INTRODUCTION}\nAll commands take this option:\n{global}{}", overview(&root));
    page.extend(visible(&root).map(|command| section(command, "##")));
    page
}

fn visible(command: &Command) -> impl Iterator<Item = &Command> {
    command.get_subcommands().filter(|command| !command.is_hide_set() && command.get_name() != "help")
}

fn full_name(command: &Command) -> &str {
    command.get_bin_name().expect("set by Command::build")
}

fn about(command: &Command) -> String {
    command.get_about().expect("every command has a doc comment").to_string()
}

/// Lists the subcommands, with links to their sections.
fn overview(root: &Command) -> String {
    let row = |command: &Command| {
        let anchor = full_name(command).replace(' ', "-");
        format!("| [`{}`](#{anchor}) | {} |\n", command.get_name(), cell(&about(command)))
    };
    format!("\n| Command | Purpose |\n|---|---|\n{}", visible(root).map(row).collect::<String>())
}

fn section(command: &Command, level: &str) -> String {
    let usage = command.clone().render_usage().to_string().replace("Usage: ", "").replace("\n       ", "\n");
    let own = command.get_arguments().filter(|argument| !EVERYWHERE.contains(&argument.get_id().as_str()));
    let (name, about) = (full_name(command), cell(&about(command)));
    let mut text = format!("\n{level} {name}\n\n{about}.\n\n```text\n{usage}\n```\n{}", arguments(own));
    text.extend(visible(command).map(|command| section(command, &format!("{level}#"))));
    text
}

/// Returns a table of the arguments, or nothing if there are none.
fn arguments<'a>(all: impl Iterator<Item = &'a Arg>) -> String {
    let row = |argument: &Arg| format!("| `{argument}` | {} |\n", cell(&meaning(argument)));
    let rows: String = all.filter(|argument| !argument.is_hide_set()).map(row).collect();
    if rows.is_empty() { rows } else { format!("\n| Argument | Meaning |\n|---|---|\n{rows}") }
}

fn meaning(argument: &Arg) -> String {
    let mut text = argument.get_help().map(ToString::to_string).unwrap_or_default();
    if !argument.get_action().takes_values() {
        return text;
    }
    let values = argument.get_possible_values();
    let values: Vec<String> =
        values.iter().filter(|value| !value.is_hide_set()).map(|value| format!("`{}`", value.get_name())).collect();
    if !values.is_empty() {
        text += &format!(" [values: {}]", values.join(", "));
    }
    if let [default] = argument.get_default_values() {
        text += &format!(" [default: {}]", default.to_string_lossy());
    }
    text
}

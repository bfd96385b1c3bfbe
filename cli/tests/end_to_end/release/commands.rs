//! Command-line compatibility: every call of a release still parses, so a new name needs an alias for the old one.
//!
//! Each call ends with `--help`. The parser checks the words before it, and the command does not run.

use std::cell::RefCell;
use std::collections::HashMap;
use std::process::Command;

use clap::{Arg, ArgAction};

use super::snapshot::Snapshot;

/// Parses a call followed by `--help`. Returns the help, or the usage error.
type Parser<'a> = &'a dyn Fn(&[&str]) -> Result<String, String>;

/// The parts of a usage line, such as `prost dlq discard [OPTIONS] --reason <TEXT> [ID]...`.
#[derive(Default)]
struct Usage<'a> {
    command: Vec<&'a str>,
    required_flags: Vec<&'a str>,
    /// Includes a required subcommand.
    required_arguments: usize,
    /// Whether the command takes further arguments after `--`.
    has_trailing_arguments: bool,
}

impl Usage<'_> {
    fn parse(line: &str) -> Usage<'_> {
        let mut usage = Usage::default();
        let mut words = line.split_whitespace().skip(1).peekable();
        while let Some(word) = words.next() {
            if word == "[--" {
                usage.has_trailing_arguments = true;
                break;
            } else if word.starts_with('-') {
                usage.required_flags.push(word);
                words.next_if(|value| value.starts_with('<'));
            } else if word.starts_with('<') {
                usage.required_arguments += 1;
            } else if !word.starts_with('[') {
                usage.command.push(word);
            }
        }
        usage
    }
}

/// Returns the breaking changes. `released` has a paragraph per command: its usage line, then one line per call.
fn breaks(released: &str, parse: Parser<'_>) -> Vec<String> {
    released.split("\n\n").flat_map(|paragraph| command_breaks(paragraph, parse)).collect()
}

fn command_breaks(paragraph: &str, parse: Parser<'_>) -> Vec<String> {
    let mut lines = paragraph.lines();
    let old = Usage::parse(lines.next().expect("a usage line"));
    let name = [&["prost"], &old.command[..]].concat().join(" ");
    let call = |arguments: &str| parse(&[old.command.clone(), arguments.split_whitespace().collect()].concat());
    let Ok(help) = call("") else { return vec![format!("{name} was removed")] };
    let rejected = lines.filter(|arguments| call(arguments).is_err());
    let mut breaks: Vec<String> =
        rejected.map(|arguments| format!("{name} {} is rejected", arguments.trim())).collect();

    let new = Usage::parse(help.lines().find_map(|line| line.strip_prefix("Usage: ")).expect("a usage line"));
    if new.required_arguments > old.required_arguments {
        breaks.push(format!("{name} requires a new argument"));
    }
    if old.has_trailing_arguments && !new.has_trailing_arguments {
        breaks.push(format!("{name} no longer takes arguments after --"));
    }
    for flag in new.required_flags.iter().filter(|flag| !old.required_flags.contains(flag)) {
        // Called without its value, an alias fails with an error that has the flag's current name.
        let is_alias = |old: &&str| call(old).is_err_and(|error| error.contains(&format!("'{flag} <")));
        if !old.required_flags.iter().any(is_alias) {
            breaks.push(format!("{name} {flag} is newly required"));
        }
    }
    breaks
}

#[test]
fn the_released_commands_flags_and_values_are_still_accepted() {
    let run = |words: &[&str]| {
        let mut prost = Command::new(env!("CARGO_BIN_EXE_prost"));
        let output = prost.args(words).arg("--help").env_clear().output().expect("run prost");
        let [help, error] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
        if output.status.success() { Ok(help) } else { Err(error) }
    };
    // The releases share most calls.
    let results = RefCell::new(HashMap::new());
    let parse = |words: &[&str]| results.borrow_mut().entry(words.join(" ")).or_insert_with(|| run(words)).clone();
    for snapshot in Snapshot::all() {
        snapshot.assert_compatible(&breaks(&snapshot.text("commands.txt"), &parse));
    }
}

/// Returns the breaking changes from an example command to `current`.
fn example_breaks(current: clap::Command) -> Vec<String> {
    let prost = clap::Command::new("prost").subcommand(current);
    breaks("prost discard [OPTIONS] --reason <TEXT>\n  --all\n  --reason=spam\n", &|words| {
        let stop = prost.clone().try_get_matches_from([&["prost"], words, &["--help"]].concat()).expect_err("help");
        if stop.use_stderr() { Err(stop.to_string()) } else { Ok(stop.to_string()) }
    })
}

#[test]
fn breaking_changes_are_reported_and_aliases_are_not() {
    let all = Arg::new("all").long("all").action(ArgAction::SetTrue);
    let reason = Arg::new("reason").long("reason").required(true);
    let discard = clap::Command::new("discard").args([all, reason.clone()]);
    for (current, expected) in [
        (clap::Command::new("discard").arg(reason), "prost discard --all is rejected"),
        (discard.clone().name("drop"), "prost discard was removed"),
        (
            discard.clone().mut_arg("reason", |arg| arg.value_parser(["test"])),
            "prost discard --reason=spam is rejected",
        ),
        (discard.clone().arg(Arg::new("by").long("by").required(true)), "prost discard --by is newly required"),
        (discard.clone().arg(Arg::new("id").required(true)), "prost discard requires a new argument"),
    ] {
        assert_eq!(example_breaks(current), [expected]);
    }
    let renamed = discard.name("drop").alias("discard").mut_arg("reason", |arg| arg.long("note").alias("reason"));
    assert_eq!(example_breaks(renamed), [""; 0]);
}

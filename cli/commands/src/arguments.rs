//! Command-line arguments and top-level help.

use std::path::PathBuf;

use clap::{Parser, Subcommand};

use crate::{
    analytics, apps, backup, bench, broker, completions, customers, dlq, doctor, erase, export, images, import,
    install, invocation, mail, migrate, numbers, outbox, probe, psql, reset, restore, saga, secrets, serve, status, up,
    users, webhooks,
};

/// Help for the commands that the `./prost` script handles without this binary.
const IN_THE_REPOSITORY: &str = "\
Development commands (need the repository and Rust):
  test       Run the basic tests against real servers (--extended: all others)
  generate   Regenerate the API schemas and the web app's types
  chaos      Inject faults into a shop under load and check its invariants
  proof      Model-check and simulate the checkout
  package    Build a release archive

Start with ./prost up, stop with ./prost down or Ctrl-C. See ./prost COMMAND --help for details.";

const INSTALLED: &str = "Start with prost up, stop with prost down or Ctrl-C. See prost COMMAND --help for details.";

/// A commerce backend that never loses or duplicates an order, and never oversells
#[derive(Debug, Parser)]
#[command(
    name = "prost",
    version = invocation::version(),
    after_help = if invocation::is_checkout() { IN_THE_REPOSITORY } else { INSTALLED }
)]
pub struct Arguments {
    /// Data folder of the shop [default: PROST_DATA_DIR, else .prost if it exists, else ~/.local/share/prost]
    #[arg(long, global = true, value_name = "D")]
    data_dir: Option<PathBuf>,
    /// Command to run
    #[command(subcommand)]
    pub command: Command,
}

/// The subcommands.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Start all services in one process, with their own database server
    Up(up::Options),
    /// Stop the shop and the servers that `up` started
    Down,
    /// Show the state and addresses of the shop, its services and its servers
    Status(status::Options),
    /// Stop the shop and delete its data folder
    Reset(reset::Options),
    /// Run services in this process, configured by the environment
    Serve(serve::Options),
    /// Apply, roll back or list database migrations
    Migrate(migrate::Options),
    /// Write the shop's data, including images and reports, to a file; the shop can keep running
    Backup(backup::Options),
    /// Create or replace the shop from a backup
    Restore(restore::Options),
    /// Load the demo catalogue into an empty shop
    Seed,
    /// Import products, or move a whole shop from Shopify or WooCommerce
    Import(import::Options),
    /// Export all products as CSV
    Export(export::Options),
    /// Show where the images are stored, or move them to or from object storage
    Images(images::Options),
    /// Promote a user to admin, reset a password, or log everybody out
    Users(users::Options),
    /// Rebuild the customer records
    #[command(subcommand)]
    Customers(customers::Action),
    /// Erase the personal data of a closed account, withdrawals or old invoices
    Erase(erase::Options),
    /// Show the last order, invoice and credit note numbers, or continue after higher ones
    Numbers(numbers::Options),
    /// Disable all webhooks, e.g. in a restored copy
    #[command(subcommand)]
    Webhooks(webhooks::Action),
    /// Check an app against the protocol, or disconnect the apps of a restored copy
    #[command(subcommand)]
    Apps(apps::Action),
    /// Check the encryption of stored secrets, or rotate their key
    Secrets(secrets::Options),
    /// Inspect, replay or discard dead letters: messages that a service could not handle
    Dlq(dlq::Options),
    /// Inspect order sagas, and retry stuck ones
    Saga(saga::Options),
    /// Inspect, retry or discard unpublished events, or publish events again
    Outbox(outbox::Options),
    /// List emails, and retry failed ones
    Mail(mail::Options),
    /// Rebuild the analytics reports
    Analytics(analytics::Options),
    /// Open psql on the shop's database
    Psql(psql::Options),
    /// Run load benchmarks against a temporary shop
    Bench(bench::Options),
    /// Diagnose this machine and the shop, and suggest fixes
    Doctor(doctor::Options),
    /// Configure your own RabbitMQ broker, or move the shop off it
    Broker(broker::Options),
    /// Print the event schemas and their channels as an AsyncAPI 3 document
    Asyncapi,
    /// Print a shell completion script
    Completions(completions::Options),
    /// Container health check: exit with 0 if a local service is ready
    #[command(hide = true)]
    Probe(probe::Options),
    /// Install or remove the managed PostgreSQL, RabbitMQ and Redis servers
    #[command(hide = true)]
    Servers(install::Options),
}

impl Arguments {
    /// Returns the data folder. Does not use clap's `env`, which would list the folder as an argument in every usage
    /// error.
    pub fn data_dir(&self) -> PathBuf {
        self.data_dir.clone().unwrap_or_else(invocation::usual_data_dir)
    }

    /// Whether `--data-dir` was given.
    pub fn names_data_dir(&self) -> bool {
        self.data_dir.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::Arguments;
    use clap::CommandFactory;
    use clap::error::ErrorKind;

    /// Returns the arguments that a line of a shell block gives to Prost, also under systemd and in Compose.
    fn arguments(line: &str) -> Option<Vec<&str>> {
        let line = line.split(['#', '|', '<', '>']).next()?.trim();
        let in_compose = || Some(line.split_once(" run --rm ")?.1.split_once("migrate ")?.1);
        let in_folder = || line.find("prost --data-dir ").map(|start| &line[start + "prost ".len()..]);
        let text = line.trim_start_matches("./").strip_prefix("prost ").or_else(in_compose).or_else(in_folder)?;
        let parts = text.split(['\'', '"']).enumerate();
        Some(
            parts
                .flat_map(|(index, part)| if index % 2 == 1 { vec![part] } else { part.split_whitespace().collect() })
                .collect(),
        )
    }

    #[test]
    fn the_operators_manual_names_only_existing_commands_and_options() {
        let mut checked = 0;
        for page in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/operators")).unwrap() {
            let page = std::fs::read_to_string(page.unwrap().path()).unwrap();
            let blocks = page.split("```sh\n").skip(1).filter_map(|rest| rest.split("```").next());
            for words in blocks.flat_map(str::lines).filter_map(arguments) {
                if let Err(error) = Arguments::command().try_get_matches_from([&["prost"], &words[..]].concat()) {
                    let is_placeholder = error.kind() == ErrorKind::ValueValidation && words.concat().contains("_ID");
                    assert!(is_placeholder || error.kind() == ErrorKind::DisplayHelp, "{words:?}: {error}");
                }
                checked += 1;
            }
        }
        assert!(checked > 40, "only {checked} commands");
    }

    #[test]
    fn the_clap_definitions_are_valid() {
        Arguments::command().debug_assert();
    }
}

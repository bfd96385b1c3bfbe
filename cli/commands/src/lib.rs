//! The commands of the `prost` program.
//!
//! Data goes to stdout, progress to stderr. Exit code 0: success, 1: failure, 2: wrong usage.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]
#![expect(clippy::disallowed_macros, reason = "the bench's baseline uses async-graphql's macros")]

mod address;
mod analytics;
mod apps;
mod arguments;
mod backup;
mod bench;
mod broker;
mod completions;
mod customers;
mod data_folder;
mod dlq;
mod doctor;
mod down;
mod erase;
mod error;
mod export;
mod images;
mod import;
mod install;
mod invocation;
mod logging;
mod mail;
mod migrate;
mod numbers;
mod open_files;
mod operator;
mod outbox;
mod probe;
mod psql;
#[cfg(test)]
mod reference;
mod reset;
mod restore;
mod saga;
mod secrets;
mod seed;
mod serve;
mod service_name;
mod session;
mod signals;
mod status;
mod terminal;
mod up;
mod users;
mod webhooks;
mod wire;

use std::process::ExitCode;

use arguments::{Arguments, Command};
use clap::{CommandFactory, Parser};
use data_folder::DataFolder;
use error::Result;
use gateway::WebFiles;
pub use wire::declared_tables;

/// Runs the command that the program's arguments name. The gateway serves `web`.
pub fn main(web: WebFiles) -> ExitCode {
    let arguments = Arguments::parse();
    let folder = DataFolder::new(&arguments.data_dir());
    let named = folder.as_ref().ok().cloned();
    match folder.and_then(|folder| run(folder, arguments, web)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            let message = error.to_string();
            eprintln!("error: {}", named.map(|folder| folder.adapt(&message)).unwrap_or(message));
            error.exit_code()
        }
    }
}

#[tokio::main]
async fn run(mut folder: DataFolder, arguments: Arguments, web: WebFiles) -> Result<()> {
    service::client::install_tls();
    folder.is_named = arguments.names_data_dir();
    match arguments.command {
        Command::Up(options) => up::run(folder, options, web).await,
        Command::Down => down::run(folder).await,
        Command::Status(options) => status::run(folder, options).await,
        Command::Reset(options) => reset::run(folder, options).await,
        Command::Serve(options) => serve::run(options, web).await,
        Command::Migrate(options) => migrate::run(folder, options).await,
        Command::Backup(options) => Box::pin(backup::run(folder, options)).await,
        Command::Restore(options) => Box::pin(restore::run(folder, options)).await,
        Command::Seed => seed::run(folder).await,
        Command::Import(options) => Box::pin(import::run(folder, options)).await,
        Command::Export(options) => export::run(folder, options).await,
        Command::Images(options) => Box::pin(images::run(folder, options)).await,
        Command::Secrets(options) => secrets::run(folder, options).await,
        Command::Users(options) => users::run(folder, options).await,
        Command::Customers(action) => Box::pin(customers::run(folder, action)).await,
        Command::Erase(options) => Box::pin(erase::run(folder, options)).await,
        Command::Numbers(options) => Box::pin(numbers::run(folder, options)).await,
        Command::Webhooks(action) => Box::pin(webhooks::run(folder, action)).await,
        Command::Apps(action) => Box::pin(apps::run(folder, action)).await,
        Command::Dlq(options) => dlq::run(folder, options).await,
        Command::Saga(options) => saga::run(folder, options).await,
        Command::Outbox(options) => outbox::run(folder, options).await,
        Command::Mail(options) => mail::run(folder, options).await,
        Command::Analytics(options) => analytics::run(folder, options).await,
        Command::Psql(options) => psql::run(&folder, options).await,
        Command::Bench(options) => bench::run(&folder, options).await,
        Command::Broker(options) => broker::run(&folder, options).await,
        Command::Asyncapi => terminal::print(asyncapi::DOCUMENT),
        Command::Completions(options) => completions::run(Arguments::command(), &options),
        Command::Probe(options) => probe::run(options).await,
        Command::Doctor(options) => doctor::run(folder, options).await,
        Command::Servers(options) => install::run(options).await,
    }
}

//! `prost migrate up|down|status`: applies, rolls back and lists database migrations.

use database::migrate::{DataLoss, Step};
use serde_json::json;
use servers::Progress;

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    operator,
    service_name::ServiceName,
    session::{self, Needs},
    terminal,
    wire::{self, Settings},
};

/// Options of `migrate`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    direction: Direction,
    /// Limit the command to this service's schema [default: all services]
    #[arg(long, global = true, value_enum)]
    service: Option<ServiceName>,
    /// Print JSON
    #[arg(long, global = true)]
    json: bool,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum Direction {
    /// Apply pending migrations; if one fails, all that this run applied are rolled back
    Up,
    /// Roll back a service's latest migration, or all above --to; `--to 0` without --service rolls back all services
    Down {
        /// Version to roll back to; 0 rolls back everything [default: the previous version]
        #[arg(long, value_name = "VERSION")]
        to: Option<i32>,
        /// Allow rollbacks that delete data
        #[arg(long)]
        allow_data_loss: bool,
    },
    /// List applied and pending migrations
    Status,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    if let (Direction::Down { to, .. }, None) = (&options.direction, options.service)
        && *to != Some(0)
    {
        return Err(Error::failed(
            "--service is required: each service has its own migration versions",
            "Check ./prost migrate status, then run ./prost migrate down --service NAME",
        ));
    }
    let (steps, given_up) =
        session::run(&folder, Needs::Databases, async |settings, progress| work(settings, &options, progress).await)
            .await?;
    if options.json {
        return terminal::print_json(&steps.iter().map(as_json).collect::<Vec<_>>());
    }
    let summary = match options.direction {
        Direction::Up => {
            let notes: Vec<String> = given_up.iter().map(|note| format!("Note: {note}.\n")).collect();
            format!("{} applied.\n{}", counted(steps.len()), notes.concat())
        }
        Direction::Down { .. } => format!("{} rolled back.\n", counted(steps.len())),
        Direction::Status => String::new(),
    };
    if steps.is_empty() {
        return terminal::print(&summary);
    }
    let head = ["SCHEMA", "VERSION", "NAME", "APPLIED (UTC)", "TOOK"];
    terminal::print(&format!("{}{summary}", terminal::headed(head, steps.iter().map(row))))
}

/// Returns the migrations, and after `up` the isolation that the shop does without.
async fn work(settings: &Settings, options: &Options, progress: &Progress) -> Result<(Vec<Step>, Vec<&'static str>)> {
    let service = options.service;
    Ok(match options.direction {
        Direction::Up => {
            progress.step("migrating up");
            (wire::migrate_up_reporting(settings, service, progress).await?, wire::isolation_given_up(settings).await?)
        }
        Direction::Down { to, allow_data_loss } => {
            progress.step("migrating down");
            let data_loss = if allow_data_loss { DataLoss::Allow } else { DataLoss::Refuse };
            (wire::migrate_down(settings, service, to, data_loss).await?, Vec::new())
        }
        Direction::Status => (wire::migrate_status(settings, service).await?, Vec::new()),
    })
}

fn counted(number: usize) -> String {
    match number {
        1 => "1 migration".to_owned(),
        more => format!("{more} migrations"),
    }
}

fn row(step: &Step) -> [String; 5] {
    // The analytics schema is `public`, which does not identify its service.
    let schema = if step.schema == analytics::SCHEMA { "public (analytics)" } else { &step.schema };
    [
        schema.to_owned(),
        format!("{:04}", step.version),
        step.name.clone(),
        step.applied_at.map_or("not applied".to_owned(), operator::time),
        step.duration_ms.map(|ms| format!("{ms} ms")).unwrap_or_default(),
    ]
}

fn as_json(step: &Step) -> serde_json::Value {
    json!({
        "schema": step.schema,
        "version": step.version,
        "name": step.name,
        "applied_at": step.applied_at,
        "duration_ms": step.duration_ms,
    })
}

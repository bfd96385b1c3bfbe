//! `prost mail list|retry`: lists pending, sent and failed emails, and retries failed ones.

use database::Database;
use database::audit::Operator;
use mail::{Email, EmailFilter, EmailStatus};
use serde_json::json;
use uuid::Uuid;

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    operator::{self, Scope, Which, counted, shortened, time},
    session::{self, Needs},
    terminal, wire,
};

/// Options of `mail`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    action: Action,
    #[command(flatten)]
    scope: Scope,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum Action {
    /// List emails of the last 30 days, newest first
    List {
        /// Filter by status
        #[arg(long, value_enum)]
        status: Option<State>,
        /// Filter by the recipient's user id, or by order id
        #[arg(long, value_name = "ID", value_parser = operator::parse_id)]
        about: Option<Uuid>,
        /// Maximum number of emails to list
        #[arg(long, value_name = "N", default_value_t = 100)]
        limit: u16,
    },
    /// Queue failed emails for sending again
    Retry {
        #[command(flatten)]
        which: Which,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum State {
    /// Waiting to be sent or retried
    Pending,
    /// No longer retried
    Failed,
    /// Accepted by the mail server
    Sent,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let Options { action, scope: Scope { service, json } } = options;
    session::run(&folder, Needs::Messages, async |settings, _| {
        let all = wire::mail_databases(settings, service).await?;
        match action {
            Action::List { status, about, limit } => {
                let status = status.map(|status| match status {
                    State::Pending => EmailStatus::Pending,
                    State::Failed => EmailStatus::Failed,
                    State::Sent => EmailStatus::Sent,
                });
                list(&all, &EmailFilter { status, about }, limit, json).await
            }
            Action::Retry { which } => retry(&all, which, json).await,
        }
    })
    .await
}

async fn read(database: &Database, filter: &EmailFilter, limit: u16) -> Result<Vec<Email>, service::Error> {
    Ok(mail::list(&database.read().await?, filter, limit.into()).await?)
}

async fn list(all: &[Database], filter: &EmailFilter, limit: u16, json: bool) -> Result<()> {
    let mut emails: Vec<Email> = Vec::new();
    for database in all {
        emails.extend(read(database, filter, limit).await?);
    }
    emails.sort_by_key(|email| std::cmp::Reverse(email.recorded_at));
    emails.truncate(limit.into());
    if json {
        return terminal::print_json(&json!({ "items": emails }));
    }
    if emails.is_empty() {
        return terminal::print("No matching emails.\n");
    }
    let row = |email: &Email| {
        [
            time(email.recorded_at),
            email.id.to_string(),
            email.template.clone(),
            email.user_id.to_string(),
            email.status.as_str().to_owned(),
            email.attempts.to_string(),
            shortened(email.last_error.as_deref().unwrap_or_default(), 60),
        ]
    };
    let head = ["RECORDED (UTC)", "ID", "TEMPLATE", "TO USER", "STATUS", "ATTEMPTS", "LAST ERROR"];
    terminal::print(&terminal::headed(head, emails.iter().map(row)))
}

async fn retry(all: &[Database], which: Which, json: bool) -> Result<()> {
    let actor = operator::caller()?.actor()?;
    let mut done: Vec<Uuid> = Vec::new();
    for database in all {
        let operator = Operator { actor: actor.clone(), reason: None };
        let ids = (!which.all).then(|| which.ids.clone());
        let retried: Result<Vec<Uuid>, service::Error> = database
            .write(move |tx| Box::pin(async move { Ok(mail::retry(tx, &operator, ids.as_deref()).await?) }))
            .await;
        done.extend(retried?);
    }
    let missing: Vec<Uuid> = which.ids.into_iter().filter(|id| !done.contains(id)).collect();
    if json {
        terminal::print_json(&json!({ "letters": done, "missing": missing }))?;
    } else if !done.is_empty() || which.all {
        terminal::print(&format!("{} will be sent again.\n", counted(done.len(), "email")))?;
    }
    if missing.is_empty() {
        return Ok(());
    }
    let names: Vec<String> = missing.iter().map(Uuid::to_string).collect();
    Err(Error::failed(
        format!("no failed email has the id {}", names.join(", ")),
        "List failed emails with ./prost mail list --status failed. Pending emails are retried automatically",
    ))
}

//! Runs the services' rules for the changes since the backup that a restore must not undo. See ADR 71.
//!
//! Each rule copies the replaced shop's rows to temporary tables before the backup is loaded, and merges them afterwards,
//! in the restore's transaction. A rule that fails is skipped and reported, because the replaced shop may be damaged.

use database::lifecycle::{Keep, Restore, Source};
use database::migrate::Migrations;
use tokio_postgres::{Client, SimpleQueryMessage};
use users::lifecycle::{ACCESS, END_STAFF_SESSIONS, VOID_TOKENS, backup_schedule::LEAVE_SERIES};

use crate::backup::COPY_SETTINGS;
use crate::error::Result;
use crate::wire::{self, ShopDatabase};

/// The data that a restore kept from the replaced shop.
#[derive(Debug, Default)]
pub struct Kept {
    /// Whether the replaced shop is the one that the backup is of.
    pub is_same_shop: bool,
    /// The changes that were kept, or that need a review.
    pub lines: Vec<String>,
    /// How to resume scheduled backups, if the backup has a schedule and the target is another shop.
    pub backup_advice: Option<String>,
    /// The subjects of the rules that failed, each with the reason.
    pub failures: Vec<(&'static str, String)>,
}

/// The open transactions of a restore, one per database.
pub struct Transactions(Vec<(ShopDatabase, Client)>);

impl Transactions {
    /// Begins a transaction in each database.
    pub async fn begin(databases: Vec<ShopDatabase>) -> Result<Transactions> {
        let mut open = Vec::new();
        for database in databases {
            let client = wire::connect(&database.url).await?;
            client.batch_execute(&format!("BEGIN; {COPY_SETTINGS}; SET LOCAL lock_timeout = '10s'")).await?;
            open.push((database, client));
        }
        Ok(Transactions(open))
    }

    /// Returns each database's schemas and connection.
    pub fn iter(&self) -> impl Iterator<Item = (&[Migrations], &Client)> {
        self.0.iter().map(|(database, client)| (database.schemas.as_slice(), client))
    }

    /// Returns the connection of a service's database, with that service's schema as its search path.
    pub async fn of(&self, service: &str) -> Result<&Client> {
        let mut schemas = self.iter().flat_map(|(schemas, client)| schemas.iter().map(move |schema| (schema, client)));
        let (schema, client) =
            schemas.find(|(schema, _)| schema.service() == service).expect("every service has a database");
        client.batch_execute(&format!("SET LOCAL search_path = {}", schema.schema())).await?;
        Ok(client)
    }

    /// Runs statements in a savepoint, and returns the first column of their rows, or why they were rolled back.
    async fn attempt(&self, service: &str, statements: &str) -> Result<Result<Vec<String>, String>> {
        let client = self.of(service).await?;
        client.batch_execute("SAVEPOINT rule").await?;
        let result = client.simple_query(statements).await;
        client.batch_execute(if result.is_ok() { "RELEASE rule" } else { "ROLLBACK TO rule; RELEASE rule" }).await?;
        let line = |message: &SimpleQueryMessage| match message {
            SimpleQueryMessage::Row(row) => row.get(0).map(str::to_owned),
            _ => None,
        };
        Ok(result.map(|messages| messages.iter().filter_map(line).collect()).map_err(|error| wire::describe(&error)))
    }
}

/// The rules whose rows were copied from the replaced shop, each with its service.
pub struct Saved {
    rules: Vec<(&'static str, Keep)>,
    failures: Vec<(&'static str, String)>,
}

/// Returns each rule that the tables name once, with its service.
fn rules() -> Vec<(&'static str, Keep)> {
    let mut rules = Vec::new();
    for (service, table) in wire::declared_tables() {
        let Restore::Kept(named) = table.restore else { continue };
        for rule in named {
            if !rules.contains(&(service, *rule)) {
                rules.push((service, *rule));
            }
        }
    }
    rules
}

/// Copies the replaced shop's rows. Call it before loading the backup.
pub async fn save(transactions: &Transactions) -> Result<Saved> {
    let mut saved = Saved { rules: Vec::new(), failures: Vec::new() };
    for (service, rule) in rules() {
        match transactions.attempt(service, rule.save).await? {
            Ok(_) => saved.rules.push((service, rule)),
            Err(reason) => saved.failures.push((rule.subject, reason)),
        }
    }
    Ok(saved)
}

/// Merges the saved rows into the loaded backup, and voids earlier access tokens.
pub async fn merge(transactions: &Transactions, saved: Saved) -> Result<Kept> {
    let mut kept = Kept { failures: saved.failures, ..Kept::default() };
    for (service, rule) in &saved.rules {
        if let Source::Identifying(query) = rule.source {
            kept.is_same_shop |= transactions.attempt(service, query).await?.is_ok_and(|rows| !rows.is_empty());
        }
    }
    let schedule = transactions.of(users::SERVICE).await?.query_opt(LEAVE_SERIES, &[]).await?;
    let resumption = if schedule.as_ref().is_some_and(|row| row.get(1)) {
        "Backups to the bucket under Settings > Backups resume when the shop starts.\n\
         Start a trial copy with CONSOLE_CONNECTIONS=off."
    } else {
        "To resume backups, set BACKUP_TO and the other BACKUP_* settings again."
    };
    let destination = schedule.and_then(|row| row.get::<_, Option<String>>(0)).filter(|_| !kept.is_same_shop);
    kept.backup_advice = destination.map(|destination| {
        format!(
            "{resumption}\n\
             Backups start a new series, so the files now in {destination} stay until you delete them.\n"
        )
    });
    for (service, rule) in saved.rules {
        if kept.is_same_shop || matches!(rule.source, Source::AnyShop) {
            match transactions.attempt(service, rule.merge).await? {
                Ok(lines) => kept.lines.extend(lines),
                Err(reason) => kept.failures.push((rule.subject, reason)),
            }
        }
    }
    let accounts = transactions.of(users::SERVICE).await?;
    if !kept.is_same_shop || kept.failures.iter().any(|(subject, _)| *subject == ACCESS.subject) {
        accounts.batch_execute(END_STAFF_SESSIONS).await?;
    }
    accounts.batch_execute(VOID_TOKENS).await?;
    Ok(kept)
}

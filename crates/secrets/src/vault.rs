//! The stored secrets of one service.

use std::time::Duration;

use database::audit::{Action, Subject};
use database::{BoxFuture, Connection, Database, Row, Transaction};
use service::jobs::Jobs;
use service::{Caller, Error};
use uuid::Uuid;

use crate::column::PAGE;
use crate::keyring::is_sealed;
use crate::{Column, Keyring, TABLE};

const ENCRYPT: Action = Action::named("secrets.encrypt");
/// Later passes find the values that a replica with the previous key wrote during a deployment.
const RESEAL_INTERVAL: Duration = Duration::from_secs(60 * 60);
const RETRY_DELAY: Duration = Duration::from_secs(10);
/// Most unreadable secrets that a survey names.
const MAX_NAMED: usize = 100;

/// Counts of a service's secrets.
#[derive(Debug, Default, Clone, PartialEq, Eq)]
pub struct Survey {
    /// Encrypted with the current key.
    pub current: u32,
    /// Encrypted with another key of the keyring.
    pub previous: u32,
    /// Not encrypted.
    pub plain: u32,
    /// Needed, but no key decrypts them.
    pub unreadable: u32,
    /// The label and remedy of the first 100 unreadable ones.
    pub lost: Vec<(String, &'static str)>,
}

/// A service's columns of secrets, with the keys for them.
#[derive(Clone)]
pub struct Vault {
    database: Database,
    keyring: Keyring,
    columns: &'static [Column],
    /// SQL condition for the shop's rows, with `shop` as `$1`.
    scope: &'static str,
    shop: Option<String>,
    /// Ids of the rows whose loss needs no action.
    unused: Vec<&'static str>,
}

impl Vault {
    /// Creates the vault of these columns. If one may be plain, the schema needs [`TABLE`].
    pub fn new(database: Database, keyring: Keyring, columns: &'static [Column]) -> Vault {
        Vault { database, keyring, columns, scope: "$1::text IS NULL", shop: None, unused: Vec::new() }
    }

    /// Leaves the rows of other shops alone. `scope` is an SQL condition on the column `shop`, with the name as `$1`.
    pub fn of_shop(self, scope: &'static str, shop: Option<String>) -> Vault {
        Vault { scope, shop, ..self }
    }

    /// Does not report the rows with these ids as unreadable, because the process does not use them.
    pub fn with_unused(self, unused: Vec<&'static str>) -> Vault {
        Vault { unused, ..self }
    }

    /// Returns the keys.
    pub fn keyring(&self) -> &Keyring {
        &self.keyring
    }

    /// Returns the value to store for a secret: encrypted, unless 0.2.0 must still be able to read it.
    pub async fn protect(&self, db: &Connection, column: &Column, row: &str, secret: &[u8]) -> Result<Vec<u8>, Error> {
        if self.encrypts(db, column).await? {
            Ok(self.keyring.seal(column, row, secret)?.into_bytes())
        } else {
            Ok(secret.to_vec())
        }
    }

    /// Like [`Vault::protect`], for a secret that is text.
    pub async fn protect_text(&self, db: &Connection, column: &Column, row: &str, text: &str) -> Result<String, Error> {
        String::from_utf8(self.protect(db, column, row, text.as_bytes()).await?).map_err(Error::internal)
    }

    /// Records that the shop encrypts all secrets from now on. Call [`Vault::reseal`] after the commit.
    pub async fn start_encrypting(&self, tx: &Transaction, caller: &Caller) -> Result<(), Error> {
        let insert = format!(
            "INSERT INTO {TABLE} (shop) SELECT coalesce($1::text, '')
             WHERE NOT EXISTS (SELECT FROM {TABLE} WHERE {}) ON CONFLICT DO NOTHING",
            self.scope
        );
        if self.columns.iter().any(|column| column.may_be_plain) && tx.execute(&insert, &[&self.shop]).await? > 0 {
            caller.operator()?.record(tx, ENCRYPT, Subject::new(Uuid::nil())).await?;
        }
        Ok(())
    }

    /// Counts the secrets by their state. It decrypts each one, so it also finds those that are damaged.
    pub async fn survey(&self) -> Result<Survey, Error> {
        let mut survey = Survey::default();
        for column in self.columns {
            let mut cursor = Some(String::new());
            while let Some(rows) = self.next_page(column, &mut cursor).await? {
                for row in rows {
                    let (id, stored): (&str, &[u8]) = (row.get("row_id"), row.get("stored"));
                    match (self.keyring.open(column, id, stored), row.get::<_, Option<String>>("label")) {
                        (Ok(_), _) if self.keyring.is_current(stored) => survey.current += 1,
                        (Ok(_), _) if is_sealed(stored) => survey.previous += 1,
                        (Ok(_), _) => survey.plain += 1,
                        (Err(_), Some(label)) if !self.unused.contains(&id) => {
                            survey.unreadable += 1;
                            survey.lost.push((label, column.remedy));
                        }
                        (Err(_), _) => {}
                    }
                }
                survey.lost.truncate(MAX_NAMED);
            }
        }
        Ok(survey)
    }

    /// Encrypts secrets with the current key, and returns how many it changed. Unreadable ones stay, because their key
    /// may turn up. A secret that is replaced meanwhile keeps its new value.
    pub async fn reseal(&self) -> Result<u64, Error> {
        let mut changed = 0;
        for column in self.columns {
            let encrypts = self.encrypts(&self.database.read().await?, column).await?;
            let mut cursor = Some(String::new());
            while let Some(rows) = self.next_page(column, &mut cursor).await? {
                for row in rows {
                    let (id, old): (String, Vec<u8>) = (row.get("row_id"), row.get("stored"));
                    let is_due = if is_sealed(&old) { !self.keyring.is_current(&old) } else { encrypts };
                    if is_due && let Ok(secret) = self.keyring.open(column, &id, &old) {
                        let new = self.keyring.seal(column, &id, &secret)?;
                        // One row at a time, so that it cannot deadlock with a request.
                        let db = self.database.write_autocommit().await?;
                        changed += db.execute(&column.replace(), &[&id, &old, &new]).await?;
                    }
                }
            }
        }
        Ok(changed)
    }

    /// Runs [`Vault::reseal`] now and every hour, until shutdown.
    pub fn maintain(self, jobs: Jobs) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let reseal = || async {
                let count = self.reseal().await?;
                if count > 0 {
                    tracing::info!(
                        schema = self.database.schema(),
                        count,
                        "encrypted stored secrets with the current key"
                    );
                }
                Ok::<_, Error>(())
            };
            jobs.every(RESEAL_INTERVAL, "encrypt secrets").retry_after(RETRY_DELAY).interruptible().run(reseal).await;
        })
    }

    async fn encrypts(&self, db: &Connection, column: &Column) -> Result<bool, Error> {
        if !column.may_be_plain || self.keyring.is_explicit() {
            return Ok(true);
        }
        let select = format!("SELECT FROM {TABLE} WHERE {} LIMIT 1", self.scope);
        Ok(db.query_opt(&select, &[&self.shop]).await?.is_some())
    }

    /// Reads the rows after the id in `cursor`, and advances it. `None` after the last page.
    async fn next_page(&self, column: &Column, cursor: &mut Option<String>) -> Result<Option<Vec<Row>>, Error> {
        let Some(after) = cursor.take() else { return Ok(None) };
        let rows = self.database.read().await?.query(&column.select(self.scope), &[&self.shop, &after]).await?;
        *cursor = rows.get(PAGE - 1).map(|last| last.get("row_id"));
        Ok(Some(rows))
    }
}

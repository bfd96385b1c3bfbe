//! `prost erase`: erases the personal data that no customer page reaches. The statements are the services' own.

use chrono::{NaiveDate, Utc};
use database::lifecycle::RECORD_COMMAND;
use orders::lifecycle::erasure;
use tokio_postgres::Transaction;
use uuid::Uuid;

use crate::{
    backup::connect,
    data_folder::DataFolder,
    error::{Error, Result},
    operator::{self, Confirmation, parse_id},
    session::{self, Needs},
    terminal,
    wire::Settings,
};

/// Options of `erase`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    data: Data,
    #[command(flatten)]
    confirmation: Confirmation,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum Data {
    /// Erase the addresses, notes, tags, reasons and tracking numbers of a user's finished orders
    Orders {
        /// The user's id
        #[arg(value_parser = parse_id)]
        user_id: Uuid,
    },
    /// Erase the hash of a user's email address from their uses of discounts
    DiscountUses {
        /// The user's id
        #[arg(value_parser = parse_id)]
        user_id: Uuid,
    },
    /// Delete a sender's withdrawals that are done, and the emails about their withdrawals
    Withdrawals {
        /// The sender's email address
        email: String,
    },
    /// Delete the invoices and credit notes whose retention period has ended
    Invoices {
        /// The first day to keep, e.g. 2016-01-01
        #[arg(long, value_name = "DATE", value_parser = parse_past_day)]
        before: NaiveDate,
    },
}

fn parse_past_day(text: &str) -> Result<NaiveDate, &'static str> {
    let day = text.parse().ok().filter(|day| *day <= Utc::now().date_naive());
    day.ok_or("expected a date such as 2016-01-01 that is not in the future")
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    options.confirmation.require(&match &options.data {
        Data::Orders { user_id } => format!("Permanently erase the personal data in the orders of {user_id}?"),
        Data::DiscountUses { user_id } => format!("Permanently erase the discount uses of {user_id}?"),
        Data::Withdrawals { email } => format!("Permanently delete the withdrawals of {email}?"),
        Data::Invoices { before } => {
            let years = Utc::now().date_naive().years_since(*before).unwrap_or_default();
            format!("Permanently delete all invoices and credit notes before {before}? Full years since then: {years}.")
        }
    })?;
    let text =
        session::run(&folder, Needs::Databases, async |settings, _| erase_and_record(settings, options.data).await)
            .await?;
    terminal::print(&text)
}

/// Erases the data, with an audit entry that names no person. Returns the text to print.
async fn erase_and_record(settings: &Settings, data: Data) -> Result<String> {
    let (service, action, subject, reason) = match data {
        Data::Orders { user_id } => (orders::SERVICE, "order.erase", user_id, None),
        Data::DiscountUses { user_id } => (cart::SERVICE, "discount.erase_uses", user_id, None),
        Data::Withdrawals { .. } => (orders::SERVICE, "withdrawal.erase", Uuid::nil(), None),
        Data::Invoices { before } => (orders::SERVICE, "invoice.erase", Uuid::nil(), Some(before.to_string())),
    };
    let actor = operator::caller()?.actor()?;
    let mut client = connect(settings, service).await?;
    let tx = client.transaction().await?;
    let text = erase(&tx, data).await?;
    tx.execute(RECORD_COMMAND, &[&Uuid::now_v7(), &actor, &action, &subject, &reason]).await?;
    tx.commit().await?;
    Ok(text)
}

async fn erase(tx: &Transaction<'_>, data: Data) -> Result<String> {
    let unknown = |cause: String| Error::failed(cause, "Check the spelling. The data may also be deleted already");
    match data {
        Data::Orders { user_id } => {
            let row = tx.query_one(erasure::ORDERS_OF_USERS, &[&vec![user_id]]).await?;
            let (last, waits): (Option<Uuid>, Option<Uuid>) = (row.get("last"), row.get("waits"));
            last.ok_or_else(|| unknown(format!("the user {user_id} has no orders")))?;
            let left =
                waits.map(|id| format!("Orders that are open or await an invoice keep their data, such as {id}.\n"));
            Ok(format!("Orders erased: {}\n{}", row.get::<_, i64>("done"), left.unwrap_or_default()))
        }
        Data::DiscountUses { user_id } => match tx.execute(cart::lifecycle::ERASE_REDEMPTIONS, &[&user_id]).await? {
            0 => Err(unknown(format!("the user {user_id} has used no discount"))),
            erased => Ok(format!("Discount uses erased: {erased}\n")),
        },
        Data::Withdrawals { email } => {
            let row = tx.query_one(erasure::WITHDRAWALS_OF_SENDER, &[&email]).await?;
            match (row.get::<_, i64>("done"), row.get::<_, i64>("open")) {
                (0, 0) => Err(unknown(format!("no withdrawal has the email address {email}"))),
                (done, open) => Ok(format!("Withdrawals deleted: {done}\nOpen withdrawals, which stay: {open}\n")),
            }
        }
        Data::Invoices { before } => {
            tx.batch_execute(erasure::UNPROTECT_INVOICES).await?;
            let deleted = tx.execute(erasure::INVOICES_BEFORE, &[&before]).await?;
            tx.batch_execute(erasure::PROTECT_INVOICES).await?;
            Ok(format!("Invoices and credit notes deleted: {deleted}\n"))
        }
    }
}

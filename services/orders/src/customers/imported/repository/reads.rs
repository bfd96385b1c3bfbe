//! SQL that lists and sums imported orders.

use chrono::{Datelike, NaiveDate, TimeZone, Utc};
use database::{Connection, Row};
use domain::{ImportedOrderId, Money, MoneyError, UserId};
use json::Json;
use orders_client::imported::{ImportedOrder, ImportedOrderFilter, ImportedPeriod, ImportedSales};
use service::{Error, email_address};
use users_client::User;
use uuid::Uuid;

use crate::customers::imported::tidy::FIRST_YEAR;
use crate::customers::repository::guests_of_reader;
use crate::customers::repository::{id_of_address, users};
use crate::record::model::start_of;
use crate::record::repository::listing::{Listing, Words};

/// Only the index stores these words, so no rows are read first.
const WORDS: Words = Words {
    table: "imported_orders",
    key: "id",
    column: "(words || imported_words(record))",
    queries: &["code_query", "words_query"],
    recent_rows: 0,
};

database::statements! {
    IMPORTED_ORDERS = "SELECT id, source, record, (SELECT customer_id FROM customer_users WHERE user_id = o.user_id)
        FROM imported_orders o WHERE id = ANY ($1) ORDER BY id DESC";
    WITH_OLD_NUMBER = "SELECT id FROM imported_orders WHERE number_key = ltrim(fold_text($1), '#')";
    /// WooCommerce verifies no address, so its password opens only the orders that the account placed, even if the reader
    /// then verifies another address.
    OWN_IMPORTED = concat!("SELECT id FROM (SELECT $1::uuid AS user_id UNION ALL ", guests_of_reader!(), ") AS u,
            LATERAL (SELECT id, source, account, record FROM imported_orders WHERE user_id = u.user_id OFFSET 0) AS o
        WHERE ($4::uuid IS NULL OR id < $4)
          AND (u.user_id <> $1 OR account = (SELECT account FROM imported_buyers WHERE user_id = $1)
               OR $3 AND source = 'shopify' OR lower(record ->> 'email' COLLATE \"C\") = ANY ($6::text[]))
        ORDER BY id DESC LIMIT $5");
    /// `$4` are the instants at which the months `$3` start, because the server may not know the shop's time zone.
    IMPORTED_SALES = "SELECT ($3::date[])[width_bucket(placed_at, $4::timestamptz[])] AS month,
            currency, count(*) AS orders, sum(total) AS total,
            count(*) FILTER (WHERE is_sold) AS sold, coalesce(sum(total - refunded) FILTER (WHERE is_sold), 0) AS net,
            coalesce(sum(refunded) FILTER (WHERE is_sold), 0) AS refunded
        FROM imported_orders WHERE placed_at <@ tstzrange($1, $2)
        GROUP BY currency, ROLLUP (month) ORDER BY month DESC, currency";
}

/// Lists the matching orders, newest first. A text that is an order's whole number finds only that order.
pub async fn list(
    db: &Connection,
    filter: &ImportedOrderFilter,
    after: Option<ImportedOrderId>,
    rows: i64,
) -> Result<Vec<ImportedOrder>, Error> {
    let mut text = filter.q.as_deref().map(str::trim).filter(|text| !text.is_empty());
    let mut customer = filter.customer_id;
    if let Some(address) = text.take_if(|text| text.contains('@')) {
        let found = id_of_address(db, &email_address::normalize(address)).await?;
        if found.is_none() || customer.or(found) != found {
            return Ok(Vec::new());
        }
        customer = found;
    }
    let buyers: Option<Vec<UserId>> = match customer {
        Some(id) => Some(users(db, id).await?),
        None => None,
    };
    let numbered = ids(&db.query(WITH_OLD_NUMBER, &[&text]).await?);
    let numbered = (!numbered.is_empty()).then_some(numbered);
    let mut listing = Listing::new("imported_orders", &after, rows);
    listing.with("user_id = ANY (?)", &buyers);
    listing.with("id = ANY (?)", &numbered);
    let found = match &text {
        Some(text) if numbered.is_none() => listing.search(db, &WORDS, text).await?,
        _ => listing.ids(db).await?,
    };
    by_ids(db, &found).await
}

/// Lists the orders that a shopper may see, newest first.
pub async fn own(
    db: &Connection,
    reader: &User,
    after: Option<ImportedOrderId>,
    rows: i64,
) -> Result<Vec<ImportedOrder>, Error> {
    let User { id, email, email_verified, ties, .. } = reader;
    let proven =
        Vec::from_iter(ties.former_emails.iter().chain(email_verified.then_some(email)).map(|it| it.to_lowercase()));
    by_ids(db, &ids(&db.query(OWN_IMPORTED, &[id, email, email_verified, &after, &rows, &proven]).await?)).await
}

/// Reads orders, newest first.
pub async fn by_ids(db: &Connection, ids: &[Uuid]) -> Result<Vec<ImportedOrder>, Error> {
    db.query_by_keys(IMPORTED_ORDERS, ids).await?.iter().map(order).collect()
}

/// Sums the orders of a period by currency: in all, and for each month.
pub async fn sales(
    db: &Connection,
    period: ImportedPeriod,
    zone: &(impl TimeZone + Sync),
) -> Result<Vec<ImportedSales>, Error> {
    let [start, end] =
        [period.from, period.to.and_then(|day| day.succ_opt())].map(|day| day.map(|day| start_of(day, zone)));
    let months: Vec<NaiveDate> = (FIRST_YEAR - 1..=Utc::now().year() + 1)
        .flat_map(|year| (1..=12).filter_map(move |month| NaiveDate::from_ymd_opt(year, month, 1)))
        .collect();
    let starts: Vec<_> = months.iter().map(|month| start_of(*month, zone)).collect();
    let rows = db.query(IMPORTED_SALES, &[&start, &end, &months, &starts]).await?;
    rows.iter().map(|row| sums(row).map_err(Error::internal)).collect()
}

fn ids(rows: &[Row]) -> Vec<Uuid> {
    rows.iter().map(|row| row.get("id")).collect()
}

fn order(row: &Row) -> Result<ImportedOrder, Error> {
    Ok(ImportedOrder {
        id: row.get("id"),
        source: row.get::<_, &str>("source").parse()?,
        customer_id: row.get("customer_id"),
        record: row.try_get::<_, Json<_>>("record").map_err(Error::internal)?.0,
    })
}

fn sums(row: &Row) -> Result<ImportedSales, MoneyError> {
    let currency = row.get::<_, &str>("currency").parse()?;
    let money = |column: &str| Money::from_decimal(row.get(column), currency);
    Ok(ImportedSales {
        month: row.get("month"),
        orders: row.get("orders"),
        total: money("total")?,
        paid_orders: row.get("sold"),
        net: money("net")?,
        refunded: money("refunded")?,
    })
}

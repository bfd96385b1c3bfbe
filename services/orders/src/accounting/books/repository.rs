//! SQL of the books. Related rows are read by correlated subqueries, so that no plan joins a whole table.

use chrono::{DateTime, NaiveDate, Utc};
use database::{Connection, Row};
use domain::{Currency, Money, OrderId, Percent, ReverseCharge, TaxCategory, TaxLine};
use invoice::{Invoice, Kind};
use json::Json;
use orders_client::OrderNumber;
use rust_decimal::Decimal;
use service::Error;
use uuid::Uuid;

use super::model::{Entry, Period, Sums, Taxed, per_place, split_exchange};
use crate::record::repository::money;

/// Maximum number of orders or refunds in a page.
const PAGE_ENTRIES: u16 = 500;
/// Maximum number of invoices in a page. Each is read with all its lines.
const PAGE_INVOICES: u16 = 100;

/// The condition on a row of `sales` or `invoices` that the books count it. `$3` is whether the shop is live.
macro_rules! is_counted {
    () => {
        "(test AND $3) IS NOT TRUE"
    };
}
pub(crate) use is_counted;

/// The condition on a refund's part that it is no gift card of its sale.
macro_rules! is_revenue {
    () => {
        "(product_id = ANY (gift_card_products)) IS NOT TRUE"
    };
}
pub(crate) use is_revenue;

/// The subquery `sold`: the sales of `$1..$2` without their gift cards, and what edits added in it.
macro_rules! sold {
    () => {
        concat!(
            "(SELECT currency, country_code, region_code, 1 AS orders, goods, discounts, tax,
                     total - gift_cards AS total, gift_cards, tax_lines, order_id, sold_at, payment_method
            FROM sales WHERE sold_at >= $1 AND sold_at < $2 AND ",
            is_counted!(),
            " UNION ALL
            SELECT currency, country_code, region_code, 0, total - tax - (shipping - shipping_tax), discounts, tax, total, 0, tax_lines,
                   order_id, sold_at, payment_method
            FROM sale_additions AS added CROSS JOIN LATERAL (
                SELECT country_code, region_code, payment_method FROM sales WHERE order_id = added.order_id AND ",
            is_counted!(),
            " LIMIT 1) AS sale WHERE sold_at >= $1 AND sold_at < $2) AS sold"
        )
    };
}
pub(crate) use sold;

/// The subquery `movement`: the refunds that succeeded in `$1..$2` with `sign` -1, and those reversed in it with 1. Each
/// has the country, region and gift cards of its sale.
macro_rules! refund_movements {
    () => {
        concat!(
            "(SELECT moved.*, sale.* FROM (
                SELECT id, order_id, -1 AS sign, succeeded_at AS moved_at FROM order_refunds
                WHERE succeeded_at >= $1 AND succeeded_at < $2
                UNION ALL
                SELECT id, order_id, 1, failed_at FROM order_refunds
                WHERE failed_at >= $1 AND failed_at < $2 AND succeeded_at IS NOT NULL) AS moved
            CROSS JOIN LATERAL (
                SELECT country_code, region_code, payment_method, gift_card_products FROM sales
                WHERE order_id = moved.order_id AND ",
            is_counted!(),
            " LIMIT 1) AS sale) AS movement"
        )
    };
}
pub(crate) use refund_movements;

/// Joins `added`: the lines for which the units of the refund `$id` were exchanged, if any. If the refund of an edit
/// fails, its offset stands as a refund of its own.
macro_rules! exchanged_for {
    ($id:literal) => {
        concat!(
            " LEFT JOIN LATERAL (SELECT total - shipping AS added_total, tax - shipping_tax AS added_tax
                FROM sale_additions WHERE edit_id = (
                SELECT coalesce(edit_id, (SELECT edit_id FROM order_refunds WHERE id = own.part_of AND own.offset_amount > 0))
                FROM order_refunds AS own WHERE own.id = ", $id, ")
                AND (SELECT true FROM order_refund_parts WHERE refund_id = ", $id, " AND product_id IS NOT NULL LIMIT 1)
                LIMIT 1) AS added ON true "
        )
    };
}
pub(crate) use exchanged_for;

/// The subquery `refunded`: each `movement` with its amounts, which are negative for a reversal.
macro_rules! refunded {
    () => {
        concat!(
            "(SELECT id, order_id, moved_at, sign, country_code, payment_method, gift_card_products, currency, -sign * goods AS credited,
                -sign * CASE WHEN added_total >= gross THEN goods ELSE least(goods, coalesce(added_total - added_tax, 0)) END AS exchanges,
                sign * tax AS tax, sign * gross AS total
            FROM ", refund_movements!(), " CROSS JOIN LATERAL (
                SELECT currency, sum(gross) AS gross, sum(tax) AS tax,
                       sum(CASE WHEN product_id IS NULL THEN 0 ELSE gross - tax END) AS goods
                FROM order_refund_parts
                WHERE refund_id = movement.id AND ", is_revenue!(), " GROUP BY currency) AS part",
            exchanged_for!("movement.id"), ") AS refunded"
        )
    };
}
pub(crate) use refunded;

/// The subquery `entry`: every sale, addition, refund and reversal of `$1..$2`, with the columns of [`Sums`].
macro_rules! entries {
    () => {
        concat!(
            "(SELECT order_id, sold_at AS at, country_code, payment_method, currency, orders, goods, discounts,
                0::numeric AS credited, 0::numeric AS exchanges, tax, total FROM ", sold!(), "
            UNION ALL
            SELECT order_id, moved_at, country_code, payment_method, currency, 0, 0, 0, credited, exchanges, tax, total
            FROM ", refunded!(), ") AS entry"
        )
    };
}
pub(crate) use entries;

/// The columns of a row of `sales` that [`order_cells`] reads, and `test`. Names are those that the order has now.
/// `$invoice` selects one of the order's invoices.
macro_rules! sale_columns {
    () => {
        sale_columns!("kind = 'invoice'")
    };
    ($invoice:literal) => {
        concat!(
            "order_id, order_number, country_code, region_code, payment_method, test,
         (SELECT number FROM invoices WHERE order_id = sales.order_id AND ",
            $invoice,
            ") AS invoice_number,
         (SELECT coalesce(billing_address, shipping_address) ->> 'full_name' FROM orders WHERE id = sales.order_id)
             AS customer,
         (SELECT coalesce(billing_address, shipping_address) ->> 'company' FROM orders WHERE id = sales.order_id)
             AS company"
        )
    };
}

/// Selects the counted refunds that follow refund `$4`, by the time of their success.
macro_rules! later_refunds {
    () => {
        concat!("SELECT id, order_id, succeeded_at, failed_at, currency, reason FROM order_refunds
            WHERE (succeeded_at, id) > (coalesce((SELECT succeeded_at FROM order_refunds WHERE id = $4), '-infinity'), $4)
              AND (SELECT ", is_counted!(), " FROM sales WHERE order_id = order_refunds.order_id)")
    };
}

// `$1..$2` is the period. A page starts after the entry with id `$4`, and has `$5` entries. Its limit is a subquery, which
// hides it from the planner: if that expects fewer rows than the limit, it sorts the rest of the period for every page.
database::statements! {
    SALES_SUMS = concat!("SELECT currency::text AS currency, sum(orders) AS orders, sum(goods) AS goods,
               sum(discounts) AS discounts, sum(credited) AS credited, sum(exchanges) AS exchanges,
               sum(tax) AS tax, sum(total) AS total
        FROM ", entries!(), " GROUP BY 1 ORDER BY 1");
    BOOK_ORDERS = concat!("WITH page (start) AS (SELECT greatest($1::timestamptz,
            (SELECT sold_at FROM sales WHERE order_id = $4), (SELECT sold_at FROM sale_additions WHERE edit_id = $4)))
        (SELECT order_id AS id, ", sale_columns!(), ", sold_at, currency::text AS currency,
                total - gift_cards - tax AS net, tax, tax_lines, (SELECT status FROM orders WHERE id = sales.order_id) AS status
         FROM sales WHERE (sold_at, order_id) > ((SELECT start FROM page), $4) AND sold_at < $2 AND ", is_counted!(), "
         ORDER BY sold_at, order_id LIMIT (SELECT $5::bigint))
        UNION ALL
        (SELECT edit_id, sale.*, sold_at, currency, total - tax, tax, tax_lines, 'edit'
         FROM sale_additions AS added CROSS JOIN LATERAL (SELECT ", sale_columns!("refund_id = added.edit_id AND kind = 'supplement'"), "
             FROM sales WHERE order_id = added.order_id AND ", is_counted!(), " LIMIT 1) AS sale
         WHERE (sold_at, edit_id) > ((SELECT start FROM page), $4) AND sold_at < $2
         ORDER BY sold_at, edit_id LIMIT (SELECT $5::bigint))
        ORDER BY sold_at, id LIMIT $5");
    /// Returns one row per movement and rate. The reversals of an earlier period's refunds come first.
    BOOK_REFUNDS = concat!("SELECT refund.id, refund.currency::text AS currency, reason, moved_at, sign, sale.*, part.*, added.*,
               (SELECT number FROM invoices WHERE order_id = refund.order_id AND coalesce(refund_id, order_id) = refund.id
                    AND kind = CASE WHEN sign < 0 THEN 'credit_note' ELSE 'correction' END) AS document_number
        FROM ((", later_refunds!(), " AND succeeded_at >= $1 AND succeeded_at < $2
               ORDER BY succeeded_at, id LIMIT (SELECT $5::bigint))
              UNION ALL (", later_refunds!(), " AND succeeded_at < $1 AND failed_at >= $1 AND failed_at < $2)
              ORDER BY succeeded_at, id LIMIT $5) AS refund
        JOIN LATERAL (VALUES (succeeded_at, -1), (failed_at, 1)) AS movement (moved_at, sign)
            ON moved_at >= $1 AND moved_at < $2
        CROSS JOIN LATERAL (SELECT ", sale_columns!(), ", gift_card_products
            FROM sales WHERE order_id = refund.order_id LIMIT 1) AS sale
        LEFT JOIN LATERAL (
            SELECT coalesce((tax_rate ->> 'percent')::numeric, tax_percent) AS tax_percent, tax_category,
                   tax_rate -> 'owed_to' AS owed_to, sum(gross - tax) AS net, sum(tax) AS tax
            FROM order_refund_parts WHERE refund_id = refund.id AND ", is_revenue!(), " GROUP BY 1, 2, 3) AS part ON true",
        exchanged_for!("refund.id"), "
        ORDER BY succeeded_at, refund.id, sign, tax_percent DESC NULLS LAST, tax_category, owed_to");
    /// `$2` is the last day. A test order's document from a real series is always listed, so that the series has no gap.
    BOOK_INVOICES = concat!("SELECT id, order_id, CASE WHEN kind <> 'supplement' THEN nullif(refund_id, order_id) END AS refund_id, document,
               test OR (SELECT test FROM sales WHERE order_id = invoices.order_id) IS TRUE AS test
        FROM invoices
        WHERE (issued_on, id) > (greatest($1::date, (SELECT issued_on FROM invoices WHERE id = $4)), $4)
          AND issued_on <= $2 AND ", is_counted!(), "
        ORDER BY issued_on, id LIMIT (SELECT $5::bigint)");
}

/// A page of a file.
pub struct Page {
    /// The names of each entry's cells.
    pub columns: &'static [&'static str],
    /// The entries, oldest first.
    pub entries: Vec<Entry>,
    /// The last entry's id, if the page is full.
    pub next: Option<Uuid>,
}

/// Sums the sales and refunds of a period, per currency.
pub async fn sums(db: &Connection, period: &Period) -> Result<Vec<Sums>, Error> {
    let rows = db.query(SALES_SUMS, &[&period.start, &period.end, &period.shop.live]).await?;
    let sums = |row: &Row| {
        Ok(Sums {
            currency: currency(row)?,
            orders: row.get("orders"),
            goods: row.get("goods"),
            discounts: row.get("discounts"),
            credited: row.get("credited"),
            exchanges: row.get("exchanges"),
            tax: row.get("tax"),
            total: row.get("total"),
        })
    };
    rows.iter().map(sums).collect()
}

/// Reads a page of the orders that were confirmed, and the edits that added lines or shipping, in a period.
pub async fn orders(db: &Connection, period: &Period, after: Option<Uuid>) -> Result<Page, Error> {
    const COLUMNS: &[&str] = &[
        "date",
        "status",
        "order_number",
        "invoice_number",
        "customer",
        "company",
        "country",
        "region",
        "payment_method",
        "order_id",
    ];
    let (after, limit) = (after.unwrap_or_default(), i64::from(PAGE_ENTRIES));
    let rows = db.query(BOOK_ORDERS, &[&period.start, &period.end, &period.shop.live, &after, &limit]).await?;
    let mut entries = Vec::with_capacity(rows.len());
    for row in &rows {
        let amounts = match row.get::<_, Option<Json<Vec<TaxLine>>>>("tax_lines") {
            Some(Json(lines)) => lines.iter().map(Taxed::from).collect(),
            None => vec![taxed(row, None)?],
        };
        let mut cells = vec![day(row, "sold_at", period).to_string(), text(row, "status").to_lowercase()];
        cells.extend(order_cells(row));
        entries.push(Entry { cells, amounts, test: row.get("test") });
    }
    let next = rows.get(usize::from(PAGE_ENTRIES) - 1).map(|row| row.get("id"));
    Ok(Page { columns: COLUMNS, entries: per_place(entries, COLUMNS), next })
}

/// Reads a page of the refunds that succeeded or were reversed in a period.
pub async fn refunds(db: &Connection, period: &Period, after: Option<Uuid>) -> Result<Page, Error> {
    const COLUMNS: &[&str] = &[
        "date",
        "type",
        "document_number",
        "order_number",
        "invoice_number",
        "customer",
        "company",
        "country",
        "region",
        "payment_method",
        "order_id",
        "refund_id",
        "reason",
    ];
    let (after, limit) = (after.unwrap_or_default(), i64::from(PAGE_ENTRIES));
    let rows = db.query(BOOK_REFUNDS, &[&period.start, &period.end, &period.shop.live, &after, &limit]).await?;
    let (mut entries, mut ids) = (Vec::with_capacity(rows.len()), Vec::new());
    let movement = |row: &Row| (row.get::<_, Uuid>("id"), row.get::<_, i32>("sign"));
    for rates in rows.chunk_by(|a, b| movement(a) == movement(b)) {
        entries.extend(refund_entries(rates, period)?);
        ids.push(rates[0].get::<_, Uuid>("id"));
    }
    ids.dedup();
    Ok(Page {
        columns: COLUMNS,
        entries: per_place(entries, COLUMNS),
        next: ids.get(usize::from(PAGE_ENTRIES) - 1).copied(),
    })
}

/// Returns the exchanged and the refunded part of one movement, given one row per rate.
fn refund_entries(rates: &[Row], period: &Period) -> Result<Vec<Entry>, Error> {
    let credited = |row: &Row| {
        let percent = row.get::<_, Option<Decimal>>("tax_percent").and_then(Percent::from_decimal);
        let category = row.get::<_, Option<&str>>("tax_category").and_then(|code| {
            TaxCategory::from_code(code)
                .map(TaxCategory::code)
                .or(ReverseCharge::from_code(code).map(ReverseCharge::code))
        });
        let owed_to = row.get::<_, Option<Json<_>>>("owed_to").map(|Json(place)| place);
        taxed(row, percent.zip(category)).map(|amount| Taxed { owed_to, ..amount })
    };
    let (row, credited) = (&rates[0], rates.iter().map(credited).collect::<Result<Vec<_>, _>>()?);
    let (exchanged, refunded) = match row.get::<_, Option<Decimal>>("added_total") {
        Some(_) => {
            split_exchange(credited, money(row, "added_total")?, money(row, "added_tax")?).map_err(Error::internal)?
        }
        None => (Vec::new(), credited),
    };
    let is_reversal = row.get::<_, i32>("sign") > 0;
    let entry = |(kind, mut amounts): (&str, Vec<Taxed>)| {
        let mut cells = vec![day(row, "moved_at", period).to_string(), kind.to_owned(), text(row, "document_number")];
        cells.extend(order_cells(row));
        cells.extend([row.get::<_, Uuid>("id").to_string(), text(row, "reason")]);
        if !is_reversal {
            amounts = amounts.into_iter().map(Taxed::negated).collect::<Result<_, _>>().map_err(Error::internal)?;
        }
        Ok(Entry { cells, amounts, test: row.get("test") })
    };
    [("exchange", exchanged), (if is_reversal { "reversal" } else { "refund" }, refunded)]
        .into_iter()
        .map(entry)
        .collect()
}

/// Reads a page of the invoices and credit notes that were issued in a period.
pub async fn invoices(db: &Connection, period: &Period, after: Option<Uuid>) -> Result<Page, Error> {
    const COLUMNS: &[&str] = &[
        "date",
        "type",
        "document_number",
        "corrects_number",
        "order_number",
        "customer",
        "company",
        "billing_country",
        "shipping_country",
        "order_id",
        "refund_id",
    ];
    let (after, limit) = (after.unwrap_or_default(), i64::from(PAGE_INVOICES));
    let rows =
        db.query(BOOK_INVOICES, &[&period.days.from, &period.days.to, &period.shop.live, &after, &limit]).await?;
    let next = rows.get(usize::from(PAGE_INVOICES) - 1).map(|row| row.get("id"));
    Ok(Page { columns: COLUMNS, entries: rows.iter().map(invoice_entry).collect::<Result<_, _>>()?, next })
}

fn invoice_entry(row: &Row) -> Result<Entry, Error> {
    let Json(mut document) = row.try_get::<_, Json<Invoice>>("document").map_err(Error::internal)?;
    // Gift cards get a row without a rate, so that they are not taken for tax-free revenue.
    let cards = document.lines.extract_if(.., |line| line.gift_card).map(|line| line.gross);
    let net = Money::sum(document.currency, cards).map_err(Error::internal)?;
    let cards = (!net.is_zero()).then(|| Taxed { rate: None, net, tax: Money::zero(document.currency), owed_to: None });
    let tax_lines = document.totals().map_err(Error::internal)?.tax_lines;
    let stated = tax_lines.iter().map(Taxed::from).chain(cards);
    let (kind, amounts): (&str, Vec<Taxed>) = match document.kind {
        Kind::Invoice | Kind::Supplement => ("invoice", stated.collect()),
        Kind::Correction => ("correction", stated.collect()),
        Kind::CreditNote => {
            ("credit_note", stated.map(Taxed::negated).collect::<Result<_, _>>().map_err(Error::internal)?)
        }
    };
    let cells = vec![
        document.issued_on.to_string(),
        kind.to_owned(),
        document.number,
        document
            .corrects
            .iter()
            .chain(&document.also_corrects)
            .map(|it| it.number.as_str())
            .collect::<Vec<_>>()
            .join(" "),
        document.order_number,
        document.buyer.name,
        document.buyer.company.unwrap_or_default(),
        document.buyer.country_code,
        document.ship_to.map(|recipient| recipient.country_code).unwrap_or_default(),
        row.get::<_, Uuid>("order_id").to_string(),
        row.get::<_, Option<Uuid>>("refund_id").map(|id| id.to_string()).unwrap_or_default(),
    ];
    Ok(Entry { cells, amounts, test: row.get("test") })
}

/// Returns the cells from `order_number` to `order_id`.
fn order_cells(row: &Row) -> Vec<String> {
    let id: OrderId = row.get("order_id");
    let mut cells = vec![row.get::<_, Option<String>>("order_number").unwrap_or_else(|| OrderNumber::short(id).into())];
    let columns = ["invoice_number", "customer", "company", "country_code", "region_code", "payment_method"];
    cells.extend(columns.map(|column| text(row, column)));
    cells.push(id.to_string());
    cells
}

fn text(row: &Row, column: &str) -> String {
    row.get::<_, Option<String>>(column).unwrap_or_default()
}

fn day(row: &Row, column: &str, period: &Period) -> NaiveDate {
    row.get::<_, DateTime<Utc>>(column).with_timezone(&period.shop.time_zone).date_naive()
}

pub fn currency(row: &Row) -> Result<Currency, Error> {
    row.get::<_, &str>("currency").parse().map_err(Error::internal)
}

fn taxed(row: &Row, rate: Option<(Percent, &'static str)>) -> Result<Taxed, Error> {
    let currency = currency(row)?;
    let money = |column: &str| {
        Money::from_decimal(row.get::<_, Option<Decimal>>(column).unwrap_or_default(), currency)
            .map_err(Error::internal)
    };
    Ok(Taxed { rate, net: money("net")?, tax: money("tax")?, owed_to: None })
}

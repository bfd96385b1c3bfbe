//! SQL for invoices, their counters, and taking orders from the queue.

use std::collections::{BTreeMap, HashMap};

use chrono::NaiveDate;
use database::{Command, Connection, Database, Row, Transaction};
use domain::{InvoiceId, OrderId, UserId};
use invoice::{Kind, Logo, Reference, Totals};
use json::Json;
use mail::Mail;
use orders_client::invoices::{Invoice, InvoiceKind};
use service::Error;

use super::model::{Books, Draft, Reserved, Selection, Subject};
use crate::after_sale::sale::repository::{refunds_of, shipping_parts};
use crate::record::invoicing::Reason;
use crate::record::prices::origins;
use crate::record::repository::{by_id, money};

macro_rules! columns {
    () => {
        "id, kind, number, issued_on, order_id, order_number, buyer_name, currency, net, tax, total, refund_id, \
         corrects_number, has_xml, test"
    };
}

database::statements! {
    DUE_INVOICES = "SELECT
        ARRAY(SELECT order_id FROM invoices_due WHERE next_attempt_at <= now() ORDER BY order_id LIMIT $1) AS orders,
        (SELECT coalesce(extract(epoch FROM now() - min(queued_at)), 0)::float8 FROM invoices_due) AS oldest_age_s";
    TAKE_DUE_INVOICES = "DELETE FROM invoices_due WHERE order_id = ANY (ARRAY(
            SELECT order_id FROM invoices_due WHERE order_id = ANY ($1) FOR UPDATE SKIP LOCKED))
        RETURNING order_id, reasons";
    POSTPONE_INVOICE = "UPDATE invoices_due SET next_attempt_at = now() + interval '1 minute' WHERE order_id = $1";
    INVOICE_FACTS = "SELECT o.id, o.price_details, o.entered_by IS NOT NULL AS is_entered,
            edits_of_shipping(o.id) AS shipping_edits,
            s.payload #> '{vat,exchange_rate}' AS exchange_rate,
            o.priced_subtotal IS NOT DISTINCT FROM o.subtotal AS is_priced,
            coalesce((o.price_details -> 'tax_included')::boolean, o.included_tax > 0) AS tax_included,
            (SELECT min(at) FROM timeline WHERE order_id = o.id AND event = 'OrderConfirmed' AND NOT o.was_held) AS paid_at
        FROM orders o JOIN saga_states s ON s.order_id = o.id WHERE o.id = ANY ($1)";
    ISSUED_DOCUMENTS = "SELECT order_id, kind, refund_id, number, issued_on,
            CASE WHEN kind = 'invoice' THEN document END AS document
        FROM invoices WHERE order_id = ANY ($1)";
    /// Locks the counters until the transaction ends, in key order.
    RESERVE_NUMBERS = "INSERT INTO invoice_series AS counter (series, last_sequence, last_issued_on)
        SELECT series, wanted, $3::date FROM unnest($1::text[], $2::bigint[]) AS needed (series, wanted) ORDER BY series
        ON CONFLICT (series) DO UPDATE
        SET last_sequence = counter.last_sequence + excluded.last_sequence,
            last_issued_on = greatest(counter.last_issued_on, excluded.last_issued_on)
        RETURNING series, last_sequence, last_issued_on";
    INSERT_INVOICES: NamedSql = "INSERT INTO invoices (id, kind, series, sequence, number, issued_on, order_id,
            order_number, user_id, refund_id, corrects_number, buyer_name, currency, net, tax, total, document, has_xml,
            test)
        SELECT * FROM unnest($id::uuid[], $kind::text[], $series::text[], $sequence::bigint[], $number::text[],
            $issued_on::date[], $order_id::uuid[], $order_number::text[], $user_id::uuid[], $refund_id::uuid[],
            $corrects_number::text[], $buyer_name::text[], $currency::text[], $net::numeric[], $tax::numeric[],
            $total::numeric[], $document::jsonb[], $has_xml::boolean[], $test::boolean[])";
    LIST_INVOICES = concat!("SELECT ", columns!(), " FROM invoices
        WHERE issued_on >= $1 AND (issued_on, id) < ($2::date, $3::uuid)
        ORDER BY issued_on DESC, id DESC LIMIT (SELECT $4::bigint)");
    SEARCH_INVOICES = concat!("WITH found AS MATERIALIZED (
            SELECT ", columns!(), " FROM invoices WHERE number = $5 OR order_number = $6)
        SELECT ", columns!(), " FROM found
        WHERE issued_on >= $1 AND (issued_on, id) < ($2::date, $3::uuid) ORDER BY issued_on DESC, id DESC LIMIT $4");
    INVOICES_OF_ORDERS = concat!("SELECT ", columns!(), " FROM invoices
        WHERE order_id = ANY ($1) AND ($2::uuid[] IS NULL OR user_id = ANY ($2)) ORDER BY kind <> 'invoice', id");
    FIND_INVOICE = "SELECT order_id, user_id, document, width, height, pixels
        FROM invoices LEFT JOIN invoice_logos ON url = document ->> 'logo' WHERE id = $1";
    FIND_LOGO = "SELECT url FROM invoice_logos WHERE url = $1";
    INSERT_LOGO = "INSERT INTO invoice_logos (url, width, height, pixels) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING";
}

/// Returns up to `limit` orders that are due, and the age of the oldest queued one in seconds.
pub async fn due(database: &Database, limit: i64) -> Result<(Vec<OrderId>, f64), database::Error> {
    let db = database.read().await?;
    let row = db.query_one(DUE_INVOICES, &[&limit]).await?;
    Ok((row.get("orders"), row.get("oldest_age_s")))
}

/// Removes these orders from the queue, except those that another transaction has locked.
pub async fn take(tx: &Transaction, orders: &[OrderId]) -> Result<BTreeMap<OrderId, Vec<Reason>>, database::Error> {
    let taken = |row: &Row| -> (OrderId, Vec<Reason>) {
        let names: Vec<&str> = row.get("reasons");
        (row.get("order_id"), Reason::ALL.into_iter().filter(|reason| names.contains(&reason.as_str())).collect())
    };
    Ok(tx.query(TAKE_DUE_INVOICES, &[&orders]).await?.iter().map(taken).collect())
}

/// Delays the next attempt for an order by a minute.
pub async fn postpone(database: &Database, order: OrderId) -> Result<(), database::Error> {
    let tx = database.write_autocommit().await?;
    tx.execute(POSTPONE_INVOICE, &[&order]).await.map(drop)
}

/// Loads orders with their refunds and documents. Unknown ids are omitted.
pub async fn books(db: &Connection, ids: &[OrderId]) -> Result<HashMap<OrderId, Books>, Error> {
    let mut orders = by_id(db, ids).await?;
    let mut refunds = refunds_of(db, ids).await?;
    let commands = [INVOICE_FACTS, ISSUED_DOCUMENTS].map(|sql| Command::read(sql).with(ids));
    let rows = db.all(&commands).await?;
    let mut all = HashMap::with_capacity(orders.len());
    for row in &rows[0] {
        let id: OrderId = row.get("id");
        let Some(order) = orders.remove(&id) else { continue };
        let shipping = shipping_parts(row, &order);
        let books = Books {
            tax_included: row.get("tax_included"),
            paid_at: row.get("paid_at"),
            is_entered: row.get("is_entered"),
            exchange_rate: row.get::<_, Option<Json<_>>>("exchange_rate").map(|Json(rate)| rate),
            origins: origins(&order, shipping.len(), &row.get::<_, Vec<_>>("shipping_edits")),
            shipping,
            refunds: refunds.remove(&id).unwrap_or_default(),
            invoice: None,
            issued: BTreeMap::new(),
            order,
        };
        all.insert(id, books);
    }
    for row in &rows[1] {
        let Some(books) = all.get_mut(&row.get::<_, OrderId>("order_id")) else { continue };
        let subject = match kind(row) {
            Kind::Invoice => {
                books.invoice = Some(document(row)?);
                Subject::Checkout
            }
            Kind::Supplement => Subject::Edit(row.get("refund_id")),
            Kind::CreditNote if is_annulment(row) => Subject::Annulment,
            Kind::CreditNote => Subject::Refund(row.get("refund_id")),
            Kind::Correction => Subject::Reversal(row.get("refund_id")),
        };
        books.issued.insert(subject, Reference { number: row.get("number"), issued_on: row.get("issued_on") });
    }
    Ok(all)
}

/// Reserves a number for each draft. Other workers wait for the same series until the transaction ends.
pub async fn reserve(
    tx: &Transaction,
    drafts: &[Draft],
    today: NaiveDate,
) -> Result<BTreeMap<String, Reserved>, database::Error> {
    let mut counts: BTreeMap<&str, i64> = BTreeMap::new();
    for draft in drafts {
        *counts.entry(draft.series.as_str()).or_default() += 1;
    }
    let (series, wanted): (Vec<&str>, Vec<i64>) = counts.iter().map(|(series, count)| (*series, *count)).unzip();
    let mut reserved = BTreeMap::new();
    for row in tx.query(RESERVE_NUMBERS, &[&series, &wanted, &today]).await? {
        let series: String = row.get("series");
        let next = row.get::<_, i64>("last_sequence") - counts[series.as_str()] + 1;
        reserved.insert(series, Reserved { next, issued_on: row.get("last_issued_on") });
    }
    Ok(reserved)
}

/// Stores numbered documents, and queues their emails.
pub async fn insert(tx: &Transaction, drafts: &[Draft], emails: &[Mail]) -> Result<(), Error> {
    let totals: Result<Vec<Totals>, _> = drafts.iter().map(|it| it.document.totals()).collect();
    let totals = totals.map_err(Error::internal)?;
    let insert = Command::named(INSERT_INVOICES)
        .set_column("id", drafts, |it| it.id)
        .set_column("kind", drafts, |it| kind_name(it.document.kind))
        .set_column("series", drafts, |it| it.series.as_str())
        .set_column("sequence", drafts, |it| it.sequence)
        .set_column("number", drafts, |it| it.document.number.as_str())
        .set_column("issued_on", drafts, |it| it.document.issued_on)
        .set_column("order_id", drafts, |it| it.order_id)
        .set_column("order_number", drafts, |it| it.document.order_number.as_str())
        .set_column("user_id", drafts, |it| it.user_id)
        .set_column("refund_id", drafts, |it| match it.subject {
            Subject::Checkout => None,
            Subject::Annulment => Some(it.order_id.uuid()),
            Subject::Edit(id) => Some(id.uuid()),
            Subject::Refund(id) | Subject::Reversal(id) => Some(id.uuid()),
        })
        .set_column("corrects_number", drafts, |it| {
            it.document.corrects.as_ref().map(|earlier| earlier.number.as_str())
        })
        .set_column("buyer_name", drafts, |it| {
            it.document.buyer.company.as_ref().unwrap_or(&it.document.buyer.name).as_str()
        })
        .set_column("currency", drafts, |it| it.document.currency.code())
        .set_column("net", &totals, |it| it.net.decimal())
        .set_column("tax", &totals, |it| it.tax.decimal())
        .set_column("total", &totals, |it| it.total.decimal())
        .set_column("document", drafts, |it| Json(&it.document))
        .set_column("has_xml", drafts, |it| invoice::xml(&it.document).is_some())
        .set_column("test", drafts, |it| it.document.test);
    let mut commands = vec![insert];
    commands.extend(mail::recording(emails));
    tx.all(&commands).await?;
    Ok(())
}

/// Lists documents, newest first.
pub async fn list(db: &Connection, selection: &Selection, rows: i64) -> Result<Vec<Invoice>, database::Error> {
    let Selection { from, before: (day, id), search } = selection;
    let found = match search {
        Some((number, order_number)) => {
            db.query(SEARCH_INVOICES, &[from, day, id, &rows, number, order_number]).await?
        }
        None => db.query(LIST_INVOICES, &[from, day, id, &rows]).await?,
    };
    found.iter().map(summary).collect()
}

/// Lists the documents of orders, each order's oldest first. If `user` is given, only those users'.
pub async fn of_orders(
    db: &Connection,
    ids: &[OrderId],
    user: Option<&[UserId]>,
) -> Result<Vec<Invoice>, database::Error> {
    db.query(INVOICES_OF_ORDERS, &[&ids, &user]).await?.iter().map(summary).collect()
}

/// A stored document, with its order and buyer.
pub struct Stored {
    /// Its order.
    pub order_id: OrderId,
    /// The order's customer.
    pub user_id: UserId,
    /// The content of the document.
    pub document: Box<invoice::Invoice>,
    /// The logo that it names.
    pub logo: Option<Logo>,
}

/// Loads a document. The connection is released before the caller renders it.
pub async fn find(database: &Database, id: InvoiceId) -> Result<Option<Stored>, database::Error> {
    let db = database.read().await?;
    let Some(row) = db.query_opt(FIND_INVOICE, &[&id]).await? else { return Ok(None) };
    let side = |column: &str| row.get::<_, i32>(column).cast_unsigned();
    let pixels: Option<Vec<u8>> = row.get("pixels");
    let logo = pixels.map(|pixels| Logo { width: side("width"), height: side("height"), pixels });
    Ok(Some(Stored {
        order_id: row.get("order_id"),
        user_id: row.get("user_id"),
        document: Box::new(document(&row)?),
        logo,
    }))
}

/// Returns the URL of a logo if its image is stored.
pub async fn copied_logo(db: &Connection, url: Option<&str>) -> Result<Option<String>, database::Error> {
    let Some(url) = url else { return Ok(None) };
    Ok(db.query_opt(FIND_LOGO, &[&url]).await?.map(|row| row.get("url")))
}

/// Stores the image of a logo, unless its URL already has one.
pub async fn insert_logo(database: &Database, url: &str, logo: &Logo) -> Result<(), database::Error> {
    let tx = database.write_autocommit().await?;
    let (width, height) = (logo.width.cast_signed(), logo.height.cast_signed());
    tx.execute(INSERT_LOGO, &[&url, &width, &height, &logo.pixels]).await.map(drop)
}

fn document(row: &Row) -> Result<invoice::Invoice, database::Error> {
    Ok(row.try_get::<_, Json<invoice::Invoice>>("document")?.0)
}

fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Invoice => "invoice",
        Kind::Supplement => "supplement",
        Kind::CreditNote => "credit_note",
        Kind::Correction => "correction",
    }
}

fn kind(row: &Row) -> Kind {
    let name: &str = row.get("kind");
    let kinds = [Kind::Invoice, Kind::Supplement, Kind::CreditNote, Kind::Correction];
    kinds.into_iter().find(|kind| kind_name(*kind) == name).expect("the column's CHECK allows only known kinds")
}

/// An annulment has no refund, and stores its order's id in that place.
fn is_annulment(row: &Row) -> bool {
    row.get::<_, Option<OrderId>>("refund_id") == Some(row.get("order_id"))
}

fn summary(row: &Row) -> Result<Invoice, database::Error> {
    let (refund_id, corrects_number) = match kind(row) {
        Kind::Supplement => (None, None),
        _ if is_annulment(row) => (None, row.get("corrects_number")),
        _ => (row.get("refund_id"), row.get("corrects_number")),
    };
    Ok(Invoice {
        id: row.get("id"),
        kind: if kind(row) == Kind::CreditNote { InvoiceKind::CreditNote } else { InvoiceKind::Invoice },
        number: row.get("number"),
        issued_on: row.get("issued_on"),
        order_id: row.get("order_id"),
        order_number: row.get("order_number"),
        buyer_name: row.get("buyer_name"),
        net: money(row, "net")?,
        tax: money(row, "tax")?,
        total: money(row, "total")?,
        refund_id,
        corrects_number,
        has_xml: row.get("has_xml"),
        test: row.get("test"),
    })
}

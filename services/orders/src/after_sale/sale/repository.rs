//! SQL that loads and saves a [`Sale`].

use std::collections::HashMap;

use database::{Command, Connection, Row, Transaction, outbox};
use domain::{Charges, Money, OrderId, OrderLine, ShippingPart};
use events::{RestockRequested, StockRestocked};
use json::Json;
use mail::Mail;
use orders_client::{Order, OrderItem};
use pricing::refunds::Share;
use serde_json::json;
use service::Error;

use super::model::Changes;
use super::{Line, PaymentView, Refund, RefundKind, RefundPart, Sale};
use crate::after_sale::stockroom;
use crate::checkout::repository::NewTimelineEntry;
use crate::checkout::runner::{self, Outcome};
use crate::checkout::saga::State;
use crate::record::invoicing::Reason;
use crate::record::model::not_found;
use crate::record::occasions::{self, Occasion};
use crate::record::prices::{OrderDetails, Prices};
use crate::record::repository::{invoice_queue, money};
use crate::record::units::Units;
use crate::{OrdersConfig, checkout, record};

database::statements! {
    HAS_INVOICE = "SELECT FROM invoices WHERE order_id = $1 LIMIT 1";
    SALE = "SELECT s.status, s.ending, s.compensation_log, s.asked, s.payload -> 'language' AS language, o.has_parcels,
                   o.refunds_revision, o.hold, o.currency, o.priced_subtotal IS NOT DISTINCT FROM o.subtotal AS is_priced, o.price_details,
                   EXISTS (SELECT FROM timeline WHERE order_id = o.id AND event = 'OrderConfirmed') AS was_confirmed,
                   (SELECT copied_at FROM sales WHERE order_id = o.id) AS copied_at, now() AS now,
                   edits_of_shipping(o.id) AS shipping_edits
        FROM orders o JOIN saga_states s ON s.order_id = o.id WHERE o.id = $1";
    UNITS = "SELECT quantity, shipped, cancelled, in_return, returned, credited, refunded, refund_failed, restocked,
                    restock_confirmed, written_off
        FROM order_items WHERE order_id = $1 ORDER BY id";
    /// One statement, so that a refund is never seen without its parts. Every refund has at least one.
    REFUNDS = "SELECT r.order_id, r.id, r.kind, r.status, r.amount, r.tax, r.currency, r.reason, r.return_id, r.asked_by,
                      r.failure_reason, r.created_at, r.succeeded_at, r.failed_at, p.position, p.product_id, p.quantity,
                      p.gross AS part_gross, p.tax AS part_tax, r.record_later, r.offset_amount, r.edit_id,
            r.part_of, to_jsonb(r.destination) AS destination
        FROM order_refunds r JOIN order_refund_parts p ON p.refund_id = r.id
        WHERE r.order_id = ANY ($1) ORDER BY r.order_id, r.created_at, r.id, p.position";
    REVISIONS = "SELECT id, refunds_revision, (SELECT token FROM sale_checks WHERE order_id = orders.id) AS token
        FROM orders WHERE id = ANY ($1)";
    TOUCH = "UPDATE orders
        SET version = greatest(version, $2), updated_at = CASE WHEN $2 > version THEN now() ELSE updated_at END,
            has_parcels = $3, refunds_revision = $4,
            shipped_at = CASE WHEN status <> 'CONFIRMED' THEN shipped_at END,
            delivered_at = CASE WHEN status <> 'CONFIRMED' THEN delivered_at END,
            balance_due = $5, has_store_credit = has_store_credit OR $6, hold = $7, hold_lost = $8
        WHERE id = $1";
    SAVE_UNITS = "UPDATE order_items i
        SET shipped = u.shipped, cancelled = u.cancelled, in_return = u.in_return, returned = u.returned,
            credited = u.credited, refunded = u.refunded, refund_failed = u.refund_failed, restocked = u.restocked,
            written_off = u.written_off
        FROM unnest($2::uuid[], $3::int[], $4::int[], $5::int[], $6::int[], $7::int[], $8::int[], $9::int[], $10::int[],
                    $11::int[])
            AS u (line_key, shipped, cancelled, in_return, returned, credited, refunded, refund_failed, restocked,
                  written_off)
        WHERE i.order_id = $1 AND coalesce(i.line_key, i.product_id) = u.line_key";
    SAVE_REFUND: NamedSql = "WITH refund AS (
            INSERT INTO order_refunds (id, order_id, kind, status, amount, tax, currency, reason, return_id, asked_by,
                                       failure_reason, created_at, succeeded_at, failed_at, record_later,
                offset_amount, destination, edit_id, part_of)
            VALUES ($id, $order_id, $kind, $status, $amount, $tax, $currency::text, $reason, $return_id, $asked_by,
                $failure_reason, $created_at, $succeeded_at, $failed_at, $record_later, $offset_amount,
                $destination::jsonb #>> '{}', $edit_id, $part_of)
            ON CONFLICT (id) DO UPDATE SET status = excluded.status, failure_reason = excluded.failure_reason,
                succeeded_at = excluded.succeeded_at, failed_at = excluded.failed_at, offset_amount = excluded.offset_amount)
        INSERT INTO order_refund_parts (refund_id, currency, position, product_id, quantity, gross, tax, tax_percent,
                                        tax_category, tax_rate)
        SELECT $id, $currency::text, part.*
        FROM unnest($position::int[], $product_id::uuid[], $quantity::int[], $gross::numeric[], $part_tax::numeric[],
            $tax_percent::numeric[], $tax_category::text[], $tax_rate::jsonb[]) AS part
        ON CONFLICT DO NOTHING";
    BEGIN_CHECK = "INSERT INTO sale_checks (order_id, due_at) VALUES ($1, now() + interval '1 second')
        ON CONFLICT (order_id) DO UPDATE
        SET token = excluded.token, due_at = least(sale_checks.due_at, excluded.due_at), attempts = 0";
    /// The age of a check measures how long the services take, so it restarts while only staff can act.
    RESTART_CHECK = "UPDATE sale_checks SET created_at = now() WHERE order_id = $1";
    END_CHECK = "DELETE FROM sale_checks WHERE order_id = $1 AND token = $2";
    CONFIRM_RESTOCKS = "UPDATE order_items i SET restock_confirmed = r.quantity
        FROM (SELECT order_id, product_id, max(quantity) AS quantity
              FROM unnest($1::uuid[], $2::uuid[], $3::int[]) AS line (order_id, product_id, quantity) GROUP BY 1, 2) AS r
        WHERE i.order_id = r.order_id AND i.product_id = r.product_id AND i.restock_confirmed < r.quantity";
}

impl Sale {
    /// Locks an order until the transaction ends, and loads it. It does not authorise anyone.
    ///
    /// Errors: `order_not_found`.
    pub async fn lock(tx: &Transaction, id: OrderId) -> Result<Sale, Error> {
        checkout::repository::lock(tx, &[id]).await?;
        Sale::read(tx, id).await
    }

    /// Loads an order without locking it, for a preview. Do not save the result.
    ///
    /// Errors: `order_not_found`.
    pub async fn read(db: &Connection, id: OrderId) -> Result<Sale, Error> {
        db.snapshot(Box::pin(Sale::load(db, id))).await
    }

    async fn load(db: &Connection, id: OrderId) -> Result<Sale, Error> {
        let order = record::repository::order(db, id).await?;
        let commands =
            [Command::read(SALE).with(id), Command::read(REFUNDS).with(vec![id]), Command::read(UNITS).with(id)];
        let rows = db.all(&commands).await?;
        let row = rows[0].first().ok_or_else(not_found)?;
        let pending: Vec<String> = row.get("compensation_log");
        let state = checkout::model::state_from(row.get("status"), row.get("ending"), &pending, row.get("asked"))
            .ok_or_else(|| Error::internal(format!("the saga of order {id} cannot be read")))?;
        let has_parcels: bool = row.get("has_parcels");
        let is_shipped = matches!(state, State::Shipped | State::Delivered);
        let line = |item: &Row| {
            let units = Units::of_row(item)?;
            let [restock_confirmed, written_off] =
                ["restock_confirmed", "written_off"].map(|column| item.get::<_, i32>(column).cast_unsigned());
            Ok(Line { units: if is_shipped { units.all_shipped() } else { units }, restock_confirmed, written_off })
        };
        Ok(Sale {
            was_confirmed: state.is_sold() || row.get("was_confirmed"),
            state: if state == State::Confirmed && has_parcels { State::PartlyShipped } else { state },
            language: row.get::<_, Option<Json<_>>>("language").and_then(|Json(language)| language),
            lines: rows[2].iter().map(line).collect::<Result<_, database::Error>>()?,
            shipping: shipping_parts(row, &order),
            shipping_edits: row.get("shipping_edits"),
            refunds: refunds_from(&rows[1])?.remove(&id).unwrap_or_default(),
            has_implicit_parcel: is_shipped && !has_parcels,
            now: row.get("now"),
            refunds_revision: row.get("refunds_revision"),
            hold: order.amount_held.map(|_| money(row, "hold")).transpose()?,
            copied_at: row.get("copied_at"),
            unspent_gift_cards: None,
            changes: Changes::default(),
            order,
        })
    }

    /// Writes all changes of a locked sale, and moves its saga to match its units.
    pub async fn save(mut self, tx: &Transaction, config: &OrdersConfig) -> Result<(), Error> {
        let order_id = self.order.id;
        self.request_restock();
        self.publish_update();
        let entry = |(cause, detail)| NewTimelineEntry { order_id, cause, detail };
        let timeline: Vec<NewTimelineEntry> = self.changes.timeline.drain(..).map(entry).collect();
        let changes = &self.changes;
        // Before the saga's own entries, and before `has_parcels` changes the state that the saga starts from.
        if !timeline.is_empty() {
            tx.run(&checkout::repository::save(config, &[], &timeline)).await?;
        }
        if let Some(step) = self.saga_step()
            && Box::pin(runner::advance(tx, config, &[step])).await? != [Outcome::Done]
        {
            return Err(Error::internal(format!("the saga of order {order_id} contradicts its units")));
        }
        let mut commands = Vec::new();
        let is_changed = changes.is_update() || !timeline.is_empty();
        if is_changed || !changes.refunds.is_empty() {
            let version = self.order.version + i64::from(is_changed);
            let has_parcels = !self.has_implicit_parcel && self.lines.iter().any(|line| line.units.shipped > 0);
            let revision = self.refunds_revision + i64::from(changes.is_revision());
            let has_balance = self.order.balance_due.or(self.order.amount_held).is_some() && !changes.cancels_order;
            let balance = has_balance.then(|| self.order.unpaid().decimal());
            let touch = Command::new(TOUCH).with(order_id).with(version).with(has_parcels).with(revision);
            let touch = touch.with(balance).with(self.refunds.iter().any(Refund::is_store_credit));
            commands.push(touch.with(self.hold.map(Money::decimal)).with(self.order.hold_lost));
        }
        commands.extend(changes.has_new_units.then(|| self.save_units()));
        commands.extend(stockroom::repository::locate_restocks(order_id, &changes.restock_locations));
        let refunds = self.refunds.iter().filter(|refund| changes.refunds.contains(&refund.id));
        commands.extend(refunds.map(|refund| self.save_refund(refund)));
        // An invoice waits for the end of a card hold, which decides whether it asks for money.
        let has_ended_hold = changes.has_ended_hold && !changes.cancels_order;
        if has_ended_hold {
            commands.extend(invoice_queue::queue(config, &[order_id], Reason::Confirmation));
        }
        let has_shipped = self.lines.iter().any(|line| line.units.shipped > 0);
        if self.has_first_parcel() && self.hold.is_none() || has_ended_hold && has_shipped {
            commands.extend(invoice_queue::queue(config, &[order_id], Reason::Shipment));
        }
        if self.has_settled_refunds() {
            commands.extend(invoice_queue::queue(config, &[order_id], Reason::Refund));
        }
        if changes.needs_check {
            commands.push(Command::new(BEGIN_CHECK).with(order_id));
        } else if let Some(token) = changes.finished_check {
            commands.push(Command::new(END_CHECK).with(order_id).with(token));
        }
        commands.extend(changes.waits_for_staff.then(|| Command::new(RESTART_CHECK).with(order_id)));
        if !commands.is_empty() {
            tx.all(&commands).await?;
        }
        Box::pin(self.email_plain_refunds(tx, config)).await?;
        if !self.changes.silent_refunds.is_empty() {
            let silent = Vec::from_iter(self.changes.silent_refunds.iter().copied().map(Occasion::Refund));
            occasions::mute(tx, self.order.id, &silent).await?;
        }
        let downloads = self.downloads_email(&config.shop.get());
        if let Some(email) = downloads.filter(|_| config.sends_email.get()) {
            mail::record(tx, &[email]).await?;
        }
        drop(commands);
        Box::pin(self.record_events(tx)).await
    }

    /// Records the events of a change that is written. A restock request gets the units as they are stored now.
    async fn record_events(&mut self, tx: &Transaction) -> Result<(), Error> {
        let mut drafts = std::mem::take(&mut self.changes.drafts);
        for draft in drafts.iter_mut().filter(|draft| draft.envelope.is::<RestockRequested>()) {
            let (mut units, _) = stockroom::repository::units(tx, &[self.order.id]).await?;
            // An event may wait in a queue, so the ages of moves would be wrong.
            let units = units.pop().map(|units| domain::OrderUnits { moves: Vec::new(), ..units });
            let request = RestockRequested { units, ..self.restock_request() };
            draft.envelope.payload = serde_json::value::to_raw_value(&request).map_err(Error::internal)?;
        }
        if !drafts.is_empty() {
            outbox::record(tx, &drafts).await?;
        }
        Ok(())
    }

    /// Queues an email for each new refund of a plain amount, unless its credit note brings one.
    async fn email_plain_refunds(&self, tx: &Transaction, config: &OrdersConfig) -> Result<(), Error> {
        let (order, new) = (&self.order, &self.changes.plain_refunds);
        if new.is_empty() || !config.sends_email.get() || tx.query_opt(HAS_INVOICE, &[&order.id]).await?.is_some() {
            return Ok(());
        }
        let language = config.shop.get().language(self.language);
        let email = |refund: &Refund| {
            let details = json!({ "amount": refund.amount, "tax": refund.tax, "items": [], "cancelled": [],
                "shipping": Money::zero(refund.amount.currency()) });
            let data = json!({ "order_id": order.id, "refund": details });
            Mail::new("order_refunded", refund.id.uuid(), order.user_id, language, data)
        };
        let emails = Vec::from_iter(self.refunds.iter().filter(|refund| new.contains(&refund.id)).map(email));
        Ok(mail::record(tx, &emails).await?)
    }

    fn save_units(&self) -> Command<'_> {
        let counts: [fn(&Units) -> u32; 8] = [
            |units| units.shipped,
            |units| units.cancelled,
            |units| units.returning,
            |units| units.returned,
            |units| units.credited,
            |units| units.refunded,
            |units| units.refund_failed,
            |units| units.restocked,
        ];
        let command = Command::new(SAVE_UNITS).with(self.order.id).column(&self.order.items, OrderItem::line_key);
        counts
            .iter()
            .fold(command, |command, count| command.column(&self.lines, |line| count(&line.units).cast_signed()))
            .column(&self.lines, |line| line.written_off.cast_signed())
    }

    fn save_refund<'a>(&'a self, refund: &'a Refund) -> Command<'a> {
        let kind = match refund.kind {
            RefundKind::Items => "items",
            RefundKind::Amount => "amount",
        };
        Command::named(SAVE_REFUND)
            .set("id", refund.id)
            .set("order_id", self.order.id)
            .set("kind", kind)
            .set("status", refund.status.as_str())
            .set("amount", refund.amount.decimal())
            .set("tax", refund.tax.decimal())
            .set("currency", refund.amount.currency().code())
            .set("reason", &refund.reason)
            .set("return_id", refund.return_id)
            .set("asked_by", refund.asked_by)
            .set("failure_reason", &refund.failure_reason)
            .set("created_at", refund.created_at)
            .set("succeeded_at", refund.succeeded_at)
            .set("failed_at", refund.failed_at)
            .set_column("position", &refund.parts, |part| i32::try_from(part.position).expect("an order has few lines"))
            .set_column("product_id", &refund.parts, |part| part.product_id)
            .set_column("quantity", &refund.parts, |part| part.share.quantity.cast_signed())
            .set_column("gross", &refund.parts, |part| part.share.gross.decimal())
            .set_column("part_tax", &refund.parts, |part| part.share.tax.decimal())
            .set_column("tax_percent", &refund.parts, |part| {
                self.rate_at(part.position).map(|rate| rate.percent.decimal())
            })
            .set_column("tax_category", &refund.parts, |part| {
                self.rate_at(part.position).map(domain::AppliedRate::code)
            })
            .set("record_later", refund.record_later)
            .set_column("tax_rate", &refund.parts, |part| {
                let rate = self.rate_at(part.position);
                rate.filter(|rate| {
                    !rate.components.is_empty()
                        || rate.percent.has_four_decimals()
                        || rate.home_vat
                        || rate.owed_to.is_some()
                })
                .map(Json)
            })
            .set("offset_amount", refund.offset.decimal())
            .set("destination", refund.destination.map(Json))
            .set("edit_id", refund.edit_id)
            .set("part_of", refund.part_of)
    }
}

/// Returns the stored shipping parts, or allocates the tax of an order that the previous release priced.
pub fn shipping_parts(row: &Row, order: &Order) -> Vec<ShippingPart> {
    if row.get("is_priced") {
        let details: Option<Json<OrderDetails>> = row.get("price_details");
        return details.map(|Json(details)| details.shipping_parts).unwrap_or_default();
    }
    let line = |item: &OrderItem| OrderLine {
        product_id: item.product_id,
        line_key: item.line_key,
        name: String::new(),
        sku: None,
        quantity: item.quantity,
        unit_price: item.unit_price,
        compare_at_price: None,
        discount: None,
        download: false,
        final_sale: item.final_sale,
        by_staff: None,
        inputs: Vec::new(),
    };
    let included_tax = order.included_tax.unwrap_or(Money::zero(order.total.currency()));
    let charges = Charges { shipping_total: order.shipping_total, tax_total: order.tax_total, included_tax };
    let prices = Prices::allocated(&Vec::from_iter(order.items.iter().map(line)), charges);
    prices.map(|prices| prices.details.shipping_parts).unwrap_or_default()
}

/// Loads the refunds of several orders, each oldest first. Orders without a refund are omitted.
pub async fn refunds_of(db: &Connection, ids: &[OrderId]) -> Result<HashMap<OrderId, Vec<Refund>>, Error> {
    refunds_from(&db.query(REFUNDS, &[&ids]).await?)
}

fn refunds_from(rows: &[Row]) -> Result<HashMap<OrderId, Vec<Refund>>, Error> {
    let mut of_orders: HashMap<OrderId, Vec<Refund>> = HashMap::new();
    for parts in rows.chunk_by(|a, b| a.get::<_, uuid::Uuid>("id") == b.get::<_, uuid::Uuid>("id")) {
        let row = &parts[0];
        of_orders.entry(row.get("order_id")).or_default().push(Refund {
            id: row.get("id"),
            kind: if row.get::<_, &str>("kind") == "items" { RefundKind::Items } else { RefundKind::Amount },
            status: row.get::<_, &str>("status").parse().map_err(Error::internal)?,
            amount: money(row, "amount")?,
            tax: money(row, "tax")?,
            parts: parts.iter().map(part_from).collect::<Result<_, _>>()?,
            reason: row.get("reason"),
            return_id: row.get("return_id"),
            asked_by: row.get("asked_by"),
            record_later: row.get("record_later"),
            offset: money(row, "offset_amount")?,
            destination: row.get::<_, Option<Json<_>>>("destination").map(|Json(destination)| destination),
            edit_id: row.get("edit_id"),
            part_of: row.get("part_of"),
            failure_reason: row.get("failure_reason"),
            created_at: row.get("created_at"),
            succeeded_at: row.get("succeeded_at"),
            failed_at: row.get("failed_at"),
        });
    }
    Ok(of_orders)
}

fn part_from(row: &Row) -> Result<RefundPart, Error> {
    let quantity = row.get::<_, i32>("quantity").cast_unsigned();
    Ok(RefundPart {
        position: usize::try_from(row.get::<_, i32>("position")).map_err(Error::internal)?,
        product_id: row.get("product_id"),
        share: Share { quantity, gross: money(row, "part_gross")?, tax: money(row, "part_tax")? },
    })
}

/// Returns a view without refunds for each order that exists.
pub(super) async fn empty_views(db: &Connection, ids: &[OrderId]) -> Result<HashMap<OrderId, PaymentView>, Error> {
    let view = |row: &Row| PaymentView {
        revision: row.get("refunds_revision"),
        check: row.get("token"),
        ..PaymentView::default()
    };
    Ok(db.query(REVISIONS, &[&ids]).await?.iter().map(|row| (row.get("id"), view(row))).collect())
}

/// Records the products service's replies. The orders must be locked.
pub async fn confirm_restocks(tx: &Transaction, replies: &[StockRestocked]) -> Result<(), database::Error> {
    let lines = || replies.iter().flat_map(|reply| reply.lines.iter().map(|line| (reply.order_id, line)));
    if !replies.is_empty() {
        let command = Command::new(CONFIRM_RESTOCKS)
            .column(lines(), |(order_id, _)| order_id)
            .column(lines(), |(_, line)| line.product_id)
            .column(lines(), |(_, line)| line.quantity.cast_signed());
        tx.run(&command).await?;
    }
    Ok(())
}

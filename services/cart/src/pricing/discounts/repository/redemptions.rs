//! SQL for redemptions and usage counters.
//!
//! Lock order, after the carts: discounts by id, then single-use codes or redemptions. Every transaction that changes
//! the number of live redemptions first runs a locking statement on `discounts`. Even if that matches no row, it
//! conflicts with the table lock that setting a limit takes, so a new limit counts every redemption.

use std::collections::{BTreeSet, HashMap};

use database::{Command, Connection, Row, Transaction};
use domain::{DiscountId, Money, OrderId};
use events::OrderConfirmed;
use service::Error;

use crate::pricing::discounts::model::{Customer, Redemption, Rule, Settlement, code_key};
use crate::pricing::discounts::repository;

/// The keyed hash of the column `email`: HMAC-SHA-256 with independent inner and outer keys. The server computes it, so
/// that a checkout needs no statement to read the keys.
macro_rules! email_hash {
    () => {
        "(SELECT sha256(outer_key || sha256(inner_key || convert_to(email, 'UTF8'))) FROM redemption_keys WHERE latest)"
    };
}

pub(crate) use email_hash;

// `LIMIT` in a subquery forces one lookup per key, even if planned while the tables were small.
database::statements! {
    /// Columns are evaluated in order, so the discounts are locked first.
    LOCK_LIMITED = "SELECT ARRAY(
            SELECT id FROM discounts
            WHERE id = ANY($2::uuid[] || ARRAY(SELECT discount_id FROM discount_codes WHERE code = ANY($1)))
              AND (usage_limit IS NOT NULL OR per_customer_limit IS NOT NULL)
            ORDER BY id FOR NO KEY UPDATE),
        ARRAY(SELECT code FROM discount_codes WHERE code = ANY($1) AND single_use ORDER BY code FOR NO KEY UPDATE)";
    /// Separate from the locks, so that its snapshot includes what the previous lock holder committed.
    FIND_CODES = "SELECT c.code, c.single_use, d.id, d.terms, d.disabled,
            d.used + d.imported_uses AS used,
            (SELECT true FROM redemptions WHERE single_use_code = c.code AND state <> 'released' LIMIT 1) AS spent
        FROM discount_codes c CROSS JOIN LATERAL (SELECT * FROM discounts WHERE id = c.discount_id LIMIT 1) d
        WHERE c.code = ANY($1)";
    COUNTERS = "SELECT id, used + imported_uses AS used FROM discounts WHERE id = ANY($1)";
    COUNT_BY_CUSTOMER = concat!("SELECT position, limited.id, counted.*, (
            SELECT greatest(count(*) FILTER (WHERE order_number LIKE 'use %'), count(*) FILTER (WHERE order_number NOT LIKE 'use %'))
            FROM imported_code_uses WHERE email_hash = ", email_hash!(), "
                AND code = (SELECT key FROM imported_discounts WHERE discount_id = limited.id)) AS imported
        FROM unnest($1::uuid[]) AS limited (id),
             unnest($2::uuid[], $3::text[]) WITH ORDINALITY AS customer (user_id, email, position),
             LATERAL (
                SELECT count(*) AS uses, count(*) FILTER (WHERE state = 'held') > 0 AS is_held,
                       (array_agg(order_id) FILTER (WHERE state = 'held' AND user_id = customer.user_id))[1] AS own_order
                FROM (SELECT order_id, state, user_id FROM redemptions
                      WHERE user_id = customer.user_id AND discount_id = limited.id AND state <> 'released'
                      UNION SELECT order_id, state, user_id FROM redemptions
                      WHERE email_hash = ", email_hash!(), " AND discount_id = limited.id AND state <> 'released') AS own
             ) AS counted");
    /// Adds the changes `$2` to the counters of the discounts `$1`. Whether a discount has a counter is decided here,
    /// because its limit may be newer than the cached rule.
    COUNT_USES = "UPDATE discounts
        SET used = used + (SELECT sum(change)::int FROM unnest($1::uuid[], $2::int[]) AS changes (discount_id, change)
                           WHERE discount_id = discounts.id)
        WHERE id = ANY($1) AND usage_limit IS NOT NULL";
    HOLD_REDEMPTIONS = concat!("INSERT INTO redemptions
            (order_id, discount_id, single_use_code, user_id, email_hash, currency, discounted, order_total)
        SELECT order_id, discount_id, code, user_id, ", email_hash!(), ", currency, discounted, order_total
        FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::uuid[], $5::text[], $6::text[], $7::numeric[], $8::numeric[])
            AS held (order_id, discount_id, code, user_id, email, currency, discounted, order_total)");
    CLAIMED_KEYS = "SELECT code FROM unnest($1::text[]) AS wanted (code)
        WHERE (SELECT true FROM redemptions WHERE single_use_code = code AND state <> 'released' LIMIT 1)";
    LOCK_ORDER: WriteSql = "SELECT pg_advisory_xact_lock($1::bigint)";
    REDEMPTIONS_OF_ORDER = "SELECT discount_id FROM redemptions WHERE order_id = $1";
    LOCK_COUNTERS_OF_ORDERS = "SELECT id FROM discounts
        WHERE id = ANY(ARRAY(SELECT discount_id FROM redemptions WHERE order_id = ANY($1))) AND usage_limit IS NOT NULL
        ORDER BY id FOR NO KEY UPDATE";
    LOCK_REDEMPTIONS = "SELECT order_id, discount_id, state FROM redemptions WHERE order_id = ANY($1)
        ORDER BY order_id, discount_id FOR NO KEY UPDATE";
    SETTLE_REDEMPTIONS = "UPDATE redemptions r SET (state, discounted, order_total) = (
            SELECT coalesce(min(settled.state), r.state), coalesce(min(settled.discounted), r.discounted),
                   coalesce(min(settled.order_total), r.order_total)
            FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::numeric[], $5::numeric[])
                AS settled (order_id, discount_id, state, discounted, order_total)
            WHERE settled.order_id = r.order_id AND settled.discount_id = r.discount_id)
        WHERE r.order_id = ANY($1)";
}

/// The discounts to read.
pub struct Wanted {
    /// Codes, in the form of `code_key`.
    pub keys: Vec<String>,
    /// Automatic discounts that have a limit.
    pub automatic: Vec<DiscountId>,
}

impl Wanted {
    /// Selects the discounts of carts with these codes, which may repeat.
    pub fn of<'a>(automatic: &[Rule], codes: impl IntoIterator<Item = &'a String>) -> Wanted {
        let keys: BTreeSet<String> = codes.into_iter().map(|code| code_key(code)).collect();
        let limited = automatic.iter().filter(|rule| rule.is_limited()).map(|rule| rule.discount.id);
        Wanted { keys: keys.into_iter().collect(), automatic: limited.collect() }
    }
}

/// A code that exists.
#[derive(Clone)]
pub struct Code {
    /// Its discount.
    pub rule: Rule,
    /// Whether it is a generated code.
    pub single_use: bool,
    /// Whether it is a generated code with a live redemption.
    pub is_spent: bool,
}

/// Codes and usage counters.
#[derive(Default)]
pub struct Counts {
    /// The codes that exist, by key.
    pub codes: HashMap<String, Code>,
    /// Live redemptions per discount. Only meaningful for discounts with a usage limit.
    pub used: HashMap<DiscountId, u32>,
}

impl Counts {
    /// Returns a copy with only the codes that are wanted.
    pub fn only(&self, wanted: &Wanted) -> Counts {
        let codes = wanted.keys.iter().filter_map(|key| Some((key.clone(), self.codes.get(key)?.clone())));
        Counts { codes: codes.collect(), used: self.used.clone() }
    }
}

/// Reads codes and counters. Sends nothing if none are wanted.
pub async fn read(db: &Connection, wanted: &Wanted) -> Result<Counts, Error> {
    let mut commands = Vec::new();
    commands.extend((!wanted.keys.is_empty()).then(|| Command::read(FIND_CODES).with(&wanted.keys)));
    commands.extend((!wanted.automatic.is_empty()).then(|| Command::read(COUNTERS).with(&wanted.automatic)));
    counts(wanted, &db.all_by_keys(&commands).await?)
}

/// Locks the limited discounts and the single-use codes, and then reads like [`read`], in one round trip.
pub async fn lock(tx: &Transaction, wanted: &Wanted) -> Result<Counts, Error> {
    if wanted.keys.is_empty() && wanted.automatic.is_empty() {
        return Ok(Counts::default());
    }
    let mut commands = vec![Command::new(LOCK_LIMITED).with(&wanted.keys).with(&wanted.automatic)];
    commands.extend((!wanted.keys.is_empty()).then(|| Command::new(FIND_CODES).with(&wanted.keys)));
    commands.extend((!wanted.automatic.is_empty()).then(|| Command::new(COUNTERS).with(&wanted.automatic)));
    counts(wanted, &tx.all(&commands).await?[1..])
}

/// `results` has the rows of `FIND_CODES` if codes are wanted, and then any of `COUNTERS`.
fn counts(wanted: &Wanted, results: &[Vec<Row>]) -> Result<Counts, Error> {
    let used = results.iter().flatten().map(|row| (row.get("id"), row.get::<_, i32>("used").unsigned_abs())).collect();
    let mut codes = HashMap::new();
    for row in results.first().filter(|_| !wanted.keys.is_empty()).into_iter().flatten() {
        let (key, single_use): (String, bool) = (row.get("code"), row.get("single_use"));
        let mut rule = repository::rule(row)?;
        if single_use {
            rule.discount.code = Some(key.clone());
        }
        codes.insert(key, Code { rule, single_use, is_spent: row.get::<_, Option<bool>>("spent").is_some() });
    }
    Ok(Counts { codes, used })
}

/// One customer's live redemptions of one discount.
#[derive(Clone, Copy, Default)]
pub struct CustomerUses {
    /// Their number.
    pub count: u32,
    /// Whether one belongs to an order that is not paid yet.
    pub is_held: bool,
    /// That order, unless it only has the customer's email address, which anybody can enter.
    pub own_order: Option<OrderId>,
}

/// Counts each customer's live redemptions of each discount. Sends nothing if either list is empty.
pub async fn count_by_customer(
    db: &Connection,
    discounts: &BTreeSet<DiscountId>,
    customers: &[Customer],
) -> Result<HashMap<(DiscountId, Customer), CustomerUses>, Error> {
    if discounts.is_empty() || customers.is_empty() {
        return Ok(HashMap::new());
    }
    let command = Command::read(COUNT_BY_CUSTOMER)
        .column(discounts, |id| *id)
        .column(customers, |customer| customer.user)
        .column(customers, |customer| customer.email.as_str());
    let count = |row: &Row| {
        let customer = customers.get(usize::try_from(row.get::<_, i64>("position") - 1).ok()?)?;
        let count = u32::try_from(row.get::<_, i64>("uses") + row.get::<_, i64>("imported")).unwrap_or(u32::MAX);
        let uses = CustomerUses { count, is_held: row.get("is_held"), own_order: row.get("own_order") };
        Some(((row.get::<_, DiscountId>("id"), customer.clone()), uses))
    };
    Ok(db.run(&command).await?.iter().filter_map(count).collect())
}

/// Returns the single-use code that stands for an app's redemption key. The shop's codes have no lower case.
pub fn code_of_key(key: &str) -> String {
    format!("app:{key}")
}

/// Returns those of the apps' redemption keys that have a live redemption.
pub async fn claimed(db: &Connection, keys: &[String]) -> Result<Vec<String>, Error> {
    let rows = db.query(CLAIMED_KEYS, &[&Vec::from_iter(keys.iter().map(|key| code_of_key(key)))]).await?;
    let codes: Vec<&str> = rows.iter().map(|row| row.get("code")).collect();
    Ok(keys.iter().filter(|key| codes.contains(&code_of_key(key).as_str())).cloned().collect())
}

/// Locks an order that has no cart to lock, and returns whether it has redemptions.
pub async fn lock_order(tx: &Transaction, id: OrderId) -> Result<bool, Error> {
    let lock = Command::new(LOCK_ORDER).with(id.uuid().as_u64_pair().1.cast_signed());
    Ok(!tx.all(&[lock, Command::new(REDEMPTIONS_OF_ORDER).with(id)]).await?[1].is_empty())
}

/// A redemption to store.
pub struct NewRedemption {
    /// The order.
    pub order_id: OrderId,
    /// The discount.
    pub discount_id: DiscountId,
    /// The code, if it is a generated one or stands for an app's key.
    pub single_use_code: Option<String>,
    /// The customer.
    pub customer: Customer,
    /// The amount saved.
    pub discounted: Money,
    /// The order's total.
    pub order_total: Money,
}

/// Builds the commands that count and store redemptions.
pub fn hold(held: &[NewRedemption]) -> Vec<Command<'_>> {
    if held.is_empty() {
        return Vec::new();
    }
    vec![
        Command::new(COUNT_USES).column(held, |new| new.discount_id).column(held, |_| 1_i32),
        Command::new(HOLD_REDEMPTIONS)
            .column(held, |new| new.order_id)
            .column(held, |new| new.discount_id)
            .column(held, |new| new.single_use_code.as_deref())
            .column(held, |new| new.customer.user)
            .column(held, |new| new.customer.email.as_str())
            .column(held, |new| new.order_total.currency().code())
            .column(held, |new| new.discounted.decimal())
            .column(held, |new| new.order_total.decimal()),
    ]
}

/// A redemption whose state changes.
struct Settled<'a> {
    order_id: OrderId,
    discount_id: DiscountId,
    state: Redemption,
    /// The order's final amounts, if this batch confirms it.
    confirmation: Option<&'a OrderConfirmed>,
}

impl Settled<'_> {
    fn discounted(&self) -> Option<Money> {
        let order = self.confirmation?;
        let saving = order.discounts.iter().find(|saving| saving.discount_id == self.discount_id);
        Some(saving.map_or(Money::zero(order.total.currency()), |saving| saving.amount))
    }
}

/// Locks the redemptions of confirmed and released orders, and returns the commands that settle them. Confirmations
/// without discounts cost no statement.
pub async fn settle(
    tx: &Transaction,
    confirmed: &[&OrderConfirmed],
    released: &[OrderId],
) -> Result<Vec<Command<'static>>, database::Error> {
    let discounted = confirmed.iter().filter(|order| !order.discounts.is_empty()).map(|order| order.order_id);
    let orders: Vec<OrderId> = discounted.chain(released.iter().copied()).collect();
    if orders.is_empty() {
        return Ok(Vec::new());
    }
    let mut locks =
        Vec::from_iter((!released.is_empty()).then(|| Command::new(LOCK_COUNTERS_OF_ORDERS).with(released)));
    locks.push(Command::new(LOCK_REDEMPTIONS).with(orders));
    let rows = tx.all(&locks).await?.pop().unwrap_or_default();
    let change = |row: &Row| {
        let order_id: OrderId = row.get("order_id");
        let before = Redemption::from_name(row.get("state")).expect("a check constraint allows only valid states");
        let confirmation = confirmed.iter().copied().find(|order| order.order_id == order_id);
        let events =
            [confirmation.map(|_| Settlement::Confirm), released.contains(&order_id).then_some(Settlement::Release)];
        let state = events.into_iter().flatten().fold(before, Redemption::next);
        (state != before).then(|| Settled { order_id, discount_id: row.get("discount_id"), state, confirmation })
    };
    let changed: Vec<Settled<'_>> = rows.iter().filter_map(change).collect();
    let freed: Vec<&Settled<'_>> = changed.iter().filter(|settled| !settled.state.is_live()).collect();
    let mut commands = Vec::new();
    if !freed.is_empty() {
        commands
            .push(Command::new(COUNT_USES).column(&freed, |settled| settled.discount_id).column(&freed, |_| -1_i32));
    }
    if !changed.is_empty() {
        commands.push(
            Command::new(SETTLE_REDEMPTIONS)
                .column(&changed, |settled| settled.order_id)
                .column(&changed, |settled| settled.discount_id)
                .column(&changed, |settled| settled.state.as_str())
                .column(&changed, |settled| settled.discounted().map(Money::decimal))
                .column(&changed, |settled| settled.confirmation.map(|order| order.total.decimal())),
        );
    }
    Ok(commands)
}

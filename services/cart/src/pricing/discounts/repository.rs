//! SQL for discounts and their codes.

pub(crate) mod redemptions;

use cart_client::discounts::{Discount, DiscountTerms, SingleUseCode};
use chrono::NaiveDate;
use database::{Connection, Row, Transaction};
use domain::{Currency, DiscountId, Money};
use json::Json;
use rust_decimal::Decimal;
use service::{Error, OnConstraint};

use super::model::{Rule, code_key};

/// The condition that a discount is enabled and has not ended in any time zone.
macro_rules! current {
    () => {
        "NOT disabled AND coalesce((terms ->> 'ends_on')::date >= current_date - 2, true)"
    };
}

/// Selects the discounts of a subquery with their usage, newest first.
macro_rules! with_usage {
    ($discounts:literal) => {
        concat!(
            "SELECT d.id, d.terms, d.disabled, d.generated_codes, d.created_at, d.updated_at, sums.*
             FROM (",
            $discounts,
            ") d CROSS JOIN LATERAL (
                 SELECT coalesce(sum(live), 0)::bigint + d.imported_uses AS usage_count,
                        array_agg(currency::text ORDER BY currency) FILTER (WHERE revenue IS NOT NULL) AS currencies,
                        array_agg(revenue ORDER BY currency) FILTER (WHERE revenue IS NOT NULL) AS revenue,
                        array_agg(saved ORDER BY currency) FILTER (WHERE revenue IS NOT NULL) AS discounted
                 FROM (SELECT currency, count(*) AS live, sum(order_total) FILTER (WHERE state = 'confirmed') AS revenue,
                              sum(discounted) FILTER (WHERE state = 'confirmed') AS saved
                       FROM redemptions WHERE discount_id = d.id AND state <> 'released'
                       GROUP BY currency) AS per_currency) AS sums
             ORDER BY d.id DESC"
        )
    };
}

/// Waits for all transactions that count uses, and blocks new ones. Plain reads go on.
const LOCK_ALL: &str = "LOCK TABLE discounts IN EXCLUSIVE MODE";

database::statements! {
    AUTOMATIC_DISCOUNTS = concat!("SELECT id, terms, disabled FROM discounts
        WHERE automatic AND ", current!());
    DISCOUNT_RULES = "SELECT id, terms, disabled FROM discounts WHERE id = ANY($1)";
    COUNT_AUTOMATIC = concat!("SELECT count(*) FROM discounts WHERE automatic AND ", current!());
    FIND_DISCOUNT = with_usage!("SELECT * FROM discounts WHERE id = $1");
    LIST_DISCOUNTS = with_usage!("SELECT * FROM discounts
        WHERE id < coalesce($1::uuid, 'ffffffff-ffff-ffff-ffff-ffffffffffff')
          AND ($2::text IS NULL OR strpos(lower(terms ->> 'name'), lower($2)) > 0
               OR id = (SELECT discount_id FROM discount_codes WHERE code = $3))
        ORDER BY id DESC LIMIT $4");
    ENABLED_OF_OTHERS = "SELECT id, terms FROM discounts
        WHERE id = ANY(ARRAY(SELECT discount_id FROM discount_codes WHERE code = ANY($1))
                       || ARRAY(SELECT id FROM discounts WHERE automatic AND NOT disabled)) AND NOT disabled
        AND ((SELECT actor FROM operator_acts WHERE subject_id = discounts.id AND action = 'discount.create' LIMIT 1)
            = $2) IS NOT TRUE";
    LOCK_DISCOUNT = "SELECT terms, disabled, generated_codes FROM discounts WHERE id = $1
        FOR NO KEY UPDATE";
    /// Only 0.3.0 reads the two category columns, and it adds the subcategories itself.
    CREATE_DISCOUNT = "INSERT INTO discounts (id, terms, covered_categories, qualifying_categories) VALUES ($1, $2, $3, $4)";
    /// Starts the counter when a usage limit is set, and clears it when the limit is removed.
    SAVE_DISCOUNT = "UPDATE discounts SET terms = $2::jsonb, covered_categories = $3, disabled = $4,
            qualifying_categories = $5, updated_at = now(),
            used = CASE WHEN $2::jsonb ->> 'usage_limit' IS NULL THEN 0
                        WHEN usage_limit IS NOT NULL THEN used
                        ELSE (SELECT count(*) FROM redemptions WHERE discount_id = $1 AND state <> 'released') END
        WHERE id = $1";
    ADD_SHARED_CODE = "INSERT INTO discount_codes (code, discount_id, single_use) VALUES ($1, $2, false)";
    DELETE_SHARED_CODE = "DELETE FROM discount_codes WHERE code = $1";
    ADD_SINGLE_USE_CODES = "WITH added AS (
            INSERT INTO discount_codes (code, discount_id, single_use)
            SELECT code, $1::uuid, true FROM unnest($2::text[]) AS wanted (code)
            ON CONFLICT DO NOTHING RETURNING code),
        counted AS (
            UPDATE discounts SET generated_codes = generated_codes + (SELECT count(*) FROM added), updated_at = now()
            WHERE id = $1::uuid)
        SELECT code FROM added";
    DISCOUNT_EXISTS = "SELECT id FROM discounts WHERE id = $1";
    LIST_CODES = "SELECT code,
            (SELECT true FROM redemptions WHERE single_use_code = c.code AND state <> 'released' LIMIT 1) AS spent
        FROM discount_codes c WHERE discount_id = $1 AND code > $2 AND single_use ORDER BY code LIMIT $3";
}

/// The parts of a discount that an admin changes.
#[derive(Clone)]
pub struct Stored {
    /// Value and conditions.
    pub terms: DiscountTerms,
    /// Whether it is disabled.
    pub disabled: bool,
    /// Number of single-use codes.
    pub generated_codes: i64,
}

/// Returns the 404 error for a discount that does not exist.
pub fn discount_not_found() -> Error {
    Error::not_found("discount_not_found", "discount not found")
}

/// Counts the discounts that [`load_automatic`] reads.
pub async fn count_automatic(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(COUNT_AUTOMATIC, &[]).await?.get(0))
}

/// Reads a discount with its status on this day. Errors: 404.
pub async fn find(db: &Connection, id: DiscountId, today: NaiveDate) -> Result<Discount, Error> {
    discount(&db.query_opt(FIND_DISCOUNT, &[&id]).await?.ok_or_else(discount_not_found)?, today)
}

/// Lists up to `rows` discounts that are older than `before`.
pub async fn list(
    db: &Connection,
    search: Option<&str>,
    before: Option<DiscountId>,
    rows: i64,
    today: NaiveDate,
) -> Result<Vec<Discount>, Error> {
    let found = db.query(LIST_DISCOUNTS, &[&before, &search, &search.map(code_key), &rows]).await?;
    found.iter().map(|row| discount(row, today)).collect()
}

/// Stops all checkouts and releases that involve a discount until the transaction ends. Take it before any row lock.
pub async fn lock_all(tx: &Transaction) -> Result<(), Error> {
    Ok(tx.batch_execute(LOCK_ALL).await?)
}

/// Locks and reads a discount. Errors: 404.
pub async fn lock(tx: &Transaction, id: DiscountId) -> Result<Stored, Error> {
    let row = tx.query_opt(LOCK_DISCOUNT, &[&id]).await?.ok_or_else(discount_not_found)?;
    Ok(Stored { terms: terms(&row)?, disabled: row.get("disabled"), generated_codes: row.get("generated_codes") })
}

/// Stores a new discount and its code. Errors: 409 `discount_code_taken`.
pub async fn create(tx: &Transaction, id: DiscountId, terms: &DiscountTerms) -> Result<(), Error> {
    tx.execute(CREATE_DISCOUNT, &[&id, &Json(terms), &terms.category_ids, &terms.qualifying_categories()]).await?;
    replace_code(tx, id, None, terms.code.as_deref()).await
}

/// Saves a locked discount. Errors: 409 `discount_code_taken`; 422 if the usage limit is below the current usage.
pub async fn save(tx: &Transaction, id: DiscountId, old: &Stored, new: &Stored) -> Result<(), Error> {
    let too_low = || Error::invalid("usage_limit", "out_of_range", "must not be below the number of uses so far");
    let saved = tx
        .execute(
            SAVE_DISCOUNT,
            &[&id, &Json(&new.terms), &new.terms.category_ids, &new.disabled, &new.terms.qualifying_categories()],
        )
        .await;
    saved.on_constraint("discounts_within_limit", too_low)?;
    replace_code(tx, id, old.terms.code.as_deref(), new.terms.code.as_deref()).await
}

async fn replace_code(tx: &Transaction, id: DiscountId, old: Option<&str>, new: Option<&str>) -> Result<(), Error> {
    let (old, new) = (old.map(code_key), new.map(code_key));
    if old == new {
        return Ok(());
    }
    if let Some(old) = old {
        tx.execute(DELETE_SHARED_CODE, &[&old]).await?;
    }
    if let Some(new) = new {
        let taken = || Error::conflict("discount_code_taken", "this code is already in use");
        tx.execute(ADD_SHARED_CODE, &[&new, &id]).await.on_constraint("discount_codes_pkey", taken)?;
    }
    Ok(())
}

/// Adds single-use codes to a discount, and returns those that did not exist yet.
pub async fn add_codes(tx: &Transaction, id: DiscountId, codes: &[String]) -> Result<Vec<String>, Error> {
    Ok(tx.query(ADD_SINGLE_USE_CODES, &[&id, &codes]).await?.iter().map(|row| row.get("code")).collect())
}

/// Lists up to `rows` single-use codes that sort after `after`. Errors: 404.
pub async fn list_codes(db: &Connection, id: DiscountId, after: &str, rows: i64) -> Result<Vec<SingleUseCode>, Error> {
    db.query_opt(DISCOUNT_EXISTS, &[&id]).await?.ok_or_else(discount_not_found)?;
    let code = |row: &Row| SingleUseCode { code: row.get("code"), used: row.get::<_, Option<bool>>("spent").is_some() };
    Ok(db.query(LIST_CODES, &[&id, &after, &rows]).await?.iter().map(code).collect())
}

/// Reads the automatic discounts that are enabled and have not ended.
pub async fn load_automatic(db: &Connection) -> Result<Vec<Rule>, Error> {
    db.query(AUTOMATIC_DISCOUNTS, &[]).await?.iter().map(rule).collect()
}

/// Reads those of these discounts that still exist.
pub async fn rules(db: &Connection, ids: &[DiscountId]) -> Result<Vec<Rule>, Error> {
    db.query(DISCOUNT_RULES, &[&ids]).await?.iter().map(rule).collect()
}

/// Converts a row with `id`, `terms` and `disabled`.
pub fn rule(row: &Row) -> Result<Rule, Error> {
    let rule = Rule::new(row.get("id"), &terms(row)?);
    Ok(Rule { disabled: row.get("disabled"), ..rule.ok_or_else(|| Error::internal("a stored discount has no value"))? })
}

fn terms(row: &Row) -> Result<DiscountTerms, Error> {
    let Json(terms) = row.try_get("terms")?;
    Ok(terms)
}

fn discount(row: &Row, today: NaiveDate) -> Result<Discount, Error> {
    let currencies = row.get::<_, Option<Vec<&str>>>("currencies").unwrap_or_default();
    let sums = |column: &str| -> Result<Vec<Money>, Error> {
        let amounts = row.get::<_, Option<Vec<Decimal>>>(column).unwrap_or_default();
        let money = |(amount, code): (Decimal, &&str)| Money::from_decimal(amount, code.parse::<Currency>()?);
        amounts.into_iter().zip(&currencies).map(money).collect::<Result<_, _>>().map_err(Error::internal)
    };
    let usage_count: i64 = row.get("usage_count");
    Ok(Discount {
        id: row.get("id"),
        terms: terms(row)?,
        status: rule(row)?.status(today, u32::try_from(usage_count).unwrap_or(u32::MAX)),
        generated_code_count: row.get("generated_codes"),
        usage_count,
        revenue: sums("revenue")?,
        discounted: sums("discounted")?,
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    })
}

/// Lists the enabled discounts that are automatic or have one of these codes, except those that the audit log shows
/// `actor` to have created.
pub async fn enabled_of_others(
    db: &Connection,
    codes: &[&str],
    actor: Option<&str>,
) -> Result<Vec<(DiscountId, DiscountTerms)>, Error> {
    db.query(ENABLED_OF_OTHERS, &[&codes, &actor]).await?.iter().map(|row| Ok((row.get("id"), terms(row)?))).collect()
}

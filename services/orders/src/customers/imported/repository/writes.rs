//! SQL that applies a batch. Each statement finds its rows by key, so its time does not grow with the tables.

use std::collections::HashMap;

use database::{Command, Connection, Error, Row, Transaction};
use domain::CustomerId;
use json::Json;
use orders_client::imported::{CustomerRecord, OrderRecord};
use service::imports::{Batch, Effect};

use crate::customers::imported::model::{Account, Buyer, Entry, StoredOrder, derived_id, digits, is_sold, key_in};
use crate::customers::repository::projection;
use crate::customers::repository::projection::id_at;

database::statements! {
    /// An id that two buyers have identifies nobody: they may come from different shops.
    OLD_ACCOUNTS = "SELECT account, (array_agg(user_id))[1] AS user_id, bool_or(is_erased) AS is_erased,
            (array_agg(record))[1] AS record, min((SELECT email FROM customers
                WHERE id = (SELECT customer_id FROM customer_users WHERE user_id = b.user_id))) AS email
        FROM imported_buyers b WHERE account = ANY ($1) GROUP BY account HAVING count(*) = 1";
    /// A number that two customers have identifies nobody.
    OWNERS_OF_PHONES = "SELECT (SELECT (array_agg(user_id))[1] FROM imported_buyers
            WHERE regexp_replace(record ->> 'phone', '[^0-9]', '', 'g') = digits HAVING count(*) = 1)
        FROM unnest($1::text[]) WITH ORDINALITY AS wanted (digits, nth) ORDER BY nth";
    IS_OTHERS_ADDRESS = "SELECT FROM customer_users u
        WHERE customer_id = (SELECT id FROM customers WHERE lower(email COLLATE \"C\") = lower($1::text COLLATE \"C\"))
          AND (SELECT account FROM imported_buyers WHERE user_id = u.user_id) <> $2";
    /// Finds the records without an address of customers who now have one: by their account, or their orders' phone.
    RELEASE_UNADDRESSED = "WITH found AS MATERIALIZED (
            SELECT old.user_id, new.email, (SELECT id FROM customers WHERE email NOT LIKE '%@%'
                AND id = (SELECT customer_id FROM customer_users WHERE user_id = old.user_id))
            FROM unnest($1::text[], $2::text[], $3::uuid[]) AS new (email, account, of_phone), LATERAL (
                SELECT user_id FROM imported_buyers WHERE account = new.account
                UNION SELECT user_id FROM imported_buyers WHERE user_id = new.of_phone AND record IS NULL) AS old),
        released AS (UPDATE imported_buyers SET account = NULL, record = NULL, consent_at = NULL
            WHERE user_id = ANY (ARRAY(SELECT user_id FROM found WHERE id IS NOT NULL)))
        SELECT DISTINCT ON (id) id, email FROM found WHERE id IS NOT NULL";
    STORED_CUSTOMERS = "SELECT is_erased IS TRUE AS is_erased, record, created_by, changed_by,
            coalesce((SELECT jsonb_build_object('name', entered_name, 'phone', phone, 'note', note, 'tags', tags, 'addresses', addresses)
                FROM customers WHERE id = coalesce((SELECT customer_id FROM customer_users WHERE user_id = new.user_id),
                    (SELECT id FROM customers WHERE lower(email COLLATE \"C\") = lower(new.email COLLATE \"C\")))), '{}') AS current
        FROM unnest($1::uuid[], $2::text[]) WITH ORDINALITY AS new (user_id, email, nth)
        LEFT JOIN LATERAL (SELECT * FROM imported_buyers WHERE user_id = new.user_id OFFSET 0) AS old ON true ORDER BY nth";
    STORED_ORDERS = "SELECT old.record ->> 'key' AS key, created_by, changed_by,
            nullif(old.record, without_erased(new.record, erased)) AS differing
        FROM unnest($1::text[], $2::jsonb[]) AS new (key, record),
             LATERAL (SELECT * FROM imported_orders WHERE key = new.key OFFSET 0) AS old";
    ADD_BUYERS = "INSERT INTO imported_buyers AS old (user_id, is_erased) SELECT * FROM unnest($1::uuid[], $2::boolean[])
        ON CONFLICT (user_id) DO UPDATE SET is_erased = true WHERE excluded.is_erased AND NOT old.is_erased";
    /// A buyer who has a record stays with it. The id is the placeholder for a missing address.
    LINK_BUYERS = "WITH buyers AS MATERIALIZED (
            SELECT user_id, name, id, since, CASE WHEN email IS NULL THEN phone END AS phone, coalesce(
                (SELECT email FROM customers WHERE id = (SELECT customer_id FROM customer_users WHERE user_id = new.user_id)),
                email, user_id::text) COLLATE \"C\" AS email
            FROM unnest($1::uuid[], $2::text[], $3::text[], $4::uuid[], $5::timestamptz[], $6::text[])
                AS new (user_id, email, name, id, since, phone)
            WHERE NOT (SELECT is_erased FROM imported_buyers WHERE user_id = new.user_id)),
        firsts AS (SELECT *, first_value(id) OVER (PARTITION BY lower(email) ORDER BY since, id) AS first FROM buyers),
        added AS (
            INSERT INTO customers AS old (id, email, created_at, phone) SELECT id, email, since, left(phone, 40) FROM firsts WHERE id = first
            ON CONFLICT (lower(email COLLATE \"C\")) DO UPDATE SET created_at = excluded.created_at WHERE excluded.created_at < old.created_at)
        INSERT INTO customer_users AS old (user_id, customer_id, name)
        SELECT user_id, coalesce((SELECT id FROM customers WHERE lower(email COLLATE \"C\") = lower(firsts.email)), first), name FROM firsts
        ON CONFLICT (user_id) DO UPDATE SET name = excluded.name WHERE old.name IS NULL AND excluded.name IS NOT NULL";
    /// For an account that arrives with a new address: ends the old address's imported consent, and keeps a withdrawal.
    FOLLOW_ACCOUNTS = "WITH moved AS MATERIALIZED (
            SELECT old.user_id AS earlier, (SELECT customer_id FROM customer_users WHERE user_id = old.user_id) AS origin,
                   (SELECT customer_id FROM customer_users WHERE user_id = new.user_id) AS target
            FROM unnest($1::uuid[], $2::text[]) AS new (user_id, account),
                 LATERAL (SELECT user_id FROM imported_buyers WHERE account = new.account OFFSET 0) AS old
            WHERE old.user_id <> new.user_id),
        withdrawn AS (
            UPDATE customers c SET consent = false, consent_set_at = (SELECT consent_set_at FROM customers WHERE id = origin)
            FROM moved WHERE c.id = target AND c.consent IS NULL AND NOT (SELECT consent FROM customers WHERE id = origin))
        UPDATE imported_buyers SET consent_at = NULL FROM moved WHERE user_id = earlier RETURNING origin";
    SAVE_BUYERS = "UPDATE imported_buyers old SET account = coalesce(new.account, old.account), record = new.record,
            created_by = coalesce(created_by, $4), changed_by = $4,
            consent_at = CASE new.record ->> 'newsletter_consent' WHEN 'true' THEN coalesce(consent_at, now())
                                                                  WHEN 'false' THEN NULL ELSE consent_at END
        FROM unnest($1::uuid[], $2::text[], $3::jsonb[]) AS new (user_id, account, record) WHERE old.user_id = new.user_id";
    SAVE_CUSTOMERS = "WITH edits AS MATERIALIZED (
            SELECT (SELECT customer_id FROM customer_users WHERE user_id = new.user_id), edit
            FROM unnest($1::uuid[], $2::jsonb[]) AS new (user_id, edit))
        UPDATE customers SET entered_name = edit ->> 'name', phone = edit ->> 'phone', note = edit ->> 'note',
            tags = changed_tags(ARRAY(SELECT jsonb_array_elements_text(edit -> 'tags')), '{}'), addresses = edit -> 'addresses'
        FROM edits WHERE id = customer_id RETURNING id";
    /// Gives accounts the orders that came before them with another billing address. Returns the records that lose some.
    ADOPT_ORDERS = "WITH strays AS MATERIALIZED (
            SELECT id AS stray, new.user_id AS owner, (SELECT customer_id FROM customer_users WHERE user_id = old.user_id)
            FROM unnest($1::uuid[], $2::text[]) AS new (user_id, account),
                 LATERAL (SELECT id, user_id FROM imported_orders WHERE account = new.account OFFSET 0) AS old
            WHERE old.user_id <> new.user_id AND (SELECT count(*) FROM imported_buyers WHERE account = new.account) = 1)
        UPDATE imported_orders SET user_id = owner FROM strays WHERE id = stray RETURNING customer_id";
    OWNERS = "SELECT DISTINCT (SELECT customer_id FROM customer_users WHERE user_id = o.user_id) FROM imported_orders o WHERE key = ANY ($1)";
    SAVE_ORDERS = "INSERT INTO imported_orders AS old
            (id, key, placed_at, is_sold, source, user_id, account, currency, total, refunded, record, erased, kept_country, created_by, changed_by)
        SELECT id, key, placed_at, is_sold, $8, CASE WHEN erased IS NULL THEN user_id END, CASE WHEN erased IS NULL THEN account END,
               record #>> '{total,currency}', (record #>> '{total,amount}')::numeric, (record #>> '{refunded,amount}')::numeric,
               without_erased(record, erased), erased, CASE WHEN erased IS NOT NULL THEN imported_country(record) END, $9, $9
        FROM unnest($1::uuid[], $2::text[], $3::timestamptz[], $4::boolean[], $5::uuid[], $6::text[], $7::jsonb[])
             AS new (id, key, placed_at, is_sold, user_id, account, record)
        LEFT JOIN LATERAL (SELECT 'buyer' AS erased FROM imported_buyers WHERE user_id = new.user_id AND is_erased OFFSET 0) AS buyer ON true
        ON CONFLICT (key) DO UPDATE SET placed_at = excluded.placed_at, is_sold = excluded.is_sold, currency = excluded.currency,
            total = excluded.total, refunded = excluded.refunded, changed_by = excluded.changed_by,
            record = without_erased(excluded.record, old.erased), erased = coalesce(excluded.erased, old.erased),
            (user_id, account) = (SELECT excluded.user_id, excluded.account WHERE old.erased IS DISTINCT FROM 'buyer')";
}

/// The shop's data about an incoming customer.
pub struct StoredCustomer {
    pub is_erased: bool,
    /// The record of the last import.
    pub imported: Option<CustomerRecord>,
    /// The fields that staff can edit; empty for a new customer.
    pub current: CustomerRecord,
    /// The effect that this import has already had.
    pub effect: Effect,
}

/// Finds imported accounts.
pub async fn accounts(db: &Connection, keys: &[String]) -> Result<HashMap<String, Account>, Error> {
    let account = |row: &Row| {
        let record = row.try_get::<_, Option<Json<_>>>("record")?.map(|Json(record)| record);
        let (user_id, is_erased, email) = (row.get("user_id"), row.get("is_erased"), row.get("email"));
        Ok((row.get("account"), Account { user_id, is_erased, email, record }))
    };
    db.query_by_keys(OLD_ACCOUNTS, keys).await?.iter().map(account).collect()
}

/// Gives the buyers who have only a phone number the id of the imported customer with that number.
pub async fn find_by_phone(db: &Connection, mut buyers: Vec<&mut Buyer>) -> Result<(), Error> {
    buyers.retain(|buyer| buyer.email.is_none() && buyer.phone.is_some());
    let phones: Vec<_> = buyers.iter().map(|buyer| buyer.phone.as_deref().map(digits)).collect();
    for (row, buyer) in db.query_by_keys(OWNERS_OF_PHONES, &phones).await?.iter().zip(buyers) {
        buyer.user_id = row.get::<_, Option<_>>(0).or(buyer.user_id);
    }
    Ok(())
}

/// Returns whether another imported customer has the buyer's address.
pub async fn is_others_address(db: &Connection, buyer: &Buyer) -> Result<bool, Error> {
    Ok(!db.query(IS_OTHERS_ADDRESS, &[&buyer.email, &buyer.account]).await?.is_empty())
}

/// Gives these buyers' addresses to the records that they had without one.
pub async fn add_addresses(tx: &Transaction, mut buyers: Vec<&Buyer>) -> Result<(), Error> {
    buyers.retain(|buyer| buyer.email.is_some() && !buyer.is_erased);
    let release = Command::new(RELEASE_UNADDRESSED)
        .column(&buyers, |buyer| &buyer.email)
        .column(&buyers, |buyer| &buyer.account)
        .column(&buyers, |buyer| buyer.phone.as_deref().map(|phone| derived_id(&digits(phone))));
    for row in tx.run(&release).await? {
        let id = projection::change_email(tx, row.get("id"), row.get("email")).await?;
        projection::refresh(tx, &[id]).await?;
    }
    Ok(())
}

/// Returns the data about each buyer, in order.
pub async fn stored_customers(tx: &Transaction, batch: Batch, buyers: &[&Buyer]) -> Result<Vec<StoredCustomer>, Error> {
    let read =
        Command::new(STORED_CUSTOMERS).column(buyers, |buyer| buyer.user_id).column(buyers, |buyer| &buyer.email);
    let stored = |row: &Row| {
        Ok(StoredCustomer {
            is_erased: row.get("is_erased"),
            imported: row.try_get::<_, Option<Json<_>>>("record")?.map(|Json(record)| record),
            current: row.try_get::<_, Json<_>>("current")?.0,
            effect: effect_of(batch, row),
        })
    };
    let rows = tx.all(&[read]).await?;
    rows[0].iter().map(stored).collect()
}

/// Finds the stored orders with these entries' keys.
pub async fn stored_orders(
    db: &Connection,
    batch: Batch,
    entries: &[&Entry<OrderRecord>],
) -> Result<HashMap<String, StoredOrder>, Error> {
    let read = Command::read(STORED_ORDERS)
        .column(entries, |entry| key_in(batch.source, &entry.record.key))
        .column(entries, |entry| Json(&entry.record));
    let rows = db.all_by_keys(&[read]).await?;
    let mut orders = HashMap::new();
    // The first entry with a key is the one that counts.
    for row in rows[0].iter().rev() {
        let differing = row.try_get::<_, Option<Json<_>>>("differing")?.map(|Json(record)| record);
        orders.insert(row.get("key"), StoredOrder { differing, effect: effect_of(batch, row) });
    }
    Ok(orders)
}

fn effect_of(batch: Batch, row: &Row) -> Effect {
    match ["created_by", "changed_by"].map(|column| row.get::<_, Option<uuid::Uuid>>(column) == Some(batch.import_id)) {
        [true, _] => Effect::Created,
        [false, true] => Effect::Changed,
        [false, false] => Effect::Unchanged,
    }
}

/// Stores buyers, and links those who are not erased to customer records, which it creates if necessary.
pub async fn link(tx: &Transaction, buyers: &[&Buyer]) -> Result<(), Error> {
    let mut buyers = buyers.to_vec();
    buyers.retain(|buyer| buyer.user_id.is_some());
    buyers.sort_by_key(|buyer| (buyer.user_id, buyer.since));
    buyers.dedup_by_key(|buyer| buyer.user_id);
    let add = Command::new(ADD_BUYERS).column(&buyers, |buyer| buyer.user_id).column(&buyers, |buyer| buyer.is_erased);
    let link = Command::new(LINK_BUYERS)
        .column(&buyers, |buyer| buyer.user_id)
        .column(&buyers, |buyer| &buyer.email)
        .column(&buyers, |buyer| &buyer.name)
        .column(&buyers, |buyer| id_at(buyer.since))
        .column(&buyers, |buyer| buyer.since)
        .column(&buyers, |buyer| &buyer.phone);
    tx.all(&[add, link]).await.map(drop)
}

/// Stores linked customers, each with the merged fields in `edits`. Returns the records that are out of date.
pub async fn save_customers(
    tx: &Transaction,
    batch: Batch,
    entries: &[&Entry<CustomerRecord>],
    edits: &[CustomerRecord],
) -> Result<Vec<CustomerId>, Error> {
    let users: Vec<_> = entries.iter().map(|entry| entry.buyer.user_id).collect();
    let accounts: Vec<_> = entries.iter().map(|entry| &entry.buyer.account).collect();
    let commands = [
        Command::new(FOLLOW_ACCOUNTS).with(&users).with(&accounts),
        Command::new(SAVE_BUYERS)
            .with(&users)
            .with(&accounts)
            .column(entries, |entry| Json(&entry.record))
            .with(batch.import_id),
        Command::new(SAVE_CUSTOMERS).with(&users).column(edits, Json),
        Command::new(ADOPT_ORDERS).with(&users).with(&accounts),
    ];
    Ok(customer_ids(&tx.all(&commands).await?))
}

/// Stores the orders of linked buyers. Returns the customer records that are out of date.
pub async fn save_orders(
    tx: &Transaction,
    batch: Batch,
    entries: &[&Entry<OrderRecord>],
) -> Result<Vec<CustomerId>, Error> {
    let keys: Vec<_> = entries.iter().map(|entry| key_in(batch.source, &entry.record.key)).collect();
    let save = Command::new(SAVE_ORDERS)
        .column(entries, |entry| id_at(entry.record.placed_at))
        .with(&keys)
        .column(entries, |entry| entry.record.placed_at)
        .column(entries, |entry| is_sold(&entry.record))
        .column(entries, |entry| entry.buyer.user_id)
        .column(entries, |entry| &entry.buyer.account)
        .column(entries, |entry| Json(&entry.record))
        .with(batch.source.as_str())
        .with(batch.import_id);
    // A corrected email address moves an order to another customer.
    let commands = [Command::new(OWNERS).with(&keys), save, Command::new(OWNERS).with(&keys)];
    Ok(customer_ids(&tx.all(&commands).await?))
}

fn customer_ids(results: &[Vec<Row>]) -> Vec<CustomerId> {
    results.iter().flatten().filter_map(|row| row.get::<_, Option<CustomerId>>(0)).collect()
}

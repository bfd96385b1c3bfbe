//! SQL that reads customer records, and stores what staff enter.

pub(crate) mod feed;
pub(crate) mod projection;

use database::{Connection, Error, Row, Transaction};
use domain::{Address, CustomerId, Metadata, Money, OrderId, UserId};
use json::Json;
use orders_client::customers::{Customer, CustomerFields, CustomerFilter, TagCustomers};
use service::email_address;
use users_client::User;
use uuid::Uuid;

use super::summaries::repository::trimmed;
use crate::record::repository::listing::{Listing, RECENT_ROWS, Words};

const WORDS: Words =
    Words { table: "customers", key: "id", column: "words", queries: &["words_query"], recent_rows: RECENT_ROWS };

/// Selects the guests of the user `$1`, whose address `$2` is verified if `$3`. A guest who has joined an account is in
/// that account's record.
macro_rules! guests_of_reader {
    () => {
        "SELECT user_id FROM (SELECT (SELECT id FROM customers WHERE lower(email COLLATE \"C\") = lower($2::text COLLATE \"C\")) OFFSET 0) AS address (record),
            LATERAL (SELECT * FROM customer_users
                     WHERE customer_id = ANY (ARRAY[record, (SELECT customer_id FROM customer_users WHERE user_id = $1)]) OFFSET 0) AS member
        WHERE user_id <> $1 AND username IS NULL AND erasure_requested_at IS NULL
          AND coalesce(joined_account_id = $1, $3::boolean AND customer_id = record)"
    };
}
pub(crate) use guests_of_reader;

database::statements! {
    CUSTOMERS = "SELECT id, CASE WHEN email LIKE '%@%' THEN email ELSE '' END AS email,
            name, phone, note, tags, addresses, consent_at, account_id, order_count, created_at, metadata, private_metadata,
            (SELECT min(erasure_requested_at) FROM customer_users WHERE customer_id = customers.id) AS erasure_requested_at,
            ARRAY(SELECT key FROM jsonb_each_text(spent) ORDER BY key) AS currencies,
            ARRAY(SELECT value::numeric FROM jsonb_each_text(spent) ORDER BY key) AS amounts,
            ARRAY(SELECT (SELECT shipping_address FROM orders WHERE id = recent) FROM unnest(recent_orders) AS recent) AS shipped_to,
            (SELECT jsonb_build_object('id', id, 'created_at', created_at, 'number', (SELECT number FROM order_keys WHERE order_id = id))
             FROM orders WHERE id = recent_orders[1]) AS last_order,
            (SELECT jsonb_build_object('last_id', id, 'last_number', record -> 'number', 'last_placed_at', placed_at,
                        'order_count', sum((SELECT sum(orders) FROM imported_totals WHERE user_id = u.user_id)) OVER ())
             FROM customer_users u, LATERAL (
                 SELECT id, record, placed_at FROM imported_orders WHERE user_id = u.user_id ORDER BY placed_at DESC LIMIT 1) AS newest
             WHERE u.customer_id = customers.id ORDER BY id DESC LIMIT 1) AS imported
        FROM customers WHERE id = ANY ($1) ORDER BY id DESC";
    CUSTOMER_OF_USER = "SELECT customer_id FROM customer_users WHERE user_id = $1";
    CUSTOMER_OF_ADDRESS = "SELECT id FROM customers WHERE lower(email COLLATE \"C\") = lower($1::text COLLATE \"C\")";
    USERS_OF_CUSTOMER = "SELECT user_id FROM customer_users WHERE customer_id = $1 ORDER BY username IS NULL, user_id";
    GUESTS_OF_READER = guests_of_reader!();
    GUEST_ORDERS = concat!("SELECT id FROM (", guests_of_reader!(), ") AS u,
            LATERAL (SELECT id, status FROM orders WHERE user_id = u.user_id OFFSET 0) AS own
        WHERE user_id <> ALL ($4::uuid[]) AND status NOT IN ('FAILED', 'COMPENSATED')
          AND substr(user_id::text, 15, 1) <> '8' -- an order without a user has no link
          AND ($5::uuid IS NULL OR id < $5)
        ORDER BY id DESC LIMIT $6");
    INSERT_CUSTOMER = "INSERT INTO customers (id, email, created_by_staff) VALUES ($1, $2, true)";
    INSERT_CALLER = "WITH added AS (
            INSERT INTO customers (id, email, phone) SELECT $1::uuid, $2::uuid::text, $4::text
            WHERE NOT EXISTS (SELECT FROM customer_users WHERE user_id = $2) RETURNING id)
        INSERT INTO customer_users (user_id, customer_id, name) SELECT $2, id, $3::text FROM added";
    EDIT_CUSTOMER = "UPDATE customers SET entered_name = nullif(coalesce($2, entered_name), ''),
            phone = nullif(coalesce($3, phone), ''), note = nullif(coalesce($4, note), ''),
            tags = changed_tags(coalesce($5, tags), '{}'), addresses = coalesce($6, addresses),
            consent = CASE WHEN $7 AND consent_at IS NOT NULL THEN consent ELSE coalesce($7, consent) END,
            consent_set_at = CASE WHEN NOT $7 OR $7 AND consent_at IS NULL THEN now() ELSE consent_set_at END
        WHERE id = $1";
    TAG_CUSTOMERS = "UPDATE customers SET tags = changed_tags(tags || $2::text[], $3) WHERE id = ANY ($1) RETURNING id, tags";
    SET_CUSTOMER_METADATA = "UPDATE customers SET metadata = $2, private_metadata = $3 WHERE id = $1";
    DELETE_CUSTOMER = "DELETE FROM customers WHERE id = $1";
}

/// Lists the matching customers, newest first.
pub async fn list(
    db: &Connection,
    filter: &CustomerFilter,
    after: Option<CustomerId>,
    rows: i64,
) -> Result<Vec<Customer>, Error> {
    let mut text = filter.q.as_deref().map(str::trim).filter(|text| !text.is_empty());
    let address = text.take_if(|text| text.find('@') > Some(0));
    let address = address.map(|start| email_address::normalize(start).to_ascii_lowercase());
    let mut listing = Listing::new("customers", &after, rows);
    listing.with("lower(email COLLATE \"C\") BETWEEN ?::text AND ?::text || chr(127)", &address);
    listing.with("tag_keys @> ARRAY[fold_text(trim(?))]", &filter.tag);
    listing.with("(consent_at IS NOT NULL) = ?", &filter.newsletter_consent);
    listing.with("(account_id IS NOT NULL) = ?", &filter.has_account);
    listing.with("order_count >= ?", &filter.min_orders);
    let ids = match &text {
        Some(text) => listing.search(db, &WORDS, text).await?,
        None => listing.ids(db).await?,
    };
    by_ids(db, &ids).await
}

/// Finds a record by its id, or by that of one of its users.
pub async fn find(db: &Connection, id: CustomerId) -> Result<Option<Customer>, Error> {
    let of_user = db.query_opt(CUSTOMER_OF_USER, &[&id]).await?;
    Ok(by_ids(db, &[of_user.map_or(id.uuid(), |row| row.get(0))]).await?.pop())
}

/// Reads the records that exist, newest first.
pub async fn by_ids(db: &Connection, ids: &[Uuid]) -> Result<Vec<Customer>, Error> {
    db.query_by_keys(CUSTOMERS, ids).await?.iter().map(customer).collect()
}

fn customer(row: &Row) -> Result<Customer, Error> {
    let Json(saved_addresses) = row.try_get::<_, Json<Vec<Address>>>("addresses")?;
    let mut addresses = saved_addresses.clone();
    for Json(address) in row.try_get::<_, Vec<Option<Json<Address>>>>("shipped_to")?.into_iter().flatten() {
        if !addresses.contains(&address) {
            addresses.push(address);
        }
    }
    let money = |(code, amount): (&str, _)| {
        let currency = code.parse().expect("only known currencies are written");
        Money::from_decimal(amount, currency).expect("amounts are written with their currency's digits")
    };
    let amounts: Vec<rust_decimal::Decimal> = row.get("amounts");
    Ok(Customer {
        id: row.get("id"),
        email: row.get("email"),
        name: row.get("name"),
        phone: row.get("phone"),
        note: row.get("note"),
        tags: row.get("tags"),
        saved_addresses,
        addresses,
        newsletter_consent_at: row.get("consent_at"),
        account_id: row.get("account_id"),
        order_count: row.get("order_count"),
        total_spent: row.get::<_, Vec<&str>>("currencies").into_iter().zip(amounts).map(money).collect(),
        last_order: row.try_get::<_, Option<Json<_>>>("last_order")?.map(|Json(order)| order),
        imported: row.try_get::<_, Option<Json<_>>>("imported")?.map(|Json(history)| history),
        metadata: row.get("metadata"),
        private_metadata: row.get("private_metadata"),
        erasure_requested_at: row.get("erasure_requested_at"),
        created_at: row.get("created_at"),
    })
}

/// Finds the record of an email address.
pub async fn id_of_address(db: &Connection, email: &str) -> Result<Option<CustomerId>, Error> {
    Ok(db.query_opt(CUSTOMER_OF_ADDRESS, &[&email]).await?.map(|row| row.get("id")))
}

/// Lists a customer's users, the account first.
pub async fn users(db: &Connection, id: CustomerId) -> Result<Vec<UserId>, Error> {
    Ok(db.query(USERS_OF_CUSTOMER, &[&id]).await?.iter().map(|row| row.get("user_id")).collect())
}

/// Lists the guests who have joined a user's account, or have that user's verified address.
pub async fn guests(db: &Connection, reader: &User) -> Result<Vec<UserId>, Error> {
    let rows = db.query(GUESTS_OF_READER, &[&reader.id, &reader.email, &reader.email_verified]).await?;
    Ok(rows.iter().map(|row| row.get("user_id")).collect())
}

/// Lists the orders of a user's guests other than `except`, newest first, without failed ones.
pub async fn guest_orders(
    db: &Connection,
    reader: &User,
    except: &[UserId],
    after: Option<OrderId>,
    rows: i64,
) -> Result<Vec<OrderId>, Error> {
    let User { id, email, email_verified, .. } = reader;
    let found = db.query(GUEST_ORDERS, &[id, email, email_verified, &except, &after, &rows]).await?;
    Ok(found.iter().map(|row| row.get("id")).collect())
}

/// Stores an empty record that staff create.
pub async fn insert(tx: &Transaction, id: CustomerId, email: &str) -> Result<(), Error> {
    tx.execute(INSERT_CUSTOMER, &[&id, &email]).await.map(drop)
}

/// Gives a buyer without an email address a record, unless they have one.
pub async fn insert_caller(tx: &Transaction, user: UserId, address: &Address) -> Result<(), Error> {
    tx.execute(INSERT_CALLER, &[&CustomerId::new(), &user, &address.full_name, &address.phone]).await.map(drop)
}

/// Stores the given fields, except the email address.
pub async fn edit(tx: &Transaction, id: CustomerId, fields: CustomerFields) -> Result<(), Error> {
    let [name, phone, note] = [&fields.name, &fields.phone, &fields.note].map(|text| text.as_deref().map(str::trim));
    let tags = fields.tags.as_deref().map(trimmed);
    let addresses = fields.addresses.map(|all| Json(all.into_iter().map(Address::tidy).collect::<Vec<_>>()));
    tx.execute(EDIT_CUSTOMER, &[&id, &name, &phone, &note, &tags, &addresses, &fields.newsletter_consent])
        .await
        .map(drop)
}

/// Changes tags. Returns the records that exist, with their new tags.
pub async fn tag(tx: &Transaction, input: &TagCustomers) -> Result<Vec<(Uuid, Vec<String>)>, Error> {
    let rows = tx.query(TAG_CUSTOMERS, &[&input.customer_ids, &trimmed(&input.add), &trimmed(&input.remove)]).await?;
    Ok(rows.iter().map(|row| (row.get("id"), row.get("tags"))).collect())
}

/// Replaces both metadata lists of a record.
pub async fn set_metadata(
    tx: &Transaction,
    id: CustomerId,
    public: &Metadata,
    private: &Metadata,
) -> Result<(), Error> {
    tx.execute(SET_CUSTOMER_METADATA, &[&id, &public.non_empty(), &private.non_empty()]).await.map(drop)
}

/// Deletes a record.
pub async fn delete(tx: &Transaction, id: CustomerId) -> Result<(), Error> {
    tx.execute(DELETE_CUSTOMER, &[&id]).await.map(drop)
}

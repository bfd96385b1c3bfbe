//! SQL that derives customer records from users and orders. Totals are always summed anew, so no change counts twice.

use std::collections::{HashMap, HashSet};

use chrono::{DateTime, Utc};
use database::{Command, Connection, Error, Row, Transaction};
use domain::{CustomerId, UserId};
use service::Role;
use users_client::User;
use users_client::changes::UserChanges;
use uuid::{NoContext, Timestamp, Uuid};

use crate::customers::imported;

const BATCH_USERS: u16 = 500;
const BATCH_CHANGES: u16 = 20_000;

database::statements! {
    LOCK_CUSTOMERS: WriteSql = "SELECT pg_advisory_xact_lock(hashtext('orders.customers')::bigint)";
    USER_CURSOR = "SELECT cursor FROM user_feed";
    QUEUE_USERS = "WITH queued AS (INSERT INTO customer_changes (user_id) SELECT unnest($1::uuid[]))
        INSERT INTO user_feed (cursor) VALUES ($2) ON CONFLICT (singleton) DO UPDATE SET cursor = $2";
    CHANGED_USERS = "SELECT user_id, array_agg(id) AS ids FROM (SELECT id, user_id FROM customer_changes ORDER BY id LIMIT $2) AS oldest
        GROUP BY user_id ORDER BY min(id) LIMIT $1";
    TAKE_CHANGES = "DELETE FROM customer_changes WHERE id = ANY ($1) RETURNING user_id";
    LINKS = "SELECT user_id, customer_id, (SELECT email FROM customers WHERE id = customer_id) AS email
        FROM customer_users WHERE user_id = ANY ($1)";
    /// The record of a user, and whether only they and their guests are in it.
    RECORD_OF_USER = "SELECT id, email, NOT created_by_staff AND (
            SELECT count(*) FROM customer_users WHERE customer_id = customers.id AND coalesce(joined_account_id, user_id) <> $1 AND user_id <> $1) = 0 AS is_own
        FROM customers WHERE id = (SELECT customer_id FROM customer_users WHERE user_id = $1)";
    IS_OTHERS_RECORD = "SELECT FROM customers WHERE lower(email COLLATE \"C\") = lower($2::text COLLATE \"C\")
        AND id <> (SELECT customer_id FROM customer_users WHERE user_id = $1)";
    /// Ties a record to its account. Its other users are queued, so that any who are not the account's move back.
    CLAIM_RECORD = "WITH claimed AS (UPDATE customers SET created_by_staff = false WHERE id = $1)
        INSERT INTO customer_changes (user_id)
        SELECT user_id FROM customer_users WHERE customer_id = $1 AND coalesce(joined_account_id, user_id) <> $2";
    MOVE_GUESTS = "UPDATE customer_users SET customer_id = (SELECT customer_id FROM customer_users WHERE user_id = $2)
        WHERE customer_id = $1 AND joined_account_id = $2";
    /// If a closed user had verified the record's address, its consent and the entries of staff go at once. No order
    /// needs them, and whatever is entered later belongs to a customer who has returned.
    MARK_ERASURES = "WITH marked AS (
            UPDATE customer_users SET erasure_requested_at = at
            FROM unnest($1::uuid[], $2::timestamptz[], $3::boolean[]) AS closed (id, at, is_verified)
            WHERE user_id = id AND erasure_requested_at IS NULL RETURNING customer_id, at, is_verified)
        UPDATE customers SET consent = false, consent_set_at = greatest(consent_set_at, at), created_by_staff = false,
            entered_name = NULL, phone = NULL, note = NULL, tags = '{}', addresses = '[]', metadata = NULL, private_metadata = NULL
        FROM marked WHERE id = customer_id AND is_verified";
    /// The hashes stay for a week, so that closing an account does not reset the limits on a stranger's address.
    FORGET_REMINDERS = "WITH erased AS (
            UPDATE reminders SET user_id = NULL, email = NULL, items = '{}', stopped = 'not_sent', expires_at = now() + interval '7 days'
            WHERE user_id = ANY ($1) RETURNING id)
        INSERT INTO erased_rows TABLE erased ON CONFLICT DO NOTHING";
    UNLINK = "DELETE FROM customer_users WHERE user_id = ANY ($1) RETURNING customer_id";
    /// `is_erased` is null for a user without orders.
    BUYERS = "SELECT id, (SELECT bool_and(shipping_address IS NULL) FROM orders WHERE user_id = users.id) AS is_erased
        FROM unnest($1::uuid[]) AS users (id)";
    ADD_CUSTOMERS = "INSERT INTO customers AS known (id, email, created_at)
        SELECT DISTINCT ON (lower(email COLLATE \"C\")) * FROM unnest($1::uuid[], $2::text[], $3::timestamptz[]) AS new (id, email, at)
        ORDER BY lower(email COLLATE \"C\"), at
        ON CONFLICT (lower(email COLLATE \"C\")) DO UPDATE SET created_at = excluded.created_at WHERE excluded.created_at < known.created_at";
    /// The name outlives the addresses of the user's orders, and the consent the orders themselves.
    LINK = "INSERT INTO customer_users AS known (user_id, customer_id, username, joined_account_id, checkout_consent_at, name)
        SELECT u.id, (SELECT id FROM customers WHERE lower(email COLLATE \"C\") = lower(u.email COLLATE \"C\")), u.username,
               u.account_id, (SELECT max(newsletter_consent_at) FROM orders WHERE user_id = u.id),
               (SELECT coalesce(billing_address, shipping_address) ->> 'full_name'
                FROM (SELECT id, billing_address, shipping_address FROM orders WHERE user_id = u.id OFFSET 0) AS own
                WHERE shipping_address IS NOT NULL ORDER BY id LIMIT 1)
        FROM unnest($1::uuid[], $2::text[], $3::text[], $4::uuid[]) AS u (id, email, username, account_id)
        ON CONFLICT (user_id) DO UPDATE
        SET customer_id = excluded.customer_id, username = excluded.username, name = coalesce(excluded.name, known.name),
            joined_account_id = excluded.joined_account_id,
            checkout_consent_at = greatest(excluded.checkout_consent_at, known.checkout_consent_at)
        RETURNING customer_id";
    DELETE_UNUSED = "DELETE FROM customers WHERE id = ANY ($1) AND NOT created_by_staff
        AND (SELECT count(*) FROM customer_users WHERE customer_id = customers.id) = 0";
    /// An imported consent counts only while the customer has made no choice in Prost. Release 0.6.0 does not copy that of
    /// a checkout, so the orders are read too.
    REFRESH = "UPDATE customers c SET tag_keys = nullif(tag_keys(tags), '{}'),
            (name, words, account_id) = (
                SELECT coalesce(c.entered_name, (array_agg(name ORDER BY username IS NULL, user_id) FILTER (WHERE name IS NOT NULL))[1]),
                       array_to_tsvector(name_words(CASE WHEN c.email LIKE '%@%' THEN c.email ELSE '' END)
                           || name_words(concat_ws(' ', c.entered_name, min(username), string_agg(DISTINCT name, ' '))))
                           || contact_words(c.id, c.phone, c.addresses),
                       (array_agg(user_id) FILTER (WHERE username IS NOT NULL))[1]
                FROM customer_users WHERE customer_id = c.id),
            (order_count, spent, recent_orders, consent_at) = (
                WITH placed AS (
                    SELECT o.* FROM customer_users u, LATERAL (
                        SELECT id, currency, status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') AS is_sold,
                               total - coalesce(balance_due, 0) - CASE WHEN refunds_revision = 0 THEN 0 ELSE (
                                   SELECT coalesce(sum(CASE status WHEN 'succeeded' THEN amount WHEN 'pending' THEN offset_amount END), 0)
                                   FROM order_refunds WHERE order_id = orders.id) END AS net
                        FROM orders WHERE user_id = u.user_id OFFSET 0) AS o
                    WHERE u.customer_id = c.id),
                imported AS (
                    SELECT t.* FROM customer_users u, LATERAL (
                        SELECT currency, sold, net FROM imported_totals WHERE user_id = u.user_id AND sold > 0 OFFSET 0) AS t
                    WHERE u.customer_id = c.id),
                consents AS (
                    SELECT max(greatest(checkout_consent_at, (SELECT max(newsletter_consent_at) FROM orders WHERE user_id = u.user_id))) AS at_checkout,
                           max((SELECT consent_at FROM imported_buyers WHERE user_id = u.user_id)) AS at_import
                    FROM customer_users u WHERE u.customer_id = c.id AND erasure_requested_at IS NULL),
                amounts AS (SELECT currency, net FROM placed WHERE is_sold UNION ALL SELECT currency, net FROM imported)
                SELECT count(*) FILTER (WHERE is_sold) + (SELECT coalesce(sum(sold), 0) FROM imported),
                       (SELECT coalesce(jsonb_object_agg(currency, net), '{}')
                        FROM (SELECT currency, sum(net) AS net FROM amounts GROUP BY currency) AS sums),
                       ARRAY(SELECT id FROM placed WHERE is_sold ORDER BY id DESC LIMIT 10),
                       (SELECT CASE WHEN at_checkout > coalesce(c.consent_set_at, '-infinity') THEN at_checkout
                                    WHEN c.consent THEN c.consent_set_at WHEN c.consent IS NULL THEN at_import END FROM consents)
                FROM placed)
        WHERE id = ANY ($1)";
    IS_SUBSCRIBED = "SELECT FROM customers WHERE lower(email COLLATE \"C\") = lower($1 COLLATE \"C\") AND consent_at IS NOT NULL";
    /// The time also keeps the consent in earlier orders from counting. With `$3`, the record that an imported guest
    /// comes from, the old shop's consent for the new address still counts, unless the customer has chosen in Prost.
    END_CONSENT = "UPDATE customers SET consent_set_at = greatest(consent_set_at, coalesce($2, now())),
            consent = CASE WHEN $3::uuid IS NULL OR consent IS NOT NULL
                OR NOT (SELECT consent FROM customers WHERE id = $3) THEN false END
        WHERE id = ANY ($1)";
    ADD_SUCCESSOR = "INSERT INTO customers (id, email) VALUES ($1, $2)";
    RENAME = "UPDATE customers SET email = $2 WHERE id = $1";
    MOVE_USERS = "UPDATE customer_users SET customer_id = $2 WHERE customer_id = $1";
    MERGE = "WITH gone AS (DELETE FROM customers WHERE id = $1 RETURNING *),
        recorded AS (INSERT INTO customer_merges (id, into_id) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET into_id = $2)
        UPDATE customers c SET created_at = least(c.created_at, gone.created_at),
            created_by_staff = c.created_by_staff OR gone.created_by_staff,
            entered_name = coalesce(c.entered_name, gone.entered_name), phone = coalesce(c.phone, gone.phone),
            note = nullif(concat_ws(E'\\n\\n', c.note, gone.note), ''), tags = changed_tags(c.tags || gone.tags, '{}'),
            metadata = merged_metadata(c.metadata, gone.metadata),
            private_metadata = merged_metadata(c.private_metadata, gone.private_metadata),
            addresses = c.addresses || gone.addresses, consent_set_at = greatest(c.consent_set_at, gone.consent_set_at),
            consent = CASE WHEN gone.consent_set_at > coalesce(c.consent_set_at, '-infinity') THEN gone.consent ELSE c.consent END
        FROM gone WHERE c.id = $2";
}

/// The oldest queued changes.
pub struct Batch {
    changes: Vec<i64>,
    /// Their users, each once.
    pub users: Vec<UserId>,
}

impl Batch {
    /// Returns whether a limit may have cut the batch short.
    pub fn is_full(&self) -> bool {
        self.users.len() == usize::from(BATCH_USERS) || self.changes.len() == usize::from(BATCH_CHANGES)
    }
}

/// Makes this transaction the only one that changes customer records.
pub async fn lock(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK_CUSTOMERS, &[]).await.map(drop)
}

/// Returns how far the change feed of users has been read.
pub async fn cursor(db: &Connection) -> Result<Option<String>, Error> {
    Ok(db.query_opt(USER_CURSOR, &[]).await?.map(|row| row.get("cursor")))
}

/// Queues a page of that feed.
pub async fn queue(tx: &Transaction, page: UserChanges) -> Result<(), Error> {
    tx.execute(QUEUE_USERS, &[&page.ids, &page.cursor]).await.map(drop)
}

/// Reads the oldest changes, and leaves them queued.
pub async fn next_batch(db: &Connection) -> Result<Batch, Error> {
    let rows = db.query(CHANGED_USERS, &[&i64::from(BATCH_USERS), &i64::from(BATCH_CHANGES)]).await?;
    Ok(Batch {
        changes: rows.iter().flat_map(|row| row.get::<_, Vec<i64>>("ids")).collect(),
        users: rows.iter().map(|row| row.get("user_id")).collect(),
    })
}

/// Applies a batch. `users` are those of its users who are not erased, read after the batch. Returns whether it has
/// queued further users.
pub async fn apply(tx: &Transaction, batch: Batch, mut users: Vec<User>) -> Result<bool, Error> {
    lock(tx).await?;
    // A process that has applied a later state of a user has also taken that user's changes of this batch.
    let taken: HashSet<UserId> =
        tx.query(TAKE_CHANGES, &[&batch.changes]).await?.iter().map(|row| row.get(0)).collect();
    users.retain(|user| taken.contains(&user.id));
    let ids = Vec::from_iter(taken);
    let buyer = |row: &Row| Some((row.get("id"), row.get::<_, Option<bool>>("is_erased")?));
    let buyers: HashMap<UserId, bool> = tx.query(BUYERS, &[&ids]).await?.iter().filter_map(buyer).collect();
    let links = tx.query(LINKS, &[&ids]).await?;
    let mut changed: Vec<CustomerId> = links.iter().map(|row| row.get("customer_id")).collect();
    let addresses: HashMap<UserId, &str> = links.iter().map(|row| (row.get("user_id"), row.get("email"))).collect();

    let known: HashMap<UserId, &User> = users.iter().map(|user| (user.id, user)).collect();
    let is_erased = |id: &&UserId| !known.contains_key(*id) && !imported::is_without_user(**id);
    tx.execute(UNLINK, &[&Vec::from_iter(addresses.keys().filter(is_erased).copied())]).await?;
    let closed = Vec::from_iter(ids.iter().copied().filter(|id| known.get(id).is_none_or(|user| user.is_closed())));
    if !closed.is_empty() {
        tx.execute(FORGET_REMINDERS, &[&closed]).await?;
    }

    // An erased user is listed until the erasure's last step, and must not enter a returning customer's record meanwhile.
    let is_buyer = |user: &User| buyers.get(&user.id).is_some_and(|&is_erased| !(is_erased && user.is_closed()));
    let is_linked = |user: &User| is_buyer(user) || addresses.contains_key(&user.id);
    users.retain(|user| is_linked(user) || !(user.is_guest || is_staff(user)));
    // Accounts move before the guests who follow them.
    users.sort_by_key(|user| user.is_guest);
    let mut has_queued = false;
    for user in &mut users {
        user.email = record_address(tx, user).await?;
        if addresses.get(&user.id).is_some_and(|address| !address.eq_ignore_ascii_case(&user.email)) {
            has_queued |= follow_user(tx, user, &mut changed).await?;
        }
    }
    changed.extend(link(tx, &users).await?);
    users.retain(User::is_closed);
    if !users.is_empty() {
        let mark = Command::new(MARK_ERASURES)
            .column(&users, |user| user.id)
            .column(&users, |user| user.ties.erasure_requested_at)
            .column(&users, |user| user.email_verified);
        tx.run(&mark).await?;
    }
    tx.execute(DELETE_UNUSED, &[&changed]).await?;
    refresh(tx, &changed).await?;
    Ok(has_queued)
}

/// Returns the address of the record in which a user belongs: that of their account's record, or else their own. The id
/// is the placeholder for a missing address, and for another customer's until the account has verified it.
async fn record_address(tx: &Transaction, user: &User) -> Result<String, Error> {
    Ok(match &user.ties.account {
        Some(account) => {
            let linked = tx.query_opt(LINKS, &[&[account.id].as_slice()]).await?;
            linked.map_or_else(|| account.email.clone(), |row| row.get("email"))
        }
        None if user.email.is_empty() => user.id.to_string(),
        None if user.ties.has_unconfirmed_change
            && tx.query_opt(IS_OTHERS_RECORD, &[&user.id, &user.email]).await?.is_some() =>
        {
            user.id.to_string()
        }
        None => user.email.clone(),
    })
}

/// Moves a user and their guests to a new address. The record goes with them, with what staff entered, if it is only
/// theirs or they had verified its address. Their newsletter consent does not, since nobody has confirmed it for the new
/// one. Returns whether it has queued further users.
async fn follow_user(tx: &Transaction, user: &User, changed: &mut Vec<CustomerId>) -> Result<bool, Error> {
    let record = tx.query_one(RECORD_OF_USER, &[&user.id]).await?;
    let (from, address): (CustomerId, &str) = (record.get("id"), record.get("email"));
    if address.eq_ignore_ascii_case(&user.email) {
        return Ok(false);
    }
    let has_own_consent = is_subscribed(tx, &user.email).await?;
    let was_verified = user.ties.former_emails.iter().any(|former| former.eq_ignore_ascii_case(address));
    let has_queued = was_verified && tx.execute(CLAIM_RECORD, &[&from, &user.id]).await? > 0;
    if was_verified || record.get("is_own") {
        change_email(tx, from, &user.email).await?;
    }
    let linked = link(tx, std::slice::from_ref(user)).await?;
    tx.execute(MOVE_GUESTS, &[&from, &user.id]).await?;
    if !has_own_consent {
        tx.execute(END_CONSENT, &[&linked, &Some(user.updated_at), &user.is_guest.then_some(from)]).await?;
    }
    changed.extend(linked.into_iter().chain([from]));
    Ok(has_queued)
}

/// Like [`change_email`], without taking the newsletter consent along.
pub async fn readdress(tx: &Transaction, id: CustomerId, email: &str) -> Result<CustomerId, Error> {
    let has_own_consent = is_subscribed(tx, email).await?;
    let moved = change_email(tx, id, email).await?;
    if !has_own_consent {
        tx.execute(END_CONSENT, &[&[moved].as_slice(), &None::<DateTime<Utc>>, &None::<CustomerId>]).await?;
        refresh(tx, &[moved]).await?;
    }
    Ok(moved)
}

async fn is_subscribed(tx: &Transaction, email: &str) -> Result<bool, Error> {
    Ok(tx.query_opt(IS_SUBSCRIBED, &[&email]).await?.is_some())
}

/// Links users to the records of their addresses, which it creates if necessary. Returns those records.
async fn link(tx: &Transaction, users: &[User]) -> Result<Vec<CustomerId>, Error> {
    let add = Command::new(ADD_CUSTOMERS)
        .column(users, |user| id_at(user.created_at))
        .column(users, |user| &user.email)
        .column(users, |user| user.created_at);
    let link = Command::new(LINK)
        .column(users, |user| user.id)
        .column(users, |user| &user.email)
        .column(users, |user| (!user.is_guest).then_some(&user.username))
        .column(users, |user| user.ties.account.as_ref().map(|account| account.id));
    Ok(tx.all(&[add, link]).await?[1].iter().map(|row| row.get("customer_id")).collect())
}

/// Gives a record a new address, or merges it into the one that has it. Returns the record of the address.
pub async fn change_email(tx: &Transaction, id: CustomerId, email: &str) -> Result<CustomerId, Error> {
    let Some(other) = super::id_of_address(tx, email).await?.filter(|other| *other != id) else {
        tx.execute(RENAME, &[&id, &email]).await?;
        return Ok(id);
    };
    tx.execute(MOVE_USERS, &[&id, &other]).await?;
    tx.execute(MERGE, &[&id, &other]).await?;
    Ok(other)
}

/// Takes users out of their records. A record that has no other is deleted, unless staff created it.
pub async fn unlink(tx: &Transaction, users: &[UserId]) -> Result<(), Error> {
    let changed = Vec::from_iter(tx.query(UNLINK, &[&users]).await?.iter().map(|row| row.get::<_, CustomerId>(0)));
    tx.execute(DELETE_UNUSED, &[&changed]).await?;
    refresh(tx, &changed).await
}

/// Gives a record a new id, if it exists. A restore deletes a record whose id was erased.
pub async fn renew_id(tx: &Transaction, id: CustomerId) -> Result<(), Error> {
    let Some(record) = super::by_ids(tx, &[id.uuid()]).await?.pop() else { return Ok(()) };
    tx.execute(RENAME, &[&id, &id.to_string()]).await?;
    tx.execute(ADD_SUCCESSOR, &[&CustomerId::new(), &record.email]).await?;
    refresh(tx, &[change_email(tx, id, &record.email).await?]).await
}

/// Computes the derived columns of these records.
pub async fn refresh(tx: &Transaction, ids: &[CustomerId]) -> Result<(), Error> {
    tx.execute(REFRESH, &[&ids]).await.map(drop)
}

/// Generates an id that sorts at this time.
pub fn id_at(time: DateTime<Utc>) -> Uuid {
    Uuid::new_v7(Timestamp::from_unix(NoContext, time.timestamp().unsigned_abs(), time.timestamp_subsec_nanos()))
}

pub(crate) fn is_staff(user: &User) -> bool {
    user.role == Role::Admin || !user.permissions.is_empty()
}

//! SQL for customer groups and their members.

use std::collections::HashMap;

use database::{Connection, Row, Transaction};
use domain::{CustomerGroupId, UserId};
use products_client::customer_groups::{CustomerGroup, CustomerGroupFields, Membership};
use service::{Error, OnConstraint, Page, PageQuery};
use uuid::Uuid;

macro_rules! columns {
    () => {
        "id, name, show_net_prices, (SELECT count(*) FROM customer_group_members WHERE group_id = id) AS member_count"
    };
}

database::statements! {
    CUSTOMER_GROUPS = concat!("SELECT ", columns!(), " FROM customer_groups ORDER BY lower(name)");
    CUSTOMER_GROUP = concat!("SELECT ", columns!(), " FROM customer_groups WHERE id = $1");
    LOCK_CUSTOMER_GROUPS = "SELECT pg_advisory_xact_lock('customer_groups'::regclass::oid::int, 0)";
    COUNT_CUSTOMER_GROUPS = "SELECT count(*) FROM customer_groups";
    INSERT_CUSTOMER_GROUP = concat!("INSERT INTO customer_groups (id, name, show_net_prices)
        VALUES ($1, btrim($2), coalesce($3, false)) RETURNING ", columns!());
    UPDATE_CUSTOMER_GROUP = concat!("UPDATE customer_groups
        SET name = coalesce(btrim($2), name), show_net_prices = coalesce($3, show_net_prices)
        WHERE id = $1 RETURNING ", columns!());
    DELETE_CUSTOMER_GROUP = "DELETE FROM customer_groups WHERE id = $1 RETURNING name";
    GROUP_MEMBERS = "SELECT user_id FROM customer_group_members WHERE group_id = $1 AND user_id > $2
        ORDER BY user_id LIMIT $3";
    MEMBERSHIPS = "SELECT user_id, group_id, (SELECT show_net_prices FROM customer_groups WHERE id = group_id)
        FROM customer_group_members WHERE user_id = ANY($1)";
    JOIN_GROUP = "INSERT INTO customer_group_members (user_id, group_id) VALUES ($1, $2)
        ON CONFLICT (user_id) DO UPDATE SET group_id = excluded.group_id";
    /// Includes the authors of reviews.
    NEXT_MEMBERS = "SELECT user_id FROM ((SELECT user_id FROM customer_group_members WHERE user_id > $1 ORDER BY user_id LIMIT $2)
        UNION (SELECT DISTINCT user_id FROM imported_reviews WHERE user_id > $1 ORDER BY user_id LIMIT $2)
        UNION (SELECT DISTINCT user_id FROM reviews WHERE user_id > $1 ORDER BY user_id LIMIT $2)) known ORDER BY user_id LIMIT $2";
    REMOVE_MEMBERS = "DELETE FROM customer_group_members WHERE user_id = ANY($1)";
    LEAVE_GROUP = "DELETE FROM customer_group_members WHERE user_id = $1";
}

pub async fn all(db: &Connection) -> Result<Vec<CustomerGroup>, Error> {
    Ok(db.query(CUSTOMER_GROUPS, &[]).await?.iter().map(group).collect())
}

/// Errors: 404 `customer_group_not_found`.
pub async fn get(db: &Connection, id: CustomerGroupId) -> Result<CustomerGroup, Error> {
    db.query_opt(CUSTOMER_GROUP, &[&id]).await?.as_ref().map(group).ok_or_else(not_found)
}

/// Counts the groups, and keeps others from adding one until the transaction ends.
pub async fn lock_and_count(tx: &Transaction) -> Result<i64, Error> {
    tx.execute(LOCK_CUSTOMER_GROUPS, &[]).await?;
    Ok(tx.query_one(COUNT_CUSTOMER_GROUPS, &[]).await?.get(0))
}

/// Errors: 409 `customer_group_exists`.
pub async fn insert(
    tx: &Transaction,
    id: CustomerGroupId,
    input: &CustomerGroupFields,
) -> Result<CustomerGroup, Error> {
    written(tx.query_opt(INSERT_CUSTOMER_GROUP, &[&id, &input.name, &input.show_net_prices]).await)
}

/// Errors: 404 `customer_group_not_found`, 409 `customer_group_exists`.
pub async fn update(
    tx: &Transaction,
    id: CustomerGroupId,
    input: &CustomerGroupFields,
) -> Result<CustomerGroup, Error> {
    written(tx.query_opt(UPDATE_CUSTOMER_GROUP, &[&id, &input.name, &input.show_net_prices]).await)
}

fn written(row: Result<Option<Row>, database::Error>) -> Result<CustomerGroup, Error> {
    let taken = || Error::conflict("customer_group_exists", "another customer group has this name");
    row.on_constraint("customer_groups_name", taken)?.as_ref().map(group).ok_or_else(not_found)
}

/// Deletes a group, and returns its name. Errors: 404 `customer_group_not_found`, 409 `customer_group_in_use`.
pub async fn delete(tx: &Transaction, id: CustomerGroupId) -> Result<String, Error> {
    let in_use = || Error::conflict("customer_group_in_use", "delete the price lists of this customer group first");
    let row = tx.query_opt(DELETE_CUSTOMER_GROUP, &[&id]).await.on_constraint("price_lists_group", in_use)?;
    Ok(row.ok_or_else(not_found)?.get(0))
}

pub async fn members(db: &Connection, id: CustomerGroupId, page: &PageQuery) -> Result<Page<UserId>, Error> {
    let after = page.after()?.unwrap_or(Uuid::nil());
    let rows = db.query(GROUP_MEMBERS, &[&id, &after, &page.rows()?]).await?;
    Page::new(page, rows.iter().map(|row| row.get(0)).collect(), |user: &UserId| *user)
}

/// Reads the memberships of those users who are in a group.
pub async fn memberships(db: &Connection, users: &[UserId]) -> Result<HashMap<UserId, Membership>, database::Error> {
    let rows = db.query(MEMBERSHIPS, &[&users]).await?;
    Ok(rows.iter().map(|row| (row.get(0), Membership { group_id: row.get(1), show_net_prices: row.get(2) })).collect())
}

/// Errors: 404 `customer_group_not_found`.
pub async fn assign(tx: &Transaction, user: UserId, group: Option<CustomerGroupId>) -> Result<(), Error> {
    let written = match group {
        Some(group) => tx.execute(JOIN_GROUP, &[&user, &group]).await,
        None => tx.execute(LEAVE_GROUP, &[&user]).await,
    };
    written.on_constraint("customer_group_members_group", not_found).map(drop)
}

/// Reads the members of any group that follow an id.
pub async fn next_members(db: &Connection, after: Uuid, limit: i64) -> Result<Vec<UserId>, Error> {
    Ok(db.query(NEXT_MEMBERS, &[&after, &limit]).await?.iter().map(|row| row.get(0)).collect())
}

/// Takes these users out of their groups.
pub async fn remove_members(tx: &Transaction, users: Vec<UserId>) -> Result<(), Error> {
    tx.execute(REMOVE_MEMBERS, &[&users]).await?;
    Ok(())
}

fn not_found() -> Error {
    Error::not_found("customer_group_not_found", "customer group not found")
}

fn group(row: &Row) -> CustomerGroup {
    CustomerGroup {
        id: row.get("id"),
        name: row.get("name"),
        show_net_prices: row.get("show_net_prices"),
        member_count: row.get("member_count"),
    }
}

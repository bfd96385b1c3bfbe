//! Query plans: no statement of a service scans a whole large table.
//!
//! Every statement that the services list is planned, for any parameters, on a shop of [`ROWS`] orders, products and
//! users whose statistics claim a million of each. Page counts cannot be scaled, so the planner's costs differ from those
//! of a real million. `PLAN_ROWS=1000000` loads all rows (7 GB).

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use testkit::TestDatabase;
use tokio_postgres::{Client, SimpleQueryMessage};

/// As `prost bench growth` loads it.
const WITHOUT_INDEXES: &str = include_str!("../../../commands/src/bench/growth/without_indexes.sql");
const SESSION: &str = include_str!("../../../commands/src/bench/growth/session.sql");
const BEGIN: &str = include_str!("../../../commands/src/bench/growth/begin.sql");
const CATALOGUE: &str = include_str!("../../../commands/src/bench/growth/catalogue.sql");
const ORDERS: &str = include_str!("../../../commands/src/bench/growth/orders.sql");
const TRACES: &str = include_str!("../../../commands/src/bench/growth/traces.sql");
const INDEXES: &str = include_str!("../../../commands/src/bench/growth/indexes.sql");
/// The matching rows of analytics.
const ARCHIVE: &str = "
    INSERT INTO events_archive (event_id, occurred_at, event_type, envelope)
        SELECT grown.id('101', g), at, 'OrderPlaced', '{}' FROM grown.orders g;
    INSERT INTO facts (generation, id, state)
        SELECT generations.shown, grown.id('005', g), '{}' FROM grown.orders g, generations";
/// A discount, a single-use code and a redemption for each order.
const DISCOUNTS: &str = r#"
    WITH numbered AS (
        SELECT lpad(to_hex(n), 32, '0')::uuid AS id, upper(md5(n::text)) AS code
        FROM generate_series(1, current_setting('prost.grown')::int) AS n),
    discount AS (
        INSERT INTO cart.discounts (id, terms)
        SELECT id, '{"target": "order", "percent": "10", "requires_code": true}'::jsonb FROM numbered),
    single_use AS (
        INSERT INTO cart.discount_codes (code, discount_id, single_use) SELECT code, id, true FROM numbered)
    INSERT INTO cart.redemptions
        (order_id, discount_id, state, single_use_code, user_id, email_hash, currency, discounted, order_total)
    SELECT id, id, 'confirmed', code, id, uuid_send(id), 'EUR', 1, 9 FROM numbered"#;

/// Scales the statistics to a million rows, for every table with a row per order, product or user.
const MILLION: &str = "
    UPDATE pg_class SET reltuples = reltuples * (1000000.0 / current_setting('prost.grown')::float8)
        WHERE reltuples >= 100 AND relkind IN ('r', 'i') AND relnamespace::regnamespace::text IN
            ('users', 'catalog', 'cart', 'orders', 'payments', 'public') AND relname !~ '^events_[0-9]';
    UPDATE pg_class SET reltuples = 1000000
        WHERE reltuples > 0 AND relkind IN ('r', 'i') AND relname ~ '^events_[0-9]'";
/// Resets the row counts that building the indexes recorded, because a new shop has none.
const RESET_STATISTICS: &str = "
    UPDATE pg_class SET (reltuples, relpages) = (SELECT tuples, pages
            FROM (VALUES ('r', -1, 0), ('i', 0, 1)) AS unknown (kind, tuples, pages) WHERE kind = relkind::text)
        WHERE relkind IN ('r', 'i') AND relnamespace::regnamespace::text IN
            ('users', 'catalog', 'cart', 'orders', 'payments', 'public')";
/// Counts order lines whose product is missing.
const UNKNOWN: &str = "
    SELECT count(*) FROM orders.order_items AS sold LEFT JOIN catalog.products ON products.id = sold.product_id
        LEFT JOIN cart.products AS copies ON copies.product_id = sold.product_id
        WHERE products.id IS NULL OR copies.product_id IS NULL";
/// Turns off autovacuum, so that the statistics stay as set.
const DISABLE_AUTOVACUUM: &str = "
    DO $$ DECLARE name regclass; BEGIN
        FOR name IN SELECT oid FROM pg_class WHERE relkind = 'r' AND relnamespace::regnamespace::text IN
            ('users', 'catalog', 'cart', 'orders', 'payments', 'public')
        LOOP EXECUTE format('ALTER TABLE %s SET (autovacuum_enabled = off)', name); END LOOP;
    END $$";
/// Close to the fewest rows at which the planner gives [`KNOWN_FULL_SCAN`] the plan that it gets with a million.
const ROWS: u32 = 80_000;
/// A join that reads all products in a big shop, but not in a small one. Shows that enough rows are loaded.
const KNOWN_FULL_SCAN: &str = "WITH locked AS (
        SELECT id FROM catalog.products WHERE category_id = $1 AND deleted_at IS NULL ORDER BY id FOR NO KEY UPDATE)
    UPDATE catalog.products p SET category_name = $2 FROM locked WHERE p.id = locked.id";
/// A table or index with at least this many rows is large.
const BIG: f64 = 100_000.0;
/// A limit of at least this many rows counts as no limit.
const UNLIMITED: f64 = 500_000.0;

/// Statements that may scan a large table, with the reason.
const ALLOWED: &[(&str, &str)] = &[
    ("cart PRICING_NAMES", "lists the names of all discounts, only for staff who translate them"),
    ("catalog PRUNE", "looks for uploads that no product shows, in the background, once there are any to take away"),
    ("orders ORDERED_VARIANTS", "decides about a deleted variant's files, in the background, once per process"),
    ("catalog DOUBTFUL_URLS", "finds old URLs without a target, only for the report of a move"),
    ("catalog REMOTE_IMAGES", "counts images on other sites, only for the checklist in the console"),
];
/// List queries. They are not part of a batch, and a full scan is fine while their table is small.
const LISTS: &[&str] = &[
    "catalog FACETS",
    "catalog LIST",
    "orders ORDERS",
    "orders WITHDRAWALS_OF_ADDRESS",
    // The list of problems reads a partial index, which holds only the sagas in progress.
    "orders STALLED_SAGAS",
    "orders STUCK_SAGAS",
    // Likewise for the unsent emails.
    "orders AWAITING_EMAIL",
    // The number of apps is limited, and so are their logged calls.
    "cart APPS",
    "cart FAILING",
    "payments APPS",
    "payments FAILING",
];
/// Statements that PostgreSQL plans per call, because the generic plan costs more, with typical parameters.
const PER_CALL: &[(&str, &[&str])] = &[(
    "orders ORDERS",
    &[
        "gen_random_uuid(), NULL, NULL, 21, NULL, NULL, NULL, NULL, NULL, NULL, NULL",
        "gen_random_uuid(), 'CONFIRMED', gen_random_uuid(), 21, NULL, NULL, NULL, NULL, NULL, NULL, NULL",
        "NULL, NULL, NULL, 21, NULL, NULL, NULL, NULL, NULL, NULL, NULL",
        "NULL, 'PENDING', NULL, 21, NULL, NULL, NULL, NULL, NULL, NULL, NULL",
        "NULL, 'CONFIRMED', gen_random_uuid(), 21, NULL, NULL, NULL, NULL, NULL, NULL, NULL",
        "NULL, NULL, NULL, 21, ARRAY[gen_random_uuid()], NULL, NULL, NULL, NULL, NULL, NULL",
        "NULL, NULL, NULL, 21, NULL, now() - interval '1 day', now(), gen_random_uuid(), 'ffffffff-ffff-ffff-ffff-ffffffffffff', NULL, NULL",
        "NULL, NULL, NULL, 21, NULL, NULL, NULL, NULL, NULL, true, NULL",
    ],
)];

/// Creates a shop with `rows` orders, products and users, and no statistics.
async fn unanalysed(rows: u32) -> (TestDatabase, Client) {
    let deploy = [
        users::migrations(),
        products::migrations(),
        cart::migrations(),
        orders::migrations(),
        payments::migrations(),
        analytics::migrations(),
    ];
    let database = TestDatabase::new(&deploy.map(|migrations| migrations.expect("well-formed migrations"))).await;
    let owner = database.owner().await;
    let size = format!("SET prost.grown = {rows}");
    run(&owner, &[DISABLE_AUTOVACUUM, WITHOUT_INDEXES, &size, SESSION, BEGIN, CATALOGUE, ORDERS, TRACES]).await;
    run(&owner, &INDEXES.lines().collect::<Vec<_>>()).await;
    let unknown: i64 = owner.query_one(UNKNOWN, &[]).await.expect("order lines can be counted").get(0);
    assert_eq!(unknown, 0, "every order line has its product");
    run(&owner, &[ARCHIVE, DISCOUNTS, RESET_STATISTICS]).await;
    (database, owner)
}

/// A shop whose statistics say that it has a million of each.
async fn grown() -> (TestDatabase, Client) {
    let rows: u32 = std::env::var("PLAN_ROWS").map_or(ROWS, |rows| rows.parse().expect("PLAN_ROWS is a number"));
    let (database, owner) = unanalysed(rows).await;
    run(&owner, &["ANALYZE", MILLION]).await;
    (database, owner)
}

async fn run(owner: &Client, script: &[&str]) {
    for part in script {
        owner.batch_execute(part).await.unwrap_or_else(|error| panic!("{part}: {error:?}"));
    }
}

/// Returns each service's statements by schema, including those that all services share.
fn statements() -> Vec<(&'static str, Vec<(&'static str, &'static str)>)> {
    let everywhere =
        [&admin_api::statements(), database::idempotency::ALL, database::maintenance::ALL, service::idempotency::ALL]
            .concat();
    let with_operations = |schema, own: Vec<_>| (schema, [own, everywhere.clone()].concat());
    vec![
        with_operations(users::SCHEMA, [users::statements(), admin_api::problems::STATEMENTS.to_vec()].concat()),
        with_operations(products::SCHEMA, [products::statements(), shop_import::statements()].concat()),
        with_operations(cart::SCHEMA, [cart::statements(), content::statements()].concat()),
        with_operations(orders::SCHEMA, orders::statements()),
        with_operations(payments::SCHEMA, payments::statements()),
        with_operations(analytics::SCHEMA, [analytics::statements(), webhooks::statements()].concat()),
    ]
}

/// Returns the plan for these parameters, or the generic plan for `None`.
async fn plan(owner: &Client, sql: &str, parameters: Option<&str>) -> Value {
    let count = owner.prepare(sql).await.unwrap_or_else(|error| panic!("{sql}: {error}")).params().len();
    let mode = if parameters.is_some() { "force_custom_plan" } else { "force_generic_plan" };
    let parameters = parameters.map_or_else(|| vec!["NULL"; count].join(", "), str::to_owned);
    let execute = if count == 0 { "EXECUTE asked".to_owned() } else { format!("EXECUTE asked ({parameters})") };
    let script = format!(
        "SET plan_cache_mode = {mode}; PREPARE asked AS {sql}; EXPLAIN (FORMAT JSON, VERBOSE) {execute}; DEALLOCATE asked"
    );
    let response = owner.simple_query(&script).await.unwrap_or_else(|error| panic!("{sql}: {error:?}"));
    let rows = response.iter().filter_map(|message| match message {
        SimpleQueryMessage::Row(row) => row.get(0),
        _ => None,
    });
    let plans: Value = serde_json::from_str(&rows.collect::<String>()).expect("a plan is JSON");
    plans[0]["Plan"].clone()
}

/// Collects the large tables that a plan scans in full: sequentially, or through a large index without a condition or
/// limit.
fn find_full_scans(node: &Value, big: &BTreeSet<String>, limited: Limited, found: &mut BTreeSet<String>) {
    let kind = node["Node Type"].as_str().unwrap_or_default();
    let schema = node["Schema"].as_str().unwrap_or_default();
    let is_big = |name: &Value| name.as_str().is_some_and(|name| big.contains(&format!("{schema}.{name}")));
    let is_whole = match kind {
        "Seq Scan" => is_big(&node["Relation Name"]),
        "Index Scan" | "Index Only Scan" => {
            node["Index Cond"].is_null() && limited == Limited::No && is_big(&node["Index Name"])
        }
        _ => false,
    };
    if is_whole {
        found.insert(format!("{kind} on {schema}.{}", node["Relation Name"].as_str().unwrap_or_default()));
    }
    let limited = match kind {
        "Limit" if node["Plan Rows"].as_f64() >= Some(UNLIMITED) => Limited::No,
        "Limit" => Limited::Yes,
        // These read all their input, whatever the limit above them.
        "Sort" | "Aggregate" | "Hash" | "WindowAgg" | "Materialize" => Limited::No,
        _ => limited,
    };
    for part in node["Plans"].as_array().into_iter().flatten() {
        find_full_scans(part, big, limited, found);
    }
}

/// Whether a parent node limits the rows, going by the planner's estimate. `orders NUMBERED` may read a million rows,
/// but the generic plan expects few.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Limited {
    Yes,
    No,
}

/// Returns the large tables and indexes. A partial index of a large table may be small.
async fn big(owner: &Client) -> BTreeSet<String> {
    let sql = "SELECT relnamespace::regnamespace::text || '.' || relname AS name FROM pg_class
        WHERE relkind IN ('r', 'i') AND reltuples >= $1::float8";
    let rows = owner.query(sql, &[&BIG]).await.expect("list the large tables");
    rows.iter().map(|row| row.get("name")).collect()
}

/// The first column of each b-tree index, by schema and index.
async fn first_columns(owner: &Client) -> BTreeMap<String, String> {
    let sql = "SELECT c.relnamespace::regnamespace::text || '.' || c.relname AS name, a.attname::text AS first
        FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid JOIN pg_am am ON am.oid = c.relam
        JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[0]
        WHERE am.amname = 'btree'";
    let rows = owner.query(sql, &[]).await.expect("list the indexes");
    rows.iter().map(|row| (row.get("name"), row.get("first"))).collect()
}

/// Collects the indexes that a key lookup scans in full, because it has no condition on their first column.
fn find_full_index_scans(
    schema: &str,
    node: &Value,
    first_columns: &BTreeMap<String, String>,
    found: &mut BTreeSet<String>,
) {
    let text = |key: &str| node[key].as_str().unwrap_or_default();
    // A bitmap index scan names no schema, so the service's is used.
    let index = format!("{schema}.{}", text("Index Name"));
    let (condition, filter) = (text("Index Cond"), text("Filter"));
    if let Some(first) = first_columns.get(&index).filter(|_| !condition.is_empty() || filter.contains("= ANY (")) {
        let mut words = condition.split(|c: char| !c.is_alphanumeric() && c != '_');
        if !words.any(|word| word == first) {
            found.insert(format!("{index} is asked for {condition}, not for {first}; then {filter}"));
        }
    }
    for part in node["Plans"].as_array().into_iter().flatten() {
        find_full_index_scans(schema, part, first_columns, found);
    }
}

/// Gives the owner the settings of a real batch.
async fn plan_as_batches_do(database: &TestDatabase, owner: &Client) {
    const SET: &str = "SELECT string_agg(format('SET %I = %L', name, setting), ';') FROM pg_settings
        WHERE source = 'session' AND category LIKE 'Query Tuning%'";
    let orders = database.database(orders::SERVICE, orders::SCHEMA);
    let settings =
        orders.write_batch(|tx| Box::pin(tx.query_one(SET, &[]))).await.expect("read the settings of a batch");
    run(owner, &[settings.get(0)]).await;
}

/// The most rows that any step of a plan expects to get from a table.
fn most_rows_read(node: &Value) -> f64 {
    let own = node["Plan Rows"].as_f64().filter(|_| node["Relation Name"].is_string()).unwrap_or(0.0);
    node["Plans"].as_array().into_iter().flatten().map(most_rows_read).fold(own, f64::max)
}

/// Asserts that no statement over an array of keys expects to read `rows` rows, with the settings of a batch.
async fn assert_batches_read_less_than(rows: f64, database: &TestDatabase, owner: &Client) {
    plan_as_batches_do(database, owner).await;
    let mut full_scans = Vec::new();
    for (schema, statements) in statements() {
        run(owner, &[&format!("SET search_path = {schema}")]).await;
        for (name, sql) in statements.into_iter().filter(|(_, sql)| sql.contains("unnest(") && sql.contains("::uuid[]"))
        {
            if most_rows_read(&plan(owner, sql, None).await) >= rows {
                full_scans.push(format!("{schema} {name}"));
            }
        }
    }
    assert!(full_scans.is_empty(), "statements that read a whole table to find their keys: {full_scans:?}");
}

/// For ten keys among a few hundred rows, PostgreSQL prefers to join the whole table, and keeps that plan for a batch
/// of one.
#[tokio::test]
async fn no_batch_in_a_small_shop_joins_its_keys_with_a_whole_table() {
    let (database, owner) = unanalysed(300).await;
    run(&owner, &["ANALYZE"]).await;
    assert_batches_read_less_than(300.0, &database, &owner).await;
}

/// A plan made for a small table is cached until the next `ANALYZE`, a few thousand orders later. A plan that scales
/// badly would dominate the first busy day.
#[tokio::test]
async fn no_statement_scans_a_whole_index_before_the_first_analyze() {
    let (database, owner) = unanalysed(300).await;
    let first_columns = first_columns(&owner).await;
    assert_eq!(first_columns.get("public.facts_pkey").map(String::as_str), Some("generation"));
    plan_as_batches_do(&database, &owner).await;
    let mut full_scans: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (schema, statements) in statements() {
        owner.batch_execute(&format!("SET search_path = {schema}")).await.expect("set");
        for (name, sql) in statements {
            let mut found = BTreeSet::new();
            find_full_index_scans(schema, &plan(&owner, sql, None).await, &first_columns, &mut found);
            if !found.is_empty() {
                full_scans.entry(format!("{schema} {name}")).or_default().extend(found);
            }
        }
    }
    let (lists, others): (Vec<_>, Vec<_>) =
        full_scans.iter().partition(|(statement, _)| LISTS.contains(&statement.as_str()));
    assert!(others.is_empty(), "statements that scan a whole index: {others:#?}");
    assert_eq!(lists.len(), LISTS.len(), "not needed any more? {LISTS:?}, but found {lists:?}");
}

#[tokio::test]
async fn no_statement_scans_a_whole_large_table() {
    let (database, owner) = grown().await;
    let big = big(&owner).await;
    for table in ["orders.orders", "catalog.products", "users.users", "cart.carts", "payments.payments", "public.facts"]
    {
        assert!(big.contains(table), "{table} is not big: {big:?}");
    }
    for table in ["cart.discounts", "cart.discount_codes", "cart.redemptions"] {
        assert!(big.contains(table), "{table} is not big: {big:?}");
    }
    let mut found = BTreeSet::new();
    find_full_scans(&plan(&owner, KNOWN_FULL_SCAN, None).await, &big, Limited::No, &mut found);
    assert!(!found.is_empty(), "a known full scan is not detected: raise ROWS");

    let mut full_scans: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (schema, statements) in statements() {
        owner.batch_execute(&format!("SET search_path = {schema}")).await.expect("set");
        for (name, sql) in statements {
            let statement = format!("{schema} {name}");
            let mut found = BTreeSet::new();
            let for_all = plan(&owner, sql, None).await;
            match PER_CALL.iter().find(|(per_call, _)| *per_call == statement) {
                None => find_full_scans(&for_all, &big, Limited::No, &mut found),
                Some((_, examples)) => {
                    for parameters in *examples {
                        let for_these = plan(&owner, sql, Some(parameters)).await;
                        let cost = |plan: &Value| plan["Total Cost"].as_f64().expect("a cost");
                        // PostgreSQL adds the cost of planning.
                        assert!(cost(&for_these) + 10.0 < cost(&for_all), "{statement} is not planned for each call");
                        find_full_scans(&for_these, &big, Limited::No, &mut found);
                    }
                }
            }
            if !found.is_empty() {
                full_scans.entry(statement).or_default().extend(found);
            }
        }
    }
    let (allowed, others): (Vec<_>, Vec<_>) =
        full_scans.iter().partition(|(statement, _)| ALLOWED.iter().any(|(allowed, _)| allowed == statement));
    assert!(others.is_empty(), "statements that scan a large table: {others:#?}");
    assert_eq!(allowed.len(), ALLOWED.len(), "not needed any more? {ALLOWED:?}, but found {allowed:?}");
    assert_batches_read_less_than(BIG, &database, &owner).await;
}

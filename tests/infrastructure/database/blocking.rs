//! No migration after release 0.2.0 may scan or rewrite a table while it holds locks (ADR 3).

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use database::migrate::Migration;
use regex::Regex;

/// Tables that do not grow with orders, customers or products.
const SMALL: &[&str] = &["categories", "destinations", "setup", "staff_roles", "webhooks"];

/// Comments, texts, function bodies and tests for an empty table. A `DO` block runs at once, so it stays.
static HARMLESS: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"--.*|'[^']*'|AS \$\$(?s:.*?)\$\$|\bRETURN\s[^;]*|EXISTS \(SELECT FROM \w+\)"));
static CREATED: LazyLock<Regex> = LazyLock::new(|| pattern(r"CREATE (?:UNLOGGED )?TABLE (\w+)"));
static SCANNED: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"\b(?:INDEX (?:\w+ )*?ON|UPDATE|FROM|JOIN|CLUSTER|REINDEX \w+) (?:ONLY )?([a-z][\w.]*)"));
static ALTERED: LazyLock<Regex> = LazyLock::new(|| pattern(r"ALTER TABLE (?:IF EXISTS )?(?:ONLY )?([\w.]+) ([^;]*)"));
static NEXT_ACTION: LazyLock<Regex> = LazyLock::new(|| pattern(", (?:ADD|ALTER|DROP) "));
static SLOW_ACTION: LazyLock<Regex> = LazyLock::new(|| {
    pattern(concat!(
        r"\b(?:CHECK|REFERENCES|UNIQUE|PRIMARY KEY|EXCLUDE|VALIDATE|TYPE|SET NOT NULL|SET (?:UN)?LOGGED|GENERATED",
        r"|(?:big)?serial|gen_random_uuid|clock_timestamp|random|nextval)\b"
    ))
});

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("a constant pattern")
}

/// Returns the parts of a script whose duration grows with an existing table.
fn slow_parts(script: &str) -> Vec<String> {
    if script.starts_with("-- online: indexes") {
        return Vec::new();
    }
    let sql = HARMLESS.replace_all(script, "").split_whitespace().collect::<Vec<_>>().join(" ");
    let sql = match sql.split_once(';') {
        Some((_, rest)) if script.starts_with("-- online: batches") => rest,
        _ => sql.as_str(),
    };
    let is_large = |table: &str| !SMALL.contains(&table) && CREATED.captures_iter(sql).all(|new| &new[1] != table);
    let scans = SCANNED.captures_iter(sql).filter(|found| is_large(&found[1]));
    let mut parts: Vec<String> = scans.map(|found| found[0].to_owned()).collect();
    for found in ALTERED.captures_iter(sql).filter(|found| is_large(&found[1])) {
        let slow = NEXT_ACTION
            .split(&found[2])
            .filter(|action| SLOW_ACTION.is_match(action) && !action.ends_with("NOT VALID"));
        parts.extend(slow.map(|action| format!("{}: {action}", &found[1])));
    }
    parts
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    fs::read_dir(folder).expect("list a folder").map(|entry| entry.expect("list a folder").path()).collect()
}

#[test]
fn migrations_since_0_2_0_have_no_blocking_statement() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let read = |path: &str| fs::read_to_string(root.join(path)).expect("read a file");
    let released = read("cli/tests/release/0.2.0/prost.sql") + &read("cli/tests/release/0.2.0/analytics.sql");
    let packages = [entries(&root.join("crates")), entries(&root.join("services"))].concat();
    let folders = packages.iter().map(|package| package.join("migrations")).filter(|folder| folder.exists());
    let (mut checked, mut blocking) = (0, Vec::new());
    for file in folders.flat_map(|folder| entries(&folder)) {
        let Some(stem) = file.to_str().and_then(|path| path.strip_suffix(".up.sql")) else { continue };
        let migration = Migration::new(1, "", &read(&format!("{stem}.up.sql")), &read(&format!("{stem}.down.sql")));
        if !released.contains(&migration.checksum) {
            checked += 1;
            blocking.extend(slow_parts(&migration.up).iter().map(|part| format!("{stem}: {part}")));
        }
    }
    assert!(checked > 50, "only {checked} migrations were found");
    assert!(blocking.is_empty(), "see \"Adding a migration\" in CONTRIBUTING.md: {blocking:#?}");
}

#[test]
fn blocking_statements_are_recognised() {
    for script in [
        "CREATE UNIQUE INDEX i\n    ON orders (total);",
        "UPDATE orders SET test = true;",
        "DO $$ BEGIN PERFORM f(id) FROM orders; END $$;",
        "CREATE TABLE t (id uuid); INSERT INTO t SELECT id FROM orders;",
        "ALTER TABLE orders ADD CHECK (a > 0), ADD CHECK (b > 0) NOT VALID;",
        "ALTER TABLE orders ADD COLUMN c uuid DEFAULT gen_random_uuid();",
        "ALTER TABLE orders ALTER total TYPE bigint;",
        "ALTER TABLE orders ALTER total SET NOT NULL;",
        "-- online: batches of orders by id\nSELECT f(id) FROM orders;\nDELETE FROM sales;",
    ] {
        assert_eq!(slow_parts(script).len(), 1, "{script}");
    }
}

//! The tables' lifecycle declarations agree with their SQL and the manual, and the CLI leaves those tables alone.

use std::path::Path;

use database::lifecycle::*;
use prost::declared_tables;

/// Whether every service has the table.
fn is_shared(table: &Table) -> bool {
    FOUNDATION_TABLES.iter().chain(admin_api::TABLES).any(|shared| shared.name == table.name)
}

/// Whether the table's name, with or without a schema, follows one of these SQL keywords.
fn names(text: &str, keywords: &[&str], table: &Table) -> bool {
    let words = text.split(|c: char| !c.is_alphanumeric() && !"_.{}".contains(c)).filter(|word| !word.is_empty());
    Vec::from_iter(words)
        .windows(2)
        .any(|pair| keywords.contains(&pair[0]) && pair[1].rsplit('.').next() == Some(table.name))
}

fn rules(table: &Table) -> &'static [Keep] {
    if let Kept(rules) = table.restore { rules } else { &[] }
}

#[test]
fn a_restore_rule_writes_only_the_tables_that_name_it() {
    let tables = declared_tables();
    for (service, table) in tables.iter().filter(|(_, table)| !is_shared(table)) {
        for rule in tables.iter().filter(|(owner, _)| owner == service).flat_map(|(_, other)| rules(other)) {
            let writes = names(&rule.merge.replace("DELETE FROM", "DELETE"), &["INTO", "UPDATE", "DELETE"], table);
            assert!(!writes || rules(table).contains(rule), "{} lacks the rule for {}", table.name, rule.subject);
        }
    }
}

#[test]
fn a_restore_does_not_undo_going_live() {
    for (_, table) in declared_tables().iter().filter(|(_, table)| matches!(table.live, StoresMode | RevokesDemo)) {
        // A restore ends by filling these from cart's settings.
        assert!(!rules(table).is_empty() || table.name == SETTINGS_CACHE.name, "a restore reverts {}", table.name);
    }
}

#[test]
fn the_manual_lists_the_tables_with_personal_data() {
    let page = include_str!("../../../../docs/operators/personal-data.md").replace("`catalog.", "`products.");
    for (service, table) in declared_tables().iter().filter(|(_, table)| !is_shared(table)) {
        let name = format!("`{service}.{}`", table.name);
        match table.data {
            Personal(..) => assert!(page.contains(&name), "personal-data.md lacks {name}"),
            Impersonal => assert!(!page.contains(&format!("| {name}")), "{name} declares no personal data"),
        }
    }
}

#[test]
fn the_manual_lists_the_tables_that_are_erased_with_an_order() {
    let page = include_str!("../../../../docs/operators/personal-data.md");
    let section = page.split("\n## ").find(|section| section.starts_with("Orders")).expect("a section on orders");
    let statement = orders::lifecycle::erasure::ORDERS_OF_USERS;
    let (_, after_page) = statement.split_once("erased AS (").expect("the part after the selection");
    let (shared, _) = after_page.split_once("SELECT (SELECT id FROM page").expect("a result");
    for table in orders::lifecycle::TABLES.iter().filter(|table| table.data != Impersonal) {
        let is_erased = rules(table).iter().any(|rule| rule.merge.contains(shared.trim_end()));
        assert_eq!(section.contains(&format!("| `orders.{}`", table.name)), is_erased, "{}", table.name);
    }
}

#[test]
fn backup_restore_and_erasure_code_names_no_table_of_a_service() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("commands/src");
    let mut paths = Vec::from(
        ["backup", "backup.rs", "restore", "restore.rs", "erase.rs", "numbers.rs"].map(|name| root.join(name)),
    );
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(path.read_dir().expect("list a folder").map(|entry| entry.expect("an entry").path()));
            continue;
        }
        let text = std::fs::read_to_string(&path).expect("read a source file");
        let code = text.split("#[cfg(test)]").next().expect("a first part");
        for (_, table) in declared_tables().iter().filter(|(_, table)| !is_shared(table) && code.contains(table.name)) {
            let is_in_sql = names(code, &["FROM", "JOIN", "USING", "INTO", "UPDATE", "TABLE", "TRUNCATE"], table);
            assert!(
                !is_in_sql && !code.contains(&format!("\"{}\"", table.name)),
                "{} names {}",
                path.display(),
                table.name
            );
        }
    }
}

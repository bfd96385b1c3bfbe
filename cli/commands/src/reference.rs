//! Tests that generate pages of `docs/reference` and each `schema.sql`, and check the committed ones.

mod commands;
mod errors;
mod graphql;
mod markdown;
mod schemas;
mod source;

/// Compares a committed page with the generated text. `./prost generate` sets `UPDATE_SCHEMA`, which writes it first.
fn check(page: &str, generated: &str) {
    let path = source::in_repository(page);
    if std::env::var_os("UPDATE_SCHEMA").is_some() {
        std::fs::write(&path, generated).unwrap();
    }
    let committed = std::fs::read_to_string(path).unwrap_or_default();
    assert!(committed == generated, "{page} is out of date; run ./prost generate");
}

#[test]
fn the_committed_command_reference_is_that_of_the_code() {
    check("docs/reference/cli.md", &commands::page());
}

#[test]
fn the_committed_error_reference_is_that_of_the_code() {
    check("docs/reference/errors.md", &errors::page());
}

#[test]
fn the_committed_graphql_reference_is_that_of_the_schema() {
    check("docs/reference/graphql.md", &graphql::page());
}

#[tokio::test]
async fn the_committed_schema_files_are_those_of_the_migrations() {
    for (path, text) in schemas::files().await {
        check(&path, &text);
    }
}

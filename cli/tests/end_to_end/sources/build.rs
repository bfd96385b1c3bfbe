//! The build settings skip no check, and compile nothing twice.

use std::collections::BTreeSet;
use std::process::Command;

/// A crate with `test = false` would skip its unit tests silently.
#[test]
fn crates_without_a_test_build_have_no_unit_tests() {
    let search = Command::new("grep")
        .args([
            "-rl",
            "cfg(test)",
            "gateway/shop",
            "gateway/admin",
            "crates/graphql",
            "gateway/schema",
            "crates/service-macros",
            "crates/openapi",
            "crates/spreadsheets",
            "modules/app-registry",
            "services/cart/client",
            "services/orders/client",
            "services/products/client",
            "cli/src",
        ])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .expect("run grep");
    assert_eq!((search.status.code(), String::from_utf8_lossy(&search.stdout).as_ref()), (Some(1), ""));
}

/// Elsewhere, the test profile in Cargo.toml would skip them silently.
#[test]
fn debug_assertions_are_only_in_crates_that_enable_them() {
    let search = Command::new("grep")
        .args(["-rlE", "--include=*.rs", "debug_assert(ions|(_eq|_ne)?!)"])
        .args(["cli", "crates", "gateway", "modules", "proof", "services"])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .expect("run grep");
    assert!(search.status.success());
    let enabled = ["crates/service/", "cli/tests/end_to_end/sources/"];
    for file in String::from_utf8_lossy(&search.stdout).lines() {
        assert!(enabled.iter().any(|folder| file.starts_with(folder)), "{file} is built without debug assertions");
    }
}

/// Clippy cannot check this: while the documents are generated, the derives in `openapi` are utoipa's.
#[test]
fn services_derive_schemas_through_openapi() {
    let search = Command::new("grep")
        .args(["-rlE", "--include=*.rs", "utoipa::.*(ToSchema|IntoParams)", "services", "modules"])
        .args(["crates/admin-api", "crates/apps", "crates/shop-settings", "crates/translation"])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .expect("run grep");
    assert_eq!((search.status.code(), String::from_utf8_lossy(&search.stdout).as_ref()), (Some(1), ""));
}

/// Returns each crate that this selection links, with its features.
fn features(selection: &[&str]) -> BTreeSet<String> {
    let tree = Command::new(env!("CARGO"))
        .args(["tree", "--locked", "--edges", "no-proc-macro,no-build", "--prefix", "none", "--format", "{p} {f}"])
        .args(selection)
        .output()
        .expect("run cargo");
    assert!(tree.status.success(), "{}", String::from_utf8_lossy(&tree.stderr));
    String::from_utf8_lossy(&tree.stdout).lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

#[test]
fn the_tests_reuse_the_build_of_the_shop() {
    let (shop, tests) = (features(&["--package", "cli", "--edges", "no-dev"]), features(&["--workspace"]));
    let rebuilt: Vec<_> = shop.difference(&tests).collect();
    assert!(rebuilt.is_empty(), "tests enable more features of these; add those to cli/Cargo.toml: {rebuilt:#?}");
}

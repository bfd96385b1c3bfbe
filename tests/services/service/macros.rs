//! Tests of `Named` and `async_methods`, and of the declarations that our macros refuse.

use std::env::consts::{DLL_PREFIX, DLL_SUFFIX};
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use serde::Serialize;
use serde_json::json;
use service_macros::Named;

#[test]
fn named_gives_the_names_that_serde_writes() {
    macro_rules! check {
        ($($case:literal),*) => {$({
            #[derive(Debug, Clone, Copy, PartialEq, Serialize, Named)]
            #[serde(rename_all = $case)]
            enum Method {
                Card,
                BankTransfer,
                Sepa2FA,
                #[serde(alias = "pay_pal", rename = "paypal")]
                PayPal,
            }
            assert_eq!(json!(Method::ALL.map(Method::as_str)), json!(Method::ALL), $case);
            assert_eq!(Method::ALL.map(|method| Method::from_name(method.as_str())), Method::ALL.map(Some));
            assert_eq!(Method::from_name("BankTransfer"), None);
        })*};
    }
    check!("snake_case", "lowercase", "SCREAMING_SNAKE_CASE");
}

#[tokio::test]
async fn an_async_method_borrows_its_arguments_and_runs_only_when_awaited() {
    #[service::async_methods]
    trait Shelf: Sync {
        async fn put(&self, names: &mut Vec<String>, name: &str) -> Box<dyn ToString + Send> {
            names.push(name.to_owned());
            Box::new(names.len())
        }
    }
    impl Shelf for () {}

    let (shelf, mut names): (&dyn Shelf, _) = (&(), Vec::new());
    drop(shelf.put(&mut names, "never"));
    assert_eq!(shelf.put(&mut names, "tea").await.to_string(), "1");
    assert_eq!(names, ["tea"]);
}

/// Returns the latest build of a macro crate. Cargo writes to `build/PACKAGE/HASH/out`, also for this test's binary.
fn library(name: &str) -> PathBuf {
    let package = std::env::current_exe().unwrap().ancestors().nth(4).unwrap().join(name.replace('_', "-"));
    let folders = package.read_dir().unwrap().flat_map(|unit| unit.unwrap().path().join("out").read_dir());
    let files = folders.flatten().map(Result::unwrap);
    let builds = files.filter(|file| {
        let file = file.file_name().to_string_lossy().into_owned();
        file.starts_with(&format!("{DLL_PREFIX}{name}-")) && file.ends_with(DLL_SUFFIX)
    });
    builds.max_by_key(|file| file.metadata().unwrap().modified().unwrap()).expect("a build of the crate").path()
}

/// Returns rustc's messages for a source. trybuild would compile all dependencies again.
fn compile(source: &str) -> String {
    let mut rustc = Command::new("rustc");
    rustc.args(["-", "--edition=2024", "--crate-type=lib", "--emit=metadata=-", "--error-format=short"]);
    for name in ["graphql_macros", "service_macros"] {
        rustc.arg(format!("--extern={name}={}", library(name).display()));
    }
    let mut rustc = rustc.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    rustc.stdin.take().unwrap().write_all(source.as_bytes()).unwrap();
    String::from_utf8(rustc.wait_with_output().unwrap().stderr).unwrap()
}

#[test]
fn an_option_that_a_macro_does_not_know_is_an_error() {
    let api = |route: &str| {
        format!("#[service_macros::api(client = C)] trait T {{ {route} async fn f(&self, c: &C) -> Result<(), E>; }}")
    };
    let derive = |name: &str, item: &str| format!("#[derive({name})] {item}");
    let cases = [
        (api(""), "add a route"),
        (api(r#"#[get("/", status = 200)]"#), "expected the access"),
        (api(r#"#[get("/", public, cached)]"#), "unknown option"),
        (derive("service_macros::Named", r#"#[named(rename_all = "camelCase")] enum A { X }"#), "does not know"),
        (derive("graphql_macros::SimpleObject", r#"struct B { #[graphql(guard = "G")] x: u8 }"#), "expected one of"),
        (derive("graphql_macros::InputObject", "struct C { #[graphql(default = 1.5)] x: f64 }"), "expected a number"),
        (derive("graphql_macros::Enum", "enum D { X = 2 }"), "expected a variant"),
        ("#[graphql_macros::Object] impl E { #[graphql(skip)] fn x(&self) -> u8 { 1 } }".to_owned(), "expected one of"),
    ];
    let messages = compile(&cases.each_ref().map(|(source, _)| source.as_str()).join("\n"));
    for (index, (source, expected)) in cases.iter().enumerate() {
        let is_refusal = |line: &str| line.starts_with(&format!("<anon>:{}:", index + 1)) && line.contains(expected);
        assert!(messages.lines().any(is_refusal), "{source}: {messages}");
    }
}

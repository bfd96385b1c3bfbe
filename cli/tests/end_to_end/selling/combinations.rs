//! Features in combination, against a real shop: every pair of values, and every triple with `EXHAUSTIVE`.
//!
//! The test knows no prices. It asserts relations between results, so it needs no second pricing engine. A feature joins
//! it with a value in `cases`; the compiler then names the places that must handle it. `COMBINATION=7,12` runs only the
//! cases with those numbers.

mod agreement;
mod cases;
mod order;
mod purchase;
mod store;

use std::panic::AssertUnwindSafe;
use std::time::Duration;

use futures_util::{FutureExt, StreamExt, stream};
use serde_json::{Value, json};

use self::cases::{Case, Fixed, Rules};
use self::order::Order;
use self::purchase::Purchase;
use self::store::Store;
use crate::support::{Client, oracle};

const SOON: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(300);
const PARALLEL_CASES: usize = 8;

#[tokio::test]
async fn every_combination_is_priced_one_way() {
    let mut cases = cases::covering(if testkit::is_exhaustive() { 3 } else { 2 });
    if let Ok(numbers) = std::env::var("COMBINATION") {
        cases.retain(|case| numbers.split(',').any(|number| number == case.number.to_string()));
        assert!(!cases.is_empty(), "COMBINATION names no case");
    }
    let store = &Box::pin(Store::open(&cases)).await;

    let sell = async |case: Case| {
        let order = Box::pin(Purchase::begin(store, case).await.complete()).await;
        Box::pin(order.change()).await;
        Box::pin(agreement::of_order(&order)).await;
        Box::pin(agreement::of_email(&order)).await;
        order
    };
    let mut orders = Vec::new();
    for rules in Rules::ALL {
        // These apply to the whole shop.
        if *rules == Rules::TaxAndChecksByApp {
            store.app.connect(&store.admin, &["TAX", "CHECKOUT_RULES"]).await;
        }
        for fixed in Fixed::ALL {
            store.fix(*fixed).await;
            let current = cases.iter().filter(|case| (case.rules, case.fixed) == (*rules, *fixed));
            orders.extend(run("sold", current.map(|case| (*case, sell(*case)))).await);
        }
    }
    agreement::of_books(store, &orders).await;

    let take_back = async |order: &Order<'_>| {
        Box::pin(order.return_everything()).await;
        Box::pin(agreement::of_order(order)).await;
    };
    run("returned", orders.iter().map(|order| (order.case, take_back(order)))).await;
    agreement::of_books(store, &orders).await;
    assert_eq!(store.app.held(), 0, "the payment app keeps money");
    oracle::holds(&store.shop, 0, SOON).await;
}

/// Runs a step of all cases, and fails with every case that failed.
async fn run<T>(done: &str, steps: impl Iterator<Item = (Case, impl Future<Output = T>)>) -> Vec<T> {
    let caught = steps.map(|(case, step)| AssertUnwindSafe(Box::pin(step)).catch_unwind().map(move |it| (case, it)));
    let mut outcomes = stream::iter(caught).buffer_unordered(PARALLEL_CASES);
    let (mut results, mut failures) = (Vec::new(), Vec::new());
    while let Some((case, outcome)) = outcomes.next().await {
        println!("{}: {case:?}", if outcome.is_ok() { done } else { "FAILED" });
        match outcome {
            Ok(result) => results.push(result),
            Err(panic) => failures.push(format!("{case:?}\n{}", panic.downcast::<String>().unwrap_or_default())),
        }
    }
    assert!(failures.is_empty(), "{} cases failed:\n\n{}", failures.len(), failures.join("\n\n"));
    results
}

/// Like [`testkit::eventually`], but polls less often: many cases wait at once, with expensive queries.
async fn until<T, F: Future<Output = Result<T, String>>>(check: impl Fn() -> F) -> T {
    testkit::eventually(SOON, || async {
        let result = check().await;
        if result.is_err() {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        result
    })
    .await
}

async fn get(client: &Client, field: &str) -> Value {
    client.graphql(&format!("{{ it: {field} }}"), json!({})).await["it"].take()
}

/// Selects the amount of each of these fields.
fn amounts(fields: &str) -> String {
    fields.split(' ').map(|field| format!("{field} {{ amount }}")).collect::<Vec<_>>().join(" ")
}

/// Returns an amount in minor units.
#[track_caller]
fn minor(money: &Value) -> i64 {
    text(&money["amount"]).replace('.', "").parse().expect("a decimal")
}

/// Returns a held amount, which is null without a hold.
fn held(money: &Value) -> i64 {
    if money.is_null() { 0 } else { minor(money) }
}

/// Returns the tax of a price, whether it is added or included.
fn tax(price: &Value) -> i64 {
    minor(&price["taxTotal"]) + minor(&price["includedTax"])
}

/// Sums an amount over a list.
fn sum(values: &Value, field: &str) -> i64 {
    list(values).iter().map(|value| minor(&value[field])).sum()
}

#[track_caller]
fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

#[track_caller]
fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

/// Adds the fields of one object to another.
fn with(mut object: Value, fields: Value) -> Value {
    object.as_object_mut().expect("an object").extend(fields.as_object().expect("an object").clone());
    object
}

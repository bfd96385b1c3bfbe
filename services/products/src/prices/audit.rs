//! Audit entries for changed prices and deleted variants.
//!
//! An entry's reason has a line per change, such as `Mug (M-1): 5.00 EUR → 6.00 EUR`. A large change shares few entries,
//! so that an import neither slows down nor buries the rest of the log.

pub(crate) mod repository;

use std::collections::BTreeSet;
use std::fmt::Display;

use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::{Money, PurchaseRules};
use products_client::Product;
use service::Error;
use uuid::Uuid;

use crate::Products;

const PRICE: Action = Action::named("product.set_price");
const COMPARE_AT_PRICE: Action = Action::named("product.set_compare_at_price");
const SURCHARGE: Action = Action::named("product.set_surcharge");
const DELETE: Action = Action::named("product.delete");
pub(crate) const LIST_PRICE: Action = Action::named("price_list.set_price");

/// The most products of one change that each get their own entry.
const MAX_SUBJECTS: usize = 20;
const LINES_PER_ENTRY: usize = 100;
/// The most entries of price changes that are kept, however recent they are.
const KEPT_ENTRIES: i64 = 100_000;

/// One change in an audit entry.
pub(crate) struct Line {
    /// The product's group, or the price list.
    pub subject: Uuid,
    pub text: String,
}

/// Describes a value's change; `None` if it is the same.
pub(crate) fn change<T: Display + PartialEq>(old: Option<T>, new: Option<T>) -> Option<String> {
    let text = |value: Option<T>| value.map_or_else(|| "–".to_owned(), |value| value.to_string());
    (old != new).then(|| format!("{} → {}", text(old), text(new)))
}

fn line(variant: &Product, text: impl Display) -> Line {
    Line { subject: variant.group_id.0, text: format!("{} ({}): {text}", variant.name, variant.sku) }
}

fn surcharge(rules: &PurchaseRules, key: &str) -> Option<Money> {
    rules.inputs.iter().find(|input| input.key == key)?.surcharge
}

/// Records how the prices of locked variants differ from the stored ones. Call it before they are written.
pub(crate) async fn record_edits(tx: &Transaction, operator: &Operator, variants: &[Product]) -> Result<(), Error> {
    let stored = repository::prices(tx, &Vec::from_iter(variants.iter().map(|variant| variant.id))).await?;
    let (mut prices, mut compare_at_prices, mut surcharges) = (Vec::new(), Vec::new(), Vec::new());
    for (old, new) in variants.iter().filter_map(|new| Some((stored.get(&new.id)?, new))) {
        prices.extend(change(Some(old.price), Some(new.price)).map(|text| line(new, text)));
        compare_at_prices.extend(change(old.compare_at_price, new.compare_at_price).map(|text| line(new, text)));
        for key in BTreeSet::from_iter(old.rules.inputs.iter().chain(&new.rules.inputs).map(|input| &input.key)) {
            let changed = change(surcharge(&old.rules, key), surcharge(&new.rules, key));
            surcharges.extend(changed.map(|text| line(new, format!("{key} {text}"))));
        }
    }
    record(tx, operator, PRICE, prices).await?;
    record(tx, operator, COMPARE_AT_PRICE, compare_at_prices).await?;
    record(tx, operator, SURCHARGE, surcharges).await
}

/// Records deleted variants with their last prices.
pub(crate) async fn record_deletions(tx: &Transaction, operator: &Operator, variants: &[Product]) -> Result<(), Error> {
    record(tx, operator, DELETE, variants.iter().map(|variant| line(variant, variant.price)).collect()).await
}

/// Records every line. An entry that is about several subjects has the nil id.
pub(crate) async fn record(
    tx: &Transaction,
    operator: &Operator,
    action: Action,
    mut lines: Vec<Line>,
) -> Result<(), Error> {
    lines.sort_by_key(|line| line.subject);
    let by_subject = Vec::from_iter(lines.chunk_by(|one, next| one.subject == next.subject));
    let parts = if by_subject.len() <= MAX_SUBJECTS { by_subject } else { vec![lines.as_slice()] };
    let entries = Vec::from_iter(parts.into_iter().flat_map(|part| part.chunks(LINES_PER_ENTRY)));
    for entry in entries {
        let (first, last) = (entry[0].subject, entry[entry.len() - 1].subject);
        let subject = Subject::new(if first == last { first } else { Uuid::nil() });
        // A line break in a name would look like another change.
        let reason = Vec::from_iter(entry.iter().map(|line| line.text.replace(char::is_control, " "))).join("\n");
        operator.clone().because(reason).record(tx, action, subject).await?;
    }
    Ok(())
}

impl Products {
    /// Deletes the entries of price changes beyond [`KEPT_ENTRIES`].
    pub(crate) async fn prune_price_audit(&self) -> Result<(), Error> {
        let actions = [PRICE, COMPARE_AT_PRICE, SURCHARGE, LIST_PRICE].map(Action::as_str);
        self.database
            .write(move |tx| Box::pin(async move { repository::prune(tx, &actions, KEPT_ENTRIES).await }))
            .await
    }
}
